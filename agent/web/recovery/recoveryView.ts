/** Collects what Health and the page at `#/backup` show. */

import { existsSync } from "node:fs";
import { join } from "node:path";
import { StoredAccounts } from "../../app/accounts/treasury/storedAccounts.ts";
import { storedBackupCode } from "../../app/backup/backupCodeFile.ts";
import { recoveryFacts } from "../../app/backup/recoveryFacts.ts";
import { loadConfig } from "../../config/settings/load.ts";
import type { Config } from "../../config/settings/schema.ts";
import { UNRECONCILED_FILE } from "../../config/stored/accountsFiles.ts";
import { firstGroupOf } from "../../core/membership/backupCode.ts";
import { PageError } from "../pageError.ts";
import type { PageModules } from "../pageModules.ts";
import type { PageParts } from "../pageParts.ts";
import type { RecoveryView, TreasuryView } from "./recoveryViews.ts";

export async function recoveryView({ modules, memory }: PageParts): Promise<RecoveryView> {
  const agent = modules.recovery.agent();
  const code = storedBackupCode(modules.dataDirectory);
  const status = await agent.status().catch(() => null);
  const facts = await recoveryFacts(ownConfig(modules).config, agent);
  return {
    ...facts,
    codeStart: code && firstGroupOf(code),
    hasPassword: (await modules.household.files.choices()).password !== null,
    seemsAlone: status?.health?.faults.some((fault) => fault.code === "NEIGHBOURS_UNKNOWN") === true,
    isFounder: memory.keyFiles.includes("admin"),
    treasury: await treasuryView(modules).catch(() => null),
  };
}

/** @throws PageError `PAGE_NOT_NOW` before the meters are set up; ConfigError */
export function ownConfig({ recovery }: PageModules): {
  readonly configFile: string;
  readonly config: Config;
} {
  const configFile = recovery.configFile();
  if (configFile === null) throw new PageError("PAGE_NOT_NOW", { place: "new" });
  return { configFile, config: loadConfig(configFile, process.env) };
}

async function treasuryView({ recovery, dataDirectory }: PageModules): Promise<TreasuryView | null> {
  const {
    self,
    ledger,
    treasurer,
    isHandoverWaiting,
    isConfirmed = false,
  } = await recovery.agent().treasurer();
  if (treasurer === null) return null;
  const { chainId, members } = await recovery.agent().charter();
  const [newest] = treasurer.revisions;
  const standing = async (): Promise<TreasuryView["standing"]> => {
    if (ledger === "behind") return "behind";
    if (isHandoverWaiting) return "waiting";
    if (treasurer.gateway !== self) return "other";
    const isCurrent = await new StoredAccounts(dataDirectory, chainId).continues(newest).catch(() => false);
    return isCurrent ? "current" : "outdated";
  };
  return {
    name: members.find(({ address }) => address === treasurer.gateway)?.name ?? null,
    standing: await standing(),
    isConfirmed,
    lastBill: newest.lastBill,
    isUnreconciled: existsSync(join(dataDirectory, UNRECONCILED_FILE)),
  };
}
