/** How the difference between a site's main meter and its sub-meters is divided, and how points pass their money on. */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import { MAX_COINS } from "../../../../../../agent/core/codec.ts";
import {
  withMainState,
  withMeterDifference,
} from "../../../../../../agent/core/ledger/settlement/allocateMeterDifference.ts";
import { chargeAccounts } from "../../../../../../agent/core/ledger/settlement/chargeAccounts.ts";
import {
  isShareOf,
  type MeterDifference,
  meterDifferenceShareOf,
} from "../../../../../../agent/core/ledger/settlement/meterDifference.ts";
import type { SettledStep } from "../../../../../../agent/core/ledger/settlement/settleInterval.ts";
import {
  type StatedEnergy,
  statedEnergy,
} from "../../../../../../agent/core/ledger/settlement/statedEnergy.ts";
import type { Advance } from "../../../../../../agent/core/ledger/state/mainState.ts";
import type { LedgerState } from "../../../../../../agent/core/ledger/state/stateParts.ts";
import { positionOf } from "../../../../../../agent/core/market/position.ts";
import { accountNumbered, HOUSE, type SiteAccount } from "../../../../../../agent/core/market/siteAccount.ts";
import type { MemberId } from "../../../../../../agent/core/membership/address.ts";
import { MAIN_METERING_POINT } from "../../../../../../agent/core/membership/meteringPoints.ts";
import type { MeterDifferenceRule } from "../../../../../../agent/core/membership/policy.ts";
import { NO_ACCOUNTS } from "../../../../../../agent/core/site/accountsRecord.ts";
import { intervalIndex } from "../../../../../../agent/core/units.ts";
import { measured } from "../../../../../support/ledger/chainBuilder.ts";
import {
  basisWith,
  contextWith,
  correctionWith,
  holding,
  household,
  intervalWith,
  NOW,
  readingOf,
  sitePoint,
  stateWith,
  withOpenGaps,
} from "../../../../../support/ledger/paperSettlement.ts";
import { A, B, C, D, inMicroCoins, inWh } from "../../../../../support/market/plainFigures.ts";

const test = suite("a site's metering difference");
const at = intervalIndex;
/** Two flats, a plant, a gateway without meters, and a main meter that passes 200 Wh between the samples of a boundary. */
const SITE = contextWith([
  sitePoint(A),
  sitePoint(B),
  sitePoint(C, "plant"),
  household(D, { meters: [] }),
  sitePoint(MAIN_METERING_POINT, "main"),
]);
const drew = (member: MemberId, net: number) =>
  positionOf({ member, generated: inWh(Math.max(-net, 0)), consumed: inWh(Math.max(net, 0)) });
/** The flats drew 100 and 300 Wh, and the plant 50 Wh. */
const stated = (mainWh: number, changes: Partial<StatedEnergy> = {}): StatedEnergy => ({
  ...statedEnergy(SITE, stateWith(SITE), new Map()),
  positions: [drew(A, 100), drew(B, 300), drew(C, 50), drew(MAIN_METERING_POINT, mainWh)],
  missing: [{ member: D, reason: "silent" }],
  ...changes,
});
const mainState = (carry: number, advances: readonly Advance[] = []) => ({
  main: { since: at(900), carry: inWh(carry), advances },
});
const divide = (energy: StatedEnergy, gap: MeterDifferenceRule = "consumption", carry = 0) =>
  withMeterDifference(SITE, stateWith(SITE, mainState(carry), { gap }), energy);
const shown = ({ main }: { readonly main?: MeterDifference }) =>
  main && [
    main.rule,
    ...[
      main.gap,
      main.carry,
      meterDifferenceShareOf(main, A),
      meterDifferenceShareOf(main, B),
      main.house,
    ].map(Number),
  ];
const advance = (from: number, to: number): Advance => ({
  from: at(from),
  to: at(to),
  open: 1,
  generated: inWh(0),
  consumed: inWh(5),
});

test("the flats bear the difference in proportion to their consumption, and the plant bears none", () => {
  const { main, positions, sources } = withMeterDifference(SITE, stateWith(SITE), stated(490));
  const shares = [
    { member: A, wh: 10n },
    { member: B, wh: 30n },
  ];
  assert.equal(main, {
    imported: 490n,
    exported: 0n,
    gap: 40n,
    carry: 0n,
    rule: "consumption",
    base: 400n,
    house: 0n,
    shares,
  });
  assert.equal(positions, [drew(A, 110), drew(B, 330), drew(C, 50), drew(MAIN_METERING_POINT, 0)]);
  assert.equal(sources.get(MAIN_METERING_POINT)?.generated, []);
  assert.equal(divide(stated(451)).main?.shares, [{ member: B, wh: 1n }]);
});

test("the policy may divide it equally among the flats with meters, or leave it to the house", () => {
  const withGateway = stated(490, { positions: [...stated(490).positions, drew(D, 0)] });
  assert.equal(
    [shown(divide(withGateway, "equal")), divide(withGateway, "equal").main?.base],
    [["equal", 40, 0, 20, 20, 0], 2n],
  );
  assert.equal(shown(divide(stated(490), "house")), ["house", 40, 0, 0, 0, 40]);
  assert.equal(shown(divide(stated(450), "house")), ["house", 0, 0, 0, 0, 0]);
  assert.equal(divide(stated(490), "house").positions[3], drew(MAIN_METERING_POINT, 40));
});

test("a negative difference is carried up to 200 Wh, and the rest is given back by consumption", () => {
  assert.equal(shown(divide(stated(300), "equal")), ["equal", 0, -150, 0, 0, 0]);
  assert.equal(shown(divide(stated(210), "equal")), ["consumption", -40, -200, -10, -30, 0]);
  assert.equal(shown(divide(stated(520), "equal", -30)), ["equal", 40, 0, 20, 20, 0]);
});

test("what exceeds the flats' consumption goes to the house as energy of no declared fuel", () => {
  const { main, positions, sources } = divide(stated(-151));
  assert.equal(shown({ main: main! }), ["consumption", -401, -200, -100, -300, -1]);
  assert.equal(
    [positions[3], sources.get(MAIN_METERING_POINT)?.generated],
    [drew(MAIN_METERING_POINT, -1), [["undeclared", 1n]]],
  );
});

test("the house bears the difference and the carry stays while a sub-meter is silent or not believed", () => {
  const unknown = [
    { missing: [{ member: A, reason: "silent" }] },
    { adjustments: [correctionWith({ basis: basisWith(1, 0) })] },
    { adjustments: [correctionWith({ basis: basisWith(0, 1) })] },
  ];
  for (const changes of unknown)
    assert.equal(shown(divide(stated(490, changes), "equal", -30)), ["silence", 40, -30, 0, 0, 40]);
  assert.is(
    divide(stated(490, { adjustments: [correctionWith({ basis: basisWith(0, 0) })] })).main?.rule,
    "consumption",
  );
});

test("an unread generator explains only consumption above what came in", () => {
  const rule = (mainWh: number) => divide(stated(mainWh, { unseen: new Set([C]) })).main?.rule;
  assert.equal([449, 450, 490].map(rule), ["silence", "consumption", "consumption"]);
});

test("without a reading of the main meter nothing is divided", () => {
  const energy = stated(0, { positions: [drew(A, 100)] });
  assert.is(divide(energy), energy);
  assert.equal(
    [meterDifferenceShareOf(undefined, A), meterDifferenceShareOf(undefined, MAIN_METERING_POINT)],
    [0n, 0n],
  );
});

test("a flat can check its share, rounded either way, without its neighbours' figures", () => {
  const main = divide(stated(490)).main!;
  const fits = (changes: Partial<MeterDifference>, consumed: number, ...shares: number[]) =>
    shares.map((share) => isShareOf({ ...main, ...changes }, BigInt(consumed), BigInt(share)));
  assert.equal(fits({}, 100, 9, 10, 11), [false, true, false]);
  assert.equal(fits({ house: inWh(5) }, 100, 7, 8, 9, 10), [false, true, true, false]);
  assert.equal(fits({ rule: "equal", base: inWh(2) }, 100, 19, 20, 21), [false, true, false]);
  assert.equal(fits({ base: inWh(0) }, 100, 0, 1), [true, false]);
});

test("the main meter's state begins with its first interval, takes each carry, and ends with the meter", () => {
  const first = withMainState(SITE, stateWith(SITE), intervalWith());
  assert.equal(first.main, { since: NOW, carry: 0n, advances: [] });
  assert.is(withMainState(SITE, first, intervalWith({ main: divide(stated(300)).main! })).main?.carry, -150n);
  assert.is(withMainState(contextWith([sitePoint(A)]), first, intervalWith()).main, null);
});

test("what was bought while the main meter was silent is remembered as long as its gap is open", () => {
  const members = new Map([[MAIN_METERING_POINT, withOpenGaps([950, 960], [970, 970])]]);
  const before = mainState(-7, [advance(940, 949), advance(945, 950), advance(960, 962), advance(961, 965)]);
  const bought = intervalWith({}, { residuals: [{ member: A, kind: "bought", wh: inWh(5) }] });
  assert.equal(
    withMainState(SITE, stateWith(SITE, { members, ...before }), bought).main,
    mainState(-7, [advance(945, 950), advance(960, 962), advance(970, 970)]).main,
  );
});

const TENANT = accountNumbered(1);
const FORMER = accountNumbered(2);
const FLATS = contextWith([sitePoint(A), sitePoint(C, "plant")]);
const tenancy = (account: SiteAccount, from: number) => ({
  point: A,
  account,
  from: at(from),
  register: null,
});
const step = (money: Pick<LedgerState, "money">, daily = 240n) => ({
  settled: intervalWith(),
  state: stateWith(
    FLATS,
    { ...money, accounts: { ...NO_ACCOUNTS, tenancies: [tenancy(FORMER, 0), tenancy(TENANT, 960)] } },
    { standingCharge: inMicroCoins(daily) },
  ),
});
const charged = ({ settled }: SettledStep) =>
  settled.charges?.map(({ account, amount, standing }) => [account, Number(amount), Number(standing)]);

test("a flat passes its balance and an hour's standing charge to its tenant, and the plant its earnings to the house", () => {
  const after = chargeAccounts(FLATS, step(holding([A, -30], [C, 1])), []);
  assert.equal(charged(after), [
    [TENANT, -30, 10],
    [HOUSE, 1, 0],
  ]);
  assert.equal([...after.state.money.accounts].sort(), [
    [TENANT, -40n],
    [HOUSE, 11n],
  ]);
});

test("a point with nothing to pass on has no charge", () => {
  assert.equal(charged(chargeAccounts(FLATS, step(holding()), [])), [[TENANT, 0, 10]]);
  assert.is(charged(chargeAccounts(FLATS, step(holding(), 0n), [])), undefined);
});

test("late energy is charged to the tenant of its time, who pays no standing charge", () => {
  const late = (member: MemberId) => ({
    signed: readingOf(member, measured([0, 9]), { interval: at(950) }),
    correction: correctionWith({ member, amount: inMicroCoins(-20) }),
  });
  assert.equal(charged(chargeAccounts(FLATS, step(holding([A, -30])), [late(A), late(B), late(D)])), [
    [TENANT, -10, 10],
    [FORMER, -20, 0],
  ]);
});

test("nothing is passed on when a charge or an account would leave 64 bits", () => {
  const tooMuch = [
    step(holding([A, -30], [TENANT, -MAX_COINS])),
    step(holding([A, MAX_COINS + 1n], [TENANT, -5])),
    step(holding([TENANT, 5], [HOUSE, -5]), 24n * (MAX_COINS + 1n)),
  ];
  for (const before of tooMuch) assert.is(chargeAccounts(FLATS, before, []), before);
});

test("a carry is kept while the difference stays negative, and a single watt-hour beyond its limit is given back", () => {
  assert.equal(shown(divide(stated(460), "equal", -30)), ["equal", 0, -20, 0, 0, 0]);
  assert.equal(shown(divide(stated(249))), ["consumption", -1, -200, 0, -1, 0]);
});

test("a main meter's first silent interval is remembered", () => {
  const members = new Map([[MAIN_METERING_POINT, withOpenGaps([970, 970])]]);
  assert.is(withMainState(SITE, stateWith(SITE, { members }), intervalWith()).main?.advances.length, 1);
});

test.run();
