/**
 * Finds out whether a gateway and its street could be recovered. The results are advice, and never a fault.
 *
 * @source docs/guides/backup.md
 */

import { existsSync } from "node:fs";
import type { OwnCopyView } from "../../api/copies.ts";
import type { LocalApi } from "../../api/endpoints.ts";
import type { Config } from "../../config/settings/schema.ts";
import { hasStoredAdminKeys, keepsSiteAccounts } from "../../config/stored/siteFiles.ts";
import { spareKeyState } from "../admin/succession.ts";
import { storedBackupCode } from "./backupCodeFile.ts";
import { serviceFiles } from "./contents.ts";

export type RecoveryFacts = {
  /** Without a code, the gateway makes no copies. */
  readonly lacksBackupCode: boolean;
  /** The copy that the neighbours hold. It is null if the agent does not respond. */
  readonly copies: OwnCopyView | null;
  /** A site has no neighbours that hold its ledger. */
  readonly isSite: boolean;
  /** False also if the agent does not respond. */
  readonly lacksSpareKey: boolean;
  /** True if the password or certificate of another service is missing, as it is after a restore. */
  readonly lacksServiceFiles: boolean;
};

export type FactsAgent = Pick<LocalApi, "charter" | "ownCopy">;

export async function recoveryFacts(config: Config, agent: FactsAgent): Promise<RecoveryFacts> {
  // A full backup of a site contains its admin key.
  const info = hasStoredAdminKeys(config.dataDirectory) ? null : await agent.charter().catch(() => null);
  return {
    copies: await agent.ownCopy().catch(() => null),
    lacksBackupCode: storedBackupCode(config.dataDirectory) === null,
    isSite: keepsSiteAccounts(config.dataDirectory),
    lacksSpareKey: info !== null && spareKeyState(info) === "none",
    lacksServiceFiles: serviceFiles(config).some((path) => !existsSync(path)),
  };
}
