/** The German texts about the hotspot. */
import type { enHotspot } from "./enHotspot.ts";

export const deHotspot: typeof enHotspot = {
  hotspotOpens: (name) =>
    `Nach etwa fünf Minuten ohne Netz öffnet das Gateway sein eigenes WLAN ${name}. Verbinden Sie sich mit dem Passwort`,
  hotspotPage: (address) => `und wählen Sie unter ${address} Ihr Netz.`,
};
