/**
 * Links an account's SEPA orders, payments and returns.
 *
 * @source docs/reference/accounts.md, "Orders"
 */

import type { BankRow } from "../../../config/stored/bankRowsFiles.ts";
import { DAY_MS } from "../../../core/units.ts";
import type { RecordedOrder } from "../sepa/batchFiles.ts";
import { type Movement, reversedBy, withoutReversed } from "./movement.ts";

export type LinkedOrder = RecordedOrder & {
  /** An order is `waiting` until a statement with its payment is imported. */
  readonly state: "waiting" | "booked" | "returned" | "cancelled";
  readonly payment: Movement | null;
  readonly returned: Movement | null;
};

export type LinkedRecords = {
  readonly movements: readonly Movement[];
  readonly orders: readonly RecordedOrder[];
  readonly bankRows: readonly BankRow[];
  /** Earlier movements may be missing, so an order from before this time counts as booked. */
  readonly knownFromMs: number;
};

export type Links = {
  readonly orders: readonly LinkedOrder[];
  /** The movement that each return or reversal undoes. */
  readonly undone: ReadonlyMap<Movement, Movement>;
};

/** A payment has the time at which its day begins, so it can seem up to this much older than its order. */
export const EARLY_PAYMENT_MS = 2 * DAY_MS;

/** SEPA orders are in euros. */
const MICRO_PER_CENT = 10_000n;

/** The end of the id of a bill's first order. */
const FIRST_ATTEMPT = "-1";

/** Returns true for a debit that the bank has taken back, and for a payout that has come back. */
export function isReturn({ kind, amount }: Movement): boolean {
  return kind === "bounced" || (kind === "refund" && amount < 0n);
}

/**
 * Links by the end-to-end ids that the bank's rows named. A payment that named no order, such as one that was entered
 * by hand, counts for the newest open order of exactly its amount.
 */
export function linkOrders({ orders, movements: all, bankRows: rows, knownFromMs }: LinkedRecords): Links {
  // An order whose payment is reversed waits again, so that no file repeats it.
  const movements = withoutReversed(all);
  const free = new Set(movements);
  const take = (fits: (one: Movement) => boolean, which: "find" | "findLast" = "find") => {
    const found = [...free][which](fits) ?? null;
    if (found !== null) free.delete(found);
    return found;
  };
  const named = (order: RecordedOrder, sign: bigint) => {
    const own = rows.filter((row) => row.order === order.endToEndId && BigInt(row.cents) * sign < 0n);
    return take((one) => own.some((row) => isOf(one, row)));
  };
  const linked = orders.map((order) => ({
    order,
    payment: named(order, signOf(order)),
    returned: named(order, -signOf(order)),
  }));
  // The payment of an order in a lost file counts for no other order.
  for (const row of rows)
    if (row.order && orders.every(({ endToEndId }) => endToEndId !== row.order))
      take((one) => isOf(one, row));
  for (const one of linked.toReversed())
    if (!one.order.isCancelled) one.payment ??= take((it) => mayPay(it, one.order, movements), "findLast");
  const undone = undoneBy(movements, linked);
  const returnOf = new Map([...undone].map(([back, original]) => [original, back]));
  return {
    undone: new Map([...reversedBy(all), ...undone]),
    orders: linked.map(({ order, payment, returned: stated }) => {
      const returned = stated ?? (payment && returnOf.get(payment)) ?? null;
      const unpaid = order.isCancelled
        ? "cancelled"
        : order.batch.createdMs < knownFromMs
          ? "booked"
          : "waiting";
      return {
        ...order,
        payment,
        returned,
        state: payment === null ? unpaid : returned ? "returned" : "booked",
      };
    }),
  };
}

function signOf({ batch }: RecordedOrder): bigint {
  return batch.kind === "debit" ? -1n : 1n;
}

/** A payment that had come back by the day of a repeated order is the reason for that order, and not its result. */
function mayPay({ kind, amount, date }: Movement, order: RecordedOrder, all: readonly Movement[]): boolean {
  const { createdOn } = order.batch;
  const isUndoing = (back: Movement) =>
    isReturn(back) && back.amount === -amount && date <= back.date && back.date <= createdOn;
  return (
    kind === (order.batch.kind === "debit" ? "payment" : "refund") &&
    amount === signOf(order) * BigInt(order.cents) * MICRO_PER_CENT &&
    date >= createdOn &&
    (order.endToEndId.endsWith(FIRST_ATTEMPT) || !all.some(isUndoing))
  );
}

export function isOf({ date, amount }: Movement, row: BankRow): boolean {
  return row.date === date && -BigInt(row.cents + row.feeCents) * MICRO_PER_CENT === amount;
}

/** A return that names no order undoes the latest earlier movement of its amount. */
function undoneBy(
  movements: readonly Movement[],
  linked: readonly Pick<LinkedOrder, "payment" | "returned">[],
): ReadonlyMap<Movement, Movement> {
  const undone = new Map<Movement, Movement>();
  for (const { payment, returned } of linked)
    if (payment !== null && returned?.amount === -payment.amount) undone.set(returned, payment);
  const named = new Set(linked.map(({ returned }) => returned));
  for (const back of movements.filter((one) => isReturn(one) && !named.has(one))) {
    const taken = new Set(undone.values());
    const original = movements.findLast(
      (one) => one.amount === -back.amount && one.date <= back.date && !isReturn(one) && !taken.has(one),
    );
    if (original !== undefined) undone.set(back, original);
  }
  return undone;
}
