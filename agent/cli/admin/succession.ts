/**
 * `edso admin successor|take-over|succession` and the `…-key` commands: the authorities' keys and their
 * successors.
 */

import { Command } from "commander";
import { signSuccession } from "../../app/admin/succession.ts";
import { AppError } from "../../app/failures/appError.ts";
import { readSignedFile } from "../../config/stored/signedFile.ts";
import { decode } from "../../core/codec.ts";
import {
  type SignedStep,
  type SuccessionPurpose,
  type SuccessionStep,
  signedStep,
} from "../../core/membership/successionStatement.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { publicKeyCommands } from "../shared/keys/publicKeyCommands.ts";
import { publicKeyOption, stepText } from "../shared/options/authority.ts";
import {
  type AdminFlags,
  type AdminSigning,
  adminOf,
  type Decision,
  signDecision,
  withSigning,
} from "./signing.ts";

/** A signed key succession statement has 130 bytes. */
const MAX_SUCCESSION_FILE_BYTES = 256;

export function successionCommands(dependencies: CliDependencies): readonly Command[] {
  return [
    ...publicKeyCommands(dependencies),
    withSigning(new Command("successor"))
      .description("name or replace the GridAdmin's successor")
      .argument("<key>", "public key from `edso admin successor-key`")
      .action(async (key: string, flags: AdminFlags) => {
        const successor = publicKeyOption("the key", key);
        await signOwn(await adminOf(flags, dependencies), "name", successor);
      }),
    withSigning(new Command("take-over"), "the successor's")
      .description("take over as GridAdmin")
      .action(async (flags: AdminFlags) => {
        const signing = await adminOf(flags, dependencies, "successor");
        await signOwn(signing, "take-over", signing.admin.publicKey);
      }),
    withSigning(new Command("succession"))
      .description("forward the Regulator's key succession statement")
      .argument("<file>", "file from `edso regulator successor` or `edso regulator take-over`")
      .action(async (path: string, flags: AdminFlags) => {
        const signing = await adminOf(flags, dependencies);
        const step = await readStep(path, signing.sequence);
        await signDecision(
          signing,
          successionDecision(step, step.deed.successor, async () => step),
        );
      }),
  ];
}

function signOwn(signing: AdminSigning, step: SuccessionStep, successor: Uint8Array): Promise<void> {
  const purpose = { authority: "grid-admin", step } as const;
  return signDecision(
    signing,
    successionDecision(purpose, successor, () => signSuccession(signing.admin, signing, purpose, successor)),
  );
}

/** Describes the transaction that carries a key succession statement. `signed` is called after confirmation. */
export function successionDecision(
  purpose: SuccessionPurpose,
  successor: Uint8Array,
  signed: () => Promise<SignedStep>,
): Decision {
  return {
    content: async () => ({ kind: "succession", ...(await signed()) }),
    what: `a successor ${purpose.step === "name" ? "is named" : "takes over"}`,
    shown: [stepText(purpose, successor)],
    outcome: "check the result with `edso street-info`",
  };
}

async function readStep(path: string, sequence: number): Promise<SignedStep> {
  const step = await readSignedFile(path, {
    kind: "a key succession statement",
    code: "DEED_REFUSED",
    maxBytes: MAX_SUCCESSION_FILE_BYTES,
    validate: (bytes) => decode(bytes, signedStep, MAX_SUCCESSION_FILE_BYTES),
  });
  if (step.deed.sequence === sequence) return step;
  const why = `it was signed for transaction ${step.deed.sequence}, not ${sequence}`;
  throw new AppError("DEED_REFUSED", { path, why: `${path}: ${why}` });
}
