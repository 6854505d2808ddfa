/**
 * Describes the downloads of utilities. A pattern matches a heading or a register's name in lower case, without
 * spaces and punctuation.
 *
 * @source docs/reference/meter-data.md
 */

import type { Marks } from "../../../input/series/labels.ts";
import type { DateOrder } from "../../../input/valueParsers.ts";
import type { Flow } from "./series.ts";

/** A table has this layout if it has the columns of the time, and those of the register or one of `values`. */
export type Utility = {
  readonly format: "netz-noe" | "fluvius" | "esb" | "pge";
  /** One column with date and time, or a date column and a time column. */
  readonly time: readonly RegExp[];
  readonly marks: Marks;
  readonly timeZone: string;
  readonly dateOrder: DateOrder;
  /** The columns of values, with what each measures. */
  readonly values: readonly (readonly [heading: RegExp, flow: Flow | "net"])[];
  /** Set if each row says what its value measures. Without a column of units, the name has the unit. */
  readonly register?: {
    readonly name?: RegExp;
    readonly unit?: RegExp;
    readonly flows?: readonly (readonly [name: RegExp, flow: Flow])[];
  };
  readonly meter?: RegExp;
  /** A column whose value replaces an empty one. */
  readonly substitute?: RegExp;
  /** A column with the part of the value that an energy community has not shared. It is empty outside a community. */
  readonly unshared?: Readonly<Partial<Record<Flow | "net", RegExp>>>;
  /** A column that tells whether the utility estimated a value, or whether an empty value means zero. */
  readonly status?: RegExp;
  /** A column that tells whether a row is for electricity or for gas. */
  readonly service?: RegExp;
};

const PGE = {
  format: "pge",
  time: [/^date$/, /^starttime$/],
  marks: "start",
  timeZone: "America/Los_Angeles",
  dateOrder: "mdy",
  status: /^notes$/,
  service: /^type$/,
} as const;

/** The first layout that fits applies. */
export const UTILITIES: readonly Utility[] = [
  {
    format: "netz-noe",
    time: [/^messzeitpunkt$/],
    marks: "end",
    timeZone: "Europe/Vienna",
    dateOrder: "dmy",
    values: [
      [/^(gemessener)?verbrauchk?wh?$/, "used"],
      [/^(gemessene)?einspeisungk?wh?$/, "made"],
    ],
    substitute: /^ersatzwert/,
    unshared: { used: /^restnetzbezugk?wh?$/, made: /^gemeinschafts\w{1,2}berschussk?wh?$/ },
  },
  {
    format: "fluvius",
    time: [/^(vandatum|fromdate)$/, /^(vantijdstip|fromtime)$/],
    marks: "start",
    timeZone: "Europe/Brussels",
    dateOrder: "dmy",
    values: [[/^volume$/, "used"]],
    register: {
      name: /^register$/,
      unit: /^(eenheid|unit)$/,
      flows: [
        [/^(afname|offtake)/, "used"],
        [/^injecti/, "made"],
      ],
    },
    meter: /^ean(code)?$/,
    status: /^(validatiestatus|validationstatus)$/,
  },
  {
    format: "esb",
    time: [/^readdateandendtime$/],
    marks: "end",
    timeZone: "Europe/Dublin",
    dateOrder: "dmy",
    values: [[/^readvalue$/, "used"]],
    register: {
      name: /^readtype$/,
      flows: [
        [/^activeimportintervalkwh?$/, "used"],
        [/^activeexportintervalkwh?$/, "made"],
      ],
    },
    meter: /^mprn$/,
  },
  { ...PGE, values: [[/^usage$/, "net"]], register: { unit: /^units$/ } },
  {
    ...PGE,
    values: [
      [/^importkwh$/, "used"],
      [/^exportkwh$/, "made"],
    ],
  },
  { ...PGE, values: [[/^usagekwh$/, "net"]] },
];
