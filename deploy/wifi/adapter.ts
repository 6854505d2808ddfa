/** The steps that checking and changing the Wi-Fi share: searching, joining a network, and publishing the state. */
import { join } from "node:path";
import { isNetworkName, type WifiCause } from "../../agent/core/installation/wifi.ts";
import type { Adapter, Devices, NetworkManager } from "./networkManager.ts";
import { HOTSPOT, networkNameAt, type Profile } from "./profiles.ts";
import { readState, updateState } from "./storedFiles.ts";

/** The system whose Wi-Fi is controlled. */
export type System = {
  /** The root of the file system, which is `/` for the running system. */
  readonly root: string;
  readonly manager: NetworkManager;
  /** Writes a line to the journal. */
  log(text: string): void;
};

const POLL_SECONDS = 2;
/** An adapter needs a few seconds to start, and an association takes 25 s at most. */
const MAX_POLLS = 15;
const MAX_LISTED_NETWORKS = 40;

/** Returns true if the adapter serves the gateway's own network. */
export function isHotspotOpen({ root }: System, { adapter }: Devices): boolean {
  return adapter?.profile === join(root, HOTSPOT);
}

/** Returns true if the adapter is connected with any other profile. */
export function isJoined(system: System, devices: Devices): boolean {
  return devices.adapter?.phase === "connected" && !isHotspotOpen(system, devices);
}

/** Reads the devices, and publishes their state. */
export async function observe(system: System): Promise<Devices> {
  const devices = await system.manager.read();
  const { adapter, hasCable } = devices;
  const joined = isJoined(system, devices) ? networkNameAt(adapter?.profile ?? "") : null;

  // A name that is not UTF-8 cannot be chosen.
  const found = (adapter?.networks ?? [])
    .filter(({ name }) => isNetworkName(name) && !name.includes("\ufffd"))
    .slice(0, MAX_LISTED_NETWORKS);

  // An access point may not be able to search, so the list from before it opened stays.
  const isOpen = isHotspotOpen(system, devices);
  const networks = isOpen && found.length === 0 ? readState(system.root).networks : found;

  await updateState(system.root, {
    hasAdapter: adapter !== null,
    hasCable,
    joined,
    profile: adapter?.profile ?? null,
    isHotspotOpen: isOpen,
    networks,
    ...(joined !== null && { failure: null, offlineSinceSeconds: null }),
  });
  return devices;
}

/** Waits for a limited time while the adapter is in one of these phases. */
export async function waitWhile(system: System, ...phases: readonly Adapter["phase"][]): Promise<Devices> {
  for (let polls = 0; polls < MAX_POLLS; polls++) {
    const { adapter } = await system.manager.read();
    if (adapter === null || !phases.includes(adapter.phase)) break;
    await system.manager.pause(POLL_SECONDS);
  }
  return observe(system);
}

/** Searches for networks. Raspberry Pi OS starts with the radio off, so this turns it on. */
export async function search(system: System): Promise<Devices> {
  const { isRadioOn, adapter } = await system.manager.read();
  if (adapter === null) return observe(system);

  if (!isRadioOn) {
    await updateState(system.root, { isRadioBorrowed: true });
    await system.manager.turnRadio(true);
    await waitWhile(system, "unavailable");
  }

  await system.manager.scan(adapter.name);
  return observe(system);
}

/** Connects the adapter with a profile. Returns null if that has worked, and otherwise the cause. */
export async function connect(
  system: System,
  { path, name }: Pick<Profile, "path" | "name">,
): Promise<WifiCause | null> {
  const { manager } = system;
  const { adapter } = await manager.read();
  if (adapter === null) return "no-adapter";
  if (adapter.phase === "unavailable") return "radio-off";

  // NetworkManager forgets the reason for a failure at once, so watch how far the attempt gets.
  const attempt = manager.activate(path, adapter.name);
  let isConnected: boolean | null = null;
  let wasAdmitted = false;
  while (isConnected === null) {
    const now = (await manager.read()).adapter;
    wasAdmitted ||= now?.profile === path && now.phase === "addressing";
    isConnected = await Promise.race([attempt, manager.pause(POLL_SECONDS).then(() => null)]);
  }
  if (isConnected) return null;
  if (wasAdmitted) return "no-address";

  // NetworkManager lists a network for minutes after it has gone, and a hidden one only once it has been tried.
  await manager.scan(adapter.name);
  const network = (await manager.read()).adapter?.networks.find((one) => one.name === name);
  if (network === undefined) return "not-found";
  return network.security === "unsupported" ? "unsupported" : "refused";
}
