/**
 * `npm run rig -- site-load [BLOCKS]` measures the agent's resource use with 60 flats, a plant and a main meter on
 * eight terminal devices. An interval lasts 30 s, so the meters answer at once and the buses do not pause.
 */

import { readFile, writeFile } from "node:fs/promises";
import { setTimeout as sleep } from "node:timers/promises";
import { agentClient } from "../../../agent/adapters/http/client.ts";
import { readBlock } from "../../../agent/core/ledger/blocks/block.ts";
import { height } from "../../../agent/core/units.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { buildProgram, edso } from "../../support/processes/demoProcess.ts";
import type { EdsoProcess } from "../../support/processes/edsoProcess.ts";
import { inNetwork } from "../../support/processes/inNetwork.ts";
import { optionsOrExit, parseFlags, valueFlag, whole } from "../rig.ts";
import { sitePolicyText, startHouse } from "./simulatedHouse.ts";

const METERS_A_LINE = 8;
const MS_PER_TICK = 10;

const { blocks, warmBlocks, flats, intervalSeconds } = optionsOrExit({
  name: "site-load",
  usage: "npm run rig -- site-load [BLOCKS] [--warming 4] [--flats 60] [--interval-seconds 30]",
  read: (args) => {
    const { values, positionals } = parseFlags({
      args: [...args],
      allowPositionals: true,
      options: { warming: valueFlag(4), flats: valueFlag(60), "interval-seconds": valueFlag(30) },
    });
    return {
      blocks: whole("BLOCKS", positionals[0] ?? "6", 1),
      warmBlocks: whole("warming", values.warming, 1),
      flats: whole("flats", values.flats, 1, 60),
      intervalSeconds: whole("interval-seconds", values["interval-seconds"], 2, 900),
    };
  },
});

async function usageOf(pid: number | undefined) {
  const [stat = "", status, io] = await Promise.all(
    ["stat", "status", "io"].map((name) => readFile(`/proc/${pid}/${name}`, "utf8")),
  );
  const field = (name: string) => Number(new RegExp(`^${name}:\\s+(\\d+)`, "m").exec(`${status}${io}`)?.[1]);
  const [user = 0, system = 0] = stat.split(" ").slice(13, 15).map(Number);
  return {
    cpuMs: (user + system) * MS_PER_TICK,
    rssKib: field("VmRSS"),
    peakKib: field("VmHWM"),
    written: field("write_bytes"),
  };
}

async function setUp(root: string, house: Awaited<ReturnType<typeof startHouse>>): Promise<void> {
  const run = async (line: string) => {
    const { code, stderr } = await edso(...line.split(" "), "--data", root);
    if (code !== 0) throw new Error(stderr);
  };
  await writeFile(`${root}/flats.csv`, house.list);
  await writeFile(`${root}/prices.yaml`, sitePolicyText(intervalSeconds));
  const lines = house.lines.map(({ path }) => `--line ${path}`).join(" ");
  await run(
    `site init --name elm-house ${lines} --policy ${root}/prices.yaml --interval-seconds ${intervalSeconds} --listen /ip4/127.0.0.1/tcp/4001`,
  );
  await run(`site import ${root}/flats.csv --no-compare --yes`);
  const config = await readFile(`${root}/edso.yaml`, "utf8");
  await writeFile(`${root}/edso.yaml`, config.replaceAll("stopBits: 1", "$&\n    unitChangeGapMs: 0"));
}

async function measure(root: string, { pid }: EdsoProcess): Promise<void> {
  const blockAt = async (at: number): Promise<Uint8Array> =>
    (
      await agentClient(`${root}/agent.sock`)
        .block(height(at))
        .catch(() => null)
    )?.block ?? sleep(2_000).then(() => blockAt(at));
  await blockAt(warmBlocks);
  const before = await usageOf(pid);
  await blockAt(warmBlocks + blocks);
  const after = await usageOf(pid);
  let bytes = 0;
  const missing: string[] = [];
  for (let at = 1; at <= blocks; at += 1) {
    const block = await blockAt(warmBlocks + at);
    const read = readBlock(block);
    bytes += block.length;
    for (const { outcome } of read.kind === "accept" ? read.value.body.intervals : [])
      missing.push(...outcome.missing.map(({ reason }) => reason));
  }
  const each = (all: number) => Math.round(all / blocks);
  console.log(
    `${blocks} blocks of ${house.meters.length} points, ${missing.length} readings not in time`,
    ...new Set(missing),
  );
  console.log(
    `memory   ${Math.round(after.rssKib / 1_024)} MiB resident, ${Math.round(after.peakKib / 1_024)} at most`,
  );
  console.log(
    `a block  ${each(after.cpuMs - before.cpuMs)} ms of CPU, ${each(bytes)} bytes, ${each(after.written - before.written)} bytes written`,
  );
}

await buildProgram();
const house = await startHouse({
  flats,
  lines: Math.ceil((flats + 2) / METERS_A_LINE),
  timeLapse: 4,
  isInstant: true,
});
await withTemporaryDirectory(async (root) => {
  await setUp(root, house);
  await inNetwork(async (network, running) => {
    const agent = network.start("start", "--no-page", "--data", root);
    running.push(agent);
    await agent.logged("agent.started");
    await measure(root, agent);
  });
}).finally(house.stop);
