/**
 * Draws the page: what is to be seen is described anew each time, and only what differs is changed, so that whoever
 * types goes on typing. Text stays text: nothing is ever parsed as markup.
 */

import type { Child, Drawn, Props } from "../../markup.ts";

export { type Child, type Drawn, h, type Props } from "../../markup.ts";

const SVG = "http://www.w3.org/2000/svg";
/** What each element was last given; `key` says which one it is. */
const given = new WeakMap<Element, Props>();

/** @param parent whose children are to be these */
export function draw(parent: Element, ...children: readonly Child[]): void {
  const wanted = flat(children);
  for (const [at, child] of wanted.entries()) {
    const old = parent.childNodes[at];
    const node = nodeFor(old, child, parent);
    if (old === undefined) parent.append(node);
    else if (node !== old) old.replaceWith(node);
  }
  while (parent.childNodes.length > wanted.length) parent.lastChild?.remove();
}

function flat(children: readonly Child[]): readonly (Drawn | string)[] {
  return children.flatMap((child) => {
    if (child === null || child === false || child === "") return [];
    if (Array.isArray(child)) return flat(child);
    return [typeof child === "number" ? String(child) : (child as Drawn | string)];
  });
}

function nodeFor(old: ChildNode | undefined, child: Drawn | string, parent: Element): ChildNode {
  if (typeof child === "string") {
    if (!(old instanceof Text)) return document.createTextNode(child);
    if (old.data !== child) old.data = child;
    return old;
  }
  const element = old instanceof Element && isSame(old, child) ? old : newElement(child.tag, parent);
  draw(element, ...child.children);
  // A choice can only be made among what is there.
  give(element, child.props);
  return element;
}

function isSame(element: Element, { tag, props }: Drawn): boolean {
  return element.localName === tag && given.get(element)?.key === props.key;
}

function newElement(tag: string, parent: Element): Element {
  const isDrawing = tag === "svg" || parent.namespaceURI === SVG;
  return isDrawing ? document.createElementNS(SVG, tag) : document.createElement(tag);
}

function give(element: Element, props: Props): void {
  const before = given.get(element) ?? {};
  given.set(element, props);
  for (const name of new Set([...Object.keys(before), ...Object.keys(props)])) {
    const value = props[name];
    if (name === "key" || (value === before[name] && name !== "value" && name !== "checked")) continue;
    if (name.startsWith("on")) Object.assign(element, { [name]: value ?? null });
    else if (name === "value" || name === "checked") giveState(element, name, value);
    else if (value === undefined || value === null || value === false) element.removeAttribute(name);
    else element.setAttribute(name, value === true ? "" : String(value));
  }
}

/** What somebody typed is changed only when the page means something else. */
function giveState(element: Element, name: "value" | "checked", value: Props[string]): void {
  const field = element as HTMLInputElement;
  if (value === undefined || value === null || field[name] === value) return;
  Object.assign(field, { [name]: value });
}
