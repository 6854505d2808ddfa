/** The street that b4f8edfa stored continues under its protocol version, and then upgrades and changes its prices while it runs. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { PoliciesView } from "../../agent/api/money.ts";
import { type MixedStreet, WITNESS, withMixedStreet } from "../rigs/releases/mixedStreet.ts";
import { ALL, agree, upgradeByCommand } from "../rigs/releases/steps.ts";
import { buildProgram, PROGRAM } from "../support/processes/demoProcess.ts";

const IN_EUROS = ["--currency", "EUR", "--trade", "0.21"];
/** Prices start about ten blocks after they are signed, and a reading can miss its block. */
const MAX_BLOCKS = 40;

const released = suite("the street that b4f8edfa left");

released.before(buildProgram);

released("goes on under protocol version 4, moves to the newest, and gets a currency and new prices", () =>
  withMixedStreet(
    () => PROGRAM,
    PROGRAM,
    async (street) => {
      const said = async (command: string) => (await street.edso([command, ...street.data(WITNESS)])).said;
      const [height = 0] = await agree(street, 1);
      assert.is((await street.block(height, ALL)).header.rules, 4);
      for (const command of ["status", "doctor"])
        assert.match(await said(command), /uses protocol version 4[\s\S]*edso admin upgrade/, command);
      assert.match((await setTariff(street, IN_EUROS)).said, /edso admin upgrade[\s\S]*TARIFF_NEEDS_UPGRADE/);
      await upgradeByCommand(street);
      assert.not.match(await said("status"), "edso admin upgrade");
      // The stored policy has a fee of 0.002, which the first change keeps.
      await changesPrices(street, IN_EUROS, { price: 210_000n, fee: 2_000n });
      await changesPrices(street, ["--trade", "12,5 ct", "--fee", "0.01"], { price: 125_000n, fee: 10_000n });
      await agree(street, 1);
    },
    "b4f8edfa",
    "dep1",
  ),
);

released.run();

function setTariff(street: MixedStreet, options: readonly string[]) {
  const keys = ["--admin-keys", street.keysOf("grid-admin-2"), "--keys", street.keysOf("regulator")];
  return street.edso(["tariff", "set", ...options, ...keys, "--yes", "--wait", ...street.data(WITNESS)]);
}

/** Changes the prices, and checks on all gateways that they apply from their start and not before it. */
async function changesPrices(
  street: MixedStreet,
  options: readonly string[],
  { price, fee }: { readonly price: bigint; readonly fee: bigint },
): Promise<void> {
  const signedAt = await street.height();
  const { exit, said } = await setTariff(street, options);
  assert.is(exit, 0, said);
  const { policies } = await street.ask<PoliciesView>(WITNESS, "policy");
  const { version = 0, from = 0, currency } = policies.at(-1) ?? {};
  assert.is(currency, "EUR");
  for (let at = signedAt, checked = 0; checked === 0; at += 1) {
    assert.ok(at < signedAt + MAX_BLOCKS, "no energy was traded at the new price");
    console.log(`checking the prices of block ${at}`);
    for (const { interval, outcome, settlement } of (await street.block(at, ALL)).body.intervals) {
      assert.is(settlement?.policyVersion, interval < from ? version - 1 : version);
      if (interval < from) continue;
      assert.equal(
        settlement?.trades.map((entry) => [entry.paid, entry.received, entry.fee]),
        outcome.trades.map(({ wh }) => [price, price, fee].map((perKwh) => (wh * perKwh) / 1_000n)),
      );
      checked += outcome.trades.length;
    }
  }
}
