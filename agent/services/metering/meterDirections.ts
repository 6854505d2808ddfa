/**
 * Notices that a meter's `invert` has changed, and finds the time that it was read with the earlier setting. Its power
 * and its counters agree in either direction, so often only the correction shows that they were exchanged.
 *
 * @source docs/reference/meter-faults.md, "A corrected direction"
 */
import { isAgentError } from "../../core/errors.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import type { CounterMismatch } from "../../core/metering/counterMismatch.ts";
import { areOfOneDevice, isSameSerial } from "../../core/metering/sameSerial.ts";
import { NO_FLOWS } from "../../core/metering/uncountedEnergy.ts";
import { DAY_MS } from "../../core/units.ts";
import {
  type ExchangedTime,
  MAX_LOSSES,
  type MeterDirection,
  type MeterRecord,
  type StoredRecords,
} from "./storedMeterRecords.ts";

/** The dependencies of {@link MeterDirections}. */
export type MeterDirectionsModules = {
  readonly context: Pick<LedgerContext, "genesis">;
  /** Returns the interval since which the ledger had the meter without a swap when a direction was recorded. */
  readonly enrolledSince?: (direction: MeterDirection) => Promise<number>;
};

type Stored = Required<Pick<StoredRecords, "directions" | "exchanged">>;

/** Keeps the direction of each meter, and the times of the directions that were corrected. */
export class MeterDirections {
  readonly #modules: MeterDirectionsModules;
  readonly #mismatches: () => readonly CounterMismatch[];
  #stored: Stored = { directions: [], exchanged: [] };

  /** @param mismatches returns all mismatches that the gateway reports */
  constructor(modules: MeterDirectionsModules, mismatches: () => readonly CounterMismatch[]) {
    this.#modules = modules;
    this.#mismatches = mismatches;
  }

  get stored(): Stored {
    return this.#stored;
  }

  restore({ directions = [], exchanged = [] }: Partial<Stored>): void {
    this.#stored = { directions, exchanged };
  }

  /** Returns the times of the corrected directions that are due to be reported. */
  mismatches(nowMs: number): readonly CounterMismatch[] {
    const due = this.#stored.exchanged.flatMap(({ dueAtMs = 0, ...one }) => (dueAtMs <= nowMs ? one : []));

    // Only a grid meter has both counters on the ledger. Any other has left the energy of that time uncounted.
    return due.map((one) => (one.role === "grid" ? one : { ...one, cause: { kind: "scale", factor: 0 } }));
  }

  /** Removes the time that ended at a meter's reset, if a swap shows that another device was read from then on. */
  forget(reset: Pick<CounterMismatch, "point" | "meter" | "untilMs">, newSerial: string): void {
    const exchanged = this.#stored.exchanged.filter(
      ({ point, meter, untilMs, serial }) =>
        point !== reset.point ||
        meter !== reset.meter ||
        untilMs !== reset.untilMs ||
        areOfOneDevice(serial, newSerial),
    );
    this.#stored = { ...this.#stored, exchanged };
  }

  /** Returns true if a meter is recorded with the other direction. A reported swap gives it another serial number. */
  isNew(now: Omit<MeterDirection, "since">): boolean {
    const before = this.#recorded(now);
    return (
      before?.role === now.role && before.invert !== now.invert && isSameSerial(before.serial, now.serial)
    );
  }

  /** Notes the direction of a meter's accepted registers. Returns true if there is something new to store. */
  async note(
    { point, meter, role, serial, observed }: MeterRecord,
    { invert, isBilled }: Readonly<Record<"invert" | "isBilled", boolean>>,
  ): Promise<boolean> {
    const now = { point, meter, role, serial, invert, since: observed.at };
    const before = this.#recorded(now);

    // A start in the future comes from a clock that was wrong.
    const isSame = before !== undefined && isSameDirection(before, now);
    const since = isSame ? Math.min(before.since, now.since) : now.since;
    if (isSame && before.since === since && before.serial === serial) return false;

    // The ledger is asked only now, because a restored gateway may not have fetched it by its first reading.
    const isCorrected = isBilled && !isSame && before?.role === role;
    const earlier = isCorrected ? { ...before, since: await this.#startOf(before) } : undefined;
    const time =
      earlier && exchangedTime(earlier, now, this.#mismatches(), this.#modules.context.genesis.intervalMs);

    const { directions, exchanged } = this.#stored;
    const isFirst = before === undefined || (isSame && before.isFirst === true);
    this.#stored = {
      directions: [...directions.filter((one) => one !== before), { ...now, since, isFirst }],
      exchanged: time ? [...exchanged, time].slice(-MAX_LOSSES) : exchanged,
    };
    return true;
  }

  #recorded({ point, meter }: Pick<MeterDirection, "point" | "meter">): MeterDirection | undefined {
    return this.#stored.directions.find((one) => one.point === point && one.meter === meter);
  }

  /** A first record, as after an update or a restore, does not show when its direction began. */
  async #startOf(direction: MeterDirection): Promise<number> {
    const { enrolledSince } = this.#modules;
    if (!direction.isFirst || enrolledSince === undefined) return direction.since;

    // An unreadable block must not stop the metering. The ledger's audit reports it.
    return enrolledSince(direction).catch((error: unknown) => {
      if (!isAgentError(error)) throw error;
      return direction.since;
    });
  }
}

/** Returns true if the same device is still read in the same direction. */
function isSameDirection(before: MeterDirection, now: MeterDirection): boolean {
  return (
    before.role === now.role && before.invert === now.invert && areOfOneDevice(before.serial, now.serial)
  );
}

/**
 * Returns the time of the earlier direction as a mismatch, or null if it was another device's.
 *
 * @param others the gateway's other mismatches
 */
export function exchangedTime(
  before: MeterDirection,
  now: MeterDirection,
  others: readonly CounterMismatch[],
  intervalMs: number,
): ExchangedTime | null {
  const { point, meter, role, serial } = before;
  if (!areOfOneDevice(serial, now.serial)) return null;

  // A report identifies a meter's period by its first interval, so one that began there too would replace this one.
  const own = others.filter((one) => one.point === point && one.meter === meter);
  const taken = new Set(own.map(({ sinceMs }) => Math.floor(sinceMs / intervalMs)));
  let from = before.since;
  while (taken.has(from)) from++;
  if (from >= now.since) return null;

  // The bill takes the energy from the ledger.
  const times = { sinceMs: from * intervalMs, untilMs: now.since * intervalMs };
  const energies = { counted: NO_FLOWS, implied: NO_FLOWS };

  // A reported period stays, so an installer first gets time to report that the meter was replaced.
  const dueAtMs = isSameSerial(serial, now.serial) ? times.untilMs + DAY_MS : 0;
  return { point, meter, role, serial, cause: { kind: "exchanged" }, ...times, ...energies, dueAtMs };
}
