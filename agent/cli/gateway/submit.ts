/** `edso submit`: submits a GridAdmin transaction and reports its outcome. */
import { setTimeout as sleep } from "node:timers/promises";
import { Command } from "commander";
import type { TransactionView } from "../../api/governance.ts";
import { CODES, codeText } from "../../codes/codes.ts";
import { storePendingTransaction } from "../../config/stored/pendingTransactions.ts";
import { readBlock } from "../../core/ledger/blocks/block.ts";
import { encodeTransaction, GRID_ADMIN, transactionId } from "../../core/ledger/state/transaction.ts";
import { PUT_TO_VOTE } from "../../core/ledger/transactions/council/applyCouncilAct.ts";
import { height } from "../../core/units.ts";
import type { CliDependencies } from "../dependencies.ts";
import { CliError } from "../failures/cliError.ts";
import { type AgentFlags, agentOf, placesOf, withAgentOptions } from "../options/gatewayOption.ts";
import { readTransactionFile, TRANSACTION_FILE } from "../terminal/files.ts";
import { print, waitingText } from "../terminal/print.ts";

type Flags = AgentFlags & { readonly wait?: boolean };
type Agent = ReturnType<typeof agentOf>;

/**
 * The block that used the transaction's sequence number, and the error code if the transaction had no effect.
 */
type Outcome = { readonly height: number; readonly refusal: string | null };

/** How often a waiting command asks the agent for new blocks. */
export const POLL_EVERY_MS = 500;
/** How long to wait for the outcome in an interactive terminal without `--wait`. */
const INTERACTIVE_WAIT_MS = 15_000;
/**
 * Stop waiting after this many blocks. A block must include the transactions that were pending before it, so
 * one that is still missing is waiting for an earlier sequence number.
 */
const MAX_BLOCKS = 4;

export function submitCommand(dependencies: CliDependencies): Command {
  return withAgentOptions(new Command())
    .argument("<file>", "transaction file from `edso admin`")
    .option("--wait", "wait until it is in a block, and print the outcome")
    .action((path: string, flags: Flags) => submit(path, flags, dependencies));
}

async function submit(path: string, flags: Flags, dependencies: CliDependencies): Promise<void> {
  const bytes = await readTransactionFile(path);
  await submitAndReport(flags, dependencies, async (agent) => {
    const view = await agent.submit(bytes);
    // The transaction is submitted, so a user who may not write to the data directory only gets a warning.
    await saveForLoneVoter(bytes, agent, flags, dependencies).catch(() =>
      dependencies.terminal.error(
        "edso: warning: the transaction could not be saved; submit it again if the agent restarts before the next block\n",
      ),
    );
    return view;
  });
}

/** Saves a transaction of which no other voter has a copy, because it would be lost when the agent restarts. */
async function saveForLoneVoter(
  bytes: Uint8Array,
  agent: Agent,
  flags: Flags,
  dependencies: CliDependencies,
): Promise<void> {
  const read = TRANSACTION_FILE.validate(bytes);
  if (flags.socket !== undefined || read.kind !== "accept") return;
  const [{ signer, sequence }, { neighbours = [] }] = [read.value.transaction, await agent.status()];
  if (signer !== GRID_ADMIN || neighbours.some(({ isVoter }) => isVoter)) return;
  const { dataDirectory } = placesOf(flags, dependencies);
  await storePendingTransaction(dataDirectory, sequence, encodeTransaction(read.value));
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
  const head = patienceMsOf(flags, dependencies) === 0 ? 0 : (await agent.status()).ledger.height;
  const view = await send(agent);
  if (flags.json !== true) dependencies.terminal.out(waitingText({ ...view, kind: called ?? view.kind }));
  await reportOutcome(flags, dependencies, view, head);
}

/**
 * Reports whether a block has included a submitted transaction. It waits for that block with `--wait`, briefly
 * in an interactive terminal, and otherwise not at all.
 *
 * @param head the height of the ledger before the transaction was submitted
 * @throws CliError `TRANSACTION_UNSETTLED`, `TRANSACTION_NO_EFFECT`
 */
export async function reportOutcome(
  flags: Flags,
  dependencies: CliDependencies,
  view: TransactionView & { readonly shown?: readonly string[] },
  head: number,
): Promise<void> {
  const agent = agentOf(flags, dependencies);
  const outcome = await outcomeAfter(agent, view, head, patienceMsOf(flags, dependencies));
  if (outcome === null && flags.wait === true)
    throw new CliError("TRANSACTION_UNSETTLED", { sequence: view.sequence });
  const isProposal = outcome?.refusal === PUT_TO_VOTE;
  if (outcome?.refusal && !isProposal) {
    const { what, next } = codeText(outcome.refusal) ?? CODES.TRANSACTION_NO_EFFECT;
    const why = `block ${outcome.height}: ${what} (${outcome.refusal}); sequence number ${view.sequence} is now used`;
    throw new CliError("TRANSACTION_NO_EFFECT", { ...outcome, why, fix: next });
  }
  print(
    flags,
    dependencies,
    { ...view, ...(outcome && { height: outcome.height }), ...(isProposal && { isProposal }) },
    () =>
      outcome === null
        ? "next: check the outcome with `edso ledger show` after that block, or use --wait\n"
        : isProposal
          ? `block ${outcome.height}: ${CODES.PUT_TO_VOTE.what}\nnext: ${CODES.PUT_TO_VOTE.next}\n`
          : `took effect in block ${outcome.height}\n`,
  );
}

function patienceMsOf({ wait }: Flags, { terminal }: CliDependencies): number {
  if (wait === true) return Infinity;
  return terminal.isAttended === true ? INTERACTIVE_WAIT_MS : 0;
}

async function outcomeAfter(
  agent: Agent,
  view: TransactionView,
  head: number,
  patienceMs: number,
): Promise<Outcome | null> {
  let at = head + 1;
  for (let waitedMs = 0; waitedMs < patienceMs; waitedMs += POLL_EVERY_MS) {
    const { ledger, settlement, sync } = await agent.status();
    for (; at <= ledger.height; at += 1) {
      const outcome = await outcomeIn(agent, view, at);
      if (outcome !== null) return outcome;
    }
    if (settlement.state === "no-quorum" || (at > head + MAX_BLOCKS && sync.behindBy === 0)) break;
    await sleep(POLL_EVERY_MS);
  }
  return null;
}

async function outcomeIn(
  agent: Agent,
  { id, signer, sequence }: TransactionView,
  at: number,
): Promise<Outcome | null> {
  const stored = await agent.block(height(at));
  const read = stored === null ? null : readBlock(stored.block);
  for (const {
    signed: { transaction },
    refusal,
  } of read?.kind === "accept" ? read.value.body.transactions : []) {
    if (transactionId(transaction) === id) return { height: at, refusal };
    if (transaction.signer === signer && transaction.sequence === sequence)
      return { height: at, refusal: "TRANSACTION_REPLAYED" };
  }
  return null;
}
