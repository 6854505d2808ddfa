/** The screenshots of the power flow and of Health in both languages, from a fake agent. */
import type { StatusView } from "../../../agent/api/status.ts";
import type { Chromium, Tab } from "../../support/browser/chromium.ts";
import { RUNNING, SOLAR, withFakeHome } from "../../support/browser/fakeHome.ts";
import { PHONE } from "../../support/browser/pageFlaws.ts";
import { healthWith } from "../../support/fakes/fakeAgentView.ts";
import { fakeDay, NAMED } from "../../support/fakes/fakeDay.ts";
import { type Screenshots, WHOLE_PAGE } from "./screenshots.ts";

const ENERGY_WH = { consumed: 700, fromNeighbours: 500, fromSupplier: 200 };
const meters = (generatedW: number, consumedW: number): StatusView["meters"] => [
  { ...SOLAR, activePowerW: -generatedW },
  { ...SOLAR, role: "consumption", activePowerW: consumedW },
];
const { verdict, faults } = healthWith(
  ["error", "METER_UNREADABLE", "consumption, unit 1"],
  ["warning", "PEER_OFFLINE", "oak-3"],
);
const since = new Date(RUNNING * 900_000).toISOString();

/** Each scene has a name, a screen, the selector that shows that it has loaded, and a status. */
const SCENES: readonly (readonly [string, string, string, Partial<StatusView>])[] = [
  ["import", "now", ".ribbon.neighbours", { meters: meters(800, 2_800) }],
  ["unknown", "now", ".ribbon.street", { meters: meters(6_000, 400) }],
  [
    "health",
    "health",
    ".parts .bad",
    { health: { verdict, faults: faults.map((one) => ({ ...one, since })) } },
  ],
];

export async function nowAndHealth(browser: Chromium, shots: Screenshots): Promise<void> {
  for (const language of ["en-GB", "de-DE"]) {
    const act = async (tab: Tab, tell: (status: Partial<StatusView>) => void) => {
      for (const [name, screen, selector, status] of SCENES) {
        tell({ ...NAMED, ...status });
        await tab.evaluate(`location.hash = "#/${screen}"`);
        await tab.waitsFor(`document.querySelector("${selector}") !== null`);
        await shots.take(tab, `home-${name}-${language.slice(0, 2)}`, screen === "now" ? WHOLE_PAGE : {});
      }
    };
    const home = { look: PHONE, language, first: NAMED, isOwner: true, ...fakeDay(ENERGY_WH), act };
    await (await withFakeHome(browser, home)).close();
  }
}
