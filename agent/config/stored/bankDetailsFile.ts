/**
 * Stores the bank details, e-mail addresses and tax statuses of the recipients of bills. They exist only in this
 * file and in backups, and never on the ledger.
 */

import { join } from "node:path";
import * as z from "zod";
import { compactIdentifier, hasIbanCheckDigits, isBic, isMandateId } from "../../input/bankIdentifiers.ts";
import { isIban } from "../../input/iban.ts";
import { msg } from "../../input/message.ts";
import { type AccountsChange, readAccountsJson, settingsFileLimit, stageJson } from "./accountsJsonFile.ts";
import { changedTaxFields, taxChecks, taxFields, withoutTaxNumbers } from "./taxStatus.ts";
import { ACCOUNTS_DIRECTORY, TENANT_TEXT } from "./tenantsFile.ts";

export const BANK_DETAILS_FILE = `${ACCOUNTS_DIRECTORY}/bank-details.json`;

/** @source RFC 5321, 4.5.3.1.3 */
const MAX_EMAIL_CHARACTERS = 254;
const EMAIL = /^[^\s\p{C}@<>(),;:"\\]+@[^\s\p{C}@<>(),;:"\\]+\.[^\s\p{C}@<>(),;:"\\]+$/u;

const MAX_REVOKED_MANDATES = 8;
const optional = z.string().default("");
const details = z.object({
  holder: optional,
  iban: optional,
  bic: optional,
  mandateId: optional,
  mandateDate: optional,
  email: optional,
  /** The reference and the date of each mandate that was revoked, so that an old list cannot bring it back. */
  revokedMandates: z.array(z.string()).optional(),
  ...taxFields.shape,
});

/**
 * One recipient's details. A value that is not known is empty. `holder` is needed only if the bank account
 * belongs to somebody else, and `mandateDate` is the day of the signature, as `2027-01-31`.
 */
export type BankDetails = Readonly<z.infer<typeof details>>;
/** The details by account number. */
export type BankDetailsByAccount = Readonly<Partial<Record<string, BankDetails>>>;

export type CheckedBankDetails =
  | { readonly kind: "accept"; readonly value: BankDetails }
  | { readonly kind: "reject"; readonly field: keyof BankDetails; readonly why: string };

export const NO_BANK_DETAILS: BankDetails = details.parse({});

const schema = z.record(
  z.string(),
  details.refine((one) => checkBankDetails(one, {}, "9999").kind === "accept"),
);

export function isEmailAddress(text: string): boolean {
  return text.length <= MAX_EMAIL_CHARACTERS && EMAIL.test(text);
}

/**
 * Applies typed changes to a recipient's details and checks the result.
 *
 * @param today the local date, because a mandate cannot be signed in the future
 */
export function checkBankDetails(
  before: BankDetails | undefined,
  change: Partial<BankDetails>,
  today: string,
): CheckedBankDetails {
  const typed = { ...NO_BANK_DETAILS, ...before, ...change };
  const iban = compactIdentifier(typed.iban);
  // The BIC of the previous bank account would send the payment to the wrong bank.
  const bic = change.bic === undefined && iban !== before?.iban ? "" : compactIdentifier(typed.bic);
  const holder = typed.holder.trim();
  const mandateId = typed.mandateId.trim();
  const mandateDate = typed.mandateDate.trim();
  const email = typed.email.trim();
  const tax = changedTaxFields(before, change);
  const isDate = z.iso.date().safeParse(mandateDate).success;
  // The countries' forms change with the library's version, and a stored IBAN must stay readable.
  const isAccepted = iban === compactIdentifier(before?.iban ?? "") ? hasIbanCheckDigits : isIban;
  const checks: readonly (readonly [keyof BankDetails, isValid: boolean, why: string])[] = [
    ["holder", TENANT_TEXT.test(holder), msg`the account holder must be one line of at most 160 characters`],
    ["iban", iban === "" || isAccepted(iban), msg`the IBAN has the wrong length or wrong check digits`],
    ["bic", bic === "" || isBic(bic), msg`a BIC has 8 or 11 letters and digits`],
    [
      "mandateId",
      mandateId === "" || isMandateId(mandateId),
      msg`a mandate reference has at most 35 Latin letters, digits and the characters / - ? : ( ) . , ' +`,
    ],
    ["mandateDate", mandateDate === "" || isDate, msg`the mandate's date is not a date such as 2027-01-31`],
    ["mandateDate", mandateDate <= today, msg`the mandate's date is in the future`],
    ["mandateDate", mandateId === "" || mandateDate !== "", msg`a mandate needs the date of its signature`],
    ["mandateId", mandateDate === "" || mandateId !== "", msg`a mandate needs its reference`],
    ["iban", iban !== "" || (mandateId === "" && bic === ""), msg`a mandate or a BIC needs an IBAN`],
    ["email", email === "" || isEmailAddress(email), msg`the e-mail address is not valid`],
    ...taxChecks(before, tax),
  ];

  const failed = checks.find(([, isValid]) => !isValid);
  if (failed !== undefined) return { kind: "reject", field: failed[0], why: failed[2] };
  return {
    kind: "accept",
    value: withRevocations({ holder, iban, bic, mandateId, mandateDate, email, ...tax }, before),
  };
}

/** A later mandate revokes the one that it replaces. A revoked mandate that is typed again is no longer revoked. */
function withRevocations(now: BankDetails, before = NO_BANK_DETAILS): BankDetails {
  const isRevoked = before.mandateId !== "" && (now.mandateId === "" || now.mandateDate > before.mandateDate);
  const revokedMandates = [...(before.revokedMandates ?? []), ...(isRevoked ? [mandateKey(before)] : [])]
    .filter((one) => one !== mandateKey(now))
    .slice(-MAX_REVOKED_MANDATES);
  return revokedMandates.length === 0 ? now : { ...now, revokedMandates };
}

/** Leaves a mandate that was revoked out of the details from a list, and says so. */
export function withoutRevokedMandate(
  account: string,
  listed: Partial<BankDetails>,
  before: BankDetails | undefined,
): { readonly kept: Partial<BankDetails>; readonly notes: readonly string[] } {
  const { mandateId = "", mandateDate = "", ...others } = listed;
  if (!before?.revokedMandates?.includes(mandateKey({ mandateId, mandateDate })))
    return { kept: listed, notes: [] };
  const note = msg`account ${account}: the mandate ${mandateId} in the list was revoked, and stays revoked`;
  // A newer mandate is for the bank account that is stored.
  const { iban: _, bic: __, holder: ___, ...unrelated } = others;
  return { kept: before.mandateId === "" ? others : unrelated, notes: [note] };
}

function mandateKey({ mandateId, mandateDate }: Pick<BankDetails, "mandateId" | "mandateDate">): string {
  return `${mandateId.trim()} ${mandateDate}`;
}

/**
 * Reads the details of all recipients. A missing file means that there are none.
 *
 * @throws FileError `CLI_FILE_UNREADABLE` if the file is damaged, so that it is never overwritten as empty
 */
export function readBankDetails(dataDirectory: string): Promise<BankDetailsByAccount> {
  const path = join(dataDirectory, BANK_DETAILS_FILE);
  return readAccountsJson(path, schema, "and enter the bank details again");
}

/**
 * Replaces the details of some recipients.
 *
 * @param changes results of {@link checkBankDetails} by account; null removes all but the tax statuses
 * @throws FileError `CLI_FILE_UNWRITABLE` if the file would become too large to read back
 */
export async function changeBankDetails(
  change: AccountsChange,
  changes: ReadonlyMap<string, BankDetails | null>,
): Promise<void> {
  const before = await readBankDetails(change.dataDirectory);
  const all = Object.fromEntries(
    [...new Map([...Object.entries(before), ...changes])].flatMap(([account, changed]) => {
      const one = changed ?? { ...NO_BANK_DETAILS, ...withoutTaxNumbers(before[account] ?? NO_BANK_DETAILS) };
      return Object.values(one).some(Boolean) ? [[account, one]] : [];
    }),
  );
  stageJson(
    change,
    BANK_DETAILS_FILE,
    schema,
    all,
    "remove the bank details of former recipients",
    settingsFileLimit(change),
  );
}
