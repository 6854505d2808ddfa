/**
 * Lets the household decide what its installer may still do.
 *
 * @source docs/reference/access.md, "The installer's access"
 */

import { CLAIM_CODE_FILE_NAME } from "../../config/stored/claimCodeFile.ts";
import { type OwnerChoices, OwnerError } from "../../config/stored/ownerFiles.ts";
import { DAY_MS } from "../../core/units.ts";
import type { LoginTimes, RemoteAccess } from "../../ports/remoteAccess.ts";
import { allowReports } from "../fleet/reportsChoice.ts";
import { noteBackupCodeExposed } from "./ownBackupCode.ts";
import type { OwnerAccess } from "./ownerAccess.ts";

export type InstallerAccess = OwnerAccess & {
  readonly remote: RemoteAccess;
  endSetupSessions(): Promise<void>;
};

/** Returns when the setup code's permission to read measurements ends, or null if it has none. */
export function measurementsAllowedUntil({ setupReadsFromMs }: OwnerChoices, nowMs: number): number | null {
  if (setupReadsFromMs === null) return null;

  // A clock that was ahead when the owner allowed it must not prolong the permission without limit.
  return Math.abs(nowMs - setupReadsFromMs) < DAY_MS ? setupReadsFromMs + DAY_MS : null;
}

/** Lets the setup code read measurements for a day from `fromMs`. Null ends that permission. */
export async function allowMeasurements({ files, audit }: OwnerAccess, fromMs: number | null): Promise<void> {
  await files.choose({ setupReadsFromMs: fromMs });
  await audit({ action: fromMs === null ? "measurements-withdrawn" : "measurements-allowed" });
}

/**
 * Opens support, or closes it and decides whether the logins work without it. The update keys stay as they are.
 *
 * @throws OwnerError `OWNER_LOGINS_UNCHANGED`
 */
export async function setLoginTimes(
  { remote, audit }: Pick<InstallerAccess, "remote" | "audit">,
  kind: LoginTimes["kind"],
): Promise<void> {
  const answer = await remote(kind);
  const times = answer.kind === "done" ? answer.access.loginTimes : null;
  const result = times?.untilMs === undefined ? times?.kind : "open";
  if (result !== kind) throw new OwnerError("OWNER_LOGINS_UNCHANGED");

  await audit({ action: `logins-${kind}` });
}

/**
 * Applies the household's first choice. A household that allows the logins at all times relies on no protection, so a
 * failure of root's service must not keep it from its dashboard. That service logs its own failure.
 *
 * @returns false if root has not confirmed the choice
 * @throws OwnerError `OWNER_LOGINS_UNCHANGED`
 */
export async function setFirstLoginTimes(
  access: Pick<InstallerAccess, "remote" | "audit">,
  kind: "always" | "closed",
): Promise<boolean> {
  try {
    await setLoginTimes(access, kind);
    return true;
  } catch (error) {
    const isUnchanged = error instanceof OwnerError && error.code === "OWNER_LOGINS_UNCHANGED";
    if (!isUnchanged || kind === "closed") throw error;
    return false;
  }
}

/**
 * Ends the setup code with its sessions, any owner code, the health reports, support and the logins of a prepared card
 * and, unless the household keeps its updates, the update keys. The household then needs a new backup code. It can be repeated after a failure.
 *
 * @throws OwnerError `OWNER_INSTALLER_NOT_REMOVED`, `OWNER_UNWRITABLE`
 */
export async function removeInstaller(access: InstallerAccess, keepsUpdates: boolean): Promise<void> {
  const { files, audit, remote } = access;

  // Whoever has root can read the backup code. No power cut may end the logins and leave that code valid.
  await noteBackupCodeExposed(files);

  // The logins go before the setup code, because whoever has root could read the new one.
  const answer = await remote(keepsUpdates ? "remove-logins" : "remove-all");
  if (answer.kind === "failed") throw new OwnerError("OWNER_INSTALLER_NOT_REMOVED");

  // An unused owner code never expires, and would let whoever has printed it replace the password.
  await files.remove(CLAIM_CODE_FILE_NAME);

  await files.renewSetupCode();
  await access.endSetupSessions();

  await files.choose({ setupReadsFromMs: null });
  await allowReports(access, false);
  await audit({ action: keepsUpdates ? "installer-logins-removed" : "installer-removed" });
}
