/**
 * Adds up a street's quarter hours, prices the sums, and calculates with the results.
 *
 * @source docs/reference/region/exchange.md, "Money"
 */
import type { FuelAmounts, Provenance } from "../market/provenance.ts";
import type { Flow } from "./flows.ts";
import { hasSameFuels, totalWhOf, toWhByFuel, whByFuelOf } from "./fuels.ts";
import type { ExchangePrices, Figures, WhByFuel } from "./statement.ts";

/** Watt-hours times millionths per kWh are billionths of the currency. */
const PRODUCT_DIGITS = 9;
const PRODUCTS_PER_MICRO = 1_000n;

/** A street's quarter hour after the matching, as it is stored and written to a statement file. */
export type SettledQuarterHour =
  | {
      readonly kind: "included";
      readonly fedInWh: WhByFuel;
      readonly drawnWh: number;
      /** What the street gave if it fed in more than it drew, and otherwise what it took. */
      readonly exchangedWh: WhByFuel;
    }
  | { readonly kind: "withheld" | "missing" };

/** The figures that do not depend on prices. */
export type EnergyFigures = Omit<Figures, `${string}MicroCoins`>;

/** The figures of no quarter hour at all. */
export const NO_FIGURES: Figures = {
  ...{ includedQuarterHours: 0, withheldQuarterHours: 0, missingQuarterHours: 0 },
  ...{ fedInWh: 0, drawnWh: 0, givenWh: 0, takenWh: 0, givenByFuelWh: {}, takenByFuelWh: {} },
  ...{ atExchangePriceMicroCoins: "0", atSupplierPricesMicroCoins: "0", amountMicroCoins: "0" },
};

/** Combines a flow with its result. */
export function settledQuarterHour(flow: Flow, exchanged: FuelAmounts): SettledQuarterHour {
  if (flow.kind !== "included") return flow;
  const [fedInWh, drawnWh] = [toWhByFuel(flow.fedIn), Number(flow.drawn)];
  return { kind: "included", fedInWh, drawnWh, exchangedWh: toWhByFuel(exchanged) };
}

/** Adds up a street's quarter hours. */
export function energyOf(quarterHours: readonly SettledQuarterHour[]): EnergyFigures {
  const counts = { included: 0, withheld: 0, missing: 0 };
  const [given, taken]: [Record<string, number>, Record<string, number>] = [{}, {}];
  let [fedInWh, drawnWh] = [0, 0];
  for (const one of quarterHours) {
    counts[one.kind]++;
    if (one.kind !== "included") continue;
    const fedIn = totalWhOf(one.fedInWh);
    [fedInWh, drawnWh] = [fedInWh + fedIn, drawnWh + one.drawnWh];
    const side = fedIn > one.drawnWh ? given : taken;
    for (const [fuel, amount] of Object.entries(one.exchangedWh)) side[fuel] = (side[fuel] ?? 0) + amount;
  }
  return {
    includedQuarterHours: counts.included,
    withheldQuarterHours: counts.withheld,
    missingQuarterHours: counts.missing,
    ...{ fedInWh, drawnWh, givenWh: totalWhOf(given), takenWh: totalWhOf(taken) },
    givenByFuelWh: whByFuelOf((fuel) => given[fuel] ?? 0),
    takenByFuelWh: whByFuelOf((fuel) => taken[fuel] ?? 0),
  };
}

/**
 * Prices the energy of one street's month.
 *
 * @param minorDigits the decimal places of the currency's smallest unit, to which each worth is rounded
 */
export function priced(energy: EnergyFigures, prices: ExchangePrices, minorDigits: number): Figures {
  const [given, taken] = [BigInt(energy.givenWh), BigInt(energy.takenWh)];
  const atExchangePrice = rounded((given - taken) * BigInt(prices.exchangeMicroCoinsPerKwh), minorDigits);
  const atSupplierPrices = rounded(
    given * BigInt(prices.supplierBuysMicroCoinsPerKwh) -
      taken * BigInt(prices.supplierSellsMicroCoinsPerKwh),
    minorDigits,
  );
  return {
    ...energy,
    atExchangePriceMicroCoins: String(atExchangePrice),
    atSupplierPricesMicroCoins: String(atSupplierPrices),
    amountMicroCoins: String(atExchangePrice - atSupplierPrices),
  };
}

/** Adds up figures. */
export function sumOfFigures(all: readonly Figures[]): Figures {
  return all.reduce((sum, one) => combined(sum, one, 1), NO_FIGURES);
}

/** Returns what remains to be settled of `total` after `settled`. */
export function differenceOf(total: Figures, settled: Figures): Figures {
  return combined(total, settled, -1);
}

/** Returns the names of the figures that differ. */
export function differingFigures(one: Figures, other: Figures): readonly (keyof Figures)[] {
  return (Object.keys(NO_FIGURES) as (keyof Figures)[]).filter((name) => {
    const [left, right] = [one[name], other[name]];
    return typeof left === "object" && typeof right === "object"
      ? !hasSameFuels(left, right)
      : left !== right;
  });
}

function combined(one: Figures, other: Figures, sign: 1 | -1): Figures {
  const count = (name: Exclude<keyof EnergyFigures, `${string}ByFuelWh`>) => one[name] + sign * other[name];
  const fuels = (name: "givenByFuelWh" | "takenByFuelWh") =>
    whByFuelOf((fuel: Provenance) => (one[name][fuel] ?? 0) + sign * (other[name][fuel] ?? 0));
  const money = (name: Exclude<keyof Figures, keyof EnergyFigures>) =>
    String(BigInt(one[name]) + BigInt(sign) * BigInt(other[name]));
  return {
    includedQuarterHours: count("includedQuarterHours"),
    withheldQuarterHours: count("withheldQuarterHours"),
    missingQuarterHours: count("missingQuarterHours"),
    fedInWh: count("fedInWh"),
    drawnWh: count("drawnWh"),
    givenWh: count("givenWh"),
    takenWh: count("takenWh"),
    givenByFuelWh: fuels("givenByFuelWh"),
    takenByFuelWh: fuels("takenByFuelWh"),
    atExchangePriceMicroCoins: money("atExchangePriceMicroCoins"),
    atSupplierPricesMicroCoins: money("atSupplierPricesMicroCoins"),
    amountMicroCoins: money("amountMicroCoins"),
  };
}

/** Rounds billionths to the smallest unit, with halves away from zero, and returns millionths. */
function rounded(product: bigint, minorDigits: number): bigint {
  const step = 10n ** BigInt(PRODUCT_DIGITS - minorDigits);
  const units = (2n * product + (product < 0n ? -step : step)) / (2n * step);
  return (units * step) / PRODUCTS_PER_MICRO;
}
