/** Every stable code with its cause and what to do: the one table that terminal, page and docs/codes.md tell from. */

import { ACCOUNTS } from "./accounts.ts";
import { COMMANDS } from "./commands.ts";
import { CUTS } from "./cuts.ts";
import { DEPLOYMENT } from "./deployment.ts";
import { FAULTS } from "./faults.ts";
import { FOUNDING } from "./founding.ts";
import { GRID } from "./grid.ts";
import { HEALTH } from "./health.ts";
import { MESSAGES } from "./messages.ts";
import { METERS } from "./meters.ts";
import { PROOFS } from "./proofs.ts";
import { RECORDS } from "./records.ts";
import { REQUESTS } from "./requests.ts";
import { SITE } from "./site.ts";
import { STORAGE } from "./storage.ts";
import { STREET } from "./street.ts";
import { VOTES } from "./votes.ts";

/** What is told of a code. Whoever raises it adds the facts of the case. */
export type CodeText = {
  readonly what: string;
  readonly next: string;
  /** Of a command that ends with it. @source sysexits(3) */
  readonly exit?: number;
};

/** The table in parts, by their headings. */
export const CODE_AREAS: Readonly<Record<string, Readonly<Record<string, CodeText>>>> = {
  Health: HEALTH,
  Meters: METERS,
  Commands: COMMANDS,
  Storage: STORAGE,
  Proofs: PROOFS,
  Cuts: CUTS,
  Requests: REQUESTS,
  Founding: FOUNDING,
  Street: STREET,
  Grid: GRID,
  Records: RECORDS,
  Accounts: ACCOUNTS,
  Site: SITE,
  Votes: VOTES,
  Deployment: DEPLOYMENT,
  Messages: MESSAGES,
  Faults: FAULTS,
};

export const CODES = {
  ...HEALTH,
  ...METERS,
  ...COMMANDS,
  ...STORAGE,
  ...PROOFS,
  ...CUTS,
  ...REQUESTS,
  ...FOUNDING,
  ...STREET,
  ...GRID,
  ...RECORDS,
  ...ACCOUNTS,
  ...SITE,
  ...VOTES,
  ...DEPLOYMENT,
  ...MESSAGES,
  ...FAULTS,
};

/** A code of this release. */
export type Code = keyof typeof CODES;

/** @param code from anywhere @returns what is told of it; null for one that this release does not have */
export function codeText(code: string): CodeText | null {
  return Object.hasOwn(CODES, code) ? CODES[code as Code] : null;
}
