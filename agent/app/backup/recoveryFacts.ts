/**
 * Finds out whether a gateway and its street could be recovered. The results are advice, and never a fault.
 *
 * @source docs/guides/backup.md, "Choose the kind of backup"
 */

import { existsSync } from "node:fs";
import { join } from "node:path";
import type { LocalApi } from "../../api/endpoints.ts";
import type { Config } from "../../config/settings/schema.ts";
import { type BackupRecord, readBackupRecord } from "../../config/stored/backupRecordFile.ts";
import { COMMUNITY_DIRECTORY, isCommunity } from "../../config/stored/communityFile.ts";
import { neighboursNoteFile } from "../../config/stored/neighboursNoteFile.ts";
import { hasStoredAdminKeys, keepsSiteAccounts } from "../../config/stored/siteFiles.ts";
import { spareKeyState } from "../admin/succession.ts";
import { serviceFiles } from "./contents.ts";
import { stateOfGateway } from "./gatewayState.ts";

/** A site's gateway has the only copy of its ledger, which changes with every block. */
const SITE_BACKUP_MS = 7 * 86_400_000;

/** What a backup lacks. */
export type BackupGap = keyof BackupRecord["state"] | "ledger" | "neighbours" | "code";

export type RecoveryFacts = {
  /** The newest backup that this gateway knows of. */
  readonly backup: Pick<BackupRecord, "madeAtMs" | "isFull"> | null;
  readonly gaps: readonly BackupGap[];
  /** A site has no neighbours that hold its ledger. */
  readonly isSite: boolean;
  /** False also if the agent does not respond. */
  readonly lacksSpareKey: boolean;
  /** True if the password or certificate of another service is missing, as it is after a restore. */
  readonly lacksServiceFiles: boolean;
};

export type FactsAgent = Pick<LocalApi, "charter" | "treasurer" | "copyHolders">;

/** @throws FileError `CLI_FILE_UNREADABLE` */
export async function recoveryFacts(
  config: Config,
  agent: FactsAgent,
  nowMs: number,
): Promise<RecoveryFacts> {
  const record = readBackupRecord(config.dataDirectory);
  // A full backup of a site contains its admin key.
  const info = hasStoredAdminKeys(config.dataDirectory) ? null : await agent.charter().catch(() => null);
  return {
    backup: record && { madeAtMs: record.madeAtMs, isFull: record.isFull },
    gaps: record === null ? [] : await gapsOf(record, config, agent, nowMs),
    isSite: keepsSiteAccounts(config.dataDirectory),
    lacksSpareKey: info !== null && spareKeyState(info) === "none",
    lacksServiceFiles: serviceFiles(config).some((path) => !existsSync(path)),
  };
}

async function gapsOf(
  { state: saved, isFull, madeAtMs, hasNeighbours, hasEarlierCode }: BackupRecord,
  config: Config,
  agent: FactsAgent,
  nowMs: number,
): Promise<readonly BackupGap[]> {
  const state = await stateOfGateway(config);
  const isSite = keepsSiteAccounts(config.dataDirectory);
  const gaps: BackupGap[] = (["keys", "meters", "epoch"] as const).filter(
    (part) => saved[part] !== state[part],
  );
  if (saved.accounts !== state.accounts) {
    const isOnlyCopy = isSite || isCommunity(join(config.dataDirectory, COMMUNITY_DIRECTORY));
    if (isOnlyCopy || !(await hasOtherCopy(agent).catch(() => false))) gaps.push("accounts");
  }
  if (isSite && (!isFull || nowMs - (madeAtMs ?? 0) > SITE_BACKUP_MS)) gaps.push("ledger");
  if (!hasNeighbours && neighboursNoteFile(config.dataDirectory).read() !== null) gaps.push("neighbours");
  if (hasEarlierCode) gaps.push("code");
  return gaps;
}

/** Returns true if another gateway writes the street's accounts, or holds their encrypted copy. */
async function hasOtherCopy(agent: FactsAgent): Promise<boolean> {
  const { self, treasurer } = await agent.treasurer();
  if (treasurer === null) return false;
  return treasurer.gateway !== self || (await agent.copyHolders("one")).names.length > 0;
}
