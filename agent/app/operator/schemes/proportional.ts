/** The proportional rule of a grid operator. All energy is in whole thousandths of a Wh. */
import { shareOut } from "../../../core/market/split.ts";
import { wh } from "../../../core/units.ts";

/** Shares and participation factors are in millionths, because Spain's coefficients have six decimals. */
export const WHOLE_PPM = 1_000_000;

/** The energy of each participant in one interval. Both lists have the same order, and no value is negative. */
export type Flows = { readonly imports: readonly number[]; readonly exports: readonly number[] };

/** What each participant buys and sells in one interval. Both lists have the same sum. */
export type Allocation = { readonly bought: readonly number[]; readonly sold: readonly number[] };

/**
 * Shares the smaller of the total import and the total export, on each side in proportion to the participants'
 * energy.
 *
 * @param factorsPpm the part of each participant's energy that takes part, which is all of it by default
 * @source docs/reference/schemes.md
 */
export function allocateProportionally(flows: Flows, factorsPpm: readonly number[] = []): Allocation {
  const eligible = (all: readonly number[]) => all.map((one, at) => partOf(one, factorsPpm[at] ?? WHOLE_PPM));
  const imports = eligible(flows.imports);
  const exports = eligible(flows.exports);
  const shared = Math.min(total(imports), total(exports));
  return { bought: divided(shared, imports), sold: divided(shared, exports) };
}

/** Divides energy in proportion to the weights, whose sum must not be smaller. */
export function divided(milliWh: number, weights: readonly number[]): readonly number[] {
  if (milliWh === 0) return weights.map(() => 0);
  const amounts = weights.map((weight) => wh(BigInt(weight)));
  return shareOut(wh(BigInt(milliWh)), amounts).map(Number);
}

/** Returns a part of some energy, rounded down. */
export function partOf(milliWh: number, ppm: number): number {
  return ppm === WHOLE_PPM ? milliWh : Number((BigInt(milliWh) * BigInt(ppm)) / BigInt(WHOLE_PPM));
}

export function total(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0);
}
