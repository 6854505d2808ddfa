import { suite } from "uvu";
import * as assert from "uvu/assert";
import { unixMs } from "../../../../../agent/core/units.ts";
import { edso, linesThatRead } from "../../../../support/commands/cliWorld.ts";

const ARGS = "meter test --port /dev/ttyUSB0 --definition sdm120 --sign-seconds 0 --load-watts 2000".split(
  " ",
);

const test = suite("edso meter test --load-watts");

for (const [name, offW, onW, countedWh, stepWh, exit, told] of [
  ["a right meter fits", 400, 2300, 38, 1, 0, /1900 W .* as expected; .* 38 Wh, as expected/],
  ["so it does while the roof feeds in", -4400, -2400, -40, 1, 0, /as expected; .* as expected/],
  ["a forgotten ratio is named", 10, 60, 1, 1, 65, /too low by a factor of 40/],
  ["a phase that is turned round is named", 400, -1600, -27, 1, 65, /wired in reverse/],
  [
    "a counter in another unit than the power is found",
    400,
    2400,
    400,
    10,
    65,
    /400 Wh, and its power corresponds to 40/,
  ],
  ["a coarse counter that stood still is not blamed", 400, 2400, 0, 100, 0, /too little energy to be sure/],
] as const)
  test(name, async () => {
    const looks = [
      [offW, 0, 0],
      [offW, 0, 0],
      [onW, 0, 0],
      [onW, countedWh, 60_000],
    ];
    const run = await edso(ARGS, {
      testLine: async () => ({ verdict: { kind: "works" }, tries: [], unasked: [], hasEcho: false }),
      openLine: linesThatRead(async () => {
        const [activePower = 0, netWh = 0, atMs = 0] = looks.shift() ?? [];
        const shown = {
          activePower,
          activeEnergyImport: Math.max(0, netWh),
          activeEnergyExport: Math.max(0, -netWh),
        };
        const values = Object.entries(shown).map(([quantity, value]) => ({
          quantity,
          value,
          unit: "",
          obis: null,
        }));
        return {
          takenAtMs: unixMs(atMs),
          values,
          meterSerial: null,
          frames: [],
          resolutionMilliWh: stepWh * 1000,
        };
      }),
    });
    assert.equal([run.exit, run.error.includes("METER_SCALE")], [exit, exit !== 0]);
    assert.match(run.out, told);
  });

test("watches beyond --sign-seconds until a late counter has changed twice", async () => {
  const shownWh = [0, 10, 10, 46];
  let questions = 0;
  let looks = 0;
  const run = await edso([...ARGS, "--sign-seconds", "1"], {
    testLine: async () => ({ verdict: { kind: "works" }, tries: [], unasked: [], hasEcho: false }),
    onQuestion: () => questions++,
    openLine: linesThatRead(async () => {
      const isOn = questions === 2;
      const look = isOn ? looks++ : 0;
      const shown = { activePower: isOn ? 2_150 : 150, activeEnergyImport: shownWh[look] ?? 0 };
      const values = Object.entries(shown).map(([quantity, value]) => ({
        quantity,
        value,
        unit: "",
        obis: null,
      }));
      return { takenAtMs: unixMs(look * 30_000), values, meterSerial: null, frames: [] };
    }),
  });
  assert.equal([run.exit, looks], [0, 4]);
  assert.match(run.out, "it counted 36 Wh, and its power corresponds to 36 Wh, as expected");
});

test("prints its findings as JSON", async () => {
  const values = ["activePower", "activeEnergyImport"].map((quantity) => ({
    quantity,
    value: 400,
    unit: "",
    obis: null,
  }));
  const run = await edso([...ARGS, "--json"], {
    testLine: async () => ({ verdict: { kind: "works" }, tries: [], unasked: [], hasEcho: false }),
    openLine: linesThatRead(async () => ({ takenAtMs: unixMs(0), values, meterSerial: null, frames: [] })),
  });
  assert.match(run.out, /^\{"schema":"edso.meter-load\/1",.*"loadW":2000/m);
});

test.run();
