/** Calculates with energy by fuel, and converts it to and from the form of a statement. */
import { type FuelAmounts, fuelAmountsOf, PROVENANCES, type Provenance } from "../market/provenance.ts";
import { shareOut } from "../market/split.ts";
import { wh } from "../units.ts";
import type { WhByFuel } from "./statement.ts";

/** Returns the energy of all fuels. */
export function totalOf(fuels: FuelAmounts): bigint {
  let total = 0n;
  for (const [, amount] of fuels) total += amount;
  return total;
}

/** Takes up to `amount` from the fuels in their proportions, by largest remainder. Ties go to the earlier fuel. */
export function partOfFuels(amount: bigint, fuels: FuelAmounts): FuelAmounts {
  const shares = shareOut(
    wh(amount),
    fuels.map(([, whole]) => whole),
  );
  return fuels
    .map(([fuel], place) => [fuel, shares[place] ?? wh(0n)] as const)
    .filter(([, part]) => part > 0n);
}

/** Converts a list of fuels to the form of a statement. */
export function toWhByFuel(fuels: FuelAmounts): WhByFuel {
  const byFuel: Partial<Record<Provenance, number>> = {};
  for (const [fuel, amount] of fuels) byFuel[fuel] = Number(amount);
  return byFuel;
}

/** Reverses {@link toWhByFuel}. */
export function fromWhByFuel(byFuel: WhByFuel): FuelAmounts {
  return fuelAmountsOf((fuel) => BigInt(byFuel[fuel] ?? 0));
}

/** Builds energy by fuel from a function that returns each fuel's energy, which may be negative. */
export function whByFuelOf(amountFor: (fuel: Provenance, place: number) => number): WhByFuel {
  const amounts = PROVENANCES.map((fuel, place) => [fuel, amountFor(fuel, place)] as const);
  return Object.fromEntries(amounts.filter(([, amount]) => amount !== 0));
}

/** Returns the energy of all fuels. */
export function totalWhOf(byFuel: WhByFuel): number {
  return Object.values(byFuel).reduce((sum, amount) => sum + amount, 0);
}

/** Returns true if each fuel has the same energy in both. */
export function hasSameFuels(one: WhByFuel, other: WhByFuel): boolean {
  return PROVENANCES.every((fuel) => (one[fuel] ?? 0) === (other[fuel] ?? 0));
}
