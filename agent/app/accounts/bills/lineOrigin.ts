/** Tells where a line of a bill comes from. The web UI uses this too. */

import type { Figures } from "../../../api/printed/bills.ts";

type Line = Figures["lines"][number];

/** The number of the adjustment that the decision about a doubt adds. No entered adjustment has it. */
export const DECISION = -1;

export function isDecision({ adjustment }: Line): boolean {
  return adjustment?.number === DECISION;
}

/** Returns true for a line that the ledger has charged in the bill's own period. */
export function isLedgerLine(line: Line): boolean {
  return line.forBill === undefined && !isOwnLine(line);
}

/** Returns true for a fee or an adjustment. */
export function isOwnLine({ kind, adjustment }: Line): boolean {
  return kind === "member-fee" || kind === "adjustment" || adjustment !== undefined;
}
