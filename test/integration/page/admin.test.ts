/** Tests the administration area's routes against a street of real agents that has a billed history. */

import { existsSync } from "node:fs";
import { mkdir, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { boundPassphrase } from "../../../agent/api/boundPassphrase.ts";
import { readInvitations } from "../../../agent/app/founding/invitations/invitationFiles.ts";
import { joinStreet } from "../../../agent/app/founding/invitations/joinStreet.ts";
import { withdrawInvitation } from "../../../agent/app/founding/invitations/withdrawInvitation.ts";
import { sealPassphrase } from "../../../agent/ui/sealPassphrase.ts";
import type { HomeChange } from "../../../agent/web/admin/adminRequests.ts";
import type { GapsView, HomesView, MoveView } from "../../../agent/web/admin/adminViews.ts";
import type { ChangeList } from "../../../agent/web/changes/changeViews.ts";
import type { PageModules } from "../../../agent/web/pageModules.ts";
import type { BilledStreet } from "../../support/accounts/billedStreet.ts";
import { euros, withTreasurer } from "../../support/accounts/billedTreasurer.ts";
import { failsWith } from "../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { agentClient } from "../../support/commands/agentClient.ts";
import { withInvitingStreet } from "../../support/streets/invitingStreet.ts";
import { Browser, PASSWORD } from "../../support/web/accessWorld.ts";
import { SEALED_KEYS } from "../../support/web/foundingStreet.ts";
import { householdIn, withPage } from "../../support/web/pageWorld.ts";
import { KEY_PASSPHRASE, keyFileOf } from "../../support/web/pricesWorld.ts";

const sealedKey = Buffer.from(await keyFileOf("grid-admin")).toString("base64");

test("a household with a gap moves out, and each step follows from the ledger and the accounts", () =>
  withTreasurer(({ billed, directory, ok, jumpTo, sign, state }) =>
    withOwner(billed, directory, async (owner) => {
      const move = () => owner.get<MoveView>("moves/0002");
      const stateOf = async () => {
        const { state, at } = (await move()).home;
        return `${state} ${at}`;
      };
      const blocks = async (count: number) => {
        await billed.street.clock.advance(500);
        for (let block = 0; block < count; block += 1) await billed.nextBlock();
      };
      assert.is(await stateOf(), "no-readings 2026-01-20T01:00:00.000Z");
      await blocks(2);
      assert.equal([await stateOf(), (await move()).gaps], ["online null", "none"]);
      const { report } = (await move()).home;
      assert.equal([report?.missing, report?.vote, report?.faults], [null, "voting", []]);
      await billed.street.gateway("dep2").stop();
      await blocks(2);
      assert.equal([await stateOf(), (await move()).gaps], ["offline 2026-01-20T04:00:00.000Z", "open"]);

      const [gap] = (await owner.get<GapsView>("gaps/dep2")).gaps;
      const closing = (usedWh: number): HomeChange => ({
        kind: "close-gap",
        name: "dep2",
        to: gap!.to,
        meters: gap!.meters.map(({ serial, role, lastWh }) => ({
          serial,
          registersWh: [lastWh[0]! + (role === "consumption" ? usedWh : 0)],
        })),
      });
      await withNeighbour(billed, "dep3", async (neighbour) => {
        const { gaps, isWithheld } = await neighbour.get<GapsView>("gaps/dep2");
        assert.equal([gaps, isWithheld], [[], true]);
        assert.is((await neighbour.post("review", closing(2_000))).code, "PAGE_NOT_NOW");
      });
      assert.is((await owner.post("review", closing(-1))).code, "CLOSING_BELOW_LAST");
      assert.is((await owner.post("review", closing(1e9))).code, "CLOSING_RANGE");
      const moveOut = { kind: "move-out", account: "0002" } as const;
      const early = await owner.post("review", moveOut);
      const shown = await owner.post("review", closing(2_000));
      // The supplier's price is 0.32 per kWh.
      assert.is(shown.chargeMicro, "640000");
      assert.is(await owner.sign(closing(3_000), shown.hash), "PAGE_REVIEW_OUTDATED");
      const before = await owedOf(move);
      assert.is(await owner.sign(closing(2_000), shown.hash), undefined);
      assert.is((await move()).gaps, "waiting");
      assert.is((await owner.get<HomesView>("homes")).changes.waiting, 1);
      await blocks(1);
      assert.equal([(await move()).gaps, (await owedOf(move)) - before], ["closed", 640_000]);

      assert.is(await owner.sign(moveOut, early.hash), "PAGE_REVIEW_OUTDATED");
      const { hash } = await owner.post("review", moveOut);
      assert.equal(
        [(await move()).signer, await owner.sign(moveOut, hash, PASSWORD)],
        ["key-file", "PAGE_BAD_REQUEST"],
      );
      await mkdir(join(directory, "grid-admin"));
      assert.is((await move()).signer, "password");
      assert.is(await owner.sign(moveOut, hash, "a wrong password"), "PAGE_PASSWORD_WRONG");
      assert.is(await owner.sign(moveOut, hash, PASSWORD), undefined);
      assert.is(await stateOf(), "moving-out null");
      assert.is((await owner.post("review", moveOut)).code, "HOME_UNKNOWN");
      await blocks(1);
      const end = new Date((state().nextInterval + 1) * 3_600_000).toISOString();
      assert.is(await stateOf(), `moving-out ${end}`);
      await blocks(1);
      assert.is(await stateOf(), `moved-out ${end}`);

      await jumpTo("2026-01-21");
      await ok(`bill 3 --from 2026-01-20 --to 2026-01-21 --yes --out ${directory}/bills`);
      const owedMicro = `${await owedOf(move)}`;
      const books = { kind: "here", isBilled: false, owedMicro, isSuccessorNamed: false };
      assert.equal((await move()).books, books);
      await ok(`bill 2 --from 2026-01-20 --to 2026-01-21 --yes --out ${directory}/bills`);
      assert.equal((await move()).books, { ...books, isBilled: true });
      await sign(`admin payment --account 0002 --paid-in ${euros(Number(owedMicro) / 1e4)} --reason last`);
      assert.equal((await move()).books, { ...books, isBilled: true, owedMicro: "0" });
      assert.is((await owner.get<MoveView>("moves/0001")).isTreasurer, true);
    }),
  ));

test("a successor has its own row and account, and only the treasurer's gateway reports on the accounts", () =>
  withTreasurer(
    async ({ billed, directory, ok, sign }) => {
      await withOwner(billed, directory, async (owner) => {
        const { homes } = await owner.get<HomesView>("homes");
        assert.equal(
          homes.slice(-2).map(({ name, account, state }) => `${name} ${account} ${state}`),
          ["dep6 0007 offline", "dep6 0006 moved-out"],
        );
        await ok("street recipient 0007 --name Successor");
        const { successor, books } = await owner.get<MoveView>("moves/0006");
        assert.equal([successor?.account, books.kind === "here" && books.isSuccessorNamed], ["0007", true]);
        assert.is((await owner.get<MoveView>("moves/0007")).successor, null);
      });
      await billed.nextBlock();
      await withNeighbour(billed, "dep3", async (owner) =>
        assert.equal((await owner.get<MoveView>("moves/0006")).books, { kind: "elsewhere", gateway: "dep1" }),
      );

      // The successor is no founder, so only the membership history has its name once it has left too.
      await sign("admin revoke dep6", 2);
      await withOwner(billed, directory, async (owner) => {
        const { changes } = await owner.get<ChangeList>("../changes");
        assert.equal(changes.at(-1)?.lines, [{ kind: "revoke", subject: "dep6" }]);
      });
    },
    { from: "2026-01-20", move: "2026-01-20 04:00", until: "2026-01-20 09:00" },
  ));

test("a reset needs the password and the name, and a membership that has ended or is confirmed to have", () =>
  withTreasurer(async ({ billed, directory, sign }) => {
    const asked = { name: "dep3", doubts: [] };
    await withNeighbour(billed, "dep3", async (owner, data) => {
      assert.is(await owner.reset({ ...asked, doubts: ["membership"] }), "RESET_REFUSED");
      assert.is((await owner.get<HomesView>("homes")).hasLeft, false);
      // The neighbours disconnect it before it has its last block, so it learns the end when that block is overdue.
      await sign("admin revoke dep3", 3);
      assert.is((await owner.get<HomesView>("homes")).hasLeft, true);
      assert.is(await owner.reset(asked, "another password"), "PAGE_PASSWORD_WRONG");
      assert.is(await owner.reset({ ...asked, name: "dep2" }), "RESET_UNCONFIRMED");
      await writeFile(join(data, "grid-admin.sealed"), "key");
      assert.is((await owner.get<{ obstacle: string }>("reset")).obstacle, "unsaved-key");
      await rm(join(data, "grid-admin.sealed"));
      await mkdir(join(data, "community/accounts"), { recursive: true });
      await writeFile(join(data, "community/accounts/community.json"), "{}");
      assert.is(await owner.reset({ ...asked, doubts: ["accounts"] }), "RESET_REFUSED");
      await writeFile(join(data, "community/accounts/handed-over"), "");
      assert.not(existsSync(join(data, "reset-asked")));
      assert.is(await owner.reset(asked), null);
      assert.ok(existsSync(join(data, "reset-asked")));
    });
    for (const name of ["dep2", "dep3", "dep4", "dep5", "dep6"]) await billed.street.gateway(name).stop();
    await billed.street.clock.advance(120_000);
    await withOwner(billed, directory, async (owner) => {
      assert.is(await owner.reset({ name: "dep1", doubts: ["membership"] }), "RESET_UNCONFIRMED");
      assert.is(await owner.reset({ name: "dep1", doubts: ["accounts"] }), "RESET_UNCONFIRMED");
      assert.is(await owner.reset({ name: "dep1", doubts: ["membership", "accounts"] }), null);
    });
  }));

test("a withdrawn invitation admits nobody, and a used one cannot be withdrawn", () =>
  withInvitingStreet(async (street) => {
    const { dataDirectory } = street.gateway;
    const forBert = await street.invite("bert");
    const forCora = await street.invite("cora");
    await withdrawInvitation(dataDirectory, "bert");
    await failsWith(async () => joinStreet(await street.home("bert"), forBert), "INVITATION_REPLACED");
    await joinStreet(await street.home("cora"), forCora);
    await failsWith(() => withdrawInvitation(dataDirectory, "cora"), "INVITATION_NOT_OPEN");
    assert.equal(
      (await street.joining()).map(({ name }) => name),
      ["cora"],
    );
    assert.ok((await readInvitations(dataDirectory)).every(({ half }) => half === null));
  }));

type Owner = ReturnType<typeof ownerOf>;

function ownerOf(browser: Browser, url: string) {
  const post = async (route: string, body?: object) => (await browser.ask(url, `admin/${route}`, body)).body;
  return {
    post,
    get: <View>(route: string): Promise<View> => post(route),
    /** Signs with the key file, or else with `password`. Returns the error code, if there is one. */
    async sign(change: HomeChange, hash: string, password?: string): Promise<string | undefined> {
      const { wordKey } = (await browser.ask(url, "owner")).body;
      const passphrase = sealPassphrase(boundPassphrase(hash, password ?? KEY_PASSPHRASE), wordKey);
      return (await post("sign", { change, hash, passphrase, ...(!password && { sealedKey }) })).code;
    },
    reset: (asked: object, password = PASSWORD) => browser.send(url, "admin/reset", { password }, asked),
  };
}

async function owedOf(move: () => Promise<MoveView>): Promise<number> {
  const { books } = await move();
  return books.kind === "here" ? Number(books.owedMicro) : Number.NaN;
}

/** Runs `use` with the owner of the gateway that serves its socket in `directory`. */
function withOwner(billed: BilledStreet, directory: string, use: (owner: Owner) => Promise<void>) {
  const agent = agentClient(join(directory, "agent.sock"));
  const street = async () => billed.street.context;
  const ledger = { ...agent, head: async () => (await agent.status()).ledger, history: agent };
  const household = householdIn(directory, { isInStreet: () => true });
  const modules = {
    site: { ledger, street } as unknown as PageModules["site"],
    prices: { agent: () => agent, street, openAdmin: SEALED_KEYS.openAdmin },
    accounts: {
      agent: () => agent,
      storedAdmin: () => SEALED_KEYS.openAdmin(Buffer.from(sealedKey, "base64"), KEY_PASSPHRASE),
    },
  };
  return withPage({ directory, household, ...modules }, async ({ url }) => {
    const browser = new Browser();
    const code = await household.files.newCode();
    await browser.send(url, "owner/claim", { code, password: PASSWORD }, { isOpen: false });
    await use(ownerOf(browser, url));
  });
}

function withNeighbour(
  billed: BilledStreet,
  name: string,
  use: (owner: Owner, data: string) => Promise<void>,
) {
  return withTemporaryDirectory(async (data) => {
    await billed.serve(data, name);
    await withOwner(billed, data, (owner) => use(owner, data));
  });
}

test.run();
