/** A meter on pymodbus, and pymodbus as a client: a third implementation, in another language. */
import { execFile, spawn } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { freePorts } from "../../support/base/freePorts.ts";
import { ended, openTtyPair, said } from "../../support/devices/ttyPair.ts";
import { isRunning } from "../../support/processes/isRunning.ts";

const run = promisify(execFile);

/** Debian's own interpreter, because another Python on the path would not see Debian's packages. */
const PYTHON = "/usr/bin/python3";
const PROGRAM = join(import.meta.dirname, "pymodbusMeter.py");
const APT_LINE =
  "apt-get install -y --no-install-recommends socat mbpoll python3-pymodbus python3-serial python3-serial-asyncio";
const BAUD_RATE = "9600";

/** These values must match pymodbusMeter.py. */
export const PYMODBUS_UNIT_ID = 7;
export const PYMODBUS_SERIAL = "31415926";

/** A running meter. */
export type PymodbusMeter = {
  /** Device or address for the drivers, device or port for mbpoll. */
  readonly port: string;
  readonly mbpollAt: string | number;
  stop(): Promise<void>;
};

/** Returns what this machine lacks and the command that installs it, or null if nothing is missing. */
export async function lackingForPymodbus(): Promise<string | null> {
  const missing: string[] = [];
  for (const tool of ["socat", "mbpoll"]) await run("which", [tool]).catch(() => missing.push(tool));
  const imports = "import pymodbus.server.async_io, serial";
  await run(PYTHON, ["-c", imports]).catch(() => missing.push("python3-pymodbus"));
  return missing.length === 0 ? null : `missing ${missing.join(", ")}; install with: ${APT_LINE}`;
}

/** Starts a meter on a serial line. */
export async function startSerialPymodbus(): Promise<PymodbusMeter> {
  const ttys = await openTtyPair();
  const server = spawn(PYTHON, [PROGRAM, "serial", ttys.far, BAUD_RATE]);
  await said(server, "pymodbus unit");
  const stop = async (): Promise<void> => {
    await ended(server);
    await ttys.close();
  };
  return { port: ttys.near, mbpollAt: ttys.near, stop };
}

/** Starts a meter on Modbus TCP. */
export async function startTcpPymodbus(): Promise<PymodbusMeter> {
  const [port = 0] = await freePorts(1);
  const server = spawn(PYTHON, [PROGRAM, "tcp", String(port)]);
  await said(server, "pymodbus unit");
  let isListening = false;
  const listens = async (): Promise<void> => {
    const code = `import socket; socket.create_connection(("127.0.0.1", ${port}), 1).close()`;
    isListening = await run(PYTHON, ["-c", code]).then(
      () => true,
      () => false,
    );
  };
  while (!isListening && isRunning(server)) await listens();
  if (!isListening) throw new Error("pymodbus ended before it listened");
  return { port: `tcp://127.0.0.1:${port}`, mbpollAt: port, stop: () => ended(server) };
}

/** Reads input registers from a serial device with pymodbus. */
export async function readByPymodbus(
  device: string,
  options: { readonly unitId: number; readonly address: number; readonly count: number },
): Promise<readonly number[]> {
  const { unitId, address, count } = options;
  const numbers = [BAUD_RATE, unitId, address, count].map(String);
  const { stdout } = await run(PYTHON, [PROGRAM, "client", device, ...numbers]);
  return stdout
    .trim()
    .split(" ")
    .map((word) => Number.parseInt(word, 16));
}
