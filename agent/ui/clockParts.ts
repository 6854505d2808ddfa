/** Compares the gateway's clock with this device's, for the wizard and for the page about the gateway. */
import type { ClockState } from "../web/pageState.ts";
import { t } from "./messages.ts";
import { summaryList } from "./prices/priceSummary.ts";
import type { Child } from "./shared/dom.ts";
import { locale } from "./shared/locale.ts";

/** Renders both times in this device's time zone. */
export function bothTimes({ nowMs }: ClockState): Child {
  const text = (atMs: number) =>
    new Date(atMs).toLocaleString(locale, { dateStyle: "long", timeStyle: "short" });
  return summaryList([
    [t.clock.gateway, [text(nowMs)]],
    [t.clock.device, [text(Date.now())]],
  ]);
}
