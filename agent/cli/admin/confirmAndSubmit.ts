import type { Command } from "commander";
import type { ChangeView } from "../../api/changes.ts";
import { isBehindGap, listChanges } from "../../app/admin/readQueue.ts";
import type { Signing, SigningGateway } from "../../app/admin/signingStreet.ts";
import { dueUpgrade, submitWithUpgrade, type Upgrade, upgradeLines } from "../../app/admin/upgrade.ts";
import { AppError } from "../../app/failures/appError.ts";
import { escapeControls } from "../../app/failures/escapeControls.ts";
import { waitingTransactions } from "../../app/prices/tariffStreet.ts";
import { transactionText } from "../../core/ledger/reports/transactionText.ts";
import { type TransactionContent, transactionId } from "../../core/ledger/state/transaction.ts";
import { resolveAliases } from "../../core/membership/aliases.ts";
import { NEWEST_PROTOCOL_VERSION } from "../../core/membership/contracts.ts";
import type { Identity } from "../../ports/signer.ts";
import { headBeforeSubmitting, reportOutcome } from "../gateway/submit.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import type { AgentFlags } from "../shared/options/gatewayFlags.ts";
import { isConfirmed } from "../shared/terminal/confirm.ts";
import { waitingText } from "../shared/terminal/print.ts";
import { wrapped } from "../shared/terminal/text.ts";

/** More waiting transactions than this are counted instead of listed. */
const MAX_LISTED = 8;

/** Options that {@link withSubmitOptions} adds, and `again` for a change that is meant to equal an earlier one. */
export type SubmitFlags = { readonly yes?: boolean; readonly wait?: boolean; readonly again?: boolean };

type Submitter = Signing & {
  readonly gateway: SigningGateway;
  readonly admin: Identity;
  readonly flags: AgentFlags & SubmitFlags;
  readonly dependencies: CliDependencies;
};

type ShownTransaction = {
  readonly content: TransactionContent | (() => Promise<TransactionContent>);
  readonly isPrices?: boolean;
  readonly isUnreported?: boolean;
  readonly shown: readonly string[];
  readonly outcome: string;
};

export function withSubmitOptions(command: Command): Command {
  return command
    .option("--yes", "sign without asking")
    .option("--wait", "wait until the transaction is in a block");
}

/**
 * Signs and submits transactions that the caller has shown, after one confirmation.
 *
 * @throws AppError `SIGNING_REPEATED`, `SIGNING_UNCONFIRMED`, `SIGNING_OVERTAKEN`, and the errors of
 *   {@link reportOutcome}; ApiError `API_REFUSED` if a transaction would have no effect
 */
export async function confirmAndSubmit(
  submitter: Submitter,
  transactions: readonly ShownTransaction[],
): Promise<void> {
  const { flags, dependencies } = submitter;
  const changes = await listChanges(submitter.gateway.agent);
  const gateway = withChangesBehindGap(submitter.gateway, changes);
  for (const { content } of transactions)
    if (typeof content !== "function" && flags.again !== true) refuseRepeat(gateway, content);
  printLines(submitter, waitingLines({ ...submitter, gateway }, changes));
  const upgrade = await includedUpgrade(gateway, transactions);
  if (upgrade !== null) showUpgrade(submitter, upgrade);
  if (!(await isConfirmed(dependencies.terminal, "Sign this?", flags)))
    throw new AppError("SIGNING_UNCONFIRMED", {
      why: flags.json === true ? "--json asks no questions" : "the answer was not yes",
    });
  const contents: TransactionContent[] = [];
  for (const { content } of transactions)
    contents.push(typeof content === "function" ? await content() : content);
  const head = await headBeforeSubmitting(gateway.agent, dependencies);
  const overtaken = () => new AppError("SIGNING_OVERTAKEN", { sequence: submitter.sequence });
  const views = await submitWithUpgrade({ ...submitter, agent: gateway.agent, overtaken }, contents, upgrade);
  if (flags.json !== true)
    dependencies.terminal.out(wrapped(views.map(waitingText).join(""), dependencies.terminal.columns));
  const submitted = views
    .map((view, index) => ({ ...view, shown: transactions[index]?.shown ?? [] }))
    .filter((_, index) => !transactions[index]?.isUnreported);
  // In text, the last report stands for all, unless the user waits for each outcome.
  for (const view of flags.json === true || flags.wait === true ? submitted : submitted.slice(-1))
    await reportOutcome(flags, dependencies, view, head);
  printLines(submitter, [...new Set(transactions.map(({ outcome }) => `note: ${outcome}`))]);
}

async function includedUpgrade(
  { agent, streetInfo }: SigningGateway,
  transactions: readonly ShownTransaction[],
): Promise<Upgrade | null> {
  const includesIt = ({ content, isPrices }: ShownTransaction) =>
    isPrices === true || (typeof content !== "function" && ["payment", "policy"].includes(content.kind));
  const isOld = streetInfo.rules.inForce.edition < NEWEST_PROTOCOL_VERSION;
  return isOld && transactions.some(includesIt) ? dueUpgrade(streetInfo, await agent.status()) : null;
}

/** With `--json`, the standard output has only the transactions that the user has asked for. */
function showUpgrade(submitter: Submitter, upgrade: Upgrade): void {
  if (submitter.flags.json !== true) printLines(submitter, upgradeLines(upgrade));
  else
    for (const line of upgradeLines(upgrade))
      submitter.dependencies.terminal.error(`edso: warning: ${line}\n`);
}

function withChangesBehindGap(gateway: SigningGateway, changes: readonly ChangeView[]): SigningGateway {
  const waitingAdminTransactions = changes.filter(isBehindGap).map(({ signed }) => signed);
  return { ...gateway, waiting: [...gateway.waiting, ...waitingTransactions({ waitingAdminTransactions })] };
}

/** Refuses a transaction that is already waiting, so that a command that is run twice does not post twice. */
function refuseRepeat({ waiting }: SigningGateway, content: TransactionContent): void {
  const same = waiting.find((one) => transactionId({ ...one, content }) === transactionId(one));
  if (same !== undefined)
    throw new AppError("SIGNING_REPEATED", { why: `it is transaction ${same.sequence}` });
}

function waitingLines(
  { gateway, charter, context }: Submitter,
  changes: readonly ChangeView[],
): readonly string[] {
  const nameOf = (id: string) => charter.members.find(({ address }) => address === id)?.name ?? id;
  if (gateway.waiting.length > MAX_LISTED)
    return [`${gateway.waiting.length} transactions are already waiting for a block.`];
  return gateway.waiting.map((one) => {
    const id = transactionId(one);
    // Only the agent knows the name of a home that is waiting for its admission.
    const what =
      changes.find(({ transaction }) => transaction === id)?.what ??
      resolveAliases(context.genesis, transactionText(one.content, nameOf, charter.currency));
    return `Transaction ${one.sequence} is already waiting for a block: ${what}.`;
  });
}

function printLines({ flags, dependencies: { terminal } }: Submitter, lines: readonly string[]): void {
  if (flags.json !== true)
    terminal.out(wrapped(lines.map((line) => `${escapeControls(line)}\n`).join(""), terminal.columns));
}
