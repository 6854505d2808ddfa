/** The preview of an import, the overview and a run of bills agree, and totals do not displace days. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { planOperatorImport } from "../../../../../agent/app/community/planOperatorImport.ts";
import { planTypedMembers } from "../../../../../agent/app/community/planTypedMembers.ts";
import {
  csvFile,
  FEBRUARY,
  holding,
  JANUARY,
  MARCH,
  shared,
  withOakRoad,
} from "../../../../support/accounts/inventedCommunity.ts";

const MID = "2027-01-16";
const PRICE_CHANGE = { changes: [{ from: MID, buyerPrice: "0.30" }] };
const halves = (first, second, more = {}) => [
  ...shared([JANUARY[0], MID], first, more),
  ...shared([MID, JANUARY[1]], second, more),
];
const THIRD = [[holding("AT1")], [holding("AT2")], [holding("AT3")]];
const provisionalZero = [...shared(JANUARY, 10), `AT3,${JANUARY},0,,provisional`];

async function load(world, rows) {
  const { preview, commit } = await planOperatorImport(await world.open(), [csvFile(rows)], {
    isForced: false,
  });
  if (preview.changes) await commit();
  return preview;
}

const totalsOf = async (world, dates) =>
  (await world.bill(dates)).flatMap(({ account, figures }) => (account === "0001" ? figures.totalCents : []));

for (const [name, expected, rows, settings = {}, members = THIRD.slice(0, 2)] of [
  ["a whole month", "billable", shared(JANUARY, 10)],
  ["a member without values", "prevented", shared(JANUARY, 10), {}, THIRD],
  ["a point without a member", "prevented", shared(JANUARY, 10), {}, THIRD.slice(0, 1)],
  ["a change of price within a total", "prevented", shared(JANUARY, 10), PRICE_CHANGE],
  ["a missing price", "prevented", shared(JANUARY, 10), { sellerPrice: undefined }],
  ["provisional values", "doubtful", shared(JANUARY, 10, { quality: "provisional" })],
  ["provisional zeros of a member who gets no bill", "billable", provisionalZero, {}, THIRD],
  ["provisional zeros of a member who pays a fee", "doubtful", provisionalZero, { memberFee: "1" }, THIRD],
  [
    "an imbalance on each side of a change of price",
    "doubtful",
    [...shared([JANUARY[0], MID], 10, { sold: 5 }), ...shared([MID, JANUARY[1]], 5, { sold: 10 })],
    PRICE_CHANGE,
  ],
  [
    "a gap before the first day",
    "billable",
    [...shared(["2026-12-01", "2026-12-09"], 1), ...shared(JANUARY, 10)],
    { firstDay: JANUARY[0] },
  ],
])
  test(`the preview, the overview and the bills call ${name} ${expected}`, () =>
    withOakRoad(async (world) => {
      world.setSettings(settings);
      world.setMembers(...members);
      const { faults, doubts } = await load(world, rows);
      const previewed = faults.length > 0 ? "prevented" : doubts.length > 0 ? "doubtful" : "billable";
      const { verdict } = await (await world.open()).overview();
      const billed = await world.planBills(JANUARY).then(
        ({ preview }) => (preview.doubts.length > 0 ? "doubtful" : "billable"),
        ({ code }) =>
          ({
            COMMUNITY_INCOMPLETE: "prevented",
            COMMUNITY_NO_PRICE: "prevented",
          })[code],
      );
      assert.equal([previewed, verdict, billed], [expected, expected, expected]);
    }));

test("a total that agrees with stored days leaves them, and makes them final", () =>
  withOakRoad(async (world) => {
    world.setSettings(PRICE_CHANGE);
    await load(world, halves(10.002, 20.002, { quality: "provisional" }));
    assert.not((await load(world, shared(JANUARY, 30, { quality: "provisional" }))).changes);
    await load(world, shared(JANUARY, 30));
    assert.equal(await totalsOf(world, JANUARY), [200, 600]);
  }));

test("a total that differs replaces the days", () =>
  withOakRoad(async (world) => {
    await load(world, halves(10, 20));
    await load(world, shared(JANUARY, 30.05));
    assert.equal(await totalsOf(world, JANUARY), [601]);
  }));

test("days that agree with a final total replace it, even if they are provisional", () =>
  withOakRoad(async (world) => {
    world.setSettings(PRICE_CHANGE);
    await load(world, shared(JANUARY, 30));
    assert.not((await load(world, halves(10, 21, { quality: "provisional" }))).changes);
    await load(world, halves(10, 20, { quality: "provisional" }));
    assert.equal(await totalsOf(world, JANUARY), [200, 600]);
  }));

test("a first run bills an earlier total for its own days", () =>
  withOakRoad(async (world) => {
    await load(world, [
      ...shared(["2026-12-01", JANUARY[0]], 5),
      ...shared([JANUARY[0], FEBRUARY[1]], 20),
      ...shared(MARCH, 10),
    ]);
    assert.equal(await totalsOf(world, MARCH), [100, 400, 200]);
  }));

test("a file offers the points that have values and no member, and adding them makes its days billable", () =>
  withOakRoad(async (world) => {
    const former = holding("AT4", null, JANUARY[0]);
    world.setMembers([holding("AT1", MID)], [holding("AT2"), former]);
    const rows = [...halves(10, 20), `AT3,${MID},${JANUARY[1]},0,,measured`, `AT4,${JANUARY},0,,measured`];
    const { offered } = await load(world, rows);
    assert.equal(
      offered.map(({ point, direction, from, to }) => `${point} ${direction} ${from} ${to}`),
      [`AT1 consumption ${JANUARY[0]} ${MID}`, `AT3 consumption ${MID} null`],
    );
    const add = async (row) =>
      (await planTypedMembers(await world.open(), { rows: [row], purpose: "offered" })).commit();
    await add({ account: "3", name: "Cem", point: "AT1", until: "2027-01-15" });
    await add({ name: "Cem", point: "AT3", from: MID });
    const after = await load(world, rows);
    assert.equal([after.offered, after.faults], [[], []]);
    const refused = await add({ account: "3", name: "Dana", point: "AT5" }).catch(
      ({ faults }) => faults[0].message,
    );
    assert.is(refused, "belongs to Cem");
  }));

test.run();
