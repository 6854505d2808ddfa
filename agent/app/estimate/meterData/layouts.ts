/**
 * Recognises the tables of meter data by their headings.
 *
 * @source docs/reference/meter-data.md
 */

import { plainHeading } from "../../../input/tableFile.ts";
import type { DateOrder } from "../../../input/valueParsers.ts";
import { type Unit, unitInHeading, unitNamed } from "./energyValues.ts";
import type { Flow } from "./series.ts";
import { UTILITIES, type Utility } from "./utilities.ts";

/** The columns that the user named, by their headings, a unique part of them, or their positions. */
export type NamedColumns = {
  readonly marks: "start" | "end";
  /** One column with date and time, or a date column and a time column. */
  readonly time: readonly string[];
  readonly energy: readonly { readonly heading: string; readonly flow: Flow | "net" }[];
};

/** What the values of a column or a register measure. `net` is import, with export as negative values. */
export type Quantity = {
  readonly heading: string;
  readonly flow: Flow | "net";
  /** Undefined if the file does not name the unit. */
  readonly unit: Unit | undefined;
  /** Set if the file names the home. */
  readonly home?: string | undefined;
  /** True for consumption or generation. Other values are the import or export of a grid meter. */
  readonly isBehindMeter?: boolean | undefined;
};

export type ValueColumn = Quantity & {
  readonly at: number;
  readonly substituteAt?: number | undefined;
  readonly unsharedAt?: number | undefined;
};

/** The columns in which each row says what its values measure. */
export type Registers = {
  readonly at: readonly number[];
  /** Returns null for a register that does not count, and undefined for an unknown one. */
  readonly quantityOf: (cells: readonly string[], column: ValueColumn) => Quantity | null | undefined;
};

/** The columns of a recognised table, as {@link Utility} describes them. They count from 0, and -1 is none. */
export type Layout = {
  readonly format: "plain" | "named" | Utility["format"];
  readonly timeAt: readonly number[];
  readonly marks: "start" | "end";
  readonly columns: readonly ValueColumn[];
  readonly registers?: Registers;
  readonly timeZone?: string;
  readonly dateOrder?: DateOrder;
  readonly meterAt?: number;
  readonly statusAt?: number;
  readonly serviceAt?: number;
  /** A sentence about what the layout assumes. */
  readonly note?: string;
};

const PLAIN_COLUMN = /^(.+?)[\s_-]+(used|made|import|export)(?:[\s_]*[([]?((?:k ?)?wh?)[)\]]?)?$/i;
/** Beside the consumption of homes, a column with such a name is their sum and not another home. */
const SUM_OF_HOMES = /^(grid|net|total|sum)$/i;
const REACTIVE_UNIT = /^k?varh?$/i;
const GENERATION = /generat|produ[ckz]|erzeug|yield|ertrag|opwek|solar|(^|[^a-z])pv/i;

/**
 * Returns the layout that has these headings, or undefined. Columns that the user named come first, unless they
 * are named by position, which fits any table.
 *
 * @param isAboveTime tells whether the row below has a date in a column, and this row has none
 */
export function layoutOf(
  headings: readonly string[],
  named: NamedColumns | null,
  isAboveTime: (at: number) => boolean,
): Layout | undefined {
  const plain = headings.map(plainHeading);
  const find: Find = (pattern) => plain.findIndex((heading) => pattern?.test(heading));
  const known = [plainLayout(headings, find), ...UTILITIES.map((one) => utilityLayout(one, headings, find))];
  if (named === null) return known.find(isComplete);
  const own = namedLayout(headings, named);
  if (!namesOf(named).some((name) => isPosition(headings, name))) return [own, ...known].find(isComplete);
  return known.find(isComplete) ?? (isComplete(own) && isAboveTime(own.timeAt[0] ?? -1) ? own : undefined);
}

/** Returns every heading or position that the user gave. */
export function namesOf({ time, energy }: NamedColumns): readonly string[] {
  return [...time, ...energy.map(({ heading }) => heading)];
}

/** Returns the column at a position such as `#3`, or those whose heading is `name` or else contains it. */
export function columnsNamed(headings: readonly string[], name: string): readonly number[] {
  if (isPosition(headings, name)) return [Number(name.slice(1)) - 1].filter((at) => at < headings.length);
  const folded = (text: string) =>
    text
      .normalize("NFKC")
      .toLowerCase()
      .replace(/[^\p{L}\p{N}+-]/gu, "");
  const where = (test: (heading: string) => boolean) =>
    headings.flatMap((heading, at) => (test(folded(heading)) ? [at] : []));
  const equal = where((heading) => heading === folded(name));
  return equal.length > 0 ? equal : where((heading) => heading.includes(folded(name)));
}

type Find = (pattern: RegExp | undefined) => number;

function isPosition(headings: readonly string[], name: string): boolean {
  return /^#[1-9]\d*$/.test(name) && !headings.some((heading) => heading.includes(name));
}

function isComplete({ timeAt, columns, registers }: Layout): boolean {
  return columns.length > 0 && ![...timeAt, ...(registers?.at ?? [])].includes(-1);
}

function columnsOf(
  headings: readonly string[],
  wanted: readonly (Pick<Quantity, "flow" | "isBehindMeter"> & {
    readonly at: number;
    readonly substituteAt?: number;
    readonly unsharedAt?: number;
  })[],
): readonly ValueColumn[] {
  return wanted
    .filter(({ at }) => at >= 0)
    .map((column) => ({
      ...column,
      heading: headings[column.at] ?? "",
      unit: unitInHeading(headings[column.at] ?? ""),
    }));
}

function namedLayout(headings: readonly string[], { marks, time, energy }: NamedColumns): Layout {
  const at = (name: string) => columnsNamed(headings, name)[0] ?? -1;
  const timeAt = time.map(at);
  const isBehindMeter = energy.some(
    ({ heading, flow }) => flow === "made" && GENERATION.test(headings[at(heading)] ?? ""),
  );
  const wanted = energy.map(({ heading, flow }) => ({ at: at(heading), flow, isBehindMeter }));
  // With the wrong separator, the whole line is one cell that contains every name.
  return {
    format: "named",
    timeAt,
    marks,
    columns: columnsOf(
      headings,
      wanted.filter((one) => !timeAt.includes(one.at)),
    ),
  };
}

function plainLayout(headings: readonly string[], find: Find): Layout {
  const all = headings.flatMap((heading, at) => {
    const [, home, word = "", unit = ""] = PLAIN_COLUMN.exec(heading) ?? [];
    const flow: Flow = /used|import/i.test(word) ? "used" : "made";
    const isBehindMeter = /used|made/i.test(word);
    return home === undefined ? [] : [{ at, heading, home, flow, unit: unitNamed(unit), isBehindMeter }];
  });
  // Import must not be combined with generation, so a home's `_used` and `_made` exclude its other columns.
  const behind = new Set(all.flatMap(({ home, isBehindMeter }) => (isBehindMeter ? home.toLowerCase() : [])));
  const columns = all.filter(
    ({ home, isBehindMeter }) =>
      isBehindMeter || !(behind.has(home.toLowerCase()) || (behind.size > 0 && SUM_OF_HOMES.test(home))),
  );
  const [startAt = -1, endAt = -1] = ["start", "end"].map((word) => {
    const at = find(new RegExp(`^${word}$`));
    return at >= 0 ? at : find(new RegExp(`^${word}((utc|gmt)\\d*|([cemw]es?[tz])+)$`));
  });
  return {
    format: "plain",
    timeAt: [startAt < 0 ? endAt : startAt],
    marks: startAt < 0 ? "end" : "start",
    columns,
  };
}

function utilityLayout(utility: Utility, headings: readonly string[], find: Find): Layout {
  const { format, marks, timeZone, dateOrder, register } = utility;
  const substituteAt = find(utility.substitute);
  return {
    format,
    marks,
    timeZone,
    dateOrder,
    timeAt: utility.time.map(find),
    columns: columnsOf(
      headings,
      utility.values.map(([heading, flow]) => ({
        at: find(heading),
        flow,
        substituteAt,
        unsharedAt: find(utility.unshared?.[flow]),
      })),
    ),
    meterAt: find(utility.meter),
    statusAt: find(utility.status),
    serviceAt: find(utility.service),
    ...(register && { registers: registersOf(register, find) }),
  };
}

function registersOf({ name, unit, flows }: NonNullable<Utility["register"]>, find: Find): Registers {
  const nameAt = find(name);
  const unitAt = find(unit);
  const quantityOf: Registers["quantityOf"] = (cells, column) => {
    const heading = cells[nameAt] ?? column.heading;
    const unitText = cells[unitAt] ?? "";
    if (REACTIVE_UNIT.test(unitText)) return null;

    const stated = unit === undefined ? unitInHeading(heading) : unitNamed(unitText);
    const flow =
      flows === undefined ? column.flow : flows.find(([pattern]) => pattern.test(plainHeading(heading)))?.[1];
    return flow && stated && { heading, flow, unit: stated };
  };
  return { at: [name, unit].filter((pattern) => pattern !== undefined).map(find), quantityOf };
}
