/** Plans the changes to money that only a site has: transfers, the supplier's invoice and the cashier. */

import { settingsOn } from "../../../config/policy/datedSettings.ts";
import { changeBillTexts } from "../../../config/stored/billTextsFile.ts";
import type { Period } from "../../../core/ledger/reports/statement.ts";
import { shortCoins } from "../../../core/market/coins.ts";
import { isTenant } from "../../../core/market/siteAccount.ts";
import type { MeterDifferenceRule } from "../../../core/membership/policy.ts";
import { type AccountStep, type Booking, CASH } from "../../../core/site/accountSteps.ts";
import { microCoins } from "../../../core/units.ts";
import { dateAt } from "../../../input/calendar.ts";
import { msg } from "../../../input/message.ts";
import type { Parsed } from "../../../input/valueParsers.ts";
import { policyOfInterval } from "../../ledger/reader/policies.ts";
import type { StoredChange } from "../accounting.ts";
import { bookingKeys } from "../bills/accountPayments.ts";
import { invoiceBookings, supplierReceived } from "../bills/invoice.ts";
import { issuedSeries } from "../bills/issuedSeries.ts";
import { siteCalendar } from "../bills/planBills.ts";
import { alignedPeriod } from "../bills/runParts.ts";
import { parsePaymentText } from "../books/reservedTexts.ts";
import { commitTo } from "../commitChange.ts";
import { siteLateExcess } from "../lateExcess.ts";
import { balancesBefore, moveBookings } from "../site/balances.ts";
import { type OpenAccounts, planSteps, type StepsPlan } from "../site/openAccounts.ts";
import { ALL_TIME, eventsOf, type SiteAccounts } from "../site/siteAccounts.ts";
import { settledWhole } from "../site/typedValues.ts";
import { usageOf } from "../site/usage.ts";
import { recordedBookings } from "./importPlan.ts";
import { checkPayment, type PaymentCheck } from "./planPayment.ts";
import { noonOf, sitePaymentTerms } from "./sitePayments.ts";

export type Transfer = Pick<Booking, "from" | "to"> & {
  /** In micro-coins. `rest` is the amount that brings the tenant's balance to 0. */
  readonly amount: bigint | "rest";
  readonly date: string;
  /** The text for the bill. It is not stored on the ledger. */
  readonly text: string;
};

/** Plans a transfer between any two accounts. */
export function planTransfer(site: OpenAccounts, transfer: Transfer): Parsed<StepsPlan<PaymentCheck>> {
  const { siteAccounts, settings } = site;
  const { from, to, date, text } = transfer;
  const checkedText = parsePaymentText(text);
  if (!("value" in checkedText)) return checkedText;

  const amount = transfer.amount === "rest" ? restOf(siteAccounts, transfer) : transfer.amount;
  if (amount <= 0n || from === to)
    return {
      message: msg`cannot transfer ${shortCoins(amount)} from ${from} to ${to}`,
      fix: msg`use an amount above 0 and two different accounts; swap the accounts for the opposite direction`,
    };

  const payment = from === CASH ? { account: to, date, amount } : { account: from, date, amount: -amount };
  const checked = checkPayment(sitePaymentTerms(site), settings, payment);
  if (!("value" in checked)) return checked;

  const reason = from === CASH ? "payment" : to === CASH ? "refund" : "other";
  const booking: Booking = { reason, from, to, amount: microCoins(amount), at: noonOf(siteAccounts, date) };
  const steps: readonly AccountStep[] = [
    ...(transfer.amount === "rest" && !site.byCashier ? moveBookings(siteAccounts) : []),
    { kind: "book", ...booking },
  ];

  const [key = ""] = bookingKeys(siteAccounts, [booking]);
  const stored: StoredChange = {
    action: {
      kind: "payments",
      bookings: recordedBookings(reason === "other" ? [] : [{ ...payment, kind: reason }]),
    },
    stage: (change) => changeBillTexts(change, { bookings: { [key]: text } }),
  };
  const store = () => commitTo(site.store)(stored.action, stored.stage);
  if (reason !== "other") return { value: planSteps(site, steps, checked.value, store, "payments") };

  const repeats = eventsOf(siteAccounts, "book").filter(
    (one) =>
      one.reason === reason &&
      one.from === from &&
      one.to === to &&
      one.amount === amount &&
      one.at === booking.at,
  ).length;
  return { value: planSteps(site, steps, { ...checked.value, repeats }, store) };
}

/**
 * Plans to allocate the difference between the supplier's invoice and what the ledger has charged for it.
 *
 * @throws BillingError `BILL_NOT_SETTLED`, `BOOKS_GONE`
 */
export async function planInvoice(
  site: OpenAccounts,
  typed: Period,
  invoice: bigint,
): Promise<StepsPlan<{ readonly charged: bigint }>> {
  const { genesis } = site.siteAccounts;
  const bills = issuedSeries(
    site.keeper.place.dataDirectory,
    eventsOf(site.siteAccounts, "bill"),
    genesis.intervalMs,
  );
  const period = await alignedPeriod(await siteCalendar(site, bills), typed);
  const { from, to } = settledWhole(site.siteAccounts, period);
  const usage = usageOf(await site.keeper.splitAt(site.siteAccounts, [from, to]), period);
  const steps = invoiceBookings(
    usage,
    invoice,
    await invoiceRule(site, period),
    await siteLateExcess(site, period),
  );

  // A move that is recorded later needs the period, and the postings have only its end.
  const store = async () => steps.length > 0 && commitTo(site.store)({ kind: "invoice", ...period });
  return planSteps(site, steps, { charged: supplierReceived(usage) }, store);
}

/** With `basis: registers` the tenants pay a fixed price. Otherwise the period's rule for the metering difference applies. */
export async function invoiceRule(site: OpenAccounts, { to }: Period): Promise<MeterDifferenceRule> {
  const { time, genesis } = site.siteAccounts;
  const { basis } = settingsOn(site.settings, dateAt(time, (to - 1) * genesis.intervalMs));
  const policy = await policyOfInterval(await site.keeper.states(), to - 1);
  return basis === "registers" ? "house" : (policy?.gap ?? "consumption");
}

/** Plans to appoint a cashier, or with null to remove the present one. */
export function planCashier(
  site: OpenAccounts,
  cashier: Extract<AccountStep, { kind: "cashier" }>["cashier"],
): StepsPlan<null> {
  return planSteps(site, [{ kind: "cashier", cashier }], null);
}

function restOf(siteAccounts: SiteAccounts, { from, to }: Transfer): bigint {
  const balances: ReadonlyMap<string, bigint> = balancesBefore(siteAccounts, ALL_TIME.to);
  if (isTenant(from)) return balances.get(from) ?? 0n;
  return isTenant(to) ? -(balances.get(to) ?? 0n) : 0n;
}
