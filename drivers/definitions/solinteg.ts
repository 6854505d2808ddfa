/** Solinteg hybrid inverters, which are also sold as M-TEC Energy Butler and Wattsonic. Power is positive for export. */
import { HYBRID_YIELD } from "../definition/cautions.ts";
import { builtInMeter, type MeterDefinition } from "../definition/definition.ts";
import { LISTED_AS_UNSIGNED } from "../definition/unsignedPower.ts";

const MAP = "wills106/homeassistant-solax-modbus plugin_solinteg.py, croedel/MTECmqtt registers.yaml";

const FAMILY = {
  maker: "Solinteg/M-TEC/Wattsonic",
  wordOrder: "most-significant-first",
  zeroAtStart: true,
  defaults: {
    table: "holding",
    type: "u32",
    absent: { unsigned: ["all-ones"], signed: ["greatest"] },
    source: MAP,
  },
} as const;

/** The inverter's yield. */
export const solintegInverter: MeterDefinition = builtInMeter({
  ...FAMILY,
  id: "solinteg-inverter",
  model: "hybrid",
  cautions: [HYBRID_YIELD],
  registers: [
    { quantity: "activePower", address: 11028, ...LISTED_AS_UNSIGNED, positiveIs: "export", source: "11028" },
    { quantity: "activeEnergyExport", address: 31112, toUnit: 100, source: "31112" },
  ],
});

/** The grid meter, read through the inverter. */
export const solintegMeter: MeterDefinition = builtInMeter({
  ...FAMILY,
  id: "solinteg-meter",
  model: "hybrid, grid",
  behind: "solinteg-inverter",
  registers: [
    { quantity: "activePower", address: 11000, type: "i32", positiveIs: "export", source: "11000" },
    { quantity: "frequency", address: 11015, type: "u16", toUnit: 0.01, source: "11015" },
    { quantity: "activeEnergyExport", address: 31102, toUnit: 100, source: "31102" },
    { quantity: "activeEnergyImport", address: 31104, toUnit: 100, source: "31104" },
  ],
});
