/**
 * What the operator of the server can do. These routes are never on the network. A command calls them in its own process,
 * or through the socket of the service that holds the embedded database.
 */
import { Hono } from "hono";
import * as z from "zod";
import { backupStream } from "../backup/writeBackup.ts";
import { jsonBody } from "../http/input.ts";
import { errorResponse } from "../http/responses.ts";
import { areaName } from "../logins/areas.ts";
import { addLogin, listLogins, removeLogin, renewLogin } from "../logins/logins.ts";
import { type Login, type Region, ROLES } from "../region.ts";

/** A supplier may serve every area of a country's grid. */
const MAX_AREAS = 1_000;
const MAX_BODY_BYTES = 65_536;

export const loginName = z
  .string()
  .regex(/^[a-z0-9][a-z0-9._@-]{0,63}$/, "must be 1 to 64 lower-case letters, digits and . _ @ -");

export const newLogin: z.ZodType<Login> = z.strictObject({
  name: loginName,
  role: z.enum(ROLES),
  areas: z.array(areaName).min(1).max(MAX_AREAS).nullable(),
});

/** Returns the routes. `current` returns the region, or throws why it is not open. */
export function operatorApp(current: () => Omit<Region, "verify">): Hono {
  return new Hono()
    .get("/logins", async (context) => context.json({ logins: await listLogins(current()) }))
    .post("/logins", async (context) =>
      context.json(await addLogin(current(), await jsonBody(context, newLogin, MAX_BODY_BYTES))),
    )
    .post("/logins/:name/token", async (context) =>
      context.json(await renewLogin(current(), context.req.param("name"))),
    )
    .delete("/logins/:name", async (context) =>
      context.json(await removeLogin(current(), context.req.param("name"))),
    )
    .get("/backup", () => new Response(backupStream(current())))
    .onError((error, context) => errorResponse(context, error, true));
}
