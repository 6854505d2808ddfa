/**
 * Stores the imports of a grid operator's files, and reads the values that are in force. An import records only the
 * values that it has changed, so a later one always wins.
 *
 * @source docs/reference/accounts.md
 */

import { join } from "node:path";
import { type AccountsChange, MAX_ARCHIVE_BYTES, stageJson } from "../../config/stored/accountsJsonFile.ts";
import { importRecord, type OperatorImport } from "../../config/stored/communityRecords.ts";
import { readNumbered } from "../../config/stored/numberedFiles.ts";
import { ACCOUNTS_DIRECTORY } from "../../config/stored/tenantsFile.ts";
import { hashOf } from "../../core/hash.ts";
import { makeDirectoryDurably, replaceDurably } from "../../files/durableFile.ts";
import { FileError } from "../../files/fileError.ts";
import { readInputFile } from "../../files/inputFile.ts";
import { msg } from "../../input/message.ts";
import type { PointDirection } from "../operator/operatorFile.ts";
import type { DailyAmount } from "./dailyAmounts.ts";
import { type DaySpan, daysIn, overlaps } from "./days.ts";

const DIRECTORY = `${ACCOUNTS_DIRECTORY}/operator`;

/** A metering point in one direction. */
export type Series = { readonly point: string; readonly direction: PointDirection };

/** The new values of a series. Null withdraws the value of the days. */
export type SeriesChanges = Series & {
  readonly amounts: readonly (readonly [
    from: number,
    to: number,
    milliWh: number | null,
    quality: number,
    createdMs: number | null,
  ])[];
};

/** A value in force, with the number of its import. A total of several days stands under each of them. */
export type Value = DailyAmount & { readonly source: number };

export class OperatorValues {
  readonly #series = new Map<string, Series & { readonly days: Map<number, Value> }>();
  /** When the operator last cancelled a day, by series and day. */
  readonly #withdrawnMs = new Map<string, number>();

  /** Lists the series that have ever had a value in the loaded days. */
  get series(): readonly Series[] {
    return [...this.#series.values()].map(({ point, direction }) => ({ point, direction }));
  }

  /** Returns the value of each day of a span, or undefined for a day that has none. */
  of({ point, direction }: Series, span: DaySpan): readonly (Value | undefined)[] {
    const days = this.#series.get(`${point} ${direction}`)?.days;
    return daysIn(span).map((day) => days?.get(day));
  }

  /** Returns each value that lies wholly or partly in a span, once. */
  distinct(series: Series, span: DaySpan): readonly Value[] {
    return [...new Set(this.of(series, span))].filter((value) => value !== undefined);
  }

  /** Returns when the operator last cancelled any of some days, or 0. */
  withdrawnMs({ point, direction }: Series, span: DaySpan): number {
    return Math.max(...daysIn(span).map((day) => this.#withdrawnMs.get(`${point} ${direction} ${day}`) ?? 0));
  }

  apply(changes: readonly SeriesChanges[], source: number): void {
    for (const { point, direction, amounts } of changes) {
      const key = `${point} ${direction}`;
      const own = this.#series.get(key) ?? { point, direction, days: new Map<number, Value>() };
      this.#series.set(key, own);
      for (const [from, to, milliWh, quality, createdMs] of amounts) {
        const value = milliWh === null ? null : { from, to, milliWh, quality, createdMs, source };
        for (let day = from; day < to; day += 1) {
          value ? own.days.set(day, value) : own.days.delete(day);
          if (value === null) this.#withdrawnMs.set(`${key} ${day}`, createdMs ?? 0);
        }
      }
    }
  }
}

/** @throws FileError `CLI_FILE_UNREADABLE` */
export function readImports(dataDirectory: string): Promise<readonly OperatorImport[]> {
  return readNumbered(join(dataDirectory, DIRECTORY), importRecord);
}

/** Leaves out the imports that were withdrawn, and the records of their withdrawal. */
export function importsInForce(all: readonly OperatorImport[]): readonly OperatorImport[] {
  const withdrawn = new Set(all.flatMap(({ withdraws }) => withdraws ?? []));
  return all.filter(({ number, withdraws }) => withdraws === undefined && !withdrawn.has(number));
}

/**
 * Reads the values of some days, and of the day before them. Those of other days may be missing or outdated.
 *
 * @throws FileError `CLI_FILE_UNREADABLE`
 */
export async function readValues(
  { dataDirectory, imports }: { readonly dataDirectory: string; readonly imports: readonly OperatorImport[] },
  span: DaySpan,
): Promise<OperatorValues> {
  const values = new OperatorValues();
  const days = { ...span, from: span.from - 1 };
  for (const one of imports.filter((other) => overlaps(other, days))) {
    const bytes = await readKept(dataDirectory, one.changesHash, MAX_ARCHIVE_BYTES);
    const changes: readonly SeriesChanges[] = JSON.parse(Buffer.from(bytes).toString());
    const within = changes.map((series) => ({
      ...series,
      amounts: series.amounts.filter(([from, to]) => from < days.to && days.from < to),
    }));
    values.apply(within, one.number);
  }
  return values;
}

/**
 * Reads a file that is stored under its hash.
 *
 * @throws FileError `CLI_FILE_UNREADABLE`
 */
export async function readKept(dataDirectory: string, name: string, maxBytes: number): Promise<Uint8Array> {
  const path = join(dataDirectory, DIRECTORY, name);
  const bytes = await readInputFile(path, maxBytes).catch(() => null);
  if (bytes !== null && hashOf(bytes) === name) return bytes;
  const why = msg`${path} is missing or damaged`;
  throw new FileError("CLI_FILE_UNREADABLE", { path, why, fix: msg`restore it from a backup` });
}

/** Adds an import to a change. The files that are stored under their hashes have no effect without its record. */
export async function addImport(
  change: AccountsChange,
  added: Omit<OperatorImport, "changesHash">,
  original: Uint8Array,
  changes: readonly SeriesChanges[],
): Promise<void> {
  const directory = join(change.dataDirectory, DIRECTORY);
  const changed = Buffer.from(JSON.stringify(changes));
  const changesHash = hashOf(changed);
  if (changed.length > MAX_ARCHIVE_BYTES)
    throw new FileError("CLI_FILE_UNWRITABLE", {
      path: directory,
      why: msg`${added.name} has too many values for one import`,
      fix: msg`export a shorter period`,
    });
  await makeDirectoryDurably(directory);
  await replaceDurably(join(directory, added.hash), original);
  await replaceDurably(join(directory, changesHash), changed);
  stageJson(change, `${DIRECTORY}/${added.number}.json`, importRecord, { ...added, changesHash }, "");
}
