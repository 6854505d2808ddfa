/** What the user can do on the accounts screens. Each action runs alone, and leaves its outcome in the state. */

import { boundPassphrase } from "../../api/boundPassphrase.ts";
import type { StatusView } from "../../api/status.ts";
import type { Progress } from "../../app/billing/accounting.ts";
import type { ChangeRequest, DownloadRequest } from "../../web/accounts/accountsRequests.ts";
import type { AccountsState, Download, Review } from "../../web/accounts/accountsViews.ts";
import type { OwnerState } from "../../web/owner/ownerState.ts";
import { act, askHousehold, askOwnerState, encryptForGateway } from "../gateway.ts";
import { keyFileText } from "../keyFile.ts";
import { ACCOUNTS_API, type Finished, Refused, refusalOf, resultOf, runJob, withUpload } from "./jobs.ts";
import { t } from "./messages.ts";
import { change, LOCKED, type OpenReview, state, UNTOUCHED } from "./state.ts";

type Show = (part: Partial<typeof UNTOUCHED>) => void;

/** The password or passphrase is forgotten this long after its last use. */
const UNLOCKED_MS = 900_000;
const ATTEMPT_BYTES = 16;

let lockTimer: ReturnType<typeof setTimeout> | undefined;
/** Counts refreshes, so that a slow answer cannot replace a newer one. */
let refreshes = 0;
/** Counts the screens that were opened, so that a slow action cannot change another screen. */
let screens = 0;
let lastAction: Promise<unknown> = Promise.resolve();

/** Resets the state for another screen. */
export function leaveScreen(): void {
  screens += 1;
  change(UNTOUCHED);
}

/** Reads the accounts and the gateway's status. */
export async function refresh(): Promise<void> {
  if (state.rights?.right !== "change") return;
  const own = ++refreshes;
  const onProgress = (busy: Progress) => state.accounts === null && change({ busy });
  const [read, status] = await Promise.all([
    runJob<AccountsState>("state", {}, onProgress).catch(refusalOf),
    askHousehold<StatusView>("/api/v1/status"),
  ]);
  // The first answer counts even if another refresh has begun, because signing in waits for the accounts.
  if (own !== refreshes && state.accounts !== null) return;
  change({
    ...("result" in read ? { accounts: read.result, problem: null } : { problem: read }),
    ...(state.accounts === null && { busy: null }),
    status: status.kind === "done" ? status.value : null,
  });
  if ("code" in read && read.code === "PAGE_NOT_SIGNED_IN") await refreshRights().catch(() => {});
}

export function signIn(password: string): Promise<void> {
  return inTurn(async () => {
    const rights = resultOf(await act<OwnerState>("owner/sign-in", { password: await encrypted(password) }));
    change({ ...UNTOUCHED, rights });
    await refresh();
    if (state.accounts?.signer === "password") unlock(password);
  });
}

export function signOut(): Promise<void> {
  return inTurn(async () => {
    const rights = resultOf(await act<OwnerState>("owner/sign-out"));
    change({ ...UNTOUCHED, ...LOCKED, rights, accounts: null, status: null });
  });
}

/**
 * Plans a change and opens its review.
 *
 * @param asked the change, or a function that builds it when the earlier actions have ended
 */
export function review(asked: ChangeRequest | (() => ChangeRequest)): Promise<void> {
  return inTurn(async (show) => {
    try {
      show({ review: await planned(typeof asked === "function" ? asked() : asked) });
    } catch (error) {
      show({ review: null });
      throw error;
    }
  });
}

/**
 * Makes the change that is under review. If the accounts have changed meanwhile, it opens a new review.
 *
 * @param after what the screen shows once the change is made
 */
export function commit(open: OpenReview, after: () => Promise<Partial<typeof UNTOUCHED>>): Promise<void> {
  if (state.busy !== null) return Promise.resolve();
  return inTurn((show) => make(open, after, show));
}

/** Stores details at once, or opens their review if they need the password and this tab does not have it. */
export function saveDetails(asked: ChangeRequest): Promise<void> {
  return inTurn(async (show) => {
    const open = await planned(asked);
    if (open.needsPassword && !remembersPassword()) show({ review: open });
    else await make(open, async () => ({ done: [t.saved] }), show);
  });
}

/** Runs an action that has no review, and shows `done`. */
export function save(action: string, asked: object, done: string): Promise<void> {
  return inTurn(async (show) => {
    await job(action, asked);
    await refresh();
    show({ typed: {}, done: [done] });
  });
}

/** Has the gateway write a file, and saves it as an ordinary download. */
export function download(asked: DownloadRequest, done: (name: string) => string): Promise<void> {
  return inTurn(async (show) => {
    const { id, result } = await job<Download>("download", asked);
    const link = { href: `${ACCOUNTS_API}/files/${id}`, download: result.name };
    Object.assign(document.createElement("a"), link).click();
    show({ done: [done(result.name), ...result.warnings] });
  });
}

/** Plans a change without changing the state. */
export async function planned(change: ChangeRequest): Promise<OpenReview> {
  const { result } = await withFile(change, (asked) => job<Review>("review", asked));
  return { ...result, change } as OpenReview;
}

async function make(
  open: OpenReview,
  after: () => Promise<Partial<typeof UNTOUCHED>>,
  show: Show,
): Promise<void> {
  const attempt = randomHex();
  const { digest, signs, needsPassword } = open;
  const secret = needsPassword && !remembersPassword() ? state.password : state.secret;
  const proof = signs || needsPassword ? await proofOf(secret, `${digest} ${attempt}`, signs) : {};
  try {
    await withFile(open.change, (change) => job("commit", { change, digest, attempt, ...proof }, attempt));
  } catch (error) {
    if (refusalOf(error).code === "PAGE_REVIEW_OUTDATED") show({ review: await planned(open.change) });
    else change({ isUnlocked: false });
    throw error;
  }
  if (signs || (needsPassword && state.accounts?.signer === "password")) unlock(secret);
  await refresh();
  show({ ...UNTOUCHED, ...(await after()) });
}

function remembersPassword(): boolean {
  return state.isUnlocked && state.accounts?.signer === "password";
}

function job<Result>(action: string, asked: object, id?: string): Promise<Finished<Result>> {
  return runJob<Result>(action, asked, (busy) => change({ busy }), id);
}

function withFile<Result>(
  asked: ChangeRequest,
  run: (asked: ChangeRequest) => Promise<Result>,
): Promise<Result> {
  if (!("upload" in asked) || state.file === null) return run(asked);
  return withUpload(state.file, (upload) => run({ ...asked, upload }));
}

async function proofOf(secret: string, purpose: string, signs: boolean): Promise<object> {
  const { keyFile, accounts } = state;
  const needsFile = signs && accounts?.signer === "key-file";
  if (secret === "" || (needsFile && keyFile === null)) throw new Refused("secretMissing");
  const sealedKey = needsFile && keyFile !== null ? await keyFileText(keyFile) : undefined;
  if (sealedKey === null) throw new Refused("ADMIN_KEY_FOREIGN");
  return { sealedKey, secret: await encrypted(boundPassphrase(purpose, secret)) };
}

function unlock(secret: string): void {
  clearTimeout(lockTimer);
  lockTimer = setTimeout(() => change(LOCKED), UNLOCKED_MS);
  change({ secret, isUnlocked: true });
}

/** Encrypts a secret for the web server's current key, which changes at every restart. */
async function encrypted(secret: string): Promise<string> {
  return encryptForGateway(secret, (await refreshRights()).wordKey);
}

async function refreshRights(): Promise<OwnerState> {
  const rights = resultOf(await askOwnerState());
  change({ rights });
  return rights;
}

function randomHex(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(ATTEMPT_BYTES));
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");
}

/** Runs an action after the earlier ones. `show` changes the screen only if the user has not left it. */
function inTurn(run: (show: Show) => Promise<void>): Promise<void> {
  const own = screens;
  const show = (part: Partial<typeof UNTOUCHED>) => void (own === screens && change(part));
  const start = () => change({ busy: { stage: "reading", percent: null }, refusal: null, done: [] });
  start();
  const action: Promise<void> = lastAction.then(async () => {
    start();
    if (own === screens) await run(show).catch((error) => show({ refusal: refusalOf(error) }));
    if (lastAction === action) change({ busy: null });
  });
  lastAction = action;
  return action;
}
