/** Describes the terms of a tariff for people: alone, or next to the terms that they replace. */

import type { TariffPlan } from "../../../app/prices/planTariff.ts";
import type { TariffStreet } from "../../../config/policy/tariffRequest.ts";
import { greatest, least } from "../../../core/integers.ts";
import { shortCoins } from "../../../core/market/coins.ts";
import type { MemberId } from "../../../core/membership/address.ts";
import { NO_CREDIT_LIMIT, type Policy } from "../../../core/membership/policy.ts";
import { isCommunity, sharingOf } from "../../../core/membership/sharing.ts";
import {
  type DailyMix,
  type DatedTerms,
  MAX_WEEKLY_PRICES,
  MINUTES_PER_DAY,
  PRICE_NAMES,
  type PriceFormula,
  type PriceName,
  type WeeklyPrices,
} from "../../../core/membership/tariff.ts";
import { clockText, LocalTime } from "../../../input/localTime.ts";
import { fits, NARROW_COLUMNS, textTable } from "../terminal/text.ts";

/** A policy with its weekly prices. Those of a policy with price steps come from `currentWeek`. */
export type TariffTerms = { readonly policy: Policy; readonly week: readonly WeeklyPrices[] };

/** What the description needs to know about the street. Without `nameOf`, members appear by address. */
export type DescribedStreet = Pick<TariffStreet, "mode" | "isSite" | "intervalMs"> & {
  readonly nameOf?: (member: MemberId) => string;
};

/** The lines of each term by its label. A term without lines does not apply. */
type Rows = Readonly<Record<string, readonly string[]>>;

/** The labels of the three prices. */
export const PRICE_LABELS: Readonly<Record<PriceName, string>> = {
  supplierSells: "supplier sells",
  supplierBuys: "supplier buys",
  trade: "trade",
};

/** The days of a tariff's week, which starts on Monday. */
export const DAY_NAMES = ["Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"] as const;

/** The answers of a street whose homes each pay their own supplier. */
export const SHARING_LABELS = {
  registered: "registered community",
  unregistered: "not registered yet",
} as const;

/** The supplier's fuel is listed only where a policy has another one than this. */
const USUAL_FUEL = { label: "supplier's fuel", name: "grid-mix" } as const;

/** A signing command indents what it shows. */
const SIGNING_INDENT = 2;

/** Returns what the signer must see of a plan: its start, the old and the new terms, and the warnings. */
export function planLines(plan: TariffPlan, street: DescribedStreet): readonly string[] {
  const { policy, before, weekBefore, warnings } = plan;
  const terms = { policy, week: policy.tariff.week };
  const start = startText(policy.from, policy.tariff.timeZone, street.intervalMs);
  return [
    `policy ${policy.version}, from ${start} until it is replaced`,
    ...(before === undefined
      ? termLines(terms, street)
      : comparedLines(
          rowsOf({ policy: before, week: weekBefore }, street, policy.tariff.currency),
          rowsOf(terms, street),
        )),
    ...warnings.map(({ says }) => `warning: ${says}`),
  ];
}

/** Returns a table of one policy's terms. */
export function termLines(terms: TariffTerms, street: DescribedStreet): readonly string[] {
  const rows = Object.entries(rowsOf(terms, street)).flatMap(([label, lines]) =>
    lines.map((line, index) => [index === 0 ? `  ${label}` : "", line]),
  );
  return textTable(["", ""], rows).slice(1);
}

/** Returns the local time at which an interval starts, with seconds only if there are any. */
export function startText(interval: number, timeZone: string, intervalMs: number): string {
  return new LocalTime(timeZone).textOf(interval * intervalMs).replace(/:00$/, "");
}

/** Describes the terms for dated prices. */
export function datedLines(dated: DatedTerms, nameOf: (member: MemberId) => string): readonly string[] {
  return [
    `published by ${nameOf(dated.publisher)}`,
    dated.zone === null ? "from files" : `day-ahead market ${dated.zone}`,
    ...PRICE_NAMES.flatMap((name) => {
      const formula = dated[name];
      return formula === null ? [] : [`${PRICE_LABELS[name]}: ${formulaText(formula)}`];
    }),
  ];
}

/** Formats a target mix, such as `solar 40 %, wind 10 %`. */
export function mixText(target: DailyMix["target"]): string {
  return target.map(([fuel, permille]) => `${fuel} ${permille / 10} %`).join(", ") || "no target";
}

/** Lists old and new terms side by side, or the new below the old if a terminal is too narrow for that. */
function comparedLines(before: Rows, after: Rows): readonly string[] {
  const absent = (label: string) => [label === USUAL_FUEL.label ? USUAL_FUEL.name : "none"];
  const terms = Object.entries(after)
    .map(([label, lines]) => ({ label, lines, old: before[label] ?? [] }))
    .filter(({ lines, old }) => lines.length + old.length > 0)
    .map(({ label, lines, old }) => ({
      label: `${old.join() === lines.join() ? " " : "*"} ${label}`,
      isSame: old.join() === lines.join(),
      old: old.length === 0 ? absent(label) : old,
      lines: lines.length === 0 ? absent(label) : lines,
    }));
  const sideBySide = textTable(
    ["* = changed", "before", "new"],
    terms.flatMap(({ label, old, lines }) => rowsBeside([[label], old, lines])),
  );
  if (fits(sideBySide, NARROW_COLUMNS - SIGNING_INDENT)) return sideBySide;
  return textTable(
    ["* = changed", "", ""],
    terms.flatMap(({ label, isSame, old, lines }) =>
      isSame
        ? rowsBeside([[label], [], lines])
        : [...rowsBeside([[label], ["before"], old]), ...rowsBeside([[], ["new"], lines])],
    ),
  );
}

function rowsBeside(columns: readonly (readonly string[])[]): readonly (readonly string[])[] {
  const length = Math.max(...columns.map((column) => column.length));
  return Array.from({ length }, (_, index) => columns.map((column) => column[index] ?? ""));
}

/** Lists the terms of a policy. `ledgerUnit` is the name of the unit if the policy has no currency. */
function rowsOf({ policy, week }: TariffTerms, street: DescribedStreet, ledgerUnit = "units"): Rows {
  const { tariff, standingCharge = 0n } = policy;
  const unit = tariff?.currency ?? ledgerUnit;
  const perKwh = (price: bigint) => `${shortCoins(price)} ${unit}/kWh`;
  const amount = (micro: bigint) => `${shortCoins(micro)} ${unit}`;
  const hasSupplier = street.mode === "grid-tied";
  // An islanded street has the supplier's prices only if they were set on purpose.
  const hasSupplierPrices =
    hasSupplier || week.some((entry) => entry.supplierSells !== entry.trade || entry.supplierBuys !== 0n);
  const pricesOf = (name: PriceName) =>
    hasSupplierPrices || name === "trade" ? weekLines(week, name, perKwh) : [];
  const isJoint = street.isSite || tariff?.supplierPaidBy !== "homes";
  const { nameOf = String } = street;
  const sharing = sharingOf(street, tariff);
  return {
    currency: tariff === undefined ? [] : [tariff.currency],
    "time zone": tariff === undefined ? [] : [tariff.timeZone],
    "supplier paid by": hasSupplier
      ? [isJoint ? `the ${street.isSite ? "site" : "street"}` : "each home"]
      : [],
    sharing: isCommunity(sharing) ? [SHARING_LABELS[sharing]] : [],
    [PRICE_LABELS.supplierSells]: pricesOf("supplierSells"),
    [PRICE_LABELS.supplierBuys]: pricesOf("supplierBuys"),
    [PRICE_LABELS.trade]: policy.pricing === "auction" ? ["by auction"] : pricesOf("trade"),
    fee: [perKwh(policy.fee)],
    "network charge": tariff?.community ? [perKwh(tariff.community.networkCharge)] : [],
    "floor and cap": [`${shortCoins(policy.floor)} to ${perKwh(policy.cap)}`],
    "credit limit": [
      policy.creditLimit === NO_CREDIT_LIMIT ? "none" : amount(policy.creditLimit),
      ...policy.creditLimits.map(([member, limit]) => `${nameOf(member)}: ${amount(limit)}`),
    ],
    "standing charge": standingCharge > 0n ? [`${amount(standingCharge)} per flat and day`] : [],
    "dated prices": tariff?.dated ? datedLines(tariff.dated, nameOf) : [],
    ...mixRows(policy, unit),
  };
}

function mixRows({ supplierFuel, carbon, mixTarget, tariff }: Policy, unit: string): Rows {
  const byTime = (tariff?.mix ?? []).map(
    ({ minute, target }) => `from ${clockText(minute)} ${mixText(target)}`,
  );
  return {
    [USUAL_FUEL.label]: supplierFuel === USUAL_FUEL.name ? [] : [supplierFuel],
    "emission factors": carbon.grams.map(([fuel, grams]) => `${fuel} ${grams} g/kWh`),
    "carbon price": carbon.rate > 0n ? [`${shortCoins(carbon.rate)} ${unit}/kg`] : [],
    "target mix": byTime.length > 0 ? byTime : mixTarget.map((share) => mixText([share])),
  };
}

function formulaText({ permille, markup }: PriceFormula): string {
  const factor = permille === 1_000 ? "" : ` × ${shortCoins(BigInt(permille) * 1_000n)}`;
  const added = markup < 0n ? ` - ${shortCoins(-markup)}` : ` + ${shortCoins(markup)}`;
  return `market${factor}${markup === 0n ? "" : added}`;
}

/** Lists one price over a week. Consecutive days with the same prices are listed together. */
function weekLines(
  week: readonly WeeklyPrices[],
  name: PriceName,
  priceText: (price: bigint) => string,
): readonly string[] {
  // Only older price steps can change this often, and the list would hide everything else.
  if (week.length > MAX_WEEKLY_PRICES) {
    const prices = week.map((entry) => entry[name]);
    const lowest = least(...prices);
    const highest = greatest(...prices);
    return [lowest === highest ? priceText(lowest) : `${shortCoins(lowest)} to ${priceText(highest)}`];
  }
  const days = DAY_NAMES.map((_, day) => dayLines(week, day, (entry) => priceText(entry[name])));
  const firsts = days.flatMap((lines, day) => (lines.join() === days[day - 1]?.join() ? [] : [day]));
  if (firsts.length === 1) return days[0] ?? [];
  return firsts.flatMap((first, index) => {
    const last = (firsts[index + 1] ?? DAY_NAMES.length) - 1;
    const heading = last === first ? `${DAY_NAMES[first]}` : `${DAY_NAMES[first]}-${DAY_NAMES[last]}`;
    return [`${heading}:`, ...(days[first] ?? []).map((line) => `  ${line}`)];
  });
}

function dayLines(
  week: readonly WeeklyPrices[],
  day: number,
  textOf: (entry: WeeklyPrices) => string,
): readonly string[] {
  const midnight = day * MINUTES_PER_DAY;
  const first = week.findLastIndex(({ minute }) => minute <= midnight);
  const periods = week
    .filter(({ minute }, index) => index >= first && minute < midnight + MINUTES_PER_DAY)
    .map((entry) => ({ from: Math.max(0, entry.minute - midnight), text: textOf(entry) }))
    .filter(({ text }, index, all) => text !== all[index - 1]?.text);
  return periods.map(({ from, text }, index) =>
    periods.length === 1
      ? text
      : `${clockText(from)}-${clockText(periods[index + 1]?.from ?? MINUTES_PER_DAY)} ${text}`,
  );
}
