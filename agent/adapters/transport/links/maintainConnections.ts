/**
 * Maintenance that gateways and relays perform on each connection, from the end of its handshake until it
 * closes.
 */
import type { Socket } from "node:net";
import type { Duplex, Writable } from "node:stream";
import type { Connection, Libp2p } from "@libp2p/interface";
import type { Clock } from "../../../ports/clock.ts";
import { keepAlive, type Pinged } from "./keepAlive.ts";
import { reduceWindowUpdates } from "./streamWindows.ts";

/** The internals of a connection, which libp2p's types do not expose. A relayed connection has no socket. */
type Parts = { readonly muxer: Pinged; readonly maConn: EventTarget & { readonly socket?: Socket } };

const RESPONDING = new WeakMap<Connection, () => boolean>();

/**
 * Sets up keep-alive pings and write coalescing for every new connection of `node`. Yamux's own keep-alive
 * must be disabled.
 */
export function maintainConnections(
  node: Libp2p,
  clock: Pick<Clock, "after" | "monotonicMs" | "nowMs">,
): void {
  reduceWindowUpdates();
  node.addEventListener("connection:open", ({ detail: connection }) => {
    // libp2p completes a handshake even if the node has stopped or the connection has closed meanwhile, and
    // would never report the end of such a connection.
    if (node.status === "stopping" || node.status === "stopped") connection.abort(new Error("stopped"));
    if (connection.status !== "open") return;
    const { muxer, maConn } = connection as unknown as Parts;
    const silentMs = maConn.socket ? silenceOf(maConn.socket, clock) : relayedSilenceOf(maConn, clock);
    const links = () => node.getConnections().length;
    RESPONDING.set(connection, keepAlive(clock, muxer, connection, silentMs, links));
    if (maConn.socket !== undefined) coalesceWrites(maConn.socket);
  });
}

/** Returns false while a ping on the connection is overdue. */
export function isResponding(connection: Connection): boolean {
  return RESPONDING.get(connection)?.() ?? true;
}

/**
 * Returns a function that gives the time in ms since a socket last received data. Incoming data is as good as
 * a ping response, unless the other end is sending but not reading.
 */
export function silenceOf(socket: Duplex, clock: Pick<Clock, "monotonicMs">): () => number {
  let heardAtMs = clock.monotonicMs();
  socket.on("data", () => {
    if (!socket.writableNeedDrain) heardAtMs = clock.monotonicMs();
  });
  return () => clock.monotonicMs() - heardAtMs;
}

function relayedSilenceOf(stream: EventTarget, clock: Pick<Clock, "monotonicMs">): () => number {
  let heardAtMs = clock.monotonicMs();
  stream.addEventListener("message", () => {
    heardAtMs = clock.monotonicMs();
  });
  return () => clock.monotonicMs() - heardAtMs;
}

/**
 * Closes the connections whose local address is in `gone`. The keep-alive would take half a minute to detect them.
 */
export function closeConnectionsFrom(node: Libp2p, gone: readonly string[]): void {
  for (const connection of node.getConnections())
    if (gone.includes((connection as unknown as Parts).maConn.socket?.localAddress ?? ""))
      connection.abort(new Error("the local address no longer exists"));
}

/**
 * Coalesces all writes of one event loop iteration. libp2p writes each length, header and body separately,
 * and as separate packets they would be three quarters TCP and IP overhead.
 */
export function coalesceWrites(socket: Writable): void {
  const write = socket.write.bind(socket);
  socket.write = (bytes: Uint8Array) => {
    // This much data fills packets anyway, and holding it back would look like a slow connection.
    if (socket.writableLength + bytes.length >= socket.writableHighWaterMark) socket.uncork();
    else if (socket.writableCorked === 0) {
      socket.cork();
      setImmediate(() => socket.uncork());
    }
    return write(bytes);
  };
}
