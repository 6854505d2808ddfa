/** Lists the screens, and the ones that each role has. The service checks the role again for every request. */
import type { Child } from "../../../ui/shared/dom.ts";
import type { SessionView } from "../../logins/sessionApi.ts";
import type { Role } from "../../region.ts";
import { accessLogScreen } from "./screens/accessLog.ts";
import { deploymentsScreen } from "./screens/deployments.ts";
import { energyScreen } from "./screens/energy.ts";
import { exchangeScreen } from "./screens/exchange.ts";
import { loadScreen } from "./screens/load.ts";
import { requestsScreen } from "./screens/requests.ts";
import { streetsScreen } from "./screens/streets.ts";

/** Each screen gets the session, and the item that follows its name in the URL. */
export const SCREENS = {
  streets: streetsScreen,
  deployments: deploymentsScreen,
  energy: energyScreen,
  load: loadScreen,
  requests: requestsScreen,
  exchange: exchangeScreen,
  log: accessLogScreen,
} as const satisfies Record<string, (view: SessionView, item: string) => Child>;

type Screen = keyof typeof SCREENS;

/** A role's first screen opens after the sign-in. */
export const TABS: Readonly<Record<Role, readonly [Screen, ...Screen[]]>> = {
  "grid-admin": ["streets", "deployments", "requests", "exchange", "log"],
  regulator: ["energy", "requests", "deployments", "exchange", "log"],
  supplier: ["load", "requests", "exchange"],
};
