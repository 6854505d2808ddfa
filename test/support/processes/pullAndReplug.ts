/** Unplugs the serial adapter of a running agent for a while, and plugs it in again under another name. */

import { setTimeout as sleep } from "node:timers/promises";
import { readBlock } from "../../../agent/core/ledger/blocks/block.ts";
import { eastronSdm630 } from "../../../drivers/definitions/eastronSdm630.ts";
import { constantCurve } from "../../../drivers/simulator/curve.ts";
import { type SimulatedLine, startSimulatedLine } from "../../../drivers/simulator/simulatedLine.ts";
import { SETTINGS } from "../devices/simulatedLine.ts";
import { waitLongerForMeters } from "../devices/steppedMeters.ts";
import { edso } from "./demoProcess.ts";
import { type LogEvent, startGateway } from "./edsoProcess.ts";
import { nextBlock } from "./nextBlock.ts";
import { setUpSolo } from "./soloGateway.ts";
import type { SteppedClock } from "./steppedClock.ts";

/** The options of a run. */
export type ReplugOptions = {
  readonly directory: string;
  readonly outageMs: number;
  readonly clock: SteppedClock;
};

/** The results of a run. */
export type ReplugFigures = {
  /** Everything that the agent logged from the unplugging until shortly after the adapter was back. */
  readonly lines: readonly LogEvent[];
  readonly deviceName: string;
  readonly isSameProcess: boolean;
  /** How the interval of the unplugging was settled. */
  readonly interval: "measured" | "missing" | "spanning" | "none";
};

/** The test waits this long for any unexpected further log line. */
const AFTERWARDS_MS = 2_000;
/** These events of the last boundary are not about the bus. */
const ABOUT_BLOCKS = /^(block|consensus|round|office|metering|agreement|totals)\./;

/** Runs an agent, unplugs its adapter, plugs it in again, and returns the results. */
export async function pullAndReplug(options: ReplugOptions): Promise<ReplugFigures> {
  const { directory, outageMs, clock } = options;
  const device = await startDevice(clock);
  const meter = "grid:eastron-sdm630:1:20239784";
  const data = await setUpSolo({ directory, line: device.path, meter });
  await waitLongerForMeters(data);
  // A process inherits the terminals that are open when it starts, and a terminal that it holds would never disappear.
  await device.unplug();
  const agent = startGateway(data);
  await device.replug();
  try {
    await nextBlock(clock, [agent]);
    const pid = agent.pid;
    const before = agent.events.length;
    await device.unplug();
    await agent.logged("line.port-gone");
    await sleep(outageMs);
    await device.replug("ttyUSB1");
    await agent.logged("line.port-back");
    await sleep(AFTERWARDS_MS);
    const lines = agent.events.slice(before).filter(({ event }) => !ABOUT_BLOCKS.test(event));
    await nextBlock(clock, [agent]);
    const isSameProcess = agent.isRunning && agent.pid === pid;
    await agent.stop();
    return {
      lines,
      deviceName: device.deviceName,
      isSameProcess,
      interval: await settled(data),
    };
  } finally {
    if (agent.isRunning) await agent.stop();
    await device.stop();
  }
}

function startDevice(clock: SteppedClock): Promise<SimulatedLine> {
  return startSimulatedLine({
    settings: SETTINGS,
    nowMs: clock.lastBoundaryMs,
    startedAtMs: clock.lastBoundaryMs(),
    startMinute: 720,
    timeLapse: 1,
    thinkTimeMs: 20,
    hasWireTime: true,
    meters: [
      {
        definition: eastronSdm630,
        unitId: 1,
        serial: 20_239_784,
        curve: constantCurve(3_600),
        initial: { importWh: 5_000_000n, exportWh: 0n },
      },
    ],
  });
}

/** Returns how the first reading in the ledger was settled. */
async function settled(data: string): Promise<ReplugFigures["interval"]> {
  const exported = await edso("ledger", "export", "--data", data, "--format", "json");
  for (const line of exported.stdout.trim().split("\n")) {
    const block = readBlock(Buffer.from(JSON.parse(line).block ?? "", "base64"));
    const intervals = block.kind === "accept" ? block.value.body.intervals : [];
    const [stated] = intervals.flatMap(({ readings }) => readings);
    if (stated !== undefined) return stated.reading.content.kind;
  }
  return "none";
}
