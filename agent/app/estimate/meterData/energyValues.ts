/** Finds the units of meter data, and converts values to energy. */
import { HOUR_MS } from "../../../core/units.ts";
import { wordsOf } from "../../../input/series/labels.ts";
import type { NumberReader } from "../../../input/series/numbers.ts";
import { quoted, type SeriesFile } from "../../../input/series/seriesFile.ts";

export const UNITS = ["Wh", "kWh", "MWh", "W", "kW"] as const;
/** A unit of energy, or of the average power during a reading. */
export type Unit = (typeof UNITS)[number];

const MILLI: Readonly<Record<Unit, number>> = { Wh: 1e3, kWh: 1e6, MWh: 1e9, W: 1e3, kW: 1e6 };
/** No member of a street draws 20 MW. The bound also keeps every sum of mWh an exact integer. */
const MAX_MILLIWATTS = 2e10;
const UNIT_IN_HEADING = /(?:^|[\s_([])((?:k ?)?w(?: ?h)?|m ?wh)(?=$|[\s_)\]])/i;
/** Matches the words of a heading such as `UsageKwh`, `kWh.first` or `energy in kilowatt-hours`. */
const UNIT_IN_WORDS = /(?<![\p{L}/]|per )(k ?w ?h?|(?:m ?)?wh)(?![\p{L}/])/iu;
const WITH_UNIT = /^(.*\d) ?([a-z]{1,3})$/i;

/** Returns the unit that a text consists of, in any case and spacing. */
export function unitNamed(text: string): Unit | undefined {
  const name = text.toLowerCase().replaceAll(" ", "");
  return UNITS.find((unit) => unit.toLowerCase() === name);
}

/** Returns the unit in a heading such as `Verbrauch (kWh)`. */
export function unitInHeading(heading: string): Unit | undefined {
  const words = wordsOf(heading).replace(/(kilo)?watt[ -]?(?:hours?|stunden)/i, (_, kilo) =>
    kilo ? "kWh" : "Wh",
  );
  return unitNamed((UNIT_IN_HEADING.exec(heading.normalize("NFKC")) ?? UNIT_IN_WORDS.exec(words))?.[1] ?? "");
}

/** Returns the unit of a cell such as `0.5 kWh`. */
export function unitAfterNumber(cell: string): Unit | undefined {
  return unitNamed(WITH_UNIT.exec(cell)?.[2] ?? "");
}

export function isPower(unit: Unit): boolean {
  return unit === "W" || unit === "kW";
}

/** Converts the value of a reading of `lengthMs` to whole mWh. */
export function milliWhOf(value: number, unit: Unit, lengthMs: number): number {
  return Math.round(value * MILLI[unit] * (isPower(unit) ? lengthMs / HOUR_MS : 1));
}

/** Returns true if a reading is too large to come from a member of a street. */
export function isImplausible(milliWh: number, lengthMs: number): boolean {
  return (Math.abs(milliWh) * HOUR_MS) / lengthMs > MAX_MILLIWATTS;
}

/** In kWh and kW, `1,250` is a fraction, because no home uses 1250 kWh in an hour. */
export function mayBeThousands(unit: Unit): boolean {
  return unit === "Wh" || unit === "W";
}

/** Refuses a file in which a number such as `1,250` could be a fraction or thousands. */
export function checkSeparators(file: SeriesFile, numbers: NumberReader): void {
  const [ambiguous] = numbers.ambiguities();
  if (ambiguous !== undefined)
    throw file.invalid(
      ambiguous.line,
      `${quoted(ambiguous.text)} is ambiguous: the separator could mark decimals or thousands`,
      "save the file without thousands separators, or add --unit kWh if the values are in kWh",
    );
}
