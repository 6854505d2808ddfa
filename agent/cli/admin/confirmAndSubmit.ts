/** Asks for confirmation, signs the GridAdmin's transactions, submits them to a gateway and reports the outcome. */
import { setTimeout as sleep } from "node:timers/promises";
import type { Command } from "commander";
import type { TransactionView } from "../../api/governance.ts";
import { storePendingTransaction } from "../../config/stored/pendingTransactions.ts";
import { isAgentError } from "../../core/errors.ts";
import { transactionText } from "../../core/ledger/reports/transactionText.ts";
import {
  encodeTransaction,
  MAX_WAITING_PER_SIGNER,
  type TransactionContent,
  transactionId,
} from "../../core/ledger/state/transaction.ts";
import { resolveAliases } from "../../core/membership/aliases.ts";
import type { Identity } from "../../ports/signer.ts";
import type { CliDependencies } from "../dependencies.ts";
import { CliError } from "../failures/cliError.ts";
import { escapeControls } from "../failures/escapeControls.ts";
import { POLL_EVERY_MS, reportOutcome } from "../gateway/submit.ts";
import type { Signing, SigningGateway } from "../options/authority.ts";
import type { AgentFlags } from "../options/gatewayOption.ts";
import { signTransaction } from "../terminal/files.ts";
import { waitingText } from "../terminal/print.ts";
import type { Terminal } from "../terminal/terminal.ts";
import { wrapped } from "../terminal/text.ts";

/** The agent's error codes which mean that another transaction has the sequence number. */
const NUMBER_TAKEN = ["TRANSACTION_CONTRADICTED", "TRANSACTION_DUPLICATE", "TRANSACTION_REPLAYED"];

/** Options that {@link withSubmitOptions} adds. */
export type SubmitFlags = { readonly yes?: boolean; readonly wait?: boolean };

type Submitter = Signing & {
  readonly gateway: SigningGateway;
  readonly admin: Identity;
  readonly flags: AgentFlags & SubmitFlags;
  readonly dependencies: CliDependencies;
};

type ShownTransaction = {
  readonly content: TransactionContent | (() => Promise<TransactionContent>);
  readonly shown: readonly string[];
  readonly outcome: string;
};

export function withSubmitOptions(command: Command): Command {
  return command
    .option("--yes", "sign without asking")
    .option("--wait", "wait until the transaction is in a block");
}

/** Asks whether to sign what was shown. With `--json` nothing was shown, so only `--yes` confirms. */
export async function isConfirmed(
  { yes, json }: SubmitFlags & { readonly json?: boolean },
  terminal: Terminal,
): Promise<boolean> {
  if (yes === true || json === true) return yes === true;
  return /^(y|yes)$/i.test((await terminal.ask("Sign this? [y/N] ", "shown")).text.trim());
}

/**
 * Signs and submits transactions that the caller has shown, after one confirmation.
 *
 * @throws CliError `SIGNING_REPEATED`, `SIGNING_UNCONFIRMED`, `SIGNING_OVERTAKEN`, and the errors of
 *   {@link reportOutcome}; ApiError `API_REFUSED` if a transaction would have no effect
 */
export async function confirmAndSubmit(
  submitter: Submitter,
  transactions: readonly ShownTransaction[],
): Promise<void> {
  const { gateway, flags, dependencies } = submitter;
  for (const { content } of transactions) if (typeof content !== "function") refuseRepeat(gateway, content);
  printLines(submitter, waitingLines(submitter));
  if (!(await isConfirmed(flags, dependencies.terminal)))
    throw new CliError("SIGNING_UNCONFIRMED", {
      why: flags.json === true ? "--json asks no questions" : "the answer was not yes",
    });
  const submitted = [];
  for (const [index, { content, shown }] of transactions.entries()) {
    const sequence = submitter.sequence + index;
    await untilAccepted(submitter, sequence);
    const { view, head } = await submitOne(
      submitter,
      sequence,
      typeof content === "function" ? await content() : content,
    );
    if (flags.json !== true)
      dependencies.terminal.out(wrapped(waitingText(view), dependencies.terminal.columns));
    submitted.push({ view: { ...view, shown }, head });
  }
  // In text, the last report stands for all, unless the user waits for each outcome.
  for (const { view, head } of flags.json === true || flags.wait === true ? submitted : submitted.slice(-1))
    await reportOutcome(flags, dependencies, view, head);
  printLines(submitter, [...new Set(transactions.map(({ outcome }) => `note: ${outcome}`))]);
}

/** Refuses a transaction that is already waiting, so that a command that is run twice does not post twice. */
function refuseRepeat({ waiting }: SigningGateway, content: TransactionContent): void {
  const same = waiting.find((one) => transactionId({ ...one, content }) === transactionId(one));
  if (same !== undefined)
    throw new CliError("SIGNING_REPEATED", { why: `it is transaction ${same.sequence}` });
}

function waitingLines({ gateway, charter, context }: Submitter): readonly string[] {
  const nameOf = (id: string) => charter.members.find(({ address }) => address === id)?.name ?? id;
  return gateway.waiting.map(
    ({ sequence, content }) =>
      `Transaction ${sequence} is already waiting for a block: ${resolveAliases(context.genesis, transactionText(content, nameOf, charter.currency))}.`,
  );
}

/** Waits until the gateway accepts a sequence number, because it holds only a few transactions per signer. */
async function untilAccepted(submitter: Submitter, sequence: number): Promise<void> {
  const { agent, streetInfo } = submitter.gateway;
  const earliest = sequence - MAX_WAITING_PER_SIGNER;
  if (earliest < streetInfo.nextAdminSequence) return;
  for (let polls = 0; (await agent.dso()).nextAdminSequence <= earliest; polls += 1) {
    if ((await agent.status()).settlement.state === "no-quorum")
      throw new CliError("TRANSACTION_UNSETTLED", {
        why: `transaction ${earliest} is still waiting, so transaction ${sequence} was not signed`,
      });
    if (polls === 0)
      printLines(submitter, [
        `A block takes at most ${MAX_WAITING_PER_SIGNER} of your transactions, so this one is signed after the next block.`,
      ]);
    await sleep(POLL_EVERY_MS);
  }
}

async function submitOne(
  { admin, context, gateway: { agent, dataDirectory } }: Submitter,
  sequence: number,
  content: TransactionContent,
): Promise<{ readonly view: TransactionView; readonly head: number }> {
  const { ledger, neighbours = [] } = await agent.status();
  const { signed, bytes } = await signTransaction(admin, context, sequence, content);
  const view = await agent.submit(bytes).catch((error) => {
    const code = isAgentError(error) && error.code === "API_REFUSED" ? error.detail.apiCode : null;
    throw NUMBER_TAKEN.includes(String(code)) ? new CliError("SIGNING_OVERTAKEN", { sequence }) : error;
  });
  // No other voter has a copy, so save it. Otherwise it would be lost when the agent restarts.
  if (dataDirectory !== null && !neighbours.some(({ isVoter }) => isVoter))
    await storePendingTransaction(dataDirectory, sequence, encodeTransaction(signed));
  return { view, head: ledger.height };
}

function printLines({ flags, dependencies: { terminal } }: Submitter, lines: readonly string[]): void {
  if (flags.json !== true)
    terminal.out(wrapped(lines.map((line) => `${escapeControls(line)}\n`).join(""), terminal.columns));
}
