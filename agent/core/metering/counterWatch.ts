/**
 * Decides whether a meter's counter is plausible at an interval boundary. A counter that has fallen or jumped
 * is doubted until it returns to its previous value or keeps counting from its new one. A temporary dip
 * therefore adds no energy, and a reset starts a new baseline.
 *
 * @source docs/reference/meter-faults.md
 */
import type { IntervalIndex, Wh } from "../units.ts";
import { EXPORT, type Registers } from "./energy.ts";
import type { SampledMeter } from "./intervalContent.ts";

/** What the gateway knows about one meter. */
export type Counter = {
  /** The registers as last reported in a reading. */
  readonly registers: Registers;
  /** The last boundary at which the counter was accepted. */
  readonly at: IntervalIndex;
  /** Set until the counter first changes after its very first sample, which may itself have been a dip. */
  readonly untried?: true;
  /** True while a grid meter reports no export register. */
  readonly lacksExport?: boolean;
  /** For a generator that cannot be read: the export that has been reported without it since then. */
  readonly exportedWh?: Wh;
  /**
   * The doubtful registers that the meter last showed, and the number of boundaries at which it was doubted.
   */
  readonly doubt?: { readonly registers: Registers; readonly boundaries: number };
};

/** The limits against which a sample is checked. */
export type WatchTerms = {
  readonly boundary: IntervalIndex;
  readonly intervalMs: number;
  /** The most that a register can plausibly advance in one interval. */
  readonly believedWh: Wh;
};

/** The result of checking a sample. */
export type CounterCheck = {
  readonly verdict: "believed" | "doubted" | "new-base";
  readonly counter: Counter;
};

/** A counter that has not returned to its previous value within a day is not expected to return. */
const LONGEST_DOUBT_MS = 86_400_000;

/**
 * Checks a meter's sample at a boundary, and returns the verdict and the updated counter.
 *
 * @param known the previous counter, or null for the first sample
 */
export function checkCounter(known: Counter | null, sample: SampledMeter, terms: WatchTerms): CounterCheck {
  const { lacksExport = false } = sample;
  const registers = withoutRoundingFalls(sample, known);
  const counter = { registers, at: terms.boundary, ...(lacksExport ? { lacksExport } : {}) };
  if (known === null) return { verdict: "believed", counter: { ...counter, untried: true } };
  // An export register that newly appears shows everything that it has ever counted.
  if (known.lacksExport && (registers[EXPORT] ?? 0n) > 0n) return { verdict: "new-base", counter };
  const stepWh = terms.believedWh + BigInt(Math.ceil(sample.resolutionMilliWh / 1_000));
  const mostWh = stepWh * BigInt(Math.max(1, terms.boundary - known.at));
  const moves = registers.map((value, place) => value - (known.registers[place] ?? 0n));
  if (known.untried !== undefined) {
    if (moves.every((move) => move === 0n)) return checkCounter(null, sample, terms);
    if (moves.some((move) => move > mostWh)) return { verdict: "new-base", counter };
  }
  const astray = moves.flatMap((move, place) => (move < 0n || move > mostWh ? [place] : []));
  if (astray.length === 0) return { verdict: "believed", counter };
  const boundaries = (known.doubt?.boundaries ?? 0) + 1;
  // An export register that is no longer reported keeps counting, and is settled when it is reported again.
  const isNew =
    (boundaries * terms.intervalMs > LONGEST_DOUBT_MS && !lacksExport) ||
    astray.some((place) => countsFromNewBase(known, registers, place, stepWh));
  if (isNew) return { verdict: "new-base", counter };
  return {
    verdict: "doubted",
    counter: {
      registers: known.registers,
      at: known.at,
      doubt: { registers, boundaries },
      ...(known.exportedWh === undefined ? {} : { exportedWh: known.exportedWh }),
    },
  };
}

/**
 * Ignores a drop caused by rounding. A meter that switches to a coarser step loses its last digits, and such
 * a register keeps its reported value until the meter passes it.
 */
function withoutRoundingFalls(
  { registers, resolutionMilliWh }: SampledMeter,
  known: Counter | null,
): Registers {
  const stepWh = BigInt(Math.max(1, Math.floor(resolutionMilliWh / 1_000)));
  return registers.map((value, place) => {
    const was = known?.registers[place] ?? value;
    return was > value && was - value < stepWh && value % stepWh === 0n ? was : value;
  });
}

/**
 * Returns true if a doubted register is counting on from a new baseline. A register only slightly below its
 * old value does not qualify, because it may still jump back, and that jump would look like energy.
 */
function countsFromNewBase(
  { registers: old, doubt }: Counter,
  registers: Registers,
  place: number,
  stepWh: bigint,
): boolean {
  const was = old[place];
  const last = doubt?.registers[place];
  const now = registers[place];
  if (was === undefined || last === undefined || now === undefined) return false;
  const isFar = now > was || was - now > stepWh || now < was / 2n;
  return isFar && now > last && now - last <= stepWh;
}
