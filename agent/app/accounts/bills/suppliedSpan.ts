/** Finds the part of a bill's period that concerns its recipient. */

import type { Figures } from "../../../api/printed/bills.ts";

type Span = Pick<Figures, "fromMs" | "toMs">;

/** Returns the time from the start of the first tenancy to the end of the last, or the period if the bill has none. */
export function suppliedSpan({ stays, fromMs, toMs }: Span & { readonly stays: readonly Span[] }): Span {
  const spans = stays.length > 0 ? stays : [{ fromMs, toMs }];
  return {
    fromMs: Math.min(...spans.map((span) => span.fromMs)),
    toMs: Math.max(...spans.map((span) => span.toMs)),
  };
}
