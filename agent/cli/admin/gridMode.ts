/**
 * Prompts for the grid mode, islanded or grid-tied. It is permanent, so the user should choose it explicitly.
 */

import { usageError } from "../../app/failures/appError.ts";
import { GRID_MODES, type GridMode } from "../../core/membership/genesis.ts";
import type { Terminal } from "../shared/terminal/terminal.ts";
import { wrapped } from "../shared/terminal/text.ts";

/** What happens in each mode when the street generates too little. */
export const AT_NIGHT: Readonly<Record<GridMode, string>> = {
  "grid-tied": "at night, energy that neighbours cannot supply is bought from the supplier",
  islanded: "no supplier: at night, consumption is limited to what neighbours supply, which can be 0 Wh",
};

/**
 * Asks for the grid mode.
 *
 * @throws AppError `CLI_USAGE` unless the answer is a mode or a prefix of one
 */
export async function askMode(terminal: Terminal): Promise<GridMode> {
  terminal.error(
    wrapped(GRID_MODES.map((mode) => `  ${mode.padEnd(10)} ${AT_NIGHT[mode]}\n`).join(""), terminal.columns),
  );
  const { text } = await terminal.ask(
    "This cannot be changed later. Is the street islanded or grid-tied? ",
    "shown",
  );
  const answer = text.trim().toLowerCase().replace(" ", "-");
  const mode = GRID_MODES.find((one) => answer !== "" && one.startsWith(answer));
  if (mode !== undefined) return mode;
  throw usageError(
    `invalid answer ${JSON.stringify(text)}`,
    "answer islanded or grid-tied, or use --mode; nothing was written",
  );
}
