/**
 * `edso site book`, `invoice` and `cashier`: record money that enters a site, leaves it, or moves between its
 * accounts.
 */

import { existsSync } from "node:fs";
import type { Command } from "commander";
import { Option } from "commander";
import { planCashier, planInvoice, planTransfer } from "../../app/accounts/payments/siteBookings.ts";
import { knownAccount, parseTenantText } from "../../app/accounts/site/typedValues.ts";
import { usageError } from "../../app/failures/appError.ts";
import { isNamedAccount } from "../../core/market/accounts.ts";
import { type AccountStep, CASH } from "../../core/site/accountSteps.ts";
import { microCoins } from "../../core/units.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { AGAIN_OPTION, refuseRepeatedEntry } from "../shared/options/repeatedEntry.ts";
import { figureTable } from "../shared/terminal/text.ts";
import {
  type AccountsSession,
  accountsSubcommand,
  amountText,
  confirmAndSubmit,
  withAccountsSession,
} from "./accountsSession.ts";
import {
  amountOption,
  CASHIER_KEYS,
  dayOption,
  optionOf,
  periodOptions,
  withSettledPeriod,
} from "./optionValues.ts";
import { type AccountsFlags, partyText, type Session, warn } from "./session.ts";
import { warnOfDifferences } from "./warnOfDifferences.ts";

type Between = AccountsFlags & Readonly<Record<"from" | "to", string>>;
type BookFlags = Between & { readonly on?: string; readonly text?: string; readonly again?: boolean };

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
    .option(...AGAIN_OPTION)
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
        const period = periodOptions(session, flags);
        const invoice = amountOption(session, "amount", sum);
        const plan = await planInvoice(session, period, invoice);
        const { charged } = plan.preview;
        const title = `invoice ${amountText(session, invoice)} - already charged ${amountText(session, charged)} = ${amountText(session, invoice - charged)} to allocate`;
        await confirmAndSubmit(session, plan, [title, ...bookingLines(session, plan.steps)]);
        await warnOfDifferences(session, flags);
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
            return confirmAndSubmit(session, planCashier(session, null), ["the cashier will be removed"]);
          const daily = microCoins(amountOption(session, "--daily", flags.daily ?? "0"));
          if (flags.keys === undefined || daily <= 0n)
            throw usageError(
              "a cashier needs keys and a daily limit",
              "use --keys DIR --daily 500, or --none",
            );
          if (!existsSync(flags.keys)) await dependencies.createKeys(flags.keys);
          const { publicKey: key } = await dependencies.loadIdentity(flags.keys);
          await confirmAndSubmit(session, planCashier(session, { key, daily }), [
            `the keys in ${flags.keys} may record payments of up to ${amountText(session, daily)} per day`,
          ]);
        }),
    );
}

async function book(session: AccountsSession, sum: string, { on, ...flags }: BookFlags): Promise<void> {
  const party = (text: string) =>
    text === CASH || isNamedAccount(text) ? text : knownAccount(session, text);
  const from = party(flags.from);
  const to = party(flags.to);
  const amount = sum === "rest" ? sum : amountOption(session, "amount", sum);
  const date = dayOption(session, "--on", on ?? "today");
  const text = optionOf("--text", parseTenantText(flags.text ?? ""));
  const planned = planTransfer(session, { from, to, amount, date, text });
  if (!("value" in planned)) throw usageError(planned.message, planned.fix);
  const { preview, steps } = planned.value;
  const kind = from === CASH || to === CASH ? "payment" : "transfer";
  refuseRepeatedEntry(
    preview.repeats > 0 && `the account already has a ${kind} of this amount on ${date}`,
    flags,
  );
  if (!preview.isWholeCents && amount !== "rest")
    warn(session, [`${sum} has more decimal places than a bill shows`]);
  await confirmAndSubmit(session, planned.value, [
    ...bookingLines(session, steps),
    `dated ${date}${text === "" ? "" : `, with the text "${text}"`}`,
  ]);
}

/** Formats the transfers among the steps as a table. It has no lines if there are none. */
export function bookingLines(session: Session, steps: readonly AccountStep[]): readonly string[] {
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
    : figureTable(["reason", "from", "to", session.accounting.settings.currency ?? "units"], rows, 3);
}
