/** The routes for the clock, the home's display name and the handover sheet. They need the owner or the installer. */

import { type Context, Hono } from "hono";
import { startSession } from "../access/cookies.ts";
import { setupStateFor } from "../access/measurements.ts";
import { isInstaller, isOwner, ownerOrInstaller } from "../access/visitors.ts";
import { refuse, withValidBody } from "../guards.ts";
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
    withValidBody(clockRequest, (context, { nowMs }) =>
      parts.owner.change(() => setTimeAndRenewSessions(context, parts, nowMs)),
    ),
  );
  return app;
}

/** Answers with the setup's state if the browser has a setup session. */
async function setTimeAndRenewSessions(context: Context, parts: PageParts, nowMs: number): Promise<Response> {
  const { modules, sessions } = parts;
  const setupCode = await modules.claimCode();
  const { password, setupReadsFromMs } = await modules.household.files.choices();
  const hasSetup = await isInstaller(context, parts);
  const hasOwner = await isOwner(context, parts);
  // The session may have ended while this request waited for its turn.
  if (!hasSetup && !hasOwner) return refuse(context, 401, "PAGE_NO_SESSION");
  const offsetMs = nowMs - modules.clock.nowMs();
  // An installer must not prolong or revive the day of measurements by setting the clock back.
  if (setupReadsFromMs !== null && offsetMs < 0)
    await modules.household.files.choose({ setupReadsFromMs: Math.round(setupReadsFromMs + offsetMs) });
  await setTime(modules.clock, nowMs);
  modules.logger.info("page.clock.confirmed", { offsetMs });
  // Sessions are dated by the clock, so a long step would end them.
  const renewed = hasSetup ? await startSession(context, sessions, { role: "setup" }) : null;
  if (hasOwner) await startSession(context, sessions, { role: "owner" }, password?.salt);
  if (!hasSetup) return context.json(null);
  if ((await modules.claimCode()) === setupCode) return context.json(await setupStateFor(context, parts));
  // `edso owner reset` has replaced the code and ended all sessions. It runs in another process, and takes no turn.
  await sessions.end(({ id }) => id === renewed?.id);
  return refuse(context, 401, "PAGE_NO_SESSION");
}
