/** Inverters with the models of SunSpec's 700 series. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { identifyMeter } from "../../../../drivers/commissioning/identify.ts";
import { deviceMeter } from "../../../../drivers/reading/deviceMeter.ts";
import { KNOWN_METERS, knownMeter } from "../../../../drivers/registry.ts";
import { failsWith } from "../../../support/base/failure.ts";
import { type RegisterSpace, registerSpace } from "../../../support/devices/registerSpace.ts";
import {
  type Body,
  common,
  DER_BODY,
  INVERTER_BODY,
  oneDevice,
  putModels,
} from "../../../support/devices/sunspecDevice.ts";
import { fakeDevice } from "../../../support/fakes/fakeDevice.ts";

const MODEL = 40_070;
const ALL_ONES = [0xffff, 0xffff, 0xffff, 0xffff];
/** Models 702 to 715. Those with curves are longer than one read. */
const OTHERS = [50, 17, 65, 226, 146, 391, 391, 499, 499, 62, 214, 7, 118, 7].map(
  (length, index) => [702 + index, length] as const,
);

const test = suite("drivers/reading/sunspec701");

test("a read-out has the counters, and only the phases that the inverter implements", async () => {
  const { values, meterSerial } = await meterOn(inverter()).readOut();
  assert.is(meterSerial, "31220123");
  assert.equal(Object.fromEntries(values.map(({ quantity, value }) => [quantity, value])), {
    activePower: -3000,
    frequency: 50.012,
    activeEnergyExport: 4_321_987,
    activeEnergyImport: 12,
    currentL1: 13.04,
    voltageL1: 230.1,
  });
});

for (const [what, words, scaleFactor, energyWh] of [
  ["is above 32 bits, in mWh", [0x0000, 0x0001, 0x019c, 0x4d9f], 0xfffd, 4_321_987n],
  ["is above 53 bits", [0x0099, 0x8c40, 0x7aa2, 0x8fff], 0xfff6, 4_321_987n],
  ["counts kWh", [0, 0, 0, 4321], 3, 4_321_000n],
  ["has not counted yet", [0, 0, 0, 0], 0, 0n],
  ["is not implemented", ALL_ONES, 0, null],
] as const)
  test(`a counter that ${what}`, async () => {
    const sample = await meterOn(inverter({ 19: words, 120: [scaleFactor] })).sample();
    assert.is(sample.activeEnergyExport, energyWh);
  });

test("an inverter that implements neither absorbed energy nor power still gives its generation", async () => {
  const sample = await meterOn(inverter({ 10: [0x8000], 23: ALL_ONES })).sample();
  assert.equal(
    [sample.activeEnergyExport, sample.activeEnergyImport, sample.activePower],
    [4_321_987n, null, null],
  );
});

for (const [why, body] of [
  ["scale-factor", { 120: [0x8000] }],
  ["out-of-range", { 19: [0x8000, 0, 0, 0] }],
] as const)
  test(`a counter is refused for the reason ${why}`, async () => {
    const error = await failsWith(() => meterOn(inverter(body)).sample(), "DRIVER_BAD_VALUE");
    assert.is(error.detail.why, why);
  });

test("a long chain is identified and read, and no read exceeds 120 registers or cuts a value", async () => {
  const space = oneDevice(40_000, [[701, 153, DER_BODY], ...OTHERS], "SMA");
  for (const offset of [19, 23, 27, 31, 48, 52, 56, 60, 71, 75, 79, 83, 94, 98, 102, 106])
    space.bind(MODEL + offset, 4);
  const found = await identifyMeter(KNOWN_METERS, space.read);
  assert.equal(found.kind === "named" && found.meters.map(({ definitionId }) => definitionId), [
    "sma-inverter",
  ]);
  const meter = meterOn(space, "sma-inverter");
  assert.is((await meter.sample()).activeEnergyExport, 4_321_987n);
  assert.is((await meter.readOut()).values.length, 6);
  assert.ok(space.asked.every(({ count }) => count <= 120));
});

test("trap: an inverter that also has model 103 is read through it, wherever it is in the chain", async () => {
  const space = oneDevice(40_000, [[701, 153, DER_BODY], ...OTHERS, [103, 50, INVERTER_BODY]]);
  assert.is((await meterOn(space).sample()).activeEnergyExport, 12_345_678n);
});

test("trap: a device with model 701 does not take the place of a later one with model 103", async () => {
  const space = oneDevice(40_000, [
    [701, 153, DER_BODY],
    [1, 66, common("Fronius", "Symo", "2")],
    [103, 50, INVERTER_BODY],
  ]);
  assert.is((await meterOn(space).sample()).activeEnergyExport, 12_345_678n);
});

test("trap: model 701 is not used if a busy inverter refuses the rest of its chain", async () => {
  const space = registerSpace();
  space.put(40_000, [0x5375, 0x6e53]);
  putModels(space, 40_002, [
    [1, 66, common("SMA", "STP", "1")],
    [701, 153, DER_BODY],
  ]);
  const busy = deviceMeter(fakeDevice(space, 6), knownMeter("sma-inverter"), false);
  const error = await failsWith(() => busy.sample(), "DRIVER_NO_MODEL");
  assert.match(String(error.detail.hint), "ends early");
  assert.is(
    (await meterOn(space).sample()).activeEnergyExport,
    4_321_987n,
    "the chain only lacks its end marker",
  );
});

test("trap: a chain that shifts between the two reads of a sample gives no value", async () => {
  const space = inverter();
  let readsToShift = Number.POSITIVE_INFINITY;
  const shifting: RegisterSpace = {
    ...space,
    read: (read) => {
      if (readsToShift-- === 0)
        putModels(space, MODEL, [
          [713, 2],
          [701, 153, { ...DER_BODY, 116: [0] }],
        ]);
      return space.read(read);
    },
  };
  const meter = meterOn(shifting);
  await meter.sample();
  readsToShift = 1;
  await failsWith(() => meter.sample(), "DRIVER_WRONG_MODEL");
});

test.run();

function inverter(changes: Body = {}): RegisterSpace {
  return oneDevice(40_000, [[701, 153, { ...DER_BODY, ...changes }]]);
}

function meterOn(space: RegisterSpace, id = "sunspec-inverter") {
  return deviceMeter(fakeDevice(space), knownMeter(id), false);
}
