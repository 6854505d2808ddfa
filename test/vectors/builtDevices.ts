/**
 * The registers of whole devices, each with a quirk. They were encoded from the definitions' sources with Python's
 * struct.
 */

/** Hexadecimal words, by the address of the first word. */
export type Words = Readonly<Record<number, string>>;

/** A device that refuses every register but these. */
export type BuiltDevice = {
  readonly definitionId: string;
  readonly trap: string;
  readonly input?: Words;
  readonly holding?: Words;
  readonly sample: readonly [
    importWh: bigint | null,
    exportWh: bigint | null,
    powerW: number | null,
    stepMilliWh: number,
  ];
};

/** Sorted by meter definition. */
export const BUILT_DEVICES: readonly BuiltDevice[] = [
  {
    definitionId: "carlo-gavazzi-em112-fine",
    trap: "tenths of a Wh in four words, the lowest first",
    input: { 4: "c568ffff", 1536: "1d89042c00000000c6c1002d00000000" },
    sample: [7_000_000n, 300_000n, -1_500, 100],
  },
  {
    definitionId: "carlo-gavazzi-em500",
    trap: "low word first",
    input: { 40: "c568ffff", 51: "01f411700001", 78: "0bb80000" },
    sample: [7_000_000n, 300_000n, -1_500, 100_000],
  },
  {
    definitionId: "chint-ddsu666",
    trap: "power in kW, and no export counter",
    holding: { 8196: "3fc00000", 16384: "45dac000" },
    sample: [7_000_000n, null, 1_500, 489],
  },
  {
    definitionId: "chint-dtsu666",
    trap: "a ratio of 40 changes no released counter; its own step is 10 Wh",
    holding: { 6: "0028000a", 4126: "432f0000", 4136: "40f00000", 8210: "c3bb8000", 8260: "459c4800" },
    sample: [175_000n, 7_500n, -37.5, 10_000],
  },
  {
    definitionId: "chint-dtsu666-ct",
    trap: "transformers of 200/5 A",
    holding: { 6: "0028000a", 4126: "432f0000", 4136: "40f00000", 8210: "c3bb8000", 8260: "459c4800" },
    sample: [7_000_000n, 300_000n, -1_500, 400_000],
  },
  {
    definitionId: "chint-dtsu666-401e",
    trap: "0x101E stays 0",
    holding: {
      6: "0001000a",
      4126: "00000000",
      16414: "45dac000",
      16424: "43960000",
      8210: "c3bb8000",
      8260: "459c4800",
    },
    sample: [7_000_000n, 300_000n, -37.5, 10_000],
  },
  {
    definitionId: "deye-1p-inverter",
    trap: "two strings",
    holding: { 96: "5f900001", 186: "04b0032000000000" },
    sample: [null, 9_000_000n, -2_000, 100_000],
  },
  {
    definitionId: "deye-1p-meter",
    trap: "the frequency between the words of the import",
    holding: { 78: "1170138600010bb80000", 169: "fa24" },
    sample: [7_000_000n, 300_000n, -1_500, 100_000],
  },
  {
    definitionId: "deye-3p-inverter",
    trap: "low word first",
    holding: { 534: "5f900001" },
    sample: [null, 9_000_000n, null, 100_000],
  },
  {
    definitionId: "deye-3p-meter",
    trap: "has never fed in",
    holding: { 522: "1170000100000000", 625: "05dc" },
    sample: [7_000_000n, 0n, 1_500, 100_000],
  },
  {
    definitionId: "finder-7m-n2",
    trap: "export in n2, varh in n3",
    input: { 2536: "c4bb8000", 2584: "42480000", 2752: "4ad59f8048927c004758cc00" },
    sample: [7_000_000n, 300_000n, -1_500, 100_000],
  },
  {
    definitionId: "goodwe-inverter",
    trap: "two strings, among voltages and currents",
    holding: { 35105: "000004b00fa000140000032000000000000000000000000000000000", 35191: "00015f90" },
    sample: [null, 9_000_000n, -2_000, 100_000],
  },
  {
    definitionId: "goodwe-meter",
    trap: "export before import, and positive",
    holding: { 36014: "138848927c004ad59f80", 36025: "000005dc" },
    sample: [7_000_000n, 300_000n, -1_500, 500],
  },
  {
    definitionId: "goodwe-meter-64",
    trap: "the floats stay 0",
    holding: {
      36014: "13880000000000000000",
      36025: "000005dc",
      36104: "0000000000007530",
      36120: "00000000000aae60",
    },
    sample: [7_000_000n, 300_000n, -1_500, 10_000],
  },
  {
    definitionId: "growatt-inverter",
    trap: "tenths of a watt",
    input: { 3001: "00004e20", 3053: "00015f90" },
    sample: [null, 9_000_000n, -2_000, 100_000],
  },
  {
    definitionId: "growatt-meter",
    trap: "power without a sign",
    input: { 3041: "0000000000003a98", 3069: "00011170", 3073: "00000bb8" },
    sample: [7_000_000n, 300_000n, -1_500, 100_000],
  },
  {
    definitionId: "huawei-smart-power-sensor",
    trap: "export counted downwards",
    holding: { 37113: "000005dc", 37119: "ffff8ad0000aae60" },
    sample: [7_000_000n, 300_000n, -1_500, 10_000],
  },
  {
    definitionId: "schneider-iem3000",
    trap: "NaN in the upper half of the export",
    holding: { 3059: "3fc00000", 3203: "00000000006acfc0ffc0000000000000" },
    sample: [7_000_000n, null, 1_500, 1_000],
  },
  {
    definitionId: "schneider-iem3000",
    trap: "NaN in the lower half of the export",
    holding: { 3059: "3fc00000", 3203: "00000000006acfc000000000ffc00000" },
    sample: [7_000_000n, null, 1_500, 1_000],
  },
  {
    definitionId: "shelly-pro-3em",
    trap: "floats with the low word first",
    input: { 1013: "8000c4bb", 1162: "9f804ad57c004892" },
    sample: [7_000_000n, 300_000n, -1_500, 500],
  },
  {
    definitionId: "siemens-pac",
    trap: "two tariffs",
    holding: { 65: "c4bb8000", 801: "415312d000000000413e84800000000040f86a000000000041086a0000000000" },
    sample: [7_000_000n, 300_000n, -1_500, 1],
  },
  {
    definitionId: "siemens-pac2200",
    trap: "tariff 2 changes no released counter",
    holding: { 65: "c4bb8000", 801: "415312d000000000413e84800000000040f86a000000000041086a0000000000" },
    sample: [5_000_000n, 100_000n, -1_500, 1],
  },
  {
    definitionId: "solax-inverter",
    trap: "tenths of a kWh, where the grid has hundredths",
    input: { 10: "04b00320", 148: "5f900001" },
    sample: [null, 9_000_000n, -2_000, 100_000],
  },
  {
    definitionId: "solax-meter",
    trap: "low word first, export before import, and positive",
    input: { 70: "05dc000075300000ae60000a" },
    sample: [7_000_000n, 300_000n, -1_500, 10_000],
  },
  {
    definitionId: "solis-meter",
    trap: "import is negative",
    input: { 33263: "fffffa24", 33282: "1388000aae6000007530" },
    sample: [7_000_000n, 300_000n, 1_500, 10_000],
  },
  {
    definitionId: "sungrow-inverter",
    trap: "low word first",
    input: { 5016: "07d00000", 13002: "5f900001" },
    sample: [null, 9_000_000n, -2_000, 100_000],
  },
  {
    definitionId: "sungrow-meter",
    trap: "import is negative, low word first",
    input: { 13009: "fa24ffff", 13036: "11700001", 13045: "0bb80000" },
    sample: [7_000_000n, 300_000n, 1_500, 100_000],
  },
  {
    definitionId: "victron-meter",
    trap: "one phase feeds in, two draw",
    input: {
      2600: "f830012c00c8",
      2622: "000186a000061a8000030d40000075300000000000000000",
      2634: "000aae6000007530",
    },
    sample: [7_000_000n, 300_000n, -1_500, 10_000],
  },
];
