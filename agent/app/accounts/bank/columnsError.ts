/** The error for a bank's table that can be read once the user has said what its columns mean. */

import type { ColumnField } from "../../../config/stored/bankImportsFile.ts";
import { ConfigError, type FaultAdvice } from "../../../input/configError.ts";
import { tableFault } from "../../../input/tableFile.ts";
import type { StatementColumn } from "./statement.ts";

/** What the user has to say, for the two usual cases. The web UI asks it in the user's language. */
export type ColumnsQuestion =
  | { readonly kind: "missing"; readonly fields: readonly ColumnField[] }
  | { readonly kind: "direction"; readonly key: string };

export type ColumnsAdvice = FaultAdvice & { readonly question?: ColumnsQuestion };

export class ColumnsError extends ConfigError {
  /** Every column, as far as it was understood. */
  readonly columns: readonly StatementColumn[];
  readonly question: ColumnsQuestion | undefined;

  constructor(
    name: string,
    line: number,
    columns: readonly StatementColumn[],
    { message, fix, question }: ColumnsAdvice,
  ) {
    super("TABLE_INVALID", name, [tableFault(line, "", message, fix)]);
    this.columns = columns;
    this.question = question;
  }
}
