/** Lists the serial ports of this computer to which a meter may be connected. */
import { readdir, realpath } from "node:fs/promises";
import { basename, join } from "node:path";

/**
 * The devices that the udev rules assign to the agent's group: USB adapters first, then on-board ports.
 *
 * @source docs/reference/raspberry-pi.md, "HATs and real-time clocks"
 */
const METER_LINES = [/^tty(USB|ACM)\d+$/, /^ttySC\d+$/, /^ttyAMA\d$/];
/**
 * Directories of stable device names: by the adapter's identity, or else by the socket it is plugged into.
 */
const STABLE_NAMES = ["serial/by-id", "serial/by-path"];
/** More adapters than a household would have. */
const MAX_PORTS = 8;

/**
 * Returns the ports' paths, most likely first, using the most stable name of each.
 *
 * @param devices the device directory
 */
export async function serialPorts(devices = "/dev"): Promise<readonly string[]> {
  const found = await namesIn(devices);
  const lines = METER_LINES.flatMap((form) => found.filter((name) => form.test(name))).slice(0, MAX_PORTS);
  const stable = new Map<string, string>();
  for (const place of STABLE_NAMES)
    for (const name of await namesIn(join(devices, place))) {
      const path = join(devices, place, name);
      const device = basename(await realpath(path).catch(() => ""));
      if (!stable.has(device)) stable.set(device, path);
    }
  return lines.map((name) => stable.get(name) ?? join(devices, name));
}

function namesIn(directory: string): Promise<readonly string[]> {
  return readdir(directory).then(
    (names) => names.sort(),
    () => [],
  );
}
