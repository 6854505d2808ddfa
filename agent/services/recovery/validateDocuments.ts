/**
 * Validates recovery documents against this gateway's own ledger.
 *
 * @source docs/reference/protocol/recovery-requests.md, "Documents"
 */

import { isAgentError } from "../../core/errors.ts";
import { validateEpochEnd } from "../../core/ledger/chain/epochEnd.ts";
import { readReport } from "../../core/ledger/chain/recoveryReport.ts";
import { chainContext, type LedgerContext, newestEpoch } from "../../core/ledger/state/context.ts";
import { gridAdminKeys, isSignedByEntitledKey } from "../../core/ledger/state/successions.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { baseHeight, type RecoveryBody } from "../../core/membership/epoch.ts";
import { encodeGenesisFile, epochsOf, openGenesisFile } from "../../core/membership/genesisFile.ts";
import { gatewaysOf } from "../../core/membership/roster.ts";
import { accept, ignore, reject, type Verdict } from "../../core/verdict.ts";
import {
  answerSignBytes,
  requestSignBytes,
  type SignedAnswer,
  type SignedRequest,
} from "../../core/wire/recoveryDocuments.ts";
import type { LedgerStore } from "../../ports/ledgerStore.ts";
import type { RecoveryHost, SignedRecovery } from "../../ports/recovery.ts";
import { adoptedAbove, refuseOtherGenesis } from "../ledger/epochStart.ts";
import type { LedgerService } from "../ledger/ledger.ts";

export type OwnLedger = {
  readonly self: MemberId;
  readonly context: LedgerContext;
  readonly ledger: Pick<LedgerService, "state" | "next">;
  readonly store: LedgerStore;
  readonly recoveryHost: RecoveryHost;
};

/** A genesis file with which this gateway can start, unless it declares the gateway lost. */
export type NextGenesis = SignedRecovery & { readonly recoveries: readonly RecoveryBody[] };

/** Accepts a request that the GridAdmin or its named successor has signed for the current epoch. */
export function validateRequest({ context, ledger }: OwnLedger, signed: SignedRequest): Verdict<null> {
  const { request, signature } = signed;
  const message = requestSignBytes(request, newestEpoch(context));
  const keys = gridAdminKeys(context.genesis, ledger.state);
  if (!keys.some((key) => context.voters.verify(key, message, signature))) return reject("BAD_SIGNATURE");

  const voters = ledger.next.voters.voters.filter(({ id }) => request.lost.some((lost) => lost === id));
  return voters.length === request.lost.length ? accept(null) : reject("RECOVERY_LOST_UNKNOWN");
}

/** Accepts an answer that a member's gateway has signed for the current epoch. */
export function validateAnswer({ context, ledger }: OwnLedger, signed: SignedAnswer): Verdict<null> {
  const { answer, signature } = signed;
  const author = gatewaysOf(ledger.next.roster).find(({ id }) => id === answer.member);
  if (author === undefined) return ignore("REPORT_NOT_VOTER");

  // A voter must not pass another's report off as its own. The report's contents are checked when it is used.
  const read = answer.report && readReport(answer.report.encoded);
  if (read !== null && (read.kind !== "accept" || read.value.report.member !== answer.member))
    return reject("RECOVERY_REPORT_REFUSED");

  const message = answerSignBytes(answer, newestEpoch(context));
  return context.voters.verify(author.publicKey, message, signature) ? accept(null) : reject("BAD_SIGNATURE");
}

/** Accepts a genesis file that continues this gateway's epoch with proven recoveries. */
export async function validateGenesis(own: OwnLedger, received: Uint8Array): Promise<Verdict<NextGenesis>> {
  const { self, context, ledger, recoveryHost } = own;
  const { verify } = context.voters;
  const read = openGenesisFile(received, verify);
  if (read.kind !== "accept") return read;

  const { number, chainId } = newestEpoch(context);
  const recoveries = read.value.recoveries.slice(number).map(({ recovery }) => recovery);
  if (epochsOf(read.value)[number]?.chainId !== chainId) return reject("EPOCH_OTHER_GENESIS");
  if (recoveries.length === 0) return ignore("RECOVERY_OUTDATED");
  if (!recoveries.every((recovery) => isSignedByEntitledKey(context.genesis, ledger.state, recovery)))
    return reject("RECOVERY_NOT_ADMIN");

  // A forced recovery may drop blocks, so a person has to install it.
  if (!recoveries.every(({ isProven }) => isProven)) return ignore("RECOVERY_TOO_FEW");

  // Nobody has signed the enclosure of the received genesis, so this gateway keeps its own.
  const stored = openGenesisFile(await recoveryHost.genesis(), verify);
  if (stored.kind !== "accept") return ignore(stored.code);
  const file = { ...read.value, genesis: stored.value.genesis };
  const next = chainContext(file, verify);
  const declared = recoveries.flatMap(({ lost }) => lost);
  const lost = ledger.next.roster.members.map(({ id }) => id).filter((id) => declared.includes(id));

  // A gateway that is declared lost never starts with this genesis. It only has to know of it.
  const fit = lost.includes(self) ? accept(null) : await validateStart(own, next);
  if (fit.kind !== "accept") return fit;

  return accept({ id: newestEpoch(next).chainId, file: encodeGenesisFile(file), recoveries, lost });
}

/** Makes the checks of a start in advance, because a gateway that fails them would stop metering. */
async function validateStart(
  { context, ledger, store }: OwnLedger,
  next: LedgerContext,
): Promise<Verdict<null>> {
  const { state } = ledger;
  const following = next.epochs[newestEpoch(context).number + 1];
  if (following === undefined || state.height > baseHeight(following)) return ignore("LEDGER_GIVEN_UP");

  const end = validateEpochEnd(next, state);
  if (end.kind !== "accept") return end;

  try {
    await refuseOtherGenesis({ store, entered: null }, next);
    adoptedAbove(next, state);
    return accept(null);
  } catch (error) {
    if (!isAgentError(error)) throw error;
    return reject(error.code);
  }
}
