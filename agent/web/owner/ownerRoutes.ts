/** The routes for the first run, for signing in and out, and for the owner's settings. */
import { type Context, Hono } from "hono";
import type * as z from "zod";
import { keepsSiteAccounts } from "../../config/stored/siteFiles.ts";
import { remoteClient } from "../clients.ts";
import { refuse, rejectSignIn, withValidBody } from "../guards.ts";
import type { SignInVerdict } from "../lockout.ts";
import type { PageParts } from "../pageParts.ts";
import { choicesRequest, claimRequest, keyRequest, signInRequest } from "../requestSchemas.ts";
import { deleteSessionCookie, hasSession, sessionCookie, setSessionCookie } from "../session.ts";
import { OWNER_SESSION_SECONDS, type Owner, type Visitor } from "./owner.ts";
import type { OwnerState } from "./ownerState.ts";

export function ownerRoutes(parts: PageParts): Hono {
  const { owner, installer, modules } = parts;
  const app = new Hono();
  const opened = (sealed: string) => installer.decrypt(Buffer.from(sealed, "base64"));
  const letIn = async (context: Context, verdict: SignInVerdict, wrong: string) => {
    if (verdict.kind !== "open") return rejectSignIn(context, verdict, wrong, modules.logger);
    return context.json(await stateOf(context, parts, await startOwnerSession(context, owner)));
  };
  app.get("/", async (context) => context.json(await stateOf(context, parts)));
  app.post(
    "/claim",
    withValidBody(claimRequest, async (context, { code, password, isOpen }) =>
      letIn(
        context,
        await owner.claim(code, opened(password), isOpen, remoteClient(context)),
        "PAGE_CODE_WRONG",
      ),
    ),
  );
  app.post(
    "/sign-in",
    withValidBody(signInRequest, async (context, { password }) =>
      letIn(context, await owner.signIn(opened(password), remoteClient(context)), "PAGE_PASSWORD_WRONG"),
    ),
  );
  app.post("/sign-out", async (context) => {
    deleteSessionCookie(context, ownerCookie(context));
    return context.json(await stateOf(context, parts, ""));
  });
  serveChoices(app, parts);
  return app;
}

/** Signs the browser in as the owner, and returns the session token. */
export async function startOwnerSession(context: Context, owner: Owner): Promise<string> {
  const session = await owner.newSession();
  setSessionCookie(context, ownerCookie(context), session, OWNER_SESSION_SECONDS);
  return session;
}

/** Viewing without a password is for the home network, so it does not apply behind the proxy. */
export function unlessAnonymousRemote(context: Context, visitor: Visitor | null): Visitor | null {
  return visitor?.as === "anybody" && remoteClient(context) !== null ? null : visitor;
}

/** Returns the session token from the owner's cookie. */
export function ownerSession(context: Context): string | undefined {
  return sessionCookie(context, ownerCookie(context));
}

/**
 * Returns the cookie's name. It includes the port, because browsers share cookies between the ports of a host
 * and several gateways may run on one computer.
 */
function ownerCookie(context: Context): string {
  return `edso_owner${new URL(context.req.url).port}`;
}

function serveChoices(app: Hono, parts: PageParts): void {
  const { owner, modules } = parts;
  const { files } = modules.household;
  const serve = <Asked>(path: string, schema: z.ZodType<Asked>, act: (asked: Asked) => Promise<unknown>) =>
    app.post(
      path,
      withValidBody(schema, async (context, asked) => {
        const visitor = await owner.visitor(ownerSession(context), undefined);
        if (visitor?.as !== "owner") return refuse(context, 401, "PAGE_NOT_SIGNED_IN");
        const newKey = await owner.change(() => act(asked));
        return context.json({ ...(await stateOf(context, parts)), newKey });
      }),
    );
  serve("/choices", choicesRequest, (choice) => files.choose(choice));
  serve("/keys", keyRequest, ({ name }) => files.newKey(name, "look"));
  serve("/keys/remove", keyRequest, async ({ name }) =>
    files.choose({ keys: (await files.choices()).keys.filter((key) => key.name !== name) }),
  );
}

async function stateOf(
  context: Context,
  parts: PageParts,
  session = ownerSession(context),
): Promise<OwnerState> {
  const { owner, accessLog, installer, memory, modules } = parts;
  const { password, isOpen, keepsProfile, keys } = await modules.household.files.choices();
  const visitor = unlessAnonymousRemote(context, await owner.visitor(session, undefined));
  const isOwner = visitor?.as === "owner";
  return {
    isInStreet: modules.household.isInStreet(),
    isSite: keepsSiteAccounts(modules.dataDirectory),
    isInstaller: hasSession(context, memory.sessionKey),
    hasPassword: password !== null,
    right: visitor?.right ?? null,
    wordKey: installer.passphraseKey,
    choices: visitor && { isOpen, keepsProfile },
    keys: isOwner ? keys.map(({ name, right }) => ({ name, right })) : [],
    visits: isOwner ? accessLog.all() : [],
  };
}
