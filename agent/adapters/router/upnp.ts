/**
 * Opens a port with UPnP. It finds the router by SSDP, reads its control URL and sends a command there. Any
 * device in the home may respond, so only the responding address is contacted and every response is limited
 * in size.
 *
 * @source UPnP Device Architecture 1.1, section 1.3.2; WANIPConnection:1, sections 2.4.16 to 2.4.18
 */

import { createSocket } from "node:dgram";
import { type IncomingMessage, type RequestOptions, request } from "node:http";
import { readResponse } from "../../base/httpRequest.ts";

/** The multicast address on which routers listen for searches. */
const SSDP = { host: "239.255.255.250", port: 1900 } as const;
const SERVICES = ["WANIPConnection:2", "WANIPConnection:1", "WANPPPConnection:1"].map(
  (name) => `urn:schemas-upnp-org:service:${name}`,
);
const SEARCH_MS = 2_000;
const ANSWER_MS = 3_000;
/** Limits the descriptions that one search fetches, so that a single device cannot use up all attempts. */
const MAX_DESCRIPTIONS = 32;
const MAX_DESCRIPTIONS_OF_HOST = 4;
const MAX_ANSWER_BYTES = 64 * 1024;
/**
 * The error of a router that supports only permanent mappings.
 *
 * @source WANIPConnection:1, table 2-17, 725
 */
const ONLY_PERMANENT = "<errorCode>725</errorCode>";
const DESCRIPTION = "edso";

/** A router's control URL and service type. */
export type ControlPoint = { readonly url: URL; readonly service: string };

/**
 * Finds the router on this network. Returns null if none supports UPnP. Every device that responds is asked
 * for its description, because some devices claim to offer whatever is searched for.
 *
 * @param group where the search is sent
 * @param searchMs how long devices may take to respond
 */
export function findControlPoint(
  group: { readonly host: string; readonly port: number } = SSDP,
  searchMs = SEARCH_MS,
): Promise<ControlPoint | null> {
  return new Promise((resolve) => {
    const attempts: Promise<void>[] = [];
    const tryDevice = async (location: URL) => {
      const described = await ask({ url: location, method: "GET" });
      const found = described === null ? null : controlPointIn(described.body, location);
      if (found === null) return;
      resolve(found);
      stop();
    };
    const stop = search(group, searchMs, {
      onDevice: (location) => attempts.push(tryDevice(location)),
      onEnd: () => void Promise.all(attempts).then(() => resolve(null)),
    });
  });
}

/**
 * Extracts the control URL from a device's XML description. Returns null if the device cannot open ports.
 *
 * @param location the URL of the description
 */
export function controlPointIn(description: string, location: URL): ControlPoint | null {
  for (const service of SERVICES) {
    const part = description.split(/<service>/i).find((text) => text.includes(`>${service}<`));
    const path =
      part === undefined ? undefined : /<controlURL>\s*([^<\s]{1,512})\s*<\/controlURL>/i.exec(part);
    if (path?.[1] === undefined || !URL.canParse(path[1], location)) continue;
    const url = new URL(path[1], location);
    if (url.protocol === "http:" && url.hostname === location.hostname) return { url, service };
  }
  return null;
}

/**
 * Maps a TCP port, with the same number inside and outside.
 *
 * @param seconds the duration of the lease
 * @returns false if the router refuses
 */
export async function openByUpnp(router: ControlPoint, port: number, seconds: number): Promise<boolean> {
  const order = (client: string, lease: number) =>
    [
      ["NewRemoteHost", ""],
      ["NewExternalPort", port],
      ["NewProtocol", "TCP"],
      ["NewInternalPort", port],
      ["NewInternalClient", client],
      ["NewEnabled", 1],
      ["NewPortMappingDescription", DESCRIPTION],
      ["NewLeaseDuration", lease],
    ] as const;
  const answer = await command(router, "AddPortMapping", (client) => order(client, seconds));
  if (answer?.status !== 200 && answer?.body.includes(ONLY_PERMANENT) === true)
    return (await command(router, "AddPortMapping", (client) => order(client, 0)))?.status === 200;
  return answer?.status === 200;
}

/** Returns the router's external address, or null if it does not report one. */
export async function externalHostByUpnp(router: ControlPoint): Promise<string | null> {
  const answer = await command(router, "GetExternalIPAddress", () => []);
  return /<NewExternalIPAddress>\s*([0-9.]{7,15})\s*</.exec(answer?.body ?? "")?.[1] ?? null;
}

/** Removes the mapping of an external port. */
export async function closeByUpnp(router: ControlPoint, port: number): Promise<void> {
  await command(router, "DeletePortMapping", () => [
    ["NewRemoteHost", ""],
    ["NewExternalPort", port],
    ["NewProtocol", "TCP"],
  ]);
}

type SearchListener = { onDevice(location: URL): void; onEnd(): void };

/** Searches for routers and reports each description URL once. Returns a function that ends the search. */
function search(
  group: { readonly host: string; readonly port: number },
  searchMs: number,
  { onDevice, onEnd }: SearchListener,
): () => void {
  const socket = createSocket("udp4");
  const seen: URL[] = [];
  let isEnded = false;
  const end = () => {
    if (isEnded) return;
    isEnded = true;
    clearTimeout(timer);
    socket.close();
    onEnd();
  };
  const timer = setTimeout(end, searchMs);
  socket.on("error", end);
  socket.on("message", (bytes, { address }) => {
    const location = locationIn(bytes.toString("latin1"), address);
    if (location === null || seen.length >= MAX_DESCRIPTIONS) return;
    const ofHost = seen.filter(({ hostname }) => hostname === address);
    if (ofHost.length >= MAX_DESCRIPTIONS_OF_HOST || ofHost.some(({ href }) => href === location.href))
      return;
    seen.push(location);
    onDevice(location);
  });
  for (const service of SERVICES) socket.send(searchFor(service), group.port, group.host, () => {});
  return end;
}

/**
 * Extracts the description URL from a search response. Returns null if the response is for a service that was
 * not searched for, or if the URL points to a host other than the sender, `from`.
 *
 * @source UPnP Device Architecture 1.1, section 1.3.3, ST
 */
export function locationIn(answer: string, from: string): URL | null {
  const target = /^st:[ \t]*(\S{1,512})/im.exec(answer)?.[1]?.toLowerCase();
  const text = /^location:[ \t]*(\S{1,512})/im.exec(answer)?.[1] ?? "";
  if (!SERVICES.some((service) => service.toLowerCase() === target) || !URL.canParse(text)) return null;
  const url = new URL(text);
  return url.protocol === "http:" && url.hostname === from ? url : null;
}

function searchFor(target: string): string {
  const head = [`HOST: ${SSDP.host}:${SSDP.port}`, 'MAN: "ssdp:discover"', "MX: 1", `ST: ${target}`];
  return `${["M-SEARCH * HTTP/1.1", ...head].join("\r\n")}\r\n\r\n`;
}

type Answer = { readonly status: number; readonly body: string };
type Fields = readonly (readonly [string, string | number])[];

function command(
  { url, service }: ControlPoint,
  action: string,
  fieldsFor: (ownAddress: string) => Fields,
): Promise<Answer | null> {
  const headers = { "content-type": 'text/xml; charset="utf-8"', soapaction: `"${service}#${action}"` };
  const bodyFor = (ownAddress: string) => {
    const fields = fieldsFor(ownAddress).map(([name, value]) => `<${name}>${value}</${name}>`);
    const call = `<u:${action} xmlns:u="${service}">${fields.join("")}</u:${action}>`;
    const envelope = 'xmlns:s="http://schemas.xmlsoap.org/soap/envelope/"';
    const style = 's:encodingStyle="http://schemas.xmlsoap.org/soap/encoding/"';
    return `<?xml version="1.0"?><s:Envelope ${envelope} ${style}><s:Body>${call}</s:Body></s:Envelope>`;
  };
  return ask({ url, method: "POST", headers, bodyFor });
}

type Asked = Pick<RequestOptions, "method" | "headers"> & {
  readonly url: URL;
  /** Builds the body after connecting, when the local address that the router sees is known. */
  readonly bodyFor?: (ownAddress: string) => string;
};

function ask({ url, method, headers, bodyFor }: Asked): Promise<Answer | null> {
  return new Promise((resolve) => {
    const signal = AbortSignal.timeout(ANSWER_MS);
    const asking = request(url, { method, headers, signal, agent: false }, (response) =>
      resolve(readAnswer(response)),
    );
    asking.once("error", () => resolve(null));
    if (bodyFor === undefined) return void asking.end();
    asking.once("socket", (socket) =>
      socket.once("connect", () => {
        const body = bodyFor(socket.localAddress ?? "");
        asking.setHeader("content-length", Buffer.byteLength(body));
        asking.end(body);
      }),
    );
  });
}

async function readAnswer(response: IncomingMessage): Promise<Answer | null> {
  const body = await readResponse(response, MAX_ANSWER_BYTES).catch(() => null);
  return body && { status: response.statusCode ?? 0, body: body.toString("utf8") };
}
