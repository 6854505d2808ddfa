/**
 * Serves HTTPS on the port of an HTTP server. A second port would need another socket, and port 443 may belong to a
 * proxy on the same computer.
 */

import type { Server } from "node:http";
import type { Socket } from "node:net";
import type { Server as TlsServer } from "node:tls";

/** The first byte of a TLS handshake. No HTTP method begins with it. @source RFC 8446, section 5.1 */
const HANDSHAKE = 0x16;
/** Browsers open connections in advance. One that stays silent, or does not finish its handshake, is closed. */
const START_LIMIT_MS = 30_000;

export type TlsModules = {
  /** Returns the key and the certificates. It is asked for each connection, so a new one applies at once. */
  pem(socket: Socket): Promise<string>;
  onFault(error: unknown): void;
};

/** Returns a function that closes all connections, including those that the HTTP server has not received yet. */
export function acceptTls(server: Server, { pem, onFault }: TlsModules): () => void {
  const httpListeners = server.listeners("connection");
  const open = new Set<Socket>();
  const serveHttp = (socket: Socket) => {
    for (const listener of httpListeners) listener.call(server, socket);
  };
  let latest: { readonly pem: string; readonly tls: TlsServer } | undefined;
  const serveTls = async (socket: Socket) => {
    const text = await pem(socket);
    const { createServer } = await import("node:tls");
    if (latest?.pem !== text) {
      const tls = createServer({ key: text, cert: text, handshakeTimeout: START_LIMIT_MS }, serveHttp);
      latest = { pem: text, tls: tls.on("tlsClientError", (_, failed) => failed.destroy()) };
    }
    latest.tls.emit("connection", socket);
  };
  server.removeAllListeners("connection").on("connection", (socket: Socket) => {
    const limit = setTimeout(() => socket.destroy(), START_LIMIT_MS);
    open.add(socket);
    socket.on("error", () => {}).once("close", () => open.delete(socket) && clearTimeout(limit));
    socket.once("readable", () => {
      clearTimeout(limit);
      const first: Buffer | null = socket.read(1);
      if (first === null) return socket.destroy();
      socket.unshift(first);
      return first[0] === HANDSHAKE
        ? serveTls(socket).catch((error) => socket.destroy() && onFault(error))
        : serveHttp(socket);
    });
  });
  return () => {
    for (const socket of open) socket.destroy();
  };
}
