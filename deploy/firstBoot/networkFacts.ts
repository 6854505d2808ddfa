/** Reads the state of the gateway's network: its addresses, its cable and its Wi-Fi. */
import { execFileSync } from "node:child_process";
import { existsSync, readdirSync } from "node:fs";
import { networkInterfaces } from "node:os";
import { join } from "node:path";
import { HOTSPOT_ADDRESS } from "../../agent/core/installation/wifi.ts";
import { textIfAny } from "./durableFile.ts";
import { SUPPLICANT, storedSsid } from "./wifi.ts";

/** What wpa_supplicant reports, as the output of the `wpa_cli` commands of the same names. */
export type SupplicantReport = { readonly status: string; readonly scanResults: string };

/** The state of the Wi-Fi network that is configured. */
export type WifiFacts = {
  readonly ssid: string;
  readonly hasAdapter: boolean;
  readonly hasAddress: boolean;
  /** Null if wpa_supplicant does not respond, or was not asked because the adapter has an address. */
  readonly supplicant: SupplicantReport | null;
};

/** The state of the network. */
export type NetworkFacts = {
  /** The gateway's IP addresses, with IPv4 first because that is what people type. */
  readonly addresses: readonly string[];
  readonly hasCable: boolean;
  /** Null if edso.toml has never configured Wi-Fi. */
  readonly wifi: WifiFacts | null;
};

const INTERFACES = "sys/class/net";
const WIFI = "wlan0";
const WIRED = /^(en|eth)/;
/**
 * wpa_supplicant replies to a socket that the client creates, by default in /tmp. The service's /tmp is
 * private, so the socket goes into its runtime directory.
 */
const CLIENT_SOCKETS = "/run/edso-status";
const SUPPLICANT_TIMEOUT_MS = 15_000;

/**
 * Reads the state of the network.
 *
 * @param root the root of the file system; only the running system, `/`, has addresses and a wpa_supplicant
 */
export function networkFacts(root: string): NetworkFacts {
  const isRunning = root === "/";
  const names = existsSync(join(root, INTERFACES)) ? readdirSync(join(root, INTERFACES)) : [];
  const isUp = (name: string) => textIfAny(join(root, INTERFACES, name, "operstate"))?.trim() === "up";
  const hasCable = names.some((name) => WIRED.test(name) && isUp(name));
  const addresses = isRunning ? ownAddresses() : [];
  const ssid = storedSsid(textIfAny(join(root, SUPPLICANT)));
  if (ssid === undefined) return { addresses, hasCable, wifi: null };
  const hasAdapter = names.includes(WIFI);
  const hasAddress = isRunning && ownAddresses(WIFI).length > 0;
  const supplicant = isRunning && hasAdapter && !hasAddress ? askSupplicant() : null;
  return { addresses, hasCable, wifi: { ssid, hasAdapter, hasAddress, supplicant } };
}

/**
 * Returns the addresses of one interface, or of all. A link-local address means that DHCP has failed, and the address in
 * the gateway's own Wi-Fi network leads to no other.
 */
function ownAddresses(name?: string): readonly string[] {
  const all = Object.entries(networkInterfaces()).flatMap(([one, addresses = []]) =>
    name === undefined || one === name ? addresses : [],
  );
  const reachable = all.filter(
    ({ internal, address }) =>
      !internal && !/^(fe80:|169\.254\.)/.test(address) && address !== HOTSPOT_ADDRESS,
  );
  const version = (family: string) =>
    reachable.filter((one) => one.family === family).map(({ address }) => address);

  // One IPv6 address is enough. The web UI accepts only a unique local one.
  const isLocal = (address: string) => Number(/^f[cd]/.test(address));
  const ipv6 = version("IPv6").sort((one, other) => isLocal(other) - isLocal(one));
  return [...version("IPv4"), ...ipv6.slice(0, 1)];
}

/** @source wpa_cli(8) */
function askSupplicant(): SupplicantReport | null {
  const ask = (command: string) =>
    execFileSync("/usr/sbin/wpa_cli", ["-s", CLIENT_SOCKETS, "-i", WIFI, command], {
      encoding: "latin1",
      stdio: ["ignore", "pipe", "ignore"],
      timeout: SUPPLICANT_TIMEOUT_MS,
    });
  try {
    return { status: ask("status"), scanResults: ask("scan_results") };
  } catch {
    return null;
  }
}
