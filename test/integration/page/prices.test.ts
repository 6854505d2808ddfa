/** Tests the routes that set and change prices in the web UI: rights, previews, and what is signed. */

import { randomBytes } from "node:crypto";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { boundPassphrase } from "../../../agent/api/boundPassphrase.ts";
import { OwnerFiles } from "../../../agent/config/stored/ownerFiles.ts";
import { toHex } from "../../../agent/core/bytes.ts";
import type { MemberId } from "../../../agent/core/membership/address.ts";
import type { IntervalIndex } from "../../../agent/core/units.ts";
import { sealPassphrase } from "../../../agent/ui/sealPassphrase.ts";
import type { ChangePreview, PricesState } from "../../../agent/web/prices/priceViews.ts";
import type { TypedTariff } from "../../../agent/web/requestSchemas.ts";
import { fakeHome } from "../../support/fakes/fakeFounding.ts";
import { keyOf } from "../../support/ledger/governedChain.ts";
import { signPolicy, testPolicy } from "../../support/ledger/testPolicy.ts";
import { euroPolicy } from "../../support/ledger/testTariff.ts";
import { type PageAnswer, type PageWorld, withPage } from "../../support/web/pageWorld.ts";
import { KEY_PASSPHRASE, keyFileOf, withPrices } from "../../support/web/pricesWorld.ts";

const API = "/page/v1";
const EUROS = { currency: "EUR", timeZone: "Europe/Vienna", supplierSells: "32 ct", supplierBuys: "0,08" };
const keyFile = Buffer.from(await keyFileOf("grid-admin")).toString("base64");

const test = suite("prices in the web UI");

test("only the owner and the installer reach the form's routes, even if anyone may view the dashboard", () =>
  withPrices({}, async (world) => {
    const { ask, directory } = world;
    const files = new OwnerFiles(directory, randomBytes);
    const code = await files.firstCode();
    const key = await files.newKey("script", "change");
    await world.send(`${API}/owner/claim`, { code, password: KEY_PASSPHRASE }, { isOpen: true });
    assert.is(said(await ask(`${API}/prices`)), "200");
    for (const headers of [{ cookie: "" }, { cookie: "", authorization: `Bearer ${key}` }])
      for (const [path, body] of [[""], ["/preview", EUROS], ["/sign", {}]] as const)
        assert.is(said(await ask(`${API}/prices${path}`, body, headers)), "401 PAGE_NO_SESSION", path);
    await world.signIn();
    assert.is(said(await ask(`${API}/prices/preview`, EUROS)), "200");
  }));

test("first prices are signed, corrected while they wait for a block, and come into force", () =>
  withPrices({}, async (world, { street }) => {
    await world.signIn();
    assert.is((await stateOf(world)).current, null);
    const first = await previewOf(world, EUROS);
    assert.equal(first.prices.week, [
      { minute: 0, trade: "200000", supplierSells: "320000", supplierBuys: "80000" },
    ]);
    assert.is(said(await sign(world, EUROS, first)), "200");
    const second = await previewOf(world, { trade: "0.18" });
    assert.equal([second.prices.version, second.before?.week[0]?.trade], [2, "200000"]);
    assert.is(said(await sign(world, { trade: "0.18" }, second)), "200");
    assert.equal((await stateOf(world)).waiting, [first.hash, second.hash]);
    assert.is(street.gateway("dep1").agent.changes.list().changes.length, 2);
    await street.pass(10, {});
    const { current, scheduled, deployed } = await stateOf(world);
    assert.equal([current, scheduled, deployed], [second.prices, [], [second.hash]]);
  }));

test("a scheduled change is replaced only on request", () =>
  withPrices({}, async (world) => {
    await world.signIn();
    const later = { ...EUROS, from: "2030-01-01" };
    await sign(world, later, await previewOf(world, later));
    assert.is((await world.ask(`${API}/prices/preview`, EUROS)).body.detail.field, "cancelScheduled");

    const cancelling = { ...EUROS, cancelScheduled: true };
    assert.is(said(await sign(world, cancelling, await previewOf(world, cancelling))), "200");
    assert.equal(
      (await stateOf(world)).scheduled.map(({ version }) => version),
      [2],
    );
  }));

test("a window applies on its own days, and the refusal of one names it", () =>
  withPrices({}, async (world) => {
    await world.signIn();
    const saturday = { days: [5], from: "22:00", to: "06:00", price: "0,24" };
    const tariffWith = (...supplierSells: (typeof saturday)[]) => ({ ...EUROS, windows: { supplierSells } });
    const shown = await previewOf(world, tariffWith(saturday));
    assert.equal(
      shown.prices.week.map(({ minute, supplierSells }) => `${minute / 60} ${supplierSells}`),
      ["0 320000", "120 240000", "126 320000", "142 240000", "144 320000"],
    );
    assert.is(said(await sign(world, tariffWith(saturday), shown)), "200");
    for (const [fault, changed] of [
      ["no-days", { days: [] }],
      ["no-hours", { to: "22:00" }],
      ["no-hours", { from: "" }],
      ["too-high", { price: "24" }],
    ] as const) {
      const { body } = await world.ask(`${API}/prices/preview`, {
        ...EUROS,
        windows: { supplierSells: [saturday, { ...saturday, ...changed }] },
      });
      assert.equal([body.detail.field, body.detail.window, body.detail.fault], ["supplierSells", 1, fault]);
    }
  }));

test("nothing is signed but the policy of the preview, in time and with this street's key", () =>
  withPrices({}, async (world, { street }) => {
    await world.signIn();
    const shown = await previewOf(world, EUROS);
    const dearer = { ...EUROS, trade: "0.30" };
    assert.is(said(await sign(world, dearer, shown)), "409 PAGE_PRICES_OUTDATED");
    const forShown = await encrypted(world, boundPassphrase(shown.hash, KEY_PASSPHRASE));
    const other = await previewOf(world, dearer);
    for (const passphrase of [forShown, await encrypted(world, KEY_PASSPHRASE)])
      assert.is(said(await sign(world, dearer, other, { passphrase })), "409 PAGE_PRICES_OUTDATED");
    const sealedKey = Buffer.from(await keyFileOf("another street")).toString("base64");
    assert.is(said(await sign(world, EUROS, shown, { sealedKey })), "409 FOUNDING_KEY_OTHER");
    await street.pass(6, {});
    assert.is(said(await sign(world, EUROS, shown)), "409 PAGE_PRICES_OUTDATED");
    const { waiting, deployed } = await stateOf(world);
    assert.equal([waiting, deployed], [[], []]);
  }));

test("a price by time of day is kept unless it is entered, and then the preview warns", () => {
  const periods = [
    { from: "06:00", supplierSells: "0.32" },
    { from: "22:00", supplierSells: "0.24" },
  ];
  const policyFrom = (earliest: IntervalIndex) =>
    euroPolicy(
      { trade: "0.20", periods, sharing: "joint" },
      { microgridId: "test-street", intervalMs: 60_000, earliest },
    );
  return withPrices(
    { policiesFrom: (first) => [signPolicy(policyFrom(first), "grid-admin")] },
    async (world) => {
      await world.signIn();
      const sells = ({ prices }: ChangePreview) => [...new Set(prices.week.map((one) => one.supplierSells))];
      const kept = await previewOf(world, { trade: "0.18" });
      assert.equal([sells(kept), kept.warnings], [["240000", "320000"], []]);
      const flat = await previewOf(world, { supplierSells: "0.30" });
      assert.equal([sells(flat), flat.warnings.map(({ kind }) => kind)], [["300000"], ["ends-time-of-use"]]);
    },
  );
});

test("a street that counts in ledger units keeps its prices and its payer when it gets a currency", () =>
  withPrices({ policiesFrom: (first) => [signPolicy(testPolicy(first), "grid-admin")] }, async (world) => {
    await world.signIn();
    const { current } = await stateOf(world);
    assert.equal([current?.currency, current?.timeZone], [null, "Europe/Zurich"]);
    const { prices, warnings } = await previewOf(world, { currency: "CHF", timeZone: "Europe/Zurich" });
    assert.equal([prices.currency, prices.supplierPaidBy, prices.week], ["CHF", "street", current?.week]);
    assert.ok(warnings.some(({ kind }) => kind === "other-currency"));
  }));

test("prices include the upgrade of an older street, but only if the preview has shown it", () =>
  withPrices({ rules: 1 }, async (world, { street }) => {
    await world.signIn();
    const shown = await previewOf(world, EUROS);
    assert.equal(shown.upgrade, { fromVersion: 1, toVersion: 6 });
    assert.is(said(await sign(world, EUROS, shown)), "409 PAGE_PRICES_OUTDATED");
    assert.is(said(await sign(world, EUROS, shown, { upgradeTo: 6 })), "200");
    assert.equal((await stateOf(world)).waiting, [shown.hash]);

    await street.pass(12, {});
    assert.is((await street.gateway("dep1").agent.status()).rules.inForce.edition, 6);
    assert.equal((await stateOf(world)).current, shown.prices);
    assert.is((await previewOf(world, { trade: "0.18" })).upgrade, undefined);
  }));

test("an old protocol version and a separate Regulator are reported, and nothing is planned", async () => {
  const cases = [
    [{ rules: 4, release: () => ({ newestProtocolVersion: 4 }) }, "needs-upgrade"],
    [{ amendGenesis: () => ({}) }, "separate-regulator"],
  ] as const;
  for (const [options, obstacle] of cases)
    await withPrices(options, async (world) => {
      await world.signIn();
      assert.is((await stateOf(world)).obstacle, obstacle);
      assert.is(said(await world.ask(`${API}/prices/preview`, EUROS)), "409 PAGE_NOT_NOW");
    });
});

test("the wizard checks prices before it stores them, and creates only the street that its summary showed", () =>
  withPage({}, async (world) => {
    const { ask, founding } = world;
    founding.place = { kind: "waiting", name: "oak-1", member: "meter1" as MemberId, code: "" };
    founding.homes = [fakeHome("oak-2", "AAAA-BBBB")];
    await world.signIn();
    const terms = { microgridId: "oak-road", mode: "grid-tied", tariff: EUROS };
    const inCents = await ask(`${API}/street/terms`, { ...terms, tariff: { ...EUROS, supplierBuys: "8" } });
    const { field, fault } = inCents.body.detail;
    assert.equal([said(inCents), field, fault], ["409 PAGE_PRICES_INVALID", "supplierBuys", "too-high"]);
    const inquiryBy = (regulatorKey: string) => ({ records: { inquiry: { days: 30, regulatorKey } } });
    for (const wrong of [
      { ...terms, ...inquiryBy(toHex(keyOf("regulator"))) },
      { ...terms, tariff: undefined, ...inquiryBy(`02${"ff".repeat(32)}`) },
    ])
      assert.is(said(await ask(`${API}/street/terms`, wrong)), "409 PAGE_REGULATOR_INVALID");
    for (const wrong of [{ keepDays: 59 }, { keepDays: 60, tariff: undefined }])
      assert.is(said(await ask(`${API}/street/terms`, { ...terms, ...wrong })), "400 PAGE_BAD_REQUEST");
    assert.is((await ask(`${API}/state`)).body.terms, null);
    assert.is((await ask(`${API}/street/terms`, terms)).body.firstPrices.prices.week[0].trade, "200000");
    await world.send(`${API}/street/confirm`, { code: "AAAABBBB" }, { name: "oak-2" });
    const begin = async (shown: object) =>
      said(await world.send(`${API}/street/begin`, { passphrase: KEY_PASSPHRASE }, { shown }));
    const cheaper = { ...terms, tariff: { ...EUROS, trade: "0.10" } };
    assert.is(await begin({ terms: cheaper, homes: ["oak-2"] }), "409 PAGE_NOT_NOW");
    assert.is(await begin({ terms, homes: [] }), "409 PAGE_NOT_NOW");
    const hourly = { ...terms, intervalSeconds: 3_600 };
    assert.is((await ask(`${API}/street/terms`, hourly)).body.firstPrices.prices.startsAtMs % 3_600_000, 0);
    assert.is(await begin({ terms, homes: ["oak-2"] }), "409 PAGE_NOT_NOW");
    assert.is(await begin({ terms: hourly, homes: ["oak-2"] }), "200");
    assert.is(founding.intervalSeconds, 3_600);
  }));

test.run();

function said({ status, body }: PageAnswer): string {
  return status === 200 ? "200" : `${status} ${body.code}`;
}

async function stateOf({ ask }: PageWorld): Promise<PricesState> {
  return (await ask(`${API}/prices?timeZone=Europe/Zurich`)).body;
}

async function previewOf({ ask }: PageWorld, tariff: TypedTariff): Promise<ChangePreview> {
  const answer = await ask(`${API}/prices/preview`, tariff);
  assert.is(said(answer), "200");
  return answer.body;
}

async function encrypted({ ask }: PageWorld, secret: string): Promise<string> {
  return sealPassphrase(secret, (await ask(`${API}/owner`)).body.wordKey);
}

async function sign(world: PageWorld, tariff: TypedTariff, { start, hash }: ChangePreview, changed = {}) {
  const passphrase = await encrypted(world, boundPassphrase(hash, KEY_PASSPHRASE));
  return world.ask(`${API}/prices/sign`, { tariff, start, hash, sealedKey: keyFile, passphrase, ...changed });
}
