/**
 * Computes the figures of one account for one period, in whole cents. The opening and closing balances are
 * rounded and the total is derived from them, so that no fraction of a cent is lost between one bill and the
 * next.
 *
 * @source docs/reference/bills.md, "Rounding"
 */

import type { Figures } from "../../../api/printed/bills.ts";
import { groupsOf } from "../../../base/groupsOf.ts";
import { totalOf } from "../../../base/totalOf.ts";
import type { BillSettings } from "../../../config/policy/billSettings.ts";
import type { BankDetails } from "../../../config/stored/bankDetailsFile.ts";
import type { TaxStatus } from "../../../config/stored/taxStatus.ts";
import { roundDivided } from "../../../core/integers.ts";
import type { Period } from "../../../core/ledger/reports/statement.ts";
import { byKey } from "../../../core/ledger/state/governance.ts";
import { microCoinsOf, roundedCoins } from "../../../core/market/coins.ts";
import { worthOf } from "../../../core/market/settle.ts";
import { HOUSE, type SiteAccount } from "../../../core/market/siteAccount.ts";
import { MAIN_METERING_POINT } from "../../../core/membership/meteringPoints.ts";
import { CHARGE_KINDS } from "../../../core/site/chargeKinds.ts";
import { type CalendarUnit, dateAt } from "../../../input/calendar.ts";
import { accountsOf, pointName, type SiteAccounts, settledPart, staysIn } from "../site/siteAccounts.ts";
import { type Sum, sumOf } from "../site/tally.ts";
import { PAID_KINDS, type PeriodUsage, sumOfKinds, type UsageItem } from "../site/usage.ts";
import { meterRows } from "./meterRows.ts";
import { withRoundingShare } from "./runRounding.ts";
import { taxDetailsOf } from "./taxDetails.ts";

/** The kinds of charge that `basis: registers` combines into a single line. */
export const ENERGY_KINDS = ["local", "supplier", "late", "sold", "fed-in", "tariff"] as const;

/** The kinds of line in which the recipient always is the seller. Late energy can have either direction. */
export const SALE_KINDS: readonly string[] = ["sold", "fed-in", "reward"];

/** The rates of sales whose kind also occurs as a purchase. */
const RATE_OF_SALE: Partial<Record<string, string>> = { late: "fed-in", energy: "sold" };
const COIN_DIGITS = 6;
/** 100 %, in hundredths of a percent. */
const WHOLE = 10_000n;

/** What was supplied in one direction. As in the ledger, `amount` is negative for a charge. */
export type Supply = Sum & Pick<Figures["lines"][number], "kind" | "isSale">;

/**
 * Computes everything that an account's bill shows for a period. Amounts that the account owes are positive.
 *
 * Each line is rounded separately, so the lines may not add up to the total. `roundingCents` shows the
 * difference. The house's total also takes what the rounding of the tenants' bills leaves over.
 *
 * @param recipient the account's details; without them it is a private seller
 */
export function figuresOf(
  usage: PeriodUsage,
  account: SiteAccount,
  settings: BillSettings,
  recipient?: BankDetails,
): Figures {
  const figures = ownFigures(usage, account, settings, recipient);
  return account === HOUSE ? withRoundingShare(figures, roundingLeftOver(usage, settings)) : figures;
}

/** Groups energy use by day or by month, split by source. Days and months without any are left out. */
export function energyByPeriod(
  unit: CalendarUnit,
  { time, genesis }: SiteAccounts,
  items: readonly UsageItem[],
): Figures["months"] {
  const parts = new Map<string, Figures["months"][number]>();
  for (const { kind, at, wh } of items) {
    if (kind !== "local" && kind !== "supplier" && kind !== "late") continue;
    const date = dateAt(time, at * genesis.intervalMs, unit);
    const part = parts.get(date) ?? { date, localWh: 0, supplierWh: 0, lateWh: 0 };
    part[`${kind}Wh`] += Number(wh);
    parts.set(date, part);
  }
  return byKey(parts).map(([, part]) => part);
}

/** Converts micro-coins to the currency's smallest unit, rounding halves away from zero. */
export function centsOf(amount: bigint, settings: Pick<BillSettings, "digits">): number {
  return Number(roundedCoins(amount, settings.digits) / microCoinsPerCent(settings));
}

/** Returns the number of micro-coins in the currency's smallest unit. */
export function microCoinsPerCent({ digits }: Pick<BillSettings, "digits">): bigint {
  return 10n ** BigInt(COIN_DIGITS - digits);
}

/** Returns the tax rate of a purchase. */
export function taxPercentOf({ taxPercent }: Pick<BillSettings, "taxPercent">, kind: string): number {
  const rates: Partial<Record<string, number | undefined>> = taxPercent;
  return rates[kind] ?? taxPercent.usual;
}

/** Returns the tax rate of a sale by the recipient, which is 0 unless the recipient charges VAT. */
export function saleTaxPercentOf(
  settings: Pick<BillSettings, "taxPercent">,
  kind: string,
  status: TaxStatus,
): number {
  if (status === "flat-rate") return settings.taxPercent["flat-rate"] ?? 0;
  return status === "taxable" ? taxPercentOf(settings, RATE_OF_SALE[kind] ?? kind) : 0;
}

/** Divides a supply into the purchase and the sale. */
export function byDirection<All extends Supply>(all: All, sold: Sum): readonly All[] {
  return [
    { ...all, wh: all.wh - sold.wh, amount: all.amount - sold.amount },
    { ...all, ...sold, isSale: true },
  ];
}

/** Rounds supplies and gives each its tax rate. Those without energy and money are left out. */
export function taxedLines(
  supplies: readonly Supply[],
  settings: BillSettings,
  status: TaxStatus,
): Figures["lines"] {
  return supplies
    .filter(({ wh, amount }) => wh !== 0n || amount !== 0n)
    .map(({ kind, wh, amount, isSale }) => ({
      kind,
      wh: Number(wh),
      cents: centsOf(-amount, settings),
      microCoins: `${-amount}`,
      taxPercent: isSale ? saleTaxPercentOf(settings, kind, status) : taxPercentOf(settings, kind),
      ...(isSale && { isSale }),
    }));
}

/**
 * Splits the lines into net amount and tax for each direction and rate, with the purchases first. Prices include
 * tax. The net amount is rounded first and the tax is computed from it, as the invoicing standard requires.
 *
 * @source EN 16931, BR-CO-17
 */
export function taxesOf(lines: Figures["lines"], style: Pick<BillSettings, "digits">): Figures["taxes"] {
  if (lines.every(({ taxPercent, isSale }) => taxPercent === 0 && !isSale)) return [];
  const sorted = [...lines.filter(({ isSale }) => !isSale), ...lines.filter(({ isSale }) => isSale)];
  return groupsOf(sorted, ({ taxPercent, isSale }) => `${taxPercent} ${isSale}`).map((group) => {
    const [{ taxPercent: percent, isSale }] = group;
    const rate = BigInt(Math.round(percent * 100));
    const gross = totalOf(group, ({ microCoins }) => BigInt(microCoins));
    const net = roundDivided(gross * WHOLE, (WHOLE + rate) * microCoinsPerCent(style));
    return {
      percent,
      netCents: Number(net),
      taxCents: Number(roundDivided(net * rate, WHOLE)),
      ...(isSale && { isSale }),
    };
  });
}

/** Returns the cents by which the totals of all accounts fall short of their exact sum. */
function roundingLeftOver(usage: PeriodUsage, settings: BillSettings): number {
  const all = accountsOf(usage.siteAccounts).map((account) => ownFigures(usage, account, settings));
  const exact = totalOf(
    all.flatMap(({ lines }) => lines),
    ({ microCoins }) => BigInt(microCoins),
  );
  return all.reduce((left, { totalCents }) => left - totalCents, centsOf(exact, settings));
}

function ownFigures(
  usage: PeriodUsage,
  account: SiteAccount,
  settings: BillSettings,
  recipient?: BankDetails,
): Figures {
  const { siteAccounts } = usage;
  const { items } = usage.of(account);
  const owed = (amount: bigint) => centsOf(-amount, settings);
  const opening = usage.opening.get(account) ?? 0n;
  const closing = opening + sumOf(items).amount;
  const payments = PAID_KINDS.flatMap((kind) =>
    items
      .filter((item) => item.kind === kind)
      .map(({ at, amount }) => ({ kind, atMs: at * siteAccounts.genesis.intervalMs, cents: owed(amount) })),
  ).sort((one, other) => one.atMs - other.atMs);
  const isByRegisters = settings.basis === "registers" && account !== HOUSE;
  const places = placesOf(usage, account);
  // The house is the issuer, so it sells nothing to itself.
  const supplies =
    account === HOUSE
      ? CHARGE_KINDS.map((kind) => ({ kind, ...sumOfKinds(items, kind) }))
      : suppliesOf(items, settings);
  const lines = taxedLines(supplies, settings, taxDetailsOf(settings, recipient, places).status);
  const totalCents = owed(closing) - owed(opening) - centsIn(payments);
  return {
    ...places,
    meteredWh: Number(sumOfKinds(items, "metered").wh),
    gapWh: isByRegisters ? 0 : Number(sumOfKinds(items, "gap").wh),
    lines,
    roundingCents: totalCents - centsIn(lines),
    totalCents,
    taxes: account === HOUSE ? [] : taxesOf(lines, settings),
    openingCents: owed(opening),
    payments,
    dueCents: owed(closing),
    dueMicroCoins: `${-closing}`,
    months: energyByPeriod("month", siteAccounts, items),
  };
}

function placesOf({ siteAccounts, period, of }: PeriodUsage, account: SiteAccount) {
  const { intervalMs } = siteAccounts.genesis;
  const inMs = ({ from, to }: Period) => ({ fromMs: from * intervalMs, toMs: to * intervalMs });
  const stays = staysIn(siteAccounts, settledPart(siteAccounts, period)).filter(
    (stay) => stay.account === account,
  );
  const rows = meterRows(
    siteAccounts,
    of(account).runs.filter(({ point }) => point !== MAIN_METERING_POINT),
  );
  return {
    ...inMs(period),
    stays: stays.map((stay) => ({ point: pointName(siteAccounts, stay.point), ...inMs(stay) })),
    meters: rows.map(({ point, serial, isOut, start, end, ...row }) => ({
      point: pointName(siteAccounts, point),
      serial,
      isOut,
      ...inMs(row),
      startWh: Number(start),
      endWh: Number(end),
    })),
  };
}

function suppliesOf(items: readonly UsageItem[], { basis, price = "0" }: BillSettings): readonly Supply[] {
  const supplies = CHARGE_KINDS.flatMap((kind): readonly Supply[] => {
    const all = { kind, ...sumOfKinds(items, kind) };
    if (kind !== "late") return [SALE_KINDS.includes(kind) ? { ...all, isSale: true } : all];
    // The summaries of earlier releases have only the net energy, whose sign then gives the direction.
    const sold = items.flatMap((item) =>
      item.kind === kind ? (item.prices?.sold ?? (item.wh < 0n ? item : [])) : [],
    );
    return byDirection(all, sumOf(sold));
  });
  if (basis !== "registers") return supplies;
  const { wh } = sumOfKinds(items, "metered");
  const { amount } = sumOfKinds(items, ...ENERGY_KINDS);
  const soldWh = sumOf(supplies.filter(({ isSale }) => isSale)).wh;
  const sold = {
    wh: soldWh,
    amount: soldWh === wh && wh !== 0n ? amount : worthOf(-soldWh, microCoinsOf(price)),
  };
  return [
    ...byDirection({ kind: "energy", wh, amount }, sold),
    ...supplies.filter(({ kind }) => ENERGY_KINDS.every((one) => one !== kind)),
  ];
}

function centsIn(parts: readonly { readonly cents: number }[]): number {
  return parts.reduce((sum, { cents }) => sum + cents, 0);
}
