/** The bills of any period add up to the ledger. The expected sums come from the postings in the blocks. */

import { join } from "node:path";
import * as fc from "fast-check";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { Bill, BillsView } from "../../../agent/api/printed/bills.ts";
import { roundingShares } from "../../../agent/app/accounts/bills/runRounding.ts";
import { agentOver, HOUR_MS, houseInterval, withBilledHouse } from "../../support/accounts/billedHouse.ts";
import { assertBalanced, chargedCents, totalCents } from "../../support/accounts/billSums.ts";
import { propertySeed } from "../../support/runner/propertySeed.ts";

const SEED = propertySeed("rounding");
const test = suite("the rounding of bills");
const MICRO_PER_CENT = 10_000;
const rounded = (micro: number) => Math.round(micro / MICRO_PER_CENT);

test("any balances give totals that add up and are each within a cent, in whatever order they are issued", async () => {
  const balance = fc.oneof(fc.integer({ min: -9e8, max: 9e8 }), fc.constantFrom(0, 5_000, -5_000, 4_999));
  const accounts = fc.array(fc.record({ opening: balance, closing: balance, turn: fc.nat() }), {
    maxLength: 60,
  });
  const property = fc.property(accounts, (all) => {
    const ledgerCents = rounded(all.reduce((sum, { opening, closing }) => sum + closing - opening, 0));
    const totalsWith = (issued: ReadonlyMap<number, number>) =>
      all.map(({ opening, closing }, at) => {
        const cents = rounded(closing) - rounded(opening) + (issued.get(at) ?? 0);
        return {
          cents,
          remainder: BigInt(closing - opening - cents * MICRO_PER_CENT),
          isOpen: !issued.has(at),
        };
      });
    const shares = roundingShares(totalsWith(new Map()), ledgerCents);
    const totals = totalsWith(new Map(shares.entries()));
    assert.ok(totals.reduce((sum, { cents }) => sum + cents, 0) === ledgerCents);
    assert.ok(totals.every(({ remainder }) => Math.abs(Number(remainder)) < MICRO_PER_CENT));
    const issued = new Map<number, number>();
    for (const [at] of [...all.entries()].sort(([, one], [, other]) => one.turn - other.turn))
      issued.set(at, roundingShares(totalsWith(issued), ledgerCents)[at] ?? 0);
    assert.equal(
      shares.map((_, at) => issued.get(at)),
      shares,
    );
  });
  await fc.assert(property, { seed: SEED, numRuns: 200 });
});

test("a site's bills equal its ledger in any period, also when they are issued singly or corrected", () =>
  withBilledHouse(
    async ({ ok, until, past, directory }) => {
      await ok("site move flat-3 --to 3 --on 2025-06-20T07:00");
      await until("2025-06-21 01:00");
      const clock = (hour: number) => `2025-06-20T${String(hour).padStart(2, "0")}:00`;
      const billsOf = async (words: string, from: number, to: number): Promise<readonly Bill[]> => {
        const command = `bill ${words} --from ${clock(from)} --to ${clock(to)} --json --yes`;
        return (JSON.parse(await ok(command)) as BillsView).bills.map(({ bill }) => bill);
      };
      const first = houseInterval("2025-06-20", HOUR_MS);
      const equalsLedger = async (words: string, from: number, to: number) => {
        const bills = await billsOf(`--all ${words}`, from, to);
        assert.is(totalCents(bills), await chargedCents(agentOver(past), first + from, first + to));
        for (const bill of bills) assertBalanced(bill);
        return bills;
      };
      const shares = new Set<number | undefined>();
      const periods = fc.uniqueArray(fc.nat(23), { minLength: 2, maxLength: 2 });
      const property = fc.property(periods, async (hours) => {
        const bills = await equalsLedger("--draft", Math.min(...hours), Math.max(...hours));
        for (const { account, figures } of bills)
          if (account === "house") shares.add(figures.balanceRoundingCents);
          else assert.is(figures.balanceRoundingCents, undefined);
      });
      await fc.assert(property, {
        seed: SEED,
        numRuns: 16,
        examples: [1, 2, 3, 4, 5].map((to) => [[0, to]]),
      });
      assert.ok(shares.size > 1, "some period needed the house's share");

      const out = `--out ${join(directory, "out")}`;
      for (const account of ["house", "2"]) await billsOf(`${account} ${out}`, 0, 23);
      await equalsLedger(out, 0, 23);
      for (const hour of [20, 17, 13]) {
        await ok(`site move flat-1 --to 2 --on ${clock(hour)}`);
        await equalsLedger(`--correct ${out}`, 0, 23);
      }
    },
    { firstDay: "2025-06-20", intervalMs: HOUR_MS },
  ));

test.run();
