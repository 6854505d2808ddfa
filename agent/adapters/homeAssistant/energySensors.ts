/**
 * Decides which sensors carry a meter's registers. Home Assistant books every difference between two values of a sensor
 * as energy, and remembers the last value for years. A sensor is therefore continued only if the registers follow its
 * last values. The gateway keeps these in a file, and in a retained message at the broker, which outlasts a restore.
 *
 * @source docs/reference/home-assistant.md, "Energy sensors"
 */

import {
  announcedSensors,
  type SensorRecord,
  sensorRecord,
  sensorsFile,
} from "../../api/energySensorRecords.ts";
import type { MeterView, StatusView } from "../../api/status.ts";
import { isLedgerCurrent } from "../../core/ledger/state/currentLedger.ts";
import { DAY_MS, HOUR_MS } from "../../core/units.ts";
import type { CounterSeriesStore } from "../../ports/counterSeriesStore.ts";

/** A register that falls by up to one step of the coarsest meters is still the same counter. */
const TINY_FALL_WH = 1_000;
/** Enough for the meters of a site and their former ones. */
const MAX_RECORDS = 256;
const REGISTERS = ["importWh", "exportWh"] as const;
/** A register's id has the meter's id, and the sensor's number unless that is 0. */
const REGISTER_ID = /^([a-z]+_[A-Za-z0-9-]*)(?:_(\d{1,15}))?_(?:im|ex)port$/;
/** Health mentions new sensors for this long. */
const REPORTED_MS = 7 * DAY_MS;

/** The parts of the status that say whether a sensor may begin now. */
type Situation = Pick<StatusView, "now" | "clock" | "ledger" | "sync">;

/** A meter's current sensors. A register is null if nothing is to be published. */
export type SensorValues = Pick<SensorRecord, "number" | "importWh" | "exportWh">;

/** Remembers the last values of the energy sensors, by the id of their meter. */
export class EnergySensors {
  readonly #store: CounterSeriesStore;
  readonly #mostW: number;
  readonly #records = new Map<string, SensorRecord>();
  #stored = new Map<string, SensorRecord>();
  /** The meters whose registers this run has accepted. */
  readonly #seen = new Set<string>();
  /** True if Home Assistant may know sensors of a meter that has no record. That stays so, as a former meter may return. */
  #isLost = false;

  /** @param mostW a power that no register of this gateway can exceed for a day */
  constructor(store: CounterSeriesStore, mostW: number) {
    this.#store = store;
    this.#mostW = mostW;
  }

  /** Reads the file. A new gateway has none. */
  async start(): Promise<void> {
    const bytes = await this.#store.load();
    if (bytes === null) return;

    const file = sensorsFile.safeParse(jsonIn(new TextDecoder().decode(bytes))).data;
    this.#isLost = file?.isLost ?? true;
    this.#stored = new Map(Object.entries(file?.meters ?? {}));
    for (const [id, record] of this.#stored) this.#records.set(id, record);
  }

  /** Takes a record that the broker has retained, if it is newer than the gateway's own. */
  recall(id: string, payload: string): void {
    const heard = sensorRecord.safeParse(jsonIn(payload)).data;
    const own = this.#records.get(id);
    if (heard === undefined || (own === undefined && this.#records.size >= MAX_RECORDS)) return;

    if (own === undefined || heard.number > own.number) {
      this.#records.set(id, heard);
      this.#seen.delete(id);
    } else if (heard.number === own.number && heard.atMs > own.atMs) {
      this.#records.set(id, { ...own, ...heard });
    }
  }

  /** Returns true if only the retained discovery message can still name the sensors. */
  lacksRecords(): boolean {
    return this.#isLost && this.#records.size === 0;
  }

  /** Takes the sensors' numbers from a discovery message. Releases up to 0.4.0 retained nothing else. */
  recallAnnounced(payload: string): void {
    const { components = {} } = announcedSensors.safeParse(jsonIn(payload)).data ?? {};
    for (const name of Object.keys(components).slice(0, MAX_RECORDS)) {
      const [, id, number = 0] = REGISTER_ID.exec(name) ?? [];
      if (id !== undefined && !this.#records.has(id))
        this.#records.set(id, { number: Number(number), importWh: null, exportWh: null, atMs: 0 });
    }
  }

  /** Returns true if sensors have recently taken the place of others, so that the household has to select them. */
  hasReplaced(nowMs: number): boolean {
    return [...this.#records.values()].some(
      ({ replacedAtMs }) => replacedAtMs !== undefined && nowMs - replacedAtMs < REPORTED_MS,
    );
  }

  /** Returns the payloads that the broker is to retain. */
  retained(): readonly (readonly [id: string, payload: string])[] {
    return [...this.#seen].map((id) => [id, JSON.stringify(sensorRecord.parse(this.#records.get(id)))]);
  }

  /**
   * Returns the sensors of a meter, or null while it is open which they are. Call {@link keep} before publishing them.
   *
   * @param isFresh false if the meter's sample is too old to publish
   */
  follow(id: string, meter: MeterView, isFresh: boolean, situation: Situation) {
    const before = this.#records.get(id);
    const hasValues = isFresh && REGISTERS.some((name) => typeof meter[name] === "number");
    const next = hasValues ? this.#next(before, meter, situation) : null;
    if (next === null) return this.#withoutSample(id, meter);

    // The map keeps the order of use, so that the meter that was removed longest ago is forgotten first.
    this.#records.delete(id);
    this.#records.set(id, next);
    this.#seen.add(id);
    const shown = (name: (typeof REGISTERS)[number]) => (typeof meter[name] === "number" ? next[name] : null);
    return { number: next.number, importWh: shown("importWh"), exportWh: shown("exportWh") };
  }

  /**
   * Stores the records when a sensor begins, and otherwise once a day to spare the SD card.
   *
   * @throws Error if the file cannot be written
   */
  async keep(): Promise<void> {
    const records = [...this.#records].slice(-MAX_RECORDS);
    const isDue = records.some(([id, { number, series, atMs }]) => {
      const stored = this.#stored.get(id);
      return stored?.number !== number || stored.series !== series || atMs - stored.atMs >= DAY_MS;
    });
    if (!isDue) return;

    const text = JSON.stringify({ isLost: this.#isLost, meters: Object.fromEntries(records) });
    await this.#store.keep(new TextEncoder().encode(`${text}\n`));
    this.#stored = new Map(records);
  }

  #withoutSample(id: string, { role, resets = 0 }: MeterView): SensorValues | null {
    const record = this.#records.get(id);
    if (record === undefined) return this.#isLost ? null : { number: resets, importWh: null, exportWh: null };

    // An inverter is silent every night, and its total stays true. A stored total may be older than the last one sent.
    const isHeld = role === "generation" && this.#seen.has(id);
    return isHeld ? record : { number: record.number, importWh: null, exportWh: null };
  }

  /** Returns the record after a sample, or null if the decision has to wait for the clock or the ledger. */
  #next(
    before: SensorRecord | undefined,
    { importWh = null, exportWh = null, series = 0, resets = 0 }: MeterView,
    situation: Situation,
  ): SensorRecord | null {
    const sample = { importWh, exportWh, series, atMs: Date.parse(situation.now) };
    if (before === undefined && !this.#isLost) return { ...sample, number: resets };

    const isNewSeries = before !== undefined && (before.series ?? series) !== series;
    const hasValues = before !== undefined && REGISTERS.some((name) => before[name] !== null);
    if (hasValues && !isNewSeries && this.#follows(before, sample)) return continued(before, sample);

    // A ledger that is being downloaded may name a former meter, and lacks the last registers.
    if (!isLedgerCurrent(situation.ledger, situation.sync)) return null;

    // Without a last value, the sensor continues if the registers have followed those in the ledger.
    if (before !== undefined && !hasValues && resets === 0) return continued(before, sample);

    // A counted number is certain to be new only if the gateway has seen the change itself.
    const least = (before?.number ?? -1) + 1;
    const replacing = { ...sample, replacedAtMs: sample.atMs };
    if (isNewSeries) return { ...replacing, number: Math.max(least, resets) };
    if (situation.clock === "unsynchronised") return null;
    return { ...replacing, number: Math.max(least, Math.floor(sample.atMs / 1_000)) };
  }

  #follows(before: SensorRecord, sample: Omit<SensorRecord, "number">): boolean {
    // A counter that has stood still may catch up on a day at once.
    const mostWh = (this.#mostW * Math.max(DAY_MS, sample.atMs - before.atMs)) / HOUR_MS;
    return REGISTERS.every((name) => {
      const was = before[name];
      const now = sample[name];
      return was === null || now === null || (now >= was - TINY_FALL_WH && now <= was + mostWh);
    });
  }
}

/** A register that has fallen a little keeps its value until the meter passes it. */
function continued(before: SensorRecord, sample: Omit<SensorRecord, "number">): SensorRecord {
  const highest = (name: (typeof REGISTERS)[number]) => {
    const known = [before[name], sample[name]].filter((value) => value !== null);
    return known.length === 0 ? null : Math.max(...known);
  };
  const next = {
    ...before,
    ...sample,
    importWh: highest("importWh"),
    exportWh: highest("exportWh"),
  };
  const hasMoved = REGISTERS.some((name) => next[name] !== before[name]);
  return { ...next, atMs: hasMoved ? Math.max(sample.atMs, before.atMs + 1) : before.atMs };
}

function jsonIn(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}
