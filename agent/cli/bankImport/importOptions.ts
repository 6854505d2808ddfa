/** The options of the commands that import a bank file. An invalid option throws AppError `CLI_USAGE`. */

import { type Command, Option } from "commander";
import { usageError } from "../../app/failures/appError.ts";
import {
  type Answers,
  COLUMN_FIELDS,
  type ColumnMapping,
  columnMapping,
  SKIP,
} from "../../config/stored/bankImportsFile.ts";
import { readSiteAccount } from "../../core/market/siteAccount.ts";
import { DATE_ORDERS, type DateOrder } from "../../input/valueParsers.ts";
import { type EncodingFlag, encodingOption } from "../shared/options/encodingOption.ts";

export type ImportFlags = EncodingFlag & {
  readonly dates?: DateOrder;
  readonly column?: readonly string[];
  readonly debitValue?: readonly string[];
  readonly finalValue?: readonly string[];
  readonly answer?: readonly string[];
  readonly preview?: boolean;
  readonly expect?: string;
  readonly yes?: boolean;
  readonly json?: boolean;
};

/** Adds the options of {@link ImportFlags} except `--yes` and `--json`. */
export function withImportOptions(command: Command): Command {
  const collect = (value: string, earlier: readonly string[] = []) => [...earlier, value];
  return command
    .addOption(
      new Option(
        "--dates <order>",
        "order of day and month in the file, for ambiguous dates such as 01/02/2027",
      ).choices(DATE_ORDERS),
    )
    .addOption(encodingOption())
    .option(
      "--column <heading=field>",
      `what a column holds: ${COLUMN_FIELDS.join(", ")}, or ignore; repeatable, and kept for files with the same headings`,
      collect,
    )
    .option(
      "--debit-value <text>",
      "value of the direction column for money going out; repeatable and kept",
      collect,
    )
    .option(
      "--final-value <text>",
      "value of the status column for a completed payment; repeatable and kept",
      collect,
    )
    .option("--answer <row=account>", "the account of the row with this id, or skip; repeatable", collect)
    .option("--preview", "show what would be recorded, and sign nothing")
    .option(
      "--expect <digest>",
      "record the payments only if they are those of the preview with this digest",
    );
}

/**
 * Returns the mapping that the options give, or undefined if they give none. The order of dates belongs to it
 * only together with columns, because lists from different people can have the same headings.
 */
export function mappingOf({
  column = [],
  debitValue,
  finalValue,
  dates,
}: ImportFlags): ColumnMapping | undefined {
  if (column.length === 0 && debitValue === undefined && finalValue === undefined) return undefined;
  const fields: readonly string[] = [...COLUMN_FIELDS, "ignore"];
  const columns = column.map((text) => pairOf("--column", text, '"Booking day=date"'));
  const unknown = columns.find(([, field]) => !fields.includes(field));
  if (unknown !== undefined)
    throw usageError(
      `--column names the unknown field ${JSON.stringify(unknown[1])}`,
      `use one of ${fields.join(", ")}`,
    );
  const parsed = columnMapping.safeParse({
    columns: Object.fromEntries(columns),
    ...(dates && column.length > 0 ? { dateOrder: dates } : {}),
    ...(debitValue ? { debitValues: debitValue } : {}),
    ...(finalValue ? { finalValues: finalValue } : {}),
  });
  if (parsed.success) return parsed.data;
  throw usageError("the column mapping is too long", "name a column by its position, such as #3");
}

export function answersOf({ answer = [] }: ImportFlags): Answers {
  const answers = new Map<string, string>();
  for (const [id, typed] of answer.map((text) => pairOf("--answer", text, `ID=0031 or ID=${SKIP}`))) {
    if (answers.has(id))
      throw usageError(`--answer names the row ${id} twice`, "give one answer for each row");
    answers.set(id, readSiteAccount(typed) ?? typed);
  }
  return Object.fromEntries(answers);
}

function pairOf(option: string, text: string, example: string): readonly [string, string] {
  const at = text.lastIndexOf("=");
  if (at > 0) return [text.slice(0, at).trim(), text.slice(at + 1).trim()];
  throw usageError(`invalid ${option} ${JSON.stringify(text)}`, `write it as ${option} ${example}`);
}
