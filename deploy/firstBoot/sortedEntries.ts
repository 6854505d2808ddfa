/**
 * Puts each setting where it belongs. Capitals, blanks and hyphens of a name do not matter, and a setting that only one
 * heading knows belongs there, wherever it stands: a heading is soon left out or deleted.
 */
import { nearest } from "../../agent/config/nearest.ts";
import type { Entry } from "./entries.ts";
import type { Refusal } from "./refusal.ts";

/** What edso.toml knows: heading → settings. Above the first heading stand those of the gateway itself. */
export const SETTINGS = {
  "": ["name", "code", "timezone", "meters"],
  wifi: ["ssid", "password", "country"],
  ssh: ["keys"],
  line: ["port", "board", "baud", "parity"],
  meter: ["role", "definition", "unit", "serial", "fuel"],
  update: ["url"],
} as const;

/** A heading of edso.toml. */
export type Table = keyof typeof SETTINGS;
/** What stands below one heading. */
export type Fields = ReadonlyMap<string, Entry>;

/** Each setting in its place; meters in their order. */
export type SortedEntries = {
  readonly tables: Readonly<Record<Exclude<Table, "meter">, Fields>>;
  readonly meters: readonly Fields[];
  readonly refusals: readonly Refusal[];
};

type Place = { readonly table: Table; readonly key: string };

const TABLES = Object.keys(SETTINGS) as readonly Table[];

/** @param entries as they stand in the file; what is empty is not set */
export function sortEntries(entries: readonly Entry[]): SortedEntries {
  const refusals: Refusal[] = [];
  const tables = { "": new Map(), wifi: new Map(), ssh: new Map(), line: new Map(), update: new Map() };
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
  // A network and a meter have names, too.
  if (table === undefined || elsewhere === undefined || elsewhere === "name" || more.length > 0)
    return undefined;
  return { table, key: elsewhere };
}

function keyIn(table: Table, key: string): string | undefined {
  return SETTINGS[table].find((known) => isSame(known, key));
}

/** `[[meters]]` is `[[meter]]`, `Wi-Fi` is `wifi`. */
function isSame(known: string, written: string): boolean {
  const bare = written.toLowerCase().replace(/[\s_-]/g, "");
  return bare === known || (bare === `${known}s` && known !== "");
}

function unknownKey({ table, key, line }: Entry): Refusal {
  const own = TABLES.find((known) => isSame(known, table));
  const known = own === undefined ? TABLES.flatMap((one) => [...SETTINGS[one]]) : SETTINGS[own];
  const everywhere = TABLES.flatMap((one) => SETTINGS[one].map((name) => ({ one, name })));
  const away = everywhere.find(({ name }) => isSame(name, key));
  const meant =
    nearest(key, known) ??
    nearest(
      key,
      everywhere.map(({ name }) => name),
    );
  return {
    line,
    code: "CARD_UNKNOWN_KEY",
    what: `${key} is not applied`,
    why: table === "" ? "there is no such setting" : `there is no such setting below [${table}]`,
    next: remedy(away, meant, known),
  };
}

function remedy(
  away: { readonly one: Table; readonly name: string } | undefined,
  meant: string | undefined,
  known: readonly string[],
): string {
  if (away?.one === "") return `put the line above the first line with a [`;
  if (away !== undefined) return `put the line below [[${away.one}]]`;
  return meant === undefined ? `remove the line; known are ${known.join(", ")}` : `write ${meant}`;
}

function repeated({ key, line }: Entry, earlier: Entry): Refusal {
  const why = `line ${earlier.line} sets it already, and that line counts`;
  return {
    line,
    code: "CARD_DUPLICATE",
    what: `${key} is there twice`,
    why,
    next: "remove one of the two lines",
  };
}
