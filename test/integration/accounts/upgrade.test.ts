/** The upgrade that a treasurer's payments include, and the one that the web UI signs alone. */

import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { paymentReference } from "../../../agent/app/accounts/paymentReference.ts";
import { chainIdOf } from "../../../agent/core/membership/genesis.ts";
import { managerOf } from "../../support/accounts/accountsManager.ts";
import { withTreasurer } from "../../support/accounts/billedTreasurer.ts";
import { agentClient } from "../../support/commands/agentClient.ts";
import { identityOf } from "../../support/commands/cliWorld.ts";
import { keys } from "../../support/commands/office.ts";
import { householdIn, withPage } from "../../support/web/pageWorld.ts";

const SEALED_KEY = Buffer.from("any key file").toString("base64");
const UPGRADE = { fromVersion: 5, toVersion: 6 };

/** Runs `use` once the readings of all gateways have stated their version. */
function withOldStreet(use) {
  const plan = { from: "2026-01-20", until: "2026-01-20 02:00", protocolVersion: 5 };
  return withTreasurer(async (treasurer) => {
    const { billed, directory } = treasurer;
    const agent = agentClient(join(directory, "agent.sock"));
    const outcomes = async () => {
      await billed.street.clock.advance(500);
      for (let block = 0; block < 2; block += 1) await billed.nextBlock();
      return (await agent.changes()).changes.map(({ kind, state }) => `${kind} ${state}`);
    };
    await outcomes();
    await use({ ...treasurer, agent, outcomes });
    assert.is(treasurer.state().rules.inForce.edition, 6);
  }, plan);
}

function withOwner({ billed, directory, agent }, use) {
  const street = async () => billed.street.context;
  const ledger = { ...agent, head: async () => (await agent.status()).ledger, history: agent };
  const modules = {
    household: householdIn(directory, { isInStreet: () => true }),
    site: { ledger, street },
    prices: { agent: () => agent, street, openAdmin: async () => identityOf(keys("grid-admin")) },
    accounts: { agent: () => agent },
    nowMs: () => billed.street.clock.nowMs(),
  };
  return withPage({ directory, ...modules }, async (page) => use(await managerOf(page, SEALED_KEY), page));
}

test("an import shows the upgrade, and a reversal in it still names its payment", () =>
  withOldStreet(async ({ ok, billed, directory, outcomes, state }) => {
    const reference = paymentReference(chainIdOf(billed.street.genesis.body), "0002");
    const rows = [`2026-01-20,12.00,Payer,${reference}`, `2026-01-20,-12.00,Payer,${reference} returned`];
    await writeFile(join(directory, "bank.csv"), `date,amount,payer,reference\n${rows.join("\n")}\n`);

    const out = await ok(`pay ${directory}/bank.csv --yes --admin-keys`, keys("grid-admin"));
    assert.match(out, "from protocol version 5 to 6");
    assert.equal(await outcomes(), ["rules applied", "payment applied", "payment applied"]);
    assert.equal(state().payments, [], "no payment is left to reverse");
  }));

test("the review of a payment in the web UI has the upgrade, and that of an adjustment does not", () =>
  withOldStreet((treasurer) =>
    withOwner(treasurer, async ({ job, make }) => {
      const adjustment = { kind: "adjustment", account: "0002", amount: "5", text: "Key", bill: "" };
      const other = await job("review", { ...adjustment, isCredit: false, isSale: false });
      assert.equal([other.code, other.upgrade], [undefined, undefined]);

      const payment = { kind: "payment", account: "0002", amount: "5", direction: "in", date: "2026-01-20" };
      assert.equal((await job("review", payment)).upgrade, UPGRADE);
      await make(payment);
      assert.is((await job("review", payment)).upgrade, undefined);
      assert.equal(await treasurer.outcomes(), ["rules applied", "payment applied"]);
    }),
  ));

test("the web UI signs the upgrade alone, and only once", () =>
  withOldStreet((treasurer) =>
    withOwner(treasurer, async ({ secretFor }, { ask }) => {
      const admin = async (route, body?) => (await ask(`/page/v1/admin/${route}`, body)).body;
      const change = { kind: "upgrade" };
      assert.equal((await admin("homes")).upgrade, { kind: "possible", upgrade: UPGRADE, unknown: [] });

      const { hash } = await admin("review", change);
      assert.equal(
        await admin("sign", { change, hash, sealedKey: SEALED_KEY, passphrase: secretFor(hash) }),
        { hash },
      );
      assert.is((await admin("homes")).upgrade.kind, "signed");
      assert.is((await admin("review", change)).code, "PAGE_NOT_NOW");

      assert.equal(await treasurer.outcomes(), ["rules applied"]);
      assert.is((await admin("homes")).upgrade.kind, "in-force");
    }),
  ));

test.run();
