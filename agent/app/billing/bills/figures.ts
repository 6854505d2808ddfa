/**
 * Computes the figures of one account for one period, in whole cents. The opening and closing balances are
 * rounded and the total is derived from them, so that no fraction of a cent is lost between one bill and the
 * next.
 *
 * @source docs/reference/bills.md, "Rounding"
 */

import type { Figures } from "../../../api/printed/bills.ts";
import type { BillSettings } from "../../../config/policy/billSettings.ts";
import type { Period } from "../../../core/ledger/reports/statement.ts";
import { byKey } from "../../../core/ledger/state/governance.ts";
import { HOUSE, type SiteAccount } from "../../../core/market/siteAccount.ts";
import { MAIN_METERING_POINT } from "../../../core/membership/meteringPoints.ts";
import { CHARGE_KINDS } from "../../../core/site/chargeKinds.ts";
import { type CalendarUnit, dateAt } from "../../../input/calendar.ts";
import { accountsOf, pointName, type SiteAccounts, settledPart, staysIn } from "../accounts/siteAccounts.ts";
import { type Sum, sumOf, totalOf } from "../accounts/tally.ts";
import { PAID_KINDS, type PeriodUsage, sumOfKinds, type UsageItem } from "../accounts/usage.ts";
import { meterRows } from "./meterRows.ts";
import { withRoundingShare } from "./runRounding.ts";

/** The kinds of charge that `basis: registers` combines into a single line. */
export const ENERGY_KINDS = ["local", "supplier", "late", "sold", "fed-in", "tariff"] as const;

const COIN_DIGITS = 6;
/** 100 %, in hundredths of a percent. */
const WHOLE = 10_000n;

type ExactLine = Sum & Pick<Figures["lines"][number], "kind" | "taxPercent">;

/**
 * Computes everything that an account's bill shows for a period. Amounts that the account owes are positive.
 *
 * Each line is rounded separately, so the lines may not add up to the total. `roundingCents` shows the
 * difference. The house's total also takes what the rounding of the tenants' bills leaves over.
 */
export function figuresOf(usage: PeriodUsage, account: SiteAccount, settings: BillSettings): Figures {
  const figures = ownFigures(usage, account, settings);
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
  return Number(rounded(amount, microCoinsPerCent(settings)));
}

/** Returns the number of micro-coins in the currency's smallest unit. */
export function microCoinsPerCent({ digits }: Pick<BillSettings, "digits">): bigint {
  return 10n ** BigInt(COIN_DIGITS - digits);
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

function ownFigures(usage: PeriodUsage, account: SiteAccount, settings: BillSettings): Figures {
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
  const exact = linesOf(items, settings, isByRegisters);
  const lines = exact.map(({ kind, wh, amount, taxPercent }) => ({
    kind,
    wh: Number(wh),
    cents: owed(amount),
    microCoins: `${-amount}`,
    taxPercent,
  }));
  const totalCents = owed(closing) - owed(opening) - centsIn(payments);
  return {
    ...placesOf(usage, account),
    meteredWh: Number(sumOfKinds(items, "metered").wh),
    gapWh: isByRegisters ? 0 : Number(sumOfKinds(items, "gap").wh),
    lines,
    roundingCents: totalCents - centsIn(lines),
    totalCents,
    taxes: account === HOUSE ? [] : taxesOf(exact, settings),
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

function linesOf(
  items: readonly UsageItem[],
  { taxPercent }: BillSettings,
  isByRegisters: boolean,
): readonly ExactLine[] {
  const rates: Partial<Record<string, number | undefined>> = taxPercent;
  const energy = {
    kind: "energy",
    wh: sumOfKinds(items, "metered").wh,
    amount: sumOfKinds(items, ...ENERGY_KINDS).amount,
  } as const;
  const separateKinds = CHARGE_KINDS.filter(
    (kind) => !isByRegisters || ENERGY_KINDS.every((one) => one !== kind),
  );
  return [
    ...(isByRegisters ? [energy] : []),
    ...separateKinds.map((kind) => ({ kind, ...sumOfKinds(items, kind) })),
  ]
    .filter(({ wh, amount }) => wh !== 0n || amount !== 0n)
    .map((line) => ({ ...line, taxPercent: rates[line.kind] ?? taxPercent.usual }));
}

/**
 * Splits the charges into net amount and tax for each tax rate. Prices include tax. The net amount is rounded
 * first and the tax is computed from it, as the invoicing standard requires.
 *
 * @source EN 16931, BR-CO-17
 */
export function taxesOf(
  lines: readonly (Sum & { readonly taxPercent: number })[],
  settings: BillSettings,
): Figures["taxes"] {
  if (lines.every(({ taxPercent }) => taxPercent === 0)) return [];
  return [...new Set(lines.map(({ taxPercent }) => taxPercent))].map((percent) => {
    const rate = BigInt(Math.round(percent * 100));
    const gross = -sumOf(lines.filter(({ taxPercent }) => taxPercent === percent)).amount;
    const net = rounded(gross * WHOLE, (WHOLE + rate) * microCoinsPerCent(settings));
    return { percent, netCents: Number(net), taxCents: Number(rounded(net * rate, WHOLE)) };
  });
}

function centsIn(parts: readonly { readonly cents: number }[]): number {
  return parts.reduce((sum, { cents }) => sum + cents, 0);
}

function rounded(value: bigint, by: bigint): bigint {
  return (2n * value + (value < 0n ? -by : by)) / (2n * by);
}
