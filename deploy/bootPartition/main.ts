/** `status.js [--root DIR]` rewrites status.txt and status.html with the gateway's current state. */
import { uptime } from "node:os";
import { join } from "node:path";
import { setTimeout as wait } from "node:timers/promises";
import { parseArgs } from "node:util";
import { runProgram, usageError } from "../deployError.ts";
import { preparedCardNetworkProblems } from "../wifi/problems.ts";
import { BOOT, readCardReport } from "./cardReport.ts";
import { gatewayFacts, type NetworkState } from "./gatewayFacts.ts";
import { networkFacts } from "./networkFacts.ts";
import { writeWhole } from "./smallFiles.ts";
import { statusPage, statusText } from "./statusText.ts";

const USAGE = "status.js [--root DIR]";
const MODE = 0o644;
const MAX_REWRITES = 3;
/** During this time after the boot, Wi-Fi and DHCP get a few seconds before their absence is reported. */
const BOOT_GRACE = { untilUptimeSeconds: 180, checks: 4 } as const;
const BETWEEN_CHECKS_MS = 2000;

await runProgram(async () => {
  const root = rootArgument(process.argv.slice(2));

  const isOffline = () => root === "/" && networkState(root).problems.length > 0;
  if (uptime() < BOOT_GRACE.untilUptimeSeconds)
    for (let check = 0; check < BOOT_GRACE.checks && isOffline(); check++) await wait(BETWEEN_CHECKS_MS);

  await writeStatus(root);
});

function networkState(root: string): NetworkState {
  const facts = networkFacts(root);
  return { addresses: facts.addresses, problems: preparedCardNetworkProblems(root, facts) };
}

async function writeStatus(root: string): Promise<void> {
  // systemd ignores a change while this program is running, so look again after each write.
  let written = "";
  for (let tries = 0; tries < MAX_REWRITES; tries++) {
    const facts = await gatewayFacts(root, networkState(root));
    const text = statusText(readCardReport(root), facts);
    if (text === written) return;

    await writeWhole(join(root, BOOT, "status.txt"), text, MODE);
    await writeWhole(join(root, BOOT, "status.html"), statusPage(text, facts), MODE);
    console.log(text.split("\r\n")[0]);
    written = text;
  }
}

function rootArgument(args: readonly string[]): string {
  try {
    return parseArgs({ args: [...args], options: { root: { type: "string", default: "/" } } }).values.root;
  } catch (error) {
    throw usageError(error, USAGE);
  }
}
