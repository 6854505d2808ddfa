/** Replays the values in other projects' bug reports through the drivers. All reports are on github.com. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { Meter } from "../../../agent/ports/meter.ts";
import { openLine } from "../../../drivers/line.ts";
import { crc16 } from "../../../drivers/modbus/crc16.ts";
import { knownMeter, telegramDefinition } from "../../../drivers/registry.ts";
import { TelegramLine } from "../../../drivers/telegram/telegramLine.ts";
import { telegramMeter } from "../../../drivers/telegram/telegramMeter.ts";
import { failsWith } from "../../support/base/failure.ts";
import { modbusServer, telegramServer, withServer } from "../../support/base/loopbackServer.ts";
import { httpMeterAt } from "../../support/devices/httpMeterAt.ts";
import { startHttpMeter } from "../../support/devices/httpMeters.ts";
import { type RegisterSpace, spaceOf } from "../../support/devices/registerSpace.ts";
import { SETTINGS, systemNowMs } from "../../support/devices/simulatedLine.ts";
import { oneDevice } from "../../support/devices/sunspecDevice.ts";

/** Serves a mock device, and opens it with a definition while `act` runs. */
type Device = (act: (meter: Meter) => Promise<void>) => Promise<void>;

/** The values of a sample, or a pattern for the cause of a refusal. */
type Expected =
  readonly [importWh: bigint | null, exportWh: bigint | null, powerW: number, warning?: string] | RegExp;

type Case = readonly [name: string, device: Device, expected: Expected];

const TIMING = { thinkTimeMs: 0, answerTimeoutMs: 20_000, gapMs: 0, source: "the test" };
const MAC = "AABBCCDDEEFF";
const ALL_ZERO = "all counters read 0 although power flows";

const REPORTS: readonly Case[] = [
  // Built from the logged values, with that project's register map. Register 80 has overflowed to 102.5 W.
  [
    "kbialek/deye-inverter-mqtt#228, a Deye whose operating power exceeds 16 bits",
    modbus(
      "deye-string-inverter",
      padded("holding", { 0: "0002", 63: "37430000", 79: "1388", 80: "0401", 86: "e8b80000" }),
    ),
    [null, 1_414_700n, -5957.6],
  ],
  // Built from the reported values. The mock repeats the frequency at the address that a TL-XH uses.
  [
    "OpenInverterGateway/OpenInverterGateway#310, a Growatt TL-XH that is read as an SPH",
    modbus(
      "growatt-sph-meter",
      padded("input", { 1: "00002609", 37: "138b094f", 91: "0000e33b", 3025: "138b" }),
    ),
    /stores its counters at other addresses/,
  ],
  // The power and the yield are complete responses. All other registers read 0.
  [
    "evcc-io/evcc#16696, a Sungrow SH10RT whose power was counted twice",
    modbus("sungrow-inverter", padded("input", { 5016: "18200000", 13002: "fe1a0000" })),
    [null, 6_505_000n, -6176],
  ],
  // Model 101 is a complete response. The chain around it is built.
  [
    "evcc-io/evcc#15445, a SolarEdge SE5000H whose power was shown too high",
    modbus(
      "solaredge-inverter",
      spaceOf(
        {
          holding: {
            40072:
              "02500250fffffffffffe0935ffffffff0935ffffffffffff367effffc343fffd369effffdb1efffed907fffe00dff1da0000" +
              "0d7afffd1009ffff3753ffff8000104980008000fffe00040000ffffffffffffffff00000000ffffffffffffffff00000000",
          },
        },
        oneDevice(40_000, [[101, 50]], "SolarEdge "),
      ),
    ),
    [null, 14_676_442n, -1395],
  ],
  // The counters and the power are from the reported response. `/api` is built.
  [
    "home-assistant/core#133379, a HomeWizard P1 Meter without export counters",
    homeWizard({
      total_power_import_kwh: 5658.695,
      total_power_import_t1_kwh: 2284.078,
      total_power_import_t2_kwh: 3374.617,
      active_power_w: 733,
    }),
    [5_658_695n, null, 733],
  ],
  // The production meter's totals are from the reported responses. `/info` is built.
  [
    "DiedB/Homey-SolarPanels#215, an Enphase gateway with three phases",
    http("http-enphase-production", {
      "/info": "<envoy_info><device><sn>122200000001</sn><pn>800-00654-r08</pn></device></envoy_info>",
      "/ivp/meters": [
        { eid: 704643328, state: "enabled", measurementType: "production", meteringStatus: "normal" },
      ],
      "/ivp/meters/readings": [
        { eid: 704643328, actEnergyDlvd: 16248067.788, actEnergyRcvd: 28585.537, activePower: 18123.302 },
      ],
    }),
    [28_585n, 16_248_067n, -18123.302],
  ],
  // The counters are from the reported response. The report gives no figure for the power, so the rest is built.
  [
    "sdeigm/uni-meter#352, an emulated Shelly Pro 3EM that supplies only power",
    pro3em(0, 0, 850),
    [0n, 0n, 850, ALL_ZERO],
  ],
  // A complete telegram.
  [
    "ndokter/dsmr_parser#160, a P1 meter with a hexadecimal time and empty M-Bus channels",
    telegram(
      "p1",
      text(
        "/ESR51030712047847",
        `1-3:0.2.8(50) 0-0:1.0.0(07E8061C050A2B2B00FF8880) 0-0:96.1.1(3132303437383437)
        1-0:1.8.1(000557.193*kWh) 1-0:1.8.2(001982.038*kWh) 1-0:2.8.1(000095.350*kWh)
        1-0:2.8.2(000026.057*kWh) 0-0:96.14.0(5431) 1-0:1.7.0(000.000*kW) 1-0:2.7.0(000.112*kW)
        0-0:96.7.21(00001) 0-0:96.7.9(00001) 1-0:99.97.0(1)(0-0:96.7.19)(230213132326W)(5358478)
        1-0:32.32.0(00000) 1-0:52.32.0(00000) 1-0:72.32.0(00000) 1-0:32.36.0(00000) 1-0:52.36.0(00000)
        1-0:72.36.0(00000) 0-0:96.13.0() 1-0:32.7.0(237.98*V) 1-0:52.7.0(240.56*V) 1-0:72.7.0(240.44*V)
        1-0:31.7.0(0.11*A) 1-0:51.7.0(0.03*A) 1-0:71.7.0(1.03*A) 1-0:21.7.0(000.010*kW)
        1-0:41.7.0(000.000*kW) 1-0:61.7.0(000.000*kW) 1-0:22.7.0(000.000*kW) 1-0:42.7.0(000.000*kW)
        1-0:62.7.0(000.123*kW) 0-1:24.1.0() 0-1:96.1.0() 0-1:24.2.1(0) 0-2:24.1.0() 0-2:96.1.0() 0-2:24.2.1(0)
        0-3:24.1.0() 0-3:96.1.0() 0-3:24.2.1(0) 0-4:24.1.0() 0-4:96.1.0() 0-4:24.2.1(0) !7306`,
      ),
    ),
    [2_539_231n, 121_407n, -112],
  ],
  // A complete telegram.
  [
    "nielsbasjes/dsmr-tools#54, an Iskraemeco MT382 without a CRC",
    telegram(
      "obis-text",
      text(
        "/ISk5\\2MT382-1003",
        `0-0:96.1.1(5A424556303035313036383434393132) 1-0:1.8.1(16722.627*kWh) 1-0:1.8.2(19412.712*kWh)
        1-0:2.8.1(00859.681*kWh) 1-0:2.8.2(01817.110*kWh) 0-0:96.14.0(0002) 1-0:1.7.0(0000.59*kW)
        1-0:2.7.0(0000.00*kW) 0-0:17.0.0(0999.00*kW) 0-0:96.3.10(1) 0-0:96.13.1() 0-0:96.13.0() 0-2:24.1.0(3)
        0-2:96.1.0(3238303131303038333036343239303133) 0-2:24.3.0(211123200000)(00)(60)(1)(0-2:24.2.1)(m3)
        (13376.292) 0-2:24.4.0(1) !`,
      ),
    ),
    [36_135_339n, 2_676_791n, 590],
  ],
  // The first two messages are complete. The end of the telegram and its CRC are built.
  [
    "Apollon77/ioBroker.smartmeter#306, a Holley DTZ251 that sends export power without a sign",
    telegram(
      "sml",
      sml(
        "76040000016200620072650000010176010107000000139dc50b0a01484c5902000e73877262016500139dc50163a07100" +
          "7604000002620062007265000007017707ffffffffffff0b0a01484c5902000e7387070100620affff7262016500139dc5" +
          "7477070100603201010101010104484c590177070100600100ff010101010b0a01484c5902000e73870177070100010800" +
          "ff65001d49047262016500139dc5621e52ff65000cc6e60177070100100700ff0101621b52005301a901010163ee8500",
      ),
    ),
    [83_735n, null, -425],
  ],
];

/** Further inputs with counters at 0, all of them built. */
const ZERO_COUNTERS: readonly Case[] = [
  ["a Shelly that exports and has counted nothing", pro3em(0, 0, -2400), [0n, 0n, -2400, ALL_ZERO]],
  [
    "a HomeWizard that imports and has counted nothing",
    homeWizard({ total_power_import_kwh: 0, active_power_w: 300 }),
    [0n, null, 300, ALL_ZERO],
  ],
  ["a new Shelly without a load", pro3em(0, 0, 1.2), [0n, 0n, 1.2]],
  ["a new Shelly that has counted less than 1 Wh", pro3em(0.4, 0, 850), [0n, 0n, 850]],
  ["a Shelly that exports for the first time", pro3em(5000, 0, -850), [5000n, 0n, -850]],
  [
    "a Shelly PM whose power flows in the direction without a counter",
    shelly("http-shelly-pm", { "pm1:0": { apower: 850, ret_aenergy: { total: 0 } } }),
    [null, 0n, 850],
  ],
];

const test = suite("drivers/bugReports");

for (const [name, device, expected] of [...REPORTS, ...ZERO_COUNTERS])
  test(`${expected instanceof RegExp ? "refuses" : "reads"} ${name}`, () =>
    device(async (meter) => {
      if (expected instanceof RegExp) {
        const { detail } = await failsWith(() => meter.sample(), "DRIVER_BAD_VALUE");
        return assert.match(String(detail.hint), expected);
      }
      const { activeEnergyImport, activeEnergyExport, activePower, warning } = await meter.sample();
      assert.equal(
        [activeEnergyImport, activeEnergyExport, activePower, ...(warning?.split(":", 1) ?? [])],
        expected,
      );
    }));

test.run();

function modbus(id: string, space: RegisterSpace): Device {
  return (act) =>
    withServer(modbusServer(space.read), async (address) => {
      const path = `tcp://${address}`;
      const line = await openLine({ ...SETTINGS, path, nowMs: systemNowMs, onEvent: () => {} });
      const definition = { ...knownMeter(id), timing: TIMING };
      await act(line.meter({ definition, unitId: 1 })).finally(() => line.close());
    });
}

/** Returns a device with the given registers, whose other registers read 0. */
function padded(table: "input" | "holding", words: Readonly<Record<number, string>>): RegisterSpace {
  return spaceOf({ [table]: words }, spaceOf({ [table]: { 0: "0000".repeat(14_000) } }));
}

function http(id: string, documents: Readonly<Record<string, unknown>>): Device {
  return async (act) => {
    const mock = await startHttpMeter("tasmota", { documents });
    await act(httpMeterAt(mock.port, id).meter).finally(() => mock.close());
  };
}

function homeWizard(data: object): Device {
  return http("http-homewizard-p1", {
    "/api": { product_type: "HWE-P1", serial: MAC },
    "/api/v1/data": data,
  });
}

function shelly(id: string, status: object): Device {
  return http(id, { "/shelly": { gen: 2 }, "/rpc/Shelly.GetStatus": { sys: { mac: MAC }, ...status } });
}

function pro3em(importWh: number, exportWh: number, powerW: number): Device {
  return shelly("http-shelly-3em", {
    "em:0": { total_act_power: powerW },
    "emdata:0": { total_act: importWh, total_act_ret: exportWh },
  });
}

function telegram(id: string, bytes: Buffer): Device {
  const definition = telegramDefinition(id)!;
  return (act) =>
    withServer(telegramServer(bytes), async (address) => {
      const line = new TelegramLine({
        ...definition.serial,
        path: `tcp://${address}`,
        definition,
        timeoutMs: TIMING.answerTimeoutMs,
        key: null,
        nowMs: systemNowMs,
        onEvent: () => {},
      });
      await line.open(false);
      await act(telegramMeter(line, false)).finally(() => line.close());
    });
}

/** Builds a text telegram from lines that are separated by white space. */
function text(header: string, lines: string): Buffer {
  return Buffer.from([header, "", ...lines.split(/\s+/), ""].join("\r\n"));
}

/** Frames SML messages, given in hex, that need one byte of padding. */
function sml(messages: string): Buffer {
  const body = Buffer.from(`1b1b1b1b01010101${messages}001b1b1b1b1a01`, "hex");
  const crc = crc16(body, 0xffff, 0x8408) ^ 0xffff;
  return Buffer.concat([body, Buffer.of(crc & 0xff, crc >> 8)]);
}
