/** Registers that others captured, without the frames around them, and what each source prints for them. */
import type { Quantity } from "../../drivers/definition/quantity.ts";

type PublishedRegisters = {
  readonly definitionId: string;
  readonly source: string;
  readonly table: "input" | "holding";
  readonly words: Readonly<Record<number, string>>;
  /**
   * The source's values in our units and sign, rounded to whole numbers, or null where the source says that there is no
   * value.
   */
  readonly printed?: Partial<Record<Quantity, number | null>>;
  /**
   * Values that the source does not print, decoded from the words with the register map. They confirm the address and
   * word order, but not the scale.
   */
  readonly readOff?: Partial<Record<Quantity, number>>;
};

const DEYE_1P = "https://github.com/davidrapan/ha-solarman/pull/488, first dump of 2025-03-28";
/** This scan omits registers that are 0, so missing registers count as 0. */
const GROWATT =
  "WouterTuinstra/Homeassistant-Growatt-Local-Modbus@0a2a728, testing/datasets/min_6000xh_tl.json";
const SOLAX = "tobiasfaust/SolaxModbusGateway@037c0b1, src/modbus.cpp, the answer of a Solax X1";

export const PUBLISHED_REGISTERS: readonly PublishedRegisters[] = [
  {
    // An ET112, read with function 3. The definition uses function 4, so this capture does not confirm the register
    // table.
    definitionId: "carlo-gavazzi-em100",
    source: "https://github.com/ioBroker/ioBroker.modbus/issues/286",
    table: "input",
    words: { 0: "091b0000" },
    readOff: { voltageL1: 233 },
  },
  {
    definitionId: "chint-ddsu666",
    source: "zhoushanbao1994/DDSU666@f129921, Doc/表.md",
    table: "holding",
    words: { 8192: "435de666" },
    readOff: { voltageL1: 222 },
  },
  {
    definitionId: "deye-1p-inverter",
    source: DEYE_1P,
    table: "holding",
    words: { 186: "0105012700000000" },
    readOff: { activePower: -556 },
  },
  {
    // This is import, because it adds up with the inverter's 2538 W in register 175 to the load's 3790 W in register
    // 178.
    definitionId: "deye-1p-meter",
    source: DEYE_1P,
    table: "holding",
    words: { 169: "04e4" },
    readOff: { activePower: 1252 },
  },
  {
    // The source's comment calls the raw count "39.373 kWh", but its configuration scales the count by 0.1.
    definitionId: "deye-3p-meter",
    source: "https://github.com/evcc-io/evcc/pull/14522",
    table: "holding",
    words: { 522: "99cd0000" },
    readOff: { activeEnergyImport: 3_937_300 },
  },
  {
    definitionId: "eastron-sdm230",
    source: "https://github.com/esphome/issues/issues/3912",
    table: "input",
    words: { 0: "436c7e6e", 12: "41a718c3", 70: "42480000" },
    printed: { voltageL1: 236, activePower: 21, frequency: 50 },
  },
  {
    definitionId: "eastron-sdm630",
    source: "https://github.com/arendst/Tasmota/issues/17671",
    table: "input",
    words: { 14: "c109b865c297ea02" },
    printed: { activePowerL2: -9, activePowerL3: -76 },
  },
  {
    definitionId: "eltako-dsz15",
    source:
      "Eltako's example in 2.1.2 of its protocol, as balloobbot/eltako-modbus@4da4899, tests/conftest.py, quotes it",
    table: "input",
    words: { 72: "000001cd00000170" },
    printed: { activeEnergyImport: 4610, activeEnergyExport: 3680 },
  },
  {
    definitionId: "goodwe-inverter",
    source: "marcelblijleven/goodwe@032ee21, tests/sample/et/GW10K-ET_running_data.hex and its test",
    table: "holding",
    words: { 35105: "0000069f0cfe0035000006e100000000000000000000000000000000", 35191: "0000edb5" },
    printed: { activePower: -3456, activeEnergyExport: 6_085_300 },
  },
  {
    definitionId: "goodwe-meter",
    source: "marcelblijleven/goodwe, tests/sample/et/GW10K-ET_meter_data.hex and its test",
    table: "holding",
    words: {
      36000:
        "00010023000a00000001ffc7ffd2fffaff920538ff6fff84fff2ffb0138d462449804a46a2f9ffffffc7ffffffd2fffffffaffffff92",
    },
    printed: { activeEnergyExport: 10_514, activeEnergyImport: 3_254_462, activePower: 110, frequency: 50 },
  },
  {
    definitionId: "goodwe-meter-64",
    source: "marcelblijleven/goodwe@f984869, tests/sample/et/GW20K-ET_meter_data.hex",
    table: "holding",
    words: {
      36014: "13880000000000000000000001ae0000020f0000025600000614",
      36104: "0000000000000de3000000000000008500000000000000310000000000000002000000000000000f",
    },
    readOff: { frequency: 50, activePower: -1556, activeEnergyExport: 35_550, activeEnergyImport: 150 },
  },
  {
    definitionId: "growatt-inverter",
    source: GROWATT,
    table: "input",
    words: { 3001: "0000000e", 3053: "00003a2b" },
    readOff: { activePower: -1, activeEnergyExport: 1_489_100 },
  },
  {
    definitionId: "growatt-meter",
    source: GROWATT,
    table: "input",
    words: { 3025: "1386", 3069: "0000066b000000b500001919" },
    readOff: { frequency: 50, activeEnergyImport: 164_300, activeEnergyExport: 642_500 },
  },
  {
    definitionId: "huawei-smart-power-sensor",
    source: "https://github.com/evcc-io/evcc/issues/31595",
    table: "holding",
    words: { 37119: "7fffffff7fffffff" },
    printed: { activeEnergyExport: null, activeEnergyImport: null },
  },
  {
    definitionId: "huawei-sun2000",
    source: "https://github.com/arendst/Tasmota/issues/17659",
    table: "holding",
    words: { 32080: "000000b8", 32106: "0000c7bf" },
    printed: { activePower: -184, activeEnergyExport: 511_350 },
  },
  {
    definitionId: "solax-inverter",
    source: SOLAX,
    table: "input",
    words: { 10: "011b0000" },
    readOff: { activePower: -283 },
  },
  {
    definitionId: "solax-meter",
    source: SOLAX,
    table: "input",
    words: { 7: "138b", 72: "00e6000000460000" },
    readOff: { frequency: 50, activeEnergyExport: 2300, activeEnergyImport: 700 },
  },
  {
    definitionId: "sungrow-inverter",
    source: "https://github.com/evcc-io/evcc/issues/16704",
    table: "input",
    words: { 5016: "01ed0000", 13002: "110f0000" },
    printed: { activePower: -493, activeEnergyExport: 436_700 },
  },
  {
    // The dump counts registers from 1. This is import, because it is midnight and the load takes 402 W.
    definitionId: "sungrow-meter",
    source: "AlexanderLanin/homeassistant-sungrow@1fe5018, tests/test_data/dump_master.yaml",
    table: "input",
    words: { 5018: "08e3", 13009: "fe6effff", 13036: "061e0000", 13045: "00b60000" },
    readOff: { voltageL1: 228, activePower: 402, activeEnergyImport: 156_600, activeEnergyExport: 18_200 },
  },
];
