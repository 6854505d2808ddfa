/**
 * Growatt TL-X, TL-XH and SPH inverters. Values are integers, with a separate register for each direction
 * of power.
 */
import { HYBRID_YIELD } from "../definition/cautions.ts";
import { connectedMeter } from "../definition/connectedMeter.ts";
import { builtInMeter, type MeterDefinition } from "../definition/definition.ts";
import { LISTED_AS_UNSIGNED } from "../definition/unsignedPower.ts";

const MAP = "evcc growatt-hybrid-tlxh.yaml, openWB/core growatt, Tinkerforge/esp32-firmware growatt.py";
const SPH_MAP =
  "evcc growatt-hybrid.yaml, openWB/core growatt, wills106/homeassistant-solax-modbus plugin_growatt.py";

/** A TL-X also responds at the addresses of an SPH, but only a TL-X has its frequency at 3025. */
const IS_NOT_TL_X = {
  table: "input",
  address: 3025,
  wrongIf: "none-of",
  values: [0],
  identifies: true,
  means: "The device has the registers of a TL-X or TL-XH. Use growatt-inverter or growatt-meter.",
  source: MAP,
} as const;

const FAMILY = {
  maker: "Growatt",
  wordOrder: "most-significant-first",
  zeroAtStart: true,
  defaults: {
    table: "input",
    type: "u32",
    absent: { unsigned: ["all-ones"], signed: ["greatest"] },
    source: MAP,
  },
} as const;

/** The inverter's yield. */
export const growattInverter: MeterDefinition = builtInMeter({
  ...FAMILY,
  id: "growatt-inverter",
  model: "TL-X/TL-XH",
  cautions: [HYBRID_YIELD],
  registers: [
    {
      quantity: "activePower",
      address: 3001,
      ...LISTED_AS_UNSIGNED,
      toUnit: 0.1,
      positiveIs: "export",
      source: "3001",
    },
    { quantity: "activeEnergyExport", address: 3053, toUnit: 100, source: "3053" },
  ],
});

/** The grid meter, read through the inverter. */
export const growattMeter: MeterDefinition = builtInMeter({
  ...FAMILY,
  id: "growatt-meter",
  model: "TL-X/TL-XH, grid",
  behind: "growatt-inverter",
  registers: [
    { quantity: "frequency", address: 3025, type: "u16", toUnit: 0.01, source: "3025" },
    {
      quantity: "activePower",
      address: 3041,
      ...LISTED_AS_UNSIGNED,
      minus: [3043],
      toUnit: 0.1,
      source: "3041",
    },
    { quantity: "activeEnergyImport", address: 3069, toUnit: 100, source: "3069" },
    { quantity: "activeEnergyExport", address: 3073, toUnit: 100, source: "3073" },
  ],
});

const SPH_FAMILY = { ...FAMILY, defaults: { ...FAMILY.defaults, source: SPH_MAP } } as const;

/** The yield of an SPH inverter. */
export const growattSphInverter: MeterDefinition = builtInMeter({
  ...SPH_FAMILY,
  id: "growatt-sph-inverter",
  model: "SPH hybrid",
  cautions: [HYBRID_YIELD],
  settings: [IS_NOT_TL_X],
  registers: [
    {
      quantity: "activePower",
      address: 1,
      ...LISTED_AS_UNSIGNED,
      toUnit: 0.1,
      positiveIs: "export",
      source: "1",
    },
    { quantity: "frequency", address: 37, type: "u16", toUnit: 0.01, source: "37" },
    { quantity: "voltageL1", address: 38, type: "u16", toUnit: 0.1, source: "38" },
    { quantity: "activeEnergyExport", address: 91, toUnit: 100, source: "91" },
  ],
});

/** The grid meter of an SPH inverter. */
export const growattSphMeter: MeterDefinition = builtInMeter({
  ...SPH_FAMILY,
  id: "growatt-sph-meter",
  model: "SPH hybrid, grid",
  behind: "growatt-sph-inverter",
  settings: [IS_NOT_TL_X, connectedMeter({ table: "input", address: 1046, type: "u32", source: SPH_MAP })],
  registers: [
    { quantity: "frequency", address: 37, type: "u16", toUnit: 0.01, source: "37" },
    { quantity: "voltageL1", address: 38, type: "u16", toUnit: 0.1, source: "38" },
    {
      quantity: "activePower",
      address: 1021,
      ...LISTED_AS_UNSIGNED,
      minus: [1029],
      toUnit: 0.1,
      source: "1021",
    },
    { quantity: "activeEnergyImport", address: 1046, toUnit: 100, source: "1046" },
    { quantity: "activeEnergyExport", address: 1050, toUnit: 100, source: "1050" },
  ],
});
