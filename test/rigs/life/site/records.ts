/** What a run leaves for the checks: the ledger's claims and what was seen at the gateway, as plain numbers. */

import type { Span } from "./time.ts";

/** Energy and money of one point, for one interval or one late span. Amounts are micro-coins. */
export type Line = Span & {
  readonly point: string;
  /** The number of the account that pays. Number 0 is the house. */
  readonly tenant: number;
  /** For late energy, the whole span between the two readings. A move may divide it into several lines. */
  readonly lateSpan: Span | null;
  /** The energy drawn minus the energy fed in, according to the point's own meter. */
  readonly wh: number;
  /** Its share of what only the main meter counted. */
  readonly lossWh: number;
  readonly cost: number;
};

/** What the site bought from the supplier, less what it fed in. */
export type SupplierLine = Span & { readonly wh: number; readonly cost: number };

export type Books = {
  readonly lines: readonly Line[];
  readonly supplier: readonly SupplierLine[];
  /** The intervals in which the main meter was read. */
  readonly mainRead: readonly Span[];
  /** The sum of the standing charges, by account number. */
  readonly standing: ReadonlyMap<number, number>;
  /** The final balances, by account number. */
  readonly balances: ReadonlyMap<number, number>;
  /** The final balances of all other accounts, by name. */
  readonly otherBalances: ReadonlyMap<string, number>;
};

/** The gateway as it was seen at one true time. */
export type Sighting = {
  readonly atMs: number;
  /** The end of the last closed interval. */
  readonly closedUntilMs: number;
  /** The true time of the newest pruned block: the end of its last interval, or when it was made if that is earlier. */
  readonly prunedUntilMs: number | null;
  /** The flats that are disconnected. */
  readonly cut: readonly string[];
};

export type Records = {
  readonly books: Books;
  readonly sightings: readonly Sighting[];
  /** Exceptions of the agent, and transactions that it refused. */
  readonly failures: readonly string[];
  /** Transactions that the agent accepted and then lost. The manager signed them again. */
  readonly lost: readonly string[];
  /** When the run ended. It ends before the plan does if the ledger runs far ahead. */
  readonly endMs: number;
};

export type Violation = { readonly check: string; readonly detail: string };
