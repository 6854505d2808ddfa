/** Published telegrams on a real terminal device and through a server. */
import { setTimeout } from "node:timers/promises";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { Meter } from "../../../agent/ports/meter.ts";
import { testLine } from "../../../drivers/commissioning/lineTest.ts";
import { scanLine } from "../../../drivers/commissioning/scan.ts";
import { searchTelegrams } from "../../../drivers/commissioning/telegramSearch.ts";
import { telegramDefinition } from "../../../drivers/registry.ts";
import { SimulatedTty } from "../../../drivers/simulator/simulatedTty.ts";
import { TelegramLine } from "../../../drivers/telegram/telegramLine.ts";
import { telegramMeter } from "../../../drivers/telegram/telegramMeter.ts";
import { failsWith } from "../../support/base/failure.ts";
import { telegramServer, withServer } from "../../support/base/loopbackServer.ts";
import { until } from "../../support/base/until.ts";
import { DLMS_LISTS, hdlcFrames, notification, sealed } from "../../support/devices/dlmsFrames.ts";
import { LINKY_SERIAL, linkyHistoric, linkyStandard } from "../../support/devices/linkyFrames.ts";
import { SETTINGS, systemNowMs } from "../../support/devices/simulatedLine.ts";
import { simulateTimers } from "../../support/fakes/simulatedTimers.ts";
import { LUXEMBOURG_KEY, TELEGRAMS } from "../../vectors/telegrams.ts";

type Opened = { readonly meter: Meter; readonly line: TelegramLine; readonly events: readonly string[] };

const LOOK = {
  rs485: "adapter",
  answerTimeoutMs: 20_000,
  signal: new AbortController().signal,
  onStep: () => {},
  onProgress: () => {},
  onFound: () => {},
} as const;
const PIECE_BYTES = 61;
/**
 * An unread terminal blocks its writer at 18 kB. This pace stays below that during the pause before a port is reopened.
 */
const PIECE_EVERY_MS = 20;

const test = suite("drivers/telegrams");
simulateTimers(test);

for (const [name, { definitionId, bytes, shows }] of Object.entries(TELEGRAMS))
  test(`${name}, sent in pieces, is found by a scan and sampled with its frames`, () =>
    withSender(bytes, async ({ path }) => {
      const { devices } = await scanLine({
        ...LOOK,
        port: path,
        settings: [SETTINGS],
        unitIds: [1],
        telegrams: true,
      });
      assert.equal(
        devices.map(({ definitions }) => definitions),
        [[definitionId]],
      );
      await withLine(path, definitionId, async ({ meter }) => {
        const { activeEnergyImport, frames } = await meter.sample();
        assert.equal([Number(activeEnergyImport), await meter.meterSerial()], [shows[0], shows[3]]);
        assert.equal(Buffer.concat(frames.map(({ response }) => response)), bytes);
      });
    }));

test("telegrams with a byte changed give no sample", async () => {
  for (const { bytes, definitionId } of [TELEGRAMS.dsmr5, TELEGRAMS.dzgWithWrongSign])
    await withSender(Buffer.from(bytes).fill("7", 125, 126), ({ path }) =>
      withLine(path, definitionId, async ({ meter }) => {
        assert.is((await failsWith(() => meter.sample(), "DRIVER_CRC")).detail.why, "checksum");
      }),
    );
});

test("an hourly DLMS meter gives its power at once, and its brief lists are no errors", () => {
  const values = { importWh: 0, exportWh: 0, powerW: -420, serial: "1234" };
  const lists = [...Array(4).fill(DLMS_LISTS.aidonBrief(values)), DLMS_LISTS.aidonPower(values)];
  const frames = lists.map((list) => hdlcFrames(sealed(notification(list), LUXEMBOURG_KEY)));
  return withSender(Buffer.concat(frames), ({ path }) =>
    withLine(path, "dlms", async ({ meter }) => {
      await meter.readOut();
      const { crc } = meter.counters();
      const { activePower, activeEnergyImport, counterPeriodMs } = await meter.sample("profile");
      assert.equal([activePower, activeEnergyImport, counterPeriodMs], [-420, null, 3_600_000]);
      assert.equal([await meter.meterSerial(), meter.counters().crc], ["1234", crc]);
    }),
  );
});

test("a meter that has fallen silent gives no old telegram", async () => {
  const tty = await SimulatedTty.open(() => {});
  const act = async ({ meter }: Opened) => {
    tty.write(TELEGRAMS.dsmr5.bytes);
    await until("it is heard", () => meter.counters().ok === 1);
    await failsWith(() => meter.sample(), "DRIVER_TIMEOUT");
  };
  await withLine(tty.path, "p1", act, 50).finally(() => tty.close());
});

test("the port is lent to a meter test and returned, and is found again after it was unplugged", () =>
  withSender(TELEGRAMS.sweden.bytes, (tty) =>
    withLine(tty.path, "p1", async ({ meter, line, events }) => {
      const takeBack = await line.lend();
      await failsWith(() => meter.sample(), "DRIVER_PORT_LENT");
      assert.equal(await verdictOf(tty.path, "p1"), { kind: "works" });
      assert.equal(await verdictOf(tty.path, "sml"), { kind: "telegrams", definition: "p1" });
      await takeBack();
      await tty.unplug();
      await until("it is gone", () => events.includes("port-gone"));
      await failsWith(() => meter.sample(), "DRIVER_PORT_GONE");
      await tty.plug();
      await until("it is back", () => events.includes("port-back"));
      assert.is((await meter.sample()).activePower, 1727);
    }),
  ));

test("telegrams are read through a server, and a Modbus test on that server identifies them", () =>
  withServer(telegramServer(TELEGRAMS.belgium.bytes), async (address) => {
    await withLine(`tcp://${address}`, "p1", async ({ meter }) =>
      assert.is((await meter.sample()).activePower, -135),
    );
    assert.equal(await verdictOf(`tcp://${address}`, null), { kind: "telegrams", definition: "p1" });
  }));

test("a polled meter is asked in 7E1 through an echoing reading head, and again after a wrong block check", async () => {
  const blocks = ["9", "1"].map((digit) => `\x021.8.0(00${digit}234.5*kWh)\r\n!\r\n\x03\x7b`);
  const tty = await SimulatedTty.open((bytes) => {
    tty.write(Buffer.from(Buffer.from(bytes).toString("ascii")));
    const heard = Buffer.from(bytes).toString("hex");
    if (heard === "af3f218d0a") tty.write(Buffer.from("/ABC5meter\r\n"));
    if (heard === "063030308d0a") tty.write(Buffer.from(blocks.shift() ?? ""));
  });
  await withLine(tty.path, "obis-text-asked", async ({ meter }) => {
    await failsWith(() => meter.sample("profile"), "DRIVER_RESTING");
    assert.equal([(await meter.sample()).activeEnergyImport, meter.counters().crc], [1_234_500n, 1]);
  }).finally(() => tty.close());
});

test("a long read-out is requested at 300 baud and received at the meter's own rate, again and again", async () => {
  const pastMonths = "1.8.0*01(001000.0*kWh)\r\n".repeat(400);
  const tty = await SimulatedTty.open(async (bytes) => {
    const heard = Buffer.from(bytes).toString("ascii");
    if (heard === "/?!\r\n" && (await tty.baudRate()) === 300) tty.write(Buffer.from("/ISk5MT174\r\n"));
    if (heard !== "\x06050\r\n") return;
    while ((await tty.baudRate()) === 300) await setTimeout(100);
    if ((await tty.baudRate()) !== 9600) return;
    tty.write(Buffer.from(`1.8.0(001234.5*kWh)\r\n${pastMonths}!\r\n`));
  });
  try {
    // A read-out without a block check is trusted only after a second one.
    await withLine(tty.path, "obis-text-asked-fast", async ({ meter }) =>
      assert.is((await meter.sample()).activeEnergyImport, 1_234_500n),
    );
  } finally {
    await tty.close();
  }
});

test("both Linky modes are found with their baud rate, and give counters but no active power", async () => {
  const values = { importWh: 4_321_987, exportWh: 12 };
  for (const [id, baudRate, frame] of [
    ["linky", 9600, linkyStandard(values)],
    ["linky-historic", 1200, linkyHistoric(values, "tempo")],
  ] as const)
    await withSender(frame, async ({ path }) => {
      const found = await searchTelegrams({ ...LOOK, port: path }, "patient");
      assert.equal(
        [found?.definitions, found?.settings.baudRate, found?.meterSerial],
        [[id], baudRate, LINKY_SERIAL],
      );
      await withLine(path, id, async ({ meter }) => {
        const { activeEnergyImport, activePower } = await meter.sample();
        assert.equal([activeEnergyImport, activePower], [4_321_987n, null]);
      });
    });
});

test("a heat meter is named by the scan and by a test, whatever the definition", () =>
  withSender(Buffer.from("/LUG5T550\r\n6.8(0029.055*MWh)6.26(01589.28*m3)\r\n!\r\n"), async ({ path }) => {
    const found = await searchTelegrams({ ...LOOK, port: path }, "patient");
    assert.equal(found?.definitions, []);
    assert.match(String(found?.hint), "heat, gas or water meter");
    for (const definition of ["sml", "obis-text"])
      assert.equal(await verdictOf(path, definition), { kind: "no-telegram", hint: found?.hint });
  }));

test("intact data in another format is named when the wait for a telegram ends", () =>
  withServer(telegramServer(Buffer.from(`{"power":${"1".repeat(120)}}\n`)), (address) =>
    withLine(
      `tcp://${address}`,
      "p1",
      async ({ meter }) => {
        assert.is(await meter.sample().catch(({ detail }) => detail.why), "unknown-text");
      },
      300,
    ),
  ));

test.run();

async function verdictOf(port: string, definition: string | null) {
  return (await testLine({ ...LOOK, port, definition, settings: SETTINGS, unitId: 1 })).verdict;
}

async function withSender(telegram: Buffer, act: (tty: SimulatedTty) => Promise<void>): Promise<void> {
  const tty = await SimulatedTty.open(() => {});
  let at = 0;
  const timer = setInterval(() => {
    tty.write(telegram.subarray(at, at + PIECE_BYTES));
    at = at + PIECE_BYTES < telegram.length ? at + PIECE_BYTES : 0;
  }, PIECE_EVERY_MS);
  await act(tty).finally(() => {
    clearInterval(timer);
    return tty.close();
  });
}

async function withLine(
  path: string,
  id: string,
  act: (opened: Opened) => Promise<void>,
  timeoutMs = 60_000,
): Promise<void> {
  const events: string[] = [];
  const definition = telegramDefinition(id)!;
  const line = new TelegramLine({
    ...definition.serial,
    path,
    definition,
    timeoutMs,
    key: id.startsWith("linky") ? null : LUXEMBOURG_KEY,
    nowMs: systemNowMs,
    onEvent: ({ kind }) => events.push(kind),
  });
  await line.open(false);
  await act({ meter: telegramMeter(line, false), line, events }).finally(() => line.close());
}
