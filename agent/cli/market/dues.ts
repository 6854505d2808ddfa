/** `edso dues`: shows what each household owes or is owed for a month. */

import { Command } from "commander";
import type { DuesView } from "../../api/printed/market.ts";
import { usageError } from "../../app/failures/appError.ts";
import { escapeControls } from "../../app/failures/escapeControls.ts";
import { isProvisional } from "../../app/statements/finalSince.ts";
import { type DuesLedger, readDues } from "../../app/statements/readDues.ts";
import { finalSinceIn } from "../../app/statements/storedFinalSince.ts";
import type { GatewayFlags } from "../../config/settings/configPath.ts";
import { greatest } from "../../core/integers.ts";
import { type CsvSeparator, csvText } from "../../core/ledger/reports/csv.ts";
import { duesByHousehold } from "../../core/ledger/reports/dues.ts";
import type { Period } from "../../core/ledger/reports/statement.ts";
import { type StreetHistory, withPrices } from "../../core/ledger/reports/streetHistory.ts";
import { sharingUnder, supplierPayerUnder } from "../../core/ledger/state/policyInForce.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import { type AccountId, isNamedAccount } from "../../core/market/accounts.ts";
import type { Currency } from "../../core/market/coins.ts";
import { paymentText } from "../../core/market/payment.ts";
import { policiesOver } from "../../core/market/runOn.ts";
import type { MemberId } from "../../core/membership/address.ts";
import type { GenesisBody } from "../../core/membership/genesis.ts";
import { isCommunity } from "../../core/membership/sharing.ts";
import { SUPPLIER_PAYERS } from "../../core/membership/tariff.ts";
import { laterInterval } from "../../core/metering/interval.ts";
import { TotalsFiles } from "../../history/totals/totalsFiles.ts";
import { dateAt, isDate, laterDate, periodOfDate } from "../../input/calendar.ts";
import type { LocalTime } from "../../input/localTime.ts";
import { withLedger } from "../ledger/ledger.ts";
import { withReadingProgress } from "../ledger/readingProgress.ts";
import { type StreetTerms, streetTerms, warnOfNoPrices } from "../ledger/streetTerms.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { type CsvFlags, separatorOf, withCsv } from "../shared/options/csvOption.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";
import { placesOf } from "../shared/options/gatewayOption.ts";
import { timeOf } from "../shared/options/period.ts";
import { payable, signedSumText, sumText } from "../shared/terminal/money.ts";
import { print } from "../shared/terminal/print.ts";
import type { Display } from "../shared/terminal/progress.ts";
import { figureTable, wrapped } from "../shared/terminal/text.ts";

type Flags = GatewayFlags &
  CsvFlags & { readonly month?: string; readonly timeZone?: string; readonly json?: boolean };

/** What the amounts of a street with a supplier include, by who paid it in the month. */
const INCLUDED: Readonly<Record<string, string>> = {
  homes:
    "The amounts are for energy shared within the street. Each home pays its own supplier for the rest, and is paid by it for exports.",
  street: "The amounts include the energy that the street bought from and sold to its supplier.",
  "homes,street":
    "The amounts include energy from and to the supplier only for the part of the month in which the street paid the supplier.",
};
const NOT_INCLUDED =
  "Taxes and network charges are included only as far as they are part of the prices. The remainder from rounding stays in the balance.";

export function duesCommand(dependencies: CliDependencies): Command {
  const dues = withGateway(new Command())
    .option("--month <month>", "month, such as 2027-01 (default: the last complete month)")
    .option("--time-zone <zone>", "time zone of the month (default: the street's, or else this computer's)");
  return withCsv(dues, "the accounts")
    .option("--json", "print as JSON")
    .action((flags: Flags) => printDues(flags, dependencies));
}

async function printDues(flags: Flags, dependencies: CliDependencies): Promise<void> {
  if (flags.month !== undefined && !isDate(`${flags.month}-01`))
    throw usageError(
      `invalid --month ${JSON.stringify(flags.month)}`,
      "use a year and a month, such as 2027-01",
    );
  const { dataDirectory } = placesOf(flags, dependencies);
  const files = new TotalsFiles(dataDirectory);
  await withLedger(flags, "agent-first", dependencies, async (source, context) => {
    const terms = await streetTerms({ source, context }, dependencies.terminal);
    const time = timeOf(flags, dependencies, "local", terms.timeZone);
    const month = flags.month ?? laterDate(dateAt(time, dependencies.nowMs(), "month"), -1);
    const finalSinceMs = finalSinceIn(dataDirectory, context.genesis.intervalMs);
    const view = await duesView(
      { source, context, files, finalSinceMs, ...terms },
      month,
      time,
      dependencies.terminal,
    );
    if (flags.csv === true) dependencies.terminal.out(duesCsv(view, separatorOf(flags)));
    else print(flags, dependencies, view, () => wrapped(duesText(view), dependencies.terminal.columns));
    warnOfNoPrices(terms, dependencies.terminal);
  });
}

async function duesView(
  ledger: DuesLedger & StreetTerms,
  month: string,
  time: LocalTime,
  terminal: Display,
): Promise<DuesView> {
  const { currency, state, context } = ledger;
  const { intervalMs } = context.genesis;
  const period = periodOfDate(time, month, intervalMs);
  const { dues, book, isWhole } = await withReadingProgress(terminal, "blocks", (progress) =>
    readDues(ledger, period, progress),
  );
  const nameOf = (account: AccountId) => book.households.get(account as MemberId)?.name ?? account;
  const placeOf = (account: AccountId) => `${isNamedAccount(account) ? 1 : 0}${nameOf(account)}`;
  const accounts = [...duesByHousehold(dues, book)]
    .sort(([one], [other]) => (placeOf(one) < placeOf(other) ? -1 : 1))
    .map(([account, { before, energy, booked }]) => {
      const sums = { before: `${before}`, energy: `${energy}`, booked: `${booked}` };
      const closing = `${before + energy + booked}`;
      const rounded = currency === null ? {} : { payable: `${payable(closing, currency)}` };
      return { account, name: nameOf(account), ...sums, closing, ...rounded };
    });
  const payments = dues.payments.map(({ sequence, interval, account, amount, reason, booksBack }) => {
    const date = dateAt(time, interval * intervalMs);
    return { sequence, date, name: nameOf(account), amount: `${amount}`, reason, booksBack };
  });
  const terms = currency !== null &&
    state !== null && { currency, ...termsIn(period, context.genesis, state, book) };
  const isOpen = state !== null && isProvisional(state, period, intervalMs);
  return {
    schema: "edso.dues/1",
    month,
    timeZone: time.zone,
    ...terms,
    isWhole,
    ...(isOpen && { isProvisional: true }),
    accounts,
    payments,
  };
}

/** Returns who paid the supplier in the settled part of a period. Without a tariff, the street did. */
function termsIn(
  { from, to }: Period,
  genesis: GenesisBody,
  state: LedgerState,
  book: StreetHistory,
): Pick<DuesView, "supplierPaidBy" | "isCommunity"> {
  const last = laterInterval(to < state.nextInterval ? to : state.nextInterval, -1);
  if (genesis.mode === "islanded" || last < from) return { supplierPaidBy: [] };
  const deployed = [...withPrices(book, state).policies.values()].map((policy) => ({ policy }));
  const policies = policiesOver(deployed, from, last, genesis.intervalMs);
  const payers = policies.map((policy) => supplierPayerUnder(genesis, state, policy) ?? "street");
  return {
    supplierPaidBy: SUPPLIER_PAYERS.filter((payer) => payers.includes(payer)),
    ...(policies.some((policy) => isCommunity(sharingUnder(genesis, state, policy))) && {
      isCommunity: true,
    }),
  };
}

function duesText(view: DuesView): string {
  const { month, timeZone, isWhole, accounts, payments, currency = null, supplierPaidBy = [] } = view;
  const title = `${month} (${timeZone})${isWhole ? "" : ", partly settled"}${view.isProvisional ? ", provisional until missing readings arrive" : ""}`;
  if (accounts.length === 0)
    return `${title}: no money had been posted by then; use --month to choose another month\n`;
  const rows = accounts.map((account) => accountRow(account, currency));
  const paid = payments.map((one) =>
    escapeControls(
      `  payment ${one.sequence}, ${one.date}: ${one.name} ${signedSumText(one.amount, currency)}, ${paymentText(one, BigInt(one.amount))}`,
    ),
  );
  return [
    `${title}, in ${currency ?? "ledger units"}`,
    "",
    ...figureTable(["  account", "opening", "energy", "paid/issued", "owes", "is owed"], rows),
    ...(paid.length === 0 ? [] : ["", ...paid]),
    "",
    ...(currency === null
      ? []
      : [[INCLUDED[supplierPaidBy.join()], NOT_INCLUDED].filter(Boolean).join(" "), ""]),
    view.isCommunity
      ? "note: the homes do not owe these amounts for the time as a community; a registered one bills its grid operator's figures with `edso community`"
      : "next: issue bills with `edso bill`, and record payments with `edso pay` or `edso admin payment`; a payment appears in the month in which it is recorded",
    "",
  ].join("\n");
}

/** Formats an account. The energy column takes the rounding differences, so that the row adds up. */
function accountRow(account: DuesView["accounts"][number], currency: Currency): readonly string[] {
  const rounded = (name: "before" | "booked" | "closing") => payable(account[name], currency);
  const before = rounded("before");
  const booked = rounded("booked");
  const closing = rounded("closing");
  return [
    `  ${account.name}`,
    ...[before, closing - before - booked, booked].map((amount) => signedSumText(amount, currency)),
    ...debitAndCredit(closing).map((amount) => (amount === 0n ? "" : sumText(amount, currency))),
  ];
}

function duesCsv({ month, accounts, currency }: DuesView, separator: CsvSeparator): string {
  const columns = ["before", "energy", "paid or issued", "owes", "gets"].map((name) => `${name} (coins)`);
  const rows = accounts.map(({ account, name, before, energy, booked, closing }) => [
    month,
    name,
    account,
    ...[before, energy, booked, ...debitAndCredit(closing)].map((coins) => ({ coins })),
    ...(currency === undefined
      ? []
      : [
          currency,
          ...debitAndCredit(payable(closing, currency)).map((due) => Number(sumText(due, currency))),
        ]),
  ]);
  const rounded = currency === undefined ? [] : ["currency", "owes (rounded)", "gets (rounded)"];
  return csvText([["month", "name", "account", ...columns, ...rounded], ...rows], separator);
}

function debitAndCredit(closing: string | bigint): readonly bigint[] {
  return [greatest(0n, -BigInt(closing)), greatest(0n, BigInt(closing))];
}
