/**
 * Reads the steps of a guide: its shell blocks, the output that it promises, and the files that it shows.
 *
 * @source docs/contributing/testing.md, "Guides"
 */

import { readFileSync } from "node:fs";
import { resolve } from "node:path";

/** A fenced block, with the HTML comment on the line before it. */
const BLOCK = /^( *)(?:<!-- (.*?) -->\n+ *)?```(\w*)\n([\s\S]*?)^ *```/gm;

/** A block that the reader types, or saves as a file. */
export type GuideStep = {
  /** The line of the page on which the block begins. */
  readonly line: number;
  readonly text: string;
} & (
  | { readonly kind: "file"; readonly path: string }
  | { readonly kind: "not-run"; readonly reason: string }
  | { readonly kind: "run"; readonly exit: number; readonly expected: readonly string[] }
  | { readonly kind: "background"; readonly expected: readonly string[] }
);

/**
 * Returns a page with only the named sections and their subsections. Other lines are empty, so line numbers hold.
 *
 * @param part a path from the repository's root, optionally followed by `#` and anchors with commas between them. An
 *   anchor that ends with `!` leaves out the subsections.
 */
export function guideText(part: string): string {
  const [path = "", anchors] = part.split("#");
  const page = readFileSync(resolve(import.meta.dirname, "../../..", path), "utf8");
  if (anchors === undefined) return page;
  const missing = new Set(anchors.split(","));
  let isCode = false;
  let keptBelow = Number.POSITIVE_INFINITY;
  const lines = page.split("\n").map((line) => {
    if (/^ *```/.test(line)) isCode = !isCode;
    const [, hashes = "", title = ""] = (!isCode && /^(#+) (.*)/.exec(line)) || [];
    if (hashes !== "" && hashes.length <= keptBelow) {
      const anchor = title
        .toLowerCase()
        .replace(/[^\w -]/g, "")
        .replaceAll(" ", "-");
      keptBelow = missing.delete(anchor)
        ? hashes.length
        : missing.delete(`${anchor}!`)
          ? 6
          : Number.POSITIVE_INFINITY;
    }
    return Number.isFinite(keptBelow) ? line : "";
  });
  if (missing.size > 0) throw new Error(`${path} has no section ${[...missing]}`);
  return lines.join("\n");
}

/** Returns the steps in order. A `text` block is the expected output of the `sh` block before it in its section. */
export function guideSteps(page: string): readonly GuideStep[] {
  const blocks = [...page.matchAll(BLOCK)].map((found) => {
    const [whole, indent = "", note = "", language, body = ""] = found;
    const text = body.replace(new RegExp(`^${indent}`, "gm"), "");
    return { note, language, text, start: found.index, end: found.index + whole.length };
  });
  return blocks.flatMap(({ note, language, text, start, end }, at): GuideStep[] => {
    const place = { line: page.slice(0, start).split("\n").length, text };
    if (note.startsWith("file: ")) return [{ ...place, kind: "file", path: note.slice("file: ".length) }];
    if (language !== "sh") return [];
    if (note.startsWith("not run: ")) return [{ ...place, kind: "not-run", reason: note }];
    const next = blocks[at + 1];
    const isOutput =
      next?.language === "text" && next.note === "" && !/^#/m.test(page.slice(end, next.start));
    const expected = isOutput ? next.text.split("\n").filter((line) => line.trim() !== "") : [];
    if (note === "keeps running") return [{ ...place, kind: "background", expected }];
    const exit = Number(/^exits with status (\d+)$/.exec(note)?.[1] ?? 0);
    if (exit === 0 && note !== "") throw new Error(`line ${place.line} has an unknown note: ${note}`);
    return [{ ...place, kind: "run", exit, expected }];
  });
}

/**
 * Returns the expected lines that the output lacks. Spacing and line breaks do not count. A word that contains a
 * digit matches any word, and `…` matches any text.
 */
export function missingLines(expected: readonly string[], output: string): readonly string[] {
  const flat = output.replace(/\s+/g, " ");
  return expected.filter((line) => {
    const parts = line.split("…").map((part) => part.trim().split(/\s+/).map(wordPattern).join(" "));
    return !new RegExp(parts.join(".*?")).test(flat);
  });
}

function wordPattern(word: string): string {
  return /\d/.test(word) ? "\\S+" : word.replace(/[.*+?^${}()|[\]\\]/g, "\\$&");
}
