/** Huawei's EMMA energy manager. Unlike a SUN2000, it reports import as positive. */
import { HYBRID_YIELD } from "../definition/cautions.ts";
import { connectedMeter } from "../definition/connectedMeter.ts";
import { builtInMeter, type MeterDefinition } from "../definition/definition.ts";
import { LISTED_AS_UNSIGNED } from "../definition/unsignedPower.ts";

const MAP = "wlcrs/huawei-solar-lib registers.py, Tinkerforge/esp32-firmware huawei.py";

const FAMILY = {
  maker: "Huawei",
  wordOrder: "most-significant-first",
  zeroAtStart: true,
  tcp: { port: 502, unitId: 0, source: "evcc huawei-emma.yaml" },
  timing: {
    thinkTimeMs: 500,
    answerTimeoutMs: 15_000,
    gapMs: 50,
    afterConnectMs: 1000,
    source: "as for the SUN2000",
  },
  defaults: {
    table: "holding",
    type: "i64",
    absent: { unsigned: ["all-ones"], signed: ["greatest"] },
    source: MAP,
  },
} as const;

/** The yield of all inverters that the EMMA manages. */
export const huaweiEmmaInverter: MeterDefinition = builtInMeter({
  ...FAMILY,
  id: "huawei-emma-inverter",
  model: "EMMA, generation",
  cautions: [HYBRID_YIELD],
  identification: {
    meterSerial: { table: "holding", address: 30015, type: "text", registers: 10, source: `${MAP}, 30015` },
  },
  registers: [
    { quantity: "activeEnergyExport", address: 30348, type: "u64", toUnit: 10, source: "30348" },
    { quantity: "activePower", address: 30354, ...LISTED_AS_UNSIGNED, positiveIs: "export", source: "30354" },
  ],
});

/** The built-in sensor. A user confirmed the direction of its counters in evcc-io/evcc#33432. */
export const huaweiEmmaMeter: MeterDefinition = builtInMeter({
  ...FAMILY,
  id: "huawei-emma-meter",
  model: "EMMA, grid, built-in sensor",
  behind: "huawei-emma-inverter",
  cautions: [
    "If the EMMA measures the grid connection with an external meter, use huawei-emma-meter-external.",
  ],
  registers: [
    { quantity: "voltageL1", address: 31639, type: "u32", toUnit: 0.01, source: "31639" },
    { quantity: "activePower", address: 31657, type: "i32", source: "31657" },
    { quantity: "activeEnergyExport", address: 31679, toUnit: 10, source: "31679" },
    { quantity: "activeEnergyImport", address: 31687, toUnit: 10, source: "31687" },
  ],
});

/** An external meter. The voltage is that of the built-in sensor, because the sources disagree on the unit of the other. */
export const huaweiEmmaMeterExternal: MeterDefinition = builtInMeter({
  ...FAMILY,
  id: "huawei-emma-meter-external",
  model: "EMMA, grid, external meter",
  behind: "huawei-emma-inverter",
  settings: [connectedMeter({ table: "holding", address: 31943, type: "i64", source: MAP })],
  registers: [
    { quantity: "voltageL1", address: 31639, type: "u32", toUnit: 0.01, source: "31639" },
    { quantity: "activePower", address: 31913, type: "i32", source: "31913" },
    { quantity: "activeEnergyExport", address: 31935, toUnit: 10, source: "31935" },
    { quantity: "activeEnergyImport", address: 31943, toUnit: 10, source: "31943" },
  ],
});
