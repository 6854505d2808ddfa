/** `edso books adjust`: enters a credit or a charge for an account's next bill. */

import { Command, Option } from "commander";
import type { Days } from "../../app/accounts/accounting.ts";
import { planAdjustment, typedBillNumber } from "../../app/accounts/books/planAdjustment.ts";
import { EntryError } from "../../app/accounts/entryError.ts";
import { usageError } from "../../app/failures/appError.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";
import { AGAIN_OPTION, refuseRepeatedEntry } from "../shared/options/repeatedEntry.ts";
import { withSession } from "./accountsSession.ts";
import { amountOption, dayOption, namedAccount } from "./optionValues.ts";
import {
  type AccountsFlags,
  centsText,
  confirm,
  partyText,
  printLines,
  type Session,
  warn,
} from "./session.ts";

type Flags = AccountsFlags &
  Partial<Readonly<Record<"credit" | "charge" | "text" | "bill" | "from" | "to", string>>> & {
    readonly sale?: boolean;
    readonly again?: boolean;
  };

export function adjustCommand(dependencies: CliDependencies): Command {
  return withGateway(new Command("adjust"))
    .description("put a credit or a charge on an account's next bill")
    .argument("<account>", "account number, or name of a street's home")
    .addOption(new Option("--credit <amount>", "amount to credit, including tax").conflicts("charge"))
    .option("--charge <amount>", "amount to charge, including tax")
    .option("--text <text>", "reason to show on the bill")
    .option("--bill <number>", "bill that this corrects; its period gives the tax rate")
    .option("--from <day>", "first day that this corrects; it gives the tax rate")
    .option("--to <day>", "first day after those that this corrects")
    .option("--sale", "it changes what the recipient sold, and not what it bought")
    .option(...AGAIN_OPTION)
    .option("--yes", "do not ask for confirmation")
    .action((named: string, flags: Flags) =>
      withSession(flags, dependencies, (session) => adjust(session, named, flags).catch(asUsageError)),
    );
}

async function adjust(session: Session, named: string, flags: Flags): Promise<void> {
  const { accounting } = session;
  const account = namedAccount(session, named);
  const forBill =
    flags.bill === undefined ? undefined : await typedBillNumber(accounting, account, flags.bill);
  const text = flags.text ?? "";
  const isSale = flags.sale === true;
  const days = daysOf(session, flags);
  const { preview, isEnteredAgain, commit } = await planAdjustment(accounting, {
    account,
    forBill,
    days,
    text,
    isSale,
    amount: amountOf(session, flags),
  });
  refuseRepeatedEntry(isEnteredAgain && "the account already has this adjustment", flags);

  const amount = centsText(accounting.settings, Math.abs(preview.cents));
  printLines(session, [
    `${preview.cents < 0 ? "credit" : "charge"} ${amount} to ${partyText(session, account)}, including ${preview.taxPercent} % tax`,
  ]);
  if (preview.repeats > 0) warn(session, ["the next bill already has an adjustment of this amount"]);
  await confirm(session, "Put this on the next bill?");
  await commit();
  printLines(session, ["stored; `edso books undo` takes it back"]);
}

function asUsageError(error: unknown): never {
  throw error instanceof EntryError
    ? usageError(`${error.detail.why}`, "run `edso books adjust --help`")
    : error;
}

function daysOf(session: Session, { from, to }: Flags): Days | undefined {
  if (from === undefined && to === undefined) return undefined;
  if (from === undefined || to === undefined)
    throw usageError("--from and --to must be given together", "for a single day, use the next day as --to");
  return { from: dayOption(session, "--from", from), to: dayOption(session, "--to", to) };
}

function amountOf(session: Session, { credit, charge, text }: Flags): bigint {
  const [option, typed] = credit === undefined ? ["--charge", charge] : ["--credit", credit];
  if (typed === undefined || text === undefined)
    throw usageError(
      "an amount and a text are required",
      "add --credit AMOUNT or --charge AMOUNT, and --text REASON",
    );
  const amount = amountOption(session, option, typed);
  if (amount <= 0n)
    throw usageError(`${option} must be above 0`, "use --credit for a credit and --charge for a charge");
  return credit === undefined ? amount : -amount;
}
