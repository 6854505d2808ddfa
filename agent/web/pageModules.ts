/** The dependencies that the composition root passes to the web server. */

import type { Hono } from "hono";
import type { RequestedUpdates } from "../app/update/requestedUpdates.ts";
import type { LoadOptions } from "../config/settings/load.ts";
import type { GatewayTools } from "../config/stored/newGateway.ts";
import type { ShortCode } from "../core/membership/shortCode.ts";
import type { Founding } from "../ports/founding.ts";
import type { Invitations } from "../ports/invitations.ts";
import type { Logger } from "../ports/logger.ts";
import type { Outbound } from "../ports/outbound.ts";
import type { RemoteAccess } from "../ports/remoteAccess.ts";
import type { SettableClock } from "../ports/settableClock.ts";
import type { Wifi } from "../ports/wifi.ts";
import type { Sessions } from "./access/sessions.ts";
import type { AccountsModules } from "./accounts/accountsModules.ts";
import type { AdminModules } from "./admin/adminModules.ts";
import type { BillModules } from "./bills/billModules.ts";
import type { HttpsProxy } from "./clients.ts";
import type { HouseholdModules } from "./householdModules.ts";
import type { ScannerTools } from "./meterScanner.ts";
import type { MeterModules } from "./meters/meterModules.ts";
import type { Owner } from "./owner/owner.ts";
import type { AgentState } from "./pageState.ts";
import type { PriceModules } from "./prices/priceModules.ts";
import type { RecoveryModules } from "./recovery/recoveryModules.ts";
import type { SettingsModules } from "./settings/settingsModules.ts";
import type { SiteModules } from "./site/siteQueries.ts";

export type PageModules = {
  readonly household: HouseholdModules;
  readonly site: SiteModules;
  readonly prices: PriceModules;
  readonly accounts: AccountsModules;
  readonly settings: SettingsModules;
  readonly meters: MeterModules;
  readonly recovery: RecoveryModules;
  readonly admin: AdminModules;
  readonly bills: BillModules;
  readonly updates: RequestedUpdates;
  readonly wifi: Wifi;
  readonly remoteAccess: RemoteAccess;
  /** Returns the server that gets the installer's health reports, or null if there is none. */
  reportsHost(): Promise<string | null>;
  readonly outbound: Outbound;
  readonly dataDirectory: string;
  readonly hostname: string;
  readonly proxy: HttpsProxy | null;
  /** Returns this computer's IPv4 addresses on the local network. */
  addresses(): readonly string[];
  readonly clock: SettableClock;
  /** The `openPort` setting of a gateway that has a configuration. */
  readonly openPort: { get(): boolean; set(isAllowed: boolean): Promise<void> };
  /** Turns automatic connections on or off before the agent's first start. */
  setAutomatic(isOn: boolean): Promise<void>;
  readonly bench: ScannerTools;
  /** Creates a household's keys and validates its configuration. */
  readonly gateway: GatewayTools;
  readonly definitions: LoadOptions;
  readonly founding: Founding;
  readonly invitations: Pick<Invitations, "invite"> & {
    join(code: string, addresses: readonly string[], isAutomatic: boolean): Promise<unknown>;
  };
  /** Handles requests from other gateways under `/street/v1/`, and enforces its own limit on their size. */
  street(request: Request, remoteAddress: string): Promise<Response>;
  /** Returns the number of homes that have not received the genesis yet. */
  outstanding(): Promise<number>;
  /** Returns the gateway's current setup code, which changes once it has been used to join a street. */
  claimCode(): Promise<ShortCode>;
  /** Returns the agent's state, or null if the agent is not responding. */
  agentState(): Promise<AgentState | null>;
  readonly logger: Logger;
  /** Only the process of the playable demo sets this. */
  readonly demoRoutes?: (access: { readonly owner: Owner; readonly sessions: Sessions }) => Hono;
};
