/**
 * Names a successor for the GridAdmin's key, and lets it take over. The web UI calls the successor the spare key.
 *
 * @source docs/reference/protocol/versions.md, "Successor keys"
 */

import type { LocalApi } from "../../api/endpoints.ts";
import type { StreetInfoView } from "../../api/streetInfo.ts";
import { toHex } from "../../core/bytes.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import { SINCE } from "../../core/membership/contracts.ts";
import { chainIdOf } from "../../core/membership/genesis.ts";
import {
  type SignedStep,
  type SuccessionPurpose,
  successionSignBytes,
} from "../../core/membership/successionStatement.ts";
import type { Identity } from "../../ports/signer.ts";
import { AppError } from "../failures/appError.ts";
import { waitingTransactions } from "../prices/tariffStreet.ts";
import { freeSequenceOf, type SubmittingAgent, signTransaction, submitSigned } from "./submitChanges.ts";

/** `naming` and `taking-over` wait for a block. `unsupported` means that the street has protocol version 1. */
export type SpareKeyState = "none" | "naming" | "named" | "taking-over" | "unsupported";

export type SuccessionStreet = {
  readonly agent: SubmittingAgent & Pick<LocalApi, "charter">;
  readonly context: LedgerContext;
};

type Step = SuccessionPurpose & { readonly signer: Identity; readonly successor: Uint8Array };
type Roles = Readonly<
  Record<"gridAdmin" | "regulator", Pick<StreetInfoView["gridAdmin"], "key" | "successor">>
>;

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
 * Names a successor for each role that the GridAdmin's key has.
 *
 * @throws AppError `SPARE_KEY_WAITING`; the errors of {@link submitSigned}
 */
export async function nameSpareKey(
  street: SuccessionStreet,
  admin: Identity,
  spare: Uint8Array,
): Promise<void> {
  const info = await settledInfo(street);
  await submitSteps(street, info, stepsOf(info, [admin], spare));
}

/**
 * Returns the steps by which each of `keys` in turn takes over, unless it has already, and names the next one. The last
 * names `spare`. The Regulator's role goes along if the first key has it or is named for it.
 */
export function stepsOf(
  { gridAdmin, regulator }: Roles,
  keys: readonly [Identity, ...Identity[]],
  spare: Uint8Array,
): readonly Step[] {
  const hasBothRoles = [regulator.key, regulator.successor].includes(toHex(keys[0].publicKey));
  const holders = [
    ["grid-admin", gridAdmin.key] as const,
    ...(hasBothRoles ? [["regulator", regulator.key] as const] : []),
  ];

  return keys.flatMap((signer, at) =>
    holders.flatMap(([authority, holder]): readonly Step[] => {
      const naming = {
        authority,
        step: "name",
        signer,
        successor: keys[at + 1]?.publicKey ?? spare,
      } as const;
      const takeover = { authority, step: "take-over", signer, successor: signer.publicKey } as const;
      return holder === toHex(signer.publicKey) ? [naming] : [takeover, naming];
    }),
  );
}

/** Signs each step as a transaction, with consecutive numbers from `first`. */
export async function signSteps(
  context: LedgerContext,
  first: number,
  steps: readonly Step[],
): Promise<readonly Uint8Array[]> {
  const files: Uint8Array[] = [];
  for (const { signer, successor, ...purpose } of steps) {
    const sequence = first + files.length;
    const step = await signSuccession(signer, { context, sequence }, purpose, successor);
    files.push((await signTransaction(signer, context, sequence, { kind: "succession", ...step })).bytes);
  }
  return files;
}

/** @throws the errors of {@link submitSigned} */
export async function submitSteps(
  { agent, context }: SuccessionStreet,
  info: StreetInfoView,
  steps: readonly Step[],
): Promise<void> {
  await submitSigned(agent, await signSteps(context, freeSequenceOf(info), steps));
}

/** @throws AppError `SPARE_KEY_WAITING` while a step waits for its block */
export async function settledInfo({ agent }: SuccessionStreet): Promise<StreetInfoView> {
  const info = await agent.charter();
  if (["naming", "taking-over"].includes(spareKeyState(info))) throw new AppError("SPARE_KEY_WAITING");
  return info;
}
