/** The sign of the active power in the shipped definitions. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { registerCount } from "../../../drivers/definition/register.ts";
import { decodeRegister } from "../../../drivers/reading/decode.ts";
import { planReads, wordsOf } from "../../../drivers/reading/plan.ts";
import { METER_DEFINITIONS, meterDefinition } from "../../../drivers/registry.ts";

const test = suite("power registers");

test("no definition reads a power of 32 bits or more as unsigned", () => {
  const wide = METER_DEFINITIONS.flatMap(({ id, registers }) =>
    registers
      .filter(({ quantity, type }) => quantity.startsWith("activePower") && registerCount(type) > 1)
      .map(({ type }) => ({ id, type })),
  );
  assert.ok(wide.length >= 100);
  assert.equal(
    wide.filter(({ type }) => type.startsWith("u")),
    [],
  );
});

// @source https://github.com/johanmeijer/grott/issues/416
test("a Growatt SPH that shows 4294967259 at night imports 3.7 W", () => {
  assert.is(importW("growatt-sph-inverter", { 1: 0xffff, 2: 0xffdb }), 3.7);
});

test("a negative yield is read with the least significant word first", () => {
  assert.is(importW("sungrow-sg-inverter", { 5030: 0xffd5, 5031: 0xffff }), 43);
});

test("a negative power of one string reduces the sum of the strings", () => {
  assert.is(importW("goodwe-inverter", { 35106: 500, 35109: 0xffff, 35110: 0xfffe }), -498);
});

// @source marcelblijleven/goodwe sensor.py
test("all ones mean unknown in a GoodWe's yield, and 1 W of import in its grid meter", () => {
  assert.is(importW("goodwe-dt-inverter", { 30127: 0xffff, 30128: 0xffff }), null);
  assert.is(importW("goodwe-meter", { 36025: 0xffff, 36026: 0xffff }), 1);
});

test.run();

/** Decodes the power of a device that holds these words, and 0 at every other address. */
function importW(id: string, held: Readonly<Record<number, number>>): number | null {
  const definition = meterDefinition(id);
  const register = definition.registers.find(({ quantity }) => quantity === "activePower");
  if (register === undefined) throw new Error(`${id} has no power register`);
  const answers = planReads(definition, [register]).map((read) => ({
    read,
    words: Array.from({ length: read.count }, (_, index) => held[read.address + index] ?? 0),
  }));
  const decoded = decodeRegister(register, wordsOf(answers, register) ?? [], definition.wordOrder);
  return decoded.kind === "number" ? decoded.value : null;
}
