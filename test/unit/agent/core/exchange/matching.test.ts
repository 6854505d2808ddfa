/** The rules of the exchange between streets. The examples are those of docs/reference/region/exchange.md. */
import * as fc from "fast-check";
import { test } from "uvu";
import * as assert from "uvu/assert";
import {
  figuresOf,
  NO_FIGURES,
  settledQuarterHour,
  tallyOf,
} from "../../../../../agent/core/exchange/figures.ts";
import {
  addInterval,
  closeFlows,
  type Flow,
  type FlowInterval,
  fuelsOfFeedIn,
  openFlows,
} from "../../../../../agent/core/exchange/flows.ts";
import { fromWhByFuel, totalOf, toWhByFuel } from "../../../../../agent/core/exchange/fuels.ts";
import { lotOf, matchQuarterHour } from "../../../../../agent/core/exchange/matching.ts";
import { bidOf, monthTermsOf } from "../../../../../agent/core/exchange/prices.ts";
import type { WhByFuel } from "../../../../../agent/core/exchange/statement.ts";
import {
  checkStatementFile,
  STATEMENT_FILE_SCHEMAS,
  type StatementFile,
  withDisclosedSums,
} from "../../../../../agent/core/exchange/statementFile.ts";
import { least } from "../../../../../agent/core/integers.ts";
import { PROVENANCES } from "../../../../../agent/core/market/provenance.ts";
import { pricePerKwh, wh } from "../../../../../agent/core/units.ts";
import { propertySeed } from "../../../../support/runner/propertySeed.ts";

const SEED = propertySeed("exchange");
const MINUTE_MS = 60_000;
const PRICES = {
  exchangeMicroCoinsPerKwh: "180000",
  supplierSellsMicroCoinsPerKwh: "300000",
  supplierBuysMicroCoinsPerKwh: "80000",
  networkChargeMicroCoinsPerKwh: "0",
};
const TERMS = { ...PRICES, fromMonth: "2027-03", closingDay: 5, statedBy: "", statedAt: "" };
const MONTH = monthTermsOf([TERMS], PRICES);
const EXAMPLE = [flow({ solar: 900 }), flow({ wind: 400 }, 100), flow({}, 500), flow({}, 201)];

function flow(fedIn: WhByFuel, drawnWh = 0): Flow {
  return { kind: "included", fedIn: fromWhByFuel(fedIn), drawn: wh(BigInt(drawnWh)) };
}

/** Returns the same flow with signed prices in cents, and with rewarded energy. */
function signed(one: Flow, sells: number, buys: number, rewardedWh = 0): Flow {
  if (one.kind !== "included") return one;
  const prices = {
    supplierSellsMicroCoinsPerKwh: `${sells}0000`,
    supplierBuysMicroCoinsPerKwh: `${buys}0000`,
  };
  return {
    ...one,
    ...(rewardedWh > 0 && { rewarded: wh(BigInt(rewardedWh)) }),
    signed: { ...prices, paidBy: "street" },
  };
}

function totals(traded: number, baseLoad: number, fedIn: number, fuels: WhByFuel): FlowInterval {
  const of = (amount: number) => wh(BigInt(amount));
  return {
    traded: of(traded),
    baseLoad: of(baseLoad),
    fedIn: of(fedIn),
    fuels: fromWhByFuel(fuels),
    rewarded: of(0),
    prices: null,
  };
}

function flowsOf(intervalMinutes: number, intervals: readonly (FlowInterval | null)[], count: number) {
  const flows = openFlows({ first: 0, count });
  for (const [at, one] of intervals.entries())
    addInterval(flows, at * intervalMinutes * MINUTE_MS, intervalMinutes * MINUTE_MS, one);
  return closeFlows(flows);
}

/** Returns the file of one street for a month that has a single quarter hour. */
function fileOf(flows: readonly Flow[], place: number): StatementFile {
  const match = matchQuarterHour(0, flows, PRICES);
  const own = settledQuarterHour(flows[place] ?? { kind: "missing" }, match.exchanged[place] ?? []);
  const line = { month: "2027-03", kind: "month", ...figuresOf(tallyOf([own], 0, MONTH), 6) } as const;
  const statement = {
    area: "north",
    month: "2027-03",
    currency: "EUR",
    timeZone: "UTC",
    closesAt: "",
    closedAt: "",
    streetId: "",
    chainId: "",
    name: "oak",
    lines: [line],
    amountMicroCoins: line.amountMicroCoins,
    terms: TERMS,
    termsOfMonth: [TERMS],
  };
  return {
    schema: STATEMENT_FILE_SCHEMAS[1],
    statement: { ...statement, state: "closed" },
    months: [
      {
        month: "2027-03",
        prices: PRICES,
        termsOfMonth: [TERMS],
        settled: NO_FIGURES,
        quarterHours: [withDisclosedSums(own, match, PRICES)],
      },
    ],
  };
}

function faultsOf(file: StatementFile, own: Flow | undefined): string {
  const { differences } = checkStatementFile(file, [{ first: 0, count: 1, flows: own ? [own] : [] }], 6);
  return differences.map(({ what }) => what).join("; ");
}

test("the example of the reference is matched as it says", () => {
  assert.equal(matchQuarterHour(0, EXAMPLE, PRICES).exchanged.map(toWhByFuel), [
    { solar: 526 },
    { wind: 175 },
    { solar: 375, wind: 125 },
    { solar: 151, wind: 50 },
  ]);
});

test("rewarded energy is not offered, and a street takes no part at a price that is worse than its own", () => {
  const roofs = flow({ solar: 1_215 });
  const homes = flow({}, 1_434);
  const charged = { ...PRICES, networkChargeMicroCoinsPerKwh: "40000" };
  const unknown = { ...PRICES, supplierSellsMicroCoinsPerKwh: null, supplierBuysMicroCoinsPerKwh: null };
  assert.equal(
    [585, 2_000].map((rewarded) => bidOf(signed(roofs, 30, 8, rewarded), PRICES)),
    [630n, 0n],
  );
  assert.is(bidOf(signed(homes, 30, 8, 585), PRICES), -1_434n);
  assert.equal(
    [18, 19].map((buys) => bidOf(signed(roofs, 30, buys), charged)),
    [1_215n, 0n],
  );
  assert.equal(
    [22, 21].map((sells) => bidOf(signed(homes, sells, 8), charged)),
    [-1_434n, 0n],
  );
  assert.equal(
    [bidOf(roofs, unknown), bidOf(signed(roofs, 30, 8), unknown), bidOf(roofs, null)],
    [0n, 1_215n, 0n],
  );
});

test("three equal prices stop the payments, also for a street with signed prices", () => {
  const equal = {
    ...PRICES,
    supplierSellsMicroCoinsPerKwh: "180000",
    supplierBuysMicroCoinsPerKwh: "180000",
  };
  const gave = settledQuarterHour(signed(flow({ solar: 900 }), 30, 8), fromWhByFuel({ solar: 900 }));
  assert.is(figuresOf(tallyOf([gave], 0, { ...MONTH, terms: [equal] }), 6).amountMicroCoins, "0");
});

test("a quarter hour has the mean of its intervals' prices, and none if one of them has none", () => {
  const at = (sells: bigint): FlowInterval => ({
    ...totals(0, 6, 0, {}),
    prices: { supplierSells: pricePerKwh(sells), supplierBuys: pricePerKwh(80_000n), paidBy: "street" },
  });
  assert.equal(flowsOf(10, [at(300_000n), at(240_000n), totals(0, 6, 0, {})], 2), [
    signed(flow({}, 9), 28, 8),
    flow({}, 9),
  ]);
});

test("the check compares rewards and signed prices with the street's own", () => {
  const roofs = (buys: number, rewardedWh: number) => signed(flow({ solar: 900 }), 30, buys, rewardedWh);
  const file = fileOf([roofs(8, 100), flow({}, 5_000)], 0);
  assert.is(faultsOf(file, roofs(8, 100)), "");
  assert.match(faultsOf(file, roofs(8, 0)), "0 Wh earned a reward, but the file says 100 Wh");
  assert.match(faultsOf(file, roofs(12, 100)), "were 0.30 and 0.12, but the file says 0.30 and 0.08");
  const early = JSON.stringify(file).replace('"kind":"included"', '"kind":"before-start"');
  assert.match(faultsOf(JSON.parse(early), roofs(8, 100)), "had not begun");
});

test("a street is never matched with itself, and withheld or missing streets take no part", () => {
  const flows = [flow({ solar: 500 }, 300), { kind: "withheld" }, { kind: "missing" }] as const;
  assert.equal(matchQuarterHour(0, flows, PRICES).exchanged, [[], [], []]);
});

test("each fuel is given and taken equally, and every street's file passes its check", async () => {
  const energy = fc.oneof(fc.nat(3), fc.nat(1_000), fc.nat(2 ** 31));
  const fuels = fc.dictionary(fc.constantFrom(...PROVENANCES), energy);
  const anyFlow = fc
    .tuple(fc.oneof(fc.constant({}), fuels), energy, fc.nat(60), fc.nat(25), fc.oneof(fc.constant(0), energy))
    .map(([fedIn, drawn, sells, buys, rewarded]) =>
      signed(flow(fedIn, drawn), sells + 1, buys + 1, rewarded),
    );
  const property = fc.property(fc.array(anyFlow, { maxLength: 12 }), (flows) => {
    const { exchanged, offered, wanted } = matchQuarterHour(0, flows, PRICES);
    const settled = flows.map((one, place) => settledQuarterHour(one, exchanged[place] ?? []));
    const sums = tallyOf(settled, 0, MONTH).energy;
    for (const own of settled)
      assert.ok(BigInt(figuresOf(tallyOf([own], 0, MONTH), 6).amountMicroCoins) >= 0n);
    assert.equal(sums.givenByFuelWh, sums.takenByFuelWh);
    assert.is(BigInt(sums.givenWh), least(offered, wanted));
    for (const [place, one] of flows.entries()) {
      assert.ok(totalOf(exchanged[place] ?? []) ** 2n <= bidOf(one, PRICES) ** 2n);
      assert.is(faultsOf(fileOf(flows, place), one), "");
    }
  });
  await fc.assert(property, { seed: SEED, numRuns: 300 });
});

test("equal streets get a remaining Wh equally often, also at one time of day and among other streets", () => {
  // printf 2000000 | sha256sum
  assert.is(lotOf(2_000_000), 0xdd80d7a8);
  const flows = [flow({ solar: 1 }), flow({}, 10), flow({}, 10), flow({}, 10), flow({}, 1), flow({}, 2)];
  const won = flows.map(() => 0);
  for (let day = 0; day < 3_000; day++)
    for (const [place, fuels] of matchQuarterHour(day * 96, flows, PRICES).exchanged.entries())
      won[place] = (won[place] ?? 0) + Number(totalOf(fuels));
  for (const count of won.slice(1, 4)) assert.ok(Math.abs(count - 1_000) < 100, String(won));
});

test("the feed-in has the fuels that the members sold, and never the supplier's", () => {
  const cases: readonly (readonly [FlowInterval, WhByFuel])[] = [
    [totals(600, 0, 400, { solar: 750, wind: 250 }), { solar: 300, wind: 100 }],
    [totals(200, 300, 500, { solar: 700, "grid-mix": 300 }), { solar: 500 }],
    [totals(0, 300, 900, { solar: 500, hydro: 300, undeclared: 400 }), { solar: 500, undeclared: 400 }],
    [totals(0, 300, 300, { solar: 300, "grid-mix": 300 }), { solar: 300 }],
    [totals(0, 300, 200, { solar: 100, undeclared: 400 }), { solar: 100, undeclared: 100 }],
    // Without a policy, the fuels do not include the supplier's delivery.
    [totals(0, 300, 500, { solar: 500 }), { solar: 500 }],
    [totals(0, 0, 500, { solar: 200 }), { solar: 200, undeclared: 300 }],
  ];
  for (const [given, expected] of cases) assert.equal(toWhByFuel(fuelsOfFeedIn(given)), expected);
});

test("other interval lengths are spread or summed, and a quarter hour counts only if it is whole", () => {
  const feeding = totals(0, 0, 10, { solar: 10 });
  const drawing = totals(0, 7, 0, { "grid-mix": 7 });
  assert.equal(
    flowsOf(60, [feeding], 4),
    [2, 3, 2, 3].map((solar) => flow({ solar })),
  );
  assert.equal(flowsOf(10, [feeding, drawing, feeding], 2), [flow({ solar: 10 }, 3), flow({ solar: 10 }, 4)]);
  assert.equal(flowsOf(5, [feeding, drawing, drawing, feeding, null, feeding, feeding], 3), [
    flow({ solar: 10 }, 14),
    { kind: "withheld" },
    { kind: "missing" },
  ]);
});

test("money is rounded to the currency's smallest unit, with halves away from zero", () => {
  const money = (givenWh: number, takenWh: number, digits = 2) => {
    const gave = settledQuarterHour(flow({ solar: givenWh }), fromWhByFuel({ solar: givenWh }));
    const took = settledQuarterHour(flow({}, takenWh), fromWhByFuel({ solar: takenWh }));
    const figures = figuresOf(tallyOf([gave, took], 0, MONTH), digits);
    return [figures.atExchangePriceMicroCoins, figures.atSupplierPricesMicroCoins, figures.amountMicroCoins];
  };
  assert.equal(money(1_000_000, 250_000), ["135000000", "5000000", "130000000"]);
  assert.equal(money(250, 0), ["50000", "20000", "30000"]);
  assert.equal(money(0, 250), ["-50000", "-80000", "30000"]);
  assert.equal(money(10_000, 0, 0), ["2000000", "1000000", "1000000"]);
});

test("a file discloses only the sums that the street's share depends on", () => {
  const areaOf = (flows: readonly Flow[], place: number) =>
    fileOf(flows, place).months[0]?.quarterHours[0]?.area;
  assert.equal(areaOf(EXAMPLE, 0), { sideWh: 1_200, matchedWh: 701, matchedByFuelWh: {} });
  assert.equal(areaOf(EXAMPLE, 2), {
    sideWh: 701,
    matchedWh: 701,
    matchedByFuelWh: { solar: 526, wind: 175 },
  });
  assert.is(areaOf([...EXAMPLE, flow({})], 4), undefined);
  assert.is(areaOf(EXAMPLE.slice(2), 0), undefined);
});

test("the check finds each kind of false figure", () => {
  const changes: readonly (readonly [place: number, from: string, to: string, fault: RegExp])[] = [
    [0, '"exchangedWh":{"solar":526}', '"exchangedWh":{"solar":524}', /not the street's share/],
    [0, '"exchangedWh":{"solar":526}', '"exchangedWh":{"diesel":526}', /other fuels than the rule/],
    [0, '"fedInWh":{"solar":900}', '"fedInWh":{"solar":899}', /fed in 900 Wh/],
    [0, '"fedInWh":{"solar":900}', '"fedInWh":{"wind":900}', /fed in other fuels/],
    [2, '"drawnWh":500,"ex', '"drawnWh":501,"ex', /drew 500 Wh/],
    [
      2,
      '"exchangedWh":{"solar":375,"wind":125}',
      '"exchangedWh":{"solar":373,"wind":127}',
      /other fuels than/,
    ],
    [2, '"area":{"sideWh"', '"other":{"sideWh"', /not the street's share/],
    [2, '"takenWh":500', '"takenWh":400', /takenWh should be 500/],
    [2, '}],"amountMicroCoins":"60000"', '}],"amountMicroCoins":"50000"', /do not add up/],
    [
      2,
      '"prices":{"exchangeMicroCoinsPerKwh":"180000"',
      '"prices":{"exchangeMicroCoinsPerKwh":"1"',
      /not the terms/,
    ],
    [2, '"settled":{"includedQuarterHours":0', '"settled":{"includedQuarterHours":1', /deducts an earlier/],
    [2, '"quarterHours":[', '"quarterHours":[{"kind":"missing"},', /but the file has 2/],
    [2, '"lines":[{"month":"2027-03"', '"lines":[{"month":"2027-02"', /no line for this month/],
  ];
  for (const [place, from, to, fault] of changes) {
    const changed = JSON.stringify(fileOf(EXAMPLE, place)).replace(from, to);
    assert.match(faultsOf(JSON.parse(changed), EXAMPLE[place]), fault);
  }
});

test("the check counts what it could not compare", () => {
  const check = (file: StatementFile, flows: readonly Flow[]) => {
    const { confirmed, unconfirmed, notUploaded } = checkStatementFile(
      file,
      [{ first: 0, count: 1, flows }],
      6,
    );
    return [confirmed, unconfirmed, notUploaded];
  };
  assert.equal(check(fileOf(EXAMPLE, 0), EXAMPLE), [1, 0, 0]);
  assert.equal(check(fileOf(EXAMPLE, 0), [{ kind: "missing" }]), [0, 1, 0]);
  assert.equal(check(fileOf([{ kind: "missing" }], 0), EXAMPLE), [0, 0, 1]);
});

test.run();
