/** `npm run rig -- accounts-years`: keeps the accounts of streets, sites or communities for years, and prints what the oracle finds. */
import { rm } from "node:fs/promises";
import { NEWEST_PROTOCOL_VERSION, SINCE } from "../../../../agent/core/membership/contracts.ts";
import { edso } from "../../../support/commands/cliWorld.ts";
import {
  cheapDirectory,
  drawnSeed,
  oneOf,
  parseFlags,
  runRig,
  type Totals,
  valueFlag,
  whole,
} from "../../rig.ts";
import { FEATURES, KINDS } from "./plan.ts";
import { simulate } from "./simulate.ts";

process.exitCode = await runRig({
  name: "accounts-years",
  usage: `npm run rig -- accounts-years [--kind street|site|community] [--years 3] [--runs 1] [--seed N] [--protocol-version N] [--without FEATURE,…] [--keep-going] [--log]
features: ${FEATURES.join(", ")}`,
  read: readOptions,
  run: runAll,
});

function readOptions(args: readonly string[]) {
  const { values } = parseFlags({
    args: [...args],
    options: {
      kind: valueFlag("street"),
      years: valueFlag(3),
      runs: valueFlag(1),
      seed: valueFlag(drawnSeed()),
      "protocol-version": valueFlag(NEWEST_PROTOCOL_VERSION),
      without: { type: "string" },
      "keep-going": { type: "boolean", default: false },
      log: { type: "boolean", default: false },
    },
  });
  return {
    kind: oneOf("kind", values.kind, KINDS),
    months: 12 * whole("years", values.years, 1, 10),
    runs: whole("runs", values.runs, 1),
    seed: whole("seed", values.seed),
    protocolVersion: whole(
      "protocol-version",
      values["protocol-version"],
      SINCE.tariffs,
      NEWEST_PROTOCOL_VERSION,
    ),
    without: values.without?.split(",").map((feature) => oneOf("without", feature, FEATURES)) ?? [],
    keepsGoing: values["keep-going"],
    log: values.log,
  };
}

async function runAll(options: ReturnType<typeof readOptions>): Promise<Totals> {
  const counts = new Map<string, number>();
  const onEvent = (name: string, detail: string) => {
    counts.set(name, (counts.get(name) ?? 0) + 1);
    if (options.log) console.log(`  ${name}: ${detail}`);
  };
  const totals = { passed: 0, failed: 0, what: "runs" };
  for (let { seed } = options; seed < options.seed + options.runs; seed += 1) {
    const directory = await cheapDirectory("accounts-years");
    const findings = await simulate(
      { ...options, seed, directory, edso, onEvent },
      () => !options.keepsGoing,
    );
    totals[findings.length === 0 ? "passed" : "failed"] += 1;
    console.log(`seed ${seed}: ${findings.length === 0 ? "ok" : "FAILED"}`);
    for (const { date, check, detail } of findings) console.log(`  ${date} ${check}: ${detail}`);
    if (options.log) console.log(`the files are in ${directory}`);
    else await rm(directory, { recursive: true });
  }
  console.log(
    [...counts]
      .sort()
      .map(([name, count]) => `${name}: ${count}`)
      .join(", "),
  );
  const { user, system } = process.cpuUsage();
  console.log(`CPU seconds: ${((user + system) / 1e6).toFixed(1)}`);
  return totals;
}
