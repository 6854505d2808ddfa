/**
 * The routes for backups, restores and the spare admin key. Their code is loaded on first use.
 *
 * @source docs/reference/access.md, "Backups and the spare key"
 */

import { type Context, Hono, type MiddlewareHandler } from "hono";
import type * as z from "zod";
import { continueAlone } from "../../app/backup/continueAlone.ts";
import { actsForHousehold, auditOf, isInstaller, isOwner, ownerOrInstaller } from "../access/visitors.ts";
import { addressOf, clientOf, isFromOwnPage, isOverTls } from "../clients.ts";
import { limitBody, ownPageOnly, refuse, rejectSignIn, withValidBody } from "../guards.ts";
import type { PageParts } from "../pageParts.ts";
import { emptyRequest } from "../requestSchemas.ts";
import type { Credential } from "./backupCodes.ts";
import {
  accountsRequest,
  aloneRequest,
  backupRequest,
  codeRequest,
  copyRequest,
  createKeyRequest,
  nameRequest,
  passphraseRequest,
  replaceKeyRequest,
  restoreRequest,
  shownRequest,
  uploadQuery,
} from "./recoveryRequests.ts";

/** A browser uploads a backup in pieces, so that each arrives within the time limit of a request. */
const MAX_PIECE_BYTES = 1_048_576;

export function recoveryRoutes(parts: PageParts): Hono {
  const app = new Hono().use(ownerOrInstaller(parts));
  const restoring = once(async () => new (await import("./restoring.ts")).Restoring(parts));
  app.use("/restore/*", only(parts, isInstaller));
  app.post("/restore/upload", limitBody(MAX_PIECE_BYTES), async (context) => {
    if (!isFromOwnPage(context)) return refuse(context, 403, "PAGE_FOREIGN_ORIGIN");
    const { data: place } = uploadQuery.safeParse(context.req.query());
    if (place === undefined) return refuse(context, 400, "PAGE_BAD_REQUEST");
    await (await restoring()).receive(place, new Uint8Array(await context.req.arrayBuffer()));
    return context.json({});
  });
  app.use(ownPageOnly(), limitBody());
  app.get("/restore", async (context) => context.json((await restoring()).view));
  serve(app, "/restore/open", passphraseRequest, async (_, context) =>
    (await restoring()).open(await parts.secrets.field(context, "passphrase")),
  );
  serve(app, "/restore/start", restoreRequest, async (asked, context) => {
    // The browser has accepted only the present certificate, and would lose the gateway in the middle of the wizard.
    if (isOverTls(context)) parts.keptPems.set(addressOf(context), (await parts.certificate()).pem);
    return (await restoring()).start(asked, auditOf(context, parts));
  });
  app.get("/", async (context) =>
    context.json(await (await import("./recoveryView.ts")).recoveryView(parts)),
  );
  app.post("/alone", only(parts, actsForHousehold));
  serve(app, "/alone", aloneRequest, async ({ lastBill }, context) => {
    if (lastBill !== undefined) await (await import("./noteLastBill.ts")).noteLastBill(parts, lastBill);
    const restored = { dataDirectory: parts.modules.dataDirectory, hasLastBill: lastBill !== undefined };
    await continueAlone(parts.modules.recovery.agent(), restored, auditOf(context, parts));
  });
  serveBackups(app, parts);
  serveKeys(app, parts);
  serveAccounts(app, parts);
  return app;
}

function serveBackups(app: Hono, parts: PageParts): void {
  const backups = once(async () => new (await import("./backups.ts")).Backups(parts));
  serveWithPassword(app, parts, "/backup", backupRequest, async ({ phoneKey }, context, credential) => {
    const offered = await (await backups()).offer((await parts.backupCodes()).forFile(credential), phoneKey);
    await auditOf(context, parts)({ action: "backup-made" });
    return offered;
  });
  app.get("/backup/:ticket", async (context) => (await backups()).download(context));

  // A setup code is on a sheet that others may have seen, so it gets no neighbour's backup.
  app.on(["GET", "POST"], "/copies", only(parts, isOwner));
  app.get("/copies", async (context) => context.json(await (await backups()).copiedHomes()));
  serveWithPassword(app, parts, "/copies", copyRequest, async ({ name }, context) =>
    (await backups()).offerCopy(name, auditOf(context, parts)),
  );

  serveWithPassword(
    app,
    parts,
    "/code",
    codeRequest,
    async ({ phoneKey, isNewCode = false }, _, credential) => {
      const { sealFor } = await import("./backupCodes.ts");
      return {
        sealedCode: sealFor(phoneKey, await (await parts.backupCodes()).forSheet(credential, isNewCode)),
      };
    },
  );
  serve(app, "/code/shown", shownRequest, async ({ codeStart, isKept }, context) => {
    // An installer must not be able to make its own code count as the household's.
    const isHouseholds = isKept && (await isOwner(context, parts));
    await (await parts.backupCodes()).shown(codeStart, isHouseholds, auditOf(context, parts));
  });
}

function serveKeys(app: Hono, parts: PageParts): void {
  const keys = () => import("./spareKeys.ts");
  const passphrase = (context: Context) => parts.secrets.field(context, "passphrase");
  app.get("/keys", async (context) => context.json(await (await keys()).keysView(parts)));
  const spare = (context: Context) => parts.secrets.field(context, "spare");
  serve(app, "/keys/create", createKeyRequest, async (asked, context) =>
    (await keys()).createAdminKey(
      parts,
      { ...asked, spare: await spare(context) },
      await passphrase(context),
    ),
  );
  serve(app, "/keys/name", nameRequest, async (asked, context) => {
    await (await keys()).nameKey(parts, asked, await passphrase(context));
    await auditOf(context, parts)({ action: "spare-key-named" });
  });
  serve(app, "/keys/take-over", replaceKeyRequest, async (asked, context) => {
    await (await keys()).replaceKey(
      parts,
      { ...asked, spare: await spare(context) },
      await passphrase(context),
    );
    await auditOf(context, parts)({ action: "spare-key-used" });
  });
}

function serveAccounts(app: Hono, parts: PageParts): void {
  const accounts = () => import("./takeOverAccounts.ts");
  serve(app, "/accounts/take-over", accountsRequest, async (asked, context) => {
    const review = await (await accounts()).takeOverAccounts(
      parts,
      asked,
      await parts.secrets.field(context, "passphrase"),
    );
    if (review === null && asked.digest !== undefined)
      await auditOf(context, parts)({ action: "accounts-taken-over" });
    return review;
  });
  app.post("/accounts/reconciled", only(parts, isOwner));
  serve(app, "/accounts/reconciled", emptyRequest, async () => (await accounts()).reconcile(parts));
}

function serve<Asked>(
  app: Hono,
  path: string,
  schema: z.ZodType<Asked>,
  act: (asked: Asked, context: Context) => Promise<unknown>,
): void {
  app.post(
    path,
    withValidBody(schema, async (context, asked) => context.json((await act(asked, context)) ?? null)),
  );
}

/** A backup contains a gateway's keys, so a session is enough only while the household has no password. */
function serveWithPassword<Asked extends { readonly password?: string | undefined }>(
  app: Hono,
  parts: PageParts,
  path: string,
  schema: z.ZodType<Asked>,
  act: (asked: Asked, context: Context, credential: Credential) => Promise<unknown>,
): void {
  const answer = async (context: Context, asked: Asked) => {
    const { password } = await parts.modules.household.files.choices();
    if (password === null) return context.json(await act(asked, context, null));

    const typed = asked.password === undefined ? "" : await parts.secrets.field(context, "password");
    const verdict = await parts.owner.checkPassword(typed, clientOf(context));
    if (verdict.kind !== "open")
      return rejectSignIn(context, verdict, "PAGE_PASSWORD_WRONG", parts.modules.logger);
    return context.json(await act(asked, context, verdict.credential));
  };
  app.post(path, withValidBody(schema, answer));
}

function only(parts: PageParts, hasRole: typeof isOwner): MiddlewareHandler {
  return async (context, next) =>
    (await hasRole(context, parts)) ? next() : refuse(context, 401, "PAGE_NO_SESSION");
}

function once<Value>(load: () => Promise<Value>): () => Promise<Value> {
  let loaded: Promise<Value> | undefined;
  return () => (loaded ??= load());
}
