/**
 * A minimal virtual DOM. Each render describes the whole screen and only the differences are applied, so
 * typing is not interrupted. Text is never parsed as markup.
 */

import type { Child, MarkupElement, Props } from "../../base/markup.ts";

export { type Child, h, type MarkupElement, type Props } from "../../base/markup.ts";

const SVG = "http://www.w3.org/2000/svg";
/** The props that were last applied to each element. The `key` prop identifies the element. */
const given = new WeakMap<Element, Props>();

/** Updates the child nodes of `parent` to match `children`. */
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

/** Adds a style sheet to the page, and resolves once it has loaded or failed to load. */
export function loadStyle(href: string): Promise<unknown> {
  const stylesheet = Object.assign(document.createElement("link"), { rel: "stylesheet", href });
  document.head.append(stylesheet);
  return new Promise((done) => Object.assign(stylesheet, { onload: done, onerror: done }));
}

function flat(children: readonly Child[]): readonly (MarkupElement | string)[] {
  return children.flatMap((child) => {
    if (child === null || child === false || child === "") return [];
    if (Array.isArray(child)) return flat(child);
    return [typeof child === "number" ? String(child) : (child as MarkupElement | string)];
  });
}

function nodeFor(old: ChildNode | undefined, child: MarkupElement | string, parent: Element): ChildNode {
  if (typeof child === "string") {
    if (!(old instanceof Text)) return document.createTextNode(child);
    if (old.data !== child) old.data = child;
    return old;
  }
  const element = old instanceof Element && isSame(old, child) ? old : newElement(child.tag, parent);
  draw(element, ...child.children);
  // Props are applied after the children, because a select's value must match an existing option.
  give(element, child.props);
  return element;
}

function isSame(element: Element, { tag, props }: MarkupElement): boolean {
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

/** Sets a field's value or checked state only if it differs, so that the user's input is not disturbed. */
function giveState(element: Element, name: "value" | "checked", value: Props[string]): void {
  const field = element as HTMLInputElement;
  if (value === undefined || value === null || field[name] === value) return;
  Object.assign(field, { [name]: value });
}
