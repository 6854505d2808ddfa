/** Gives a site's new bills their second copy, without which they are not handed out. */

import { join } from "node:path";
import type { BillsView } from "../../api/printed/bills.ts";
import { newBackupCode, storedBackupCode } from "../../app/backup/backupCodeFile.ts";
import { lastCopiedBill } from "../../config/stored/billNumberFiles.ts";
import { withMeters } from "../shared/dependencies.ts";
import { agentOf } from "../shared/options/gatewayOption.ts";
import { type AccountsFlags, type Session, warn } from "./session.ts";

/** Writes a backup into `directory` if neither a witness nor a stick takes the bills. */
export async function copyBills(
  session: Session,
  flags: AccountsFlags,
  bills: BillsView["bills"],
  directory: string,
): Promise<void> {
  const { dependencies } = session;
  const { dataDirectory } = session.accounting;
  const areCopied = () => bills.every(({ bill }) => (bill.number ?? 0) <= lastCopiedBill(dataDirectory));
  if (areCopied()) return;

  // An agent that is stopped or slow makes no copy in time, and the backup then takes its place.
  await agentOf(flags, dependencies)
    .copyNow()
    .catch(() => null);
  if (areCopied()) return;

  const codeOf = async () => {
    const stored = storedBackupCode(dataDirectory);
    const code = stored ?? (await newBackupCode(dataDirectory));
    if (stored === null) warn(session, [`this gateway's backup code is now ${code}; write it down`]);
    return code;
  };
  const time = new Date(dependencies.nowMs()).toISOString().replace(/:|\..*/g, "");
  const out = join(directory, `site-${time}.backup`);
  const { writeBackup } = await import("../backup/backup.ts");
  await writeBackup({ ...flags, out, full: true }, codeOf, await withMeters(dependencies));
  warn(session, [
    `no witness or USB stick has these bills, so keep ${out} on another device; it opens with the backup code`,
  ]);
}
