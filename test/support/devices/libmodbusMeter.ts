/**
 * Runs an independent SDM630 on libmodbus behind socat, so that the drivers read a device that shares no code with
 * them. Its C source is beside this file, and is built in a temporary directory.
 */
import { execFile, spawn } from "node:child_process";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { promisify } from "node:util";
import { ended, openTtyPair, said } from "./ttyPair.ts";

const run = promisify(execFile);

const SOURCE = resolve(import.meta.dirname, "libmodbusMeter.c");
const APT_LINE =
  "apt-get install -y --no-install-recommends gcc libc6-dev socat libmodbus-dev mbpoll pkg-config";
const BAUD_RATE = 9600;
const UNIT_ID = 1;
const THINK_TIME_MS = 20;
const MAX_REGISTERS = 60;
/** The longest timeout that mbpoll accepts. */
const TIMEOUT_S = 10;

/** A running independent meter. */
export type LibmodbusMeter = {
  readonly path: string;
  readonly unitId: number;
  /** Adds 500 Wh to the import counter. */
  step(): void;
  stop(): Promise<void>;
};

/** Returns what this machine lacks for the meter, with the command that installs it, or null if nothing is missing. */
export async function lackingForLibmodbus(): Promise<string | null> {
  const missing: string[] = [];
  for (const tool of ["gcc", "socat", "mbpoll", "pkg-config"])
    await run("which", [tool]).catch(() => missing.push(tool));
  await run("pkg-config", ["--exists", "libmodbus"]).catch(() => missing.push("libmodbus-dev"));
  return missing.length === 0 ? null : `missing ${missing.join(", ")}; install with: ${APT_LINE}`;
}

/**
 * Builds and starts the meter, and waits until it answers. Throws if a tool is missing.
 * @param followsPower If this is false, the import counter moves only at a step.
 */
export async function startLibmodbusMeter({ followsPower = true } = {}): Promise<LibmodbusMeter> {
  const directory = await mkdtemp(join(tmpdir(), "edso-libmodbus-"));
  const program = join(directory, "meter");
  const flags = (await run("pkg-config", ["--cflags", "--libs", "libmodbus"])).stdout.trim().split(/\s+/);
  await run("gcc", ["-O2", "-o", program, SOURCE, ...flags, "-lm"]);
  const ttys = await openTtyPair();
  const numbers = [BAUD_RATE, UNIT_ID, THINK_TIME_MS, MAX_REGISTERS, Number(followsPower)];
  const meter = spawn(program, [ttys.far, ...numbers.map(String)]);
  await said(meter, "the meter answers");
  const stop = async (): Promise<void> => {
    await ended(meter);
    await ttys.close();
    await rm(directory, { recursive: true, force: true });
  };
  return { path: ttys.near, unitId: UNIT_ID, step: () => void meter.kill("SIGUSR1"), stop };
}

/**
 * Reads input registers with mbpoll, an independent client, and returns the printed values by address.
 * @param path The serial device, or a number for a TCP port on this machine.
 * @param options Selects `count` values of `format`, starting at `address`.
 */
export async function mbpoll(
  path: string | number,
  options: {
    readonly address: number;
    readonly count: number;
    readonly format: "float" | "hex";
    readonly unitId?: number;
  },
): Promise<ReadonlyMap<number, string>> {
  const { address, count, format, unitId = UNIT_ID } = options;
  const line =
    typeof path === "number"
      ? ["-m", "tcp", "-a", unitId, "-p", path, "-o", TIMEOUT_S]
      : ["-m", "rtu", "-a", unitId, "-b", BAUD_RATE, "-P", "none", "-o", TIMEOUT_S];
  const what = ["-t", `3:${format}`, "-B", "-0", "-r", address, "-c", count, "-1", "-q"];
  const { stdout } = await run(
    "mbpoll",
    [...line, ...what, typeof path === "number" ? "127.0.0.1" : path].map(String),
  );
  const values = [...stdout.matchAll(/^\[(\d+)\]:\s+(\S+)/gm)];
  return new Map(values.map(([, at, value]) => [Number(at), value ?? ""]));
}
