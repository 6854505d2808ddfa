/**
 * What the web UI, the card and the service that controls the Wi-Fi agree on.
 *
 * @source docs/reference/raspberry-pi.md, "Wi-Fi"
 */

/** The gateway's address in its own Wi-Fi network. */
export const HOTSPOT_ADDRESS = "10.42.0.1";
/** The address of the Wi-Fi screen in that network, as people type it. */
export const HOTSPOT_PAGE = `http://${HOTSPOT_ADDRESS}/wifi`;

/** @source IEEE 802.11-2020, 9.4.2.2 */
export const MAX_NETWORK_NAME_BYTES = 32;
/** @source IEEE 802.11-2020, J.4.1 */
const PASSPHRASE_BYTES = { min: 8, max: 63 } as const;
const KEY = /^[0-9a-f]{64}$/i;
/** Matches a control character, or half of a surrogate pair. */
const UNPRINTABLE = /[\p{Cc}\p{Cs}]/u;

/** The gateway's own Wi-Fi network, which it opens while it has no other network. */
export type Hotspot = { readonly name: string; readonly password: string };

/** A network to join. An open network has no password. */
export type WifiChoice = { readonly name: string; readonly password: string | null };

/** A network in range. `wpa3` accepts only WPA3, and `unsupported` needs WEP, OWE or a user name. */
export type VisibleNetwork = {
  readonly name: string;
  readonly signalPercent: number;
  readonly security: "open" | "wpa2" | "wpa3" | "unsupported";
};

/** Why the gateway could not join a network. */
export type WifiCause =
  "no-adapter" | "radio-off" | "not-found" | "unsupported" | "refused" | "no-address" | "interrupted";

/** What the service last found. */
export type WifiState = {
  readonly hasAdapter: boolean;
  readonly hasCable: boolean;
  /** The name of the network that the gateway has joined. */
  readonly joined: string | null;
  readonly isHotspotOpen: boolean;
  /** The networks in range, strongest first. */
  readonly networks: readonly VisibleNetwork[];
  /** Why the gateway has joined none of its known networks. */
  readonly failure: { readonly name: string; readonly cause: WifiCause } | null;
  /** The last change since the gateway started. */
  readonly change: { readonly name: string; readonly outcome: "trying" | "joined" | WifiCause } | null;
};

/** Returns true if a Wi-Fi network can have this name. */
export function isNetworkName(text: string): boolean {
  return text !== "" && bytesOf(text) <= MAX_NETWORK_NAME_BYTES && !UNPRINTABLE.test(text);
}

/** Returns true for a WPA passphrase, or a key of 64 hexadecimal digits. */
export function isWifiPassword(text: string): boolean {
  const bytes = bytesOf(text);
  const isPassphrase = bytes >= PASSPHRASE_BYTES.min && bytes <= PASSPHRASE_BYTES.max;
  return KEY.test(text) || (isPassphrase && !UNPRINTABLE.test(text));
}

/** Formats a hotspot as the line that the card and the gateway store. */
export function hotspotLine({ name, password }: Hotspot): string {
  return `${name} ${password}`;
}

/** Parses that line, or returns null if it is damaged. */
export function readHotspot(line: string): Hotspot | null {
  const [, name = "", password = ""] = /^(\S+) (\S+)$/.exec(line.trim()) ?? [];
  return isNetworkName(name) && isWifiPassword(password) ? { name, password } : null;
}

function bytesOf(text: string): number {
  return new TextEncoder().encode(text).length;
}
