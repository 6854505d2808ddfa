/** Moves the gateway to another Wi-Fi network, and returns it to the earlier one if that fails. */
import { randomUUID } from "node:crypto";
import { existsSync, rmSync } from "node:fs";
import { join } from "node:path";
import type { WifiCause, WifiChoice } from "../../agent/core/installation/wifi.ts";
import { connect, isHotspotOpen, isJoined, observe, type System } from "./adapter.ts";
import { closeHotspot, openHotspot } from "./hotspot.ts";
import type { Devices } from "./networkManager.ts";
import { type NewProfile, removeOtherProfiles, storeProfile, TRIAL, writeTrial } from "./profiles.ts";
import { readState, updateState } from "./storedFiles.ts";

/** Describes a network by what the last search has found. One that was not found may be hidden. */
export function newProfile(root: string, choice: WifiChoice): NewProfile {
  const found = readState(root).networks.find(({ name }) => name === choice.name);
  return {
    ...choice,
    uuid: randomUUID(),
    isHidden: found === undefined,
    isWpa3Only: found?.security === "wpa3",
  };
}

/**
 * Tries a network, and stores it only once it has given the gateway an address. Until then nothing on the SD card
 * changes, so a power cut leaves the earlier network.
 */
export async function changeNetwork(system: System, choice: WifiChoice): Promise<void> {
  const { root } = system;
  const profile = newProfile(root, choice);
  const path = await writeTrial(root, profile);

  await switchTo(system, { path, name: choice.name }, async (hasWorked) => {
    // The stored profile has the trial's UUID, so NetworkManager keeps the connection.
    if (hasWorked)
      await removeOtherProfiles(root, choice.name, await storeProfile(root, profile, "preferred"));
    rmSync(path);
  });
}

/**
 * Connects with a profile that has just been written, and publishes the outcome.
 *
 * @param conclude changes the profiles' files after the attempt
 */
export async function switchTo(
  system: System,
  profile: { readonly path: string; readonly name: string },
  conclude: (hasWorked: boolean) => Promise<void>,
): Promise<void> {
  const { root, manager } = system;
  const { name } = profile;
  const before = await manager.read();
  await manager.reload();

  const cause = await connect(system, profile);
  await conclude(cause === null);
  await manager.reload();

  if (cause === null) await closeHotspot(system);
  else await restore(system, before);

  await observe(system);
  await updateState(root, { change: { name, outcome: cause ?? "joined" } });
  system.log(outcomeText(name, cause));
}

/** Ends a trial whose process has been killed. The caller holds the lock, so no trial is running. */
export async function endInterruptedChange({ root, manager }: System): Promise<void> {
  const { change } = readState(root);
  if (change?.outcome === "trying")
    await updateState(root, { change: { ...change, outcome: "interrupted" } });

  if (!existsSync(join(root, TRIAL))) return;
  rmSync(join(root, TRIAL));
  await manager.reload();
}

async function restore(system: System, before: Devices): Promise<void> {
  const { adapter } = before;
  if (adapter?.profile == null) return;

  if (isHotspotOpen(system, before)) await openHotspot(system, adapter.name);
  else if (isJoined(system, before)) await system.manager.activate(adapter.profile, adapter.name);
}

function outcomeText(name: string, cause: WifiCause | null): string {
  const network = `the Wi-Fi network ${JSON.stringify(name)}`;
  return cause === null
    ? `The gateway has joined ${network}.`
    : `The gateway could not join ${network}: ${cause}.`;
}
