/** What the readers of all layouts share: the limits, the refusals and the warnings. */

import { AgentError } from "../../../core/errors.ts";
import { msg } from "../../../input/message.ts";
import type { SheetRow } from "../../../input/workbook.ts";
import type { Refusal } from "../../../input/zipArchive.ts";
import type { Progress } from "../../ledger/source.ts";
import type { OperatorFile, PointSeries } from "../operatorFile.ts";

/** An interval of one point takes 25 bytes. A month of 670 points or a year of 56 fits. */
export const MAX_VALUES = 2_000_000;
/** A point counts once for each direction. An EDA workbook has room for about 1,600. */
const MAX_POINTS = 5_000;
/** More kinds of warning than this are only counted. */
const MAX_WARNINGS = 20;
const MAX_QUOTED = 60;

export class OperatorFileError extends AgentError<
  "OPERATOR_FILE_FORMAT" | "OPERATOR_FILE_INVALID" | "OPERATOR_FILE_TOO_LARGE"
> {}

/** A layout that is a table, in a workbook or as CSV. */
export type TableLayout = {
  readonly layout: OperatorFile["layout"];
  /** Returns true for the row with which the table begins. */
  isHeader(cells: readonly string[]): boolean;
  read(header: SheetRow, rows: AsyncIterable<SheetRow>, reading: Reading): Promise<readonly PointSeries[]>;
};

/** Collects the warnings about one file, and creates its refusals. */
export class Reading {
  readonly name: string;
  /** The zone of the local times in a plain file. */
  readonly timeZone: string;
  /** Receives how much of the file has been read. */
  readonly onProgress: Progress | undefined;
  /** The line of the table's last row, if the file shows it before the rows are read. */
  lastLine: number | null = null;
  /** True if the file was refused for a date in which the day or the month could come first. */
  needsDateOrder = false;
  /** Dates of the file that show the order of day and month. */
  dateExamples: readonly string[] = [];
  #warnings = new Map<string, { readonly place: string; count: number }>();
  #values = 0;

  constructor(name: string, timeZone: string, onProgress?: Progress) {
    this.onProgress = onProgress;
    this.name = name;
    this.timeZone = timeZone;
  }

  /** Returns the reading of a file in this archive, which adds to the same warnings. */
  within(name: string): Reading {
    const inner = new Reading(name, this.timeZone);
    inner.#warnings = this.#warnings;
    return inner;
  }

  /** Forgets the warnings and the size, so that the file can be read again in the order of these dates. */
  restart(dateExamples: readonly string[]): void {
    this.dateExamples = dateExamples;
    this.#warnings.clear();
    this.#values = 0;
  }

  /** Refuses the whole file. */
  readonly refuse: Refusal = (message, cause) => {
    const detail = { path: this.name, why: `${this.name} ${message}` };
    return cause === "size"
      ? new OperatorFileError("OPERATOR_FILE_TOO_LARGE", detail)
      : new OperatorFileError("OPERATOR_FILE_INVALID", detail);
  };

  invalid(line: number, why: string, fix?: string): OperatorFileError {
    const detail = { path: this.name, line, why: msg`${this.name}, line ${line}: ${why}` };
    return new OperatorFileError("OPERATOR_FILE_INVALID", fix === undefined ? detail : { ...detail, fix });
  }

  otherFormat(what: string): OperatorFileError {
    return new OperatorFileError("OPERATOR_FILE_FORMAT", { path: this.name, why: `${this.name} ${what}` });
  }

  /** Checks the size of a part of the result before it is allocated. */
  checkSize(points: number, values: number): void {
    if (points > MAX_POINTS) throw this.refuse(msg`has more than ${MAX_POINTS} metering points`, "size");
    if (this.#values + values > MAX_VALUES)
      throw this.refuse(msg`has more than ${MAX_VALUES} intervals of all metering points together`, "size");
  }

  /** Counts intervals of the result, including its gaps, towards the limit. */
  reserve(values: number): void {
    this.checkSize(0, values);
    this.#values += values;
  }

  /**
   * Notes a warning. One that repeats is reported once, with its first place and a count.
   *
   * @param sentence has no full stop
   * @param place a line, or words such as `point AT001`
   */
  warn(sentence: string, place: number | string = ""): void {
    const isListed = this.#warnings.has(sentence) || this.#warnings.size < MAX_WARNINGS;
    const key = isListed ? sentence : msg`The file has further faults`;
    const warning = this.#warnings.get(key) ?? {
      place: typeof place === "number" ? msg`line ${place}` : place,
      count: 0,
    };
    warning.count += 1;
    this.#warnings.set(key, warning);
  }

  get warnings(): readonly string[] {
    return [...this.#warnings].map(([sentence, { place, count }]) =>
      place === ""
        ? `${sentence}.`
        : `${sentence} (${place}${count > 1 ? msg` and ${count - 1} more` : ""}).`,
    );
  }
}

/** Quotes text from a file for a message. */
export function quoted(text: string): string {
  return JSON.stringify(text.length > MAX_QUOTED ? `${text.slice(0, MAX_QUOTED)}…` : text);
}
