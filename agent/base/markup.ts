/** Represents markup as data. The web UI renders it in the browser, and bills are printed from it. */
type Listener = (event: Event) => void;
export type Props = Readonly<Record<string, string | number | boolean | null | undefined | Listener>>;
export type MarkupElement = {
  readonly tag: string;
  readonly props: Props;
  readonly children: readonly Child[];
};
export type Child = MarkupElement | string | number | null | false | readonly Child[];

/** Creates an element, for example `h("p", { class: "quiet" }, "text")`. */
export function h(tag: string, props: Props = {}, ...children: readonly Child[]): MarkupElement {
  return { tag, props, children };
}

/** Serialises markup to HTML, escaping all text and attribute values. */
export function markupText(child: Child): string {
  if (child === null || child === false) return "";
  if (typeof child !== "object")
    return String(child).replace(/[&<>"]/g, (mark) => `&#${mark.charCodeAt(0)};`);
  if (!("tag" in child)) return child.map(markupText).join("");
  const props = Object.entries(child.props).map(([name, value]) =>
    value === undefined ? "" : ` ${name}="${markupText(String(value))}"`,
  );
  return `<${child.tag}${props.join("")}>${markupText(child.children)}</${child.tag}>`;
}
