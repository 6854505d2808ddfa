/** Accepts HTTP or HTTPS connections, with bounds on their number and on the time that a client may take. */
import { once } from "node:events";
import { createServer, type IncomingMessage, type Server } from "node:http";
import { createServer as createTlsServer, Server as TlsServer } from "node:https";
import type { AddressInfo } from "node:net";
import { getRequestListener } from "@hono/node-server";
import { RegionError } from "../regionError.ts";

/** A gateway on a slow mobile link needs two minutes for an upload of 4 MiB. */
const TIMEOUTS = {
  headersTimeout: 15_000,
  requestTimeout: 180_000,
  keepAliveTimeout: 5_000,
  connectionsCheckingInterval: 5_000,
} as const;
const HANDSHAKE_MS = 15_000;
/** Ends a connection on which nothing moves, such as one whose client does not read the response. */
const SILENCE_MS = 300_000;
/** 100,000 streets open about 110 connections a second, and each lasts for less than that. */
const MAX_CONNECTIONS = 2_000;
/** How long running requests may take to finish when the service stops. */
const STOP_GRACE_MS = 10_000;

/** A certificate chain and its private key, as PEM. */
export type TlsFiles = { readonly cert: Buffer; readonly key: Buffer };

/** A TCP address, where port 0 stands for any free port, or the path of a Unix socket. */
export type ListenAddress = { readonly host: string; readonly port: number } | { readonly path: string };

export type Handler = (request: Request, incoming: IncomingMessage) => Response | Promise<Response>;

export type Listener = {
  /** The origin with the port that was bound, such as `https://0.0.0.0:8443`, or the path of the socket. */
  readonly url: string;
  /** Uses another certificate for new connections. */
  useCertificate(tls: TlsFiles): void;
  /** Refuses new connections, and resolves when the running requests have finished or run out of time. */
  close(): Promise<void>;
};

/**
 * Starts a server, which uses HTTPS if it is given a certificate.
 *
 * @throws RegionError `REGION_LISTEN_FAILED`
 */
export async function listen(address: ListenAddress, handle: Handler, tls?: TlsFiles): Promise<Listener> {
  const onRequest = getRequestListener(
    (request, { incoming }) => handle(request, incoming as IncomingMessage),
    {
      overrideGlobalObjects: false,
    },
  );
  const server: Server =
    tls === undefined
      ? createServer(TIMEOUTS, onRequest)
      : createTlsServer({ ...TIMEOUTS, ...tls, handshakeTimeout: HANDSHAKE_MS }, onRequest);
  server.maxConnections = MAX_CONNECTIONS;
  server.timeout = SILENCE_MS;
  const sockets = new Set<{ destroy(): void }>();
  // `closeAllConnections` would miss a connection that is still in its TLS handshake.
  server.on("connection", (socket) => sockets.add(socket.once("close", () => sockets.delete(socket))));
  await once(server.listen(address), "listening").catch((cause) => {
    throw new RegionError("REGION_LISTEN_FAILED", {}, cause);
  });
  // A failed `accept`, such as for lack of file descriptors, affects only that client.
  server.on("error", () => {});
  return {
    url: urlOf(server.address() ?? "", tls !== undefined),
    useCertificate: (files) => void (server instanceof TlsServer && server.setSecureContext(files)),
    close: async () => {
      const idle = setInterval(() => server.closeIdleConnections(), 50);
      const late = setTimeout(() => {
        for (const socket of sockets) socket.destroy();
      }, STOP_GRACE_MS);
      await new Promise((closed) => server.close(closed));
      clearInterval(idle);
      clearTimeout(late);
    },
  };
}

function urlOf(bound: AddressInfo | string, isHttps: boolean): string {
  if (typeof bound === "string") return bound;
  const host = bound.family === "IPv6" ? `[${bound.address}]` : bound.address;
  return `${isHttps ? "https" : "http"}://${host}:${bound.port}`;
}
