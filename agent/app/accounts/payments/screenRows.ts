/**
 * Checks a statement against the terms of the import, and sets aside the rows that can never be booked. An
 * invalid row of a payer fails the whole file, so that no payment is left out unnoticed.
 */

import { mapPausably, type Pausable } from "../../../base/pausable.ts";
import { hashOf } from "../../../core/hash.ts";
import { shortCoins } from "../../../core/market/coins.ts";
import { ConfigError, type ConfigFault } from "../../../input/configError.ts";
import { isIban } from "../../../input/iban.ts";
import { msg } from "../../../input/message.ts";
import { tableFault } from "../../../input/tableFile.ts";
import { checkRowCount } from "../bank/sections.ts";
import type { Statement, StatementRow } from "../bank/statement.ts";
import { BillingError } from "../billingError.ts";
import { microCoinsPerCent } from "../bills/figures.ts";
import type { ImportTerms, SkipReason } from "./importPlan.ts";
import { type AccountMatch, accountMatcher, isListed } from "./matchAccount.ts";
import { type OrderRow, orderRows } from "./orderRows.ts";

/** With 48 bits, two rows of the largest file share an id less than once in 50,000 imports. */
const ID_DIGITS = 12;
/** A shorter run of digits could be part of any IBAN. */
const MIN_ACCOUNT_DIGITS = 5;
/** The length of the account number at the end of an IBAN in most countries. */
const ACCOUNT_DIGITS = 10;

type Screened = { readonly id: string; readonly row: OrderRow; readonly match: AccountMatch };

/** A row that can be booked once its account is known. */
export type OpenRow = Screened & {
  readonly kind: "open";
  readonly date: string;
  readonly amount: bigint;
  readonly fingerprint: string | undefined;
};
export type SetAsideRow = Screened & {
  readonly kind: "set-aside";
  readonly reason: SkipReason;
  readonly note: string;
};

type Obstacle = { readonly reason: SkipReason; readonly note: string; readonly fault: StatementRow["fault"] };

/**
 * Gives each row its id and its match.
 *
 * @throws BillingError `BANK_OTHER_ACCOUNT`, `BANK_OTHER_CURRENCY`; ConfigError `TABLE_INVALID`, which lists
 *   every invalid row of a payer
 */
export function* screenRows(
  statement: Statement,
  terms: ImportTerms,
): Pausable<readonly (OpenRow | SetAsideRow)[]> {
  checkAccount(statement, terms);
  checkCurrency(statement, terms);

  const faults: ConfigFault[] = [];
  const rows = yield* mapPausably(
    yield* matchedRows(statement, terms),
    ({ id, row, match }): OpenRow | SetAsideRow => {
      const { date, amount } = row;
      const obstacle = obstacleOf(row, match, terms);
      if (obstacle === null && date !== null && amount !== null)
        return { kind: "open", id, row, match, date, amount, fingerprint: fingerprintOf(row, statement) };
      const { reason = "unreadable", note = "", fault = null } = obstacle ?? {};
      // A footer can name the account holder, who may also be a payer.
      const isPayers = match.kind === "weak" ? match.reason !== "name-only" : match.kind !== "none";
      if (fault !== null && isPayers)
        faults.push(tableFault(row.line, fault.column, fault.message, fault.fix));
      return { kind: "set-aside", id, row, match, reason, note };
    },
  );
  if (faults.length > 0) throw new ConfigError("TABLE_INVALID", statement.name, faults);
  return rows;
}

/** Tells whether a statement's account is the IBAN. Returns null if the account is written in an unknown form. */
export function isSameAccount(written: string, iban: string): boolean | null {
  const compact = written.replace(/[\s.]/g, "").toUpperCase();
  if (compact.includes(iban)) return true;
  const other = /(?:^|\/)([A-Z]{2}\d\d[A-Z\d]{11,})/.exec(compact)?.[1];
  // An IBAN with wrong check digits is masked or a placeholder. MT940 may append the currency to it.
  if (other !== undefined) return isIban(other) || isIban(other.slice(0, -3)) ? false : null;
  // A national account number follows the bank's code, and may be followed by a currency or a sub-account.
  const digits = /(?:^|\/)P?0*(\d+)(?:[A-Z]{3})?$/.exec(compact.replaceAll("-", ""))?.[1] ?? "";
  if (digits.length < MIN_ACCOUNT_DIGITS) return null;
  const own = iban.slice(-ACCOUNT_DIGITS).replace(/^0+/, "");
  return iban.includes(digits) || (own.length >= MIN_ACCOUNT_DIGITS && digits.includes(own));
}

function* matchedRows({ name, rows }: Statement, terms: ImportTerms): Pausable<readonly Screened[]> {
  const matchOf = accountMatcher(terms.accounts);
  const idOf = idMaker();
  const completed = orderRows(terms.batches ?? [], rows);
  let count = 0;
  const partsOf = (written: StatementRow) => {
    const id = idOf(written);
    const match = matchOf(written);
    const isAnswered = (terms.answers?.[id] ?? terms.keptAnswers?.[id]) !== undefined;
    const parts = completed(written, match.kind === "none" && !isAnswered);
    count += parts.length;
    checkRowCount(name, count);
    return parts.map((row) => ({
      id: row.orderedOn === undefined ? id : idOf({ ...row, account: id }),
      row,
      match: row === written ? match : matchOf(row),
    }));
  };
  return (yield* mapPausably(rows, partsOf, { isProgress: true })).flat();
}

/** A table that names both parties of each row is the issuer's if either of them can be. */
function checkAccount({ name, ownAccounts, partyAccounts, columns }: Statement, terms: ImportTerms): void {
  const { ownIban, formerIbans = [] } = terms;
  if (ownIban === null) return;

  const ibans = [...new Set([ownIban, ...formerIbans])];
  const isOther = (account: string) => ibans.every((iban) => isSameAccount(account, iban) === false);
  const other = (partyAccounts ?? ownAccounts.map((one) => [one])).find((named) => named.every(isOther));
  if (other === undefined) return;

  const guessed = columns.find(({ field, by }) => field === "own-account" && by !== "mapping");
  throw new BillingError("BANK_OTHER_ACCOUNT", {
    why: msg`the file ${name} is a statement of the account ${other.join(msg` or `)}, but the bills name ${ibans.join(msg` and `)}`,
    ...(guessed && {
      fix: msg`if the column ${JSON.stringify(guessed.key)} is not your bank account, have it ignored; add --column ${JSON.stringify(`${guessed.key}=ignore`)}`,
    }),
  });
}

function checkCurrency({ name, currency, layout }: Statement, terms: ImportTerms): void {
  if (currency === null || terms.currency === null || currency === terms.currency) return;
  const why = msg`is in ${currency}, but the accounts are kept in ${terms.currency}`;
  if (layout === null) throw new BillingError("BANK_OTHER_CURRENCY", { why: `${name} ${why}` });
  throw new ConfigError("TABLE_INVALID", name, [
    tableFault(1, "", why, msg`amounts are never converted, so import a file in that currency`),
  ]);
}

function obstacleOf(row: StatementRow, match: AccountMatch, terms: ImportTerms): Obstacle | null {
  const { date, amount, currency, status } = row;
  if (status.kind === "not-final") return { reason: "not-final", note: status.text, fault: null };
  if (match.kind === "unknown-account")
    return faulty(
      "unreadable",
      "account",
      msg`${match.written} is not a tenant account`,
      msg`check the number in the list of accounts`,
    );
  if (row.fault !== null) return faulty("unreadable", row.fault.column, row.fault.message, row.fault.fix);
  if (date === null || amount === null) return null;
  if (amount === 0n) return { reason: "zero", note: "", fault: null };
  if (currency !== null && terms.currency !== null && currency !== terms.currency)
    return faulty(
      "other-currency",
      "amount",
      msg`is in ${currency}`,
      msg`enter the amount in ${terms.currency}`,
    );
  if (amount % microCoinsPerCent(terms) !== 0n)
    return faulty(
      "unreadable",
      "amount",
      msg`${shortCoins(amount)} has more than ${terms.digits} decimal places`,
      msg`enter the exact amount that was paid`,
    );
  const [first, last] = terms.days;
  if (date >= first && date <= last) return null;
  const outside = faulty(
    "outside-period",
    "date",
    msg`${date} is not between ${first} and today`,
    msg`correct the date or remove the row`,
  );
  // A bank's export may reach further back than the accounts. In a list, such a date is a typing error.
  return isListed(match) ? outside : { ...outside, fault: null };
}

function faulty(reason: SkipReason, column: string, message: string, fix: string): Obstacle {
  return { reason, note: msg`${column} ${message}`, fault: { column, message, fix } };
}

/** Tells equal rows apart if their files may have only part of a day. `details` has the bank's reference. */
function fingerprintOf(row: OrderRow, { format, isBalanceChecked }: Statement): string | undefined {
  const isPartial = format === "camt.054" || (format === "camt.052" && !isBalanceChecked);
  // An order has other texts as a part of a collective booking than as a row of its own.
  if (!isPartial || row.order !== undefined || row.orderedOn !== undefined) return undefined;

  const texts = [row.payer, row.reference, row.details].join("\n");
  return `${format} ${hashOf(new TextEncoder().encode(texts)).slice(0, ID_DIGITS)}`;
}

/** Returns a function that hashes a row's content, and counts equal rows to keep their ids apart. */
function idMaker(): (row: StatementRow) => string {
  const counts = new Map<string, number>();
  const encoder = new TextEncoder();
  return ({ date, amount, payer, holder = "", reference, account, status }) => {
    // The stored answers refer to ids that include the name in a row, whoever has it.
    const texts = [payer || holder, reference, account].map((text) =>
      text.normalize().replace(/\s/g, "").toLowerCase(),
    );
    const content = [date, amount, status.kind === "not-final", ...texts].join("\n");
    const count = counts.get(content) ?? 0;
    counts.set(content, count + 1);
    return hashOf(encoder.encode(`${content}\n${count}`)).slice(0, ID_DIGITS);
  };
}
