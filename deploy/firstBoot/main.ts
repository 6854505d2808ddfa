/**
 * `firstBoot.js [--root DIR] [--edso PROGRAM]` applies edso.toml and writes status.txt. `firstBoot.js status`
 * only rewrites the status files with the current state.
 */
import { uptime } from "node:os";
import { join } from "node:path";
import { setTimeout as wait } from "node:timers/promises";
import { parseArgs } from "node:util";
import { runProgram, usageError } from "../deployError.ts";
import { preparedCardNetworkProblems } from "../wifi/problems.ts";
import { textIfAny, writeWhole } from "./durableFile.ts";
import { earlierReport, REPORT } from "./earlierReport.ts";
import { applyCard, BOOT, type Report } from "./firstBoot.ts";
import { gatewayFacts, type NetworkState } from "./gatewayFacts.ts";
import { installedEdso } from "./household.ts";
import { networkFacts } from "./networkFacts.ts";
import { networkProblems } from "./networkProblems.ts";
import { isPreparedCard } from "./preparedCard.ts";
import { statusPage, statusText } from "./statusText.ts";

const USAGE = "firstBoot.js [status] [--root DIR] [--edso PROGRAM]";
const MODE = 0o644;
const MAX_REWRITES = 3;
/** During this time after the boot, Wi-Fi and DHCP get a few seconds before their absence is reported. */
const BOOT_GRACE = { untilUptimeSeconds: 180, checks: 4 } as const;
/** Wi-Fi can change from one problem to another without an event, so it is checked for about a minute. */
const CHECKS_WHILE_OFFLINE = 30;
const BETWEEN_CHECKS_MS = 2000;

/** The text that this run has last written to status.txt. */
let written = "";

await runProgram(async () => {
  const { isStatusOnly, root, edso } = argumentsOf(process.argv.slice(2));
  if (isStatusOnly) return reportStatus(root);
  const report = await applyCard(root, installedEdso(edso));
  const json = JSON.stringify(report);
  // If the report is unchanged, keep the existing status files. By now they include the gateway's addresses,
  // which are not known here.
  if (json === textIfAny(join(root, REPORT))) return;
  await writeStatus(root, () => [report, null]);
  // Write the report last, because it triggers the other unit, which rewrites both status files.
  writeWhole(join(root, REPORT), json, MODE);
});

/** Rewrites the status files at once, and keeps them current for a while if the running system is offline. */
async function reportStatus(root: string): Promise<void> {
  const isOffline = () => root === "/" && networkState(root).problems.length > 0;
  if (uptime() < BOOT_GRACE.untilUptimeSeconds)
    for (let check = 0; check < BOOT_GRACE.checks && isOffline(); check++) await wait(BETWEEN_CHECKS_MS);
  for (let check = 0; ; check++) {
    const network = await writeStatus(root, () => [earlierReport(root), networkState(root)]);
    // On a prepared card, each change of the Wi-Fi starts this program again.
    if (root !== "/" || isPreparedCard(root)) return;
    if (network?.problems.length === 0 || check === CHECKS_WHILE_OFFLINE) return;
    await wait(BETWEEN_CHECKS_MS);
  }
}

function networkState(root: string): NetworkState {
  const facts = networkFacts(root);
  const problems = isPreparedCard(root)
    ? preparedCardNetworkProblems(root, facts)
    : networkProblems(facts, earlierReport(root).hasWifi === true);
  return { addresses: facts.addresses, problems };
}

/** Writes the status files, and returns the state of the network that they describe. */
async function writeStatus(
  root: string,
  read: () => readonly [Report, NetworkState | null],
): Promise<NetworkState | null> {
  // systemd ignores a change while this program is running, so look again after each write.
  for (let tries = 1; ; tries++) {
    const [report, network] = read();
    const facts = await gatewayFacts(root, network);
    const text = statusText(report, facts);
    if (text === written) return network;
    writeWhole(join(root, BOOT, "status.txt"), text, MODE);
    writeWhole(join(root, BOOT, "status.html"), statusPage(text, facts), MODE);
    console.log(text.split("\r\n")[0]);
    written = text;
    if (tries === MAX_REWRITES) return network;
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
