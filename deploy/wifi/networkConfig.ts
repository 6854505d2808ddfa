/**
 * Reads the Wi-Fi networks in cloud-init's `network-config`, as Raspberry Pi Imager writes it.
 *
 * @source netplan's YAML reference, "Properties for device type wifis" and "Authentication"
 */
import { isUtf8 } from "node:buffer";
import { isNetworkName, isWifiPassword, type WifiChoice } from "../../agent/core/installation/wifi.ts";
import { type ConfigSource, readSource } from "../../agent/input/yamlSource.ts";

/** The file's name on the boot partition. */
export const NETWORK_CONFIG = "network-config";

/** One network of the file. `choice` is null unless it is open or has a valid password. */
export type ConfiguredNetwork = { readonly name: string; readonly choice: WifiChoice | null };

const WITH_PASSWORD = ["psk", "psk-sha256", "sae"];

/** Returns the networks, or null if the text is not valid YAML. */
export function networksIn(text: string): readonly ConfiguredNetwork[] | null {
  const source = readSource(text);
  if (source.faults.length > 0) return null;

  const wifis = source.has(["network"]) ? ["network", "wifis"] : ["wifis"];
  return keysAt(source, wifis).flatMap((adapter) => {
    const points = [...wifis, adapter, "access-points"];
    return keysAt(source, points).map((key) => {
      const name = meantName(key);
      return { name, choice: choiceAt(source, [...points, key], name) };
    });
  });
}

/**
 * Imager writes each byte of a name that is not ASCII as an escape. YAML takes each escape for a character, so netplan
 * looks for a network that does not exist.
 *
 * @source raspberrypi/rpi-imager issue 1743
 */
function meantName(key: string): string {
  const bytes = Buffer.from(key, "latin1");
  return bytes.toString("latin1") === key && isUtf8(bytes) ? bytes.toString("utf8") : key;
}

function choiceAt(source: ConfigSource, path: readonly string[], name: string): WifiChoice | null {
  const textAt = (...keys: readonly string[]) => source.textAt([...path, ...keys]);
  const password = textAt("password") || textAt("auth", "password") || null;
  const method = textAt("auth", "key-management") ?? (password === null ? "none" : "psk");

  const isUsable =
    password === null ? method === "none" : WITH_PASSWORD.includes(method) && isWifiPassword(password);
  return isUsable && isNetworkName(name) ? { name, password } : null;
}

function keysAt({ value }: ConfigSource, path: readonly string[]): readonly string[] {
  const found = path.reduce((map, key) => (map as Record<string, unknown> | null)?.[key], value);
  return typeof found === "object" && found !== null ? Object.keys(found) : [];
}
