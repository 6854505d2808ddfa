/** Collects what Health and the page at `#/backup` show. */

import { existsSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { HoldersView } from "../../api/treasurer.ts";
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

/** Asking the neighbours for their copy can take minutes, so a request waits only this long for the answer. */
const HOLDERS_WAIT_MS = 4_000;
/** Pages poll the view, so the neighbours are asked at most this often. */
const HOLDERS_KEPT_MS = 30_000;

type Holders = Promise<HoldersView>;
const askedHolders = new WeakMap<PageModules, { readonly atMs: number; readonly answer: Holders }>();

export async function recoveryView({ modules, memory }: PageParts): Promise<RecoveryView> {
  const agent = { ...modules.recovery.agent(), copyHolders: () => recentHolders(modules) };
  const code = storedBackupCode(modules.dataDirectory);
  const status = await agent.status().catch(() => null);
  const facts = await recoveryFacts(ownConfig(modules).config, agent, modules.clock.nowMs());
  return {
    ...facts,
    codeStart: code && firstGroupOf(code),
    hasPassword: (await modules.household.files.choices()).password !== null,
    seemsAlone: status?.health?.faults.some((fault) => fault.code === "NEIGHBOURS_UNKNOWN") === true,
    isFounder: memory.keyFiles.includes("admin"),
    hasSpareKey: status !== null && !facts.lacksSpareKey,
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

function recentHolders(modules: PageModules): Holders {
  let asked = askedHolders.get(modules);
  if (asked === undefined || performance.now() - asked.atMs > HOLDERS_KEPT_MS) {
    asked = { atMs: performance.now(), answer: modules.recovery.agent().copyHolders("one") };
    askedHolders.set(modules, asked);
  }
  const late = sleep(HOLDERS_WAIT_MS, { schema: "edso.accounts-holders/1", names: [] } as const, {
    ref: false,
  });
  return Promise.race([asked.answer, late]);
}
