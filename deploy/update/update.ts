/**
 * Runs one update from a file or URL. It ends either with a version that has passed its health check or with
 * the reason for the failure.
 */
import { existsSync } from "node:fs";
import { chmod, mkdir } from "node:fs/promises";
import { CODES } from "../../agent/codes/codes.ts";
import { type BundleFacts, tampered } from "./bundle.ts";
import { type Installed, isWanted } from "./decision.ts";
import { installedPackage, orderOf, saveInstalled, showing } from "./installed.ts";
import { agentStatus } from "./probes.ts";
import { receive } from "./receive.ts";
import { forgetFailure, forgetRefusal, publish, rollbackOf } from "./report.ts";
import { resultOf, stateAfter, type UpdateResult, type UpdateState } from "./result.ts";
import { tool } from "./tool.ts";
import {
  awaitDpkg,
  endTrial,
  type ReportProgress,
  ROLLBACK_SCRIPT,
  removePackages,
  tryVersion,
} from "./trial.ts";
import { trustedKeys } from "./trustedKeys.ts";
import { postponement } from "./turns.ts";
import { exitOf, UpdateError } from "./updateError.ts";
import { HOME, UPDATE_PATHS } from "./updatePaths.ts";

/** The options for an update. */
export type UpdateRequest = {
  readonly bundle: AsyncGenerator<Buffer>;
  /** True if the timer started the update. It waits for other voters, and retries no version that was rolled back. */
  readonly isUnattended: boolean;
  /** Receives a message for each step. */
  readonly report: ReportProgress;
};

/** The outcome of an update that did not fail. */
type Done = { readonly state: UpdateState; readonly what: string; readonly why?: string };
/** The previous and the new version, once they are known. */
type Known = { from: string | null; to: string | null };

/**
 * The exit statuses for a wrong argument or file. Whoever gave it sees the refusal, which is no fault of the
 * gateway.
 *
 * @source sysexits(3), EX_USAGE, EX_DATAERR and EX_NOINPUT
 */
const WRONG_INPUT = [64, 65, 66];

/** Runs an update and returns its result. The result is also stored for the agent. */
export async function update(request: UpdateRequest): Promise<UpdateResult> {
  const versions: Known = { from: null, to: null };
  try {
    const { state, ...explanation } = await install(request, versions);
    const result = resultOf(state, versions, Date.now(), { code: null, ...explanation });
    if (state === "current") await forgetFailure();
    if (state === "skipped") await forgetRefusal(versions);
    if (state === "updated") await publish(result);
    await endTrial();
    return result;
  } catch (error) {
    const result = await failed(error, versions);
    const isWrongInput = result.code !== null && WRONG_INPUT.includes(exitOf(result.code));
    if (request.isUnattended || !isWrongInput) await publish(result);
    return result;
  }
}

async function install({ bundle, isUnattended, report }: UpdateRequest, versions: Known): Promise<Done> {
  await mkdir(HOME, { recursive: true });
  await chmod(HOME, 0o700);
  await rollBackUnfinished(report);
  const installed = await installedPackage();
  versions.from = installed.version;
  let reason: Done | null = null;
  const shouldInstall = async (facts: BundleFacts) => {
    versions.to = facts.version;
    reason = await whyNot(facts, installed, isUnattended);
    if (reason === null) report(`fetching edso ${facts.version} (${installed.version} is installed)`);
    return reason === null;
  };
  const facts = await receive(bundle, {
    keys: trustedKeys(),
    isWanted: shouldInstall,
    path: UPDATE_PATHS.next,
  });
  if (reason !== null) return reason;
  await refuseMislabelled(facts);
  await awaitDpkg(report);
  report(`saving ${installed.version} in case a rollback is needed`);
  await saveInstalled(installed, UPDATE_PATHS.former);
  // A download can take long, so this is checked last.
  const why = isUnattended
    ? await postponement(await agentStatus(), UPDATE_PATHS.postponedUpdate, installed.version)
    : null;
  if (why !== null) return { state: "skipped", what: `the update to ${versions.to} is postponed`, why };
  return {
    state: "updated",
    what: `edso ${versions.to} is installed`,
    why: await tryVersion(versions, report),
  };
}

/** Returns the reason why the bundle does not need to be installed, or null if it does. */
async function whyNot(facts: BundleFacts, installed: Installed, isUnattended: boolean): Promise<Done | null> {
  const { version } = facts;
  if (!isWanted(facts, installed, await orderOf(version, installed.version)))
    return { state: "current", what: `edso ${version} is already installed` };
  if (!isUnattended || (await rollbackOf(version)) === null) return null;
  const why = "to try it again anyway, run `edso update` manually";
  return { state: "skipped", what: `edso ${version} was rolled back earlier`, why };
}

/** Rolls back an earlier update whose updater was terminated, if no boot has done so since. */
async function rollBackUnfinished(report: ReportProgress): Promise<void> {
  if (!existsSync(UPDATE_PATHS.trial)) return;
  report("an earlier update did not finish, so it is being rolled back first");
  const { isDone, why } = await tool(ROLLBACK_SCRIPT, []);
  if (isDone) return;
  throw new UpdateError("UPDATE_NOT_RETURNED", {
    what: "an earlier update did not finish, and its rollback failed",
    why,
    next: `fix the problem that is reported, then run: sudo ${ROLLBACK_SCRIPT}`,
  });
}

async function refuseMislabelled(facts: BundleFacts): Promise<void> {
  const shown = showing("Package", "Version", "Architecture");
  const { out, why } = await tool("dpkg-deb", [...shown, UPDATE_PATHS.next]);
  if (out !== `${facts.package} ${facts.version} ${facts.architecture}`)
    throw tampered(`the package inside identifies itself as ${out || why}`);
}

/** Builds the result for a failed update, and first rolls back any version that is still on trial. */
async function failed(error: unknown, versions: Known): Promise<UpdateResult> {
  const { code, explanation } = error instanceof UpdateError ? error : unexpected(error);
  const isOnTrial = existsSync(UPDATE_PATHS.trial) && code !== "UPDATE_NOT_RETURNED";
  if (isOnTrial) await tool(ROLLBACK_SCRIPT, []);
  if (!existsSync(UPDATE_PATHS.trial)) await removePackages();
  return resultOf(isOnTrial ? "returned" : stateAfter(code), versions, Date.now(), { code, ...explanation });
}

function unexpected(error: unknown): Pick<UpdateError, "code" | "explanation"> {
  const { code, message } = error as NodeJS.ErrnoException;
  if (code === "ENOSPC") {
    const explanation = {
      what: "the disk is full",
      why: message,
      next: "free up disk space, then try again",
    };
    return { code: "UPDATE_NO_SPACE", explanation };
  }
  const { what, next } = CODES.UPDATE_FAILED;
  return { code: "UPDATE_FAILED", explanation: { what, why: message, next } };
}
