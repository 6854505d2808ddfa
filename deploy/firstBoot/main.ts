/**
 * `firstBoot.js [--root DIR] [--edso PROGRAM]` applies edso.toml and writes status.txt. `firstBoot.js status`
 * only rewrites the status files with the current state.
 */
import { join } from "node:path";
import { setTimeout as wait } from "node:timers/promises";
import { parseArgs } from "node:util";
import { runProgram, usageError } from "../deployError.ts";
import { textIfAny, writeWhole } from "./durableFile.ts";
import { earlierReport, REPORT } from "./earlierReport.ts";
import { applyCard, BOOT, type Report } from "./firstBoot.ts";
import { gatewayFacts, type NetworkState } from "./gatewayFacts.ts";
import { installedEdso } from "./household.ts";
import { networkFacts } from "./networkFacts.ts";
import { networkProblems } from "./networkProblems.ts";
import { statusPage, statusText } from "./statusText.ts";

const USAGE = "firstBoot.js [status] [--root DIR] [--edso PROGRAM]";
const MODE = 0o644;
const MAX_REWRITES = 3;
/**
 * While the network has a problem, the status is written after each of these numbers of checks. The first
 * report comes soon, and the last leaves Wi-Fi and DHCP a minute to succeed.
 */
const CHECKS_BEFORE_REPORT = [4, 8, 8, 10];
const BETWEEN_CHECKS_MS = 2000;

await runProgram(async () => {
  const { isStatusOnly, root, edso } = argumentsOf(process.argv.slice(2));
  if (isStatusOnly) return reportStatus(root);
  const report = await applyCard(root, installedEdso(edso));
  const json = JSON.stringify(report);
  // If the report is unchanged, keep the existing status files. By now they include the gateway's addresses,
  // which are not known here.
  if (json === textIfAny(join(root, REPORT))) return;
  await writeStatus(root, report, null);
  // Write the report last, because it triggers the other unit, which rewrites both status files.
  writeWhole(join(root, REPORT), json, MODE);
});

/** Rewrites the status files. It waits for the network only on the running system. */
async function reportStatus(root: string): Promise<void> {
  for (const checks of root === "/" ? CHECKS_BEFORE_REPORT : [0]) {
    let network = networkState(root);
    for (let check = 0; check < checks && network.problems.length > 0; check++) {
      await wait(BETWEEN_CHECKS_MS);
      network = networkState(root);
    }
    await writeStatus(root, earlierReport(root), network);
    if (network.problems.length === 0) return;
  }
}

function networkState(root: string): NetworkState {
  const facts = networkFacts(root);
  const isWifiWanted = earlierReport(root).hasWifi === true;
  return { addresses: facts.addresses, problems: networkProblems(facts, isWifiWanted) };
}

async function writeStatus(root: string, report: Report, network: NetworkState | null): Promise<void> {
  // systemd ignores a change while this program is running, so look again after each write.
  for (let written = "", tries = 0; tries < MAX_REWRITES; tries++) {
    const facts = await gatewayFacts(root, network);
    const text = statusText(report, facts);
    if (text === written) return;
    writeWhole(join(root, BOOT, "status.txt"), text, MODE);
    writeWhole(join(root, BOOT, "status.html"), statusPage(text, facts), MODE);
    console.log(text.split("\r\n")[0]);
    written = text;
  }
}

function argumentsOf(args: readonly string[]) {
  try {
    const options = {
      root: { type: "string", default: "/" },
      edso: { type: "string", default: "/usr/bin/edso" },
    } as const;
    const { values, positionals } = parseArgs({ args: [...args], options, allowPositionals: true });
    const [command, ...others] = positionals;
    if ((command !== undefined && command !== "status") || others.length > 0)
      throw new Error("unknown argument");
    return { ...values, isStatusOnly: command === "status" };
  } catch (error) {
    throw usageError(error, USAGE);
  }
}
