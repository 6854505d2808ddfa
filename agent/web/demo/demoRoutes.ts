/** The shortcuts of the playable demo. Only the demo's process adds them to a web UI, and each needs the link's token. */

import { type Context, Hono } from "hono";
import { Turns } from "../../base/turns.ts";
import { keyHash, type OwnerFiles } from "../../config/stored/ownerFiles.ts";
import { sessionOf, startSession } from "../access/cookies.ts";
import { clientOf } from "../clients.ts";
import { ownPageOnly, refuse } from "../guards.ts";
import type { Owner } from "../owner/owner.ts";
import type { PageModules } from "../pageModules.ts";
import { assetText, pageAssets, serveAsset } from "../shared/assets.ts";

const ACTIONS = [
  "next-interval",
  "cheat",
  "unplug-meter",
  "plug-meter",
  "stop-dso",
  "start-gateway",
] as const;

export type DemoAction = (typeof ACTIONS)[number];

/** What has happened after a button. Homes are given by name. */
export type DemoStory = {
  /** The end of the quarter hour that the story is about, and the DSO that has settled it. */
  readonly endMs: number;
  readonly dso: string;
  /** The sale that a DSO has invented. `amount` is in micro-coins. */
  readonly cheat: Readonly<{
    by: string;
    victim: string;
    wh: number;
    amount: string | null;
    refusedBy: readonly string[];
  }> | null;
  readonly recall: { readonly former: string; readonly by: readonly string[] } | null;
  /** The homes that have sent no reading, and those whose energy was settled late. */
  readonly missing: readonly string[];
  readonly late: readonly string[];
  /** The visitor's first statement line in that block. */
  readonly reference: string | null;
  /** What the gateways have logged about that block. */
  readonly log: readonly string[];
};

export type DemoView = {
  readonly dso: string;
  /** The name of the gateway that the visitor has stopped. */
  readonly stopped: string | null;
  readonly isUnplugged: boolean;
  readonly isSkipping: boolean;
  readonly isPaused: boolean;
  /** The time until the demo ends the quarter hour by itself. Null while it is paused, or nobody watches. */
  readonly nextInSeconds: number | null;
  /** The button whose outcome is not known yet. */
  readonly action: DemoAction | null;
  readonly story: DemoStory | null;
};

export type DemoModules = {
  /** The token is also the owner's password and the passphrase of the admin key. */
  readonly token: string;
  readonly sealedKey: Uint8Array;
  readonly files: OwnerFiles;
  readonly street: {
    view(): DemoView;
    /** Notes that a browser shows the street. */
    watch(): void;
    pause(isPaused: boolean): void;
    act(action: DemoAction): Promise<void>;
  };
  bankStatement(): Promise<string>;
};

export function demoRoutes(demo: DemoModules): NonNullable<PageModules["demoRoutes"]> {
  const { token, street } = demo;
  // Comparing hashes reveals nothing about the token through its timing.
  const hasToken = (context: Context) => keyHash(context.req.query("demo") ?? "") === keyHash(token);
  const signIns = new Turns();
  return ({ owner, sessions }) => {
    const app = new Hono();
    app.get("/", async (context, next) => {
      if (hasToken(context)) return context.html(demoDocument());

      // A link in the manual has no token. A browser that has signed in with it gets its buttons back.
      const visitor = await owner.visitor(await sessionOf(context, sessions, "owner"), undefined);
      return visitor?.as === "owner" ? context.redirect(`/?${new URLSearchParams({ demo: token })}`) : next();
    });
    for (const asset of pageAssets("demo")) app.get(asset.path, (context) => serveAsset(context, asset));
    app.use("/demo/*", ownPageOnly(), async (context, next) =>
      hasToken(context) ? next() : refuse(context, 401, "PAGE_NO_SESSION"),
    );
    app.post("/demo/sign-in", async (context) => {
      const credential = await signIns.take(() => credentialOf(context, owner, demo));
      await startSession(context, sessions, { role: "owner" }, credential);
      return context.json({ sealedKey: Buffer.from(demo.sealedKey).toString("base64") });
    });
    for (const [route, command] of Object.entries(commandsOf(street)))
      app.post(`/demo/${route}`, async (context) => {
        await command();
        return context.json(street.view());
      });
    app.get("/demo/bank-statement.csv", async (context) =>
      context.body(await demo.bankStatement(), 200, { "content-type": "text/csv; charset=utf-8" }),
    );
    return app;
  };
}

function commandsOf(street: DemoModules["street"]): Readonly<Record<string, () => unknown>> {
  return {
    view: () => {},
    watch: () => street.watch(),
    pause: () => street.pause(true),
    resume: () => street.pause(false),
    ...Object.fromEntries(ACTIONS.map((action) => [action, () => street.act(action)])),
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
