/**
 * The monthly statements of the exchange between streets, in the form in which they are stored and sent as JSON.
 * Months are written as `2027-03`. Money is decimal text in millionths of the region's currency, and is always a
 * whole number of the currency's smallest unit.
 *
 * @source docs/reference/region/exchange.md, "Statements"
 */
import type { Provenance } from "../market/provenance.ts";

/** Energy by fuel in Wh. A fuel without energy is left out. */
export type WhByFuel = Readonly<Partial<Record<Provenance, number>>>;

/** The three prices of a month, in millionths of the currency per kWh. */
export type ExchangePrices = {
  readonly exchangeMicroCoinsPerKwh: string;
  /** What a street would have paid the supplier for the energy that it took. */
  readonly supplierSellsMicroCoinsPerKwh: string;
  /** What the supplier would have paid a street for the energy that it gave. */
  readonly supplierBuysMicroCoinsPerKwh: string;
};

/** The terms that the Regulator has stated for an area. They apply from a month until the next terms begin. */
export type ExchangeTerms = ExchangePrices & {
  readonly fromMonth: string;
  /** A month closes at the start of this day of the following month. */
  readonly closingDay: number;
  /** The login that stated the terms. */
  readonly statedBy: string;
  readonly statedAt: string;
};

/** The energy and money of a street or an area. A positive amount is money that the streets receive. */
export type Figures = {
  /** The quarter hours that took part. */
  readonly includedQuarterHours: number;
  /** The quarter hours that took no part, because their totals would have revealed a household. */
  readonly withheldQuarterHours: number;
  /** The quarter hours that took no part, because they were not uploaded. */
  readonly missingQuarterHours: number;
  /** The whole feed-in and draw of the included quarter hours. What was not exchanged is the supplier's. */
  readonly fedInWh: number;
  readonly drawnWh: number;
  readonly givenWh: number;
  readonly takenWh: number;
  readonly givenByFuelWh: WhByFuel;
  readonly takenByFuelWh: WhByFuel;
  /** The worth of the given less the taken energy at the exchange price. */
  readonly atExchangePriceMicroCoins: string;
  /** The worth of the same energy at the supplier's prices. */
  readonly atSupplierPricesMicroCoins: string;
  /** The first worth less the second, which the supplier pays to the street. */
  readonly amountMicroCoins: string;
};

/**
 * The figures of the statement's own month, or a correction of an earlier month. A correction holds the differences
 * from what earlier statements settled, so any of its figures may be negative.
 */
export type StatementLine = Figures & { readonly month: string; readonly kind: "month" | "correction" };

/** What every statement of an area's month states. */
export type StatementHeading = {
  readonly area: string;
  readonly month: string;
  readonly currency: string;
  readonly timeZone: string;
  /** A provisional statement may still change. A closed one never does. */
  readonly state: "provisional" | "closed";
  readonly closesAt: string;
  readonly closedAt: string | null;
  readonly terms: ExchangeTerms;
};

/** A street's part of a statement. */
export type StreetLines = {
  readonly streetId: string;
  readonly chainId: string;
  readonly name: string;
  /** The corrections, oldest first, and then the month. A street that has left the area has only corrections. */
  readonly lines: readonly StatementLine[];
  /** The sum of the lines' amounts, which the treasurer books. */
  readonly amountMicroCoins: string;
};

/** The statement of one street. */
export type StreetStatement = StatementHeading & StreetLines;

/** The sums over all streets of an area. */
export type AreaTotals = {
  readonly streetCount: number;
  /** The sums of the streets' lines, by month. */
  readonly lines: readonly StatementLine[];
  /** The sum of the streets' amounts. */
  readonly streetsMicroCoins: string;
  /** The supplier's amount. It and the streets' amounts add up to zero. */
  readonly supplierMicroCoins: string;
};

/** The statement of an area. Its streets are ordered by name. */
export type AreaStatement = StatementHeading & AreaTotals & { readonly streets: readonly StreetLines[] };
