/**
 * How the households of a street decide: which share of them carries a proposal, and how long one is open.
 *
 * @source docs/votes.md, "The share"
 */

import { type Cbor, count, tuple } from "../codec.ts";
import { accept, reject, type Verdict } from "../verdict.ts";

/** A part of all households, from a half to the whole. */
export type Share = readonly [numerator: number, denominator: number];

/** What a genesis names, or a street takes later. */
export type Constitution = {
  readonly share: Share;
  /** Intervals for which a proposal is open, within {@link periodRange}. */
  readonly period: number;
};

/** A share is a small fraction, or whole percent. */
export const MAX_DENOMINATOR = 100;
/** Time to see a proposal, to vote, and for a block to take the vote. */
const LEAST_PERIOD = 4;
/** At most less than the 35 days of corrections, so that a stop that is undone loses no energy. */
const PERIOD_DAYS = { usual: 7, most: 30 } as const;
const DAY_MS = 86_400_000;

/** @param intervalMs of the street @returns its shortest, usual and longest period, in intervals */
export function periodRange(intervalMs: number): Readonly<Record<"least" | "usual" | "most", number>> {
  const intervalsOf = (days: number) => Math.floor((days * DAY_MS) / intervalMs);
  return { least: LEAST_PERIOD, usual: intervalsOf(PERIOD_DAYS.usual), most: intervalsOf(PERIOD_DAYS.most) };
}

/** @param share any @returns true from a half to the whole */
export function isShare([numerator, denominator]: Share): boolean {
  return (
    denominator > 0 &&
    denominator <= MAX_DENOMINATOR &&
    numerator <= denominator &&
    2 * numerator >= denominator
  );
}

/** @param constitution as decoded @param intervalMs of the street @returns the same, or which figure is out of range */
export function judgeConstitution(
  constitution: Constitution,
  intervalMs: number,
): Verdict<Constitution, "SHARE_RANGE"> {
  const { share, period } = constitution;
  const { least, most } = periodRange(intervalMs);
  if (!isShare(share)) return reject("SHARE_RANGE", `${share.join("/")} is not from 1/2 to 1/1`);
  if (period < least || period > most)
    return reject("SHARE_RANGE", `open for ${period} intervals, not ${least} to ${most}`);
  return accept(constitution);
}

/** @param share judged @param households that have a vote @returns how many carry a proposal: the share, and always more than half */
export function carryingVotes([numerator, denominator]: Share, households: number): number {
  return Math.max(Math.ceil((households * numerator) / denominator), Math.floor(households / 2) + 1);
}

/** @param constitution any @returns its place in a message */
export function cborConstitution({ share, period }: Constitution): Cbor {
  return [...share, period];
}

/** Decoder of {@link cborConstitution}. */
export function constitutionDecoder(value: unknown): Constitution {
  const [numerator, denominator, period] = tuple(
    count(MAX_DENOMINATOR),
    count(MAX_DENOMINATOR),
    count(),
  )(value);
  return { share: [numerator, denominator], period };
}
