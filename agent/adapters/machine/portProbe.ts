/** Tests whether this process may open a serial port. */
import { constants } from "node:fs";
import { open, readFile, realpath } from "node:fs/promises";
import { basename } from "node:path";
import type { PortProbe } from "../../api/selftest.ts";

/** @source Linux, Documentation/ABI/testing/sysfs-tty */
const CONSOLES = "/sys/class/tty/console/active";

/**
 * Opens the port and closes it again. It transfers nothing and changes no setting, so it does not disturb a
 * bus that is in use.
 *
 * @param consoles the file that lists the kernel's consoles
 */
export async function probeSerialPort(port: string, consoles = CONSOLES): Promise<PortProbe> {
  const errno = await open(port, constants.O_RDWR | constants.O_NOCTTY | constants.O_NONBLOCK).then(
    (file) => file.close().then(() => null),
    // The kernel reports a port that is held exclusively only after the rights have been checked.
    ({ code = "EIO" }: NodeJS.ErrnoException) => (code === "EBUSY" ? null : code),
  );
  const device = basename(await realpath(port).catch(() => port));
  const active = (await readFile(consoles, "utf8").catch(() => "")).split(/\s+/);
  return { port, isSerial: true, errno, isConsole: active.includes(device) };
}
