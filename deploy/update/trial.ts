/**
 * Installs a new version on trial. `trial.json` exists until the version has passed its health check. If this
 * program finds it after a failed check, or the next boot finds it after a power cut, the previous version is
 * restored and the file becomes the result of the update.
 */
import { mkdir, rm } from "node:fs/promises";
import { setTimeout as sleep } from "node:timers/promises";
import { CODES } from "../../agent/codes/codes.ts";
import { removeDurably, replaceDurably } from "../../agent/files/durableFile.ts";
import { type AgentStatus, evaluateHealth } from "./health.ts";
import { ANSWER_WITHIN_MS, agentStatus, EDSO, webUiState } from "./probes.ts";
import { rememberRollback } from "./report.ts";
import { resultOf, stateAfter, type UpdateResult, type Versions } from "./result.ts";
import { tool } from "./tool.ts";
import { UpdateError, type UpdateErrorCode } from "./updateError.ts";
import { REPORT, UPDATE_PATHS } from "./updatePaths.ts";

/**
 * The script that restores the previous version. It is a shell script because Node.js may be only partly
 * installed when it is needed.
 */
export const ROLLBACK_SCRIPT = "/usr/lib/edso/libexec/return";
const AWAIT_LOCK = "/usr/lib/edso/libexec/await-lock";
/** The exit status of {@link AWAIT_LOCK} if the lock stays held. dpkg itself exits with at most 2. */
const STILL_LOCKED = 75;
const ASK_EVERY_MS = 10_000;

/** Reports a progress message. */
export type ReportProgress = (text: string) => void;

/**
 * Installs the new version, runs the health check and rolls back if it fails. Returns the reason why the new
 * version passed. Both packages must already be at their paths in `UPDATE_PATHS`.
 *
 * @throws UpdateError `UPDATE_DPKG_LOCKED`, `UPDATE_NOT_INSTALLED`, `UPDATE_UNHEALTHY`, `UPDATE_NOT_RETURNED`
 */
export async function tryVersion(versions: Versions, report: ReportProgress): Promise<string> {
  const hadWebUi = (await webUiState()) === "responding";
  const before = await agentStatus();
  if (before !== null) report(restartNotice(before));
  const interrupted =
    "the power failed or the updater was terminated before the new version had passed its health check";
  await recordRollbackResult(versions, "UPDATE_INTERRUPTED", interrupted);
  await mkdir(REPORT, { recursive: true, mode: 0o755 });
  await replaceDurably(UPDATE_PATHS.onTrial, `${versions.to}\n`, { mode: 0o644 });
  report(`installing ${versions.to}`);
  const { isDone, exit, why } = await tool(AWAIT_LOCK, [
    "dpkg",
    "--force-confold",
    "--install",
    UPDATE_PATHS.next,
  ]);
  if (exit === STILL_LOCKED) throw await locked();
  if (!isDone) throw await rollBack(versions, "UPDATE_NOT_INSTALLED", `dpkg: ${why}`, report);
  const health = await watch(versions, before, hadWebUi, report);
  if (health.kind === "failed") throw await rollBack(versions, "UPDATE_UNHEALTHY", health.why, report);
  return health.because;
}

/**
 * Waits until no other program is installing packages.
 *
 * @throws UpdateError `UPDATE_DPKG_LOCKED`
 */
export async function awaitDpkg(report: ReportProgress): Promise<void> {
  if ((await tool("env", ["LOCK_WAIT_SECONDS=0", AWAIT_LOCK, "true"])).exit !== STILL_LOCKED) return;

  report("waiting for another program that is installing packages");
  if ((await tool(AWAIT_LOCK, ["true"])).exit === STILL_LOCKED) throw await locked();
}

/** Ends the trial and keeps the installed version. After this, nothing rolls it back. */
export async function endTrial(): Promise<void> {
  await removeDurably(UPDATE_PATHS.trial);
  // From now on, the agent may write data that the previous version cannot read.
  await rm(UPDATE_PATHS.onTrial, { force: true });
  await removePackages();
}

/** Deletes both packages, which are only needed during a trial. */
export async function removePackages(): Promise<void> {
  for (const path of [UPDATE_PATHS.next, UPDATE_PATHS.former]) await rm(path, { force: true });
}

function restartNotice({ name, office }: AgentStatus): string {
  if (office?.dsoName !== name)
    return "the agent will restart; the street continues without it in the meantime";
  return "this gateway is the DSO and will restart; if an interval ends in the meantime, the other gateways elect the next DSO and settle it";
}

async function watch(
  { to }: Versions,
  before: AgentStatus | null,
  hadWebUi: boolean,
  report: ReportProgress,
) {
  const { isDone, out, why } = await tool(EDSO, ["--version"], ANSWER_WITHIN_MS);
  if (!isDone || out.trim() !== to)
    return { kind: "failed", why: `the new version does not start: ${why || out.trim()}` } as const;
  const startMs = performance.now();
  let firstHeight: number | null = null;
  for (let lastMessage = ""; ; await sleep(ASK_EVERY_MS)) {
    const now = before === null ? null : await agentStatus();
    firstHeight ??= now?.ledger.height ?? null;
    const webUi = hadWebUi ? await webUiState() : null;
    const health = evaluateHealth({
      before,
      now,
      webUi,
      firstHeight,
      elapsedMs: performance.now() - startMs,
    });
    if (health.kind !== "waiting") return health;
    if (health.until !== lastMessage) report(`waiting until ${health.until}`);
    lastMessage = health.until;
  }
}

/** Records the result to report if the update is rolled back from this point. */
async function recordRollbackResult(
  versions: Versions,
  code: UpdateErrorCode,
  why: string,
): Promise<UpdateResult> {
  const next =
    "try again; if it fails again, keep the current version and report the problem to the publisher of the release";
  const what = `the update to ${versions.to} was rolled back, and edso ${versions.from} is restored`;
  const result = resultOf(stateAfter(code), versions, Date.now(), { code, what, why, next });
  await replaceDurably(UPDATE_PATHS.trial, `${JSON.stringify(result)}\n`);
  return result;
}

async function rollBack(
  versions: Versions,
  code: UpdateErrorCode,
  why: string,
  report: ReportProgress,
): Promise<UpdateError> {
  const result = await recordRollbackResult(versions, code, why);
  await rememberRollback(result);
  const { what, next } = result;
  report(`${why}; rolling back to ${versions.from}`);
  const { isDone, why: trouble } = await tool(ROLLBACK_SCRIPT, []);
  if (isDone) return new UpdateError(code, { what, why, next: next ?? "" });
  return new UpdateError("UPDATE_NOT_RETURNED", {
    what: `the rollback to edso ${versions.from} failed`,
    why: `${why}; the rollback then reported: ${trouble}`,
    next: `fix the problem that is reported, then run: sudo ${ROLLBACK_SCRIPT}`,
  });
}

async function locked(): Promise<UpdateError> {
  await endTrial();
  const { what, next } = CODES.UPDATE_DPKG_LOCKED;
  return new UpdateError("UPDATE_DPKG_LOCKED", {
    what,
    why: "it has held dpkg's lock for ten minutes",
    next,
  });
}
