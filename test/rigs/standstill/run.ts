/** `npm run rig -- standstill` compares the money of simulated streets with and without a standstill. */
import { drawnSeed, oneOf, parseFlags, runRig, valueFlag, whole } from "../rig.ts";
import {
  HONEST_CASES,
  MISBEHAVIOUR_STREET,
  type Result,
  resultText,
  runHonest,
  runMisbehaviours,
  seconds,
} from "./cases.ts";
import { MISBEHAVIOURS } from "./misbehaviour.ts";
import { type Fixed, LONGEST_STANDSTILL } from "./plan.ts";

const HONEST = Object.keys(HONEST_CASES) as readonly (keyof typeof HONEST_CASES)[];
const CASES = ["random", ...HONEST, "misbehaviours", ...MISBEHAVIOURS] as const;

type Options = ReturnType<typeof readOptions>;

process.exitCode = await runRig({
  name: "standstill",
  usage: `npm run rig -- standstill [CASE…] [--seed N] [--seeds N] [--homes N] [--intervals N] [--log]
The cases are ${CASES.join(", ")}.
The default is random, for which the seed determines everything. The case misbehaviours runs all that follow it.
--seeds runs each case with that many consecutive seeds, and --log prints each plan and the gateways' logs.`,
  read: readOptions,
  run: async (options) => {
    let passed = 0;
    let failed = 0;
    let longest: Result | null = null;
    for await (const result of resultsOf(options)) {
      console.log(resultText(result));
      if (options.printsLog) console.log([JSON.stringify(result.plan), ...result.log].join("\n"));
      if (result.violations.length === 0) passed += 1;
      else failed += 1;
      if (result.plan.standstill.misbehaving !== null && (result.delayMs ?? 0) > (longest?.delayMs ?? 0))
        longest = result;
    }

    if (longest !== null)
      console.log(`longest delay: ${seconds(longest.delayMs ?? 0)}, with ${longest.name}`);
    return { passed, failed, what: "runs" };
  },
});

function readOptions(args: readonly string[]) {
  const { values, positionals } = parseFlags({
    args: [...args],
    allowPositionals: true,
    options: {
      seed: valueFlag(drawnSeed()),
      seeds: valueFlag(1),
      homes: { type: "string" },
      intervals: { type: "string" },
      log: { type: "boolean", default: false },
    },
  });
  const fixed: Fixed = {
    ...(values.homes !== undefined && { homes: whole("homes", values.homes, 2, 200) }),
    ...(values.intervals !== undefined && {
      length: whole("intervals", values.intervals, 2, LONGEST_STANDSTILL),
    }),
  };
  return {
    cases: (positionals.length === 0 ? ["random"] : positionals).map((name) => oneOf("case", name, CASES)),
    firstSeed: whole("seed", values.seed),
    seeds: whole("seeds", values.seeds, 1),
    fixed,
    printsLog: values.log,
  };
}

async function* resultsOf({ cases, firstSeed, seeds, fixed }: Options): AsyncGenerator<Result> {
  const kinds = MISBEHAVIOURS.filter((kind) => cases.includes(kind) || cases.includes("misbehaviours"));
  for (let seed = firstSeed; seed < firstSeed + seeds; seed += 1) {
    if (cases.includes("random")) yield await runHonest("random", seed, fixed);
    for (const name of HONEST)
      if (cases.includes(name)) yield await runHonest(name, seed, { ...HONEST_CASES[name], ...fixed });
    if (kinds.length > 0) yield* runMisbehaviours(seed, { ...MISBEHAVIOUR_STREET, ...fixed }, kinds);
  }
}
