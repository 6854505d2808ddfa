/** Computes what the price fields show, and the request that they stand for. */

import type { TypedWindow } from "../../config/policy/tariffRequest.ts";
import { floorDivided } from "../../core/integers.ts";
import { shortCoins } from "../../core/market/coins.ts";
import type { GridMode } from "../../core/membership/genesis.ts";
import { isCommunity, type SharingChoice } from "../../core/membership/sharing.ts";
import { PRICE_NAMES, type PriceName } from "../../core/membership/tariff.ts";
import { readPrice } from "../../input/writtenAmount.ts";
import type { PriceSummary, WeekEntry } from "../../web/prices/priceViews.ts";
import type { TypedTariff } from "../../web/requestSchemas.ts";
import { suggestedCurrency } from "./currencies.ts";
import { weekWindows } from "./weekWindows.ts";

export type PriceField = Exclude<keyof TypedTariff, "windows" | "cancelScheduled">;
/** The text of each field, and the windows of each price. */
export type PriceTexts = { readonly [Field in PriceField]?: string | undefined } & Pick<
  TypedTariff,
  "windows" | "cancelScheduled"
>;

/** A form for prices. */
export type PriceInput = {
  readonly mode: GridMode;
  readonly isSite: boolean;
  /** The prices that are being changed, or null for a street's first prices. */
  readonly before: PriceSummary | null;
  /** The values of the fields that the user has not touched. */
  readonly initial: PriceTexts;
  readonly typed: PriceTexts;
  /** The language in which amounts are written. */
  readonly locale: string;
};

/** An answer about sharing. `homes` stands for separate contracts, without an answer about registration. */
export type SharingAnswer = SharingChoice | "homes";

/** The browser's settings, from which a street's first currency and time zone are suggested. */
export type BrowserSettings = {
  readonly timeZone: string;
  readonly language: string;
  readonly locale: string;
};

/** A phone cannot show more windows of one price in a useful way. */
export const MAX_WINDOWS = 24;

/** Returns the values with which a form opens. A price that has too many windows is left empty. */
export function initialTexts(before: PriceSummary | null, browser: BrowserSettings): PriceTexts {
  const { timeZone, language, locale } = browser;
  const currency = before?.currency ?? suggestedCurrency(timeZone, language);
  if (before === null) return { currency, timeZone };
  const shown = PRICE_NAMES.map((name) => ({ name, ...weekWindows(before.week, name) })).filter(
    ({ windows }) => windows.length <= MAX_WINDOWS,
  );
  const typedWindow = (window: TypedWindow) => ({ ...window, price: amountText(window.price, locale) });
  return {
    ...Object.fromEntries(shown.map(({ name, usual }) => [name, amountText(usual, locale)])),
    windows: Object.fromEntries(shown.map(({ name, windows }) => [name, windows.map(typedWindow)])),
    currency,
    timeZone: before.timeZone,
    sharing: answerOf(before),
    networkCharge: amountText(before.networkCharge, locale),
    fee: amountText(before.fee, locale),
    ...(before.creditLimit !== null && { creditLimit: amountText(before.creditLimit, locale) }),
  };
}

/** Returns the answer that a policy gives. Without a tariff, the street pays the supplier. */
export function answerOf({ sharing, supplierPaidBy }: PriceSummary): SharingAnswer {
  return sharing ?? (supplierPaidBy === "homes" ? "homes" : "joint");
}

/** Returns true if the form describes a community, which has a network charge and no credit limit. */
export function isCommunityForm(input: PriceInput): boolean {
  return hasPayerChoice(input) && isCommunity(fieldText(input, "sharing"));
}

/** Returns true while the question about sharing is open. It has no default, because it decides what is billed. */
export function lacksAnswer(input: PriceInput): boolean {
  return hasPayerChoice(input) && fieldText(input, "sharing") === "";
}

/** Returns true if a price changes during the week. */
function isTimeOfUse({ week }: PriceSummary, name: PriceName): boolean {
  return week.some((entry) => entry[name] !== week[0]?.[name]);
}

/** Returns true if the price between neighbours changes during the week because it lies halfway. */
export function followsSupplier(prices: PriceSummary): boolean {
  const isHalfway = ({ trade, supplierSells, supplierBuys }: WeekEntry) =>
    BigInt(trade) === floorDivided(BigInt(supplierSells) + BigInt(supplierBuys), 2n);
  return isTimeOfUse(prices, "trade") && prices.week.every(isHalfway);
}

/** Returns the windows that a form shows for a price. */
export function windowsOf({ typed, initial }: PriceInput, name: PriceName): readonly TypedWindow[] {
  return typed.windows?.[name] ?? initial.windows?.[name] ?? [];
}

/** Returns the prices that a street has. An off-grid street has no supplier, and an auction sets its own price. */
export function priceNames({ mode, before }: Pick<PriceInput, "mode" | "before">): readonly PriceName[] {
  const trade = before?.isAuction === true ? [] : (["trade"] as const);
  return mode === "islanded" ? trade : ["supplierSells", "supplierBuys", ...trade];
}

/** Returns true if the street can choose who pays the supplier. */
export function hasPayerChoice({ mode, isSite }: Pick<PriceInput, "mode" | "isSite">): boolean {
  return mode === "grid-tied" && !isSite;
}

/** Returns the text of a field. The first price between neighbours follows the suggestion until it is edited. */
export function fieldText(input: PriceInput, field: PriceField): string {
  const text = input.typed[field] ?? input.initial[field];
  return text ?? (field === "trade" && input.before === null ? (halfwayText(input) ?? "") : "");
}

/** Returns the price halfway between the supplier's two, or null unless both can be read. */
export function halfwayText(input: PriceInput): string | null {
  if (input.mode === "islanded") return null;
  const read = (name: PriceName) => readPrice(fieldText(input, name), fieldText(input, "currency"));
  const sells = read("supplierSells");
  const buys = read("supplierBuys");
  if (sells.kind !== "read" || buys.kind !== "read") return null;
  return amountText(floorDivided(sells.micro + buys.micro, 2n), input.locale);
}

/**
 * Returns the request for a form. An empty field is left out, so its value is kept or takes its default. So is a
 * price with windows that the user has not touched, because it may follow the other prices.
 */
export function requestOf(input: PriceInput): TypedTariff {
  const { typed, initial } = input;
  const names = priceNames(input).filter(
    (name) => typed[name] !== undefined || typed.windows?.[name] || windowsOf(input, name).length === 0,
  );
  const perKwh = [...names, "fee", "networkCharge"] as const;
  const hidden = [
    isCommunityForm(input) ? "creditLimit" : "networkCharge",
    !hasPayerChoice(input) && "sharing",
  ];
  const fields = ["currency", "timeZone", "creditLimit", "from", "sharing", ...perKwh] as const;
  const entries = fields.flatMap((field) => {
    // The suggested price between neighbours is the gateway's default, so it is not sent.
    const text = (typed[field] ?? initial[field] ?? "").trim();
    if (text === "" || hidden.includes(field)) return [];
    if (field === "sharing" && text === "homes") return [["supplierPaidBy", text]];
    const isFilledIn = typed[field] === undefined && perKwh.some((name) => name === field);
    return [[field, isFilledIn ? knownPrice(input, text) : text]];
  });
  const windows = names
    .map((name) => [name, requestedWindows(input, name)] as const)
    .filter(([, list]) => list.length > 0);
  return {
    ...Object.fromEntries(entries),
    ...(windows.length > 0 && { windows: Object.fromEntries(windows) }),
    ...(typed.cancelScheduled && { cancelScheduled: true }),
  };
}

function requestedWindows(input: PriceInput, name: PriceName): readonly TypedWindow[] {
  const filledIn = input.initial.windows?.[name]?.map(({ price }) => price);
  return windowsOf(input, name).map((window) =>
    filledIn?.includes(window.price) ? { ...window, price: knownPrice(input, window.price) } : window,
  );
}

/** A price that the form filled in is known to be per kWh, however high it is, but only in its own currency. */
function knownPrice(input: PriceInput, text: string): string {
  return fieldText(input, "currency") === input.before?.currency ? `${text}/kWh` : text;
}

/** Writes micro-units as a user of that language would type them. */
export function amountText(micro: string | bigint, locale: string): string {
  const mark = (0.5).toLocaleString(locale).includes(",") ? "," : ".";
  return shortCoins(micro).replace(".", mark);
}
