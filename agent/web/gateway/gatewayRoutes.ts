/** The routes for the clock, the home's display name and the handover sheet. They need the owner or the installer. */

import { type Context, Hono } from "hono";
import { startSession } from "../access/cookies.ts";
import { isInstaller, isOwner, ownerOrInstaller } from "../access/visitors.ts";
import { withValidBody } from "../guards.ts";
import type { PageParts } from "../pageParts.ts";
import { clockRequest, detailsRequest } from "../requestSchemas.ts";
import { gatewayView } from "./gatewayView.ts";
import { setTime } from "./setTime.ts";

export function gatewayRoutes(parts: PageParts): Hono {
  const { installer } = parts;
  const app = new Hono().use(ownerOrInstaller(parts));
  app.get("/", async (context) => context.json(await gatewayView(parts)));
  app.post(
    "/",
    withValidBody(detailsRequest, async (context, details) => {
      await installer.describe(details);
      return context.json(await gatewayView(parts));
    }),
  );
  app.post(
    "/clock",
    withValidBody(clockRequest, async (context, { nowMs }) => {
      const hasSetup = await parts.owner.change(() => setTimeAndRenewSessions(context, parts, nowMs));
      return context.json(hasSetup ? await installer.state() : null);
    }),
  );
  return app;
}

/** Returns true if the browser has a setup session. */
async function setTimeAndRenewSessions(context: Context, parts: PageParts, nowMs: number): Promise<boolean> {
  const { modules, sessions } = parts;
  const hasSetup = await isInstaller(context, parts);
  const hasOwner = await isOwner(context, parts);
  const credential = (await modules.household.files.choices()).password?.salt;
  const offsetMs = nowMs - modules.clock.nowMs();
  await setTime(modules.clock, nowMs);
  modules.logger.info("page.clock.confirmed", { offsetMs });
  // Sessions are dated by the clock, so a long step would end them.
  if (hasSetup) await startSession(context, sessions, { role: "setup" });
  if (hasOwner) await startSession(context, sessions, { role: "owner" }, credential);
  return hasSetup;
}
