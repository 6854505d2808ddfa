/**
 * Keeps the gateway reachable. It tries the known networks, and opens the gateway's own network when there has been no
 * other for some minutes.
 *
 * @source docs/reference/raspberry-pi.md, "Wi-Fi"
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import type { WifiState } from "../../agent/core/installation/wifi.ts";
import { isPreparedCard } from "../bootPartition/preparedCard.ts";
import { connect, isHotspotOpen, isJoined, observe, type System, search, waitWhile } from "./adapter.ts";
import { endInterruptedChange } from "./changeNetwork.ts";
import { closeHotspot, hasVisitor, openHotspot, ownHotspot, removeHotspotSettings } from "./hotspot.ts";
import type { Devices } from "./networkManager.ts";
import { knownProfiles } from "./profiles.ts";
import { REQUEST_SOCKET, readState, updateState } from "./storedFiles.ts";

/** A router restarts within three minutes. With a check every two minutes, the hotspot opens after about five. */
export const OFFLINE_SECONDS = 210;
/** A phone that joins the hotspot by itself must not keep the gateway from its router for longer than this. */
export const VISIT_SECONDS = 600;
/** The hotspot is closed during the attempts. One takes 25 s if a hidden network is absent, and 80 s at most. */
const MAX_ATTEMPTS = { inRange: 8, hidden: 2 } as const;

/** Runs one check. Returns true if no further check is needed until a device changes its state. */
export async function checkWifi(system: System): Promise<boolean> {
  const { root } = system;
  await endInterruptedChange(system);
  const before = await waitWhile(system, "joining", "addressing");
  if (before.adapter === null) return withoutRadio(root, "no-adapter");
  // The handover sheet needs the password long before the network opens.
  await ownHotspot(root);

  if (isHotspotOpen(system, before) && (await keepsHotspotOpen(system, before))) return false;

  // One radio cannot serve a network and join another.
  await closeHotspot(system);
  if (!before.isRadioOn) await withoutRadio(root, "radio-off");
  else if (before.adapter.isAutomatic) await reconnect(system);

  const after = await observe(system);
  if (!isOnline(system, after)) {
    await offerHotspot(system, after);
    return false;
  }

  await returnToNormal(system);
  return isJoined(system, after) || knownProfiles(root).length === 0;
}

/** A cable without a router, such as one to a meter, does not replace a Wi-Fi network that has been set up. */
function isOnline(system: System, devices: Devices): boolean {
  if (isJoined(system, devices) || devices.hasOtherRouter) return true;
  return devices.hasCable && knownProfiles(system.root).length === 0;
}

async function withoutRadio(root: string, cause: "no-adapter" | "radio-off"): Promise<true> {
  const [wanted] = knownProfiles(root);
  await updateState(root, { failure: wanted ? { name: wanted.name, cause } : null });
  return true;
}

async function keepsHotspotOpen(system: System, devices: Devices): Promise<boolean> {
  const { root, manager } = system;
  if (isOnline(system, devices) || !existsSync(join(root, REQUEST_SOCKET))) return false;
  // A site that never has a network uses the hotspot for its dashboard and its clock.
  if (knownProfiles(root).length === 0) return true;
  if (!hasVisitor(root, devices.adapter?.name ?? "")) return false;

  const visitedSinceSeconds = readState(root).visitedSinceSeconds ?? manager.uptimeSeconds();
  await updateState(root, { visitedSinceSeconds });
  return manager.uptimeSeconds() - visitedSinceSeconds < VISIT_SECONDS;
}

/** After one failed authentication, NetworkManager takes the password for wrong, and does not try it again. */
async function reconnect(system: System): Promise<void> {
  const known = knownProfiles(system.root);
  const [preferred] = known;
  if (preferred === undefined || isJoined(system, await system.manager.read())) return;

  // NetworkManager may itself connect to a network that the search finds.
  await search(system);
  const devices = await waitWhile(system, "joining", "addressing");
  if (isJoined(system, devices)) return;

  const inRange = known.filter(({ name }) => devices.adapter?.networks.some((one) => one.name === name));
  const hidden = known.filter((profile) => profile.isHidden && !inRange.includes(profile));
  const candidates = [...inRange.slice(0, MAX_ATTEMPTS.inRange), ...hidden.slice(0, MAX_ATTEMPTS.hidden)];

  let failure: WifiState["failure"] = null;
  for (const profile of known.filter((one) => candidates.includes(one))) {
    const cause = await connect(system, profile);
    if (cause === null) return system.log(`The gateway has joined ${JSON.stringify(profile.name)} again.`);
    failure ??= { name: profile.name, cause };
  }

  await updateState(system.root, { failure: failure ?? { name: preferred.name, cause: "not-found" } });
}

async function offerHotspot(system: System, { adapter, isRadioOn }: Devices): Promise<void> {
  const { root, manager } = system;
  const offlineSinceSeconds = readState(root).offlineSinceSeconds ?? manager.uptimeSeconds();
  await updateState(root, { offlineSinceSeconds });
  if (manager.uptimeSeconds() - offlineSinceSeconds < OFFLINE_SECONDS) return;

  // The hotspot is useless without the web UI, and an adapter that the owner has disconnected stays so.
  if (!existsSync(join(root, REQUEST_SOCKET)) || !adapter?.isAutomatic) return;
  // The radio of a new card is off until Wi-Fi is set up. In any other case, the owner has turned it off.
  if (!isRadioOn && !(isPreparedCard(root) && knownProfiles(root).length === 0)) return;

  // `reconnect` has searched already, unless it had no network to look for.
  if (knownProfiles(root).length === 0) await search(system);
  await openHotspot(system, adapter.name);
}

async function returnToNormal({ root, manager }: System): Promise<void> {
  removeHotspotSettings(root);
  if (readState(root).isRadioBorrowed && knownProfiles(root).length === 0) await manager.turnRadio(false);
  await updateState(root, { offlineSinceSeconds: null, isRadioBorrowed: false });
}
