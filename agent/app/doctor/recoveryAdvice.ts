/** The advice of `edso doctor` about backups and the spare admin key. */

import type { Advice } from "../../api/diagnostics.ts";
import { CODES, type Code } from "../../codes/codes.ts";
import type { Config } from "../../config/settings/schema.ts";
import { type BackupGap, type RecoveryFacts, recoveryFacts } from "../backup/recoveryFacts.ts";
import type { GatewayAccess } from "../dependencies.ts";

const GAPS: Readonly<Record<BackupGap, string>> = {
  keys: "the keys have changed",
  meters: "the meters have changed",
  epoch: "the genesis has changed",
  accounts: "the accounts have changed and have no other copy",
  neighbours: "it does not record that other gateways have joined",
  code: "the backup code has been replaced",
  ledger: "the site has no full backup from the last 7 days",
};

/** Files that cannot be read give no advice, because the checks report those. */
export function recoveryAdvice(
  config: Config,
  { agentClient, nowMs }: GatewayAccess,
): Promise<readonly Advice[]> {
  return recoveryFacts(config, agentClient(config.api.socket), nowMs()).then(adviceOf, () => []);
}

function adviceOf({ backup, gaps, lacksSpareKey }: RecoveryFacts): readonly Advice[] {
  const advice = (code: Code, why = ""): Advice => ({
    code,
    says: CODES[code].what + why,
    next: CODES[code].next,
  });
  return [
    ...(backup === null ? [advice("BACKUP_MISSING")] : []),
    ...(gaps.length > 0 ? [advice("BACKUP_OUTDATED", `: ${gaps.map((gap) => GAPS[gap]).join("; ")}`)] : []),
    ...(lacksSpareKey ? [advice("SPARE_KEY_MISSING")] : []),
  ];
}
