/**
 * A meter that sends its power every ten seconds and its counters once an hour, on a fake clock. Its frames
 * pass through the product's parser and selector. Only the serial port is left out.
 */
import { unixMs } from "../../../agent/core/units.ts";
import type { Clock } from "../../../agent/ports/clock.ts";
import type { Meter } from "../../../agent/ports/meter.ts";
import { DriverError } from "../../../drivers/driverError.ts";
import { NO_COUNTS } from "../../../drivers/modbus/counters.ts";
import { telegramDefinition } from "../../../drivers/registry.ts";
import { findTelegram } from "../../../drivers/telegram/formats.ts";
import { type TelegramSource, telegramMeter } from "../../../drivers/telegram/telegramMeter.ts";
import { TelegramSelector } from "../../../drivers/telegram/telegramSelector.ts";
import type { ReceivedTelegram } from "../../../drivers/telegram/validateTelegram.ts";
import { DLMS_LISTS, type DlmsValues, hdlcFrames, notification } from "../devices/dlmsFrames.ts";

const STEP_MS = 10_000;
const UNHEARD_MS = 300_000;
const HOUR_MS = 3_600_000;
/** The lists of each maker, how often it sends counters, and how long after their moment they arrive. */
const MAKERS = {
  aidon: {
    power: DLMS_LISTS.aidonPower,
    counters: DLMS_LISTS.aidonCounters,
    everyMs: HOUR_MS,
    lateMs: 11_900,
  },
  kaifa: {
    power: DLMS_LISTS.kaifaPower,
    counters: DLMS_LISTS.kaifaCounters,
    everyMs: HOUR_MS,
    lateMs: 10_700,
  },
  kamstrup: {
    power: DLMS_LISTS.kamstrupPower,
    counters: DLMS_LISTS.kamstrupCounters,
    everyMs: HOUR_MS,
    lateMs: 56_400,
  },
  iskra: {
    power: DLMS_LISTS.sloveniaPower,
    counters: DLMS_LISTS.sloveniaCounters,
    everyMs: HOUR_MS / 4,
    lateMs: 100,
  },
};

export type HourlyMaker = keyof typeof MAKERS;

export class HourlyMeter implements TelegramSource {
  readonly definition = telegramDefinition("dlms")!;
  readonly usualWaitMs = STEP_MS / 2;
  readonly meter: Meter = telegramMeter(this, false);
  /** The true import and export at each multiple of the counter period, by its time. */
  readonly truth = new Map<number, readonly [number, number]>();
  /** The true import and export now. */
  registers: [number, number] = [5_000_000, 2_000_000];
  /** What the meter does with the next lists of counters. */
  fault: "loses" | "repeats" | null = null;
  isSilent = false;
  /** How far the clock that dates the telegrams on arrival is ahead of the meter's. */
  gatewayAheadMs = 0;
  readonly #selector = new TelegramSelector("dlms", null);
  readonly #clock: Clock;
  readonly #counts = { ...NO_COUNTS };
  #waiting: ((telegram: ReceivedTelegram) => void)[] = [];

  /** @param powerAt must give multiples of 3,600 W, so that every step counts a multiple of 10 Wh */
  constructor(clock: Clock, maker: HourlyMaker, powerAt: (atMs: number) => number, serial: string) {
    this.#clock = clock;
    const { power, counters, everyMs, lateMs } = MAKERS[maker];
    let sent: DlmsValues | null = null;
    const step = () => {
      const nowMs = clock.nowMs();
      const [importWh, exportWh] = this.registers;
      const values = { importWh, exportWh, powerW: powerAt(nowMs), serial };
      // To save time, most of the lists that nobody waits for are left out.
      if (this.#waiting.length > 0 || nowMs % UNHEARD_MS === 0)
        clock.after(900, () => this.#send(power(values)));
      if (nowMs % everyMs === 0) {
        this.truth.set(nowMs, [importWh, exportWh]);
        sent = (this.fault === "repeats" && sent) || values;
        const list = counters(sent);
        if (this.fault !== "loses") clock.after(lateMs, () => this.#send(list));
      }
      this.registers[values.powerW > 0 ? 0 : 1] += (Math.abs(values.powerW) * STEP_MS) / HOUR_MS;
      clock.after(STEP_MS, step);
    };
    clock.after(STEP_MS - (clock.nowMs() % STEP_MS), step);
  }

  get lastCounted(): ReceivedTelegram | null {
    return this.#selector.lastCounted;
  }

  counters() {
    return { ...this.#counts };
  }

  next(): Promise<ReceivedTelegram> {
    return new Promise((resolve, reject) => {
      const cancel = this.#clock.after(25_000, () =>
        reject(new DriverError("DRIVER_TIMEOUT", { unitId: 1 })),
      );
      this.#waiting.push((telegram) => {
        cancel();
        resolve(telegram);
      });
    });
  }

  #send(list: Buffer): void {
    if (this.isSilent) return;
    const bytes = hdlcFrames(notification(list));
    const heard = this.#selector.hear(
      findTelegram(bytes, null)!,
      bytes,
      unixMs(this.#clock.nowMs() + this.gatewayAheadMs),
    );
    this.#counts.ok++;
    if (typeof heard !== "string") for (const resolve of this.#waiting.splice(0)) resolve(heard);
  }
}
