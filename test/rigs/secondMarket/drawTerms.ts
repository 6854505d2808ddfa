/** Draws the terms of an interval: its policy, the balances before it, and the active bids. */
import * as fc from "fast-check";
import { type AccountId, type Money, NAMED_ACCOUNTS } from "../../../agent/core/market/accounts.ts";
import { BID_SIDES, NO_PREFERENCE, type StandingBid } from "../../../agent/core/market/bid.ts";
import type { MemberId } from "../../../agent/core/membership/address.ts";
import { FUELS } from "../../../agent/core/membership/enrolment.ts";
import type { Policy } from "../../../agent/core/membership/policy.ts";
import {
  type IntervalIndex,
  intervalIndex,
  type MicroCoins,
  microCoins,
  type Wh,
  wh,
} from "../../../agent/core/units.ts";
import {
  amountUpTo,
  COIN_SCALES,
  drawnPolicy,
  drawnPrice,
  drawnPriceTerms,
  type PriceTerms,
} from "./drawPolicy.ts";

/** The inputs of an interval's settlement other than its readings. */
export type DrawnTerms = {
  /** At most one policy, which either applies to the interval or has expired. */
  readonly policies: readonly Policy[];
  /** The money before the block. */
  readonly money: Money;
  /** The bids in the state before the block. */
  readonly bids: readonly StandingBid[];
};

/** The largest signed 64-bit integer. */
const MOST_ISSUED = 2n ** 63n - 1n;
/** The areas of a street. */
export const AREAS = ["north", "south", "old-mill"] as const;

/** Returns an arbitrary for the terms of an interval. */
export function drawnTerms(
  interval: IntervalIndex,
  members: readonly MemberId[],
  edition: number,
): fc.Arbitrary<DrawnTerms> {
  return fc
    .record({ terms: drawnPriceTerms(edition), hasPolicy: fc.nat(7).map((drawn) => drawn > 0) })
    .chain(({ terms, hasPolicy }) =>
      fc.record({
        policies: hasPolicy
          ? policyAround(interval, members, terms).map((policy) => [policy])
          : fc.constant([]),
        money: drawnMoney(members),
        bids: fc
          .tuple(...members.map((member) => bidsOf(member, interval, terms)))
          .map((bids) => bids.flat()),
      }),
    );
}

function policyAround(
  interval: IntervalIndex,
  members: readonly MemberId[],
  terms: PriceTerms,
): fc.Arbitrary<Policy> {
  const age = fc.oneof(fc.nat(3), fc.nat(terms.edition < 3 ? 3 : 40));
  return fc.tuple(age, fc.integer({ min: 1, max: 10 })).chain(([before, length]) => {
    const from = intervalIndex(Math.max(0, interval - before));
    return drawnPolicy({ from, to: intervalIndex(from + length), version: 1 + before }, members, terms);
  });
}

/** Returns an arbitrary for the balances of the accounts. */
export function drawnMoney(members: readonly MemberId[]): fc.Arbitrary<Money> {
  const accounts: readonly AccountId[] = [...members, ...NAMED_ACCOUNTS];
  const signed = fc
    .tuple(amountUpTo(...COIN_SCALES), fc.boolean())
    .map(([amount, isDebt]) => microCoins(isDebt ? -amount : amount));
  const all = fc.tuple(...accounts.map(() => fc.option(signed)));
  // The issued total does not affect an interval, and is only carried forward.
  return fc.tuple(amountUpTo(MOST_ISSUED), all).map(([issued, drawn]) => ({
    issued: microCoins(issued),
    accounts: new Map(
      accounts.flatMap((account, index): [AccountId, MicroCoins][] => {
        const amount = drawn[index] ?? microCoins(0n);
        return amount === 0n ? [] : [[account, amount]];
      }),
    ),
  }));
}

function bidsOf(
  member: MemberId,
  interval: IntervalIndex,
  terms: PriceTerms,
): fc.Arbitrary<readonly StandingBid[]> {
  return fc
    .tuple(...BID_SIDES.map((side) => fc.option(bidOf(member, side, interval, terms), { freq: 2 })))
    .map((bids) => bids.filter((bid) => bid !== null));
}

function bidOf(
  member: MemberId,
  side: StandingBid["bid"]["side"],
  interval: IntervalIndex,
  terms: PriceTerms,
): fc.Arbitrary<StandingBid> {
  return fc
    .record({
      limit: drawnPrice(terms),
      cap: amountUpTo(1n, 3n, 1_000n, 2n ** 57n).map((amount): Wh => wh(amount + 1n)),
      begins: fc.constantFrom(0, 0, 0, 1, 5),
      ends: fc.constantFrom(null, null, 0, 1, 9),
      area: fc.option(fc.constantFrom(...AREAS), { freq: 2 }),
      fuel: fc.option(fc.constantFrom(...FUELS), { freq: 2 }),
    })
    .map(({ limit, cap, begins, ends, area, fuel }) => {
      const from = intervalIndex(Math.max(0, interval - 1 + (begins % 5)));
      const to = ends === null ? null : intervalIndex(interval + ends);
      const wish = side === "buy" ? { area, fuel } : NO_PREFERENCE;
      return { member, bid: { side, limit, cap, from, to, wish } };
    });
}
