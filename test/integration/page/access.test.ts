/** Takes access back over real HTTP: sessions, secrets that are valid once, recovery, and the audit log. */

import { randomBytes } from "node:crypto";
import { appendFile, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { appendAudit, readAudit } from "../../../agent/app/access/auditFiles.ts";
import { ownClaimCode } from "../../../agent/config/stored/claimCodeFile.ts";
import { writeMailServer } from "../../../agent/config/stored/mailFiles.ts";
import type { SiteAccount } from "../../../agent/core/market/siteAccount.ts";
import { recoveryCodeOf } from "../../../agent/core/membership/shortCode.ts";
import { sealPassphrase } from "../../../agent/ui/sealPassphrase.ts";
import { Secrets } from "../../../agent/web/access/secrets.ts";
import { MAX_SESSIONS_EACH, SESSION_MS, Sessions } from "../../../agent/web/access/sessions.ts";
import { drawFrom } from "../../rigs/administration/draw.ts";
import { storeTenants } from "../../support/accounts/storedTenants.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { edso, NOW_MS } from "../../support/commands/cliWorld.ts";
import { eventLog } from "../../support/fakes/eventLog.ts";
import { propertySeed } from "../../support/runner/propertySeed.ts";
import { Browser, ownerCommand, PASSWORD } from "../../support/web/accessWorld.ts";
import { type PageOverrides, type PageWorld, withPage } from "../../support/web/pageWorld.ts";

const ACCOUNT = "0001" as SiteAccount;
const setupCodeIn = (directory: string) => ownClaimCode(directory, () => randomBytes(5));
const newRecoveryCode = () => recoveryCodeOf(randomBytes(10));

/** Runs the web UI with the setup code in its real file. */
function withGateway(directory: string, use: (page: PageWorld) => Promise<void>, more: PageOverrides = {}) {
  return withPage({ directory, claimCode: () => setupCodeIn(directory), ...more }, use);
}

function withOwner(
  use: (page: PageWorld, owner: Browser, recoveryCode: string) => Promise<void>,
  more?: PageOverrides,
) {
  return withTemporaryDirectory((directory) =>
    withGateway(
      directory,
      async (page) => {
        const owner = new Browser();
        const code = await ownerCommand(directory, "code");
        const recoveryCode = newRecoveryCode();
        assert.is(
          await owner.send(
            page.url,
            "owner/claim",
            { code, password: PASSWORD, recoveryCode },
            { isOpen: false },
          ),
          null,
        );
        await use(page, owner, recoveryCode);
      },
      more,
    ),
  );
}

/** Returns the roles in which the gateway knows a browser. */
async function rolesOf(browser: Browser, url: string): Promise<string> {
  const { right, isInstaller } = (await browser.ask(url, "owner")).body;
  const visitor = (await browser.ask(url, "site/visitor")).body;
  return [right === "change" && "owner", isInstaller && "setup", visitor?.account && "tenant"]
    .filter(Boolean)
    .join();
}

test("after any series of actions and restarts, exactly the right copies of cookies work", () =>
  withTemporaryDirectory(async (directory) => {
    const draw = drawFrom(propertySeed("access"));
    const newTenantCode = async () => {
      await storeTenants(directory, new Map([[ACCOUNT, null]]));
      return (await storeTenants(directory, new Map([[ACCOUNT, {}]])))[ACCOUNT]!.code;
    };
    let password = PASSWORD;
    let recoveryCode = "";
    let tenantCode = await newTenantCode();
    const known = new Map<Browser, string>();
    const end = (...roles: string[]) => {
      for (const [browser, role] of known) if (roles.includes(role)) known.set(browser, "");
    };
    const start = async (
      url: string,
      role: string,
      route: string,
      secrets: Record<string, string>,
      plain = {},
    ) => {
      const browser = new Browser();
      assert.is(await browser.send(url, route, secrets, plain), null, route);
      known.set(browser, role);
      return browser;
    };
    const next = () => {
      [password, recoveryCode] = [`${PASSWORD} ${draw.whole(0, 1e6)}`, newRecoveryCode()];
      return { password, recoveryCode };
    };
    const claim = (url: string, code: string) =>
      start(url, "owner", "owner/claim", { code, ...next() }, { isOpen: false });
    const signIn = (url: string) => start(url, "owner", "owner/sign-in", { password });
    const actions: readonly ((url: string) => Promise<unknown>)[] = [
      signIn,
      async (url) => start(url, "setup", "session", { code: await setupCodeIn(directory) }),
      (url) => start(url, "tenant", "site/sign-in", { password: tenantCode }, { account: "1" }),
      async (url) => {
        const [browser, role] = draw.one([...known])!;
        await browser.copy().ask(url, role === "tenant" ? "site/sign-out" : "owner/sign-out", {});
        known.set(browser, "");
      },
      async (url) => {
        const owner = await signIn(url);
        const remove = (typed: string) =>
          owner.send(url, "owner/parties/remove-installer", { password: typed }, { keepsUpdates: false });
        const isMistyped = draw.one([true, false]);
        assert.is(await remove(isMistyped ? PASSWORD : password), isMistyped ? "PAGE_PASSWORD_WRONG" : null);
        if (!isMistyped) end("setup");
      },
      async (url) => {
        const owner = await signIn(url);
        const role = draw.one(["setup", "tenant"])!;
        const listed: { id: string; role: string }[] = (await owner.ask(url, "owner/access")).body.sessions;
        assert.equal(listed.map((one) => one.role).sort(), [...known.values()].filter(Boolean).sort());
        await owner.ask(url, "owner/sessions/end", {
          ids: listed.flatMap((one) => (one.role === role ? one.id : [])),
        });
        end(role);
      },
      async (url) => {
        const owner = (await signIn(url)).copy();
        const setupCode = await setupCodeIn(directory);
        assert.is(await owner.send(url, "owner/password", { current: password, ...next() }), null);
        end("owner", "setup");
        known.set(owner, "owner");
        assert.is.not(await setupCodeIn(directory), setupCode);
      },
      (url) => {
        end("owner", "setup");
        return claim(url, recoveryCode.toLowerCase());
      },
      async (url) => {
        const setupCode = await setupCodeIn(directory);
        const code = await ownerCommand(directory, "reset");
        end("owner", "setup", "tenant");
        assert.is.not(await setupCodeIn(directory), setupCode);
        const secrets = { code: recoveryCode, password };
        assert.is(
          await new Browser().send(url, "owner/claim", secrets, { isOpen: false }),
          "PAGE_CODE_SPENT",
        );
        await claim(url, code);
      },
      async () => {
        tenantCode = await newTenantCode();
        end("tenant");
      },
    ];
    for (let run = 0; run < 4; run += 1)
      await withGateway(directory, async ({ url }) => {
        if (run === 0) await claim(url, await ownerCommand(directory, "code"));
        // Each run does every action, so that no seed leaves one out.
        for (const [, act] of actions
          .map((one) => [draw.whole(0, 99), one] as const)
          .sort(([one], [other]) => one - other)) {
          await act(url);
          for (const [browser, role] of known) {
            assert.is(await rolesOf(browser, url), role, `${act}`);
            if (role === "" && known.size > 1) known.delete(browser);
          }
        }
      });
  }));

test("a secret is valid once, and only for the request for which it was encrypted", () =>
  withOwner(async ({ url, directory }, owner) => {
    const codeOf = async (route: string, body: object) => (await owner.ask(url, route, body)).body?.code;
    const signIn = (await owner.sealed(url, "owner/sign-in", { password: PASSWORD })) as { password: string };
    assert.equal(
      [await codeOf("owner/sign-in", signIn), await codeOf("owner/sign-in", signIn)],
      [undefined, "PAGE_SECRET_USED"],
    );

    // A listener has stopped the request before it arrived, and uses its secret for something else.
    const held = await owner.sealed(url, "owner/sign-in", { password: PASSWORD });
    const own = {
      recoveryCode: sealPassphrase(newRecoveryCode(), (await owner.ask(url, "owner")).body.wordKey),
    };
    assert.is(await codeOf("owner/recovery-code", { ...held, ...own }), "PAGE_BAD_REQUEST");
    const next = { recoveryCode: newRecoveryCode(), password: `new ${PASSWORD}` };
    const change = await owner.sealed(url, "owner/password", { ...next, current: PASSWORD });
    const chosen = sealPassphrase(
      "the listener's own password",
      (await owner.ask(url, "owner")).body.wordKey,
    );
    assert.is(await codeOf("owner/password", { ...change, password: chosen }), "PAGE_BAD_REQUEST");
    const tenants = await storeTenants(directory, new Map([[ACCOUNT, {}]]));
    const tenant = await owner.sealed(
      url,
      "site/sign-in",
      { password: tenants[ACCOUNT]!.code },
      { account: "0001" },
    );
    assert.is(await codeOf("site/sign-in", { ...tenant, account: "1" }), "PAGE_BAD_REQUEST");

    // Even the right secret is refused if it is bound to no request, or is not encrypted.
    const unbound = sealPassphrase(PASSWORD, (await owner.ask(url, "owner")).body.wordKey);
    assert.is(await codeOf("owner/sign-in", { password: unbound }), "PAGE_BAD_REQUEST");
    assert.is(await codeOf("session", { code: await setupCodeIn(directory) }), "PAGE_BAD_REQUEST");
  }));

test("a full list of used secrets is replaced together with the key", () => {
  const secrets = new Secrets(2);
  const [first, second] = ["a", "b"].map((text) => sealPassphrase(text, secrets.publicKey));
  assert.equal([secrets.open(first!), secrets.open(second!)], ["a", "b"]);
  assert.throws(
    () => secrets.open(first!),
    (error: { code: string }) => error.code === "PAGE_STARTED_ANEW",
  );
});

test("a recovery code works once, and a wrong code or password changes nothing", () =>
  withOwner(async ({ url }, owner, first) => {
    const recover = (code: string, more = {}) =>
      new Browser().send(
        url,
        "owner/claim",
        { code, password: `new ${PASSWORD}`, ...more },
        { isOpen: false },
      );
    const second = newRecoveryCode();
    const third = newRecoveryCode();
    const change = { current: "wrong", password: `new ${PASSWORD}`, recoveryCode: third };
    assert.is(await owner.send(url, "owner/password", change), "PAGE_PASSWORD_WRONG");
    assert.is(
      await owner.send(url, "owner/password", { ...change, current: PASSWORD, password: "short" }),
      "PAGE_PASSWORD_WEAK",
    );
    assert.is(
      await owner.send(url, "owner/recovery-code", { password: PASSWORD, recoveryCode: "1234" }),
      "PAGE_BAD_REQUEST",
    );
    assert.is(
      await owner.send(url, "owner/recovery-code", { password: PASSWORD, recoveryCode: second }),
      null,
    );
    assert.equal(
      [await recover(first), await recover(third), await rolesOf(owner, url)],
      ["PAGE_CODE_WRONG", "PAGE_CODE_WRONG", "owner"],
    );
    assert.equal([await recover(second), await recover(second)], [null, "PAGE_CODE_SPENT"]);
  }));

test("a session expires, and the oldest of too many ends", async () => {
  let nowMs = NOW_MS;
  const sessions = new Sessions(randomBytes(32), null, () => nowMs);
  const start = (role: "owner" | "setup") => sessions.start({ role, address: "", device: "" }, "");
  const setup = await start("setup");
  const first = await start("owner");
  const second = await start("owner");
  for (let count = 2; count <= MAX_SESSIONS_EACH; count += 1) await start("owner");
  const valid = () =>
    Promise.all([
      sessions.find(setup, "setup"),
      sessions.find(first, "owner"),
      sessions.find(second, "owner"),
    ]);
  assert.equal((await valid()).map(Boolean), [true, false, true]);
  nowMs += SESSION_MS.setup;
  assert.equal((await valid()).map(Boolean), [false, false, true]);
});

test("the audit log has sign-ins and keys from the browser and from commands, and no secret", async () => {
  const logger = eventLog();
  await withOwner(
    async ({ url, directory }, owner, recoveryCode) => {
      await new Browser().send(url, "owner/sign-in", { password: "wrong" });
      await new Browser().send(url, "session", { code: await setupCodeIn(directory) });
      const { newKey } = (await owner.ask(url, "owner/keys", { name: "script" })).body;
      await appendFile(join(directory, "owner/audit.log"), '\n{"atMs":1,"act');
      await ownerCommand(directory, "key", "grafana");
      await owner.ask(url, "owner/keys/remove", { name: "script" });
      for (const isOpen of [true, true, false]) await owner.ask(url, "owner/choices", { isOpen });
      await owner.ask(url, "owner/sign-out", {});
      const rows = (await ownerCommand(directory, "log")).split("\n").slice(1);
      assert.equal(
        rows.map((row) => row.trim().split(/\s+/).slice(1).join(" ")),
        [
          "owner-code-created",
          "password-set 127.0.0.1",
          "sign-in-failed owner 127.0.0.1",
          "signed-in setup 127.0.0.1",
          "key-created script 127.0.0.1",
          "key-created grafana",
          "key-removed script 127.0.0.1",
          "viewing-allowed 127.0.0.1",
          "viewing-withdrawn 127.0.0.1",
          "signed-out owner 127.0.0.1",
        ],
      );
      assert.is(JSON.parse(await ownerCommand(directory, "log", "--json")).entries.length, 10);
      const files = ["audit.log", "choices.json", "sessions.json"].map((name) =>
        readFile(join(directory, "owner", name)),
      );
      const stored = `${await Promise.all(files)} ${JSON.stringify(logger.events)}`;
      for (const secret of [PASSWORD, newKey, recoveryCode.replaceAll("-", "")])
        assert.not.match(stored, secret);
    },
    { logger },
  );
  assert.is(logger.events.filter(({ event }) => event === "page.audit").length, 8);
});

for (const repeated of [
  { action: "sign-in-failed" },
  { action: "signed-in", role: "tenant" },
  { action: "signed-out", role: "tenant" },
  { action: "signed-in", role: "setup" },
] as const)
  test(`${Object.values(repeated).join(" of ")} displaces no other entry, and its series stays bounded`, () =>
    withOwner(async ({ url, directory }, owner) => {
      const append = async (subject: string) => {
        for (let count = 0; count < 60; count += 1)
          await appendAudit(directory, { atMs: 9e12, ...repeated, subject });
      };
      await append("x".repeat(20_000));
      assert.is(readAudit(directory).length, 2 + 14 + 4);
      await append("x");
      const { entries } = (await owner.ask(url, "owner/access")).body;
      assert.equal([entries.length, entries.at(-2).action], [2 + 50, "password-set"]);
    }));

test("a reset names each server that still receives data, without the secret part of its address", () =>
  withTemporaryDirectory(async (directory) => {
    const reset = async (settings: string) => {
      await writeFile(join(directory, "edso.yaml"), `dataDirectory: .\n${settings}`);
      const { exit, error } = await edso(["owner", "reset", "--data", directory]);
      assert.is(exit, 0);
      return error;
    };
    assert.not.match(await reset(""), "servers");
    assert.match(await reset("mqtt: { url: 5 }"), "could not be listed (CONFIG_INVALID)");
    const mail = {
      host: "mail.example",
      port: 587,
      security: "auto",
      user: "",
      from: "a@example.org",
    } as const;
    await writeMailServer(directory, mail, "");
    const said = await reset(`mqtt: { url: "mqtt://broker.example" }
notify: { url: "https://ntfy.example/topic7", format: ntfy }
surplus: { evcc: { url: "http://evcc.example" } }`);
    assert.equal(said.match(/\w+(?=\.example)|topic7/g), ["broker", "ntfy", "evcc", "mail"]);
  }));

test.run();
