/** Tests access to a household's figures over real HTTP: the first run, passwords, keys, and the commands for SSH. */

import { randomBytes } from "node:crypto";
import { readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { Hono } from "hono";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { resetOwner } from "../../../agent/app/access/ownerAccess.ts";
import {
  CLAIM_CODE_FILE_NAME,
  LABEL_CODE_FILE_NAME,
  ownClaimCode,
  storedClaimCode,
} from "../../../agent/config/stored/claimCodeFile.ts";
import { MAX_KEYS, OwnerFiles } from "../../../agent/config/stored/ownerFiles.ts";
import { MAX_TRANSACTION_BYTES } from "../../../agent/core/ledger/state/transaction.ts";
import { MAX_EVENT_STREAMS } from "../../../agent/web/eventStream.ts";
import { MAX_REQUESTS, rateLimit } from "../../../agent/web/guards.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { edso } from "../../support/commands/cliWorld.ts";
import { withServer } from "../../support/web/apiWorld.ts";
import {
  browserAt,
  householdIn,
  OWN_CODE,
  type PageAnswer,
  type PageWorld,
  withPage,
} from "../../support/web/pageWorld.ts";

const OWNER = "/page/v1/owner";
const NOW = "/api/v1/household/now";
const EVENTS = "/api/v1/household/events";
const PASSWORD = "teapot violin härbour";
const STRANGER = { cookie: "" };

const test = suite("the owner's rights");

test("the first visitor sees nothing and cannot set a password, even with the setup code", () =>
  withPage({}, async (world) => {
    await world.signIn();
    const borrowed = world.cookie().replace("edso_session", `edso_owner${world.server.port}`);
    for (const path of [NOW, EVENTS, "/api/v1/status", "/metrics"])
      assert.is(said(await world.ask(path, undefined, { cookie: borrowed })), "401 PAGE_NOT_SIGNED_IN", path);
    assert.is(said(await claim(world, "")), "409 PAGE_CODE_SPENT");
    await owner(world, "code");
    assert.is(said(await claim(world, OWN_CODE)), "401 PAGE_CODE_WRONG");
    assert.is(said(await signIn(world, "")), "401 PAGE_PASSWORD_WRONG");
    assert.equal(
      [said(await world.ask("/healthz")), said(await world.ask("/readyz"))],
      ["200", "503 API_UNREACHABLE"],
    );
  }));

test("the owner code sets a good password once, and five concurrent guesses lock out all but signed-in phones", () =>
  withPage({}, async (world) => {
    const code = await owner(world, "code");
    assert.is(said(await claim(world, code, "password1234")), "409 PAGE_PASSWORD_WEAK");
    assert.match((await claim(world, code)).headers.get("set-cookie") ?? "", /HttpOnly; SameSite=Strict$/);
    assert.is(said(await claim(world, code)), "409 PAGE_CODE_SPENT");
    assert.is(await filesOf(world).firstCode(), null);
    assert.is(said(await signIn(world, PASSWORD.normalize("NFD"))), "200");
    const guesses = await Promise.all(Array.from({ length: 9 }, () => signIn(world, "wrong")));
    assert.equal(guesses.map(({ status }) => status).sort(), [401, 401, 401, 401, 429, 429, 429, 429, 429]);
    assert.is(said(await signIn(world, PASSWORD)), "429 PAGE_DOOR_CLOSED");
    assert.is(said(await world.ask(NOW)), "200");
  }));

test("the first password ends the installer's setup code and its sessions", () =>
  withPage({}, async (world) => {
    const before = await ownClaimCode(world.directory, () => new Uint8Array(5));
    await world.signIn();
    const installer = { cookie: world.cookie() };
    await claim(world, await owner(world, "code"));
    assert.is((await world.ask("/page/v1/state", undefined, installer)).body, null);
    assert.is.not(await storedClaimCode(world.directory), before);
  }));

test("an owner code whose file a power cut has left behind cannot replace the password that it has set", () =>
  withPage({}, async (world) => {
    const code = await owner(world, "code");
    const file = join(world.directory, "owner", CLAIM_CODE_FILE_NAME);
    const stored = await readFile(file);
    await claim(world, code);
    await writeFile(file, stored);
    assert.is(said(await claim(world, code, "another quiet lantern")), "409 PAGE_CODE_SPENT");
    assert.is(said(await signIn(world, PASSWORD)), "200");
    assert.is(said(await claim(world, await owner(world, "code"))), "200");
  }));

for (const [request, path, body] of [
  [
    "signing in",
    "/page/v1/session",
    ({ sealed }: PageWorld) => sealed("/page/v1/session", { code: OWN_CODE }),
  ],
  ["setting the clock", "/page/v1/gateway/clock", () => ({ nowMs: Date.now() })],
] as const)
  test(`${request} with a label during the first password leaves no setup session`, async () => {
    let meanwhile = async () => {};
    const claimCode = async () => {
      await meanwhile();
      return OWN_CODE;
    };
    const step = async () => "set" as const;
    const clock = { nowMs: Date.now, isSet: async () => true, step, confirm: () => meanwhile() };
    await withPage({ claimCode, clock }, async (world) => {
      await writeFile(join(world.directory, LABEL_CODE_FILE_NAME), `${OWN_CODE}\n`);
      await world.signIn();
      const code = await owner(world, "code");
      let claimed: Promise<PageAnswer> | undefined;
      meanwhile = async () => {
        claimed ??= claim({ ...world, ...browserAt(world.url) }, code);
        // The password waits for this request, so the request cannot wait for the password without a limit.
        await Promise.race([claimed, setTimeout(1_500)]);
        meanwhile = async () => {};
      };
      assert.is((await world.ask(path, await body(world))).status, 200);
      assert.is((await claimed)?.status, 200);
      assert.is((await world.ask(OWNER)).body.isInstaller, false);
    });
  });

test("a reset while the installer sets the clock leaves no setup session", async () => {
  let directory = "";
  let reset = async () => {};
  const claimCode = async () => (await storedClaimCode(directory)) ?? OWN_CODE;
  const step = async () => "set" as const;
  const clock = { nowMs: Date.now, isSet: async () => true, step, confirm: () => reset() };
  await withPage({ claimCode, clock }, async (world) => {
    directory = world.directory;
    await world.signIn();
    reset = async () => void (await owner(world, "reset"));
    assert.is(said(await world.ask("/page/v1/gateway/clock", { nowMs: Date.now() })), "401 PAGE_NO_SESSION");
    assert.is((await world.ask(OWNER)).body.isInstaller, false);
  });
});

test("after an interrupted reset, the gateway shows an owner code that works", () =>
  withPage({}, async (world) => {
    const code = await owner(world, "code");
    const file = join(world.directory, "owner", CLAIM_CODE_FILE_NAME);
    const stored = await readFile(file);
    await claim(world, code);
    await writeFile(file, stored);
    const files = new OwnerFiles(world.directory, randomBytes);
    await resetOwner({ files, audit: () => Promise.reject(new Error("interrupted")) }).catch(() => {});
    assert.is(said(await claim(world, (await files.firstCode()) ?? "")), "200");
  }));

test("a reset ends sessions, keys and open streams at once", () =>
  withPage({}, async (world) => {
    await claim(world, await owner(world, "code"));
    const session = { cookie: world.cookie() };
    const key = bearer(await owner(world, "key", "grafana"));
    const stream = await fetch(`${world.url}${EVENTS}`, { headers: key });
    assert.is(stream.headers.get("content-type"), "text/event-stream");
    await claim(world, await owner(world, "reset"));
    await stream.text();
    for (const headers of [session, key]) assert.is((await world.ask(NOW, undefined, headers)).status, 401);
  }));

test("a refusal of the load profile outlasts the loss of the password's file, and can be withdrawn", () =>
  withPage({}, async (world) => {
    const choose = async (keepsProfile: boolean) =>
      (await world.ask(`${OWNER}/choices`, { keepsProfile })).body.choices.keepsProfile;
    await claim(world, await owner(world, "code"));
    assert.is(await choose(false), false);

    await writeFile(join(world.directory, "owner/choices.json"), "damaged");
    await claim(world, await owner(world, "code"));
    assert.is((await world.ask(OWNER)).body.choices.keepsProfile, false);
    assert.is(await choose(true), true);
  }));

test("a read-only visitor can change nothing, and another website cannot use the owner's session", () =>
  withPage({}, (world) =>
    withServer(world.directory, { head: 3 }, async ({ view }) => {
      const { ask } = world;
      await claim(world, await owner(world, "code"));
      const vote = async (headers: Record<string, string>, candidate = "dep2") =>
        said(await ask("/api/v1/ballot", { candidate }, headers));
      const { newKey } = (await ask(`${OWNER}/keys`, { name: "<b>wall</b>" })).body;
      assert.not.match(await readFile(join(world.directory, "owner/choices.json"), "utf8"), newKey);
      assert.is(await vote(STRANGER), "401 PAGE_NOT_SIGNED_IN");
      await ask(`${OWNER}/choices`, { isOpen: true });
      for (const looker of [STRANGER, bearer(newKey)]) {
        assert.is((await ask("/api/v1/dso", undefined, looker)).status, 200);
        assert.is(await vote(looker), "403 PAGE_LOOK_ONLY");
        assert.is((await ask(`${OWNER}/keys`, { name: "mine" }, looker)).status, 401);
        const { keys, visits } = (await ask(OWNER, undefined, looker)).body;
        assert.equal([keys, visits], [[], []]);
      }
      assert.is((await ask(OWNER)).body.visits[0].name, "<b>wall</b>");
      const foreign = { origin: "http://evil.example" };
      assert.is(await vote(foreign), "403 PAGE_FOREIGN_ORIGIN");
      assert.is(said(await ask(`${OWNER}/choices`, { isOpen: false }, foreign)), "403 PAGE_FOREIGN_ORIGIN");
      assert.is(await vote({}, "x".repeat(300)), "413 API_TOO_LONG");
      assert.is(said(await ask("/api/v1/lines/loan", {})), "404 API_NO_SUCH_ROUTE");
      assert.equal(view.ballots, []);
      for (const changer of [{}, bearer(await owner(world, "key", "bidder", "--change"))])
        assert.is(await vote(changer), "202");
      assert.equal(view.ballots, ["dep2", "dep2"]);
      await ask(`${OWNER}/keys/remove`, { name: "<b>wall</b>" });
      assert.is((await ask(NOW, undefined, bearer(newKey))).status, 401);
      assert.is(await vote({}, "x".repeat(MAX_TRANSACTION_BYTES)), "413 PAGE_TOO_LONG");
    }),
  ));

test("a key reads only its own home unless it is for the whole street, and the list says which", () =>
  withPage({}, (world) =>
    withServer(world.directory, { head: 3 }, async () => {
      await claim(world, await owner(world, "code"));
      const balancesFor = async (...words: string[]) =>
        said(await world.ask("/api/v1/accounts", undefined, bearer(await owner(world, "key", ...words))));
      assert.equal(
        [await balancesFor("audit", "--street"), await balancesFor("wall")],
        ["200", "403 PAGE_HOME_ONLY"],
      );
      await world.ask(`${OWNER}/keys`, { name: "script" });
      assert.equal((await world.ask(OWNER)).body.keys, [
        { name: "audit", right: "look", scope: "street", allowsHttp: false },
        { name: "wall", right: "look", scope: "home", allowsHttp: false },
        { name: "script", right: "look", scope: "home", allowsHttp: false },
      ]);
    }),
  ));

test("the web UI refuses the name of a key that is in use, and the command records that it replaces one", () =>
  withPage({}, async (world) => {
    await claim(world, await owner(world, "code"));
    const create = () => world.ask(`${OWNER}/keys`, { name: "wall" });
    const first = bearer((await create()).body.newKey);
    assert.is((await create()).body.code, "OWNER_KEY_NAME_TAKEN");
    assert.is((await world.ask(NOW, undefined, first)).status, 200);

    await owner(world, "key", "wall");
    assert.is((await world.ask(NOW, undefined, first)).status, 401);
    assert.match(await owner(world, "log"), /key-removed +wall/);
  }));

test("a route that the API has, but the table of audiences lacks, is served to nobody", () =>
  withTemporaryDirectory((directory) => {
    const household = householdIn(directory, { serve: () => async () => Response.json("served") });
    return withPage({ directory, household }, async (world) => {
      const key = bearer(await owner(world, "key", "audit", "--change"));
      assert.is((await world.ask("/api/v1/blocks/1", undefined, key)).body, "served");
      for (const path of ["/api/v1/new", "/api/v1/blocks/1/readings", "/api/v1/household/new"])
        assert.is(said(await world.ask(path, undefined, key)), "404 API_NO_SUCH_ROUTE", path);
    });
  }));

test("one device's streams and requests are limited, and a closed one frees its slot", () =>
  withPage({}, async (world) => {
    await filesOf(world).choose({ isOpen: true });
    const follow = () => fetch(`${world.url}${EVENTS}`);
    const streams = await Promise.all(Array.from({ length: MAX_EVENT_STREAMS.each }, follow));
    const tooMany = await follow();
    assert.is(tooMany.status, 503);
    assert.is((await tooMany.json()).code, "PAGE_BUSY");
    for (const stream of streams) await stream.body?.cancel();
    let again = await follow();
    while (again.status !== 200) again = await follow();
    await again.body?.cancel();
  }));

test("a device that sends too many requests must wait, and other devices are not affected", async () => {
  let nowMs = 0;
  const app = new Hono().use(rateLimit(() => nowMs)).get("/", (context) => context.json({}));
  const from = async (remoteAddress: string) =>
    (await (await app.request("/", {}, { incoming: { socket: { remoteAddress } } })).json()).code;
  for (let asked = 0; asked < MAX_REQUESTS.burst; asked++) assert.is(await from("127.0.0.2"), undefined);
  assert.equal([await from("127.0.0.2"), await from("127.0.0.3")], ["PAGE_TOO_OFTEN", undefined]);
  nowMs += 1_000;
  assert.is(await from("127.0.0.2"), undefined);
});

test("keys are limited, damaged settings let nobody in, and an unwritable location is reported", () =>
  withPage({}, async (world) => {
    const keys = Array.from({ length: MAX_KEYS }, (_, at) => ({
      name: `k${at}`,
      hash: "",
      right: "look" as const,
    }));
    await filesOf(world).choose({ keys, isOpen: true });
    assert.match(await owner(world, "key", "one more"), "OWNER_TOO_MANY_KEYS");
    assert.match(await owner(world, "key", "k3"), /^edso_[0-9a-f]{48}$/);
    assert.match(await owner(world, "key", "a\u001b[2J"), "CLI_USAGE");
    const directory = join(world.directory, "owner");
    await writeFile(join(directory, "choices.json"), '{"isOpen":true');
    assert.is((await world.ask(NOW)).status, 401);
    await rm(directory, { recursive: true });
    await writeFile(directory, "");
    assert.match(await owner(world, "code"), "OWNER_UNWRITABLE");
  }));

test.run();

function said({ status, body }: PageAnswer): string {
  return `${status} ${body.code ?? ""}`.trim();
}

function filesOf({ directory }: PageWorld): OwnerFiles {
  return new OwnerFiles(directory, randomBytes);
}

function bearer(key: string) {
  return { ...STRANGER, authorization: `Bearer ${key}` };
}

/** Runs `edso owner`, and returns its output or its error. */
async function owner({ directory }: PageWorld, ...args: string[]): Promise<string> {
  await writeFile(join(directory, "edso.yaml"), "dataDirectory: .\n");
  const { out, error } = await edso(["owner", ...args, "--data", directory]);
  return out.trim() || error;
}

function claim({ send }: PageWorld, code: string, password = PASSWORD): Promise<PageAnswer> {
  return send(`${OWNER}/claim`, { code, password }, { isOpen: false });
}

function signIn({ send }: PageWorld, password: string): Promise<PageAnswer> {
  return send(`${OWNER}/sign-in`, { password });
}
