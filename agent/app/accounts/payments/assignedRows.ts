/** Recognises the rows of a statement that the treasurer has assigned or split since an earlier import. */

import { groupsOf } from "../../../base/groupsOf.ts";
import { areDistinct, type BankRow, isOfBank } from "../../../config/stored/bankRowsFiles.ts";
import { centsOf } from "../bills/figures.ts";
import { wholeRows } from "../books/rowStates.ts";
import { centsIn } from "../document/billDocument.ts";
import type { ImportTerms } from "./importPlan.ts";
import { candidatesOf, isListed } from "./matchAccount.ts";
import type { OpenRow } from "./screenRows.ts";

export type StoredParts = readonly [BankRow, ...BankRow[]];

/**
 * Returns what is stored for each such row. A stored row has no text, so its day, its amount and any fingerprint identify it.
 *
 * @param bookedTo the rows that an earlier payment already accounts for
 */
export function assignedRows(
  open: readonly OpenRow[],
  bookedTo: ReadonlyMap<OpenRow, string>,
  terms: ImportTerms,
): ReadonlyMap<OpenRow, StoredParts> {
  const found = new Map<OpenRow, StoredParts>();
  const stored = wholeRows((terms.bankRows ?? []).filter(isOfBank));
  if (!stored.some(([{ isAssigned }]) => isAssigned)) return found;

  const keyOf = ({ date, amount }: OpenRow) => `${date} ${centsOf(amount, terms)}`;
  const stated = open.filter(({ match }) => !isListed(match));
  const byKey = new Map(groupsOf(stated, keyOf).map((same) => [keyOf(same[0]), same]));

  for (const equal of groupsOf(stored, (parts) => `${parts[0].date} ${centsIn(parts)}`)) {
    const rows = byKey.get(`${equal[0][0].date} ${centsIn(equal[0])}`) ?? [];
    const { assigned, free } = unpaired(equal, rows, bookedTo);
    for (const parts of assigned) {
      const row = likeliest(
        [...free].filter((one) => !areDistinct(one, parts[0])),
        parts,
        terms,
      );
      if (row === undefined) continue;
      free.delete(row);
      found.set(row, parts);
    }
  }
  return found;
}

/** Pairs equal rows by the account whose payment the import has found, and returns what is left on both sides. */
function unpaired(
  equal: readonly StoredParts[],
  rows: readonly OpenRow[],
  bookedTo: ReadonlyMap<OpenRow, string>,
): { readonly assigned: readonly StoredParts[]; readonly free: Set<OpenRow> } {
  // A row that has found a payment comes last, because it may be a new row for a payment that was typed.
  const free = new Set([...rows.filter((row) => !bookedTo.has(row)), ...rows]);
  const assigned: StoredParts[] = [];

  // The rows that an import has assigned choose first, because their texts name their accounts.
  const imported = equal.filter(([{ isAssigned }]) => !isAssigned);
  for (const parts of new Set([...imported, ...equal])) {
    const own = [...free].find((row) => parts.length === 1 && bookedTo.get(row) === parts[0].account);
    if (own !== undefined) free.delete(own);
    else if (parts[0].isAssigned) assigned.push(parts);
  }
  return { assigned, free };
}

/** Prefers a row that names one of the stored accounts, and then one that names no other and has no new answer. */
function likeliest(rows: readonly OpenRow[], parts: StoredParts, terms: ImportTerms): OpenRow | undefined {
  const accounts = parts.flatMap(({ account, formerAccounts = [] }) => [account, ...formerAccounts]);
  const namesOne = ({ id, match }: OpenRow) =>
    [terms.keptAnswers?.[id], ...candidatesOf(match)].some(
      (one) => one !== undefined && accounts.includes(one),
    );
  const isOpen = ({ id, match }: OpenRow) => match.kind !== "certain" && terms.answers?.[id] === undefined;
  return rows.find(namesOne) ?? rows.find(isOpen) ?? rows[0];
}
