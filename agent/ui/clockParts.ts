/** Compares the gateway's clock with this device's, for the wizard and for the page about the gateway. */

import type { ComponentChildren } from "preact";
import type { ClockState } from "../web/pageState.ts";
import { t } from "./messages.ts";
import { summaryList } from "./prices/priceSummary.tsx";
import { locale } from "./shared/locale.ts";

/** Renders both times in this device's time zone. */
export function bothTimes({ nowMs }: ClockState): ComponentChildren {
  const text = (atMs: number) =>
    new Date(atMs).toLocaleString(locale, { dateStyle: "long", timeStyle: "short" });
  return summaryList([
    [t.clock.gateway, [text(nowMs)]],
    [t.clock.device, [text(Date.now())]],
  ]);
}
