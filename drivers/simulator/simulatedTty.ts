/**
 * A real terminal device with this process at the other end, in a directory with the same layout as /dev. The
 * device has a kernel name that may change when it is plugged in again, and a stable link under
 * `serial/by-id`.
 */
import { spawn } from "node:child_process";
import { constants, mkdtempSync, writeSync } from "node:fs";
import { type FileHandle, mkdir, open, rm, symlink } from "node:fs/promises";
import type { Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { ReadStream } from "node:tty";
import { DriverError } from "../driverError.ts";

const FIRST_NAME = "ttyUSB0";
const IDENTITY = "usb-edso_Simulated_RS485-if00-port0";
const STTY_LIMIT_MS = 5_000;

/** Both ends of a pseudo-terminal. node-pty provides `open` but does not declare its type. */
type PtyPair = {
  readonly master: ReadStream;
  readonly slave: ReadStream;
  readonly ptsName: string;
  readonly fd: number;
};

/** A terminal device that can be unplugged. */
export class SimulatedTty {
  /** The path that a client opens. It stays the same when the device is plugged in again. */
  readonly path: string;
  /** A directory with the same layout as /dev/serial. */
  readonly serialLinks: string;
  readonly #directory: string;
  readonly #onBytes: (bytes: Uint8Array) => void;
  #name = FIRST_NAME;
  #device: { readonly master: Socket; readonly fd: number; readonly keptOpen: FileHandle } | null = null;

  /** Creates an unplugged device. `onBytes` receives what clients write. */
  constructor(onBytes: (bytes: Uint8Array) => void) {
    this.#directory = mkdtempSync(join(tmpdir(), "edso-line-"));
    this.serialLinks = join(this.#directory, "serial");
    this.path = join(this.serialLinks, "by-id", IDENTITY);
    this.#onBytes = onBytes;
  }

  /** Creates a device and plugs it in. `onBytes` receives what clients write. */
  static async open(onBytes: (bytes: Uint8Array) => void): Promise<SimulatedTty> {
    const tty = new SimulatedTty(onBytes);
    await tty.plug();
    return tty;
  }

  /** The path of the device under its kernel name. */
  get deviceName(): string {
    return join(this.#directory, this.#name);
  }

  /** Sends bytes to the client. They are lost while the device is unplugged. */
  write(bytes: Uint8Array): void {
    this.#device?.master.write(bytes);
  }

  /**
   * Sends bytes that no client may be reading. What the device cannot hold is lost, as on a real port, whereas
   * {@link write} would block this process.
   */
  writeUnasked(bytes: Uint8Array): void {
    try {
      if (this.#device !== null) writeSync(this.#device.fd, bytes);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== "EAGAIN") throw error;
    }
  }

  /**
   * Plugs in a new device under the same stable path.
   *
   * @param name the kernel name of the new device; by default the previous one
   * @throws DriverError `DRIVER_NO_TTY` if node-pty has no binary for this system
   */
  async plug(name: string = this.#name): Promise<void> {
    if (this.#device !== null) return;
    const pair = await openPair();
    pair.slave.on("error", () => {});
    pair.master.on("error", () => {});
    // Nothing may be echoed or translated before a client configures the port. Both ends share these
    // settings, and Node reverts them when it closes the stream that set them, so they are set on the end
    // that stays open.
    pair.master.setRawMode(true);
    // Keep the device open so that clients can connect and disconnect, but use a handle that never reads.
    // Even when paused, node-pty's stream would consume bytes that are meant for the client.
    const keptOpen = await open(pair.ptsName, constants.O_RDWR | constants.O_NOCTTY);
    await closed(pair.slave);
    pair.master.on("data", (bytes: Uint8Array) => this.#onBytes(bytes));
    this.#device = { master: pair.master, fd: pair.fd, keptOpen };
    this.#name = name;
    await mkdir(join(this.serialLinks, "by-id"), { recursive: true });
    await symlink(pair.ptsName, this.deviceName);
    await symlink(this.deviceName, this.path);
  }

  /** Unplugs the device. Clients see it disappear, and its paths are removed. */
  async unplug(): Promise<void> {
    const device = this.#device;
    this.#device = null;
    if (device === null) return;
    await rm(this.path, { force: true });
    await rm(this.deviceName, { force: true });
    // Do not use node-pty's own `destroy`. For a pair without a child process it sends a signal to pid −1,
    // which means every process.
    await closed(device.master);
    await device.keptOpen.close();
  }

  /** Returns the baud rate that the client has set, or null if it cannot be determined. */
  baudRate(): Promise<number | null> {
    const device = this.#device;
    if (device === null) return Promise.resolve(null);
    // Use the handle that is already open, because the client's lock prevents opening the device again.
    const stty = spawn("stty", ["speed"], {
      stdio: [device.keptOpen.fd, "pipe", "ignore"],
      timeout: STTY_LIMIT_MS,
    });
    return new Promise((resolve) => {
      let output = "";
      stty.stdout?.on("data", (bytes: Buffer) => {
        output += bytes.toString();
      });
      stty.once("error", () => resolve(null));
      stty.once("close", () => resolve(/^\d+\s*$/.test(output) ? Number(output) : null));
    });
  }

  /** Unplugs the device permanently and removes its directory. */
  async close(): Promise<void> {
    await this.unplug();
    await rm(this.#directory, { recursive: true, force: true });
  }
}

/**
 * Opens a pseudo-terminal. node-pty is loaded only here, so that a gateway without simulated meters runs on
 * systems for which it has no binary, such as 32-bit ARM.
 */
async function openPair(): Promise<PtyPair> {
  const library: unknown = await import("@lydell/node-pty").catch((cause: Error) => {
    throw new DriverError("DRIVER_NO_TTY", { why: cause.message.split("\n", 1)[0] ?? "" });
  });
  return (library as { open(options: { encoding: null }): PtyPair }).open({ encoding: null });
}

function closed(socket: Socket): Promise<void> {
  return new Promise((resolve) => {
    if (socket.closed) resolve();
    else socket.once("close", () => resolve());
    socket.destroy();
  });
}
