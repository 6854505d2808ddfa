/** Components that the setup wizard and the owner's pages share. */

import type { VNode } from "preact";
import type { ClockState } from "../web/pageState.ts";
import { Title as Heading } from "./home/components.tsx";
import { t } from "./messages.ts";
import { SummaryList } from "./prices/priceSummary.tsx";
import type { Children } from "./shared/form.tsx";
import { dateText } from "./shared/format.ts";
import { useHeadingFocus } from "./shared/route.ts";

/** A screen's heading. Each screen after the first moves the focus to it, so that screen readers announce it. */
export function Title({ text }: { readonly text: string }): VNode {
  useHeadingFocus(text);
  return <Heading key={text}>{text}</Heading>;
}

/** Reports that something has worked. */
export function Success({ children }: Children): VNode {
  return (
    <p class="right" role="status">
      {children}
    </p>
  );
}

/** Shows the gateway's time and this device's, both in this device's time zone. */
export function BothTimes({ clock }: { readonly clock: ClockState }): VNode {
  const text = dateText({ dateStyle: "long", timeStyle: "short" });
  const row = (label: string, atMs: number) => [label, [text(atMs)]] as const;
  return <SummaryList rows={[row(t.clock.gateway, clock.nowMs), row(t.clock.device, Date.now())]} />;
}
