/**
 * Compares every meter's counters with its power while the agent runs, and keeps the periods in which they
 * disagreed. It has no influence on readings.
 *
 * @source docs/reference/meter-faults.md, "Counters and power"
 */
import type { GenesisBody } from "../../core/membership/genesis.ts";
import {
  type Disagreement,
  type EvidenceTerms,
  KINDS_THAT_OMIT_LOADS,
  mismatchOf,
  NO_EVIDENCE,
  noteSample,
} from "../../core/metering/counterEvidence.ts";
import type { CounterMismatch } from "../../core/metering/counterMismatch.ts";
import { isSameSerial } from "../../core/metering/sameSerial.ts";
import type { Clock } from "../../ports/clock.ts";
import type { CounterSeriesStore } from "../../ports/counterSeriesStore.ts";
import type { Logger } from "../../ports/logger.ts";
import type { MeterSample } from "../../ports/meter.ts";
import type { Random } from "../../ports/random.ts";
import type { MeteringService } from "./metering.ts";
import { type MeteredMeter, maySleep } from "./meterReader.ts";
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
  ) => Pick<MeteringService, "serialOf" | "lastCounted" | "lastSamples"> | undefined;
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
/** The evidence is written after this many periods: six hours while a meter disagrees, and otherwise a day. */
const WRITE_PERIODS = { disagreeing: 24, otherwise: 96 } as const;
/** The oldest periods beyond this number are dropped, which bounds the file and the status. */
const MAX_PAST = 200;

/** Owns the evidence about all meters of a gateway, its file, and the samples that it needs. */
export class CounterChecks {
  readonly #modules: CounterChecksModules;
  readonly #periodMs: number;
  readonly #positions: ReadonlyMap<MeteredMeter, Position>;
  readonly #checked = new Map<string, CheckedMeter>();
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

  /** Reads the stored evidence, and starts sampling. */
  async start(): Promise<void> {
    const { meters, genesis, store, clock, logger } = this.#modules;
    const bytes = await store.load();
    const stored = bytes === null ? null : decodeChecks(bytes);
    if (bytes !== null && stored === null) logger.warn("counter-check.damaged", { bytes: bytes.length });
    this.#past = stored?.past ?? [];
    const configured = new Map([...this.#positions].map(([meter, position]) => [keyOf(position), meter]));
    for (const checked of stored?.meters ?? []) {
      const meter = configured.get(keyOf(checked));
      const { confirmed } = checked.evidence;
      if (meter?.definition === checked.definition && meter.role === checked.role)
        this.#checked.set(keyOf(checked), checked);
      else
        this.#end(
          checked,
          confirmed && { ...confirmed, untilMs: Math.max(confirmed.untilMs, clock.nowMs()) },
        );
    }
    const onSample = this.#note.bind(this);
    this.#samplers = [...new Set(meters.map(({ port }) => port))].map((port) => {
      const onBus = meters.filter((one) => one.port === port);
      return new PowerSampler(onBus, genesis.intervalMs, { ...this.#modules, onSample });
    });
    for (const sampler of this.#samplers) sampler.start();
  }

  /** Stops sampling, and stores the evidence. */
  stop(): Promise<void> {
    for (const sampler of this.#samplers) sampler.stop();
    if (this.#hasUnwritten) this.#write();
    return this.#written;
  }

  /** Returns the current and the past mismatches, oldest first. */
  mismatches(): readonly CounterMismatch[] {
    const open = [...this.#checked.values()].flatMap(
      ({ evidence: { confirmed }, point, meter, role, serial }) =>
        confirmed === null ? [] : { point, meter, role, serial, ...mismatchOf(confirmed, true) },
    );
    return [...this.#past, ...open].sort((one, other) => one.sinceMs - other.sinceMs);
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
    const before = this.#meterAt(position, metered, metering.serialOf(position.meter));
    const { evidence, ended } = noteSample(
      before.evidence,
      {
        atMs: sample.takenAtMs,
        powerW: sample.activePower,
        importWh: numberOf(counted?.activeEnergyImport),
        exportWh: numberOf(counted?.activeEnergyExport),
        stepWh: Math.max(1, (counted?.resolutionMilliWh ?? 0) / 1_000),
      },
      this.#termsOf(metered, everyMs),
    );
    this.#checked.set(keyOf(position), { ...before, evidence });
    this.#hasUnwritten = true;
    this.#end(before, ended);
    const hasBegun = before.evidence.confirmed === null && evidence.confirmed !== null;
    const periods = WRITE_PERIODS[(evidence.confirmed ?? evidence.suspected) ? "disagreeing" : "otherwise"];
    if (hasBegun || clock.monotonicMs() - this.#writtenAtMs >= periods * this.#periodMs) this.#write();
  }

  /**
   * Returns the meter at a position. Another meter than before has no evidence. A reported swap does not end a
   * mismatch, because the ledger may refuse it and the old meter may still be connected.
   */
  #meterAt(position: Position, { role, definition }: MeteredMeter, serial: string): CheckedMeter {
    const known = this.#checked.get(keyOf(position));
    if (known && (known.evidence.confirmed !== null || isSameSerial(known.serial, serial))) return known;
    return { ...position, role, serial, definition, evidence: NO_EVIDENCE };
  }

  #termsOf(metered: MeteredMeter, everyMs: number): EvidenceTerms {
    return {
      periodMs: this.#periodMs,
      timeLapse: this.#modules.genesis.timeLapse,
      longestGapMs: GAP_SAMPLES * everyMs,
      role: metered.generationBehind === true ? "grid" : metered.role,
      isYield: maySleep(metered),
      isSelfTimed: metered.telegramTimeoutMs !== undefined,
      omitsLoads: KINDS_THAT_OMIT_LOADS.includes(metered.definition),
    };
  }

  #end({ point, meter, role, serial }: CheckedMeter, ended: Disagreement | null): void {
    if (ended === null) return;
    this.#past = [...this.#past, { point, meter, role, serial, ...mismatchOf(ended, false) }].slice(
      -MAX_PAST,
    );
    this.#write();
  }

  #write(): void {
    const { store, clock, logger } = this.#modules;
    this.#hasUnwritten = false;
    this.#writtenAtMs = clock.monotonicMs();
    this.#written = this.#written
      .then(() => store.keep(encodeChecks({ meters: [...this.#checked.values()], past: this.#past })))
      .catch((error: unknown) => {
        this.#hasUnwritten = true;
        logger.warn("counter-check.not-kept", { reason: String(error) });
      });
  }
}

function numberOf(register: bigint | null = null): number | null {
  return register === null ? null : Number(register);
}

function keyOf({ point, meter }: Position): string {
  return `${point ?? ""}/${meter}`;
}
