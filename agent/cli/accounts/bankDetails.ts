/** `edso sepa details`: shows, changes and imports the bank details of the recipients of bills. */

import { basename } from "node:path";
import { Command, Option } from "commander";
import { type Accounting, todayOf } from "../../app/accounts/accounting.ts";
import { planRecipients, type RecipientChange, recipientAccount } from "../../app/accounts/recipients.ts";
import { parseBankDetailsList } from "../../app/accounts/sepa/bankDetailsList.ts";
import { usageError } from "../../app/failures/appError.ts";
import { escapeControls } from "../../app/failures/escapeControls.ts";
import type { GatewayFlags } from "../../config/settings/configPath.ts";
import {
  type BankDetails,
  type BankDetailsByAccount,
  checkBankDetails,
  NO_BANK_DETAILS,
  readBankDetails,
} from "../../config/stored/bankDetailsFile.ts";
import { TAX_STATUSES } from "../../config/stored/taxStatus.ts";
import type { SiteAccount } from "../../core/market/siteAccount.ts";
import { inGroupsOfFour } from "../../input/bankIdentifiers.ts";
import { readList } from "../../input/listFile.ts";
import { timeIn } from "../../input/typedTime.ts";
import type { DateOrder } from "../../input/valueParsers.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { type EncodingFlag, encodingOption } from "../shared/options/encodingOption.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";
import { printColumns } from "../shared/terminal/printColumns.ts";
import { figureTable } from "../shared/terminal/text.ts";
import { withSession } from "./accountsSession.ts";
import { datesOption } from "./optionValues.ts";
import { warn } from "./session.ts";
import { warnOfDifferences } from "./warnOfDifferences.ts";

type Flags = GatewayFlags &
  EncodingFlag &
  Partial<BankDetails> & { readonly file?: string; readonly dates?: DateOrder; readonly forget?: boolean };

const FIELDS = Object.keys(NO_BANK_DETAILS) as (keyof BankDetails)[];

export function bankDetailsCommand(dependencies: CliDependencies): Command {
  return withGateway(new Command("details"))
    .description("show, change or import the recipients' bank details and tax statuses")
    .argument("[account]", "account number; without it, all accounts are listed")
    .option("--iban <iban>", "the recipient's IBAN")
    .option("--bic <bic>", "BIC; needed only outside the European Economic Area")
    .option("--holder <name>", "holder of the bank account, if that is not the recipient")
    .option(
      "--mandate-id <reference>",
      "reference of the signed direct debit mandate; an empty value revokes it",
    )
    .option("--mandate-date <day>", "day on which the mandate was signed, as 2027-01-31")
    .option("--email <address>", "e-mail address for bills, reminders and recipients.csv")
    .addOption(
      new Option(
        "--tax-status <status>",
        "whether the recipient's sales carry VAT; only those of `taxable` and `flat-rate` do",
      ).choices(TAX_STATUSES),
    )
    .option("--tax-number <number>", "the recipient's VAT identification number or tax number")
    .option("--tax-from <day>", "first day of the tax status, as 2027-01-01")
    .addOption(new Option("--forget", "delete the account's bank details and tax number").conflicts(FIELDS))
    .addOption(
      new Option(
        "--file <file>",
        "import a CSV list with the columns account, iban, mandate id, mandate date and others",
      ).conflicts([...FIELDS, "forget"]),
    )
    .addOption(datesOption())
    .addOption(encodingOption())
    .action((number: string | undefined, flags: Flags) => {
      assertOneSource(number, flags);
      return withSession(flags, dependencies, async (session) => {
        await details(session.accounting, number, flags, dependencies);
        if ((flags.taxStatus ?? flags.taxFrom ?? flags.file) !== undefined)
          await warnOfDifferences(session, flags);
      });
    });
}

function assertOneSource(number: string | undefined, flags: Flags): void {
  if (
    number === undefined ? flags.forget || FIELDS.some((field) => field in flags) : flags.file !== undefined
  )
    throw usageError(
      "either an account number or --file is needed for a change, but not both",
      "see `edso sepa details --help`",
    );
}

async function details(
  accounting: Accounting,
  number: string | undefined,
  flags: Flags,
  dependencies: CliDependencies,
): Promise<void> {
  const { terminal } = dependencies;
  const { dataDirectory, recipients: accounts } = accounting;
  const before = await readBankDetails(dataDirectory);
  const today = todayOf(accounting);
  const changes = new Map<string, RecipientChange>();
  if (flags.file !== undefined) {
    const known = { accounts: new Set(accounts), before, today, order: flags.dates };
    const list = parseBankDetailsList(flags.file, await readList(flags.file, flags.encoding), known);
    printColumns(terminal, list);
    warn({ flags: {}, dependencies }, list.notes);
    for (const [account, bank] of list.details) changes.set(account, { bank });
  } else if (number !== undefined) {
    const account = recipientAccount(accounting, number);
    changes.set(account, { bank: flags.forget ? null : typedDetails(before[account], flags, today) });
  }
  await (await planRecipients(accounting, changes, { file: flags.file && basename(flags.file) })).commit();
  const isList = number === undefined && flags.file === undefined;
  terminal.out(
    detailsTable(
      accounting,
      accounts.filter((account) => isList || changes.has(account)),
      await readBankDetails(dataDirectory),
    ),
  );
}

function typedDetails(before: BankDetails | undefined, flags: Flags, today: string): BankDetails {
  const typed = FIELDS.flatMap((field) => (flags[field] === undefined ? [] : [[field, flags[field]]]));
  const signed = timeIn(["day"], flags.mandateDate ?? "");
  const taxFrom = timeIn(["day"], flags.taxFrom ?? "");
  const checked = checkBankDetails(
    before,
    {
      ...(flags.mandateId === "" && { mandateDate: "" }),
      ...Object.fromEntries(typed),
      ...(signed && { mandateDate: signed.date }),
      ...(taxFrom && { taxFrom: taxFrom.date }),
    },
    today,
  );
  if (checked.kind === "accept") return checked.value;
  const option = `--${checked.field.replace(/[A-Z]/, (capital) => `-${capital.toLowerCase()}`)}`;
  throw usageError(checked.why, `check ${option}; nothing was changed`);
}

function detailsTable(
  { tenants }: Accounting,
  accounts: readonly SiteAccount[],
  all: BankDetailsByAccount,
): string {
  const hasTax = accounts.some((account) => taxText(all[account]) !== "");
  const rows = accounts.map((account) => {
    const { holder, iban, bic, mandateId, mandateDate, email } = all[account] ?? NO_BANK_DETAILS;
    const mandate = mandateId === "" ? "none" : `${mandateId} of ${mandateDate}`;
    const bank = `${inGroupsOfFour(iban) || "none"} ${bic}`.trim();
    const tax = hasTax ? [taxText(all[account]) || "private"] : [];
    return [account, holder || (tenants[account]?.name ?? ""), bank, mandate, email, ...tax].map(
      escapeControls,
    );
  });
  const headings = ["account", "holder", "IBAN", "mandate", "e-mail", ...(hasTax ? ["tax status"] : [])];
  return `${figureTable(headings, rows, headings.length).join("\n")}\n`;
}

function taxText(details = NO_BANK_DETAILS): string {
  return [...(details.earlierTax ?? []), details]
    .filter(({ taxStatus, taxNumber }) => taxStatus + taxNumber !== "" || details.earlierTax)
    .map(({ taxStatus, taxNumber, taxFrom }) =>
      [taxStatus || "private", taxFrom && `from ${taxFrom}`, taxNumber && `(${taxNumber})`]
        .filter(Boolean)
        .join(" "),
    )
    .join(", ");
}
