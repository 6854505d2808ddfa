/** "Best time today" on a tenant's page. It refreshes itself, and stays empty if the gateway has no answer. */

import type { VNode } from "preact";
import { useRef, useState } from "preact/hooks";
import type { BestTimeView, ReadProgress } from "../../web/site/siteViews.ts";
import { type Outlook, outlookOf } from "../bestTime/outlook.ts";
import { BestTimeSection } from "../bestTime/strip.tsx";
import { askSite } from "../gateway.ts";
import { startOf } from "../home/calendar.ts";
import { number } from "../shared/format.ts";
import { usePolling } from "../shared/polling.ts";
import { bestTimeTexts as texts } from "./bestTimeTexts.ts";

const REFRESH_MS = 30_000;

export function BestTimePanel({ account }: { readonly account: string }): VNode | null {
  const [view, setView] = useState<BestTimeView | null>(null);
  const [hour, setHour] = useState(0);
  const pauseMs = useRef(REFRESH_MS);
  const refresh = async () => {
    const answer = await askSite<BestTimeView | ReadProgress>(`accounts/${account}/best-time`);
    pauseMs.current = REFRESH_MS;
    if (answer.kind !== "done") setView(null);
    else if ("readPercent" in answer.value || !answer.value.forecast.isComplete) pauseMs.current = 0;
    else setView(answer.value);
  };
  usePolling(refresh, () => pauseMs.current);
  if (view === null) return null;
  const { forecast, prices, currency } = view;
  const format: Intl.NumberFormatOptions = {
    ...(currency !== null && { style: "currency", currency }),
    maximumFractionDigits: 3,
  };
  return (
    <BestTimeSection
      outlook={tenantOutlook(view)}
      error={forecast.error}
      texts={texts}
      chosen={hour}
      onChoose={setHour}
      price={(micro) => number(micro / 1e6, 2, format)}
    >
      {prices.credit !== undefined && <small>{texts.credit(prices.credit)}</small>}
    </BestTimeSection>
  );
}

function tenantOutlook(view: BestTimeView): Outlook {
  const { street, nowMs, order } = view;
  const shownMs = (ms: number) => startOf(street, ms / street.intervalMs);
  return outlookOf({
    ...view,
    nowMs: shownMs(nowMs),
    order: order && { ...order, toMs: shownMs(order.toMs) },
    ownSpareW: null,
    hasFault: false,
    mayBuy: true,
  });
}
