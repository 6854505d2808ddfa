/**
 * Takes the Wi-Fi settings from the boot partition of a prepared card, once at every start. It stores a network before
 * it erases it from the card, and keeps it even if it does not work, because the router may be off or elsewhere.
 */
import { pbkdf2Sync } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { WifiChoice } from "../../agent/core/installation/wifi.ts";
import { faultsOfFile, findCardFile } from "../bootPartition/cardFile.ts";
import { BOOT, type Report } from "../bootPartition/cardReport.ts";
import { MAX_CARD_BYTES, readCardSettings, type WifiSettings } from "../bootPartition/cardSettings.ts";
import { readCardText } from "../bootPartition/cardText.ts";
import { eraseFile } from "../bootPartition/eraseFile.ts";
import type { Fault } from "../bootPartition/refusal.ts";
import { SettingResults } from "../bootPartition/settingResults.ts";
import { textIfAny, writeWhole } from "../bootPartition/smallFiles.ts";
import { type System, search } from "./adapter.ts";
import { newProfile, switchTo } from "./changeNetwork.ts";
import { NETWORK_CONFIG, networksIn } from "./networkConfig.ts";
import { knownProfiles, removeOtherProfiles, storeProfile } from "./profiles.ts";
import { CARD_REPORT, isCardRead, READABLE, updateState } from "./storedFiles.ts";

/** cloud-init has finished with Imager's files once this file exists. @source deploy/card/files/install.sh */
const INSTALLED = "var/lib/edso-card/installed";
/** libexec/pi-wifi writes the same file. */
const COUNTRY_FILE = "etc/modprobe.d/wifi-country.conf";
/** @source IEEE 802.11-2020, J.4.1 */
const KEY_ROUNDS = 4096;
const KEY_BYTES = 32;
const FORM = [
  "# To change the gateway's Wi-Fi, fill in both settings between the quotes, save this file, and start the gateway.",
  "# It stores the network, empties this file again, and writes the result to status.txt.",
  "",
  "[wifi]",
  'ssid = ""               # network name',
  'password = ""           # "none" for an open network',
  "",
].join("\r\n");
const ERASED =
  "# edso has stored the Wi-Fi settings of this file, and erased them. To change them, use edso.toml.\n";

/** Stores the card's networks, erases them there, and switches to the one in edso.toml. */
export async function applyCardWifi(system: System): Promise<void> {
  const { root } = system;
  if (isCardRead(root) || !existsSync(join(root, INSTALLED))) return;

  const work = new SettingResults([]);
  await work.guard(null, `${NETWORK_CONFIG} was not applied`, () => takeNetworkConfig(system, work));
  const chosen: { path: string; name: string }[] = [];
  await work.guard(null, "edso.toml was not applied", () => takeSettingsFile(system, work, chosen));

  const report: Report = { applied: work.applied, refusals: work.refusals };
  await writeWhole(join(root, CARD_REPORT), JSON.stringify(report), READABLE);

  for (const { path, name } of chosen) {
    await updateState(root, { change: { name, outcome: "trying" } });
    await switchTo(system, { path, name }, async (hasWorked) => {
      if (hasWorked) await removeOtherProfiles(root, name, path);
    });
  }
}

/**
 * cloud-init reads this file only at the first start. It may hold a correction, or settings that have been outdated for
 * months, so its networks become fallbacks.
 */
async function takeNetworkConfig(system: System, work: SettingResults): Promise<Fault | undefined> {
  const { root, manager } = system;
  const path = join(root, BOOT, NETWORK_CONFIG);
  if (textIfAny(path, MAX_CARD_BYTES) === undefined) return undefined;
  const networks = networksIn(readCardText(readFileSync(path)));
  const next = `fill in [wifi] in edso.toml, and delete ${NETWORK_CONFIG}`;
  if (networks === null) return { code: "CARD_SYNTAX", why: "it is not valid YAML", next };
  if (networks.length === 0) return undefined;

  for (const { name, choice } of networks) {
    const namesakes = knownProfiles(root).filter((profile) => profile.name === name);
    if (choice === null && namesakes.length === 0)
      return { code: "CARD_VALUE", why: `Wi-Fi "${name}" has no password of 8 to 63 characters`, next };
    if (choice === null || namesakes.some((profile) => keyOf(profile) === keyOf(choice))) continue;

    // The search turns the radio on, which is off on a card that Imager wrote without Wi-Fi.
    await search(system);
    await storeProfile(root, newProfile(root, choice), "fallback");
    await manager.reload();
    work.applied.push({ line: null, what: `settings for Wi-Fi "${name}" from ${NETWORK_CONFIG}` });
  }

  eraseFile(path, ERASED);
  return undefined;
}

/** Adds the profile of the file's network to `chosen`. A file whose Wi-Fi settings have an error stays as it is. */
async function takeSettingsFile(
  system: System,
  work: SettingResults,
  chosen: { path: string; name: string }[],
): Promise<undefined> {
  const { root } = system;
  const file = findCardFile(join(root, BOOT));
  if (file === undefined) {
    await writeWhole(join(root, BOOT, "edso.toml"), FORM, READABLE);
    return undefined;
  }

  const { wifi, refusals } = readCardSettings(file.text);
  work.refusals.push(...faultsOfFile(file), ...refusals);

  await work.try(wifi, `settings for Wi-Fi "${wifi?.value.ssid}"`, async (settings) => {
    const { ssid: name, password } = settings;
    await search(system);
    const profile = newProfile(root, { name, password });
    chosen.push({ name, path: await storeProfile(root, profile, "preferred") });
    await work.guard(null, "the country was not set", () => storeCountry(root, settings));

    eraseFile(join(root, BOOT, file.name), FORM);
    return undefined;
  });
}

/** The country decides the permitted channels, from the next start on. The kernel's command line takes precedence. */
async function storeCountry(root: string, { country }: WifiSettings): Promise<Fault | undefined> {
  if (country === null) return undefined;

  const [parameter, set = country] =
    /cfg80211\.ieee80211_regdom=(\S+)/.exec(textIfAny(join(root, BOOT, "cmdline.txt")) ?? "") ?? [];
  if (set !== country)
    return { code: "CARD_NOT_APPLIED", why: `cmdline.txt has ${parameter}`, next: `write ${country} there` };

  await writeWhole(join(root, COUNTRY_FILE), `options cfg80211 ieee80211_regdom=${country}\n`, READABLE);
  return undefined;
}

/** Imager writes the key that it has derived from the password, so compare those. */
function keyOf({ name, password }: WifiChoice): string | null {
  if (password === null) return null;
  if (/^[0-9a-fA-F]{64}$/.test(password)) return password.toLowerCase();
  return pbkdf2Sync(password, name, KEY_ROUNDS, KEY_BYTES, "sha1").toString("hex");
}
