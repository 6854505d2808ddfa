/**
 * Keeps a gateway out of a second recovery of its epoch. It knows of the first from its neighbours, whichever key and
 * computer signed it.
 *
 * @source docs/reference/protocol/recovery.md, "One recovery for each epoch"
 */

import { recoveryNotesFile } from "../../config/stored/recoveryNotesFile.ts";
import { type LedgerContext, newestEpoch } from "../../core/ledger/state/context.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { epochsOf, openGenesisFile } from "../../core/membership/genesisFile.ts";
import type { EnteredEpoch } from "../../ports/voteJournal.ts";
import { AppError } from "../failures/appError.ts";

type Gateway = { readonly dataDirectory: string; readonly context: LedgerContext };

/**
 * Refuses a report that could serve a second recovery.
 *
 * @throws AppError `RECOVERY_SECOND`, `RECOVERY_ELSEWHERE`
 */
export function refuseSecondReport({ dataDirectory, context }: Gateway, self: MemberId): void {
  const notes = recoveryNotesFile(dataDirectory, newestEpoch(context).chainId).notes();
  if (notes.recovered !== null)
    throw new AppError("RECOVERY_SECOND", {
      why: "this gateway has accepted a signed recovery",
      fix: "start the agent, and open Health in the web UI; only if no gateway will ever run that recovery, add --force",
    });

  // Only the coordinator knows whether it has signed a recovery with this gateway's report.
  if (notes.report !== null && notes.report.coordinator !== self)
    throw new AppError("RECOVERY_ELSEWHERE", {
      fix: "complete the recovery on the gateway on which it was requested; only if that gateway has failed before you did, add --force",
    });
}

/** Forgets the recovery that this gateway has accepted, so that it can enter another. The agent must not be running. */
export async function forgetRecovery({ dataDirectory, context }: Gateway): Promise<void> {
  const file = recoveryNotesFile(dataDirectory, newestEpoch(context).chainId);
  const notes = file.notes();
  if (notes.recovered !== null) await file.keep({ ...notes, recovered: null });
}

/**
 * Refuses to enter an epoch by another recovery than the one that this gateway has accepted.
 *
 * @throws AppError `EPOCH_OTHER_GENESIS`
 */
export function refuseOtherRecovery({ dataDirectory, context }: Gateway, entered: EnteredEpoch | null): void {
  const next = entered && context.epochs[entered.number + 1];
  if (!entered || !next) return;

  const { recovered } = recoveryNotesFile(dataDirectory, entered.chainId).notes();
  const read = recovered && openGenesisFile(recovered.file, context.voters.verify);
  const accepted = read?.kind === "accept" ? epochsOf(read.value)[next.number] : undefined;
  if (accepted === undefined || accepted.chainId === next.chainId) return;

  throw new AppError("EPOCH_OTHER_GENESIS", {
    epoch: next.number,
    chainId: next.chainId,
    accepted: accepted.chainId,
    fix: "copy genesis.cbor from a gateway that runs the first recovery; only if none ever will, put the former genesis back and run `edso recover renounce --force`",
  });
}
