/** The first screen in small and large streets, with a fake agent. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { pageAssets } from "../../agent/web/shared/assets.ts";
import { Chromium, type Tab } from "../support/browser/chromium.ts";
import { type FakeHome, withFakeHome } from "../support/browser/fakeHome.ts";
import { DESK, PHONE, pageFlaws } from "../support/browser/pageFlaws.ts";
import { FOREIGN_WH, fakeStreet } from "../support/fakes/fakeStreet.ts";

const MAX_BYTES = 50_000;
const MIN_GAP_PX = 10;
/** Measures the space that is left between the names of two houses if both fill their lines. */
const SMALLEST_GAP = `Math.min(...[...document.querySelectorAll(".houses .name")].map((name) => {
  const text = document.createRange();
  text.selectNodeContents(name);
  return Math.round(name.parentElement.getBoundingClientRect().width - text.getBoundingClientRect().width);
}))`;
/** The sentences name the trades, and then the DSO with the confirmations. */
const STREETS = [
  [
    2,
    0,
    "en-GB",
    /You sold 420\sWh to .Bäckerei \(oak-2\).\./,
    /computed the trades, and\s+2 of 2 homes confirmed/,
  ],
  [4, 1, "de-DE", /680\sWh an .Bäckerei .* und .Familie Müller-Öztürk .* verkauft/, /3 von 4 Haushalten/],
  [60, 3, "de-DE", /900\sWh an 6 Nachbarn verkauft/, /Bäckerei .* hat den Handel berechnet, und\s+57 von 60/],
] as const;

const test = suite("the first screen");
let browser: Chromium;
test.before(async () => {
  browser = await Chromium.start();
});
test.after(() => browser.close());

for (const [homes, offline, language, ...sentences] of STREETS)
  test(`shows a street of ${homes} homes and the saving without scrolling (${language})`, async () => {
    const act = async (tab: Tab) => {
      await tab.waitsFor(
        "['.arrows', '.best svg', '.headline + .headline'].every((one) => document.querySelector(one))",
      );
      const text = await tab.evaluate("document.body.innerText");
      for (const sentence of [...sentences, /1[.,]16/]) assert.match(text, sentence);
      assert.not.match(text, `${FOREIGN_WH}`);

      const count = (selector: string) => tab.page.locator(selector).count();
      const drawn = [await count(".house"), await count(".house .confirmed"), await count(".house.offline")];
      assert.equal(drawn, [homes, homes - offline, offline]);

      for (const look of [{ ...PHONE, scheme: "dark" } as const, DESK]) {
        await tab.look(look);
        assert.equal(await pageFlaws(tab), []);
        assert.ok((await tab.evaluate(SMALLEST_GAP)) >= MIN_GAP_PX, `${await tab.evaluate(SMALLEST_GAP)} px`);

        // The sentence about the DSO can be below a phone's first screen, so the picture says it too.
        const role = tab.page.locator(".houses .dso + span");
        assert.match(await role.innerText(), /^(computed|berechnet)$/);
        assert.is(await role.evaluate((word) => getComputedStyle(word).clipPath), "none");

        for (const part of [".headline + .headline", ".houses"]) {
          const { y, height } = (await tab.page.locator(part).boundingBox())!;
          assert.ok(y + height < look.height * 0.9, part);
        }
      }

      await tab.page.emulateMedia({ reducedMotion: "reduce" });
      await tab.waitsFor("document.getAnimations().length === 0");
      const bytes = await loadedBytes(tab);
      console.log(`first screen: ${bytes} bytes`);
      assert.ok(bytes <= MAX_BYTES, `${bytes} bytes`);
    };
    await (
      await withFakeHome(browser, { look: PHONE, language, ...fakeStreet(homes, offline), act })
    ).close();
  });

test("tells a late reading, a street of one and a home without a vote from the usual case", async () => {
  const four = fakeStreet(4);
  const street: typeof four.figures.street = async (range) => ({
    ...(await four.figures.street(range)),
    homes: [{ name: "oak-1", gaveWh: 0, gotWh: 0, isSilent: true }],
    pairs: [],
  });
  const act: FakeHome["act"] = async (tab, tell) => {
    await tab.sees("Your meter reading did not arrive in time for these trades.");

    tell({
      ...four.first,
      voters: { total: 2, quorum: 2, connected: 2 },
      confirmedBy: ["oak-1", "oak-2"],
    });
    await tab.sees("2 of 2 voting homes confirmed them.");
    await tab.sees("is an elected home. Just enough homes are online");
  };
  const figures = { ...four.figures, street };
  await (await withFakeHome(browser, { look: PHONE, language: "en-GB", ...four, figures, act })).close();

  const alone = { ...fakeStreet(1), act: (tab: Tab) => tab.sees("Your street has no other home.") };
  await (await withFakeHome(browser, { look: PHONE, language: "en-GB", ...alone })).close();
});

test("a saving from before the street became unregistered does not wait for a registration", async () => {
  const home = fakeStreet(2);
  const tariff = async () => ({ ...((await home.agent.tariff!()) as object), sharing: "unregistered" });
  const act = async (tab: Tab) => {
    await tab.sees("Saved today");
    assert.match(await tab.evaluate("document.body.innerText"), /1\.16\s+compared with your supplier/);
  };
  await (
    await withFakeHome(browser, { look: PHONE, language: "en-GB", ...home, agent: { tariff }, act })
  ).close();
});

test("names a recall only beside the block that followed it", async () => {
  const home = fakeStreet(4);
  const mandate = { kind: "recall", signedBy: ["oak-1", "oak-2", "oak-3"] };
  const since = (sinceHeight: number) =>
    ({ ...home.first, office: { ...home.first.office, mandate, sinceHeight } }) as FakeHome["first"];
  const act: FakeHome["act"] = async (tab, tell) => {
    await tab.sees("3 homes have just voted to replace the previous DSO.");
    tell(since(49));
    await tab.sees("The DSO (distribution system operator) is an elected home. The others check");
  };
  await (
    await withFakeHome(browser, { look: PHONE, language: "en-GB", ...home, first: since(50), act })
  ).close();
});

test.run();

async function loadedBytes(tab: Tab): Promise<number> {
  const paths = await tab.evaluate(
    "performance.getEntriesByType('resource').map(({ name }) => new URL(name).pathname)",
  );
  const loaded = pageAssets().filter(({ path }) => path === "/" || paths.includes(path));
  return loaded.reduce((sum, { gzipped }) => sum + gzipped.length, 0);
}
