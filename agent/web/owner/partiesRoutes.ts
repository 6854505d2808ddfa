/** The routes with which the owner sees who has access, and limits the installer. None of them adds a login or a key. */

import { type Context, Hono } from "hono";
import * as z from "zod";
import {
  allowMeasurements,
  type InstallerAccess,
  removeInstaller,
  setLoginTimes,
} from "../../app/access/installerAccess.ts";
import { allowReports } from "../../app/fleet/reportsChoice.ts";
import type { LoginTimes } from "../../ports/remoteAccess.ts";
import { partiesView } from "../access/partiesView.ts";
import { auditOf, isOwner } from "../access/visitors.ts";
import { clientOf } from "../clients.ts";
import { refuse, rejectSignIn, withValidBody } from "../guards.ts";
import type { PageParts } from "../pageParts.ts";
import { signInRequest } from "../requestSchemas.ts";
import type { Owner } from "./owner.ts";

const switchRequest = z.strictObject({ isAllowed: z.boolean() });
const loginsRequest = z.strictObject({ loginTimes: z.enum(["always", "open", "closed"]) });
const removeRequest = signInRequest.extend({ keepsUpdates: z.boolean() });

export function partiesRoutes(parts: PageParts): Hono {
  const { owner, secrets, modules } = parts;
  const app = new Hono().use(async (context, next) =>
    (await isOwner(context, parts)) ? next() : refuse(context, 401, "PAGE_NOT_SIGNED_IN"),
  );
  const answer = async (context: Context) => context.json(await partiesView(modules));

  app.get("/", answer);

  app.post(
    "/measurements",
    withValidBody(switchRequest, async (context, { isAllowed }) => {
      const fromMs = isAllowed ? modules.clock.nowMs() : null;
      await owner.change(() => allowMeasurements(accessOf(context, parts), fromMs));
      return answer(context);
    }),
  );

  app.post(
    "/reports",
    withValidBody(switchRequest, async (context, { isAllowed }) => {
      await owner.change(() => allowReports(accessOf(context, parts), isAllowed));
      return answer(context);
    }),
  );

  app.post(
    "/logins",
    withValidBody(loginsRequest, async (context, { loginTimes }) => {
      await owner.change(() => chooseLoginTimes(owner, accessOf(context, parts), loginTimes));
      return answer(context);
    }),
  );

  app.post(
    "/remove-installer",
    withValidBody(removeRequest, async (context, { keepsUpdates }) => {
      // Only the SD card can undo a removal, so a copied session must not be enough.
      const verdict = await owner.checkPassword(await secrets.field(context, "password"), clientOf(context));
      if (verdict.kind !== "open")
        return rejectSignIn(context, verdict, "PAGE_PASSWORD_WRONG", modules.logger);

      await owner.change(async () => {
        // Root could also read a code that is only in memory. A failed removal may have ended the logins too.
        const codes = await parts.backupCodes();
        await removeInstaller(accessOf(context, parts), keepsUpdates).finally(() => codes.discardDrawn());

        await owner.noteLoginTimesChosen();
      });
      return answer(context);
    }),
  );
  return app;
}

async function chooseLoginTimes(
  owner: Owner,
  access: InstallerAccess,
  kind: LoginTimes["kind"],
): Promise<void> {
  // Opening support does not decide whether the logins work without it.
  if (kind === "open") return setLoginTimes(access, kind);

  if (await owner.asksLoginTimes()) return owner.answerLoginTimes(access, kind);
  await setLoginTimes(access, kind);
  await owner.noteLoginTimesChosen();
}

function accessOf(context: Context, parts: PageParts): InstallerAccess {
  return {
    files: parts.modules.household.files,
    audit: auditOf(context, parts),
    remote: parts.modules.remoteAccess,
    endSetupSessions: () => parts.sessions.end(({ role }) => role === "setup"),
  };
}
