/** "Best time today" on a tenant's page. It refreshes itself, and stays empty if the gateway has no answer. */

import type { ComponentChildren } from "preact";
import type { BestTimeView, ReadProgress } from "../../web/site/siteViews.ts";
import { outlookOf } from "../bestTime/outlook.ts";
import { bestTimeSection } from "../bestTime/strip.tsx";
import { askSite } from "../gateway.ts";
import { startOf } from "../home/calendar.ts";
import { locale } from "../shared/locale.ts";
import { bestTimeTexts as texts } from "./bestTimeTexts.ts";

const REFRESH_MS = 30_000;

/**
 * Calls `show` with the panel whenever it changes, for as long as `isWanted` returns true. A hidden page asks for
 * nothing, so that the web UI's process can exit.
 */
export async function followBestTime(
  account: string,
  show: (panel: ComponentChildren) => void,
  isWanted: () => boolean,
): Promise<void> {
  let chosen = 0;
  const draw = (view: BestTimeView) => {
    const { street, nowMs, order, forecast, currency } = view;
    const shownMs = (ms: number) => startOf(street, ms / street.intervalMs);
    const outlook = outlookOf({
      ...view,
      nowMs: shownMs(nowMs),
      order: order && { ...order, toMs: shownMs(order.toMs) },
      ownSpareW: null,
      hasFault: false,
      mayBuy: true,
    });
    const format = new Intl.NumberFormat(locale, {
      ...(currency !== null && { style: "currency", currency }),
      minimumFractionDigits: 2,
      maximumFractionDigits: 3,
    });
    const choose = (at: number) => {
      chosen = at;
      draw(view);
    };
    const price = (micro: number) => format.format(micro / 1e6);
    const credit = view.prices.credit !== undefined && <small>{texts.credit(view.prices.credit)}</small>;
    show(bestTimeSection(outlook, forecast.error, { texts, chosen, choose, price }, credit));
  };
  while (isWanted()) {
    const answer = document.hidden
      ? null
      : await askSite<BestTimeView | ReadProgress>(`accounts/${account}/best-time`);
    if (answer?.kind !== "done") show(null);
    else if ("readPercent" in answer.value || !answer.value.forecast.isComplete) continue;
    else draw(answer.value);
    await new Promise((resume) => {
      setTimeout(resume, REFRESH_MS);
      document.addEventListener("visibilitychange", resume, { once: true });
    });
  }
}
