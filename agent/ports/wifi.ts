/** The web UI's access to the gateway's Wi-Fi, which a service with privileges controls for it. */
import type { Hotspot, WifiChoice, WifiState } from "../core/installation/wifi.ts";

/** `scan` searches for networks, and `join` tries one and keeps it if it works. */
export type WifiRequest = { readonly kind: "scan" } | ({ readonly kind: "join" } & WifiChoice);

export type Wifi = {
  /** Returns null if edso does not control the Wi-Fi of this computer. */
  state(): Promise<WifiState | null>;
  /** Returns null if the gateway has no network of its own. */
  hotspot(): Promise<Hotspot | null>;
  /** Resolves when a search has ended, or before a change begins. The state has the result. */
  request(request: WifiRequest): Promise<"accepted" | "busy" | "unavailable">;
};
