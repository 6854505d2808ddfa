/**
 * Shows how a policy file was understood, so that the Regulator can review it. No validation can detect that
 * a price of 0 was meant to be 0.30.
 */

import { escapeControls } from "../../app/failures/escapeControls.ts";
import { disconnectionTermRows } from "../../app/prices/compileDisconnectionTerms.ts";
import { SHARING_WARNINGS } from "../../app/prices/tariffWarnings.ts";
import { datedTermsOf, payerOfFile, weekOfFile } from "../../config/policy/compileTariff.ts";
import { pricesOf } from "../../config/policy/policyRules.ts";
import type { PolicyFile, TariffEntry } from "../../config/policy/policySchema.ts";
import { ceilDivided, greatest, least } from "../../core/integers.ts";
import { AFTER_END_TEXTS } from "../../core/ledger/reports/policyWarning.ts";
import { zoneFault } from "../../core/market/biddingZones.ts";
import { coinsWithUnit, microCoinsOf, shortCoins } from "../../core/market/coins.ts";
import { SINCE } from "../../core/membership/contracts.ts";
import { NETTING_HOURS } from "../../core/membership/policy.ts";
import { isCommunity } from "../../core/membership/sharing.ts";
import { MINUTES_PER_WEEK } from "../../core/membership/tariff.ts";
import { keyOf } from "../../input/configError.ts";
import { thousandsWarnings } from "../../input/numberTypo.ts";
import { readSource } from "../../input/yamlSource.ts";
import { datedLines, SHARING_LABELS } from "../shared/prices/tariffLines.ts";
import { figureTable, textTable } from "../shared/terminal/text.ts";

type Rows = readonly (readonly string[])[];

/** A household that uses 3,650 kWh a year. */
const TYPICAL_DAILY_KWH = 10n;
/** A hundred years. */
const MAX_DAYS = 36_500n;
const MONTH_DAYS = 31;
/** Common interval lengths in minutes. */
const USUAL_MINUTES = [15, 30, 60];
const WHOLE_PERCENT = 100;

export function policyReviewLines(file: PolicyFile): readonly string[] {
  const { tariff, weekendTariff } = file;
  return [
    `${escapeControls(file.microgrid)}, from ${file.from} until ${file.to} (${file.timeZone}), intervals of ${file.intervalSeconds} s`,
    "",
    ...tariffTable(file, weekendTariff === undefined ? "every day" : "Monday to Friday", tariff),
    ...(weekendTariff === undefined ? [] : tariffTable(file, "Saturday, Sunday", weekendTariff)),
    ...textTable(["", ""], termRows(file))
      .slice(1)
      .map((line) => `  ${line}`),
    "",
  ];
}

/** Warns of each amount that may have a thousands separator. Only the file's `text` still has its final zeros. */
export function amountWarnings(file: PolicyFile, text: string): readonly string[] {
  const source = readSource(text);
  return [
    ...pricesOf(file).map(({ path }) => path),
    ["standingCharge"],
    ["creditLimit"],
    ...Object.keys(file.creditLimits).map((member) => ["creditLimits", member]),
  ].flatMap((path) => thousandsWarnings(keyOf(path), source.textAt(path) ?? ""));
}

/** Returns warnings about values that are allowed but are probably mistakes. */
export function policyFileWarnings(file: PolicyFile): readonly string[] {
  const { intervalSeconds: seconds, mixTarget } = file;
  const targets = [
    { key: "mixTarget", target: mixTarget },
    ...(file.mixByTime ?? []).map(({ from, target }) => ({ key: `mixByTime from ${from}`, target })),
  ];
  return [
    ...[...file.tariff, ...(file.weekendTariff ?? [])]
      .filter(({ supplierSells, supplierBuys }) => microCoinsOf(supplierSells) < microCoinsOf(supplierBuys))
      .map(
        ({ from, supplierSells }) =>
          `from ${from} the supplier's selling price of ${amountOf(file, supplierSells)} is lower than its buying price`,
      ),
    ...(/^Etc\/GMT[+-][1-9]/i.test(file.timeZone)
      ? [`${file.timeZone} has a reversed sign (+ is west of Greenwich); use a zone named after a city`]
      : []),
    ...(USUAL_MINUTES.includes(seconds)
      ? [`intervalSeconds is in seconds; for ${seconds} minutes write ${seconds * 60}`]
      : []),
    ...targets.flatMap(({ key, target }) => percentWarnings(key, target)),
    ...creditWarnings(file),
    ...sharingWarnings(file),
    ...zoneWarnings(file),
  ];
}

/**
 * Returns on which day a typical home without generation reaches the credit limit, at the week's average price.
 * Returns null if its energy costs nothing, or if there is no limit.
 */
export function creditDays(file: PolicyFile): number | null {
  const week = weekOfFile(file);
  const paysOwnSupplier = file.currency !== undefined && payerOfFile(file) !== "street";
  const priceMinutes = week.reduce((sum, { minute, trade, supplierSells }, index) => {
    const shared = trade + microCoinsOf(file.fee);
    const minutes = BigInt((week[index + 1]?.minute ?? MINUTES_PER_WEEK) - minute);
    return sum + minutes * (paysOwnSupplier ? shared : greatest(shared, supplierSells));
  }, 0n);
  if (priceMinutes <= 0n || isCommunity(file.sharing)) return null;
  const limit = microCoinsOf(file.creditLimit) * BigInt(MINUTES_PER_WEEK);
  return Number(least(MAX_DAYS, ceilDivided(limit, priceMinutes * TYPICAL_DAILY_KWH)));
}

function tariffTable(
  { currency = "units" }: PolicyFile,
  days: string,
  entries: readonly TariffEntry[],
): readonly string[] {
  const rows = entries.map(({ from, trade, supplierSells, supplierBuys }, index) => [
    `  ${from} to ${entries[index + 1]?.from ?? "24:00"}`,
    ...[trade, supplierSells, supplierBuys].map((coins) => shortCoins(microCoinsOf(coins))),
  ]);
  return [
    ...figureTable([`  ${days}, ${currency} per kWh`, "trade", "supplier sells", "supplier buys"], rows),
    "",
  ];
}

function termRows(file: PolicyFile): Rows {
  const { feedInLimitWh } = file;
  const grams = Object.entries(file.carbonGrams).map(([fuel, perKwh]) => `${fuel} ${perKwh} g/kWh`);
  return [
    ...currencyRows(file),
    [
      "trades",
      `by ${file.pricing}, from ${amountOf(file, file.floor)} to ${amountOf(file, file.cap)} per kWh`,
    ],
    ["fee", `${amountOf(file, file.fee)} per kWh`],
    ...(file.standingCharge
      ? [["standing charge", `${amountOf(file, file.standingCharge)} per flat per day`]]
      : []),
    ...creditRows(file),
    ...(file.cutOff ? disconnectionTermRows(file.cutOff) : []),
    ["feed-in", feedInLimitWh === undefined ? "no limit" : `at most ${feedInLimitWh} Wh per interval`],
    ["supplier", file.supplierFuel],
    ...mixRows(file),
    ["carbon", `${amountOf(file, file.carbonRate)} per kg; ${grams.join(", ") || "no emission factors"}`],
    ...Object.entries(file.connectionRatingsW).map(([member, ratingW]) => [
      "rating",
      `${member} ${ratingW} W`,
    ]),
    [
      "outage",
      `self-consumption credited for up to ${file.nettingHours ?? NETTING_HOURS.usual} hours (protocol version ${SINCE.countedEnergy}+)`,
    ],
    ...(file.gap === undefined ? [] : [["main meter", `metering difference rule: ${file.gap}`]]),
    ["on expiry", `${AFTER_END_TEXTS[file.afterEnd ?? "repeat"]} (protocol version ${SINCE.policiesRunOn}+)`],
    [
      "ledger",
      `full blocks are kept for ${file.keepDays === undefined ? "the street's default time" : `${file.keepDays} days`}`,
    ],
  ];
}

function creditRows(file: PolicyFile): Rows {
  if (isCommunity(file.sharing)) return [["credit limit", "none, because payments do not reach the ledger"]];
  const days = creditDays(file);
  return [
    ["credit limit", amountOf(file, file.creditLimit)],
    ...(days === null || days === 0 ? [] : [["", `lasts ${daysText(days)}`]]),
    ...Object.entries(file.creditLimits).map(([member, limit]) => ["", `${member} ${amountOf(file, limit)}`]),
  ];
}

function currencyRows(file: PolicyFile): Rows {
  const { currency, sharing, networkCharge = "0", datedPrices } = file;
  if (currency === undefined) return [];
  const dated = datedPrices === undefined ? [] : datedLines(datedTermsOf(datedPrices), String);
  return [
    [
      "supplier paid by",
      payerOfFile(file) === "street" ? "the street or site" : "each home, unless this is a site",
    ],
    ...(isCommunity(sharing)
      ? [
          ["sharing", SHARING_LABELS[sharing]],
          ["network charge", `${amountOf(file, networkCharge)} per kWh`],
        ]
      : []),
    ...dated.map((line, index) => [index === 0 ? "dated prices" : "", line]),
  ];
}

function mixRows({ mixTarget, mixByTime, reachMix }: PolicyFile): Rows {
  const textOf = (target: PolicyFile["mixTarget"]) =>
    Object.entries(target)
      .map(([fuel, permille = 0]) => `${fuel} ${permille / 10} %`)
      .join(", ") || "no target";
  const lines = mixByTime?.map(({ from, target }) => `from ${from} ${textOf(target)}`) ?? [textOf(mixTarget)];
  const follows = reachMix ? "; the market follows this target" : "";
  return lines.map((line, index) => [index === 0 ? "mix" : "", `${line}${follows}`]);
}

function percentWarnings(key: string, target: PolicyFile["mixTarget"]): readonly string[] {
  const permille = Object.values(target).reduce<number>((sum, share = 0) => sum + share, 0);
  if (permille === 0 || permille > WHOLE_PERCENT) return [];
  return [`${key} adds up to only ${permille / 10} %; its values are thousandths, so for 40 % write 400`];
}

function creditWarnings(file: PolicyFile): readonly string[] {
  const days = creditDays(file);
  // Without a currency, balances may not be paid in money. A limit of 0 asks for payment in advance.
  if (file.currency === undefined || days === null || days === 0 || days >= MONTH_DAYS) return [];
  return [`creditLimit lasts only ${daysText(days)}; a home at its limit cannot buy from neighbours`];
}

function sharingWarnings({ supplierPaidBy, sharing }: PolicyFile): readonly string[] {
  if (supplierPaidBy !== "homes" || sharing !== undefined) return [];
  return [`sharing is missing. ${SHARING_WARNINGS.unanswered} Add sharing: registered or unregistered.`];
}

function zoneWarnings({ currency = "", datedPrices }: PolicyFile): readonly string[] {
  const fault = datedPrices?.zone === undefined ? null : zoneFault(datedPrices.zone, currency);
  return fault === null ? [] : [`market prices cannot be fetched, because ${fault}`];
}

function daysText(days: number): string {
  return `about ${days} ${days === 1 ? "day" : "days"} if a home buys ${TYPICAL_DAILY_KWH} kWh a day`;
}

function amountOf({ currency }: PolicyFile, coins: string): string {
  const micro = microCoinsOf(coins);
  return currency === undefined ? coinsWithUnit(micro) : `${shortCoins(micro)} ${currency}`;
}
