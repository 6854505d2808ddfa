/**
 * Divides each meter's registers into series within which they never fall or leap. Home Assistant and
 * Prometheus book every difference between two values as energy, so a swap or a reset must start a new series.
 *
 * @source docs/reference/meter-faults.md, "Published registers"
 */
import { isSameSerial } from "../../core/metering/sameSerial.ts";
import type { Clock } from "../../ports/clock.ts";
import type { CounterSeriesStore } from "../../ports/counterSeriesStore.ts";
import type { Logger } from "../../ports/logger.ts";

/** Identifies a meter's position, whichever device is installed there. */
export type MeterPosition = { readonly point?: string | undefined; readonly place: number };

/** A meter's registers. Null stands for a register that is absent or implausible. */
export type PublishedRegisters = { readonly importWh: number | null; readonly exportWh: number | null };

/** The series to which a meter's registers currently belong. */
export type Series = {
  readonly serial: string;
  /** It increases with each swap and reset at this position. */
  readonly series: number;
  /** How many resets the meter with this serial number has had. */
  readonly resets: number;
};

/** Owns the series of all meters of a gateway, and their file. */
export class CounterSeries {
  readonly #store: CounterSeriesStore | undefined;
  readonly #logger: Logger;
  readonly #series = new Map<string, Series>();
  /** The highest registers that this run has published in the current series. */
  readonly #highest = new Map<string, PublishedRegisters>();
  #written: Promise<void> = Promise.resolve();
  #isWriteQueued = false;
  #firstSeries = 0;

  /** Without a store, the series last only as long as this run. */
  constructor(store: CounterSeriesStore | undefined, logger: Logger) {
    this.#store = store;
    this.#logger = logger;
  }

  /** Reads the stored series. A new gateway has no file. */
  async start(clock: Pick<Clock, "nowMs">): Promise<void> {
    const bytes = (await this.#store?.load()) ?? null;
    if (bytes === null) return;
    for (const [key, series] of storedSeries(bytes)) this.#series.set(key, series);

    // After a restore or damage, any small number may have been used already.
    if (this.#series.size === 0) this.#firstSeries = Math.floor(clock.nowMs() / 1_000);
  }

  /** Waits until the last change is stored. */
  stop(): Promise<void> {
    return this.#written;
  }

  /**
   * Returns the current series at a position. Another serial number than before starts a new one, unless it comes from
   * a ledger that is not current. Such a ledger names the former meter until it reaches the swap.
   */
  of(position: MeterPosition, serial: string, isLedgerCurrent = true): Series {
    const known = this.#series.get(keyOf(position));
    if (known !== undefined && (isSameSerial(known.serial, serial) || !isLedgerCurrent)) return known;
    const series = known === undefined ? this.#firstSeries : known.series + 1;
    return this.#begin(position, { serial, series, resets: 0 });
  }

  /** Starts a new series, because the meter counts from a new baseline. */
  noteReset(position: MeterPosition, serial: string): void {
    const { series, resets } = this.of(position, serial);
    this.#begin(position, { serial, series: series + 1, resets: resets + 1 });
  }

  /** Returns the registers to publish. One that is below an earlier value of its series keeps that value. */
  withoutFalls(position: MeterPosition, registers: PublishedRegisters): PublishedRegisters {
    const before = this.#highest.get(keyOf(position));
    const [importWh, exportWh] = (["importWh", "exportWh"] as const).map((name) => {
      const now = registers[name];
      const was = before?.[name] ?? null;
      return now === null || was === null ? (now ?? was) : Math.max(now, was);
    }) as [number | null, number | null];
    this.#highest.set(keyOf(position), { importWh, exportWh });
    return {
      importWh: registers.importWh === null ? null : importWh,
      exportWh: registers.exportWh === null ? null : exportWh,
    };
  }

  #begin(position: MeterPosition, series: Series): Series {
    this.#series.set(keyOf(position), series);
    this.#highest.delete(keyOf(position));
    // The meters of a site all begin at once, and share one write.
    if (!this.#isWriteQueued) this.#written = this.#written.then(() => this.#write());
    this.#isWriteQueued = true;
    return series;
  }

  async #write(): Promise<void> {
    this.#isWriteQueued = false;
    const text = `${JSON.stringify(Object.fromEntries(this.#series))}\n`;
    await this.#store
      ?.keep(new TextEncoder().encode(text))
      .catch((error: unknown) => this.#logger.warn("meter.series-not-kept", { reason: String(error) }));
  }
}

function keyOf({ point, place }: MeterPosition): string {
  return point === undefined ? `${place + 1}` : `${point}/${place + 1}`;
}

function storedSeries(bytes: Uint8Array): readonly (readonly [string, Series])[] {
  try {
    return Object.entries<Series>(JSON.parse(new TextDecoder().decode(bytes))).filter(
      ([, { serial, series, resets }]) =>
        typeof serial === "string" && [series, resets].every((one) => Number.isSafeInteger(one) && one >= 0),
    );
  } catch {
    return [];
  }
}
