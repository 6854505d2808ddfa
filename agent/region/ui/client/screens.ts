/** Lists the screens, and the ones that each role has. The service checks the role again for every request. */

import type { ComponentChildren } from "preact";
import type { SessionView } from "../../logins/sessionApi.ts";
import type { Role } from "../../region.ts";
import { accessLogScreen } from "./screens/accessLog.tsx";
import { deploymentsScreen } from "./screens/deployments.tsx";
import { energyScreen } from "./screens/energy.tsx";
import { exchangeScreen } from "./screens/exchange.tsx";
import { loadScreen } from "./screens/load.tsx";
import { requestsScreen } from "./screens/requests.ts";
import { streetsScreen } from "./screens/streets.tsx";

/** Each screen gets the session, and the item that follows its name in the URL. */
export const SCREENS = {
  streets: streetsScreen,
  deployments: deploymentsScreen,
  energy: energyScreen,
  load: loadScreen,
  requests: requestsScreen,
  exchange: exchangeScreen,
  log: accessLogScreen,
} as const satisfies Record<string, (view: SessionView, item: string) => ComponentChildren>;

type Screen = keyof typeof SCREENS;

/** A role's first screen opens after the sign-in. */
export const TABS: Readonly<Record<Role, readonly [Screen, ...Screen[]]>> = {
  "grid-admin": ["streets", "deployments", "requests", "exchange", "log"],
  regulator: ["energy", "requests", "deployments", "exchange", "log"],
  supplier: ["load", "requests", "exchange"],
};
