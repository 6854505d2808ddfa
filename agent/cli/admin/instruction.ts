/**
 * `edso admin instruction`: wraps a grid instruction in a transaction. The Regulator or the supplier has
 * signed the instruction, so the GridAdmin cannot change it.
 */

import { Command } from "commander";
import type { TableClock } from "../../config/policy/instructionTable.ts";
import { readSignedFile } from "../../config/stored/signedFile.ts";
import { decode } from "../../core/codec.ts";
import {
  type Instruction,
  partyOf,
  type SignedInstruction,
  signedInstructionDecoder,
} from "../../core/grid/instruction.ts";
import { MAX_TRANSACTION_BYTES } from "../../core/ledger/state/transaction.ts";
import type { Currency } from "../../core/market/coins.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { timeOf } from "../shared/options/period.ts";
import { instructionLines } from "../shared/terminal/instructionLines.ts";
import { type AdminFlags, adminOf, type Decision, signDecision, withSigning } from "./signing.ts";

export function instructionCommand(dependencies: CliDependencies): Command {
  return withSigning(new Command("instruction"))
    .description("forward a grid instruction of the Regulator or supplier")
    .argument(
      "<file>",
      "file from `edso regulator request-feed-in`, `edso regulator supplier` or `edso supplier state`",
    )
    .action(async (path: string, flags: AdminFlags) => {
      const signing = await adminOf(flags, dependencies);
      const signed = await readSignedFile(path, {
        kind: "a grid instruction",
        code: "WORD_REFUSED",
        maxBytes: MAX_TRANSACTION_BYTES,
        validate: (bytes) => decode(bytes, signedInstructionDecoder, MAX_TRANSACTION_BYTES),
      });
      const clock = {
        time: timeOf({}, dependencies, "local"),
        intervalMs: signing.context.genesis.intervalMs,
      };
      await signDecision(
        signing,
        instructionDecision(signed.word, clock, signing.charter.currency, async () => signed),
      );
    });
}

/** Describes the transaction that forwards an instruction. `signed` is called after confirmation. */
export function instructionDecision(
  instruction: Instruction,
  clock: TableClock,
  currency: Currency,
  signed: () => Promise<SignedInstruction>,
): Decision {
  return {
    content: async () => ({ kind: "grid", request: { kind: "word", signed: await signed() } }),
    what: `instruction ${instruction.number} of the ${partyOf(instruction)}`,
    shown: instructionLines(instruction, clock, currency),
    outcome: "`edso grid` shows the instructions in force",
  };
}
