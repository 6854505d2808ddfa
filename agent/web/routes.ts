/** Assembles the web server's routes, and the guards in front of them. */

import { getConnInfo } from "@hono/node-server/conninfo";
import { type Context, Hono } from "hono";
import { storedCertificate } from "../app/access/certificates.ts";
import { adminRoutes } from "./admin/adminRoutes.ts";
import { serveApi } from "./apiRoutes.ts";
import { billRoutes } from "./bills/billRoutes.ts";
import { changeRoutes } from "./changes/changeRoutes.ts";
import { recogniseProxy } from "./clients.ts";
import { gatewayRoutes } from "./gateway/gatewayRoutes.ts";
import {
  answerError,
  limitBody,
  noBrowser,
  ownHostOnly,
  ownPageOnly,
  rateLimit,
  refuse,
  safeHeaders,
} from "./guards.ts";
import { httpsRoutes, noPlainSecrets } from "./https/httpsRoutes.ts";
import { serveManual } from "./manualRoutes.ts";
import { meterRoutes } from "./meters/meterRoutes.ts";
import { ownerRoutes } from "./owner/ownerRoutes.ts";
import type { PageParts } from "./pageParts.ts";
import { priceRoutes } from "./prices/priceRoutes.ts";
import { recoveryRoutes } from "./recovery/recoveryRoutes.ts";
import { settingsRoutes } from "./settings/settingsRoutes.ts";
import { serveSetup } from "./setupRoutes.ts";
import { serveAsset } from "./shared/assets.ts";
import { updateRoutes } from "./updates/updateRoutes.ts";
import { leadToWifiScreen, wifiRoutes } from "./wifi/wifiRoutes.ts";

const API = "/page/v1";

export function pageRoutes(parts: PageParts): Hono {
  const { modules, assets } = parts;
  const app = new Hono();
  app.use(
    safeHeaders(),
    recogniseProxy(modules.proxy),
    rateLimit(),
    leadToWifiScreen(modules.hostname),
    ownHostOnly(modules.hostname, modules.proxy, (name) =>
      Boolean(name && storedCertificate(modules.household.files, "owner")?.server.checkHost(name)),
    ),
    noPlainSecrets(parts),
  );
  if (modules.demoRoutes) app.route("/", modules.demoRoutes(parts));
  for (const asset of assets) app.get(asset.path, (context) => serveAsset(context, asset));
  serveManual(app);
  serveApi(app, parts);
  app.use("/street/*", noBrowser());
  app.all("/street/v1/*", (context) =>
    modules.street(context.req.raw, getConnInfo(context).remote.address ?? ""),
  );
  const billing = billingOnDemand(parts);
  // These routes take uploads, so they check the origin and the size of a request themselves.
  app.all(`${API}/accounts/*`, billing("accounts"));
  app.route(`${API}/updates`, updateRoutes(parts));
  app.route(`${API}/recovery`, recoveryRoutes(parts));
  app.use(`${API}/*`, ownPageOnly(), limitBody());
  app.route(`${API}/owner`, ownerRoutes(parts));
  app.route(`${API}/https`, httpsRoutes(parts));
  app.route(`${API}/prices`, priceRoutes(parts));
  app.route(`${API}/changes`, changeRoutes(parts));
  app.route(`${API}/gateway`, gatewayRoutes(parts));
  app.route(`${API}/settings`, settingsRoutes(parts));
  app.route(`${API}/wifi`, wifiRoutes(parts));
  app.route(`${API}/meters`, meterRoutes(parts));
  app.route(`${API}/admin`, adminRoutes(parts));
  app.route(`${API}/bills`, billRoutes(parts));
  app.all(`${API}/site/*`, billing("site"));
  serveSetup(app, parts, API);
  app.notFound((context) => refuse(context, 404, "PAGE_NO_SUCH_ROUTE"));
  app.onError(answerError(modules.logger));
  return app;
}

/** Loads the billing code on first use, because most gateways never need it. */
function billingOnDemand(
  parts: PageParts,
): (group: "site" | "accounts") => (context: Context) => Promise<Response> {
  let routes: Promise<Readonly<Record<"site" | "accounts", Hono>>> | undefined;
  return (group) => async (context) => {
    routes ??= import("./billingRoutes.ts").then(({ billingRoutes }) => billingRoutes(parts, API));
    return (await routes)[group].fetch(context.req.raw, context.env);
  };
}
