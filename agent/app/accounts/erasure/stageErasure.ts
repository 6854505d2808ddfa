/**
 * Prepares the files of the accounts without one recipient's personal data. It changes no amount.
 *
 * @source docs/reference/accounts.md, "Erasing a former member"
 */

import { randomBytes } from "node:crypto";
import { entriesAfter, eraseFromHistory, type Values } from "../../../config/stored/accountsHistory.ts";
import type { AccountsChange, Redact } from "../../../config/stored/accountsJsonFile.ts";
import { redactAdjustments } from "../../../config/stored/adjustmentsFile.ts";
import { changeBankDetails, readBankDetails } from "../../../config/stored/bankDetailsFile.ts";
import { redactBillTexts } from "../../../config/stored/billTextsFile.ts";
import { redactClosedEntries } from "../../../config/stored/closedYearsFiles.ts";
import { eraseMailAddresses } from "../../../config/stored/mailFiles.ts";
import { changeTenants, readTenants } from "../../../config/stored/tenantsFile.ts";
import type { SiteAccount } from "../../../core/market/siteAccount.ts";
import type { BillEntry } from "../../../core/site/accountSteps.ts";
import { isOffLedger, isReversal } from "../books/reservedTexts.ts";

/** Takes the place of an erased text. */
const ERASED = "…";
/** The amounts of earlier periods depend on these fields, so the history keeps them. */
const KEPT_FIELDS: readonly string[] = ["holdings", "openingBalance"];
/** The fields whose values are also looked for in the texts of other accounts. */
const IDENTIFYING_FIELDS = ["name", "holder", "email", "iban"] as const;
const WORD = /[\p{L}\p{M}\p{N}]+/gu;
const LETTER = "[\\p{L}\\p{M}\\p{N}]";
const SEPARATORS = "[^\\p{L}\\p{M}\\p{N}]*";
/** This pattern never matches. */
const NOTHING = "(?!)";

type Identities = { readonly own: readonly string[]; readonly others: readonly string[] };

/**
 * Adds every file that has personal data of the account to a change.
 *
 * @param bills all issued bills of these accounts
 * @returns the texts of other accounts that change, each with what it becomes
 * @throws FileError if a file is damaged, because it may then still have that data
 */
export async function stageErasure(
  change: AccountsChange,
  account: SiteAccount,
  bills: readonly BillEntry[],
): Promise<ReadonlyMap<string, string>> {
  const withoutNames = nameEraser(await identifyingValues(change.dataDirectory, account));
  const ofOthers = new Map<string, string>();
  const redact: Redact = (text, accounts) => {
    // These texts say what kind of entry it is, so the amounts depend on them.
    if (isOffLedger({ text }) || isReversal({ text })) return text;
    if (accounts.includes(account)) return text && ERASED;

    const erased = withoutNames(text);
    if (erased !== text && accounts.length > 0) ofOthers.set(text, erased);
    return erased;
  };
  const ownBills = bills.filter((bill) => bill.account === account);

  await changeTenants(change, new Map([[account, null]]), randomBytes);
  await changeBankDetails(change, new Map([[account, null]]));
  await eraseFromHistory(change, (one, field) => one === account && !KEPT_FIELDS.includes(field), redact);
  await eraseMailAddresses(change, [
    `reminder-${account}`,
    ...ownBills.map(({ number }) => `bill-${number}`),
  ]);

  // A treasurer may have typed the name into any free text. The issued bills keep the texts that they show.
  await redactAdjustments(change, redact);
  await redactBillTexts(change, redact);
  await redactClosedEntries(change, redact);
  return ofOthers;
}

/** Returns the names and addresses that the account has ever had, and those that the other accounts have now. */
async function identifyingValues(dataDirectory: string, account: string): Promise<Identities> {
  const present = [await readTenants(dataDirectory), await readBankDetails(dataDirectory)].flatMap(
    (byAccount): [string, Values | undefined][] => Object.entries(byAccount),
  );
  const earlier = (await entriesAfter(dataDirectory, 0))
    .flatMap(({ action }) => ("values" in action ? action.values : []))
    .flatMap((changed) => (changed.account === account ? [changed.before, changed.after] : []));

  const valuesOf = (values: Values | null | undefined) =>
    IDENTIFYING_FIELDS.map((field) => `${values?.[field] ?? ""}`);
  const own = [...present.flatMap(([one, values]) => (one === account ? [values] : [])), ...earlier];
  const others = present.flatMap(([one, values]) => (one === account ? [] : valuesOf(values)));
  return { own: [...new Set(own.flatMap(valuesOf))], others };
}

/** Erases the own values where they stand as whole words, unless they are, or are part of, another account's. */
function nameEraser({ own, others }: Identities): (text: string) => string {
  const named = wholeWords(own);
  const namesakes = others.filter((value) => value.search(named) >= 0);
  const kept = new Set(namesakes.map(lettersOf));

  const either = wholeWords([...own, ...namesakes]);
  return (text) => text.replace(either, (found) => (kept.has(lettersOf(found)) ? found : ERASED));
}

/** Matches any of the values, in any case and with any punctuation between their words. */
function wholeWords(values: readonly string[]): RegExp {
  // A longer name comes first, because it may begin with a shorter one.
  const patterns = values
    .toSorted((one, other) => other.length - one.length)
    .flatMap((value) => value.match(WORD)?.join(SEPARATORS) ?? []);
  return new RegExp(`(?<!${LETTER})(?:${patterns.join("|") || NOTHING})(?!${LETTER})`, "giu");
}

function lettersOf(text: string): string {
  return (text.match(WORD) ?? []).join("").toLowerCase();
}
