/** Assembles the dashboard's back end: live status, ledger queries and the owner's files. */

import type { LocalApi } from "../api/endpoints.ts";
import type { HouseholdApi } from "../api/household/endpoints.ts";
import { LedgerQueries, type LedgerQueriesModules } from "../app/statements/ledgerQueries.ts";
import type { LedgerApi } from "../app/statements/ownLedger.ts";
import type { OwnerFiles } from "../config/stored/ownerFiles.ts";
import type { TotalsFiles } from "../history/totals/totalsFiles.ts";
import { LiveStatus, type LiveStatusModules } from "./live/liveStatus.ts";
import { ratesOf } from "./live/rates.ts";
import { hasFlats } from "./live/terms.ts";

/** One answer about flats serves all visitors for this long. A new flat has no readings until several blocks later. */
const FRESH_MS = 1_000;

/** An obsolete cache of the History screen that earlier releases wrote. It is deleted on shutdown. */
const FORMER_SUMS_FILE = "sums.json";

export type HouseholdModules = Pick<HouseholdApi, "now" | "prices" | "forecast"> & {
  readonly files: OwnerFiles;
  isInStreet(): boolean;
  hasFlats(): Promise<boolean>;
  readonly live: Pick<LiveStatus, "follow" | "latest">;
  paymentsSinceBill: LedgerQueries["paymentsSinceBill"];
  /** Handles an API request that has passed access control. */
  api(request: Request): Promise<Response>;
  close(): Promise<void>;
};

export type HouseholdDependencies = LiveStatusModules &
  Pick<LedgerQueriesModules, "bills"> &
  Pick<HouseholdModules, "files" | "isInStreet"> & {
    readonly agent: LedgerApi;
    readonly totals: TotalsFiles;
    serve(household: HouseholdApi): HouseholdModules["api"];
  };

export function householdModules(dependencies: HouseholdDependencies): HouseholdModules {
  const { files, isInStreet, serve } = dependencies;
  const liveStatus = new LiveStatus(dependencies);
  const queries = new LedgerQueries({ ...dependencies, standing: (isFresh) => liveStatus.standing(isFresh) });
  const now = () => liveStatus.now();
  const prices = () => liveStatus.prices();
  const forecast = async () => queries.forecast((await now()).nowMs);
  const api = serve({
    now,
    prices,
    forecast,
    rates: async () => ratesOf(await now(), await prices(), (await forecast()).hours),
    sums: (boundaries) => queries.sums(boundaries),
    balance: () => queries.balance(),
    street: (period) => queries.street(period),
    lines: (query) => queries.lines(query),
    proof: (ref) => queries.proof(ref),
  });
  return {
    files,
    isInStreet,
    hasFlats: flatsCheck(dependencies.agent),
    live: liveStatus,
    paymentsSinceBill: () => queries.paymentsSinceBill(),
    now,
    prices,
    forecast,
    api,
    close: () => files.remove(FORMER_SUMS_FILE).catch(() => {}),
  };
}

/**
 * Returns a check whether the ledger has flats. It rejects with an `ApiError` while the agent does not respond.
 */
function flatsCheck(agent: Pick<LocalApi, "tariff" | "accounts">): () => Promise<boolean> {
  let last: { readonly atMs: number; readonly answer: Promise<boolean> } | null = null;
  const ask = async () => hasFlats({ tariff: await agent.tariff(), accounts: await agent.accounts() });
  return () => {
    if (last === null || performance.now() - last.atMs > FRESH_MS)
      last = { atMs: performance.now(), answer: ask() };
    return last.answer;
  };
}
