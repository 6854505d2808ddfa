/** The oracles. They know the true flows and the bills of a punctual twin, and nothing about how edso settles. */
import { isDeepStrictEqual } from "node:util";
import type { Bill } from "../../../agent/api/printed/bills.ts";
import { type Incident, mishapsOf, outagesOf, type StreetPlan, streetOf } from "./plan.ts";
import { type Outcome, simulate } from "./simulate.ts";
import { LIMITS, type Limit, limitedStreetOf, tacticOf } from "./tactics.ts";

/** Consecutive seeds draw their incidents for the same street, whose twin then runs only once. */
const SEEDS_PER_STREET = 4;

/**
 * The incidents of each property. With `bills`, outages change no bill. With `energy`, each Wh is settled once. With
 * `gain`, a home pays no less by being late.
 */
const INCIDENTS = { bills: outagesOf, energy: mishapsOf, gain: tacticOf } as const;

/** The twin that ran last. */
let kept: { readonly street: StreetPlan; readonly twin: Outcome } | undefined;

/** One run of a property. */
export type Work = {
  readonly property: keyof typeof INCIDENTS;
  readonly seed: number;
  readonly fixed?: Partial<StreetPlan>;
  /** The positions of the drawn incidents that happen. By default all do. */
  readonly only?: readonly number[];
};

/** How the last bills differ from the twin's after one home was late, in µcoin. */
export type Gain = {
  readonly limit: Limit;
  /** How much less the late home owes. */
  readonly microCoins: number;
  /** The largest difference of any home, in either direction. */
  readonly largestDifference: number;
};

/** What a run has found. */
export type Finding = {
  readonly work: Work;
  readonly street: Omit<StreetPlan, "terms">;
  readonly incidents: readonly Incident[];
  /** The energy that the ledger settled late, which shows that the incidents had an effect. */
  readonly lateWh: number;
  readonly gain: Gain | null;
  /** One sentence for each violation. */
  readonly violations: readonly string[];
  readonly log: readonly string[];
};

/** Draws a street and its incidents, and checks one property. */
export async function check(work: Work): Promise<Finding> {
  const { property, seed, fixed, only } = work;
  const streetSeed = Math.floor(seed / SEEDS_PER_STREET);
  const limit = property === "gain" ? LIMITS[streetSeed % LIMITS.length]! : null;
  // An island curtails whenever energy is short, so its bills may differ from the twin's.
  const mayBeIsland = property === "energy" || limit === "curtailment";
  const given = { ...fixed, ...(!mayBeIsland && { mode: "grid-tied" as const }) };
  const street = limit === null ? streetOf(streetSeed, given) : limitedStreetOf(streetSeed, limit, given);
  const incidents = INCIDENTS[property](street, seed).filter((_, place) => only?.includes(place) ?? true);
  const outcome = await simulate(street, incidents);

  const gain = limit === null ? null : gainOf(limit, incidents[0]!.home, await twinOf(street), outcome);
  const violations = [
    ...outcome.faults,
    ...lostEnergy(street, outcome),
    ...(property === "bills" ? differentBills(street, await twinOf(street), outcome) : []),
    ...(gain?.limit === "no limit" && gain.microCoins > 0
      ? [`the late home gains ${gain.microCoins} µcoin`]
      : []),
  ];
  const late = [...outcome.totals.values()].map(({ corrected }) => corrected.generated + corrected.consumed);
  const lateWh = Number(late.reduce((sum, energyWh) => sum + energyWh, 0n));
  const { terms: _, ...shown } = street;
  return { work, street: shown, incidents, lateWh, gain, violations, log: outcome.log };
}

function gainOf(limit: Limit, home: string, twin: Outcome, outcome: Outcome): Gain {
  const owed = ({ bills }: Outcome, name: string) =>
    Number(bills.get(name)!.at(-1)?.figures.dueMicroCoins ?? 0);
  const saved = (name: string) => owed(twin, name) - owed(outcome, name);
  const differences = [...twin.bills.keys()].map((name) => Math.abs(saved(name)));
  return { limit, microCoins: saved(home), largestDifference: Math.max(...differences) };
}

/** Runs a street without any incident. */
async function twinOf(street: StreetPlan): Promise<Outcome> {
  if (kept === undefined || !isDeepStrictEqual(kept.street, street))
    kept = { street, twin: await simulate(street, []) };
  return kept.twin;
}

/** The twin must also agree with the true flows, so that two wrong runs cannot agree. */
function differentBills(street: StreetPlan, twin: Outcome, outcome: Outcome): readonly string[] {
  const found = [...twin.faults, ...lostEnergy(street, twin)].map((violation) => `in the twin, ${violation}`);

  for (const [home, bills] of outcome.bills) {
    const expected = sumsOf(twin.bills.get(home)!);
    const actual = sumsOf(bills);
    for (const figure of new Set([...expected.keys(), ...actual.keys()])) {
      const right = expected.get(figure) ?? 0n;
      const billed = actual.get(figure) ?? 0n;
      if (billed !== right)
        found.push(`the bills of ${home} have ${billed} instead of ${right} as ${figure}`);
    }
  }
  return found;
}

/** Returns the figures of a home's bills that do not depend on the period in which an amount was billed. */
function sumsOf(bills: readonly Bill[]): ReadonlyMap<string, bigint> {
  const sum = (values: readonly (string | number)[]) =>
    values.reduce<bigint>((all, one) => all + BigInt(one), 0n);
  const last = bills.at(-1)?.figures;
  return new Map([
    ["the closing balance in µcoin", BigInt(last?.dueMicroCoins ?? 0)],
    ["the closing balance in cents", BigInt(last?.dueCents ?? 0)],
    [
      "the sum of the lines in µcoin",
      sum(bills.flatMap(({ figures }) => figures.lines.map((line) => line.microCoins))),
    ],
  ]);
}

/** The ledger must have each register's advance, and the bills must have the difference between the two. */
function lostEnergy({ mode }: StreetPlan, { trueFlows, totals, bills }: Outcome): readonly string[] {
  return [...trueFlows].flatMap(([home, { generatedWh, consumedWh }]) => {
    const { generated, consumed, corrected } = totals.get(home)!;
    const lines = bills.get(home)!.flatMap(({ figures }) => figures.lines);
    const energies = [
      ["generated", generatedWh, "the ledger has", Number(generated + corrected.generated)],
      ["consumed", consumedWh, "the ledger has", Number(consumed + corrected.consumed)],
    ] as const;
    const drawn = [
      "drew",
      consumedWh - generatedWh,
      "its bills have",
      lines.reduce((sum, { wh }) => sum + wh, 0),
    ] as const;

    // On an island, energy that nobody bought is on no bill.
    return [...energies, ...(mode === "grid-tied" ? [drawn] : [])]
      .filter(([, trueWh, , settledWh]) => settledWh !== trueWh)
      .map(
        ([did, trueWh, source, settledWh]) => `${home} ${did} ${trueWh} Wh, but ${source} ${settledWh} Wh`,
      );
  });
}
