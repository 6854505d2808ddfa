/** Parses the numbers of a time series, which may have a decimal point or a decimal comma. */

import { msg } from "../message.ts";
import { normalisedCell } from "../tableFile.ts";
import { amountReader } from "../valueParsers.ts";
import { quoted, type SeriesFile } from "./seriesFile.ts";

/** What portals and spreadsheets write for a value that is not known. */
export const NO_VALUE = /^(\p{Pd}*|\?|#?n[/.]?[aev]\.?|nan|null|none|no_value)$/iu;

/** A longer cell is not a number. This bounds the work of the patterns. */
const MAX_CHARACTERS = 60;
const MAX_EXACT_DIGITS = 15;
const ZERO = "0".charCodeAt(0);
const DECIMAL = /^[-+]?(\d+([.,]\d*)?|[.,]\d+)(e[-+]?\d+)?$/i;
const GROUPED = /^[-+]?\d[\d\s.,'’]*$/;
/** Matches a number whose separator could mark decimals or thousands. */
const AMBIGUOUS = /^[-+]?[1-9]\d{0,2}[.,]\d{3}$/;
const readMillionths = amountReader([], null);

/** A number such as `1,250`, whose separator no other number of the file shows to be a decimal separator. */
export type Ambiguity = {
  readonly text: string;
  readonly line: number;
  /** True if other numbers suggest that it separates thousands. */
  readonly isContradicted: boolean;
};

/** Parses the numbers of one file. It reads `1,250` as a fraction, and collects the evidence for that. */
export class NumberReader {
  readonly #file: SeriesFile;
  readonly #decimalMarks = new Set<string>();
  readonly #ambiguous = new Map<string, Omit<Ambiguity, "isContradicted">>();
  #hasHundreds = false;

  constructor(file: SeriesFile) {
    this.#file = file;
  }

  /**
   * Returns the number in a cell, or NaN if the cell has no value.
   *
   * @param unit may follow the number
   * @param mayBeThousands false where a value of a thousand units or more is not plausible
   */
  read(text: string, unit: string, line: number, mayBeThousands: boolean): number {
    const whole = wholeNumber(text);
    if (whole >= 0) {
      this.#hasHundreds ||= text.length === 3;
      return whole;
    }

    if (text.length > MAX_CHARACTERS) throw this.#invalid(text, line);
    if (DECIMAL.test(text)) return this.#decimal(text, line, mayBeThousands);
    if (text === "") return Number.NaN;

    const plain = withoutUnit(normalisedCell(text), unit).replace("\u2212", "-");
    if (NO_VALUE.test(plain)) return Number.NaN;
    if (DECIMAL.test(plain)) return this.#decimal(plain, line, mayBeThousands);

    const grouped = GROUPED.test(plain) ? readMillionths(plain) : null;
    if (grouped === null || !("value" in grouped)) throw this.#invalid(text, line);
    if (grouped.value % 1_000_000n !== 0n) this.#decimalMarks.add(lastMarkOf(plain));
    return Number(grouped.value) / 1e6;
  }

  /** Returns the first ambiguous number with each separator. Only the whole file can settle them. */
  ambiguities(): readonly Ambiguity[] {
    const isContradicted = this.#hasHundreds || this.#ambiguous.size > 1 || this.#decimalMarks.size > 0;
    return [...this.#ambiguous]
      .filter(([mark]) => !this.#decimalMarks.has(mark))
      .map(([, number]) => ({ ...number, isContradicted }));
  }

  #decimal(text: string, line: number, mayBeThousands: boolean): number {
    const mark = lastMarkOf(text);
    if (mark !== "" && !this.#decimalMarks.has(mark)) {
      if (!AMBIGUOUS.test(text)) this.#decimalMarks.add(mark);
      else if (mayBeThousands && !this.#ambiguous.has(mark)) this.#ambiguous.set(mark, { text, line });
    }
    return Number(mark === "," ? text.replace(",", ".") : text);
  }

  #invalid(text: string, line: number): Error {
    return this.#file.invalid(
      line,
      msg`${quoted(text)} is not a number`,
      msg`correct the value, or leave the cell empty`,
    );
  }
}

/** Returns the value of a text that has only digits, or else -1. Most cells of a large file are such. */
function wholeNumber(text: string): number {
  if (text.length === 0 || text.length > MAX_EXACT_DIGITS) return -1;
  let value = 0;
  for (let at = 0; at < text.length; at += 1) {
    const digit = text.charCodeAt(at) - ZERO;
    if (digit < 0 || digit > 9) return -1;
    value = value * 10 + digit;
  }
  return value;
}

function lastMarkOf(text: string): string {
  for (let at = text.length - 1; at >= 0; at -= 1) {
    const character = text[at];
    if (character === "." || character === ",") return character;
  }
  return "";
}

function withoutUnit(text: string, unit: string): string {
  return text.toLowerCase().endsWith(unit.toLowerCase()) ? text.slice(0, -unit.length).trim() : text;
}
