/** Causes faults in a regional service and its database, and after each compares every row with the streets' blocks. */
import { spawnSync } from "node:child_process";
import { chmod } from "node:fs/promises";
import { isDeepStrictEqual } from "node:util";
import { openPostgres } from "../../../agent/region/database/postgres.ts";
import { QUARTER_HOUR_MS, simulatedPolicy } from "../../../agent/region/simulation/streetGenesis.ts";
import { seededRandom } from "../../../drivers/simulator/seededRandom.ts";
import { withSmallDisk } from "../../integration/adapters/store/smallDisk.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { buildProgram } from "../../support/processes/demoProcess.ts";
import { hasPostgres, PostgresCluster } from "../../support/region/postgresCluster.ts";
import { ServiceProcess } from "../../support/region/serviceProcess.ts";
import { expectedRows, storedRows } from "../../support/region/storedRows.ts";
import { TEST_SETTINGS, testStreet } from "../../support/region/testRegion.ts";
import { drawnSeed, leftOut, parseFlags, runRig, type Totals, valueFlag, whole } from "../rig.ts";
import {
  changeBytes,
  DAY,
  type Finding,
  fillDisk,
  killDatabase,
  restoreYesterday,
  type Scene,
  settle,
  stopService,
  uploadAll,
} from "./faults.ts";

/** Set once the rig runs in a mount namespace of its own, whose disk ends with it. */
const OWN_MOUNTS = "EDSO_RIG_OWN_MOUNTS";
const DISK_MIB = 192;
/** The days that the faults other than the kills and the outage add. */
const OTHER_DAYS = 10;
const DEFAULTS = { streets: 8, kills: 10, days: 31, changed: 1_000 } as const;

type Options = Readonly<Record<keyof typeof DEFAULTS | "seed", number>>;

process.exitCode = await runRig<Options>({
  name: "region-faults",
  usage:
    "usage: npm run rig -- region-faults [--streets 8] [--kills 10] [--days 31] [--changed 1000] [--seed N]",
  read: (args) => {
    const options = {
      streets: valueFlag(DEFAULTS.streets),
      kills: valueFlag(DEFAULTS.kills),
      days: valueFlag(DEFAULTS.days),
      changed: valueFlag(DEFAULTS.changed),
      seed: valueFlag(drawnSeed()),
    };
    const { values } = parseFlags({ args: [...args], options });
    return {
      streets: whole("streets", values.streets, 1, 20),
      kills: whole("kills", values.kills, 1, 100),
      days: whole("days", values.days, 1, 62),
      changed: whole("changed", values.changed, 1),
      seed: whole("seed", values.seed),
    };
  },
  run: async (options) => {
    if (!hasPostgres("region-faults")) return leftOut("region-faults", "PostgreSQL is not installed");
    if (process.env[OWN_MOUNTS] === undefined) return runWithOwnMounts();
    await buildProgram();
    console.log(`seed ${options.seed}`);
    return withSmallDisk(DISK_MIB, ({ directory }) =>
      withTemporaryDirectory((scratch) => runOn(directory, scratch, options)),
    );
  },
});

function runWithOwnMounts(): number {
  const command = [process.execPath, ...process.execArgv, ...process.argv.slice(1)];
  const env = { ...process.env, [OWN_MOUNTS]: "1" };
  return spawnSync("unshare", ["--mount", ...command], { env, stdio: "inherit" }).status ?? 1;
}

async function runOn(disk: string, scratch: string, options: Options): Promise<Totals> {
  await chmod(disk, 0o755);
  const cluster = new PostgresCluster({ fsync: "on", max_wal_size: "48MB", min_wal_size: "32MB" }, disk);
  const service = new ServiceProcess(scratch);
  try {
    await cluster.start();
    await service.create(cluster.url);
    await service.start();
    // The service runs on the real clock, so the streets begin long enough ago.
    const days = options.days + options.kills + OTHER_DAYS + options.changed / DAY;
    const policy = simulatedPolicy(TEST_SETTINGS, Date.now() - days * DAY * QUARTER_HOUR_MS);
    const streets = await Promise.all(
      Array.from({ length: options.streets }, (_, place) => testStreet(`street-${place + 1}`, { policy })),
    );
    await service.addStreets(streets.map(({ genesisFile }) => genesisFile));
    const random = seededRandom(options.seed);
    const scene = {
      service,
      cluster,
      disk,
      streets,
      below: (end: number) => Math.floor(random() * end),
      answers: new Map(),
    };
    settle(streets, 1);
    await uploadAll(scene);
    return await causeFaults(scene, options);
  } finally {
    await service.stop();
    await cluster.remove();
  }
}

async function causeFaults(scene: Scene, { kills, days, changed }: Options): Promise<Totals> {
  const faults: Readonly<Record<string, () => Promise<Finding>>> = {
    "database killed": () => killDatabase(scene, kills),
    "service off": () => stopService(scene, days),
    "changed byte": () => changeBytes(scene, changed, false),
    "changed byte, signed again": () => changeBytes(scene, changed, true),
    "disk full": () => fillDisk(scene),
    "dump restored": () => restoreYesterday(scene),
  };
  let passed = 0;
  for (const [name, cause] of Object.entries(faults)) {
    scene.answers.clear();
    const { saw, isGood } = await cause();
    const { rows, differing } = await compareRows(scene);
    const hasPassed =
      isGood && differing === 0 && scene.service.isRunning && !scene.answers.has("UNEXPECTED");
    console.log(`${hasPassed ? "ok  " : "FAIL"}  ${name}: ${saw}; ${rows} rows, ${differing} streets differ`);
    console.log(`      ${[...scene.answers].map(([code, count]) => `${count} ${code}`).join(", ")}`);
    if (hasPassed) passed++;
  }
  return { passed, failed: Object.keys(faults).length - passed };
}

async function compareRows({ cluster, streets }: Scene): Promise<{ rows: number; differing: number }> {
  const database = await openPostgres(cluster.url);
  const found = { rows: 0, differing: 0 };
  try {
    for (const street of streets) {
      const rows = await storedRows(database, street);
      found.rows += rows.length;
      if (!isDeepStrictEqual(rows, expectedRows(street.blocks))) found.differing++;
    }
    return found;
  } finally {
    await database.close();
  }
}
