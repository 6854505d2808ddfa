/** One simulated meter of each kind, on a terminal device or a TCP port. */
import { SimulatedTty } from "../../../../drivers/simulator/simulatedTty.ts";
import {
  DLMS_KEY,
  DLMS_KEYS,
  DLMS_LISTS,
  DLMS_METERS,
  hdlcFrames,
  notification,
  type SealingKeys,
  sealed,
} from "../../../support/devices/dlmsFrames.ts";
import { linkyHistoric, linkyStandard, withEvenParity } from "../../../support/devices/linkyFrames.ts";
import { electricityMeter, heatMeter, mbusOnTcp, mbusOnTty } from "../../../support/devices/mbusSlaves.ts";

/** What a meter shows. The rig changes it while the meter runs. */
export type Registers = { importWh: number; exportWh: number; powerW: number };

export type ConnectedMeter = { readonly port: string; close(): Promise<void> };

export type MeterKind = {
  readonly name: string;
  /** The definition that the wizard must arrive at. */
  readonly definition: string;
  readonly keys?: SealingKeys;
  /** The register that counts during the run. */
  readonly counts: "importWh" | "exportWh";
  /** The wizard's name for the role. By default the meter is the grid meter. */
  readonly role?: string;
  /** What else the wizard must show. */
  readonly shows?: string;
  readonly isHourly?: true;
  connect(registers: Registers, nowMs: () => number): Promise<ConnectedMeter>;
};

export const HOUR_MS = 3_600_000;
/** Faster than real meters, because the rig's intervals last seconds and a sample must be near the boundary. */
const PERIOD_MS = 500;
/** A Norwegian Aidon meter sends a list this often, and every fourth is a longer one. */
const AIDON_STEP_MS = 2_500;
const MBUS_ID = "79797979";

export const METER_KINDS: readonly MeterKind[] = [
  {
    name: "dlms-hdlc",
    definition: "dlms",
    counts: "importWh",
    connect: sender(2400, DLMS_METERS.swissBlocks.telegram),
  },
  {
    name: "dlms-mbus-encrypted",
    definition: "dlms",
    keys: DLMS_KEY,
    counts: "importWh",
    connect: sender(2400, DLMS_METERS.lowerAustria.telegram),
  },
  {
    name: "p1-two-keys",
    definition: "p1",
    keys: DLMS_KEYS,
    counts: "exportWh",
    connect: sender(115_200, (now) => sealed(p1Text(now), DLMS_KEYS)),
  },
  {
    name: "norway-hourly",
    definition: "dlms",
    counts: "importWh",
    isHourly: true,
    connect: (registers, nowMs) => sender(2400, aidonLists(nowMs))(registers),
  },
  {
    name: "linky-standard",
    definition: "linky",
    counts: "exportWh",
    shows: "It does not report its power",
    connect: sender(9600, (now) => withEvenParity(linkyStandard(now))),
  },
  {
    name: "linky-historic",
    definition: "linky-historic",
    counts: "importWh",
    role: "Home consumption",
    connect: sender(1200, ({ importWh }) => withEvenParity(linkyHistoric({ importWh }, "offPeak"))),
  },
  {
    name: "mbus-serial",
    definition: "mbus",
    counts: "importWh",
    shows: "Heat meter",
    connect: (now) =>
      mbusOnTty([electricityMeter("standard", 5, MBUS_ID, () => now), heatMeter(7, "97979797")], {
        onlyAt: 2400,
      }),
  },
  {
    name: "mbus-tcp",
    definition: "mbus",
    counts: "exportWh",
    connect: (now) => mbusOnTcp([electricityMeter("standard", 5, MBUS_ID, () => now)]),
  },
];

/** Builds a meter that sends without being asked. A port at another baud rate receives noise. */
function sender(baudRate: number, telegram: (registers: Registers) => Buffer) {
  return async (registers: Registers): Promise<ConnectedMeter> => {
    const tty = await SimulatedTty.open(() => {});
    let isHeard = false;
    let periods = 0;
    const timer = setInterval(async () => {
      // Asking for the baud rate starts a process, which is too costly for every telegram.
      if (periods++ % (isHeard ? 16 : 4) === 0) isHeard = (await tty.baudRate()) === baudRate;
      const bytes = telegram(registers);
      tty.writeUnasked(isHeard ? bytes : bytes.map((byte) => byte | 0xe0));
    }, PERIOD_MS);
    const close = () => {
      clearInterval(timer);
      return tty.close();
    };
    return { port: tty.path, close };
  };
}

/** Returns the list that is due, or nothing. The counters come ten seconds after the full hour. */
function aidonLists(nowMs: () => number): (registers: Registers) => Buffer {
  let sentStep = 0;
  return (registers) => {
    const step = Math.floor(nowMs() / AIDON_STEP_MS);
    if (step === sentStep) return Buffer.alloc(0);
    sentStep = step;
    const { aidonBrief, aidonPower, aidonCounters } = DLMS_LISTS;
    const longer = (step * AIDON_STEP_MS) % HOUR_MS === 10_000 ? aidonCounters : aidonPower;
    return hdlcFrames(notification((step % 4 === 0 ? longer : aidonBrief)(registers), "none"));
  };
}

/** @source DSMR P1 Companion Standard 5.0.2, section 6.2 */
function p1Text({ importWh, exportWh, powerW }: Registers): Buffer {
  const lines = [
    "/SAG5SAGEM",
    "",
    `0-0:96.1.1(${Buffer.from("E0000000000000042").toString("hex")})`,
    `1-0:1.8.0(${importWh}*Wh)`,
    `1-0:2.8.0(${exportWh}*Wh)`,
    `1-0:1.7.0(${Math.max(powerW, 0)}*W)`,
    `1-0:2.7.0(${Math.max(-powerW, 0)}*W)`,
    "!",
  ];
  let crc = 0;
  for (const byte of Buffer.from(lines.join("\r\n"))) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >> 1) ^ 0xa001 : crc >> 1;
  }
  return Buffer.from(`${lines.join("\r\n")}${crc.toString(16).toUpperCase().padStart(4, "0")}\r\n`);
}
