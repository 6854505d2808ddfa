/** Holds what the gateway has last reported to the signed-in user. */

import { signal } from "@preact/signals";
import type { StatusView } from "../../api/status.ts";
import type { Progress } from "../../app/accounts/accounting.ts";
import type { AccountsState, JobRefusal } from "../../web/accounts/accountsViews.ts";
import { changeOwner, owner, refreshOwner, right } from "../frame/session.ts";
import { askHousehold, askOwnerState, encryptForGateway } from "../gateway.ts";
import { poll } from "../shared/polling.ts";
import { byAccessCode } from "../signIn/signIn.tsx";
import { refusalOf, resultOf, runJob } from "./jobs.ts";

/** The accounts are read again more often while a change waits for its block. */
const REFRESH_MS = { waiting: 3_000, idle: 30_000 } as const;

export const latestAccounts = signal<AccountsState | null>(null);
export const gatewayStatus = signal<StatusView | null>(null);
/** Why the accounts could not be refreshed. */
export const problem = signal<JobRefusal | null>(null);
/** The progress of the first reading of the accounts. */
export const loading = signal<Progress | null>(null);

/** Counts refreshes, so that a slow answer cannot replace a newer one. */
let refreshes = 0;

// The user's data ends with the session, also if that has expired.
right.subscribe(() => {
  for (const known of [latestAccounts, gatewayStatus, problem]) known.value = null;
});

/** Keeps the accounts current while the page is visible, and reads them whenever another screen opens. */
export function followAccounts(): () => void {
  let refreshedMs = Number.NEGATIVE_INFINITY;
  const refreshIfDue = async () => {
    const known = latestAccounts.value;
    const isWaiting =
      known === null || known.waiting > 0 || known.hasUncopiedBills || known.changing !== null;
    if (!isWaiting && performance.now() - refreshedMs <= REFRESH_MS.idle) return;
    await refresh();
    refreshedMs = performance.now();
  };
  const stop = poll(refreshIfDue, () => REFRESH_MS.waiting);
  addEventListener("hashchange", refresh);
  return () => {
    stop();
    removeEventListener("hashchange", refresh);
  };
}

export function isSignedIn(): boolean {
  return owner.value.right === "change";
}

/** Reads the accounts and the gateway's status. */
export async function refresh(): Promise<void> {
  if (!isSignedIn()) return;
  const own = ++refreshes;
  const onProgress = (reached: Progress) => (loading.value = latestAccounts.value ? null : reached);
  const [read, status] = await Promise.all([
    runJob<AccountsState>("state", {}, onProgress).catch(refusalOf),
    owner.value.isCommunity ? null : askHousehold<StatusView>("/api/v1/status"),
  ]);
  loading.value = null;
  // The first answer counts even if another refresh has begun.
  if (!isSignedIn() || (own !== refreshes && latestAccounts.value !== null)) return;
  if ("result" in read) latestAccounts.value = read.result;
  problem.value = "result" in read ? null : read;
  gatewayStatus.value = status?.kind === "done" ? status.value : null;
  if (problem.value?.code === "PAGE_NOT_SIGNED_IN") await refreshOwner();
}

/** Uses the access code at the end of a link, also if the link is opened in this tab later. */
export async function signInByLink(): Promise<void> {
  const useCode = async () => {
    const code = location.hash.slice(1);
    if (code.startsWith("/")) return;
    location.replace("#/accounts");
    if (code === "") return;
    // A restart of the server has ended any earlier session.
    changeOwner({ ...owner.value, right: null });
    // After a wrong code, the sign-in screen says where to find the right one.
    await byAccessCode(code);
  };
  addEventListener("hashchange", useCode);
  await useCode();
}

/** Encrypts a secret for the web server's current key, which changes at every restart. */
export async function encrypted(secret: string): Promise<string> {
  return encryptForGateway(secret, resultOf(await askOwnerState()).wordKey);
}
