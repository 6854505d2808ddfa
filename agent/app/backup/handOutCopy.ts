/**
 * Hands a neighbour's encrypted backup to this gateway's own user, who passes it on to that household.
 *
 * @source docs/guides/backup.md, "Replace a gateway"
 */

import type { LocalApi } from "../../api/endpoints.ts";
import type { MemberId } from "../../core/membership/address.ts";
import type { Audit } from "../access/audit.ts";
import { fetchCopy } from "./fetchCopy.ts";
import { RecoveryError } from "./recoveryError.ts";

export type HandedCopy = NonNullable<Awaited<ReturnType<typeof fetchCopy>>>;

/**
 * Finds the newest copy of a home, and records the download before any byte is read.
 *
 * @throws RecoveryError `BACKUP_NO_COPY`
 */
export async function handOutCopy(agent: LocalApi, name: string, audit: Audit): Promise<HandedCopy> {
  const { homes } = await agent.copiedHomes();
  const home = homes.find((one) => one.name === name);
  const copy = home === undefined ? null : await fetchCopy(agent, home.id as MemberId);
  if (copy === null) {
    const others = homes.filter((one) => one !== home).map((one) => one.name);
    throw new RecoveryError("BACKUP_NO_COPY", {
      why: `they hold backups of: ${others.join(", ") || "no home"}`,
    });
  }

  await audit({ action: "copy-downloaded", subject: name });
  return copy;
}
