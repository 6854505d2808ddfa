/** Follows the guides for changes of meters in a browser, and compares the settled energy with the meters' own. */

import { copyFile, rename } from "node:fs/promises";
import * as assert from "uvu/assert";
import { storedClaimCode } from "../../../agent/config/stored/claimCodeFile.ts";
import { de as deMeters } from "../../../agent/ui/meters/texts/de.ts";
import { en as enMeters } from "../../../agent/ui/meters/texts/en.ts";
import { de } from "../../../agent/ui/texts/de.ts";
import { en } from "../../../agent/ui/texts/en.ts";
import { freePorts } from "../base/freePorts.ts";
import { waitLongerForMeters } from "../devices/steppedMeters.ts";
import {
  PASSPHRASE,
  type RewiredHome,
  type RewiredStreet,
  withRewiredStreet,
} from "../processes/rewiredStreet.ts";
import type { Chromium, Tab } from "./chromium.ts";
import { giveAdminKey } from "./giveAdminKey.ts";
import { PHONE } from "./pageFlaws.ts";
import { signIn } from "./signIn.ts";

const TEXTS = { en: { t: en, m: enMeters }, de: { t: de, m: deMeters } };

type Language = keyof typeof TEXTS;
/** Checks or photographs a screen. */
export type Inspect = (tab: Tab, name: string) => Promise<void>;

type Tour = (typeof TEXTS)["en"] & {
  readonly street: RewiredStreet;
  readonly inspect: Inspect;
  readonly keyFile: string;
  /** The administrator's phone, on another home's gateway. */
  readonly admin: Tab;
  /** Signs in to a home's gateway on a further phone. */
  open(name: string): Promise<Tab>;
};

/** Replaces a meter and adds solar panels. The browser must use `language`. */
export function metersTour(browser: Chromium, language: Language, inspect: Inspect): Promise<void> {
  return withTour(browser, language, inspect, ["anna", "bert"], changeMeters);
}

/** Replaces a gateway that has no backup. Two of three gateways are a quorum. */
export function gatewayTour(browser: Chromium, language: Language, inspect: Inspect): Promise<void> {
  return withTour(browser, language, inspect, ["anna", "bert", "cleo"], replaceGateway);
}

/** The first home is the administrator's, and the last one changes. */
function withTour(
  browser: Chromium,
  language: Language,
  inspect: Inspect,
  names: readonly string[],
  use: (tour: Tour, home: RewiredHome) => Promise<void>,
): Promise<void> {
  return withRewiredStreet(async (street) => {
    const { t, m } = TEXTS[language];
    const { commands } = street;
    const homes = await Promise.all(names.map((name, at) => street.enrol(name, 100 * at + 101)));
    const keyFile = await street.found(homes);
    const ports = await freePorts(names.length);
    await Promise.all(names.map((name, at) => commands.start(name, { EDSO_PAGE_PORT: `${ports[at]}` })));
    const open = async (name: string) => {
      const tab = await browser.open(`http://127.0.0.1:${ports[names.indexOf(name)]}/#/meters`, PHONE);
      await signIn(tab, "code", await commands.until(name, () => storedClaimCode(commands.path(name))));
      return tab;
    };
    const [admin] = await Promise.all([open("anna"), homes.at(-1)!.settled()]);
    await use({ t, m, street, inspect, keyFile, admin, open }, homes.at(-1)!);
  });
}

async function changeMeters(
  { t, m, street, inspect, keyFile, admin, open }: Tour,
  home: RewiredHome,
): Promise<void> {
  const { commands } = street;
  const phone = await open(home.name);
  await home.flow({ 1: 500 });
  await phone.sees(t.meters.uses);
  await inspect(phone, "meters");
  await home.flow({ 1: 0 });
  const oldEndWh = home.registers(1).importWh;
  home.connect(1, 202, 5_000);
  await home.flow({ 1: 500 });
  await phone.does(m.replace.open, t.meters.search);
  await stopScanAt(phone, t.meters.serialOf("202"));
  await phone.sees(t.meters.kettle);
  const closing = m.replace.old(m.registers.consumption);
  await phone.does([closing, "1"], [m.replace.new(m.registers.consumption), "5,0"], m.replace.save);
  await phone.sees(m.refusals.SWAP_BELOW_LAST!);
  await phone.fill(closing, `${oldEndWh / 1_000}`);
  await inspect(phone, "meters-replace");
  await phone.press(m.replace.save);
  await phone.sees(m.solar.title);
  await phone.sees(t.meters.serialOf("202"));
  await commands.stepDuring(
    phone.waitsFor(`!document.body.innerText.includes(${JSON.stringify(m.swaps.reported)})`),
  );

  home.connect(2, 203, 0, 40_000);
  await phone.does(m.solar.title, m.solar.behind.title, t.meters.search);
  await stopScanAt(phone, t.meters.serialOf("203"));
  await phone.sees(t.meters.dark);
  await inspect(phone, "meters-solar");
  await phone.press(m.add.save);
  await phone.sees(m.request.unsigned);
  await inspect(phone, "meters-request");
  const countedWh = oldEndWh - 100_000 + home.registers(1).importWh - 5_000;
  assert.ok((await home.settled()).consumed > countedWh, "the home is metered while its request waits");
  await phone.press(m.request.download);
  const request = await phone.saveDownload(commands.path());

  await admin.evaluate(`location.hash = "#/meters/approve"`);
  await admin.selectFile(m.approve.file, keyFile);
  await admin.sees(m.refusals.METER_REQUEST_FOREIGN!);
  await admin.selectFile(m.approve.file, request);
  await admin.sees(m.approve.was(m.roles.consumption));
  await inspect(admin, "meters-approve");
  await giveAdminKey(admin, { file: keyFile, passphrase: PASSPHRASE });
  await admin.press(t.change.sign);
  await commands.applyChangesDuring(admin.sees(m.approve.signed));
  await commands.stepDuring(
    phone.waitsFor(`document.querySelectorAll(".power").length === 2 && !document.querySelector(".notice")`),
  );
  await home.settled();
  await home.flow({ 2: -2_000 });
  await home.flow({ 1: -1_000 });
  await phone.sees(t.meters.feeds);
  await inspect(phone, "meters-with-solar");
  await home.flow({ 1: 0 });
  await home.flow({ 2: 0 });
  const grid = home.registers(1);
  const generated = home.registers(2).exportWh - 40_000;
  const consumed = oldEndWh - 100_000 + (grid.importWh - 5_000) - grid.exportWh + generated;
  const settled = await home.settled();
  assert.is(settled.generated, generated);
  assert.is(settled.consumed, consumed);
}

async function replaceGateway(
  { t, m, street, inspect, keyFile, admin }: Tour,
  home: RewiredHome,
): Promise<void> {
  const { commands } = street;
  await home.flow({ 1: 500 });
  await admin.evaluate(`location.hash = "#/meters/replace-gateway/cleo"`);
  await admin.sees(m.gateway.online.title);
  await commands.end("cleo", "SIGKILL");
  await commands.stepDuring(admin.sees(m.gateway.gap("").split("  ")[1]!));
  await giveAdminKey(admin, { file: keyFile, passphrase: PASSPHRASE });
  await admin.does(m.gateway.local, t.invite.make);
  await admin.sees(m.gateway.offMissing);
  await admin.press(m.gateway.off, "label");
  await inspect(admin, "meters-gateway");
  await admin.press(t.invite.make);
  await admin.sees(m.gateway.next("cleo"));
  await inspect(admin, "meters-gateway-invitation");
  await admin.press(t.key.save);
  const invitation = await admin.saveDownload(commands.path());
  await rename(commands.path("cleo"), commands.path("cleo-dead"));
  await street.init(home, "cleo", 301);
  await waitLongerForMeters(commands.path("cleo"));
  await commands.applyChangesDuring(commands.run(`street join --file ${invitation} --data ~/cleo`));
  await copyFile(commands.path("cleo", "genesis.cbor"), commands.path("genesis.cbor"));
  await commands.start("cleo");
  await commands.stepDuring(admin.sees(m.gateway.active));
  await home.flow({ 1: 0 });
  assert.is((await home.settled()).consumed, home.registers(1).importWh - 100_000);
}

/** The rest of the scan would find nothing. */
async function stopScanAt(phone: Tab, text: string): Promise<void> {
  await phone.sees(text);
  await phone.evaluate(`document.querySelector(".search button")?.click()`);
}
