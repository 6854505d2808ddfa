/** Lets one process at a time change a configuration file and the record of its last change. */
import { realpathSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { takeLock } from "../../base/socketLock.ts";
import { revisionOf } from "../../config/settings/configFile.ts";
import { SettingsError } from "./settingsError.ts";

const RETRY_MS = 50;
const MAX_WAIT_MS = 10_000;

/**
 * Runs `act` under the file's lock.
 *
 * @throws SettingsError `SETTINGS_BUSY`
 */
export async function withSettingsLock<Result>(
  file: string,
  act: () => Promise<Result>,
  maxWaitMs = MAX_WAIT_MS,
): Promise<Result> {
  const name = `edso-settings-${revisionOf(realpathSync(file))}`;
  for (let waitedMs = 0; waitedMs <= maxWaitMs; waitedMs += RETRY_MS) {
    const release = await takeLock(name);
    if (release !== null) return act().finally(release);
    await sleep(RETRY_MS);
  }
  throw new SettingsError("SETTINGS_BUSY", { path: file });
}
