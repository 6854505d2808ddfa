/**
 * The provenance contract. It determines the fuels of each household's excess, and how much of each fuel
 * every trade carries. Whatever a trade or the feed-in claims is deducted, so that no Wh is claimed twice.
 *
 * @source docs/reference/protocol/market.md, "Provenance"
 */
import type { MemberId } from "../membership/address.ts";
import { type EnrolmentBody, FUELS, type Fuel } from "../membership/enrolment.ts";
import {
  canCarry,
  meterPeriodsOf,
  NOT_READ,
  statesUnmeteredExport,
  unmeteredExport,
} from "../metering/energy.ts";
import type { Measured } from "../metering/reading.ts";
import { type Wh, wh } from "../units.ts";
import type { IntervalOutcome } from "./balance.ts";
import { MarketError } from "./marketError.ts";
import { lesser, shareOut } from "./split.ts";

/** The provenance of energy whose fuel is not known from a generation meter. */
export const UNDECLARED = "undeclared";
/** The fuel of some energy, as far as it is known. */
export type Provenance = Fuel | typeof UNDECLARED;
/** The order of every list by fuel. It also breaks ties between fuels. */
export const PROVENANCES: readonly Provenance[] = [...FUELS, UNDECLARED];

/** Positive amounts of energy by fuel, in the order of {@link PROVENANCES}, with each fuel at most once. */
export type FuelAmounts = readonly (readonly [fuel: Provenance, amount: Wh])[];

/**
 * The fuels that each trade and each residual took from the sellers' excess. Both lists are parallel to those
 * of the outcome.
 */
export type Claims = {
  /** Each entry sums to the energy of its trade. */
  readonly trades: readonly FuelAmounts[];
  /**
   * The entry of a fed-in residual sums to its energy. Energy bought from the supplier has an empty entry.
   */
  readonly residuals: readonly FuelAmounts[];
};

/**
 * Returns what a household generated from each fuel. The sum is the reading's E_G, less any arrears.
 *
 * @param measured a reading with exactly the member's enrolled meters
 * @param isAdjusted true if the reading has an adjustment, in which case its arrears do not belong to this
 *   interval
 * @source docs/reference/protocol/market.md, "Provenance"
 */
export function generatedByFuel(
  member: Pick<EnrolmentBody, "meters">,
  measured: Pick<Measured, "meters" | "generated">,
  isAdjusted = false,
): FuelAmounts {
  const periods = meterPeriodsOf(member, measured);
  const byFuel = new Map<Provenance, bigint>();

  for (const [index, { role, fuel }] of member.meters.entries()) {
    if (role !== "generation") continue;
    const { start = [], end = [] } = periods[index] ?? {};

    // A meter that was not read before brings arrears, which the ledger settles as late energy.
    const isLate = isAdjusted && !canCarry(periods) && measured.meters[index]?.resolutionMilliWh === NOT_READ;
    const advance = isLate ? 0n : (end[0] ?? 0n) - (start[0] ?? 0n);
    byFuel.set(fuel ?? UNDECLARED, (byFuel.get(fuel ?? UNDECLARED) ?? 0n) + advance);
  }

  // The grid meter can show more export than the generation meters counted. Nobody has declared its fuel.
  if (statesUnmeteredExport(periods, measured)) byFuel.set(UNDECLARED, unmeteredExport(periods));

  // A home with only a grid meter declares the fuel of its export on that meter.
  if (byFuel.size === 0) byFuel.set(member.meters[0]?.fuel ?? UNDECLARED, measured.generated);

  return fuelAmountsOf((fuel) => byFuel.get(fuel) ?? 0n);
}

/**
 * Splits a member's excess over its fuels, in proportion to what it generated from each. The excess must be
 * between 0 and the total generated.
 *
 * @source docs/reference/protocol/market.md, "Provenance"
 */
export function excessByFuel(excess: Wh, generated: FuelAmounts): FuelAmounts {
  return splitOverFuels(excess, generated);
}

/**
 * Assigns fuels to the trades and then to the residuals. Each takes a proportional part of what is left of
 * its seller's excess.
 *
 * @param excesses the excess by fuel of every member that has one
 * @throws MarketError `MARKET_FUEL_EXCEEDED` if a member sells more than its excess
 * @source docs/reference/protocol/market.md, "Provenance"
 */
export function claimFuels(
  { trades, residuals }: Pick<IntervalOutcome, "trades" | "residuals">,
  excesses: ReadonlyMap<MemberId, FuelAmounts>,
): Claims {
  const open = new Map<MemberId, FuelAmounts>();
  const take = (member: MemberId, amount: Wh): FuelAmounts => {
    const left = open.get(member) ?? excesses.get(member) ?? [];
    if (sumOf(left) < amount)
      throw new MarketError("MARKET_FUEL_EXCEEDED", { member, wh: amount, leftWh: sumOf(left) });
    const part = splitOverFuels(amount, left);
    open.set(member, without(left, part));
    return part;
  };

  // Neighbours are served before the supplier, and each call deducts what it takes.
  return {
    trades: trades.map((trade) => take(trade.from, trade.wh)),
    residuals: residuals.map((one) => (one.kind === "fed-in" ? take(one.member, one.wh) : [])),
  };
}

function sumOf(amounts: FuelAmounts): Wh {
  let sum = 0n;
  for (const entry of amounts) sum += entry[1];
  return wh(sum);
}

/** Splits `total` over the amounts by largest remainder. Ties go to the fuel that is earlier in the list. */
function splitOverFuels(total: Wh, amounts: FuelAmounts): FuelAmounts {
  // Most households have one fuel.
  const only = amounts.length === 1 ? amounts[0] : undefined;
  if (only !== undefined) return single(only[0], lesser(total, only[1]));
  const shares = shareOut(
    total,
    amounts.map(([, amount]) => amount),
  );
  return amounts
    .map(([fuel], index) => [fuel, shares[index] ?? wh(0n)] as const)
    .filter(([, share]) => share > 0n);
}

function without(amounts: FuelAmounts, part: FuelAmounts): FuelAmounts {
  const only = amounts.length === 1 ? amounts[0] : undefined;
  if (only !== undefined) return single(only[0], only[1] - sumOf(part));
  return fuelAmountsOf((fuel) => amountOf(amounts, fuel) - amountOf(part, fuel));
}

function single(fuel: Provenance, amount: bigint): FuelAmounts {
  return amount > 0n ? [[fuel, wh(amount)]] : [];
}

/** Builds a list by fuel from a function that returns each fuel's energy (≥ 0). */
export function fuelAmountsOf(amountFor: (fuel: Provenance) => bigint): FuelAmounts {
  const amounts: (readonly [Provenance, Wh])[] = [];
  for (const fuel of PROVENANCES) {
    const amount = amountFor(fuel);
    if (amount > 0n) amounts.push([fuel, wh(amount)]);
  }
  return amounts;
}

/** Adds up several lists by fuel. */
export function joinedFuels(lists: readonly FuelAmounts[]): FuelAmounts {
  return fuelAmountsOf((fuel) => lists.reduce((sum, amounts) => sum + amountOf(amounts, fuel), 0n));
}

/** Returns the energy of one fuel, or 0 if it is not listed. */
export function amountOf(amounts: FuelAmounts, fuel: Provenance): bigint {
  return amounts.find(([one]) => one === fuel)?.[1] ?? 0n;
}
