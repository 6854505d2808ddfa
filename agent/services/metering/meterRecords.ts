/**
 * Keeps what the interval boundaries have shown about each meter across restarts, and lists the energy that the
 * meters did not count, or counted too much across a gap. It also keeps the gaps that the ledger has dropped, and which readings are withdrawn.
 *
 * @source docs/reference/meter-faults.md, "Faults"
 */
import { Turns } from "../../base/turns.ts";
import type { CounterMismatch } from "../../core/metering/counterMismatch.ts";
import { judgeAdvances, newHistory } from "../../core/metering/gapAdvance.ts";
import type { SampledPower } from "../../core/metering/intervalContent.ts";
import { intervalHours, type Observations } from "../../core/metering/observations.ts";
import { isSameSerial } from "../../core/metering/sameSerial.ts";
import {
  decidesPosition,
  type GeneratorBaseline,
  joinedLosses,
  lossAfterStandstill,
  lossSinceBaseline,
  type MeterFinding,
  type MissedEnergy,
  NO_FLOWS,
  standstillOf,
} from "../../core/metering/uncountedEnergy.ts";
import { HOUR_MS } from "../../core/units.ts";
import type { Clock } from "../../ports/clock.ts";
import type { CounterSeriesStore } from "../../ports/counterSeriesStore.ts";
import type { Logger } from "../../ports/logger.ts";
import { MeterDirections, type MeterDirectionsModules } from "./meterDirections.ts";
import type { MeteredMeter } from "./meterReader.ts";
import type { Withdrawal } from "./misdated.ts";
import {
  type DroppedGap,
  decodeRecords,
  encodeRecords,
  MAX_LOSSES,
  type MeterRecord,
} from "./storedMeterRecords.ts";

/** The dependencies of {@link MeterRecords}. */
export type MeterRecordsModules = MeterDirectionsModules & {
  readonly meters: readonly MeteredMeter[];
  readonly pointMeters?: readonly MeteredMeter[];
  /** Without a store, the records last only as long as this run. */
  readonly meterRecordStore?: CounterSeriesStore;
  readonly clock: Clock;
  readonly logger: Logger;
};

/** A meter that has repeated one response for a day. It may be idle, or its reader may serve old values. */
export type UnchangedMeter = MeterRecord & { readonly sinceMs: number; readonly dailyWh: number };

/** What the energy balances of the meters know. */
export type Balances = {
  readonly sampledPower: (position: Pick<CounterMismatch, "point" | "meter">) => SampledPower | undefined;
  readonly startBase: (position: Pick<CounterMismatch, "point" | "meter">) => void;
  readonly mismatches: () => readonly CounterMismatch[];
};

const UNCHANGED = { hours: 24, leastDailyWh: 1_000 } as const;
/** A power cut loses the observations of this time at most. */
const WRITE_EVERY_MS = 6 * HOUR_MS;
/** Losses are listed once they add up to this. */
const LEAST_LOSS_WH = 100;

/** Owns the records of all meters of a gateway, and their file. */
export class MeterRecords {
  readonly #modules: MeterRecordsModules;
  readonly #records = new Map<string, MeterRecord>();
  readonly #turns = new Turns();
  #losses: readonly CounterMismatch[] = [];
  #excesses: readonly CounterMismatch[] = [];
  readonly #directions: MeterDirections;
  /** The records as an earlier run has left them. */
  #stored: readonly MeterRecord[] = [];
  #dropped: readonly DroppedGap[] = [];
  #withdrawals: readonly Withdrawal[] = [];
  #balances: Balances | undefined;
  #writtenAtMs = Number.NEGATIVE_INFINITY;
  #hasUnwritten = false;

  constructor(modules: MeterRecordsModules) {
    this.#modules = modules;
    const mismatches = () => [...this.mismatches(), ...(this.#balances?.mismatches() ?? [])];
    this.#directions = new MeterDirections(modules, mismatches);
  }

  /** Reads the stored records, and drops those of meters that are no longer configured. */
  async start(): Promise<void> {
    const { meterRecordStore, meters, pointMeters = [], logger } = this.#modules;
    const bytes = (await meterRecordStore?.load()) ?? null;
    const stored = bytes && decodeRecords(bytes);
    if (bytes && !stored) logger.warn("meter.records-damaged", { bytes: bytes.length });
    this.#losses = stored?.losses ?? [];
    this.#excesses = stored?.excesses ?? [];
    this.#directions.restore(stored ?? {});
    this.#dropped = stored?.dropped ?? [];
    this.#withdrawals = stored?.withdrawals ?? [];
    const records = stored?.meters ?? [];
    this.#stored = records;
    for (const record of records) {
      const former = records.filter(({ point }) => point === record.point);
      const own = record.point === null ? meters : pointMeters.filter(({ point }) => point === record.point);
      if (own[record.meter]?.role === record.role)
        this.#records.set(keyOf(record.point, record.meter), record);
      else if (decidesPosition(record.role, former))
        this.#addLoss(record, standstillOf(record.observed, record.role), record.observed.at);
    }
  }

  /** Stores the records. */
  stop(): Promise<void> {
    return this.#write();
  }

  /** Lets the boundaries use the balances, which begin later than the metering. */
  consult(balances: Balances): void {
    this.#balances = balances;
  }

  /** Returns what the random samples have shown of one of a household's or a metering point's meters. */
  sampledPower(meters: readonly MeteredMeter[], meter: number): SampledPower | undefined {
    return this.#balances?.sampledPower({ point: meters[meter]?.point ?? null, meter });
  }

  /** Returns the observations of a household's or a metering point's meters. */
  observationsOf(meters: readonly MeteredMeter[]): readonly (Observations | undefined)[] {
    return meters.map(({ point = null }, place) => this.#records.get(keyOf(point, place))?.observed);
  }

  /** Returns the newest baselines of a household's or a metering point's generators. */
  baselinesOf(meters: readonly MeteredMeter[]): readonly (GeneratorBaseline | undefined)[] {
    return meters.map(({ point = null }, place) => this.#records.get(keyOf(point, place))?.baseline);
  }

  /** Returns true if a meter's `invert` has changed since its registers were last accepted, and no swap was reported. */
  hasNewDirection(meters: readonly MeteredMeter[], meter: number, serial: string): boolean {
    const metered = meters[meter];
    if (metered === undefined) return false;

    const { point = null, role, invert = false } = metered;
    return this.#directions.isNew({ point, meter, role, serial, invert });
  }

  /** Records what a boundary has shown about a household's or a metering point's meters. */
  async note(
    meters: readonly MeteredMeter[],
    findings: readonly MeterFinding[],
    serialOf: (place: number) => string,
  ): Promise<void> {
    const lossesBefore = this.#losses;
    const excessesBefore = this.#excesses;
    let isDue = this.#modules.clock.monotonicMs() - this.#writtenAtMs >= WRITE_EVERY_MS;
    for (const [meter, metered] of meters.entries()) {
      const { point = null, role } = metered;
      const finding = findings[meter];
      const { observed, reset = null, isSwapped = false, baseline: started } = finding ?? {};
      if (reset || isSwapped) this.#balances?.startBase({ point, meter });

      const before = this.#records.get(keyOf(point, meter));
      const baseline = started ?? (reset || isSwapped ? undefined : before?.baseline);
      const seen = observed && { point, meter, role, serial: serialOf(meter), observed, baseline };
      const record = seen && finding && this.#judged(before, seen, finding, decidesPosition(role, meters));
      if (record !== undefined) this.#records.set(keyOf(point, meter), record);
      else if (isSwapped) this.#records.delete(keyOf(point, meter));
      else continue;
      this.#hasUnwritten = true;

      // The earlier direction stays recorded as long as the gateway holds the registers that were read with it.
      const direction = { invert: metered.invert === true, isBilled: decidesPosition(role, meters) };
      if (record && finding?.isAccepted && (await this.#directions.note(record, direction)))
        isDue = this.#hasUnwritten = true;

      isDue ||= stateOf(before) !== stateOf(record) || isSwapped || finding?.isNewBase === true;
      // After a power cut, a record from before a step back of the clock would leave too little time for the energy.
      isDue ||= (observed?.at ?? Infinity) < (before?.observed.at ?? 0);
      if (!decidesPosition(role, meters)) continue;
      if (record && reset) this.#addLoss(record, reset, record.observed.at);
      else if (before)
        this.#addLoss(before, this.#lossOf(before, record, isSwapped), (record ?? before).observed.at);
      if (record && finding) this.#addLoss(record, lossSinceBaseline(baseline, finding), record.observed.at);
    }
    if (isDue || this.#losses !== lossesBefore || this.#excesses !== excessesBefore) await this.#write();
  }

  /** Removes the loss of a meter's reset at a boundary, because a reported swap settles its energy. */
  forgetLoss(
    meters: readonly MeteredMeter[],
    meter: number,
    boundary: number,
    newSerial: string,
  ): Promise<void> {
    const resetAtMs = boundary * this.#modules.context.genesis.intervalMs;
    const point = meters[meter]?.point ?? null;
    this.#losses = this.#losses.filter(
      (loss) => loss.point !== point || loss.meter !== meter || loss.untilMs !== resetAtMs,
    );
    this.#directions.forget({ point, meter, untilMs: resetAtMs }, newSerial);
    return this.#writeChange();
  }

  /** Replaces the estimated loss at a generator's newest baseline with the energy that a reported swap shows. */
  async correctLoss(
    meters: readonly MeteredMeter[],
    meter: number,
    exportWh: number,
    newSerial: string,
  ): Promise<void> {
    const record = this.#records.get(keyOf(meters[meter]?.point ?? null, meter));
    if (record?.baseline === undefined || !decidesPosition(record.role, meters)) return;

    const { since, until } = record.baseline;
    void this.forgetLoss(meters, meter, until, newSerial);
    this.#addLoss(record, { since, energy: { importWh: 0, exportWh } }, until);
    await this.#writeChange();
  }

  /** The newest gaps that the ledger has dropped, oldest first. */
  get dropped(): readonly DroppedGap[] {
    return this.#dropped;
  }

  /** Stores a gap that the ledger has dropped. */
  noteDropped(gap: DroppedGap): Promise<void> {
    this.#dropped = [...this.#dropped, gap].slice(-MAX_LOSSES);
    return this.#writeChange();
  }

  /** The withdrawals whose readings are still in the outbox. */
  get withdrawals(): readonly Withdrawal[] {
    return this.#withdrawals;
  }

  /** Replaces the withdrawals. They apply at once. */
  keepWithdrawals(withdrawals: readonly Withdrawal[]): Promise<void> {
    this.#withdrawals = withdrawals;
    return this.#writeChange();
  }

  /** Returns the losses, the excesses and the times of corrected directions, followed by the counters that stand still. */
  mismatches(nowMs: number = this.#modules.clock.nowMs()): readonly CounterMismatch[] {
    const standing = [...this.#records.values()].flatMap((record) => {
      const missed = standstillOf(record.observed, record.role);
      return missed === null ? [] : this.#mismatchOf(record, missed, null);
    });
    const losses = joinedLosses(this.#losses);
    return [
      ...losses.filter(({ implied }) => implied.importWh + implied.exportWh >= LEAST_LOSS_WH),
      ...this.#excesses,
      ...this.#directions.mismatches(nowMs),
      ...standing,
    ];
  }

  /** Returns the meters that used to count and now show no change, although no power proves a standstill. */
  unchanged(): readonly UnchangedMeter[] {
    const { genesis } = this.#modules.context;
    return [...this.#records.values()].flatMap((record) => {
      const { at, repeated } = record.observed;
      if (repeated === null || repeated.dailyWh < UNCHANGED.leastDailyWh || isStanding(record)) return [];
      if ((at - repeated.since) * intervalHours(genesis) < UNCHANGED.hours) return [];
      return { ...record, sinceMs: repeated.since * genesis.intervalMs, dailyWh: repeated.dailyWh };
    });
  }

  /** Adds the histories of its registers to a meter's new record, and lists an advance that cannot have flowed. */
  #judged(
    before: MeterRecord | undefined,
    record: MeterRecord,
    finding: MeterFinding,
    isBilled: boolean,
  ): MeterRecord {
    const { observed: after, baseline: _, ...meter } = record;
    const continues =
      before && !finding.isSwapped && !finding.isNewBase && isSameSerial(before.serial, record.serial);
    if (!continues || after.at < before.observed.at)
      return { ...record, histories: newHistory(after, before?.histories) };

    const { genesis } = this.#modules.context;
    const isRestart = this.#stored.includes(before);
    const step = { role: record.role, before: before.observed, after, isRestart };
    const known = before.histories ?? newHistory(before.observed);
    const { histories, excesses } = judgeAdvances(known, step, { ...genesis, ...finding.limits });

    for (const { since, ...energies } of isBilled ? excesses : []) {
      const times = { sinceMs: since * genesis.intervalMs, untilMs: after.at * genesis.intervalMs };
      const excess = { ...meter, cause: { kind: "overcounted" }, ...times, ...energies } as const;
      this.#excesses = joinedLosses([...this.#excesses, excess]).slice(-MAX_LOSSES);
    }
    return { ...record, histories };
  }

  /** A meter that is replaced while it stands still never catches up. */
  #lossOf(before: MeterRecord, after: MeterRecord | undefined, isSwapped: boolean): MissedEnergy | null {
    if (!after || isSwapped || (!isSameSerial(before.serial, after.serial) && !isStanding(after)))
      return standstillOf(before.observed, before.role);

    // The balance has the better estimate, but none if the samples were interrupted or the meter repeated them.
    const { genesis } = this.#modules.context;
    const missed = lossAfterStandstill(before.observed, after.observed, after.role, intervalHours(genesis));
    const isNamed = ({ point, meter, cause, untilMs }: CounterMismatch, since: number) =>
      point === after.point &&
      meter === after.meter &&
      cause.kind !== "overcounted" &&
      (untilMs ?? Infinity) > since * genesis.intervalMs;
    return missed && this.#balances?.mismatches().some((one) => isNamed(one, missed.since)) ? null : missed;
  }

  /** A meter's newest loss stays apart from its earlier ones, so that a reported swap can remove it. */
  #addLoss(record: MeterRecord, missed: MissedEnergy | null, until: number): void {
    if (missed === null) return;
    const others = this.#losses.filter(({ point }) => point !== record.point);
    const own = joinedLosses(this.#losses.filter(({ point }) => point === record.point));
    this.#losses = [...others, ...own, this.#mismatchOf(record, missed, until)]
      .sort((one, other) => (one.untilMs ?? 0) - (other.untilMs ?? 0))
      .slice(-MAX_LOSSES);
  }

  #mismatchOf(
    { point, meter, role, serial }: MeterRecord,
    missed: MissedEnergy,
    until: number | null,
  ): CounterMismatch {
    const { intervalMs } = this.#modules.context.genesis;
    const times = { sinceMs: missed.since * intervalMs, untilMs: until === null ? null : until * intervalMs };
    return {
      point,
      meter,
      role,
      serial,
      cause: { kind: "uncounted" },
      ...times,
      counted: NO_FLOWS,
      implied: missed.energy,
    };
  }

  #writeChange(): Promise<void> {
    this.#hasUnwritten = true;
    return this.#write();
  }

  /** The metering points of a site share one write. */
  #write(): Promise<void> {
    const { meterRecordStore, clock, logger } = this.#modules;
    this.#writtenAtMs = clock.monotonicMs();
    return this.#turns.take(async () => {
      if (!this.#hasUnwritten) return;
      this.#hasUnwritten = false;
      const bytes = encodeRecords({
        meters: [...this.#records.values()],
        losses: this.#losses,
        excesses: this.#excesses,
        ...this.#directions.stored,
        dropped: this.#dropped,
        withdrawals: this.#withdrawals,
      });
      await meterRecordStore?.keep(bytes).catch((error: unknown) => {
        this.#hasUnwritten = true;
        logger.warn("meter.records-not-kept", { reason: String(error) });
      });
    });
  }
}

/** A change of this state is written at once, so that it outlasts a power cut. */
function stateOf(record: MeterRecord | undefined): "ahead" | "standing" | "counting" {
  if (record?.observed.registers.some(({ shownWh, acceptedWh }) => shownWh > acceptedWh)) return "ahead";
  return record && isStanding(record) ? "standing" : "counting";
}

function isStanding(record: MeterRecord): boolean {
  return standstillOf(record.observed, record.role) !== null;
}

function keyOf(point: string | null, meter: number): string {
  return `${point ?? ""}/${meter}`;
}
