/** Gives commands and the web UI access to the computer, the agent, the ledger and the buses. Each part is loaded on demand. */
import { hostname } from "node:os";
import type { GatewayAccess } from "../app/dependencies.ts";
import { lazyObject } from "../cli/lazyObject.ts";
import type { Machine } from "../ports/machine.ts";
import { systemNowMs } from "./systemTime.ts";

export const GATEWAY_ACCESS: GatewayAccess = {
  env: process.env,
  nowMs: systemNowMs,
  machine: lazyObject(loadMachine, { journal: true, followJournal: true }),
  agentClient: (...given) =>
    lazyObject(
      async () => (await import("../adapters/http/client.ts")).agentClient(...given),
      { commits: true },
      { status: async () => (await import("../adapters/http/askStatus.ts")).askStatus(...given) },
    ),
  verifyKeys: async (config) => (await import("./verifyKeys.ts")).verifyKeys(config),
  openLedger: async (dataDirectory) => (await import("./disk.ts")).openLedger(dataDirectory),
  openLine: async (...given) => (await import("./lines.ts")).openLineForCommand(...given),
  testLine: async (options) => (await import("../../drivers/commissioning/lineTest.ts")).testLine(options),
  borrowLine: async (...given) => (await import("../adapters/http/borrowLine.ts")).borrowLine(...given),
};

async function loadMachine(): Promise<Machine> {
  return {
    ...(await import("../adapters/machine/linuxMachine.ts")).linuxMachine(),
    disk: async (directory) => (await import("../adapters/store/dataDisk.ts")).dataDisk(directory).status(),
    names: async () => (await import("../config/stored/ownNames.ts")).readOwnNames(hostname()),
    updateTrial: async () => (await import("../adapters/systemd/updateTrial.ts")).updateTrial(),
  };
}
