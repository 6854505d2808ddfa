/** Draws the valid payments, reversals and invalid payments that a GridAdmin submits during a run. */
import type { TransactionContent } from "../../../../agent/core/ledger/state/transaction.ts";
import { NAMED_ACCOUNTS } from "../../../../agent/core/market/accounts.ts";
import type { OpenPayment } from "../../../../agent/core/market/payment.ts";
import { microCoins } from "../../../../agent/core/units.ts";
import type { Draw } from "../draw.ts";
import type { SimStreet } from "../street.ts";

const MOST_MICRO_COINS = 3_000_000;
const BACK_SHARE = 0.6;

/**
 * Draws a payment, which the ledger may refuse.
 * @param open the reversible payments that one gateway knows, some of which may have a pending reversal
 */
export function drawnPayment(
  { members, outsiders }: SimStreet,
  draw: Draw,
  open: readonly OpenPayment[],
): TransactionContent {
  const account = draw.one([...[...members, ...outsiders].map(({ id }) => id), draw.one(NAMED_ACCOUNTS)]);
  const amount = microCoins(BigInt(draw.one([0, 1, 1, -1, -1]) * draw.integer(1, MOST_MICRO_COINS)));
  const payment = { kind: "payment", account, amount, reason: "Jänner", booksBack: null } as const;
  if (open.length === 0 || !draw.chance(BACK_SHARE)) return payment;
  const undone = draw.one(open);
  const back = { account: undone.account, amount: microCoins(-undone.amount), booksBack: undone.sequence };
  return { ...payment, ...back, ...draw.one([{}, {}, {}, { account }, { amount }]) };
}
