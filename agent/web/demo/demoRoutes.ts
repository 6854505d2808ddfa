/** The shortcuts of the playable demo. Only the demo's process adds them to a web UI, and each needs the link's token. */

import { type Context, Hono } from "hono";
import { Turns } from "../../base/turns.ts";
import { keyHash, type OwnerFiles } from "../../config/stored/ownerFiles.ts";
import { startSession } from "../access/cookies.ts";
import { clientOf } from "../clients.ts";
import { ownPageOnly, refuse } from "../guards.ts";
import type { Owner } from "../owner/owner.ts";
import type { PageModules } from "../pageModules.ts";
import { assetText, pageAssets, serveAsset } from "../shared/assets.ts";

const ACTIONS = ["unplug-meter", "plug-meter", "stop-dso", "start-gateway"] as const;

export type DemoAction = (typeof ACTIONS)[number];

export type DemoView = {
  readonly dso: string;
  /** The name of the gateway that the visitor has stopped. */
  readonly stopped: string | null;
  readonly isUnplugged: boolean;
  readonly isSkipping: boolean;
};

export type DemoModules = {
  /** The token is also the owner's password and the passphrase of the admin key. */
  readonly token: string;
  readonly sealedKey: Uint8Array;
  readonly files: OwnerFiles;
  readonly street: { view(): Promise<DemoView>; act(action: DemoAction): Promise<void> };
  bankStatement(): Promise<string>;
};

export function demoRoutes(demo: DemoModules): NonNullable<PageModules["demoRoutes"]> {
  const { token, street } = demo;
  // Comparing hashes reveals nothing about the token through its timing.
  const hasToken = (context: Context) => keyHash(context.req.query("demo") ?? "") === keyHash(token);
  const signIns = new Turns();
  return ({ owner, sessions }) => {
    const app = new Hono();
    app.get("/", async (context, next) => (hasToken(context) ? context.html(demoDocument()) : next()));
    for (const asset of pageAssets("demo")) app.get(asset.path, (context) => serveAsset(context, asset));
    app.use("/demo/*", ownPageOnly(), async (context, next) =>
      hasToken(context) ? next() : refuse(context, 401, "PAGE_NO_SESSION"),
    );
    app.post("/demo/sign-in", async (context) => {
      const credential = await signIns.take(() => credentialOf(context, owner, demo));
      await startSession(context, sessions, { role: "owner" }, credential);
      return context.json({ sealedKey: Buffer.from(demo.sealedKey).toString("base64") });
    });
    app.post("/demo/view", async (context) => context.json(await street.view()));
    for (const action of ACTIONS)
      app.post(`/demo/${action}`, async (context) => {
        await street.act(action);
        return context.json(await street.view());
      });
    app.get("/demo/bank-statement.csv", async (context) =>
      context.body(await demo.bankStatement(), 200, { "content-type": "text/csv; charset=utf-8" }),
    );
    return app;
  };
}

/** The demo's script loads the usual one after it has signed in. */
function demoDocument(): string {
  return assetText("/")
    .replace("/page.js", "/demo.js")
    .replace("</head>", '<link rel="stylesheet" href="/demo.style.css"></head>');
}

/** Sets the password at the first visit. The link still signs in after the visitor has changed it. */
async function credentialOf(context: Context, owner: Owner, { files, token }: DemoModules) {
  if ((await files.choices()).password === null) {
    const claim = { code: await files.newCode(), password: token, isOpen: true, recoveryCode: null };
    await owner.claim(claim, clientOf(context));
  }
  return (await files.choices()).password?.salt;
}
