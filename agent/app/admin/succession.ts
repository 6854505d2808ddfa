/**
 * Names a successor for the GridAdmin's key, and lets it take over. The web UI calls the successor the spare key.
 *
 * @source docs/reference/protocol/versions.md, "Successor keys"
 */

import type { LocalApi } from "../../api/endpoints.ts";
import type { StreetInfoView } from "../../api/streetInfo.ts";
import { toHex } from "../../core/bytes.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import type { TransactionContent } from "../../core/ledger/state/transaction.ts";
import { SINCE } from "../../core/membership/contracts.ts";
import { chainIdOf } from "../../core/membership/genesis.ts";
import {
  type SignedStep,
  type SuccessionPurpose,
  successionSignBytes,
} from "../../core/membership/successionStatement.ts";
import type { Identity } from "../../ports/signer.ts";
import { RecoveryError } from "../backup/recoveryError.ts";
import { waitingTransactions } from "../prices/tariffStreet.ts";
import { freeSequenceOf, type SubmittingAgent, submitChanges } from "./submitChanges.ts";

/** `naming` and `taking-over` wait for a block. `unsupported` means that the street has protocol version 1. */
export type SpareKeyState = "none" | "naming" | "named" | "taking-over" | "unsupported";

export type SuccessionStreet = {
  readonly agent: SubmittingAgent & Pick<LocalApi, "charter">;
  readonly context: LedgerContext;
};

type Step = readonly [SuccessionPurpose, successor: Uint8Array];

export function spareKeyState(info: StreetInfoView): SpareKeyState {
  if (info.rules.inForce.edition < SINCE.successors) return "unsupported";
  const steps = waitingTransactions(info).flatMap(({ content }) =>
    content.kind === "succession" && content.authority === "grid-admin" ? content.step : [],
  );
  if (steps.includes("take-over")) return "taking-over";
  if (steps.length > 0) return "naming";
  return info.gridAdmin.successor === null ? "none" : "named";
}

/** Returns true if the GridAdmin's key may take over as the Regulator, and has not done so yet. */
export function isRegulatorPending({ gridAdmin, regulator }: StreetInfoView): boolean {
  return regulator.successor === gridAdmin.key && regulator.key !== gridAdmin.key;
}

/**
 * Signs a key succession statement. The current key holder signs to name a successor, and the successor signs
 * to take over.
 */
export async function signSuccession(
  signer: Identity,
  { context, sequence }: { readonly context: LedgerContext; readonly sequence: number },
  purpose: SuccessionPurpose,
  successor: Uint8Array,
): Promise<SignedStep> {
  const said = { successor, sequence };
  const signature = await signer.sign(successionSignBytes(chainIdOf(context.genesis), purpose, said));
  return { ...purpose, deed: { ...said, signature } };
}

/**
 * Names a successor for each role that the GridAdmin's key has. A former spare key first takes over as the
 * Regulator, which it could not do before it was the GridAdmin's key.
 *
 * @throws RecoveryError `SPARE_KEY_WAITING`; the errors of {@link submitChanges}
 */
export async function nameSpareKey(
  street: SuccessionStreet,
  admin: Identity,
  spare: Uint8Array,
): Promise<void> {
  const info = await settledInfo(street);
  const steps: Step[] = [[{ authority: "grid-admin", step: "name" }, spare]];
  if (isRegulatorPending(info)) steps.push([{ authority: "regulator", step: "take-over" }, admin.publicKey]);
  if (isRegulatorPending(info) || info.regulator.key === info.gridAdmin.key)
    steps.push([{ authority: "regulator", step: "name" }, spare]);
  await submitSteps(street, info, admin, steps);
}

/**
 * Makes the spare key the GridAdmin's key.
 *
 * @throws RecoveryError `SPARE_KEY_OTHER`, `SPARE_KEY_WAITING`; the errors of {@link submitChanges}
 */
export async function takeOverWithSpareKey(street: SuccessionStreet, spare: Identity): Promise<void> {
  const info = await settledInfo(street);
  if (info.gridAdmin.successor !== toHex(spare.publicKey)) throw new RecoveryError("SPARE_KEY_OTHER");
  await submitSteps(street, info, spare, [[{ authority: "grid-admin", step: "take-over" }, spare.publicKey]]);
}

async function settledInfo({ agent }: SuccessionStreet): Promise<StreetInfoView> {
  const info = await agent.charter();
  if (["naming", "taking-over"].includes(spareKeyState(info))) throw new RecoveryError("SPARE_KEY_WAITING");
  return info;
}

async function submitSteps(
  street: SuccessionStreet,
  info: StreetInfoView,
  admin: Identity,
  steps: readonly Step[],
): Promise<void> {
  const sequence: number = freeSequenceOf(info);
  const contents: TransactionContent[] = [];
  for (const [purpose, successor] of steps) {
    const signing = { ...street, sequence: sequence + contents.length };
    contents.push({ kind: "succession", ...(await signSuccession(admin, signing, purpose, successor)) });
  }
  await submitChanges({ ...street, admin, sequence }, contents);
}
