/**
 * Finds the meters that announce themselves on the local network. The search only listens. A device is contacted
 * once the user has chosen it, because on a shared network it may be a neighbour's.
 *
 * @source docs/reference/http-meters.md
 */

import type { AnnouncedService, NetworkSearch } from "../../ports/announcements.ts";
import { escapeControls } from "../failures/escapeControls.ts";
import { isLocalAddress } from "../founding/localAddress.ts";

/** A device whose announcement fits a meter definition. */
export type AnnouncedDevice = {
  /** The bus address with the device's present IP address, such as `http://192.168.1.20`. */
  readonly port: string;
  readonly maker: string;
  /** The name that the device announces, without control characters. */
  readonly name: string;
  readonly address: string;
  /** Its name under `.local`, or null if it announces another kind of name. */
  readonly hostName: string | null;
  /** True if the device says that its local API is switched off. */
  readonly isApiOff: boolean;
};

/** More than a household can choose from. */
const MAX_DEVICES = 64;
const LOCAL_NAME = /^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\.local$/i;
const LOOPBACK = /^(127\.|::1$|localhost$)/;
const HTTP_PORT = 80;

/** Returns the devices that announce themselves, in the order of their definitions and then by name. */
export async function findDevices(
  { announcements, rules }: NetworkSearch,
  signal: AbortSignal,
): Promise<readonly AnnouncedDevice[]> {
  const heard = await announcements.browse([...new Set(rules.map(({ service }) => service))], signal);
  const local = heard
    .filter(({ address }) => isLocalAddress(address))
    .sort((one, other) => one.instance.localeCompare(other.instance));
  const devices = rules.flatMap((rule) =>
    local.filter((service) => fits(service, rule)).map((service) => deviceOf(service, rule)),
  );
  // Several definitions may fit one device, and a device may announce several services.
  const isFirst = ({ port }: AnnouncedDevice, at: number) =>
    devices.findIndex((one) => one.port === port) === at;
  return devices.filter(isFirst).slice(0, MAX_DEVICES);
}

/**
 * Returns the bus address under which to configure a device. It has the device's name if this gateway resolves the
 * name to that device, so that the router may give the device another address.
 */
export async function stablePortOf(
  device: AnnouncedDevice,
  { announcements }: NetworkSearch,
): Promise<string> {
  const { port, address, hostName } = device;
  if (hostName === null) return port;
  const resolved = await announcements.addressesOf(hostName);
  return resolved.includes(address) && resolved.every(isLocalAddress) ? namedPortOf(device) : port;
}

/** Returns the bus address with the device's name, or with its IP address if it has no name. */
export function namedPortOf({ port, address, hostName }: AnnouncedDevice): string {
  return port.replace(address, hostName ?? address);
}

/**
 * Returns true if a web UI or its gateway listens only on loopback, as those of the demo do. It then sends no query
 * to the local network.
 *
 * @param pageAddress null for all addresses
 * @param listen the gateway's multiaddresses, which are none before it is set up
 */
export function isOnLoopback(pageAddress: string | null, listen: readonly string[]): boolean {
  const hosts = listen.map((one) => one.split("/")[2] ?? "");
  return LOOPBACK.test(pageAddress ?? "") || (hosts.length > 0 && hosts.every((host) => LOOPBACK.test(host)));
}

function fits({ service, instance, facts }: AnnouncedService, rule: NetworkSearch["rules"][number]): boolean {
  const hasFacts = Object.entries(rule.txt ?? {}).every(([key, form]) => form.test(facts[key] ?? ""));
  return service === rule.service && hasFacts && (rule.name?.test(instance) ?? true);
}

function deviceOf(
  { instance, hostName, address, port, facts }: AnnouncedService,
  { maker, scheme }: NetworkSearch["rules"][number],
): AnnouncedDevice {
  // A device with HTTPS announces the port of its plain web page.
  const suffix = port === HTTP_PORT || scheme === "https" ? "" : `:${port}`;
  return {
    port: `${scheme}://${address}${suffix}`,
    maker,
    name: escapeControls(instance),
    address,
    hostName: LOCAL_NAME.test(hostName) ? hostName.toLowerCase() : null,
    // HomeWizard's API documentation, "Discovery", defines this key.
    isApiOff: facts.api_enabled === "0",
  };
}
