/**
 * Measures the gateway's commit delay and the memory of the agent and the web UI under load. The rig runs the demo
 * alone, then with 100 phones and one client that reads nothing, and then with a flood of requests as well: `npm run
 * rig -- page-load [INTERVALS of each part]`.
 */
import { readFileSync } from "node:fs";
import { Agent, get, type IncomingMessage } from "node:http";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { agentClient } from "../../../agent/adapters/http/client.ts";
import { eventsOf } from "../../../agent/adapters/http/serverSentEvents.ts";
import type { NowView } from "../../../agent/api/household/now.ts";
import { until } from "../../support/base/until.ts";
import { withDemoPage } from "../../support/browser/householdTour.ts";
import { buildProgram } from "../../support/processes/demoProcess.ts";
import { IGNORE_TIMING, optionsOrExit, parseFlags, valueFlag, whole } from "../rig.ts";

const { intervals, intervalMs, phones, flooders, isTimed } = optionsOrExit({
  name: "page-load",
  usage:
    "npm run rig -- page-load [INTERVALS] [--interval-seconds 5] [--phones 100] [--flooders 8] [--ignore-timing]",
  read: (args) => {
    const { values, positionals } = parseFlags({
      args: [...args],
      allowPositionals: true,
      options: {
        "interval-seconds": valueFlag(5),
        phones: valueFlag(100),
        flooders: valueFlag(8),
        ...IGNORE_TIMING,
      },
    });
    return {
      intervals: whole("INTERVALS", positionals[0] ?? "12", 1),
      intervalMs: 1_000 * whole("interval-seconds", values["interval-seconds"], 2, 900),
      phones: whole("phones", values.phones, 1, 190),
      flooders: whole("flooders", values.flooders, 1),
      isTimed: !values["ignore-timing"],
    };
  },
});
/** The memory budget of the web UI. systemd/edso-page.service allows 384 MiB. */
const MAX_PAGE_MIB = 256;
const connections = new Agent({ keepAlive: true });
let counts: Record<string, number> = {};
let isOver = false;

await buildProgram();
await withDemoPage(async ({ demo, url, data }) => {
  await until("the street runs", () => demo.lines.length >= 3);
  await ask(url, "now", 1);
  const pids = {
    agent: (await demo.gateways()).get("dep1")!,
    page: (await demo.gateways("page")).get("dep1")!,
  };
  await measure("alone", data, pids);
  const running = Array.from({ length: phones }, (_, at) => phone(url, at + 2));
  (await open(url, "events", 200)).on("error", () => {}).socket.pause();
  for (const part of ["", ", later"]) await measure(`${phones} phones and a stalled one${part}`, data, pids);
  running.push(...Array.from({ length: flooders }, () => flood(url)));
  await measure("and a flood", data, pids);
  isOver = true;
  await Promise.all(running);
  connections.destroy();
}, intervalMs / 1_000);

async function measure(part: string, data: string, pids: { agent: number; page: number }): Promise<void> {
  const agent = agentClient(join(data, "agent.sock"));
  const late = [] as number[];
  const most = { agent: 0, page: 0 };
  counts = {};
  for await (const { height } of agent.commits({})) {
    const atMs = Date.now();
    for (const { interval } of (await agent.intervals(height)) ?? [])
      late.push(atMs - (interval + 1) * intervalMs);
    for (const name of ["agent", "page"] as const) most[name] = Math.max(most[name], residentMiB(pids[name]));
    if (late.length >= intervals) break;
  }
  late.sort((one, other) => one - other);
  const commits = `commit after the interval's end: median ${late[late.length >> 1]} ms, most ${late.at(-1)} ms`;
  console.log(`${part}\n  ${commits}; MiB ${JSON.stringify(most)}\n  ${JSON.stringify(counts)}`);
  if ((isTimed && late.at(-1)! > intervalMs) || most.page > MAX_PAGE_MIB) process.exitCode = 1;
}

/** Simulates a phone. It follows the events, and after each block sends the requests of the Now and Money screens. */
async function phone(url: string, device: number): Promise<void> {
  let seen = 0;
  for await (const { data } of eventsOf(await open(url, "events", device))) {
    if (isOver) return;
    count("events");
    const { home, street }: NowView = JSON.parse(data);
    if (home === null || street === null || home.height === seen) continue;
    seen = home.height;
    const first = street.firstInterval;
    const last = home.lastInterval ?? 0;
    const edges = Array.from({ length: 25 }, (_, hour) => first + 4 * hour);
    for (const call of [
      `sums?edges=${edges}`,
      `street?from=${last}&to=${last + 1}`,
      `lines?from=${first}&to=${last + 1}`,
    ])
      count(`phones ${await ask(url, call, device)}`);
  }
}

/** Keeps sending requests that differ from all earlier ones. */
async function flood(url: string): Promise<void> {
  while (!isOver) {
    count(`flood ${await ask(url, `sums?edges=${Math.floor(Math.random() * 1e8)},999999999999`, 201)}`);
    await sleep(10);
  }
}

function ask(url: string, call: string, device: number): Promise<number | string | undefined> {
  return open(url, call, device).then(
    (answer) => answer.resume().statusCode,
    (error) => error.code,
  );
}

function open(url: string, call: string, device: number): Promise<IncomingMessage> {
  const options = { agent: connections, localAddress: `127.0.0.${device}` };
  return new Promise((resolve, reject) =>
    get(`${url}/api/v1/household/${call}`, options, resolve).on("error", reject),
  );
}

function count(name: string): void {
  counts[name] = (counts[name] ?? 0) + 1;
}

function residentMiB(pid: number): number {
  return Math.round(Number(/VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, "utf8"))?.[1]) / 1_024);
}
