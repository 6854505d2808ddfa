/** Tests the web UI's list of changes: who sees what, dismissing, and signing again. */

import { randomBytes } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { boundPassphrase } from "../../../agent/api/boundPassphrase.ts";
import { submitChanges } from "../../../agent/app/admin/submitChanges.ts";
import { OwnerFiles } from "../../../agent/config/stored/ownerFiles.ts";
import type { TransactionContent } from "../../../agent/core/ledger/state/transaction.ts";
import type { SiteAccount } from "../../../agent/core/market/siteAccount.ts";
import type { MemberId } from "../../../agent/core/membership/address.ts";
import { type AccountStep, CASH } from "../../../agent/core/site/accountSteps.ts";
import { intervalIndex, microCoins } from "../../../agent/core/units.ts";
import { sealPassphrase } from "../../../agent/ui/sealPassphrase.ts";
import { contentOf, type ListedChange, type SigningReview } from "../../../agent/web/changes/changeViews.ts";
import { Chromium, Tab } from "../../support/browser/chromium.ts";
import { PHONE, pageFlaws } from "../../support/browser/pageFlaws.ts";
import { agentClient } from "../../support/commands/agentClient.ts";
import type { Office } from "../../support/commands/office.ts";
import { signPolicy } from "../../support/ledger/testPolicy.ts";
import { euroPolicy } from "../../support/ledger/testTariff.ts";
import { hasPrograms } from "../../support/runner/hasPrograms.ts";
import { enrolmentOf, MemoryStreet, signerOf } from "../../support/streets/memoryStreet.ts";
import { keptBackupCode } from "../../support/web/keptBackupCode.ts";
import type { PageWorld } from "../../support/web/pageWorld.ts";
import { KEY_PASSPHRASE, keyFileOf, withPrices } from "../../support/web/pricesWorld.ts";

const CHANGES = "/page/v1/changes";
const keyFile = Buffer.from(await keyFileOf("grid-admin"));

const test = suite("the list of changes in the web UI");

test("the owner sees every change, an installer no payment, and nobody else anything", () =>
  withRefusedPrices(1, async (world) => {
    const { ask, directory } = world;
    const [prices, payment] = await listOf(world);
    assert.equal([prices?.state, prices?.code], ["refused", "POLICY_PAST"]);
    assert.equal(payment?.lines, [{ kind: "received", subject: "dep2", micro: "1000000" }]);
    const key = await new OwnerFiles(directory, randomBytes).newKey("script", "change");
    const ids = [prices?.id];
    for (const headers of [{ cookie: "" }, { cookie: "", authorization: `Bearer ${key}` }])
      for (const path of ["", "/dismiss", "/review", "/sign"])
        assert.is(
          (await ask(CHANGES + path, path ? { ids } : undefined, headers)).body.code,
          "PAGE_NO_SESSION",
        );
    assert.is((await ask("/api/v1/changes", undefined, { cookie: "" })).body.code, "PAGE_HOME_ONLY");
    await world.signIn();
    assert.equal(await listOf(world), [prices]);
    assert.is((await ask(`${CHANGES}/dismiss`, { ids: [payment?.id] })).body.code, "CHANGE_NOT_REFUSED");
    assert.is((await ask(`${CHANGES}/dismiss`, { ids: [] })).body.code, "PAGE_BAD_REQUEST");
    assert.is((await ask("/page/v1/prices")).body.hasRefusedChange, true);
    await ask(`${CHANGES}/dismiss`, { ids });
    assert.is((await ask("/page/v1/prices")).body.hasRefusedChange, false);
    assert.equal(await listOf(world), [{ ...prices, isSeen: true }]);
  }));

test("refused prices are signed again only as reviewed, and only once", () =>
  withRefusedPrices(0, async (world, { street }) => {
    const ids = (await listOf(world)).map(({ id }) => id);
    const review = async (): Promise<SigningReview> => (await world.ask(`${CHANGES}/review`, { ids })).body;
    const sign = async ({ hash }: SigningReview, boundTo = hash) => {
      const passphrase = await encrypted(world, boundPassphrase(boundTo, KEY_PASSPHRASE));
      const { status, body } = await world.ask(`${CHANGES}/sign`, {
        ids,
        hash,
        passphrase,
        sealedKey: keyFile.toString("base64"),
      });
      return body.code ?? status;
    };
    const old = await review();
    await street.pass(1, {});
    const fresh = await review();
    assert.is(await sign(old), "PAGE_REVIEW_OUTDATED");
    assert.is(await sign(fresh, old.hash), "PAGE_REVIEW_OUTDATED");
    assert.equal([await sign(fresh), await sign(fresh)], [200, "CHANGE_NOT_REPEATABLE"]);
    await street.pass(2, {});
    const [, ...added] = await listOf(world);
    assert.equal(
      added.map(({ state, prices }) => [state, prices]),
      [["applied", fresh.contents[0]?.prices]],
    );
  }));

test("a site's entries have one line each, unless one of them needs a description", () => {
  const account = "0007" as SiteAccount;
  const point = "meter1" as MemberId;
  const at = intervalIndex(1);
  const street = {
    genesis: new MemoryStreet({ gateways: 1 }).genesis.body,
    names: new Map([[point, "flat-1"]]),
  };
  const linesOf = (...steps: AccountStep[]) =>
    contentOf({ kind: "accounts", byCashier: false, steps }, "", street).lines;
  const paid = {
    kind: "book",
    reason: "payment",
    from: CASH,
    to: account,
    amount: microCoins(5n),
    at,
  } as const;
  assert.equal(
    linesOf(
      paid,
      { ...paid, from: account, to: CASH },
      { kind: "tenancy", point, account, from: at, register: null },
    ),
    [
      { kind: "received", subject: "0007", micro: "5" },
      { kind: "paid", subject: "0007", micro: "5" },
      { kind: "tenancy", subject: "flat-1 → 0007" },
    ],
  );
  assert.is(linesOf(paid, { kind: "cashier", cashier: null }), undefined);
});

test("a change names a home as it was typed, and one that has left by no address", () => {
  const known = "meter1" as MemberId;
  const gone = "meter2" as MemberId;
  const genesis = new MemoryStreet({ gateways: 1 }).genesis.body;
  const street = { genesis, names: new Map([[known, "Oak 1"]]), displayNames: { "oak-2": "Oak 2" } };
  const changes = [
    { kind: "revoke", member: known },
    { kind: "revoke", member: gone },
    { kind: "rekey", member: gone, enrolment: enrolmentOf("oak-2") },
  ] as const;
  assert.equal(
    changes.flatMap((change) => contentOf({ kind: "roster", change }, "", street).lines),
    [
      { kind: "revoke", subject: "Oak 1" },
      { kind: "revoke", subject: null },
      { kind: "gateway", subject: "Oak 2" },
    ],
  );
});

if (hasPrograms("the list of changes in a browser", "chromium")) {
  test("a phone shows 200 payments as their total, and signs refused prices again", () =>
    onPhone(200, async (tab, office) => {
      for (const text of ["were not confirmed in time", "is expected on", "all 200 entries", "€20,100.00"])
        await tab.sees(text);
      assert.equal(await pageFlaws(tab), []);
      await openReview(tab, office);
      await tab.press("Sign and submit");
      await tab.sees("Earlier refusals");
      assert.equal(tab.faults, []);
    }));

  test("a new password in one tab makes another tab forget the admin key", () =>
    onPhone(0, async (tab, office) => {
      await openReview(tab, office);
      await tab.press("Sign and submit");
      await tab.sees("Earlier refusals");
      await tab.evaluate('location.hash = "#/prices"');
      await tab.does("A registered community", "Review new prices");
      await tab.sees("Forget it now");

      const [popup] = await Promise.all([
        tab.page.waitForEvent("popup"),
        tab.evaluate('void open("/#/access")'),
      ]);
      const next = "lantern meadow cobalt";
      await new Tab(popup).does(
        ["Current password", KEY_PASSPHRASE],
        ["New password", next],
        ["Confirm password", next],
        "Change password",
      );
      await tab.waitsFor('!document.body.innerText.includes("Forget it now")');
    }));

  test("a phone reports no success if other prices were signed during its review", () =>
    onPhone(0, async (tab, office) => {
      await openReview(tab, office);
      await submitPrices(office, 2, "0.19");
      await tab.press("Sign and submit");
      await tab.sees("Nothing was signed");
    }));
}

test.run();

function onPhone(payments: number, act: (tab: Tab, office: Office) => Promise<void>) {
  return withRefusedPrices(payments, async ({ url }, office) => {
    const browser = await Chromium.start();
    try {
      const tab = await browser.open(`${url}/#/changes`, PHONE);
      await tab.fill("Password", KEY_PASSPHRASE);
      await tab.press("Sign in");
      await act(tab, office);
    } finally {
      await browser.close();
    }
  });
}

async function openReview(tab: Tab, { file }: Office) {
  await writeFile(file("key"), keyFile);
  await tab.press("Sign again");
  await tab.selectFile("Admin key file", file("key"));
  await tab.fill("Passphrase", KEY_PASSPHRASE);
  await tab.sees("€0.18/kWh");
}

function pricesFrom(from: number, trade: string, version: number) {
  const street = { microgridId: "test-street", intervalMs: 60_000, earliest: intervalIndex(from) };
  return signPolicy({ ...euroPolicy({ trade }, street), version }, "grid-admin");
}

async function submitPrices({ street, file }: Office, sequence: number, trade: string) {
  const agent = agentClient(file("socket"));
  const signed = pricesFrom((await agent.tariff()).nextInterval + 6, trade, 2);
  await submitChanges({ agent, context: street.context, admin: signerOf("grid-admin"), sequence }, [
    { kind: "policy", signed },
  ]);
}

/**
 * Runs `act` as the owner of a dashboard that anyone may view. New prices have expired during an outage, and
 * payments of 1, 2, … euros are waiting.
 */
function withRefusedPrices(payments: number, act: (world: PageWorld, office: Office) => Promise<void>) {
  return withPrices(
    { gateways: 3, policiesFrom: (first) => [pricesFrom(first, "0.20", 1)] },
    async (world, office) => {
      const { street, file } = office;
      const agent = agentClient(file("socket"));
      const signing = { agent, context: street.context, admin: signerOf("grid-admin") };
      // The neighbours go on beyond the start of the prices, which only this gateway knows.
      street.hub.partition(["dep1"], ["dep2", "dep3"]);
      await street.pass(2, {});
      await submitPrices(office, 1, "0.18");
      await street.pass(6, {});
      street.hub.heal();
      await street.pass(4, {});
      const account = (await agent.charter()).members.find(({ name }) => name === "dep2")
        ?.address as MemberId;
      const paid = Array.from({ length: payments }, (_, at): TransactionContent => {
        return {
          kind: "payment",
          account,
          amount: microCoins(BigInt(at + 1) * 1_000_000n),
          reason: "cash",
          booksBack: null,
        };
      });
      await submitChanges({ ...signing, sequence: 2 }, paid);
      const code = await new OwnerFiles(world.directory, randomBytes).firstCode();
      await world.send("/page/v1/owner/claim", { code, password: KEY_PASSPHRASE }, { isOpen: true });
      await keptBackupCode(world.directory);
      await act(world, office);
    },
  );
}

async function listOf({ ask }: PageWorld): Promise<readonly ListedChange[]> {
  return (await ask(CHANGES)).body.changes;
}

async function encrypted({ ask }: PageWorld, secret: string): Promise<string> {
  return sealPassphrase(secret, (await ask("/page/v1/owner")).body.wordKey);
}
