/**
 * Selects the telegrams of one meter that can be used. A DLMS meter may send several lists in turn, of which
 * only some have counters, and some meters send that list only once an hour.
 *
 * @source docs/reference/telegram-formats.md
 */
import { HOUR_MS, type UnixMs } from "../../agent/core/units.ts";
import type { MeterKey } from "../../agent/ports/commissioning.ts";
import type { TelegramFormat } from "../definition/telegramDefinition.ts";
import type { FoundTelegram, Telegram } from "./telegram.ts";
import type { NoTelegram } from "./telegramAdvice.ts";
import { COUNTERS, isTrustedTelegram, type ReceivedTelegram, validateTelegram } from "./validateTelegram.ts";

/** Counters that arrive this often are current, whatever the meter's other lists suggest. */
const FREQUENT_MS = 120_000;
/** A power stands for at most this much time, so that an outage adds no energy. */
const LONGEST_POWER_MS = 30_000;
/** Ten steps of the coarsest counter. Counters that ignore this much energy are a repetition of old ones. */
const SURELY_COUNTED_WH = 100;
/** Released definitions read these formats although the line has a key that the meter does not use. */
const PLAIN_DESPITE_KEY: readonly TelegramFormat[] = ["p1", "sml", "text"];

/** Remembers what a meter has sent, and validates each new telegram against it. */
export class TelegramSelector {
  readonly #format: TelegramFormat;
  readonly #key: MeterKey | null;
  /** True once the key has authenticated a telegram, which proves that this meter sends tags. */
  #hasAuthenticated = false;
  /** The previous telegram with counters, whether it was trusted or not. */
  #before: ReceivedTelegram | null = null;
  #counted: ReceivedTelegram | null = null;
  #rank = 0;
  #frequentUntilMs = Number.NEGATIVE_INFINITY;
  #periodMs: number | undefined;
  #powerAtMs: UnixMs | null = null;
  /** The energy that the powers imply since the last counters. It only checks them, and is never settled. */
  #flowedWh = 0;

  constructor(format: TelegramFormat, key: MeterKey | null) {
    this.#format = format;
    this.#key = key;
  }

  /** The last usable telegram that had counters. */
  get lastCounted(): ReceivedTelegram | null {
    return this.#counted;
  }

  /**
   * Returns a telegram if it can be used, and otherwise the reason. A usable telegram lacks counters only if
   * it has a `counterPeriodMs`. `no-counter` is no fault: it is the reason for every other sound list.
   */
  hear(found: FoundTelegram, bytes: Uint8Array, atMs: UnixMs): ReceivedTelegram | NoTelegram {
    const validated = validateTelegram(found, this.#format);
    if (typeof validated === "string") return validated;
    const unprotected = this.#lackOfProtection(validated);
    if (unprotected !== null) return unprotected;
    this.#hasAuthenticated ||= validated.protection === "authenticated";
    const isKeyUnused = this.#key !== null && validated.protection === undefined;
    const telegram = { ...validated, bytes, atMs, ...(isKeyUnused && { isKeyUnused }) };
    if (!COUNTERS.some((counter) => telegram.quantities.has(counter))) return this.#hearPower(telegram);
    const rank = this.#format === "dlms" ? rankOf(telegram) : 0;
    if (rank < this.#rank && atMs - (this.#before?.atMs ?? 0) < FREQUENT_MS) return "no-counter";
    this.#rank = rank;
    return this.#hearCounters(telegram);
  }

  /** The keys say how the meter protects its telegrams, so a weaker telegram is not the meter's. */
  #lackOfProtection({ protection }: Pick<Telegram, "protection">): NoTelegram | null {
    if (this.#key === null || protection === "authenticated") return null;
    const needsTag = this.#key.authentication !== null || this.#hasAuthenticated;
    if (protection === undefined)
      return needsTag || !PLAIN_DESPITE_KEY.includes(this.#format) ? "unencrypted" : null;
    return needsTag ? "unauthenticated" : null;
  }

  #hearPower(telegram: ReceivedTelegram): ReceivedTelegram | NoTelegram {
    const { atMs, counterPeriodMs, isBrief, quantities } = telegram;
    if (counterPeriodMs === undefined || atMs < this.#frequentUntilMs) return "no-counter";
    this.#periodMs = counterPeriodMs;
    if (isBrief) return "no-counter";
    const lastedMs = Math.min(Math.max(0, atMs - (this.#powerAtMs ?? atMs)), LONGEST_POWER_MS);
    this.#flowedWh += (Math.abs(quantities.get("activePower")?.value ?? 0) * lastedMs) / HOUR_MS;
    this.#powerAtMs = atMs;
    return telegram;
  }

  #hearCounters(telegram: ReceivedTelegram): ReceivedTelegram | NoTelegram {
    const before = this.#before;
    this.#before = telegram;
    if (!isTrustedTelegram(telegram, before)) return "unconfirmed";
    if (before !== null && Math.abs(telegram.atMs - before.atMs) < FREQUENT_MS) {
      this.#frequentUntilMs = telegram.atMs + FREQUENT_MS;
      this.#periodMs = undefined;
    }
    const counterPeriodMs = this.#periodMs;
    if (counterPeriodMs !== undefined && this.#isRepetition(telegram)) return "no-counter";
    this.#flowedWh = 0;
    this.#counted = counterPeriodMs === undefined ? telegram : { ...telegram, counterPeriodMs };
    return this.#counted;
  }

  /** Aidon meters have been seen to send the previous hour's counters again. */
  #isRepetition({ quantities }: ReceivedTelegram): boolean {
    const earlier = this.#counted?.quantities;
    const isSame = COUNTERS.every((name) => quantities.get(name)?.value === earlier?.get(name)?.value);
    return isSame && this.#flowedWh >= SURELY_COUNTED_WH;
  }
}

/**
 * Ranks a list by its counters. Only the best list of a meter is used, because another may lack the export,
 * and a sum of tariffs can be lower than the total through rounding.
 */
function rankOf({ quantities, hasTotal }: ReceivedTelegram): number {
  return 2 * COUNTERS.filter((counter) => quantities.has(counter)).length + (hasTotal ? 1 : 0);
}
