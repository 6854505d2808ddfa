/**
 * Plans the mode "restart", which has two sequences of faults that random crashes almost never produce. The network is
 * reliable and no gateway is malicious, so that the street makes the blocks that both sequences need.
 */
import { type Draw, drawFor } from "./draw.ts";
import type { Crash, DiskFault, Scenario } from "./scenario.ts";

/** The interval in which a gateway first loses its votes. It has voted for one block by then. */
const FIRST_LOSS_INTERVAL = 1;
/** The interval of the second loss. The gateway needs the time in between to rejoin and to vote again. */
const SECOND_LOSS_INTERVAL = 4;
/** The interval in which another gateway restarts with its clock set back. */
const CLOCK_RESET_INTERVAL = 5;
/** The faults last until that gateway has measured a whole interval by its wrong clock. */
const FAULTY_INTERVALS = 8;

/**
 * Adds the restarts to a plan that has no faults yet.
 *
 * One gateway loses its votes twice, so the chain that it fetches the second time contains its first rejoin request.
 * Another gateway keeps its disk, but its clock restarts in an interval that it has already signed.
 */
export function withRestarts(plan: Scenario): Scenario {
  const { seed, members, intervalMs } = plan;
  const draw = drawFor(seed, `restart ${members}`);
  const all = Array.from({ length: members }, (_, index) => index);
  const [forgetful, setBack = forgetful] = draw.some(all, 2) as [number, number?];
  const losses = [FIRST_LOSS_INTERVAL, SECOND_LOSS_INTERVAL].map((interval) =>
    powerCut(draw, intervalMs, { interval, member: forgetful, disk: draw.one(["rot", "wipe"]) }),
  );
  const reset = powerCut(draw, intervalMs, {
    interval: CLOCK_RESET_INTERVAL,
    member: setBack,
    disk: "cache-only",
  });
  const offsetMs = -Math.round(draw.within(2, 4) * intervalMs);
  return {
    ...plan,
    faultsEndMs: FAULTY_INTERVALS * intervalMs,
    crashes: [...losses, reset],
    clockSteps: [{ atMs: reset.atMs + reset.downMs / 2, member: setBack, offsetMs }],
    hasReturns: true,
  };
}

/** Returns a short power cut that begins and ends within the given interval. */
function powerCut(
  draw: Draw,
  intervalMs: number,
  {
    interval,
    member,
    disk,
  }: { readonly interval: number; readonly member: number; readonly disk: DiskFault },
): Crash {
  const atMs = (interval + draw.within(0.4, 0.7)) * intervalMs;
  return { atMs, downMs: draw.within(0.05, 0.2) * intervalMs, members: [member], disk };
}
