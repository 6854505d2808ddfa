/**
 * The rules for member voting: the majority of households that a proposal needs, and how long a proposal
 * stays open.
 *
 * @source docs/reference/protocol/member-voting.md, "Required majority"
 */

import { type Cbor, count, tuple } from "../codec.ts";
import { DAY_MS } from "../units.ts";
import { accept, reject, type Verdict } from "../verdict.ts";

/** The required majority as a fraction of all households, from 1/2 to 1/1. */
export type Majority = readonly [numerator: number, denominator: number];

/** The voting rules that a genesis sets or that a street adopts later. */
export type Constitution = {
  readonly share: Majority;
  /** The number of intervals for which a proposal is open, within {@link periodRange}. */
  readonly period: number;
};

/** A majority is a small fraction or a whole percentage. */
export const MAX_DENOMINATOR = 100;
/**
 * The shortest voting period, in intervals. It leaves time to see a proposal, to vote, and for a block to
 * include the vote.
 */
const MIN_PERIOD = 4;
/**
 * The default and longest voting period. The longest is shorter than the 35 days allowed for corrections, so
 * that a household loses no energy if its key is stopped and the stop is later undone.
 */
const PERIOD_DAYS = { usual: 7, most: 30 } as const;

/** Returns the shortest, default and longest voting period, in intervals. */
export function periodRange(intervalMs: number): Readonly<Record<"least" | "usual" | "most", number>> {
  const intervalsOf = (days: number) => Math.floor((days * DAY_MS) / intervalMs);
  return { least: MIN_PERIOD, usual: intervalsOf(PERIOD_DAYS.usual), most: intervalsOf(PERIOD_DAYS.most) };
}

/** Returns true for a valid majority, from 1/2 to 1/1. */
export function isMajority([numerator, denominator]: Majority): boolean {
  return (
    denominator > 0 &&
    denominator <= MAX_DENOMINATOR &&
    numerator <= denominator &&
    2 * numerator >= denominator
  );
}

/** Checks that the majority and the voting period are within their ranges. */
export function validateConstitution(
  constitution: Constitution,
  intervalMs: number,
): Verdict<Constitution, "SHARE_RANGE"> {
  const { share: majority, period } = constitution;
  const { least, most } = periodRange(intervalMs);
  if (!isMajority(majority))
    return reject("SHARE_RANGE", `the majority ${majority.join("/")} is not between 1/2 and 1/1`);
  if (period < least || period > most)
    return reject("SHARE_RANGE", `the voting period is ${period} intervals, but must be ${least} to ${most}`);
  return accept(constitution);
}

/**
 * Returns the number of votes that a proposal needs: the required majority of the households that have a
 * vote, rounded up, and always more than half.
 */
export function votesNeeded([numerator, denominator]: Majority, households: number): number {
  return Math.max(Math.ceil((households * numerator) / denominator), Math.floor(households / 2) + 1);
}

/** Converts the voting rules to their CBOR value. */
export function cborConstitution({ share: majority, period }: Constitution): Cbor {
  return [...majority, period];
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
