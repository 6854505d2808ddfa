/**
 * Deye and Sunsynk inverters. Values are integers with the least significant word first, and energy is
 * in units of 0.1 kWh, except in high-voltage models from firmware 1098 on.
 */
import { HYBRID_YIELD, OFF_AT_NIGHT, SEPARATE_BATTERY } from "../definition/cautions.ts";
import { connectedMeter } from "../definition/connectedMeter.ts";
import { builtInMeter, type MeterDefinition } from "../definition/definition.ts";
import { LISTED_AS_UNSIGNED } from "../definition/unsignedPower.ts";

const MAP = "evcc deye-storage.yaml and deye-hybrid-3p.yaml, kellerza/sunsynk, davidrapan/ha-solarman";
const WHOLE_KWH_MAP = "evcc-io/evcc#23428, kellerza/sunsynk#516, davidrapan/ha-solarman deye_p3.yaml";
const STRING_MAP = "davidrapan/ha-solarman deye_string.yaml, kbialek/deye-inverter-mqtt";

const WHOLE_KWH =
  "Use this only for a high-voltage model with firmware 1098 or later. Its counters advance in steps of 1 kWh, so energy can be settled some intervals late.";

const DEVICE_TYPE = {
  table: "holding",
  address: 0,
  identifies: true,
  source: "davidrapan/ha-solarman const.py, device type",
} as const;
/** The device types of string inverters and microinverters. Firmware differs in the byte that it uses. */
const STRING_TYPES = [0x0002, 0x0200, 0x0004, 0x0400];
const IS_STRING_INVERTER = {
  ...DEVICE_TYPE,
  wrongIf: "none-of",
  values: STRING_TYPES,
  means: "The device is not a Deye string inverter or microinverter. Use a definition for hybrid inverters.",
} as const;

/**
 * The power's upper word is in register 690. It is not read, because early versions of the protocol do not list it, and
 * a refused read would lose the counters too.
 *
 * @source https://github.com/githubDante/deye-controller/issues/25
 */
const POWER_OVERFLOWS =
  "The power is wrong above 32.7 kW. If the home can import or export that much, install a separate grid meter.";

const FAMILY = {
  maker: "Deye/Sunsynk",
  wordOrder: "least-significant-first",
  zeroAtStart: true,
  defaults: {
    table: "holding",
    type: "u32",
    absent: { unsigned: ["all-ones"], signed: ["greatest"] },
    source: MAP,
  },
} as const;

/** The yield of a single-phase hybrid inverter. */
export const deye1pInverter: MeterDefinition = builtInMeter({
  ...FAMILY,
  id: "deye-1p-inverter",
  model: "single-phase hybrid",
  cautions: [HYBRID_YIELD],
  registers: [
    { quantity: "activeEnergyExport", address: 96, toUnit: 100, source: "96" },
    {
      quantity: "activePower",
      address: 186,
      type: "u16",
      plus: [187, 188, 189],
      positiveIs: "export",
      source: "186",
    },
  ],
});

/**
 * The grid meter of a single-phase hybrid inverter. The frequency register lies between the two words of the
 * import counter.
 */
export const deye1pMeter: MeterDefinition = builtInMeter({
  ...FAMILY,
  id: "deye-1p-meter",
  model: "single-phase hybrid, grid",
  behind: "deye-1p-inverter",
  // @source https://github.com/davidrapan/ha-solarman/pull/488, registers 169 and 172 in both modes
  cautions: [
    "In the Zero Export to Load mode, the reported power excludes loads on the grid side of the inverter.",
  ],
  settings: [
    {
      ...DEVICE_TYPE,
      wrongIf: "one-of",
      values: STRING_TYPES,
      means:
        "The device is a string inverter or microinverter. Use deye-string-inverter or deye-string-meter.",
    },
  ],
  registers: [
    { quantity: "activeEnergyImport", address: 78, secondWordAt: 80, toUnit: 100, source: "78" },
    { quantity: "frequency", address: 79, type: "u16", toUnit: 0.01, source: "79" },
    { quantity: "activeEnergyExport", address: 81, toUnit: 100, source: "81" },
    { quantity: "activePower", address: 169, type: "i16", source: "169" },
  ],
});

/** The yield of a three-phase hybrid inverter. */
export const deye3pInverter: MeterDefinition = builtInMeter({
  ...FAMILY,
  id: "deye-3p-inverter",
  model: "three-phase hybrid",
  cautions: [HYBRID_YIELD, wholeKwhCaution("deye-3p-inverter-kwh")],
  registers: [{ quantity: "activeEnergyExport", address: 534, toUnit: 100, source: "534" }],
});

/** The grid meter of a three-phase hybrid inverter. */
export const deye3pMeter: MeterDefinition = builtInMeter({
  ...FAMILY,
  id: "deye-3p-meter",
  model: "three-phase hybrid, grid",
  behind: "deye-3p-inverter",
  cautions: [wholeKwhCaution("deye-3p-meter-kwh"), POWER_OVERFLOWS],
  registers: [
    { quantity: "activeEnergyImport", address: 522, toUnit: 100, source: "522" },
    { quantity: "activeEnergyExport", address: 524, toUnit: 100, source: "524" },
    { quantity: "frequency", address: 609, type: "u16", toUnit: 0.01, source: "609" },
    { quantity: "activePower", address: 625, type: "i16", source: "625" },
  ],
});

const WHOLE_KWH_FAMILY = {
  ...FAMILY,
  defaults: { ...FAMILY.defaults, source: WHOLE_KWH_MAP },
  settings: [
    {
      ...DEVICE_TYPE,
      wrongIf: "one-of",
      values: [0x0005, 0x0500],
      voids: ["activeEnergyImport", "activeEnergyExport"],
      means:
        "The device is a low-voltage model, which counts tenths of a kWh. Use deye-3p-inverter or deye-3p-meter.",
    },
  ],
} as const;

/** The yield of a high-voltage three-phase hybrid inverter that counts whole kWh. */
export const deye3pInverterKwh: MeterDefinition = builtInMeter({
  ...WHOLE_KWH_FAMILY,
  id: "deye-3p-inverter-kwh",
  model: "high-voltage hybrid, firmware 1098 or later",
  cautions: [HYBRID_YIELD, WHOLE_KWH],
  registers: [
    { quantity: "activeEnergyExport", address: 534, toUnit: 1000, source: "534" },
    {
      quantity: "activePower",
      address: 672,
      type: "u16",
      plus: [673, 674, 675],
      toUnit: 10,
      positiveIs: "export",
      source: "672",
    },
  ],
});

/** The grid meter of a high-voltage three-phase hybrid inverter that counts whole kWh. */
export const deye3pMeterKwh: MeterDefinition = builtInMeter({
  ...WHOLE_KWH_FAMILY,
  id: "deye-3p-meter-kwh",
  model: "high-voltage hybrid, grid, firmware 1098 or later",
  behind: "deye-3p-inverter-kwh",
  cautions: [WHOLE_KWH, POWER_OVERFLOWS],
  registers: [
    { quantity: "activeEnergyImport", address: 522, toUnit: 1000, source: "522" },
    { quantity: "activeEnergyExport", address: 524, toUnit: 1000, source: "524" },
    { quantity: "frequency", address: 609, type: "u16", toUnit: 0.01, source: "609" },
    { quantity: "activePower", address: 625, type: "i16", source: "625" },
  ],
});

const STRING_FAMILY = {
  ...FAMILY,
  maker: "Deye",
  defaults: { ...FAMILY.defaults, source: STRING_MAP },
} as const;

/** The yield of a string inverter or microinverter. */
export const deyeStringInverter: MeterDefinition = builtInMeter({
  ...STRING_FAMILY,
  id: "deye-string-inverter",
  model: "string inverter or microinverter",
  cautions: [SEPARATE_BATTERY],
  settings: [IS_STRING_INVERTER],
  registers: [
    { quantity: "activeEnergyExport", address: 63, toUnit: 100, source: "63" },
    { quantity: "frequency", address: 79, type: "u16", toUnit: 0.01, source: "79" },
    {
      quantity: "activePower",
      address: 86,
      ...LISTED_AS_UNSIGNED,
      toUnit: 0.1,
      positiveIs: "export",
      source: "86",
    },
  ],
});

/** The grid meter of a string inverter. The power in register 203 is not read, because no source gives its sign. */
export const deyeStringMeter: MeterDefinition = builtInMeter({
  ...STRING_FAMILY,
  id: "deye-string-meter",
  model: "string inverter, grid",
  behind: "deye-string-inverter",
  cautions: [OFF_AT_NIGHT, "edso reads no power from this meter, and therefore cannot check its counters."],
  settings: [
    IS_STRING_INVERTER,
    connectedMeter({ table: "holding", address: 209, type: "u32", source: STRING_MAP }),
  ],
  registers: [
    { quantity: "frequency", address: 79, type: "u16", toUnit: 0.01, source: "79" },
    { quantity: "activeEnergyExport", address: 206, toUnit: 100, source: "206" },
    { quantity: "activeEnergyImport", address: 209, toUnit: 100, source: "209" },
  ],
});

function wholeKwhCaution(variant: string): string {
  return `A high-voltage model counts whole kWh from firmware 1098 on, so this definition then reads a tenth of the energy. Use ${variant} for that firmware.`;
}
