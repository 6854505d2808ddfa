/** Builds the frames of a Linky meter's customer port, as a port that is opened as 8N1 receives them. */

/** What a simulated Linky meter reports. */
export type LinkyValues = {
  readonly importWh: number;
  /** Only a producer's meter in standard mode reports export. */
  readonly exportWh?: number;
  readonly apparentVa?: number;
  /** Twelve digits. */
  readonly serial?: string;
  readonly phases?: 1 | 3;
};

/** A label and its fields: a value, or a timestamp and a value. */
export type LinkyGroup = readonly [label: string, ...fields: string[]];

/** The serial number of a frame that is built without one. */
export const LINKY_SERIAL = "041876097285";

/** The value of OPTARIF and the counters of each tariff option in historic mode. */
export const LINKY_TARIFFS = {
  base: ["BASE", "BASE"],
  offPeak: ["HC..", "HCHC", "HCHP"],
  ejp: ["EJP.", "EJPHN", "EJPHPM"],
  tempo: ["BBR(", "BBRHCJB", "BBRHPJB", "BBRHCJW", "BBRHPJW", "BBRHCJR", "BBRHPJR"],
} as const;

/** Builds a frame in standard mode, which a meter sends at 9600 baud. */
export function linkyStandard(values: LinkyValues): Buffer {
  const { importWh, exportWh, apparentVa = 420, serial = LINKY_SERIAL, phases = 1 } = values;
  const perPhase = (label: string, value: string) =>
    ["1", "2", "3"].slice(0, phases).map((phase): LinkyGroup => [label + phase, value]);
  return linkyFrame("standard", [
    ["ADSC", serial],
    ["VTIC", "02"],
    ["DATE", "H260115093000", ""],
    ["NGTF", "      BASE      "],
    ["EAST", digits(importWh, 9)],
    ["EASF01", digits(importWh, 9)],
    ["EASF02", digits(0, 9)],
    ...(exportWh === undefined ? [] : [["EAIT", digits(exportWh, 9)] as const]),
    ...perPhase("IRMS", "002"),
    ...perPhase("URMS", "231"),
    ["SINSTS", digits(apparentVa, 5)],
    ...(phases === 3 ? perPhase("SINSTS", digits(apparentVa / 3, 5)) : []),
    ["SMAXSN-1", "H260114184512", "03120"],
    ["STGE", "003A0001"],
    ["NJOURF+1", "00"],
  ]);
}

/** Builds a frame in historic mode, which a meter sends at 1200 baud. The import is spread over the counters. */
export function linkyHistoric(values: LinkyValues, tariff: keyof typeof LINKY_TARIFFS = "base"): Buffer {
  const { importWh, apparentVa = 420, serial = LINKY_SERIAL, phases = 1 } = values;
  const [option, ...counters] = LINKY_TARIFFS[tariff];
  const shareWh = Math.floor(importWh / counters.length);
  const restWh = Math.floor(importWh) % counters.length;
  return linkyFrame("historic", [
    ["ADCO", serial],
    ["OPTARIF", option],
    ["ISOUSC", "30"],
    ...counters.map((label, at): LinkyGroup => [label, digits(shareWh + (at === 0 ? restWh : 0), 9)]),
    ...(phases === 3 ? ["1", "2", "3"] : [""]).map((phase): LinkyGroup => [`IINST${phase}`, "002"]),
    ["PAPP", digits(apparentVa, 5)],
    ["MOTDETAT", "000000"],
  ]);
}

/** Builds a frame from any groups. Only the standard mode includes the last separator in the checksum. */
export function linkyFrame(mode: "standard" | "historic", groups: readonly LinkyGroup[]): Buffer {
  const separator = mode === "standard" ? "\t" : " ";
  const lines = groups.map((group) => {
    const text = group.join(separator);
    const sum = Buffer.from(mode === "standard" ? text + separator : text).reduce((a, b) => a + b, 0);
    return `\n${text}${separator}${String.fromCharCode((sum % 64) + 32)}\r`;
  });
  return withEvenParity(Buffer.from(`\x02${lines.join("")}\x03`));
}

/** Sets the eighth bit of each character so that its number of ones is even. */
export function withEvenParity(bytes: Buffer): Buffer {
  return Buffer.from(bytes.map((byte) => byte | ((byte.toString(2).replaceAll("0", "").length % 2) << 7)));
}

function digits(value: number, length: number): string {
  return String(Math.floor(value)).padStart(length, "0");
}
