/** GoodWe ET, EH and BT hybrid inverters, and the string inverters of the DT family. Power is positive for export. */
import { HYBRID_YIELD, SEPARATE_BATTERY } from "../definition/cautions.ts";
import { builtInMeter, type MeterDefinition } from "../definition/definition.ts";
import { LISTED_AS_UNSIGNED } from "../definition/unsignedPower.ts";

const MAP = "evcc goodwe-hybrid.yaml, marcelblijleven/goodwe et.py, Tinkerforge/esp32-firmware goodwe.py";

const FAMILY = {
  maker: "GoodWe",
  wordOrder: "most-significant-first",
  zeroAtStart: true,
  serial: { baudRate: 9600, parity: "none", unitId: 247, source: "evcc goodwe-hybrid.yaml" },
  defaults: {
    table: "holding",
    type: "u32",
    absent: { unsigned: ["all-ones"], signed: ["greatest"] },
    source: MAP,
  },
} as const;

/** The inverter's yield. */
export const goodweInverter: MeterDefinition = builtInMeter({
  ...FAMILY,
  id: "goodwe-inverter",
  model: "ET/EH/BT hybrid",
  maxGapRegisters: 2,
  cautions: [HYBRID_YIELD],
  registers: [
    {
      quantity: "activePower",
      address: 35105,
      ...LISTED_AS_UNSIGNED,
      plus: [35109, 35113, 35117],
      positiveIs: "export",
      source: "35105",
    },
    { quantity: "activeEnergyExport", address: 35191, toUnit: 100, source: "35191" },
  ],
});

/** The grid meter, read through its float counters in Wh. */
export const goodweMeter: MeterDefinition = builtInMeter({
  ...FAMILY,
  id: "goodwe-meter",
  model: "ET/EH/BT hybrid, grid",
  status: "confirmed",
  behind: "goodwe-inverter",
  cautions: ["Newer firmware leaves these counters at 0. Use goodwe-meter-64 for that firmware."],
  settings: [
    {
      table: "holding",
      address: 36017,
      type: "f32",
      wrongIf: "one-of",
      values: [0],
      means: "The import counter reads 0. Try goodwe-meter-64.",
      source: MAP,
    },
  ],
  registers: [
    { quantity: "frequency", address: 36014, type: "u16", toUnit: 0.01, source: "36014" },
    { quantity: "activeEnergyExport", address: 36015, type: "f32", source: "36015" },
    { quantity: "activeEnergyImport", address: 36017, type: "f32", source: "36017" },
    { quantity: "activePower", address: 36025, type: "i32", positiveIs: "export", source: "36025" },
  ],
});

/** The grid meter with newer firmware, read through its 64-bit integer counters. */
export const goodweMeter64: MeterDefinition = builtInMeter({
  ...FAMILY,
  id: "goodwe-meter-64",
  model: "ET/EH/BT hybrid, grid, newer firmware",
  behind: "goodwe-inverter",
  registers: [
    { quantity: "frequency", address: 36014, type: "u16", toUnit: 0.01, source: "36014" },
    { quantity: "activePower", address: 36025, type: "i32", positiveIs: "export", source: "36025" },
    { quantity: "activeEnergyExport", address: 36104, type: "u64", toUnit: 10, source: "36104" },
    { quantity: "activeEnergyImport", address: 36120, type: "u64", toUnit: 10, source: "36120" },
  ],
});

/** The yield of a string inverter. */
export const goodweDtInverter: MeterDefinition = builtInMeter({
  ...FAMILY,
  id: "goodwe-dt-inverter",
  model: "DT/SDT/MS/NS/MT string inverter",
  status: "confirmed",
  cautions: [
    SEPARATE_BATTERY,
    "Some firmware marks the yield as unavailable. Such an inverter cannot be used.",
  ],
  maxGapRegisters: 16,
  defaults: { ...FAMILY.defaults, source: "marcelblijleven/goodwe dt.py, evcc goodwe-wifi-dt.yaml" },
  registers: [
    { quantity: "frequency", address: 30124, type: "u16", toUnit: 0.01, source: "30124" },
    { quantity: "activePower", address: 30127, ...LISTED_AS_UNSIGNED, positiveIs: "export", source: "30127" },
    { quantity: "activeEnergyExport", address: 30145, toUnit: 100, source: "30145" },
  ],
});
