/** Tests a site's web UI over HTTP and in a real browser: who may see what, and how a row is verified or refused. */

import { randomBytes } from "node:crypto";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { ENDPOINTS } from "../../../agent/api/endpoints.ts";
import { HOUSEHOLD_ENDPOINTS } from "../../../agent/api/household/endpoints.ts";
import type { IntervalRow } from "../../../agent/app/statements/intervalRow.ts";
import { OwnerFiles } from "../../../agent/config/stored/ownerFiles.ts";
import { readTenants } from "../../../agent/config/stored/tenantsFile.ts";
import { AgentError } from "../../../agent/core/errors.ts";
import { accountNumbered } from "../../../agent/core/market/siteAccount.ts";
import { meteringPointIdOf } from "../../../agent/core/membership/meteringPoints.ts";
import { meterOf } from "../../../agent/demo/site/scenario.ts";
import { sealRequest } from "../../../agent/ui/sealPassphrase.ts";
import { checkIntervalRow } from "../../../agent/ui/site/checkIntervalRow.ts";
import { rowVerdict } from "../../../agent/ui/site/rowVerdict.ts";
import type { HouseholdModules } from "../../../agent/web/householdModules.ts";
import { MAX_WRONG_CODES } from "../../../agent/web/lockout.ts";
import { accountPageView, SiteQueries } from "../../../agent/web/site/siteQueries.ts";
import type { AccountPageView, DayView } from "../../../agent/web/site/siteViews.ts";
import { type BilledHouse, houseInterval, withBilledHouse } from "../../support/accounts/billedHouse.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { Chromium } from "../../support/browser/chromium.ts";
import { PHONE, pageFlaws } from "../../support/browser/pageFlaws.ts";
import { surplusAdvice } from "../../support/fakes/surplusAdvice.ts";
import { hasPrograms } from "../../support/runner/hasPrograms.ts";
import { householdIn, type PageWorld, withPage } from "../../support/web/pageWorld.ts";

const test = suite("the site's page");
const API = "/page/v1/site";
const WARNED = {
  point: "flat-1",
  account: "0001",
  stage: "warned",
  earliest: "2025-04-01T07:00:00Z",
  creditMicroCoins: "-1234000",
  isProtected: false,
  awaitsManager: false,
  isOff: false,
} as const;

/** The gateway's view of a building in which a flat's car claims power. */
const BUILDING = {
  now: async () => ({
    nowMs: 0,
    health: [{ part: "meters", causes: [{ code: "METER_UNCHANGED", subject: "flat-2, meter 2" }] }],
    home: {
      name: "site",
      surplus: surplusAdvice({ unclaimedW: 1_873 }, [{ device: "car-of-flat-2" }]),
      uploads: {
        isDelegated: true,
        recipients: [{ recipient: "region.test", isDecided: true, gateways: [], withheld: { drawWh: 1 } }],
      },
    },
  }),
  prices: async () => ({ steps: [] }),
  forecast: async () => ({ hours: [] }),
  hasFlats: async () => true,
} as unknown as Partial<HouseholdModules>;

/** Account 3 follows account 1 at noon, after an outage whose catch-up reading is in the same block as the move. */
function withSitePage(
  act: (page: PageWorld, house: BilledHouse, codeOf: (account: number) => string) => Promise<void>,
) {
  return withBilledHouse(async (house) => {
    const { directory, past, ok, until } = house;
    await ok("site move flat-1 --to 3 --on 2025-03-29T12:00");
    await until("2025-03-29 10:00");
    meterOf(house, "flat-1").silentUntil = houseInterval("2025-03-29 11:00");
    await until("2025-03-29 14:00");
    await ok(`bill 1 --from 2025-03-29 --to 2025-03-29T12:00 --out ${join(directory, "out")}`);
    const tenants = await readTenants(directory);
    const site = {
      ledger: past.ledger,
      disconnections: async () => [WARNED],
      street: async () => past.modules.context,
      genesisFile: () => readFile(join(directory, "genesis.cbor")),
    };
    const household = { ...householdIn(directory), ...BUILDING };
    await withPage({ directory, site, household }, (page) =>
      act(page, house, (account) => tenants[accountNumbered(account)]?.code ?? ""),
    );
  });
}

test("of the API keys, only one for the whole street sees the flats' devices in the present state", () =>
  withTemporaryDirectory(async (directory) => {
    const household = { ...householdIn(directory), ...BUILDING };
    await withPage({ directory, household }, async ({ ask }) => {
      const seesCar = async (right: "home" | "look") => {
        const authorization = `Bearer ${await household.files.newKey(right, right)}`;
        const { body } = await ask("/api/v1/household/now", undefined, { authorization });
        return JSON.stringify(body.home).includes("car-of-flat-2");
      };
      assert.equal([await seesCar("home"), await seesCar("look")], [false, true]);
    });
  }));

test("a move ends the device keys of its flat, and no other key", () =>
  withBilledHouse(async ({ directory, past, ok, until }) => {
    const at = (local: string) => houseInterval(local) * past.modules.context.genesis.intervalMs;
    let nowMs = at("2025-03-29 10:00");
    await ok("site move flat-1 --to 3 --on 2025-03-29T12:00");
    const site = { ledger: past.ledger, street: async () => past.modules.context } as never;
    const api = async () => Response.json(surplusAdvice({}, []));
    const household = { ...householdIn(directory), ...BUILDING, api };
    const newKey = (device: string, createdAtMs?: number) =>
      household.files.newKey(device, { device, ...(createdAtMs && { createdAtMs }) });

    // A key of an earlier release has no date.
    const keys = [await newKey("flat-1_car", nowMs), await newKey("flat-1"), await newKey("flat-2", nowMs)];
    await withPage({ directory, site, household, nowMs: () => nowMs }, async ({ ask }) => {
      const statuses = async () => {
        const found: number[] = [];
        for (const key of keys)
          found.push((await ask("/api/v1/surplus", undefined, { authorization: `Bearer ${key}` })).status);
        return found;
      };
      await until("2025-03-29 11:00");
      assert.equal(await statuses(), [200, 200, 200], "the move is in the ledger, but still ahead");

      await until("2025-03-29 14:00");
      nowMs = at("2025-03-29 14:00");
      keys.push(await newKey("flat-1_heater", nowMs));
      assert.equal(await statuses(), [401, 401, 200, 200]);
    });
  }));

test("a tenant code opens one account from its first interval to its last, and every row has a proof", () =>
  withSitePage(async ({ ask }, { ok, directory }, codeOf) => {
    const { wordKey } = (await ask("/page/v1/owner")).body;
    const signIn = async (account: number, code = codeOf(account)) =>
      (
        await ask(
          `${API}/sign-in`,
          sealRequest(`${API}/sign-in`, { account: `${account}` }, { password: code }, wordKey),
        )
      ).status;
    const get = async (path: string) => (await ask(`${API}/accounts${path}`)).body;
    const dayOf = async (account: number): Promise<DayView["quarters"]> =>
      (await get(`/${account}/day?date=2025-03-29`)).quarters;
    const proofPath = (account: number, { point, height, from }: IntervalRow) =>
      `/${account}/proof?point=${point}&height=${height}&from=${from}`;
    await new OwnerFiles(directory, randomBytes).choose({ isOpen: true });
    assert.is((await get("/1")).code, "PAGE_NOT_SIGNED_IN");
    assert.equal([await signIn(1, codeOf(2)), await signIn(9), await signIn(1)], [401, 401, 200]);
    const former = await dayOf(1);
    const late = former.find(({ isLate }) => isLate)!;
    assert.equal(checkIntervalRow(late, await get(proofPath(1, late)), false).checks, {
      signed: true,
      row: true,
      price: true,
    });
    const atNight = checkIntervalRow(former[0], await get(proofPath(1, former[0])), false);
    assert.is(rowVerdict(atNight.checks), "proven");
    assert.match(await get("/1/bill?number=1"), "Electricity bill");
    assert.is((await get("/1/best-time")).code, "ACCOUNT_NOT_YOURS", "the tenant has moved out");

    await signIn(3);
    assert.equal((await get("/3")).cuts, []);
    const bestTime = await get("/3/best-time");
    assert.equal([bestTime.signalW, bestTime.order], [1_500, null]);
    assert.not.match(JSON.stringify(bestTime), "flat-2");
    assert.equal((await get("/3/uploads")).recipients, [
      { recipient: "region.test", isDecided: true, gateways: [] },
    ]);
    const own = (await dayOf(3))[0]!;
    assert.equal(
      [former.at(-1)?.to, own.from, own.height],
      [own.from, houseInterval("2025-03-29 12:00"), late.height],
    );
    for (const path of [
      "",
      "/1",
      "/house",
      "/3/bill?number=1",
      proofPath(3, late),
      proofPath(3, former[0]!),
      proofPath(3, { ...own, point: meteringPointIdOf("flat-2") }),
    ])
      assert.is((await get(path)).code, "ACCOUNT_NOT_YOURS", path);
    const proof = await get(proofPath(3, own));
    assert.equal(checkIntervalRow(own, proof, false).checks, {
      signed: true,
      row: true,
      price: true,
      gap: true,
      solar: true,
    });
    assert.is(checkIntervalRow(own, { ...proof, totals: null }, false).checks.solar, null);
    assert.equal(checkIntervalRow(own, proof, true).checks, { signed: false });
    assert.is(checkIntervalRow({ ...own, meteredWh: own.meteredWh + 1 }, proof, false).checks.row, false);
    assert.is((await get("/3?period=2025-13")).code, "PAGE_BAD_REQUEST");
    await ok("site tenant 3 --new-code");
    assert.match(JSON.stringify(await ok("owner log")), /tenant-code-created +0003/);
    assert.is((await get("/3")).code, "PAGE_NOT_SIGNED_IN");
    for (let tries = 0; tries < MAX_WRONG_CODES - 1; tries++) await signIn(3);
    assert.equal([await signIn(3), await signIn(2)], [429, 200]);
  }));

test("around a move, each tenant's page opens on its own year, and gives a bill only that tenant's time", () =>
  withBilledHouse(
    async ({ directory, past, ok, until }) => {
      const { context } = past.modules;
      const site = { ledger: past.ledger, street: async () => context, disconnections: async () => [] };
      const queries = new SiteQueries(site as never, directory);
      const pageOf = (number: number) =>
        queries.with((open) => accountPageView(open, accountNumbered(number))) as Promise<AccountPageView>;
      const at = (local: string) => houseInterval(local) * context.genesis.intervalMs;

      await until("2024-12-31 02:00");
      await ok("site move flat-1 --to 3 --on 2024-12-31T12:00 --name Newcomer");
      const { own, figures } = await pageOf(3);
      assert.equal([own.name, own.stays, figures.totalCents, await pageOf(4)], ["Newcomer", [], 0, null]);

      await until("2025-01-01 02:00");
      await ok(`bill --all --from 2024-12-31 --to 2025-01-01 --out ${join(directory, "out")}`);
      const pages = [await pageOf(1), await pageOf(3)];
      assert.equal(
        pages.map(({ period, bills: [bill] }) => [period, bill?.fromMs, bill?.toMs]),
        [
          ["2024", at("2024-12-31"), at("2024-12-31 12:00")],
          ["2025", at("2024-12-31 12:00"), at("2025-01-01")],
        ],
      );
    },
    { firstDay: "2024-12-31" },
  ));

test("without a password, a site shows the building's totals and names no flat", () =>
  withSitePage(async ({ ask }, { directory }) => {
    assert.is((await ask(`${API}/totals`)).status, 401);
    await new OwnerFiles(directory, randomBytes).choose({ isOpen: true });
    const { body } = await ask(`${API}/totals?period=2025-03`);
    assert.ok(body.importedWh > 0 && body.parts.length === 1);
    assert.not.match(JSON.stringify(body), /flat-|"000\d"|Jörg/);
    const { home, health } = (await ask(HOUSEHOLD_ENDPOINTS.now.path)).body;
    assert.equal([home, health], [{ name: "site" }, [{ part: "meters", causes: [] }]]);
  }));

test("without a password, a ledger with flats opens only the routes that describe none of them", async () => {
  const reads = [...Object.values(ENDPOINTS), ...Object.values(HOUSEHOLD_ENDPOINTS)]
    .filter(({ method }) => method === "GET")
    .map(({ path }) => path.replace(/:\w+/, "1"));
  const openedBy = (isSite: boolean | null, account: string) =>
    withTemporaryDirectory(async (directory) => {
      const agent = {
        tariff: async () =>
          isSite === null ? Promise.reject(new AgentError("API_UNREACHABLE")) : { isSite },
        accounts: async () => ({ accounts: [{ account }] }),
      };
      const ground = { agent, serve: () => async () => Response.json("served") };
      const household = householdIn(directory, ground as never);
      await household.files.choose({ isOpen: true });
      const opened: string[] = [];
      await withPage({ directory, household }, async ({ ask }) => {
        for (const path of [...reads, "/metrics"]) if ((await ask(path)).body === "served") opened.push(path);
      });
      return opened;
    });
  const own = ["prices", "sums", "balance"].map((name) => `/api/v1/household/${name}`);
  assert.equal(await openedBy(true, "supplier"), own);
  assert.equal(await openedBy(false, "0031"), own, "the flats were retired");
  assert.equal(await openedBy(null, "supplier"), own, "the agent does not respond");
  assert.ok((await openedBy(false, "supplier")).includes("/api/v1/household/lines"));
});

if (hasPrograms("the site's page in a browser", "chromium"))
  test("a tenant's browser proves a line, and refuses it with one Wh changed", () =>
    withSitePage(async ({ url }, _, codeOf) => {
      const browser = await Chromium.start();
      try {
        const tab = await browser.open(`${url}/site`, PHONE);
        await tab.fill("Account number", "1");
        await tab.fill("Tenant code", codeOf(1).toLowerCase());
        await tab.press("Sign in");
        await tab.sees("Jörg <b>");
        await tab.sees("disconnected from 1 Apr 2025, 09:00. Pay more than €1.24");
        await tab.sees("The administrator has connected your community to this regional service");
        await tab.sees("The region may set your prices");
        assert.equal(await pageFlaws(tab), []);
        await tab.go(`${url}/site#/0001/2025-03-29`);
        await tab.press("Verify");
        await tab.sees("Verified in this browser");
        await tab.press("1 Wh error");
        await tab.sees("Verification failed");
        assert.equal(tab.faults, []);
      } finally {
        await browser.close();
      }
    }));

test.run();
