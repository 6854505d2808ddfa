/** A stored street continues under its protocol version, and then reaches the newest through a change of its prices. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { PoliciesView } from "../../agent/api/money.ts";
import type { StreetInfoView } from "../../agent/api/streetInfo.ts";
import { type MixedStreet, WITNESS, withMixedStreet } from "../rigs/releases/mixedStreet.ts";
import { ALL, agree } from "../rigs/releases/steps.ts";
import { buildProgram, PROGRAM } from "../support/processes/demoProcess.ts";

const IN_EUROS = ["--currency", "EUR", "--trade", "0.21"];
/** Prices start about ten blocks after they are signed, and a reading can miss its block. */
const MAX_BLOCKS = 40;

const released = suite("the upgrade of a stored street");

released.before(buildProgram);

for (const [release, version, admin] of [
  ["a8c1630", 1, "grid-admin"],
  ["b4f8edfa", 4, "grid-admin-2"],
] as const)
  released(
    `the street of ${release} goes on under version ${version}, and reaches version 6 through a price change`,
    () =>
      withMixedStreet(
        () => PROGRAM,
        PROGRAM,
        async (street) => {
          const said = async (command: string) =>
            (await street.edso([command, ...street.data(WITNESS)])).said;
          const [height = 0] = await agree(street, 1);
          assert.is((await street.block(height, ALL)).header.rules, version);
          for (const command of ["status", "doctor"])
            assert.match(
              await said(command),
              new RegExp(`uses protocol version ${version}.*edso admin upgrade`, "s"),
              command,
            );

          await street.ask<StreetInfoView>(WITNESS, "charter", ({ members }) =>
            members.every(({ knows }) => knows === 6),
          );
          const first = await changesPrices(street, admin, [...IN_EUROS, "--fee", "0.002"], {
            price: 210_000n,
            fee: 2_000n,
          });
          assert.match(first, `from protocol version ${version} to 6`);
          assert.is((await street.block(await street.height(), ALL)).header.rules, 6);
          assert.not.match(await said("status"), "edso admin upgrade");

          // A change keeps the fee that it does not name.
          const second = await changesPrices(street, admin, ["--trade", "12,5 ct"], {
            price: 125_000n,
            fee: 2_000n,
          });
          assert.not.match(second, "protocol version");
          await agree(street, 1);
        },
        release,
        "dep1",
      ),
  );

released.run();

function setTariff(street: MixedStreet, admin: string, options: readonly string[]) {
  const keys = ["--admin-keys", street.keysOf(admin), "--keys", street.keysOf("regulator")];
  return street.edso(["tariff", "set", ...options, ...keys, "--yes", "--wait", ...street.data(WITNESS)]);
}

/** Changes the prices, and checks on all gateways that they apply from their start and not before it. */
async function changesPrices(
  street: MixedStreet,
  admin: string,
  options: readonly string[],
  { price, fee }: { readonly price: bigint; readonly fee: bigint },
): Promise<string> {
  const signedAt = await street.height();
  const { exit, said } = await setTariff(street, admin, options);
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
  return said;
}
