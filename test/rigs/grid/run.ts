/** `npm run rig -- grid` checks source restrictions, energy and money in random intervals. */

import { figureTable } from "../../../agent/cli/shared/terminal/text.ts";
import { drawnSeed, parseFlags, runRig, type Totals, whole } from "../rig.ts";
import { checkRandomIntervals } from "./randomIntervals.ts";

const USAGE = "npm run rig -- grid [--intervals 10000] [--seed N]";
/** The number of intervals that are drawn at once. */
const BATCH = 500;

type Options = { readonly count: number; readonly seed: number };

process.exitCode = await runRig({ name: "grid", usage: USAGE, read, run });

function read(args: readonly string[]): Options {
  const { values } = parseFlags({
    args: [...args],
    options: { intervals: { type: "string", default: "10000" }, seed: { type: "string" } },
  });
  return {
    count: whole("intervals", values.intervals, 1),
    seed: values.seed === undefined ? drawnSeed() : whole("seed", values.seed),
  };
}

function run({ count, seed }: Options): Totals {
  const seen = new Map<string, number>();
  for (let first = 0; first < count; first += BATCH)
    for (const [what, times] of Object.entries(
      checkRandomIntervals(Math.min(BATCH, count - first), seed + first),
    ))
      seen.set(what, (seen.get(what) ?? 0) + times);
  const rows = [...seen].sort().map((row) => row.map(String));
  console.log(figureTable([`--seed ${seed}`, "checked"], rows).join("\n"));
  return { passed: count, failed: 0 };
}
