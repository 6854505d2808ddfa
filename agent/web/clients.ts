/**
 * Identifies the client of a request: a device on the local network, or a visitor whom the configured HTTPS
 * proxy forwards.
 *
 * @source docs/reference/access.md, "Behind a proxy"
 */
import { isIP, type Socket } from "node:net";
import type { Context, MiddlewareHandler } from "hono";
import { isLoopbackUrl } from "../base/httpsAddress.ts";
import { HOTSPOT_ADDRESS } from "../core/installation/wifi.ts";

/** The reverse proxy in front of the web UI. */
export type HttpsProxy = {
  /** The origin that browsers see, such as `https://energy.example.org`. */
  readonly origin: string;
  /** The address from which the proxy connects, or null if it runs on this computer. */
  readonly address: string | null;
};

type Forwarded = { readonly origin: string; readonly address: string };

const LOOPBACK: readonly string[] = ["127.0.0.1", "::1"];
/** What the Wi-Fi screen needs, including its sign-in. */
const WIFI_ROUTES = /^\/page\/v1\/(wifi(\/\w+)?|session|owner(\/sign-(in|out))?)$/;
/** Keyed by Node's request, because the routes that load on demand get a context of their own. */
const forwarded = new WeakMap<object, Forwarded>();

/** Marks the requests that the proxy has forwarded. Forwarding headers from anywhere else are not believed. */
export function recogniseProxy(proxy: HttpsProxy | null): MiddlewareHandler {
  return (context, next) => {
    const chain = context.req.header("x-forwarded-for");
    const trusted = proxy?.address ? [proxy.address] : LOOPBACK;
    if (proxy !== null && chain !== undefined && trusted.includes(peerOf(context))) {
      // The proxy appends the address that it sees. The client may have made up all earlier entries.
      const last = chain.slice(chain.lastIndexOf(",") + 1).trim();
      forwarded.set(context.env.incoming, { origin: proxy.origin, address: isIP(last) ? last : "unknown" });
    }
    return next();
  };
}

/** Returns the address of a client behind the proxy, or null for a client on the local network. */
export function remoteClient(context: Context): string | null {
  return forwarded.get(context.env.incoming)?.address ?? null;
}

/** `remote` is the address again if the client is behind the proxy, where it has its own count of failed attempts. */
export type Client = { readonly address: string; readonly remote: string | null };

export function clientOf(context: Context): Client {
  return { address: addressOf(context), remote: remoteClient(context) };
}

/** Returns the client's IP address. */
export function addressOf(context: Context): string {
  return remoteClient(context) ?? peerOf(context);
}

/** Returns the API key that a request carries. */
export function bearerKey(context: Context): string | undefined {
  return context.req.header("authorization")?.replace(/^bearer +/i, "");
}

/** Returns true if the client uses the gateway's own HTTPS. */
export function isOverTls(context: Context): boolean {
  return context.env.incoming.socket?.encrypted === true;
}

/** Returns the IPv4 address at which the client has reached this gateway, or null if it used IPv6. */
export function ownAddressOf(context: Context): string | null {
  const address = String(context.env.incoming.socket?.localAddress).replace(/^::ffff:/, "");
  return isIP(address) === 4 ? address : null;
}

export function isEncrypted(context: Context): boolean {
  return isOverTls(context) || remoteClient(context) !== null;
}

/**
 * Returns true if a request may carry a secret or a session. The gateway's own Wi-Fi network has a password of its own,
 * and a phone's window for signing in to a network often cannot accept a certificate.
 */
export function isPrivate(context: Context): boolean {
  const { url, path } = context.req;
  const isWifiScreen = ownAddressOf(context) === HOTSPOT_ADDRESS && WIFI_ROUTES.test(path);
  return isEncrypted(context) || isLoopbackUrl(url) || isWifiScreen;
}

/** Returns true if a page of this web UI sent the request. Browsers omit `Origin` from plain reads. */
export function isFromOwnPage(context: Context): boolean {
  const own =
    forwarded.get(context.env.incoming)?.origin ??
    `${isOverTls(context) ? "https" : "http"}://${context.req.header("host")}`;
  return context.req.header("origin")?.toLowerCase() === own.toLowerCase();
}

/** Returns the address at the other end of a connection. */
export function peerAddress(socket: Socket | undefined): string {
  return (socket?.remoteAddress ?? "").replace(/^::ffff:/, "");
}

function peerOf(context: Context): string {
  return peerAddress(context.env.incoming.socket);
}
