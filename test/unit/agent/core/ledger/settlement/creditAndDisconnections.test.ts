/**
 * A tenant's credit from block to block, when a disconnection is due, and the orders and outcomes that a block records.
 */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import { MAX_COINS } from "../../../../../../agent/core/codec.ts";
import { newCouncil } from "../../../../../../agent/core/council/council.ts";
import {
  creditLeft,
  floorWh,
  isDisconnectionDue,
  warningEndsAt,
} from "../../../../../../agent/core/ledger/settlement/disconnectionDue.ts";
import { orderDisconnections } from "../../../../../../agent/core/ledger/settlement/orderDisconnections.ts";
import { watchCredit } from "../../../../../../agent/core/ledger/settlement/watchCredit.ts";
import type { LedgerState } from "../../../../../../agent/core/ledger/state/stateParts.ts";
import { accountNumbered, type SiteAccount } from "../../../../../../agent/core/market/siteAccount.ts";
import type { DisconnectionTerms } from "../../../../../../agent/core/membership/disconnectionTerms.ts";
import type { Reading } from "../../../../../../agent/core/metering/reading.ts";
import { NO_ACCOUNTS } from "../../../../../../agent/core/site/accountsRecord.ts";
import type { Charge } from "../../../../../../agent/core/site/charge.ts";
import {
  type ActiveDisconnection,
  type CreditStage,
  type CreditWatch,
  type DisconnectionRecord,
  NO_DISCONNECTIONS,
} from "../../../../../../agent/core/site/disconnectionRecord.ts";
import { height, intervalIndex } from "../../../../../../agent/core/units.ts";
import { measured } from "../../../../../support/ledger/chainBuilder.ts";
import {
  contextWith,
  holding,
  household,
  intervalWith,
  readingOf,
  sitePoint,
  stateWith,
} from "../../../../../support/ledger/paperSettlement.ts";
import { A, B, C, D, inMicroCoins, inWh } from "../../../../../support/market/plainFigures.ts";

const test = suite("credit and disconnections");
const SITE = contextWith([sitePoint(A), sitePoint(B), household(D)]);
const TENANT = accountNumbered(1);
const OTHER = accountNumbered(2);
/** Disconnections begin between 06:00 and 14:00, and end at 18:00. */
const TERMS: DisconnectionTerms = {
  by: "rule",
  lowDays: 3,
  noticeHours: 2,
  floorW: 150,
  weekdays: [0, 1, 2, 3, 4, 5, 6],
  hours: [360, 840, 1_080],
  dates: [],
  offsets: [[0, 0]],
};
const WARNED: CreditWatch = {
  point: A,
  account: TENANT,
  stage: "warned",
  since: 8,
  isSigned: false,
  spent: inMicroCoins(0),
  intervals: 0,
};
const at = intervalIndex;
const rented = (account: SiteAccount) => ({
  accounts: { ...NO_ACCOUNTS, tenancies: [{ point: A, account, from: at(0), register: null }] },
});
const cuts = (changes: Partial<DisconnectionRecord>) => ({
  cuts: { ...NO_DISCONNECTIONS, watched: [WARNED], ...changes },
});
const watching = (changes: Partial<CreditWatch>) => cuts({ watched: [{ ...WARNED, ...changes }] });
/** The tenant of A has `left` micro-coins left of a credit limit of 100, and was warned two blocks ago. */
const site = (left: number, changes: Partial<LedgerState> = {}, terms: Partial<DisconnectionTerms> = {}) =>
  stateWith(
    SITE,
    { ...rented(TENANT), ...cuts({}), ...holding([TENANT, left - 100]), ...changes },
    { cutOff: { ...TERMS, ...terms }, creditLimit: inMicroCoins(100) },
  );
const charge = (account: SiteAccount, amount: number | bigint, standing = 0): Charge => ({
  point: A,
  account,
  amount: inMicroCoins(amount),
  standing: inMicroCoins(standing),
});
const watched = (state: LedgerState, ...charges: Charge[]) =>
  watchCredit(SITE, state, [intervalWith({ charges })])[0];
const order = (interval: number, acknowledged = false) => ({
  point: A,
  interval: at(interval),
  max: inWh(150),
  acknowledged,
});
const given = (interval: number) => ({ kind: "order", point: A, interval, max: 150n });
const isDue = (state: LedgerState, interval = 971, point = A) =>
  isDisconnectionDue(SITE.genesis, state, { point, interval: at(interval) });

test("a disconnection is due once a warned tenant's credit is below 0 and the notice has expired", () => {
  assert.equal([isDue(site(-1)), isDue(site(0))], [true, false]);
  assert.not.ok(isDue(site(-1, { height: height(9) })));
  assert.not.ok(isDue(site(-1, watching({ stage: "low" }))));
  assert.ok(isDue(site(-1, cuts({ watched: [{ ...WARNED, point: B, stage: "sound" }, WARNED] }))));
});

test("no disconnection is due for the next tenant, a protected or critical point, outside the hours, or without terms", () => {
  assert.not.ok(isDue(site(-1, rented(OTHER))));
  assert.not.ok(isDue(site(-1, cuts({ protectedPoints: [A] }))));
  assert.not.ok(isDue(site(-1, { council: { ...newCouncil({ share: [1, 2], period: 4 }), critical: [A] } })));
  assert.equal(
    [977, 978].map((interval) => isDue(site(-1), interval)),
    [true, false],
  );
  assert.not.ok(
    isDue({ ...site(-1), policies: stateWith(SITE, {}, { creditLimit: inMicroCoins(0) }).policies }),
  );
});

test("where the manager orders disconnections, each one needs the manager's signature", () => {
  assert.equal(
    [true, false].map((isSigned) => isDue(site(-1, watching({ isSigned }), { by: "manager" }))),
    [true, false],
  );
});

test("without a policy a tenant has no credit beyond the balance", () => {
  assert.is(creditLeft(SITE.genesis, site(30, { policies: [] }), WARNED), -70n);
});

test("the notice and the floor are converted to whole intervals and watt-hours, rounded up", () => {
  const genesis = (intervalMs: number, timeLapse = 1) => ({ ...SITE.genesis, intervalMs, timeLapse });
  const streets = [genesis(900_000), genesis(900_000, 2), genesis(2_700_000)];
  assert.equal(
    streets.map((one) => warningEndsAt(one, TERMS, WARNED)),
    [8 + 8, 8 + 4, 8 + 3],
  );
  assert.equal(
    streets.map((one) => floorWh(one, TERMS)),
    [38n, 75n, 113n],
  );
});

test("only rented points are watched, and only under a policy with terms", () => {
  assert.equal(
    watchCredit(SITE, site(5), []).map(({ point }) => point),
    [A],
  );
  assert.equal(watchCredit(SITE, stateWith(SITE, rented(TENANT)), []), []);
});

test("a new watch counts the tenant's own energy and standing charge, and nothing of another tenant or point", () => {
  const others = cuts({
    watched: [
      { ...WARNED, account: OTHER, intervals: 5 },
      { ...WARNED, point: B, intervals: 5 },
    ],
  });
  assert.equal(watched(site(105, others), charge(TENANT, -30, 5), charge(OTHER, -9)), {
    ...WARNED,
    stage: "sound",
    since: 10,
    spent: 35n,
    intervals: 1,
  });
});

test("earnings do not reduce what was spent, and the sum stays within 64 bits", () => {
  const spentAfter = (amount: bigint) =>
    watched(site(5, watching({ spent: inMicroCoins(7) })), charge(TENANT, amount))?.spent;
  assert.equal([9n, -1n, -MAX_COINS].map(spentAfter), [7n, 8n, MAX_COINS]);
});

test("credit is low when it lasts fewer than three days, and sufficient again from four days", () => {
  const stage = (left: number, before: CreditStage, intervals: number) =>
    watched(site(left, watching({ stage: before, spent: inMicroCoins(480), intervals })))?.stage;
  // 480 in 48 hours are 240 a day.
  assert.equal(
    [719, 720].map((left) => stage(left, "sound", 47)),
    ["low", "sound"],
  );
  assert.equal(
    [959, 960].map((left) => stage(left, "low", 47)),
    ["low", "sound"],
  );
  // The use of the first hours counts as that of a whole day.
  assert.equal(
    [1_439, 1_440].map((left) => stage(left, "sound", 1)),
    ["low", "sound"],
  );
});

test("after 14 metered days the use so far counts half", () => {
  const after = (intervals: number, timeLapse = 1) => {
    const context = { ...SITE, genesis: { ...SITE.genesis, timeLapse } };
    const [watch] = watchCredit(context, site(5, watching({ spent: inMicroCoins(900), intervals })), [
      intervalWith(),
    ]);
    return [watch?.spent, watch?.intervals];
  };
  assert.equal(
    [after(334), after(335), after(167, 2)],
    [
      [900n, 335],
      [450n, 168],
      [450n, 84],
    ],
  );
});

test("a tenant is warned when the credit is below 0, unless the point is protected", () => {
  const sound = { ...WARNED, stage: "sound", isSigned: true } as const;
  assert.equal(watched(site(-1, watching(sound))), { ...WARNED, since: 10, intervals: 1 });
  assert.equal(watched(site(0, watching(sound))), { ...sound, intervals: 1 });
  assert.is(watched(site(-1, cuts({ protectedPoints: [A] })))?.stage, "low");
});

test("a warning and its signature stand until the tenant has paid all that the block before showed", () => {
  const after = (left: number) => watched(site(left, watching({ isSigned: true })), charge(TENANT, -30));
  assert.equal([after(-31)?.since, after(-31)?.isSigned], [8, true]);
  assert.equal([after(-30)?.since, after(-30)?.isSigned], [10, false]);
});

test("a street without tenants gets no record of disconnections", () => {
  const state = stateWith(SITE);
  const intervals = [intervalWith()];
  assert.equal(orderDisconnections(SITE, state, intervals), { state, intervals });
});

test("a block orders a due disconnection for the interval after the next, and records that in its last interval", () => {
  const { state, intervals } = orderDisconnections(SITE, site(-1, cuts({ orders: [order(970, true)] })), [
    intervalWith(),
    intervalWith(),
  ]);
  assert.equal(state.cuts?.orders, [order(970, true), order(971)]);
  assert.equal(
    intervals.map((one) => one.cuts),
    [undefined, [given(971)]],
  );
});

test("a first disconnection needs no earlier order", () => {
  assert.equal(orderDisconnections(SITE, site(-1), []).state.cuts?.orders, [order(971)]);
});

test("a block records a change of stage, and nothing when there is no event", () => {
  const { cuts: _none, ...unwatched } = site(-1);
  assert.equal(orderDisconnections(SITE, unwatched, [intervalWith()]).intervals[0]?.cuts, [
    { kind: "stage", point: A, account: TENANT, stage: "warned" },
  ]);
  assert.equal(orderDisconnections(SITE, site(5, watching({ stage: "sound" })), [intervalWith()]).intervals, [
    intervalWith(),
  ]);
});

test("after 14:00 a running disconnection continues, but no new one begins", () => {
  const orders = (...standing: ActiveDisconnection[]) =>
    orderDisconnections(SITE, site(-1, { nextInterval: at(974), ...cuts({ orders: standing }) }), []).state
      .cuts?.orders;
  assert.equal([orders(), orders(order(974))], [[], [order(974), order(975)]]);
});

test("a standing order is lifted when the tenant pays or the terms end, and a retired point loses its protection", () => {
  const standing = cuts({ orders: [order(970, true)], protectedPoints: [B, C] });
  for (const before of [site(5, standing), stateWith(SITE, standing)]) {
    const { state, intervals } = orderDisconnections(SITE, before, [intervalWith()]);
    assert.equal(intervals[0]?.cuts?.[0], { kind: "outcome", ...order(970, true), result: "lifted" });
    assert.equal([state.cuts?.orders, state.cuts?.protectedPoints], [[], [B]]);
  }
});

test("a disconnection is obeyed when the point's own reading stays within the floor, 2 % and the meters' resolution", () => {
  const result = (content: Reading["content"]) => {
    const intervals = [
      intervalWith({ interval: at(968), readings: [readingOf(A, measured([0, 999]))] }),
      intervalWith({
        interval: at(969),
        readings: [readingOf(B, measured([0, 999])), readingOf(A, content)],
      }),
    ];
    const event = orderDisconnections(SITE, site(-1, cuts({ orders: [order(969)] })), intervals).intervals[1]
      ?.cuts?.[0];
    return event?.kind === "outcome" && event.result;
  };
  const coarse = (consumed: number) =>
    measured([0, consumed], {
      meters: measured([0, consumed]).meters.map((meter) => ({ ...meter, resolutionMilliWh: 1_000 })),
    });
  assert.equal(
    [coarse(155), coarse(156), { kind: "missing", reason: "meter-timeout" } as const].map(result),
    ["complied", "exceeded", "unknown"],
  );
});

test.run();
