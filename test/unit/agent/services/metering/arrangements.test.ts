/** Every accepted arrangement of meters against the true flows of a home. The supplier takes 320 µcoin a Wh, and gives 80. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { validateForSettlement } from "../../../../../agent/core/ledger/settlement/validateForSettlement.ts";
import { generatedByFuel } from "../../../../../agent/core/market/provenance.ts";
import { contractsOf } from "../../../../../agent/core/membership/contracts.ts";
import { arrangementFaults } from "../../../../../agent/core/membership/meterArrangement.ts";
import { isRoleSet } from "../../../../../agent/core/membership/meterRoles.ts";
import { height } from "../../../../../agent/core/units.ts";
import { type Enrolled, type Flows, MeteredStreet } from "../../../../support/streets/meteredStreet.ts";

/** Wh of one interval. The battery's is above 0 when it discharges. */
type Truth = {
  readonly roof: number;
  readonly wind: number;
  readonly battery: number;
  readonly load: number;
  readonly pump: number;
};

const PLACES = ["roof", "wind", "battery", "load", "grid", "pump"] as const;
type Place = (typeof PLACES)[number];
const ENROLLED: Readonly<Record<Place, Enrolled>> = {
  roof: "solar",
  wind: "wind",
  battery: "battery",
  load: "consumption",
  grid: "grid",
  pump: "grid",
};

/** It begins at night. The battery charges from the grid and from the roof, and feeds more than the rating of one interval. */
const DAY: readonly Truth[] = [
  { roof: 0, wind: 0, battery: 0, load: 100, pump: 400 },
  { roof: 0, wind: 300, battery: -900, load: 80, pump: 0 },
  { roof: 0, wind: 0, battery: 2_000, load: 50, pump: 0 },
  { roof: 0, wind: 500, battery: 2_000, load: 50, pump: 700 },
  { roof: 0, wind: 0, battery: 0, load: 120, pump: 0 },
  { roof: 1_500, wind: 0, battery: -1_000, load: 200, pump: 100 },
  { roof: 1_800, wind: 100, battery: 0, load: 300, pump: 0 },
  { roof: 0, wind: 0, battery: 900, load: 400, pump: 300 },
  { roof: 0, wind: 0, battery: 0, load: 600, pump: 0 },
];
const DAWN = 4;
const DUSK = 8;

const coinsOf = (netWh: number) => netWh * (netWh > 0 ? 80 : 320);
const homeWh = ({ roof, wind, battery, load }: Truth) => roof + wind + battery - load;
const twoWay = (outWh: number) => [Math.max(0, -outWh), Math.max(0, outWh)] as const;
const rules = (edition: number) => ({ contracts: contractsOf(edition) });

/** Behind a grid meter a home has every device, metered or not. Without one it has only those that are metered. */
function truthIn(places: readonly Place[], all: Truth): Truth {
  const has = (place: keyof Truth) => places.includes(place) || (place !== "pump" && places.includes("grid"));
  const of = (place: keyof Truth) => (has(place) ? all[place] : 0);
  return { roof: of("roof"), wind: of("wind"), battery: of("battery"), load: of("load"), pump: of("pump") };
}

function flowsOf(places: readonly Place[], truth: Truth): Flows {
  const shown = {
    ...truth,
    battery: twoWay(truth.battery),
    grid: twoWay(homeWh(truth)),
    pump: twoWay(-truth.pump),
  };
  return places.map((place) => shown[place]);
}

function isAccepted(places: readonly Place[]): boolean {
  const meters = places.map((place) => {
    const one = ENROLLED[place];
    const countsExport = place !== "pump";
    return one === "grid" || one === "consumption"
      ? ({ role: one, fuel: null, countsExport } as const)
      : ({ role: "generation", fuel: place === "battery" ? "battery" : "solar" } as const);
  });
  return isRoleSet(meters.map(({ role }) => role)) && arrangementFaults(meters).length === 0;
}

const SUBSETS = Array.from({ length: 2 ** PLACES.length - 1 }, (_, bits) =>
  PLACES.filter((_place, at) => (bits + 1) & (1 << at)),
);
const ACCEPTED = SUBSETS.filter(isAccepted);

const every = suite("meter arrangements");

every("that are accepted match the expected list", () => {
  const withoutGrid = ACCEPTED.filter((places) => !places.includes("grid")).map((places) => places.join("+"));
  assert.equal(withoutGrid, [
    "roof",
    "wind",
    "roof+wind",
    "load",
    "roof+load",
    "wind+load",
    "roof+wind+load",
    "pump",
  ]);
  // Any three of roof, wind, battery and heat pump beside the grid meter.
  assert.is(ACCEPTED.length - withoutGrid.length, 15);
});

for (const places of ACCEPTED)
  every(
    `${places.join(" + ")} settles what crossed the connection, from a first start at night on`,
    async () => {
      const street = new MeteredStreet({ a: places.map((place) => ENROLLED[place]) });
      const meterAt = (place: Place) => street.home("a").meters[places.indexOf(place)] ?? {};
      // With no other meter, a sleeping inverter is an outage.
      const sleeps = (at: number) => places.length > 1 && (at < DAWN || at >= DUSK);
      Object.assign(meterAt("pump"), { hasExport: false });
      Object.assign(meterAt("roof"), { isSilent: sleeps(0) });
      await street.start();
      let coins = 0;
      for (const [at, all] of DAY.entries()) {
        const truth = truthIn(places, all);
        Object.assign(meterAt("roof"), { isSilent: sleeps(at) });
        await street.pass(1, { a: flowsOf(places, truth) });
        coins += coinsOf(homeWh(truth) - truth.pump);
        assert.is(street.standing("a").coins, coins, `interval ${at}`);
      }
      assert.equal(street.notices("a"), []);
    },
  );

const behind = suite("behind a grid meter");
const EXPORTING: Flows = [0, [0, 750]];

behind(
  "a battery that feeds the grid after dark is sold in time, without a fuel; version 4 sells nothing",
  async () => {
    const old = new MeteredStreet({ a: ["solar", "grid"] }, rules(4));
    const street = new MeteredStreet({ a: ["solar", "grid"] });
    for (const one of [old, street]) await (await one.start()).pass(3, { a: EXPORTING });
    assert.equal(old.traded("a"), ["0/0", "0/0", "0/0"]);
    assert.equal(street.traded("a"), ["750/0", "750/0", "750/0"]);
    await street.pass(1, { a: [200, [0, 750]] });
    const { content } = street.blocks.at(-1)!.body.intervals[0]!.readings[0]!.reading;
    assert.equal(content.kind === "measured" && generatedByFuel(street.home("a").member, content), [
      ["solar", 200n],
      ["undeclared", 550n],
    ]);
  },
);

behind("a reading of version 5 is not settled before that version holds", async () => {
  const street = await new MeteredStreet({ a: ["solar", "grid"] }).start();
  const before = street.state;
  await street.pass(1, { a: EXPORTING });
  const signed = street.blocks[0]!.body.intervals[0]!.readings[0]!;
  const under = (edition: number) => {
    const state = { ...before, rules: { inForce: { edition, from: height(1) }, coming: null } };
    return validateForSettlement(street.context, state, signed).kind;
  };
  assert.equal([under(4), under(5)], ["ignore", "accept"]);
});

behind("readings of version 4 are settled after the change, and their carry is not lost", async () => {
  const street = await new MeteredStreet({ a: ["solar", "grid"] }, rules(4)).start();
  await street.pass(1, { a: EXPORTING });
  street.home("a").isCutOff = true;
  await street.pass(1, { a: EXPORTING });
  street.state = { ...street.state, rules: { inForce: { edition: 5, from: height(3) }, coming: null } };
  street.home("a").isCutOff = false;
  await street.pass(1, { a: EXPORTING });
  await street.pass(1, { a: [0, [2_000, 0]] });
  assert.equal(street.traded("a"), ["0/0", "silent", "750/0", "0/500"]);
  assert.is(street.state.members.get(street.home("a").member.id)?.coverage.gaps.length, 0);
});

for (const [what, hand] of Object.entries({
  "is reset": { shows: (at: number) => at - 1_000_000 },
  jumps: { shows: (at: number) => at + 5_000_000 },
  "stands still": { shows: () => 1_000_100, powerW: -4_000 },
}))
  for (const isOff of [false, true])
    behind(`an inverter's counter that ${what}${isOff ? " in an outage" : ""} costs nothing`, async () => {
      const street = await new MeteredStreet({ a: ["solar", "grid"] }).start();
      await street.pass(1, { a: [100, [0, 60]] });
      if (isOff) street.switchOff("a");
      Object.assign(street.meter("a"), hand);
      await street.pass(2, { a: [100, [0, 60]] });
      if (isOff) street.switchOn("a");
      await street.pass(5, { a: [100, [0, 60]] });
      assert.is(street.standing("a").coins, 8 * 60 * 80);
    });

behind("a home that draws at both boundaries and exports in between has no stuck counter", async () => {
  const street = new MeteredStreet({ a: ["grid"] });
  street.meter("a").powerW = 400;
  await (await street.start()).pass(1, { a: [[0, 90]] });
  await street.pass(1);
  assert.equal(street.traded("a"), ["90/0", "counter-stuck"]);
});

const first = suite("an inverter that has never answered");

first("earns nothing for what it counted before, though the gateway is off when it wakes", async () => {
  const street = new MeteredStreet({ a: ["solar", "consumption"] });
  Object.assign(street.meter("a"), { isSilent: true, registers: [0, 9_000] });
  await (await street.start()).pass(2, { a: [0, 100] });
  street.switchOff("a");
  await street.pass(2, { a: [0, 100] });
  street.meter("a").isSilent = false;
  street.switchOn("a");
  await street.pass(4, { a: [0, 100] });
  assert.equal(street.standing("a"), { coins: -800 * 320, generated: 0, consumed: 800 });
});

first(
  "does not keep its home from being settled after a gap in which another one first answers",
  async () => {
    const street = new MeteredStreet({ a: ["solar", "wind", "consumption"] });
    for (const place of [0, 1]) street.meter("a", place).isSilent = true;
    await (await street.start()).pass(1, { a: [0, 0, 100] });
    street.switchOff("a");
    street.meter("a", 1).isSilent = false;
    street.switchOn("a");
    await street.pass(4, { a: [0, 10, 100] });
    assert.equal([street.traded("a").at(-1), street.standing("a").consumed], ["10/100", 500]);
  },
);

first("can be swapped", async () => {
  const street = new MeteredStreet({ a: ["solar", "consumption"] });
  street.meter("a").isSilent = true;
  await (await street.start()).pass(2, { a: [0, 100] });
  await street.swap("a", 0);
  street.meter("a").isSilent = false;
  await street.pass(4, { a: [10, 100] });
  assert.equal([street.standing("a").consumed, street.traded("a").at(-1)], [600, "10/100"]);
});

const existing = suite("an existing home whose meters cannot work");

for (const edition of [4, 5]) {
  existing(
    `is not paid again for what its battery stored, and is warned, in version ${edition}`,
    async () => {
      const street = await new MeteredStreet(
        { a: ["solar", "battery", "consumption"] },
        rules(edition),
      ).start();
      await street.pass(1, { a: [1_000, [1_000, 0], 0] });
      street.switchOff("a");
      street.switchOn("a");
      await street.pass(1, { a: [0, [0, 900], 0] });
      await street.pass(3);
      assert.equal(
        [street.standing("a").generated, street.notices("a")],
        [1_000, ["METER_BATTERY_UNMETERED"]],
      );
    },
  );

  existing(
    `does not sell its own use once the plant is known to be behind the meter, in version ${edition}`,
    async () => {
      const street = new MeteredStreet({ a: ["solar", "consumption"] }, rules(edition));
      Object.assign(street.meter("a", 1), { isUtility: true, generationBehind: true });
      await (await street.start()).pass(2, { a: [150, 75] });
      assert.equal(street.traded("a"), ["0/75", "0/75"]);
    },
  );
}

existing(
  "is warned of the utility's meter as consumption, unless the plant has its own connection",
  async () => {
    const street = await new MeteredStreet({ a: ["solar", "consumption"] }).start();
    street.meter("a", 1).isUtility = true;
    assert.equal(street.notices("a"), ["METER_GENERATION_BEHIND"]);
    street.meter("a", 1).generationBehind = false;
    assert.equal(street.notices("a"), []);
  },
);

existing("is charged its import and warned, where its only grid meter counts no export", async () => {
  const street = new MeteredStreet({ a: ["solar", "grid"] });
  street.meter("a", 1).hasExport = false;
  await (await street.start()).pass(1, { a: [150, [75, 0]] });
  assert.equal([street.traded("a"), street.notices("a")], [["150/225"], ["METER_NO_EXPORT"]]);
});

every.run();
behind.run();
first.run();
existing.run();
