/**
 * Keeps the energy balances of every meter while the agent runs, and the periods in which a counter disagreed with
 * its power.
 *
 * @source docs/reference/meter-faults.md, "Counters and power"
 */
import type { GenesisBody } from "../../core/membership/genesis.ts";
import type { Difference } from "../../core/metering/balance.ts";
import {
  KINDS_THAT_OMIT_LOADS,
  NO_EVIDENCE,
  noteSample,
  SUBJECTS,
  sampledPower,
} from "../../core/metering/counterEvidence.ts";
import { type CounterMismatch, isAmount, unknownAmount } from "../../core/metering/counterMismatch.ts";
import { COUNTERS, flowsOf, type PowerSample } from "../../core/metering/counterSpan.ts";
import type { SampledPower } from "../../core/metering/intervalContent.ts";
import { misplacedAmong, ownValuesAfter } from "../../core/metering/misplacedMeter.ts";
import { isSameSerial } from "../../core/metering/sameSerial.ts";
import type { BalanceTerms } from "../../core/metering/spanComparison.ts";
import { decidesPosition, joinedLosses } from "../../core/metering/uncountedEnergy.ts";
import { HOUR_MS } from "../../core/units.ts";
import type { Clock } from "../../ports/clock.ts";
import type { CounterSeriesStore } from "../../ports/counterSeriesStore.ts";
import type { Logger } from "../../ports/logger.ts";
import type { MeterSample } from "../../ports/meter.ts";
import type { Random } from "../../ports/random.ts";
import type { MeteringService } from "./metering.ts";
import { type MeteredMeter, maySleep } from "./meterReader.ts";
import type { MeterRecords } from "./meterRecords.ts";
import { PowerSampler } from "./powerSampler.ts";
import { type CheckedMeter, decodeChecks, encodeChecks } from "./storedCounterChecks.ts";

/** The dependencies of {@link CounterChecks}. */
export type CounterChecksModules = {
  /** The household's meters and those of the metering points, each in enrolment order. */
  readonly meters: readonly MeteredMeter[];
  readonly genesis: Pick<GenesisBody, "intervalMs" | "timeLapse">;
  /** Returns the service that meters a point or, for null, the household. Undefined if there is none yet. */
  readonly meteringOf: (
    point: string | null,
  ) => Pick<MeteringService, "serialOf" | "lastCounted" | "lastSamples" | "believes"> | undefined;
  /** Consults the balances at each interval boundary. */
  readonly meterRecords?: Pick<MeterRecords, "consult">;
  readonly store: CounterSeriesStore;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly onFault: (error: unknown) => void;
};

type Position = Pick<CounterMismatch, "point" | "meter">;

const LONGEST_PERIOD_MS = 900_000;
/** A pause of this many mean times between two samples is a gap. */
const GAP_SAMPLES = 20;
/** The evidence is written after this many periods: an hour while a meter disagrees, and otherwise a day. */
const WRITE_PERIODS = { disagreeing: 4, otherwise: 96 } as const;
/** The oldest periods beyond this number are dropped, which bounds the file and the status. */
const MAX_PAST = 200;

/** Owns the balances of all meters of a gateway, their file, and the samples that they need. */
export class CounterChecks {
  readonly #modules: CounterChecksModules;
  readonly #periodMs: number;
  readonly #positions: ReadonlyMap<MeteredMeter, Position>;
  /** A meter has terms once it has been sampled in this run. */
  readonly #checked = new Map<string, CheckedMeter & { readonly terms?: BalanceTerms }>();
  #samplers: readonly PowerSampler[] = [];
  #past: readonly CounterMismatch[] = [];
  #written: Promise<void> = Promise.resolve();
  #writtenAtMs: number;
  #hasUnwritten = false;

  constructor(modules: CounterChecksModules) {
    const { meters, genesis, clock } = modules;
    this.#modules = modules;
    this.#periodMs = Math.min(genesis.intervalMs, LONGEST_PERIOD_MS / genesis.timeLapse);
    this.#writtenAtMs = clock.monotonicMs();
    this.#positions = new Map(
      meters.map((one) => {
        const meter = meters.filter(({ point }) => point === one.point).indexOf(one);
        return [one, { point: one.point ?? null, meter }];
      }),
    );
  }

  /** Reads the stored balances, and starts sampling. */
  async start(): Promise<void> {
    const { meters, genesis, store, logger, meterRecords } = this.#modules;
    const bytes = await store.load();
    const stored = bytes === null ? null : decodeChecks(bytes);
    if (bytes !== null && stored === null) logger.warn("counter-check.damaged", { bytes: bytes.length });
    this.#past = stored?.past ?? [];

    // A meter that is set up anew begins with empty balances.
    const configured = new Map([...this.#positions].map(([meter, position]) => [keyOf(position), meter]));
    for (const checked of stored?.balances ?? []) {
      const meter = configured.get(keyOf(checked));
      const isSame = meter?.definition === checked.definition && meter.role === checked.role;
      if (isSame) this.#checked.set(keyOf(checked), checked);
      else this.#end(mismatchesOf(checked));
    }

    meterRecords?.consult(this);
    const onSample = this.#note.bind(this);
    this.#samplers = [...new Set(meters.map(({ port }) => port))].map((port) => {
      const onBus = meters.filter((one) => one.port === port);
      return new PowerSampler(onBus, genesis.intervalMs, { ...this.#modules, onSample });
    });
    for (const sampler of this.#samplers) sampler.start();
  }

  /** Stops sampling, and stores the balances. */
  stop(): Promise<void> {
    for (const sampler of this.#samplers) sampler.stop();
    if (this.#hasUnwritten) this.#write();
    return this.#written;
  }

  /** Returns the current and the past mismatches, oldest first. */
  mismatches(): readonly CounterMismatch[] {
    const current = [...this.#checked.values()].flatMap((checked) => mismatchesOf(checked));
    const metersAt = (point: string | null) =>
      this.#modules.meters.filter((one) => (one.point ?? null) === point);

    return [...this.#past, ...current]
      .filter(({ cause, role, point }) => !isAmount(cause) || decidesPosition(role, metersAt(point)))
      .sort((one, other) => one.sinceMs - other.sinceMs);
  }

  /** Returns the meters that have continued from each other's counters. */
  misplaced(): readonly CounterMismatch[] {
    return misplacedAmong([...this.#checked.values()]).map((one) => unknownAmount(one, one.own?.atMs ?? 0));
  }

  /** Returns what a meter's samples have shown, if it has had any in this run. */
  sampledPower(position: Position): SampledPower | undefined {
    const { evidence, terms } = this.#checked.get(keyOf(position)) ?? {};
    return evidence && terms && sampledPower(evidence, this.#modules.clock.nowMs(), terms);
  }

  /** Notes that a meter's readings do not continue their earlier values. */
  startBase(position: Position): void {
    const checked = this.#checked.get(keyOf(position));
    if (checked)
      this.#checked.set(keyOf(position), { ...checked, evidence: { ...checked.evidence, isNewBase: true } });
  }

  #note(metered: MeteredMeter, sample: MeterSample, everyMs: number): void {
    const { clock, meteringOf } = this.#modules;
    const position = this.#positions.get(metered);
    const metering = position && meteringOf(position.point);
    if (!position || !metering || sample.activePower === null || clock.trust() === "unsynchronised") return;
    const last = metering.lastSamples()[position.meter];
    if (last?.kind === "missing" && last.answeredBy !== null) return;

    // A meter that sends its counters only at fixed times is waited for at the interval boundary.
    const counted = sample.counterPeriodMs === undefined ? sample : metering.lastCounted(position.meter);
    if (counted === null) return;
    const before = this.#meterAt(position, metered, metering.serialOf(position.meter));
    const shown = powerSample(sample.takenAtMs, sample.activePower, counted, before.evidence.last);
    const isSettled = () => metering.believes(position.meter, counted);
    const terms = this.#termsOf(metered, shown, everyMs, counted !== sample);
    const { evidence, ended } = noteSample(before.evidence, shown, terms, isSettled);
    const own = ownValuesAfter(before, shown, this.#checked.values());
    this.#checked.set(keyOf(position), { ...before, evidence, terms, own });
    this.#hasUnwritten = true;
    this.#end(mismatchesOf(before, ended));

    // A fault that begins or changes its cause must outlast a power cut.
    const isNew = SUBJECTS.some(
      (one) => evidence[one].found?.cause?.kind !== before.evidence[one].found?.cause?.kind,
    );
    const isDisagreeing = SUBJECTS.some((subject) => evidence[subject].found !== null);
    const dueMs = WRITE_PERIODS[isDisagreeing ? "disagreeing" : "otherwise"] * this.#periodMs;
    if (isNew || own !== before.own || clock.monotonicMs() - this.#writtenAtMs >= dueMs) this.#write();
  }

  /**
   * Returns the meter at a position. Another meter than before has empty balances. A reported swap does not end an
   * open mismatch, because the ledger may refuse it and the old meter may still be connected.
   */
  #meterAt(position: Position, { role, definition }: MeteredMeter, serial: string): CheckedMeter {
    const known = this.#checked.get(keyOf(position));
    if (known && isSameSerial(known.serial, serial)) return known;

    const current = known ? mismatchesOf(known) : [];
    if (known && current.some(({ untilMs }) => untilMs === null)) return known;
    this.#end(current);
    return { ...position, role, serial, definition, evidence: NO_EVIDENCE };
  }

  #termsOf(
    metered: MeteredMeter,
    sample: PowerSample,
    everyMs: number,
    hasRareCounters: boolean,
  ): BalanceTerms {
    return {
      intervalMs: this.#modules.genesis.intervalMs,
      longestGapMs: GAP_SAMPLES * everyMs,
      periodMs: this.#periodMs,
      periodHours: (this.#periodMs * this.#modules.genesis.timeLapse) / HOUR_MS,
      role: metered.role,
      mayReverse: metered.role === "grid" || metered.generationBehind === true,
      counters: COUNTERS.filter((counter) => sample[counter] !== null),
      stepWh: sample.stepWh,
      isYield: maySleep(metered),
      isSelfTimed: metered.telegramTimeoutMs !== undefined,
      hasRareCounters,
      omitsLoads: KINDS_THAT_OMIT_LOADS.includes(metered.definition),
    };
  }

  /** Moves mismatches to the past. One that is still open ends now. */
  #end(mismatches: readonly CounterMismatch[]): void {
    if (mismatches.length === 0) return;
    const ended = mismatches.map((one) => ({ ...one, untilMs: one.untilMs ?? this.#modules.clock.nowMs() }));
    this.#past = joinedLosses([...this.#past, ...ended]).slice(-MAX_PAST);
    this.#write();
  }

  #write(): void {
    const { store, clock, logger } = this.#modules;
    this.#hasUnwritten = false;
    this.#writtenAtMs = clock.monotonicMs();
    this.#written = this.#written
      .then(() => store.keep(encodeChecks({ balances: [...this.#checked.values()], past: this.#past })))
      .catch((error: unknown) => {
        this.#hasUnwritten = true;
        logger.warn("counter-check.not-kept", { reason: String(error) });
      });
  }
}

/** Returns the reported ones of a meter's differences, by default of those that no agreement has ended. */
function mismatchesOf(
  { point, meter, role, serial, evidence }: CheckedMeter,
  differences: readonly (Difference | null)[] = SUBJECTS.map((subject) => evidence[subject].found),
): readonly CounterMismatch[] {
  return differences.flatMap((found) => {
    if (!found?.cause) return [];

    // Missed or excess energy is a fact about the past, whereas a wrong scale or direction lasts until an agreement.
    const { cause, sinceMs, untilMs, agreedMs = null } = found;
    const counted = flowsOf((counter) => Math.round(found.counted[counter]));
    const implied = flowsOf((counter) => Math.round(found.implied[counter]));
    return {
      point,
      meter,
      role,
      serial,
      cause,
      sinceMs,
      untilMs: isAmount(cause) ? untilMs : agreedMs,
      counted,
      implied,
    };
  });
}

/** A counter that a sample lacks keeps its last value. */
function powerSample(
  atMs: number,
  powerW: number,
  counted: MeterSample,
  last: PowerSample | null,
): PowerSample {
  const { activeEnergyImport, activeEnergyExport, resolutionMilliWh } = counted;
  return {
    atMs,
    powerW,
    importWh: activeEnergyImport === null ? (last?.importWh ?? null) : Number(activeEnergyImport),
    exportWh: activeEnergyExport === null ? (last?.exportWh ?? null) : Number(activeEnergyExport),
    stepWh: Math.max(1, resolutionMilliWh / 1_000),
  };
}

function keyOf({ point, meter }: Position): string {
  return `${point ?? ""}/${meter}`;
}
