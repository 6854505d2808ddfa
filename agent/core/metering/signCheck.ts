/**
 * Checks that a meter counts in the direction that its role needs, by comparing the sign of its power with
 * the counter that advances.
 *
 * @source docs/reference/meter-faults.md, "Counting direction"
 */
import type { MeterRole } from "../membership/enrolment.ts";

/** The direction of flow. Import is from the grid or a source into the household's load. */
export type FlowDirection = "import" | "export";

/** One sample of a meter, with the configured `invert` applied. */
export type SignSample = {
  /** Positive for import. Null if the meter does not report power. */
  readonly activePowerW: number | null;
  /** The cumulative import, or null if the meter has no such register. */
  readonly importWh: number | null;
  readonly exportWh: number | null;
};

/** The result of the check. */
export type SignFinding =
  /** Power and counter agree, and the direction matches the role. */
  | { readonly kind: "agrees"; readonly direction: FlowDirection }
  /**
   * Power and counter agree, but the role allows both directions. The installer must confirm the current
   * direction.
   */
  | { readonly kind: "ask"; readonly direction: FlowDirection }
  /** Power and counter agree, but the direction is the opposite of what the role needs. */
  | { readonly kind: "reversed"; readonly direction: FlowDirection }
  /**
   * Power flows in one direction while the counter of the other advances. No way of mounting the meter
   * explains that.
   */
  | { readonly kind: "contradicts"; readonly power: FlowDirection; readonly counter: FlowDirection }
  /** Both counters advance while the power keeps its direction. */
  | { readonly kind: "both-ways" }
  /** Power flows, but no counter has advanced yet. */
  | { readonly kind: "no-advance" }
  /** The power is too low to determine a direction. */
  | { readonly kind: "no-current" };

/** Below this power, a meter shows only noise or an inverter's standby consumption at night. */
export const MIN_POWER_W = 50;

/**
 * Checks the direction in which a meter counts.
 *
 * @param samples the meter's samples, oldest first
 * @param role null if the role is unknown
 */
export function checkSign(samples: readonly SignSample[], role: MeterRole | null): SignFinding {
  const steady = steadyEnd(samples);
  const [sample] = steady;
  if (sample === undefined) return { kind: "no-current" };
  const [counter, other] = advanced(steady);
  if (counter === undefined) return { kind: sample.activePowerW === null ? "no-current" : "no-advance" };
  if (other !== undefined) return { kind: "both-ways" };
  const power = flowOf(sample) ?? counter;
  if (power !== counter) return { kind: "contradicts", power, counter };
  const wanted = wantedDirection(role);
  if (wanted === null) return { kind: "ask", direction: counter };
  return { kind: wanted === counter ? "agrees" : "reversed", direction: counter };
}

/** Returns true if more samples would not change the finding. */
export function isSignSettled({ kind }: SignFinding): boolean {
  return kind !== "both-ways" && kind !== "no-advance" && kind !== "no-current";
}

/**
 * Returns the latest samples that have a steady direction. Anything counted before the flow reversed or was
 * too low says nothing about the current flow.
 */
function steadyEnd(samples: readonly SignSample[]): readonly SignSample[] {
  const last = samples.at(-1);
  if (last === undefined || isIdle(last)) return [];
  const turn = samples.findLastIndex((sample) => isIdle(sample) || flowOf(sample) !== flowOf(last));
  // Skip one more sample, because a counter may show energy from before the reversal with a short delay.
  return samples.slice(turn < 0 ? 0 : Math.min(turn + 2, samples.length - 1));
}

function isIdle({ activePowerW }: SignSample): boolean {
  return activePowerW !== null && Math.abs(activePowerW) < MIN_POWER_W;
}

function flowOf({ activePowerW }: SignSample): FlowDirection | null {
  if (activePowerW === null) return null;
  return activePowerW > 0 ? "import" : "export";
}

function advanced(samples: readonly SignSample[]): readonly FlowDirection[] {
  const first = samples.at(0);
  const last = samples.at(-1);
  const has = (before: number | null = null, after: number | null = null) =>
    before !== null && after !== null && after > before;
  return [
    ...(has(first?.importWh, last?.importWh) ? (["import"] as const) : []),
    ...(has(first?.exportWh, last?.exportWh) ? (["export"] as const) : []),
  ];
}

function wantedDirection(role: MeterRole | null): FlowDirection | null {
  switch (role) {
    case "consumption":
      return "import";
    case "generation":
      return "export";
    case "grid":
    case null:
      return null;
    default:
      return role satisfies never;
  }
}
