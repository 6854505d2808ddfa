/** Runs the built program with a P1 port and a simulated source in place of Modbus meters. */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { telegramServer, withServer } from "../support/base/loopbackServer.ts";
import { heldToSchemas } from "../support/commands/heldToSchemas.ts";
import { waitLongerForMeters } from "../support/devices/steppedMeters.ts";
import { buildProgram, edso, PROGRAM } from "../support/processes/demoProcess.ts";
import { startGateway } from "../support/processes/edsoProcess.ts";
import { nextBlock } from "../support/processes/nextBlock.ts";
import { setUpSolo } from "../support/processes/soloGateway.ts";
import { type SteppedClock, withSteppedDirectory } from "../support/processes/steppedClock.ts";
import { LUXEMBOURG_KEY, TELEGRAMS } from "../vectors/telegrams.ts";

const test = suite("meters that people bring");

test.before(buildProgram);

test("a simulated roof and an encrypted P1 port are one household, whose readings are settled", () =>
  withServer(telegramServer(TELEGRAMS.luxembourg.bytes), (address) =>
    withSteppedDirectory(async (clock, directory) => {
      const line = join(directory, "meters");
      const simulator = spawn(process.execPath, [
        PROGRAM,
        "meter",
        "simulate",
        "--port",
        line,
        "--solar-watts",
        "0",
        "--json",
      ]);
      const told = String(await once(simulator.stdout, "data"));
      const [meter] = JSON.parse(told).meters;
      try {
        assert.equal(heldToSchemas(told), ["edso.meter-simulate/1"]);
        const more = [
          "--telegram-line",
          `tcp://${address}`,
          "--meter",
          `grid:p1:1:${TELEGRAMS.luxembourg.shows[3]}`,
        ];
        const data = await setUpSolo({ directory, line, meter, more });
        assert.match((await edso("meter", "read", "--data", data)).stderr, "encrypted");
        await writeFile(join(data, "p1.key"), LUXEMBOURG_KEY.encryption.toString("hex"));
        await writeFile(join(data, "edso.yaml"), "    keyFile: p1.key\n", { flag: "a" });
        await waitLongerForMeters(data);
        await settleOneInterval(clock, data);
      } finally {
        simulator.kill("SIGINT");
        await once(simulator, "exit");
      }
      assert.not.ok((await readdir(directory)).includes("meters"));
    }),
  ));

test.run();

async function settleOneInterval(clock: SteppedClock, data: string): Promise<void> {
  const agent = startGateway(data);
  try {
    await nextBlock(clock, [agent]);
    await nextBlock(clock, [agent]);
    assert.match((await edso("ledger", "export", "--data", data)).stdout, '"positionWh":0,"reason":null');
    assert.equal(agent.named("frames.not-kept"), []);
  } finally {
    await agent.stop();
  }
}
