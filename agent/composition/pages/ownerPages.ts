/** Assembles the dependencies of the pages on which a gateway is maintained and a street is administered. */

import manifest from "../../../package.json" with { type: "json" };
import { outboundProcess } from "../../adapters/outbound/outboundProcess.ts";
import { reportsUrl } from "../../adapters/systemd/reportsUrl.ts";
import { socketRemoteAccess } from "../../adapters/systemd/socketRemoteAccess.ts";
import { socketUpdater } from "../../adapters/systemd/socketUpdater.ts";
import { socketWifi } from "../../adapters/systemd/socketWifi.ts";
import { RequestedUpdates } from "../../app/update/requestedUpdates.ts";
import type { PageModules } from "../../web/pageModules.ts";
import { adminModules } from "./admin.ts";
import { billModules } from "./bills.ts";
import { meterModules } from "./meters.ts";
import type { PagePlace } from "./pagePlace.ts";
import { recoveryModules } from "./recovery.ts";
import { settingsModules } from "./settings.ts";

export function ownerPages(
  place: PagePlace,
): Pick<
  PageModules,
  | "settings"
  | "meters"
  | "recovery"
  | "admin"
  | "bills"
  | "updates"
  | "wifi"
  | "remoteAccess"
  | "reportsHost"
  | "outbound"
> {
  return {
    outbound: outboundProcess(place),
    settings: settingsModules(place),
    meters: meterModules(place),
    recovery: recoveryModules(place),
    admin: adminModules(place),
    // The owner of a demo or of a second gateway on this computer must not reach the service's logins.
    remoteAccess: place.isService ? socketRemoteAccess() : async () => ({ kind: "unavailable" }),
    reportsHost: async () => (place.isService ? ((await reportsUrl())?.host ?? null) : null),
    bills: billModules(place),
    updates: new RequestedUpdates(socketUpdater(), manifest.version),
    wifi: socketWifi(place.isService ? "/" : null),
  };
}
