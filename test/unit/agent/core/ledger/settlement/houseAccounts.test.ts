/** A and B only consume, C has a generator, and the gateway D has no meter. */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import { MAX_COINS } from "../../../../../../agent/core/codec.ts";
import { chargeRemainder } from "../../../../../../agent/core/ledger/settlement/chargeRemainder.ts";
import { lateCorrection } from "../../../../../../agent/core/ledger/settlement/correct.ts";
import type { SettledInterval } from "../../../../../../agent/core/ledger/settlement/intervalParts.ts";
import { recordHouseCover } from "../../../../../../agent/core/ledger/settlement/recordHouseCover.ts";
import type { SettledTransaction } from "../../../../../../agent/core/ledger/settlement/settledTransaction.ts";
import type { HouseCover } from "../../../../../../agent/core/ledger/state/houseCover.ts";
import { NEW_MEMBER } from "../../../../../../agent/core/ledger/state/memberState.ts";
import type { LedgerState } from "../../../../../../agent/core/ledger/state/stateParts.ts";
import { GRID_ADMIN } from "../../../../../../agent/core/ledger/state/transaction.ts";
import { positionOf } from "../../../../../../agent/core/market/position.ts";
import { accountNumbered, HOUSE, type SiteAccount } from "../../../../../../agent/core/market/siteAccount.ts";
import type { MemberId } from "../../../../../../agent/core/membership/address.ts";
import type { GenesisBody } from "../../../../../../agent/core/membership/genesis.ts";
import { MAIN_METERING_POINT } from "../../../../../../agent/core/membership/meteringPoints.ts";
import { NOTHING_CLOSED } from "../../../../../../agent/core/metering/coverage.ts";
import { pieceOf } from "../../../../../../agent/core/metering/piece.ts";
import type { Charge } from "../../../../../../agent/core/site/charge.ts";
import { intervalIndex } from "../../../../../../agent/core/units.ts";
import { measured, testEnrolment } from "../../../../../support/ledger/chainBuilder.ts";
import {
  contextWith,
  correctionWith,
  holding,
  household,
  intervalWith,
  readingOf,
  sitePoint,
  stateWith,
  underVersion,
  withOpenGaps,
} from "../../../../../support/ledger/paperSettlement.ts";
import { A, B, C, D, inMicroCoins, inWh, perKwh } from "../../../../../support/market/plainFigures.ts";

const test = suite("the accounts of the house");
const at = intervalIndex;
const CONSUMING = { meters: [{ serial: "1", role: "consumption", fuel: null }] } as const;
const SITE = contextWith([
  { ...sitePoint(A), ...CONSUMING },
  { ...sitePoint(B), ...CONSUMING },
  sitePoint(C),
  household(D, { meters: [] }),
  sitePoint(MAIN_METERING_POINT, "main"),
]);
const MAIN = { since: at(900), carry: inWh(0), advances: [] };
const GAP = {
  imported: inWh(0),
  exported: inWh(0),
  gap: inWh(0),
  carry: inWh(0),
  rule: "silence",
  base: inWh(0),
  house: inWh(0),
  shares: [],
} as const;
const run = (
  from: number,
  to: number,
  [boughtWh, paid, soldWh, earned]: readonly (number | bigint)[] = [],
  point = A,
): HouseCover => ({
  point,
  from: at(from),
  to: at(to),
  boughtWh: inWh(boughtWh ?? 0),
  paid: inMicroCoins(paid ?? 0),
  soldWh: inWh(soldWh ?? 0),
  earned: inMicroCoins(earned ?? 0),
});

/** The house has this position, at 7 micro-coins a Wh. */
function interval(position: number, ...silent: MemberId[]): SettledInterval {
  const generated = inWh(Math.max(position, 0));
  const consumed = inWh(Math.max(-position, 0));
  const entry = {
    price: perKwh(7_000),
    amount: inMicroCoins(7 * Math.abs(position)),
    carbon: inMicroCoins(0),
  };
  return intervalWith(
    {
      main: GAP,
      settlement: { policyVersion: 1, price: null, ineligible: [], trades: [], residuals: [entry] },
    },
    {
      positions: [
        positionOf({ member: B, generated: inWh(0), consumed: inWh(99) }),
        positionOf({ member: MAIN_METERING_POINT, generated, consumed }),
      ],
      missing: [...silent, D].map((member) => ({ member, reason: "silent" })),
      residuals: [
        {
          member: MAIN_METERING_POINT,
          kind: position > 0 ? "fed-in" : "bought",
          wh: inWh(Math.abs(position)),
        },
      ],
    },
  );
}

/** Every member has been silent since interval 960, unless `ofA` says otherwise. */
function recorded(
  settled: SettledInterval,
  covers: readonly HouseCover[] = [],
  ofA = withOpenGaps([960, 970]),
  unread: readonly MemberId[] = [],
) {
  const members = new Map(
    [...SITE.roster.byId.keys()].map((id) => [id, id === A ? ofA : withOpenGaps([960, 970])]),
  );
  return recordHouseCover(
    SITE,
    stateWith(SITE, { members, main: covers.length === 0 ? MAIN : { ...MAIN, covers } }),
    settled,
    new Set(unread),
  ).main?.covers;
}

test("the house records what it bought or sold while a point is silent", () => {
  assert.equal(recorded(interval(-1, A)), [run(970, 970, [1, 7])]);
  assert.equal(recorded(interval(1, A)), [run(970, 970, [0, 0, 1, 7])]);
  assert.equal(recorded({ ...interval(-1, A), settlement: null }), [run(970, 970, [1, 0])]);
  assert.equal(recorded(interval(-1), [], undefined, [C]), [run(970, 970, [1, 7], C)]);
});

test("it records nothing without its main meter, before version 5, or where silent members may have supplied each other", () => {
  const { main: _unread, ...withoutMain } = interval(-1, A);
  assert.equal(
    [recorded(withoutMain), recorded(interval(-1)), recorded(interval(-1, A, C))],
    [undefined, undefined, undefined],
  );
  assert.equal(
    recorded(interval(-1, A, B))?.map(({ point }) => point),
    [A, B],
  );
  const members = new Map([[A, withOpenGaps([960, 970])]]);
  for (const state of [
    stateWith(SITE, { members }),
    stateWith(SITE, { members, main: MAIN, ...underVersion(4) }),
  ])
    assert.is(recordHouseCover(SITE, state, interval(-1, A), new Set()), state);
});

test("consecutive intervals of one point add up to a run, within 64 bits", () => {
  const earlier = run(960, 961);
  const other = run(965, 969, [1, 1], B);
  assert.equal(recorded(interval(-2, A), [earlier, run(965, 969, [10, 20, 30, 40]), other]), [
    earlier,
    run(965, 970, [12, 34, 30, 40]),
    other,
  ]);
  assert.equal(recorded(interval(2, A), [run(965, 969, [10, 20, 30, 40])]), [
    run(965, 970, [10, 20, 32, 54]),
  ]);
  assert.equal(recorded(interval(-2, A), [run(965, 968)]), [run(965, 968), run(970, 970, [2, 14])]);
  assert.equal(recorded(interval(-2, A), [run(965, 969, [0, MAX_COINS])]), [run(965, 970, [2, MAX_COINS])]);
});

test("a run is kept while its energy can still be stated late, and a point has at most 32", () => {
  const runs = [run(950, 959), run(960, 960)];
  assert.equal(
    [recorded(interval(0), runs), recorded(interval(0), runs, NEW_MEMBER)],
    [[run(960, 960)], undefined],
  );
  const edge = { registers: [], carry: inWh(0), unreadSince: at(959) };
  assert.equal(recorded(interval(0), runs, { ...NEW_MEMBER, coverage: { ...NOTHING_CLOSED, edge } }), runs);
  const many = Array.from({ length: 33 }, (_, index) => run(900 + 2 * index, 900 + 2 * index));
  assert.equal(recorded(interval(0), many, withOpenGaps([900, 970])), many.slice(1));
});

test("a point's late price is that of its own runs, and an island always has its own supply", () => {
  const priceOf = (covers: readonly HouseCover[], genesis: Partial<GenesisBody> = {}) => {
    const { reading } = readingOf(C, measured([0, 1_000]), { interval: at(960) });
    const member = sitePoint(C);
    const covering = { reading, member, piece: pieceOf(reading, member, null)! };
    return lateCorrection(
      { ...SITE.genesis, ...genesis },
      stateWith(SITE, { main: { ...MAIN, covers } }),
      covering,
    ).correction.prices.consumed;
  };
  const consumersOnly = { members: [testEnrolment("dep1", ["consumption"])] };
  assert.equal([priceOf([run(960, 960, [1, 7], C)]), priceOf([run(960, 960, [1, 7])])], [7_000n, 200_000n]);
  assert.equal(
    [priceOf([], consumersOnly), priceOf([], { ...consumersOnly, mode: "islanded" })],
    [320_000n, 200_000n],
  );
});

const charge = (point: MemberId, account: SiteAccount, amount: number | bigint): Charge => ({
  point,
  account,
  amount: inMicroCoins(amount),
  standing: inMicroCoins(0),
});
const block = (changes: Partial<LedgerState>, ...charges: Charge[]) => ({
  state: stateWith(SITE, changes),
  intervals: [intervalWith(), intervalWith(), intervalWith({ charges })],
});

test("what a block leaves on the main meter goes to the house, in one charge of its last interval", () => {
  const others = [charge(A, HOUSE, 3), charge(MAIN_METERING_POINT, accountNumbered(1), 4)];
  const after = chargeRemainder(
    SITE,
    block(holding([MAIN_METERING_POINT, 1]), ...others, charge(MAIN_METERING_POINT, HOUSE, 5)),
    [],
  );
  assert.equal(
    after.intervals.map(({ charges }) => charges),
    [undefined, undefined, [...others, charge(MAIN_METERING_POINT, HOUSE, 6)]],
  );
  assert.equal([...after.state.money.accounts], [[HOUSE, 1n]]);
  assert.equal(chargeRemainder(SITE, block(holding([MAIN_METERING_POINT, -2])), []).intervals[2]?.charges, [
    charge(MAIN_METERING_POINT, HOUSE, -2),
  ]);
});

test("what closing registers settled for a point goes to its holder, and a household keeps its own", () => {
  const closing = (member: MemberId): SettledTransaction => ({
    signed: {
      transaction: {
        signer: GRID_ADMIN,
        sequence: 1,
        content: { kind: "closing", member, to: at(960), meters: [] },
      },
      signature: new Uint8Array(64),
    },
    refusal: null,
    closed: {
      catchUp: { kind: "spanning", from: at(950), meters: [] },
      correction: correctionWith({ member, amount: inMicroCoins(-3) }),
    },
  });
  const after = chargeRemainder(
    SITE,
    block(holding([A, -3], [D, -3], [MAIN_METERING_POINT, -3])),
    [A, D, MAIN_METERING_POINT].map(closing),
  );
  assert.equal(after.intervals[2]?.charges, [charge(A, HOUSE, -3), charge(MAIN_METERING_POINT, HOUSE, -3)]);
});

test("nothing is passed on without a rest or an interval, before version 5, or beyond 64 bits", () => {
  const rest = holding([MAIN_METERING_POINT, 1]);
  const unchanged = [
    block({}),
    { ...block(rest), intervals: [] },
    block({ ...rest, ...underVersion(4) }),
    block(holding([MAIN_METERING_POINT, 1], [HOUSE, MAX_COINS])),
    block(rest, charge(MAIN_METERING_POINT, HOUSE, MAX_COINS)),
  ];
  for (const before of unchanged) assert.is(chargeRemainder(SITE, before, []), before);
});

test.run();
