/** From local times and coins to intervals and micro-coins. @source docs/reference/policy-file.md */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { compilePolicy } from "../../../../../agent/app/prices/compilePolicy.ts";
import { parsePolicyFile } from "../../../../../agent/config/policy/policyFile.ts";
import { encode } from "../../../../../agent/core/codec.ts";
import { MAX_TRANSACTION_BYTES } from "../../../../../agent/core/ledger/state/transaction.ts";
import { policiesOver } from "../../../../../agent/core/market/runOn.ts";
import { cborSignedPolicy } from "../../../../../agent/core/membership/policy.ts";
import { policyFault } from "../../../../../agent/core/membership/validatePolicy.ts";
import { intervalIndex } from "../../../../../agent/core/units.ts";
import type { ConfigError } from "../../../../../agent/input/configError.ts";
import { failsWith } from "../../../../support/base/failure.ts";
import { policyFileText } from "../../../../support/commands/policyText.ts";
import { signPolicy } from "../../../../support/ledger/testPolicy.ts";
import { testMember } from "../../../../support/market/marketCases.ts";

const QUARTER_MS = 900_000;
const compiled = (changes: Readonly<Record<string, string>> = {}) =>
  compilePolicy(parsePolicyFile(policyFileText(changes), "policy.yaml"));
const instant = (interval: number) => new Date(interval * QUARTER_MS).toISOString();

const compiling = suite("policy, compiled");

compiling("begins and ends at local midnight, and changes at local hours", () => {
  const [policy, ...more] = compiled();
  assert.is(more.length, 0);
  assert.is(instant(policy!.from), "2027-01-03T23:00:00.000Z");
  assert.is(instant(policy!.to), "2027-01-05T23:00:00.000Z");
  assert.equal(
    policy!.prices.map(({ from, trade, supplierSells }) => [
      instant(from).slice(0, 16),
      trade,
      supplierSells,
    ]),
    [
      ["2027-01-03T23:00", 130_000n, 220_000n],
      ["2027-01-04T05:00", 180_000n, 300_001n],
      ["2027-01-04T20:00", 130_000n, 220_000n],
      ["2027-01-05T05:00", 180_000n, 300_001n],
      ["2027-01-05T20:00", 130_000n, 220_000n],
    ],
  );
  assert.is(policyFault(policy!), undefined);
});

compiling("keeps the local hour when the clocks change, in spring and in autumn", () => {
  const spring = compiled({ from: "2027-03-28", to: "2027-03-29" })[0]!;
  assert.equal(
    spring.prices.map(({ from }) => instant(from).slice(11, 16)),
    ["23:00", "04:00", "19:00"],
  );
  assert.is(spring.to - spring.from, 23 * 4);
  const autumn = compiled({ from: "2027-10-31", to: "2027-11-01" })[0]!;
  assert.equal(
    autumn.prices.map(({ from }) => instant(from).slice(11, 16)),
    ["22:00", "05:00", "20:00"],
  );
  assert.is(autumn.to - autumn.from, 25 * 4);
});

compiling("prices the repeated hour the same both times, and does not price the skipped hour", () => {
  const tariff = `
  - { from: "00:00", trade: 0.10, supplierSells: 0.2, supplierBuys: 0.05 }
  - { from: "02:00", trade: 0.20, supplierSells: 0.2, supplierBuys: 0.05 }
  - { from: "03:00", trade: 0.30, supplierSells: 0.2, supplierBuys: 0.05 }`;
  const tradesOf = (from: string, to: string) =>
    compiled({ tariff, from, to })[0]!.prices.map(({ from: at, trade }) => [
      instant(at).slice(11, 16),
      trade,
    ]);
  assert.equal(tradesOf("2027-10-31", "2027-11-01"), [
    ["22:00", 100_000n],
    ["00:00", 200_000n],
    ["02:00", 300_000n],
  ]);
  assert.equal(tradesOf("2027-03-28", "2027-03-29"), [
    ["23:00", 100_000n],
    ["01:00", 300_000n],
  ]);
});

compiling("has other prices on Saturdays and Sundays, where they are given", () => {
  const weekendTariff = `
  - { from: "00:00", trade: 0.09, supplierSells: 0.2, supplierBuys: 0.05 }`;
  const { prices } = compiled({ weekendTariff, from: "2027-01-01", to: "2027-01-05" })[0]!;
  const cheap = prices.filter(({ trade }) => trade === 90_000n);
  assert.equal(
    cheap.map(({ from }) => instant(from)),
    ["2027-01-01T23:00:00.000Z"],
  );
  assert.is(instant(prices[prices.indexOf(cheap[0]!) + 1]!.from), "2027-01-03T23:00:00.000Z");
});

compiling("becomes as many policies as fit a transaction each, one after the other", () => {
  const policies = compiled({ version: "4", to: "2028-01-04" });
  assert.ok(policies.length > 1);
  for (const [index, policy] of policies.entries()) {
    assert.is(policy.version, 4 + index);
    assert.is(policyFault(policy), undefined);
    assert.is(policy.from, policies[index - 1]?.to ?? policy.from);
    assert.ok(encode(cborSignedPolicy(signPolicy(policy))).length < MAX_TRANSACTION_BYTES - 100);
  }
  assert.is(instant(policies.at(-1)!.to), "2028-01-03T23:00:00.000Z");
});

compiling("takes lists by member in the order of addresses, and by fuel in that of the format", () => {
  const one = testMember(0);
  const other = testMember(1);
  const policy = compiled({
    creditLimits: `{ ${one}: 5, ${other}: "0.000001" }`,
    connectionRatingsW: `{ ${other}: 4000, ${one}: 5000 }`,
    mixTarget: "{ grid-mix: 1, solar: 2 }",
    feedInLimitWh: "9000",
  })[0]!;
  assert.equal(
    new Map(policy.creditLimits),
    new Map([
      [one, 5_000_000n],
      [other, 1n],
    ]),
  );
  assert.is(policyFault(policy), undefined);
  assert.equal(policy.mixTarget, [
    ["solar", 2],
    ["grid-mix", 1],
  ]);
  assert.is(policy.feedInLimit, 9_000n);
});

compiling("refuses an end before the beginning, too many intervals, and an invalid address", async () => {
  for (const changes of [
    { to: "2027-01-04" },
    { to: "2027-01-01" },
    { intervalSeconds: "1", to: "2027-03-01" },
    { creditLimits: "{ meter1nobody: 5 }" },
  ])
    await failsWith(() => compiled(changes), "CLI_USAGE");
});

compiling("with a currency, is one weekly policy that keeps its local times, even after its end", () => {
  const [policy, ...more] = compiled({ currency: "EUR", to: "2029-01-01" });
  assert.equal([more, policy!.prices, policyFault(policy!)], [[], [], undefined]);
  assert.equal([policy!.tariff?.currency, policy!.tariff?.supplierPaidBy], ["EUR", "homes"]);
  const tradeAt = (time: string) => {
    const at = intervalIndex(Date.parse(time) / QUARTER_MS);
    return policiesOver([{ policy: policy! }], at, at, QUARTER_MS)[0]?.prices[0]?.trade;
  };
  for (const sixOClock of [
    "2027-03-27T05:00Z",
    "2027-03-28T04:00Z",
    "2028-12-01T05:00Z",
    "2030-07-01T04:00Z",
  ]) {
    const before = new Date(Date.parse(sixOClock) - QUARTER_MS).toJSON();
    assert.equal([tradeAt(before), tradeAt(sixOClock)], [130_000n, 180_000n], sixOClock);
  }
});

compiling("has the mix by time of day and the terms for dated prices", () => {
  const publisher = testMember(1);
  const [policy] = compiled({
    currency: "EUR",
    mixByTime:
      '[{ from: "0:00", target: { wind: 500 } }, { from: "9:30", target: { wind: 100, solar: 700 } }]',
    datedPrices: `{ publisher: ${publisher}, zone: AT, supplierSells: { factor: 1.19, markup: 0.15 }, trade: { markup: -0.01 } }`,
  });
  assert.is(policyFault(policy!), undefined);
  assert.equal(policy!.tariff?.mix, [
    { minute: 0, target: [["wind", 500]] },
    {
      minute: 570,
      target: [
        ["solar", 700],
        ["wind", 100],
      ],
    },
  ]);
  assert.equal(policy!.tariff?.dated, {
    publisher,
    zone: "AT",
    trade: { permille: 1_000, markup: -10_000n },
    supplierSells: { permille: 1_190, markup: 150_000n },
    supplierBuys: null,
  });
});

compiling("names the key of each fault that concerns a currency", () => {
  const entries = Array.from(
    { length: 25 },
    (_, at) =>
      `{ from: "0:${`${at}`.padStart(2, "0")}", trade: 0.${10 + at}, supplierSells: 1, supplierBuys: 0 }`,
  );
  for (const [changes, told] of [
    [{ currency: "Euro" }, /^currency is not a currency code/],
    [{ currency: "", supplierPaidBy: "homes" }, /^supplierPaidBy needs a currency/],
    [{ fee: "3" }, /^fee is 3 EUR.*0\.03 for 3 cents/],
    [{ carbonRate: "50" }, /^carbonRate .*0\.05 for 50 per tonne/],
    [{ tariff: `[${entries.join()}]` }, /^tariff has 175 prices/],
    [{ mixByTime: '[{ from: "06:00", target: {} }]' }, /^mixByTime.*not the start of the day/],
    [{ mixByTime: '[{ from: "00:00", target: { wind: 600, solar: 600 } }]' }, /^mixByTime.*more than 1000/],
    [{ datedPrices: `{ publisher: ${testMember(1)} }` }, /^datedPrices has no formula/],
  ] as const)
    assert.throws(
      () => compiled({ currency: "EUR", ...changes }),
      ({ faults }: ConfigError) =>
        told.test(faults.map(({ key, message, fix }) => `${key} ${message} ${fix}`).join()),
      `${told}`,
    );
});

compiling.run();
