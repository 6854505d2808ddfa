/**
 * The routes of the administration area. A setup session can list and invite homes, as it can in the wizard.
 * Everything else needs the owner's session.
 *
 * @source docs/reference/web-ui.md, "Administration"
 */

import { Hono } from "hono";
import type { Audited } from "../../app/access/audit.ts";
import { auditOf, isOwner, ownerOrInstaller } from "../access/visitors.ts";
import { clientOf } from "../clients.ts";
import { refuse, rejectSignIn, withValidBody } from "../guards.ts";
import type { PageParts } from "../pageParts.ts";
import {
  confirmRecoveryRequest,
  type HomeChange,
  homeChange,
  linkChange,
  namedInviteRequest,
  recoveryStep,
  resetRequest,
  signHomeRequest,
  signLinkRequest,
  signRecoveryRequest,
  withdrawRequest,
} from "./adminRequests.ts";

const RECOVERY_ACTIONS = {
  request: "recovery-requested",
  withdraw: "recovery-withdrawn",
  complete: "recovery-signed",
} as const;

const homeActions = () => import("./homeActions.ts");
const recoveryActions = () => import("./recoveryActions.ts");
const regionActions = () => import("./regionActions.ts");
const resetActions = () => import("./resetActions.ts");

export function adminRoutes(parts: PageParts): Hono {
  const { modules } = parts;
  const app = new Hono().use(ownerOrInstaller(parts));
  app.get("/homes", async (context) => context.json(await (await homeActions()).homesView(modules)));
  serveInvitations(app, parts);
  app.use(async (context, next) =>
    (await isOwner(context, parts)) ? next() : refuse(context, 401, "PAGE_NO_SESSION"),
  );
  app.get("/gaps/:name", async (context) =>
    context.json(await (await homeActions()).gapsView(modules, context.req.param("name"))),
  );
  app.get("/moves/:account", async (context) =>
    context.json(await (await homeActions()).moveView(modules, context.req.param("account"))),
  );
  app.post(
    "/review",
    withValidBody(homeChange, async (context, change) =>
      context.json((await (await homeActions()).planHomeChange(modules, change)).review),
    ),
  );
  app.post(
    "/sign",
    withValidBody(signHomeRequest, async (context, asked) => {
      await (await homeActions()).signHomeChange(parts, asked, clientOf(context));
      await auditOf(context, parts)(auditedChange(asked.change));
      return context.json({ hash: asked.hash });
    }),
  );
  serveRegion(app, parts);
  serveRecovery(app, parts);
  serveReset(app, parts);
  return app;
}

function auditedChange(change: HomeChange): Audited {
  if (change.kind === "upgrade") return { action: "protocol-upgraded" };
  return { action: "home-changed", subject: change.kind === "move-out" ? change.account : change.name };
}

function serveRegion(app: Hono, parts: PageParts): void {
  const { modules } = parts;
  app.get("/region", async (context) => context.json(await (await regionActions()).regionPageView(modules)));
  app.get("/region/genesis", async (context) => {
    const { name, bytes } = await (await regionActions()).publicGenesis(modules);
    return context.body(Uint8Array.from(bytes), 200, {
      "content-type": "application/octet-stream",
      "content-disposition": `attachment; filename="${name}"`,
    });
  });
  app.post(
    "/region/review",
    withValidBody(linkChange, async (context, change) =>
      context.json(await (await regionActions()).reviewLink(modules, change)),
    ),
  );
  app.post(
    "/region/sign",
    withValidBody(signLinkRequest, async (context, asked) => {
      await auditOf(context, parts)(await (await regionActions()).signLink(parts, asked, clientOf(context)));
      return context.json({ hash: asked.hash });
    }),
  );
}

function serveRecovery(app: Hono, parts: PageParts): void {
  const { owner, secrets, modules } = parts;
  app.get("/recovery", async (context) =>
    context.json(await (await recoveryActions()).recoveryPageView(modules)),
  );
  app.post(
    "/recovery/review",
    withValidBody(recoveryStep, async (context, step) =>
      context.json((await (await recoveryActions()).planRecoveryStep(modules, step)).review),
    ),
  );
  app.post(
    "/recovery/sign",
    withValidBody(signRecoveryRequest, async (context, asked) => {
      await (await recoveryActions()).signRecoveryStep(parts, asked, clientOf(context));
      await auditOf(context, parts)({ action: RECOVERY_ACTIONS[asked.change.kind] });
      return context.json({ hash: asked.hash });
    }),
  );
  app.post(
    "/recovery/confirm",
    withValidBody(confirmRecoveryRequest, async (context, { id }) => {
      const verdict = await owner.checkPassword(await secrets.field(context, "password"), clientOf(context));
      if (verdict.kind !== "open")
        return rejectSignIn(context, verdict, "PAGE_PASSWORD_WRONG", modules.logger);

      await modules.admin.agent().confirmRecovery({ id });
      await auditOf(context, parts)({ action: "recovery-confirmed" });
      return context.json({ id });
    }),
  );
}

function serveReset(app: Hono, parts: PageParts): void {
  const { owner, secrets, modules } = parts;
  app.get("/reset", async (context) => context.json(await (await resetActions()).resetView(parts)));
  app.post(
    "/reset",
    withValidBody(resetRequest, async (context, asked) => {
      const verdict = await owner.checkPassword(await secrets.field(context, "password"), clientOf(context));
      if (verdict.kind !== "open")
        return rejectSignIn(context, verdict, "PAGE_PASSWORD_WRONG", modules.logger);
      const setupCode = await (await resetActions()).reset(parts, asked);
      // The audit log is deleted with the gateway, so only the system's log can record this.
      modules.logger.info("page.reset.requested", { address: clientOf(context).address });
      return context.json({ setupCode });
    }),
  );
}

function serveInvitations(app: Hono, parts: PageParts): void {
  const { installer, secrets, modules } = parts;
  app.post(
    "/invite",
    withValidBody(namedInviteRequest, async (context, { displayName = "", ...asked }) => {
      const passphrase = await secrets.field(context, "passphrase");
      const invitation = await installer.invite(asked, Buffer.from(asked.sealedKey, "base64"), passphrase);
      const { keepInvitedName } = await import("../../app/founding/invitations/invitedNames.ts");
      await auditOf(context, parts)({ action: "invited", subject: asked.name });
      await keepInvitedName(modules.dataDirectory, asked.name, displayName);
      return context.json({ invitation });
    }),
  );
  app.post(
    "/withdraw",
    withValidBody(withdrawRequest, async (context, { name }) => {
      const { withdrawInvitation } = await import("../../app/founding/invitations/withdrawInvitation.ts");
      await withdrawInvitation(modules.dataDirectory, name);
      await auditOf(context, parts)({ action: "invitation-withdrawn", subject: name });
      return context.json({ name });
    }),
  );
}
