/**
 * Lets the owner require HTTPS and replace its certificate, and enforces that requirement.
 *
 * @source docs/reference/access.md, "HTTPS"
 */

import { type Context, Hono, type MiddlewareHandler } from "hono";
import * as z from "zod";
import { MAX_PEM_BYTES, replaceCertificate } from "../../app/access/certificates.ts";
import { type OwnerAccess, requireHttps } from "../../app/access/ownerAccess.ts";
import { sessionOf } from "../access/cookies.ts";
import { auditOf, isOwner } from "../access/visitors.ts";
import { isEncrypted, isOverTls } from "../clients.ts";
import { refuse, withValidBody } from "../guards.ts";
import type { PageParts } from "../pageParts.ts";

export type HttpsView = {
  /** True if this request came over the gateway's own HTTPS. */
  readonly isInUse: boolean;
  readonly isRequired: boolean;
  /** Null if the gateway could not store its certificate. */
  readonly certificate: {
    readonly fingerprint: string;
    readonly isOwners: boolean;
    readonly untilMs: number;
  } | null;
};

/** Other gateways and monitors send no secret, and cannot know the certificate. */
const ALWAYS_PLAIN = /^\/(street\/v1\/.*|healthz|readyz)$/;
const FOR_PROGRAMS = /^\/(api\/|page\/|metrics$)/;

/** Sends browsers to HTTPS. A program is refused, so that it does not keep sending its key in the clear. */
export function httpsIfRequired({ modules }: PageParts): MiddlewareHandler {
  return async (context, next) => {
    const { method, path, url } = context.req;
    if (isEncrypted(context) || ALWAYS_PLAIN.test(path)) return next();
    if (!(await modules.household.files.choices()).requiresHttps) return next();
    if (method !== "GET" || FOR_PROGRAMS.test(path)) return refuse(context, 403, "PAGE_HTTPS_REQUIRED");
    const { hostname, port, pathname } = new URL(url);
    return context.redirect(`https://${hostname}:${port || 80}${pathname}`);
  };
}

export async function httpsView(context: Context, { modules, certificate }: PageParts): Promise<HttpsView> {
  const found = await certificate().catch(() => null);
  return {
    isInUse: isOverTls(context),
    isRequired: (await modules.household.files.choices()).requiresHttps,
    certificate: found && {
      fingerprint: found.server.fingerprint256,
      isOwners: found.isOwners,
      untilMs: Date.parse(found.server.validTo),
    },
  };
}

/** The routes work only over HTTPS, which proves that it works, and which keeps a private key from the network. */
export function httpsRoutes(parts: PageParts): Hono {
  const { owner, sessions, modules } = parts;
  const app = new Hono().use(async (context, next) => {
    if (!(await isOwner(context, parts))) return refuse(context, 401, "PAGE_NOT_SIGNED_IN");
    return isOverTls(context) ? next() : refuse(context, 409, "PAGE_HTTPS_REQUIRED");
  });
  const serve = <Asked>(
    path: string,
    schema: z.ZodType<Asked>,
    act: (asked: Asked, access: OwnerAccess, context: Context) => Promise<void>,
  ) =>
    app.post(
      path,
      withValidBody(schema, async (context, asked) => {
        await owner.change(() =>
          act(asked, { files: modules.household.files, audit: auditOf(context, parts) }, context),
        );
        return context.json(await httpsView(context, parts));
      }),
    );
  serve("/require", z.strictObject({ isRequired: z.boolean() }), async ({ isRequired }, access, context) => {
    await requireHttps(access, isRequired);
    // The cookies of the other sessions may have crossed the network in the clear.
    const own = await sessionOf(context, sessions, "owner");
    if (isRequired) await sessions.end(({ id }) => id !== own?.id);
  });
  serve(
    "/certificate",
    z.strictObject({ pem: z.string().max(MAX_PEM_BYTES).nullable() }),
    ({ pem }, access) => replaceCertificate(access, pem, modules.clock.nowMs()),
  );
  return app;
}
