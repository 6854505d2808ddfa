/** Connects a device's values to the product's driver for each kind of connection. Only ports and sockets are left out. */
import type { Clock } from "../../../agent/ports/clock.ts";
import type { Meter } from "../../../agent/ports/meter.ts";
import type { MeterDefinition } from "../../../drivers/definition/definition.ts";
import { mbusMeters } from "../../../drivers/definitions/mbusMeters.ts";
import { HttpLine } from "../../../drivers/http/httpLine.ts";
import { httpMeter } from "../../../drivers/http/httpMeter.ts";
import { mbusMeter } from "../../../drivers/mbus/mbusMeter.ts";
import type { MbusLink } from "../../../drivers/mbus/session.ts";
import { NO_COUNTS } from "../../../drivers/modbus/counters.ts";
import { deviceMeter } from "../../../drivers/reading/deviceMeter.ts";
import type { RegisterRead } from "../../../drivers/reading/plan.ts";
import { httpDefinition, meterDefinition, telegramDefinition } from "../../../drivers/registry.ts";
import { answerRead } from "../../../drivers/simulator/registerBank.ts";
import { findTelegram } from "../../../drivers/telegram/formats.ts";
import { telegramMeter } from "../../../drivers/telegram/telegramMeter.ts";
import { validateTelegram } from "../../../drivers/telegram/validateTelegram.ts";
import { MBUS_LAYOUTS } from "../../support/devices/mbusFrames.ts";
import { MbusSlaves } from "../../support/devices/mbusSlaves.ts";

/** What a device shows now. A power that it lacks is NaN. */
export type Values = { readonly importWh: number; readonly exportWh: number; readonly powerW: number };

type Source = {
  readonly values: () => Values;
  readonly stepWh: number;
  readonly isGenerator: boolean;
  readonly clock: Clock;
};

type Driver = Pick<Meter, "sample">;

/** Each kind of connection with the steps of its counters, and the minutes between two of their updates. */
export const CONNECTIONS = {
  Modbus: { stepsWh: [1], updates: [1], connect: (source: Source) => modbus("eastron-sdm630", source) },
  inverter: {
    stepsWh: [100],
    updates: [1, 5],
    connect: (source: Source) =>
      modbus(source.isGenerator ? "growatt-sph-inverter" : "sungrow-meter", source),
  },
  HTTP: { stepsWh: [1], updates: [1, 5, 15], connect: http },
  telegrams: { stepsWh: [1, 10, 1_000], updates: [1], connect: telegrams },
  "M-Bus": { stepsWh: [1], updates: [1], connect: mbus },
} as const;

const counters = () => NO_COUNTS;
const NO_BYTES = new Uint8Array();

function modbus(id: string, { values, clock }: Source): Driver {
  const full = meterDefinition(id);
  const powerless = {
    ...full,
    registers: full.registers.filter(({ quantity }) => quantity !== "activePower"),
  };
  const encoded: MeterDefinition = {
    ...full,
    registers: full.registers.filter(({ quantity }) => /^active(Power|Energy..port)$/.test(quantity)),
  };
  const answer = (read: RegisterRead) => {
    const { importWh, exportWh, powerW } = values();
    const energies = { importMilliWh: BigInt(1_000 * importWh), exportMilliWh: BigInt(1_000 * exportWh) };
    const response = answerRead(encoded, 1, { ...energies, virtualMinute: 0, powerW: powerW || 0 }, read);
    if (response.kind !== "registers") throw new Error(`${id} refuses the address ${read.address}`);
    const frame = { request: NO_BYTES, response: NO_BYTES, receivedAtMs: clock.nowMs() };
    return { read, words: response.words, frame };
  };
  const read = async (reads: readonly RegisterRead[]) => reads.map(answer);
  const device = { unitId: 1, read, durationMs: () => 0, counters };
  const withPower = deviceMeter(device, full, false);
  const withoutPower = deviceMeter(device, powerless, false);
  return { sample: () => (Number.isNaN(values().powerW) ? withoutPower : withPower).sample() };
}

function http({ values, clock }: Source): Driver {
  const line = new HttpLine({ path: "http://127.0.0.1", login: null, nowMs: () => clock.nowMs() });
  line.read = async () => {
    const { importWh, exportWh, powerW } = values();
    const data = {
      total_power_import_kwh: importWh / 1_000,
      total_power_export_kwh: exportWh / 1_000,
      active_power_w: Number.isNaN(powerW) ? null : powerW,
    };
    return { documents: { device: { serial: "1" }, data }, atMs: clock.nowMs() };
  };
  const definition = httpDefinition("http-homewizard-p1")!;
  return httpMeter(line, { definition, unitId: 1, invert: false, timeoutMs: 1, isExpected: () => true });
}

function telegrams({ values, stepWh, clock }: Source): Driver {
  const kWh = (energyWh: number) => (energyWh / 1_000).toFixed(3 - Math.log10(stepWh));
  const next = async () => {
    const { importWh, exportWh, powerW } = values();
    const power = Number.isNaN(powerW) ? [] : [`1-0:16.7.0(${powerW}*W)`];
    const energies = [`1-0:1.8.0(${kWh(importWh)}*kWh)`, `1-0:2.8.0(${kWh(exportWh)}*kWh)`];
    const bytes = Buffer.from(["/EBZ5DD3BZ06ETA_107", "", ...energies, ...power, "!", ""].join("\r\n"));
    const telegram = validateTelegram(findTelegram(bytes, null)!, "text");
    if (typeof telegram === "string") throw new Error(`the telegram is refused: ${telegram}`);
    return { ...telegram, bytes, atMs: clock.nowMs() };
  };
  const definition = telegramDefinition("p1")!;
  return telegramMeter({ definition, usualWaitMs: 0, lastCounted: null, next, counters }, false);
}

function mbus({ values, clock }: Source): Driver {
  const { telegrams: recordsOf, ...kind } = MBUS_LAYOUTS.standard;
  const energyBytes = 13;
  const records = () => {
    const shown = values();
    const [all] = recordsOf({ ...shown, powerW: shown.powerW || 0 });
    return [Number.isNaN(shown.powerW) ? all!.slice(0, energyBytes) : all!];
  };
  const bus = new MbusSlaves([{ ...kind, address: 1, id: "00000001", telegrams: records }]);
  const link: MbusLink = {
    frameCountBits: new Map(),
    ask: async (request) => {
      const bytes = bus.hear(request.bytes);
      const reply = { bytes, atMs: clock.nowMs(), durationMs: 0, hasEcho: false };
      return { ...reply, kind: bytes.length === 1 ? "acknowledged" : "frame" };
    },
  };
  return mbusMeter(
    { baudRate: 2_400, counters, inTurn: (turn, act) => act({ ...turn, link, attempts: 1 }) },
    { definition: mbusMeters[0], unitId: 1, timeoutMs: 1, invert: false, use: "any" },
  );
}
