/**
 * The routes for the bills that a household has received. They need the owner's session, because a bill shows a
 * name, an address and a debt.
 *
 * @source docs/reference/bills.md, "Delivery"
 */

import { Hono } from "hono";
import { isOwner } from "../access/visitors.ts";
import { refuse } from "../guards.ts";
import type { PageParts } from "../pageParts.ts";

export function billRoutes(parts: PageParts): Hono {
  const app = new Hono();
  app.use(async (context, next) =>
    (await isOwner(context, parts)) ? next() : refuse(context, 401, "PAGE_NOT_SIGNED_IN"),
  );
  app.get("/", async (context) =>
    context.json(await (await import("./readOwnBills.ts")).readOwnBills(parts.modules)),
  );
  app.get("/:hash", async (context) => {
    const file = await (await import("./readOwnBills.ts")).ownBillPdf(
      parts.modules,
      context.req.param("hash"),
    );
    if (file === null) return refuse(context, 404, "PAGE_NO_BILLS");
    context.header("content-type", "application/pdf");
    context.header("content-disposition", `attachment; filename="${file.name.replace(/[^\w.-]/g, "_")}"`);
    return context.body(Uint8Array.from(file.bytes));
  });
  return app;
}
