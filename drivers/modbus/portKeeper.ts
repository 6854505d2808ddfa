/**
 * Keeps a port open. A port that disappears is reopened automatically at increasing intervals, even if it
 * comes back under another name. A TCP connection that the remote end closes is replaced without reporting an
 * outage. The port can also be lent to another process and reclaimed.
 */
import { backOff } from "../../agent/base/backOff.ts";
import { DriverError } from "../driverError.ts";
import type { LineAddress } from "./lineAddress.ts";
import { stableName } from "./stableName.ts";

/** A change in a port's state, for the log. Each outage produces one event of each kind. */
export type LineEvent =
  | { readonly kind: "port-gone"; readonly path: string; readonly error: DriverError }
  | { readonly kind: "port-back"; readonly path: string; readonly goneForMs: number };

/** Timing for reopening a port. */
export type ReopenTuning = {
  /** Delay before the first attempt to reopen. It doubles up to `reopenMostMs`. */
  readonly reopenFirstMs: number;
  readonly reopenMostMs: number;
  /**
   * A connection that lasts less than this counts as unstable: the delay keeps growing, and TCP does not
   * reconnect immediately.
   */
  readonly stableAfterMs: number;
};

/** One open session on a port, with any protocol. */
export interface PortSession {
  /**
   * Opens the port.
   *
   * @throws DriverError
   */
  open(): Promise<void>;
  close(): Promise<void>;
}

/** Options for keeping a port open. */
export type PortKeeperOptions<Connection> = {
  /** The port as configured, for use in messages. */
  readonly path: string;
  readonly address: LineAddress;
  /** Creates an unopened connection that calls `onLost` once if it is lost. */
  readonly connect: (address: LineAddress, onLost: (error: DriverError) => void) => Connection;
  readonly tuning: ReopenTuning;
  /** The directory of udev's links. The default is /dev/serial. */
  readonly serialLinks?: string;
  readonly onEvent: (event: LineEvent) => void;
  /** Called when an open port disappears, after its pending request has been rejected. */
  readonly onLost: (error: DriverError) => void;
};

/** Manages the single connection of a bus, which is open, waiting to be reopened, or lent. */
export class PortKeeper<Connection extends PortSession> {
  readonly #options: PortKeeperOptions<Connection>;
  #connection: Connection | null = null;
  #openedAtMs = 0;
  #renewal: Promise<boolean> | null = null;
  /** The address used to open the device. It is replaced with a stable name once the device has been seen. */
  #address: LineAddress;
  #reopenTimer: NodeJS.Timeout | undefined;
  #reopenings = 0;
  #goneAtMs: number | null = null;
  #isLent = false;
  #isClosed = false;

  constructor(options: PortKeeperOptions<Connection>) {
    this.#options = options;
    this.#address = options.address;
  }

  /** True while there is a connection or a TCP reconnect is in progress. */
  get isOpen(): boolean {
    return !this.#isLent && (this.#connection !== null || this.#renewal !== null);
  }

  /**
   * Returns the connection, waiting for a reconnect that is in progress.
   *
   * @throws DriverError `DRIVER_PORT_GONE`, `DRIVER_PORT_LENT`
   */
  async connection(): Promise<Connection> {
    await this.#renewal;
    if (this.#isLent || this.#connection === null) throw this.unavailableError();
    return this.#connection;
  }

  /** Returns the error to give callers while there is no connection. */
  unavailableError(): DriverError {
    const { path } = this.#options;
    if (this.#isLent) return new DriverError("DRIVER_PORT_LENT", { path });
    return new DriverError("DRIVER_PORT_GONE", { path, why: "the port is unavailable; trying to reopen it" });
  }

  /**
   * Opens the port for the first time.
   *
   * @param keepsTrying what to do if the port is missing: false throws, and true reports it and opens the
   *   port when it appears
   * @throws DriverError `DRIVER_PORT_OPEN`
   */
  async open(keepsTrying: boolean): Promise<void> {
    try {
      await this.#connect();
    } catch (error) {
      if (!keepsTrying || !(error instanceof DriverError)) throw error;
      this.#startReopening(error);
    }
  }

  /** Replaces a TCP connection that no longer receives anything. It has no effect on a serial port. */
  async renew(): Promise<void> {
    const connection = this.#connection;
    if (this.#options.address.kind === "serial" || connection === null) return;
    this.#connection = null;
    this.#startRenewal(
      new DriverError("DRIVER_PORT_GONE", { path: this.#options.path, why: "no responses were received" }),
    );
    await connection.close();
    await this.#renewal;
  }

  /**
   * Closes the port until {@link takeBack} is called, so that another process can open it.
   *
   * @param drain resolves when the request in progress has finished; no new request is started
   * @throws DriverError `DRIVER_PORT_LENT` if the port is already lent
   */
  async lend(drain: () => Promise<void>): Promise<void> {
    if (this.#isLent) throw this.unavailableError();

    // The flag is set before anything is awaited, so that no new request or reopening begins meanwhile.
    this.#isLent = true;
    clearTimeout(this.#reopenTimer);

    await this.#renewal;
    await drain();
    await this.#disconnect();
  }

  /**
   * Reopens a lent port. If it has disappeared in the meantime, that is reported and reopening continues in
   * the background.
   */
  async takeBack(): Promise<void> {
    if (!this.#isLent || this.#isClosed) return;
    this.#isLent = false;
    try {
      await this.#connect();
      this.#reportBack();
    } catch (error) {
      if (!(error instanceof DriverError)) throw error;
      this.#startReopening(error);
    }
  }

  /** Closes the port permanently. */
  async close(): Promise<void> {
    this.#isClosed = true;
    clearTimeout(this.#reopenTimer);
    await this.#disconnect();
  }

  async #disconnect(): Promise<void> {
    const connection = this.#connection;
    this.#connection = null;
    await connection?.close();
  }

  async #connect(): Promise<void> {
    const connection: Connection = this.#options.connect(this.#address, (error) =>
      this.#onLost(connection, error),
    );
    await connection.open();

    // The port may have been closed or lent while it was opening.
    if (this.#isClosed || this.#isLent) return await connection.close();
    this.#connection = connection;
    this.#openedAtMs = performance.now();

    // An adapter that is plugged in again can get another number, and its stable name can be looked up only while it is
    // there.
    const { kind } = this.#address;
    if (kind !== "serial") return;
    this.#address = { kind, path: await stableName(this.#address.path, this.#options.serialLinks) };
  }

  #onLost(connection: Connection, error: DriverError): void {
    // A connection that has already been replaced must not take its successor down.
    if (this.#isClosed || this.#connection !== connection) return;
    this.#connection = null;
    this.#options.onLost(error);

    const { stableAfterMs } = this.#options.tuning;
    const hasLived = performance.now() - this.#openedAtMs >= stableAfterMs;
    // The delay is reset only after a stable connection. A port that fails right after each reopening is
    // retried, and reported, less and less often.
    if (hasLived) this.#reopenings = 0;
    if (hasLived && this.#options.address.kind !== "serial") this.#startRenewal(error);
    else this.#startReopening(error);
  }

  /**
   * Reconnects immediately. Modbus gateways close idle connections, so this counts as an outage only if the
   * new connection fails.
   */
  #startRenewal(error: DriverError): void {
    this.#renewal = this.#connect().then(
      () => true,
      (failure: unknown) => {
        if (!(failure instanceof DriverError)) throw failure;
        this.#startReopening(error);
        return false;
      },
    );
    void this.#renewal.finally(() => {
      this.#renewal = null;
    });
  }

  #startReopening(error: DriverError): void {
    if (this.#isClosed) return;
    if (this.#goneAtMs === null) {
      this.#goneAtMs = performance.now();
      this.#options.onEvent({ kind: "port-gone", path: this.#options.path, error });
    }
    this.#scheduleReopening();
  }

  #scheduleReopening(): void {
    const { reopenFirstMs, reopenMostMs } = this.#options.tuning;
    const delayMs = backOff(this.#reopenings, reopenFirstMs, reopenMostMs);
    this.#reopenings += 1;
    this.#reopenTimer = setTimeout(() => void this.#reopen(), delayMs);
  }

  async #reopen(): Promise<void> {
    try {
      // An attempt that was in progress when the port was lent may have succeeded since.
      if (this.#connection === null) await this.#connect();
    } catch (error) {
      if (!(error instanceof DriverError)) throw error;
      // The outage was already reported. Reporting every failed attempt would flood the log.
      if (!this.#isClosed && !this.#isLent) this.#scheduleReopening();
      return;
    }
    if (!this.#isClosed && !this.#isLent) this.#reportBack();
  }

  #reportBack(): void {
    if (this.#goneAtMs === null || this.#connection === null) return;
    const goneForMs = Math.round(performance.now() - this.#goneAtMs);
    this.#goneAtMs = null;
    this.#options.onEvent({ kind: "port-back", path: this.#options.path, goneForMs });
  }
}
