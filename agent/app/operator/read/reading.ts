/** What the readers of all layouts share: the limits, the refusals and the warnings. */

import { AgentError } from "../../../core/errors.ts";
import { msg } from "../../../input/message.ts";
import { NumberReader } from "../../../input/series/numbers.ts";
import { type FileKind, faultDetail, SeriesFile } from "../../../input/series/seriesFile.ts";
import type { Progress } from "../../ledger/source.ts";

/** An interval of one point takes 25 bytes. A month of 670 points or a year of 56 fits. */
export const MAX_VALUES = 2_000_000;
/** A point counts once for each direction. An EDA workbook has room for about 1,600. */
const MAX_POINTS = 5_000;
/** More kinds of warning than this are only counted. */
const MAX_WARNINGS = 20;

export class OperatorFileError extends AgentError<
  "OPERATOR_FILE_FORMAT" | "OPERATOR_FILE_INVALID" | "OPERATOR_FILE_TOO_LARGE"
> {}

const ERROR_CODES = {
  invalid: "OPERATOR_FILE_INVALID",
  archive: "OPERATOR_FILE_INVALID",
  format: "OPERATOR_FILE_FORMAT",
  size: "OPERATOR_FILE_TOO_LARGE",
} as const;

const OPERATOR_FILE: FileKind = {
  maxLines: 500_000,
  // The size of a CSV file bounds its lines.
  maxLineCharacters: Number.POSITIVE_INFINITY,
  refusesCutRow: true,
  errorOf: (name, fault) => new OperatorFileError(ERROR_CODES[fault.cause], faultDetail(name, fault)),
};

/** Collects the warnings about one file, and counts its values. */
export class Reading extends SeriesFile {
  /** The zone of the local times in a plain file. */
  readonly timeZone: string;
  readonly numbers = new NumberReader(this);
  #warnings = new Map<string, { readonly place: string; count: number }>();
  #values = 0;

  constructor(name: string, timeZone: string, onProgress?: Progress) {
    super(name, OPERATOR_FILE, onProgress);
    this.timeZone = timeZone;
  }

  /** Returns the reading of a file in this archive, which adds to the same warnings. */
  within(name: string): Reading {
    const inner = new Reading(name, this.timeZone);
    inner.#warnings = this.#warnings;
    return inner;
  }

  /** Checks the size of a part of the result before it is allocated. */
  checkSize(points: number, values: number): void {
    if (points > MAX_POINTS) throw this.refused("size", msg`has more than ${MAX_POINTS} metering points`);
    if (this.#values + values > MAX_VALUES)
      throw this.refused("size", msg`has more than ${MAX_VALUES} intervals of all metering points together`);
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
