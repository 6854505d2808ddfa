/**
 * `npm run rig -- bench-relay [STREETS]` measures the CPU time and memory of one relay for 100 streets of 12. The
 * members are bare libp2p nodes on loopback. Each reserves a slot, connects to the same two members and pings as a
 * gateway does. Random bytes stand for the gateways' messages.
 */
import { execFileSync, fork } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { rmSync } from "node:fs";
import { loadavg } from "node:os";
import { setTimeout as sleep } from "node:timers/promises";
import { circuitRelayTransport } from "@libp2p/circuit-relay-v2";
import { identify } from "@libp2p/identify";
import type { Stream } from "@libp2p/interface";
import { noise } from "@libp2p/noise";
import { tcp } from "@libp2p/tcp";
import { yamux } from "@libp2p/yamux";
import { multiaddr } from "@multiformats/multiaddr";
import { createLibp2p } from "libp2p";
import { maintainConnections } from "../../agent/adapters/transport/links/maintainConnections.ts";
import { MIN_ROUTES } from "../../agent/adapters/transport/links/relayKeeper.ts";
import { peerIdOf, transportKey } from "../../agent/adapters/transport/peerId.ts";
import { optionsOrExit, parseFlags, valueFlag, whole } from "../rigs/rig.ts";
import { liveClock } from "../support/base/liveClock.ts";

const MEMBERS = 12;
const ECHO = "/bench/echo";
/** The traffic of a block on each link in each direction, which makes 1.3 MB for a street. */
const BLOCK = { messages: 20, bytes: 1_500 } as const;
const PROGRAM = `dist/relay-${process.pid}.js`;

const { count, members, idleMs } = optionsOrExit({
  name: "bench-relay",
  usage: "npm run rig -- bench-relay [STREETS] [--members 12] [--idle-seconds 60]",
  read: (args) => {
    const { values, positionals } = parseFlags({
      args: [...args],
      allowPositionals: true,
      options: { members: valueFlag(MEMBERS), "idle-seconds": valueFlag(60) },
    });
    return {
      count: whole("STREETS", positionals[0] ?? "100", 1),
      members: whole("members", values.members, 2, MEMBERS),
      idleMs: 1_000 * whole("idle-seconds", values["idle-seconds"]),
    };
  },
});
const streets = Array.from({ length: count }, () =>
  Array.from({ length: members }, () => Uint8Array.from(randomBytes(32))),
);
execFileSync(process.execPath, ["build.js", "test/bench/relayProcess.ts", PROGRAM]);
const relay = fork(PROGRAM, { execArgv: [] });
relay.send(streets.map((keys, index) => ({ name: `street${index}`, members: keys.map(peerIdOf) })));
const [{ address }] = await once(relay, "message");
for (const path of [PROGRAM, `${PROGRAM}.map`]) rmSync(path, { force: true });

const links: Stream[][] = [];
await measure("all join", async () => {
  for (const keys of streets) links.push(await join(keys));
});
await measure("idle", () => sleep(idleMs));
await measure("a block in each street", async () => {
  for (const street of links) await Promise.all(street.map(sendBlock));
});
process.exit();

async function join(keys: readonly Uint8Array[]): Promise<Stream[]> {
  const streams: Stream[] = [];
  for (const [place, key] of keys.entries()) {
    const node = await createLibp2p({
      start: false,
      privateKey: transportKey(key),
      addresses: { listen: [`${address}/p2p-circuit`] },
      transports: [tcp(), circuitRelayTransport()],
      connectionEncrypters: [noise()],
      streamMuxers: [yamux({ enableKeepAlive: false })],
      connectionMonitor: { enabled: false },
      connectionManager: { inboundConnectionThreshold: MEMBERS },
      services: { identify: identify({ runOnConnectionOpen: false }) },
    });
    maintainConnections(node, liveClock);
    await node.start();
    await node.handle(ECHO, (stream) => stream.addEventListener("message", ({ data }) => stream.send(data)));
    for (const hub of keys.slice(0, Math.min(place, MIN_ROUTES)))
      streams.push(await node.dialProtocol(multiaddr(`${address}/p2p-circuit/p2p/${peerIdOf(hub)}`), ECHO));
  }
  return streams;
}

async function sendBlock(stream: Stream): Promise<void> {
  for (let sent = 0; sent < BLOCK.messages; sent += 1) {
    stream.send(randomBytes(BLOCK.bytes));
    await new Promise((resolve) => stream.addEventListener("message", resolve, { once: true }));
  }
}

async function measure(what: string, act: () => Promise<void>): Promise<void> {
  const used = async () => {
    relay.send("use");
    return (await once(relay, "message"))[0];
  };
  const before = await used();
  const fromMs = performance.now();
  await act();
  const { cpuSeconds, peakMib, connected, bytes } = await used();
  const figures = [
    `${Math.round((performance.now() - fromMs) / 1000)} s`,
    `${(cpuSeconds - before.cpuSeconds).toFixed(1)} s of CPU`,
    `${((bytes - before.bytes) / 1e6).toFixed(1)} MB out`,
    `at most ${peakMib} MiB`,
    `${connected} connected`,
  ];
  process.stdout.write(`${what}: ${figures.join(", ")}; load ${loadavg()[0]?.toFixed(1)}\n`);
}
