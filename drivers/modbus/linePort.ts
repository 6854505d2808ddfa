/**
 * The port through which modbus-serial communicates over any channel. The library builds requests and
 * validates responses, and this port decides which bytes it sees. The port discards data received before a
 * request, delivers one complete frame, and reports frames that belong to other requests instead of
 * delivering them.
 */
import { EventEmitter } from "node:events";
import { type AwaitedAnswer, awaitedAnswer } from "./answerSearch.ts";
import type { ByteChannel } from "./byteChannel.ts";
import type { UnexpectedTraffic } from "./errors.ts";
import type { Framing } from "./framing.ts";
import { isSingleWriteCode } from "./lineRequest.ts";

/** Size of the receive buffer, which exceeds the longest Modbus frame plus a preceding echo. */
const MAX_RECEIVED_BYTES = 600;
/**
 * Size of the receive buffer for Modbus TCP, which holds all late responses that can arrive together. No byte
 * can be dropped from it, because each message is found from the end of the one before.
 */
const MAX_STREAM_BYTES = 16_384;
/** A frame with an invalid CRC, which makes the library end the request with an error. */
const REFUSED_FRAME = new Uint8Array(5);
const NOT_MODBUS_TCP = "the remote device does not use Modbus TCP";
/**
 * Adapters deliver bytes in bursts, so a pause shorter than this does not end a frame. FTDI's default latency
 * is 16 ms.
 */
const BURST_PAUSE_MS = 40;

/** Bytes sent or received on a channel, for monitoring. */
export type Traffic = { readonly direction: "sent" | "received"; readonly bytes: Uint8Array };

/** Receives everything other than the expected response. */
export type PortListener = {
  /**
   * Called with a complete frame that does not match the current request. Returns true if it is a late
   * response, and false if it comes from an unexpected unit.
   */
  onForeignFrame(frame: Uint8Array): boolean;
  onEcho(): void;
  /** Called with all traffic as it occurs. */
  onTraffic(traffic: Traffic): void;
};

/** A modbus-serial port for one open session on a bus. */
export class LinePort extends EventEmitter {
  readonly #channel: ByteChannel;
  readonly #framing: Framing;
  readonly #listener: PortListener;
  #awaited: AwaitedAnswer | null = null;
  #request: Uint8Array = new Uint8Array();
  #response: Uint8Array = new Uint8Array();
  #received: Uint8Array = new Uint8Array();
  #foreignUnitId: number | null = null;
  #hasReceived = false;
  #isAmbiguous = false;
  #hasEcho: boolean | null = null;
  #echoesOfRequest = 0;
  #burstTimer: NodeJS.Timeout | undefined;
  #lastActivityMs = performance.now();

  constructor(channel: ByteChannel, framing: Framing, listener: PortListener) {
    super();
    this.#channel = channel;
    this.#framing = framing;
    this.#listener = listener;
  }

  /** True while the port is writable. */
  get isOpen(): boolean {
    return this.#channel.isOpen;
  }

  /** The monotonic time of the last activity on the bus. */
  get lastActivityMs(): number {
    return this.#lastActivityMs;
  }

  /**
   * True once a response has shown whether the bus echoes. Until then, the response to a single write cannot
   * be trusted.
   */
  get isEchoKnown(): boolean {
    return this.#framing.isNumbered || this.#hasEcho !== null;
  }

  /** The last request, as an RTU frame. */
  get request(): Uint8Array {
    return this.#request;
  }

  /** The last frame delivered to the library, as an RTU frame. */
  get response(): Uint8Array {
    return this.#response;
  }

  /** Opens the channel, then calls `callback` with null or with the error. */
  open(callback: (error: unknown) => void): void {
    const listener = {
      onBytes: (bytes: Uint8Array) => this.#receive(bytes),
      onLost: (reason: unknown) => this.#lose(reason),
    };
    this.#channel.open(listener).then(
      () => callback(null),
      (error: unknown) => callback(error),
    );
  }

  /** Closes the channel, then calls `callback`. */
  close(callback?: (error: null) => void): void {
    clearTimeout(this.#burstTimer);
    this.#awaited = null;
    void this.#channel.close().then(() => callback?.(null));
  }

  /** Discards any data that the operating system has buffered. */
  flush(): Promise<void> {
    return this.#channel.flush();
  }

  /** Sends an RTU request frame and discards the data received before it. */
  write(request: Buffer): void {
    this.#request = Uint8Array.from(request);
    this.#response = new Uint8Array();
    this.#forget();
    this.#foreignUnitId = null;
    this.#hasReceived = false;
    this.#isAmbiguous = false;
    this.#echoesOfRequest = 0;

    // The response is awaited before the first byte leaves, because an echo can arrive at once.
    const awaited = awaitedAnswer(this.#request);
    const isEchoDue = isSingleWriteCode(awaited.functionCode) && this.#hasEcho === true;
    this.#awaited = isEchoDue ? { ...awaited, isEchoDue } : awaited;

    this.#touch();
    const bytes = this.#framing.wrap(this.#request);
    this.#listener.onTraffic({ direction: "sent", bytes });
    this.#channel.write(bytes);
  }

  /**
   * Stops waiting for a response and restarts the silence timer. Returns what was received other than a
   * response.
   */
  finish(): UnexpectedTraffic {
    clearTimeout(this.#burstTimer);
    this.#awaited = null;
    this.#touch();

    // Bytes that were kept from an earlier request must not hide that the connection has become silent.
    const strayBytes = this.#hasReceived ? this.#received : new Uint8Array();
    const evidence = { strayBytes, foreignUnitId: this.#foreignUnitId, isAmbiguous: this.#isAmbiguous };
    this.#forget();
    return evidence;
  }

  #receive(bytes: Uint8Array): void {
    this.#touch();
    this.#listener.onTraffic({ direction: "received", bytes });

    const joined = Buffer.concat([this.#received, bytes]);
    this.#hasReceived = true;
    this.#received = Uint8Array.from(
      this.#framing.isNumbered ? joined : joined.subarray(-MAX_RECEIVED_BYTES),
    );

    if (this.#received.length > MAX_STREAM_BYTES) this.#lose(new Error(NOT_MODBUS_TCP));
    else if (this.#awaited === null) this.#receiveUnasked();
    else this.#search(this.#awaited);
  }

  #search(awaited: AwaitedAnswer, isQuiet = false): void {
    clearTimeout(this.#burstTimer);
    const result = this.#framing.search(this.#received, awaited, isQuiet);
    switch (result.kind) {
      case "answer":
        this.#received = result.rest ?? this.#received;
        this.#learnEcho(awaited);
        this.#handOver(result.frame);
        break;
      case "echo":
        this.#received = result.rest;
        this.#echoesOfRequest++;
        this.#listener.onEcho();
        this.#awaited = { ...awaited, isEchoDue: false };

        // The response can have arrived in the same bytes as the echo.
        this.#search(this.#awaited);
        break;
      case "foreign":
        this.#received = result.rest;
        if (!this.#listener.onForeignFrame(result.frame)) this.#foreignUnitId = result.frame[0] ?? null;
        this.#search(awaited);
        break;
      case "spoiled":
        // The bytes may be noise before a response that is still arriving. After a pause they go to the library, which
        // fails the request without waiting for the timeout.
        this.#burstTimer = setTimeout(() => this.#handOver(this.#received), BURST_PAUSE_MS);
        break;
      case "unconfirmed":
        this.#burstTimer = setTimeout(() => this.#search(awaited, true), BURST_PAUSE_MS);
        break;
      case "ambiguous":
        this.#received = result.rest;
        this.#isAmbiguous = true;
        this.#handOver(REFUSED_FRAME);
        break;
      case "broken":
        this.#lose(new Error(NOT_MODBUS_TCP));
        break;
      case "incomplete":
        break;
      default:
        result satisfies never;
    }
  }

  /**
   * Records whether the bus echoes. After one echo it always counts as echoing, so an echo that is lost to
   * noise causes a timeout and never a false response.
   */
  #learnEcho({ functionCode }: AwaitedAnswer): void {
    if (isSingleWriteCode(functionCode)) return;
    this.#hasEcho = this.#hasEcho === true || this.#echoesOfRequest > 0;
  }

  #receiveUnasked(): void {
    for (;;) {
      const leading = this.#framing.leading(this.#received);
      if (leading === null) return;
      this.#received = leading.rest;
      this.#listener.onForeignFrame(leading.frame);
    }
  }

  #handOver(frame: Uint8Array): void {
    clearTimeout(this.#burstTimer);
    this.#awaited = null;
    this.#response = frame;
    this.emit("data", Buffer.from(frame));
  }

  /**
   * Clears the receive buffer. A partial Modbus TCP message is kept, because it is needed to find the start
   * of the next one.
   */
  #forget(): void {
    if (!this.#framing.isNumbered) this.#received = new Uint8Array();
  }

  #lose(reason: unknown): void {
    clearTimeout(this.#burstTimer);
    this.emit("lost", reason);
  }

  #touch(): void {
    this.#lastActivityMs = performance.now();
  }
}
