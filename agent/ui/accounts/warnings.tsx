/** Shows messages that the server has worded in the user's language. */

import type { VNode } from "preact";
import { withManualLinks } from "../shared/manualLinks.tsx";

export function Notes({ texts }: { readonly texts: readonly string[] }): VNode[] {
  return texts.map((text) => (
    <p>{withManualLinks(text.replace(/^(?!edso|docs|\S+\.\w)./, (first) => first.toUpperCase()))}</p>
  ));
}

export function Warnings({ texts }: { readonly texts: readonly string[] }): VNode | null {
  return texts.length === 0 ? null : (
    <div class="notice">
      <Notes texts={texts} />
    </div>
  );
}
