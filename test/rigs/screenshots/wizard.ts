/** The setup wizard's screens with a fake gateway, in English on a phone and in German on a dark desktop. */

import { de } from "../../../agent/ui/texts/de.ts";
import { en } from "../../../agent/ui/texts/en.ts";
import type { AgentState } from "../../../agent/web/pageState.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import type { Chromium, Tab } from "../../support/browser/chromium.ts";
import { DESK, PHONE } from "../../support/browser/pageFlaws.ts";
import { saveAdminKey } from "../../support/browser/saveAdminKey.ts";
import { keepSpareWords } from "../../support/browser/spareKey.ts";
import { type FakeBench, fakeBench } from "../../support/fakes/fakeBench.ts";
import { fakeHome } from "../../support/fakes/fakeFounding.ts";
import { OWN_CODE, type PageWorld, withPage } from "../../support/web/pageWorld.ts";
import { type Screenshots, WHOLE_PAGE } from "./screenshots.ts";

type Visit = { readonly tab: Tab; readonly t: typeof en; take(name: string): Promise<void> };

const VISITS = [
  { locale: "en-GB", t: en, look: PHONE },
  { locale: "de-DE", t: de, look: { ...DESK, scheme: "dark" } },
] as const;
const PASSPHRASE = "teapot violin harbour moss";

const ACCEPTED = { state: "accepted", at: "2027-01-15T11:00:00Z", code: null } as const;
const AGENT = {
  height: 12,
  isClockSet: true,
  meters: [
    { role: "generation", powerW: -1_300, ageSeconds: 4 },
    { role: "consumption", powerW: 430, ageSeconds: 4 },
  ],
  connected: 2,
  others: 2,
};

export async function wizard(browser: Chromium, shots: Screenshots): Promise<void> {
  for (const { locale, t, look } of VISITS) {
    const bench = fakeBench();
    let agent: AgentState = AGENT;
    await withPage({ bench, agentState: async () => agent }, async (world) => {
      const tab = await browser.open(world.url, look, { locale });
      const visit: Visit = {
        tab,
        t,
        take: (name) => shots.take(tab, `wizard-${name}-${locale}`, WHOLE_PAGE),
      };
      await setUp(visit, bench);
      await joinAndBegin(visit, world);
      if (t === en) {
        agent = { ...AGENT, admission: ACCEPTED };
        await tab.page.reload();
        await tab.sees("Accepted, active");
        await shots.take(tab, "page-joining-home");
      }
      await tab.close();
    });
  }
}

async function setUp({ tab, t, take }: Visit, { powerW }: FakeBench): Promise<void> {
  await tab.sees(t.code.title);
  await tab.fill(t.code.label, OWN_CODE);
  await take("code");
  await tab.press(t.next);
  await tab.sees(t.meters.kettle);
  powerW.set(2, 2_430);
  await tab.sees(t.meters.rose("").replace(".", "").trim());
  await take("meters");
  await tab.fill(t.meters.name, "Haus 5");
  await tab.choose(t.meters.rating, "3 × 25 A");
  await tab.press(t.meters.done);
}

async function joinAndBegin({ tab, t, take }: Visit, { founding }: PageWorld): Promise<void> {
  founding.homes = [fakeHome("haus-7", "H7CD-4MNP"), fakeHome("haus-9", "T2WX-8RKQ")];
  await tab.sees(t.street.title);
  await take("street");
  await tab.press(t.street.join);
  await tab.sees(t.street.codeText);
  await take("join");
  await tab.press(t.back);
  await tab.press(t.street.begin);
  await tab.press(t.terms.gridTied);
  await tab.fill(t.terms.name, "Lindenweg");
  await take("grid");
  await tab.press(t.next);
  await tab.fill(t.neighbours.code("haus-7"), "h7cd4mnp");
  await tab.press(t.neighbours.confirm);
  await tab.sees(t.neighbours.confirmed);
  await tab.fill(t.neighbours.code("haus-9"), "T2WX-8RKQ");
  await take("neighbours");
  await tab.press(t.neighbours.confirm);
  await tab.press(t.neighbours.done(3));
  await tab.fill(t.prices.labels.supplierSells, "0.32");
  await tab.fill(t.prices.labels.supplierBuys, "0.08");
  await tab.press(t.prices.sharing.answers.unregistered.title);
  await take("prices");
  await tab.press(t.next);
  await tab.fill(t.key.first, PASSPHRASE);
  await tab.fill(t.key.second, PASSPHRASE);
  await take("key");
  await tab.press(t.key.begin);
  await keepSpareWords(tab);
  await tab.sees(t.key.saveTitle);
  await take("save");
  await withTemporaryDirectory((phone) => saveAdminKey(tab, phone, t.key));
  await tab.sees(t.settled.tasks.sheet.name);
  await take("settled");
}
