/** The routes for the first run, for signing in and out, and for the owner's settings. */

import { type Context, Hono } from "hono";
import type * as z from "zod";
import { validBackupCode } from "../../app/access/ownBackupCode.ts";
import {
  addKey,
  allowHttp,
  allowViewing,
  type OwnerAccess,
  removeKey,
} from "../../app/access/ownerAccess.ts";
import { hasAccounts } from "../../config/stored/accountsFiles.ts";
import { keepsProfile, scopeOfHash } from "../../config/stored/ownerFiles.ts";
import { keepsSiteAccounts } from "../../config/stored/siteFiles.ts";
import { accessView, endSessions } from "../access/accessView.ts";
import { endSession, startSession } from "../access/cookies.ts";
import type { Session } from "../access/sessions.ts";
import { auditOf, isInstaller, isOwner, visitorOf } from "../access/visitors.ts";
import { clientOf, isOverTls } from "../clients.ts";
import { refuse, rejectSignIn, withValidBody } from "../guards.ts";
import type { PageParts } from "../pageParts.ts";
import {
  choicesRequest,
  claimRequest,
  endSessionsRequest,
  keyHttpRequest,
  keyRequest,
  newKeyRequest,
  passwordRequest,
  recoveryCodeRequest,
  signInRequest,
} from "../requestSchemas.ts";
import type { OwnerVerdict } from "./owner.ts";
import type { OwnerState } from "./ownerState.ts";
import { partiesRoutes } from "./partiesRoutes.ts";

export function ownerRoutes(parts: PageParts): Hono {
  const { owner, secrets, sessions, modules } = parts;
  const app = new Hono();
  const letIn = async (context: Context, verdict: OwnerVerdict, wrong = "PAGE_PASSWORD_WRONG") => {
    if (verdict.kind !== "open") return rejectSignIn(context, verdict, wrong, modules.logger);
    const session = await startSession(context, sessions, { role: "owner" }, verdict.credential);
    return context.json(await stateOf(context, parts, session));
  };
  app.get("/", async (context) => context.json(await stateOf(context, parts)));
  app.post(
    "/claim",
    withValidBody(claimRequest, async (context, asked) => {
      const code = await secrets.field(context, "code");
      const password = await secrets.field(context, "password");
      const recoveryCode = asked.recoveryCode ? await secrets.field(context, "recoveryCode") : null;
      const claim = { code, password, recoveryCode, isOpen: asked.isOpen, loginTimes: asked.loginTimes };
      return letIn(context, await owner.claim(claim, clientOf(context)), "PAGE_CODE_WRONG");
    }),
  );
  app.post(
    "/sign-in",
    withValidBody(signInRequest, async (context) => {
      const verdict = await owner.checkPassword(await secrets.field(context, "password"), clientOf(context));
      if (verdict.kind === "open") await auditOf(context, parts)({ action: "signed-in", role: "owner" });
      return letIn(context, verdict);
    }),
  );
  app.post("/sign-out", async (context) => {
    // Whoever signs out expects the browser to have no access left.
    for (const role of ["setup", "owner"] as const)
      if (await endSession(context, sessions, role))
        await auditOf(context, parts)({ action: "signed-out", role });
    return context.json(await stateOf(context, parts, null));
  });
  app.route("/parties", partiesRoutes(parts));
  serveChoices(app, parts);
  serveCredentials(app, parts, letIn);
  return app;
}

/** Wraps a handler that needs the owner's session. */
function forOwner(parts: PageParts, answer: (context: Context) => Promise<Response>) {
  return async (context: Context) =>
    (await isOwner(context, parts)) ? answer(context) : refuse(context, 401, "PAGE_NOT_SIGNED_IN");
}

function serveChoices(app: Hono, parts: PageParts): void {
  const { files } = parts.modules.household;
  const serve = <Asked>(
    path: string,
    schema: z.ZodType<Asked>,
    act: (asked: Asked, access: OwnerAccess) => Promise<unknown>,
  ) => {
    const answer = withValidBody(schema, async (context, asked) => {
      const newKey = await parts.owner.change(() => act(asked, { files, audit: auditOf(context, parts) }));
      return context.json({ ...(await stateOf(context, parts)), newKey });
    });
    app.post(path, forOwner(parts, answer));
  };
  serve("/choices", choicesRequest, (choice, access) =>
    "isOpen" in choice ? allowViewing(access, choice.isOpen) : files.allowProfile(choice.keepsProfile),
  );
  serve("/keys", newKeyRequest, ({ name, scope }, access) =>
    addKey(access, name, scope === "home" ? "home" : "look"),
  );
  serve("/keys/http", keyHttpRequest, ({ name, allowsHttp }, access) => allowHttp(access, name, allowsHttp));
  serve("/keys/remove", keyRequest, ({ name }, access) => removeKey(access, name));
  serve("/sessions/end", endSessionsRequest, ({ ids }, { audit }) => endSessions(parts.sessions, ids, audit));
}

function serveCredentials(
  app: Hono,
  parts: PageParts,
  letIn: (context: Context, verdict: OwnerVerdict) => Promise<Response>,
): void {
  const { owner, secrets } = parts;
  const serve = (
    path: string,
    schema: z.ZodType,
    act: (secret: (name: string) => Promise<string>, context: Context) => Promise<OwnerVerdict>,
  ) => {
    const answer = async (context: Context) =>
      letIn(context, await act((name) => secrets.field(context, name), context));
    app.post(path, forOwner(parts, withValidBody(schema, answer)));
  };
  app.get(
    "/access",
    forOwner(parts, async (context) => context.json(await accessView(context, parts))),
  );
  serve("/password", passwordRequest, async (secret, context) =>
    owner.changePassword(
      await secret("current"),
      await secret("password"),
      await secret("recoveryCode"),
      clientOf(context),
    ),
  );
  serve("/recovery-code", recoveryCodeRequest, async (secret, context) =>
    owner.setRecoveryCode(await secret("password"), await secret("recoveryCode"), clientOf(context)),
  );
}

async function stateOf(context: Context, parts: PageParts, session?: Session | null): Promise<OwnerState> {
  const { accessLog, secrets, modules } = parts;
  const { password, recoveryHash, isOpen, keys } = await modules.household.files.choices();
  const visitor = await visitorOf(context, parts, { session });
  const isOwn = visitor?.as === "owner";
  return {
    isInStreet: modules.household.isInStreet(),
    isSite: keepsSiteAccounts(modules.dataDirectory),
    isOverTls: isOverTls(context),
    isInstaller: await isInstaller(context, parts),
    hasPassword: password !== null,
    asksLoginTimes: await parts.owner.asksLoginTimes(),
    ...(isOwn && {
      hasRecoveryCode: recoveryHash !== null,
      needsBackupCode: (await validBackupCode(modules.household.files)) === null,
      hasMadeAdminKey: parts.memory.keyFiles.length > 0,
      keepsAccounts: hasAccounts(modules.dataDirectory),
    }),
    right: visitor?.right ?? null,
    wordKey: secrets.publicKey,
    choices: visitor && { isOpen, keepsProfile: keepsProfile(modules.household.files.dataDirectory) },
    keys: isOwn
      ? keys.map(({ name, right, hash, allowsHttp }) => ({
          name,
          right,
          allowsHttp,
          scope: scopeOfHash(hash),
        }))
      : [],
    visits: isOwn ? accessLog.all() : [],
  };
}
