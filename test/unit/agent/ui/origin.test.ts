/** Tests what the Now screen says about the origin of power, and that this contradicts nothing beside it. */
import * as fc from "fast-check";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { HomeView } from "../../../../agent/api/household/now.ts";
import type { Live } from "../../../../agent/ui/home/live.ts";
import { renderedText } from "../../../support/browser/renderedText.ts";
import { propertySeed } from "../../../support/runner/propertySeed.ts";

process.env.TZ = "Europe/Vienna";
Object.defineProperty(globalThis, "navigator", { value: { language: "en-GB" }, configurable: true });
const { outlookOf } = await import("../../../../agent/ui/bestTime/outlook.ts");
const { BestTimeSection } = await import("../../../../agent/ui/bestTime/strip.tsx");
const { originOf } = await import("../../../../agent/ui/home/origin.ts");
const { PowerPicture } = await import("../../../../agent/ui/home/screens/power.tsx");
const { situationOf } = await import("../../../../agent/ui/home/situation.ts");
const { de } = await import("../../../../agent/ui/home/texts/de.ts");
const { price } = await import("../../../../agent/ui/shared/format.ts");
const messages = await import("../../../../agent/ui/home/messages.ts");
await messages.loadTexts();

const QUARTER_MS = 900_000;
/** 12:20 in Vienna. */
const NOW_MS = Date.parse("2027-05-03T10:20Z");
const RUNNING = Math.floor(NOW_MS / QUARTER_MS);

/** What a gateway knows. `energyWh` is the home's last settled interval, and `streetW` the street's balance in it. */
type Case = {
  readonly mode: "grid-tied" | "islanded";
  readonly sharing: HomeView["sharing"];
  readonly spareW: number;
  readonly generatedW: number | null;
  readonly energyWh: Readonly<Record<string, number>> | null;
  readonly streetW: number | null;
  readonly intervalsBehind: number;
  readonly signalW: number | null;
  readonly ageSeconds: number;
  readonly hasCredit: boolean;
  readonly hasFault: boolean;
};
const BUYER: Case = {
  mode: "grid-tied",
  sharing: "joint",
  spareW: -2_000,
  generatedW: null,
  energyWh: { fromNeighbours: 500 },
  streetW: 1_600,
  intervalsBehind: 0,
  signalW: null,
  ageSeconds: 2,
  hasCredit: true,
  hasFault: false,
};
const SELLER = { spareW: 5_600, generatedW: 6_000, energyWh: { toNeighbours: 1_000, toSupplier: 400 } };
const UNKNOWN = "Neighbours not known yet Grid not known yet";

const test = suite("the origin of power");

const EXAMPLES: readonly (readonly [string, Partial<Case>, ...string[]])[] = [
  ["a buyer", {}, "Neighbours 100% Grid 0%", "percentages are those of 12:00–12:15."],
  ["a seller", SELLER, "Neighbours 71% Grid 29%", "0.08 per kWh for what neighbours do not buy"],
  [
    "a seller before the first block",
    { ...SELLER, energyWh: null, streetW: null },
    UNKNOWN,
    "neighbours pay you 0.20",
  ],
  ["1 Wh from the grid", { energyWh: { fromNeighbours: 999, fromSupplier: 1 } }, "Neighbours 99% Grid 1%"],
  ["a home that exported until now", { energyWh: SELLER.energyWh }, UNKNOWN, "where this power came from"],
  ["late energy only", { energyWh: { lateConsumed: 900 } }, UNKNOWN],
  ["an interval that was settled long ago", { intervalsBehind: 3 }, UNKNOWN],
  ["a street that has become short", { signalW: -300 }, UNKNOWN],
  ["the signal alone", { energyWh: null, signalW: 1_500 }, "Neighbours ≈ 100%", "are an estimate"],
  [
    "an island",
    { mode: "islanded", energyWh: { fromNeighbours: 300, uncovered: 100 } },
    "75% Not traded 25%",
  ],
  [
    "a street that is not registered",
    { ...SELLER, sharing: "unregistered" },
    "supplier still bills",
    "0.08 per kWh for all",
  ],
  ["a street that has not answered", { sharing: undefined }, "unless your street is registered"],
];
for (const [name, change, ...expected] of EXAMPLES)
  test(`the picture for ${name}`, () => {
    const { picture, best } = screenOf({ ...BUYER, ...change });
    for (const text of expected) assert.match(`${picture} ${best}`, text);
  });

test("every share has its basis, and none contradicts the meter, the street's balance or the street's billing", async () => {
  const seen = new Set<string>();
  const property = fc.property(anyCase(), (one) => {
    const { html, picture, best, origin } = screenOf(one);
    seen.add(origin.kind);
    assert.not.match(html, /NaN|undefined|Infinity|stroke-width="-/);
    if (one.mode === "islanded") assert.not.match(picture, /grid|supplier/i);
    assert.not.match(best, /· your surplus earns/, "the text names the part of the surplus");
    if (one.sharing === "unregistered") assert.not.match(best, /neighbours (do not )?buy|from neighbours/);
    const [neighbours, rest] = [...picture.matchAll(/(\d+)%/g)].map(([, digits]) => Number(digits));
    assert.is(html.includes("ribbon neighbours"), (neighbours ?? 0) > 0);
    if (neighbours === undefined) return assert.not.match(html + picture, /ribbon grid|The percentages/);
    assert.is(neighbours + (rest ?? 0), 100);
    assert.ok(one.ageSeconds <= 60 && one.spareW !== 0);
    const isImport = one.spareW < 0;
    if (picture.includes("≈")) {
      assert.match(picture, "are an estimate");
      assert.match(best, isImport ? /kW to spare/ : /kW short/);
    } else {
      assert.match(picture, /percentages are those of \d\d:\d\d–\d\d:\d\d/);
      const { fromNeighbours = 0, fromSupplier = 0, toNeighbours = 0, toSupplier = 0 } = one.energyWh ?? {};
      const [traded, other] = isImport ? [fromNeighbours, fromSupplier] : [toNeighbours, toSupplier];
      assert.ok(one.intervalsBehind <= 2 && Math.abs(neighbours - (100 * traded) / (traded + other)) <= 1);
      assert.equal([neighbours === 0, rest === 0], [traded === 0, other === 0]);
    }
    if (one.signalW && neighbours === 100) assert.not.match(best, isImport ? /kW short/ : /kW to spare/);
    if (one.signalW !== null && isImport && neighbours < 100) assert.not.match(best, /has power to spare/);
    if (isImport && !one.hasCredit) assert.is(neighbours, 0);
    if (one.mode === "grid-tied" && neighbours > 0)
      assert.is(/supplier|grid operator/.test(picture), one.sharing !== "joint");
  });
  await fc.assert(property, { seed: propertySeed("origin"), numRuns: 1_500 });
  assert.is(seen.size, 5, `${[...seen]}`);
});

test("no headline names the grid, because the meter cannot tell it from the neighbours", () => {
  for (const { now } of [messages.t, de])
    assert.not.match(
      Object.values({ ...now.is })
        .concat(Object.values(now.was))
        .join(),
      /grid|netz/i,
    );
});

test.run();

function anyCase(): fc.Arbitrary<Case> {
  const watts = fc.constantFrom(-6_000, -1_000, -300, 0, 300, 1_000, 6_000);
  const wh = fc.constantFrom(0, 0, 1, 250, 2_000);
  const rarely = fc.constantFrom(true, false, false, false, false, false);
  const energyWh = { fromNeighbours: wh, fromSupplier: wh, toNeighbours: wh, toSupplier: wh, ownUse: wh };
  return fc
    .record({
      mode: fc.constantFrom("grid-tied", "grid-tied", "islanded"),
      sharing: fc.constantFrom("joint", "registered", "unregistered", undefined),
      spareW: watts,
      generatedW: fc.constantFrom(null, 6_000, 9_000),
      energyWh: fc.option(fc.record({ ...energyWh, lateConsumed: wh })),
      streetW: fc.option(watts),
      intervalsBehind: fc.nat(3),
      signalW: fc.oneof(fc.constant(null), watts),
      ageSeconds: rarely.map((isOld) => (isOld ? 61 : 2)),
      hasCredit: rarely.map((isRare) => !isRare),
      hasFault: rarely,
    })
    .map((one) => (one.mode === "islanded" ? { ...one, sharing: "off-grid" } : one));
}

/** Renders the picture and "Best time today" from the same event, as the Now screen does. */
function screenOf(one: Case) {
  const { mode, sharing, spareW, generatedW, ageSeconds, energyWh, streetW } = one;
  const interval = RUNNING - 1 - one.intervalsBehind;
  const power = {
    spareW,
    generatedW,
    consumedW: generatedW && generatedW - spareW,
    ageSeconds,
    isCurrent: true,
  };
  const live = {
    nowMs: NOW_MS,
    todayMs: NOW_MS,
    seconds: 0,
    power,
    street: { id: "oak-road", mode, intervalMs: QUARTER_MS, firstInterval: 0, timeLapse: 1 },
    health: [{ part: "books", state: one.hasFault ? "bad" : "well", causes: [] }],
    home: {
      sharing,
      supplierPaidBy: sharing === "joint" ? "street" : "homes",
      orders: [],
      surplus: { unclaimedW: one.signalW },
      account: { balance: one.hasCredit ? "0" : "-5000000", creditLimit: "5000000" },
    },
  } as unknown as Live;
  const last = energyWh && { interval, sums: { intervals: 1, missing: 0, energyWh, coins: {} } };
  const origin = originOf(live, last, false);
  const step = {
    policyVersion: 1,
    trade: "200000",
    supplierSells: "360000",
    supplierBuys: "80000",
    fee: "0",
  };
  const outlook = outlookOf({
    ...situationOf(live, false),
    forecast: {
      last: streetW === null ? null : { interval, spareW: streetW },
      hours: [{ fromMs: NOW_MS - 1_200_000, toMs: NOW_MS + 2_400_000, spareW: null }],
    },
    prices: { steps: [{ ...step, from: RUNNING - 8, to: RUNNING + 8 }] },
  });
  const page = { texts: messages.t.best, chosen: 0, onChoose: () => {}, price, error: null };
  const html = renderedText(PowerPicture({ live, power, origin }));
  const plain = (markup: string) => markup.replace(/(<[^>]*>)+/g, " ");
  return {
    origin,
    html,
    picture: plain(html),
    best: plain(renderedText(BestTimeSection({ ...page, outlook }))),
  };
}
