/** What the region does with each kind of upload. */
import * as assert from "uvu/assert";
import { MAX_UPLOAD_BYTES, type Upload } from "../../../../agent/core/region/upload.ts";
import { readUploadAnswer } from "../../../../agent/core/region/uploadAnswer.ts";
import { wh } from "../../../../agent/core/units.ts";
import { maintainPartitions } from "../../../../agent/region/ingest/partitions.ts";
import { receiveUpload } from "../../../../agent/region/ingest/receiveUpload.ts";
import { RATES } from "../../../../agent/region/ingest/uploadLimits.ts";
import type { Region } from "../../../../agent/region/region.ts";
import type { SimulatedStreet } from "../../../../agent/region/simulation/simulatedStreet.ts";
import type { ForkEvidence, Street } from "../../../../agent/region/streets/streetsApi.ts";
import { failsWith } from "../../../support/base/failure.ts";
import { addedStreet, runUntil, syncStreet } from "../../../support/region/addedStreet.ts";
import { loginAs, stranger } from "../../../support/region/regionApi.ts";
import { regionCommand } from "../../../support/region/regionCli.ts";
import type { RegionTest } from "../../../support/region/regionSuite.ts";
import { expectedRows, storedRows } from "../../../support/region/storedRows.ts";
import { PARTIES, TEST_START_MS, type TestRegion, testStreet } from "../../../support/region/testRegion.ts";

import { realBlockTests } from "./realBlocks.ts";

const DAY_MS = 86_400_000;
/** The end of a street's first `count` intervals. Its fifth is the first of March in UTC. */
const after = (count: number) => TEST_START_MS + count * 900_000;

export function uploadTests(test: RegionTest): void {
  test("blocks are stored once, and the certificate of known ones is not checked", storesOnce);
  test("a probe opens a transaction only if it has something to store", probes);
  test("uploads that race each other and the partitions store each interval once", races);
  test("an invalid, foreign or oversized upload stores nothing", refusesInvalid);
  test("missing blocks are asked for, and a recent gap needs the GridAdmin", asksForMissing);
  test("a street that has pruned old blocks is taken from its oldest one", acceptsOldGap);
  test("a fork is found, proven and resolved", resolvesFork);
  test("withheld totals are filled later, and too few households or too large totals stay null", withholds);
  test("a false status lasts only until the next block", boundsLies);
  test("intervals outside the partitions move the head, and old partitions are dropped", retains);
  test("a gateway that floods is limited, and its street and others are not", limitsFlood);
  realBlockTests(test);
}

async function post(region: Region, bytes: Uint8Array) {
  const { status, bytes: body } = await stranger(region).post("/uploads", bytes);
  const answer = readUploadAnswer(body);
  assert.ok(answer.kind === "accept");
  return [status, answer.value.refusal?.code ?? null, answer.value.wanted?.next ?? null];
}

async function send(region: Region, street: SimulatedStreet, from: number, changes: Partial<Upload> = {}) {
  return post(region, await street.sign({ ...(await street.uploadFrom(from)), ...changes }));
}

async function streetWith(region: TestRegion, blocks: number, name = "birch-road") {
  const street = await addedStreet(region, name);
  region.clock.nowMs = after(blocks);
  street.settleUntil(after(blocks));
  return street;
}

async function assertRows({ database }: Region, street: SimulatedStreet) {
  assert.equal(await storedRows(database, street), expectedRows(street.blocks, street.plan.intervalMs));
}

async function storesOnce(region: TestRegion) {
  const street = await streetWith(region, 8);
  assert.equal(await send(region, street, 9), [200, null, 1]);
  assert.equal(await post(region, await street.sign(await street.uploadFrom(1, 6))), [200, null, 7]);
  assert.equal(await send(region, street, 4), [200, null, 9]);
  const known = { ...(await street.uploadFrom(2, 3)), certificate: Uint8Array.of(1) };
  assert.is((await receiveUpload(region, await street.sign(known))).result, "known");
  await assertRows(region, street);
}

async function probes(region: TestRegion) {
  const street = await streetWith(region, 2);
  await syncStreet(region, street);
  let transactions = 0;
  const transaction: Region["database"]["transaction"] = (work) => {
    transactions += 1;
    return region.database.transaction(work);
  };
  const counting = { ...region, database: { ...region.database, transaction } };
  const probe = await street.uploadFrom(3);
  assert.equal([await send(counting, street, 3), transactions], [[200, null, 3], 0]);
  const foreign = await street.sign(probe, PARTIES.supplier);
  assert.equal(await post(region, foreign), [403, "UPLOAD_UNKNOWN_SENDER", null]);
  const changes = [
    { adminSequence: 7 },
    { instructions: { regulator: 7, supplier: 0 } },
    { instructions: { regulator: 0, supplier: 7 } },
    { supplierKey: PARTIES.supplier.publicKey },
  ];
  for (const change of changes) {
    await send(counting, street, 3, { status: { ...probe.status, ...change } });
    await send(counting, street, 3);
  }
  assert.is(transactions, 2 * changes.length);
  region.clock.nowMs = after(3);
  await send(region, street, 3);
  assert.equal(await region.database.query("select seen_at from street"), [{ seen_at: new Date(after(3)) }]);
}

async function races(region: TestRegion) {
  const streets = [await streetWith(region, 8), await streetWith(region, 8, "elm-road")];
  const uploads = await Promise.all(streets.map(async (street) => street.sign(await street.uploadFrom(1))));
  const receipts = await Promise.all([...uploads, ...uploads].map((bytes) => receiveUpload(region, bytes)));
  assert.equal(receipts.map(({ result }) => result).sort(), ["known", "known", "stored", "stored"]);
  for (const street of streets) await assertRows(region, street);
}

async function refusesInvalid(region: TestRegion) {
  const street = await streetWith(region, 3);
  const upload = await street.uploadFrom(1);
  const bytes = await street.sign(upload);
  const changed = upload.blocks.map(({ header, proof }) => {
    const intervals = proof?.intervals.map((one) => ({ ...one, totals: { ...one.totals, fedIn: wh(9n) } }));
    return { header, proof: proof && { ...proof, intervals: intervals ?? [] } };
  });
  assert.equal(await send(region, street, 1, { blocks: changed }), [422, "UPLOAD_UNPROVEN", 1]);
  const uncertified = await send(region, street, 1, { blocks: upload.blocks.slice(0, 2) });
  assert.equal([uncertified[0], uncertified[2]], [422, 1]);
  assert.equal(await post(region, bytes.with(-1, (bytes.at(-1) ?? 0) ^ 1)), [422, "UPLOAD_SIGNATURE", null]);
  const foreign = await street.sign(upload, PARTIES.supplier);
  assert.equal(await post(region, foreign), [403, "UPLOAD_UNKNOWN_SENDER", null]);
  assert.equal(await send(region, await testStreet("elm-road"), 1), [404, "UPLOAD_UNKNOWN_STREET", null]);
  const oversized = new Uint8Array(MAX_UPLOAD_BYTES + 1);
  assert.equal(await post(region, oversized), [413, "REGION_REQUEST_TOO_LARGE", null]);
  assert.equal(await storedRows(region.database, street), []);
  assert.equal(await region.database.query("select height, seen_at from street"), [
    { height: 0, seen_at: null },
  ]);
}

async function asksForMissing(region: TestRegion) {
  const street = await streetWith(region, 8);
  const admin = await loginAs(region, "grid-admin");
  const show = async () =>
    (await regionCommand(region, admin, ["street", "show", "birch-road", "--json"])).json<Street>();
  const first = await street.sign(await street.uploadFrom(1, 5));
  const all = street.blocks;
  assert.equal(await send(region, street, 3), [409, "UPLOAD_BLOCKS_MISSING", 1]);
  assert.is((await show()).condition, "never-uploaded");
  street.keepNewest(3);
  assert.equal(await send(region, street, 1), [409, "UPLOAD_BLOCKS_MISSING", 1]);
  assert.equal([(await show()).condition, (await show()).gap], ["gap", { fromHeight: 1, toHeight: 5 }]);
  assert.is((await regionCommand(region, admin, ["street", "allow-gap", "birch-road"])).exit, 0);
  assert.equal(await send(region, street, 1), [200, null, 9]);
  const { condition, skippedBlocks, isGapAllowed } = await show();
  assert.equal([condition, skippedBlocks, isGapAllowed], ["running", 5, false]);
  assert.equal(await post(region, first), [200, null, 9]);
  assert.equal(await storedRows(region.database, street), expectedRows(all));
  assert.is((await show()).skippedBlocks, 0);
}

async function acceptsOldGap(region: TestRegion) {
  const street = await streetWith(region, 8);
  street.keepNewest(3);
  region.clock.nowMs += 60 * DAY_MS;
  const { status } = await street.uploadFrom(1);
  const unpruned = { status: { ...status, oldest: 1 } };
  assert.equal(await send(region, street, 1, unpruned), [409, "UPLOAD_BLOCKS_MISSING", 1]);
  await syncStreet(region, street);
  await assertRows(region, street);
}

async function resolvesFork(region: TestRegion) {
  const street = await streetWith(region, 5);
  const admin = await loginAs(region, "grid-admin");
  const fork = (...words: string[]) =>
    regionCommand(region, admin, ["street", "fork", "birch-road", ...words]);
  const other = street.fork();
  region.clock.nowMs = after(9);
  street.settleUntil(after(8));
  other.settleUntil(after(9));
  const ofStored = { certificate: (await street.uploadFrom(1)).certificate };
  await send(region, street, 1, ofStored);
  assert.is((await fork("--keep", "stored")).code, "REGION_STREET_NOT_FORKED");
  assert.is((await send(region, other, 9, ofStored))[0], 422);
  assert.equal(await send(region, other, 9), [409, "UPLOAD_FORKED", 1]);
  assert.equal(await send(region, other, 1), [409, "UPLOAD_FORKED", 9]);
  assert.equal(await send(region, other, 9), [409, "UPLOAD_FORKED", 9]);
  await assertRows(region, street);
  const { street: shown, forks } = (await fork("--json")).json<ForkEvidence>();
  assert.equal([shown.condition, shown.forkedAtHeight, forks.length], ["forked", 6, 2]);
  const last = forks[1];
  assert.equal([last?.storedHash, last?.otherHash], [street.blocks[5]?.hash, other.blocks[5]?.hash]);
  assert.equal(
    [last?.stored?.blocks[0]?.hash, last?.other.blocks[2]?.hash],
    [street.blocks[7]?.hash, other.blocks[7]?.hash],
  );
  assert.is(last?.stored?.certificate, Buffer.from(ofStored.certificate).toString("base64"));
  assert.is((await fork("--keep", "other")).code, "CLI_USAGE");
  assert.is((await fork("--keep", "other", "--yes")).exit, 0);
  assert.equal(await send(region, street, 6), [409, "UPLOAD_FORKED", 6]);
  assert.equal(await send(region, other, 6), [200, null, 10]);
  await assertRows(region, other);
  assert.match((await fork()).out, "The fork has been resolved.");
}

async function withholds(region: TestRegion) {
  const street = await streetWith(region, 3);
  const blocks = street.blocks.map(({ header }) => ({ header, proof: null }));
  await send(region, street, 1, { blocks });
  assert.equal(await storedRows(region.database, street), expectedRows(blocks));
  await send(region, street, 1);
  await send(region, street, 1, { blocks });
  await assertRows(region, street);
  for (const change of [{ households: 4 }, { hydroW: 1e11 }]) {
    const odd = await addedStreet(region, "elm-road", "north", {
      assets: { ...street.plan.assets, ...change },
    });
    await runUntil(region, after(3), odd);
    const nulls = odd.blocks.map(({ header }) => ({ header, proof: null }));
    const tooLarge = expectedRows(nulls).map((row) => ({ ...row, is_public: 1 }));
    assert.equal(
      await storedRows(region.database, odd),
      "hydroW" in change ? tooLarge : expectedRows(odd.blocks),
    );
  }
  assert.is(region.log.events.filter(({ event }) => event === "region.totals.oversized").length, 1);
}

async function boundsLies(region: TestRegion) {
  const street = await streetWith(region, 3);
  const stated = () => region.database.query("select stated_height, admin_sequence from street");
  await syncStreet(region, street);
  const { status } = await street.uploadFrom(4);
  await send(region, street, 4, { status: { ...status, height: 2, adminSequence: 7 } });
  assert.equal(await stated(), [{ stated_height: 3, admin_sequence: 0 }]);
  await send(region, street, 4, { status: { ...status, height: 2 ** 50, adminSequence: 99 } });
  await runUntil(region, after(4), street);
  assert.equal(await stated(), [{ stated_height: 4, admin_sequence: 0 }]);
}

async function retains(region: TestRegion) {
  const count = async () => (await region.database.query("select from street_interval")).length;
  const street = await streetWith(region, 8);
  region.clock.nowMs -= 40 * DAY_MS;
  await failsWith(() => syncStreet(region, street), "REGION_CLOCK_BEHIND");
  await runUntil(region, after(4) - 31 * DAY_MS, await addedStreet(region, "ash-road"));
  const early = await addedStreet(region, "elm-road");
  early.settleUntil(after(6));
  assert.equal([await send(region, early, 1), await count()], [[200, null, 7], 4]);
  await runUntil(region, after(8), street);
  region.clock.nowMs = Date.UTC(2028, 3, 4);
  await maintainPartitions(region);
  assert.is(await count(), 12, "no street has confirmed the time");
  await region.database.query("update street set settled_until = $1", [new Date(region.now())]);
  await maintainPartitions(region);
  assert.is(await count(), 4);
  const late = await addedStreet(region, "oak-road");
  late.settleUntil(after(8));
  assert.equal([await send(region, late, 1), await count()], [[200, null, 9], 4]);
}

async function limitsFlood(region: TestRegion) {
  const street = await streetWith(region, 2);
  const other = await streetWith(region, 2, "elm-road");
  const probe = await street.sign(await street.uploadFrom(3));
  for (let sent = 0; sent < RATES.gateway.burst; sent++) assert.is((await post(region, probe))[0], 200);
  assert.equal(await post(region, probe), [429, "UPLOAD_TOO_FREQUENT", null]);
  assert.is((await stranger(region).post("/uploads", probe)).headers.get("retry-after"), "1");
  assert.is((await stranger(region, "192.0.2.2").post("/uploads", probe)).status, 200);
  assert.equal(await send(region, other, 1), [200, null, 3]);
  region.clock.nowMs += 1_000;
  assert.equal(await send(region, street, 1), [200, null, 3]);
}
