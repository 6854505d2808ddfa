/** Compares the gateway's clock with this device's, for the wizard and for the page about the gateway. */
import type { ClockState } from "../pageState.ts";
import type { Child } from "./dom.ts";
import { locale } from "./locale.ts";
import { t } from "./messages.ts";
import { summaryList } from "./prices/priceSummary.ts";

/** Renders both times in this device's time zone. */
export function bothTimes({ nowMs }: ClockState): Child {
  const text = (atMs: number) =>
    new Date(atMs).toLocaleString(locale, { dateStyle: "long", timeStyle: "short" });
  return summaryList([
    [t.clock.gateway, [text(nowMs)]],
    [t.clock.device, [text(Date.now())]],
  ]);
}
