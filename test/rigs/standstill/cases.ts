/** The named cases of the simulation, and the line that it prints for each run. */
import { type Comparison, compare } from "./compare.ts";
import { conductOf, MISBEHAVIOURS, type Misbehaviour } from "./misbehaviour.ts";
import { drawPlan, type Fixed, INTERVALS_PER_DAY, type Plan, planWithMisbehaviour, WAIT_MS } from "./plan.ts";
import { runWithoutStandstill } from "./simulate.ts";

const THREE_DAYS = 3 * INTERVALS_PER_DAY;
/** Besides the wait, a misbehaving member can cost the street the rounds in which it is the DSO. */
const LONGEST_ROUND_MS = 60_000;

/** The cases in which all members are honest. */
export const HONEST_CASES = {
  "30-intervals-4": { homes: 4, length: 30, dsoOutage: null },
  "30-intervals-20": { homes: 20, length: 30, dsoOutage: null },
  "3-days-4": { homes: 4, length: THREE_DAYS, dsoOutage: null },
  "3-days-20": { homes: 20, length: THREE_DAYS, dsoOutage: null },
  "38-days-4": { homes: 4, length: 38 * INTERVALS_PER_DAY, dsoOutage: null },
  "dso-cut-off": { homes: 4, length: THREE_DAYS, dsoOutage: "cut-off" },
  "dso-restarts": { homes: 4, length: THREE_DAYS, dsoOutage: "restart" },
} as const satisfies Record<string, Fixed>;

/** The street in which one member misbehaves, unless the command line gives another. */
export const MISBEHAVIOUR_STREET: Fixed = { homes: 4, length: THREE_DAYS };

/** One run with a standstill. */
export type Result = Comparison & { readonly name: string; readonly plan: Plan };

/** Runs the plan of a seed. If `fixed` asks for an outage of the DSO, another DSO must take over. */
export async function runHonest(name: string, seed: number, fixed: Fixed = {}): Promise<Result> {
  const plan = drawPlan(seed, fixed);
  const compared = await compare(plan);

  const hasChanged = compared.recalls.some(({ home }) => home === compared.failedDso);
  const unmet = fixed.dsoOutage && !hasChanged ? ["the DSO did not change during the catch-up"] : [];
  return { ...compared, name, plan, violations: [...compared.violations, ...unmet] };
}

/** Runs one street with only honest members, and then with each misbehaviour, which may delay it by the wait. */
export async function* runMisbehaviours(
  seed: number,
  fixed: Fixed,
  kinds: readonly Misbehaviour[] = MISBEHAVIOURS,
): AsyncGenerator<Result> {
  const honestPlan = planWithMisbehaviour(seed, fixed, null);
  const expected = await runWithoutStandstill(honestPlan.street);
  const honest = await compare(honestPlan, expected);
  yield { ...honest, name: "no misbehaviour", plan: honestPlan };

  for (const kind of kinds) {
    const plan = planWithMisbehaviour(seed, fixed, kind);
    const compared = await compare(plan, expected);
    const addedMs = (compared.delayMs ?? 0) - (honest.delayMs ?? 0);
    const late =
      addedMs > WAIT_MS + LONGEST_ROUND_MS ? [`it held the street up for ${seconds(addedMs)}`] : [];
    const name = `${kind} (${plan.street.balancedHome} ${conductOf(kind).does})`;
    yield { ...compared, name, plan, violations: [...compared.violations, ...late] };
  }
}

/** Returns the line for a run, followed by its violations. */
export function resultText({ name, plan, violations, ...result }: Result): string {
  const { seed, homes, market } = plan.street;
  const { fromMs, untilMs, returns, onlyReachable } = plan.standstill;
  const facts = [
    `${homes} homes`,
    market,
    ...(onlyReachable === null ? [] : [`only ${onlyReachable} reachable`]),
    `${((untilMs - fromMs) / 3_600_000).toFixed(1)} h`,
    `last home back after ${seconds(returns.at(-1)!.atMs - untilMs)}`,
    ...(result.failedDso === null ? [] : [`DSO ${result.failedDso} failed`]),
    result.delayMs === null ? "stalled" : `caught up after ${seconds(result.delayMs)}`,
    `${result.tradedWh} of ${result.expectedTradedWh} Wh traded`,
    `honest DSOs recalled: ${result.honestRecalls.length}`,
  ];
  const line = `${name}, seed ${seed}: ${violations.length === 0 ? "ok" : "FAILED"}; ${facts.join(", ")}`;
  return [line, ...violations.map((violation) => `  ${violation}`)].join("\n");
}

/** Formats a duration. */
export function seconds(durationMs: number): string {
  return `${(durationMs / 1_000).toFixed(1)} s`;
}
