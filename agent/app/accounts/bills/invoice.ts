/**
 * Reconciles a site with its supplier. It divides the difference between the supplier's invoice and the
 * ledger among the accounts, and checks that all bills together match the energy and the cost of the grid
 * connection.
 *
 * @source docs/guides/accounts-commands.md, "Issue a site's bills"
 */

import type { Figures } from "../../../api/printed/bills.ts";
import type { CrossCheck } from "../../../api/printed/crossCheck.ts";
import { totalOf } from "../../../base/totalOf.ts";
import type { BillSettings } from "../../../config/policy/billSettings.ts";
import { addTo, greatest } from "../../../core/integers.ts";
import type { Period } from "../../../core/ledger/reports/statement.ts";
import { NAMED_ACCOUNTS, type NamedAccount } from "../../../core/market/accounts.ts";
import { HOUSE, isTenant, type SiteAccount } from "../../../core/market/siteAccount.ts";
import { MAIN_METERING_POINT } from "../../../core/membership/meteringPoints.ts";
import type { MeterDifferenceRule } from "../../../core/membership/policy.ts";
import type { AccountStep } from "../../../core/site/accountSteps.ts";
import { CHARGE_KINDS } from "../../../core/site/chargeKinds.ts";
import type { IntervalIndex } from "../../../core/units.ts";
import type { LateExcess } from "../lateExcess.ts";
import { bookingOf, holdersAt } from "../site/balances.ts";
import { ALL_TIME, accountsOf, daysIn, summariesIn } from "../site/siteAccounts.ts";
import { type PeriodUsage, sumOfKinds } from "../site/usage.ts";
import { centsOf } from "./figures.ts";
import { meterRows } from "./meterRows.ts";

/** Returns the micro-coins that the ledger credited to the supplier in the period, at the policy's prices. */
export function supplierReceived({ of }: PeriodUsage): bigint {
  return sumOfKinds(of("supplier").items, "other", "late").amount;
}

/** Returns the postings that are still needed for the supplier's account to receive exactly the invoiced amount. */
export function invoiceBookings(...invoice: Parameters<typeof lackingShares>): readonly AccountStep[] {
  return shareBookings(lackingShares(...invoice), invoice[0].period);
}

/** Returns the postings of shares. They are dated to the period's last interval, so that they appear on its bills. */
export function shareBookings(
  shares: ReadonlyMap<SiteAccount, bigint>,
  { to }: Period,
): readonly AccountStep[] {
  return [...shares].flatMap(([account, share]) =>
    bookingOf("supplier", [account, "supplier"], share, to - 1),
  );
}

/**
 * Returns what each account has yet to pay of an invoice's difference.
 *
 * The house takes the remainder of the division, so that the shares add up exactly. Shares that were already
 * posted are subtracted, so entering an invoice again posts only the change.
 *
 * @param invoice micro-coins including tax, minus feed-in earnings
 * @param lateExcess the period's excess over the mean price. The supplier never charged it, so the house, which
 *   credits the tenants' parts, gets it back before the difference is divided.
 */
export function lackingShares(
  usage: PeriodUsage,
  invoice: bigint,
  rule: MeterDifferenceRule,
  lateExcess: readonly LateExcess[],
): ReadonlyMap<SiteAccount, bigint> {
  const { siteAccounts } = usage;
  const weights = weightsOf(usage, rule);
  const base = totalOf([...weights.values()], (weight) => weight);
  const difference = invoice - supplierReceived(usage);
  const divided = difference + totalOf(lateExcess, ({ microCoins }) => microCoins);
  const quota = (account: SiteAccount) =>
    base === 0n ? 0n : (divided * (weights.get(account) ?? 0n)) / base;
  const accounts = accountsOf(siteAccounts);
  const lacking = accounts.map((account) => {
    const share = account === HOUSE ? difference - totalOf(accounts.filter(isTenant), quota) : quota(account);
    const booked = -sumOfKinds(usage.of(account).items, "difference").amount;
    return [account, share - booked] as const;
  });
  return new Map(lacking);
}

/**
 * Compares the totals of all bills with the main meter's energy and the supplier's account.
 *
 * @param bills the figures of every account, including the house, for the whole period
 */
export function crossCheck(
  usage: PeriodUsage,
  bills: readonly Figures[],
  settings: BillSettings,
): CrossCheck {
  const { siteAccounts, period, of } = usage;
  const rows = meterRows(
    siteAccounts,
    of(HOUSE).runs.filter(({ point }) => point === MAIN_METERING_POINT),
  );
  const counted = (isOut: boolean) =>
    Number(totalOf(rows, (row) => (row.isOut === isOut ? row.end - row.start : 0n)));
  const carryAt = (boundary: IntervalIndex) =>
    summariesIn(siteAccounts, { ...ALL_TIME, to: boundary }).findLast(
      ({ to, carry }) => to <= boundary && carry !== null,
    )?.carry ?? 0n;
  const got = (account: NamedAccount) => sumOfKinds(of(account).items, ...CHARGE_KINDS).amount;
  const lines = bills.flatMap((bill) => bill.lines);
  const importedWh = counted(false);
  const exportedWh = counted(true);
  const billedWh = lines.reduce((sum, { wh }) => sum + wh, 0);
  const carriedWh = Number(carryAt(period.to) - carryAt(period.from));
  const ownSupplierWh = Number(sumOfKinds(of("supplier").items, "metered").wh);
  const billedCents = bills.reduce((sum, { totalCents }) => sum + totalCents, 0);
  const supplierCents = centsOf(got("supplier"), settings);
  const leviesCents = centsOf(totalOf(NAMED_ACCOUNTS, got) - got("supplier") - got("rounding"), settings);
  const ledgerCents = centsOf(totalOf(NAMED_ACCOUNTS, got), settings);
  const exact = totalOf(lines, ({ microCoins }) => BigInt(microCoins));
  const parts = {
    supplierCents,
    leviesCents,
    // The ledger's sum is rounded once, so this part takes what rounding the other two leaves over.
    tradeRoundingCents: ledgerCents - supplierCents - leviesCents,
    elsewhereCents: centsOf(exact, settings) - ledgerCents,
  };
  return {
    importedWh,
    exportedWh,
    billedWh,
    carriedWh,
    ...(ownSupplierWh !== 0 && { ownSupplierWh }),
    unbilledWh: importedWh - exportedWh - billedWh - carriedWh - ownSupplierWh,
    billedCents,
    ...parts,
    billRoundingCents: Object.values(parts).reduce((left, cents) => left - cents, billedCents),
  };
}

/**
 * Returns each account's weight under the rule for the metering difference: the consumption of its flats and
 * common areas for `consumption`, or the time for which it held flats for `equal`. There are no weights for
 * `house`.
 */
function weightsOf(usage: PeriodUsage, rule: MeterDifferenceRule): ReadonlyMap<SiteAccount, bigint> {
  switch (rule) {
    case "consumption":
      return weightsByConsumption(usage);
    case "equal":
      return weightsByTimeHeld(usage);
    case "house":
      return new Map();
    default:
      return rule satisfies never;
  }
}

function weightsByConsumption({ siteAccounts, of }: PeriodUsage): ReadonlyMap<SiteAccount, bigint> {
  const weights = new Map<SiteAccount, bigint>();
  for (const account of accountsOf(siteAccounts)) {
    const used = of(account).items.filter(
      ({ point }) => point === null || siteAccounts.points.get(point)?.kind !== "plant",
    );
    weights.set(account, greatest(0n, sumOfKinds(used, "metered").wh));
  }
  return weights;
}

function weightsByTimeHeld({ siteAccounts, period }: PeriodUsage): ReadonlyMap<SiteAccount, bigint> {
  const weights = new Map<SiteAccount, bigint>();
  for (const { from, to, charged } of daysIn(siteAccounts, period))
    for (const [point, account] of holdersAt(siteAccounts, from))
      if (siteAccounts.points.get(point)?.kind === "flat" && (account !== HOUSE || point in charged))
        addTo(weights, account, BigInt(to - from));
  return weights;
}
