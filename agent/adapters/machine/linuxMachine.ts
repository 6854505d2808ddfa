/** Reads the state of a Linux machine: its journal, its board, its power supply and its ports. */
import { readdir, readFile } from "node:fs/promises";
import { connect } from "node:net";
import { join } from "node:path";
import type { DialOutcome, ListeningPort, Machine, Supply } from "../../ports/machine.ts";
import { journalctl, MachineError, selection } from "./journalctl.ts";
import { supervision } from "./supervision.ts";

/** Long enough for two retransmissions of a lost first packet. */
const DIAL_LIMIT_MS = 1_500;
/**
 * Matches the hexadecimal address and port of a socket in state 0A (listening).
 *
 * @source proc(5), /proc/net/tcp
 */
const LISTENING = /^ *\d+: ([0-9A-F]+):([0-9A-F]{4}) \S+ 0A /gm;
/** Matches 127.0.0.0/8 and ::1, written as little-endian words. */
const LOOPBACK = /^(.{6}7F|0{24}01000000)$/;
/** @source Devicetree Specification 0.4, section 2.3.2 */
const MODEL = "/sys/firmware/devicetree/base/model";
const OUTCOMES: Readonly<Record<string, DialOutcome>> = {
  ECONNREFUSED: "refuses",
  ENOTFOUND: "unknown-name",
  EAI_AGAIN: "unknown-name",
};

/**
 * Returns access to this machine, except for its disks, its names and its updates.
 *
 * @param sensors the directory of the kernel's hardware monitors
 */
export function linuxMachine(sensors = "/sys/class/hwmon"): Omit<Machine, "disk" | "names" | "updateTrial"> {
  return {
    journal: (query) => journalctl([...selection(query), "--reverse"]),
    followJournal: (query, cursor, signal) => {
      const from =
        cursor === null
          ? selection(query)
          : [...selection({ ...query, since: null }), `--after-cursor=${cursor}`];
      return journalctl([...from, "--follow", "--no-tail"], signal);
    },
    power: () => supplyIn(sensors),
    model: async () => (await textOf(MODEL)).replaceAll("\0", "") || null,
    supervision,
    webUi: async () => (await import("./webUi.ts")).webUi(),
    listening,
    dial,
  };
}

/** @source Linux, Documentation/hwmon/raspberrypi-hwmon.rst */
async function supplyIn(sensors: string): Promise<Supply | null> {
  for (const sensor of await readdir(sensors).catch(() => [])) {
    if ((await textOf(join(sensors, sensor, "name"))) !== "rpi_volt") continue;
    return { isLow: (await textOf(join(sensors, sensor, "in0_lcrit_alarm"))) === "1", dips: await dips() };
  }
  return null;
}

/** Counts the undervoltage events in the kernel log. The sensor's alarm only covers the last few seconds. */
async function dips(): Promise<number | null> {
  let count = 0;
  try {
    for await (const { message } of journalctl(["--dmesg", "--priority=warning"]))
      if (/Under-?voltage detected/.test(message)) count += 1;
    return count;
  } catch (error) {
    if (error instanceof MachineError) return null;
    throw error;
  }
}

async function listening(): Promise<readonly ListeningPort[]> {
  const tables = await Promise.all(["/proc/net/tcp", "/proc/net/tcp6"].map(textOf));
  return [...tables.join("\n").matchAll(LISTENING)].map(([, address = "", port = ""]) => ({
    port: Number.parseInt(port, 16),
    isLoopback: LOOPBACK.test(address),
  }));
}

function dial(host: string, port: number): Promise<DialOutcome> {
  const socket = connect({ host, port, timeout: DIAL_LIMIT_MS });
  return new Promise<DialOutcome>((resolve) => {
    socket.once("connect", () => resolve("answers"));
    socket.once("timeout", () => resolve("silent"));
    socket.on("error", ({ code = "" }: NodeJS.ErrnoException) => resolve(OUTCOMES[code] ?? "silent"));
  }).finally(() => socket.destroy());
}

async function textOf(path: string): Promise<string> {
  return (await readFile(path, "utf8").catch(() => "")).trim();
}
