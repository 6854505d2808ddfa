/** What an import stores beside its payments: the statement's rows and balances, and what they prove. */

import { isDeepStrictEqual } from "node:util";
import { groupsOf } from "../../../base/groupsOf.ts";
import { totalOf } from "../../../base/totalOf.ts";
import type { AccountsChange } from "../../../config/stored/accountsJsonFile.ts";
import {
  changeBankBalances,
  readBankBalances,
  type StatedBalances,
} from "../../../config/stored/bankBalancesFile.ts";
import {
  type BankRow,
  changeBankRows,
  isOfBank,
  readBankRows,
  withBankRows,
} from "../../../config/stored/bankRowsFiles.ts";
import { laterDate } from "../../../input/calendar.ts";
import { isIban } from "../../../input/iban.ts";
import { msg } from "../../../input/message.ts";
import type { Statement } from "../bank/statement.ts";
import { centsOf } from "../bills/figures.ts";
import { gapText, statementGaps, unknownOrderText } from "../books/bankAgreement.ts";
import { earliestDay } from "../books/movement.ts";
import type { ImportPlan, ImportTerms } from "./importPlan.ts";
import { NEARBY_DAYS } from "./paymentHistory.ts";
import { repeatedSums } from "./repeatedSums.ts";
import { isSameAccount } from "./screenRows.ts";

/** `rows` has the stored rows of all years that the statement may overlap or continue. */
export type BankRecords = { readonly rows: readonly BankRow[]; readonly balances: readonly StatedBalances[] };

export type BankRecordsPlan = {
  readonly warnings: readonly string[];
  readonly isChange: boolean;
  /** The entries of the history whose rows the statement has too. */
  readonly overlaps: number[];
  /** The stored rows that have turned out to repeat others. */
  readonly removed: BankRow[];
  stage(change: AccountsChange): void;
};

/** @throws FileError `CLI_FILE_UNREADABLE` */
export async function readBankRecords(
  dataDirectory: string,
  { rows }: Statement,
  today: string,
): Promise<BankRecords> {
  const balances = await readBankBalances(dataDirectory);
  const first = earliestDay(rows, today);
  const previous = balances
    .flatMap(({ last }) => (last < first ? last : []))
    .sort()
    .at(-1);
  return { balances, rows: await readBankRows(dataDirectory, laterDate(previous ?? first, -NEARBY_DAYS)) };
}

export function planBankRecords(
  stored: BankRecords,
  statement: Statement,
  { bankRows: added, duplicates }: Pick<ImportPlan, "bankRows" | "duplicates">,
  terms: ImportTerms,
): BankRecordsPlan {
  const sums = repeatedSums(stored.rows, added);
  const repeated = new Set([...sums, ...storedDuplicates(stored.rows, added, duplicates)]);
  const kept = stored.rows.filter((row) => !repeated.has(row));
  const rows = withBankRows(
    kept,
    added.filter((row) => !repeated.has(row)),
  );

  // A sum and its parts are the same rows in different forms.
  const listed = new Set(added.map(keyOf));
  const sumDays = new Set([...sums].map(({ date }) => date));
  const shared = stored.rows.filter(
    (row) => listed.has(keyOf(row)) || repeated.has(row) || sumDays.has(row.date),
  );

  const stated = newBalances(statement, terms, stored.balances);
  const gaps = statementGaps([...stored.balances, ...stated], rows).filter(({ before, after }) =>
    stated.some(({ first, last }) => first <= after.last && last >= before.last),
  );
  // The orders of a SEPA file that is known to be lost prove nothing new.
  const hasLostFiles = terms.batches?.some(({ orders }) => orders.length === 0);
  const unknown = hasLostFiles ? undefined : added.find((row) => row.unknownOrder);
  return {
    warnings: [
      ...foreignAccounts(stated, stored.balances, terms).map(
        (iban) =>
          msg`the earlier statements are not of the account ${iban}; check that it belongs to these accounts`,
      ),
      ...gaps.map((gap) => gapText(gap, terms)),
      ...(unknown ? [unknownOrderText(unknown)] : []),
    ],
    overlaps: [...new Set(shared.flatMap(({ entry }) => entry ?? []))],
    removed: stored.rows.filter((row) => repeated.has(row)),
    isChange: stated.length > 0 || !isDeepStrictEqual(rows, stored.rows),
    stage: (change) => {
      const marked = <One>(one: One) => ({ ...one, entry: change.number });
      changeBankRows(
        change,
        stored.rows,
        rows.map((row, at) => (at < kept.length ? row : marked(row))),
      );
      if (stated.length > 0) changeBankBalances(change, [...stored.balances, ...stated.map(marked)]);
    },
  };
}

/** Finds the skipped duplicates that an earlier import has stored, because it had no answer for them. */
function storedDuplicates(
  stored: readonly BankRow[],
  added: readonly BankRow[],
  duplicates: ImportPlan["duplicates"],
): readonly BankRow[] {
  return groupsOf(duplicates, keyOf).flatMap((skipped) => {
    const equalIn = (rows: readonly BankRow[]) =>
      rows.filter((row) => isOfBank(row) && row.account === null && keyOf(row) === keyOf(skipped[0]));
    const whole = equalIn(stored).filter(({ splitOf }) => splitOf === undefined);
    return whole.slice(equalIn(added).length).slice(0, skipped.length);
  });
}

function keyOf({ date, cents }: Pick<BankRow, "date" | "cents">): string {
  return `${date} ${cents}`;
}

/** Returns the statement's balances that are not stored yet. They leave out the time before the accounts. */
function newBalances(
  { balances = [], currency, rows }: Statement,
  terms: ImportTerms,
  stored: readonly StatedBalances[],
): readonly StatedBalances[] {
  const known = [
    ...stored.map(({ iban }) => iban ?? []),
    terms.ownIban ?? [],
    terms.formerIbans ?? [],
  ].flat();
  const [begin] = terms.days;
  const early = rows.filter(({ status, date }) => status.kind === "final" && date !== null && date < begin);
  const earlyTotal = (first: string) =>
    totalOf(early, ({ date, amount }) => (`${date}` >= first && amount) || 0n);
  return balances
    .filter(({ last }) => last >= begin)
    .map(({ ownAccount, first, last, opening, closing }) => ({
      iban: bankAccountOf(ownAccount, known, terms),
      currency: currency ?? terms.currency,
      first: first.localeCompare(begin) < 0 ? begin : first,
      last,
      openingCents: centsOf(opening + earlyTotal(first), terms),
      closingCents: centsOf(closing, terms),
    }))
    .filter((one) => !stored.some(({ entry: _, ...other }) => isDeepStrictEqual(one, other)));
}

/** One account may be written as an IBAN or as a national number. With an IBAN in the settings, any other form means it. */
function bankAccountOf(written: string, known: readonly string[], { ownIban }: ImportTerms): string | null {
  const isSame = (one: string) =>
    isIban(one) ? isSameAccount(written, one) : isIban(written) && isSameAccount(one, written);
  const isOwnName = isIban(written) || (ownIban === null && written !== "");
  return known.find((one) => one === written || isSame(one)) ?? (isOwnName ? written : null);
}

/** With an IBAN in the settings, the statement of another account is refused instead. */
function foreignAccounts(
  stated: readonly StatedBalances[],
  stored: readonly StatedBalances[],
  { ownIban }: ImportTerms,
): readonly string[] {
  const known = new Set(stored.flatMap(({ iban }) => iban ?? []));
  const named = new Set(stated.flatMap(({ iban }) => iban ?? []));
  return ownIban === null && known.size > 0 ? [...named].filter((iban) => !known.has(iban)) : [];
}
