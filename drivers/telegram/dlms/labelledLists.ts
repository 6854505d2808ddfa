/**
 * Reads the lists that label their values with OBIS codes. A code either precedes its value, or is part of a
 * table of contents at the start of the list. A value without a scaler is used only if the list identifies a
 * family of meters whose scale is known.
 *
 * @source IEC 62056-6-2, "Register" and "Push setup"
 */
import { type ObisValue, obisValue } from "../telegram.ts";
import type { Data } from "./axdr.ts";
import { activeUnitOf, HOUR_MS, type PushedList, serialOf, textOf } from "./pushedList.ts";

const UNITS: ReadonlyMap<bigint, string> = new Map([
  [27n, "w"],
  [28n, "va"],
  [29n, "var"],
  [30n, "wh"],
  [32n, "varh"],
  [33n, "a"],
  [35n, "v"],
  [44n, "hz"],
  [255n, "1"],
]);
/** No meter counts in smaller or larger powers of ten. */
const MAX_SCALER = 9;
const CLASS = { data: 1n, register: 3n, extendedRegister: 4n, pushSetup: 40n } as const;
const ATTRIBUTE = { value: 2n, scalerAndUnit: 3n } as const;
/** Matches a current value of the meter itself, and captures its groups C.D.E. */
const OWN_VALUE = /^1\.[01]\.(\d+\.\d+\.\d+)$/;
const SETTLED_CODE = /^[12]\.8\.\d$/;
const LIST_IDS = ["1.1.0.2.129", "1.0.0.2.129"];
/** The codes of the serial number, the best first. */
const SERIALS = ["0.0.96.1.0", "1.1.0.0.5", "1.1.0.0.1", "0.0.42.0.0", "0.0.96.1.1"];
const NORWEGIAN_LIST = /^(AIDON_V0001|EMBRIQ_V1_1|KFM_001|Kamstrup_V0001)$/;
const KAMSTRUP = { listId: "Kamstrup_V0001", typeCode: "1.1.96.1.1" } as const;
/**
 * Matches the type numbers of Swedish Kamstrup meters. Utilities there have changed the number of decimals
 * remotely, and the list does not show it.
 *
 * @source https://github.com/UtilitechAS/amsreader-firmware/issues/811, and 239 and 970 of that project
 */
const SWEDISH_KAMSTRUP = /09\d$/;

type Scale = { readonly exponent: number; readonly unit: string };
/** A value with the groups A to E of its OBIS code. */
type Entry = { readonly obis: string; readonly data: Data; readonly scale: Scale | null };

/**
 * Reads a list by its OBIS codes. Returns null if it has none.
 *
 * @param maker the three letters of the system title, or "" if the list was not encrypted
 */
export function readLabelledList(
  items: readonly Data[],
  maker: string,
): PushedList | "unknown-scale" | "malformed" | null {
  // A table of contents also holds OBIS codes, which the inline reading would pair with the wrong values, so it is
  // tried first.
  const indexed = indexedEntries(items);
  const entries = indexed ?? inlineEntries(items.flatMap(flattened));
  const named = (codes: readonly string[]) =>
    codes.flatMap((code) => entries.find(({ obis }) => obis === code)?.data ?? []);

  // The family decides the scale of a value without a scaler: 10 Wh for Kamstrup, and 1 Wh for the others named here.
  const listId = textOf(named(LIST_IDS)[0] ?? items[0]);
  if (listId === KAMSTRUP.listId && SWEDISH_KAMSTRUP.test(textOf(named([KAMSTRUP.typeCode])[0])))
    return "unknown-scale";
  const isInWh = indexed !== null || maker === "LGZ" || listId === "KFM_001";
  const read = valuesOf(entries, listId === KAMSTRUP.listId ? 1 : isInWh ? 0 : null);
  if (typeof read === "string") return read;

  // Without a table of contents or a labelled value, this is an unknown list and not a meter without counters.
  if (indexed === null && read.values.size === 0) return null;

  // Norwegian meters send their counters only every hour. The lists in between, of which the shortest has only the
  // power, say so, because they would otherwise look like those of a meter without counters.
  const serials = [...named(SERIALS), ...trailingNumber(items, entries)].map(serialOf);
  const isBrief = items.length === 1 && read.values.has("1.7.0");
  const isHourly = isBrief || (NORWEGIAN_LIST.test(listId) && !read.values.has("1.8.0"));
  return {
    ...read,
    meterSerial: serials.find((serial) => serial !== null) ?? null,
    ...(isHourly && { counterPeriodMs: HOUR_MS }),
    ...(isBrief && { isBrief }),
  };
}

/**
 * Applies its scale to each of the meter's own values.
 *
 * @param energyExponent the power of ten of an energy in Wh that has no scaler, or null if it is not known
 */
function valuesOf(
  entries: readonly Entry[],
  energyExponent: number | null,
): Pick<PushedList, "values" | "isUnscaled"> | "unknown-scale" | "malformed" {
  const values = new Map<string, ObisValue>();
  let isUnscaled = false;
  for (const { obis, data, scale } of entries) {
    const code = OWN_VALUE.exec(obis)?.[1];
    if (code === undefined) continue;

    // A doubtful counter rejects the whole list, because it would be settled. Any other doubtful value is only left
    // out.
    const isSettled = SETTLED_CODE.test(code);
    if (isSettled && (data.kind !== "integer" || data.value < 0n || values.has(code))) return "malformed";
    const used = scale ?? assumedScale(code, energyExponent);
    if (isSettled && used?.unit !== "wh") return "unknown-scale";
    if (data.kind !== "integer" || used === null || used.unit === "") continue;

    values.set(code, obisValue(data.value, used.exponent, used.unit));
    isUnscaled ||= scale === null;
  }
  return { values, ...(isUnscaled && { isUnscaled }) };
}

/** Meters of one family differ in the scale of voltage and current, so only active values are assumed. */
function assumedScale(code: string, energyExponent: number | null): Scale | null {
  const unit = activeUnitOf(code);
  if (unit === null || energyExponent === null) return null;
  return { exponent: unit === "wh" ? energyExponent : 0, unit };
}

/** Reads a list whose first item names the class, code and attribute of each item, itself included. */
function indexedEntries(items: readonly Data[]): readonly Entry[] | null {
  const [contents] = items;
  if (contents?.kind !== "list" || contents.items.length !== items.length) return null;
  const rows = contents.items.map((row, at) => {
    const [classId, code, attribute] = row.kind === "list" ? row.items : [];
    return {
      classId: integerOf(classId),
      obis: obisOf(code),
      attribute: integerOf(attribute),
      data: items[at],
    };
  });

  // The table is an attribute of the class "Push setup" and names itself first, which tells it from any other nested
  // list.
  if (rows[0]?.classId !== CLASS.pushSetup) return null;

  // A scaler that is present but unsupported gets the unit "", so that no assumed scale takes its place.
  const scaleRows = rows.filter(({ attribute }) => attribute === ATTRIBUTE.scalerAndUnit);
  const scales = new Map(
    scaleRows.map(({ obis, data }) => [obis, scaleOf(data) ?? { exponent: 0, unit: "" }]),
  );

  return rows.flatMap(({ classId, obis, attribute, data }) => {
    const hasValue =
      classId === CLASS.data || classId === CLASS.register || classId === CLASS.extendedRegister;
    if (!hasValue || attribute !== ATTRIBUTE.value || obis === null || data === undefined) return [];
    return [{ obis, data, scale: scales.get(obis) ?? null }];
  });
}

/** Reads a sequence in which each code is followed by its value, and perhaps by a scaler and unit. */
function inlineEntries(items: readonly Data[]): readonly Entry[] {
  return items.flatMap((item, at) => {
    const obis = obisOf(item);
    const data = items[at + 1];
    if (obis === null || data === undefined || obisOf(data) !== null) return [];
    return [{ obis, data, scale: scaleOf(items[at + 2]) }];
  });
}

/** Some meters group each code with its value and scaler, and others do not. */
function flattened(data: Data): readonly Data[] {
  return data.kind === "list" && scaleOf(data) === null ? data.items.flatMap(flattened) : [data];
}

/** The meters of Netz Niederösterreich end their list with the meter number, which has no code. */
function trailingNumber(items: readonly Data[], entries: readonly Entry[]): readonly Data[] {
  const last = items.at(-1);
  return last !== undefined && /^\d+$/.test(textOf(last)) && entries.at(-1)?.data !== last ? [last] : [];
}

/** The unit is "" if the scaler or the unit is not supported. */
function scaleOf(data: Data | undefined): Scale | null {
  if (data?.kind !== "list" || data.items.length !== 2) return null;
  const [scaler, unit] = data.items;
  if (scaler?.kind !== "integer" || unit?.kind !== "integer") return null;
  const exponent = Number(scaler.value);
  const isSupported = scaler.type === "i8" && Math.abs(exponent) <= MAX_SCALER;
  return { exponent, unit: (isSupported && UNITS.get(unit.value)) || "" };
}

/** Returns the groups A to E of the code of a current value, or null for any other data. */
function obisOf(data: Data | undefined): string | null {
  if (data?.kind !== "string" || data.bytes.length !== 6 || data.bytes[5] !== 255) return null;
  return data.bytes.subarray(0, 5).join(".");
}

function integerOf(data: Data | undefined): bigint | null {
  return data?.kind === "integer" ? data.value : null;
}
