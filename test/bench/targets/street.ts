/** Measures a running street's traffic and links. A quick run has small streets, and says so in each row. */
import { intervalCosts, warmUp } from "../street/costs.ts";
import { linkedWithAll } from "../street/crowd.ts";
import { withStreet } from "../street/measuredStreet.ts";
import { slowedOf } from "../street/slowed.ts";
import type { Figure, Run } from "./figure.ts";

/** The grace period, a tenth of an interval, must be long enough for two cores to do the work of all gateways. */
const SIZES = {
  whole: { gateways: 30, crowd: 40, intervalSeconds: 30, warming: 1, measured: 3 },
  quick: { gateways: 4, crowd: 5, intervalSeconds: 3, warming: 0, measured: 1 },
  smoke: { gateways: 2, crowd: 2, intervalSeconds: 3, warming: 0, measured: 1 },
} as const;

export async function measureTraffic(run: Run): Promise<readonly Figure[]> {
  const size = SIZES[run.size];
  const { bytes, packets, cpuMs, smooth } = await withStreet(run, size, async (street) => {
    await warmUp(street, size.warming);
    return intervalCosts(street, size.measured);
  });
  const what = `bytes received per delivered reading, ${size.gateways} gateways`;
  const baseline = `${packets.toFixed(0)} packets and ${cpuMs.toFixed(0)} ms of CPU an interval; ${smooth} of ${size.measured} blocks complete in round 0`;
  const value = bytes / 1000 / (size.gateways - 1);
  return [{ id: "traffic", what, unit: "kB", value, target: { atMost: 4 }, baseline }];
}

export async function measureCrowd(run: Run): Promise<readonly Figure[]> {
  const { crowd, intervalSeconds } = SIZES[run.size];
  const value = await linkedWithAll({ program: run.program, gateways: crowd, intervalSeconds });
  const what = `gateways behind one IP address that connect to all others, out of ${crowd}`;
  const baseline = `each has a block that contains every reading; clocks slowed ${slowedOf(crowd)} ×`;
  return [{ id: "crowd", what, unit: "", value, target: { atLeast: crowd }, baseline }];
}
