/** The treasurer's gateway is destroyed, and the street goes on with only what setup handed over. */

import { readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { voteJournalAtStart } from "../../../agent/adapters/journal/voteJournalAtStart.ts";
import { createKeys, loadKeys } from "../../../agent/adapters/signer/keyFiles.ts";
import { listAudit } from "../../../agent/app/access/audit.ts";
import type { BillsPreview } from "../../../agent/app/accounts/accountingViews.ts";
import { sealAdminKey } from "../../../agent/app/admin/sealedAdminKey.ts";
import { toHex } from "../../../agent/core/bytes.ts";
import { encode } from "../../../agent/core/codec.ts";
import { cborEnrolment } from "../../../agent/core/membership/enrolment.ts";
import { publicKeyOf } from "../../../agent/core/signature.ts";
import { managerOf } from "../../support/accounts/accountsManager.ts";
import { type BilledStreet, hourAt, withBilledStreet } from "../../support/accounts/billedStreet.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { expectedBills } from "../../support/browser/month/expectedBills.ts";
import { agentClient } from "../../support/commands/agentClient.ts";
import { CHEAP_SCRYPT } from "../../support/fakes/cheapScrypt.ts";
import { emptyOutboxDisk } from "../../support/fakes/memoryOutbox.ts";
import { emptyStoreDisk } from "../../support/fakes/memoryStore.ts";
import { enrolmentOf, secretKeyOf } from "../../support/streets/memoryStreet.ts";
import { FALSE_IBAN, withFalseTreasurer } from "../../support/web/falseTreasurer.ts";
import { installerAt, keysWith, withGatewayPage } from "../../support/web/recoveryWorld.ts";
import { spareKeyOf } from "../../support/web/spareWords.ts";

const TREASURER = "dep2";
const ADMIN_PASSPHRASE = "teapot violin harbour";
const SPARE_PASSPHRASE = "copper lantern meadow river";
const START = "2026-02-27";
const MARCH = "2026-03-01";
const APRIL = "2026-04-01";
const SOLAR_PEAK_W = 10_000;
/** A bill may take one cent of the street's rounding, as may the bill before it, and the market trades whole Wh. */
const TOLERANCE_CENTS = 2.2;
const ISSUER = "issuer: Elm Street\niban: DE89370400440532013000\n";

const RECIPIENT = {
  name: "Bea Buyer",
  address: "",
  email: "",
  holder: "",
  iban: "",
  bic: "",
  mandateId: "",
  mandateDate: "",
};

type Bills = BillsPreview["bills"];
const bills = (from: string, to: string) => ({ kind: "bills", days: { from, to }, corrects: false });

/** Replaces all that the agent had with what the restored directory has, and starts it. */
async function startRestored(billed: BilledStreet, directory: string): Promise<void> {
  const { outboxDisk, transactionDisk, storeDisk, voteDisk } = billed.street.gateway(TREASURER);
  assert.equal(
    Uint8Array.from((await loadKeys(join(directory, "keys"))).ledger),
    Uint8Array.from(secretKeyOf(TREASURER)),
  );
  const journal = await voteJournalAtStart(join(directory, "votes.journal"));
  const votes = { starts: journal.starts - 1, votes: journal.votes(), abstention: journal.abstention() };
  await journal.close();
  Object.assign(voteDisk, votes, { returnedAt: null });
  for (const disk of [outboxDisk, transactionDisk]) Object.assign(disk, emptyOutboxDisk());
  Object.assign(storeDisk, emptyStoreDisk(), { snapshots: [], changes: [] });
  billed.treasuries.disk(TREASURER).clear();
  billed.treasuries.directories.set(TREASURER, directory);
  await billed.street.restart(TREASURER);
  await billed.serve(directory, TREASURER);
}

async function run(billed: BilledStreet, root: string): Promise<void> {
  const old = join(root, "old");
  const empty = join(root, "new");
  const nowMs = () => billed.street.clock.nowMs();
  const blocks = async (count: number) => {
    await billed.street.clock.advance(500);
    for (let block = 0; block < count; block += 1) await billed.nextBlock();
  };
  billed.treasuries.deliversBills = true;
  await createKeys(join(old, "keys"), keysWith(secretKeyOf(TREASURER)));
  await writeFile(join(old, "enrolment.cbor"), encode(cborEnrolment(enrolmentOf(TREASURER))));
  await billed.serve(old, TREASURER);
  const sealedKey = Buffer.from(
    await sealAdminKey(keysWith(secretKeyOf("grid-admin")), ADMIN_PASSPHRASE, CHEAP_SCRYPT),
  ).toString("base64");
  const handedOver = { backup: Buffer.alloc(0), code: "" };
  const spare = spareKeyOf("first");
  let february: Bills = [];

  await withGatewayPage(old, { nowMs }, async (page) => {
    const { get, post, backUp } = await installerAt(page.url);
    assert.is((await get()).lacksSpareKey, true);
    const { file, code, isFull } = await backUp();
    Object.assign(handedOver, { backup: file, code });
    const name = () =>
      post("keys/name", { passphrase: ADMIN_PASSPHRASE }, { spareKey: spare.publicKey, sealedKey });
    assert.equal([isFull, await name(), (await name()).code], [false, null, "SPARE_KEY_WAITING"]);
    assert.equal([(await get("/keys")).spare, (await get()).lacksSpareKey], ["naming", false]);
    await blocks(2);

    await writeFile(join(old, "bill.yaml"), ISSUER);
    const manager = await managerOf(page);
    await manager.make({ kind: "recipient", account: "0002", recipient: RECIPIENT });
    february = (await manager.make(bills(START, MARCH))).bills;
    await blocks(2);
    // The manager's first password has ended the installer's session.
    const { treasury } = await (await installerAt(page.url)).get();
    assert.equal([treasury.standing, treasury.lastBill], ["current", 6]);
  });
  await billed.street.gateway(TREASURER).stop();
  await rm(old, { recursive: true });

  await withGatewayPage(empty, { nowMs }, async (page) => {
    const installer = await installerAt(page.url);
    assert.equal(await installer.restore(await installer.open(handedOver.backup, handedOver.code)), {
      kind: "done",
    });
    await startRestored(billed, empty);
    await blocks(2);
    assert.is((await installer.get()).treasury.standing, "outdated");
    const manager = await managerOf(page);
    const { get, post } = await installerAt(page.url);
    await writeFile(join(empty, "bill.yaml"), "issuer: Nobody\n");
    const refused = await manager.job("review", bills(MARCH, APRIL));
    const commit = () => manager.job("commit", manager.signed(bills(MARCH, APRIL), refused.digest));
    assert.is(refused.code ?? (await commit()).code, "TREASURER_OUTDATED");

    // The admin key was lost with the card, so the neighbours' copy is encrypted only for keys that are replaced now.
    const secrets = { spare: spare.words, passphrase: ADMIN_PASSPHRASE };
    const created = await post("keys/create", secrets);
    const fileSpare = toHex(publicKeyOf(secretKeyOf("spare file")));
    assert.is(await post("keys/take-over", secrets, { sealedKey: created.file, spareKey: fileSpare }), null);
    await blocks(4);
    const { gridAdmin, regulator } = await agentClient(join(empty, "agent.sock")).charter();
    assert.equal([gridAdmin, regulator], Array(2).fill({ key: created.publicKey, successor: fileSpare }));
    assert.is((await post("keys/create", secrets)).code, "SPARE_KEY_OTHER");

    const takeOver = (more: object = {}) =>
      post(
        "accounts/take-over",
        { passphrase: ADMIN_PASSPHRASE },
        { accounts: "current", ...more, sealedKey: created.file },
      );
    const { digest, installsCopy, has } = await takeOver();
    assert.equal([installsCopy, has.lastBill, (await get()).treasury.standing], [true, 6, "outdated"]);
    assert.is((await takeOver({ digest: "00" })).code, "PAGE_REVIEW_OUTDATED");
    assert.is(await takeOver({ digest }), null);
    assert.is((await listAudit(empty)).filter(({ action }) => action === "accounts-taken-over").length, 1);
    await blocks(2);
    const unnumbered = await manager.job("review", bills(MARCH, APRIL));
    const early = await manager.job("commit", manager.signed(bills(MARCH, APRIL), unnumbered.digest));
    assert.is(early.code, "BILL_LAST_UNKNOWN");
    assert.is((await manager.job("last-bill", { lastBill: "six" })).code, "ENTRY_INVALID");
    const mistyped = await manager.job("last-bill", { lastBill: "60" });
    assert.equal([mistyped.next, mistyped.unused, mistyped.isSaved], ["61", 54, false]);
    assert.is((await manager.job("last-bill", { lastBill: "6", next: "61" })).isSaved, false);
    assert.is((await manager.job("last-bill", { lastBill: "6", next: "7" })).isSaved, true);
    const march: Bills = (await manager.make(bills(MARCH, APRIL))).bills;
    assert.equal(
      [...february, ...march].map(({ number }) => number),
      [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12],
    );
    assert.is(march.find(({ account }) => account === "0002")?.name, "Bea Buyer");
    const names = billed.street.context.roster.members.map(({ name }) => name);
    const [before, all] = [MARCH, APRIL].map((end) =>
      expectedBills(names, SOLAR_PEAK_W, hourAt(START), hourAt(end)),
    );
    for (const { account, totalCents } of march) {
      const expected = all!.get(`dep${Number(account)}`)! - before!.get(`dep${Number(account)}`)!;
      assert.ok(
        Math.abs(totalCents - expected) <= TOLERANCE_CENTS,
        `${account} owes ${expected}, not ${totalCents}`,
      );
    }

    // An earlier release stored its spare key as a file. This gateway has the accounts now, and stays confirmed.
    const sealed = await sealAdminKey(keysWith(secretKeyOf("spare file")), SPARE_PASSPHRASE, CHEAP_SCRYPT);
    const spareFile = Buffer.from(sealed).toString("base64");
    const ofFile = { ...secrets, spare: SPARE_PASSPHRASE };
    const next = await post("keys/create", ofFile, { spareFile });
    const replacement = { spareFile, sealedKey: next.file, spareKey: spareKeyOf("last").publicKey };
    assert.is(await post("keys/take-over", ofFile, replacement), null);
    await blocks(5);
    const { treasury } = await get();
    assert.equal(
      [(await get("/keys")).adminKey, treasury.standing, treasury.isConfirmed],
      [next.publicKey, "current", true],
    );
    for (const name of names)
      assert.equal(
        (await billed.street.gateway(name).agent.status()).health.faults
          .map(({ code }) => code)
          .filter((code) => /^(ADMIN_KEY|TREASURER|CHANGE)_/.test(code)),
        ["ADMIN_KEY_REPLACED"],
        name,
      );
  });
}

test("an empty gateway bills the next month from the backup of its setup, the neighbours' copy and the spare key", () =>
  withTemporaryDirectory((root) =>
    withBilledStreet({ from: START, until: "2026-04-02", solarPeakW: SOLAR_PEAK_W }, (billed) =>
      run(billed, root),
    ),
  ));

test("the web UI takes over an unconfirmed treasurer's IBAN only if the request accepts it", () =>
  withFalseTreasurer(async ({ street, member, url, keyFile, passphrase }) => {
    const asked = { accounts: "current", sealedKey: await readFile(keyFile, "base64") };
    const { post } = await installerAt(url);
    const takeOver = (more: object) => post("accounts/take-over", { passphrase }, { ...asked, ...more });
    const unbilled = await takeOver({});
    assert.equal([unbilled.keepsSettings, unbilled.destinations.iban], [true, "DE89370400440532013000"]);
    await member.bill(30);
    await street.nextBlock();
    assert.is((await takeOver({ digest: unbilled.digest }))?.code, "PAGE_REVIEW_OUTDATED");
    const { digest, unknownIbans } = await takeOver({});
    assert.is((await takeOver({ digest }))?.code, "TREASURER_PAYEE_UNKNOWN");
    assert.equal(unknownIbans, [FALSE_IBAN]);
    assert.is(await takeOver({ digest, acceptedIbans: unknownIbans }), null);
  }));

test.run();
