/** Gives a command the current balance of its gateway's household, from the calculation behind the dashboard. */

import type { BalanceView } from "../../api/household/accounts.ts";
import type { Bill } from "../../api/printed/bills.ts";
import { genesisState } from "../../core/ledger/state/context.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import { TotalsFiles } from "../../history/totals/totalsFiles.ts";
import { listedBills } from "../accounts/delivery/ownBills.ts";
import { mayHaveLateEnergy } from "../accounts/lateExcess.ts";
import type { OpenLedger } from "../ledger/source.ts";
import { LedgerQueries } from "./ledgerQueries.ts";

export type Home = {
  readonly dataDirectory: string;
  readonly name: string;
  readonly keys: ReadonlySet<string>;
};

/** Returns null for a household without bills in a street without late energy, whose ledger has all amounts. */
export async function storedBalance(
  { source, context }: OpenLedger,
  state: LedgerState,
  { dataDirectory, name, keys }: Home,
): Promise<BalanceView | null> {
  const bills = [...keys].flatMap((key) => listedBills({ dataDirectory, isBill: hasItsBalance }, key));
  const extent = await source.head();
  if (extent === null || (bills.length === 0 && !mayHaveLateEnergy(genesisState(context), state)))
    return null;

  const head = {
    name,
    height: state.height,
    blockHash: state.head,
    base: extent.base,
    lastInterval: state.nextInterval - 1,
  };
  const queries = new LedgerQueries({
    agent: { ...source.history, ...source },
    totals: new TotalsFiles(dataDirectory),
    bills: async () => bills,
    standing: async () => ({ context, head }),
  });

  // Each query works for one time slice, and the next one continues it.
  for (;;) {
    const view = await queries.balance();
    if (view.isComplete) return view;
  }
}

/** Another gateway has written a received bill, so the values that the balance needs are checked. */
function hasItsBalance(value: unknown): boolean {
  const { figures, finalSettlement, offLedgerMicroCoins = "0" } = (value ?? {}) as Partial<Bill>;
  return (
    [figures?.toMs, finalSettlement?.sinceMs ?? 0].every(Number.isSafeInteger) &&
    [figures?.dueMicroCoins, offLedgerMicroCoins].every(
      (text) => typeof text === "string" && /^-?\d{1,20}$/.test(text),
    )
  );
}
