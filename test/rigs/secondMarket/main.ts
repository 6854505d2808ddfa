/**
 * `npm run rig -- second-market` lets both markets settle the same random intervals, and as many late readings and
 * sellers' fuels. It prints each disagreement with its input and both results.
 */
import { drawnSeed, leftOut, oneOf, parseFlags, runRig, type Totals, whole } from "../rig.ts";
import { caseOf, caseOfLate, claimCases, compare, drawIntervals, drawLate, tariffCases } from "./compare.ts";
import { drawGridIntervals } from "./drawGrid.ts";
import { lackingForSecond, PLANTED_FAULTS, type PlantedFault } from "./settleSecond.ts";
import { whatWasSeen, whatWasSeenLate } from "./whatWasSeen.ts";

type Options = { readonly count: number; readonly seed: number; readonly plant: PlantedFault | undefined };

const USAGE = `npm run rig -- second-market [--intervals 10000] [--seed N] [--plant ${PLANTED_FAULTS.join("|")}]`;
/** The number of intervals for one process of the second market. */
const BATCH = 500;
/** The kinds of case: intervals, intervals with grid services, late readings and sellers. */
const KINDS = 4;
/** This many disagreements are printed. The others are only counted. */
const MOST_PRINTED = 5;

process.exitCode = await runRig({ name: "second-market", usage: USAGE, read, run });

function read(args: readonly string[]): Options {
  const { intervals, seed, plant } = parseFlags({
    args: [...args],
    options: {
      intervals: { type: "string", default: "10000" },
      seed: { type: "string" },
      plant: { type: "string" },
    },
  }).values;
  return {
    count: whole("intervals", intervals, 1),
    seed: seed === undefined ? drawnSeed() : whole("seed", seed),
    plant: plant === undefined ? undefined : oneOf("plant", plant, PLANTED_FAULTS),
  };
}

function run({ count, seed, plant }: Options): Totals | number {
  const lacking = lackingForSecond();
  if (lacking !== null) return leftOut("the second market", lacking);
  const planted = plant === undefined ? "" : `, planted ${plant}`;
  console.log(
    `second-market: ${count} intervals, as many with a grid, with tariffs, late readings and sellers' fuels, --seed ${seed}${planted}`,
  );
  const seen = new Map<string, number>();
  let failed = 0;
  for (let first = 0; first < count; first += BATCH) {
    const size = Math.min(BATCH, count - first);
    const intervals = drawIntervals(size, seed + first);
    const late = drawLate(size, seed + first);
    const others = [...claimCases(size, seed + first), ...tariffCases(size, seed + first)];
    const withGrid = drawGridIntervals(size, seed + first).map(caseOf);
    const found = compare([...intervals.map(caseOf), ...withGrid, ...late.map(caseOfLate), ...others], plant);
    for (const text of found.slice(0, Math.max(0, MOST_PRINTED - failed)))
      console.log(`disagreement\n${text}`);
    failed += found.length;
    for (const [name, times] of [...whatWasSeen(intervals), ...whatWasSeenLate(late)])
      seen.set(name, (seen.get(name) ?? 0) + times);
  }
  for (const [name, times] of seen) console.log(`${String(times).padStart(7)}  ${name}`);
  return { passed: KINDS * count - failed, failed };
}
