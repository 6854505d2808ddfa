/** A policy file as it was read, for the Regulator to hold against what was meant: no rule knows that 0 was to be 0.30. */
import { keyOf } from "../../config/configError.ts";
import { pricesOf } from "../../config/policyRules.ts";
import type { PolicyFile, TariffEntry } from "../../config/policySchema.ts";
import { POINT_OF_THOUSANDS } from "../../config/writtenNumbers.ts";
import { AFTER_END_TEXTS } from "../../core/ledger/reports/policyWarning.ts";
import { coinsInWords, microCoinsOf, shortCoins } from "../../core/market/coins.ts";
import { SINCE } from "../../core/membership/contracts.ts";
import { KEEP_DAYS, NETTING_HOURS } from "../../core/membership/policy.ts";
import { inert } from "../failures/inert.ts";
import { figureTable, textTable } from "../terminal/text.ts";
import { cutOffRows } from "./compileCutOff.ts";

/** Usual lengths of an interval in minutes. */
const USUAL_MINUTES = [15, 30, 60];
const WHOLE_PERCENT = 100;

export function readingLines(file: PolicyFile): readonly string[] {
  const { tariff, weekendTariff } = file;
  return [
    `${inert(file.microgrid)}, ${file.from} up to ${file.to} (${file.timeZone}), intervals of ${file.intervalSeconds} s`,
    "",
    ...tariffTable(weekendTariff === undefined ? "every day" : "Monday to Friday", tariff),
    ...(weekendTariff === undefined ? [] : tariffTable("Saturday, Sunday", weekendTariff)),
    ...textTable(["", ""], termRows(file))
      .slice(1)
      .map((line) => `  ${line}`),
    "",
  ];
}

/** @returns what is allowed, and more often a slip than meant */
export function doubtsOf(file: PolicyFile): readonly string[] {
  const { intervalSeconds: seconds, mixTarget } = file;
  const permille = Object.values(mixTarget).reduce<number>((sum, share = 0) => sum + share, 0);
  const sums = [
    ...pricesOf(file),
    { path: ["standingCharge"], coins: file.standingCharge ?? "0" },
    { path: ["creditLimit"], coins: file.creditLimit },
    ...Object.entries(file.creditLimits).map(([member, coins]) => ({
      path: ["creditLimits", member],
      coins,
    })),
  ];
  return [
    ...sums
      .filter(({ coins }) => POINT_OF_THOUSANDS.test(coins))
      .map(
        ({ path, coins }) =>
          `${keyOf(path)} ${coins} is ${inWords(coins)}; for thousands write ${coins.replace(".", "")}`,
      ),
    ...[...file.tariff, ...(file.weekendTariff ?? [])]
      .filter(({ supplierSells, supplierBuys }) => microCoinsOf(supplierSells) < microCoinsOf(supplierBuys))
      .map(
        ({ from, supplierSells }) =>
          `from ${from} the supplier sells for ${inWords(supplierSells)}, less than it buys for`,
      ),
    ...(/^Etc\/GMT[+-][1-9]/i.test(file.timeZone)
      ? [`${file.timeZone} counts the other way: + is west of Greenwich; name a city`]
      : []),
    ...(USUAL_MINUTES.includes(seconds)
      ? [`intervalSeconds counts seconds; for ${seconds} minutes write ${seconds * 60}`]
      : []),
    ...(permille > 0 && permille <= WHOLE_PERCENT
      ? [`mixTarget is ${permille / 10} % in all; it counts thousandths: for 40 % write 400`]
      : []),
  ];
}

function tariffTable(days: string, entries: readonly TariffEntry[]): readonly string[] {
  const rows = entries.map(({ from, trade, supplierSells, supplierBuys }, index) => [
    `  ${from} to ${entries[index + 1]?.from ?? "24:00"}`,
    ...[trade, supplierSells, supplierBuys].map((coins) => shortCoins(microCoinsOf(coins))),
  ]);
  return [...figureTable([`  ${days}, coins a kWh`, "trade", "supplier sells", "supplier buys"], rows), ""];
}

function termRows(file: PolicyFile): readonly (readonly string[])[] {
  const { feedInLimitWh } = file;
  const mix = Object.entries(file.mixTarget).map(([fuel, permille = 0]) => `${fuel} ${permille / 10} %`);
  const grams = Object.entries(file.carbonGrams).map(([fuel, perKwh]) => `${fuel} ${perKwh} g/kWh`);
  return [
    ["trades", `by ${file.pricing}, from ${inWords(file.floor)} to ${inWords(file.cap)} a kWh`],
    ["fee", `${inWords(file.fee)} a kWh`],
    ...(file.standingCharge ? [["standing", `${inWords(file.standingCharge)} a flat and day`]] : []),
    ["credit", inWords(file.creditLimit)],
    ...Object.entries(file.creditLimits).map(([member, limit]) => ["", `${member} ${inWords(limit)}`]),
    ...(file.cutOff ? cutOffRows(file.cutOff) : []),
    ["feed-in", feedInLimitWh === undefined ? "without limit" : `at most ${feedInLimitWh} Wh an interval`],
    ["supplier", file.supplierFuel],
    ["mix", `${mix.join(", ") || "no target"}${file.reachMix ? "; it steers the market" : ""}`],
    ["carbon", `${inWords(file.carbonRate)} a kg; ${grams.join(", ") || "no fuel counted"}`],
    ...Object.entries(file.connectionRatingsW).map(([member, ratingW]) => [
      "rating",
      `${member} ${ratingW} W`,
    ]),
    [
      "outage",
      `own use is credited for up to ${file.nettingHours ?? NETTING_HOURS.usual} hours, from rules ${SINCE.countedEnergy} on`,
    ],
    ...(file.gap === undefined ? [] : [["gap", file.gap]]),
    ["after it", `${AFTER_END_TEXTS[file.afterEnd ?? "repeat"]}, from rules ${SINCE.policiesRunOn} on`],
    ["ledger", `whole blocks are kept for ${file.keepDays ?? KEEP_DAYS.usual} days`],
  ];
}

function inWords(coins: string): string {
  return coinsInWords(microCoinsOf(coins));
}
