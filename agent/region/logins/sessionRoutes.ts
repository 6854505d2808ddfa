/** The routes with which a browser signs in and out. */
import * as z from "zod";
import { checkedToken, requireOwnOrigin } from "../http/authenticate.ts";
import { jsonBody } from "../http/input.ts";
import { publicRoute, type Route, route } from "../http/route.ts";
import { deleteSessionCookie, sessionCookie, setSessionCookie } from "../http/sessionCookie.ts";
import { type Login, type Region, ROLES } from "../region.ts";
import type { SessionView, SignIn } from "./sessionApi.ts";
import { endSession, startSession } from "./sessions.ts";

const signIn: z.ZodType<SignIn> = z.strictObject({ token: z.string().trim().max(200) });

export function sessionRoutes(): readonly Route[] {
  return [
    publicRoute({ method: "post", path: "/api/v1/session" }, async ({ region, context }) => {
      requireOwnOrigin(context);
      const { token } = await jsonBody(context, signIn, 1_024);
      const login = await checkedToken(context, token);
      setSessionCookie(context, await startSession(region, token));
      region.log.info("region.session.started", { name: login.name, client: context.env.client });
      return sessionView(region, login);
    }),
    route({ method: "get", path: "/session", roles: ROLES }, ({ region, login }) =>
      sessionView(region, login),
    ),
    publicRoute({ method: "delete", path: "/api/v1/session" }, async ({ region, context }) => {
      requireOwnOrigin(context);
      await endSession(region, sessionCookie(context) ?? "");
      deleteSessionCookie(context);
      return {};
    }),
  ];
}

async function sessionView({ database, settings, now }: Region, login: Login): Promise<SessionView> {
  const stored = () => database.query<{ area: string }>("select distinct area from street");
  const areas = login.areas ?? (await stored()).map(({ area }) => area);
  return { login, region: settings, areas: areas.toSorted(), now: new Date(now()).toISOString() };
}
