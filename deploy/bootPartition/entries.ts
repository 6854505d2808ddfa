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
/** The maximum nesting depth. The deepest valid value is a table with a list. */
const MAX_DEPTH = 4;

/** Returns every setting in the file, and an error for each line that cannot be parsed. */
export function readEntries(text: string): Entries {
  const lines = text.split(LINE_END);
  const entries: Entry[] = [];
  const refusals: Refusal[] = [];
  for (let index = 0; index < lines.length; index++) {
    const line = lines[index] ?? "";
    // No two sections share a setting's name, and users easily omit a heading, so headings are skipped.
    if (NOTHING.test(line) || HEADING.test(line)) continue;
    const [, key, written] = SETTING.exec(line) ?? [];
    if (key === undefined || written === undefined) refusals.push(noSetting(index + 1));
    else {
      const assigned = readValue(written, lines.slice(index + 1, index + MAX_VALUE_LINES));
      if ("fault" in assigned) refusals.push(unreadable(key, assigned.fault, index + 1));
      else {
        entries.push(...placed(key, assigned.value, index + 1));
        index += assigned.lines;
      }
    }
  }
  return { entries, refusals };
}

/** Normalises `a.b = 1` and `a = { b = 1 }` to `b = 1`. */
function placed(key: string, value: Written, line: number): readonly Entry[] {
  if (!isFields(value)) return [{ key: key.slice(key.lastIndexOf(".") + 1), value, line }];
  return Object.entries(value).map(([name, inner]) => ({ key: name, value: inner, line }));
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
