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
  "cut-internet",
  "restore-internet",
] as const;

export type DemoAction = (typeof ACTIONS)[number];

/** The energy that a home has bought from its neighbours or sold to them, and its price in micro-coins. */
export type LateTrade = { readonly wh: number; readonly amount: string };

/** The trades that the final settlement has made with readings that were delivered late. */
export type LateTrades = {
  readonly homes: readonly Readonly<{
    name: string;
    fromMs: number;
    toMs: number;
    bought: LateTrade;
    sold: LateTrade;
  }>[];
  /** What the neighbours' late energy has added to the visitor's account, in micro-coins. */
  readonly ownChange: string;
};

/** What has happened after a button. Homes are given by name. */
export type DemoStory = {
  /** The end of the quarter hour that the story is about, and the DSO that has settled it. */
  readonly endMs: number;
  readonly dso: string;
  /** The number of other gateways that have recomputed and stored that block. */
  readonly checkedBy: number;
  /** The sale that a DSO has invented. `amount` is in micro-coins. */
  readonly cheat: Readonly<{
    by: string;
    victim: string;
    wh: number;
    amount: string | null;
    refusedBy: readonly string[];
  }> | null;
  readonly recall: { readonly former: string; readonly by: readonly string[] } | null;
  /** The homes that have sent no reading, and those whose unread energy was settled late. */
  readonly missing: readonly string[];
  readonly late: readonly string[];
  readonly lateTrades: LateTrades | null;
  /** The visitor's first statement line in that block. */
  readonly reference: string | null;
  /** What the gateways have logged about that block. */
  readonly log: readonly string[];
};

export type DemoView = {
  readonly dso: string;
  /** The name of the gateway that the visitor has stopped. */
  readonly stopped: string | null;
  /** The name of the neighbour whose internet the visitor has cut. */
  readonly withoutInternet: string | null;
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
  const password = new DemoPassword(demo);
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
      const credential = await password.credential(context, owner);
      await startSession(context, sessions, { role: "owner" }, credential);
      return context.json({ sealedKey: Buffer.from(demo.sealedKey).toString("base64") });
    });
    app.post("/demo/password", async (context) => context.json({ isToken: await password.isToken() }));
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

/** The owner's password, which is the link's token until the visitor changes it. */
class DemoPassword {
  readonly #demo: DemoModules;
  readonly #signIns = new Turns();
  /** Each password gets a salt of its own, so the salt shows a change. */
  #tokenSalt: string | undefined;

  constructor(demo: DemoModules) {
    this.#demo = demo;
  }

  /** Sets the password at the first visit. The link still signs in after the visitor has changed it. */
  credential(context: Context, owner: Owner): Promise<string | undefined> {
    const { files, token } = this.#demo;
    return this.#signIns.take(async () => {
      if ((await this.#salt()) === undefined) {
        const claim = { code: await files.newCode(), password: token, isOpen: true, recoveryCode: null };
        await owner.claim(claim, clientOf(context));
        this.#tokenSalt = await this.#salt();
      }
      return this.#salt();
    });
  }

  async isToken(): Promise<boolean> {
    return this.#tokenSalt !== undefined && this.#tokenSalt === (await this.#salt());
  }

  async #salt(): Promise<string | undefined> {
    return (await this.#demo.files.choices()).password?.salt;
  }
}
