/** Renders browser components that use no hooks, without a browser. */

import { type ComponentChildren, type FunctionComponent, toChildArray } from "preact";
import { type Child, h, markupText, type Props } from "../../../agent/base/markup.ts";

/** Returns the HTML of some elements. */
export function renderedText(children: ComponentChildren): string {
  return markupText(markupOf(children));
}

function markupOf(nodes: ComponentChildren): Child {
  return toChildArray(nodes).map((node) => {
    if (typeof node !== "object") return node;
    if (typeof node.type !== "string") return markupOf((node.type as FunctionComponent)(node.props));
    const { children, ...props } = node.props;
    const attributes = Object.entries(props).filter(([name]) => !name.startsWith("on"));
    return h(node.type, Object.fromEntries(attributes) as Props, markupOf(children));
  });
}
