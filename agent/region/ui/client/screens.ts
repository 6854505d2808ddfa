/** Lists the screens, and the ones that each role has. The service checks the role again for every request. */

import type { Role } from "../../region.ts";
import { AccessLogScreen } from "./screens/accessLog.tsx";
import { DeploymentsScreen } from "./screens/deployments.tsx";
import { EnergyScreen } from "./screens/energy.tsx";
import { ExchangeScreen } from "./screens/exchange.tsx";
import { LoadScreen } from "./screens/load.tsx";
import { RequestsScreen } from "./screens/requests.tsx";
import { StreetsScreen } from "./screens/streets.tsx";

export const SCREENS = {
  streets: StreetsScreen,
  deployments: DeploymentsScreen,
  energy: EnergyScreen,
  load: LoadScreen,
  requests: RequestsScreen,
  exchange: ExchangeScreen,
  log: AccessLogScreen,
} as const;

type Screen = keyof typeof SCREENS;

/** A role's first screen opens after the sign-in. */
export const TABS: Readonly<Record<Role, readonly [Screen, ...Screen[]]>> = {
  "grid-admin": ["streets", "deployments", "requests", "exchange", "log"],
  regulator: ["energy", "requests", "deployments", "exchange", "log"],
  supplier: ["load", "requests", "exchange"],
};
