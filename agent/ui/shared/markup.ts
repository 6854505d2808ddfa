/** Shows a part of a document that the server also writes, such as a table of a bill. */

import { type ComponentChildren, createElement } from "preact";
import type { Child } from "../../base/markup.ts";

/** Renders markup as elements. Its text is never parsed as HTML. */
export function Markup({ content }: { readonly content: Child }): ComponentChildren {
  return nodesOf(content);
}

function nodesOf(child: Child): ComponentChildren {
  if (child === null || typeof child !== "object") return child;
  return "tag" in child ? createElement(child.tag, child.props, nodesOf(child.children)) : child.map(nodesOf);
}
