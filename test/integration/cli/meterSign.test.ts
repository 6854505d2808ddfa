/**
 * Runs `edso meter test` on a terminal device, with the meter fitted in either direction and with `invert` on and off.
 */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { OpenLine } from "../../../agent/app/dependencies.ts";
import { testLine } from "../../../drivers/commissioning/lineTest.ts";
import { openLine } from "../../../drivers/line.ts";
import { constantCurve } from "../../../drivers/simulator/curve.ts";
import { startSimulatedLine } from "../../../drivers/simulator/simulatedLine.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { edso, writeConfig } from "../../support/commands/cliWorld.ts";
import { QUICK_SDM120, SETTINGS } from "../../support/devices/simulatedLine.ts";
import { simulateTimers, timersNowMs } from "../../support/fakes/simulatedTimers.ts";

type Case = {
  readonly name: string;
  /** The power as the simulated meter counts it. Import is positive. */
  readonly powerW: number;
  readonly invert: boolean;
  readonly exit: number;
  readonly told: RegExp;
};

const CASES: readonly Case[] = [
  {
    name: "fitted as it should be",
    powerW: 14_400,
    invert: false,
    exit: 0,
    told: /both show import, as expected for a consumption/,
  },
  { name: "turned round", powerW: -14_400, invert: false, exit: 78, told: /`invert: true`.*METER_REVERSED/ },
  { name: "turned round, and set so", powerW: -14_400, invert: true, exit: 0, told: /both show import/ },
  { name: "set so, though it is not", powerW: 14_400, invert: true, exit: 78, told: /`invert: false`/ },
];

const test = suite("edso meter test: sign");
simulateTimers(test);

for (const { name, powerW, invert, exit, told } of CASES)
  test(`a load's meter, ${name}`, async () => {
    const run = await testFitted(powerW, invert);
    assert.is(run.exit, exit, run.error);
    assert.match(run.out, told);
  });

test.run();

async function testFitted(powerW: number, invert: boolean): ReturnType<typeof edso> {
  const device = await startSimulatedLine({
    settings: SETTINGS,
    nowMs: timersNowMs,
    startedAtMs: timersNowMs(),
    startMinute: 0,
    timeLapse: 1,
    thinkTimeMs: 0,
    hasWireTime: false,
    meters: [
      {
        definition: QUICK_SDM120,
        unitId: 1,
        serial: 11_111_111,
        curve: constantCurve(powerW),
        initial: { importWh: 1_000n, exportWh: 1_000n },
      },
    ],
  });
  try {
    return await withTemporaryDirectory(async (directory) => {
      await writeConfig(directory, configOf(device.path, invert));
      return edso(["meter", "test", "--data", directory], {
        testLine: (options) => testLine({ ...options, definition: QUICK_SDM120.id }),
        openLine: async ({ port }) => realLine(port),
      });
    });
  } finally {
    await device.stop();
  }
}

async function realLine(path: string): Promise<OpenLine> {
  const line = await openLine({ ...SETTINGS, path, rs485: "adapter", nowMs: timersNowMs, onEvent: () => {} });
  const meterOf = ({ unitId, invert }: { readonly unitId: number; readonly invert: boolean }) =>
    line.meter({ definition: QUICK_SDM120, unitId, invert });
  return {
    readOut: (target) => meterOf(target).readOut(),
    counters: (target) => meterOf(target).counters(),
    close: () => line.close(),
  };
}

function configOf(port: string, invert: boolean): string {
  return `name: dep1
dataDirectory: .
lines:
  - port: ${port}
    meters:
      - { role: consumption, definition: sdm120, unitId: 1, serial: "11111111", invert: ${invert} }
`;
}
