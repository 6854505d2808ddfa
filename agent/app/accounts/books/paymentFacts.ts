/** What the review's checks of payments know about an account. */

import type { BillSettings } from "../../../config/policy/billSettings.ts";
import type { BankDetails } from "../../../config/stored/bankDetailsFile.ts";
import type { BankRow } from "../../../config/stored/bankRowsFiles.ts";
import type { Accounting } from "../accounting.ts";
import type { LinkedOrder } from "./linkOrders.ts";
import type { Movement } from "./movement.ts";
import type { AccountItems, ItemTerms } from "./openItems.ts";

export type PaymentFacts = ItemTerms & {
  readonly kind: Accounting["kind"];
  readonly recipient: BankDetails | undefined;
  readonly hasLeft: boolean;
  /** The bank's row of each movement that has one, for all accounts. */
  readonly rows: ReadonlyMap<Movement, BankRow>;
  /** The payments before this day may be from the time of the legacy bills. Empty if there are none. */
  readonly upgradedOn: string;
  readonly settings: BillSettings;
  readonly lastFileMs: number;
};

/** Returns 1 for an order that collects money, and -1 for one that pays it out. */
export function signOf({ batch }: LinkedOrder): number {
  return batch.kind === "debit" ? 1 : -1;
}

/** Returns what the waiting orders will collect, less what they will pay out. */
export function waitingCents({ orders }: AccountItems): number {
  return orders.reduce((sum, one) => sum + (one.state === "waiting" ? signOf(one) * one.cents : 0), 0);
}
