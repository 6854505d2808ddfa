/** Tables and sections as Markdown. */

/** A column's heading, and whether the column holds numbers. */
export type Column = { readonly head: string; readonly isNumber: boolean };
/** Cells, one for each column. */
export type Row = readonly string[];

/** Marks an empty cell. */
export const NONE = "–";

/** Returns a left-aligned column. */
export function text(head: string): Column {
  return { head, isNumber: false };
}

/** Returns a right-aligned column. */
export function number(head: string): Column {
  return { head, isNumber: true };
}

/** Returns a Markdown table. */
export function table(columns: readonly Column[], rows: readonly Row[]): string {
  const line = (cells: Row) => `| ${cells.join(" | ")} |`;
  return [
    line(columns.map(({ head }) => head)),
    `|${columns.map(({ isNumber }) => (isNumber ? "---:" : "---")).join("|")}|`,
    ...rows.map(line),
  ].join("\n");
}

/** Returns a Markdown section with a heading. */
export function section(title: string, content: string): string {
  return `## ${title}\n\n${content}`;
}
