/** `edso meter test`: what was seen on the wire, and what each finding means for the installer. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { unixMs } from "../../../../../agent/core/units.ts";
import type {
  LineTestOptions,
  LineTestReport,
  LineVerdict,
  WireTry,
} from "../../../../../agent/ports/commissioning.ts";
import type { MeterReadOut } from "../../../../../agent/ports/meter.ts";
import { OTHER_UNIT_IDS } from "../../../../../drivers/commissioning/lineTest.ts";
import { withTemporaryDirectory } from "../../../../support/base/temporaryDirectory.ts";
import {
  definitionsWithSml,
  edso,
  linesThatRead,
  SOUND_CONFIG,
  writeConfig,
} from "../../../../support/commands/cliWorld.ts";

const ON_PORT = ["meter", "test", "--port", "/dev/ttyUSB0", "--unit", "3"];
/** Skips the direction check. */
const WIRE_ONLY = ["--sign-seconds", "0"];
const AT_9600 = { baudRate: 9600, parity: "none", stopBits: 1 } as const;
const ANSWERED: WireTry = {
  settings: AT_9600,
  unitId: 3,
  outcome: "answered",
  wire: [
    { direction: "sent", bytes: Uint8Array.of(3, 4, 0, 0), atMs: 1.2 },
    { direction: "received", bytes: Uint8Array.of(3, 4, 4), atMs: 40.6 },
  ],
  durationMs: 41,
  foreignUnitId: null,
  exceptionCode: null,
  hasEcho: false,
};
const SILENT: WireTry = {
  ...ANSWERED,
  outcome: "silent",
  wire: ANSWERED.wire.slice(0, 1),
  durationMs: 1_030,
};

const IDLE_METER = linesThatRead(async () => readOutOf(0, 1_000, 500));
const GRID_CONFIG = SOUND_CONFIG.replace("consumption", "grid");

const HINTS: readonly (readonly [LineVerdict, RegExp])[] = [
  [{ kind: "works-sometimes" }, /120 ohm terminators/],
  [{ kind: "other-unit", unitIds: [7] }, /unit 3 does not respond, but unit 7 does/],
  [{ kind: "other-unit", unitIds: [7, 8] }, /but units 7, 8 do:/],
  [
    { kind: "other-settings", settings: { baudRate: 2400, parity: "even", stopBits: 1 } },
    /responds at 2400 8E1/,
  ],
  [{ kind: "other-master" }, /another device is querying this bus/],
  [{ kind: "garbled" }, /two meters may share a unit id/],
  [{ kind: "echo-only" }, /adapter echoes it; from the meter there is no response/],
  [{ kind: "silent" }, RegExp(`swap A and B.*tried 1 to ${OTHER_UNIT_IDS.at(-1)}, and .edso meter scan`)],
];

const test = suite("edso meter test");

test("shows the bytes of the first requests, and that all is well", async () => {
  const report = reportOf({ kind: "works" }, [ANSWERED, { ...ANSWERED, durationMs: 50 }]);
  const run = await edso(ON_PORT, { testLine: async () => report });
  assert.is(run.exit, 0, run.error);
  assert.match(run.out, "/dev/ttyUSB0 (9600 8N1), unit 3: 2 of 2 answered");
  assert.match(run.out, "  > 03 04 00 00\n  < 03 04 04\n");
  assert.match(run.out, "responses took 41 to 50 ms");
  assert.match(run.out, "the meter responds to every request");
});

for (const [verdict, hint] of HINTS)
  test(`${JSON.stringify(verdict)} fails and is reported with what to do`, async () => {
    const run = await edso(ON_PORT, { testLine: async () => reportOf(verdict, [SILENT]) });
    assert.is(run.exit, 69);
    assert.match(run.out, hint);
    assert.match(run.error, "code: METER_UNREADABLE");
    assert.match(run.error, hint);
  });

test("a meter that responds with unusable values is not said to be silent", async () => {
  const report = reportOf({ kind: "mbus", hint: "the device measures heat" }, [ANSWERED]);
  const run = await edso(ON_PORT, { testLine: async () => report });
  assert.match(run.error, "why:  data was received, but edso cannot use it");
});

test("needs no definition on a port, and takes one", async () => {
  const asked: LineTestOptions[] = [];
  const testLine = async (options: LineTestOptions) => {
    asked.push(options);
    return reportOf({ kind: "works" }, [ANSWERED]);
  };
  await edso(ON_PORT, { testLine });
  await edso([...ON_PORT, "--definition", "sdm630", ...WIRE_ONLY], { testLine, openLine: IDLE_METER });
  assert.equal(
    asked.map(({ definition, unitId, answerTimeoutMs }) => [definition, unitId, answerTimeoutMs]),
    [
      [null, 3, 1_000],
      ["sdm630", 3, 1_000],
    ],
  );
});

test("tests every configured meter", async () => {
  await withTemporaryDirectory(async (directory) => {
    await writeConfig(directory);
    const units: number[] = [];
    const run = await edso(["meter", "test", "--data", directory, "--json", ...WIRE_ONLY], {
      openLine: IDLE_METER,
      testLine: async ({ unitId }) => {
        units.push(unitId);
        return reportOf({ kind: "works" }, [ANSWERED]);
      },
    });
    assert.equal(units, [1, 2]);
    const [first] = run.out.trim().split("\n");
    const told = JSON.parse(first ?? "");
    assert.equal([told.schema, told.unitId, told.verdict], ["edso.meter-test/1", 1, { kind: "works" }]);
    assert.equal(told.tries[0].wire[0], { direction: "sent", hex: "03040000", atMs: 1 });
  });
});

test("shows unsolicited bytes and an echo", async () => {
  const unasked = [{ direction: "received", bytes: Uint8Array.of(0xff), atMs: 3 } as const];
  const report = { ...reportOf({ kind: "works" }, [ANSWERED]), unasked, hasEcho: true };
  const run = await edso(ON_PORT, { testLine: async () => report });
  assert.match(run.out, "received without a request:\n  < ff\n");
  assert.match(run.out, "echoes what it sends");
});

test("confirms a meter that counts in the direction of its role", async () => {
  const run = await watch({ 1: [-900, 0, 1], 2: [700, 1, 0] });
  assert.is(run.exit, 0, run.error);
  assert.match(
    run.out,
    "generation: sdm120, unit 1: power -900 W; power and counter both show export, as expected for a generation",
  );
  assert.match(
    run.out,
    "consumption: sdm630, unit 2: power 700 W; power and counter both show import, as expected",
  );
});

test("a reversed meter fails the command, which says what to set", async () => {
  const run = await watch({ 1: [-900, 0, 1], 2: [-700, 0, 1] });
  assert.is(run.exit, 78);
  assert.match(run.error, "code: METER_REVERSED");
  assert.match(run.error, "set `invert: true` for unit 2 in the configuration");
  assert.match(run.out, "a consumption meter must show import");
});

test("a meter that is wrongly configured as inverted gets the opposite advice", async () => {
  const config = SOUND_CONFIG.replace("unitId: 2,", "unitId: 2, invert: true,");
  const run = await watch({ 1: [-900, 0, 1], 2: [-700, 0, 1] }, [], config);
  assert.match(run.error, "set `invert: false` for unit 2");
});

test("the utility's meter as consumption beside a plant is refused, unless the plant has its own connection", async () => {
  const config = (more: string) =>
    SOUND_CONFIG.replace(
      "      - { role: consumption, definition: sdm630,",
      `  - port: /dev/ttyUSB1\n    meters:\n      - { role: consumption, ${more} definition: sml,`,
    );
  const flows = { 1: [-900, 0, 1], 2: [700, 1, 0] } as const;
  const [unknown, separate] = await Promise.all(
    ["", "generationBehind: false,"].map((more) => watch(flows, [], config(more))),
  );
  assert.equal([unknown?.exit, separate?.exit], [78, 0]);
  assert.match(unknown?.error ?? "", "code: METER_GENERATION_BEHIND");
});

test("inverting is not suggested when power and counter disagree", async () => {
  const run = await watch({ 1: [-900, 0, 1], 2: [-700, 1, 0] });
  assert.is(run.exit, 65);
  assert.match(run.error, "code: METER_SIGN_CONTRADICTS");
  assert.match(run.error, "the power shows export, but the import counter is increasing");
  assert.match(run.error, "`invert` cannot fix this");
});

test("without any flow the direction is reported as unknown, which is not a failure", async () => {
  const run = await watch({ 1: [0, 0, 0], 2: [0, 0, 0] });
  assert.is(run.exit, 0, run.error);
  assert.match(run.out, "the power is too low to determine the direction");
});

test("at the grid the installer is asked", async () => {
  const run = await watch({ 1: [-900, 0, 1], 2: [700, 1, 0] }, ["--json"], GRID_CONFIG);
  const grid = run.out
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line))
    .find(({ role }) => role === "grid");
  assert.equal(
    [grid.schema, grid.finding, grid.code],
    ["edso.meter-sign/1", { kind: "ask", direction: "import" }, null],
  );
  assert.match(grid.hint, "Is that correct right now?");
});

test("a meter that does not answer is not watched", async () => {
  await withTemporaryDirectory(async (directory) => {
    await writeConfig(directory);
    const run = await edso(["meter", "test", "--data", directory], {
      testLine: async () => reportOf({ kind: "silent" }, [SILENT]),
    });
    assert.match(run.error, "code: METER_UNREADABLE");
  });
});

test.run();

/** Maps each unit to its power, and to how much import and export advance between samples. */
type Flows = Readonly<Record<number, readonly [powerW: number, importWh: number, exportWh: number]>>;

function watch(flows: Flows, options: readonly string[] = [], config = SOUND_CONFIG) {
  return withTemporaryDirectory(async (directory) => {
    await writeConfig(directory, config);
    let look = 0;
    const openLine = linesThatRead(async ({ unitId }) => {
      const [powerW = 0, importWh = 0, exportWh = 0] = flows[unitId] ?? [];
      look += 1;
      return readOutOf(powerW, 1_000 + importWh * look, 500 + exportWh * look);
    });
    const testLine = async () => reportOf({ kind: "works" }, [ANSWERED]);
    return edso(["meter", "test", "--data", directory, "--sign-seconds", "1", ...options], {
      testLine,
      openLine,
      meterDefinitions: definitionsWithSml,
    });
  });
}

function readOutOf(powerW: number, importWh: number, exportWh: number): MeterReadOut {
  const valueOfQuantity = (quantity: string, value: number, unit: string) => ({
    quantity,
    value,
    unit,
    obis: null,
  });
  return {
    takenAtMs: unixMs(0),
    values: [
      valueOfQuantity("activePower", powerW, "W"),
      valueOfQuantity("activeEnergyImport", importWh, "Wh"),
      valueOfQuantity("activeEnergyExport", exportWh, "Wh"),
    ],
    meterSerial: null,
    frames: [],
  };
}

function reportOf(verdict: LineVerdict, tries: readonly WireTry[]): LineTestReport {
  return { verdict, tries, unasked: [], hasEcho: false };
}
