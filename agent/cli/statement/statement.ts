/**
 * `edso statement`: shows where a household's energy came from and went to and what it cost, with a ledger
 * reference for each line.
 */

import { Command, Option } from "commander";
import type { SummaryView } from "../../api/printed/statement.ts";
import type { OpenLedger } from "../../app/ledger/source.ts";
import { isProvisional } from "../../app/statements/finalSince.ts";
import type { WantedPeriod } from "../../app/statements/householdLedger.ts";
import { type ReadStatement, readStatement } from "../../app/statements/readStatement.ts";
import { finalSinceIn } from "../../app/statements/storedFinalSince.ts";
import { summaryView } from "../../app/statements/summaryView.ts";
import {
  type Addressee,
  type StreamedStatement,
  statementJson,
  statementView,
} from "../../app/statements/view.ts";
import type { GatewayFlags } from "../../config/settings/configPath.ts";
import { isAgentError } from "../../core/errors.ts";
import { hasFinalSettlement } from "../../core/ledger/final/finalSettlement.ts";
import { householdBalance } from "../../core/ledger/reports/archive.ts";
import { isTransfer, sumOfKinds } from "../../core/ledger/reports/periodMoney.ts";
import type { Period } from "../../core/ledger/reports/statement.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import { isSiteAccount } from "../../core/market/siteAccount.ts";
import type { GenesisBody } from "../../core/membership/genesis.ts";
import { TotalsFiles } from "../../history/totals/totalsFiles.ts";
import { type CalendarUnit, dateAt, periodOfDate, periodsBy } from "../../input/calendar.ts";
import type { LocalTime } from "../../input/localTime.ts";
import { withLedger } from "../ledger/ledger.ts";
import { withReadingProgress } from "../ledger/readingProgress.ts";
import { streetTerms, warnOfNoPrices } from "../ledger/streetTerms.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { type CsvFlags, separatorOf, withCsv } from "../shared/options/csvOption.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";
import { configuredName, placesOf } from "../shared/options/gatewayOption.ts";
import { type PeriodFlags, timeOf, wantedPeriod, withPeriod } from "../shared/options/period.ts";
import type { Billed } from "./settlementText.ts";
import { summaryCsv, summaryText } from "./summaryText.ts";
import { statementCsv, statementText } from "./text.ts";

type Flags = GatewayFlags &
  PeriodFlags &
  CsvFlags & {
    readonly member?: string;
    readonly summary?: boolean;
    readonly by?: CalendarUnit;
    readonly json?: boolean;
  };

export function statementCommand(dependencies: CliDependencies): Command {
  const statement = withGateway(new Command())
    .option("--member <name>", "name or address of the member (default: this gateway's household)")
    .option("--summary", "show totals by local day instead of lines; covers today unless --from is given")
    .addOption(
      new Option("--by <unit>", "show one summary row per day or per month")
        .choices(["day", "month"])
        .implies({ summary: true }),
    );
  return withCsv(withPeriod(statement), "the lines or days")
    .option("--json", "print as JSON")
    .action((flags: Flags) => print(flags, dependencies));
}

async function print(flags: Flags, dependencies: CliDependencies): Promise<void> {
  const { terminal } = dependencies;
  const member = flags.member ?? configuredName(flags, dependencies);
  await withLedger(flags, "agent-first", dependencies, async (source, context) => {
    const { intervalMs } = context.genesis;
    const terms = await streetTerms({ source, context }, terminal);
    const time = timeOf(flags, dependencies, flags.summary === true ? "local" : "UTC", terms.timeZone);
    const by = flags.by ?? "day";
    const partsOf =
      flags.summary === true ? (period: Period) => periodsBy(by, time, period, intervalMs) : null;
    const period = periodOf(flags, time, context.genesis, dependencies.nowMs());
    const { dataDirectory } = placesOf(flags, dependencies);
    const totals = new TotalsFiles(dataDirectory);
    const finalSinceMs = finalSinceIn(dataDirectory, intervalMs);
    const lines = await withReadingProgress(terminal, "intervals", (progress) =>
      readStatement({ source, context }, { member, period, partsOf, totals, finalSinceMs }, progress),
    );
    const read = await withEnergy(lines, { source, context }, flags, dependencies);
    const household: Addressee = {
      member,
      ...(terms.currency !== null && { currency: terms.currency }),
      ...(terms.state && isProvisional(terms.state, read.period, intervalMs) && { isProvisional: true }),
    };
    const view = statementView(read, household, intervalMs);
    if (read.isPartial) terminal.error(partialText(view));
    const billed = await billedAmounts(read, { source, context }, terms.state, flags, dependencies);
    const pieces =
      partsOf === null
        ? linesAs(flags, view, billed, time, terminal.columns)
        : [summaryAs(flags, summaryView(read, household, { by, time, intervalMs }), billed, time)];
    for (const piece of pieces) await terminal.write(piece);
    warnOfNoPrices(terms, terminal);
  });
}

function partialText({ from, to, member }: StreamedStatement): string {
  return `edso: the statement covers only ${from} to ${to}, because this gateway has neither the other blocks nor archived lines for ${member}\n`;
}

/** Only the text has the current balance, and only for this gateway's household, because it has no other's bills. */
async function billedAmounts(
  { sums, keys }: ReadStatement,
  ledger: OpenLedger,
  state: LedgerState | null,
  flags: Flags,
  dependencies: CliDependencies,
): Promise<Billed> {
  const total = sumOfKinds([...sums.money].filter(([kind]) => !isTransfer(kind)));
  const isOwnText = flags.member === undefined && !flags.json && !flags.csv;
  if (!isOwnText || state === null || !hasFinalSettlement(state)) return { total, balance: null };

  const { storedBalance } = await import("../../app/statements/storedBalance.ts");
  const { dataDirectory } = placesOf(flags, dependencies);
  const view = await storedBalance(ledger, state, {
    dataDirectory,
    name: configuredName(flags, dependencies),
    keys,
  });
  const isOther = view !== null && BigInt(view.balance) !== householdBalance(state, keys);
  return { total, balance: isOther ? view.balance : null };
}

/** Adds the flats' energy to the statement of a site's account. Other statements do not load the billing code. */
async function withEnergy(
  read: ReadStatement,
  ledger: OpenLedger,
  flags: Flags,
  dependencies: CliDependencies,
): Promise<ReadStatement> {
  const account = [...(read.keys as ReadonlySet<string>)].find(isSiteAccount);
  if (account === undefined) return read;
  const { withAccountEnergy } = await import("../../app/statements/accountEnergy.ts");
  const place = { dataDirectory: placesOf(flags, dependencies).dataDirectory, env: dependencies.env };
  return withAccountEnergy(read, account, ledger, place).catch((error: unknown) => {
    if (!isAgentError(error)) throw error;
    dependencies.terminal.error(
      `edso: warning: the energy of account ${account} is shown as 0 because of ${error.code}; use --member with the name of its flat\n`,
    );
    return read;
  });
}

function linesAs(
  flags: Flags,
  view: StreamedStatement,
  billed: Billed,
  time: LocalTime,
  columns?: number,
): Iterable<string> {
  const separator = separatorOf(flags);
  if (flags.json === true) return statementJson(view);
  return flags.csv === true
    ? statementCsv(view, time, separator)
    : statementText(view, billed, time, columns);
}

function summaryAs(flags: Flags, summary: SummaryView, billed: Billed, time: LocalTime): string {
  const separator = separatorOf(flags);
  if (flags.json === true) return `${JSON.stringify(summary)}\n`;
  return flags.csv === true ? summaryCsv(summary, separator) : summaryText(summary, billed, time);
}

function periodOf(flags: Flags, time: LocalTime, genesis: GenesisBody, nowMs: number): WantedPeriod {
  const wanted = wantedPeriod(flags, time, genesis, nowMs);
  if (flags.summary !== true || wanted.from !== null) return wanted;
  const present = periodOfDate(time, dateAt(time, nowMs, flags.by), genesis.intervalMs);
  return { from: present.from, to: wanted.to ?? present.to };
}
