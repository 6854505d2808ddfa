import { Command } from "commander";
import type { TransactionView } from "../../api/governance.ts";
import { awaitOutcome } from "../../app/admin/awaitOutcome.ts";
import { isBehindGap, listChanges } from "../../app/admin/readQueue.ts";
import { AppError } from "../../app/failures/appError.ts";
import { CODES, codeText } from "../../codes/codes.ts";
import { PUT_TO_VOTE } from "../../core/ledger/transactions/council/applyCouncilAct.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { type AgentFlags, withAgentOptions } from "../shared/options/gatewayFlags.ts";
import { agentOf } from "../shared/options/gatewayOption.ts";
import { readTransactionFile } from "../shared/terminal/files.ts";
import { print, waitingText } from "../shared/terminal/print.ts";

type Flags = AgentFlags & { readonly wait?: boolean };
type Agent = ReturnType<typeof agentOf>;

/** How long to wait for the outcome in an interactive terminal without `--wait`. */
const INTERACTIVE_WAIT_MS = 15_000;

export function submitCommand(dependencies: CliDependencies): Command {
  return withAgentOptions(new Command())
    .argument("<file>", "transaction file from `edso admin`")
    .argument("[more...]", "the files of the next transactions, in their order")
    .option("--wait", "wait until it is in a block, and print the outcome")
    .action(async (path: string, more: readonly string[], flags: Flags) => {
      for (const bytes of await Promise.all([path, ...more].map(readTransactionFile)))
        await submit(bytes, flags, dependencies);
    });
}

async function submit(bytes: Uint8Array, flags: Flags, dependencies: CliDependencies): Promise<void> {
  await submitAndReport(flags, dependencies, async (agent) => {
    const view = await agent.submit(bytes);
    // The transaction is stored, so a failure of this request must not fail the command.
    const stuck = (await listChanges(agent).catch(() => []))
      .filter(isBehindGap)
      .find(({ transaction }) => transaction === view.id);
    if (stuck !== undefined) dependencies.terminal.error(`edso: warning: ${stuck.why}; ${stuck.next}\n`);
    return view;
  });
}

/** Returns the ledger's height, and warns if no block is to be expected. */
export async function headBeforeSubmitting(agent: Agent, { terminal }: CliDependencies): Promise<number> {
  const { ledger, settlement } = await agent.status();
  if (settlement.state === "no-quorum")
    terminal.error(
      "edso: warning: the street makes no blocks at present, so this change must wait; after a recovery, check it with `edso changes`\n",
    );
  return ledger.height;
}

/**
 * Submits a transaction to the agent and reports its outcome.
 *
 * @param called the name to print instead of the transaction's kind
 */
export async function submitAndReport(
  flags: Flags,
  dependencies: CliDependencies,
  send: (agent: Agent) => Promise<TransactionView>,
  called?: string,
): Promise<void> {
  const agent = agentOf(flags, dependencies);
  const head = await headBeforeSubmitting(agent, dependencies);
  const view = await send(agent);
  if (flags.json !== true) dependencies.terminal.out(waitingText({ ...view, kind: called ?? view.kind }));
  await reportOutcome(flags, dependencies, view, head);
}

/**
 * Reports whether a block has included a submitted transaction. It waits for that block with `--wait`, briefly
 * in an interactive terminal, and otherwise not at all.
 *
 * @param head the height of the ledger before the transaction was submitted
 * @throws AppError `TRANSACTION_UNSETTLED`, `TRANSACTION_NO_EFFECT`
 */
export async function reportOutcome(
  flags: Flags,
  dependencies: CliDependencies,
  view: TransactionView & { readonly shown?: readonly string[] },
  head: number,
): Promise<void> {
  const agent = agentOf(flags, dependencies);
  const outcome = await awaitOutcome(agent, view, head, patienceMsOf(flags, dependencies));
  if (outcome === null && flags.wait === true)
    throw new AppError("TRANSACTION_UNSETTLED", { sequence: view.sequence });
  const isProposal = outcome?.refusal === PUT_TO_VOTE;
  if (outcome?.refusal && !isProposal) {
    const { what, next } = codeText(outcome.refusal) ?? CODES.TRANSACTION_NO_EFFECT;
    const why =
      outcome.height === null
        ? `${what} (${outcome.refusal})`
        : `block ${outcome.height}: ${what} (${outcome.refusal}); sequence number ${view.sequence} is now used`;
    throw new AppError("TRANSACTION_NO_EFFECT", { ...outcome, why, fix: next });
  }
  print(
    flags,
    dependencies,
    { ...view, ...(outcome && { height: outcome.height }), ...(isProposal && { isProposal }) },
    () =>
      outcome === null
        ? "next: check the outcome with `edso changes` after that block, or use --wait\n"
        : isProposal
          ? `block ${outcome.height}: ${CODES.PUT_TO_VOTE.what}\nnext: ${CODES.PUT_TO_VOTE.next}\n`
          : `took effect in block ${outcome.height}\n`,
  );
}

function patienceMsOf({ wait }: Flags, { terminal }: CliDependencies): number {
  if (wait === true) return Infinity;
  return terminal.isAttended === true ? INTERACTIVE_WAIT_MS : 0;
}
