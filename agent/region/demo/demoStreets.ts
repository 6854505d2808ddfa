/** The region of the demo: 20 streets in three areas, and what goes wrong in four of them. */
import type { RegionSettings } from "../region.ts";
import type { StreetAssets } from "../simulation/streetEnergy.ts";

export const DEMO_SETTINGS: RegionSettings = {
  name: "Demo region",
  timeZone: "Europe/Berlin",
  currency: "EUR",
};
export const DEMO_AREAS = ["hills", "town", "valley"] as const;

/** What sets a street apart. `own-admin` has a GridAdmin who has not deployed the new prices. */
export type Trait = "feed-in-limit" | "islanded" | "stops" | "forks" | "never-uploads" | "own-admin";

export type DemoStreet = {
  readonly name: string;
  readonly area: (typeof DEMO_AREAS)[number];
  readonly assets: StreetAssets;
  readonly trait: Trait | null;
};

/** The number of households, and the power in kW of solar roofs, wind, hydro, biogas and batteries. */
type Sizes = readonly [
  households: number,
  solar: number,
  wind: number,
  hydro: number,
  biogas: number,
  reserve: number,
];

// biome-ignore format: a row a street
export const DEMO_STREETS: readonly DemoStreet[] = [
  street("ridge-way",      "hills",  [18,  70,  90,  0,  0, 35]),
  street("beacon-lane",    "hills",  [26,  60, 150,  0,  0, 45], "feed-in-limit"),
  street("quarry-road",    "hills",  [42,  55,   0,  0,  0, 40]),
  street("heather-close",  "hills",  [14,  48,   0,  0,  0, 25], "stops"),
  street("high-street",    "hills",  [85,  60,   0,  0,  0, 20]),
  street("summit-farms",   "hills",  [ 8,  22,  10,  0,  3,  0], "islanded"),
  street("market-square",  "town",   [120, 90,   0,  0,  0, 30]),
  street("station-road",   "town",   [96, 110,   0,  0,  0, 50]),
  street("birch-road",     "town",   [34, 150,   0,  0,  0, 60]),
  street("school-lane",    "town",   [28, 210,   0,  0,  0, 70], "feed-in-limit"),
  street("canal-walk",     "town",   [64,  70,   0, 18,  0, 30], "own-admin"),
  street("garden-estate",  "town",   [52, 190,   0,  0,  0, 90]),
  street("tannery-court",  "town",   [12,  20,   0,  0,  0,  5], "never-uploads"),
  street("mill-lane",      "valley", [22,  45,   0, 32,  0, 30]),
  street("orchard-road",   "valley", [31, 140,   0,  0,  0, 55]),
  street("dairy-farms",    "valley", [11,  95,   0,  0, 24, 40]),
  street("bridge-street",  "valley", [74,  50,   0,  0,  0, 25]),
  street("meadow-view",    "valley", [38,  85,   0,  0,  0, 45]),
  street("ferry-road",     "valley", [19,  40,   0,  0,  0, 20], "forks"),
  street("church-lane",    "valley", [58,  35,   0,  0,  0, 10]),
];

function street(
  name: string,
  area: DemoStreet["area"],
  sizes: Sizes,
  trait: Trait | null = null,
): DemoStreet {
  const [households, solar, wind, hydro, biogas, reserve] = sizes;
  const powers = {
    solarW: solar * 1_000,
    windW: wind * 1_000,
    hydroW: hydro * 1_000,
    biogasW: biogas * 1_000,
  };
  return { name, area, assets: { households, ...powers, reserveW: reserve * 1_000 }, trait };
}
