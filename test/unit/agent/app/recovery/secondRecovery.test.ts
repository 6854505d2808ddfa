/** Two recoveries of one epoch fork a street, so neither the GridAdmin's computer nor a gateway accepts a second. */
import { mkdir, mkdtemp, readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import {
  forgetRecovery,
  refuseOtherRecovery,
  refuseSecondReport,
} from "../../../../../agent/app/recovery/knownRecovery.ts";
import { recoveryNotesFile } from "../../../../../agent/config/stored/recoveryNotesFile.ts";
import { chainContext, newestEpoch } from "../../../../../agent/core/ledger/state/context.ts";
import { openGenesisFile } from "../../../../../agent/core/membership/genesisFile.ts";
import { accepted } from "../../../../released/formats/vector.ts";
import { failsWith } from "../../../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../../../support/base/temporaryDirectory.ts";
import { agreedStreet, type CliStreet } from "../../../../support/commands/cliStreet.ts";
import { identityOf } from "../../../../support/commands/cliWorld.ts";
import { verify } from "../../../../support/ledger/chainBuilder.ts";
import { signerOf } from "../../../../support/streets/memoryStreet.ts";
import { adminRecover, adoptGenesis, reportsOf } from "../../../../support/streets/recovery.ts";
import { spareKeyOf } from "../../../../support/web/spareWords.ts";

const test = suite("second recovery");
const OTHER = { dep1: "dep2", dep2: "dep1" } as const;
let agreed: CliStreet;
test.before(async () => {
  agreed = await agreedStreet();
});

/** Signs the proven recovery with which one of the two gateways goes on alone. */
async function recover(directory, name, { rest = [], ...more } = {}, { street } = agreed) {
  const given = { reports: await reportsOf(street, [name]), blocks: street.gateway(name).storeDisk };
  return adminRecover(street, directory, {
    ...given,
    ...more,
    rest: ["--lost", OTHER[name], "--json", ...rest],
  });
}

const codeOf = async (running) => {
  const run = await running;
  return run.exit === 0 ? "signed" : run.errorJson().code;
};
const idOf = (run) => run.json().chainId.slice(0, 16);

test("a second recovery forks the street, so it needs --force and the id of the first", () =>
  withTemporaryDirectory(async (directory) => {
    const own = await agreedStreet();
    const { street } = own;
    const first = await recover(directory, "dep1", {}, own);
    const second = (...rest) => recover(directory, "dep2", { rest }, own);

    const refused = await second();
    assert.equal([refused.exit, refused.errorJson().code], [65, "RECOVERY_SECOND"]);
    assert.match(refused.error, `--force --replace ${idOf(first)}`);
    assert.is((await readdir(directory)).filter((name) => name.startsWith("next-")).length, 1);
    assert.is(await codeOf(second("--force")), "RECOVERY_SECOND");
    assert.is(await codeOf(second("--force", "--replace", "0123456789abcdef")), "RECOVERY_SECOND");
    assert.is(await codeOf(second("--replace", idOf(first))), "CLI_USAGE");

    const forced = await second("--force", "--replace", idOf(first));
    const { height } = forced.json().head;
    for (const [name, run] of [
      ["dep1", first],
      ["dep2", forced],
    ]) {
      adoptGenesis(street, await run.genesis());
      await street.restart(name);
    }
    await street.pass(4, { dep1: [500, 200], dep2: [0, 400] });
    await street.stop();
    const [one, other] = ["dep1", "dep2"].map((name) => street.gateway(name).storeDisk.blocks[height + 1]);
    assert.is(one.height, other.height);
    assert.is.not(one.blockHash, other.blockHash);
  }));

test("the same recovery can be signed again, and the one that was replaced cannot", () =>
  withTemporaryDirectory(async (directory) => {
    const first = await recover(directory, "dep1");
    assert.is(idOf(await recover(directory, "dep1")), idOf(first));

    await recover(directory, "dep2", { rest: ["--force", "--replace", idOf(first)] });
    assert.is(await codeOf(recover(directory, "dep2")), "signed");
    assert.is(await codeOf(recover(directory, "dep1")), "RECOVERY_SECOND");
  }));

test("the record is found in another folder through the key's directory, the key file or the user's home", () =>
  withTemporaryDirectory(async (root) => {
    const admin = async () => ({ ...identityOf("admin"), ...signerOf("grid-admin") });
    const keyFile = join(root, "stick", "key.edso");
    await mkdir(join(root, "stick"));
    await writeFile(keyFile, "sealed");
    const words = { identityOf: admin, answers: spareKeyOf("spare").words };

    for (const way of [
      { keyOptions: ["--admin-keys", join(root, "site", "grid-admin")] },
      { keyOptions: ["--admin-key", keyFile], overrides: { openAdminKey: admin, answers: "passphrase" } },
      { keyOptions: ["--words"], overrides: { ...words, env: { HOME: join(root, "home") } } },
      { keyOptions: ["--words"], overrides: { ...words, env: { XDG_STATE_HOME: join(root, "state") } } },
    ]) {
      const inNewFolder = async (name) => codeOf(recover(await mkdtemp(join(root, "folder")), name, way));
      assert.equal([await inNewFolder("dep1"), await inNewFolder("dep2")], ["signed", "RECOVERY_SECOND"]);
    }
  }));

test("a place that cannot be written does not stop the recovery, and one that was not written blocks no other", () =>
  withTemporaryDirectory(async (directory) => {
    const unwritten = await recover(directory, "dep1", { rest: ["--out", join(directory, "no", "folder")] });
    assert.is.not(unwritten.exit, 0);

    const env = { HOME: join(directory, "genesis.cbor") };
    assert.is(await codeOf(recover(directory, "dep2", { overrides: { env } })), "signed");
  }));

test("of two commands that run at once, at most one signs", () =>
  withTemporaryDirectory(async (root) => {
    const keyOptions = ["--admin-keys", join(root, "grid-admin")];
    const run = async (name) => codeOf(recover(await mkdtemp(join(root, "folder")), name, { keyOptions }));
    assert.ok((await Promise.all([run("dep1"), run("dep2")])).includes("RECOVERY_SECOND"));
  }));

test("a gateway that knows of a recovery neither reports for another nor enters it, until it forgets the first", () =>
  withTemporaryDirectory(async (dataDirectory) => {
    const elsewhere = async (name) => {
      const file = await (await recover(await mkdtemp(join(dataDirectory, "computer")), name)).genesis();
      return { file, context: chainContext(accepted(openGenesisFile(file, verify)), verify) };
    };
    const first = await elsewhere("dep1");
    const second = await elsewhere("dep2");
    const { context } = agreed.street;
    const [dep1, dep2] = context.roster.members.map(({ id }) => id);
    const entered = { ...newestEpoch(context), base: 0 };
    const enter = (next, from = entered) =>
      refuseOtherRecovery({ dataDirectory, context: next.context }, from);
    const report = (self) => refuseSecondReport({ dataDirectory, context }, self);
    const notes = recoveryNotesFile(dataDirectory, entered.chainId);

    await notes.keep({ ...notes.notes(), report: { coordinator: dep1, encoded: Uint8Array.of(1) } });
    report(dep1);
    await failsWith(() => report(dep2), "RECOVERY_ELSEWHERE");

    const recovered = { id: newestEpoch(first.context).chainId, file: first.file, lost: [dep2] };
    await notes.keep({ ...notes.notes(), recovered });
    await failsWith(() => report(dep1), "RECOVERY_SECOND");
    await failsWith(() => enter(second), "EPOCH_OTHER_GENESIS");
    for (const allowed of [first, { context }]) enter(allowed);
    // An earlier release may have entered the second one already.
    enter(second, newestEpoch(second.context));

    await forgetRecovery({ dataDirectory, context });
    enter(second);
  }));

test.run();
