/** Tests the erasure of records, also after the blocks that registered them were pruned. */
import { createPublicKey, verify } from "node:crypto";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { fromHex } from "../../../agent/core/bytes.ts";
import type { Hash } from "../../../agent/core/hash.ts";
import { laterInterval } from "../../../agent/core/metering/interval.ts";
import { encodeQuestion, readRecordsAnswer } from "../../../agent/core/records/message.ts";
import { RecordsError } from "../../../agent/core/records/recordsError.ts";
import { DAY_SECONDS } from "../../../agent/core/records/timeRange.ts";
import { height, type IntervalIndex } from "../../../agent/core/units.ts";
import type { ExternalStore } from "../../../agent/ports/records.ts";
import { pruneOldest } from "../../../agent/services/ledger/pruning.ts";
import { memoryStore } from "../../support/fakes/memoryStore.ts";
import { byAdmin } from "../../support/ledger/governedChain.ts";
import { commitPaper, paperLedger } from "../../support/ledger/paperLedger.ts";
import { signPolicy, testPolicy } from "../../support/ledger/testPolicy.ts";
import { FAST_AGEING, withArchives } from "../../support/streets/agedStreet.ts";
import { plantedDay } from "../../support/streets/plantedDay.ts";
import {
  idNamed,
  type RecordsStreet,
  readerNamed,
  saidBy,
  TODAY,
  withRecords,
  YESTERDAY,
} from "../../support/streets/recordsStreet.ts";

const test = suite("erasure");
const HOUR_MS = 3_600_000;
const BOTH_DAYS = { from: TODAY - 2 * DAY_SECONDS, to: TODAY };
/** DER of a P-256 public key, up to its compressed point. */
const SPKI = "3039301306072a8648ce3d020106082a8648ce3d030107032200";

const filesOf = (records: RecordsStreet, cid: string) =>
  records.street.gateways.map(
    ({ name }) => [...records.disk(name).keys()].filter((file) => file.startsWith(cid)).length,
  );

/** Writes more than 60 days of blocks directly to the ledger, and starts every gateway on it. */
async function age({ street }: RecordsStreet): Promise<void> {
  await street.stop();
  const disk = street.gateway("dep1").storeDisk;
  const ledger = await paperLedger(street.context, memoryStore(disk));
  while (ledger.state.height < 272)
    await commitPaper(ledger, {
      intervals: Array.from({ length: ledger.state.height < 256 ? 1 : 96 }, () => []),
    });
  street.clock.leapTo(ledger.state.nextInterval * HOUR_MS + 1_000);
  for (const { name, storeDisk } of street.gateways) {
    Object.assign(storeDisk, withArchives(disk));
    // The first two voters would keep the blocks for bills, so they are pruned here.
    const { context } = street;
    const modules = { context, store: memoryStore(storeDisk), statements: storeDisk.statements };
    await pruneOldest({ ...modules, ...FAST_AGEING, enrolled: { name, id: idNamed(name) } }, ledger.state);
  }
  for (const { name } of street.gateways) await street.restart(name);
}

const policiesFrom = (from: IntervalIndex) => [
  signPolicy(testPolicy(from, { to: laterInterval(from, 9_000), keepDays: 60 })),
];

test("after pruning a record is repaired, read and erased, and every gateway signs a receipt, an offline one on its return", () =>
  withRecords(
    { days: 2, intervalMs: HOUR_MS, policiesFrom, moreModules: () => FAST_AGEING },
    async (records) => {
      const { street } = records;
      const [kept = "", cid = ""] = await records.cids();
      const copy = {
        kind: "hold",
        keyEnvelopes: records.keyEnvelopes("dep1", cid),
        block: records.disk("dep1").get(cid)!,
      } as const;
      await records.grant("grantee", BOTH_DAYS);
      await records.pass(2);
      records.disk("dep3").clear();
      await age(records);
      await records.pass(2);
      for (const { agent } of street.gateways) assert.is(await agent.block(height(255)), null);
      assert.equal(
        [filesOf(records, cid), (await records.read("grantee", "dep3", BOTH_DAYS)).length],
        [[2, 2, 2, 2], 576],
      );
      assert.is(
        saidBy(
          await records.ask("dep2", { kind: "receipt", owner: idNamed("dep1"), span: YESTERDAY }, "dep1"),
        ),
        "RECORD_NOT_ON_LEDGER",
      );
      await street.gateway("dep4").stop();
      assert.is(await records.order({ kind: "erase", span: YESTERDAY }), "accept");
      await records.pass(2);
      const erasure = async () => (await records.api()).list().erasures[0]!;
      assert.equal([filesOf(records, cid), (await erasure()).awaited], [[0, 0, 0, 2], ["dep4"]]);
      await street.restart("dep4");
      await records.pass(2);
      const { awaited, receipts, signedBytes } = await erasure();
      assert.equal(
        [filesOf(records, cid), filesOf(records, kept), awaited, receipts.length],
        [[0, 0, 0, 0], [2, 2, 2, 2], [], 4],
      );
      for (const { gateway, signature } of receipts) {
        const key = createPublicKey({
          key: Buffer.from(SPKI + readerNamed(gateway).key, "hex"),
          format: "der",
          type: "spki",
        });
        assert.ok(
          verify("sha256", fromHex(signedBytes), { key, dsaEncoding: "ieee-p1363" }, fromHex(signature)),
        );
        assert.equal([await records.read("grantee", gateway), await records.read("dep1", gateway)], [[], []]);
        assert.is(saidBy(await records.ask(gateway, copy, "dep2")), "RECORD_NOT_ON_LEDGER");
      }
      assert.equal(records.profile.points, plantedDay(BOTH_DAYS.from * 1_000, 600));
    },
  ));

test("switching the load profile off erases its records, and a forged receipt does not count", () => {
  const wish = { isWanted: true };
  return withRecords(
    { gateways: 2, world: () => ({ isProfileWanted: async () => wish.isWanted }) },
    async (records) => {
      const [cid = ""] = await records.cids();
      records.lies.set("dep2", (answer) =>
        answer.kind === "receipt" ? { ...answer, signature: answer.signature.toReversed() } : answer,
      );
      wish.isWanted = false;
      await records.pass(3);
      assert.equal(
        [filesOf(records, cid), (await records.api()).list().erasures[0]?.awaited],
        [[0, 0], ["dep2"]],
      );
    },
  );
});

test("the records of a member that has left are dropped by the others, and stay at home", () =>
  withRecords({}, async (records) => {
    const { street } = records;
    const [cid = ""] = await records.cids();
    await street
      .gateway("dep2")
      .agent.governance.take(
        byAdmin(street.context, 1, { kind: "roster", change: { kind: "revoke", member: idNamed("dep1") } }),
      );
    await records.pass(6);
    const atHome = await (await records.api()).answer(
      encodeQuestion({ kind: "request", signed: records.request("dep1") }),
    );
    assert.equal([filesOf(records, cid), saidBy(readRecordsAnswer(atHome))], [[2, 0, 0, 0], "owner"]);
  }));

test("the owner's store gets each record once it answers, restores a lost block, and deletes what is erased", () => {
  const blocks = new Map<Hash, Uint8Array>();
  const line = { isDown: true, keeps: true };
  const store: ExternalStore = {
    url: "memory",
    put: async ({ keyEnvelope, block }) => {
      if (line.isDown) throw new RecordsError("RECORDS_STORE");
      blocks.set(keyEnvelope.body.entry.digest, block);
    },
    get: async (digest) => blocks.get(digest)!,
    remove: async (digest) => {
      if (line.keeps) throw new RecordsError("RECORDS_STORE", { why: "pinned", isKept: true });
      blocks.delete(digest);
    },
  };
  return withRecords({ gateways: 1, world: () => ({ outside: [store] }) }, async (records) => {
    const [cid = ""] = await records.cids();
    assert.equal(await records.notices(), ["RECORDS_STORE"]);
    line.isDown = false;
    await records.pass(3);
    records.disk("dep1").delete(cid);
    assert.equal([(await records.read("dep1", "dep1")).length, await records.notices()], [288, []]);
    await records.pass(2);
    assert.equal(filesOf(records, cid), [2]);
    await records.order({ kind: "erase", span: YESTERDAY });
    await records.pass(2);
    assert.equal([blocks.size, await records.notices()], [1, ["RECORDS_STORE"]]);
    line.keeps = false;
    await records.pass(3);
    assert.is(blocks.size, 0);
  });
});

test.run();
