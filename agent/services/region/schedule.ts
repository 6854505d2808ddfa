/**
 * Decides when a gateway contacts the regional service.
 *
 * @source docs/reference/region/sender.md, "Who uploads, and when"
 */
import { backOff } from "../../base/backOff.ts";
import { candidates } from "../../core/consensus/candidates.ts";
import type { Hash } from "../../core/hash.ts";
import { contextOfNext, type LedgerContext, seatingOf } from "../../core/ledger/state/context.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { gatewaysOf } from "../../core/membership/roster.ts";
import { DAY_MS, MINUTE_MS } from "../../core/units.ts";

/** The offsets leave the last quarter of an interval to the substitutes. */
const OFFSET_SHARE = 3 / 4;
/** A substitute leaves the DSO between one and two of these periods to finish its upload. */
const HEAD_START = { share: 1 / 8, longestMs: MINUTE_MS } as const;
/**
 * How often the first, the second and each further gateway after the DSO check that another one uploads. The street
 * replaces a DSO that has failed, so they are needed only if the DSO runs but does not reach the service. With
 * intervals of 15 minutes, the first takes over before the service shows the street as stopped.
 */
const CHECK_EVERY_MS = { first: 30 * MINUTE_MS, second: 240 * MINUTE_MS, further: DAY_MS } as const;
/** The pause doubles with each failure in a row. */
const RETRY_MS = { first: MINUTE_MS, longest: 60 * MINUTE_MS } as const;
/** A longer `Retry-After` is shortened, so that one response cannot stop the uploads for days. */
const MAX_RETRY_AFTER_MS = 360 * MINUTE_MS;

/** What determines the delay between a block and the contact that follows it. */
export type Turn = {
  readonly chainId: Hash;
  readonly intervalMs: number;
  /** The result of {@link rankOf}. */
  readonly rank: number;
  readonly isSubstitute: boolean;
};

/**
 * Returns a gateway's place among the senders, or null if it is not a member. The DSO has place 0. It is followed
 * by the other candidates in their order, and then by the gateways that have no vote.
 */
export function rankOf(context: LedgerContext, state: LedgerState, self: MemberId): number | null {
  const gateways: readonly string[] = gatewaysOf(contextOfNext(context, state).roster).map(({ id }) => id);
  const order = new Set([state.office?.dso ?? "", ...candidates(seatingOf(context, state)), ...gateways]);
  const rank = [...order].filter((id) => gateways.includes(id)).indexOf(self);
  return rank < 0 ? null : rank;
}

/** Returns a street's delay after each block. Chain ids are hashes, so the streets of a region spread evenly. */
export function offsetMs(chainId: Hash, intervalMs: number): number {
  return Math.floor((Number.parseInt(chainId.slice(0, 8), 16) / 2 ** 32) * intervalMs * OFFSET_SHARE);
}

/**
 * Returns how long after a block a gateway contacts the service. A gateway on standby lets whole intervals pass, so
 * that it finds the DSO's turn for the newest block over, as a substitute does.
 *
 * @param chance a random number in [0, 1), which keeps two gateways from taking over at the same moment
 */
export function delayMs({ chainId, intervalMs, rank, isSubstitute }: Turn, chance: number): number {
  const offset = offsetMs(chainId, intervalMs);
  if (rank === 0) return offset;
  const headStartMs = Math.min(intervalMs * HEAD_START.share, HEAD_START.longestMs);
  const { first, second, further } = CHECK_EVERY_MS;
  const everyMs = isSubstitute ? intervalMs : ([first, second][rank - 1] ?? further);
  const skipped = Math.max(0, Math.floor(everyMs / intervalMs) - 1);
  return skipped * intervalMs + offset + Math.floor(headStartMs * (1 + chance));
}

/**
 * Returns the pause after a failure. It is between 1 and 60 minutes, unless the service has asked for more.
 *
 * @param failures the number of failures in a row, at least 1
 * @param chance a random number in [0, 1), which spreads the streets that return after an outage
 */
export function retryMs(failures: number, chance: number, retryAfterMs = 0): number {
  const shortest = backOff(failures - 1, RETRY_MS.first, RETRY_MS.longest / 2);
  return Math.max(shortest, Math.min(MAX_RETRY_AFTER_MS, retryAfterMs)) + Math.floor(shortest * chance);
}
