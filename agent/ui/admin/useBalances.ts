/** Reads the households' balances for the list of homes, on the gateway that keeps a street's accounts. */

import type { AccountsState } from "../../web/accounts/accountsViews.ts";
import type { OwnerState } from "../../web/owner/ownerState.ts";
import { runJob } from "../accounts/jobs.ts";
import type { Answer } from "../gateway.ts";
import { usePolledQuery } from "../shared/query.ts";

const REFRESH_MS = 30_000;

/** Returns null while the balances are unknown. The accounts' own screens name the cause. */
export function useBalances({ keepsAccounts, isSite }: OwnerState): AccountsState | null {
  const read = async (): Promise<Answer<AccountsState | null>> => {
    const job =
      keepsAccounts && !isSite ? await runJob<AccountsState>("state", {}, () => {}).catch(() => null) : null;
    return { kind: "done", value: job?.result.damage.length === 0 ? job.result : null };
  };
  return usePolledQuery(read, REFRESH_MS).value;
}
