/** From a request to a policy: defaults, kept terms, refusals and warnings. @source docs/reference/tariff-settings.md */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { compilePolicy } from "../../../../../agent/app/prices/compilePolicy.ts";
import { earliestStart, planTariff } from "../../../../../agent/app/prices/planTariff.ts";
import { MAX_POLICY_BYTES } from "../../../../../agent/app/prices/signPolicy.ts";
import { parsePolicyFile } from "../../../../../agent/config/policy/policyFile.ts";
import type { TariffRequest, TariffStreet } from "../../../../../agent/config/policy/tariffRequest.ts";
import { AFTER_END_TEXTS, afterEndText } from "../../../../../agent/core/ledger/reports/policyWarning.ts";
import { minuteOfWeek } from "../../../../../agent/core/market/tariffSteps.ts";
import { meteringPointIdOf } from "../../../../../agent/core/membership/meteringPoints.ts";
import type { Policy } from "../../../../../agent/core/membership/policy.ts";
import { policyFault } from "../../../../../agent/core/membership/validatePolicy.ts";
import { intervalIndex, pricePerKwh } from "../../../../../agent/core/units.ts";
import { clockText } from "../../../../../agent/input/localTime.ts";
import { policyFileText } from "../../../../support/commands/policyText.ts";
import { EURO_REQUEST, euroPolicy, NEW_STREET } from "../../../../support/ledger/testTariff.ts";
import { testMember } from "../../../../support/market/marketCases.ts";

const EURO = euroPolicy();
const NAMES_CURRENCY = { currency: "EUR", timeZone: "Europe/Vienna" };
const intervalOf = (time: string) => Date.parse(time) / 900_000;
const filed = (changes: Readonly<Record<string, string>> = {}) =>
  compilePolicy(
    parsePolicyFile(policyFileText({ from: "2026-12-01", to: "2027-02-01", ...changes }), "p.yaml"),
  );

function planned(request: TariffRequest, deployed: readonly Policy[], street: Partial<TariffStreet> = {}) {
  const plan = planTariff(request, { ...NEW_STREET, deployed, ...street });
  if (plan.kind === "refused") throw new Error(plan.says);
  assert.is(policyFault(plan.policy), undefined);
  const kinds = plan.warnings.map(({ kind }) => kind);
  const warnings = kinds.filter((kind) => kind !== "unanswered");
  return { ...plan.policy, warnings, isUnanswered: kinds.length > warnings.length };
}

function refusal(request: TariffRequest, street: Partial<TariffStreet> = {}): string {
  const plan = planTariff(request, { ...NEW_STREET, ...street });
  return plan.kind === "refused" ? `${plan.field} ${plan.fault}` : "planned";
}

test("the first policy has the documented defaults, and warns only that sharing is unanswered", () => {
  const first = planned({ ...EURO_REQUEST, currency: " eur", timeZone: "europe/vienna" }, []);
  const { version, from, floor, cap, fee, creditLimit, warnings, tariff } = first;
  assert.equal(
    [version, from, floor, cap, fee, creditLimit, warnings],
    [1, NEW_STREET.earliest, 80_000n, 320_000n, 0n, 800_000_000n, []],
  );
  assert.equal([tariff.currency, tariff.timeZone, tariff.supplierPaidBy], ["EUR", "Europe/Vienna", "homes"]);
  const ofSite = planned(EURO_REQUEST, [], { isSite: true });
  assert.equal([ofSite.tariff.supplierPaidBy, ofSite.keepDays, first.keepDays], ["street", 800, undefined]);
  assert.equal([first.isUnanswered, ofSite.isUnanswered], [true, false]);
});

test("a community that gets a joint connection has no credit limit until it names one", () => {
  const community = planned({ ...EURO_REQUEST, sharing: "registered" }, []);
  const limitWith = (more) => planned({ sharing: "joint", ...more }, [community]).creditLimit;
  assert.equal([limitWith({}), limitWith({ creditLimit: "500" })], [2n ** 63n - 1n, 500_000_000n]);
});

test("only the prices in a genesis name 60 days, and later ones keep what the street has", () => {
  assert.equal(
    [true, false].map((isNew) => planned(EURO_REQUEST, [], { isNew }).keepDays),
    [60, undefined],
  );
  assert.is(planned(EURO_REQUEST, [EURO]).keepDays, undefined);
  assert.is(planned(EURO_REQUEST, [{ ...EURO, keepDays: 90 }]).keepDays, 90);
});

test("prices in cents, per MWh or with a decimal comma give the same policy", () => {
  assert.equal(euroPolicy({ supplierSells: "32 ct", supplierBuys: "80 €/MWh", trade: "0,20" }), EURO);
});

test("names the field and the fault of each bad request", () => {
  const hourly = Array.from({ length: 25 }, (_, at) => ({ from: `0:${10 + at}`, trade: `0.${10 + at}` }));
  const cases: readonly (readonly [TariffRequest, string])[] = [
    [{ supplierSells: "32" }, "supplierSells too-high"],
    [{ supplierBuys: "80" }, "supplierBuys too-high"],
    [{ trade: "$0.20" }, "trade other-currency"],
    [{ supplierSells: "halfway" }, "supplierSells not-a-number"],
    [{ supplierBuys: undefined }, "supplierBuys missing"],
    [{ fee: "-0.01" }, "fee negative"],
    [{ creditLimit: "1.000" }, "creditLimit ambiguous"],
    [{ standingCharge: "0.30" }, "standingCharge unknown"],
    [{ cap: "0.19" }, "cap out-of-bounds"],
    [{ floor: "0.21" }, "floor out-of-bounds"],
    [{ currency: undefined }, "currency missing"],
    [{ currency: "EURO" }, "currency unknown"],
    [{ timeZone: undefined }, "timeZone missing"],
    [{ timeZone: "Vienna" }, "timeZone unknown"],
    [{ timeZone: "+01:00" }, "timeZone unknown"],
    [{ from: "2027-02-30" }, "from unknown"],
    [{ from: "1/2/2027" }, "from unknown"],
    [{ from: "2027-01-01 00:45" }, "from past"],
    [{ periods: [] }, "periods missing"],
    [{ weekendPeriods: [{ from: "00:00" }] }, "periods missing"],
    [{ periods: [{ from: "24:00" }] }, "periods unknown"],
    [{ periods: [{ from: "06:00", supplierSells: "24" }] }, "periods too-high"],
    [{ periods: [{ from: "22:00" }, { from: "06:00" }] }, "periods out-of-order"],
    [{ periods: hourly }, "periods too-many"],
  ];
  for (const [change, expected] of cases) assert.is(refusal({ ...EURO_REQUEST, ...change }), expected);
  const ofSite = refusal({ ...EURO_REQUEST, supplierPaidBy: "homes" }, { isSite: true });
  assert.is(ofSite, "supplierPaidBy site-pays-jointly");
  assert.is(refusal(EURO_REQUEST, { mode: "islanded" }), "trade missing");
});

test("a start is local time, and the earliest one leaves time for signing and the ledger's lead", () => {
  assert.is(planned({ fee: "0", from: "2027-07-01" }, [EURO]).from, intervalOf("2027-06-30T22:00Z"));
  assert.is(planned({ fee: "0", from: "2027-01-01 01:00" }, [EURO]).from, NEW_STREET.earliest);
  const noon = intervalOf("2027-01-01T12:00Z");
  const startAt = (time: string, next = noon) => earliestStart(next, Date.parse(time), 900_000) - noon;
  assert.equal([startAt("2027-01-01T12:01Z"), startAt("2027-01-01T12:11Z")], [3, 4]);
  assert.is(startAt("2027-01-01T12:01Z", noon - 96), 3, "a ledger that is behind");
});

test("naming a currency keeps the prices, the payer and all other terms", () => {
  const [old] = filed({ keepDays: "800", feedInLimitWh: "5000", creditLimit: "1000" });
  assert.ok(old);
  const { tariff, warnings, isUnanswered: _, ...next } = planned(NAMES_CURRENCY, [old]);
  assert.equal(next, {
    ...old,
    microgridId: "elm-street",
    version: 2,
    from: next.from,
    to: next.to,
    prices: [],
  });
  assert.equal([tariff.supplierPaidBy, tariff.week.length, warnings], ["street", 15, ["other-currency"]]);
});

test("refuses to give a currency to prices that were written in cents", () => {
  const tariff = '[{ from: "00:00", trade: 18, supplierSells: 30, supplierBuys: 8 }]';
  const deployed = filed({ tariff, cap: "40" });
  assert.is(refusal(NAMES_CURRENCY, { deployed }), "supplierSells too-high");
  assert.is(refusal(EURO_REQUEST, { deployed }), "trade too-high");
  assert.is(refusal({ ...EURO_REQUEST, trade: "halfway", floor: "0" }, { deployed }), "planned");
});

test("asks for all prices if the current ones change too often to be kept", () => {
  const entries = Array.from({ length: 25 }, (_, at) => ({
    from: clockText(at * 30),
    trade: (10 + at) / 100,
    supplierSells: 0.4,
    supplierBuys: 0,
  }));
  const deployed = filed({ from: "2027-01-01", to: "2027-01-09", tariff: JSON.stringify(entries) });
  assert.is(refusal(NAMES_CURRENCY, { deployed }), "trade missing");
  assert.is(refusal({ ...NAMES_CURRENCY, trade: "0.2" }, { deployed }), "planned");
});

test("default bounds follow the prices, and chosen ones are only widened", () => {
  const bounds = (request: TariffRequest, before: Policy) => {
    const { floor, cap } = planned(request, [before]);
    return [floor, cap];
  };
  assert.equal(bounds({ supplierSells: "0.25" }, EURO), [80_000n, 250_000n]);
  const chosen = euroPolicy({ floor: "0.10", cap: "0.22" });
  assert.equal(bounds({ supplierSells: "0.50" }, chosen), [100_000n, 220_000n]);
  assert.equal(bounds({ trade: "0.25" }, chosen), [100_000n, 250_000n]);
});

test("a change builds on the policy that applies at its start", () => {
  const july = euroPolicy({ from: "2027-07-01", fee: "0.01" }, { deployed: [EURO] });
  const outcome = (from: string) => {
    const { version, fee, warnings } = planned({ trade: "0.21", from, cancelScheduled: true }, [EURO, july]);
    return [version, fee, warnings];
  };
  assert.equal(outcome("2027-06-01"), [3, 0n, ["replaces-scheduled"]]);
  assert.equal(outcome("2027-07-01"), [3, 10_000n, []]);
  assert.equal(
    [undefined, "2027-06-30", "2027-07-01"].map((from) =>
      refusal({ trade: "0.21", from }, { deployed: [EURO, july] }),
    ),
    ["cancelScheduled missing", "cancelScheduled missing", "planned"],
  );
});

test("only a grid-tied street without metering points can be a community", () => {
  const request = { ...EURO_REQUEST, sharing: "registered" } as const;
  assert.equal(
    [refusal(request), refusal(request, { isSite: true }), refusal(request, { mode: "islanded" })],
    ["planned", "sharing site-pays-jointly", "sharing conflicts"],
  );
});

test("a correction warns if the mistaken policy still starts before it", () => {
  const warningsAfter = (intervals: number, from?: string) =>
    planned({ trade: "0.21", from }, [EURO], { earliest: intervalIndex(EURO.from + intervals) }).warnings;
  assert.equal(warningsAfter(0), [], "it is replaced completely");
  assert.equal([warningsAfter(1), warningsAfter(2)], [["scheduled-precedes"], ["scheduled-precedes"]]);
  assert.equal(warningsAfter(3), [], "it is in force");
  assert.equal(warningsAfter(1, "2027-07-01"), [], "the change is meant for later");
});

test("disconnection terms are kept until their own end, and never extended", () => {
  const deployed = [
    ...filed({ cutOff: "{ noticeHours: 48 }" }),
    ...filed({ version: "2", from: "2027-02-01", to: "2027-03-01", cutOff: "{ noticeHours: 96 }" }),
  ];
  const kept = planned(NAMES_CURRENCY, deployed, { isSite: true });
  assert.equal([kept.cutOff?.noticeHours, kept.to], [48, intervalOf("2027-01-31T23:00Z")]);
  assert.equal(kept.warnings, ["other-currency", "scheduled-follows", "disconnection-terms"]);
  const later = planned({ ...NAMES_CURRENCY, from: "2027-04-01" }, deployed, { isSite: true });
  assert.equal([later.cutOff, later.warnings], [undefined, ["other-currency"]]);
});

test("prices that continue after the disconnection terms still follow clock changes", () => {
  const policy = planned(NAMES_CURRENCY, filed({ cutOff: "{ noticeHours: 48 }" }), { isSite: true });
  const minuteAt = (time: string) => minuteOfWeek(policy.tariff, intervalOf(time), 900_000);
  assert.equal([minuteAt("2027-03-01T05:00Z"), minuteAt("2027-07-05T04:00Z")], [360, 360]);
  assert.is(afterEndText(policy), AFTER_END_TEXTS.repeat);
});

test("warns of each change that is allowed but can surprise", () => {
  const night = euroPolicy({ periods: [{ from: "06:00" }, { from: "22:00", supplierSells: "0.24" }] });
  const supplierSells = { permille: 1_200, markup: pricePerKwh(150_000n) };
  const terms = { publisher: testMember(1), zone: "AT", trade: null, supplierSells, supplierBuys: null };
  const dated = euroPolicy({ dated: terms });
  const auction = { ...EURO, pricing: "auction" } as const;
  const cases: readonly (readonly [TariffRequest, Policy, ...string[]])[] = [
    [{ supplierSells: "0.35" }, dated, "dated-applies"],
    [{ supplierSells: "0.32", supplierBuys: "0.07" }, dated],
    [{ currency: "CHF" }, dated, "other-currency", "not-fetched"],
    [{ trade: "0.18" }, auction, "auction-applies"],
    [{ fee: "0.01" }, auction],
    [{ fee: "0.12" }, EURO],
    [{ fee: "0.13" }, EURO, "buyers-lose"],
    [{ trade: "0.07" }, EURO, "sellers-lose"],
    [{ creditLimit: "10" }, EURO, "low-credit"],
    [{ currency: "CHF" }, EURO, "other-currency"],
    [{ supplierPaidBy: "street" }, EURO, "other-payer"],
    [{ supplierSells: "0.30" }, night, "ends-time-of-use"],
    [{ supplierBuys: "0.07" }, night],
  ];
  for (const [request, before, ...kinds] of cases) assert.equal(planned(request, [before]).warnings, kinds);
});

test("prices are refused if the limits that they keep make the policy too large for a transaction", () => {
  const first = planned(EURO_REQUEST, []);
  const creditLimits = Array(MAX_POLICY_BYTES / 16).fill([meteringPointIdOf("flat"), first.creditLimit]);
  assert.is(refusal({ fee: "0.01" }, { deployed: [{ ...first, creditLimits }] }), "periods too-large");
});

test.run();
