/** The oracle: a street with a standstill must end with the money and the energy of the same street without it. */
import { flowsOf } from "./market.ts";
import { homeNames, type Plan, type StreetPlan } from "./plan.ts";
import {
  type Books,
  type Outcome,
  type PowerCut,
  type Recall,
  runWithoutStandstill,
  runWithStandstill,
} from "./simulate.ts";

/** The result of one plan. */
export type Comparison = Omit<Outcome, "books" | "faults"> & {
  readonly tradedWh: bigint;
  readonly expectedTradedWh: bigint;
  /** The recalls of DSOs that were honest and connected. */
  readonly honestRecalls: readonly Recall[];
  /** One sentence for each violation. */
  readonly violations: readonly string[];
};

/** Runs a plan and compares it with `expected`, which by default comes from a new run without the standstill. */
export async function compare(plan: Plan, expected?: Books): Promise<Comparison> {
  const { books, faults, ...outcome } = await runWithStandstill(plan);
  const without = expected ?? (await runWithoutStandstill(plan.street, outcome.powerCuts));
  const misbehaving = plan.standstill.misbehaving?.home;
  const honestRecalls = outcome.recalls.filter(
    ({ home }) => home !== misbehaving && home !== outcome.failedDso,
  );

  const violations = [
    ...unmeteredEnergy(plan.street, outcome.powerCuts, without),
    ...faults,
    ...(outcome.delayMs === null ? ["the street did not catch up"] : []),
    ...differences(without, books, misbehaving),
    // The round that was running when the quorum was lost has timed out, so the first block may follow a recall.
    ...honestRecalls
      .filter(({ block }) => block > 1)
      .map(({ home, block }) => `the honest DSO ${home} was recalled in block ${block} after the standstill`),
  ];
  return {
    ...outcome,
    honestRecalls,
    tradedWh: tradedWh(books),
    expectedTradedWh: tradedWh(without),
    violations,
  };
}

/** Checks the run without a standstill against the true flows, so that two wrong runs cannot agree. */
function unmeteredEnergy(
  plan: StreetPlan,
  powerCuts: readonly PowerCut[],
  { totals }: Books,
): readonly string[] {
  const flows = flowsOf(plan);
  return homeNames(plan.homes).flatMap((home) => {
    const isCut = (interval: number) =>
      powerCuts.some((cut) => cut.home === home && cut.interval === interval);
    const metered = flows.get(home)!.filter((_, interval) => !isCut(interval));
    const generatedWh = metered.reduce((sum, flow) => sum + flow.generatedWh, 0);
    const consumedWh = metered.reduce((sum, flow) => sum + flow.consumedWh, 0);
    const { generated, consumed } = totals.get(home)!;
    const isRight = generated === BigInt(generatedWh) && consumed === BigInt(consumedWh);
    return isRight ? [] : [`even without the standstill, not all energy of ${home} was settled on time`];
  });
}

/** A misbehaving home may lose its own readings, but it never traded, so no balance may change. */
function differences(expected: Books, actual: Books, misbehaving: string | undefined): readonly string[] {
  const found: string[] = [];
  for (const account of new Set([...expected.balances.keys(), ...actual.balances.keys()])) {
    const right = expected.balances.get(account) ?? 0n;
    const balance = actual.balances.get(account) ?? 0n;
    if (balance !== right) found.push(`the balance of ${account} is ${balance} µcoin instead of ${right}`);
  }

  for (const [home, right] of expected.totals) {
    if (home === misbehaving) continue;
    const totals = actual.totals.get(home)!;
    for (const total of ["sold", "bought", "generated", "consumed"] as const)
      if (totals[total] !== right[total])
        found.push(`${home} ${total} ${totals[total]} Wh on time instead of ${right[total]}`);
    for (const total of ["generated", "consumed"] as const)
      if (totals.corrected[total] !== right.corrected[total])
        found.push(
          `${home} ${total} ${totals.corrected[total]} Wh late instead of ${right.corrected[total]}`,
        );
  }
  return found;
}

function tradedWh({ totals }: Books): bigint {
  return [...totals.values()].reduce((sum, { sold }) => sum + sold, 0n);
}
