/** Fox ESS hybrid inverters. Power is positive for export. */
import { HYBRID_YIELD } from "../definition/cautions.ts";
import { builtInMeter, type MeterDefinition } from "../definition/definition.ts";

const MAP = "nathanmarlor/foxess_modbus, Tinkerforge/esp32-firmware fox_ess.py";

/**
 * Over RS-485, a first-generation H1 has its counters in these holding registers as well as in input registers.
 *
 * @source https://github.com/TonyM1958/HA-FoxESS-Modbus/issues/2 and nathanmarlor/foxess_modbus#205
 */
const H1_BY_RS485 =
  "Connect an H1 through RS-485, because its own network port does not provide the counters.";
const PRO_FIRMWARE =
  "An H3 Pro needs manager firmware 1.22 or later. Older firmware counts in another unit, so this definition reads a tenth of the energy.";

const FAMILY = {
  maker: "Fox ESS",
  wordOrder: "most-significant-first",
  zeroAtStart: true,
  tcp: { port: 502, unitId: 247, source: "Tinkerforge/esp32-firmware fox_ess.py" },
  defaults: {
    table: "holding",
    type: "u32",
    absent: { unsigned: ["all-ones"], signed: ["greatest"] },
    source: MAP,
  },
} as const;

/** The yield of an H1 or H3. */
export const foxEssInverter: MeterDefinition = builtInMeter({
  ...FAMILY,
  id: "fox-ess-inverter",
  model: "H1/H3 hybrid",
  cautions: [HYBRID_YIELD, H1_BY_RS485],
  maxGapRegisters: 2,
  registers: [
    {
      quantity: "activePower",
      address: 31002,
      type: "i16",
      plus: [31005],
      positiveIs: "export",
      source: "31002",
    },
    { quantity: "activeEnergyExport", address: 32000, toUnit: 100, source: "32000" },
  ],
});

/** The grid meter of an H1. */
export const foxEssH1Meter: MeterDefinition = builtInMeter({
  ...FAMILY,
  id: "fox-ess-h1-meter",
  model: "H1 hybrid, grid",
  behind: "fox-ess-inverter",
  cautions: [H1_BY_RS485],
  maxGapRegisters: 1,
  defaults: { ...FAMILY.defaults, source: "nathanmarlor/foxess_modbus" },
  registers: [
    { quantity: "frequency", address: 31009, type: "u16", toUnit: 0.01, source: "31009" },
    { quantity: "activePower", address: 31014, type: "i16", positiveIs: "export", source: "31014" },
    { quantity: "activeEnergyExport", address: 32009, toUnit: 100, source: "32009" },
    { quantity: "activeEnergyImport", address: 32012, toUnit: 100, source: "32012" },
  ],
});

/** The grid meter of an H3, which has a power for each phase. */
export const foxEssH3Meter: MeterDefinition = builtInMeter({
  ...FAMILY,
  id: "fox-ess-h3-meter",
  model: "H3 hybrid, grid",
  behind: "fox-ess-inverter",
  maxGapRegisters: 1,
  registers: [
    { quantity: "voltageL1", address: 31006, type: "u16", toUnit: 0.1, source: "31006" },
    { quantity: "frequency", address: 31015, type: "u16", toUnit: 0.01, source: "31015" },
    {
      quantity: "activePower",
      address: 31026,
      type: "i16",
      plus: [31027, 31028],
      positiveIs: "export",
      source: "31026",
    },
    { quantity: "activeEnergyExport", address: 32009, toUnit: 100, source: "32009" },
    { quantity: "activeEnergyImport", address: 32012, toUnit: 100, source: "32012" },
  ],
});

/** The yield of an H3 Smart or H3 Pro. */
export const foxEssSmartInverter: MeterDefinition = builtInMeter({
  ...FAMILY,
  id: "fox-ess-smart-inverter",
  model: "H3 Smart/H3 Pro hybrid",
  cautions: [HYBRID_YIELD, PRO_FIRMWARE],
  registers: [
    { quantity: "activePower", address: 39118, type: "i32", positiveIs: "export", source: "39118" },
    { quantity: "activeEnergyExport", address: 39601, toUnit: 10, source: "39601" },
  ],
});

/** The grid meter of an H3 Smart or H3 Pro. */
export const foxEssSmartMeter: MeterDefinition = builtInMeter({
  ...FAMILY,
  id: "fox-ess-smart-meter",
  model: "H3 Smart/H3 Pro hybrid, grid",
  behind: "fox-ess-smart-inverter",
  cautions: [PRO_FIRMWARE],
  maxGapRegisters: 2,
  registers: [
    {
      quantity: "activePower",
      address: 38814,
      type: "i32",
      toUnit: 0.1,
      positiveIs: "export",
      source: "38814",
    },
    { quantity: "frequency", address: 39139, type: "u16", toUnit: 0.01, source: "39139" },
    { quantity: "activeEnergyExport", address: 39613, toUnit: 10, source: "39613" },
    { quantity: "activeEnergyImport", address: 39617, toUnit: 10, source: "39617" },
  ],
});
