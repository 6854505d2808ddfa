/** Tells the user how each column of an imported table was understood, and which columns were ignored. */

import type { Encoding } from "../files/textEncoding.ts";
import { msg } from "./message.ts";

/** One column of a file. */
export type ColumnUse = {
  /** The heading as written, or `column 7` if it has none. */
  readonly heading: string;
  /** What the column was read as, or null if it was ignored. */
  readonly readAs: string | null;
};

/** The code page that was guessed for a file. */
export type EncodingGuess = {
  readonly encoding: Encoding;
  readonly alternative: Encoding;
  /** The first words that would read differently in the alternative. */
  readonly words: readonly string[];
};

/** How a table was read. */
export type ColumnReport = {
  readonly columns: readonly ColumnUse[];
  /** Null if the file is Unicode or plain ASCII, or if the user has named its encoding. */
  readonly guessedEncoding: EncodingGuess | null;
};

/** Longer headings are cut, because a wrong file can have whole paragraphs in its first row. */
const MAX_HEADING_CHARACTERS = 40;

/** Returns a column with its heading in the form that reports show. `place` counts from 0. */
export function columnUse(heading: string, place: number, readAs: string | null): ColumnUse {
  const characters = [...heading.replace(/[\p{Cc}\p{Bidi_Control}\s]+/gu, " ").trim()];
  const shown = characters.slice(0, MAX_HEADING_CHARACTERS).join("");
  const cut = characters.length > MAX_HEADING_CHARACTERS ? "…" : "";
  return { heading: shown === "" ? msg`column ${place + 1}` : `${shown}${cut}`, readAs };
}

/** Returns the report as lines for a terminal. */
export function columnLines({ columns, guessedEncoding }: ColumnReport): readonly string[] {
  const read = columns.flatMap(({ heading, readAs }) => (readAs === null ? [] : `"${heading}" as ${readAs}`));
  const ignored = columns.flatMap(({ heading, readAs }) => (readAs === null ? `"${heading}"` : []));
  return [
    `columns read: ${read.join(", ")}`,
    ...(ignored.length > 0 ? [`columns ignored: ${ignored.join(", ")}`] : []),
    ...(guessedEncoding === null ? [] : [encodingLine(guessedEncoding)]),
  ];
}

function encodingLine({ encoding, alternative, words }: EncodingGuess): string {
  const assumed = `encoding: assumed to be ${encoding}`;
  if (words.length === 0) return assumed;
  return `${assumed}, which gives ${words.join(", ")}; if that is misspelt, use --encoding ${alternative}`;
}
