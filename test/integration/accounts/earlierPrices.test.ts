/** The accounts of a period whose prices have left the ledger's state. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import type { BillsView } from "../../../agent/api/printed/bills.ts";
import { currenciesOf } from "../../../agent/app/accounts/bills/currencies.ts";
import { policyOfInterval } from "../../../agent/app/ledger/reader/policies.ts";
import { headAndBase } from "../../../agent/app/ledger/reader/states.ts";
import { signPolicy } from "../../../agent/app/prices/signPolicy.ts";
import type { Policy } from "../../../agent/core/membership/policy.ts";
import { intervalIndex } from "../../../agent/core/units.ts";
import {
  type BilledHouse,
  HOUR_MS,
  houseInterval,
  withBilledHouse,
} from "../../support/accounts/billedHouse.ts";

const hourOf = (local: string) => houseInterval(local, HOUR_MS);

for (const [kind, hoursPerBlock] of [
  ["with snapshots", 1],
  ["without snapshots", 24],
] as const)
  test(`a ledger ${kind} gives each period its own currency and rule for the difference`, () =>
    withHouse(async (house) => {
      const { past, ok, balance } = house;
      const changes = [
        ["2026-01-03", "CZK", "consumption"],
        ["2026-01-06", "CZK", "house"],
        ["2026-01-14", "EUR", "consumption"],
        ["2026-01-25", "EUR", "consumption"],
        ["2026-01-28", "EUR", "consumption"],
      ] as const;
      const settleUntil = async (end: number) => {
        while (past.state.nextInterval < end)
          await past.settle(Math.min(hoursPerBlock, end - past.state.nextInterval));
      };
      for (const [day, currency, gap] of changes) {
        await settleUntil(hourOf(day) - 30);
        await deploy(house, hourOf(day), { currency, timeZone: "Europe/Berlin" }, gap);
      }
      await settleUntil(hourOf("2026-03-06"));
      const ledger = await headAndBase({ source: past.ledger, context: past.modules.context });
      assert.is(ledger.head.policies.length, 1);
      const currencies = await currenciesOf(ledger);
      for (const [index, [day, currency]] of changes.entries()) {
        const at = hourOf(day);
        assert.is(currencies.findLast(({ from }) => from <= at)?.currency, currency, day);
        assert.is((await policyOfInterval(ledger, at))?.version, index + 2, day);
        assert.is((await policyOfInterval(ledger, at - 1))?.version, index + 1, day);
      }
      const before = balance(1);
      await ok("site invoice 900 --from 2026-01-06 --to 2026-01-14 --yes");
      await past.settle(1);
      assert.ok(before - balance(1) < 1_000_000n, "the house bears the difference");
    }));

test("the first bill begins at midnight in the time zone of its own prices", () =>
  withHouse(async (house) => {
    await writeFile(join(house.directory, "bill.yaml"), "issuer: Elm House\n");
    await deploy(house, hourOf("2026-01-02"), { currency: "EUR", timeZone: "Europe/Berlin" });
    await deploy(house, hourOf("2026-01-05 01:00"), { currency: "EUR", timeZone: "UTC" });
    await house.until("2026-01-06");
    const { bills }: BillsView = JSON.parse(
      await house.ok("bill 1 --from 2026-01-03 --to 2026-01-05 --draft --json"),
    );
    assert.equal(
      bills.map(({ bill: { figures, style } }) => [figures.fromMs, figures.toMs, style.timeZone]),
      [[Date.parse("2026-01-02T23:00Z"), Date.parse("2026-01-05T00:00Z"), "Europe/Berlin"]],
    );
  }));

test.run();

function withHouse(act: (house: BilledHouse) => Promise<void>): Promise<void> {
  return withBilledHouse(act, { firstDay: "2026-01-01", intervalMs: HOUR_MS });
}

async function deploy(
  { past }: BilledHouse,
  from: Policy["from"],
  place: { currency: string; timeZone: string },
  gap: Policy["gap"] = "consumption",
): Promise<void> {
  const newest = past.state.policies.at(-1)!.policy;
  const policy: Policy = {
    ...newest,
    version: newest.version + 1,
    from,
    to: intervalIndex(from + 24 * 90),
    gap,
    prices: [{ ...newest.prices[0]!, from }],
    tariff: {
      ...place,
      supplierPaidBy: "street",
      offsets: [{ from, minutes: 0 }],
      week: [],
      mix: [],
      dated: null,
    },
  };
  await past.submit({ kind: "policy", signed: await signPolicy(past.modules.admin, policy) });
  await past.settle(1);
}
