/**
 * One open session on a bus. It runs modbus-serial over edso's own port, sends one request at a time and
 * converts every failure to a `DriverError`.
 */

import modbusSerial from "modbus-serial";
import type { UnixMs } from "../../agent/core/units.ts";
import type { RawFrame } from "../../agent/ports/meter.ts";
import { DriverError } from "../driverError.ts";
import type { RegisterRead } from "../reading/plan.ts";
import { channelOf } from "./channelOf.ts";
import {
  type RequestFacts,
  translateOpenFailure,
  translatePortLoss,
  translateRequestFailure,
} from "./errors.ts";
import { rtuFraming } from "./framing.ts";
import type { LineAddress } from "./lineAddress.ts";
import { LinePort, type PortListener } from "./linePort.ts";
import {
  countOf,
  functionCodeOf,
  isWrite,
  type LineRead,
  type LineRequest,
  shapeOfRequest,
  shapeOfWritten,
} from "./lineRequest.ts";
import type { Rs485Mode } from "./rs485.ts";
import { tcpFraming } from "./tcpFraming.ts";
import type { LineSettings } from "./timing.ts";

const ModbusRtu = modbusSerial.default;
type ModbusClient = InstanceType<typeof ModbusRtu>;
type Result = { readonly data?: readonly (number | boolean)[] } | undefined;

/** Maximum number of times to wait for silence. A bus with continuous traffic is used anyway after that. */
const MAX_SILENCE_WAITS = 8;

/** The register values of one response (none for a write) and the raw frames of the round trip. */
export type LineAnswer = {
  readonly words: readonly number[];
  readonly frame: RawFrame;
};

/** The response to one register read. */
export type ReadAnswer = LineAnswer & { readonly read: RegisterRead };

/** Options for opening a connection. */
export type ConnectionOptions = {
  /** The port as configured, for use in messages. */
  readonly path: string;
  readonly address: LineAddress;
  readonly settings: LineSettings;
  readonly rs485: Rs485Mode | null;
  readonly nowMs: () => UnixMs;
  readonly listener: PortListener;
  /** Called once when the port disappears, after all pending requests have been rejected. */
  readonly onLost: (error: DriverError) => void;
};

/** An open port with a Modbus client. */
export class Connection {
  readonly #options: ConnectionOptions;
  readonly #port: LinePort;
  readonly #isNumbered: boolean;
  readonly #client: ModbusClient;
  readonly #ended = new AbortController();
  #loss: DriverError | null = null;

  constructor(options: ConnectionOptions) {
    this.#options = options;
    const framing = options.address.kind === "modbus-tcp" ? tcpFraming() : rtuFraming();
    this.#isNumbered = framing.isNumbered;

    this.#port = new LinePort(
      channelOf(options.address, options.settings, options.rs485),
      framing,
      options.listener,
    );
    this.#client = new ModbusRtu(this.#port);
    this.#port.on("lost", (reason: unknown) => this.#lose(translatePortLoss(reason, options.path)));
  }

  /** True if responses carry a transaction id, so that a late response cannot be mistaken for another. */
  get isNumbered(): boolean {
    return this.#isNumbered;
  }

  /** True for a TCP connection on which no request has been sent yet. */
  get isJustConnected(): boolean {
    return this.#options.address.kind !== "serial" && this.#port.request.length === 0;
  }

  /**
   * True once it is known whether the bus echoes. Until then, the response to a single write cannot be
   * distinguished from its echo.
   */
  get isEchoKnown(): boolean {
    return this.#port.isEchoKnown;
  }

  /**
   * Opens the port.
   *
   * @throws DriverError `DRIVER_PORT_OPEN`, or `DRIVER_PORT_GONE` if the port disappears immediately
   */
  async open(): Promise<void> {
    await new Promise<void>((resolve, reject) => {
      this.#client.open((error: unknown) => {
        if (error) reject(translateOpenFailure(error, this.#options.path));
        else resolve();
      });
    });

    // Bytes from before this session belong to no request of it.
    await this.#port.flush();
    this.#checkAlive();
  }

  /**
   * Waits until no byte has been sent or received for `silenceMs`.
   *
   * @throws DriverError `DRIVER_PORT_GONE` or `DRIVER_CLOSED` if the connection ends in the meantime
   */
  async silence(silenceMs: number): Promise<void> {
    // A byte that arrives during the wait moves the last activity, so the remaining time is computed again.
    for (let waits = 0; waits < MAX_SILENCE_WAITS; waits++) {
      this.#checkAlive();
      const remainingMs = this.#port.lastActivityMs + silenceMs - performance.now();
      if (remainingMs <= 0) return;
      await this.#sleep(remainingMs);
    }
  }

  /**
   * Sends one request and returns the undecoded register values of its response.
   *
   * @param unitId 0 to 255
   * @param timeoutMs measured from sending to the last byte of the response
   * @throws DriverError, including `DRIVER_BAD_ANSWER` if the response to a write does not match the request
   */
  async ask(unitId: number, request: LineRequest, timeoutMs: number): Promise<LineAnswer> {
    await this.#port.flush();
    this.#checkAlive();

    const count = countOf(request);
    const facts = {
      unitId,
      functionCode: functionCodeOf(request),
      address: request.address,
      count,
      timeoutMs,
    };
    const result = await this.#request(facts, request);
    const frame: RawFrame = {
      request: this.#port.request,
      response: this.#port.response,
      receivedAtMs: this.#options.nowMs(),
    };

    if (isWrite(request)) {
      if (shapeOfWritten(frame.response).echoed !== shapeOfRequest(request).echoed)
        throw new DriverError("DRIVER_BAD_ANSWER", {
          ...facts,
          why: "the device acknowledged a different write",
        });
      return { words: [], frame };
    }

    const words = wordsOf(request, result);
    if (words.length !== count)
      throw new DriverError("DRIVER_BAD_ANSWER", { ...facts, registers: words.length });
    return { words, frame };
  }

  /** Closes the port; a pending request is rejected with `DRIVER_CLOSED`. */
  async close(): Promise<void> {
    this.#lose(new DriverError("DRIVER_CLOSED", { path: this.#options.path }), false);
    await new Promise<void>((resolve) => this.#port.close(() => resolve()));
  }

  #request(facts: RequestFacts, request: LineRequest): Promise<Result> {
    return new Promise((resolve, reject) => {
      // Losing the port stops the library's timers, so its callback would never come.
      const onEnd = (): void => reject(this.#loss);
      this.#ended.signal.addEventListener("abort", onEnd, { once: true });

      const onSettled = (cause: unknown, result: Result): void => {
        this.#ended.signal.removeEventListener("abort", onEnd);

        // The library reports only that the request failed. What the port has seen tells the causes apart.
        const evidence = this.#port.finish();
        if (cause) reject(translateRequestFailure(cause, facts, evidence));
        else resolve(result);
      };

      this.#client.setTimeout(facts.timeoutMs);
      this.#send(facts.unitId, request, onSettled);
    });
  }

  #send(unitId: number, request: LineRequest, onSettled: (cause: unknown, result: Result) => void): void {
    const { address } = request;
    if (!isWrite(request)) {
      const { count } = request;
      if (request.table === "coil") this.#client.writeFC1(unitId, address, count, onSettled);
      else if (request.table === "input") this.#client.writeFC4(unitId, address, count, onSettled);
      else this.#client.writeFC3(unitId, address, count, onSettled);
      return;
    }

    // The library's result for a write adds nothing to what the frame contains.
    const onWritten = (cause: unknown): void => onSettled(cause, undefined);

    // The library's own function code 5 sends only the two standard values.
    if (request.kind === "coil" && request.value !== undefined) {
      const data = [address >> 8, address & 0xff, request.value >> 8, request.value & 0xff];
      this.#client.writeCustomFC(unitId, functionCodeOf(request), data, onWritten);
    } else if (request.kind === "coil") this.#client.writeFC5(unitId, address, request.isOn, onWritten);
    else if (request.words.length === 1)
      this.#client.writeFC6(unitId, address, request.words[0] ?? 0, onWritten);
    else this.#client.writeFC16(unitId, address, [...request.words], onWritten);
  }

  #lose(loss: DriverError, shouldReport = true): void {
    if (this.#loss !== null) return;
    this.#loss = loss;
    this.#ended.abort();

    // The library's `destroy` stops its timers but leaves the port open, so the port is closed separately.
    this.#client.destroy(() => {});
    if (!shouldReport) return;
    this.#port.close();
    this.#options.onLost(loss);
  }

  #checkAlive(): void {
    if (this.#loss !== null) throw this.#loss;
  }

  #sleep(durationMs: number): Promise<void> {
    return new Promise((resolve, reject) => {
      const onEnd = (): void => {
        clearTimeout(timer);
        reject(this.#loss);
      };
      const timer = setTimeout(() => {
        this.#ended.signal.removeEventListener("abort", onEnd);
        resolve();
      }, durationMs);
      this.#ended.signal.addEventListener("abort", onEnd, { once: true });
    });
  }
}

/**
 * Extracts the values of a read. Coils arrive in whole bytes padded with zeros, so the padding is removed.
 */
function wordsOf({ table, count }: LineRead, result: Result): readonly number[] {
  const words = (result?.data ?? []).map(Number);
  return table === "coil" ? words.slice(0, count) : words;
}
