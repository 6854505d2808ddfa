/** Linky frames, the variants of text and SML telegrams, and the naming of formats that edso does not read. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { listeningOrder } from "../../../../drivers/commissioning/telegramSearch.ts";
import { crc16, withCrc } from "../../../../drivers/modbus/crc16.ts";
import { findTelegram } from "../../../../drivers/telegram/formats.ts";
import { chooseReadOut } from "../../../../drivers/telegram/readOutRequest.ts";
import { portParity } from "../../../../drivers/telegram/receiver.ts";
import { telegramAdvice } from "../../../../drivers/telegram/telegramAdvice.ts";
import {
  UNREAD_FORMATS,
  type UnreadFormat,
  unreadFormatOf,
} from "../../../../drivers/telegram/unreadFormats.ts";
import { validateTelegram } from "../../../../drivers/telegram/validateTelegram.ts";
import {
  LINKY_TARIFFS,
  type LinkyGroup,
  linkyFrame,
  linkyHistoric,
  linkyStandard,
} from "../../../support/devices/linkyFrames.ts";
import { TELEGRAMS } from "../../../vectors/telegrams.ts";

type SmlEntry = readonly [code: string, unit: "w" | "wh", value: number, status?: number | undefined];

const ADDRESS: LinkyGroup = ["ADCO", "041876097285"];
const COUNTER = "1-0:1.8.0(000002.500*kWh)";

const test = suite("drivers/telegram/formats");

test("a Linky producer's frame gives both counters, and its apparent power is not an active power", () => {
  assert.equal(read(linkyStandard({ importWh: 11_604_109, exportWh: 671_631, apparentVa: 900, phases: 3 })), {
    activeEnergyImport: 11_604_109,
    activeEnergyExport: 671_631,
    apparentPower: 900,
    apparentPowerL1: 300,
    apparentPowerL2: 300,
    apparentPowerL3: 300,
    voltageL1: 231,
    voltageL2: 231,
    voltageL3: 231,
    currentL1: 2,
    currentL2: 2,
    currentL3: 2,
  });
});

test("the checksums of both Linky modes are those of real meters, also if the checksum is a space", () => {
  // These groups are from the samples of https://github.com/lains/ticdecodecpp.
  const standard = "\x02\nADSC\t064468368739\tM\r\nDATE\tH230301091834\t\tC\r\nEAST\t011887649\t;\r\x03";
  const historic = "\x02\nADCO 056234673197 L\r\nOPTARIF BASE 0\r\nBASE 010151175  \r\x03";
  assert.equal([standard, historic].map(read), [
    { activeEnergyImport: 11_887_649 },
    { activeEnergyImport: 10_151_175 },
  ]);
});

test("the import of each historic tariff option is the sum of its counters, and none may be missing", () => {
  for (const [tariff, [option, ...counters]] of Object.entries(LINKY_TARIFFS)) {
    const frame = linkyHistoric({ importWh: 1_000_001 }, tariff as keyof typeof LINKY_TARIFFS);
    assert.equal(read(frame), { activeEnergyImport: 1_000_001, apparentPower: 420, currentL1: 2 });
    const others = counters.slice(1).map((label): LinkyGroup => [label, "000000001"]);
    assert.is(read(linkyFrame("historic", [ADDRESS, ["OPTARIF", option], ...others])), "malformed");
  }
});

test("a Linky frame is refused with any one bit changed, and is never trusted on its own", () => {
  for (const frame of [linkyStandard({ importWh: 5, exportWh: 6 }), linkyHistoric({ importWh: 5 }, "ejp")]) {
    for (const [at, byte] of frame.entries())
      for (let bit = 1; bit < 256; bit *= 2)
        assert.type(read(Buffer.from(frame).fill(byte ^ bit, at, at + 1)), "string", `byte ${at}`);
    assert.is(Object(findTelegram(frame, null)?.content).isChecked, false);
  }
});

test("a Linky frame without parity bits is refused with a changed digit, lost zeros or a repeated group", () => {
  const frame = linkyStandard({ importWh: 5, exportWh: 6 }).toString("ascii");
  const damaged = [
    frame.replace("EAST\t000000005", "EAST\t000000006"),
    frame.replace("EAIT\t0000", "EAIT\t"),
    frame.replace(/\nEAST.*\r/, "$&$&"),
  ];
  assert.equal(damaged.map(read), ["checksum", "malformed", "checksum"]);
});

test("the short frames of an overload and interrupted frames are skipped, and standby is named", () => {
  const currents: LinkyGroup[] = ["1", "2", "3"].map((phase) => [`IINST${phase}`, "031"]);
  const full = linkyHistoric({ importWh: 7, phases: 3 });
  const skipped = [
    linkyFrame("historic", [["ADIR1", "031"], ADDRESS, ...currents]),
    linkyFrame("historic", [ADDRESS, ...currents]),
    Buffer.concat([full.subarray(0, 60), Buffer.of(0x84)]),
  ];
  assert.equal(read(Buffer.concat([...skipped, full])), read(full));
  assert.is(read(linkyFrame("historic", [ADDRESS])), "standby");
});

test("a Holley P1 telegram may have a second slash and the CRC X-25, which no other maker may use", () => {
  const p1 = (identification: string) => {
    const body = `${identification}\r\n\r\n${COUNTER}\r\n!`;
    return `${body}${x25(Buffer.from(body)).toString(16).toUpperCase()}\r\n`;
  };
  assert.equal([p1("/HLY5/D545-METER"), p1("/ABC5METER")].map(read), [
    { activeEnergyImport: 2500 },
    "checksum",
  ]);
});

for (const [name, lines, expected] of [
  [
    "codes without group E",
    ["1.8(2.5*kWh)", "16.7(001.66*kW)"],
    { activeEnergyImport: 2500, activePower: 1660 },
  ],
  ["a power whose group E is 255", [COUNTER, "1-0:1.7.255*255(-12.5*W)"], -12.5],
  ["an amount of power without a direction", [COUNTER, "15.7.0(1.0*kW)"], { activeEnergyImport: 2500 }],
  ["MWh, and a space after the unit", ["1.8.0(0.0025*MWh )"], { activeEnergyImport: 2500 }],
  ["a slash in a unit", ["0.3.0(500*imp/kWh)", COUNTER], { activeEnergyImport: 2500 }],
  [
    "last month's block",
    [COUNTER, "0-0:98.1.0", "(", "1-0:1.8.0(1.0*kWh)", ")"],
    { activeEnergyImport: 2500 },
  ],
  ["counters without a unit", ["1-0:1.8.1*255(032942.0231)"], "no-unit"],
  ["a heat meter's values", ["6.8(0029.055*MWh)"], "other-medium"],
  ["only a gas meter's values", ["0-1:24.2.1(170102161005W)(00000.107*m3)"], "other-medium"],
  ["a load profile", ["P.01(1260115091500)(00)(15)(1)(1.5)(kW)", "(0.120)"], "load-profile"],
] as const)
  test(`a text telegram with ${name}`, () => {
    const shown = read(`/ABC5\r\n${lines.join("\r\n")}\r\n!\r\n`);
    assert.equal(typeof expected === "number" ? Object(shown).activePower : shown, expected);
  });

test("an eHZ meter's counter without a unit is in kWh, and a cut-off telegram does not spoil the next", () => {
  const telegram = "/EMH5----eHZ-E0018E\r\n\r\n1-0:1.8.1*255(032942.0231)\r\n!\r\n";
  assert.equal(read(telegram.slice(0, 42) + telegram), { activeEnergyImport: 32_942_023 });
});

test("a slash in a value does not start a telegram", () => {
  assert.is(read(`(500*imp/kWh)\r\n${COUNTER}\r\n!\r\n`), "none");
});

test("an SML power without a sign takes its direction from the status word, and is left out without one", () => {
  const power = (...entries: SmlEntry[]) => Object(read(sml(entries))).activePower ?? null;
  const amount: SmlEntry = ["1.15.7.0", "w", 126];
  // The first two status words are those of an EMH ED300L, in https://github.com/volkszaehler/libsml/issues/101.
  const statuses = [0x182, 0x1b0, 0x1c0104, 0x1c6904, undefined];
  assert.equal(
    statuses.map((status) => power(["1.1.8.0", "wh", 5, status], amount)),
    [126, -126, 126, -126, null],
  );
  assert.equal(
    [0x182, 0x1a2].map((status) => power(["1.2.8.0", "wh", 5, status], amount)),
    [null, -126],
  );
  assert.is(power(["1.1.8.0", "wh", 5, 0x1a2], ["1.16.7.0", "w", 126]), -126);
  assert.is(power(["1.1.8.0", "wh", 5, 0x182], amount, ["1.16.7.0", "w", -7]), -7);
  assert.is(power(["1.2.8.1", "wh", 5, 0x82], ["1.1.7.1", "w", -5632]), -5632);
  assert.is(power(["1.1.8.1", "wh", 5], ["1.1.7.1", "w", 0], ["1.1.7.2", "w", 9]), null);
});

test("SML with a load profile or of a heat meter is named", () => {
  const named = [sml([["1.1.17.0", "wh", 5]]), sml([], "0401"), sml([["6.1.0.0", "wh", 5]])].map(read);
  assert.equal(named, ["load-profile", "load-profile", "other-medium"]);
});

test("intact data of other formats is named, and noise and cut-off telegrams are not", () => {
  const wireless = "1e44ae4c7856341268077a0100000000".repeat(2);
  const cases: readonly (readonly [Uint8Array | string, UnreadFormat | null])[] = [
    [Buffer.from(wireless, "hex"), "wireless-mbus"],
    [`b${wireless.toUpperCase()}\r\n`, "wireless-mbus"],
    [Buffer.from("681f1f6808057278563412", "hex"), "wired-mbus"],
    [withCrc(Uint8Array.of(1, 4, 0, 72, 0, 2)), "modbus"],
    [Uint8Array.of(1, 4, 0, 72, 0, 2, 0, 0), null],
    [
      linkyFrame("historic", [
        ["ADS", "041436028024"],
        ["MESURES1", "BT 4 SUP36"],
      ]),
      "business-tic",
    ],
    ['{"power":420}\n'.repeat(9), "unknown-text"],
    [Buffer.from("0f0000000100020216010102020200".repeat(2), "hex"), "unknown-dlms"],
    ["x".repeat(200), null],
    [TELEGRAMS.dsmr5.bytes.subarray(30, 400), null],
    [linkyHistoric({ importWh: 5 }, "tempo").subarray(1, -1).toString("ascii"), null],
    [TELEGRAMS.luxembourg.bytes.subarray(20), null],
  ];
  for (const [at, [bytes, format]] of cases.entries())
    assert.is(
      unreadFormatOf(typeof bytes === "string" ? Buffer.from(bytes) : Buffer.from(bytes)),
      format,
      `case ${at}`,
    );
});

test("advice names only the connection that the format uses, and none if the data is intact", () => {
  const blamed = (why: Parameters<typeof telegramAdvice>[0], expected: "p1" | "sml" | "linky-standard") =>
    telegramAdvice(why, { expected, heard: "dlms" }).match(/cable|read head|TIC adapter|\bkey\b/g) ?? [];
  assert.equal(
    [blamed("silent", "p1"), blamed("checksum", "sml"), blamed("noise", "linky-standard")],
    [["cable"], ["read head"], ["TIC adapter"]],
  );
  for (const why of [...(Object.keys(UNREAD_FORMATS) as UnreadFormat[]), "other-format" as const])
    assert.equal(blamed(why, "p1"), [], why);
});

test("a meter's offer of a baud rate is accepted only if the definition allows it", () => {
  const choose = (offer: string, mayChange: boolean) => {
    const { acknowledgement, baudRate } = chooseReadOut(Buffer.from(`/ABC${offer}X\r\n`), mayChange) ?? {};
    return [acknowledgement && Buffer.from(acknowledgement).toString("ascii").trim(), baudRate];
  };
  assert.equal(
    [choose("5", true), choose("C", true), choose("5", false), choose("9", true)],
    [
      ["\x06050", 9600],
      [null, 2400],
      ["\x06000", 300],
      ["\x06000", 300],
    ],
  );
});

test("a scan listens once with each setting of a meter that sends without a request", () => {
  assert.equal(
    listeningOrder().map((kind) => `${kind.serial.baudRate} ${portParity(kind)}`),
    ["9600 none", "115200 none", "1200 none", "2400 even", "2400 none", "38400 none"],
  );
});

test.run();

/** Returns the quantities of the first telegram, or the reason why there are none. */
function read(sent: Buffer | string): Record<string, number> | string {
  const found = findTelegram(typeof sent === "string" ? Buffer.from(sent) : sent, null);
  const valid = found === null ? "none" : validateTelegram(found, found.format);
  if (typeof valid === "string") return valid;
  return Object.fromEntries([...valid.quantities].map(([name, { value }]) => [name, value]));
}

/** Builds an SML telegram with one message. Each code consists of the OBIS groups A, C, D and E. */
function sml(entries: readonly SmlEntry[], tag = "0701"): Buffer {
  const hex = (value: number, bytes: number) => (value >>> 0).toString(16).padStart(2 * bytes, "0");
  const list = entries.map(([code, unit, value, status]) => {
    const [medium, ...groups] = code.split(".").map((group) => hex(Number(group), 1));
    const statusWord = status === undefined ? "01" : `65${hex(status, 4)}`;
    return `7707${medium}00${groups.join("")}ff${statusWord}0162${unit === "w" ? "1b" : "1e"}520055${hex(value, 4)}01`;
  });
  const message = `7601620062007263${tag}770104414243 0101 7${list.length}${list.join("")}0101 630000 00`;
  const body = Buffer.from(`1b1b1b1b01010101${message.replaceAll(" ", "")}1b1b1b1b1a00`, "hex");
  return Buffer.concat([body, Buffer.of(x25(body) & 0xff, x25(body) >> 8)]);
}

function x25(bytes: Buffer): number {
  return crc16(bytes, 0xffff, 0x8408) ^ 0xffff;
}
