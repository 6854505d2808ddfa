/**
 * Sungrow SH hybrid inverters and SG string inverters. Values are integers with the least significant word
 * first. Addresses are one less than the register numbers in Sungrow's manuals.
 */
import { HYBRID_YIELD, OFF_AT_NIGHT, SEPARATE_BATTERY } from "../definition/cautions.ts";
import { connectedMeter } from "../definition/connectedMeter.ts";
import { builtInMeter, type MeterDefinition } from "../definition/definition.ts";
import { LISTED_AS_UNSIGNED } from "../definition/unsignedPower.ts";

const MAP =
  "evcc sungrow-hybrid.yaml, Tinkerforge/esp32-firmware sungrow.py, mkaiser/Sungrow-SHx-Inverter-Modbus-Home-Assistant";
const SG_MAP = "bohdan-s/SunGather registers-sungrow.yaml, Tinkerforge/esp32-firmware sungrow.py";

/** The upper byte of the device type names the series. These are the values of the SG series. */
const SG_SERIES = {
  table: "input",
  address: 4999,
  mask: 0xff00,
  values: [0x2400, 0x2600, 0x2c00, 0x0100],
  identifies: true,
  source: SG_MAP,
} as const;
const IS_SG = {
  ...SG_SERIES,
  wrongIf: "none-of",
  means: "The device is not a known SG inverter. For an SH hybrid, use sungrow-inverter or sungrow-meter.",
} as const;

const FAMILY = {
  maker: "Sungrow",
  wordOrder: "least-significant-first",
  zeroAtStart: true,
  defaults: {
    table: "input",
    type: "u32",
    absent: { unsigned: ["all-ones"], signed: ["greatest"] },
    source: MAP,
  },
} as const;

/** The inverter's yield. */
export const sungrowInverter: MeterDefinition = builtInMeter({
  ...FAMILY,
  id: "sungrow-inverter",
  model: "SH hybrid",
  status: "confirmed",
  cautions: [HYBRID_YIELD],
  registers: [
    { quantity: "activePower", address: 5016, ...LISTED_AS_UNSIGNED, positiveIs: "export", source: "5016" },
    { quantity: "activeEnergyExport", address: 13002, toUnit: 100, source: "13002" },
  ],
});

/** The grid meter. Register 13005 is not used, because it counts only the export from the panels. */
export const sungrowMeter: MeterDefinition = builtInMeter({
  ...FAMILY,
  id: "sungrow-meter",
  model: "SH hybrid, grid",
  behind: "sungrow-inverter",
  settings: [
    {
      ...SG_SERIES,
      wrongIf: "one-of",
      means: "The device is an SG inverter. Use sungrow-sg-inverter or sungrow-sg-meter.",
    },
  ],
  registers: [
    { quantity: "voltageL1", address: 5018, type: "u16", toUnit: 0.1, source: "5018" },
    { quantity: "activePower", address: 13009, type: "i32", positiveIs: "export", source: "13009" },
    { quantity: "activeEnergyImport", address: 13036, toUnit: 100, source: "13036" },
    { quantity: "activeEnergyExport", address: 13045, toUnit: 100, source: "13045" },
  ],
});

const SG_FAMILY = { ...FAMILY, defaults: { ...FAMILY.defaults, source: SG_MAP } } as const;

/** The yield of an SG inverter. Register 5003 is not used, because its unit differs between models. */
export const sungrowSgInverter: MeterDefinition = builtInMeter({
  ...SG_FAMILY,
  id: "sungrow-sg-inverter",
  model: "SG string inverter",
  cautions: [SEPARATE_BATTERY, "Some older models, such as the SG-D series, do not have this counter."],
  settings: [IS_SG],
  registers: [
    { quantity: "voltageL1", address: 5018, type: "u16", toUnit: 0.1, source: "5018" },
    { quantity: "activePower", address: 5030, ...LISTED_AS_UNSIGNED, positiveIs: "export", source: "5030" },
    { quantity: "activeEnergyExport", address: 5143, toUnit: 100, source: "5143" },
  ],
});

/** The grid meter of an SG inverter. Unlike that of a hybrid, its power is positive for import. */
export const sungrowSgMeter: MeterDefinition = builtInMeter({
  ...SG_FAMILY,
  id: "sungrow-sg-meter",
  model: "SG string inverter, grid",
  behind: "sungrow-sg-inverter",
  cautions: [OFF_AT_NIGHT],
  settings: [IS_SG, connectedMeter({ table: "input", address: 5098, type: "u32", source: SG_MAP })],
  registers: [
    { quantity: "voltageL1", address: 5018, type: "u16", toUnit: 0.1, source: "5018" },
    { quantity: "activePower", address: 5082, type: "i32", source: "5082" },
    { quantity: "activeEnergyExport", address: 5094, toUnit: 100, source: "5094" },
    { quantity: "activeEnergyImport", address: 5098, toUnit: 100, source: "5098" },
  ],
});
