/** Formats the tables of the generated reference pages. */

/** Returns a Markdown table. Outside backticks, `<` is escaped so that a placeholder is not read as HTML. */
export function markdownTable(headings: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]) => `| ${cells.map(escaped).join(" | ")} |\n`;
  return `${line(headings)}|${"---|".repeat(headings.length)}\n${rows.map(line).join("")}`;
}

function escaped(cell: string): string {
  return cell.replace(/`[^`]*`|</g, (found) => (found === "<" ? "&lt;" : found)).replaceAll("|", "\\|");
}
