/** Opens and closes the gateway's own Wi-Fi network, through which a phone reaches the web UI. */
import { existsSync, rmSync } from "node:fs";
import { join } from "node:path";
import {
  HOTSPOT_ADDRESS,
  type Hotspot,
  hotspotLine,
  readHotspot,
} from "../../agent/core/installation/wifi.ts";
import { textIfAny, writeWhole } from "../bootPartition/smallFiles.ts";
import { observe, type System, waitWhile } from "./adapter.ts";
import { newHotspot } from "./newHotspot.ts";
import { HOTSPOT, writeHotspot } from "./profiles.ts";
import { HOTSPOT_SETTINGS, READABLE, updateState } from "./storedFiles.ts";

/** @source NetworkManager 1.52, src/core/dnsmasq/nm-dnsmasq-manager.c */
const NAME_SERVER_SETTINGS = "etc/NetworkManager/dnsmasq-shared.d/edso.conf";
/** Every name leads to the gateway, so a phone offers the web UI as the network's sign-in page. */
const ANSWER_EVERY_NAME = `# This file exists while edso's own Wi-Fi network is open.\naddress=/#/${HOTSPOT_ADDRESS}\n`;
/** @source linux, include/uapi/linux/if_arp.h, ATF_COM */
const ARP_COMPLETE = 0x2;

/** Returns the stored name and password. A gateway whose card brought none chooses them now. */
export async function ownHotspot(root: string): Promise<Hotspot> {
  const path = join(root, HOTSPOT_SETTINGS);
  const stored = readHotspot(textIfAny(path) ?? "");
  if (stored !== null) return stored;

  const hotspot = newHotspot(textIfAny(join(root, "etc/hostname")) ?? "gateway");
  await writeWhole(path, `${hotspotLine(hotspot)}\n`, READABLE);
  return hotspot;
}

/** Opens the network. Its profile is kept in memory, so every start begins with the known networks. */
export async function openHotspot(system: System, adapter: string): Promise<void> {
  const { root, manager } = system;
  const settings = join(root, NAME_SERVER_SETTINGS);
  // dnsmasq ignores a file whose name ends with a tilde.
  await writeWhole(settings, ANSWER_EVERY_NAME, READABLE, `${settings}~`);
  const profile = await writeHotspot(root, await ownHotspot(root));
  await manager.reload();

  if (!(await manager.activate(profile, adapter)))
    system.log("The gateway's own Wi-Fi network did not open.");
  await updateState(root, { visitedSinceSeconds: null });
  await observe(system);
}

/** Closes the network, if it is open. */
export async function closeHotspot(system: System): Promise<void> {
  const profile = join(system.root, HOTSPOT);
  if (!existsSync(profile)) return;

  rmSync(profile);
  await system.manager.reload();
  await waitWhile(system, "joining", "addressing");
}

/** Removes what the network leaves on the SD card, which would affect other shared connections. */
export function removeHotspotSettings(root: string): void {
  rmSync(join(root, NAME_SERVER_SETTINGS), { force: true });
}

/** Returns true if a device has talked to the gateway since the network opened. Closing it empties the ARP table. */
export function hasVisitor(root: string, adapter: string): boolean {
  const rows = (textIfAny(join(root, "proc/net/arp")) ?? "").split("\n").map((line) => line.split(/\s+/));
  return rows.some(([, , flags, , , device]) => device === adapter && (Number(flags) & ARP_COMPLETE) !== 0);
}
