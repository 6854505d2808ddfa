/** Writes SVG elements with attributes and children. All text is escaped, and the output is deterministic. */

/** An element as text that is already escaped. */
export type Svg = string & { readonly __svg: true };
/** Attributes in the order in which they are written; numbers in user units. */
export type Attributes = Readonly<Record<string, string | number>>;

/** A screen cannot show less than a tenth of a pixel. */
const DECIMALS = 1;

/**
 * Returns an element. It takes one line if it has no children, and otherwise one line for each child. Children are
 * painted in order.
 */
export function element(name: string, attributes: Attributes = {}, children: readonly Svg[] = []): Svg {
  const open = [name, ...Object.entries(attributes).map(([key, value]) => `${key}="${attributeOf(value)}"`)];
  if (children.length === 0) return `<${open.join(" ")}/>` as Svg;
  return `<${open.join(" ")}>\n${children.join("\n")}\n</${name}>` as Svg;
}

/** Returns an element that contains text, on one line. */
export function textElement(name: string, attributes: Attributes, content: string): Svg {
  const open = [name, ...Object.entries(attributes).map(([key, value]) => `${key}="${attributeOf(value)}"`)];
  return `<${open.join(" ")}>${escaped(content)}</${name}>` as Svg;
}

/** Returns the content of an SVG file with this root element. */
export function svgFile(root: Svg): string {
  return `<?xml version="1.0" encoding="UTF-8"?>\n${root}\n`;
}

/** Formats a value in user units without needless digits. */
export function coordinate(value: number): string {
  if (!Number.isFinite(value)) throw new RangeError(`no coordinate: ${value}`);
  return String(Number(value.toFixed(DECIMALS)));
}

function attributeOf(value: string | number): string {
  return typeof value === "number" ? coordinate(value) : escaped(value);
}

function escaped(text: string): string {
  return text
    .replaceAll("&", "&amp;")
    .replaceAll("<", "&lt;")
    .replaceAll(">", "&gt;")
    .replaceAll('"', "&quot;");
}
