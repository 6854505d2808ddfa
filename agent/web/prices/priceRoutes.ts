/**
 * The routes of the form for changing prices. They need the owner's session or a setup session. Neither can
 * change a price without the GridAdmin's key file and its passphrase.
 */
import { type Context, Hono, type MiddlewareHandler } from "hono";
import { refuse, withValidBody } from "../guards.ts";
import { ownerSession } from "../owner/ownerRoutes.ts";
import type { PageParts } from "../pageParts.ts";
import { signPricesRequest, typedTariff } from "../requestSchemas.ts";
import { hasSession } from "../session.ts";
import { previewChange, pricesState, signChange } from "./changePrices.ts";

/** Refuses a request that has neither the owner's session nor a setup session. */
export function ownerOrInstaller(parts: PageParts): MiddlewareHandler {
  return async (context, next) =>
    hasSession(context, parts.memory.sessionKey) || (await isOwner(parts, context))
      ? next()
      : refuse(context, 401, "PAGE_NO_SESSION");
}

export async function isOwner({ owner }: PageParts, context: Context): Promise<boolean> {
  return (await owner.visitor(ownerSession(context), undefined))?.as === "owner";
}

export function priceRoutes(parts: PageParts): Hono {
  const { modules, installer } = parts;
  const app = new Hono().use(ownerOrInstaller(parts));
  app.get("/", async (context) =>
    context.json(await pricesState(modules.prices, context.req.query().timeZone ?? "UTC")),
  );
  app.post(
    "/preview",
    withValidBody(typedTariff, async (context, typed) =>
      context.json(await previewChange(modules.prices, typed)),
    ),
  );
  app.post(
    "/sign",
    withValidBody(signPricesRequest, async (context, asked) => {
      await installer.withSecret(Buffer.from(asked.passphrase, "base64"), (secret) =>
        signChange(modules.prices, asked, secret),
      );
      modules.logger.info("page.prices.signed", { policy: asked.hash });
      return context.json({ hash: asked.hash });
    }),
  );
  return app;
}
