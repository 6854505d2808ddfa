/** Outages under prices that change by the hour: what the ledger charges, and the excess over the mean price. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { invoiceBookings, supplierReceived } from "../../../agent/app/accounts/bills/invoice.ts";
import { excessesFrom, siteLateExcess } from "../../../agent/app/accounts/lateExcess.ts";
import { Bookkeeper } from "../../../agent/app/accounts/site/bookkeeper.ts";
import { usageOf } from "../../../agent/app/accounts/site/usage.ts";
import { readStreetAccounts } from "../../../agent/app/accounts/street/streetAccounts.ts";
import { signPolicy } from "../../../agent/app/prices/signPolicy.ts";
import { balanceOf } from "../../../agent/core/market/accounts.ts";
import { MAIN_METERING_POINT } from "../../../agent/core/membership/meteringPoints.ts";
import { intervalIndex } from "../../../agent/core/units.ts";
import { HOUSE_TIME, houseInterval, withBilledHouse } from "../../support/accounts/billedHouse.ts";
import { HOUR_MS, hourAt, memberIdOfKey, withBilledStreet } from "../../support/accounts/billedStreet.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { agentClient } from "../../support/commands/agentClient.ts";
import { keys } from "../../support/commands/office.ts";
import { testStep } from "../../support/ledger/testPolicy.ts";
import { headStateOf } from "../../support/streets/agedStreet.ts";

const test = suite("the excess of late energy");

test("three unread days with two extreme market prices cost what 11 kW allow, with their excess", () =>
  withBilledStreet({ from: "2026-06-09 08:00", until: "2026-06-09 10:00" }, (billed) =>
    withTemporaryDirectory(async (dataDirectory) => {
      const { clock, context } = billed.street;
      const run = await billed.serve(dataDirectory);
      const home = billed.street.gateway("dep3");
      const state = () => headStateOf(billed.street.gateway("dep1").storeDisk);
      const submit = async (blocks: number, ...args: readonly string[]) => {
        const { exit, error } = await run([...args, "--yes"]);
        assert.is(exit, 0, error);
        for (let count = 0; count < blocks; count += 1) await billed.nextBlock();
      };
      const formulas = ["--supplier-sells", "(market + 12.5ct) * 1.2", "--supplier-buys", "market - 1ct"];
      await submit(
        2,
        "tariff",
        "dated",
        "--floor",
        "-0.20",
        "--cap",
        "0.90",
        ...formulas,
        "--admin-keys",
        keys("grid-admin"),
      );
      const rows = Array.from({ length: 78 }, (_, hour) => {
        const start = `2026-06-${10 + Math.floor(hour / 24)} ${`${hour % 24}`.padStart(2, "0")}:00`;
        return `${start};${hour === 20 ? 600 : hour === 37 ? -150 : 80}`;
      });
      await writeFile(join(dataDirectory, "prices.csv"), ["start;price EUR/MWh", ...rows].join("\n"));
      await submit(12, "tariff", "import", join(dataDirectory, "prices.csv"));
      const before = balanceOf(state().money, memberIdOfKey("dep3"));
      home.generation.add(90_000);
      home.consumption.add(36_000);
      clock.leapTo(hourAt("2026-06-13") * HOUR_MS);
      for (let steps = 0; state().nextInterval < hourAt("2026-06-13") - 1 && steps < 600; steps += 1) {
        await clock.advance(500);
        if (steps % 4 === 3) clock.leapTo(clock.nowMs() + 30_000);
      }
      for (let count = 0; count < 4; count += 1) await billed.nextBlock();
      const paid = before - balanceOf(state().money, memberIdOfKey("dep3"));
      // 11 · 0.87 + 25 · 0.246 for the consumption, and 11 · 0.16 − 79 · 0.07 for the generation.
      assert.is(paid / 10_000n, 1_195n);

      const agent = agentClient(join(dataDirectory, "agent.sock"));
      const ledger = { ...agent, head: async () => (await agent.status()).ledger, history: agent };
      const street = await readStreetAccounts({
        ledger,
        agent,
        context,
        dataDirectory,
        env: {},
        nowMs: () => clock.nowMs(),
      });
      const june = { from: intervalIndex(hourAt("2026-06-01")), to: intervalIndex(hourAt("2026-07-01")) };
      const [excess, ...others] = await excessesFrom(street.ledger, june, 0);
      const hours = excess!.outage.to - excess!.outage.from;
      const atMean = 36 * (0.246 + (0.624 - 0.276) / hours) - 90 * (0.07 + (0.52 - 0.23) / hours);
      assert.equal([excess?.member, others], [memberIdOfKey("dep3"), []]);
      assert.ok(
        Math.abs(Number(paid - excess!.outage.amount) / 1e6 - atMean) < 0.001,
        `${excess?.outage.amount} in ${hours} h`,
      );
    }),
  ));

test("after a site's outage, the supplier's invoice returns the house's excess to the house", () =>
  withBilledHouse(async ({ past, directory, until }) => {
    const { context, admin, meters } = past.modules;
    const from = houseInterval("2025-04-01");
    const to = houseInterval("2025-04-03");
    const { tariff: _, ...usual } = past.state.policies[0]!.policy;
    // The supplier charges 0.90 in one of the outage's 24 hours, and otherwise 0.30.
    const prices = [testStep(from), testStep(from + 8, { supplierSells: 900_000n }), testStep(from + 12)];
    const policy = {
      ...usual,
      version: 2,
      from,
      to: intervalIndex(to + 96),
      cap: prices[1]!.supplierSells,
      prices,
    };
    await past.submit({ kind: "policy", signed: await signPolicy(admin, policy) });
    await until("2025-04-01");
    for (const meter of meters) meter.silentUntil = from + 96;
    await until("2025-04-04");
    const keeper = new Bookkeeper(past.ledger, { context, dataDirectory: directory, time: HOUSE_TIME });
    const siteAccounts = await keeper.read();
    const excess = await siteLateExcess({ keeper, siteAccounts }, { from, to });
    const { consumed } = past.state.members.get(MAIN_METERING_POINT)!.totals.corrected;
    const microCoins = consumed * (900n - 325n);
    assert.equal(excess, [
      { account: "house", fromMs: from * 900_000, toMs: (from + 96) * 900_000, microCoins },
    ]);
    assert.equal(
      await siteLateExcess({ keeper, siteAccounts }, { from: to, to: intervalIndex(to + 96) }),
      [],
    );

    const usage = usageOf(siteAccounts, { from, to });
    assert.equal(invoiceBookings(usage, supplierReceived(usage) - microCoins, "consumption", excess), [
      { kind: "book", reason: "supplier", from: "supplier", to: "house", amount: microCoins, at: to - 1 },
    ]);
  }));

test.run();
