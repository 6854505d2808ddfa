/** The tabs of Settings and Administration, and the routes that belong to each. */

import { ICONS } from "../home/components.tsx";
import { routeParts } from "../shared/route.ts";
import { translated } from "../shared/translated.ts";
import type { Place } from "./frame.tsx";
import { right } from "./session.ts";

/** A tab leads to the first of its routes. */
// biome-ignore format: a row a tab
const TABS = [
  { area: "settings", routes: ["settings"], en: "Connections", de: "Verbindungen", icon: "M9 3v5M15 3v5M6 8h12v3a6 6 0 0 1-12 0zM12 17v4" },
  { area: "settings", routes: ["meters"], en: "Meters", de: "Zähler", icon: "M5 19a9 9 0 1 1 14 0zM12 14l3.5-4.5" },
  { area: "settings", routes: ["backup"], en: "Backup", de: "Sicherung", icon: "M3.5 5h17v4h-17zM5.5 9v10h13V9M10 13h4" },
  { area: "settings", routes: ["updates"], en: "Updates", de: "Updates", icon: "M20 12a8 8 0 1 1-2.5-5.8L20 8.5M20 4v4.5h-4.5" },
  { area: "settings", routes: ["access"], en: "Access", de: "Zugang", icon: "M12 4a4 4 0 1 0 .1 0M4.5 20.5a8 8 0 0 1 15 0" },
  { area: "settings", routes: ["gateway"], en: "Gateway", de: "Gateway", icon: "M3.5 12h17v7h-17zM7 15.5h2M16.5 12V5" },
  { area: "admin", routes: ["admin", "meters/approve", "meters/replace-gateway"], en: "Homes", de: "Haushalte", icon: ICONS.neighbours },
  { area: "admin", routes: ["prices"], en: "Prices", de: "Preise", icon: "M4 4h8l8.5 8.5-8 8L4 12zM8.5 8.5h.1" },
  { area: "admin", routes: ["changes"], en: "Changes", de: "Änderungen", icon: "M4 8h15l-4-4M20 16H5l4 4" },
  { area: "admin", routes: ["backup/keys", "backup/accounts"], en: "Keys", de: "Schlüssel", icon: "M11 12a4 4 0 1 0 0 .1M11 12h10v4M17 12v3" },
] as const;

/** Returns the place of the current route. Only the owner has the tab for the password. */
export function ownerPlace(): Place {
  const [first = "", second] = routeParts();
  const tabOf = (route: string) => TABS.find(({ routes }) => routes.some((one) => one === route));
  const current = tabOf(`${first}/${second}`) ?? tabOf(first) ?? TABS[0];
  const shown = TABS.filter(
    ({ area, routes }) => area === current.area && (routes[0] !== "access" || right.value === "change"),
  );
  const tabs = shown.map((tab) => ({
    href: `#/${tab.routes[0]}`,
    name: translated<string>(tab),
    icon: tab.icon,
    isCurrent: tab === current,
  }));
  return { area: current.area, tabs };
}
