/** Sends requests to a web UI on loopback under a host name, as a device on the home's network does. */
import { once } from "node:events";
import http from "node:http";
import https from "node:https";
import { text } from "node:stream/consumers";

type Asked = {
  readonly body?: object;
  readonly cookie?: string;
  readonly key?: string;
  readonly host?: string;
  /** Verifies the certificate against this one. */
  readonly ca?: string;
  readonly localAddress?: string;
};

export const overTls = (url: string, path: string, asked: Asked = {}) => send("https", url, path, asked);
export const inClear = (url: string, path: string, asked: Asked = {}) => send("http", url, path, asked);

/** Each request has a new connection. */
async function send(scheme: string, url: string, path: string, asked: Asked) {
  const { body, cookie = "", key, host = "edso.local", ca, localAddress } = asked;
  const { port } = new URL(url);
  const headers = {
    host: `${host}:${port}`,
    ...(body && { origin: `${scheme}://${host}:${port}` }),
    cookie,
    "content-type": "application/json",
    ...(key && { authorization: `Bearer ${key}` }),
  };
  const trust = ca === undefined ? { rejectUnauthorized: false } : { ca };
  const method = body ? "POST" : "GET";
  const target = { host: "127.0.0.1", servername: host, localAddress, port, path, method, headers };
  const sent = (scheme === "https" ? https : http).request({ ...target, ...trust, agent: false });
  const [response] = await once(sent.end(body && JSON.stringify(body)), "response");
  return {
    status: response.statusCode,
    fingerprint256: response.socket.getPeerCertificate?.().fingerprint256,
    cookie: response.headers["set-cookie"]?.[0],
    text: await text(response),
  };
}
