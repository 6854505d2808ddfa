/**
 * Changes a gateway's configuration file, and waits until a running agent has tried the change.
 *
 * @source docs/reference/changing-settings.md
 */
import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import {
  isConfigWritable,
  previousConfigPath,
  revisionOf,
  writeConfig,
} from "../../config/settings/configFile.ts";
import { loadGatewayPaths } from "../../config/settings/partialLoad.ts";
import {
  readSettingsChange,
  type SettingsChange,
  writeForAgent,
  writeSettingsChange,
} from "../../config/stored/settingsChangeFile.ts";
import { readBounded } from "../../input/boundedFile.ts";
import { keyOf } from "../../input/configError.ts";
import type { GatewayAccess } from "../dependencies.ts";
import { editedSettings, type SettingEdit } from "./editedSettings.ts";
import { type ConfigAccess, previousText, untriedChange } from "./readSettings.ts";
import { removeUnusedSecrets } from "./secretFiles.ts";
import { SettingsError } from "./settingsError.ts";
import { withSettingsLock } from "./settingsLock.ts";

export type { SettingEdit };

export type SettingsRequest = {
  /** The configuration file. */
  readonly file: string;
  /** They are applied in this order, and either all or none of them. */
  readonly edits: readonly SettingEdit[];
  /** The revision that the user saw. Without it, the edits apply to whatever the file contains. */
  readonly revision?: string | undefined;
  /** How long to wait for a running agent. The default is two minutes. */
  readonly waitMs?: number;
  /** Called when the file has changed, before the wait. */
  readonly onSaved?: () => Promise<void>;
};

export type SettingsAccess = ConfigAccess & Pick<GatewayAccess, "agentClient">;

export type ChangedSettings = {
  /** `saved` means that no agent is running, and `starting` that the agent has not finished within the wait. */
  readonly state: "applied" | "saved" | "starting" | "unchanged";
  readonly revision: string;
  /** The environment variables that override a changed setting. */
  readonly variables: readonly string[];
};

/** The agent finds the record of a change through these settings, and the commands find the agent. */
const FIXED: readonly unknown[] = ["dataDirectory", "api"];
const WAIT_MS = 120_000;
const POLL_MS = 100;
/** How many revisions and paths the record keeps of the changes to a stopped gateway. */
const MAX_RECORDED = 64;

/**
 * @throws ConfigError if the result would be invalid; SettingsError `SETTINGS_UNDONE`, whose detail has the code of the
 *   `cause`, and `SETTINGS_OUTDATED`, `_READ_ONLY`, `_FIXED`, `_UNEDITABLE`, `_UNWRITABLE` and `_BUSY`
 */
export async function changeSettings(
  request: SettingsRequest,
  access: SettingsAccess,
): Promise<ChangedSettings> {
  const { file, edits } = request;
  const { dataDirectory, api } = loadGatewayPaths(file, access.env);
  const fixed = edits.find(({ path }) => path.length === 0 || FIXED.includes(path[0]));
  if (fixed !== undefined) throw new SettingsError("SETTINGS_FIXED", { setting: keyOf(fixed.path) });
  if (!isConfigWritable(file)) throw new SettingsError("SETTINGS_READ_ONLY", { path: file });
  // The agent does not answer while it takes the change over, so it is asked first.
  const isRunning = await access
    .agentClient(api.socket)
    .status()
    .then(
      () => true,
      () => false,
    );
  const { revision, change, variables } = await withSettingsLock(file, () =>
    save(request, dataDirectory, access),
  );
  if (change !== null) await request.onSaved?.();
  if (change === null || !isRunning)
    return { state: change === null ? "unchanged" : "saved", revision, variables };
  const tried = await outcomeOf(dataDirectory, revision, request.waitMs ?? WAIT_MS);
  if (tried === null) return { state: "starting", revision, variables };
  if (tried.state === "applied")
    return { state: "applied", revision, variables: [...new Set([...variables, ...tried.variables])] };
  await withSettingsLock(file, () => completeUndo(file, dataDirectory));
  throw new SettingsError("SETTINGS_UNDONE", {
    cause: tried.failure?.code ?? null,
    why: tried.failure?.why ?? "",
  });
}

/** Writes the configuration last. Until then, the other files mean nothing, so a power cut leaves the old state. */
async function save(request: SettingsRequest, dataDirectory: string, access: ConfigAccess) {
  const { file, edits } = request;
  const old = readBounded(file, "CONFIG");
  if (request.revision !== undefined && request.revision !== revisionOf(old))
    throw new SettingsError("SETTINGS_OUTDATED", { path: file });
  const { text, secrets, variables } = editedSettings(old, edits, file, access);
  const revision = revisionOf(text);
  if (text === old) return { revision, change: null, variables };
  // An undo returns to the last file that an agent ran with, however many changes have followed it.
  const untried = untriedChange(dataDirectory, old);
  const kept = untried && previousText(file, untried);
  const earlier = kept === null ? null : untried;
  const change: SettingsChange = {
    id: randomUUID(),
    state: "waiting",
    starts: 0,
    variables: [],
    failure: null,
    paths: [...(earlier?.paths ?? []), ...edits.map(({ path }) => [...path])].slice(-MAX_RECORDED),
    revisions: [...(earlier?.revisions ?? []), revision].slice(-MAX_RECORDED),
    previous: revisionOf(kept ?? old),
  };
  try {
    for (const [name, secret] of secrets) await writeForAgent(dataDirectory, name, `${secret}\n`);
    if (kept === null) await writeConfig(file, old, previousConfigPath(file));
    await writeSettingsChange(dataDirectory, change);
    await writeConfig(file, text);
  } catch (cause) {
    throw new SettingsError("SETTINGS_UNWRITABLE", { path: file }, cause);
  }
  await removeUnusedSecrets(dataDirectory, [text, kept ?? old]);
  return { revision, change, variables };
}

/** Returns the record once the agent has tried the revision, or null if the time ran out. */
async function outcomeOf(dataDirectory: string, revision: string, waitMs: number) {
  for (let waitedMs = 0; waitedMs < waitMs; waitedMs += POLL_MS) {
    await sleep(POLL_MS);
    const change = readSettingsChange(dataDirectory);
    // A later change that would return to this revision shows that the agent ran with it.
    if (change?.revisions.includes(revision) !== true) {
      if (change?.previous === revision) return { state: "applied", variables: [], failure: null } as const;
      throw new SettingsError("SETTINGS_OUTDATED");
    }
    if (change.state !== "waiting") return change;
  }
  return null;
}

/** Puts the previous file back if the agent could not, because the file belongs to root. */
async function completeUndo(file: string, dataDirectory: string): Promise<void> {
  const change = untriedChange(dataDirectory, readBounded(file, "CONFIG"));
  const text = change?.state === "undone" ? previousText(file, change) : null;
  if (text !== null) await writeConfig(file, text);
}
