/** The routes for the clock, the home's display name and the handover sheet. They need the owner or the installer. */
import { type Context, Hono } from "hono";
import { refuse, withValidBody } from "../guards.ts";
import { ownerSession, startOwnerSession } from "../owner/ownerRoutes.ts";
import type { PageParts } from "../pageParts.ts";
import { clockRequest, detailsRequest } from "../requestSchemas.ts";
import { hasSession, startSession } from "../session.ts";
import { gatewayView } from "./gatewayView.ts";
import { setTime } from "./setTime.ts";

export function gatewayRoutes(parts: PageParts): Hono {
  const { modules, memory, owner, installer } = parts;
  const app = new Hono();
  const sessionsOf = async (context: Context) => ({
    isInstaller: hasSession(context, memory.sessionKey),
    isOwner: (await owner.visitor(ownerSession(context), undefined))?.as === "owner",
  });
  app.use(async (context, next) => {
    const { isInstaller, isOwner } = await sessionsOf(context);
    return isInstaller || isOwner ? next() : refuse(context, 401, "PAGE_NO_SESSION");
  });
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
      const { isInstaller, isOwner } = await sessionsOf(context);
      const offsetMs = nowMs - modules.clock.nowMs();
      await setTime(modules.clock, nowMs);
      modules.logger.info("page.clock.confirmed", { offsetMs });
      // Sessions are dated by the clock, so a long step would end them.
      if (isInstaller) startSession(context, memory.sessionKey);
      if (isOwner) await startOwnerSession(context, owner);
      return context.json(isInstaller ? await installer.state() : null);
    }),
  );
  return app;
}
