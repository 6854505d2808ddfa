/** Prints how the columns of an imported file were understood. */
import { type ColumnReport, columnLines } from "../../../input/columnReport.ts";
import type { Terminal } from "./terminal.ts";
import { wrapped } from "./text.ts";

/** Writes the report to standard error, so that it also appears with `--json` and does not disturb that output. */
export function printColumns(terminal: Terminal, report: ColumnReport): void {
  terminal.error(wrapped(`${columnLines(report).join("\n")}\n`, terminal.columns));
}
