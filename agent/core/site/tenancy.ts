/**
 * Tenancies record which account holds a metering point at what time. They decide who pays for energy that is
 * reported late.
 *
 * @source docs/guides/moves.md, "Record a move in a building"
 */

import { type Cbor, energy, interval, nullable, tuple } from "../codec.ts";
import { accountNumber, HOUSE, type SiteAccount, siteAccountDecoder } from "../market/siteAccount.ts";
import { type MemberId, memberDecoder, memberIdBytes } from "../membership/address.ts";
import { laterInterval } from "../metering/interval.ts";
import type { Stated } from "../metering/piece.ts";
import type { IntervalIndex, Wh } from "../units.ts";

/** An account pays for a metering point from interval `from` until the point's next tenancy begins. */
export type Tenancy = {
  readonly point: MemberId;
  readonly account: SiteAccount;
  readonly from: IntervalIndex;
  /**
   * The meter reading taken manually at the move, or null if none was taken. It is used only if the move
   * falls in a gap in the readings.
   */
  readonly register: Wh | null;
};

/** Late energy for the intervals `[from, to)`. */
export type LatePeriod = {
  readonly from: IntervalIndex;
  readonly to: IntervalIndex;
  /** The metering point's registers at the start of the period, in Wh. `end` has them at its end. */
  readonly start: readonly bigint[];
  readonly end: readonly bigint[];
  /** Consumption minus generation, in Wh. */
  readonly wh: bigint;
  /** The change to an account's balance, in micro-coins. */
  readonly amount: bigint;
};

/** The part of late energy that one account pays for. */
export type LatePeriodShare = LatePeriod & { readonly account: SiteAccount };

/**
 * Returns the account that pays for a metering point in interval `at`, which is the house if there is no
 * tenancy. `tenancies` must be sorted.
 */
export function holderAt(tenancies: readonly Tenancy[], point: MemberId, at: number): SiteAccount {
  return tenancies.findLast((one) => one.point === point && one.from <= at)?.account ?? HOUSE;
}

/**
 * Adds a tenancy, replacing any that has the same metering point and first interval. The result is sorted by
 * point, then time.
 */
export function withTenancy(
  tenancies: readonly Tenancy[],
  { point, account, from, register }: Tenancy,
): readonly Tenancy[] {
  return [
    ...tenancies.filter((one) => one.point !== point || one.from !== from),
    { point, account, from, register },
  ].sort((one, other) =>
    one.point === other.point ? one.from - other.from : one.point < other.point ? -1 : 1,
  );
}

/** Combines a late reading and its correction into a {@link LatePeriod}. */
export function latePeriodOf(
  { interval: last, content }: Stated,
  { consumed, generated, amount }: Readonly<Record<"consumed" | "generated" | "amount", bigint>>,
): LatePeriod {
  const meters = content.kind === "missing" ? [] : content.meters;
  return {
    from: content.kind === "spanning" ? content.from : last,
    to: laterInterval(last, 1),
    start: meters.flatMap(({ start }) => start),
    end: meters.flatMap(({ end }) => end),
    wh: consumed - generated,
    amount,
  };
}

/**
 * Divides a metering point's late energy between its tenants, using the meter readings taken at the moves. If
 * more than one account held the point between two known readings, the house pays for that energy, so that no
 * tenant is charged an estimate.
 *
 * @param tenancies sorted by metering point, then time
 * @returns the shares in time order; their energy and amounts add up to those of `period`
 */
export function latePeriodShares(
  tenancies: readonly Tenancy[],
  point: MemberId,
  period: LatePeriod,
): readonly LatePeriodShare[] {
  const moves = tenancies.filter(
    (one) => one.point === point && one.from > period.from && one.from < period.to,
  );
  const shares: LatePeriodShare[] = [];
  let rest: LatePeriodShare = { ...period, account: holderAt(tenancies, point, period.from) };
  for (const { account, from, register } of moves) {
    const [start = 0n] = rest.start;
    const [end = 0n] = rest.end;
    if (register === null || rest.start.length !== 1 || register < start || register > end) {
      if (account !== rest.account) rest = { ...rest, account: HOUSE };
      continue;
    }
    const part = (whole: bigint) => (end === start ? 0n : (whole * (register - start)) / (end - start));
    const share = { ...rest, to: from, end: [register], wh: part(rest.wh), amount: part(rest.amount) };
    shares.push(share);
    rest = {
      ...rest,
      account,
      from,
      start: [register],
      wh: rest.wh - share.wh,
      amount: rest.amount - share.amount,
    };
  }
  return [...shares, rest];
}

/** Encodes a tenancy for a transaction or the ledger state. */
export function cborTenancy({ point, account, from, register }: Tenancy): Cbor {
  return [memberIdBytes(point), accountNumber(account), from, register];
}

/** Decoder of {@link cborTenancy}. */
export function tenancyDecoder(value: unknown): Tenancy {
  const [point, account, from, register] = tuple(
    memberDecoder,
    siteAccountDecoder,
    interval,
    nullable(energy),
  )(value);
  return { point, account, from, register };
}
