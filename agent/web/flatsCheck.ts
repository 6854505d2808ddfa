/** Finds out whether a gateway's ledger holds the readings or accounts of flats, or has held them. */
import type { LocalApi } from "../api/endpoints.ts";
import { isSiteAccount } from "../core/market/siteAccount.ts";

/** One answer serves all visitors for this long. A new flat has no readings until several blocks later. */
const FRESH_MS = 1_000;

/** Returns the check. It rejects with an `ApiError` while the agent does not respond. */
export function flatsCheck(agent: Pick<LocalApi, "tariff" | "accounts">): () => Promise<boolean> {
  let last: { readonly atMs: number; readonly answer: Promise<boolean> } | null = null;
  const ask = async () =>
    (await agent.tariff()).isSite ||
    (await agent.accounts()).accounts.some(({ account }) => isSiteAccount(account));
  return () => {
    if (last === null || performance.now() - last.atMs > FRESH_MS)
      last = { atMs: performance.now(), answer: ask() };
    return last.answer;
  };
}
