/** Fits the verdict, the worst faults and the main facts of a gateway on one screen. */

import type { FaultView } from "../../api/health.ts";
import type { StatusView } from "../../api/status.ts";
import { NARROW_COLUMNS, wrapped } from "../shared/terminal/text.ts";
import { faultLines, verdictLine } from "./healthText.ts";

/** The terminal has 24 lines, and the shell's prompt needs one. */
const SCREEN_LINES = 23;
/** The faults leave the other lines for the facts. */
const FAULT_LINES = 13;
/** Many faults of one kind must not push a different fault off the screen. */
const FAULTS_OF_A_CODE = 2;

/**
 * Returns the text of `edso status`. It shows the same lines in a pipe and in a wide terminal as in 80 columns.
 *
 * @param facts groups of lines, most important first; a group that does not fit is left out
 */
export function statusSummary(
  status: StatusView,
  facts: readonly (readonly string[])[],
  terminal: { readonly hasColour: boolean; readonly columns?: number | undefined },
): string {
  const narrow = { hasColour: false, columns: Math.min(terminal.columns ?? Infinity, NARROW_COLUMNS) };
  const heightOf = (lines: readonly string[]) => wrapped(lines.join("\n"), narrow.columns).split("\n").length;
  const { faults } = status.health;
  const verdict = verdictLine(status, terminal.hasColour);
  const few = faults.filter((one, at) => rankAmongSameCode(faults, at, one) < FAULTS_OF_A_CODE);
  const shown = fitting(few, FAULT_LINES, (one) => faultLines(one, status.now, narrow).length);
  const hidden = faults.length - shown.taken.length;
  const more = hidden === 0 ? [] : [`  … and ${hidden} more; \`edso status --verbose\` lists them all`];
  const free = SCREEN_LINES - heightOf([verdict, ...more, ""]) - shown.lines;
  const groups = fitting(
    facts.filter((group) => group.length > 0),
    free,
    heightOf,
  );
  return [
    wrapped(verdict, terminal.columns),
    ...shown.taken.flatMap((one) => faultLines(one, status.now, terminal)),
    ...more,
    "",
    wrapped(groups.taken.flat().join("\n"), terminal.columns),
    "",
  ].join("\n");
}

function rankAmongSameCode(faults: readonly FaultView[], at: number, { code }: FaultView): number {
  return faults.slice(0, at).filter((one) => one.code === code).length;
}

/** Takes the items that fit into a number of lines, in their order. */
function fitting<Item>(items: readonly Item[], most: number, heightOf: (item: Item) => number) {
  let lines = 0;
  const taken = items.filter((item) => {
    const fits = lines + heightOf(item) <= most;
    if (fits) lines += heightOf(item);
    return fits;
  });
  return { taken, lines };
}
