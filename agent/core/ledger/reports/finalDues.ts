/**
 * Adds the final settlement to the dues. A difference is owed from the block that brings it. If a treasurer bills it
 * and later posts it to the ledger, that part of the posting must not count again.
 *
 * @source docs/reference/statements.md, "The final settlement"
 */
import { addTo } from "../../integers.ts";
import type { AccountId } from "../../market/accounts.ts";
import { bookedPostings } from "./coinLines.ts";
import { differencePostings, type FinalBlock } from "./difference.ts";
import { type Dues, dueOf } from "./dues.ts";
import { postedBefore } from "./offLedgerText.ts";

/** What a block's differences change on one account, or a posting that includes the differences before an interval. */
export type FinalEntry = {
  readonly height: number;
  readonly interval: number;
  readonly account: AccountId;
} & (
  | { readonly kind: "difference"; readonly amount: bigint }
  | { readonly kind: "posting"; readonly before: number }
);

export type FinalTerms = {
  /** The first interval whose differences count. */
  readonly since: number;
  /** Returns the same account for all keys of a household. */
  householdOf(account: AccountId): AccountId;
};

/** Returns a block's entries, with the differences first. */
export function finalEntriesOf({ header, body, final }: FinalBlock): readonly FinalEntry[] {
  const { height } = header;
  const byInterval = new Map<number, Map<AccountId, bigint>>();
  for (const difference of final?.differences ?? []) {
    const amounts = byInterval.get(difference.booked) ?? new Map<AccountId, bigint>();
    for (const { account, amount } of differencePostings(difference)) addTo(amounts, account, amount);
    byInterval.set(difference.booked, amounts);
  }
  const differences = [...byInterval].flatMap(([interval, amounts]) =>
    [...amounts].map(
      ([account, amount]): FinalEntry => ({ kind: "difference", height, interval, account, amount }),
    ),
  );

  const postings = body.transactions
    .flatMap(({ signed, refusal }) => (refusal === null ? bookedPostings(signed.transaction.content) : []))
    .flatMap(({ account, payment }): FinalEntry[] => {
      const before = postedBefore(payment?.reason ?? "");
      return before === null ? [] : [{ kind: "posting", height, interval: header.to, account, before }];
    });
  return [...differences, ...postings];
}

/** Adds the entries of the blocks that the dues cover, which must be sorted oldest first. */
export function addFinalToDues(
  { period, accounts }: Dues,
  entries: readonly FinalEntry[],
  { since, householdOf }: FinalTerms,
): void {
  const unposted = new Map<AccountId, { interval: number; amount: bigint }[]>();
  for (const entry of entries.filter(({ interval }) => since <= interval && interval < period.to)) {
    const isBefore = entry.interval < period.from;
    const due = dueOf(accounts, entry.account);
    const household = householdOf(entry.account);
    const own = unposted.get(household) ?? [];
    unposted.set(household, own);

    if (entry.kind === "difference") {
      due[isBefore ? "before" : "energy"] += entry.amount;
      own.push(entry);
    } else {
      const billed = own.filter(({ interval }) => interval < entry.before);
      for (const { amount } of own.splice(0, billed.length)) due[isBefore ? "before" : "booked"] -= amount;
    }
  }
}
