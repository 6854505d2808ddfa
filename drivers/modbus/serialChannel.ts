/** Implements `ByteChannel` for a serial device. */

import { isatty } from "node:tty";
import { SerialPort } from "serialport";
import { onChangeTick } from "../../agent/base/ticks.ts";
import { after, monotonicMs } from "../../agent/base/timers.ts";
import type { ByteChannel, ChannelListener } from "./byteChannel.ts";
import { useMainThread } from "./mainThreadIo.ts";
import { applyRs485Mode, type Rs485Mode } from "./rs485.ts";
import type { LineSettings } from "./timing.ts";
import { wakeAfterPolls } from "./wakeAfterPolls.ts";

/**
 * How often to check for an unplugged adapter. serialport treats the empty read from such an adapter as a
 * reason to read again, and reports nothing.
 *
 * @source https://github.com/serialport/bindings-cpp/issues/162
 */
const LOOK_FOR_HANG_UP_MS = 1_000;

/** A channel over a serial device with fixed serial settings. */
export class SerialChannel implements ByteChannel {
  readonly #path: string;
  readonly #rs485: Rs485Mode | null;
  readonly #serial: SerialPort;
  #listener: ChannelListener | null = null;
  #stopWatching: () => void = () => {};

  /**
   * Creates the channel without opening it.
   *
   * @param rs485 the kernel's RS-485 mode, or null to leave it unchanged
   */
  constructor(path: string, settings: LineSettings, rs485: Rs485Mode | null) {
    const { baudRate, parity, dataBits, stopBits } = settings;
    this.#path = path;
    this.#rs485 = rs485;
    this.#serial = new SerialPort({ path, baudRate, parity, dataBits, stopBits, autoOpen: false });
    this.#serial.on("data", (bytes: Buffer) => this.#listener?.onBytes(bytes));
    this.#serial.on("error", (error) => this.#lose(error));
    this.#serial.on("close", (reason?: Error | null) => this.#lose(reason));
    this.#serial.on("end", () => this.#lose(null));
  }

  get isOpen(): boolean {
    return this.#serial.isOpen;
  }

  async open(listener: ChannelListener): Promise<void> {
    if (this.#rs485 !== null) await applyRs485Mode(this.#path, this.#rs485);
    await new Promise<void>((resolve, reject) =>
      this.#serial.open((error) => (error ? reject(error) : resolve())),
    );

    if (this.#serial.port !== undefined && "poller" in this.#serial.port) useMainThread(this.#serial.port);
    wakeAfterPolls(this.#serial);
    this.#listener = listener;
    this.#watch();
  }

  write(bytes: Uint8Array): void {
    this.#serial.write(Buffer.from(bytes));
  }

  setBaudRate(baudRate: number): Promise<void> {
    return new Promise((resolve) =>
      this.#serial.update({ baudRate }, (error) => resolve(error ? this.#lose(error) : undefined)),
    );
  }

  flush(): Promise<void> {
    return new Promise((resolve) => {
      if (this.#serial.isOpen) this.#serial.flush(() => resolve());
      else resolve();
    });
  }

  close(): Promise<void> {
    this.#stopWatching();
    this.#listener = null;
    return new Promise((resolve) => {
      if (this.#serial.isOpen) this.#serial.close(() => resolve());
      else resolve();
    });
  }

  #watch(): void {
    this.#stopWatching = onChangeTick({ after, monotonicMs }, LOOK_FOR_HANG_UP_MS, () => {
      this.#watch();
      this.#lookForHangUp();
    });
  }

  /**
   * Detects a device that has hung up. Every query of its settings fails, so it no longer counts as a
   * terminal.
   */
  #lookForHangUp(): void {
    const descriptor = this.#serial.port?.fd;
    if (typeof descriptor === "number" && !isatty(descriptor))
      this.#lose(new Error("the device was disconnected"));
  }

  #lose(reason: unknown): void {
    this.#stopWatching();
    const listener = this.#listener;
    this.#listener = null;
    listener?.onLost(reason);
  }
}
