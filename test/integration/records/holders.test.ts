/** Tests what the holders of records can see, and what happens when one goes offline, loses data or is malicious. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { recordFiles } from "../../../agent/adapters/records/recordFiles.ts";
import { equalBytes, joinBytes } from "../../../agent/core/bytes.ts";
import { ZERO_HASH } from "../../../agent/core/hash.ts";
import { chainIdOf } from "../../../agent/core/membership/genesis.ts";
import { readContent } from "../../../agent/core/records/content.ts";
import type { RecordEntry } from "../../../agent/core/records/entry.ts";
import { rankedFor } from "../../../agent/core/records/holders.ts";
import { keyEnvelopeSignBytes } from "../../../agent/core/records/keyEnvelope.ts";
import type { RecordPacking } from "../../../agent/ports/records.ts";
import { outcomeOf } from "../../support/ledger/governedChain.ts";
import { signerOf } from "../../support/streets/memoryStreet.ts";
import { PLANTED, plantedDay, plantedIn } from "../../support/streets/plantedDay.ts";
import {
  idNamed,
  RecordsStreet,
  saidBy,
  TODAY,
  withRecords,
  YESTERDAY,
} from "../../support/streets/recordsStreet.ts";

const test = suite("holders of records");
const DAY = plantedDay(YESTERDAY.from * 1_000, 600);
const IN_CLEAR: RecordPacking = { pack: async (content) => content, unpack: async (block) => block };

const SPOILT: readonly (readonly [code: string, spoil: (block: Uint8Array) => Uint8Array])[] = [
  ["RECORD_WRONG_CID", (block) => block.with(99, block[99]! ^ 1)],
  ["RECORD_WRONG_CID", (block) => new Uint8Array(block.length)],
  ["RECORD_CUT_SHORT", (block) => block.subarray(1)],
  ["RECORD_TOO_LARGE", (block) => joinBytes(block, Uint8Array.of(0))],
];

for (const [packing, found] of [
  [null, 0],
  [IN_CLEAR, PLANTED.length],
] as const)
  test(`${found} planted values are on each holder's disk and on the links ${packing ? "without" : "with"} packing`, () =>
    withRecords({ world: () => (packing ? { packing } : {}) }, async (records) => {
      const [cid = ""] = await records.cids();
      const onDisks = records.holders(cid).map((name) => plantedIn(records.disk(name).values()));
      assert.equal([...onDisks, plantedIn(records.sent)], [found, found, found, found]);
      assert.is(plantedIn(records.street.gateway("dep2").storeDisk.blocks.map(({ block }) => block)), 0);
      assert.equal(records.profile.points, DAY);
      await records.pass(1);
      const { work } = records;
      await records.pass(3);
      assert.is(records.work, work, "nothing is said or written while nothing changes");
    }));

test("a record can be read with the owner and any one or two of three holders offline, and repair restores three copies", () =>
  withRecords({ gateways: 7 }, async (records) => {
    const { street } = records;
    const [cid = ""] = await records.cids();
    const holders = records.holders(cid);
    const { digest } = records.keyEnvelopes("dep1", cid)[0]!.body.entry;
    assert.equal(
      holders.map(idNamed).sort(),
      rankedFor(digest, records.running.slice(1).map(idNamed)).slice(0, 3).sort(),
    );
    const desk = records.running.findLast((name) => !holders.includes(name))!;
    for (const gone of holders.flatMap((one) => [[one], holders.filter((other) => other !== one)])) {
      street.hub.partition(records.running.filter((name) => name !== "dep1" && !gone.includes(name)));
      assert.equal(await records.read("dep1", desk), DAY, `${gone}`);
      street.hub.heal();
    }
    for (const name of holders.slice(1)) await street.gateway(name).stop();
    await records.pass(6);
    assert.is(records.holders(cid).length, 3);
    assert.equal((await records.api()).list().records[0]?.holders, records.holders(cid));
  }));

test("a holder's lost disk is replaced while the owner is offline, and the holders restore the owner's", () =>
  withRecords({}, async (records) => {
    const { street } = records;
    const [cid = ""] = await records.cids();
    await street.gateway("dep1").stop();
    await records.pass(6);
    await street.gateway("dep2").stop();
    for (const name of ["dep2", "dep1"]) {
      records.disk(name).clear();
      await street.restart(name);
      await records.pass(3);
      assert.ok(records.disk(name).has(cid), name);
    }
  }));

test("homes that are linked only to a publicly reachable gateway hold each other's records", async () => {
  const records = new RecordsStreet({});
  for (const [one, other] of ["13", "14", "34"]) records.street.hub.cut(`dep${one}`, `dep${other}`);
  await records.street.start();
  await records.pass(4);
  assert.equal(records.holders((await records.cids())[0]!), ["dep2", "dep3", "dep4"]);
  await records.street.stop();
});

test("an altered, wrong, truncated or oversized block is refused, and requested from another holder", () =>
  withRecords({ terms: { copies: 2 } }, async (records) => {
    const [cid = ""] = await records.cids();
    const desk = records.running.find((name) => !records.disk(name).has(cid))!;
    const slips = records.keyEnvelopes("dep1", cid);
    const block = records.disk("dep1").get(cid)!;
    for (const [code, spoil] of SPOILT) {
      const before = await records.street.refused(desk, code);
      records.lies.set("dep1", (answer) =>
        answer.kind === "block" ? { ...answer, block: spoil(block) } : answer,
      );
      assert.equal(await records.read("dep1", desk), DAY);
      assert.is(await records.street.refused(desk, code), before + 1);
      assert.is(
        saidBy(await records.ask(desk, { kind: "hold", keyEnvelopes: slips, block: spoil(block) }, "dep1")),
        code,
      );
    }
    records.lies.clear();
    records.disk("dep1").set(cid, block.subarray(1));
    assert.equal(await records.read("dep1", "dep1"), DAY);
    await records.pass(3);
    assert.ok(equalBytes(records.disk("dep1").get(cid)!, block));
    for (const name of records.running) records.disk(name).delete(cid);
    assert.is(await records.read("dep1", desk), "RECORD_UNAVAILABLE");
  }));

test("a holder refuses forged, unregistered and misplaced records, and deletes others' records to free space", () =>
  withRecords({}, async (records) => {
    const { street } = records;
    const [cid = ""] = await records.cids();
    const { body } = records.keyEnvelopes("dep1", cid)[0]!;
    const block = records.disk("dep1").get(cid)!;
    const offer = async (signer: string, changes: Partial<RecordEntry>) => {
      const changed = { ...body, entry: { ...body.entry, ...changes } };
      const signature = await signerOf(signer).sign(
        keyEnvelopeSignBytes(changed, chainIdOf(street.genesis.body)),
      );
      return saidBy(
        await records.ask(
          "dep2",
          { kind: "hold", keyEnvelopes: [{ body: changed, signature }], block },
          "dep3",
        ),
      );
    };
    assert.is(await offer("dep3", {}), "RECORD_FORGED");
    assert.is(await offer("dep1", { digest: ZERO_HASH }), "RECORD_NOT_ON_LEDGER");
    assert.is(
      await offer("dep1", { digest: ZERO_HASH, span: { from: TODAY, to: TODAY + 1 } }),
      "RECORD_NOT_ON_LEDGER",
    );
    for (const name of ["dep1", "dep2"]) street.gateway(name).space.freeBytes = 100_000_000;
    await records.pass(2);
    assert.equal(
      records.running.filter((name) => records.disk(name).has(cid)),
      ["dep1", "dep3", "dep4"],
    );
    assert.is(await offer("dep1", {}), "RECORD_NO_ROOM");
  }));

test("a day that does not fit one block becomes several records, and none lacks a point", () => {
  const pack: RecordPacking["pack"] = async (content) => (content.length > 2_500 ? null : content);
  return withRecords({ gateways: 1, world: () => ({ packing: { ...IN_CLEAR, pack } }) }, async (records) => {
    await records.pass(3);
    const { records: all } = (await records.api()).list();
    assert.is(all.length, 2);
    assert.equal(
      all.flatMap(({ cid, span }) => readContent(records.disk("dep1").get(cid)!, span)?.points),
      DAY,
    );
  });
});

test("an unusable directory is reported, and does not stop the ledger", async () => {
  const files = recordFiles("/dev/null/records");
  const records = new RecordsStreet({ gateways: 1, world: () => ({ files }) });
  await records.street.start();
  await records.pass(3);
  const { agent, faults } = records.street.gateway("dep1");
  assert.is(outcomeOf(await agent.records()), "reject RECORDS_DISK");
  assert.equal(
    [await records.notices(), faults, (await agent.status()).ledger.height > 0],
    [["RECORDS_DISK"], [], true],
  );
  await records.street.stop();
});

test.run();
