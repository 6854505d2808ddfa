/** The model on a meter's label, looked up among the shipped definitions. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { definitionsNamed } from "../../../../../agent/app/meters/definitionsNamed.ts";
import { METER_DEFINITIONS } from "../../../../../drivers/registry.ts";

for (const [label, ids] of [
  ["OR-WE-526", ["orno-we-525"]],
  ["Orno OR-WE-514", ["orno-we-514"]],
  ["OR-WE-504", []],
  ["SDM220-Modbus", ["eastron-sdm230"]],
  ["iEM3255", ["schneider-iem3000"]],
  ["SENTRON PAC4200", ["siemens-pac3200"]],
  ["B24", ["abb-b2x"]],
  ["DTSU666", ["chint-dtsu666"]],
  ["EM112", ["carlo-gavazzi-em100", "carlo-gavazzi-em112-fine"]],
  ["2025", []],
] as const)
  test(`${label} names ${ids.join(" and ") || "no definition"}`, () =>
    assert.equal(definitionsNamed(label, METER_DEFINITIONS), ids));

test.run();
