/**
 * What the main meter of a site counted beyond its sub-meters in one interval, who bears it, and how that stands in a block.
 *
 * @source docs/site-rules.md, "The gap"
 */

import { type Cbor, encode, energy, list, oneOf, signedEnergy, tuple } from "../../codec.ts";
import { greatest } from "../../integers.ts";
import type { MemberEnergy } from "../../market/position.ts";
import { type MemberId, memberDecoder, memberIdBytes } from "../../membership/address.ts";
import { MAX_MEMBERS } from "../../membership/genesis.ts";
import { MAIN_POINT } from "../../membership/points.ts";
import { GAP_RULES, type GapRule } from "../../membership/policy.ts";
import { type IntervalIndex, type Wh, wh } from "../../units.ts";

/** A member's part of the gap, Wh of either sign. */
export type GapShare = { readonly member: MemberId; readonly wh: Wh };

/** Of an interval in which the main meter was read; `gap` = Σ `shares` + `house`. */
export type MainGap = {
  readonly imported: Wh;
  readonly exported: Wh;
  /** What is divided, Wh of either sign. */
  readonly gap: Wh;
  /** What is left to the next interval, Wh ≤ 0. */
  readonly carry: Wh;
  /** That was applied; `silence` when a sub-meter's energy is not known. */
  readonly rule: GapRule | "silence";
  /** What it is divided by: Wh consumed, or under `equal` the flats. */
  readonly base: Wh;
  readonly house: Wh;
  /** By member id, none of 0. */
  readonly shares: readonly GapShare[];
};

/** @param main of an interval, if it has one @param member any @returns its share, Wh */
export function gapShareOf(main: MainGap | undefined, member: MemberId): Wh {
  if (member === MAIN_POINT) return main?.house ?? wh(0n);
  return main?.shares.find((share) => share.member === member)?.wh ?? wh(0n);
}

/** @param main of an interval, if it has one @param stated by a member's reading @returns what it brings to the market */
export function withGapShare(main: MainGap | undefined, stated: MemberEnergy): MemberEnergy {
  if (main === undefined) return stated;
  const { member, generated, consumed } = stated;
  const share = gapShareOf(main, member);
  if (member !== MAIN_POINT) return { member, generated, consumed: wh(consumed + share) };
  return { member, generated: wh(greatest(-share, 0n)), consumed: wh(greatest(share, 0n)) };
}

/** @param main without any neighbour's figures @param consumed by a flat's own reading @param share that it was given @returns true for its quota, rounded either way */
export function isShareOf(
  { gap, house, rule, base }: Omit<MainGap, "shares">,
  consumed: bigint,
  share: bigint,
): boolean {
  if (base === 0n) return share === 0n;
  const off = share * base - (gap - house) * (rule === "equal" ? 1n : consumed);
  return -base < off && off < base;
}

/** @param at an interval @param main of it, if it has one @returns one leaf for the sums, and one a share */
export function mainLeaves(at: IntervalIndex, main: MainGap | undefined): readonly Uint8Array[] {
  if (main === undefined) return [];
  return [
    encode(["main", at, cborSums(main)]),
    ...main.shares.map((share) => encode(["gap-share", at, cborShare(share)])),
  ];
}

/** @param main of an interval @returns its place in a block */
export function cborMainGap(main: MainGap): Cbor {
  return [cborSums(main), main.shares.map(cborShare)];
}

/** Decoder of {@link cborMainGap}. */
export function mainGapDecoder(value: unknown): MainGap {
  const [[imported, exported, gap, carry, rule, base, house], listed] = tuple(
    tuple(energy, energy, signedEnergy, signedEnergy, oneOf([...GAP_RULES, "silence"]), energy, signedEnergy),
    list(tuple(memberDecoder, signedEnergy), MAX_MEMBERS),
  )(value);
  const shares = listed.map(([member, share]) => ({ member, wh: share }));
  return { imported, exported, gap, carry, rule, base, house, shares };
}

function cborSums({ imported, exported, gap, carry, rule, base, house }: MainGap): Cbor {
  return [imported, exported, gap, carry, rule, base, house];
}

function cborShare(share: GapShare): Cbor {
  return [memberIdBytes(share.member), share.wh];
}
