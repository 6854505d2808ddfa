/**
 * Checks that the web UI's heap does not grow with requests or blocks. The web UI and the agent of one demo home run as
 * real processes on a stepped clock.
 */
import { randomBytes } from "node:crypto";
import { rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { renderConfig } from "../../../agent/config/settings/template.ts";
import { OwnerFiles } from "../../../agent/config/stored/ownerFiles.ts";
import { graceMs } from "../../../agent/core/consensus/timing.ts";
import { calendarAt, INTERVAL_MS } from "../../../agent/demo/play/calendar.ts";
import { createStreet, type PlayableStreet, writeHistory } from "../../../agent/demo/play/history.ts";
import { startHomeLine } from "../../../agent/demo/play/homeMeters.ts";
import { type DemoDependencies, gatewayConfig } from "../../../agent/demo/street/setup.ts";
import { LocalTime } from "../../../agent/input/localTime.ts";
import { freePorts } from "../../support/base/freePorts.ts";
import { until } from "../../support/base/until.ts";
import { buildProgram, PROGRAM } from "../../support/processes/demoProcess.ts";
import { EdsoProcess, startGateway } from "../../support/processes/edsoProcess.ts";
import { agentAt } from "../../support/processes/nextBlock.ts";
import { type SteppedClock, withSteppedClock } from "../../support/processes/steppedClock.ts";
import { REAL_DISK } from "../../support/storage/realDisk.ts";
import {
  cheapDirectory,
  parseFlags,
  runRig,
  type Totals,
  UNTIMED_LIMIT_MS,
  valueFlag,
  whole,
} from "../rig.ts";
import { Visitors } from "./visitors.ts";

/** The limits of systemd/edso-page.service. */
const HEAP_FLAGS = ["--max-old-space-size=160", "--max-semi-space-size=4"];
const PROBE_FLAGS = ["--expose-gc", "--require", join(import.meta.dirname, "../soak/probe.cjs")];
const WARM_UP_BLOCKS = 100;
const STAGES = 4;
const MIB = 1_048_576;
/** A full run exceeds this if the web UI keeps 14 bytes of each request, or 700 of each block. */
const MAX_GROWTH_MIB = 1;
const POLL_MS = 30;

type Gateway = Readonly<{
  street: PlayableStreet;
  clock: SteppedClock;
  agent: EdsoProcess;
  page: EdsoProcess;
}>;

process.exitCode = await runRig({
  name: "page-memory",
  usage: "npm run rig -- page-memory [--blocks 2000]",
  read: (args) => {
    const { values } = parseFlags({ args: [...args], options: { blocks: valueFlag(2_000) } });
    // The session of the open event stream lasts 30 days.
    return whole("blocks", values.blocks, STAGES, 2_700);
  },
  run: async (blocks) => {
    await buildProgram();
    const dataDir = await cheapDirectory("page-memory");
    const plan = { gateways: 1, seed: "124", generationPercent: 100, dataDir, isVerbose: false };
    const calendar = calendarAt(new LocalTime("UTC"), Date.now());
    try {
      const street = await createStreet(plan, calendar, REAL_DISK as DemoDependencies);
      await writeHistory(street, new AbortController().signal);
      const startMs = (calendar.live - 0.5) * INTERVAL_MS;
      return await withSteppedClock((clock) => runGateway(street, clock, blocks), startMs);
    } finally {
      await rm(dataDir, { recursive: true, force: true });
    }
  },
});

async function runGateway(street: PlayableStreet, clock: SteppedClock, blocks: number): Promise<Totals> {
  const { directory, household } = street.own;
  const line = await startHomeLine(household, street.calendar, clock.nowMs);
  await writeFile(join(directory, "edso.yaml"), renderConfig(gatewayConfig(street.own, line.path)));
  const [port] = await freePorts(1);
  const agent = startGateway(directory);
  const page = new EdsoProcess(["page", "--data", directory, "--address", "127.0.0.1", "--port", `${port}`], {
    command: [process.execPath, ...HEAP_FLAGS, ...PROBE_FLAGS, PROGRAM],
  });
  try {
    await Promise.all([agent.logged("agent.started"), page.logged("page.listening")]);
    await clock.stepTo(street.calendar.live * INTERVAL_MS);
    await agent.logged("metering.began", 1, UNTIMED_LIMIT_MS);
    const visitors = new Visitors(`http://127.0.0.1:${port}`);
    await visitors.claim(await new OwnerFiles(directory, randomBytes).newCode());
    return await measure({ street, clock, agent, page }, visitors, blocks);
  } finally {
    await Promise.all([page.stop(), agent.stop()]);
    await line.stop();
  }
}

async function measure(gateway: Gateway, visitors: Visitors, blocks: number): Promise<Totals> {
  const { billed, live } = gateway.street.calendar;
  const samples: number[] = [];
  let settled = 0;
  let lastEvent = "";
  (await visitors.events()).on("data", (bytes) => {
    lastEvent = `${bytes}`;
  });
  for (let stage = 0; stage <= STAGES; stage += 1) {
    for (; settled < WARM_UP_BLOCKS + (stage * blocks) / STAGES; settled += 1)
      await settleWithVisits(gateway, visitors, settled);
    const newest = `"lastInterval":${live + settled - 1}`;
    await until(
      "the open event stream shows the newest block",
      () => lastEvent.includes(newest),
      UNTIMED_LIMIT_MS,
    );
    await visitors.fillCaches(billed.from, live);
    console.log(`${settled} blocks, responses by status ${JSON.stringify(visitors.statuses)}`);
    samples.push(await sampleMib(gateway.page));
  }
  // V8 is still compiling during the first stage.
  const growth = samples.at(-1)! - samples[1]!;
  console.log(
    `data and buffers grew by ${growth.toFixed(2)} MiB after the first stage (limit: ${MAX_GROWTH_MIB})`,
  );
  const passed = Number(growth <= MAX_GROWTH_MIB);
  return { passed, failed: 1 - passed, what: "targets" };
}

/** The visitors send their requests while the agent reads its meters. */
async function settleWithVisits({ street, clock, agent }: Gateway, visitors: Visitors, turn: number) {
  const interval = street.calendar.live + turn;
  const endMs = (interval + 1) * INTERVAL_MS;
  const cutOffMs = endMs + graceMs(INTERVAL_MS);
  const hasReading = async () => (await agentAt(street.own.directory).status()).outboxReadings > 0;
  await clock.stepTo(endMs);
  await visitors.visit(turn, interval);
  while (clock.nowMs() < cutOffMs && !(await hasReading())) await sleep(POLL_MS);
  await clock.stepTo(cutOffMs);
  await agent.logged("block.committed", turn + 1, UNTIMED_LIMIT_MS);
}

/** Prints the memory after garbage collection, and returns its size without compiled code. */
async function sampleMib(page: EdsoProcess): Promise<number> {
  const collect = () => {
    page.child.kill("SIGUSR2");
    return page.logged("soak.sample", page.named("soak.sample").length + 1);
  };
  // The second collection frees what the finalisers of the first have released.
  const sample = await collect().then(collect);
  const mib = (name: string) => Number(sample[`${name}Bytes`]) / MIB;
  const sizes = ["heap", "code", "external", "resident"].map((name) => `${name} ${mib(name).toFixed(2)}`);
  console.log(`  MiB: ${sizes.join(", ")}`);
  return mib("heap") - mib("code") + mib("external");
}
