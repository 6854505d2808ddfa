/** Formats sums of money as people pay them: in whole cents if the street has a currency, and otherwise exactly. */

import { type Currency, coinsText, payableCoins, roundedCoins } from "../../../core/market/coins.ts";
import { minorDigits } from "../../../input/writtenAmount.ts";

/** Rounds micro-units to the currency's smallest unit. */
export function payable(microCoins: string | bigint, currency: Currency): bigint {
  return currency === null ? BigInt(microCoins) : payableCoins(BigInt(microCoins), minorDigits(currency));
}

/** Formats a sum for a table column: `-31.20`, or `-31.204500` without a currency. */
export function sumText(microCoins: string | bigint, currency: Currency): string {
  const exact = coinsText(payable(microCoins, currency));
  if (currency === null) return exact;
  return exact.slice(0, exact.indexOf(".") + 1 + minorDigits(currency)).replace(/\.$/, "");
}

/** Rounds a charge, an earning or a saving like a line of a bill. The functions above round a balance. */
export function roundedAmount(microCoins: string | bigint, currency: Currency): bigint {
  return currency === null ? BigInt(microCoins) : roundedCoins(BigInt(microCoins), minorDigits(currency));
}

/** Like {@link sumText}, with a plus sign if the rounded sum is positive. */
export function signedSumText(microCoins: string | bigint, currency: Currency): string {
  return `${payable(microCoins, currency) > 0n ? "+" : ""}${sumText(microCoins, currency)}`;
}
