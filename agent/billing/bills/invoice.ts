/**
 * The site against its supplier: who bears what the invoice differs by, and whether all bills together are what the
 * connection carried and cost.
 *
 * @source docs/bills.md, "The supplier's invoice"
 */

import type { CrossCheck, Figures } from "../../api/printed/bills.ts";
import type { BillSettings } from "../../config/billSettings.ts";
import { addTo, greatest } from "../../core/integers.ts";
import type { AccountStep } from "../../core/ledger/accounts/accountSteps.ts";
import { policyInForce } from "../../core/ledger/state/policyInForce.ts";
import { NAMED_ACCOUNTS, type NamedAccount } from "../../core/market/accounts.ts";
import { byBeginning } from "../../core/market/policy.ts";
import { HOUSE, isTenant, type SiteAccount } from "../../core/market/siteAccount.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { MAIN_POINT } from "../../core/membership/points.ts";
import type { GapRule } from "../../core/membership/policy.ts";
import { laterInterval } from "../../core/metering/interval.ts";
import { bookingOf, holdersAt } from "../books/balances.ts";
import { accountsOf } from "../books/books.ts";
import { isIn } from "../books/sheet.ts";
import { totalOf } from "../books/tally.ts";
import { CHARGE_KINDS, type PeriodUsage, sumOfKinds } from "../books/usage.ts";
import { centsOf } from "./figures.ts";
import { meterRows } from "./meterRows.ts";

/** @returns what the policy's prices gave the supplier in the period, micro-coins */
export function supplierReceived({ of }: PeriodUsage): bigint {
  return sumOfKinds(of("supplier").items, "other", "late").amount;
}

/** @param invoice micro-coins with tax, less what feeding in earned @returns what is still to book, so that the supplier's account got just that */
export function invoiceBookings(
  usage: PeriodUsage,
  invoice: bigint,
  { basis }: BillSettings,
): readonly AccountStep[] {
  const { books, period } = usage;
  const last = laterInterval(period.to, -1);
  const policy = policyInForce(books.genesis, books.state, last) ?? byBeginning(books.state.policies)[0];
  const weights = weightsOf(usage, basis === "registers" ? "house" : (policy?.gap ?? "consumption"));
  const base = totalOf([...weights.values()], (weight) => weight);
  const difference = invoice - supplierReceived(usage);
  const quota = (account: SiteAccount) =>
    base === 0n ? 0n : (difference * (weights.get(account) ?? 0n)) / base;
  const accounts = accountsOf(books);
  return accounts.flatMap((account) => {
    const share = account === HOUSE ? difference - totalOf(accounts.filter(isTenant), quota) : quota(account);
    const booked = -sumOfKinds(usage.of(account).items, "difference").amount;
    return bookingOf("supplier", [account, "supplier"], share - booked, last);
  });
}

/** @param bills of every account, the house too, for the whole period @returns their sums beside the main meter's and the supplier's */
export function crossCheck(
  usage: PeriodUsage,
  bills: readonly Figures[],
  settings: BillSettings,
): CrossCheck {
  const { books, period, of } = usage;
  const rows = meterRows(
    books,
    of(HOUSE).runs.filter(({ point }) => point === MAIN_POINT),
  );
  const counted = (isOut: boolean) =>
    Number(totalOf(rows, (row) => (row.isOut === isOut ? row.end - row.start : 0n)));
  const carryAt = (edge: number) =>
    books.sheets.findLast(({ to, carry }) => to <= edge && carry !== null)?.carry ?? 0n;
  const got = (account: NamedAccount) => sumOfKinds(of(account).items, ...CHARGE_KINDS).amount;
  const lines = bills.flatMap((bill) => bill.lines);
  const [importedWh, exportedWh] = [counted(false), counted(true)];
  const billedWh = lines.reduce((sum, { wh }) => sum + wh, 0);
  const carriedWh = Number(carryAt(period.to) - carryAt(period.from));
  const billedCents = bills.reduce((sum, { totalCents }) => sum + totalCents, 0);
  const parts = {
    supplierCents: centsOf(got("supplier"), settings),
    leviesCents: centsOf(totalOf(NAMED_ACCOUNTS, got) - got("supplier") - got("rounding"), settings),
    tradeRoundingCents: centsOf(got("rounding"), settings),
    elsewhereCents: centsOf(
      totalOf(lines, ({ microCoins }) => BigInt(microCoins)) - totalOf(NAMED_ACCOUNTS, got),
      settings,
    ),
  };
  return {
    importedWh,
    exportedWh,
    billedWh,
    carriedWh,
    unbilledWh: importedWh - exportedWh - billedWh - carriedWh,
    billedCents,
    ...parts,
    billRoundingCents: Object.values(parts).reduce((left, cents) => left - cents, billedCents),
  };
}

/** As the gap is divided: by what flats and common rooms used, or by the time that flats were held. */
function weightsOf({ books, period, of }: PeriodUsage, rule: GapRule): ReadonlyMap<SiteAccount, bigint> {
  const weights = new Map<SiteAccount, bigint>();
  const kindOf = (point: MemberId | null) => point && books.points.get(point)?.kind;
  for (const account of rule === "consumption" ? accountsOf(books) : []) {
    const used = of(account).items.filter(({ point }) => kindOf(point) !== "plant");
    weights.set(account, greatest(0n, sumOfKinds(used, "metered").wh));
  }
  for (const { from, to, charged } of rule === "equal" ? books.sheets : [])
    for (const [point, account] of isIn(period, from) ? holdersAt(books, from) : [])
      if (kindOf(point) === "flat" && (account !== HOUSE || point in charged))
        addTo(weights, account, BigInt(to - from));
  return weights;
}
