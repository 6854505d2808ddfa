/** Sets up a street of one gateway with a simulated meter, and removes it afterwards. */

import type { SimulatedLine } from "../../../drivers/simulator/simulatedLine.ts";
import { householdMeter, startMeterOfOneSpeed } from "../../rigs/image/meterLine.ts";
import { withTemporaryDirectory } from "../base/temporaryDirectory.ts";
import { buildProgram } from "./demoProcess.ts";
import { type EdsoProcess, startGateway } from "./edsoProcess.ts";
import { setUpSolo } from "./soloGateway.ts";

/** The gateway. Its agent does not run until `start` is called. */
export type MeteredSolo = {
  readonly directory: string;
  readonly data: string;
  readonly line: SimulatedLine;
  readonly start: () => EdsoProcess;
};

export async function withMeteredSolo(use: (solo: MeteredSolo) => Promise<void>): Promise<void> {
  await buildProgram();
  await withTemporaryDirectory(async (directory) => {
    const planned = householdMeter(1);
    const line = await startMeterOfOneSpeed(planned);
    const agents: EdsoProcess[] = [];
    try {
      const meter = [planned.role, planned.definition, planned.unitId, planned.serial].join(":");
      const data = await setUpSolo({ directory, line: line.path, meter, intervalSeconds: 2 });
      const start = () => {
        const agent = startGateway(data);
        agents.push(agent);
        return agent;
      };
      await use({ directory, data, line, start });
    } finally {
      for (const agent of agents) await agent.stop();
      await line.stop();
    }
  });
}
