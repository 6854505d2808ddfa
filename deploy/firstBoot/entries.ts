/**
 * Parses edso.toml one setting at a time, so that an invalid line does not affect the others. An unquoted
 * value is taken literally, and curly quotes from a word processor are treated as straight quotes.
 */
import { parse } from "smol-toml";
import type { Refusal } from "./refusal.ts";

/** A value as it was written. Numbers, dates and booleans are kept as text. */
export type Written = string | readonly Written[] | { readonly [key: string]: Written };

/** One setting and its position in the file. */
export type Entry = {
  /** The section that the setting is in, in lower case. It is empty before the first heading. */
  readonly table: string;
  /** The ordinal of the section's heading, which distinguishes two sections with the same name. */
  readonly heading: number;
  readonly key: string;
  readonly value: Written;
  /** The line number, starting at 1. */
  readonly line: number;
};

/** The settings in a file, and the lines that could not be parsed. */
export type Entries = { readonly entries: readonly Entry[]; readonly refusals: readonly Refusal[] };

type Assigned = { readonly value: Written; readonly lines: number } | { readonly fault: string };

const LINE_END = /\r\n|\r|\n/;
/** Matches a blank line, a comment, or a Markdown code fence that was copied from a web page. */
const NOTHING = /^\s*(#.*|```\w*\s*)?$/;
const HEADING = /^\s*\[+\s*["']?([\p{L}\d_. -]+?)["']?\s*\]*\s*(#.*)?$/u;
/** Matches `key = value`, and also `key: value` as in edso.yaml. */
const SETTING = /^\s*["']?([\p{L}\d_.-]+)["']?\s*[=:]\s*(.*)$/u;
const QUOTED = /^["'[{“”„‟«»‘’‚]/;
const MAY_GO_ON = /^(\[|\{|"""|''')/;
/** The maximum number of lines in a list or a multi-line string. */
const MAX_VALUE_LINES = 64;
/** The maximum nesting depth. The deepest valid value is a list of meters, each of which is a table. */
const MAX_DEPTH = 4;

/** Returns every setting in the file, and an error for each line that cannot be parsed. */
export function readEntries(text: string): Entries {
  const lines = text.split(LINE_END);
  const entries: Entry[] = [];
  const refusals: Refusal[] = [];
  let table = "";
  let heading = 0;
  for (let index = 0; index < lines.length; index++) {
    const line = lines[index] ?? "";
    if (NOTHING.test(line)) continue;
    const named = HEADING.exec(line)?.[1];
    const [, key, written] = SETTING.exec(line) ?? [];
    if (named !== undefined) [table, heading] = [named.toLowerCase(), heading + 1];
    else if (key === undefined || written === undefined) refusals.push(noSetting(index + 1));
    else {
      const assigned = readValue(written, lines.slice(index + 1, index + MAX_VALUE_LINES));
      if ("fault" in assigned) refusals.push(unreadable(key, assigned.fault, index + 1));
      else {
        entries.push(...placed(table, heading, key, assigned.value, index + 1));
        index += assigned.lines;
      }
    }
  }
  return { entries, refusals };
}

/** Normalises `a.b = 1` and `a = { b = 1 }` to the equivalent of `b = 1` under `[a]`. */
function placed(table: string, heading: number, key: string, value: Written, line: number): readonly Entry[] {
  const [first = "", ...rest] = key.split(".");
  if (rest.length > 0 && table === "")
    return placed(first.toLowerCase(), heading, rest.join("."), value, line);
  if (table !== "" || typeof value === "string") return [{ table, heading, key, value, line }];
  const tables = Array.isArray(value) ? value : [value];
  if (!tables.every(isFields)) return [{ table, heading, key, value, line }];
  return tables.flatMap((fields, nth) =>
    Object.entries(fields).map(([name, inner]) => ({
      table: key.toLowerCase(),
      // A fractional ordinal sorts these between the previous heading and the next.
      heading: heading + (nth + 1) / (tables.length + 1),
      key: name,
      value: inner,
      line,
    })),
  );
}

function isFields(value: Written): value is { readonly [key: string]: Written } {
  return typeof value === "object" && !Array.isArray(value);
}

function readValue(written: string, following: readonly string[]): Assigned {
  if (!QUOTED.test(written)) return bareText(written);
  const one = parsed(written);
  if (!("fault" in one) || !MAY_GO_ON.test(written)) return one;
  let text = written;
  for (const [index, line] of following.entries()) {
    // The next setting or heading has started, so this value is unterminated.
    if (SETTING.test(line) || /^\s*\[+[\w-]+\]+\s*$/.test(line)) break;
    text += `\n${line}`;
    const more = parsed(text);
    if (!("fault" in more)) return { ...more, lines: index + 1 };
  }
  return one;
}

function bareText(written: string): Assigned {
  const text = written.replace(/(^|\s)#.*$/, "").trim();
  if (text.includes("#")) return { fault: 'a "#" starts a comment unless the value is in quotes' };
  return { value: text, lines: 0 };
}

function parsed(written: string): Assigned {
  const straight = written.replace(/[“”„‟«»]/g, '"');
  // In double quotes, a backslash starts an escape sequence. If the sequence is invalid, assume that the
  // backslash is part of a password.
  const literal = straight.replace(/^"([^"']*)"/, "'$1'");
  const candidates = [written, straight, straight.replace(/[‘’‚]/g, "'"), literal];
  for (const text of new Set(candidates)) {
    try {
      const { value } = parse(`value = ${text}`, {
        integersAsBigInt: true,
        maxDepth: MAX_DEPTH,
        unsafeKeyBehaviour: "throw",
      });
      return { value: asWritten(value), lines: 0 };
    } catch {
      // Try the next interpretation.
    }
  }
  return { fault: "there is a missing or extra quote, bracket or comma" };
}

function asWritten(value: unknown): Written {
  if (Array.isArray(value)) return value.map(asWritten);
  if (typeof value !== "object" || value === null || value instanceof Date) return String(value);
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, asWritten(inner)]));
}

/**
 * Creates the error for a line that is not a setting. The line's text is not repeated, because it may be a
 * key or a password.
 */
function noSetting(line: number): Refusal {
  return {
    line,
    code: "CARD_SYNTAX",
    what: "this line is not a setting",
    why: "it has no = between a name and a value",
    next: 'write name = "value", or start the line with # if it is a comment',
  };
}

function unreadable(key: string, why: string, line: number): Refusal {
  const next = `write ${key} = "value", with one straight quote before the value and one after it`;
  return { line, code: "CARD_SYNTAX", what: `${key} cannot be read`, why, next };
}
