/**
 * Shows the setup wizard's screens in any language, colour scheme and width, with a fake gateway: `npm run rig --
 * page-pictures [DIRECTORY] [LANGUAGE] [dark] [WIDTH]`. The screenshots of the manual come from the `page-setup` rig.
 */
import { mkdir, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { de } from "../../../agent/ui/texts/de.ts";
import { en } from "../../../agent/ui/texts/en.ts";
import { Chromium, type Tab } from "../../support/chromium.ts";
import { type FakeBench, fakeBench } from "../../support/fakeBench.ts";
import { fakeHome } from "../../support/fakeFounding.ts";
import { OWN_CODE, type PageWorld, withPage } from "../../support/pageWorld.ts";
import { optionsOrExit, positionalsOf } from "../rig.ts";

const USUAL_DIRECTORY = join(tmpdir(), "edso-pictures");
const [directory = USUAL_DIRECTORY, language = "en-GB", scheme = "light", width = "390"] = optionsOrExit({
  name: "page-pictures",
  usage: "npm run rig -- page-pictures [DIRECTORY] [LANGUAGE] [dark] [WIDTH]",
  read: (args) => positionalsOf(args, 4),
});
const WIDE = 700;
const LOOK = {
  width: Number(width),
  height: Number(width) > WIDE ? 900 : 780,
  scheme: scheme === "dark" ? ("dark" as const) : ("light" as const),
};
const t = language.startsWith("de") ? de : en;
const PASSPHRASE = "teapot violin harbour moss";

const into = resolve(directory);
await mkdir(into, { recursive: true });
console.log(`writing to ${into}`);
const bench = fakeBench();
const agentState = async () => ({
  height: 12,
  isClockSet: true,
  meters: [
    { role: "generation", powerW: -1_300, ageSeconds: 4 },
    { role: "consumption", powerW: 430, ageSeconds: 4 },
  ],
  connected: 2,
  others: 2,
});
const browser = await Chromium.start(language);
try {
  await withPage({ bench, agentState }, async (world) => {
    const tab = await browser.open(world.url, LOOK);
    await setUp(tab, bench);
    await joinAndBegin(tab, world);
  });
} finally {
  await browser.close();
}

async function setUp(tab: Tab, { powerW }: FakeBench): Promise<void> {
  await tab.sees(t.code.title);
  await tab.fill(t.code.label, OWN_CODE);
  await take(tab, "code");
  await tab.press(t.next);
  await tab.sees(t.meters.kettle);
  powerW.set(2, 2_430);
  await tab.sees(t.meters.rose("").replace(".", "").trim());
  await take(tab, "meters");
  await tab.fill(t.meters.name, "Haus 5");
  await tab.press(t.meters.done);
}

async function joinAndBegin(tab: Tab, { founding }: PageWorld): Promise<void> {
  founding.homes = [fakeHome("haus-7", "H7CD-4MNP"), fakeHome("haus-9", "T2WX-8RKQ")];
  await tab.sees(t.street.title);
  await take(tab, "street");
  await tab.press(t.street.join);
  await tab.sees(t.street.codeText);
  await take(tab, "join");
  await tab.press(t.back);
  await tab.press(t.street.begin);
  await tab.press(t.terms.gridTied);
  await tab.fill(t.terms.name, "Lindenweg");
  await take(tab, "grid");
  await tab.press(t.next);
  await tab.fill(t.neighbours.code("haus-7"), "h7cd4mnp");
  await tab.press(t.neighbours.confirm);
  await tab.sees(t.neighbours.confirmed);
  await tab.fill(t.neighbours.code("haus-9"), "T2WX-8RKQ");
  await take(tab, "neighbours");
  await tab.press(t.neighbours.confirm);
  await tab.press(t.neighbours.done(3));
  await tab.fill(t.prices.labels.supplierSells, "0.32");
  await tab.fill(t.prices.labels.supplierBuys, "0.08");
  await take(tab, "prices");
  await tab.press(t.next);
  await tab.fill(t.key.first, PASSPHRASE);
  await tab.fill(t.key.second, PASSPHRASE);
  await take(tab, "key");
  await tab.press(t.key.begin);
  await tab.sees(t.key.saveTitle);
  await take(tab, "save");
  await tab.press(t.key.saved);
  await tab.press(t.key.savedDone);
  await tab.sees(t.settled.title);
  await take(tab, "settled");
}

/** Takes a screenshot without the blinking caret, so that the same screen always gives the same picture. */
async function take(tab: Tab, name: string): Promise<void> {
  await tab.evaluate("document.activeElement?.blur(), scrollTo(0, 0)");
  const picture = await tab.picture(true);
  await writeFile(join(into, `page-${name}.png`), picture);
  console.log(`page-${name}.png ${picture.length} bytes`);
}
