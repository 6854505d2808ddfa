/**
 * Tracks each member's settled intervals independently of the production code. It records which reading settled each
 * interval, checks that registers and carries are continuous, and sums the energy.
 */
import type { MeterRole } from "../../../agent/core/membership/enrolment.ts";
import type { Measured, MeterRegisters, Reading } from "../../../agent/core/metering/reading.ts";
import { expectedAdvance, expectedUnmetered } from "./expectedReading.ts";
import { highest, lowest } from "./integers.ts";

/** A reading's energy, computed from its registers. */
export type Energy = { readonly generated: bigint; readonly consumed: bigint };

/** The registers of all meters in order. A generator whose register need not be continuous has null. */
type Registers = readonly (bigint | null)[];

/** What a reading's boundary registers record from protocol version 3 on. */
export type Memory = { readonly bothWays: bigint; readonly since: number | null };

/** A reading's position among its member's settled readings. */
export type Entered = {
  readonly energy: Energy;
  /** The start of the gap that contains or precedes the reading, or else the reading's own first interval. */
  readonly openFrom: number;
  /** These come from the last earlier reading, and from the reading that begins where this one ends. */
  readonly before: Memory;
  readonly after: Memory;
  readonly remember: (memory: Memory) => void;
};

/** A settled range of a member's intervals. */
type Settled = {
  readonly from: number;
  readonly to: number;
  /** The registers at both ends, or null after a reset. */
  readonly start: Registers | null;
  readonly end: Registers | null;
  /** Null for a catch-up reading, which takes whatever carry the adjacent readings leave. */
  readonly carryIn: bigint | null;
  readonly carryOut: bigint | null;
  memory?: Memory;
};

/** Tracks the settled intervals of one member. */
export class CoverageBook {
  readonly #roles: readonly MeterRole[];
  readonly #settled: Settled[] = [];
  readonly #firstInterval: number;
  #generated = 0n;
  #consumed = 0n;

  /** `roles` are in the order of the member's enrolment, and `firstInterval` is its first interval as a member. */
  constructor(roles: readonly MeterRole[], firstInterval: number) {
    this.#firstInterval = firstInterval;
    this.#roles = roles;
  }

  /** All settled energy, whether timely, late or excluded. */
  get total(): Energy {
    return { generated: this.#generated, consumed: this.#consumed };
  }

  /** Returns true if a reading has settled the interval. */
  isSettled(interval: number): boolean {
    return this.#settled.some(({ from, to }) => from <= interval && interval <= to);
  }

  /**
   * Returns true if a measured reading of a closed, unsettled interval must still be settled. It need not be if it
   * precedes all settled readings and its registers do not connect to the first. Such a reading comes from a wrong
   * clock. No block can accept it, because no gap begins before the first settled interval.
   */
  isOwed({ content, interval }: Reading): boolean {
    const first = this.#settled[0];
    if (first === undefined || content.kind !== "measured" || interval !== first.from - 1) return true;
    return touches(this.#registersOf(content.meters, "end"), first.start);
  }

  /**
   * Returns the gaps between settled intervals across which no register fell.
   * @param nextInterval the oldest open interval
   */
  openGaps(nextInterval: number): readonly { readonly from: number; readonly to: number }[] {
    return this.#settled.flatMap((left, index) => {
      const right = this.#settled[index + 1];
      if (right === undefined || right.from === left.to + 1 || right.from > nextInterval) return [];
      const isKnown = left.end !== null && right.start !== null && hasNotFallen(left.end, right.start);
      return isKnown ? [{ from: left.to + 1, to: right.from - 1 }] : [];
    });
  }

  /**
   * Records a reading that a block settles.
   * @returns its position or an error message, or null if it has neither energy nor a reset
   */
  enter(reading: Reading): Entered | string | null {
    const { content, interval } = reading;
    if (content.kind === "missing" && content.reason !== "register-reset") return null;
    const from = content.kind === "spanning" ? content.from : interval;
    if (from > interval) return "that ends before it begins";
    const next = this.#settled.findIndex((piece) => piece.from > from);
    const place = next < 0 ? this.#settled.length : next;
    const before = this.#settled[place - 1];
    const after = this.#settled[place];
    if ((before !== undefined && before.to >= from) || (after !== undefined && after.from <= interval))
      return "whose intervals are settled already";
    const left = before?.to === from - 1 ? before : undefined;
    const right = after?.from === interval + 1 ? after : undefined;
    const made = this.#pieceOf(reading, left, right);
    if (typeof made === "string") return made;
    const { piece, energy } = made;
    if (!touches(left?.end, piece.start) || !touches(piece.end, right?.start))
      return "with registers that do not continue";
    if (!continues(left?.carryOut, piece.carryIn) || !continues(piece.carryOut, right?.carryIn))
      return "with a carry that does not continue";
    this.#settled.splice(place, 0, piece);
    this.#generated += energy.generated;
    this.#consumed += energy.consumed;
    return {
      energy,
      openFrom: before === undefined ? this.#firstInterval : before.to + 1,
      before: before?.memory ?? NO_MEMORY,
      after: right?.memory ?? NO_MEMORY,
      remember: (memory) => {
        piece.memory = memory;
      },
    };
  }

  /**
   * Looks for energy that the reading which ends in `interval` shares with another reading, and returns the last
   * interval of that other reading. It assumes that no counter ever falls.
   */
  countedAlsoIn(interval: number): number | undefined {
    const own = this.#settled.findLast(({ to }) => to === interval)!;
    return this.#settled.find((other) => other !== own && shareEnergy(own, other))?.to;
  }

  #pieceOf(
    { content, interval }: Reading,
    left: Settled | undefined,
    right: Settled | undefined,
  ): { readonly piece: Settled; readonly energy: Energy } | string {
    const ends = { from: content.kind === "spanning" ? content.from : interval, to: interval };
    if (content.kind === "missing")
      return {
        piece: { ...ends, start: null, end: null, carryIn: null, carryOut: null },
        energy: NO_ENERGY,
      };
    const start = this.#registersOf(content.meters, "start");
    const end = this.#registersOf(content.meters, "end");
    if (content.kind === "spanning") {
      if (left === undefined || left.end === null) return "that spans from nowhere";
      const carry = (left.carryOut ?? 0n) - (right?.carryIn ?? 0n);
      const energy = { generated: this.#generatedIn(content), consumed: this.#rawConsumed(content) + carry };
      const carries = { carryIn: left.carryOut, carryOut: right?.carryIn ?? 0n };
      return { piece: { ...ends, start, end, ...carries }, energy };
    }
    const unmetered = expectedUnmetered(content, this.#roles);
    const consumed = this.#rawConsumed(content) + unmetered + content.carryIn;
    const isBelow = this.#hasSkew() && consumed < 0n;
    const carryOut = isBelow ? consumed : this.#hasSkew() ? 0n : content.carryIn;
    const energy = { generated: this.#generatedIn(content) + unmetered, consumed: isBelow ? 0n : consumed };
    return { piece: { ...ends, start, end, carryIn: content.carryIn, carryOut }, energy };
  }

  #registersOf(meters: readonly MeterRegisters[], side: "start" | "end"): Registers {
    return meters.flatMap((one): Registers => {
      const isUnread = this.#roles[one.meter] === "generation" && one.resolutionMilliWh === 0;
      const isLoose = isUnread && (this.#roles.includes("grid") || one.start[0] === one.end[0]);
      return isLoose ? [null] : one[side];
    });
  }

  #generatedIn(content: Pick<Measured, "meters">): bigint {
    return this.#roles.includes("generation") || !this.#roles.includes("grid")
      ? this.#delta(content, "generation", 0)
      : this.#delta(content, "grid", 1);
  }

  #rawConsumed(content: Pick<Measured, "meters">): bigint {
    if (!this.#roles.includes("grid")) return this.#delta(content, "consumption", 0);
    const imported = this.#delta(content, "grid", 0);
    if (!this.#hasSkew()) return imported;
    return this.#delta(content, "generation", 0) - this.#delta(content, "grid", 1) + imported;
  }

  #hasSkew(): boolean {
    return this.#roles.includes("grid") && this.#roles.includes("generation");
  }

  #delta({ meters }: Pick<Measured, "meters">, role: MeterRole, place: number): bigint {
    return expectedAdvance(meters, this.#roles, role, place);
  }
}

const NO_ENERGY: Energy = { generated: 0n, consumed: 0n };
const NO_MEMORY: Memory = { bothWays: 0n, since: null };

function hasNotFallen(before: Registers, after: Registers): boolean {
  return before.every((value, place) => value === null || value <= (after[place] ?? value));
}

function shareEnergy(one: Settled, { start, end }: Settled): boolean {
  if (one.start === null || start === null) return false;
  return one.start.some(
    (first, place) =>
      first !== null &&
      start[place] !== null &&
      highest(first, start[place]!) < lowest(one.end![place]!, end![place]!),
  );
}

function touches(left: Registers | null | undefined, right: Registers | null | undefined): boolean {
  return (
    left == null ||
    right == null ||
    left.every((value, place) => value === null || value === (right[place] ?? value))
  );
}

function continues(left: bigint | null | undefined, right: bigint | null | undefined): boolean {
  return left == null || right == null || left === right;
}
