/**
 * `edso site book`, `invoice` and `cashier`: record money that enters a site, leaves it, or moves between its
 * accounts.
 */

import { existsSync } from "node:fs";
import type { Command } from "commander";
import { Option } from "commander";
import { balancesBefore, moveBookings } from "../../../app/billing/accounts/balances.ts";
import { ALL_TIME } from "../../../app/billing/accounts/siteAccounts.ts";
import { knownAccount, parseTenantText } from "../../../app/billing/accounts/typedValues.ts";
import { usageOf } from "../../../app/billing/accounts/usage.ts";
import { bookingKey } from "../../../app/billing/bills/accountPayments.ts";
import { invoiceBookings, supplierReceived } from "../../../app/billing/bills/invoice.ts";
import { earliestPaymentDate, noonOf } from "../../../app/billing/payments/sitePayments.ts";
import { usageError } from "../../../app/failures/appError.ts";
import { changeBillTexts } from "../../../config/stored/billTextsFile.ts";
import { isNamedAccount } from "../../../core/market/accounts.ts";
import { shortCoins } from "../../../core/market/coins.ts";
import { isTenant } from "../../../core/market/siteAccount.ts";
import { type AccountStep, type Booking, CASH, type Party } from "../../../core/site/accountSteps.ts";
import { microCoins } from "../../../core/units.ts";
import { dateAt } from "../../../input/calendar.ts";
import { dateReader } from "../../../input/valueParsers.ts";
import type { CliDependencies } from "../../shared/dependencies.ts";
import { figureTable } from "../../shared/terminal/text.ts";
import {
  type AccountsFlags,
  type AccountsSession,
  accountsSubcommand,
  amountText,
  confirmAndSubmit,
  partyText,
  withAccountsSession,
} from "./accountsSession.ts";
import { amountOption, CASHIER_KEYS, optionOf, settledPeriod, withSettledPeriod } from "./optionValues.ts";

type Between = AccountsFlags & Readonly<Record<"from" | "to", string>>;
type BookFlags = Between & { readonly on?: string; readonly text?: string };

export function bookCommand(dependencies: CliDependencies): Command {
  return accountsSubcommand("book", "record one payment, refund or transfer")
    .argument("<amount>", "amount, or `rest` for the amount that brings the tenant's balance to 0")
    .requiredOption(
      "--from <account>",
      "a tenant's account number, house, supplier, fees, or cash for money received",
    )
    .requiredOption("--to <account>", "as for --from; cash for money paid out")
    .option("--on <day>", "day of the payment, as 2027-01-31 (default: today)")
    .option("--text <text>", "text for the bill; it is not stored on the ledger")
    .option(...CASHIER_KEYS)
    .action((sum: string, flags: BookFlags) =>
      withAccountsSession(flags, dependencies, (session) => book(session, sum, flags)),
    );
}

export function invoiceCommand(dependencies: CliDependencies): Command {
  return withSettledPeriod(accountsSubcommand("invoice", "allocate the difference on the supplier's invoice"))
    .argument("<amount>", "invoice total for the period, including tax, minus feed-in earnings")
    .action((sum: string, flags: Between) =>
      withAccountsSession(flags, dependencies, async (session) => {
        const [period, invoice] = [settledPeriod(session, flags), amountOption(session, "amount", sum)];
        const usage = usageOf(
          await session.keeper.splitAt(session.siteAccounts, [period.from, period.to]),
          period,
        );
        const [received, steps] = [
          supplierReceived(usage),
          invoiceBookings(usage, invoice, session.settings),
        ];
        const title = `invoice ${amountText(session, invoice)} - already charged ${amountText(session, received)} = ${amountText(session, invoice - received)} to allocate`;
        await confirmAndSubmit(session, steps, [title, ...bookingLines(session, steps)]);
      }),
    );
}

export function cashierCommand(dependencies: CliDependencies): Command {
  return accountsSubcommand("cashier", "let a cashier record tenants' payments up to a daily limit")
    .option("--keys <dir>", "directory with the cashier's keys, created if missing")
    .option("--daily <amount>", "maximum amount that the cashier may record per day")
    .addOption(new Option("--none", "remove the cashier").conflicts(["keys", "daily"]))
    .action(
      (flags: AccountsFlags & { readonly keys?: string; readonly daily?: string; readonly none?: boolean }) =>
        withAccountsSession(flags, dependencies, async (session) => {
          if (flags.none)
            return confirmAndSubmit(
              session,
              [{ kind: "cashier", cashier: null }],
              ["the cashier will be removed"],
            );
          const daily = microCoins(amountOption(session, "--daily", flags.daily ?? "0"));
          if (flags.keys === undefined || daily <= 0n)
            throw usageError(
              "a cashier needs keys and a daily limit",
              "use --keys DIR --daily 500, or --none",
            );
          if (!existsSync(flags.keys)) await dependencies.createKeys(flags.keys);
          const { publicKey: key } = await dependencies.loadIdentity(flags.keys);
          await confirmAndSubmit(
            session,
            [{ kind: "cashier", cashier: { key, daily } }],
            [`the keys in ${flags.keys} may record payments of up to ${amountText(session, daily)} per day`],
          );
        }),
    );
}

async function book(session: AccountsSession, sum: string, flags: BookFlags): Promise<void> {
  const { siteAccounts } = session;
  const party = (text: string) =>
    text === CASH || isNamedAccount(text) ? text : knownAccount(session, text);
  const [from, to] = [party(flags.from), party(flags.to)] as const;
  const held = (account: Party) =>
    account === CASH ? 0n : (balancesBefore(siteAccounts, ALL_TIME.to).get(account) ?? 0n);
  const rest = () => (isTenant(from) ? held(from) : isTenant(to) ? -held(to) : 0n);
  const amount = sum === "rest" ? rest() : amountOption(session, "amount", sum);
  if (amount <= 0n || from === to)
    throw usageError(
      `cannot transfer ${shortCoins(amount)} from ${from} to ${to}`,
      "use an amount above 0 and two different accounts; swap --from and --to for the opposite direction",
    );
  const reason = from === CASH ? "payment" : to === CASH ? "refund" : "other";
  const [day, text] = [bookingDay(session, flags.on), optionOf("--text", parseTenantText(flags.text ?? ""))];
  const booking: Booking = { reason, from, to, amount: microCoins(amount), at: noonOf(siteAccounts, day) };
  const steps: readonly AccountStep[] = [
    ...(sum === "rest" && !flags.cashierKeys ? moveBookings(siteAccounts) : []),
    { kind: "book", ...booking },
  ];
  const shown = [
    ...bookingLines(session, steps),
    `dated ${day}${text === "" ? "" : `, with the text "${text}"`}`,
  ];
  await confirmAndSubmit(session, steps, shown, () =>
    changeBillTexts(session.keeper.place.dataDirectory, {
      bookings: { [bookingKey(siteAccounts, booking)]: text },
    }),
  );
}

/** Parses `--on`. The day must lie between the start of the accounts and today, which is the default. */
function bookingDay({ siteAccounts }: AccountsSession, typed: string | undefined): string {
  const { time } = siteAccounts;
  const today = dateAt(time, Date.now());
  if (typed === undefined) return today;
  const day = optionOf("--on", dateReader([typed])(typed));
  const earliest = earliestPaymentDate(siteAccounts);
  if (day < earliest || day > today)
    throw usageError(`--on ${day} is outside the accounts`, `use a day from ${earliest} to today`);
  return day;
}

/** Formats the transfers among the steps as a table. It has no lines if there are none. */
export function bookingLines(session: AccountsSession, steps: readonly AccountStep[]): readonly string[] {
  const rows = steps.flatMap((step) =>
    step.kind === "book"
      ? [
          [
            step.reason,
            partyText(session, step.from),
            partyText(session, step.to),
            amountText(session, step.amount),
          ],
        ]
      : [],
  );
  return rows.length === 0
    ? []
    : figureTable(["reason", "from", "to", session.settings.currency ?? "units"], rows, 3);
}
