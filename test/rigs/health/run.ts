/**
 * `npm run rig -- health` causes faults in a street of real gateways with 15-minute intervals, and prints how
 * many seconds each place takes to show them. With `--healthy` it causes none, and fails on any alarm.
 */
import { rm } from "node:fs/promises";
import { buildProgram, PROGRAM, removeProgram } from "../chaos/program.ts";
import { Lab } from "../homes/lab.ts";
import { readHomesOptions } from "../homes/options.ts";
import { HomesStreet } from "../homes/street.ts";
import { endOfRun, leftOut, parseFlags, runRig, type Totals, whole } from "../rig.ts";
import { faultTable } from "./faultTable.ts";
import { amendConfig } from "./gateway.ts";
import { healthyRun } from "./healthyRun.ts";

/** Three homes are behind routers, so they know of each other only through the first. */
const STREET = readHomesOptions("open nat nat nat --interval-seconds 900 --seconds 900 --idle".split(" "));
const USAGE = "npm run rig -- health [--healthy MINUTES]";

process.exitCode = await runRig({ name: "health", usage: USAGE, read, run });

function read(args: readonly string[]): number | null {
  const { healthy } = parseFlags({ args: [...args], options: { healthy: { type: "string" } } }).values;
  return healthy === undefined ? null : whole("healthy", healthy, 1);
}

async function run(minutes: number | null): Promise<Totals | number> {
  const lack = Lab.lack(STREET.kinds);
  if (lack !== null) return leftOut("health", lack);
  await buildProgram();
  const signal = endOfRun();
  const lab = await Lab.build(STREET.kinds);
  try {
    const street = await HomesStreet.layOut(STREET, lab, PROGRAM);
    // The demo's configuration turns the load profile off, whereas a real gateway has it on.
    for (const { directory } of street.laidOut.places) amendConfig(directory, { profile: {} });
    const running = minutes === null ? faultTable(street, lab, signal) : healthyRun(street, minutes, signal);
    const totals = await running.finally(() => street.close());
    if (totals.failed === 0) await rm(street.laidOut.dataDir, { recursive: true });
    else console.log(`kept: ${street.laidOut.dataDir}`);
    return totals;
  } finally {
    await lab.remove();
    await removeProgram();
  }
}
