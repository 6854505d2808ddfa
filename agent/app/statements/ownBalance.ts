/** Collects the facts for the current balance from the household's own part of the ledger, and its received bills. */

import type { BalanceView } from "../../api/household/accounts.ts";
import type { IntervalRange } from "../../api/household/endpoints.ts";
import type { Bill } from "../../api/printed/bills.ts";
import { totalOf } from "../../base/totalOf.ts";
import { householdBalance } from "../../core/ledger/reports/archive.ts";
import { isTransfer, sumOfKinds } from "../../core/ledger/reports/periodMoney.ts";
import { isInForce } from "../../core/ledger/state/protocolVersion.ts";
import type { HouseholdSums } from "../../history/totals/householdTotals.ts";
import { isOffLedger } from "../accounts/books/reservedTexts.ts";
import { type AccountFacts, currentBalance, type LedgerPayment } from "../accounts/street/currentBalance.ts";
import { communityPeriods } from "../prices/sharingPeriods.ts";
import type { OwnLedger } from "./ownLedger.ts";

/** Lies after every interval. A period that ends here keeps its cached sums when a block arrives. */
const OPEN_END = Number.MAX_SAFE_INTEGER;

/** Reads the household's past. The caller knows whether the results were complete. */
export type OwnPast = {
  sums(period: IntervalRange): Promise<HouseholdSums>;
  payments(period: IntervalRange): Promise<readonly LedgerPayment[]>;
};

export async function ownBalance(
  ledger: OwnLedger,
  bills: readonly Bill[],
  past: OwnPast,
): Promise<Omit<BalanceView, "schema" | "isComplete">> {
  const { genesis } = ledger.context;
  const states = await ledger.states();
  const { billed, since } = newestBilled(ledger, bills);
  const payments = await past.payments(since);

  // A gateway that has started from a snapshot may lack some of the lines since the bill.
  const sums = billed && (await past.sums(since));
  const changeSinceBill = sums?.intervals === ledger.end - since.from ? sumOfKinds([...sums.coins]) : null;

  const { balance, notDue } = await currentBalance({
    billed,
    ledgerBalance: householdBalance(states.head, ledger.keys),
    changeSinceBill,
    payments,
    communityTimes: await communityPeriods(states),
    differencesFrom: async (from) => (await past.sums({ from, to: OPEN_END })).differences,
    tradedIn: async ({ from, to }) => {
      const { coins } = await past.sums({ from, to: to < ledger.end ? to : OPEN_END });
      return sumOfKinds([...coins].filter(([kind]) => !isTransfer(kind)));
    },
  });

  return {
    balance: `${balance}`,
    notDue: `${notDue}`,
    bill: billed && {
      to: billed.to,
      balance: `${-BigInt(billed.bill.figures.dueMicroCoins)}`,
      paidSince: `${totalOf(withoutPostings(payments), ({ amount }) => amount)}`,
    },
    awaitsReadings: await ledger.isProvisional({ from: 0, to: OPEN_END }),
    receivesBills: isInForce("treasurer", genesis, states.head),
  };
}

/** Returns the payments and payouts since the newest bill's period, or none without a bill. */
export async function paymentsSinceBill(
  ledger: OwnLedger,
  bills: readonly Bill[],
  past: OwnPast,
): Promise<readonly LedgerPayment[]> {
  const { billed, since } = newestBilled(ledger, bills);
  return billed === null ? [] : withoutPostings(await past.payments(since));
}

/** Finds the bill with the latest period that no correction has replaced, and the time since. */
function newestBilled({ context }: OwnLedger, bills: readonly Bill[]) {
  const bill = bills
    .filter(({ number }) => bills.every(({ corrects }) => corrects !== number))
    .toSorted((one, other) => one.figures.toMs - other.figures.toMs)
    .at(-1);
  const to = Math.ceil((bill?.figures.toMs ?? 0) / context.genesis.intervalMs);
  const billed: AccountFacts["billed"] = bill === undefined ? null : { bill, to };
  return { billed, since: { from: to, to: OPEN_END } };
}

function withoutPostings(payments: readonly LedgerPayment[]): readonly LedgerPayment[] {
  return payments.filter(({ reason }) => !isOffLedger({ text: reason }));
}
