import { suite } from "uvu";
import * as assert from "uvu/assert";
import { readBlock } from "../../agent/core/ledger/blocks/block.ts";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import {
  type LibmodbusMeter,
  lackingForLibmodbus,
  mbpoll,
  startLibmodbusMeter,
} from "../support/devices/libmodbusMeter.ts";
import { waitLongerForMeters } from "../support/devices/steppedMeters.ts";
import { buildProgram, edso } from "../support/processes/demoProcess.ts";
import { startGateway } from "../support/processes/edsoProcess.ts";
import { nextBlock } from "../support/processes/nextBlock.ts";
import { setUpSolo } from "../support/processes/soloGateway.ts";
import { type SteppedClock, withSteppedClock } from "../support/processes/steppedClock.ts";
import { leaveOut } from "../support/runner/leaveOut.ts";

const EXPORT_WH = 234_500;

const lacking = await lackingForLibmodbus();

if (lacking !== null) {
  leaveOut("edso meter read and the agent on a libmodbus meter", lacking);
} else {
  const gateway = suite("a gateway on an independent meter");
  gateway.before(buildProgram);
  gateway("edso meter read prints what mbpoll reads", readByCommand);
  gateway("init, admin genesis and start sign and settle the registers that mbpoll reads", () =>
    withSteppedClock(readByAgent),
  );
  gateway.run();
}

async function readByCommand(): Promise<void> {
  const device = await startLibmodbusMeter();
  try {
    const currents = await mbpoll(device.path, { address: 0x06, count: 3, format: "float" });
    const frequency = await mbpoll(device.path, { address: 0x46, count: 1, format: "float" });
    const read = await edso(
      "meter",
      "read",
      "--port",
      device.path,
      "--definition",
      "eastron-sdm630",
      "--timeout-ms",
      "30000",
      "--json",
    );
    assert.is(read.code, 0, read.stderr);
    const values = readValues(read.stdout);
    assert.equal(
      [values.get("currentL1"), values.get("currentL2"), values.get("currentL3")],
      [...currents.values()].map(Number),
    );
    assert.is(Number(values.get("frequency")?.toPrecision(6)), Number(frequency.get(0x46)));
    assert.is(values.get("activeEnergyExport"), EXPORT_WH);
  } finally {
    await device.stop();
  }
}

function readValues(json: string): ReadonlyMap<string, number> {
  const { meters } = JSON.parse(json);
  const values: readonly { quantity: string; value: number }[] = meters[0].values;
  return new Map(values.map(({ quantity, value }) => [quantity, value]));
}

async function readByAgent(clock: SteppedClock): Promise<void> {
  const device = await startLibmodbusMeter({ followsPower: false });
  try {
    await withTemporaryDirectory(async (directory) => {
      const data = await setUpSolo({ directory, line: device.path, meter: "grid:eastron-sdm630:1:20239784" });
      await waitLongerForMeters(data);
      const before = await importWh(device.path);
      await measureOneInterval(clock, data, device);
      const after = await importWh(device.path);
      const { start, end } = await settledRegisters(data);
      assert.is(after - before, 500n);
      assert.equal(
        [start, end],
        [
          [before, BigInt(EXPORT_WH)],
          [after, BigInt(EXPORT_WH)],
        ],
      );
      const verified = await edso("ledger", "verify", "--data", data);
      assert.is(verified.code, 0, verified.stdout + verified.stderr);
    });
  } finally {
    await device.stop();
  }
}

/** Reads the import register with mbpoll, and converts its float32 in kWh exactly to Wh, rounded down. */
async function importWh(path: string): Promise<bigint> {
  const words = [...(await mbpoll(path, { address: 0x48, count: 2, format: "hex" })).values()];
  const view = new DataView(new ArrayBuffer(4));
  for (const [index, word] of words.entries()) view.setUint16(2 * index, Number.parseInt(word, 16));
  return BigInt(Math.floor(view.getFloat32(0) * 1000));
}

async function measureOneInterval(clock: SteppedClock, data: string, device: LibmodbusMeter): Promise<void> {
  const agent = startGateway(data);
  try {
    await nextBlock(clock, [agent]);
    device.step();
    await nextBlock(clock, [agent]);
    assert.is((await agent.logged("block.committed")).missing, 0);
    assert.is(await agent.stop(), 0);
  } finally {
    if (agent.isRunning) await agent.stop();
  }
}

/** Returns the import and export registers of the newest measured interval. */
async function settledRegisters(data: string): Promise<{ start: readonly bigint[]; end: readonly bigint[] }> {
  const exported = await edso("ledger", "export", "--data", data, "--format", "json");
  assert.is(exported.code, 0, exported.stderr);
  const lines = exported.stdout.trim().split("\n");
  const [newest] = lines.flatMap((line) => measuredMeters(JSON.parse(line).block)).slice(-1);
  if (newest === undefined) throw new Error("no interval is measured");
  return newest;
}

function measuredMeters(base64: string) {
  const block = readBlock(Buffer.from(base64, "base64"));
  if (block.kind !== "accept") throw new Error(block.code);
  return block.value.body.intervals
    .flatMap(({ readings }) => readings)
    .flatMap(({ reading: { content } }) => (content.kind === "measured" ? content.meters : []));
}
