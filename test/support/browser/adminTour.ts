/** Takes a browser through the administration area of a street of three real gateways, in either language. */

import { randomBytes } from "node:crypto";
import { readdir, readFile, writeFile } from "node:fs/promises";
import * as assert from "uvu/assert";
import { loadKeys } from "../../../agent/adapters/signer/keyFiles.ts";
import { sealAdminKey } from "../../../agent/app/admin/sealedAdminKey.ts";
import { OwnerFiles } from "../../../agent/config/stored/ownerFiles.ts";
import { de } from "../../../agent/ui/admin/texts/de.ts";
import { en } from "../../../agent/ui/admin/texts/en.ts";
import { de as deSetup } from "../../../agent/ui/texts/de.ts";
import { en as enSetup } from "../../../agent/ui/texts/en.ts";
import { freePorts } from "../base/freePorts.ts";
import { CHEAP_SCRYPT } from "../fakes/cheapScrypt.ts";
import { EdsoProcess, TRUSTED_CLOCK } from "../processes/edsoProcess.ts";
import { type SteppedStreet, withSteppedStreet } from "../processes/steppedStreet.ts";
import { Browser, PASSWORD } from "../web/accessWorld.ts";
import { keptBackupCode } from "../web/keptBackupCode.ts";
import type { Chromium, Tab } from "./chromium.ts";
import { giveAdminKey } from "./giveAdminKey.ts";
import { PHONE } from "./pageFlaws.ts";
import { signIn } from "./signIn.ts";

const PASSPHRASE = "copper lantern meadow river";
const HOMES = ["ahorn-1", "birke-2", "eiche-3"] as const;
const [ADMIN, MOVER] = HOMES;
const LANGUAGES = {
  "en-GB": {
    texts: en,
    t: enSetup,
    losses: { administration: "You are using this home’s gateway", anyway: "Continue anyway" },
  },
  "de-AT": {
    texts: de,
    t: deSetup,
    losses: { administration: "Sie verwenden das Gateway dieses Haushalts", anyway: "Trotzdem fortfahren" },
  },
};

type Tour = (typeof LANGUAGES)["en-GB"] & {
  readonly street: SteppedStreet;
  /** Starts a home's web UI, and returns a tab that is signed in at the list of homes. */
  open(home: string): Promise<Tab>;
  /** Waits for a text, and passes the screen on under this name. */
  shows(tab: Tab, text: string, name: string): Promise<void>;
};

/** The browser must resolve `*.local` to loopback, so that the tour uses HTTPS. */
export function adminTour(
  browser: Chromium,
  locale: keyof typeof LANGUAGES,
  onScreen: (tab: Tab, name: string) => Promise<void>,
): Promise<void> {
  return withSteppedStreet(async (street) => {
    for (const name of HOMES) await street.enrol(name);
    await street.found(HOMES);
    await writeFile(
      street.path("key.edso"),
      await sealAdminKey(await loadKeys(street.path("admin")), PASSPHRASE, CHEAP_SCRYPT),
    );
    // Without a treasurer, the steps of a move lead to the bills only on a gateway that has their settings.
    await writeFile(street.path(ADMIN, "bill.yaml"), "issuer: Ahornweg\n");
    await Promise.all(HOMES.map((name) => street.start(name)));
    await street.nextBlock();
    await street.nextBlock();
    const pages: EdsoProcess[] = [];
    const open = async (home: string) => {
      const port = await startPage(street.path(home), pages);
      const tab = await browser.open(`http://edso.local:${port}/#/admin`, PHONE, { locale });
      await signIn(tab, "password", PASSWORD);
      return tab;
    };
    const shows: Tour["shows"] = (tab, text, name) => tab.sees(text).then(() => onScreen(tab, name));
    const tour = { ...LANGUAGES[locale], street, open, shows };
    try {
      const tab = await open(ADMIN);
      await inviteAndWithdraw(tour, tab);
      await setNightPrice(tour, tab);
      await reviewOwnMoveOut(tour, tab);
      await moveOut(tour, tab);
      await reset(tour);
      await moveIn(tour, tab);
      // Chromium logs the refusal of the missing night price.
      assert.equal(
        tab.faults.filter((fault) => !/409.*prices\/preview/.test(fault)),
        [],
      );
    } finally {
      await Promise.all(pages.map((page) => page.stop()));
    }
  });
}

/** Starts a web UI, sets its password, and returns its port. */
export async function startPage(data: string, pages: EdsoProcess[]): Promise<number> {
  const [port = 0] = await freePorts(1);
  const words = ["page", "--data", data, "--port", `${port}`, "--address", "127.0.0.1"];
  const page = new EdsoProcess(words, { settings: TRUSTED_CLOCK });
  pages.push(page);
  await page.logged("page.listening");
  const secrets = { code: await new OwnerFiles(data, randomBytes).newCode(), password: PASSWORD };
  await new Browser().send(`http://127.0.0.1:${port}`, "owner/claim", secrets, { isOpen: false });
  await keptBackupCode(data);
  return port;
}

/** Fills in the rest of the form, and returns the invitation. */
async function invite(tour: Tour, tab: Tab): Promise<string> {
  const { street, t, shows } = tour;
  const port = /^listen: .*tcp\/(\d+)/m.exec(await readFile(street.path(ADMIN, "edso.yaml"), "utf8"))?.[1];
  await giveAdminKey(tab, { file: street.path("key.edso"), passphrase: PASSPHRASE });
  await tab.fill(t.invite.address, `127.0.0.1:${port}`);
  await shows(tab, t.invite.make, "invite");
  await tab.press(t.invite.make);
  await shows(tab, t.invite.care, "invitation");
  const code = await tab.evaluate(`document.querySelector(".invitation").textContent`);
  await tab.press(t.invite.done);
  return code;
}

async function inviteAndWithdraw(tour: Tour, tab: Tab): Promise<void> {
  const { texts, t, shows } = tour;
  await tab.does(t.invite.title, [t.invite.name, "Mühlweg 4"]);
  await invite(tour, tab);
  await tab.press("Mühlweg 4");
  await shows(tab, t.invite.until(""), "homes");
  await tab.press(texts.homes.withdraw);
  await tab.waitsFor(`!document.body.innerText.includes("Mühlweg")`);
}

async function setNightPrice(tour: Tour, tab: Tab): Promise<void> {
  const { street, t, shows } = tour;
  const price = t.prices.windows.price("").slice(0, -1);
  await tab.press("", "nav [href='#/prices']");
  await tab.choose(t.prices.labels.currency, "EUR");
  await tab.does(t.prices.windows.add, t.prices.days[6]!, t.change.review);
  await tab.sees(t.prices.faults["not-a-number"]!);
  await tab.does([price, "0,24"], t.change.review);
  await shows(tab, `${t.prices.days[0]}–${t.prices.days[5]} · 22:00–24:00`, "prices-review");
  await tab.press(t.change.sign);
  await street.applyChangesDuring(tab.press(t.change.again));
  await tab.sees(t.change.current);
  await street.stepDuring(
    tab.waitsFor(`/^0[.,]24$/.test(document.getElementById("supplierSells-0-price")?.value)`),
  );
  await shows(tab, t.prices.windows.overnight("22:00", "06:00"), "prices");
  await tab.press("", "nav [href='#/admin']");
}

/** The street would lose its administration with this home, so the form that signs follows only a confirmation. */
async function reviewOwnMoveOut({ texts, t, losses, shows }: Tour, tab: Tab): Promise<void> {
  await tab.does(ADMIN, texts.homes.moveOut, texts.move.review);
  await shows(tab, losses.administration, "move-losses");
  assert.not.match(await tab.evaluate("document.body.innerText"), texts.move.reviewTitle);

  await tab.does(t.back, texts.move.review, losses.anyway);
  await tab.sees(texts.move.reviewTitle);
  await tab.press(t.back);
  await tab.press("", "nav [href='#/admin']");
}

async function moveOut(tour: Tour, tab: Tab): Promise<void> {
  const { street, texts, t, shows } = tour;
  await street.end(MOVER);
  await street.nextBlock();
  await tab.sees(texts.states.offline("…").slice(0, -1));
  await tab.does(MOVER, texts.homes.moveOut);
  await shows(tab, texts.move.gaps.open, "move");
  await tab.press(texts.move.enterReadings);
  await tab.does(["(kWh)", "1 000"], texts.gaps.review);
  await tab.sees(texts.gaps.notANumber);
  const { gaps } = await tab.evaluate(
    `fetch("/page/v1/admin/gaps/${MOVER}").then((answer) => answer.json())`,
  );
  await tab.fill("(kWh)", `${(gaps[0].meters[0].lastWh[0] + 100) / 1_000}`.replace(".", ","));
  await shows(tab, texts.gaps.read, "gap");
  await tab.press(texts.gaps.review);
  await shows(tab, texts.gaps.final, "gap-review");
  await tab.press(t.change.sign);
  await street.applyChangesDuring(tab.sees(texts.gaps.again));
  await tab.press(t.back, ".buttons a");
  await street.applyChangesDuring(tab.sees(texts.move.gaps.closed));
  await tab.press(texts.move.review);
  await shows(tab, texts.move.reviewTitle, "move-review");
  await tab.press(t.change.sign);
  await street.stepDuring(tab.sees(texts.move.bill));
  await tab.page.reload();
  await shows(tab, texts.move.reset, "moved-out");
}

/** The gateway was off when its membership ended, so it has to be told. */
async function reset({ street, texts, t, open, shows }: Tour): Promise<void> {
  await street.start(MOVER);
  const tab = await open(MOVER);
  await tab.does(texts.reset.title, texts.reset.doubts.membership.label);
  await tab.does([texts.reset.name(MOVER), MOVER], [t.change.password, PASSWORD]);
  await shows(tab, texts.reset.final, "reset");
  await tab.press(texts.reset.submit);
  await shows(tab, texts.reset.done, "reset-done");
  assert.equal((await readdir(street.path(MOVER))).sort(), ["claim-code", "owner", "page.json"]);
  await tab.press(texts.reset.setUp);
  // The wizard first asks for the time if the test machine has no time service.
  await tab.page.getByText(t.steps[0]!).or(tab.page.getByText(t.clock.title)).first().waitFor();
  await tab.close();
}

async function moveIn(tour: Tour, tab: Tab): Promise<void> {
  const { street, texts, t, shows } = tour;
  await street.end(MOVER);
  await street.lines.get(MOVER)?.stop();
  await street.enrol(MOVER);
  await tab.press(t.invite.title);
  await writeFile(street.path("invitation.txt"), await invite(tour, tab));
  await tab.sees(t.invite.until(""));
  await street.applyChangesDuring(street.run(`street join --file ~/invitation.txt --data ~/${MOVER}`));
  await street.stepDuring(tab.sees(texts.move.openAccount("0004")));
  await shows(tab, texts.move.openAccount("0004"), "moved-in");
}
