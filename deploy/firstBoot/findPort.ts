/**
 * Finds the serial port of the RS-485 bus. It is the configured port, the port of the configured board, or
 * the port of the only adapter.
 */
import { existsSync, readdirSync, realpathSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as wait } from "node:timers/promises";
import { BOARDS } from "../../firmware-config/boards.ts";
import type { BusSettings } from "./cardSettings.ts";
import type { Fault } from "./refusal.ts";

/**
 * The folders with stable device names. An adapter without a serial number is identified only by its USB
 * socket.
 */
const FOLDERS = ["dev/serial/by-id", "dev/serial/by-path"];
/**
 * Adapters appear a few seconds after boot. If one is plugged in later, edso-firstboot.path runs the setup
 * again.
 */
const MOST_TRIES = 6;
const BETWEEN_TRIES_MS = 1000;

/**
 * Returns the port, or the reason why none was found.
 *
 * @param root the root of the file system
 * @param pause waits between two attempts
 */
export async function findPort(
  root: string,
  { port, board }: BusSettings,
  pause = () => wait(BETWEEN_TRIES_MS),
): Promise<string | Fault> {
  const named = port?.value ?? portOfBoard(board?.value);
  if (named !== undefined) return named;
  for (let tries = 1; tries < MOST_TRIES && adaptersIn(root).length === 0; tries++) await pause();
  const [first, ...more] = adaptersIn(root);
  const why =
    first === undefined ? "no RS-485 adapter was found" : `there are ${more.length + 1} RS-485 adapters`;
  const next =
    first === undefined
      ? "plug in a USB adapter, or set port under [line]"
      : `write port = "${first}" under [line], or use another port from ${FOLDERS[0]}`;
  return first !== undefined && more.length === 0 ? first : { code: "CARD_NOT_APPLIED", why, next };
}

/**
 * Returns a board's port. Returns undefined for a USB adapter, because its port name depends on the
 * individual device.
 */
export function portOfBoard(id: string | undefined): string | undefined {
  return BOARDS.find((board) => board.id === id)?.ports.find((port) => !port.includes("…"));
}

/**
 * Returns the config.txt line that loads a board's driver if that line is missing, and otherwise undefined.
 *
 * @param config the text of config.txt
 * @param id the board's id
 */
export function missingOverlay(config: string, id: string): string | undefined {
  const overlay = BOARDS.find((board) => board.id === id)?.overlay ?? undefined;
  const loaded = config.split(/\r\n|\r|\n/).map((line) => line.trim());
  return overlay === undefined || loaded.includes(overlay) ? undefined : overlay;
}

/** Lists the connected adapters. An adapter that has several names is listed once. */
function adaptersIn(root: string): readonly string[] {
  const found = FOLDERS.map((folder) => {
    const names = existsSync(join(root, folder)) ? readdirSync(join(root, folder)).sort() : [];
    const byDevice = new Map(
      names.map((name) => [realpathSync(join(root, folder, name)), `/${folder}/${name}`]),
    );
    return [...byDevice.values()];
  });
  return found.find((names) => names.length > 0) ?? [];
}
