/**
 * The routes of the form for changing prices. They need the owner's session or a setup session. Neither can
 * change a price without the GridAdmin's key file and its passphrase.
 */
import { Hono } from "hono";
import { refuse, withValidBody } from "../guards.ts";
import { ownerSession } from "../owner/ownerRoutes.ts";
import type { PageParts } from "../pageParts.ts";
import { signPricesRequest, typedTariff } from "../requestSchemas.ts";
import { hasSession } from "../session.ts";
import { previewChange, pricesState, signChange } from "./changePrices.ts";

export function priceRoutes({ modules, memory, owner, installer }: PageParts): Hono {
  const app = new Hono();
  app.use(async (context, next) => {
    const isAllowed =
      hasSession(context, memory.sessionKey) ||
      (await owner.visitor(ownerSession(context), undefined))?.as === "owner";
    return isAllowed ? next() : refuse(context, 401, "PAGE_NO_SESSION");
  });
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
