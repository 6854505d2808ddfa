/** Gives the ledger's reader the error code of the accounts. */

import type { LedgerContext } from "../../core/ledger/state/context.ts";
import type { OpenLedger, StateSource } from "../ledger/source.ts";
import { BillingError } from "./billingError.ts";

/** Returns a ledger whose missing or damaged blocks and states are reported as `BOOKS_UNREADABLE`. */
export function billingLedger(source: StateSource, context: LedgerContext): OpenLedger<StateSource> {
  const unreadable = (height: number) => new BillingError("BOOKS_UNREADABLE", { height });
  return { source: { ...source, unreadable }, context };
}
