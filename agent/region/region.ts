/** What every part of the regional service works with. */
import type { Hash } from "../core/hash.ts";
import type { Verify } from "../core/signature.ts";
import type { Logger } from "../ports/logger.ts";
import type { Database } from "./database/database.ts";

/** The hexadecimal digits of a street's id. Their 52 bits fit into a JavaScript number. */
const ID_DIGITS = 13;

/** The settings that are fixed when a region is created, because its stored sums depend on them. */
export type RegionSettings = {
  readonly name: string;
  /** The IANA time zone in which days and months begin. */
  readonly timeZone: string;
  /** The ISO 4217 code of all prices and amounts. */
  readonly currency: string;
};

/** An open region. */
export type Region = {
  readonly settings: RegionSettings;
  readonly database: Database;
  readonly verify: Verify;
  /** Returns the time in Unix milliseconds. No statement uses the database's clock. */
  readonly now: () => number;
  readonly log: Logger;
};

/** The roles of a login. */
export const ROLES = ["grid-admin", "regulator", "supplier"] as const;
export type Role = (typeof ROLES)[number];

/** A party that has logged in. */
export type Login = {
  readonly name: string;
  readonly role: Role;
  /** The areas that it may see, or null for all. */
  readonly areas: readonly string[] | null;
};

/** Returns a street's key in the database, which is the start of the chain id of its genesis. */
export function streetIdOf(chainId: Hash): number {
  return Number.parseInt(chainId.slice(0, ID_DIGITS), 16);
}

/** Returns a street's id as people and the API see it. */
export function streetIdText(streetId: number): string {
  return streetId.toString(16).padStart(ID_DIGITS, "0");
}

/** Parses the result of {@link streetIdText}. Returns null for any other text. */
export function parseStreetId(text: string): number | null {
  return text.length === ID_DIGITS && /^[0-9a-f]+$/.test(text) ? Number.parseInt(text, 16) : null;
}
