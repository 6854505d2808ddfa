/** Decides what the picture of the street shows of each home, and which homes it draws large. */

import type { StreetView } from "../../../api/household/accounts.ts";
import type { HomeView } from "../../../api/household/now.ts";

/** So many houses fit side by side on a phone, with their names. */
const MAX_LARGE = 5;

/** A home, as this household may see it. The energies are only those of the trades between the two. */
export type House = {
  readonly name: string;
  readonly isOwn: boolean;
  readonly isOnline: boolean;
  readonly isDso: boolean;
  readonly hasConfirmed: boolean;
  /** The energy that this household has sold to that home. */
  readonly soldWh: number;
  /** The energy that this household has bought from that home. */
  readonly boughtWh: number;
};

type Home = Pick<HomeView, "name" | "dso" | "neighbours" | "confirmedBy">;

/** Returns the own home, and then the others by name. A home that has traded and then left is among them. */
export function housesOf(home: Home, pairs: StreetView["pairs"]): readonly House[] {
  const online = new Map(home.neighbours?.map(({ name, isOnline }) => [name, isOnline]));
  const sold = new Map(pairs.filter(({ from }) => from === home.name).map(({ to, wh }) => [to, wh]));
  const bought = new Map(pairs.filter(({ to }) => to === home.name).map(({ from, wh }) => [from, wh]));

  const others = [...online.keys(), ...sold.keys(), ...bought.keys()].sort((one, other) =>
    one.localeCompare(other, "en", { numeric: true }),
  );
  return [...new Set([home.name, ...others])].map((name) => ({
    name,
    isOwn: name === home.name,
    isOnline: online.get(name) ?? true,
    isDso: name === home.dso,
    hasConfirmed: home.confirmedBy?.includes(name) ?? false,
    soldWh: sold.get(name) ?? 0,
    boughtWh: bought.get(name) ?? 0,
  }));
}

export function tradedWh({ soldWh, boughtWh }: House): number {
  return soldWh + boughtWh;
}

/**
 * Divides the result of {@link housesOf} into a row of large houses, with the own one in its middle, and the rest. The
 * DSO is always large, and the largest trades come next. The row keeps the order of the names, so that the houses of
 * a small street never change places.
 */
export function rowsOf(houses: readonly House[]): Readonly<Record<"large" | "small", readonly House[]>> {
  const others = houses.slice(1);
  const chosen = [...others]
    .sort(
      (one, other) =>
        Number(other.isDso) - Number(one.isDso) ||
        tradedWh(other) - tradedWh(one) ||
        Number(one.isOnline) - Number(other.isOnline),
    )
    .slice(0, MAX_LARGE - 1);

  const large = others.filter((house) => chosen.includes(house));
  large.splice(large.length >> 1, 0, ...houses.slice(0, 1));
  return { large, small: others.filter((house) => !chosen.includes(house)) };
}
