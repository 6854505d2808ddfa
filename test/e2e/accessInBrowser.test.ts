/** Follows the dashboard's guide to passwords in Chromium, at phone size. */
import { appendFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { createKeys } from "../../agent/adapters/signer/keyFiles.ts";
import { validBackupCode } from "../../agent/app/access/ownBackupCode.ts";
import { newBackupCode, storedBackupCode } from "../../agent/app/backup/backupCodeFile.ts";
import { encode } from "../../agent/core/codec.ts";
import { cborEnrolment } from "../../agent/core/membership/enrolment.ts";
import { encodeGenesis } from "../../agent/core/membership/genesis.ts";
import type { RemoteAccess } from "../../agent/ports/remoteAccess.ts";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { eventually } from "../support/base/until.ts";
import { Chromium, type Tab } from "../support/browser/chromium.ts";
import { PHONE, pageFlaws } from "../support/browser/pageFlaws.ts";
import { hasPrograms } from "../support/runner/hasPrograms.ts";
import { enrolmentOf, MemoryStreet, secretKeyOf } from "../support/streets/memoryStreet.ts";
import { Browser, ownerCommand, PASSWORD } from "../support/web/accessWorld.ts";
import { householdIn, OWN_CODE, recoveryIn, withPage } from "../support/web/pageWorld.ts";
import { keysWith, withGatewayPage } from "../support/web/recoveryWorld.ts";

const SECOND = "lantern meadow cobalt";
const THIRD = "quince saddle orbit";
const VIEWING = "Allow viewing without a password";

/** Reads the recovery code from its screen, and leaves that screen. This gateway has no keys, and so no sheet. */
async function keptCode(tab: Tab): Promise<string> {
  await tab.sees("could not be loaded");
  assert.equal(await pageFlaws(tab), []);
  const code = await tab.evaluate("document.querySelector('code').textContent");
  await tab.press("I have kept the code");
  // The page goes on to its next screen by itself, which would replace any address that the test opens before then.
  await tab.waitsFor(`!document.body.innerText.includes("I have kept the code")`);
  return code;
}

if (hasPrograms("access in the browser", "chromium"))
  test("a household signs out a device, changes and recovers its password, and requires HTTPS", () =>
    withTemporaryDirectory((directory) =>
      withPage(
        { directory, household: householdIn(directory, { isInStreet: () => true }) },
        async ({ url }) => {
          const browser = await Chromium.start();
          try {
            const phone = await browser.open(
              `${url}/#/start/${await ownerCommand(directory, "code")}`,
              PHONE,
            );
            await phone.does(["Password", PASSWORD], ["Confirm password", PASSWORD], "Set password");
            const first = await keptCode(phone);
            const other = await browser.open(`${url}/#/data`, PHONE);
            await other.does(["Password", PASSWORD], "Sign in", "Password and devices");
            await other.sees("This device");

            await phone.go(`${url}/#/access`);
            await phone.sees("Chrome, Linux");
            assert.equal(await pageFlaws(phone), []);
            await phone.press("Sign out");
            await phone.sees("Device signed out by the owner");
            await other.page.reload();
            await other.sees("Forgot password?");

            await phone.does(
              ["Current password", PASSWORD],
              ["New password", SECOND],
              ["Confirm password", SECOND],
              "Change password",
            );
            const second = await keptCode(phone);
            await phone.sees("Password changed");

            await other.does(
              "Forgot password?",
              ["Recovery code", first],
              ["Password", THIRD],
              ["Confirm password", THIRD],
              "Set password",
            );
            await other.sees("Incorrect code. 4 attempts");
            await other.page.route("**/handoverSheet*", (route) => route.abort());
            await other.does(["Recovery code", second], "Set password");
            const third = await keptCode(other);
            assert.is.not(third, second);
            await phone.page.reload();
            await phone.does(["Password", THIRD], "Sign in");
            await phone.sees("Password replaced with the recovery code");

            // The form for a forgotten password shows the present choice, and a change there is logged.
            await phone.go(`${url}/#/data`);
            await phone.press(VIEWING);
            await eventually(
              "it is stored",
              async () => (await householdIn(directory).files.choices()).isOpen,
            );
            await other.does("Sign out", "Sign in", "Forgot password?");
            assert.ok(await other.page.getByLabel(VIEWING).isChecked());
            await other.press(VIEWING);
            await other.does(
              ["Recovery code", third],
              ["Password", SECOND],
              ["Confirm password", SECOND],
              "Set password",
            );
            await keptCode(other);
            await other.waitsFor("location.hash === '#/now'");
            await other.go(`${url}/#/access`);
            await other.sees("Viewing without a password allowed");
            await other.sees("Viewing without a password no longer allowed");
          } finally {
            await browser.close();
          }
        },
      ),
    ));

if (hasPrograms("the installer's access in the browser", "chromium"))
  test("a household sees its servers and its installer's access, and removes that after a warning", () =>
    withTemporaryDirectory(async (directory) => {
      const key = { fingerprint: `SHA256:${"W".repeat(43)}`, comment: "<b>laptop</b>" };
      const logins = [{ account: "installer", hasPassword: true, keys: [key], hasConnect: false }];
      const SUPPORT_ID = "5a".repeat(32);
      let kind = "always";
      let access = {
        logins,
        loginTimes: { kind: "always" } as object,
        tunnel: {
          isAvailable: true,
          supportId: SUPPORT_ID,
          sessions: [
            { fromMs: 3e12, untilMs: null, isOpen: true },
            { fromMs: 2e12, untilMs: 2.1e12, isOpen: false },
          ],
        },
        canRemoveLogins: true,
        updateKeys: ["0123456789abcdef"],
      };
      const remoteAccess: RemoteAccess = async (request) => {
        if (request === "remove-all") access = { ...access, logins: [], updateKeys: [] };
        else if (request !== "list") {
          if (request !== "open") kind = request;
          const open = { kind: kind === "always" ? kind : "open", untilMs: 0 };
          access = { ...access, loginTimes: request === "open" ? open : { kind } };
        }
        return { kind: "done", access } as never;
      };
      const household = householdIn(directory, { isInStreet: () => true });
      const browser = await Chromium.start();
      await withPage(
        { directory, household, remoteAccess, reportsHost: async () => "fleet.test" },
        async ({ url }) => {
          const installer = await browser.open(`${url}/#code=${OWN_CODE}`, PHONE);
          await installer.press("Sign out");
          await installer.sees("Enter the gateway’s setup code");

          const phone = await browser.open(`${url}/#/start/${await ownerCommand(directory, "code")}`, PHONE);
          await appendFile(join(directory, "edso.yaml"), 'mqtt: { url: "mqtt://broker.example" }\n');
          await phone.does(["Password", PASSWORD], ["Confirm password", PASSWORD], "Set password");
          await phone.sees("Choose when your installer may log in.");
          assert.equal(await pageFlaws(phone), []);
          await phone.does("Only while I have opened support", "Set password");
          await keptCode(phone);
          await phone.go(`${url}/#/data`);
          for (const text of ["also from the internet", "Nobody can log in now."]) {
            await phone.press("Open support for a day");
            await phone.sees(text);
          }

          await phone.press("Let my installer log in at all times");
          await phone.waitsFor(`!document.body.innerText.includes("Nobody can log in now.")`);
          await phone.press("Open support for a day");
          for (const text of ["still connected", SUPPORT_ID]) await phone.sees(text);
          assert.equal(await pageFlaws(phone), []);
          await phone.press("Open support for a day");
          await phone.sees("now ended");
          assert.equal(access.loginTimes, { kind: "always" });

          for (const text of ["broker.example", "<b>laptop</b>", "0123456789abcdef"]) await phone.sees(text);
          await phone.sees("gets a health report every five minutes");
          await phone.press("Send health reports to my installer");
          await phone.waitsFor(`!document.body.innerText.includes("gets a health report")`);
          await phone.press("Let the setup code read my meters for a day");
          await phone.sees("meter readings until");

          await phone.press("Remove the installer’s access");
          await phone.sees("edso gets no more updates");
          assert.equal(await pageFlaws(phone), []);
          const codeRequest = phone.page.waitForRequest((one) => one.url().endsWith("/recovery/code"));
          await phone.does(["Your password", PASSWORD], "Remove the access");
          await codeRequest;
          await phone.sees("The gateway has no login and no update key.");
        },
      ).finally(() => browser.close());
    }));

if (hasPrograms("the question about the logins in the browser", "chromium"))
  test("a household that already has a password chooses at its sign-in, before a backup code is requested", () =>
    withTemporaryDirectory(async (directory) => {
      const household = householdIn(directory, { isInStreet: () => true });
      await withPage({ directory, household }, async ({ url }) => {
        const secrets = { code: await ownerCommand(directory, "code"), password: PASSWORD };
        assert.is(await new Browser().send(url, "owner/claim", secrets, { isOpen: false }), null);
      });

      const steps: string[] = [];
      const remoteAccess: RemoteAccess = async (request) => {
        if (request !== "list") steps.push(request);
        const loginTimes = { kind: steps.includes("closed") ? "closed" : "always" };
        const logins = [{ account: "installer", hasPassword: true, keys: [], hasConnect: false }];
        const tunnel = { isAvailable: false, supportId: null, sessions: [] };
        const access = { logins, loginTimes, tunnel, canRemoveLogins: true, updateKeys: [] };
        return { kind: "done", access } as never;
      };
      const browser = await Chromium.start();
      await withPage({ directory, household, remoteAccess }, async ({ url }) => {
        const phone = await browser.open(`${url}/#/backup`, PHONE);
        phone.page.on("request", (request) => {
          if (request.url().endsWith("/recovery/code")) steps.push("backup code");
        });
        await phone.does(["Password", PASSWORD], "Sign in");
        await phone.sees("When may your installer log in");

        // Neither a reload nor a sign-out counts as a choice.
        await phone.page.reload();
        await phone.does("Sign out", ["Password", PASSWORD], "Sign in", "Save my choice");
        await phone.sees("Choose when your installer may log in.");
        assert.equal([await pageFlaws(phone), steps], [[], []]);

        await phone.does("Only while I have opened support", "Save my choice");
        await eventually("the backup code is requested", async () => steps.includes("backup code"));
        assert.equal(steps, ["closed", "backup code"]);
      }).finally(() => browser.close());
    }));

if (hasPrograms("the backup code in the browser", "chromium"))
  test("a household replaces a backup code that stays unconfirmed while a neighbour has a newer backup", () =>
    withTemporaryDirectory(async (directory) => {
      const { genesis } = new MemoryStreet({ gateways: 4 });
      await createKeys(join(directory, "keys"), keysWith(secretKeyOf("dep1")));
      await writeFile(join(directory, "enrolment.cbor"), encode(cborEnrolment(enrolmentOf("dep1"))));
      await writeFile(join(directory, "genesis.cbor"), encodeGenesis(genesis));
      const secrets = { code: await ownerCommand(directory, "code"), password: PASSWORD };

      // The command has written settings without a meter, which the page Backup refuses.
      const meters = [{ role: "consumption", definition: "eastron-sdm120", unitId: 1, serial: "101" }];
      const config = { name: "dep1", dataDirectory: ".", lines: [{ port: "/dev/ttyAbsent", meters }] };
      await writeFile(join(directory, "edso.yaml"), JSON.stringify(config));
      const stored = await newBackupCode(directory);
      const real = recoveryIn(directory);
      const ownCopy = async () => ({ state: "newer", copy: null, holders: [] });
      const recovery = { ...real, agent: () => ({ ...real.agent(), ownCopy }) } as never;
      const codes = async () => [
        storedBackupCode(directory),
        await validBackupCode(householdIn(directory).files),
      ];
      const browser = await Chromium.start();
      await withGatewayPage(directory, { recovery }, async ({ url }) => {
        assert.is(await new Browser().send(url, "owner/claim", secrets, { isOpen: false }), null);
        const phone = await browser.open(`${url}/#/backup`, PHONE);
        await phone.does(["Password", PASSWORD], "Sign in");
        await phone.sees(stored);
        await phone.press("I have kept the code");
        await phone.sees("Show the code");
        assert.equal(await codes(), [stored, null]);
        assert.ok(await phone.page.getByLabel("Replace the code").isVisible(), "the checkbox is offered");

        await phone.page.locator("#code-password").fill(PASSWORD);
        await phone.does("Replace the code", "Show the code");
        const own = await phone.page.locator(".recovery code").innerText();
        assert.is.not(own, stored);
        await phone.press("I have kept the code");
        await phone.waitsFor(`!document.body.innerText.includes("I have kept the code")`);
        assert.equal(await codes(), [own, own]);
      }).finally(() => browser.close());
    }));

test.run();
