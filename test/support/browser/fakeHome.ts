/** Serves the real dashboard from a fake agent, to a browser in Vienna whose clock is an hour ahead. */
import { networkApi } from "../../../agent/adapters/http/networkApi.ts";
import type { HouseholdApi } from "../../../agent/api/household/endpoints.ts";
import type { StatusView } from "../../../agent/api/status.ts";
import { forecastOf } from "../../../agent/app/statements/streetForecast.ts";
import type { HouseholdDependencies } from "../../../agent/web/householdModules.ts";
import { withTemporaryDirectory } from "../base/temporaryDirectory.ts";
import { ACCOUNTS, POLICIES, STREET_INFO, statusAt, TARIFF } from "../fakes/fakeAgentView.ts";
import { madeUpBalancesWh } from "../market/madeUpBalances.ts";
import { MemoryStreet } from "../streets/memoryStreet.ts";
import { householdIn, withPage } from "../web/pageWorld.ts";
import type { Chromium, Look, Tab } from "./chromium.ts";

const AN_HOUR_AHEAD = `{ const Real = Date, now = () => Real.now() + 3.6e6;
  Date = class extends Real { static now = now; constructor(...parts) { super(...(parts.length ? parts : [now()])); } }; }`;
const { context } = new MemoryStreet({ gateways: 4, intervalMs: 900_000, mode: "grid-tied" });
/** The interval in which the fake gateway's clock stands. */
export const RUNNING = context.genesis.firstInterval + 50;
export const [SOLAR, SILENT] = statusAt(50).meters as [StatusView["meters"][0], StatusView["meters"][0]];
const WELL: StatusView = {
  ...statusAt(50),
  now: new Date(RUNNING * 900_000 + 300_000).toISOString(),
  ledger: { ...statusAt(50).ledger, lastInterval: RUNNING - 1 },
  voters: { total: 200, quorum: 134, connected: 200 },
  meters: [SOLAR, { ...SOLAR, role: "consumption", activePowerW: 400 }],
};
const QUARTERS_PER_DAY = 96;
const PAST_DAYS = 16;
const BALANCES_WH = madeUpBalancesWh(PAST_DAYS + 1, 15);

/** A home, and what a test does with its dashboard. */
export type FakeHome = {
  readonly look: Look;
  readonly language: string;
  /** True if the browser is signed in as the owner. Otherwise it views the dashboard without a password. */
  readonly isOwner?: boolean;
  /** How the first status differs from that of a healthy gateway. `tell` replaces these differences. */
  readonly first: Partial<StatusView>;
  readonly agent: Partial<Record<keyof HouseholdDependencies["agent"], () => Promise<unknown>>>;
  readonly figures: Pick<HouseholdApi, "sums" | "street" | "lines">;
  act(tab: Tab, tell: (status: Partial<StatusView>) => void): Promise<void>;
};

/** Returns the tab after its gateway has stopped. */
export async function withFakeHome(browser: Chromium, home: FakeHome): Promise<Tab> {
  const told = [home.first];
  const limits = { to: RUNNING + 9, creditLimit: "100000", creditLimits: [] };
  const agent = {
    status: async () => ({ ...WELL, ...told.at(-1) }),
    policies: async () => ({
      ...POLICIES,
      policies: POLICIES.policies.map((one) => ({ ...one, ...limits })),
    }),
    tariff: async () => TARIFF,
    accounts: async () => ACCOUNTS,
    ...home.agent,
  };
  const forecast = async () => madeUpForecast(Date.parse(((await agent.status()) as StatusView).now));
  const tab = await browser.open("about:blank", home.look, {
    locale: home.language,
    timezoneId: "Europe/Vienna",
  });
  await tab.page.addInitScript(AN_HOUR_AHEAD);
  await withTemporaryDirectory(async (directory) => {
    const household = householdIn(directory, {
      agent: agent as unknown as HouseholdDependencies["agent"],
      street: async () => context,
      serve: (real) => {
        const api = networkApi({
          version: "",
          household: { ...real, ...home.figures, forecast, balance },
          socketPath: () => directory,
        });
        // The fake agent has no socket to which this call could be forwarded.
        return async (asked) =>
          asked.url.endsWith("/api/v1/charter") ? Response.json(STREET_INFO) : api(asked);
      },
    });
    await household.files.choose({ isOpen: true });
    await withPage({ directory, household }, async ({ url }) => {
      await tab.go(url);
      if (home.isOwner) await setPassword(tab, await household.files.firstCode());
      await home.act(tab, (status) => told.push(status));
    });
  });
  return tab;
}

/** Fills in the form by its structure, so that it works in every language. */
async function setPassword(tab: Tab, code: string | null): Promise<void> {
  await tab.evaluate(`location.hash = "#/start/${code}"`);
  await tab.waitsFor("document.querySelector('[type=password]') !== null");
  for (const field of await tab.page.locator("[type=password]").all())
    await field.fill("teapot violin harbour");
  await tab.type("Enter");
  await tab.press("", ".recovery button:last-child");
  // The page then opens the next step, which would replace an address that is set earlier.
  await tab.waitsFor("document.querySelector('.recovery') === null");
  await tab.evaluate("location.hash = '#/now'");
}

/** The fake agent has no states, and its home has no bills. */
async function balance(): ReturnType<HouseholdApi["balance"]> {
  const own = ACCOUNTS.accounts.find(({ name }) => name === WELL.name)?.balance ?? "0";
  const view = { balance: own, notDue: "0", bill: null, awaitsReadings: false, receivesBills: true };
  return { schema: "edso.household-balance/1", ...view, isComplete: true };
}

/** Runs the product's forecast on made-up homes, whose days begin at midnight of Vienna's summer time. */
function madeUpForecast(nowMs: number): Awaited<ReturnType<HouseholdApi["forecast"]>> {
  const end = Math.floor(nowMs / 900_000);
  const wh = BALANCES_WH.slice(0, PAST_DAYS * QUARTERS_PER_DAY + ((end + 8) % QUARTERS_PER_DAY));
  const view = forecastOf({ from: end - wh.length, wh }, context.genesis, nowMs);
  return { schema: "edso.household-forecast/1", ...view, isComplete: true };
}
