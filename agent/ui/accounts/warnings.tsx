/** Shows messages that the server has worded in the user's language. */

import type { ComponentChildren, VNode } from "preact";
import { withManualLinks } from "../shared/manualLinks.tsx";

/** A message puts the name of a setting or a command in backticks. */
const QUOTED = /`([^`]+)`/;

export function Notes({ texts }: { readonly texts: readonly string[] }): VNode[] {
  return texts.map((text) => <p>{withMarkup(asSentence(text))}</p>);
}

/** Begins a message with a capital letter, unless its first word is a name that has none. */
export function asSentence(text: string): string {
  return text.replace(/^(?!edso|docs|\S+\.\w)./, (first) => first.toUpperCase());
}

/** Shows a message with quotation marks in place of backticks, and with links to the manual. */
export function withMarkup(text: string): ComponentChildren {
  return text.split(QUOTED).map((part, at) => (at % 2 === 0 ? withManualLinks(part) : <q>{part}</q>));
}

export function Warnings({ texts }: { readonly texts: readonly string[] }): VNode | null {
  return texts.length === 0 ? null : (
    <div class="notice">
      <Notes texts={texts} />
    </div>
  );
}
