/** Decides whether a telegram can be used for settlement. */
import { HOUR_MS, type UnixMs } from "../../agent/core/units.ts";
import type { Quantity } from "../definition/quantity.ts";
import type { TelegramFormat } from "../definition/telegramDefinition.ts";
import { type FoundTelegram, quantitiesOf, type Telegram, type TelegramQuantity } from "./telegram.ts";
import type { NoTelegram } from "./telegramAdvice.ts";
import { isUnread } from "./unreadFormats.ts";

/** The counters used for settlement. */
export const COUNTERS = ["activeEnergyImport", "activeEnergyExport"] as const;
/** An upper bound on the power through a meter without CTs. */
const MOST_POWER_W = 100_000;

/** A received telegram that has passed its checks. Only a DLMS list can lack the energy counters. */
export type ReceivedTelegram = Omit<Telegram, "values"> & {
  readonly quantities: ReadonlyMap<Quantity, TelegramQuantity>;
  /** True if the import is the meter's own total, and not a sum of its tariffs. */
  readonly hasTotal: boolean;
  /** True if the line has a key, but the telegram was not encrypted. */
  readonly isKeyUnused?: boolean;
  readonly bytes: Uint8Array;
  readonly atMs: UnixMs;
};

/**
 * Checks that a telegram has the expected format and contains a counter, or in a DLMS list any quantity.
 * Returns its quantities, or the reason why it is unusable.
 */
export function validateTelegram(
  { content, ...found }: FoundTelegram,
  format: TelegramFormat,
): Omit<ReceivedTelegram, "bytes" | "atMs"> | NoTelegram {
  if (isUnread(content)) return content;
  if (found.format !== format) return "other-format";
  if (typeof content === "string") return content;
  const quantities = quantitiesOf(content);
  const validated = { ...content, quantities, hasTotal: content.values.has("1.8.0") };
  if (format === "dlms") return quantities.size > 0 ? validated : "no-counter";
  return COUNTERS.some((counter) => quantities.has(counter)) ? validated : "malformed";
}

/**
 * Returns whether a telegram can be trusted, because it has a checksum or because its counters follow
 * plausibly from the previous telegram.
 */
export function isTrustedTelegram(telegram: ReceivedTelegram, before: ReceivedTelegram | null): boolean {
  if (telegram.isChecked) return true;
  if (before === null || before.meterSerial !== telegram.meterSerial) return false;
  const mostWh = Math.ceil((MOST_POWER_W * (telegram.atMs - before.atMs)) / HOUR_MS);
  return COUNTERS.every((counter) => {
    const was = before.quantities.get(counter);
    const is = telegram.quantities.get(counter);
    if (was === undefined || is === undefined) return was === is;
    return is.value >= was.value && is.value - was.value <= mostWh + was.stepMilli / 1000;
  });
}
