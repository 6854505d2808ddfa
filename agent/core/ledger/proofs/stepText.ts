/** The steps of a check in plain words. */
import type { ProofStep } from "./checkProof.ts";

/** @param step that held @returns one sentence */
export function stepText(step: ProofStep): string {
  switch (step.kind) {
    case "genesis":
      return `The GridAdmin has signed the genesis of ${step.street}, chain ${step.chainId}${step.recoveries === 0 ? "" : `, and ${counted(step.recoveries, "recovery", "recoveries")}`}.`;
    case "trail":
      return step.changes === 0
        ? "The voters are those that this genesis names."
        : `The voters follow from it by ${counted(step.changes, "change")} of the members, each signed by the voters before.`;
    case "votes":
      return `Block ${step.height} is signed by ${step.signers} of ${counted(step.voters, "voter")}: enough to decide it.`;
    case "recovery":
      return `Block ${step.height} is the one that a recovery in this genesis goes on from.`;
    case "paths":
      return `Hashes tie ${counted(step.facts, "fact")} to that block${step.blocks === 1 ? "" : ` and the ${step.blocks - 1} before it`}: no figure was changed.`;
    case "signatures":
      return `The household's own gateway has signed what it stated: ${counted(step.signatures, "signature")}.`;
    default:
      return step satisfies never;
  }
}

function counted(count: number, one: string, many = `${one}s`): string {
  return `${count} ${count === 1 ? one : many}`;
}
