/**
 * Draws intervals for both markets. They cover every mode, ties, zero energy, amounts beyond 2^53 Wh, silent members
 * and active orders.
 */
import * as fc from "fast-check";
import type { GridState } from "../../../agent/core/grid/gridState.ts";
import { hashOf } from "../../../agent/core/hash.ts";
import type { OrderKind } from "../../../agent/core/market/curtail.ts";
import type { SeriesFacts } from "../../../agent/core/market/priceSeries.ts";
import { type MemberId, memberIdFromBytes } from "../../../agent/core/membership/address.ts";
import { SINCE } from "../../../agent/core/membership/contracts.ts";
import type { EnrolledMeter, Fuel, MeterRole } from "../../../agent/core/membership/enrolment.ts";
import type { GridMode } from "../../../agent/core/membership/genesis.ts";
import type { Coverage } from "../../../agent/core/metering/coverage.ts";
import { canCarry, energyOf } from "../../../agent/core/metering/energy.ts";
import {
  type MeterRegisters,
  MISSING_REASONS,
  type MissingReason,
  type Reading,
} from "../../../agent/core/metering/reading.ts";
import { type IntervalIndex, intervalIndex, type Wh, wh } from "../../../agent/core/units.ts";
import { type DrawnMemory, type DrawnMeter, drawnMemory, drawnMeters, remembered } from "./drawMeters.ts";
import { AREAS, type DrawnTerms, drawnTerms } from "./drawTerms.ts";
import type { PaperMember, PaperStreet } from "./paperStreet.ts";

/** A member with its connection rating and its reading, if it has one. */
export type DrawnMember = PaperMember & {
  readonly content: Reading["content"] | null;
  /** The member's coverage before the interval. If it is absent, no interval is closed. */
  readonly coverage?: Coverage;
};

/**
 * An order that applies to the interval. It limits consumption in an islanded street, and generation in a grid-tied
 * one.
 */
export type DrawnOrder = {
  readonly member: MemberId;
  readonly kind: OrderKind;
  /** The largest deficit or excess that it allows. */
  readonly max: Wh;
  readonly wanted: Wh;
  readonly acknowledged: boolean;
  /** True if the block that issued the order also settles its interval. */
  readonly isOfSameBlock: boolean;
};

/** All inputs of one interval's settlement. Members and orders may be in any order. */
export type DrawnInterval = DrawnTerms &
  SeriesFacts &
  Omit<PaperStreet, "members"> & {
    readonly interval: IntervalIndex;
    readonly members: readonly DrawnMember[];
    /** The orders that apply to the interval. */
    readonly orders: readonly DrawnOrder[];
    /** The grid state before the interval. It is absent if the street uses no grid services. */
    readonly grid?: GridState;
    readonly critical?: readonly MemberId[];
  };

type DrawnStreet = Omit<DrawnInterval, keyof DrawnTerms>;

/** The random values of a street. */
type StreetDraw = {
  readonly draws: readonly MemberDraw[];
  readonly scale: bigint;
  readonly isAlike: boolean;
  readonly isNarrow: boolean;
  readonly mode: GridMode;
  readonly interval: IntervalIndex;
  readonly seed: Uint8Array;
};

/** The random values of a member. */
type MemberDraw = {
  readonly address: Uint8Array;
  readonly meters: readonly DrawnMeter[];
  /** What its last boundary registers record, and the number of open intervals since then. */
  readonly memory: DrawnMemory;
  readonly openFor: number;
  readonly area: string;
  /** One member in eight is silent, and another reports why it has no energy. */
  readonly voice: number;
  readonly reason: MissingReason;
  readonly generated: bigint;
  readonly consumed: bigint;
  /**
   * The grid meter's difference from the other meters. A positive value is exported, and a negative one is imported and
   * carried in.
   */
  readonly skew: bigint;
  readonly first: bigint;
  readonly isOrdered: boolean;
  readonly max: bigint;
  readonly takenAway: bigint;
  readonly acknowledged: boolean;
  readonly isOfSameBlock: boolean;
};

const MOST_MEMBERS = 24;
/**
 * Energy scales: zero, single Wh with many ties, households, overloads, a feeder, beyond 2^53, and the most for which
 * the sum of 24 members fits in 62 bits.
 */
const SCALES = [0n, 1n, 2n, 5n, 40n, 3_000n, 40_000n, 1_000_000n, 2n ** 53n + 1n, 2n ** 57n] as const;
/** A connection that carries every scale, at 2.4 · 10^19 Wh per interval. */
const WIDE = { ratingW: 1_000_000_000, intervalMs: 86_400_000, timeLapse: 1_000_000_000 } as const;
/** A connection that carries 2,999.75 Wh, rounded up to 3,000. The energy of larger scales is excluded. */
const NARROW = { ratingW: 11_999, intervalMs: 900_000, timeLapse: 1 } as const;
const VOICES = { silent: 0, missing: 1, last: 7 } as const;
const FRAMES = hashOf(new TextEncoder().encode("frames"));
const HUGE = 2n ** 57n;

/** Returns an arbitrary for one interval under a protocol version. */
export function drawnInterval(edition: number): fc.Arbitrary<DrawnInterval> {
  return fc
    .record({
      draws: fc.uniqueArray(memberDraw(edition), {
        minLength: 1,
        maxLength: MOST_MEMBERS,
        size: "max",
        selector: ({ address }) => String(address),
      }),
      scale: fc.constantFrom(...SCALES),
      isAlike: fc.boolean(),
      isNarrow: fc.integer({ min: 0, max: 2 }).map((drawn) => drawn === 0),
      mode: fc.constantFrom("islanded" as const, "grid-tied" as const),
      interval: fc.nat().map(intervalIndex),
      seed: fc.uint8Array({ minLength: 16, maxLength: 32 }),
    })
    .chain((drawn) => {
      const street = streetOf(drawn, edition);
      const terms = drawnTerms(
        street.interval,
        street.members.map(({ id }) => id),
        edition,
      );
      return terms.map((given) => ({ ...street, ...given }));
    });
}

function streetOf(
  { draws, scale, isAlike, isNarrow, mode, interval, seed }: StreetDraw,
  edition: number,
): DrawnStreet {
  const { ratingW, intervalMs, timeLapse } = isNarrow ? NARROW : WIDE;
  const one = draws[0];
  const alike = (draw: MemberDraw) =>
    isAlike && one !== undefined ? { ...draw, generated: one.generated, consumed: one.consumed } : draw;
  const members = draws.map((draw, index) => (index % 3 === 0 ? draw : alike(draw)));
  return {
    interval,
    mode,
    seed,
    intervalMs,
    timeLapse,
    members: members.map((draw) => ({
      ...memberOf(draw, scale, ratingW, edition),
      coverage: coverageOf(draw, interval),
    })),
    orders: members.filter(({ isOrdered }) => isOrdered).map((draw) => orderOf(draw, scale, mode)),
  };
}

function memberDraw(edition: number): fc.Arbitrary<MemberDraw> {
  const amount = fc.bigInt({ min: 0n, max: HUGE });
  return fc.record({
    address: fc.uint8Array({ minLength: 20, maxLength: 20 }),
    area: fc.constantFrom(...AREAS),
    meters: drawnMeters(edition),
    memory: drawnMemory(edition),
    openFor: fc.constantFrom(0, 0, 1, 5),
    voice: fc.nat(VOICES.last),
    reason: fc.constantFrom(...MISSING_REASONS),
    generated: amount,
    consumed: amount,
    skew: fc.bigInt({ min: -2n, max: 2n }),
    first: fc.bigInt({ min: 0n, max: 1_000_000n }),
    isOrdered: fc.integer({ min: 0, max: 3 }).map((drawn) => drawn === 0),
    max: amount,
    takenAway: amount,
    acknowledged: fc.boolean(),
    isOfSameBlock: fc.nat(5).map((drawn) => drawn === 0),
  });
}

/** Returns enrolled meters with these roles, whose generators use `fuel`. */
export function metersOf(roles: readonly MeterRole[], fuel: Fuel): readonly EnrolledMeter[] {
  return roles.map((role) => ({ role, serial: role, fuel: role === "generation" ? fuel : null }));
}

function memberOf(draw: MemberDraw, scale: bigint, ratingW: number, edition: number): DrawnMember {
  const { area, meters, voice, reason } = draw;
  const enrolled = { id: memberIdFromBytes(draw.address), area, meters, ratingW };
  if (voice === VOICES.silent) return { ...enrolled, content: null };
  if (voice === VOICES.missing) return { ...enrolled, content: { kind: "missing", reason } };
  return { ...enrolled, content: measuredOf(draw, scale, edition) };
}

/** Settlement does not compare registers, because validation has already done that. */
function coverageOf({ memory, openFor }: MemberDraw, interval: IntervalIndex): Coverage {
  const from = intervalIndex(Math.max(0, interval - openFor));
  const edge = { registers: [], carry: wh(0n), ...remembered(memory, from) };
  if (from === interval) return { edge, gaps: [], swaps: [] };
  const gap = { from, to: intervalIndex(interval - 1), before: edge, after: null, swaps: [] };
  return { edge: null, gaps: [gap], swaps: [] };
}

function measuredOf(draw: MemberDraw, scale: bigint, edition: number): Reading["content"] {
  const roles = draw.meters.map(({ role }) => role);
  const generated = draw.generated % (scale + 1n);
  const consumed = draw.consumed % (scale + 1n);
  const exported = generated + (draw.skew > 0n ? draw.skew : 0n);
  const imported = consumed + (draw.skew < 0n ? -draw.skew : 0n);
  const advance = { generation: [generated], consumption: [consumed], grid: [imported, exported] };
  const meters = draw.meters.map(({ role, resolutionMilliWh }, meter): MeterRegisters => {
    const alike = BigInt(roles.filter((other) => other === role).length);
    const start = advance[role].map((_, place) => wh(draw.first + BigInt(place)));
    const end = advance[role].map((gone, place) => wh((start[place] ?? 0n) + gone / alike));
    return { meter, start, end, resolutionMilliWh };
  });
  const spans = meters.map(({ start, end }, index) => ({ role: roles[index] ?? "grid", start, end }));
  const carryIn = wh(canCarry(spans) && draw.skew < 0n ? draw.skew : 0n);
  const energy = energyOf(spans, carryIn, edition >= SINCE.meterArrangements);
  return {
    kind: "measured",
    startOffsetMs: 0,
    endOffsetMs: -1,
    meters,
    carryIn,
    generated: energy.generated,
    consumed: energy.consumed,
    position: wh(energy.generated - energy.consumed),
    framesHash: FRAMES,
  };
}

/** Sometimes draws a limit near the measured energy, so that orders are obeyed, barely obeyed and violated. */
function orderOf(draw: MemberDraw, scale: bigint, mode: GridMode): DrawnOrder {
  const bounded = (amount: bigint): Wh => wh(amount % (scale + 1n));
  const measured = mode === "islanded" ? draw.consumed - draw.generated : draw.generated - draw.consumed;
  const near = measured > 3n && draw.acknowledged ? measured - (draw.max % 4n) : draw.max;
  const max = bounded(near);
  return {
    member: memberIdFromBytes(draw.address),
    kind: mode === "islanded" ? "consumption" : "generation",
    max,
    wanted: wh(max + bounded(draw.takenAway) + 1n),
    acknowledged: draw.acknowledged,
    isOfSameBlock: draw.isOfSameBlock,
  };
}
