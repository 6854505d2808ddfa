/** Explains why a gateway has no network, for an installer who can only read status.txt. */
import type { NetworkFacts, SupplicantReport, WifiFacts } from "./networkFacts.ts";
import type { Problem } from "./refusal.ts";

type Cause = Omit<Problem, "what">;

/** The remedy for a router that assigns no address. */
export const CHECK_DHCP = "check that the router's DHCP server is on, and that the router admits new devices";
const NO_ADDRESS = "the gateway has no network address";
/** @source wpa_supplicant, src/utils/common.c, printf_encode */
const ESCAPED: Readonly<Record<string, string>> = { e: "\x1b", n: "\n", r: "\r", t: "\t" };

/**
 * Returns the problems of the network. A gateway without an address always has one.
 *
 * @param isWifiWanted true if edso.toml asks for Wi-Fi now, which must then work even with a cable plugged in
 */
export function networkProblems(
  { addresses, hasCable, wifi }: NetworkFacts,
  isWifiWanted: boolean,
): readonly Problem[] {
  const isOffline = addresses.length === 0;
  const problems: Problem[] = [];
  if (wifi !== null && !wifi.hasAddress && (isOffline || isWifiWanted))
    problems.push({ what: `the gateway is not connected to Wi-Fi "${wifi.ssid}"`, ...wifiCause(wifi) });
  if (isOffline && (hasCable || problems.length === 0))
    problems.push({ what: NO_ADDRESS, ...cableCause(hasCable) });
  return problems;
}

function cableCause(hasCable: boolean): Cause {
  return hasCable
    ? { why: "a network cable is connected, but no router has assigned an address", next: CHECK_DHCP }
    : {
        why: "no network cable is connected, and edso.toml has no Wi-Fi",
        next: "plug in a cable, or fill in [wifi] in edso.toml",
      };
}

function wifiCause({ ssid, hasAdapter, supplicant }: WifiFacts): Cause {
  if (!hasAdapter)
    return {
      why: "no Wi-Fi adapter was found: the board has none, or its firmware is missing",
      next: "plug in a network cable, and empty [wifi] in edso.toml",
    };
  if (supplicant === null)
    return {
      why: "the Wi-Fi service does not respond",
      next: "restart the gateway; if that does not help, plug in a cable and see `journalctl -u wpa_supplicant@wlan0`",
    };
  if (/^wpa_state=COMPLETED$/m.test(supplicant.status))
    return { why: "the gateway has joined the network, but was not assigned an address", next: CHECK_DHCP };
  return unjoinedCause(securityOf(ssid, supplicant));
}

/** Explains a failure to join from the security flags of the access points that have the network's name. */
function unjoinedCause(offered: readonly string[]): Cause {
  if (offered.length === 0)
    return {
      why: "the network was not found",
      next: "check ssid and country in edso.toml, and move the gateway closer; a Pi 3 Model B needs 2.4 GHz",
    };
  if (offered.some((flags) => flags.includes("PSK")))
    return {
      why: "the network is in range, but it refused the gateway's key",
      next: "write the password into edso.toml again; if it is right, check the signal and the router's device filter",
    };
  if (offered.some((flags) => /SAE|EAP|OWE|WEP/.test(flags)))
    return {
      why: "the network is in range, but it does not accept WPA2 with a password",
      next: "set the router to WPA2 or to WPA2 + WPA3, or plug in a cable",
    };
  return {
    why: "the network is in range and open, but the gateway could not join it",
    next: 'write password = "none" in edso.toml, and check the signal and the router\'s device filter',
  };
}

/** Each line of a scan has the BSSID, frequency, signal level, flags and SSID, separated by tabs. */
function securityOf(ssid: string, { scanResults }: SupplicantReport): readonly string[] {
  const rows = scanResults.split("\n").map((line) => line.split("\t"));
  return rows.flatMap(([, , , flags = "", name]) =>
    name !== undefined && decoded(name) === ssid ? [flags] : [],
  );
}

function decoded(name: string): string {
  const bytes = name.replace(/\\(?:x([0-9a-f]{2})|(.))/g, (_, hex: string | undefined, letter: string) =>
    hex === undefined ? (ESCAPED[letter] ?? letter) : String.fromCharCode(Number.parseInt(hex, 16)),
  );
  return Buffer.from(bytes, "latin1").toString("utf8");
}
