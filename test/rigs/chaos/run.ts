/**
 * `npm run rig -- chaos` sends SIGKILL to real gateways with simulated meters, and checks the street's invariants.
 * docs/contributing/rigs.md lists the checks. The exit code is 0 only if every check passed.
 */
import { rm } from "node:fs/promises";
import { endOfRun, exitCodeOf, runRig } from "../rig.ts";
import { ChaosRun } from "./chaosRun.ts";
import { ChaosStreet } from "./chaosStreet.ts";
import { runKills } from "./killScenario.ts";
import { runMonth } from "./monthScenario.ts";
import { type ChaosOptions, readChaosOptions, USAGE } from "./options.ts";
import { buildProgram, removeProgram } from "./program.ts";
import { type ChaosReport, reportText } from "./report.ts";
import { runTogether } from "./togetherScenario.ts";

process.exitCode = await runRig({ name: "chaos", usage: USAGE, read: readChaosOptions, run });

async function run(options: ChaosOptions): Promise<number> {
  await buildProgram();
  const report = await runOnce(options).finally(removeProgram);
  const text = reportText(report);
  if (options.isJson) {
    process.stdout.write(`${JSON.stringify(report)}\n`);
    process.stderr.write(text);
  } else process.stdout.write(text);
  if (report.failed === 0 && options.dataDir === null) await rm(report.dataDir, { recursive: true });
  else process.stderr.write(`kept: ${report.dataDir}\n`);
  return exitCodeOf(report);
}

/** Runs one scenario, and always stops the street afterwards. */
async function runOnce(options: ChaosOptions): Promise<ChaosReport> {
  const signal = endOfRun();
  const note = (text: string) => process.stderr.write(`${text}\n`);
  const street = await ChaosStreet.layOut(options, signal, note);
  try {
    const run = new ChaosRun(options, street, signal, note);
    if (options.blocksPrepared > 0) return await runMonth(run);
    return await (options.isRestartTogether ? runTogether(run) : runKills(run));
  } finally {
    await street.close();
  }
}
