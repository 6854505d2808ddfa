/**
 * Keeps secrets off plain HTTP, and lets the owner replace the certificate for HTTPS.
 *
 * @source docs/reference/access.md, "HTTPS"
 */

import { type Context, Hono, type MiddlewareHandler } from "hono";
import * as z from "zod";
import { MAX_PEM_BYTES, replaceCertificate } from "../../app/access/certificates.ts";
import { keyHash } from "../../config/stored/ownerFiles.ts";
import { auditOf, isOwner } from "../access/visitors.ts";
import { bearerKey, isOverTls, isPrivate } from "../clients.ts";
import { refuse, withValidBody } from "../guards.ts";
import type { PageParts } from "../pageParts.ts";

export type HttpsView = {
  /** True if this request came over the gateway's own HTTPS. */
  readonly isInUse: boolean;
  /** Null if the gateway could not store its certificate. */
  readonly certificate: {
    readonly fingerprint: string;
    readonly isOwners: boolean;
    readonly untilMs: number;
  } | null;
};

const certificateRequest = z.strictObject({ pem: z.string().max(MAX_PEM_BYTES).nullable() });

/**
 * Refuses the web UI's actions over plain HTTP, and every API key that the owner has not allowed there. What remains
 * has no session, so it shows only what anybody may see. A redirect would let a program keep sending its key in clear.
 */
export function noPlainSecrets({ modules }: PageParts): MiddlewareHandler {
  return async (context, next) => {
    if (isPrivate(context)) return next();

    const { method, path } = context.req;
    const key = bearerKey(context);
    const { keys } = await modules.household.files.choices();
    const isAction = method !== "GET" && path.startsWith("/page/");
    const needsHttps = keys.some(({ hash, allowsHttp }) => key && hash.endsWith(keyHash(key)) && !allowsHttp);
    return isAction || needsHttps ? refuse(context, 403, "PAGE_HTTPS_REQUIRED") : next();
  };
}

export async function httpsView(context: Context, { certificate }: PageParts): Promise<HttpsView> {
  const found = await certificate().catch(() => null);
  return {
    isInUse: isOverTls(context),
    certificate: found && {
      fingerprint: found.server.fingerprint256,
      isOwners: found.isOwners,
      untilMs: Date.parse(found.server.validTo),
    },
  };
}

/** The route works only over the gateway's own HTTPS, because a proxy would forward the private key in clear. */
export function httpsRoutes(parts: PageParts): Hono {
  const { owner, modules } = parts;
  const app = new Hono().use(async (context, next) => {
    if (!(await isOwner(context, parts))) return refuse(context, 401, "PAGE_NOT_SIGNED_IN");
    return isOverTls(context) ? next() : refuse(context, 409, "PAGE_HTTPS_REQUIRED");
  });
  return app.post(
    "/certificate",
    withValidBody(certificateRequest, async (context, { pem }) => {
      const access = { files: modules.household.files, audit: auditOf(context, parts) };
      await owner.change(() => replaceCertificate(access, pem, modules.clock.nowMs()));
      return context.json(await httpsView(context, parts));
    }),
  );
}
