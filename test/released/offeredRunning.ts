/** The interfaces of a running gateway: its routes, commands, bus, files and network protocols. */
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { multiaddr } from "@multiformats/multiaddr";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { startRawGateway } from "../support/network/rawGateway.ts";
import { askSocket } from "./askSocket.ts";
import { metricTypes } from "./metricPhrases.ts";
import { entryPointPhrases, moveHeadingPhrases } from "./programAnswers.ts";
import { type Run, withProgram } from "./programProcess.ts";
import { commandAnswer, routeAnswers, viewAnswers } from "./runningAnswers.ts";
import { type StoredGateway, startGateways, stopGateways } from "./storedGateway.ts";
import { type StoredStreet, unpackStreet } from "./storedStreet.ts";
import type { Surface } from "./surface.ts";

const STREET = "a8c1630";
/** The gateway that runs, and the member that queries it as a neighbour. */
const RUNNING = "dep1";
const NEIGHBOUR = "dep2";
/** The frames hash of a stored reading whose frames the gateway keeps. */
const FRAMES = "61dd12a6e2e2e73c5fd663bf0f43e2d5a48e6ed99e008a47d502f0e52eed9800";

/**
 * Returns the phrases of one gateway of the stored street, whose neighbours are offline, and of the built program.
 * @param program the path of a bundle
 * @param onLogLine receives each line of the gateway's log
 */
export function offeredRunning(program: string, onLogLine?: (line: string) => void): Promise<Surface> {
  return withTemporaryDirectory(async (directory) => {
    const street = await unpackStreet(STREET, directory);
    const gateways = await startGateways(street, [RUNNING], program, { onLogLine });
    try {
      return await withProgram(
        async (run) => ({
          ...(await ask(run, street, gateways[0] as StoredGateway)),
          ...(await moveHeadingPhrases(run, directory)),
          ...entryPointPhrases(program, directory),
        }),
        program,
      );
    } finally {
      await stopGateways(gateways);
    }
  });
}

async function ask(run: Run, street: StoredStreet, gateway: StoredGateway): Promise<Surface> {
  const { socket, directory, process, line } = gateway;
  while ((await askSocket(socket, "/readyz")).status !== 200) {
    if (!process.isRunning) throw new Error(`the gateway ended with ${await process.ended}`);
    await sleep(200);
  }
  const asked = { socket, height: street.height, framesHash: FRAMES, port: line.path };
  const routes = await routeAnswers(asked);
  // The meter commands find the bus in the configuration, and borrow it from the agent.
  const at = ["--data", directory];
  return {
    ...routes,
    ...metricTypes((await askSocket(socket, "/metrics")).body),
    ...(await viewAnswers(run, socket)),
    ...(await commandAnswer(run, "meter read", at)),
    ...(await commandAnswer(run, "meter test", ["--sign-seconds", "0", ...at])),
    ...(await commandAnswer(run, "meter scan", [
      "--baud",
      "9600",
      "--parity",
      "none",
      "--units",
      "1-2",
      ...at,
    ])),
    ...(await commandAnswer(run, "meter monitor", ["--raw", "--every", "1", ...at], "meter-monitor")),
    ...(await filesOf(directory)),
    ...(await spoken(street)),
  };
}

async function filesOf(directory: string): Promise<Surface> {
  // The `.opening` marker files are temporary.
  const names = (await readdir(directory)).filter((name) => !name.endsWith(".opening"));
  const keys = (await readdir(join(directory, "keys"))).map((name) => `keys/${name}`);
  return Object.fromEntries([...names, ...keys].map((name) => [`file ${name} of a data directory`, ""]));
}

/** Returns the protocols and topics that the gateway announces to a neighbour. */
async function spoken(street: StoredStreet): Promise<Surface> {
  const file = join(street.directoryOf(NEIGHBOUR), "keys", "transport.key");
  const key = (await readFile(file, "utf8")).trim();
  const seat = { secretKey: Buffer.from(key, "hex"), address: "/ip4/127.0.0.1/tcp/0" };
  const { node } = await startRawGateway(seat);
  const topics = new Set<string>();
  node.services.gossip.addEventListener("subscription-change", ({ detail }) => {
    for (const { topic } of detail.subscriptions) topics.add(topic);
  });
  try {
    const { remotePeer } = await node.dial(multiaddr(`/ip4/127.0.0.1/tcp/${street.ports[0]}`));
    const protocols = async () => (await node.peerStore.get(remotePeer)).protocols;
    while (topics.size === 0 || (await protocols()).length === 0) await sleep(100);
    return Object.fromEntries([
      ...(await protocols()).map((name) => [`protocol ${name}`, ""]),
      ...[...topics].map((name) => [`topic ${name}`, ""]),
    ]);
  } finally {
    await node.stop();
  }
}
