/** `edso street`: what is printed, asked and written on the way from a code to a street. */

import { existsSync } from "node:fs";
import { readFile, stat } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { createKeys, loadKeys } from "../../../../../agent/adapters/signer/keyFiles.ts";
import { openAdminKey, sealAdminKey } from "../../../../../agent/app/admin/sealedAdminKey.ts";
import { secretsOfWords } from "../../../../../agent/app/admin/spareKey.ts";
import { readPendingTransactions } from "../../../../../agent/config/stored/pendingTransactions.ts";
import { toHex } from "../../../../../agent/core/bytes.ts";
import { publicKeyOf } from "../../../../../agent/core/signature.ts";
import { failsWith } from "../../../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../../../support/base/temporaryDirectory.ts";
import { type CliOverrides, edso } from "../../../../support/commands/cliWorld.ts";
import { CHEAP_SCRYPT } from "../../../../support/fakes/cheapScrypt.ts";
import { keyOf } from "../../../../support/ledger/governedChain.ts";
import { streetAt } from "../../../../support/storage/streetAt.ts";
import {
  Board,
  foundingOn,
  initGateway,
  SEALED_KEYS,
  startPage,
  type WaitingGateway,
} from "../../../../support/web/foundingStreet.ts";

const test = suite("edso street");
const PASSPHRASE = "kettle orbit velvet sandal";
const generateAdmin = async () => SEALED_KEYS.drawAdmin();

type Scene = {
  readonly root: string;
  /** The data directory of the gateway that runs the commands. */
  readonly own: string;
  readonly neighbour: WaitingGateway;
  /** Runs `edso street …` on a gateway whose web UI is not running. */
  readonly street: (args: readonly string[], overrides?: CliOverrides) => ReturnType<typeof edso>;
};

async function withNeighbour(use: (scene: Scene) => Promise<void>): Promise<void> {
  await withTemporaryDirectory(async (root) => {
    const board = new Board();
    const own = await initGateway(root, "haus1");
    const neighbour = await startPage(board, await initGateway(root, "haus2"));
    const openFounding = foundingOn(board);
    try {
      const street: Scene["street"] = (args, overrides = {}) =>
        edso(["street", ...args, "--data", own], { openFounding, generateAdmin, ...overrides });
      await use({ root, own, neighbour, street });
    } finally {
      await neighbour.stop();
    }
  });
}

test("leads from a code to a street, and asks for the mode", () =>
  withNeighbour(async ({ root, neighbour, street }) => {
    const code = await neighbour.code();
    assert.match((await street(["code"])).out, /^haus1 {2}[0-9A-Z]{4}-[0-9A-Z]{4}\n/);
    assert.match((await street(["find"])).out, /haus2 {4}waiting/);
    const confirmed = await street(["confirm", "haus2", code.toLowerCase(), "--street", "lindenweg"]);
    assert.is(confirmed.exit, 0, confirmed.error);
    assert.match(
      confirmed.out,
      "next: confirm the other neighbours, then run `edso street create --street lindenweg",
    );
    const file = join(root, "admin.sealed");
    const questions: string[] = [];
    const begun = await street(["create", "--street", "lindenweg", "--admin-key", file], {
      answers: ["grid-tied", PASSPHRASE, PASSPHRASE],
      onQuestion: (question, echo) => questions.push(`${echo} ${question}`),
    });
    assert.is(begun.exit, 0, begun.error);
    assert.equal(questions, [
      "shown grid-tied or islanded: ",
      "hidden new passphrase for the GridAdmin's key: ",
      "hidden confirm passphrase: ",
    ]);
    assert.match(begun.out, "created the street lindenweg: haus1, haus2");
    assert.match(begun.out, "a street of two stops settling whenever one gateway is off");
    assert.match(begun.error, /warning: no prices were given/);
    assert.match(begun.out, /spare-key-[0-9a-f]{8}\.edso: the spare key/);
    assert.is((await stat(file)).mode & 0o777, 0o600);
    assert.is((await openAdminKey(await readFile(file), PASSPHRASE)).ledger.length, 32);
    assert.match((await street(["find"])).out, /haus2 {4}in the street/);
    assert.match((await street(["code"])).out, "haus1 is in the street lindenweg");
  }));

test("checks and shows prices before the passphrase, and every home gets them from the first interval", () =>
  withNeighbour(async ({ root, neighbour, street }) => {
    await street(["confirm", "haus2", await neighbour.code(), "--street", "lindenweg"]);
    const options =
      "--street lindenweg --mode grid-tied --currency EUR --time-zone Europe/Vienna --supplier-buys 0,08";
    const create = ["create", ...options.split(" "), "--admin-key", join(root, "admin.sealed")];
    const onQuestion = (question: string) => assert.unreachable(question);
    const inCents = await street([...create, "--supplier-sells", "32"], { onQuestion });
    assert.match(inCents.error, /TARIFF_REFUSED/);
    const created = await street([...create, "--supplier-sells", "32ct"], { answers: PASSPHRASE });
    assert.match(created.out, /trade +0\.20 EUR.*created the street/s);
    assert.not.match(created.error, "warning");
    const { policies, firstInterval } = (await streetAt(neighbour.directory)).genesis;
    const { from, tariff } = policies[0]?.policy ?? {};
    assert.equal([from, tariff?.supplierPaidBy, tariff?.week[0]?.trade], [firstInterval, "homes", 200_000n]);
  }));

test("a street with a right of inquiry needs a separate Regulator, and is signed only once each home has accepted it", () =>
  withNeighbour(async ({ root, neighbour, street }) => {
    await street(["confirm", "haus2", await neighbour.code(), "--street", "lindenweg"]);
    const file = join(root, "admin.sealed");
    const regulator = toHex(keyOf("regulator"));
    const create = (options: string) =>
      street(["create", ...`--street lindenweg --mode islanded --admin-key ${file} ${options}`.split(" ")], {
        answers: PASSPHRASE,
      });
    const terms = (...args: string[]) => edso(["street", "terms", ...args, "--data", neighbour.directory]);
    for (const wrong of ["--inquiry-days 30", "--regulator 02", `--regulator ${regulator} --currency EUR`])
      assert.is((await create(wrong)).exit, 64, wrong);
    assert.equal([(await terms("--json")).json().source, (await terms("--accept")).exit], ["none", 64]);
    const asked = await create(`--inquiry-days 30 --regulator ${regulator}`);
    assert.match(asked.out, /last\s30\sdays\sof\sany\shome/);
    assert.equal([/haus2.*FOUNDING_TERMS_OPEN/s.test(asked.error), existsSync(file)], [true, false]);
    assert.match((await terms()).out, new RegExp(`${regulator}.*administrator.*--accept`, "s"));
    const { out } = await edso(["street", "code", "--data", neighbour.directory], {
      openFounding: foundingOn(new Board()),
    });
    assert.equal(out.match(/next: .{23}/g), ["next: run `edso street terms`"]);
    assert.is((await terms("--accept", "--json")).json().isAccepted, true);
    assert.is((await create(`--inquiry-days 30 --regulator ${regulator}`)).exit, 0);
    const { records, regulatorKey } = (await streetAt(neighbour.directory)).genesis;
    assert.equal([records, toHex(regulatorKey)], [{ keepers: null, copies: 3, inquiryDays: 30 }, regulator]);
  }));

test("signs nothing without a mode, with a weak passphrase, or over a file", () =>
  withNeighbour(async ({ root, neighbour, street }) => {
    await street(["confirm", "haus2", await neighbour.code(), "--street", "lindenweg"]);
    const file = join(root, "admin.sealed");
    const begin = ["create", "--street", "lindenweg", "--admin-key"];
    const unsure = await street([...begin, file], { answers: ["", PASSPHRASE, PASSPHRASE] });
    assert.equal([unsure.exit, /nothing was signed/.test(unsure.error)], [64, true]);
    const weak = await street([...begin, file, "--mode", "islanded"], { answers: ["123456789012"] });
    assert.equal([weak.exit, /BACKUP_PASSPHRASE_WEAK/.test(weak.error)], [65, true]);
    const over = await street([...begin, join(neighbour.directory, "edso.yaml"), "--mode", "islanded"]);
    assert.equal([over.exit, /CLI_FILE_EXISTS/.test(over.error)], [73, true]);
    assert.not(existsSync(file));
    assert.not(existsSync(join(neighbour.directory, "genesis.cbor")));
  }));

test("prints JSON for a script", () =>
  withNeighbour(async ({ neighbour, street }) => {
    const own = (await street(["code", "--json"])).json();
    assert.equal([own.schema, own.kind, own.name], ["edso.street-code/1", "waiting", "haus1"]);
    const found = (await street(["find", "--json"])).json();
    const { member } = (await neighbour.running.founding.own()) as { readonly member: string };
    const haus2 = { name: "haus2", member, isConfirmed: false, hasGenesis: null };
    assert.equal(found, { schema: "edso.street-neighbours/1", neighbours: [haus2] });
    const wrong = await street(["confirm", "haus2", "0000-0000", "--street", "lindenweg", "--json"]);
    assert.equal([wrong.exit, wrong.errorJson().code], [77, "FOUNDING_CODE_WRONG"]);
    await street(["confirm", "haus2", await neighbour.code(), "--street", "lindenweg"]);
    assert.equal((await street(["forget", "--json"])).json(), { schema: "edso.street-forgotten/1" });
    assert.equal((await street(["find", "--json"])).json(), found);
  }));

test("`edso admin unseal` makes a keys directory of the sealed key", () =>
  withNeighbour(async ({ root, neighbour, street }) => {
    await street(["confirm", "haus2", await neighbour.code(), "--street", "lindenweg"]);
    const file = join(root, "admin.sealed");
    const out = join(root, "admin");
    await street(["create", "--street", "lindenweg", "--admin-key", file, "--mode", "islanded"], {
      answers: PASSPHRASE,
    });
    const unsealAdminKeys: CliOverrides["unsealAdminKeys"] = async (sealed, passphrase, directory) =>
      void (await createKeys(directory, await openAdminKey(sealed, passphrase)));
    const wrong = await edso(["admin", "unseal", file, "--out", out], { answers: "wrong", unsealAdminKeys });
    assert.equal([wrong.exit, /ADMIN_KEY_PASSPHRASE/.test(wrong.error)], [77, true]);
    const opened = await edso(["admin", "unseal", file, "--out", out], {
      answers: PASSPHRASE,
      unsealAdminKeys,
    });
    assert.is(opened.exit, 0, opened.error);
    assert.equal(await loadKeys(out), await openAdminKey(await readFile(file), PASSPHRASE));
  }));

test("`edso admin seal` makes the sealed key of a keys directory, for its owner alone and over no other file", () =>
  withTemporaryDirectory(async (root) => {
    const keys = join(root, "next");
    const out = join(root, "next.sealed");
    await createKeys(keys);
    const sealAdminKeys: CliOverrides["sealAdminKeys"] = async (directory, passphrase) =>
      sealAdminKey(await loadKeys(directory), passphrase, CHEAP_SCRYPT);
    const seal = (answers: string) => edso(["admin", "seal", keys, "--out", out], { answers, sealAdminKeys });
    assert.match((await seal("short")).error, "BACKUP_PASSPHRASE_WEAK");
    assert.is((await seal(PASSPHRASE)).exit, 0);
    assert.equal(await openAdminKey(await readFile(out), PASSPHRASE), await loadKeys(keys));
    assert.is((await stat(out)).mode & 0o777, 0o600);
    assert.match((await seal(PASSPHRASE)).error, "CLI_FILE_EXISTS");
  }));

test("prints the confirmed neighbour and the founded street as JSON", () =>
  withNeighbour(async ({ root, neighbour, street }) => {
    const ours = ["--street", "lindenweg", "--json"];
    const confirmed = await street(["confirm", "haus2", await neighbour.code(), ...ours]);
    assert.is(confirmed.json().schema, "edso.street-neighbour/1");
    const begin = ["create", ...ours, "--admin-key", join(root, "admin.sealed"), "--mode", "islanded"];
    assert.is((await street(begin, { answers: PASSPHRASE })).json().schema, "edso.street/1");
    assert.is((await street(["code", "--json"])).json().kind, "member");
  }));

test("at a terminal, the spare key's words come before the street, and are named for both roles", () =>
  withNeighbour(async ({ root, own, street }) => {
    const args = [
      "create",
      "--alone",
      "--street",
      "lindenweg",
      "--mode",
      "islanded",
      "--admin-key",
      join(root, "key"),
    ];
    const create = (answer: string) =>
      street(args, { isTerminal: true, answers: [PASSPHRASE, PASSPHRASE, answer] });
    assert.match((await create("n")).error, "SIGNING_UNCONFIRMED");
    assert.not.ok(existsSync(join(own, "genesis.cbor")));

    const { out, error } = await create("y");
    const words = out.match(/^( +\d+\. [a-z]+){4}$/gm)?.join("\n") ?? error;
    const spare = toHex(publicKeyOf(secretsOfWords(words).ledger));
    assert.equal(await waitingSteps(own), [`name grid-admin ${spare}`, `name regulator ${spare}`]);
    await failsWith(() => secretsOfWords(`${words} zoo`), "SPARE_KEY_WORDS");
  }));

test("a script gets the spare key as a second encrypted file, which is named for both roles", () =>
  withNeighbour(async ({ root, own, street }) => {
    const args = ["create", "--alone", "--street", "lindenweg", "--mode", "islanded", "--json"];
    const { spareKey } = (
      await street([...args, "--admin-key", join(root, "key")], { answers: PASSPHRASE })
    ).json();

    const spare = toHex(publicKeyOf((await openAdminKey(await readFile(spareKey), PASSPHRASE)).ledger));
    assert.equal(await waitingSteps(own), [`name grid-admin ${spare}`, `name regulator ${spare}`]);
    assert.is((await stat(spareKey)).mode & 0o777, 0o600);
  }));

async function waitingSteps(dataDirectory: string): Promise<readonly string[]> {
  return (await readPendingTransactions(dataDirectory)).map(({ read }) => {
    const { authority, step, deed } = read.value.transaction.content;
    return `${step} ${authority} ${toHex(deed.successor)}`;
  });
}

test.run();
