/** Measures a start on an old ledger, after a power cut and after a clean stop. */
import { AGES, withAgedGateway } from "../agedLedger/agedGateway.ts";
import { startCosts, startCounts } from "../agedLedger/starts.ts";
import { type Figure, type Run, rounded } from "./figure.ts";

const ROUNDS = { whole: 5, quick: 1, smoke: 1 };
const MOST_BLOCKS = { atMost: 300 };

export async function measureStart({ program, size, tell }: Run): Promise<readonly Figure[]> {
  const { old, young } = AGES[size];
  const base = await withAgedGateway(young, tell, ({ stopped }) =>
    startCosts(program, stopped, ROUNDS[size]),
  );
  return withAgedGateway(old, tell, async ({ cut, stopped }) => {
    const { cpuMs } = await startCosts(program, cut, ROUNDS[size]);
    const afterCut = await startCounts(program, cut);
    const afterStop = await startCounts(program, stopped);
    return [
      {
        id: "start",
        what: `CPU time from start to metering after a power cut, relative to a clean start with a ledger of ${young.days} days`,
        unit: "×",
        value: cpuMs / base.cpuMs,
        target: { atMost: 2 },
        baseline: `${rounded(cpuMs)} vs. ${rounded(base.cpuMs)} ms`,
      },
      {
        id: "start",
        what: "blocks read before metering begins, after any kind of stop",
        unit: "",
        value: Math.max(afterCut.read, afterStop.read),
        target: MOST_BLOCKS,
        baseline: `${afterCut.read} after a power cut, ${afterStop.read} after a clean stop`,
      },
      {
        id: "start",
        what: "blocks recomputed because of one power cut, including the audit",
        unit: "",
        value: afterCut.recomputed,
        target: MOST_BLOCKS,
        baseline: `the ledger has ${old.days} days`,
      },
    ];
  });
}
