/** `npm run rig -- administration`: administers streets at random, and prints what the model finds. */
import { NEWEST_PROTOCOL_VERSION, SINCE } from "../../../agent/core/membership/contracts.ts";
import { migrate } from "../../../agent/region/database/migrate.ts";
import { openPglite } from "../../../agent/region/database/pglite.ts";
import { drawnSeed, oneOf, parseFlags, runRig, type Totals, valueFlag, whole } from "../rig.ts";
import { FAULTS, type Fault, withFaults } from "./plantedFaults.ts";
import { runStreet as runSoundStreet } from "./runStreet.ts";
import { KINDS } from "./street.ts";

/** A street is short, so that a failure can be repeated in seconds. */
const OPERATIONS_PER_STREET = 100;

process.exitCode = await runRig({
  name: "administration",
  usage:
    "npm run rig -- administration [--kind street|site|region|snapshot|treasurer|delegation|restore] [--operations 1000] [--protocol-version N] [--seed N] [--plant FAULT] [--log]",
  read: readOptions,
  run: (options) =>
    options.plant === null
      ? runStreets(options, runSoundStreet)
      : withFaults([options.plant], (planted) => runStreets(options, planted)),
});

function readOptions(args: readonly string[]) {
  const { values } = parseFlags({
    args: [...args],
    options: {
      kind: { type: "string", default: "street" },
      operations: valueFlag(1_000),
      "protocol-version": valueFlag(NEWEST_PROTOCOL_VERSION),
      seed: valueFlag(drawnSeed()),
      plant: { type: "string" },
      log: { type: "boolean", default: false },
    },
  });
  return {
    kind: oneOf("kind", values.kind, KINDS),
    operations: whole("operations", values.operations, 1),
    protocolVersion: whole(
      "protocol-version",
      values["protocol-version"],
      SINCE.tariffs,
      NEWEST_PROTOCOL_VERSION,
    ),
    seed: whole("seed", values.seed),
    plant: values.plant === undefined ? null : oneOf("plant", values.plant, Object.keys(FAULTS) as Fault[]),
    log: values.log,
  };
}

async function runStreets(
  options: ReturnType<typeof readOptions>,
  runStreet: typeof runSoundStreet,
): Promise<Totals> {
  const counts = new Map<string, number>();
  const onEvent = (name: string, detail: string) => {
    counts.set(name, (counts.get(name) ?? 0) + 1);
    if (options.log) console.log(`  ${name}: ${detail}`);
  };
  const database = ["region", "delegation"].includes(options.kind) ? await openPglite(null) : undefined;
  if (database) await migrate(database);
  const totals = { passed: 0, failed: 0, what: "streets" };
  for (let { seed, operations: left } = options; left > 0; left -= OPERATIONS_PER_STREET, seed += 1) {
    const findings = await runStreet({
      ...options,
      seed,
      database,
      operations: Math.min(left, OPERATIONS_PER_STREET),
      onEvent,
    });
    totals[findings.length === 0 ? "passed" : "failed"] += 1;
    console.log(`seed ${seed}: ${findings.length === 0 ? "ok" : "FAILED"}`);
    for (const { check, detail } of findings) console.log(`  ${check}: ${detail}`);
  }
  await database?.close();
  for (const name of [...counts.keys()].sort()) console.log(`${name}: ${counts.get(name)}`);
  const { user, system } = process.cpuUsage();
  console.log(`CPU seconds: ${((user + system) / 1e6).toFixed(1)}`);
  return totals;
}
