/** Formats text for people: tables, wrapped lines, money and bytes. */
import { stripVTControlCharacters } from "node:util";
import { coinsText } from "../../../core/market/coins.ts";

/** The default width of a terminal. */
export const NARROW_COLUMNS = 80;
/** Matches the indent of a line, including a short label and the spaces after it. */
const HANGING = /^ *(\S.{0,11}? {2,}|next: |\d+\. )?/;

export type Alignment = "left" | "right";

/**
 * Returns the lines of a table, headings first and without trailing spaces. Columns are left-aligned by
 * default.
 */
export function textTable(
  headings: readonly string[],
  rows: readonly (readonly string[])[],
  alignments: readonly Alignment[] = [],
): readonly string[] {
  const widths = headings.map((heading, column) =>
    rows.reduce((widest, row) => Math.max(widest, (row[column] ?? "").length), heading.length),
  );
  return [headings, ...rows].map((row) =>
    row
      .map((cell, column) => {
        const width = widths[column] ?? 0;
        return alignments[column] === "right" ? cell.padStart(width) : cell.padEnd(width);
      })
      .join("  ")
      .trimEnd(),
  );
}

/**
 * Returns a table whose first `wordColumns` columns are left-aligned text and whose other columns are
 * right-aligned figures.
 */
export function figureTable(
  headings: readonly string[],
  rows: readonly (readonly string[])[],
  wordColumns = 1,
): readonly string[] {
  return textTable(
    headings,
    rows,
    headings.map((_, column) => (column < wordColumns ? "left" : "right")),
  );
}

/** Returns true if every line fits. `columns` is undefined for a pipe, which takes any width. */
export function fits(lines: readonly string[], columns: number | undefined): boolean {
  return columns === undefined || lines.every((line) => stripVTControlCharacters(line).length <= columns);
}

/**
 * Breaks long lines between words, and aligns the continuation with the text after the label. A command in
 * backticks stays on one line if it fits, so that it can be copied.
 */
export function wrapped(text: string, columns: number | undefined): string {
  if (columns === undefined) return text;
  return text.replace(/.+/g, (line) => {
    if (fits([line], columns)) return line;
    const indent = HANGING.exec(stripVTControlCharacters(line))?.[0].length ?? 0;
    const [first = "", ...words] = wordsOf(line, columns - indent);
    const lines = [first];
    for (const word of words) {
      const available = Math.max(0, columns - stripVTControlCharacters(word.trimStart()).length);
      if (fits([`${lines.at(-1)}${word}`], columns)) lines.push(`${lines.pop()}${word}`);
      else lines.push(`${" ".repeat(Math.min(indent, available))}${word.trimStart()}`);
    }
    return lines.join("\n");
  });
}

/** Formats a change of balance in ledger units, with a plus sign if it is positive. */
export function signedCoins(microCoins: string | bigint): string {
  return `${BigInt(microCoins) > 0n ? "+" : ""}${coinsText(microCoins)}`;
}

/**
 * Returns what a trade cost the buyer, including fee and carbon charge. All amounts are whole micro-units as
 * text.
 */
export function spentOn({ paid, fee, carbon }: Readonly<Record<"paid" | "fee" | "carbon", string>>): string {
  return `${BigInt(paid) + BigInt(fee) + BigInt(carbon)}`;
}

/** Splits a line before each run of spaces, except within a span in backticks that fits into `width`. */
function wordsOf(line: string, width: number): readonly string[] {
  return (line.match(/ *(?:`[^`]*`|[^ ])+/g) ?? []).flatMap((word) =>
    fits([word.trimStart()], width) ? [word] : (word.match(/ *[^ ]+/g) ?? []),
  );
}
