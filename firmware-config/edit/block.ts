/**
 * Reads and writes the marked block in config.txt that holds the settings of the enabled boards. The block
 * also records everything that is needed to undo it, so that no other file has to be kept in step with it.
 */
import { HEADER_BOARDS, type HeaderBoard } from "./headerBoards.ts";
import type { Removed } from "./kernelParameters.ts";

/** config.txt, split at the block. Without a block, `before` is the whole file and there are no boards. */
export type SplitConfig = {
  readonly before: string;
  readonly boards: readonly HeaderBoard[];
  /** The consoles that were removed from cmdline.txt. */
  readonly removed: readonly Removed[];
  readonly after: string;
};

/** Why the boot files cannot be changed, and what to do about it. */
export type Conflict = { readonly kind: "conflict"; readonly why: string; readonly next: string };

const BEGIN = "# BEGIN edso board:";
const END = "# END edso board";
const NOTICE = "# The command `edso board` manages this block. Put your own settings outside it.";
const ADDED_BREAK = "# The file did not end with a line break.";
const REMOVED = /^# Removed from cmdline\.txt at position ([1-9]\d{0,3}): "([^"\s]+[ \t]*)"$/;
const ALL = "[all]";
/** Every line that a block can have, apart from its first and the record of a console. */
const OWN_LINES: ReadonlySet<string> = new Set([
  ...["", NOTICE, ADDED_BREAK, ALL],
  ...HEADER_BOARDS.flatMap(({ lines }) => lines),
]);

/** Splits config.txt at the block. A block that someone has changed is a conflict, so that no line is lost. */
export function splitConfig(text: string): ({ readonly kind: "split" } & SplitConfig) | Conflict {
  const lines = text.split(/(?<=\n)/);
  const bare = lines.map((line) => line.replace(/\r?\n$/, ""));
  const marks = bare.flatMap((line, index) => (line.startsWith(BEGIN) || line === END ? [index] : []));
  const [first, last] = marks;
  if (first === undefined) return { kind: "split", before: text, boards: [], removed: [], after: "" };
  if (last === undefined || marks.length > 2 || bare[first] === END || bare[last] !== END)
    return changedBlock(first, `does not belong to one block from \`${BEGIN}\` to \`${END}\``);
  const ids = (bare[first] ?? "").slice(BEGIN.length).trim().split(/\s+/);
  const unknown = ids.find((id) => !HEADER_BOARDS.some((board) => board.id === id));
  if (unknown !== undefined) return changedBlock(first, `names the unknown board "${unknown}"`);
  const inner = bare.slice(first + 1, last);
  const foreign = inner.findIndex((line) => !OWN_LINES.has(line) && !REMOVED.test(line));
  if (foreign !== -1)
    return changedBlock(
      first + 1 + foreign,
      `has \`${inner[foreign]}\`, which edso did not write, inside edso's block`,
    );
  const before = lines.slice(0, first).join("");
  const after = lines.slice(last + 1).join("");
  return {
    kind: "split",
    before: inner.includes(ADDED_BREAK) && after === "" ? before.replace(/\r?\n$/, "") : before,
    boards: HEADER_BOARDS.filter(({ id }) => ids.includes(id)),
    removed: inner.flatMap(removedIn),
    after,
  };
}

/** Returns the text of config.txt. It has no block if there are no boards. */
export function joinConfig({ before, boards, removed, after }: SplitConfig): string {
  const newline = before.includes("\r\n") ? "\r\n" : "\n";
  // Lines that were added after the block apply to every model, and must still do so without it.
  if (boards.length === 0)
    return before + (after.trim() !== "" && endsInSection(before) ? ALL + newline : "") + after;
  const lacksBreak = before !== "" && !before.endsWith("\n");
  const lines = [
    ...(lacksBreak ? [""] : []),
    `${BEGIN} ${boards.map(({ id }) => id).join(" ")}`,
    NOTICE,
    ...(lacksBreak ? [ADDED_BREAK] : []),
    ...removed.map(({ position, text }) => `# Removed from cmdline.txt at position ${position}: "${text}"`),
    ...boards.flatMap(({ lines: own }) => [ALL, ...own]),
    ALL,
    END,
  ];
  return before + lines.map((line) => line + newline).join("") + after;
}

function removedIn(line: string): readonly Removed[] {
  const [, position, text] = REMOVED.exec(line) ?? [];
  return text === undefined ? [] : [{ position: Number(position), text }];
}

function endsInSection(text: string): boolean {
  return (text.match(/^\[.*\]/gm)?.at(-1) ?? ALL) !== ALL;
}

function changedBlock(index: number, what: string): Conflict {
  const next = "move your own settings out of the block, or restore its lines, then try again";
  return { kind: "conflict", why: `line ${index + 1} of config.txt ${what}`, next };
}
