import { suite } from "uvu";
import * as assert from "uvu/assert";
import { unixMs } from "../../../../agent/core/units.ts";
import type { MeterKey } from "../../../../agent/ports/commissioning.ts";
import type { TelegramFormat } from "../../../../drivers/definition/telegramDefinition.ts";
import { findTelegram } from "../../../../drivers/telegram/formats.ts";
import { readOutOf } from "../../../../drivers/telegram/telegramMeter.ts";
import { TelegramSelector } from "../../../../drivers/telegram/telegramSelector.ts";
import {
  axdr,
  blockFrames,
  blocksOf,
  DLMS_KEY,
  DLMS_KEYS,
  DLMS_LISTS,
  DLMS_METERS,
  DLMS_SERIAL,
  hdlcFrame,
  hdlcFrames,
  mbusFrames,
  notification,
  pushObjects,
  sealed,
} from "../../../support/devices/dlmsFrames.ts";
import { linkyStandard } from "../../../support/devices/linkyFrames.ts";
import { TELEGRAMS } from "../../../vectors/telegrams.ts";

const { structure, obis, octets, text, u32, scale } = axdr;
const VALUES = { importWh: 4_321_980, exportWh: 1_234_560, powerW: -758 };
const SHOWN = [4_321_980, 1_234_560, -758];
const SHORT_SERIAL = DLMS_SERIAL.slice(-8);
const SERIALS: Readonly<Record<keyof typeof DLMS_METERS, string | null>> = {
  aidon: DLMS_SERIAL,
  kaifa: DLMS_SERIAL,
  kamstrupNorway: DLMS_SERIAL,
  kamstrupDenmark: SHORT_SERIAL,
  lowerAustria: DLMS_SERIAL,
  tyrol: DLMS_SERIAL,
  vienna: null,
  carinthia: DLMS_SERIAL,
  burgenland: SHORT_SERIAL,
  styria: null,
  swissBlocks: SHORT_SERIAL,
  swissSegments: SHORT_SERIAL,
  slovenia: SHORT_SERIAL,
};
const OTHER_KEY = Buffer.alloc(16, 7);
const TYROL = notification(DLMS_LISTS.tyrol(VALUES));
const TYROL_SHOWN = [...SHOWN, DLMS_SERIAL];
const framed = (list: Buffer) => hdlcFrames(notification(list));

const frames = suite("DLMS frames");

for (const [name, { key, telegram }] of Object.entries(DLMS_METERS)) {
  const bytes = telegram(VALUES);
  const shown = [...SHOWN.slice(0, 2), name === "slovenia" ? null : VALUES.powerW, SERIALS[name as "aidon"]];

  frames(`${name} is read in small pieces, after the end of another telegram and after a cut one`, () => {
    const stream = Buffer.concat([bytes.subarray(40), bytes.subarray(0, 30), bytes, bytes]);
    assert.equal(hear(stream, key, "dlms", 7).at(-1), shown);
  });

  frames(`${name} is refused with a bit changed in any byte`, () => {
    for (const [at, byte] of bytes.entries()) {
      const found = findTelegram(Buffer.from(bytes).fill(byte ^ (1 << (at % 8)), at, at + 1), key);
      assert.type(found?.content ?? "none", "string", `byte ${at}`);
    }
  });
}

frames("frames may share their flags, or have more between them", () => {
  const bytes = hdlcFrames(TYROL, 60).toString("hex");
  for (const flags of ["7e", "7e7e7e7e"])
    assert.equal(hear(Buffer.from((bytes + bytes).replaceAll("7e7ea", `${flags}a`), "hex")), [
      TYROL_SHOWN,
      TYROL_SHOWN,
    ]);
});

frames("a message with a lost or repeated part is refused, and the next one is read", () => {
  const [first, second, third] = blocksOf(TYROL, 60) as [Buffer, Buffer, Buffer];
  const blocks = (...rest: Buffer[]) =>
    Buffer.concat([hdlcFrames(first), ...rest.map((one) => hdlcFrame(one, false))]);
  const mbus = mbusFrames(TYROL, 60);
  const broken = [
    blocks(third),
    blocks(second, second, third),
    blocks(second),
    hdlcFrames(TYROL, 60).subarray(0, 72),
    Buffer.concat([mbus.subarray(0, 71), mbus.subarray(142)]),
  ];
  for (const bytes of broken)
    assert.equal(hear(Buffer.concat([bytes, blockFrames(TYROL, 60)])), ["checksum", TYROL_SHOWN]);
});

frames("an M-Bus frame may have 257 bytes, and its sum alone is not trusted", () => {
  const long = structure(DLMS_LISTS.tyrol(VALUES), octets("x".repeat(120)));
  const bytes = mbusFrames(notification(long), 252);
  assert.is(bytes.toString("hex", 0, 4), "68010168");
  assert.equal(hear(Buffer.concat([bytes, bytes])), ["unconfirmed", TYROL_SHOWN]);
});

frames("a message without framing counts only if the previous one supports it", () => {
  const jumped = notification(DLMS_LISTS.tyrol({ ...VALUES, importWh: 9_000_000 }));
  assert.equal(hear(Buffer.concat([TYROL, TYROL, jumped])), ["unconfirmed", TYROL_SHOWN, "unconfirmed"]);
  assert.equal(hear(sealed(TYROL, DLMS_KEYS), DLMS_KEYS), [TYROL_SHOWN]);
});

const keys = suite("the keys of DLMS and P1");

for (const [format, seal, shown] of [
  ["dlms", (key: MeterKey) => hdlcFrames(sealed(TYROL, key)), TYROL_SHOWN],
  ["p1", (key: MeterKey) => sealed(TELEGRAMS.sweden.bytes, key), TELEGRAMS.sweden.shows],
] as const)
  keys(`an authenticated ${format} telegram needs both keys, and the refusal names the wrong one`, () => {
    const swapped = { encryption: DLMS_KEYS.authentication, authentication: DLMS_KEYS.encryption };
    const tried = [DLMS_KEYS, null, DLMS_KEY, { ...DLMS_KEYS, authentication: OTHER_KEY }, swapped];
    assert.equal(
      tried.flatMap((key) => hear(seal(DLMS_KEYS), key, format)),
      [shown, "no-key", "no-authentication-key", "wrong-authentication-key", "wrong-key"],
    );
  });

keys("a changed counter is refused although the frame's CRC was repaired", () => {
  const envelope = sealed(TYROL, DLMS_KEYS);
  const at = envelope.length - 12 - TYROL.length + TYROL.indexOf(u32(VALUES.importWh)) + 4;
  envelope.writeUInt8(envelope.readUInt8(at) ^ 1, at);
  assert.equal(hear(hdlcFrames(envelope), DLMS_KEYS), ["wrong-authentication-key"]);
});

keys("a telegram with less protection than the keys demand is refused", () => {
  assert.equal(hear(hdlcFrames(sealed(TYROL, DLMS_KEY)), DLMS_KEYS), ["unauthenticated"]);
  assert.equal(hear(hdlcFrames(TYROL), DLMS_KEY), ["unencrypted"]);
  assert.equal(hear(TELEGRAMS.sweden.bytes, DLMS_KEYS, "p1"), ["unencrypted"]);
});

keys("with one key, plain P1 is read with a note, but not after an encrypted telegram", () => {
  const plain = TELEGRAMS.sweden.bytes;
  const heard = new TelegramSelector("p1", DLMS_KEY).hear(findTelegram(plain, null)!, plain, unixMs(0));
  assert.match(typeof heard === "string" ? heard : String(readOutOf(heard, false).notes), "protects nothing");
  const published = Buffer.from("00112233445566778899aabbccddeeff", "hex");
  const encrypted = sealed(plain, { ...DLMS_KEY, authentication: published });
  const [first, second] = hear(Buffer.concat([encrypted, plain]), DLMS_KEY, "p1");
  assert.equal([Array.isArray(first), second], [true, "unencrypted"]);
  assert.equal(hear(linkyStandard(VALUES), DLMS_KEY, "linky-standard"), ["unencrypted"]);
});

keys("a wrong key is recognised without a tag", () => {
  assert.equal(hear(hdlcFrames(sealed(TYROL, DLMS_KEY)), { ...DLMS_KEY, encryption: OTHER_KEY }), [
    "wrong-key",
  ]);
});

const lists = suite("DLMS lists");

lists("a list whose meaning or scale is not certain is refused with the cause", () => {
  const counter = [obis("1-0:1.8.0"), u32(5)];
  const refused = {
    "unknown-list": [
      DLMS_LISTS.vienna(VALUES),
      DLMS_LISTS.burgenland(VALUES),
      structure(octets("KFM_001"), u32(1), u32(2)),
    ],
    "unknown-scale": [
      DLMS_LISTS.styria(VALUES),
      DLMS_LISTS.kamstrupCounters(VALUES, "6841131BN245101092"),
      structure(text("Kamstrup_V0002"), ...counter),
      structure(...counter, scale(0, "v")),
      structure(...counter, scale(100, "wh")),
    ],
    malformed: [
      structure(...counter, scale(0, "wh"), ...counter, scale(0, "wh")),
      structure(obis("1-0:1.8.1"), axdr.i16(-5), scale(0, "wh")),
      structure(obis("1-0:1.8.1"), text("5"), scale(0, "wh")),
    ],
    "unknown-message": [
      Buffer.concat([DLMS_LISTS.tyrol(VALUES), Buffer.of(0)]),
      Buffer.from("0201".repeat(500), "hex"),
    ],
  };
  for (const [cause, each] of Object.entries(refused))
    for (const [at, list] of each.entries()) assert.equal(hear(framed(list)), [cause], `${cause} ${at}`);
});

lists("scalers and 64-bit counters are applied exactly, and other channels are left out", () => {
  const list = structure(
    ...[obis("1-2:1.8.0"), u32(7), scale(0, "wh")],
    ...[obis("1-0:1.8.0"), axdr.u64(43_219_876_543), scale(-3, "wh")],
    ...[obis("1-0:2.8.0"), u32(12), scale(3, "wh")],
  );
  assert.equal(hear(framed(list)), [[43_219_876, 12_000, null, null]]);
});

lists("a power list is shown without counters, and the brief list of import power is not used", () => {
  for (const maker of ["aidon", "kaifa"] as const) {
    const stream = Buffer.concat(
      [DLMS_LISTS[`${maker}Brief`](VALUES), DLMS_LISTS[`${maker}Power`](VALUES)].map(framed),
    );
    assert.equal(hear(stream), ["no-counter", [null, null, VALUES.powerW, DLMS_SERIAL]]);
  }
});

lists("a meter that sends its counters often is not taken for an hourly one", () => {
  const counters = framed(DLMS_LISTS.kaifaCounters(VALUES));
  const power = framed(DLMS_LISTS.kaifaPower(VALUES));
  assert.is(hear(Buffer.concat([power, counters, counters, power])).at(-1), "no-counter");
});

lists("of several lists, only the one with both totals is used", () => {
  const totals = framed(DLMS_LISTS.switzerland(VALUES));
  const others = [
    ["1-1:1.8.1", "1-1:2.8.1"],
    ["1-1:1.8.0", "1-0:1.7.0"],
    ["0-1:24.2.1", "0-2:24.2.1"],
  ];
  const stream = Buffer.concat([
    totals,
    ...others.map((codes) => framed(pushObjects(codes, [u32(1), u32(2)]))),
    totals,
  ]);
  const shown = [...SHOWN, SHORT_SERIAL];
  assert.equal(hear(stream), [shown, "no-counter", "no-counter", "no-counter", shown]);
});

lists("the read-out explains hourly counters and an assumed scale, and does not miss the export", () => {
  const bytes = framed(DLMS_LISTS.kamstrupPower(VALUES));
  const heard = new TelegramSelector("dlms", null).hear(findTelegram(bytes, null)!, bytes, unixMs(0));
  const { notes, counterPeriodMs } =
    typeof heard === "string" ? { notes: [heard], counterPeriodMs: 0 } : readOutOf(heard, false);
  assert.equal([counterPeriodMs, notes.length], [3_600_000, 2]);
  assert.match(notes.join(" "), /only every 60 minutes.*meter's display/);
});

frames.run();
keys.run();
lists.run();

/** Returns the import, export, power and serial number of each telegram in a stream, or why it is not used. */
function hear(
  stream: Buffer,
  key: MeterKey | null = null,
  format: TelegramFormat = "dlms",
  pieceBytes = 4_096,
): unknown[] {
  const selector = new TelegramSelector(format, key);
  const heard = [] as unknown[];
  for (let from = 0, to = 0; to < stream.length;) {
    to += pieceBytes;
    for (
      let found = findTelegram(stream.subarray(from, to), key);
      found;
      found = findTelegram(stream.subarray(from, to), key)
    ) {
      const telegram = selector.hear(found, stream, unixMs(heard.length * 5_000));
      const names = ["activeEnergyImport", "activeEnergyExport", "activePower"] as const;
      heard.push(
        typeof telegram === "string"
          ? telegram
          : [...names.map((name) => telegram.quantities.get(name)?.value ?? null), telegram.meterSerial],
      );
      from += found.end;
    }
  }
  return heard;
}
