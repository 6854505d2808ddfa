/**
 * Reads the lists that consist of bare values. Their meaning follows only from their position, so a list is
 * read only if the number and the types of all its values are those of a known layout.
 */
import { type ObisValue, obisValue } from "../telegram.ts";
import type { Data } from "./axdr.ts";
import { activeUnitOf, HOUR_MS, type PushedList, QUARTER_HOUR_MS, serialOf, textOf } from "./pushedList.ts";

type Layout = Pick<PushedList, "counterPeriodMs" | "isBrief"> & {
  /** Must match the maker in the system title, a colon, and the text of the first value. */
  readonly mark: RegExp;
  /**
   * One word for each value: its type, and after `=` its meaning, which is an OBIS code, `serial`, or `name`
   * for a device name that ends in the serial number. `*N` repeats a value. All values are in W or Wh.
   */
  readonly values: string;
};

const POWER = "u32=1.7.0 u32=2.7.0";
const ENERGY = "u32=1.8.0 u32=2.8.0";
const ENERGY_AND_TARIFFS = "u32=1.8.0 u32*2 u32=2.8.0 u32*2";
const KAIFA = { mark: /:KFM_001$/, start: `string string=serial string ${POWER}` };
const KAIFA_ENERGY = "clock integer=1.8.0 integer=2.8.0 integer*2";
const VIENNA = { mark: /^(ISK|LGZ|SMS):/, end: `${ENERGY} u32*2 ${POWER} u32*2` };
const ISKRA = /:ISK\d{13}$/;
const SLOVENIA = { mark: ISKRA, counterPeriodMs: QUARTER_HOUR_MS };
/** The serial number of an Iskraemeco meter is the end of its device name. */
const SERIAL_DIGITS = 8;

/**
 * @source Kaifa, "HAN OBIS codes KFM_001" (Norway and Sweden)
 * @source Oesterreichs Energie, concept for a smart meter customer interface adapter, data models 1, 3 and 6
 * @source https://github.com/UtilitechAS/amsreader-firmware, test/payloads (Slovenia and Croatia)
 */
const LAYOUTS: readonly Layout[] = [
  // Kaifa, with one phase and with three
  { mark: /^:$/, values: "u32=1.7.0", counterPeriodMs: HOUR_MS, isBrief: true },
  { mark: KAIFA.mark, values: `${KAIFA.start} integer*4`, counterPeriodMs: HOUR_MS },
  { mark: KAIFA.mark, values: `${KAIFA.start} integer*8`, counterPeriodMs: HOUR_MS },
  { mark: KAIFA.mark, values: `${KAIFA.start} integer*4 ${KAIFA_ENERGY}` },
  { mark: KAIFA.mark, values: `${KAIFA.start} integer*8 ${KAIFA_ENERGY}` },
  // Wiener Netze. Siemens meters add their device name.
  { mark: VIENNA.mark, values: `clock ${VIENNA.end}` },
  { mark: VIENNA.mark, values: `string=serial clock ${VIENNA.end}` },
  { mark: VIENNA.mark, values: `clock string=serial ${VIENNA.end}` },
  // Kärnten Netz
  { mark: /^(ISK|SMS):/, values: `string string=serial string*2 ${ENERGY} u32*2 ${POWER} string*2` },
  // Netz Burgenland, with and without phase angles
  { mark: /^LGZ:$/, values: `u16*6 ${POWER} ${ENERGY} integer*3 string=serial` },
  { mark: /^LGZ:$/, values: `u16*6 ${POWER} ${ENERGY} string=serial` },
  // Elektro Ljubljana
  { ...SLOVENIA, values: `string=name string ${POWER} u32*2 u16*6 u32*6` },
  { ...SLOVENIA, values: `string=name string ${POWER} u32*2 u16*2 u32*2` },
  { ...SLOVENIA, values: `string=name string ${POWER} u32*2 u16 u32*2` },
  { mark: ISKRA, values: `string=name string enum string ${ENERGY_AND_TARIFFS} u32*2` },
  { mark: ISKRA, values: `string=name ${POWER} ${ENERGY_AND_TARIFFS}` },
  { mark: /:\d{8}$/, values: `string=serial u8 ${ENERGY}` },
  // Elektro Celje
  { ...SLOVENIA, values: `string=name string u16*6 ${POWER} u32*2` },
  { ...SLOVENIA, values: `string=name string u16*2 ${POWER} u32*2` },
  { mark: ISKRA, values: "string=name string u32=1.8.1 u32=1.8.2 u32=2.8.1 u32=2.8.2 u32*4" },
  // Iskraemeco IE.5 in Croatia
  {
    mark: /:\d{8}$/,
    values: `string=serial string*2 ${ENERGY_AND_TARIFFS} u32*4 ${POWER} u16 u32*6 u16*6 u32 list*3 boolean`,
  },
];

const PARSED = LAYOUTS.map(({ values, ...layout }) => ({ ...layout, fields: fieldsOf(values) }));

/**
 * Reads a list by its layout. Returns null if the layout is not known.
 *
 * @param maker the three letters of the system title, or "" if the list was not encrypted
 */
export function readFixedList(items: readonly Data[], maker: string): PushedList | null {
  const layout = PARSED.find(
    ({ mark, fields }) =>
      fields.length === items.length &&
      mark.test(`${maker}:${textOf(items[0])}`) &&
      fields.every(({ type }, at) => hasType(items[at], type)),
  );
  if (layout === undefined) return null;
  const { fields, mark: _, ...properties } = layout;
  const itemOf = (wanted: string) => items[fields.findIndex(({ meaning }) => meaning === wanted)];
  const values = new Map<string, ObisValue>();
  for (const [at, { meaning }] of fields.entries()) {
    const item = items[at];
    const unit = activeUnitOf(meaning);
    if (item?.kind === "integer" && unit !== null) values.set(meaning, obisValue(item.value, 0, unit));
  }
  const meterSerial = serialOf(itemOf("serial")) ?? serialOf(itemOf("name"))?.slice(-SERIAL_DIGITS) ?? null;
  return { ...properties, values, meterSerial, isUnscaled: true };
}

function fieldsOf(values: string): readonly { readonly type: string; readonly meaning: string }[] {
  return values.split(" ").flatMap((word) => {
    const [field = "", count = 1] = word.split("*");
    const [type = "", meaning = ""] = field.split("=");
    return Array.from({ length: Number(count) }, () => ({ type, meaning }));
  });
}

function hasType(data: Data | undefined, type: string): boolean {
  if (type === "clock") return data?.kind === "string" && data.bytes.length === 12;
  return data?.kind === type || (data?.kind === "integer" && data.type === type);
}
