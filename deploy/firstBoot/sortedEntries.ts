/**
 * Assigns each setting to its section. Case, spaces and hyphens in names are ignored. A setting that exists
 * in only one section is assigned to it wherever it appears, because users easily omit or delete a heading.
 */
import { nearest } from "../../agent/input/nearest.ts";
import type { Entry } from "./entries.ts";
import type { Refusal } from "./refusal.ts";

/** The settings of edso.toml by section. The gateway's general settings come before the first heading. */
export const SETTINGS = {
  "": ["name", "code", "timezone", "ntp", "rtc", "meters"],
  wifi: ["ssid", "password", "country"],
  ssh: ["keys"],
  line: ["port", "board", "baud", "parity"],
  meter: ["role", "definition", "unit", "serial", "fuel"],
  records: ["accept", "inquiry"],
  update: ["url"],
} as const;

/** A section of edso.toml. */
export type Table = keyof typeof SETTINGS;
/** The settings in one section. */
export type Fields = ReadonlyMap<string, Entry>;

/** The settings grouped by section, with the meters in file order. */
export type SortedEntries = {
  readonly tables: Readonly<Record<Exclude<Table, "meter">, Fields>>;
  readonly meters: readonly Fields[];
  readonly refusals: readonly Refusal[];
};

type Place = { readonly table: Table; readonly key: string };

const TABLES = Object.keys(SETTINGS) as readonly Table[];

/** Groups the entries by section. An empty value counts as not set. */
export function sortEntries(entries: readonly Entry[]): SortedEntries {
  const refusals: Refusal[] = [];
  const tables = {
    "": new Map(),
    wifi: new Map(),
    ssh: new Map(),
    line: new Map(),
    records: new Map(),
    update: new Map(),
  };
  const meters = new Map<number, Map<string, Entry>>();
  for (const entry of entries.filter(({ value }) => value !== "")) {
    const place = placeOf(entry);
    if (place === undefined) {
      refusals.push(unknownKey(entry));
      continue;
    }
    const fields: Map<string, Entry> =
      place.table === "meter" ? (meters.get(entry.heading) ?? new Map()) : tables[place.table];
    if (place.table === "meter") meters.set(entry.heading, fields);
    const earlier = fields.get(place.key);
    if (earlier === undefined) fields.set(place.key, entry);
    else refusals.push(repeated(entry, earlier));
  }
  return { tables, meters: [...meters.values()], refusals };
}

function placeOf(entry: Entry): Place | undefined {
  const own = TABLES.find((table) => isSame(table, entry.table));
  const key = own === undefined ? undefined : keyIn(own, entry.key);
  if (own !== undefined && key !== undefined) return { table: own, key };
  const others = TABLES.filter((table) => table !== "meter" && keyIn(table, entry.key) !== undefined);
  const [table, ...more] = others;
  const elsewhere = table === undefined ? undefined : keyIn(table, entry.key);
  // A `name` in another section may mean the name of a network or a meter, so it is never moved.
  if (table === undefined || elsewhere === undefined || elsewhere === "name" || more.length > 0)
    return undefined;
  return { table, key: elsewhere };
}

function keyIn(table: Table, key: string): string | undefined {
  return SETTINGS[table].find((known) => isSame(known, key));
}

/** Compares names leniently, so that `[[meters]]` matches `[[meter]]` and `Wi-Fi` matches `wifi`. */
function isSame(known: string, written: string): boolean {
  const bare = written.toLowerCase().replace(/[\s_-]/g, "");
  return bare === known || (bare === `${known}s` && known !== "");
}

function unknownKey({ table, key, line }: Entry): Refusal {
  const own = TABLES.find((known) => isSame(known, table));
  const known = own === undefined ? TABLES.flatMap((one) => [...SETTINGS[one]]) : SETTINGS[own];
  const everywhere = TABLES.flatMap((one) => SETTINGS[one].map((name) => ({ one, name })));
  const misplaced = everywhere.find(({ name }) => isSame(name, key));
  const meant =
    nearest(key, known) ??
    nearest(
      key,
      everywhere.map(({ name }) => name),
    );
  return {
    line,
    code: "CARD_UNKNOWN_KEY",
    what: `${key} was not applied`,
    why: table === "" ? "there is no such setting" : `there is no such setting under [${table}]`,
    next: remedy(misplaced, meant, known),
  };
}

function remedy(
  misplaced: { readonly one: Table; readonly name: string } | undefined,
  meant: string | undefined,
  known: readonly string[],
): string {
  if (misplaced?.one === "") return `move the line above the first line that starts with [`;
  if (misplaced !== undefined) return `move the line under [[${misplaced.one}]]`;
  return meant === undefined
    ? `remove the line; the valid settings are ${known.join(", ")}`
    : `write ${meant}`;
}

function repeated({ key, line }: Entry, earlier: Entry): Refusal {
  const why = `line ${earlier.line} already sets it, and that line is used`;
  return {
    line,
    code: "CARD_DUPLICATE",
    what: `${key} appears twice`,
    why,
    next: "remove one of the two lines",
  };
}
