/** The error for a bank's table that can be read once the user has said what its columns mean. */

import { ConfigError, type FaultAdvice } from "../../config/text/configError.ts";
import { tableFault } from "../../config/text/tableFile.ts";
import type { StatementColumn } from "./statement.ts";

export class ColumnsError extends ConfigError {
  /** Every column, as far as it was understood. */
  readonly columns: readonly StatementColumn[];

  constructor(
    name: string,
    line: number,
    columns: readonly StatementColumn[],
    { message, fix }: FaultAdvice,
  ) {
    super("TABLE_INVALID", name, [tableFault(line, "", message, fix)]);
    this.columns = columns;
  }
}
