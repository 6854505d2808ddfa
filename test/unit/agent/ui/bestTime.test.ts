/** Tests the advice of "Best time today", and that it contradicts nothing else on the Now screen. */
import * as fc from "fast-check";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { ForecastView } from "../../../../agent/api/household/forecast.ts";
import type { DayPricesView, HomeView } from "../../../../agent/api/household/now.ts";
import type { Live } from "../../../../agent/ui/home/live.ts";
import { renderedText } from "../../../support/browser/renderedText.ts";
import { propertySeed } from "../../../support/runner/propertySeed.ts";

process.env.TZ = "Europe/Vienna";
Object.defineProperty(globalThis, "navigator", { value: { language: "en-GB" }, configurable: true });
const { outlookOf } = await import("../../../../agent/ui/bestTime/outlook.ts");
const { adviceText, BestTimeSection } = await import("../../../../agent/ui/bestTime/strip.tsx");
const { deviceStates } = await import("../../../../agent/ui/home/deviceStates.ts");
const { TopNotice } = await import("../../../../agent/ui/home/notices.tsx");
const { situationOf } = await import("../../../../agent/ui/home/situation.ts");
const { price } = await import("../../../../agent/ui/shared/format.ts");
const messages = await import("../../../../agent/ui/home/messages.ts");
await messages.loadTexts();
const texts = messages.t.best;

const QUARTER_MS = 900_000;
const HOUR_MS = 3_600_000;
/** 08:20 in Vienna. */
const NOW_MS = Date.parse("2027-05-03T06:20Z");
const RUNNING = Math.floor(NOW_MS / QUARTER_MS);
/** From 08:00 on, a street that has power to spare from 11:00 to 15:00. */
const SUNNY = Array.from({ length: 24 }, (_, at) => (at >= 3 && at < 7 ? 4_000 : -1_500));
const DARK = SUNNY.map(() => -1_500);

/** What a gateway knows. Hourly values begin with the current hour, and prices are in cents. */
type Case = {
  readonly mode: "grid-tied" | "islanded";
  readonly forecastW: readonly (number | null)[];
  readonly lastW: number | null;
  readonly intervalsBehind: number;
  readonly signalW: number | null;
  readonly ownW: number;
  readonly cents: readonly { readonly trade: number | null; readonly sells: number }[] | null;
  readonly publishedHours: number | null;
  readonly order: { readonly kind: "consumption" | "generation"; readonly ahead: number } | null;
  readonly isFeedIn: boolean;
  readonly hasFault: boolean;
  readonly hasCredit: boolean;
  readonly terms?: Pick<HomeView, "sharing" | "networkCharge">;
};
const USUAL: Case = {
  mode: "grid-tied",
  forecastW: SUNNY,
  lastW: -800,
  intervalsBehind: 0,
  signalW: null,
  ownW: -300,
  cents: SUNNY.map(() => ({ trade: 18, sells: 30 })),
  publishedHours: null,
  order: null,
  isFeedIn: false,
  hasFault: false,
  hasCredit: true,
};
const withSells = (sells: (at: number) => number) => SUNNY.map((_, at) => ({ trade: 18, sells: sells(at) }));

const test = suite("Best time today");

const EXAMPLES: readonly (readonly [string, Partial<Case>, string])[] = [
  [
    "a sunny noon",
    {},
    "Plan your next appliance from 11:00 to 15:00, when your street should have power to spare.",
  ],
  ["a street that is not registered", { terms: { sharing: "unregistered" } }, "saves no money until"],
  [
    "a cheap night in a street that is not registered",
    { terms: { sharing: "unregistered" }, cents: withSells((at) => (at < 14 ? 30 : 22)) },
    "from 22:00, when grid power is cheapest",
  ],
  ["an own surplus without registration", { terms: { sharing: "unregistered" }, ownW: 2_000 }, "of your own"],
  [
    "a network charge that makes the surplus dearer than the night",
    {
      terms: { sharing: "registered", networkCharge: "80000" },
      cents: withSells((at) => (at < 14 ? 30 : 22)),
    },
    "from 22:00, when grid power is cheapest",
  ],
  ["no prices", { cents: null }, "from 11:00 to 15:00, when your street"],
  [
    "an auction",
    { cents: SUNNY.map(() => ({ trade: null, sells: 30 })) },
    "from 11:00 to 15:00, when your street",
  ],
  ["a settled surplus", { lastW: 2_000 }, "now, because your street has power to spare until about 09:00."],
  ["a surplus that was settled long ago", { lastW: 2_000, intervalsBehind: 3 }, "from 11:00"],
  ["a surplus that devices have taken since", { lastW: 2_000, signalW: 200 }, "from 11:00"],
  ["an own surplus", { ownW: 2_000 }, "now, while you have a surplus of your own."],
  ["an own surplus on an island that is short", { ownW: 2_000, mode: "islanded" }, "from 11:00"],
  [
    "an own surplus under an order",
    { ownW: 2_000, lastW: 2_000, order: { kind: "consumption", ahead: 1 } },
    "wait with the oven, the dryer and the car until at least 08:45.",
  ],
  [
    "a night that is cheaper than the neighbours",
    { cents: withSells((at) => (at >= 18 && at < 21 ? -2 : 30)) },
    "tomorrow from 02:00 to 05:00, when grid power is cheapest.",
  ],
  [
    "a cheap night that is not published yet",
    { cents: withSells((at) => (at >= 18 ? 5 : 30)), publishedHours: 16 },
    "from 11:00",
  ],
  [
    "a cheap morning in winter",
    { forecastW: DARK, cents: withSells((at) => (at < 2 ? 20 : 30)) },
    "now, because grid power is cheapest until about 10:00.",
  ],
  ["one price in winter", { forecastW: DARK }, "No hour stands out"],
  ["a new street", { forecastW: SUNNY.map(() => null) }, "not enough data"],
];
for (const [name, change, expected] of EXAMPLES)
  test(`the advice for ${name}`, () => assert.match(screenOf({ ...USUAL, ...change }).sentence, expected));

test("the advice never contradicts a notice, the figures or the prices on the screen", async () => {
  const seen = new Set<string>();
  const property = fc.property(anyCase(), (one) => {
    const { outlook, sentence, notice, section } = screenOf(one);
    const { advice, hours } = outlook;
    seen.add(advice.kind);
    const isEncouraging = /appliances now|surplus yourself/.test(sentence);
    assert.not.match(section, /NaN|undefined|Infinity|height="-/);
    assert.not.match(notice, /postpone|good time|oven/, "only the sentence gives advice");
    if (one.order !== null && one.order.ahead >= 0) {
      assert.is(/wait with the oven/.test(sentence), one.order.kind === "consumption");
      assert.is(isEncouraging, one.order.kind === "generation");
      assert.not.match(section, /to spare|short<|class="window"/);
      return;
    }
    assert.not.match(notice + sentence, /at most|oven|is limited/);
    if (one.hasFault || one.isFeedIn) return assert.not.match(sentence, /Run your|Plan your/);
    if (/0\.00 units of credit/.test(notice)) assert.not.match(sentence, /power to spare/);
    if (/of your own/.test(sentence)) assert.ok(one.ownW >= 1_000);
    if (/has power to spare/.test(sentence)) assert.match(section, /<b>[1-9]\d*\.\d\u00a0kW to spare/);
    if (/little or no surplus/.test(sentence))
      assert.ok(hours.every(({ spareW }) => spareW !== null && spareW < 1_000));
    if (one.mode === "islanded" && isEncouraging) assert.ok((hours[0]?.spareW ?? 0) >= 1_000);
    if (!("fromMs" in advice)) return;
    const advised = hours.filter(({ fromMs }) => advice.fromMs <= fromMs && fromMs < advice.toMs);
    const prices = hours.flatMap(({ price }) => price ?? []);
    assert.is(isEncouraging, advised[0] === hours[0]);
    for (const { spareW, price } of advised) {
      assert.is(/power to spare/.test(sentence), (spareW ?? 0) >= 1_000);
      assert.ok(price === null || price <= Math.min(...prices) + 25_000, "a visibly cheaper hour exists");
    }
  });
  await fc.assert(property, { seed: propertySeed("bestTime"), numRuns: 600 });
  assert.ok(seen.size >= 8, `${[...seen]}`);
});

test("a relay's own state comes before the signal's reason, and other devices follow", () => {
  const claim = { minW: 2_000, maxW: 2_000, powerW: 0, grantW: 0, importW: 0, expiresInSeconds: 60 };
  const whyOf = (relay: object, heater: object) =>
    deviceStates({
      boostRelay: {
        device: "heater",
        isClosed: false,
        isDrawing: false,
        waitsFor: null,
        failure: null,
        ...relay,
      },
      surplus: {
        devices: [
          { ...claim, device: "car", reason: "queued" },
          { ...claim, device: "heater", reason: null, ...heater },
        ],
      },
    } as unknown as HomeView).map(({ why, isRunning }) => `${why}${isRunning ? ", running" : ""}`);
  const running = { isClosed: true, isDrawing: true };
  assert.equal(whyOf({}, { reason: "no-surplus" }), ["no-surplus", "queued"]);
  assert.equal(
    [
      whyOf(running, { importW: 900 }),
      whyOf(running, {}),
      whyOf({ ...running, waitsFor: "min-run" }, { reason: "curtailed" }),
      whyOf({ isClosed: true }, {}),
      whyOf({ waitsFor: "min-rest" }, {}),
      whyOf({ failure: "DRIVER_TIMEOUT" }, {}),
    ].map(([heater]) => heater),
    ["neighbours, running", "own, running", "min-run, running", "not-drawing", "min-rest", "relay-fault"],
  );
});

test.run();

function anyCase(): fc.Arbitrary<Case> {
  const watts = fc.constantFrom(-6_000, -900, 0, 400, 999, 1_000, 2_500, 9_000);
  const day = <Value>(one: fc.Arbitrary<Value>) =>
    fc.oneof(
      fc.array(one, { minLength: 24, maxLength: 24 }),
      one.map((value) => SUNNY.map(() => value)),
    );
  const rarely = fc.constantFrom(true, ...Array<boolean>(7).fill(false));
  const order = fc.record({
    kind: fc.constantFrom("consumption", "generation"),
    ahead: fc.integer({ min: -1, max: 2 }),
  });
  return fc.record({
    mode: fc.constantFrom("grid-tied", "grid-tied", "islanded"),
    forecastW: day(fc.option(watts)),
    lastW: fc.option(watts),
    intervalsBehind: fc.nat(3),
    signalW: fc.oneof(fc.constant(null), watts),
    ownW: watts,
    cents: fc.option(
      day(
        fc.record({
          trade: fc.option(fc.integer({ min: -5, max: 40 })),
          sells: fc.integer({ min: -5, max: 45 }),
        }),
      ),
    ),
    publishedHours: fc.oneof(fc.constant(null), fc.nat(24)),
    order: fc.oneof(fc.constant(null), fc.constant(null), order),
    isFeedIn: rarely,
    hasFault: rarely,
    hasCredit: rarely.map((isRare) => !isRare),
  });
}

/** Renders the notice and the section from the same event, as the Now screen does. */
function screenOf(one: Case) {
  const live = liveOf(one);
  const hourMs = Math.floor(NOW_MS / HOUR_MS) * HOUR_MS;
  const intervalOf = (hour: number) => hourMs / QUARTER_MS + 4 * hour;
  const forecast: Pick<ForecastView, "last" | "hours"> = {
    last: one.lastW === null ? null : { interval: RUNNING - 1 - one.intervalsBehind, spareW: one.lastW },
    hours: one.forecastW.map((spareW, at) => ({
      fromMs: hourMs + at * HOUR_MS,
      toMs: hourMs + (at + 1) * HOUR_MS,
      spareW,
    })),
  };
  const prices: Pick<DayPricesView, "steps" | "publishedUntil"> = {
    ...(one.publishedHours !== null && { publishedUntil: intervalOf(one.publishedHours) }),
    steps: (one.cents ?? []).map(({ trade, sells }, at) => ({
      from: intervalOf(at),
      to: intervalOf(at + 1),
      policyVersion: 1,
      trade: trade === null ? null : `${trade * 10_000}`,
      supplierSells: `${sells * 10_000}`,
      supplierBuys: "80000",
      fee: "2000",
    })),
  };
  const outlook = outlookOf({ ...situationOf(live, false), forecast, prices });
  const page = { texts, chosen: 0, onChoose: () => {}, price };
  return {
    outlook,
    sentence: adviceText(outlook, texts),
    notice: renderedText(TopNotice({ status: live, tab: "now" })),
    section: renderedText(BestTimeSection({ ...page, outlook, error: null })),
  };
}

function liveOf({ mode, order, signalW, ownW, isFeedIn, hasFault, hasCredit, terms }: Case): Live {
  const orders = order && [
    { interval: RUNNING + order.ahead, kind: order.kind, maxWh: 120, reason: "no actuator" },
  ];
  return {
    nowMs: NOW_MS,
    todayMs: NOW_MS,
    seconds: 0,
    street: { id: "oak-road", mode, intervalMs: QUARTER_MS, firstInterval: 0, timeLapse: 1 },
    power: { spareW: ownW, ageSeconds: 2, isCurrent: true },
    health: [{ part: "books", state: hasFault ? "bad" : "well", causes: [] }],
    home: {
      ...terms,
      ageSeconds: 0,
      lastInterval: RUNNING - 1,
      prices: {},
      orders: orders ?? [],
      surplus: { unclaimedW: signalW, reason: isFeedIn ? "feed-in" : null },
      account: { balance: hasCredit ? "0" : "-5000000", creditLimit: "5000000" },
    },
  } as unknown as Live;
}
