/**
 * Builds wired M-Bus frames and data records from the standard, without the product's code. The record
 * layouts follow those that real meters send.
 *
 * @source The M-Bus: A Documentation, Rev. 4.8, chapters 5 and 6
 */

/** The fixed header of a meter's response. */
export type MbusIdentity = {
  /** The identification number, as eight digits. */
  readonly id: string;
  readonly manufacturer: string;
  readonly version?: number;
  /** The default is 2, electricity. 3 is gas, 4 heat and 7 water. */
  readonly medium?: number;
  readonly status?: number;
};

/** What an electricity meter shows. The power is positive for import. */
export type MbusValues = { readonly importWh: number; readonly exportWh: number; readonly powerW: number };

/** Returns the bytes of a hexadecimal text, which may contain spaces. */
export function hex(text: string): number[] {
  return [...Buffer.from(text.replaceAll(" ", ""), "hex")];
}

/** Returns a record whose value is a signed integer. `head` is the DIF, DIFEs, VIF and VIFEs. */
export function integer(head: string, value: number, bytes = 4): number[] {
  const data = Buffer.alloc(8);
  data.writeBigInt64LE(BigInt(Math.trunc(value)));
  return [...hex(head), ...data.subarray(0, bytes)];
}

/** Returns a record whose value is BCD. */
export function bcd(head: string, value: number, bytes = 4): number[] {
  return [...hex(head), ...hex(String(Math.trunc(value)).padStart(2 * bytes, "0")).reverse()];
}

/** Returns a record whose value is a float32. */
export function real(head: string, value: number): number[] {
  const data = Buffer.alloc(4);
  data.writeFloatLE(value);
  return [...hex(head), ...data];
}

/** Wraps the C, A and CI fields and the user data in a long frame. */
export function longFrame(body: readonly number[]): Buffer {
  const sum = body.reduce((total, byte) => total + byte, 0) % 256;
  return Buffer.from([0x68, body.length, body.length, 0x68, ...body, sum, 0x16]);
}

/** Returns the eight bytes of a secondary address. */
export function secondaryAddress({ id, manufacturer, version = 1, medium = 2 }: MbusIdentity): number[] {
  const code = [...manufacturer].reduce((sum, letter) => sum * 32 + letter.charCodeAt(0) - 64, 0);
  return [...hex(id).reverse(), code % 256, Math.floor(code / 256), version, medium];
}

/** Returns an RSP_UD frame with the variable data structure. */
export function responseFrame(
  identity: MbusIdentity,
  records: readonly number[],
  { address = 1, access = 0 } = {},
): Buffer {
  const header = [...secondaryAddress(identity), access % 256, identity.status ?? 0, 0, 0];
  return longFrame([0x08, address, 0x72, ...header, ...records]);
}

const MORE = 0x1f;
const threePhases = (record: (phase: string) => number[]) => ["01", "02", "03"].flatMap(record);

/** For each layout, the manufacturer's code, the version, and the records of each telegram. */
export const MBUS_LAYOUTS = {
  /** Marks export with the standard's VIFE, as a Kamstrup OMNIPOWER does. */
  standard: {
    manufacturer: "KAM",
    version: 0x30,
    telegrams: ({ importWh, exportWh, powerW }: MbusValues) => [
      [
        ...integer("04 03", importWh),
        ...integer("04 83 3c", exportWh),
        ...integer("04 2b", Math.max(0, powerW)),
        ...integer("04 ab 3c", Math.max(0, -powerW)),
      ],
    ],
  },
  /** ABB B23: export is subunit 1, reactive energy is subunit 2, and the power follows in a second telegram. */
  abb: {
    manufacturer: "ABB",
    version: 0x20,
    telegrams: ({ importWh, exportWh, powerW }: MbusValues) => [
      [
        ...bcd("0e 84 00", importWh / 10, 6),
        ...bcd("8e 10 84 00", importWh / 10, 6),
        ...bcd("8e 40 84 00", exportWh / 10, 6),
        ...bcd("8e 80 40 84 00", 777, 6),
        MORE,
      ],
      [...integer("04 a9 00", powerW * 100), ...integer("04 fd c8 ff 81 00", 2301), MORE],
      [...bcd("0e 84 ff f2 00", 5, 6), ...bcd("0e 84 ff 81 00", 9, 6), 0x0f],
    ],
  },
  /** Schneider iEM3000: export has the manufacturer's VIFE 09, and the last telegram repeats both as floats. */
  schneider: {
    manufacturer: "SEC",
    version: 0x15,
    telegrams: ({ importWh, exportWh, powerW }: MbusValues) => [
      [...real("05 2e", powerW / 1000), ...real("85 40 2e", 1), ...integer("07 03", importWh, 8), MORE],
      [
        ...integer("07 83 ff 09", exportWh, 8),
        ...integer("87 40 03", 777, 8),
        ...integer("87 10 03", 0, 8),
        MORE,
      ],
      [...real("05 03", importWh / 1000), ...real("05 83 ff 09", exportWh / 1000), 0x0f],
    ],
  },
  /** Carlo Gavazzi EM340: subunits 1 to 3 are the phases, and export is subunit 5 in the third telegram. */
  gavazzi: {
    manufacturer: "GAV",
    version: 0xc7,
    telegrams: ({ importWh, exportWh, powerW }: MbusValues) => [
      [
        ...integer("04 05", importWh / 100),
        ...integer("04 fb 82 75", 777),
        ...integer("04 2a", powerW * 10),
        MORE,
      ],
      [...integer("84 40 2a", 10), MORE],
      [...integer("84 80 80 40 05", 4), ...integer("84 c0 80 40 05", exportWh / 100), MORE],
      [...integer("84 40 05", 11), ...integer("84 80 40 05", 12), ...integer("84 c0 40 05", 13)],
    ],
  },
  /** Eastron SDM: six records with the same header hold the total, import and export, then their resettable twins. */
  eastron: {
    manufacturer: "PAD",
    version: 1,
    telegrams: ({ importWh, exportWh }: MbusValues) => [
      [
        ...[importWh + exportWh, importWh, exportWh, 50, 30, 20].flatMap((wh) => bcd("0c 04", wh / 10)),
        ...[6, 5, 4, 3, 2, 1].flatMap((value) => bcd("0c fd 3a", value)),
      ],
    ],
  },
  /** Saia ALE3, also sold by Eltako and Finder: two tariffs with resettable twins, in a frame of 152 bytes. */
  saia: {
    manufacturer: "SBC",
    version: 0x12,
    telegrams: ({ importWh, powerW }: MbusValues) => [
      [
        ...bcd("8c 10 04", importWh / 10 - 100),
        ...bcd("8c 11 04", 7),
        ...bcd("8c 20 04", 100),
        ...bcd("8c 21 04", 8),
        ...threePhases((phase) => [
          ...integer(`02 fd c9 ff ${phase}`, 230, 2),
          ...integer(`02 fd db ff ${phase}`, 10, 2),
          ...integer(`02 ac ff ${phase}`, powerW / 30, 2),
          ...integer(`82 40 ac ff ${phase}`, 1, 2),
        ]),
        ...integer("02 ff 68", 0, 2),
        ...integer("02 ac ff 00", powerW / 10, 2),
        ...integer("82 40 ac ff 00", 3, 2),
        ...integer("01 ff 13", 0, 1),
      ],
    ],
  },
} as const;

/** The records of a heat meter, whose energy has the same VIF as an electricity meter's. */
export const HEAT_RECORDS = [
  ...integer("04 06", 8_123),
  ...integer("04 14", 41_200),
  ...integer("02 59", 6_120, 2),
];
