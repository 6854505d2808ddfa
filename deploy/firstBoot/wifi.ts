/** Generates the wpa_supplicant configuration for the Wi-Fi network. */
import { pbkdf2Sync } from "node:crypto";
import type { WifiSettings } from "./cardSettings.ts";

/** The configuration of `wlan0`, which is the Wi-Fi interface on every Raspberry Pi. */
export const SUPPLICANT = "etc/wpa_supplicant/wpa_supplicant-wlan0.conf";

/** @source IEEE 802.11-2020, J.4.1 */
const ROUNDS = 4096;
const KEY_BYTES = 32;
const SSID = /^\tssid=([0-9a-f]+)$/m;
const PSK = /^\tpsk=([0-9a-f]{64})$/m;

/**
 * Derives the network's pre-shared key, in hex.
 *
 * @param passphrase a passphrase, or a key of 64 hex digits
 */
export function wifiKey(passphrase: string, ssid: string): string {
  if (/^[0-9a-fA-F]{64}$/.test(passphrase)) return passphrase.toLowerCase();
  return pbkdf2Sync(passphrase, ssid, ROUNDS, KEY_BYTES, "sha1").toString("hex");
}

/**
 * Returns the new configuration file. Returns undefined if the password is masked in edso.toml and the
 * existing file does not have it.
 *
 * @param earlier the existing configuration file, if any; it has the only copy of the key once the password
 *   is masked
 * @source wpa_supplicant.conf(5)
 */
export function supplicantText(wanted: WifiSettings, earlier: string | undefined): string | undefined {
  const { ssid, password, country } = wanted;
  const name = Buffer.from(ssid).toString("hex");
  const secret = secretOf(wanted, SSID.exec(earlier ?? "")?.[1] === name ? earlier : undefined);
  if (secret === undefined) return undefined;
  return [
    "# Generated at every boot from edso.toml on the boot partition.",
    "ctrl_interface=DIR=/run/wpa_supplicant",
    ...(country === null ? [] : [`country=${country}`]),
    "network={",
    `\tssid=${name}`,
    // This also finds hidden networks.
    "\tscan_ssid=1",
    password.value.kind === "none" ? "\tkey_mgmt=NONE" : `\tpsk=${secret}`,
    "}",
    "",
  ].join("\n");
}

/** Returns the name of the network in a configuration file that {@link supplicantText} generated. */
export function storedSsid(text: string | undefined): string | undefined {
  const name = SSID.exec(text ?? "")?.[1];
  return name === undefined ? undefined : Buffer.from(name, "hex").toString("utf8");
}

function secretOf(
  { ssid, password: { value: password } }: WifiSettings,
  earlier: string | undefined,
): string | undefined {
  switch (password.kind) {
    case "new":
      return wifiKey(password.text, ssid);
    case "kept":
      return PSK.exec(earlier ?? "")?.[1];
    case "none":
      return "";
    default:
      return password satisfies never;
  }
}
