/** Line icons in the style of the gateway's dashboard. */

import type { VNode } from "preact";

const ICONS = {
  streets: "M2.5 19v-8L7 7l4.5 4v8zM12.5 19v-8L17 7l4.5 4v8z",
  deployments: "M4 12l16-7.5-5 15-3.5-6zM11.5 13.5L20 4.5",
  energy: "M4 20v-7M9.3 20V6M14.7 20v-9M20 20V4",
  load: "M2.5 12.5H7l2.5-7 5 13 2.5-6h4.5",
  requests: "M13.5 3L5 13.5h6L10.5 21 19 10.5h-6z",
  exchange: "M4 8.5h15l-3.5-3.5M20 15.5H5L8.5 19",
  log: "M6 3.5h12v17H6zM9.5 8.5h5M9.5 12.5h5M9.5 16.5h2.5",
  download: "M12 4v11M7.5 11l4.5 4.5 4.5-4.5M5 19.5h14",
  well: "M5 13l4.5 4.5 10-10.5",
  next: "M9 5l7 7-7 7",
  back: "M15 5l-7 7 7 7",
} as const;

export function Icon({ name }: { readonly name: keyof typeof ICONS }): VNode {
  return (
    <svg class="icon" viewBox="0 0 24 24" aria-hidden="true">
      <path d={ICONS[name]} />
    </svg>
  );
}
