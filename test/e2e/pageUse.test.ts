/**
 * Tests the usability of the setup wizard: small phones, gloves, a keyboard, two phones at once and a gateway
 * that goes offline.
 */

import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { InvitationError } from "../../agent/app/founding/invitations/invitationError.ts";
import { loadReach } from "../../agent/config/settings/partialLoad.ts";
import { readStreetName } from "../../agent/config/stored/displayNameFiles.ts";
import { readOwnEnrolment } from "../../agent/config/stored/ownEnrolment.ts";
import { AUTOMATIC_ROUTE, inviterMark, showInvitation } from "../../agent/core/membership/invitationCode.ts";
import { FileError } from "../../agent/files/fileError.ts";
import type { PageModules } from "../../agent/web/pageModules.ts";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { eventually } from "../support/base/until.ts";
import { Chromium, type Tab } from "../support/browser/chromium.ts";
import { controlFlaws } from "../support/browser/pageFlaws.ts";
import { saveAdminKey } from "../support/browser/saveAdminKey.ts";
import { keepSpareWords } from "../support/browser/spareKey.ts";
import { fakeBench } from "../support/fakes/fakeBench.ts";
import { fakeHome } from "../support/fakes/fakeFounding.ts";
import { householdIn, OWN_CODE, type PageWorld, withPage } from "../support/web/pageWorld.ts";
import { KEY_PASSPHRASE, keyFileOf, withPrices } from "../support/web/pricesWorld.ts";

/** The narrowest phone in use. @source WCAG 2.2, 1.4.10 */
const SMALL_PHONE = { width: 320, height: 568 };
const PASSPHRASE = "teapot violin harbour moss";

const INVITATION = Array(14).fill("K7QM2").join("-");

const test = suite("the setup wizard in use");
let browser: Chromium;
test.before(async () => {
  browser = await Chromium.start();
});
test.after(() => browser.close());

test("on each screen every control is large enough, has a name, and fits the narrowest phone", () =>
  withPage({ bench: fakeBench() }, async ({ url, founding, directory }) => {
    founding.homes = [
      fakeHome("haus-7", "H7CD-4MNP"),
      fakeHome("a-home-whose-name-is-32-letters", "T2WX-8RKQ"),
    ];
    const tab = await browser.open(url, SMALL_PHONE);
    const shows = async (text: string) => {
      await tab.sees(text);
      assert.equal(await controlFlaws(tab), [], text);
      assert.not.match(
        await tab.evaluate("document.body.innerText"),
        /\bblocks?\b|GridAdmin|Regulator|load profile/i,
      );
    };
    await shows("Enter the gateway’s setup code");
    await tab.fill("Setup code", OWN_CODE);
    await tab.press("Continue");
    await shows("turn on a kettle");
    const question = (await tab.page.locator(".question").first().boundingBox())!;
    const steps = (await tab.page.locator(".steps").boundingBox())!;
    assert.ok(steps.y - (question.y + question.height) >= 12, "the step indicator touches the question");
    await tab.press("Is a meter missing?");
    await shows("Network meter address");
    await tab.fill("Name of this home", "Haus 5");
    await tab.choose("Main fuse", "3 × 25 A");
    await tab.press("Save and continue");
    await shows("Join or create a street");
    await tab.press("Join a street on this network");
    await shows("This home’s setup code");
    await tab.press("Back");
    await tab.press("Create a street");
    await tab.press("No, off-grid");
    await tab.fill("Name of the street", "Lindenweg");
    await shows("You cannot change this after the street has been created");
    await tab.press("Continue");
    await shows("How the other homes join");
    await tab.press("No, they have their own routers");
    await shows("strangers can learn");
    await tab.press("Use automatic connections");
    await shows("Allow this gateway to open a port");
    await tab.does("Use automatic connections", "Yes, they share one router");
    await tab.fill("Setup code of haus-7", "H7CD-4MNP");
    await tab.press("Add");
    await tab.press("Continue with 2 homes");
    await shows("Choose what homes pay each other");
    assert.not.match(await tab.evaluate("document.body.innerText"), /supplier/i);
    await tab.fill("Price between neighbours", "0.25");
    await tab.press("Continue");
    await tab.fill("Passphrase", PASSPHRASE);
    await tab.fill("Confirm passphrase", PASSPHRASE);
    await shows("This passphrase is strong enough.");
    await tab.press("Create the street");
    await keepSpareWords(tab);
    await shows("Save the admin key now");
    assert.is(loadReach(join(directory, "edso.yaml"), {}).autoConnect, false);
    await withTemporaryDirectory((phone) => saveAdminKey(tab, phone));
    await tab.press("Add a home on this network");
    await shows("This tab has the admin key.");
  }));

test("a home allows a port, founds a street alone and invites another, and the code is sent encrypted", () => {
  const asked: unknown[] = [];
  const invite: PageModules["invitations"]["invite"] = async ({ name, addresses }, key, passphrase) => {
    asked.push(name, ...addresses, new TextDecoder().decode(key), passphrase);
    return { name, microgridId: "lindenweg", code: INVITATION, validUntil: "2027-01-15T12:00:00Z", ways: [] };
  };
  const use = async ({ url, directory }: PageWorld) => {
    const tab = await browser.open(`${url}/#${OWN_CODE}`, SMALL_PHONE);
    await tab.sees("turn on a kettle");
    await tab.fill("Name of this home", "Haus 5");
    await tab.choose("Main fuse", "3 × 25 A");
    for (const text of ["to open a port", "Save and continue", "Create a street", "Yes, grid-connected"])
      await tab.press(text);
    assert.is(loadReach(join(directory, "edso.yaml"), {}).openPort, true);
    await tab.fill("Name of the street", "Mühlweg");
    await tab.does("Continue", "Use automatic connections", "Continue and invite later");
    await tab.sees("Do the homes share one electricity contract");
    assert.equal(await controlFlaws(tab), []);
    await tab.press("Set prices later");
    await tab.sees("The street will have no prices");
    for (const label of ["Passphrase", "Confirm passphrase"]) await tab.fill(label, PASSPHRASE);
    await tab.press("Create the street");
    await keepSpareWords(tab);
    await saveAdminKey(tab, directory);
    await tab.sees("Mühlweg");
    assert.is(loadReach(join(directory, "edso.yaml"), {}).autoConnect, false);
    assert.is(readStreetName(directory, "muehlweg"), "Mühlweg");
    // The list of homes comes from the agent, which does not run here.
    await tab.page.route("**/admin/homes", (route) => route.fulfill({ json: { displayNames: {} } }));
    await tab.press("Invite a home");
    await tab.fill("Name of the new home", "Haus 7");
    await tab.press("Forget it now");
    await chooseFile(tab, "invite-passphrase-file", "the key");
    await tab.fill("Passphrase", PASSPHRASE);
    await tab.fill("Public address of this home", "haus5.example.org");
    assert.equal(await controlFlaws(tab), []);
    await tab.press("Create invitation");
    await tab.sees(INVITATION);
    await tab.evaluate("document.querySelector('img').decode()");
    assert.equal(asked, ["haus-7", "/dns4/haus5.example.org/tcp/4001", "the key", PASSPHRASE]);
    assert.equal([await controlFlaws(tab), tab.faults], [[], []]);
    await tab.press("Invite another home");
    assert.is(await tab.page.inputValue("#outside"), "haus5.example.org");
    await tab.press("Setup");
    await tab.sees("Setup is complete");
  };
  return withTemporaryDirectory((directory) => {
    const household = householdIn(directory, { isInStreet: () => true });
    return withPage({ directory, household, invitations: { invite, join: async () => {} } }, use);
  });
});

test("the form for prices asks for a sign-in, shows errors at their fields, and reports when prices start", () =>
  withPrices({}, async ({ url }, { street, file }) => {
    await writeFile(file("key.edso"), await keyFileOf("grid-admin"));
    const tab = await browser.open(`${url}/#/prices`, SMALL_PHONE);
    const shows = async (text: string, focus?: string) => {
      await tab.sees(text);
      assert.equal(await controlFlaws(tab), [], text);
      if (focus !== undefined) assert.is(await tab.evaluate("document.activeElement.id"), focus);
    };
    await tab.fill("Setup code", OWN_CODE);
    await tab.press("Sign in");
    await shows("This street has no prices");
    await tab.choose("Currency", "CHF");
    await tab.fill("Supplier’s price", "0.30");
    await tab.press("Review new prices");
    await shows("Select one of the answers.", "sharing");
    await tab.does("A registered community", "Review new prices");
    await shows("Enter this price.", "supplierBuys");
    await tab.fill("Feed-in tariff", "0.10");
    await tab.fill("Price between neighbours", "0.35");
    await tab.fill("Network charge on shared energy", "-1");
    await tab.press("Review new prices");
    await shows("must not be negative", "networkCharge");
    await tab.fill("Network charge on shared energy", "0.04");
    await tab.press("Review new prices");
    await shows("The grid operator’s figures are billed");
    await shows("0.04/kWh");
    await shows("costs more than energy from the supplier");
    await tab.selectFile("Admin key file", file("key.edso"));
    await tab.fill("Passphrase", "another passphrase");
    await tab.press("Sign and submit");
    await shows("The passphrase is incorrect", "passphrase");
    // The end of the session discards the passphrase, but not the prices.
    await tab.page.context().clearCookies();
    await tab.does(["Setup code", OWN_CODE], "Sign in", "Review new prices");
    assert.is(await tab.page.inputValue("#passphrase"), "");
    await tab.selectFile("Admin key file", file("key.edso"));
    await tab.fill("Passphrase", KEY_PASSPHRASE);
    await street.pass(6, {});
    await tab.press("Sign and submit");
    await shows("Nothing was signed, because the start time");
    await tab.press("Sign and submit");
    await shows("The street confirms them before they start.");
    await street.pass(2, {});
    await shows("The street has confirmed them.");
    await shows("The new prices start on 1 January 2026");
  }));

test("an invitation is read from its file, its refusal is explained, and no port is opened without consent", () => {
  const codes: string[] = [];
  const refuse = async (code: unknown) => {
    codes.push(String(code));
    throw new InvitationError("INVITATION_OTHER_HOME", "haus-7");
  };
  return withPage({ invitations: { invite: refuse, join: refuse } }, async ({ url, directory }) => {
    const tab = await browser.open(`${url}/#${OWN_CODE}`, SMALL_PHONE);
    await tab.sees("turn on a kettle");
    await tab.fill("Name of this home", "Haus 9");
    await tab.choose("Main fuse", "3 × 25 A");
    for (const text of ["Save and continue", "Join with an invitation", "address changed?"])
      await tab.press(text);
    assert.is(loadReach(join(directory, "edso.yaml"), {}).openPort, false);
    await chooseFile(tab, "invitation-file", `${INVITATION}\n`);
    await tab.waitsFor("document.querySelector('#invitation').value !== ''");
    await tab.press("Join the street");
    await tab.sees("This invitation is for haus-7.");
    await tab.sees("Join as haus-7");
    assert.equal([codes, await controlFlaws(tab)], [[INVITATION.replaceAll("-", "")], []]);
    await tab.press("Join as haus-7");
    await eventually("the home has tried again", async () => codes.length === 2);
    assert.is((await readOwnEnrolment(directory))?.body.name, "haus-7");
    await tab.sees("Join as haus-7");
    assert.is(await tab.page.inputValue("#invitation"), INVITATION);
    await tab.does("Back", "Join with an invitation");
    assert.is(await tab.page.inputValue("#invitation"), "");
  });
});

test("with settings that it cannot write, the wizard says who can, and leaves them alone for one router", () => {
  const setAutomatic = () => Promise.reject(new FileError("CLI_FILE_UNWRITABLE", { path: "edso.yaml" }));
  return withPage({ setAutomatic }, async ({ url }) => {
    const tab = await browser.open(`${url}/#${OWN_CODE}`, SMALL_PHONE);
    const create = async () => {
      await tab.press("Set prices later");
      await tab.does(["Passphrase", PASSPHRASE], ["Confirm passphrase", PASSPHRASE], "Create the street");
    };
    await tab.sees("turn on a kettle");
    await tab.does(
      ["Name of this home", "Haus 5"],
      ["Main fuse", { option: "3 × 25 A" }],
      "Save and continue",
      "Create a street",
    );
    await tab.does("Yes, grid-connected", ["Name of the street", "Lindenweg"], "Continue");

    await tab.press("Continue and invite later");
    await create();
    await keepSpareWords(tab);
    await tab.sees("Ask your installer to set automatic connections");

    await tab.press("Back");
    await tab.sees("Set prices later");
    await tab.does("Back", "Yes, they share one router", "Continue and add homes later");
    await create();
    await tab.sees("Save the admin key now");
  });
});

test("the last step counts the homes only from a ledger that has this home, and says when it has left", () =>
  withPage({}, async ({ url }) => {
    const tab = await browser.open("about:blank", SMALL_PHONE);
    const running = { height: 3, isClockSet: true, meters: [], connected: 2, others: 2 };
    const place = { kind: "member", name: "elm-3", microgridId: "elm", members: ["elm-1"], code: OWN_CODE };
    let agent: object | null = null;
    await tab.page.route("**/page/v1/state", async (route) => {
      const response = await route.fetch();
      await route.fulfill(
        response.ok() ? { json: { ...(await response.json()), place, agent } } : { response },
      );
    });
    const leadIs = (lead: string) =>
      tab.waitsFor(`document.querySelector(".lead")?.textContent === "${lead}"`);

    await tab.go(`${url}/#${OWN_CODE}`);
    await leadIs("elm");
    agent = { ...running, homes: ["elm-1", "elm-2", "elm-3"] };
    await leadIs("elm, 3 homes");
    agent = { ...running, homes: ["elm-1"] };
    await leadIs("elm");
    agent = { ...running, homes: ["elm-1", "elm-2"], hasLeft: true };
    await tab.sees("This home has left the street");
    await tab.page.unrouteAll({ behavior: "ignoreErrors" });
    await tab.close();
  }));

test("an invited household reads what strangers can learn before it joins, and can decline", () => {
  const agreed: boolean[] = [];
  const refuse = () => Promise.reject(new InvitationError("INVITATION_NOT_FOUND"));
  const join: PageModules["invitations"]["join"] = (_code, _addresses, isAutomatic) => {
    agreed.push(isAutomatic);
    return refuse();
  };
  const codeWith = (route: string) =>
    showInvitation({
      secret: new Uint8Array(16),
      untilSeconds: 1,
      mark: inviterMark("peer"),
      routes: [route],
    });

  return withPage({ invitations: { invite: refuse, join } }, async ({ url }) => {
    const tab = await browser.open(`${url}/#${OWN_CODE}`, SMALL_PHONE);
    const submit = async () => {
      await tab.press("Join the street");
      await tab.sees("The inviting gateway was not found");
    };
    await tab.sees("turn on a kettle");
    await tab.does(
      ["Name of this home", "Haus 9"],
      ["Main fuse", { option: "3 × 25 A" }],
      "Save and continue",
      "Join with an invitation",
    );

    await tab.fill("Invitation code", codeWith("/ip4/44.128.1.2/tcp/4001"));
    assert.not.match(await tab.evaluate("document.body.innerText"), "strangers");
    await submit();

    await tab.fill("Invitation code", codeWith(AUTOMATIC_ROUTE));
    await tab.sees("strangers can learn that the homes’ IP addresses belong together");
    assert.equal(await controlFlaws(tab), []);
    await submit();

    await tab.press("Use automatic connections");
    await submit();
    assert.equal(agreed, [false, true, false]);
  });
});

test("a gateway without a time server takes the phone's time, a name in any script, and prints two sheets", () => {
  let behindMs = 400 * 86_400_000;
  let isSet = false;
  const clock: PageModules["clock"] = {
    nowMs: () => Date.now() - behindMs,
    isSet: async () => isSet,
    step: async (toMs) => {
      behindMs = Date.now() - toMs;
      return "set";
    },
    confirm: async () => {
      isSet = true;
    },
  };
  const use = async ({ url, founding, ask }: PageWorld) => {
    assert.is((await ask("/page/v1/gateway/clock", { nowMs: 0 })).status, 401);
    const tab = await browser.open(`${url}/#${OWN_CODE}`, SMALL_PHONE);
    await tab.press("Use this device’s time");
    await tab.sees("turn on a kettle");
    assert.ok(behindMs < 60_000);
    await tab.fill("Name of this home", "Дом <b>");
    await tab.choose("Main fuse", "3 × 25 A");
    await tab.fill("Short name", "oak-1");
    for (const text of ["Save and continue", "Join with an invitation"]) await tab.press(text);
    await tab.sees("Invitation code");
    await tab.evaluate("history.back()");
    await tab.sees("Дом <b> (oak-1) is ready.");
    await founding.createStreet({ microgridId: "oak", mode: "islanded", mayBeAlone: true }, PASSPHRASE);
    await tab.press("Handover sheet");
    await tab.sees("3RWD-8HTN");
    await tab.fill("Name of this home", "Oak 1");
    await tab.press("Save");
    await tab.sees("Your changes are saved.");
    assert.is(await tab.evaluate("document.querySelector('.sheet .home').innerText"), "Oak 1");
    await tab.sees("If your gateway or its SD card fails");
    assert.is((await tab.page.pdf()).toString("latin1").match(/\/Type \/Page\b/g)?.length, 2);
  };
  return withTemporaryDirectory((directory) =>
    withPage({ clock, directory, household: householdIn(directory, { isInStreet: () => true }) }, use),
  );
});

test("a step can be completed by keyboard, and the next step is announced to screen readers", () =>
  withPage({ bench: fakeBench() }, async ({ url }) => {
    const tab = await browser.open(url, SMALL_PHONE);
    await tab.sees("Enter the gateway’s setup code");
    await tab.type("Tab", OWN_CODE, "Enter");
    await tab.sees("2 meters found");
    assert.is(await tab.evaluate("document.activeElement.textContent"), "Set up the meters");
  }));

test("a second phone shows what the first one does, and keeps what its user has typed", () =>
  withPage({ bench: fakeBench() }, async ({ url }) => {
    const phones = [await browser.open(`${url}/#code=${OWN_CODE}`, SMALL_PHONE)];
    phones.push(await browser.open(`${url}/#${OWN_CODE}`, SMALL_PHONE));
    const [one, other] = phones as [Tab, Tab];
    for (const phone of phones) await phone.sees("turn on a kettle");
    await other.fill("Name of this home", "Half ty");
    await one.fill("Name of this home", "Haus 5");
    await one.choose("Main fuse", "3 × 25 A");
    assert.is(await other.evaluate("document.querySelector('#home').value"), "Half ty");
    await one.press("Save and continue");
    for (const phone of phones) await phone.sees("Haus 5 is ready.");
  }));

test("the wizard reports an unreachable gateway and keeps its content visible", async () => {
  let tab: Tab | undefined;
  await withPage({ bench: fakeBench() }, async ({ url }) => {
    tab = await browser.open(`${url}/#${OWN_CODE}`, SMALL_PHONE);
    await tab.sees("2 meters found");
  });
  await tab?.sees("The gateway is not responding");
  await tab?.sees("2 meters found");
});

test("the chosen language outlasts a reload, and a phone can load the manifest and its icon", () =>
  withPage({ bench: fakeBench() }, async ({ url }) => {
    const tab = await browser.open(`${url}/#${OWN_CODE}`, SMALL_PHONE);
    await tab.sees("2 meters found");
    await tab.press("Deutsch");
    await tab.sees("Hilfe im Handbuch");
    await tab.page.reload();
    await tab.sees("Hilfe im Handbuch");
    assert.equal([await tab.evaluate("document.documentElement.lang"), await controlFlaws(tab)], ["de", []]);
    await tab.press("English");
    await tab.sees("Help in the manual");

    const devTools = await tab.page.context().newCDPSession(tab.page);
    const { errors, data = "{}" } = await devTools.send("Page.getAppManifest");
    const [{ src, sizes }] = JSON.parse(data).icons;
    const loaded = await tab.page.evaluate(
      `(async () => { const icon = new Image(); icon.src = "${src}"; await icon.decode(); return icon.width + "x" + icon.height; })()`,
    );
    assert.equal([errors, loaded, tab.faults], [[], sizes, []]);
  }));

function chooseFile(tab: Tab, id: string, content: string): Promise<unknown> {
  return tab.page.setInputFiles(`#${id}`, {
    name: "file",
    mimeType: "text/plain",
    buffer: Buffer.from(content),
  });
}

test.run();
