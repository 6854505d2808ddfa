/** Settles the intervals of an estimate as a registered community would, from the grid operator's allocation. */
import { floorDivided } from "../../core/integers.ts";
import { stepAt } from "../../core/market/policy.ts";
import type { Policy } from "../../core/membership/policy.ts";
import type { IntervalIndex } from "../../core/units.ts";
import { type Agreement, allocatorOf } from "../operator/schemes/allocator.ts";
import { WHOLE_PPM } from "../operator/schemes/proportional.ts";
import { SCHEMES, type SchemeName } from "../operator/schemes/schemes.ts";
import type { Home } from "./meterData/homes.ts";
import { add, emptyTally, type Tally } from "./tally.ts";

const MILLI_WH_PER_WH = 1_000;
const MILLI_WH_PER_KWH = 1_000_000n;

/** The scheme of an estimate, and what the homes would register under it. */
export type Registration = {
  readonly name: SchemeName;
  readonly agreement: Agreement;
  /** The file of shares, or null if none was given. */
  readonly path: string | null;
};

/** A home's thousandths of a Wh in one interval, or null if it has a gap. */
export type HomeEnergy = { readonly used: number; readonly made: number } | null;

/** Settles an interval, and adds each home's result to its tally. The intervals must be settled in order. */
export type IntervalSettler = (
  energies: readonly HomeEnergy[],
  interval: IntervalIndex,
  policy: Policy,
  tallies: readonly Tally[],
) => void;

type Energies = Record<"used" | "made" | "deficit" | "excess" | "bought" | "sold", number>;

/** Returns the agreement of homes that gave none. Under a fixed rule, all that ever import get equal shares. */
export function defaultAgreement(name: SchemeName, homes: readonly Home[]): Agreement {
  const buyers =
    SCHEMES[name].rule === "fixed" ? homes.filter(({ used }) => used?.milliWh.some(Boolean)) : [];
  return {
    shares: buyers.map(({ name: buyer }) => ({
      buyer,
      seller: null,
      ppm: Math.floor(WHOLE_PPM / buyers.length),
    })),
  };
}

export function schemeSettler(
  homes: readonly Home[],
  { name, agreement }: Registration,
  networkCharge: bigint,
): IntervalSettler {
  const scheme = SCHEMES[name];
  const allocate = allocatorOf(
    scheme,
    homes.map((home) => home.name),
    agreement,
  );
  const sums = homes.map((): Energies => ({ used: 0, made: 0, deficit: 0, excess: 0, bought: 0, sold: 0 }));
  return (energies, interval, policy, tallies) => {
    const flows = homes.map(({ isGridMeter }, at) => {
      const { used, made } = energies[at] ?? { used: 0, made: 0 };
      const offset = isGridMeter && !scheme.isNetted ? 0 : Math.min(used, made);
      return { used, made, deficit: used - offset, excess: made - offset };
    });
    const { bought, sold } = allocate({
      imports: flows.map(({ deficit }) => deficit),
      exports: flows.map(({ excess }) => excess),
    });
    const step = stepAt(policy, interval);
    const trade = policy.pricing === "auction" ? floorDivided(policy.floor + policy.cap, 2n) : step.trade;
    flows.forEach((flow, at) => {
      const own = { ...flow, bought: bought[at] ?? 0, sold: sold[at] ?? 0 };
      const atSupplier = (imported: number, exported: number) =>
        priced(imported, step.supplierSells) - priced(exported, step.supplierBuys);
      const fees = priced(own.bought, policy.fee);
      const networkCharges = priced(own.bought, networkCharge);
      const traded = priced(own.bought, trade) - priced(own.sold, trade);
      const { used, made, deficit, excess, bought: boughtWh, sold: soldWh } = wholeWh(sums[at] ?? own, own);
      add(tallies[at] ?? emptyTally(), {
        cost: atSupplier(own.deficit - own.bought, own.excess - own.sold) + traded + fees + networkCharges,
        costAlone: atSupplier(own.deficit, own.excess),
        owed: 0n,
        fees,
        networkCharges,
        used,
        made,
        deficit,
        excess,
        bought: boughtWh,
        sold: soldWh,
      });
    });
  };
}

/** Returns the price of some energy, rounded to the nearest micro-unit. */
function priced(milliWh: number, price: bigint): bigint {
  return milliWh === 0 ? 0n : floorDivided(BigInt(milliWh) * price + MILLI_WH_PER_KWH / 2n, MILLI_WH_PER_KWH);
}

/** Adds an interval to a home's sums, and returns by how much their rounded values grew. */
function wholeWh(sums: Energies, added: Energies): Record<keyof Energies, bigint> {
  const grown = (key: keyof Energies) => {
    const before = Math.round(sums[key] / MILLI_WH_PER_WH);
    sums[key] += added[key];
    return BigInt(Math.round(sums[key] / MILLI_WH_PER_WH) - before);
  };
  return {
    used: grown("used"),
    made: grown("made"),
    deficit: grown("deficit"),
    excess: grown("excess"),
    bought: grown("bought"),
    sold: grown("sold"),
  };
}
