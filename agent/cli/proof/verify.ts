/** `edso verify`: checks a proof using only the genesis, and prints each step. */

import { Command } from "commander";
import { AppError, usageError } from "../../app/failures/appError.ts";
import { LightNode } from "../../app/proofs/lightNode.ts";
import { readGenesisFile } from "../../config/stored/genesisFile.ts";
import { checkProofIn } from "../../core/ledger/proofs/checkProof.ts";
import { MAX_PROOF_BYTES } from "../../core/ledger/proofs/proofFile.ts";
import type { ProvenFacts } from "../../core/ledger/proofs/provenFacts.ts";
import { stepText } from "../../core/ledger/proofs/stepText.ts";
import { CURRENCY_CODE } from "../../core/membership/tariff.ts";
import { readInputFile } from "../../files/inputFile.ts";
import { wrongKindAdvice } from "../../input/fileKind.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { wrapped } from "../shared/terminal/text.ts";
import { checkedJson, factsText } from "./factsText.ts";

type Flags = {
  readonly genesis: string;
  readonly light?: string;
  readonly currency?: string;
  readonly json?: boolean;
};

export function verifyCommand(dependencies: CliDependencies): Command {
  return new Command()
    .argument("<file>", "proof file written by `edso proof`")
    .requiredOption("--genesis <file>", "the street's genesis file, from a source that you trust")
    .option("--light <dir>", "also require that the light node in this directory has seen the same block")
    .option(
      "--currency <code>",
      "currency that the street named after its genesis, such as EUR; it is not proven",
    )
    .option("--json", "print as JSON")
    .action((path: string, flags: Flags) => check(path, flags, dependencies));
}

async function check(path: string, flags: Flags, { terminal, verify }: CliDependencies): Promise<void> {
  const context = await readGenesisFile(flags.genesis, verify);
  const proof = await readInputFile(path, MAX_PROOF_BYTES);
  const checked = checkProofIn(context, proof);
  const printStep = (text: string) =>
    flags.json === true || terminal.out(wrapped(`ok  ${text}\n`, terminal.columns));
  for (const step of checked.steps) printStep(stepText(step));
  if (!checked.isProven) {
    const other = checked.code === "PROOF_UNREADABLE" ? wrongKindAdvice(proof, "a proof") : undefined;
    const detail =
      other === undefined
        ? { why: `${path}: ${checked.why}` }
        : { why: `${path} ${other.message}`, fix: other.fix };
    throw new AppError(checked.code, { path, ...detail });
  }
  if (flags.light !== undefined) {
    await (await LightNode.open(flags.light, context)).confirm(checked.height, checked.blockHash);
    printStep(`The light node has seen the same block ${checked.height}.`);
  }
  const { facts, note } = withCurrency(checked, flags.currency);
  terminal.out(
    flags.json === true
      ? checkedJson(checked)
      : wrapped(`\n${factsText(facts)}\n${note}Proven by block ${checked.blockHash}.\n`, terminal.columns),
  );
}

/** Labels the amounts. A proof shows only a currency that the genesis names, so the user may give a later one. */
function withCurrency<Facts extends ProvenFacts>(facts: Facts, given: string | undefined) {
  if (given !== undefined && (!CURRENCY_CODE.test(given) || given !== (facts.currency ?? given)))
    throw usageError(
      `invalid --currency ${JSON.stringify(given)}`,
      facts.currency === undefined
        ? "use a code such as EUR"
        : `leave it out; the genesis names ${facts.currency}`,
    );
  if (facts.currency !== undefined || facts.lines.length === 0) return { facts, note: "" };
  return given === undefined
    ? {
        facts,
        note: "If the street has named a currency since its genesis, one unit is one unit of it; add --currency CODE to show it.\n",
      }
    : {
        facts: { ...facts, currency: given },
        note: `The amounts are proven, but not that they are in ${given}.\n`,
      };
}
