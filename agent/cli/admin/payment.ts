/** `edso admin payment`: records a payment to or from the street, or reverses an earlier one. */

import { Command, Option } from "commander";
import { billingLedger } from "../../app/accounts/billingLedger.ts";
import { readHouseholds } from "../../app/accounts/street/households.ts";
import { householdOf, isStreet, readStreetAccounts } from "../../app/accounts/street/streetAccounts.ts";
import { dateOfReason, UNDATED_REASON } from "../../app/accounts/street/streetPayments.ts";
import { checkTypedPayment, type SignedPayment } from "../../app/accounts/street/typedPayment.ts";
import { ledgerOf } from "../../app/admin/signingStreet.ts";
import { usageError } from "../../app/failures/appError.ts";
import { escapeControls } from "../../app/failures/escapeControls.ts";
import { headState } from "../../app/ledger/reader/states.ts";
import { transactionText } from "../../core/ledger/reports/transactionText.ts";
import { isNamedAccount, NAMED_ACCOUNTS } from "../../core/market/accounts.ts";
import { coinsWithUnit, payableCoins, shortCoins } from "../../core/market/coins.ts";
import { paymentText } from "../../core/market/payment.ts";
import { isMemberId, shortName } from "../../core/membership/address.ts";
import { type MicroCoins, microCoins } from "../../core/units.ts";
import { thousandsWarnings } from "../../input/numberTypo.ts";
import { minorDigits } from "../../input/writtenAmount.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { AGAIN_OPTION, refuseRepeatedEntry } from "../shared/options/repeatedEntry.ts";
import { coinsOption, wholeNumber } from "../shared/options/values.ts";
import {
  type AdminFlags,
  type AdminSigning,
  adminOf,
  type Decision,
  memberOf,
  signDecision,
  withSigning,
} from "./signing.ts";

type Flags = AdminFlags & {
  readonly account: string;
  readonly paidIn?: string;
  readonly paidOut?: string;
  readonly reason?: string;
  readonly reverses?: string;
};

const GROUP_DIGITS = 3;

export function paymentCommand(dependencies: CliDependencies): Command {
  const command = new Command("payment")
    .description("record or reverse a payment")
    .requiredOption("--account <name>", `a household, or one of ${NAMED_ACCOUNTS.join(", ")}`)
    .addOption(new Option("--paid-in <amount>", "amount received; credits the account").conflicts("paidOut"))
    .option("--paid-out <amount>", "amount paid out; debits the account")
    .option("--reason <text>", "the bank's date, as in 2027-02-03; any other text is not recorded")
    .option("--reverses <sequence>", "number of the payment to reverse")
    .option(...AGAIN_OPTION);
  return withSigning(command).action((flags: Flags) => pay(flags, dependencies));
}

async function pay(flags: Flags, dependencies: CliDependencies): Promise<void> {
  const amount = amountOf(flags);
  // Every member can read the ledger, so it gets only the date.
  const typed = flags.reason?.trim() ?? "";
  const reason = dateOfReason(typed) ?? UNDATED_REASON;
  const booksBack =
    flags.reverses === undefined
      ? null
      : wholeNumber("--reverses", flags.reverses, 1, Number.MAX_SAFE_INTEGER);
  const signing = await adminOf(flags, dependencies);
  const currency = signing.charter.currency ?? null;
  for (const text of [...checkGrouping(flags, amount, currency), ...fractionWarnings(amount, currency)])
    dependencies.terminal.error(`edso: warning: ${text}\n`);
  await warnUnlessTreasurer(signing);
  const account = isNamedAccount(flags.account)
    ? { id: flags.account, shown: `${flags.account}, an account of the street` }
    : await householdAccount(signing, flags.account);
  const content = { kind: "payment", account: account.id, amount, reason, booksBack } as const;
  const postings = await checkedPostings(signing, content, flags);

  const outcome = "it then appears in `edso dues` and in the household's statement";
  const payment = {
    content,
    what: transactionText(content, () => flags.account, currency),
    shown: [
      `account    ${account.shown}`,
      `change     ${coinsWithUnit(amount, currency)}`,
      paymentText(content, amount),
      ...(typed === "" || typed === reason
        ? []
        : ["the reason's text is not recorded, because every member could read it"]),
    ],
    outcome,
  };
  await signDecision(signing, payment, ...postings.map((posting) => ({ ...posting, outcome })));
}

/** Checks a household's payment against the street's accounts. One that is written to a file cannot be checked. */
async function checkedPostings(
  { gateway, context, dependencies: { env, nowMs } }: AdminSigning,
  payment: SignedPayment,
  flags: Flags,
): Promise<readonly Omit<Decision, "outcome">[]> {
  if (!gateway?.dataDirectory || flags.out !== undefined || isNamedAccount(payment.account)) return [];
  const { agent, dataDirectory } = gateway;
  const ledger = ledgerOf(gateway);
  if (!(await isStreet(ledger, context))) return [];

  const street = await readStreetAccounts({ ledger, agent, context, dataDirectory, env, nowMs });
  const { isRepeated, postings } = await checkTypedPayment(street, payment);
  refuseRepeatedEntry(
    isRepeated &&
      "the account already has a payment of this amount on that day, or in the last days if the reason has no date",
    flags,
  );

  return postings.map((content) => {
    const what = transactionText(
      content,
      (member) => householdOf(street, member).name,
      street.settings.currency,
    );
    return { content, what, shown: [what], isUnreported: true };
  });
}

/** A typed payment needs no stored accounts, but the treasurer may import the same one from the bank's statement. */
async function warnUnlessTreasurer({ gateway, charter, terminal }: AdminSigning): Promise<void> {
  // The warning is only advice, so a failure to ask must not prevent the payment.
  const { self, treasurer } = (await gateway?.agent.treasurer().catch(() => null)) ?? {};
  if (!treasurer || treasurer.gateway === self) return;
  const name =
    charter.members.find(({ address }) => address === treasurer.gateway)?.name ?? treasurer.gateway;
  terminal.error(
    `edso: warning: the treasurer's gateway is ${escapeControls(name)}; check that this payment is not also recorded there\n`,
  );
}

/** Finds a present member. Through a gateway, it also finds a former household, and one by its account number. */
async function householdAccount({ charter, context, gateway }: AdminSigning, typed: string) {
  const text = shortName(typed, charter.street);
  if (gateway === null || isMemberId(text) || charter.members.some(({ name }) => name === text))
    return memberOf(charter, typed);
  const source = ledgerOf(gateway);
  if (!(await isStreet(source, context))) return memberOf(charter, typed);
  const households = await readHouseholds(source, context, await headState(billingLedger(source, context)));
  const { account, name, member, hasLeft } = householdOf({ households, genesis: context.genesis }, typed);
  return { id: member, shown: `${account}, ${name} (${member})${hasLeft ? ", who has left" : ""}` };
}

function amountOf({ paidIn, paidOut }: Flags): MicroCoins {
  if (paidIn !== undefined) return microCoins(coinsOption("--paid-in", paidIn, { least: 1n }));
  if (paidOut !== undefined) return microCoins(-coinsOption("--paid-out", paidOut, { least: 1n }));
  throw usageError("no amount was given", "add --paid-in AMOUNT or --paid-out AMOUNT");
}

/** Returns a warning if a point may separate thousands, and refuses it in a currency with fewer than three decimals. */
function checkGrouping(
  { paidIn, paidOut = "" }: Flags,
  amount: MicroCoins,
  currency: string | null,
): readonly string[] {
  const [option, typed] = paidIn === undefined ? ["--paid-out", paidOut] : ["--paid-in", paidIn];
  const warnings = thousandsWarnings(option, typed);
  if (currency === null || minorDigits(currency) >= GROUP_DIGITS || warnings.length === 0) return warnings;
  throw usageError(
    `${option} is ${typed}, which is ambiguous`,
    `write ${typed.replace(".", "")} or ${shortCoins(amount < 0n ? -amount : amount)}`,
  );
}

function fractionWarnings(amount: MicroCoins, currency: string | null): readonly string[] {
  if (currency === null || payableCoins(amount, minorDigits(currency)) === amount) return [];
  return [`${coinsWithUnit(amount, currency)} has more decimal places than a bill shows`];
}
