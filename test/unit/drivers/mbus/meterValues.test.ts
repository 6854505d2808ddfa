/** Frames and records that are written from the standard, in the layouts of real meters. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { TariffRule } from "../../../../drivers/definition/mbusDefinition.ts";
import {
  dataRequest,
  describeFrames,
  findLongFrame,
  resetRequest,
  selectRequest,
} from "../../../../drivers/mbus/frame.ts";
import { meterValuesOf } from "../../../../drivers/mbus/meterValues.ts";
import { parseRecords } from "../../../../drivers/mbus/records.ts";
import { parseResponse } from "../../../../drivers/mbus/response.ts";
import {
  bcd,
  HEAT_RECORDS,
  hex,
  integer,
  longFrame,
  MBUS_LAYOUTS,
  type MbusIdentity,
  real,
  responseFrame,
} from "../../../support/devices/mbusFrames.ts";

type Sender = Partial<MbusIdentity> & { readonly rule?: TariffRule };

/** The example response of The M-Bus: A Documentation, Rev. 4.8, section 6.3.2. It is a water meter's. */
const EXAMPLE =
  "68 1F 1F 68 08 02 72 78 56 34 12 24 40 01 07 55 00 00 00 03 13 15 31 00 DA 02 3B 13 01 8B 60 04 37 18 02 18 16";
const VALUES = { importWh: 1_234_500, exportWh: 67_800, powerW: -1_500 };
const TWO_TARIFFS = [...bcd("8c 10 04", 300), ...bcd("8c 20 04", 40)];

const test = suite("M-Bus records");

/** Returns the import, export and power, or the cause of the refusal. */
function shown(frames: readonly Uint8Array[], rule: TariffRule | null = null) {
  const values = meterValuesOf(frames.map(parseResponse), rule);
  if (values.kind === "refused") return values.cause;
  return (["activeEnergyImport", "activeEnergyExport", "activePower"] as const).map((quantity) => {
    const exact = values.quantities.get(quantity)?.value;
    return exact === undefined ? null : Number(exact.numerator) / Number(exact.denominator);
  });
}

function shownBy(records: readonly number[], { rule, ...sender }: Sender = {}) {
  return shown([responseFrame({ id: "12345678", manufacturer: "XYZ", ...sender }, records)], rule);
}

test("the requests are those of the standard", () => {
  assert.equal([...resetRequest(5)], hex("10 40 05 45 16"));
  assert.equal([...dataRequest(253, true), ...dataRequest(1, false)], hex("10 7b fd 78 16 10 5b 01 5c 16"));
  assert.equal([...selectRequest("123")], hex("68 0b 0b 68 53 fd 52 ff ff 3f 12 ff ff ff ff ed 16"));
});

test("the documentation's example has its storage number, function, tariff and subunit", () => {
  const response = parseResponse(findLongFrame(Buffer.from(hex(EXAMPLE))) ?? Buffer.of());
  assert.equal(response.identity, { id: "12345678", manufacturer: "PAD", version: 1, medium: 7 });
  const records = response.kind === "data" ? response.records : [];
  assert.equal(
    records.map((one) => [one.function, one.storage, one.tariff, one.subunit, one.value?.numerator]),
    [
      ["present", 0, 0, 0, 12_565n],
      ["maximum", 5, 0, 0, 113n],
      ["present", 0, 2, 1, 21_837n],
    ],
  );
});

test("a frame is refused if any byte is changed, or if it is cut short", () => {
  const frame = Buffer.from(hex(EXAMPLE));
  for (const [at, byte] of frame.entries()) {
    assert.is(findLongFrame(frame.subarray(0, at)), null);
    for (let change = 1; change < 256; change++)
      assert.is(findLongFrame(Buffer.from(frame).fill(byte ^ change, at, at + 1)), null);
  }
});

test("the wire log names an echo, its response, and noise", () => {
  const bytes = Buffer.from([...selectRequest("12"), 0xe5, ...dataRequest(2, true), ...hex(EXAMPLE), 0, 1]);
  assert.is(
    describeFrames(bytes),
    "selection of 12FFFFFF; acknowledgement; data request to address 2; response from address 2: 37 bytes; 2 bytes, no valid frame",
  );
});

test("malformed records are refused", () => {
  const eleven = "80".repeat(10);
  for (const text of [
    "04",
    "04 03 01 02 03",
    "84",
    "04 83",
    `84 ${eleven} 00 03 00000000`,
    `04 83 ${eleven} 00 00000000`,
    "0d 03 05 00",
    "0d 03 ff",
    "04 7c 09 41",
    "3f 00",
  ])
    assert.is(parseRecords(Buffer.from(hex(text))), null, text);
  assert.is(shownBy([...integer("04 03", 1), 0x04]), "unread");
});

for (const [name, expected] of Object.entries({
  standard: [1_234_500, 67_800, -1_500],
  abb: [1_234_500, 67_800, -1_500],
  schneider: [1_234_500, 67_800, -1_500],
  gavazzi: [1_234_500, 67_800, -1_500],
  eastron: [1_234_500, 67_800, null],
  saia: [1_234_500, null, -1_500],
}))
  test(`import and export are told apart in the layout ${name}`, () => {
    const { telegrams, ...sender } = MBUS_LAYOUTS[name as keyof typeof MBUS_LAYOUTS];
    assert.equal(
      shown(telegrams(VALUES).map((records) => responseFrame({ ...sender, id: "12345678" }, records))),
      expected,
    );
  });

test("every coding of a number and every scale gives exact watt-hours", () => {
  for (const [records, wh] of [
    [integer("01 07", 12, 1), 120_000],
    [integer("03 00", 1_500, 3), 1.5],
    [integer("06 03", 2 ** 40, 6), 2 ** 40],
    [bcd("0b 06", 123_456, 3), 123_456_000],
    [real("05 06", 1.5), 1_500],
    [hex("0d 03 c2 34 12"), 1_234],
    [hex("0d 03 e2 34 12"), 0x1234],
    [integer("04 fb 01", 2), 2_000_000],
    [integer("04 86 74", 250), 2_500],
    [integer("04 83 7d", 3), 3_000],
    [[0x2f, ...hex("02 7c 02 48 52 01 00 0d fd 0e 02 31 56"), ...integer("04 03", 9), 0x0f, 0x04], 9],
  ] as const)
    assert.equal(shownBy(records), [wh, null, null]);
});

test("earlier values, maxima, phases, limits and other subunits are never the counter", () => {
  const others = [
    "44 03",
    "14 03",
    "34 03",
    "84 01 03",
    "04 83 fc 01",
    "04 83 48",
    "04 83 79",
    "84 40 03",
    "04 83 ff 09",
    "84 10 03",
  ];
  assert.equal(shownBy([...others.flatMap((head) => integer(head, 1)), ...integer("04 03", 7)]), [
    7,
    null,
    null,
  ]);
});

test("tariffs without a total are added only where that is known to be right", () => {
  assert.is(shownBy(TWO_TARIFFS), "tariffs");
  assert.is(shownBy([...TWO_TARIFFS, ...hex("01 ff 14 00")], { manufacturer: "SBC" }), "tariffs");
  assert.equal(shownBy([...TWO_TARIFFS, ...hex("01 ff 13 00")], { manufacturer: "ELT" }), [
    3_400,
    null,
    null,
  ]);
  assert.equal(shownBy(TWO_TARIFFS, { rule: "sum" }), [3_400, null, null]);
  assert.equal(shownBy(TWO_TARIFFS, { rule: "second-is-export" }), [3_000, 400, null]);
  assert.equal(shownBy(bcd("8c 10 04", 300), { manufacturer: "EMH" }), [3_000, null, null]);
  assert.is(shownBy(bcd("8c 20 04", 300)), "tariffs");
  assert.is(shownBy(integer("04 03", 1), { rule: "second-is-export" }), "ambiguous");
  const directed = ["84 10 83 3b", "84 20 83 3b", "84 10 83 3c", "84 20 83 3c"].flatMap((head, at) =>
    integer(head, 10 ** at),
  );
  assert.equal(shownBy(directed), [11, 1_100, null]);
});

test("an EMU's reactive energy is not taken for export", () => {
  const list = (...heads: readonly string[]) =>
    heads.flatMap((head, at) => integer(`84 ${head} 03`, 2 ** at));
  assert.equal(shownBy(list("10", "20", "90 40", "a0 40"), { manufacturer: "EMU" }), [3, null, null]);
  const full = list("10", "20", "50", "60", "90 40", "a0 40", "d0 40", "e0 40");
  assert.equal(shownBy(full, { manufacturer: "EMU" }), [3, 12, null]);
});

test("records that could mean more than one thing are refused", () => {
  const alike = (...values: readonly number[]) => values.flatMap((value) => bcd("0c 04", value));
  assert.is(shownBy(alike(30, 20, 10)), "ambiguous");
  assert.is(shownBy(alike(90, 20, 10), { manufacturer: "PAD" }), "ambiguous");
  assert.is(shownBy(integer("84 40 03", 5)), "ambiguous");
  assert.is(shownBy(integer("04 2b", 5)), "no-counter");
  const subunitFive = [...integer("04 05", 1), ...integer("84 c0 80 40 05", 2)];
  assert.equal(shownBy(subunitFive, { manufacturer: "GAV", version: 0x2d }), [100, null, null]);
});

test("a counter that the meter marks as invalid is never a number", () => {
  for (const records of [
    integer("04 83 18", 5),
    hex("0c 04 ee ee ee ee"),
    hex("0c 04 01 00 00 f0"),
    hex("04 03 00 00 00 80"),
    real("05 03", Number.NaN),
    integer("07 07", 10 ** 12, 8),
  ])
    assert.is(shownBy(records), "meter-fault");
  assert.is(shownBy(integer("04 03", 5), { status: 0x08 }), "meter-fault");
  assert.is(shown([longFrame(hex("08 01 70 08"))]), "meter-fault");
  const withoutExport = [...bcd("0e 84 00", 5, 6), ...bcd("8e 40 84 15", 0, 6)];
  assert.equal(shownBy(withoutExport, { manufacturer: "ABB", status: 0x20 }), [50, null, null]);
});

test("other media and other formats are named", () => {
  const why = (frame: Uint8Array) => {
    const values = meterValuesOf([parseResponse(frame)], null);
    return values.kind === "refused" ? values.why : "";
  };
  const from = (medium: number) =>
    responseFrame({ id: "12345678", manufacturer: "KAM", medium }, HEAT_RECORDS);
  for (const [medium, name] of [
    [4, "heat"],
    [7, "water"],
    [3, "gas"],
    [0x1a, "medium 26"],
  ] as const)
    assert.match(why(from(medium)), name);
  assert.match(why(longFrame(hex("08 05 73 78 56 34 12 0a 00 e9 7e 01 00 00 00 35 01 00 00"))), "water");
  assert.match(why(longFrame(hex("08 05 72 78 56 34 12 2d 2c 01 02 00 00 10 05 91 c2"))), "encrypts");
  assert.match(why(longFrame(hex("08 05 78 04 03 01 00 00 00"))), "CI 78h");
});

test.run();
