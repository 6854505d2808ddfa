/** The server side of the screen on which a street recovers from a lost quorum. Loaded on demand. */

import { AppError } from "../../app/failures/appError.ts";
import { type PlannedStep, planStep, type RecoveryStep } from "../../app/recovery/planStep.ts";
import { readDirectory } from "../../config/stored/directoryFiles.ts";
import { chainContext } from "../../core/ledger/state/context.ts";
import { openGenesisFile } from "../../core/membership/genesisFile.ts";
import { AccountsError } from "../accounts/accountsError.ts";
import { Proofs, signerOn } from "../accounts/proofs.ts";
import type { Client } from "../clients.ts";
import type { PageModules } from "../pageModules.ts";
import type { PageParts } from "../pageParts.ts";
import type { SignRecoveryRequest } from "./adminRequests.ts";
import type { RecoveryPageView } from "./adminViews.ts";

export async function recoveryPageView(modules: PageModules): Promise<RecoveryPageView> {
  const agent = modules.admin.agent();
  const [progress, status] = await Promise.all([agent.recovery(), agent.status()]);
  return {
    ...progress,
    displayNames: status.displayNames ?? {},
    wasRecovered: status.epoch.number > 0,
    signer: await signerOn(modules),
  };
}

/** @throws AppError `RECOVERY_…`, `GENESIS_REFUSED`; ApiError */
export async function planRecoveryStep(modules: PageModules, step: RecoveryStep): Promise<PlannedStep> {
  const { admin, site, recovery, dataDirectory } = modules;
  const read = openGenesisFile(await site.genesisFile(), recovery.verify);
  if (read.kind !== "accept") throw new AppError("GENESIS_REFUSED", { why: read.code });

  const file = read.value;
  await readDirectory(dataDirectory, file.genesis.body);
  const context = chainContext(file, recovery.verify);
  return planStep({ agent: admin.agent(), context, file, records: { directories: [dataDirectory] } }, step);
}

/**
 * Signs what a review has shown.
 *
 * @throws AccountsError `PAGE_REVIEW_OUTDATED`; the errors of {@link Proofs} and {@link planRecoveryStep}
 */
export async function signRecoveryStep(
  parts: PageParts,
  { change, hash, sealedKey, passphrase: secret, isWords }: SignRecoveryRequest,
  client: Client,
): Promise<void> {
  const { modules, installer } = parts;

  // The spare key cannot take over without a quorum, so it may sign too. The operation checks the key.
  const proofs = new Proofs(parts, modules.recovery.openKeyFile);
  const admin = await proofs.adminOf(await proofs.proofFor(hash, { secret, sealedKey, isWords }, client));

  // A second tab plans only after the first has finished, and so finds the recovery signed.
  await installer.inTurn(async () => {
    const { review, commit } = await planRecoveryStep(modules, change);
    if (review.hash !== hash) throw new AccountsError("PAGE_REVIEW_OUTDATED");
    await commit(admin);
  });
}
