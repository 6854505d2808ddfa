/**
 * What an administrator asks for when setting prices, on the command line or in the web UI. Amounts are the
 * text that was typed. Anything that is left out keeps its current value, or takes its default.
 */

import type { GenesisBody } from "../../core/membership/genesis.ts";
import type { Policy } from "../../core/membership/policy.ts";
import type { SharingChoice } from "../../core/membership/sharing.ts";
import type { DailyMix, DatedTerms, PriceName, SupplierPayer } from "../../core/membership/tariff.ts";
import type { IntervalIndex } from "../../core/units.ts";
import { type AmountFault, type ReadAmount, readAmount, readPrice } from "../../input/writtenAmount.ts";

/** Typed prices per kWh. The trade price can also be `halfway`, between the supplier's two prices. */
export type TypedPrices = { readonly [Name in PriceName]?: string | undefined };

/** The prices from a local time of day, such as `06:00`, until the next entry. */
export type TypedPeriod = TypedPrices & { readonly from: string };

/**
 * A price for some hours of some days, where Monday is 0. If `to` is earlier than `from`, it applies before `to` and
 * from `from` on each of those days. From `00:00` to `00:00` is the whole day.
 */
export type TypedWindow = Readonly<Record<"from" | "to" | "price", string>> & {
  readonly days: readonly number[];
};

export type TypedWindows = { readonly [Name in PriceName]?: readonly TypedWindow[] | undefined };

/** A change of prices. A price at the top level applies at all hours. */
export type TariffRequest = TypedPrices & {
  readonly currency?: string | undefined;
  readonly supplierPaidBy?: SupplierPayer | undefined;
  /** It implies who pays the supplier. */
  readonly sharing?: SharingChoice | undefined;
  readonly networkCharge?: string | undefined;
  readonly timeZone?: string | undefined;
  /** A local date, or date and time. By default the prices start as soon as the ledger allows. */
  readonly from?: string | undefined;
  /** Allows the prices to replace policies that are scheduled for after their start. */
  readonly cancelScheduled?: boolean | undefined;
  /** Prices by time of day. A missing price is taken from the top level, or else keeps its current pattern. */
  readonly periods?: readonly TypedPeriod[] | undefined;
  /** The same for Saturday and Sunday. By default `periods` applies on those days too. */
  readonly weekendPeriods?: readonly TypedPeriod[] | undefined;
  /** They take precedence over all other prices. Where the windows of one price overlap, the later one applies. */
  readonly windows?: TypedWindows | undefined;
  readonly fee?: string | undefined;
  readonly floor?: string | undefined;
  readonly cap?: string | undefined;
  readonly creditLimit?: string | undefined;
  readonly standingCharge?: string | undefined;
  /** Null ends dated prices. */
  readonly dated?: DatedTerms | null | undefined;
  /** An empty list ends the target mix by time of day. */
  readonly mix?: readonly DailyMix[] | undefined;
  readonly mixTarget?: Policy["mixTarget"] | undefined;
  readonly supplierFuel?: Policy["supplierFuel"] | undefined;
  /** Emission factors. A fuel that is not listed keeps its factor. */
  readonly carbonGrams?: Policy["carbon"]["grams"] | undefined;
};

/** What must be known about a street to plan its prices. */
export type TariffStreet = Pick<GenesisBody, "microgridId" | "intervalMs" | "mode"> & {
  /** True if the street has metering points, or is being created as a site. */
  readonly isSite: boolean;
  /** The first interval in which new prices can start. */
  readonly earliest: IntervalIndex;
  /** True while the street's genesis is being written. */
  readonly isNew?: boolean;
  /** The signed policies in the ledger state. A new street has none. */
  readonly deployed: readonly Policy[];
  /** The protocol version in force. Absent for a new street with the newest one. */
  readonly protocolVersion?: number;
};

/** Why a request was refused. The web UI has a text for each reason. */
export type TariffFault =
  | AmountFault
  | "missing"
  | "unknown"
  | "negative"
  | "past"
  | "out-of-order"
  | "no-days"
  | "no-hours"
  | "out-of-bounds"
  | "too-many"
  | "too-large"
  | "site-pays-jointly"
  | "conflicts"
  | "needs-upgrade";

/** The field of a request that cannot be accepted, with the reason and an English explanation. */
export type TariffRefusal = {
  readonly kind: "refused";
  readonly field: keyof TariffRequest;
  readonly fault: TariffFault;
  readonly says: string;
  /** The position of the window at fault, among those of the price that `field` names. */
  readonly window?: number;
};

/** Carries a refusal out of the planning functions. `planTariff` catches it and returns the refusal. */
export class TariffRefused extends Error {
  readonly refusal: TariffRefusal;

  constructor(field: keyof TariffRequest, fault: TariffFault, says: string, window?: number) {
    super(says);
    this.refusal = { kind: "refused", field, fault, says, ...(window !== undefined && { window }) };
  }
}

/** Returns true if a request gives a price for any time. */
export function givesPrice(request: TariffRequest, name: PriceName): boolean {
  const typed = [request, ...(request.periods ?? []), ...(request.weekendPeriods ?? [])];
  return typed.some((prices) => prices[name] !== undefined) || (request.windows?.[name] ?? []).length > 0;
}

/** Reads a typed price per kWh, in micro-units. Returns undefined if nothing was typed. */
export function typedPrice(
  field: keyof TariffRequest,
  typed: string | undefined,
  currency: string,
): bigint | undefined {
  return typed === undefined ? undefined : amountOf(field, readPrice(typed, currency));
}

/** Reads a fee, limit or charge, in micro-units. Returns undefined if nothing was typed. */
export function typedCharge(
  request: TariffRequest,
  field: "fee" | "networkCharge" | "creditLimit" | "standingCharge",
  currency: string,
): bigint | undefined {
  const typed = request[field];
  if (typed === undefined) return undefined;
  const amount = amountOf(
    field,
    (field === "fee" || field === "networkCharge" ? readPrice : readAmount)(typed, currency),
  );
  if (amount < 0n) throw new TariffRefused(field, "negative", `"${typed}" must not be negative`);
  return amount;
}

function amountOf(field: keyof TariffRequest, read: ReadAmount): bigint {
  if (read.kind === "refused") throw new TariffRefused(field, read.fault, read.says);
  return read.micro;
}
