/** A battery that does not take a write while another controller changes one of its registers. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { sunspecBattery } from "../../../../drivers/actuator/sunspecBattery.ts";
import { failsWith } from "../../../support/base/failure.ts";
import { registerSpace } from "../../../support/devices/registerSpace.ts";
import { common, putModels } from "../../../support/devices/sunspecDevice.ts";
import { memoryHolds } from "../../../support/fakes/actuatorHolds.ts";

/** The first register of model 124, and the offsets of its points. @source sunspec/models, model_124.json */
const MODEL = 40_070;
const MODE = 5;
const RESERVE = 7;
const OUT_RATE = 12;
const IN_RATE = 13;
const IDLE = {
  2: [5_000],
  5: [0],
  7: [5],
  8: [80],
  12: [100, 100],
  15: [0],
  17: [0, 0],
  21: [0, 0],
  25: [0],
};

const test = suite("a battery that loses a write");

test("is released from its earlier command, and keeps the other controller's reserve", async () => {
  const space = registerSpace();
  space.put(40_000, [0x5375, 0x6e53]);
  putModels(space, 40_002, [
    [1, 66, common("maker", "model", "1")],
    [124, 24, IDLE],
    [0xffff, 0],
  ]);
  let losesRates = false;
  const writeRegisters = async (address: number, words: readonly number[]) => {
    if (losesRates && address === MODEL + OUT_RATE) space.put(MODEL + RESERVE, [30]);
    else space.put(address, [...words]);
  };
  const battery = sunspecBattery({ ...space, writeRegisters } as never, memoryHolds());
  const discharge = (powerW: number) =>
    battery.drive({ action: "discharge", powerW, reservePercent: 20, holdS: 90 });

  await discharge(3_000);
  losesRates = true;
  await failsWith(() => discharge(2_000), "DRIVER_OVERRIDDEN");
  losesRates = false;
  await battery.release();
  const words = await space.read({ table: "holding", address: MODEL, count: 26 });
  assert.equal(
    [MODE, OUT_RATE, IN_RATE, RESERVE].map((offset) => words?.[offset]),
    [0, 100, 100, 30],
  );
});

test.run();
