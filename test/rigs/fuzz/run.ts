/** `npm run rig -- fuzz` feeds every meter parser changed frames, and changes every byte of protected telegrams. */
import { figureTable } from "../../../agent/cli/shared/terminal/text.ts";
import { seededRandom } from "../../../drivers/simulator/seededRandom.ts";
import {
  drawnSeed,
  IGNORE_TIMING,
  oneOf,
  parseFlags,
  runRig,
  type Totals,
  valueFlag,
  whole,
} from "../rig.ts";
import { acceptedChanges, fuzz, LIMITS } from "./fuzz.ts";
import { PROTECTED, TARGETS } from "./targets.ts";

const MILLION = 1_000_000;
const NAMES = TARGETS.map(({ name }) => name);

type Options = {
  readonly inputs: number;
  readonly seed: number;
  readonly only: string | null;
  readonly isTimed: boolean;
};

process.exitCode = await runRig({
  name: "fuzz",
  usage: `npm run rig -- fuzz [--inputs ${MILLION}] [--seed N] [--only ${NAMES.join("|")}] [--ignore-timing]`,
  read: (args): Options => {
    const { values } = parseFlags({
      args: [...args],
      options: {
        inputs: valueFlag(MILLION),
        seed: valueFlag(drawnSeed()),
        only: { type: "string" },
        ...IGNORE_TIMING,
      },
    });
    return {
      inputs: whole("inputs", values.inputs, 100),
      seed: whole("seed", values.seed),
      only: values.only === undefined ? null : oneOf("only", values.only, NAMES),
      isTimed: !values["ignore-timing"],
    };
  },
  run: (options): Totals => {
    console.log(`seed ${options.seed}`);
    const faults = [...fuzzParsers(options), ...(options.only === null ? changeBytes(options) : [])];
    const failed = faults.filter((fault) => fault !== null);
    for (const fault of failed) console.log(`FAILED ${fault}`);
    return { passed: faults.length - failed.length, failed: failed.length };
  },
});

function fuzzParsers({ inputs, seed, only, isTimed }: Options): (string | null)[] {
  const limits = isTimed ? LIMITS : { ...LIMITS, slowestMs: LIMITS.hangMs };
  const runs = TARGETS.filter(({ name }) => (only ?? name) === name).map((target) => {
    const before = process.cpuUsage();
    const result = fuzz(target, inputs, seededRandom(seed, NAMES.indexOf(target.name)), limits);
    return { name: target.name, ...result, cpuSeconds: process.cpuUsage(before).user / MILLION };
  });
  const rows = runs.map(({ name, outer, inner, read, slowestMs, growthBytes, cpuSeconds }) => [
    name,
    ...[outer + inner + read, outer, inner, read, slowestMs, Math.ceil(growthBytes / MILLION)].map(String),
    cpuSeconds.toFixed(1),
  ]);
  const heads = [
    "parser",
    "inputs",
    "frame refused",
    "content refused",
    "read",
    "slowest ms",
    "growth MB",
    "CPU s",
  ];
  console.log(figureTable(heads, rows).join("\n"));
  return runs.map(({ name, fault }) => fault && `${name}: ${fault}`);
}

/** A run of a million inputs tries all 255 other values of each byte, and a shorter run tries its share. */
function changeBytes({ inputs, seed }: Options): (string | null)[] {
  const values = Math.min(255, Math.ceil((255 * inputs) / MILLION));
  const runs = PROTECTED.map((one) => ({
    ...one,
    accepted: acceptedChanges(one, values, seededRandom(seed)),
  }));
  const changes = runs.reduce((sum, { bytes }) => sum + bytes.length * values, 0);
  const accepted = runs.flatMap((one) => one.accepted).length;
  console.log(
    `${changes} single-byte changes of ${runs.length} telegrams, ${values} for each byte: ${accepted} accepted`,
  );
  return runs.map(({ name, accepted: [first] }) => (first === undefined ? null : `${name}: ${first}`));
}
