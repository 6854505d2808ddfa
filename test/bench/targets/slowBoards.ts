/** Counts the recalls of an honest DSO in a large street on slow boards, in the deterministic simulator. */
import { sharedWorkPlugin } from "../../rigs/sim/sharedWorkPlugin.ts";
import type { runSlowStreet, SlowOutcome, SlowPlan } from "../../rigs/sim/slow/slowStreet.ts";
import { withPlantedBug } from "../../support/sources/plantedBug.ts";
import type { Figure, Run, Size } from "./figure.ts";

type Simulator = { readonly runSlowStreet: typeof runSlowStreet };

const SLOWDOWN = 10;
const SLOW_BOARDS = ["all", "dso", "voters"] as const;
/** This halt is long enough for two blocks of the largest size and for late readings after them. */
const HALT = { haltedIntervals: 8, blocks: 3 } as const;

const SIZES = {
  whole: { members: 100, blocks: 3, halts: SLOW_BOARDS, deadDsoIn: [20, 100, 200] },
  quick: { members: 100, blocks: 1, halts: ["all"], deadDsoIn: [20, 100] },
  smoke: { members: 10, blocks: 1, halts: ["all"], deadDsoIn: [10] },
} as const satisfies Record<Size, unknown>;

/**
 * Counts the recalls from the first block after a start on. The baseline counts those with the timer of b4f8edfa. It
 * always simulates the sources of this checkout, whatever `run.program` is.
 */
export async function measureRecalls(run: Run): Promise<readonly Figure[]> {
  const measure = (simulator: Simulator) => [recallsFigure(simulator, run)];
  return withPlantedBug("test/rigs/sim/slow/slowStreet.ts", [], measure, [sharedWorkPlugin()]);
}

function recallsFigure(simulator: Simulator, { size, tell }: Run): Figure {
  const { members, blocks, halts, deadDsoIn } = SIZES[size];
  const simulate = (changes: Partial<SlowPlan>): SlowOutcome["blocks"] => {
    const outcome = simulator.runSlowStreet({ members, blocks, slowdown: SLOWDOWN, slow: "all", ...changes });
    tell(`recalls: ${JSON.stringify(changes)} decided in rounds ${outcome.blocks.map(({ round }) => round)}`);
    return outcome.blocks;
  };
  const steady = SLOW_BOARDS.flatMap((slow) => simulate({ slow }));
  const released = SLOW_BOARDS.flatMap((slow) => simulate({ slow, releasedShare: 1 }));
  // The halt itself ends round 0 of the first block.
  const afterHalt = halts.flatMap((slow) =>
    simulate({ slow, ...HALT }).map(({ round }, index) => ({ round: index === 0 ? round - 1 : round })),
  );
  const deadDso = deadDsoIn.map((count) => {
    const [block] = simulate({ members: count, blocks: 1, dsoDiesAt: 1 });
    return `${Math.round(block!.suspectedAfterMs! / 1_000)} s with ${count}`;
  });
  return {
    id: "recalls",
    what: `recalls of an honest DSO, ${members} members whose work takes ${SLOWDOWN} times as long`,
    unit: "",
    value: recallsIn([...steady, ...afterHalt]),
    target: { atMost: 0 },
    baseline: [
      `simulated boards (all, only the DSO, or half of the voters slow), ${steady.length} blocks after a start and ${afterHalt.length} after a halt`,
      `the round timer of release b4f8edfa causes ${recallsIn(released)} after a start`,
      `a dead DSO is noticed after ${deadDso.join(", ")} members`,
    ].join("; "),
  };
}

function recallsIn(blocks: readonly { readonly round: number }[]): number {
  return blocks.reduce((sum, { round }) => sum + round, 0);
}
