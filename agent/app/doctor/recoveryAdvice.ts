/** The advice of `edso doctor` about backups and the spare admin key. */

import type { Advice } from "../../api/diagnostics.ts";
import { CODES, type Code } from "../../codes/codes.ts";
import type { Config } from "../../config/settings/schema.ts";
import { type RecoveryFacts, recoveryFacts } from "../backup/recoveryFacts.ts";
import type { GatewayAccess } from "../dependencies.ts";

/** Files that cannot be read give no advice, because the checks report those. */
export function recoveryAdvice(config: Config, { agentClient }: GatewayAccess): Promise<readonly Advice[]> {
  return recoveryFacts(config, agentClient(config.api.socket)).then(adviceOf, () => []);
}

function adviceOf({ lacksBackupCode, copies, isSite, lacksSpareKey }: RecoveryFacts): readonly Advice[] {
  const advice = (code: Code): Advice => ({
    code,
    says: CODES[code].what,
    next: CODES[code].next,
  });
  return [
    ...(lacksBackupCode ? [advice("BACKUP_CODE_MISSING")] : []),
    ...(copies?.state === "alone" && !isSite ? [advice("BACKUP_MISSING")] : []),
    ...(copies?.state === "newer" ? [advice("BACKUP_OUTDATED")] : []),
    ...(lacksSpareKey ? [advice("SPARE_KEY_MISSING")] : []),
  ];
}
