/**
 * The first market, which is the production code. It settles a drawn interval, and returns the block's entry and the
 * money after it.
 */
import { encode } from "../../../agent/core/codec.ts";
import { newCouncil } from "../../../agent/core/council/council.ts";
import { cborGridState, gridOf } from "../../../agent/core/grid/gridState.ts";
import type { SettledInterval } from "../../../agent/core/ledger/settlement/settledInterval.ts";
import { settleInterval } from "../../../agent/core/ledger/settlement/settleInterval.ts";
import { NEW_MEMBER } from "../../../agent/core/ledger/state/memberState.ts";
import { emptyState, type LedgerState } from "../../../agent/core/ledger/state/state.ts";
import { cborMoney } from "../../../agent/core/market/accounts.ts";
import type { StandingOrder } from "../../../agent/core/market/curtail.ts";
import type { SignedReading } from "../../../agent/core/metering/reading.ts";
import { height, type IntervalIndex } from "../../../agent/core/units.ts";
import type { DrawnInterval, DrawnOrder } from "./drawInterval.ts";
import { byId, encodedEntry, memoriesOf, NO_SIGNATURE, paperContext } from "./paperStreet.ts";

/** The heights of an earlier block and of the block that settles the interval. */
export const EARLIER = height(7);
export const HEIGHT = height(8);

/** Returns the canonical encoding of the block's entry, and of the money and boundary registers after it. */
export function settleFirst(drawn: DrawnInterval): Uint8Array {
  const { settled: whole, state } = settledOf(drawn);
  // The disclosure is no result of the market. publicTotals.test.ts and privacy.property.test.ts check it.
  const { disclosure: _, ...settled } = whole;
  const edges = byId(drawn.members).map(({ id }) => state.members.get(id)?.coverage.edge);
  return encode([
    encodedEntry({ intervals: [settled] }),
    cborMoney(state.money),
    ...memoriesOf(drawn, edges),
    ...(drawn.grid === undefined ? [] : [cborGridState(gridOf(state))]),
  ]);
}

/** Returns the settled interval. */
export function settledByFirst(drawn: DrawnInterval): SettledInterval {
  return settledOf(drawn).settled;
}

/** Returns an interval's readings, sorted by member as in a block. */
export function readingsOf({ interval, members }: DrawnInterval): readonly SignedReading[] {
  return byId(members).flatMap(({ id, content }, index) =>
    content === null
      ? []
      : [
          {
            reading: { member: id, interval, sequence: index + 1, boot: 1, time: "synchronised", content },
            signature: NO_SIGNATURE,
          },
        ],
  );
}

/** Returns the settled interval and the state after it. */
export function settledOf(drawn: DrawnInterval): {
  readonly settled: SettledInterval;
  readonly state: LedgerState;
} {
  return settleInterval(paperContext(drawn), stateBefore(drawn), readingsOf(drawn), drawn.money);
}

function standingOrder(
  { member, kind, max, wanted, acknowledged, isOfSameBlock }: DrawnOrder,
  interval: IntervalIndex,
): StandingOrder {
  const order = { member, interval, wanted, acknowledged, givenAt: isOfSameBlock ? HEIGHT : EARLIER };
  return kind === "consumption" ? { ...order, kind, maxDeficit: max } : { ...order, kind, maxExcess: max };
}

function stateBefore(drawn: DrawnInterval): LedgerState {
  const { interval, members, orders, policies, money, bids, grid = null, critical, series } = drawn;
  return {
    ...emptyState([], interval),
    members: new Map(
      members.map(({ id, coverage = NEW_MEMBER.coverage }) => [id, { ...NEW_MEMBER, coverage }]),
    ),
    height: HEIGHT,
    orders: orders.map((order) => standingOrder(order, interval)),
    policies: policies.map((policy) => ({ policy, signature: NO_SIGNATURE })),
    ...(series && { series }),
    money,
    bids,
    grid,
    council: critical === undefined ? null : { ...newCouncil({ share: [1, 2], period: 8 }), critical },
  };
}
