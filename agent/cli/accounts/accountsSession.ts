/**
 * The code that the commands for a site's accounts share. It loads the accounts, including pending
 * transactions, and shows each change before it is signed.
 */

import { resolve } from "node:path";
import { Command } from "commander";
import type { TransactionView } from "../../api/governance.ts";
import type { SiteStepsView } from "../../api/printed/siteAccounts.ts";
import { centsOf } from "../../app/accounts/bills/figures.ts";
import { Bookkeeper, siteTariff } from "../../app/accounts/site/bookkeeper.ts";
import { type OpenAccounts, openAccounts } from "../../app/accounts/site/openAccounts.ts";
import { siteAccounting } from "../../app/accounts/site/siteAccounting.ts";
import type { SiteAccounts } from "../../app/accounts/site/siteAccounts.ts";
import { readQueue } from "../../app/admin/readQueue.ts";
import { AppError } from "../../app/failures/appError.ts";
import { escapeControls } from "../../app/failures/escapeControls.ts";
import type { LedgerPlan } from "../../app/plan.ts";
import { BILL_FILE_NAME } from "../../config/policy/billFileName.ts";
import { readBillSettings } from "../../config/policy/billSettings.ts";
import { openAccountsStore } from "../../config/stored/accountsStore.ts";
import { isCommunity } from "../../config/stored/communityFile.ts";
import { equalBytes } from "../../core/bytes.ts";
import { holderOf } from "../../core/ledger/state/successions.ts";
import { GRID_ADMIN } from "../../core/ledger/state/transaction.ts";
import { LocalTime } from "../../input/localTime.ts";
import type { Identity } from "../../ports/signer.ts";
import { loadSiteAdminKey, withAdminKey } from "../admin/adminKey.ts";
import { withLedger } from "../ledger/ledger.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";
import { agentOf, placesOf } from "../shared/options/gatewayOption.ts";
import { print } from "../shared/terminal/print.ts";
import { withProgress } from "../shared/terminal/progress.ts";
import type { Terminal } from "../shared/terminal/terminal.ts";
import { type AccountsFlags, centsText, confirmSigning, printLines, type Session } from "./session.ts";
import { withStreetSession } from "./streetSession.ts";

/** The data and services that a command needs to work on a site's accounts. */
export type AccountsSession = OpenAccounts & Session & { readonly flags: AccountsFlags };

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
  const { terminal, env, nowMs } = dependencies;
  const { dataDirectory } = placesOf(flags, dependencies);
  return withLedger(flags, "agent-first", dependencies, async (source, context) => {
    const store = await openAccountsStore(dataDirectory, nowMs);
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
    const open = await openAccounts(read, queue, { keeper, store, agent, settings, nowMs });
    const site = { ...open, byCashier: flags.cashierKeys !== undefined };
    const signer: Session["signer"] = async (upgrade) => {
      if (source.kind !== "agent") await agent.status();
      const keys = await checkedSigner(site, flags, dependencies);
      await confirmSigning({ flags, dependencies }, upgrade);
      return keys;
    };
    await work({ ...site, flags, dependencies, accounting: siteAccounting(site), signer });
  });
}

/** Runs `work` on the accounts of a community, or of the gateway's street or site. */
export async function withSession(
  flags: AccountsFlags,
  dependencies: CliDependencies,
  work: (session: Session) => Promise<void>,
): Promise<void> {
  const community = communityOf(flags);
  if (community !== null)
    return work(
      await (await import("./communitySession.ts")).communitySession(community, flags, dependencies),
    );
  return withStreetSession(flags, dependencies, work, () => withAccountsSession(flags, dependencies, work));
}

/** Returns the directory that holds the accounts, without opening them. */
export function accountsDirectory(flags: AccountsFlags, dependencies: CliDependencies): string {
  return communityOf(flags) ?? placesOf(flags, dependencies).dataDirectory;
}

function communityOf({ config, data }: AccountsFlags): string | null {
  return config === undefined && data !== undefined && isCommunity(data) ? resolve(data) : null;
}

/** Shows a plan, commits it after one confirmation, and prints the result. */
export async function confirmAndSubmit(
  session: AccountsSession,
  plan: LedgerPlan<unknown>,
  shown: readonly string[],
): Promise<void> {
  printLines(session, shown);
  const submitted = await plan.commit(session.signer);
  print(session.flags, session.dependencies, stepsView(plan.stepTexts(), submitted), submittedText);
}

/** Describes the steps and the transactions that carry them, for `--json`. */
export function stepsView(steps: readonly string[], submitted: readonly TransactionView[]): SiteStepsView {
  return {
    schema: "edso.site-steps/1",
    steps: [...steps],
    sequences: submitted.map(({ sequence }) => sequence),
  };
}

export function submittedText({ sequences }: SiteStepsView): string {
  return sequences.length === 0
    ? "no changes, so nothing was signed\n"
    : `signed; waiting for a block (transaction ${sequences.join(", ")})\nnext: \`edso changes\` shows the outcome\n`;
}

/**
 * Formats an amount as on a bill, without the currency.
 *
 * @param amount in millionths of a ledger unit
 */
export function amountText({ accounting: { settings } }: Session, amount: bigint): string {
  return centsText(settings, centsOf(amount, settings));
}

/**
 * Loads the GridAdmin's or the cashier's keys, checks them against the ledger, and asks for confirmation
 * once.
 *
 * @throws BillingError `BOOKS_UNCONFIRMED`; AppError `ADMIN_KEYS_OTHER`
 */
async function checkedSigner(
  { siteAccounts, keeper }: OpenAccounts,
  flags: AccountsFlags,
  dependencies: CliDependencies,
): Promise<Identity> {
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
  return signer;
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
