/** One horizontal bar that is divided by source. */

import type { VNode } from "preact";
import { type Share, total } from "../sums.ts";

export function Split({ shares }: { readonly shares: readonly Share[] }): VNode {
  const percent = (some: readonly Share[]) =>
    `${(100 * total(some.map(([, wh]) => wh))) / total(shares.map(([, wh]) => wh))}%`;
  const parts = shares.map((share, at) => (
    <rect class={share[0]} x={percent(shares.slice(0, at))} width={percent([share])} height="100%" />
  ));
  return (
    <svg class="split" aria-hidden="true">
      {parts}
    </svg>
  );
}
