/**
 * Matches the feed-in of an area's streets to the draw of its other streets in one quarter hour.
 *
 * @source docs/reference/region/exchange.md, "Matching"
 */
import { hashOf } from "../hash.ts";
import { addTo, least } from "../integers.ts";
import { type FuelAmounts, fuelAmountsOf, type Provenance } from "../market/provenance.ts";
import { type Wh, wh } from "../units.ts";
import type { Flow } from "./flows.ts";
import { partOfFuels } from "./fuels.ts";
import { bidOf } from "./prices.ts";
import type { ExchangePrices } from "./statement.ts";

/** The hexadecimal digits of a hash that make a quarter hour's lot. */
const LOT_DIGITS = 8;
const NO_FUELS: FuelAmounts = [];

/** The sums of an area in a quarter hour. */
export type AreaMatch = {
  readonly offered: bigint;
  readonly wanted: bigint;
  /** The matched energy, which is the smaller of `offered` and `wanted`. */
  readonly fuels: FuelAmounts;
};

/** The result of a quarter hour. */
export type Match = AreaMatch & {
  /** What each street gave if its position is positive, and otherwise what it took. */
  readonly exchanged: readonly FuelAmounts[];
};

/**
 * Matches one quarter hour. Each street takes part with its position, so it is never matched with itself.
 *
 * @param flows the flows of the area's streets, in ascending order of their ids
 * @param terms the terms of the quarter hour, or null if it has none
 */
export function matchQuarterHour(
  quarterHour: number,
  flows: readonly Flow[],
  terms: ExchangePrices | null,
): Match {
  const positions = flows.map((flow) => bidOf(flow, terms));
  const offers = positions.map((position) => (position > 0n ? position : 0n));
  const wants = positions.map((position) => (position < 0n ? -position : 0n));
  const offered = sumOf(offers);
  const wanted = sumOf(wants);
  const matched = least(offered, wanted);
  if (matched === 0n) return { offered, wanted, fuels: NO_FUELS, exchanged: flows.map(() => NO_FUELS) };
  const lot = lotOf(quarterHour);
  const given = divide(matched, offers, lot).map((share, place) => {
    const flow = flows[place];
    return share > 0n && flow?.kind === "included" ? partOfFuels(share, flow.fedIn) : null;
  });
  const pool = new Map<Provenance, bigint>();
  for (const part of given) for (const [fuel, amount] of part ?? NO_FUELS) addTo(pool, fuel, amount);
  const fuels = fuelAmountsOf((fuel) => pool.get(fuel) ?? 0n);
  const taken = divideFuels(fuels, divide(matched, wants, lot), lot);
  return { offered, wanted, fuels, exchanged: given.map((part, place) => part ?? taken[place] ?? NO_FUELS) };
}

/**
 * Divides `total` ≤ Σ `amounts` in proportion to the amounts, by largest remainder. If only some of the streets with
 * the same remainder can get a Wh, they get it in turn from the place that the lot names among them. Rotating the
 * order of all streets instead would favour the first of two streets that are adjacent in it.
 */
export function divide(total: bigint, amounts: readonly bigint[], lot: number): readonly bigint[] {
  const sum = sumOf(amounts);
  if (total === sum) return amounts;
  const shares = amounts.map((amount) => (total * amount) / sum);
  const left = Number(total - sumOf(shares));
  if (left === 0) return shares;
  const remainders = amounts.map((amount) => (total * amount) % sum);
  const cutOff = remainders.filter((remainder) => remainder > 0n).sort(descending)[left - 1] ?? 0n;
  const above = [...remainders.keys()].filter((place) => (remainders[place] ?? 0n) > cutOff);
  const tied = [...remainders.keys()].filter((place) => remainders[place] === cutOff);
  const start = lot % tied.length;
  for (const place of [...above, ...tied.slice(start), ...tied.slice(0, start)].slice(0, left))
    shares[place] = (shares[place] ?? 0n) + 1n;
  return shares;
}

/** Returns the first 32 bits of the SHA-256 of the quarter hour's number in decimal digits. */
export function lotOf(quarterHour: number): number {
  const digits = Uint8Array.from(String(quarterHour), (digit) => digit.charCodeAt(0));
  return Number.parseInt(hashOf(digits).slice(0, LOT_DIGITS), 16);
}

/** Divides each fuel in proportion to what the streets still have to get, so that streets and fuels both add up. */
function divideFuels(fuels: FuelAmounts, taken: readonly bigint[], lot: number): readonly FuelAmounts[] {
  const parts = taken.map((): (readonly [Provenance, Wh])[] => []);
  let open = taken;
  for (const [fuel, amount] of fuels) {
    const shares = divide(amount, open, lot);
    for (const [place, share] of shares.entries()) if (share > 0n) parts[place]?.push([fuel, wh(share)]);
    open = open.map((rest, place) => rest - (shares[place] ?? 0n));
  }
  return parts;
}

function sumOf(amounts: readonly bigint[]): bigint {
  let sum = 0n;
  for (const amount of amounts) sum += amount;
  return sum;
}

function descending(left: bigint, right: bigint): number {
  if (left === right) return 0;
  return left > right ? -1 : 1;
}
