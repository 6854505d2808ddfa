/** The warning about meters that counted wrongly, and the adjustment for their days. */
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { BillsView } from "../../../agent/api/printed/bills.ts";
import type { LedgerReader } from "../../../agent/app/dependencies.ts";
import { houseInterval, withBilledHouse } from "../../support/accounts/billedHouse.ts";
import { hourAt, memberIdOfKey, withBilledStreet } from "../../support/accounts/billedStreet.ts";
import { hledgerBalances } from "../../support/accounts/hledger.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { agentClient } from "../../support/commands/agentClient.ts";
import { edso } from "../../support/commands/cliWorld.ts";
import { hasPrograms } from "../../support/runner/hasPrograms.ts";
import { keepMismatches } from "../../support/storage/keptMismatches.ts";
import { REAL_DISK } from "../../support/storage/realDisk.ts";

const test = suite("bills and wrong counters");
const SETTINGS = `issuer: Test Street Association
taxPercent: { usual: 20, sold: 20 }
changes:
  - { from: 2026-06-30, taxPercent: { usual: 10 } }
`;
const PLAN = { from: "2026-06-27", until: "2026-07-02", move: "2026-06-29 12:00", rekey: "2026-06-28 12:00" };
const hours = (from: string, to: string) => ({ from: hourAt(from), to: hourAt(to) });

test("a street's treasurer is warned of the periods that overlap the bills, and adjusts their days", () =>
  withTemporaryDirectory((data) =>
    withBilledStreet(PLAN, async (street) => {
      const served = await street.serve(data);
      const run = (line: string) => served(line.split(" "));
      const bills = async (from: string, to: string, more = "--all --draft") => {
        const done = await run(`bill ${more} --from ${from} --to ${to} --json`);
        assert.is(done.exit, 0, done.error);
        return { ...(done.json() as BillsView), error: done.error };
      };
      const named = async (from: string, to: string, more?: string) =>
        (await bills(from, to, more)).counterWarnings?.map(({ accounts }) => accounts.join());
      await writeFile(join(data, "bill.yaml"), SETTINGS);
      const rekeyed = {
        meter: 1,
        role: "consumption",
        cause: "direction",
        from: hourAt("2026-06-28 03:00"),
      } as const;
      await keepMismatches(
        data,
        [
          [
            memberIdOfKey("dep2"),
            hours("2026-06-28", "2026-06-28 06:00"),
            hours("2026-06-29 20:00", "2026-06-30"),
          ],
          [memberIdOfKey("dep8"), rekeyed],
          [memberIdOfKey("dep3"), { from: Number.MAX_SAFE_INTEGER }],
        ],
        [
          [memberIdOfKey("dep4"), { ...rekeyed, to: hourAt("2026-06-28 14:00") }],
          [memberIdOfKey("dep6"), { cause: "exchanged", ...hours("2026-06-29", "2026-06-29 10:00") }],
        ],
      );
      assert.is(await named("2026-06-27", "2026-06-28"), undefined);
      assert.equal(await named("2026-06-28", "2026-06-30", "0001 --draft"), ["0002", "0004", "0006"]);
      assert.equal(await named("2026-06-30", "2026-07-02"), ["0004"]);

      const issue = `--all --yes --out ${data}/out`;
      const { counterWarnings = [], error } = await bills("2026-06-27", "2026-07-01", issue);
      assert.equal(counterWarnings[0], {
        name: "dep2",
        accounts: ["0002"],
        role: "grid",
        cause: "scale",
        factor: 0.1,
        days: { from: "2026-06-28", to: "2026-06-30" },
        isOngoing: false,
        adjusted: [],
        toAdjust: { from: "2026-06-28", to: "2026-06-30" },
      });
      assert.match(
        error,
        /consumption meter of dep8 \(account 0004\) has .* since 2026-06-28.*wrong direction/,
      );
      assert.match(error, /dep6 \(account 0006\) .* on 2026-06-29.*changed places/);
      const [, advised = ""] = /dep2 .* 0.1 times .*`edso (.*)`/.exec(error) ?? [];
      assert.match((await run(`${advised.replace("AMOUNT", "12")} --yes`)).out, "including 20 % tax");

      const adjust = async (words: string) => {
        const done = await run(`books adjust 0003 --credit 3 --text Meter ${words} --yes`);
        return done.exit === 0 ? done.out : done.error.replace(/\s+/g, " ");
      };
      for (const [words, expected] of [
        ["--from 2026-06-29", "must be given together"],
        ["--from 2026-06-29 --to 2026-06-29", "at least one day"],
        ["--from 2026-06-29 --to 2999-01-01", "must not end in the future"],
        ["--from 2026-06-29 --to 2026-07-01", "the tax rate changes on 2026-06-30"],
        ["--from 2026-06-30 --to 2026-07-01 --bill 3", "bill 3 is for other days"],
        ["--from 2026-06-30 --to 2026-07-01", "including 10 % tax"],
        ["--from 2026-06-29 --to 2026-07-01 --sale", "including 0 % tax"],
      ] as const)
        assert.match(await adjust(words), expected);
      await run("books adjust 0004 --credit 1 --text Meter --from 2026-06-28 --to 2026-06-30 --yes");
      assert.equal(
        (await bills("2026-06-27", "2026-07-01")).counterWarnings?.map((one) => [one.adjusted, one.toAdjust]),
        [
          [["0002"], null],
          [["0004"], { from: "2026-06-30", to: "2026-07-01" }],
          [[], { from: "2026-06-29", to: "2026-06-30" }],
        ],
      );

      const next = (await bills("2026-07-01", "2026-07-02", issue)).bills.find(
        ({ bill }) => bill.account === "0002",
      );
      const line = next?.bill.figures.lines.find(({ adjustment }) => adjustment);
      assert.equal([line?.cents, line?.taxPercent], [1_200, 20]);
      const html = await readFile(join(data, `out/0002-bill-${next?.bill.number}.html`), "utf8");
      assert.match(html, "REASON · 28 Jun 2026 – 29 Jun 2026");
      if (!hasPrograms("the check of the journal", "hledger")) return;
      const balances = hledgerBalances((await run("books journal")).out);
      const [{ balanceCents }] = JSON.parse((await run("books items 0002 --json")).out).accounts;
      assert.is(balances["Assets:Receivable:0002"], `${(balanceCents / 100).toFixed(2)} EUR`);
    }),
  ));

test("a site's manager is warned while the agent is stopped, and is told of a damaged file", () =>
  withBilledHouse(async ({ directory, past, until }) => {
    await until("2025-03-30 06:00");
    const [gateway] = past.modules.context.roster.members;
    const from = houseInterval("2025-03-29 08:00");
    await keepMismatches(directory, [[gateway!.id, { point: "flat-2", from }, { point: "main", from }]]);
    const draft = "bill --all --draft --from 2025-03-29 --to 2025-03-30";
    const { store } = past.modules;
    const reader = { ...past.ledger, base: store.base, head: () => store.head(), close: async () => {} };
    const openLedger = async () => reader as LedgerReader;
    const run = () =>
      edso([...draft.split(" "), "--data", directory], { ...REAL_DISK, agentClient, openLedger });
    const { exit, error } = await run();
    assert.is(exit, 0, error);
    assert.match(
      error,
      /flat-2 \(account 0002\) has .* since 2025-03-29.*books adjust 0002 .*\n.* meter of main has/,
    );
    await writeFile(join(directory, "mismatch-reports.cbor"), "damaged");
    assert.match((await run()).out, /mismatch-reports.cbor\s+cannot\s+be\s+read/);
  }));

test.run();
