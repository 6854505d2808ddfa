/** Implements `ByteChannel` for a TCP connection. */
import { connect, type Socket } from "node:net";
import type { ByteChannel, ChannelListener } from "./byteChannel.ts";

const CONNECT_LIMIT_MS = 5_000;
/**
 * Keep-alive delay, to detect a peer that disappeared without closing the connection. The kernel gives up a
 * few minutes later.
 */
const KEEP_ALIVE_MS = 30_000;

/** A channel over a TCP connection to one host. */
export class SocketChannel implements ByteChannel {
  readonly #host: string;
  readonly #port: number;
  #socket: Socket | null = null;
  #listener: ChannelListener | null = null;

  /** Creates the channel for a host name or IP address and a port from 1 to 65535, without connecting. */
  constructor(host: string, port: number) {
    this.#host = host;
    this.#port = port;
  }

  get isOpen(): boolean {
    return this.#socket !== null;
  }

  async open(listener: ChannelListener): Promise<void> {
    const socket = connect({ host: this.#host, port: this.#port, noDelay: true });
    socket.setKeepAlive(true, KEEP_ALIVE_MS);
    await new Promise<void>((resolve, reject) => {
      const limit = setTimeout(
        () => socket.destroy(new Error(`no connection within ${CONNECT_LIMIT_MS} ms`)),
        CONNECT_LIMIT_MS,
      );
      const settle = (act: () => void): void => {
        clearTimeout(limit);
        act();
      };
      socket.once("connect", () => settle(resolve));
      socket.once("error", (error) => settle(() => reject(error)));
    });

    // Node.js emits `close` after every error, so the loss is reported once, there, with the error as its reason.
    let reason: unknown = null;
    socket.on("error", (error) => {
      reason = error;
    });
    socket.on("data", (bytes: Buffer) => this.#listener?.onBytes(bytes));
    // A half-closed connection is useless, because the server will send no more responses.
    socket.on("end", () => socket.destroy());
    socket.on("close", () =>
      this.#lose(reason ?? new Error("the connection was closed by the remote device")),
    );

    this.#socket = socket;
    this.#listener = listener;
  }

  write(bytes: Uint8Array): void {
    this.#socket?.write(bytes);
  }

  /** Does nothing, because a socket delivers received data immediately and leaves none to discard. */
  async flush(): Promise<void> {}

  async close(): Promise<void> {
    this.#listener = null;
    const socket = this.#socket;
    this.#socket = null;
    if (socket === null || socket.closed) return;
    await new Promise<void>((resolve) => {
      socket.once("close", () => resolve());
      socket.destroy();
    });
  }

  #lose(reason: unknown): void {
    this.#socket = null;
    const listener = this.#listener;
    this.#listener = null;
    listener?.onLost(reason);
  }
}
