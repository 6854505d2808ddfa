/** The files that the Wi-Fi service keeps for itself, the web UI and status.txt. Only root and edso can open their folders. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import type { WifiState } from "../../agent/core/installation/wifi.ts";
import { isPreparedCard } from "../bootPartition/preparedCard.ts";
import { textIfAny, writeWhole } from "../bootPartition/smallFiles.ts";

/** This socket exists while the web UI can change the Wi-Fi. */
export const REQUEST_SOCKET = "run/edso-wifi-request.sock";
/** The name and the password of the gateway's own network. */
export const HOTSPOT_SETTINGS = "var/lib/edso-wifi/hotspot";
/** The result of reading the card. It exists once the card has been read during this boot. */
export const CARD_REPORT = "run/edso-wifi/card.json";
/** The mode of these files. */
export const READABLE = 0o644;

const STATE = "run/edso-wifi/state.json";

/** The state that the web UI shows, and what one run leaves for the next. The times are seconds since the boot. */
export type KeptState = WifiState & {
  /** The file of the profile that the adapter uses. A network can have several profiles. */
  readonly profile: string | null;
  readonly offlineSinceSeconds: number | null;
  /** When a phone was first seen in the gateway's own network, since that was last opened. */
  readonly visitedSinceSeconds: number | null;
  /** True if edso has turned the radio on. It turns it off again if the gateway has no use for it. */
  readonly isRadioBorrowed: boolean;
};

const AT_BOOT: KeptState = {
  hasAdapter: false,
  hasCable: false,
  joined: null,
  isHotspotOpen: false,
  networks: [],
  failure: null,
  change: null,
  profile: null,
  offlineSinceSeconds: null,
  visitedSinceSeconds: null,
  isRadioBorrowed: false,
};

/** Returns true if the card has been read during this boot, or never will be. */
export function isCardRead(root: string): boolean {
  return existsSync(join(root, CARD_REPORT)) || !isPreparedCard(root);
}

/** Returns the state of this boot. */
export function readState(root: string): KeptState {
  return { ...AT_BOOT, ...JSON.parse(textIfAny(join(root, STATE)) ?? "{}") };
}

/** Changes some fields of the state. */
export async function updateState(root: string, changed: Partial<KeptState>): Promise<void> {
  await writeWhole(join(root, STATE), JSON.stringify({ ...readState(root), ...changed }), READABLE);
}
