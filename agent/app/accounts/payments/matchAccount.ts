/**
 * Finds the account to which a row of a statement belongs, and says whether that is certain.
 *
 * @source docs/reference/bank-files.md, "Matching"
 */

import { groupsOf } from "../../../base/groupsOf.ts";
import { readSiteAccount } from "../../../core/market/siteAccount.ts";
import type { StatementRow } from "../bank/statement.ts";
import { paymentReferencesIn } from "../paymentReference.ts";
import type { BookReason, PayerAccount, QuestionReason } from "./importPlan.ts";
import { isExpectedWord, nameWordsOf, type Purpose, purposeOf, wordsOf } from "./purposeWords.ts";

/** Matches a possible account number: four to six digits that are not part of a word, a date or an amount. */
const NUMBER = /(?<![\p{L}\d]|\d[./,-])\d{4,6}(?![\p{L}\d]|[./,-]\d)/gu;
/** Matches a number that follows a word without a space, as in `Strom0031`. */
const ATTACHED_NUMBER = /(?<!\p{L})(\p{L}{2,24})(?=\d)/gu;
const IBAN = /\b[A-Z]{2}\d\d( [A-Z\d]{4}){3,}/g;
/** The parts of a date or an amount must not pass as the number of a bill. */
const DATE_OR_AMOUNT = /(?<!\d)(\d\d?[./]\d\d?[./]\d{2,4}|\d{4}-\d\d-\d\d|\d+[.,]\d\d)(?!\d)/g;
const YEAR = /^(19|20)\d\d$/;
/** Matches a payment reference even if it has a digit too few or a wrong one. */
const ANY_REFERENCE = /\bRF(?:[\s.-]?\d){12,15}/i;
/** A question offers no more accounts than this. */
const MAX_CANDIDATES = 8;
/** A payment above both this multiple of the newest bill and this amount may be for something else, such as the rent. */
const MAX_OVERPAYMENT = 2n;
const MAX_ADVANCE = 100_000_000n;

export type AccountMatch = { readonly purpose: Purpose } & (
  | { readonly kind: "certain"; readonly reason: Exclude<BookReason, "answer">; readonly account: string }
  | { readonly kind: "weak"; readonly reason: QuestionReason; readonly candidates: readonly string[] }
  /** The account column names an account that does not exist. */
  | { readonly kind: "unknown-account"; readonly written: string }
  | { readonly kind: "none" }
);

type Index = {
  readonly byNumber: ReadonlyMap<string, PayerAccount>;
  readonly byReference: ReadonlyMap<string, PayerAccount>;
  readonly byIban: ReadonlyMap<string, readonly PayerAccount[]>;
  /** The accounts by the amount of an open bill. */
  readonly byAmount: ReadonlyMap<string, readonly PayerAccount[]>;
  /** The names as lists of words, by their last word. */
  readonly bySurname: ReadonlyMap<
    string,
    readonly { readonly id: string; readonly words: readonly string[] }[]
  >;
};

/** Returns a function that matches a row to the accounts. */
export function accountMatcher(accounts: readonly PayerAccount[]): (row: StatementRow) => AccountMatch {
  const index = indexOf(accounts);
  return (row) => {
    const text = `${row.reference} | ${row.details}`.normalize("NFKC");
    const said = purposeOf(wordsOf(text));
    const purpose = { ...said, isReturn: said.isReturn || row.isReturn || row.originalAmount !== null };
    const cell = row.account.replace(/^'|[.,]0$/g, "");
    const written = readSiteAccount(cell);
    const listed = index.byNumber.get(written ?? cell);
    if (listed !== undefined)
      return { purpose, kind: "certain", reason: "account-column", account: listed.id };
    if (written !== null) return { purpose, kind: "unknown-account", written };
    const references = paymentReferencesIn(text);
    const referenced = references.flatMap((reference) => index.byReference.get(reference)?.id ?? []);
    const [account, other] = new Set(referenced);
    if (other !== undefined) return weak(purpose, "several-accounts", referenced);
    if (account !== undefined) return { purpose, kind: "certain", reason: "reference", account };
    const named = namedIn(row.payer || row.account || row.reference, index);
    const mistyped = references.length === 0 ? ANY_REFERENCE.exec(text)?.[0].replace(/\D/g, "") : undefined;
    if (mistyped !== undefined && (row.amount ?? 0n) > 0n)
      return weak(
        purpose,
        "unknown-reference",
        [...named, index.byNumber.get(mistyped.slice(-4))?.id ?? []].flat(),
      );
    const match = withBillAndIban(byNumber(row, purpose, named, index), row, index);
    // A valid reference that is not ours says that the payment is for another building.
    return references.length > 0 && match.kind !== "none"
      ? weak(purpose, "unknown-reference", candidatesOf(match))
      : match;
  };
}

/** Returns true for a line of a list of payments, which names its account in a column. */
export function isListed(match: AccountMatch): boolean {
  return match.kind === "certain" && match.reason === "account-column";
}

/** Returns the accounts that a match suggests. */
export function candidatesOf(match: AccountMatch): readonly string[] {
  return match.kind === "certain" ? [match.account] : match.kind === "weak" ? match.candidates : [];
}

function byNumber(row: StatementRow, purpose: Purpose, named: readonly string[], index: Index): AccountMatch {
  const numbers = numbersIn(row.reference);
  const known = numbers.filter((number) => index.byNumber.has(number));
  const [number, second] = known.some((one) => !YEAR.test(one))
    ? known.filter((one) => !YEAR.test(one))
    : known;
  const idsOf = (list: readonly string[]) => list.flatMap((one) => index.byNumber.get(one)?.id ?? []);
  if (second !== undefined) return weak(purpose, "several-accounts", idsOf(known));
  const account = index.byNumber.get(number ?? "");
  if (number === undefined || account === undefined) {
    const hinted = idsOf(numbersIn(row.details).filter((one) => !YEAR.test(one)));
    if (named.length + hinted.length === 0) return { purpose, kind: "none" };
    const reason = purpose.isOther ? "other-purpose" : named.length > 0 ? "name-only" : "number-only";
    return weak(purpose, reason, [...named, ...hinted]);
  }
  const isNamed = named.includes(account.id);
  if (purpose.isOther) return weak(purpose, "other-purpose", [account.id, ...named]);
  if (named.length > 0 && !isNamed) return weak(purpose, "name-differs", [account.id, ...named]);
  const names = new Set([row.payer, ...account.names].flatMap(wordsOf));
  const saysNothingElse =
    wordsOf(row.reference).every((word) => isExpectedWord(word) || names.has(word)) &&
    numbers.every((one) => one === number || YEAR.test(one));
  const amount = row.amount ?? 0n;
  const fitsBill =
    amount <= MAX_ADVANCE || account.openBills.some((bill) => amount <= MAX_OVERPAYMENT * bill.amount);
  const isConfirmed =
    account.openBills.some((bill) => bill.amount === row.amount) ||
    (isNamed && purpose.isEnergy) ||
    // The planner also requires the earlier payment that a return undoes.
    (purpose.isReturn && amount < 0n) ||
    (saysNothingElse && (purpose.isEnergy || fitsBill) && (isNamed || !YEAR.test(number)));
  return isConfirmed
    ? { purpose, kind: "certain", reason: "account-number", account: account.id }
    : weak(purpose, "number-only", [account.id]);
}

/** Adds what the payer's IBAN and a bill's number say about money that came in, unless the match is certain. */
function withBillAndIban(match: AccountMatch, row: StatementRow, index: Index): AccountMatch {
  const { purpose } = match;
  if (match.kind === "certain" || (row.amount ?? 0n) <= 0n) return match;

  const holders = (row.ibans ?? []).flatMap((iban) => index.byIban.get(iban) ?? []);
  const words = ` ${nameWordsOf(row.reference.replace(DATE_OR_AMOUNT, " ")).join(" ")} `;
  const billed = (index.byAmount.get(`${row.amount}`) ?? []).filter(({ openBills }) =>
    openBills.some(
      ({ number, amount }) => amount === row.amount && words.includes(` ${nameWordsOf(number).join(" ")} `),
    ),
  );

  const [only, second] = billed.filter((one) => holders.includes(one));
  const namesAnother = candidatesOf(match).some((one) => one !== only?.id);
  if (only !== undefined && second === undefined && !namesAnother && !purpose.isOther)
    return { purpose, kind: "certain", reason: "iban-and-bill", account: only.id };

  const hinted = [...billed, ...holders].map(({ id }) => id);
  if (match.kind === "weak") return weak(purpose, match.reason, [...match.candidates, ...hinted]);
  // A tenant pays the rent from the same IBAN.
  if (hinted.length === 0 || purpose.isOther) return match;
  return weak(purpose, holders.length > 0 ? "iban-only" : "bill-only", hinted);
}

function numbersIn(text: string): readonly string[] {
  const spaced = text
    .normalize("NFKC")
    .replace(IBAN, "")
    .replace(ATTACHED_NUMBER, (word) => (wordsOf(word).every(isExpectedWord) ? `${word} ` : word));
  return [...new Set(spaced.match(NUMBER))];
}

/** Returns the accounts whose holder a text names. A first name may be shortened to its initial. */
function namedIn(text: string, { bySurname }: Index): readonly string[] {
  const written = new Set(nameWordsOf(text));
  return [...written]
    .flatMap((word) => bySurname.get(word) ?? [])
    .filter(({ words }) => words.every((word) => written.has(word) || written.has(word.charAt(0))))
    .map(({ id }) => id);
}

function weak(purpose: Purpose, reason: QuestionReason, candidates: readonly string[]): AccountMatch {
  return { purpose, kind: "weak", reason, candidates: [...new Set(candidates)].slice(0, MAX_CANDIDATES) };
}

function indexOf(accounts: readonly PayerAccount[]): Index {
  const bySurname = new Map<string, { readonly id: string; readonly words: readonly string[] }[]>();
  for (const { id, names } of accounts)
    for (const words of names.map(nameWordsOf)) {
      const surname = words.at(-1);
      if (surname !== undefined) bySurname.set(surname, [...(bySurname.get(surname) ?? []), { id, words }]);
    }
  const by = (keys: "numbers" | "references") =>
    new Map(accounts.flatMap((account) => account[keys].map((key) => [key, account] as const)));
  const shared = (keysOf: (account: PayerAccount) => readonly string[]) => {
    const pairs = accounts.flatMap((account) => keysOf(account).map((key) => ({ key, account })));
    return new Map(
      groupsOf(pairs, ({ key }) => key).map((same) => [same[0].key, same.map((one) => one.account)]),
    );
  };

  return {
    byNumber: by("numbers"),
    byReference: by("references"),
    byIban: shared(({ iban }) => (iban ? [iban] : [])),
    byAmount: shared(({ openBills }) => openBills.map(({ amount }) => `${amount}`)),
    bySurname,
  };
}
