/** The `--csv` option, and `--separator` for spreadsheets that expect another separator. */
import { type Command, Option } from "commander";
import type { CsvSeparator } from "../../../core/ledger/reports/csv.ts";

const SEPARATORS = { ",": ",", comma: ",", ";": ";", semicolon: ";", tab: "\t" } as const;

/** Options that {@link withCsv} adds. */
export type CsvFlags = { readonly csv?: boolean; readonly separator?: keyof typeof SEPARATORS };

/** Adds `--csv` and `--separator`. `rows` describes the output in the help text. */
export function withCsv(command: Command, rows: string): Command {
  return command
    .addOption(new Option("--csv", `print ${rows} as CSV, with units in the header`).conflicts("json"))
    .addOption(
      new Option("--separator <mark>", "CSV separator; a semicolon also selects the decimal comma")
        .choices(Object.keys(SEPARATORS))
        .implies({ csv: true })
        .conflicts("json"),
    );
}

export function separatorOf({ separator = "," }: CsvFlags): CsvSeparator {
  return SEPARATORS[separator];
}
