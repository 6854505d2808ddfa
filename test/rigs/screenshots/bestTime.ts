/** The screenshots of "Best time today", from a fake agent and the forecast of made-up homes. */
import type { StatusView } from "../../../agent/api/status.ts";
import type { TariffView } from "../../../agent/api/tariff.ts";
import type { Chromium, Look, Tab } from "../../support/browser/chromium.ts";
import { type FakeHome, SOLAR, withFakeHome } from "../../support/browser/fakeHome.ts";
import { DESK, PHONE } from "../../support/browser/pageFlaws.ts";
import { statusAt, TARIFF } from "../../support/fakes/fakeAgentView.ts";
import { surplusAdvice } from "../../support/fakes/surplusAdvice.ts";
import type { Framing, Screenshots } from "./screenshots.ts";

export const BEST_TIME: Framing = {
  scroll: "document.querySelector('.best').scrollIntoView({ block: 'end' }), scrollBy(0, 84)",
};

const QUARTER_MS = 900_000;
const MIDNIGHT = Date.parse("2027-05-03T00:00+02:00") / QUARTER_MS;
/** The supplier's price in cents for each hour of the day, with a valley at noon as on a sunny day. */
const MARKET_CENTS = [
  27, 26, 25, 25, 26, 28, 33, 38, 36, 31, 27, 24, 22, 21, 22, 25, 29, 35, 42, 46, 43, 37, 32, 29,
];
const RELAY = {
  device: "water-heater",
  ratedW: 2_000,
  isClosed: false,
  isDrawing: false,
  waitsFor: null,
  failure: null,
};
const NO_FIGURES: FakeHome["figures"] = {
  sums: async () => ({ schema: "edso.household-sums/1", periods: [], isComplete: true }),
  street: async () => ({ schema: "edso.household-street/1", homes: [], pairs: [], isComplete: true }),
  lines: async () => ({ schema: "edso.household-lines/1", lines: [], before: null }),
};

type Scene = {
  readonly name: string;
  readonly hour: number;
  readonly shows: string;
  readonly status?: Partial<StatusView>;
  readonly hasMarketPrices?: true;
  readonly language?: string;
  readonly look?: Look;
};

const WAITING = {
  surplus: surplusAdvice({ unclaimedW: -2_400 }, [{ device: RELAY.device, reason: "no-surplus" }]),
  boostRelay: RELAY,
};
const ORDER = {
  interval: MIDNIGHT + 76,
  kind: "consumption",
  maxWh: 120,
  acknowledged: true,
  reason: null,
} as const;
const SCENES: readonly Scene[] = [
  { name: "morning", hour: 7, shows: "Your street has too little", status: WAITING },
  {
    name: "noon-german",
    hour: 12,
    shows: "Nutzen Sie Ihre Geräte jetzt",
    hasMarketPrices: true,
    language: "de-AT",
    look: { ...PHONE, scheme: "dark" },
  },
  {
    name: "order",
    hour: 19,
    shows: "Please wait with the oven",
    status: { curtailment: { orders: [ORDER], actuators: [] } },
  },
  {
    name: "narrow",
    hour: 21,
    shows: "morgen von",
    status: WAITING,
    language: "de-DE",
    look: { width: 320, height: 700 },
  },
  {
    name: "desk",
    hour: 7,
    shows: "Your street has too little",
    status: WAITING,
    look: DESK,
  },
];

export async function bestTime(browser: Chromium, shots: Screenshots): Promise<void> {
  for (const scene of SCENES) await visitHousehold(browser, scene, shots);
}

async function visitHousehold(browser: Chromium, scene: Scene, shots: Screenshots): Promise<void> {
  const { name, hour, shows, look = PHONE, language = "en-GB" } = scene;
  const running = MIDNIGHT + 4 * hour;
  const first: Partial<StatusView> = {
    name: "cottage",
    now: new Date(running * QUARTER_MS + 300_000).toISOString(),
    ledger: { ...statusAt(50).ledger, lastInterval: running - 1 },
    meters: [{ ...SOLAR, role: "consumption", activePowerW: 420 }],
    ...scene.status,
  };
  const tariff = async () => tariffOf(scene.hasMarketPrices === true);
  const act = async (tab: Tab) => {
    await tab.sees(shows);
    await shots.take(tab, `best-time-${name}`, BEST_TIME);
  };
  await (
    await withFakeHome(browser, { look, language, first, agent: { tariff }, figures: NO_FIGURES, act })
  ).close();
}

function tariffOf(hasMarketPrices: boolean): TariffView {
  const steps = [...MARKET_CENTS, ...MARKET_CENTS].map((cents, hour) => ({
    from: MIDNIGHT + 4 * hour,
    to: MIDNIGHT + 4 * hour + 4,
    policyVersion: 1,
    trade: "160000",
    supplierSells: `${10_000 * (hasMarketPrices ? cents : hour % 24 >= 6 && hour % 24 < 22 ? 32 : 24)}`,
    supplierBuys: "70000",
    fee: "0",
  }));
  return { ...TARIFF, currency: "EUR", steps };
}
