/** The queries behind a household's dashboard in a billed street. */

import { join } from "node:path";
import type { Bill } from "../../../agent/api/printed/bills.ts";
import { LedgerQueries } from "../../../agent/app/statements/ledgerQueries.ts";
import { TotalsFiles } from "../../../agent/history/totals/totalsFiles.ts";
import { agentClient } from "../commands/agentClient.ts";
import type { BilledStreet } from "./billedStreet.ts";

/** Starts with empty caches, as after a restart. Each query is repeated until its answer is complete. */
export function dashboardQueries(
  { street }: BilledStreet,
  directory: string,
  name: string,
  bills: readonly Bill[],
) {
  const agent = agentClient(join(directory, "agent.sock"));
  const standing = async () => {
    const { ledger } = await agent.status();
    return { context: street.context, head: { name, ...ledger, blockHash: ledger.head } };
  };
  const queries = new LedgerQueries({
    agent,
    totals: new TotalsFiles(directory),
    standing,
    bills: async () => bills,
  });
  return {
    queries,
    balance: () => completed(() => queries.balance()),
    sums: (edges: readonly number[]) => completed(() => queries.sums(edges)),
  };
}

async function completed<View extends { readonly isComplete: boolean }>(
  ask: () => Promise<View>,
): Promise<View> {
  for (;;) {
    const view = await ask();
    if (view.isComplete) return view;
  }
}
