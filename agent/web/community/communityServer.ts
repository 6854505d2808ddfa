/**
 * Serves the accounts screens of a registered community to this computer only. It needs no gateway.
 *
 * @source docs/reference/community.md, "The web UI"
 */

import { randomBytes, timingSafeEqual } from "node:crypto";
import type { Server } from "node:http";
import { createAdaptorServer } from "@hono/node-server";
import { type Context, Hono } from "hono";
import * as z from "zod";
import { openCommunity } from "../../app/community/community.ts";
import { communityAccounting } from "../../app/community/communityAccounting.ts";
import { MAX_OPERATOR_FILE_BYTES } from "../../app/operator/read/readOperatorFile.ts";
import { Turns } from "../../base/turns.ts";
import { endSession, sessionOf, startSession } from "../access/cookies.ts";
import { Sessions } from "../access/sessions.ts";
import type { AccountsHost } from "../accounts/accountsHost.ts";
import { accountsRoutes } from "../accounts/accountsRoutes.ts";
import { communityVersion } from "../accounts/communityVersion.ts";
import { recogniseProxy } from "../clients.ts";
import {
  answerError,
  limitBody,
  ownHostOnly,
  ownPageOnly,
  rateLimit,
  refuse,
  safeHeaders,
  withValidBody,
} from "../guards.ts";
import { listen } from "../listen.ts";
import { serveManual } from "../manualRoutes.ts";
import type { OwnerState } from "../owner/ownerState.ts";
import { pageAssets, serveAsset } from "../shared/assets.ts";

/** `url` contains the access code, which is valid until the server stops. */
export type CommunityServer = { readonly url: string; stop(): Promise<void> };

export type CommunityModules = Pick<AccountsHost, "logger" | "outbound"> & { readonly nowMs: () => number };

const API = "/page/v1";
const ADDRESS = "127.0.0.1";
const CODE_BYTES = 16;

/** @throws PageError `PAGE_PORT_TAKEN`, `PAGE_PORT_FORBIDDEN` */
export async function serveCommunity(
  dataDirectory: string,
  port: number,
  { logger, outbound, nowMs }: CommunityModules,
): Promise<CommunityServer> {
  const code = randomBytes(CODE_BYTES).toString("hex");
  const turns = new Turns();
  const sessions = new Sessions(randomBytes(32), null, nowMs);
  const isOwner = async (context: Context) => (await sessionOf(context, sessions, "owner")) !== null;
  const host: AccountsHost = {
    logger,
    outbound,
    work: new Set(),
    maxUploadBytes: MAX_OPERATOR_FILE_BYTES,
    // A month of 5,000 metering points takes eight workbooks.
    maxTotalUploadBytes: 10 * MAX_OPERATOR_FILE_BYTES,
    proofs: null,
    isOwner,
    version: () => communityVersion(dataDirectory, nowMs()),
    take: (_, act) =>
      turns.take(async () => act(communityAccounting(await openCommunity(dataDirectory, nowMs)))),
  };
  const app = new Hono();
  const accounts = accountsRoutes(host, `${API}/accounts`);
  app.use(safeHeaders(), recogniseProxy(null), rateLimit(), ownHostOnly("localhost", null));
  for (const asset of pageAssets()) app.get(asset.path, (context) => serveAsset(context, asset));
  serveManual(app);
  app.all(`${API}/accounts/*`, (context) => accounts.fetch(context.req.raw, context.env));
  app.use(`${API}/*`, ownPageOnly(), limitBody());
  app.get(`${API}/owner`, async (context) => context.json(stateOf(await isOwner(context))));
  app.post(
    `${API}/owner/sign-in`,
    withValidBody(z.object({ code: z.string() }), async (context, asked) => {
      const given = Buffer.from(asked.code.trim());
      if (given.length !== code.length || !timingSafeEqual(given, Buffer.from(code)))
        return refuse(context, 401, "PAGE_CODE_WRONG");
      await startSession(context, sessions, { role: "owner" });
      return context.json(stateOf(true));
    }),
  );
  app.post(`${API}/owner/sign-out`, async (context) => {
    await endSession(context, sessions, "owner");
    return context.json(stateOf(false));
  });
  app.notFound((context) => refuse(context, 404, "PAGE_NO_SUCH_ROUTE"));
  app.onError(answerError(logger));
  const server = createAdaptorServer({ fetch: app.fetch, overrideGlobalObjects: false }) as Server;
  await listen(server, { kind: "own", port, address: ADDRESS });
  return { url: `http://${ADDRESS}:${port}/#${code}`, stop: () => close(server) };
}

function stateOf(isSignedIn: boolean): OwnerState {
  return {
    isCommunity: true,
    isInStreet: false,
    isInstaller: false,
    hasPassword: false,
    right: isSignedIn ? "change" : null,
    wordKey: "",
    choices: null,
    keys: [],
    visits: [],
  };
}

function close(server: Server): Promise<void> {
  return new Promise((resolve) => {
    server.close(() => resolve());
    server.closeAllConnections();
  });
}
