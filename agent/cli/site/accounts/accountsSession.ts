/**
 * The code that the commands for a site's accounts share. It loads the accounts, including pending
 * transactions, and shows each change before it is signed.
 */

import { Command } from "commander";
import type { TransactionView } from "../../../api/governance.ts";
import type { SiteStepsView } from "../../../api/printed/bills.ts";
import { untilDecided } from "../../../app/admin/awaitOutcome.ts";
import { readQueue } from "../../../app/admin/readQueue.ts";
import { Bookkeeper, siteTariff } from "../../../app/billing/accounts/bookkeeper.ts";
import { type OpenAccounts, openAccounts, submitSteps } from "../../../app/billing/accounts/openAccounts.ts";
import { pointName, type SiteAccounts } from "../../../app/billing/accounts/siteAccounts.ts";
import { BillingError } from "../../../app/billing/billingError.ts";
import { centsOf } from "../../../app/billing/bills/figures.ts";
import { AppError } from "../../../app/failures/appError.ts";
import { escapeControls } from "../../../app/failures/escapeControls.ts";
import type { LedgerSource } from "../../../app/ledger/source.ts";
import { BILL_FILE_NAME, type BillSettings, readBillSettings } from "../../../config/policy/billSettings.ts";
import type { GatewayFlags } from "../../../config/settings/configPath.ts";
import { equalBytes } from "../../../core/bytes.ts";
import { holderOf } from "../../../core/ledger/state/successions.ts";
import { GRID_ADMIN } from "../../../core/ledger/state/transaction.ts";
import { lastSequence } from "../../../core/ledger/transactions/validateTransaction.ts";
import { currencyOf } from "../../../core/market/policy.ts";
import { isSiteAccount } from "../../../core/market/siteAccount.ts";
import { type AccountStep, accountStepText } from "../../../core/site/accountSteps.ts";
import { LocalTime } from "../../../input/localTime.ts";
import type { Identity } from "../../../ports/signer.ts";
import { type AdminKeyFlags, withAdminKey } from "../../admin/adminKey.ts";
import { withLedger } from "../../ledger/ledger.ts";
import type { CliDependencies } from "../../shared/dependencies.ts";
import { withGateway } from "../../shared/options/gatewayFlags.ts";
import { agentOf, placesOf } from "../../shared/options/gatewayOption.ts";
import { isConfirmed } from "../../shared/terminal/confirm.ts";
import { print } from "../../shared/terminal/print.ts";
import { withProgress } from "../../shared/terminal/progress.ts";
import type { Terminal } from "../../shared/terminal/terminal.ts";
import { wrapped } from "../../shared/terminal/text.ts";
import { loadSiteAdminKey } from "../stoppedGateway.ts";

/** The options that {@link accountsSubcommand} adds. */
export type AccountsFlags = GatewayFlags &
  AdminKeyFlags & {
    readonly cashierKeys?: string;
    readonly yes?: boolean;
    readonly json?: boolean;
  };

/** The data and services that a command needs to work on a site's accounts. */
export type AccountsSession = OpenAccounts & {
  readonly flags: AccountsFlags;
  readonly dependencies: CliDependencies;
  readonly source: LedgerSource;
};

/** Reading up to this many blocks is quick enough to need no notice. */
const MANY_BLOCKS = 2_000;

/** Creates a command that signs changes to a site's accounts. */
export function accountsSubcommand(name: string, description: string): Command {
  return withAccountsOptions(new Command(name).description(description));
}

export function withAccountsOptions(command: Command): Command {
  return withAdminKey(withGateway(command))
    .option("--yes", "sign without asking for confirmation")
    .option("--json", "print the result as JSON");
}

/** Opens the ledger, loads the site's accounts with all pending steps applied, and runs `work` on them. */
export function withAccountsSession(
  flags: AccountsFlags,
  dependencies: CliDependencies,
  work: (session: AccountsSession) => Promise<void>,
): Promise<void> {
  const { terminal, env } = dependencies;
  const { dataDirectory } = placesOf(flags, dependencies);
  return withLedger(flags, "agent-first", dependencies, async (source, context) => {
    const tariff = await siteTariff(source, context);
    const settings = readBillSettings(dataDirectory, env, tariff);
    if (tariff !== null && tariff.timeZone !== settings.timeZone)
      terminal.error(
        `edso: warning: days are counted in ${settings.timeZone}, but the prices follow ${tariff.timeZone}; check \`timeZone\` in ${BILL_FILE_NAME}\n`,
      );
    const keeper = new Bookkeeper(source, { context, dataDirectory, time: new LocalTime(settings.timeZone) });
    const agent = agentOf(flags, dependencies);
    const queue = await readQueue(agent, dataDirectory);
    const read = await readSiteAccounts(keeper, flags, terminal);
    for (const { id, what } of queue.refused)
      terminal.error(`edso: change ${id} had no effect; see \`edso changes\`: ${escapeControls(what)}\n`);
    await work({
      flags,
      dependencies,
      source,
      ...(await openAccounts(read, queue, { keeper, agent, settings })),
    });
  });
}

/** Prints lines of text. It prints nothing with --json. */
export function printLines({ flags, dependencies }: AccountsSession, lines: readonly string[]): void {
  const { terminal } = dependencies;
  if (flags.json !== true)
    terminal.out(wrapped(lines.map((line) => `${escapeControls(line)}\n`).join(""), terminal.columns));
}

/**
 * Shows a change, asks for confirmation once, signs and submits the steps, and prints the result.
 *
 * @param onConsent saves anything that must be on disk before the steps reach the ledger
 */
export async function confirmAndSubmit(
  session: AccountsSession,
  steps: readonly AccountStep[],
  shown: readonly string[],
  onConsent?: () => Promise<unknown>,
): Promise<void> {
  printLines(session, shown);
  const submitted = await signAndSubmit(session, steps, onConsent);
  print(session.flags, session.dependencies, stepsView(session, steps, submitted), submittedText);
}

/** Describes the steps and the transactions that carry them, for `--json`. */
export function stepsView(
  { siteAccounts }: AccountsSession,
  steps: readonly AccountStep[],
  submitted: readonly TransactionView[],
): SiteStepsView {
  const [nameOf, currency] = [pointName.bind(null, siteAccounts), currencyOf(siteAccounts.state)];
  return {
    schema: "edso.site-steps/1",
    steps: steps.map((step) => accountStepText(step, nameOf, currency)),
    sequences: submitted.map(({ sequence }) => sequence),
  };
}

export function submittedText({ sequences }: SiteStepsView): string {
  return sequences.length === 0
    ? "no changes, so nothing was signed\n"
    : `signed; waiting for a block (transaction ${sequences.join(", ")})\nnext: \`edso changes\` shows the outcome\n`;
}

/**
 * Asks for confirmation, signs the steps, and submits them to the agent. Returns the submitted transactions.
 *
 * @throws BillingError `BOOKS_UNCONFIRMED`, `BOOKS_BUSY`; AppError `ADMIN_KEYS_OTHER`
 */
export async function signAndSubmit(
  session: AccountsSession,
  steps: readonly AccountStep[],
  onConsent?: () => Promise<unknown>,
): Promise<readonly TransactionView[]> {
  const signer = steps.length === 0 ? null : await confirmedSigner(session);
  await onConsent?.();
  if (signer === null) return [];
  return submitSteps(session, steps, signer, session.flags.cashierKeys !== undefined);
}

/**
 * Waits until a block contains the GridAdmin's transaction with this sequence number.
 *
 * @throws ChangeError `TRANSACTION_UNSETTLED`
 */
export async function untilSettled(session: AccountsSession, sequence: number): Promise<void> {
  const { flags, dependencies, siteAccounts } = session;
  if (sequence <= lastSequence(siteAccounts.state, GRID_ADMIN)) return;
  const agent = agentOf(flags, dependencies);
  printLines(session, [
    `waiting up to ${Math.ceil(siteAccounts.genesis.intervalMs / 60_000)} min for the next block; if you press Ctrl-C, run the same command again to resume`,
  ]);
  await untilDecided(agent, sequence);
}

/**
 * Formats an amount as on a bill, without the currency.
 *
 * @param amount in millionths of a ledger unit
 */
export function amountText({ settings }: AccountsSession, amount: bigint): string {
  return centsText(settings, centsOf(amount, settings));
}

export function centsText({ digits }: BillSettings, cents: number): string {
  return (cents / 10 ** digits).toFixed(digits);
}

/** Formats an account as its number followed by the tenant's name. */
export function partyText({ tenants }: AccountsSession, party: string): string {
  return `${party} ${(isSiteAccount(party) && tenants[party]?.name) || ""}`.trim();
}

/**
 * Loads the GridAdmin's or the cashier's keys, checks them against the ledger, and asks for confirmation
 * once.
 *
 * @throws as {@link signAndSubmit}
 */
export async function confirmedSigner({
  flags,
  dependencies,
  siteAccounts,
  keeper,
  source,
}: AccountsSession): Promise<Identity> {
  if (source.kind !== "agent") await agentOf(flags, dependencies).status();
  const given = flags.cashierKeys === undefined ? flags : { adminKeys: flags.cashierKeys };
  const { identity: signer, place } = await loadSiteAdminKey(given, keeper.place.dataDirectory, dependencies);
  const [whose, key] =
    flags.cashierKeys === undefined
      ? ["GridAdmin", holderOf(siteAccounts.genesis, siteAccounts.state, GRID_ADMIN)]
      : ["cashier", siteAccounts.state.accounts?.cashier?.key];
  if (key === undefined || !equalBytes(key, signer.publicKey))
    throw new AppError("ADMIN_KEYS_OTHER", {
      why: `the keys in ${place} are not the ${whose}'s, as of block ${siteAccounts.state.height}`,
    });
  await confirm({ flags, dependencies }, "Sign this?");
  return signer;
}

/**
 * Asks a question, unless `--yes` has answered it.
 *
 * @throws BillingError `BOOKS_UNCONFIRMED`
 */
export async function confirm(
  {
    flags,
    dependencies,
  }: {
    readonly flags: Pick<AccountsFlags, "yes" | "json">;
    readonly dependencies: Pick<CliDependencies, "terminal">;
  },
  question: string,
): Promise<void> {
  if (!(await isConfirmed(dependencies.terminal, question, flags)))
    throw new BillingError("BOOKS_UNCONFIRMED", { why: "the answer was not yes" });
}

/**
 * Reads the accounts from the ledger. The first read of a long ledger takes a while, so a terminal shows a
 * progress bar and a log gets one line.
 */
function readSiteAccounts(
  keeper: Bookkeeper,
  flags: AccountsFlags,
  terminal: Terminal,
): Promise<SiteAccounts> {
  const task = { label: "Reading", total: 0, unit: "blocks" };
  const wantsLine = flags.json !== true && terminal.statusLine === undefined;
  return withProgress(terminal, task, (report) =>
    keeper.read((at, head) => {
      if (task.total === 0 && wantsLine && head - at > MANY_BLOCKS)
        terminal.error(`edso: reading ${head - at} blocks; later commands will be faster\n`);
      task.total ||= head - at;
      report(task.total - (head - at));
    }),
  );
}
