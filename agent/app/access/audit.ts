/**
 * Records and lists the actions that give or take access.
 *
 * @source docs/reference/access.md, "The audit log"
 */

import { join } from "node:path";
import type { AuditEntry } from "../../config/stored/auditEntry.ts";
import { ISSUER, readBankChanges } from "../../config/stored/bankChangesFile.ts";
import { COMMUNITY_DIRECTORY } from "../../config/stored/communityFile.ts";
import { appendAudit, readAudit } from "./auditFiles.ts";

export type Audited = Omit<AuditEntry, "atMs" | "address">;

/** Records an action of one client. It never fails, because a full disk must not keep the owner out. */
export type Audit = (done: Audited) => Promise<void>;

/** @param report receives the entry, and the error if it could not be stored */
export function auditIn(
  dataDirectory: string,
  client: Pick<AuditEntry, "address">,
  nowMs: () => number,
  report: (entry: AuditEntry, error: unknown) => void,
): Audit {
  return (done) => {
    const entry = { atMs: nowMs(), ...done, ...client };
    return appendAudit(dataDirectory, entry).then(
      () => report(entry, null),
      (error) => report(entry, error),
    );
  };
}

/**
 * Lists the entries, newest first. The changes of bank details are stored with the accounts, which can move.
 *
 * @throws FileError `CLI_FILE_UNREADABLE`
 */
export async function listAudit(dataDirectory: string): Promise<readonly AuditEntry[]> {
  const ofAccounts = await Promise.all(
    [dataDirectory, join(dataDirectory, COMMUNITY_DIRECTORY)].map(readBankChanges),
  );
  const ofBanks = ofAccounts
    .flat()
    .map(
      ({ atMs, account }): AuditEntry =>
        account === ISSUER
          ? { atMs, action: "issuer-bank-changed" }
          : { atMs, action: "bank-details-changed", subject: account },
    );
  return [...readAudit(dataDirectory), ...ofBanks].sort((one, other) => one.atMs - other.atMs).reverse();
}
