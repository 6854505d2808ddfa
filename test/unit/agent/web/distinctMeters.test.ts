/** Which of a meter's answers counts. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { CharacterSettings } from "../../../../agent/ports/commissioning.ts";
import { distinctMeters, type ScanHit } from "../../../../agent/web/distinctMeters.ts";

const test = suite("meters that answered");

test("one that answers under every parity is one meter, under the parity that its neighbour knows, too", () => {
  const answers = [answer(2, "none"), answer(1, "even"), answer(2, "even"), answer(2, "odd")];
  assert.equal(told(distinctMeters(answers)), ["a 1 even", "a 2 even"]);
});

test("the first answer counts when nothing favours another", () => {
  assert.equal(told(distinctMeters([answer(1, "none"), answer(1, "even")])), ["a 1 none"]);
});

test("meters on other lines or with other serial numbers are distinct", () => {
  const answers = [answer(1, "none", "b"), answer(1, "none", "a"), answer(1, "even", "a", "2")];
  assert.equal([...told(distinctMeters(answers))].sort(), ["a 1 even", "a 1 none", "b 1 none"]);
});

test("an inverter and the meter behind it are distinct, although unit and serial number are the same", () => {
  const { port, device } = answer(1, "none");
  const both = ["solaredge-inverter", "solaredge-meter"].map((id) => ({
    port,
    device: { ...device, definitions: [id] },
  }));
  assert.equal(distinctMeters([...both, ...both]), both);
});

test.run();

function answer(unitId: number, parity: CharacterSettings["parity"], port = "a", meterSerial = "1"): ScanHit {
  const settings = { baudRate: 9600, parity, stopBits: 1 } as const;
  return { port, device: { settings, unitId, meterSerial, definitions: [], model: null, by: null } };
}

function told(answers: readonly ScanHit[]): readonly string[] {
  return answers.map(({ port, device }) => `${port} ${device.unitId} ${device.settings.parity}`);
}
