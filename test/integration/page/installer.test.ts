/** The installer's role has an end: what the label and the setup code open, and what the household sees and removes. */

import { randomBytes } from "node:crypto";
import { mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { finishRestore, restoringPaths } from "../../../agent/app/backup/stagedRestore.ts";
import { ownClaimCode, storedClaimCode } from "../../../agent/config/stored/claimCodeFile.ts";
import { OwnerError, OwnerFiles } from "../../../agent/config/stored/ownerFiles.ts";
import { recoveryCodeOf } from "../../../agent/core/membership/shortCode.ts";
import { DAY_MS } from "../../../agent/core/units.ts";
import type { RemoteAccess } from "../../../agent/ports/remoteAccess.ts";
import type { AgentState } from "../../../agent/web/pageState.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { edso, NOW_MS } from "../../support/commands/cliWorld.ts";
import { FakeFounding } from "../../support/fakes/fakeFounding.ts";
import { leaveOut } from "../../support/runner/leaveOut.ts";
import { Browser, ownerCommand, PASSWORD } from "../../support/web/accessWorld.ts";
import { keptBackupCode } from "../../support/web/keptBackupCode.ts";
import { householdIn, OWN_CODE, type PageOverrides, withPage } from "../../support/web/pageWorld.ts";
import { mountLack, withSmallDisk } from "../adapters/store/smallDisk.ts";

const AGENT: AgentState = {
  height: 1,
  isClockSet: true,
  meters: [{ role: "consumption", powerW: 1_873, ageSeconds: 1 }],
  connected: 0,
  others: 0,
};

const setupCodeIn = (directory: string) => ownClaimCode(directory, () => randomBytes(5));

async function storeLabel(directory: string): Promise<void> {
  for (const name of ["claim-code", "claim-code.label"])
    await writeFile(join(directory, name), `${OWN_CODE}\n`);
}

function withGateway(directory: string, more: PageOverrides, use: (url: string) => Promise<void>) {
  const founding = new FakeFounding(directory);
  founding.own = async () => ({ kind: "member", name: "oak-1", microgridId: "oak", members: [] }) as never;
  const modules = { founding, claimCode: () => setupCodeIn(directory), agentState: async () => AGENT };
  return withPage({ directory, ...modules, ...more }, ({ url }) => use(url));
}

async function ownerAt(url: string, directory: string): Promise<Browser> {
  const owner = new Browser();
  const secrets = { code: await ownerCommand(directory, "code"), password: PASSWORD };
  assert.is(await owner.send(url, "owner/claim", secrets, { isOpen: false }), null);
  return owner;
}

async function installerAt(url: string, directory: string, browser = new Browser()): Promise<Browser> {
  assert.is(await browser.send(url, "session", { code: await setupCodeIn(directory) }), null);
  return browser;
}

const WAYS_IN: Readonly<Record<string, (directory: string) => Promise<unknown>>> = {
  "creating a site": (directory) =>
    edso(["site", "init", "--name", "elm", "--line", "a=/dev/ttyUSB0", "--data", directory]),
  "a restore that a power cut has interrupted": async (directory) => {
    const { ready } = restoringPaths(directory);
    await mkdir(ready, { recursive: true });
    await writeFile(join(ready, "genesis.cbor"), "");
    await finishRestore(directory);
  },
};

for (const [way, enter] of Object.entries(WAYS_IN))
  test(`${way} replaces the setup code`, () =>
    withTemporaryDirectory(async (directory) => {
      await storeLabel(directory);
      await enter(directory);
      assert.not.ok([OWN_CODE, null].includes(await storedClaimCode(directory)));
    }));

test("a label opens nothing in a street, also if an earlier release has left its code valid", () =>
  withTemporaryDirectory((directory) =>
    withGateway(directory, {}, async (url) => {
      const signIn = () => new Browser().send(url, "session", { code: OWN_CODE });
      await storeLabel(directory);
      assert.is(await signIn(), null);

      await writeFile(join(directory, "genesis.cbor"), "");
      assert.is(await signIn(), "PAGE_CODE_WRONG");
      assert.is(await setupCodeIn(directory), await setupCodeIn(directory));
    }),
  ));

test("a kill just after a changed password is stored leaves neither the setup code nor its sessions", () =>
  withTemporaryDirectory(async (directory) => {
    let isKilled = false;
    class KilledFiles extends OwnerFiles {
      override async choosePassword(part: object) {
        await super.choosePassword(part);
        if (isKilled) throw new OwnerError("OWNER_UNWRITABLE");
      }
    }
    const household = householdIn(directory, { files: new KilledFiles(directory, randomBytes) });
    await withGateway(directory, { household }, async (url) => {
      const owner = await ownerAt(url, directory);
      const code = await setupCodeIn(directory);
      const installer = await installerAt(url, directory);

      isKilled = true;
      const next = { password: `new ${PASSWORD}`, recoveryCode: recoveryCodeOf(randomBytes(10)) };
      assert.is(await owner.send(url, "owner/password", { ...next, current: PASSWORD }), "OWNER_UNWRITABLE");
      assert.is(await new Browser().send(url, "session", { code }), "PAGE_CODE_WRONG");
      assert.is((await installer.ask(url, "state")).body, null);
    });
  }));

test("after the first password, the setup code reads measurements only for the day that the owner allows", () =>
  withTemporaryDirectory(async (directory) => {
    let nowMs = NOW_MS;
    const step = async (toMs: number) => {
      nowMs = toMs;
      return "set" as const;
    };
    const clock = { nowMs: () => nowMs, isSet: async () => true, step, confirm: async () => {} };
    await withGateway(directory, { clock }, async (url) => {
      const seen = async () => {
        const installer = new Browser();
        const sealed = await installer.sealed(url, "session", { code: await setupCodeIn(directory) });
        const signIn = await installer.ask(url, "session", sealed);
        const states = [
          signIn,
          await installer.ask(url, "state"),
          await installer.ask(url, "scan/stop", {}),
          await installer.ask(url, "gateway/clock", { nowMs }),
        ];
        const scans = [
          await installer.ask(url, "meters/scan"),
          await installer.ask(url, "meters/replace", {}),
        ];
        return [
          ...new Set(states.map(({ body }) => body.agent.meters[0].powerW)),
          ...new Set(
            scans.map(({ body }) => (body.code === "PAGE_MEASUREMENTS_PRIVATE" ? body.code : false)),
          ),
        ];
      };
      const OPEN = [1_873, false];
      const CLOSED = [null, "PAGE_MEASUREMENTS_PRIVATE"];
      assert.equal(await seen(), OPEN);

      const owner = await ownerAt(url, directory);
      const allow = async (isAllowed: boolean) =>
        (await owner.ask(url, "owner/parties/measurements", { isAllowed })).body.measurementsUntilMs;
      assert.equal(await seen(), CLOSED);
      assert.equal([await allow(true), await seen()], [nowMs + DAY_MS, OPEN]);
      assert.equal([await allow(false), await seen()], [null, CLOSED]);

      await allow(true);
      nowMs += DAY_MS - 1;
      assert.equal(await seen(), OPEN);
      nowMs += 1;
      assert.equal(await seen(), CLOSED);

      // Without a time server, the installer can set the clock back into the allowed day.
      await (await installerAt(url, directory)).ask(url, "gateway/clock", { nowMs: nowMs - DAY_MS / 2 });
      assert.equal(await seen(), CLOSED);

      await allow(true);
      await ownerAt(url, directory);
      assert.equal(await seen(), CLOSED, "a new password ends the permission");
    });
  }));

test("signing out ends the browser's setup session too", () =>
  withTemporaryDirectory((directory) =>
    withGateway(directory, {}, async (url) => {
      const browser = await installerAt(url, directory, await ownerAt(url, directory));
      const copy = browser.copy();
      await browser.ask(url, "owner/sign-out", {});

      const { right, isInstaller } = (await copy.ask(url, "owner")).body;
      assert.equal([right, isInstaller], [null, false]);
    }),
  ));

test("the owner sees the servers, and removes the installer only with the password", () =>
  withTemporaryDirectory(async (directory) => {
    const requests: string[] = [];
    let isFailing = false;
    const remoteAccess: RemoteAccess = async (request) => {
      if (request !== "list") requests.push(request);
      return { kind: isFailing ? "failed" : "unavailable" };
    };
    await withGateway(directory, { remoteAccess }, async (url) => {
      const owner = await ownerAt(url, directory);
      isFailing = true;
      const feedsWith = async (settings: string) => {
        await writeFile(join(directory, "edso.yaml"), `dataDirectory: .\n${settings}`);
        return (await owner.ask(url, "owner/parties")).body.feeds;
      };
      assert.is(await feedsWith("mqtt: { url: 5 }"), null);
      assert.equal(await feedsWith('mqtt: { url: "mqtt://broker.example" }'), [
        { kind: "mqtt", host: "broker.example" },
      ]);

      const code = await setupCodeIn(directory);
      const ownerCode = await ownerCommand(directory, "code");
      const installer = await installerAt(url, directory);
      const remove = (password: string, keepsUpdates: boolean) =>
        owner.send(url, "owner/parties/remove-installer", { password }, { keepsUpdates });
      assert.equal([await remove("a wrong password", false), requests], ["PAGE_PASSWORD_WRONG", []]);
      assert.is(await remove(PASSWORD, false), "OWNER_INSTALLER_NOT_REMOVED");
      assert.not.match(await readFile(join(directory, "owner/audit.log"), "utf8"), "installer");

      const needsBackupCode = async () => (await owner.ask(url, "owner")).body.needsBackupCode;
      await keptBackupCode(directory);
      assert.is(await needsBackupCode(), false);

      isFailing = false;
      assert.equal([await remove(PASSWORD, true), requests], [null, ["remove-all", "remove-logins"]]);
      assert.is(await needsBackupCode(), true);
      assert.is(await new Browser().send(url, "session", { code }), "PAGE_CODE_WRONG");
      assert.is((await installer.ask(url, "state")).body, null);

      // The installer has printed this code for a household that then remembered its password.
      const claim = { code: ownerCode, password: `new ${PASSWORD}` };
      assert.is(await new Browser().send(url, "owner/claim", claim, { isOpen: false }), "PAGE_CODE_SPENT");
    });
  }));

test("the owner sees and ends the health reports, and removing the installer ends them too", () =>
  withTemporaryDirectory((directory) =>
    withGateway(directory, { reportsHost: async () => "fleet.test" }, async (url) => {
      const owner = await ownerAt(url, directory);
      const shown = async () => (await owner.ask(url, "owner/parties")).body.reports;
      const choose = async (isAllowed: boolean) =>
        (await owner.ask(url, "owner/parties/reports", { isAllowed })).body.reports.isAllowed;
      assert.equal(await shown(), { host: "fleet.test", isAllowed: true });
      assert.equal([await choose(false), await choose(true)], [false, true]);

      await owner.send(url, "owner/parties/remove-installer", { password: PASSWORD }, { keepsUpdates: true });
      assert.is((await shown()).isAllowed, false);

      // Release 0.5.0 recorded a removal only in the audit log.
      await rm(join(directory, "owner/reports"));
      assert.equal([(await shown()).isAllowed, await choose(true)], [false, true]);
      await writeFile(join(directory, "owner/reports"), "on\n".repeat(100));
      assert.is((await shown()).isAllowed, false);
    }),
  ));

test("the first password of a prepared card needs a choice about the logins, and waits until root has applied it", () =>
  withTemporaryDirectory(async (directory) => {
    const requests: string[] = [];
    let isFailing = true;
    const remoteAccess: RemoteAccess = async (request) => {
      if (request !== "list") requests.push(request);
      const access = {
        logins: [],
        updateKeys: [],
        canRemoveLogins: true,
        loginTimes: { kind: requests.at(-1) },
      };
      return isFailing ? { kind: "failed" } : ({ kind: "done", access } as never);
    };
    await withGateway(directory, { remoteAccess }, async (url) => {
      const owner = new Browser();
      const code = await ownerCommand(directory, "code");
      const claim = (choice: object, typed = code) =>
        owner.send(url, "owner/claim", { code: typed, password: PASSWORD }, { isOpen: false, ...choice });
      assert.is(await claim({}), "PAGE_BAD_REQUEST");
      assert.equal([await claim({ loginTimes: "always" }, OWN_CODE), requests], ["PAGE_CODE_WRONG", []]);
      assert.is(await claim({ loginTimes: "closed" }), "OWNER_LOGINS_UNCHANGED");

      isFailing = false;
      assert.is(await claim({ loginTimes: "closed" }), null);
      await owner.ask(url, "owner/parties/logins", { loginTimes: "open" });
      assert.match(
        await readFile(join(directory, "owner/audit.log"), "utf8"),
        /logins-closed.*password-set.*logins-open/s,
      );

      // A later owner code leaves the choice alone.
      assert.is(await claim({ loginTimes: "always" }, await ownerCommand(directory, "code")), null);
      assert.equal(requests, ["closed", "closed", "open"]);
    });
  }));

test("a household that allows the logins at all times gets its first password although root's service fails", () =>
  withTemporaryDirectory((directory) =>
    withGateway(directory, { remoteAccess: async () => ({ kind: "failed" }) }, async (url) => {
      const claim = { code: await ownerCommand(directory, "code"), password: PASSWORD };
      const choices = { isOpen: false, loginTimes: "always" };
      assert.is(await new Browser().send(url, "owner/claim", claim, choices), null);
      assert.not.match(await readFile(join(directory, "owner/audit.log"), "utf8"), "logins-always");
    }),
  ));

/** Answers as root does on a prepared card whose login works at all times. */
function cardWith(others: object = {}): RemoteAccess {
  return async (request) => {
    const loginTimes = { kind: ["open", "closed"].includes(request) ? request : "always" };
    const access = { logins: [{}], updateKeys: [], canRemoveLogins: true, loginTimes, ...others };
    return { kind: "done", access } as never;
  };
}

const failingRoot: RemoteAccess = async () => ({ kind: "failed" });

/**
 * Sets a password without the question, as release 0.5.0 did.
 * Returns whether the gateway asks before `act`, after it, and after a restart.
 */
function askedAround(
  remoteAccess: RemoteAccess,
  act: (owner: Browser, url: string, directory: string) => Promise<unknown> = async () => {},
): Promise<boolean[]> {
  return withTemporaryDirectory(async (directory) => {
    const owner = new Browser();
    const asked: boolean[] = [];
    const note = async (url: string) => void asked.push((await owner.ask(url, "owner")).body.asksLoginTimes);
    await withGateway(directory, {}, async (url) => void (await ownerAt(url, directory)));

    await withGateway(directory, { remoteAccess }, async (url) => {
      await owner.send(url, "owner/sign-in", { password: PASSWORD });
      await note(url);
      await act(owner, url, directory);
      await note(url);
    });

    await withGateway(directory, { remoteAccess }, note);
    return asked;
  });
}

test("a household whose password is older than the question about the logins is asked until it has chosen", async () => {
  const choose = (loginTimes: string) => (owner: Browser, url: string) =>
    owner.ask(url, "owner/parties/logins", { loginTimes });
  const once = [true, false, false];
  const still = [true, true, true];
  assert.equal(await askedAround(cardWith(), choose("closed")), once);
  assert.equal(await askedAround(cardWith(), choose("always")), once);
  assert.equal(await askedAround(cardWith(), choose("open")), still);
  assert.equal(await askedAround(failingRoot, choose("closed")), still);
  assert.equal(await askedAround(failingRoot, choose("always")), [true, false, true]);

  const duringUpdate: RemoteAccess = (request) => (request === "closed" ? failingRoot : cardWith())(request);
  const giveIn = (owner: Browser, url: string) =>
    choose("closed")(owner, url).then(() => choose("always")(owner, url));
  assert.equal(await askedAround(duringUpdate, giveIn), [true, false, true]);

  const remove = (owner: Browser, url: string) =>
    owner.send(url, "owner/parties/remove-installer", { password: PASSWORD }, { keepsUpdates: true });
  assert.equal(await askedAround(cardWith(), remove), once);

  const replacePassword = async (owner: Browser, url: string, directory: string) => {
    const secrets = { code: await ownerCommand(directory, "code"), password: PASSWORD };
    assert.is(await owner.send(url, "owner/claim", secrets, { isOpen: false }), "PAGE_BAD_REQUEST");
    assert.is(await owner.send(url, "owner/claim", secrets, { isOpen: false, loginTimes: "always" }), null);
  };
  assert.equal(await askedAround(cardWith(), replacePassword), once);

  const afterEarlierHousehold = async (owner: Browser, url: string, directory: string) => {
    await new OwnerFiles(directory).choose({ password: null, hasChosenLoginTimes: true });
    await replacePassword(owner, url, directory);
  };
  assert.equal(await askedAround(failingRoot, afterEarlierHousehold), [true, false, true]);
});

test("a household with a password is not asked about logins that are removed, blocked or not the installer's", async () => {
  for (const access of [{ logins: [] }, { loginTimes: { kind: "closed" } }, { canRemoveLogins: false }]) {
    let requests = 0;
    const counted: RemoteAccess = (request) => ++requests && cardWith(access)(request);
    const asked = await askedAround(counted);
    assert.equal([asked, requests], [[false, false, false], 1]);
  }
});

const lack = await mountLack();
if (lack !== null) leaveOut("signing out on a full disk", lack);
else
  test("a device that is signed out on a full disk stays out after a restart", () =>
    withSmallDisk(1, async ({ directory }) => {
      const lost = new Browser();
      const rightOf = async (browser: Browser, url: string) => (await browser.ask(url, "owner")).body.right;
      await withGateway(directory, {}, async (url) => {
        const owner = await ownerAt(url, directory);
        await lost.send(url, "owner/sign-in", { password: PASSWORD });
        const { sessions } = (await owner.ask(url, "owner/access")).body;
        await writeFile(join(directory, "filler"), Buffer.alloc(2 ** 21)).catch(() => {});

        assert.is((await owner.ask(url, "owner/sessions/end", { ids: [sessions[0].id] })).status, 200);
        assert.equal([await rightOf(lost, url), await rightOf(owner, url)], [null, "change"]);
      });

      await rm(join(directory, "filler"));
      await withGateway(directory, {}, async (url) => assert.is(await rightOf(lost, url), null));
    }));

test.run();
