/** Alpha ESS SMILE hybrid inverters. */
import { HYBRID_YIELD } from "../definition/cautions.ts";
import { builtInMeter, type MeterDefinition } from "../definition/definition.ts";
import { LISTED_AS_UNSIGNED } from "../definition/unsignedPower.ts";

const MAP = "evcc alpha-ess-smile.yaml, Tinkerforge/esp32-firmware alpha_ess.py";

const FAMILY = {
  maker: "Alpha ESS",
  wordOrder: "most-significant-first",
  zeroAtStart: true,
  tcp: { port: 502, unitId: 85, source: "evcc alpha-ess-smile.yaml" },
  defaults: {
    table: "holding",
    type: "u32",
    absent: { unsigned: ["all-ones"], signed: ["greatest"] },
    source: MAP,
  },
} as const;

/** The yield of the panels that are connected to the inverter itself. */
export const alphaEssInverter: MeterDefinition = builtInMeter({
  ...FAMILY,
  id: "alpha-ess-inverter",
  model: "SMILE hybrid",
  cautions: [HYBRID_YIELD],
  maxGapRegisters: 9,
  registers: [
    {
      quantity: "activePower",
      address: 1055,
      ...LISTED_AS_UNSIGNED,
      plus: [1059, 1063, 1067, 1071, 1075],
      positiveIs: "export",
      source: "1055",
    },
    { quantity: "activeEnergyExport", address: 1086, toUnit: 100, source: "1086" },
  ],
});

/** The grid meter, read through the inverter. */
export const alphaEssMeter: MeterDefinition = builtInMeter({
  ...FAMILY,
  id: "alpha-ess-meter",
  model: "SMILE hybrid, grid",
  behind: "alpha-ess-inverter",
  maxGapRegisters: 13,
  registers: [
    { quantity: "activeEnergyExport", address: 16, toUnit: 10, source: "16" },
    { quantity: "activeEnergyImport", address: 18, toUnit: 10, source: "18" },
    { quantity: "voltageL1", address: 20, type: "u16", source: "20" },
    { quantity: "frequency", address: 26, type: "u16", toUnit: 0.01, source: "26" },
    { quantity: "activePower", address: 33, type: "i32", source: "33" },
  ],
});
