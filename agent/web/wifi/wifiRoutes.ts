/** The routes for the gateway's Wi-Fi. They need the owner or the installer, and also work before there is a street. */

import { Hono, type MiddlewareHandler } from "hono";
import * as z from "zod";
import { changeWifi, searchWifi } from "../../app/settings/changeWifi.ts";
import { localName } from "../../config/stored/ownNames.ts";
import { HOTSPOT_ADDRESS, type Hotspot, type WifiState } from "../../core/installation/wifi.ts";
import { auditOf, ownerOrInstaller } from "../access/visitors.ts";
import { ownAddressOf } from "../clients.ts";
import { withValidBody } from "../guards.ts";
import { isOwnHost } from "../hosts.ts";
import type { PageParts } from "../pageParts.ts";

export type WifiView = {
  /** Null if edso does not control the Wi-Fi of this computer. */
  readonly state: WifiState | null;
  readonly hotspot: Hotspot | null;
  readonly hostname: string;
};

const SCREEN = "/#/wifi";
const joinRequest = z.strictObject({ name: z.string().max(300), password: z.string().optional() });

export function wifiRoutes(parts: PageParts): Hono {
  const { wifi, hostname } = parts.modules;
  const app = new Hono().use(ownerOrInstaller(parts));

  app.get("/", async (context) => {
    const view: WifiView = {
      state: await wifi.state(),
      hotspot: await wifi.hotspot(),
      hostname: localName(hostname),
    };
    return context.json(view);
  });

  app.post("/scan", async (context) => {
    await searchWifi(wifi);
    return context.json({});
  });

  app.post(
    "/join",
    withValidBody(joinRequest, async (context, { name, password: sealed }) => {
      const password = sealed === undefined ? null : await parts.secrets.field(context, "password");
      await changeWifi(wifi, { name, password });
      await auditOf(context, parts)({ action: "settings-changed", subject: "wifi" });
      return context.json({});
    }),
  );
  return app;
}

/**
 * Leads to the Wi-Fi screen from the address on the label. In the gateway's own network it does so from every other
 * site too, so that a phone's test for internet access offers that screen.
 */
export function leadToWifiScreen(hostname: string): MiddlewareHandler {
  return async (context, next) => {
    const isForOtherSite = () => !isOwnHost(context.req.header("host") ?? "", hostname);
    if (ownAddressOf(context) === HOTSPOT_ADDRESS && isForOtherSite())
      return context.redirect(`http://${HOTSPOT_ADDRESS}${SCREEN}`);

    return context.req.path === "/wifi" ? context.redirect(SCREEN) : next();
  };
}
