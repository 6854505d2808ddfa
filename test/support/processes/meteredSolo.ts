/** Sets up a street of one gateway with a simulated meter, and removes it afterwards. */

import type { SimulatedLine } from "../../../drivers/simulator/simulatedLine.ts";
import { householdMeter, startMeterOfOneSpeed } from "../../rigs/emulated/meterLine.ts";
import { waitLongerForMeters } from "../devices/steppedMeters.ts";
import { buildProgram } from "./demoProcess.ts";
import { type GatewayProcess, startGateway } from "./edsoProcess.ts";
import { nextBlock } from "./nextBlock.ts";
import { setUpSolo } from "./soloGateway.ts";
import { withSteppedDirectory } from "./steppedClock.ts";

/** The gateway. Its agent does not run until `start` is called. */
export type MeteredSolo = {
  readonly directory: string;
  readonly data: string;
  readonly line: SimulatedLine;
  readonly start: () => GatewayProcess;
  /** Ends the current interval on the agent that was started last, and returns its height. */
  readonly nextBlock: () => Promise<number>;
};

export async function withMeteredSolo(use: (solo: MeteredSolo) => Promise<void>): Promise<void> {
  await buildProgram();
  await withSteppedDirectory(async (clock, directory) => {
    const planned = householdMeter(1);
    const line = await startMeterOfOneSpeed(planned, clock.lastBoundaryMs);
    const agents: GatewayProcess[] = [];
    try {
      const meter = [planned.role, planned.definition, planned.unitId, planned.serial].join(":");
      const data = await setUpSolo({ directory, line: line.path, meter });
      await waitLongerForMeters(data);
      const start = () => {
        const agent = startGateway(data);
        agents.push(agent);
        return agent;
      };
      await use({ directory, data, line, start, nextBlock: () => nextBlock(clock, agents.slice(-1)) });
    } finally {
      for (const agent of agents) await agent.stop();
      await line.stop();
    }
  });
}
