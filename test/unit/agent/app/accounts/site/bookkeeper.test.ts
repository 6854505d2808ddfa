/** How a site's summaries follow its ledger, and which blocks are read for them. */
import { mkdir, readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { Bookkeeper } from "../../../../../../agent/app/accounts/site/bookkeeper.ts";
import { saveDailySummary } from "../../../../../../agent/app/accounts/site/dailySummaryFiles.ts";
import { ALL_TIME, daysIn } from "../../../../../../agent/app/accounts/site/siteAccounts.ts";
import { SUMMARIES_DIRECTORY } from "../../../../../../agent/config/stored/siteFiles.ts";
import { FLAT_1, tenancy } from "../../../../../support/accounts/inventedSite.ts";
import { BEGIN, withSiteLedger } from "../../../../../support/accounts/inventedSiteLedger.ts";
import { failsWith } from "../../../../../support/base/failure.ts";

const spans = (summaries) => summaries.map(({ from, to }) => `${from - BEGIN}..${to - BEGIN}`).join(" ");
const daysOf = (accounts) => daysIn(accounts, ALL_TIME);
const blocksOf = (accounts) => daysOf(accounts).map(({ first, last }) => `${first}-${last}`);
const contentOf = (accounts) => daysOf(accounts).map((day) => [day.opening, day.posted, day.tallies()]);
const moveIn = (account, at) => ({ kind: "tenancy", ...tenancy(FLAT_1, account, BEGIN + at) });

async function savedDays({ dataDirectory }) {
  const names = await readdir(join(dataDirectory, SUMMARIES_DIRECTORY));
  const days = names.filter((name) => !name.includes("merged"));
  return days.map((name) => Number.parseInt(name, 10) - BEGIN).sort((one, other) => one - other);
}

test("each day is saved and reported once a later block exists, and the days of a month are merged", () =>
  withSiteLedger(async (ledger) => {
    ledger.until(20);
    const reported = [];
    const accounts = await ledger.newKeeper().read((last, head) => reported.push(`${last}/${head}`));
    assert.is(spans(accounts.summaries), "-2..0 0..12 12..16 16..20");
    assert.equal(blocksOf(accounts), ["1-2", "3-6", "7-10", "11-14", "15-18", "19-22"]);
    assert.equal(reported, ["2/22", "6/22", "10/22", "14/22", "18/22"]);
    assert.equal(await savedDays(ledger), [-2, 0, 4, 8, 12]);
    assert.equal(
      accounts.summaries.map(({ days, opening }) => [days?.().length, opening !== null]),
      [
        [1, true],
        [3, false],
        [1, false],
        [undefined, false],
      ],
    );
  }));

test("a block that crosses midnight counts towards both days", () =>
  withSiteLedger(async ({ until, newKeeper }) => {
    until(9, 3);
    assert.equal(blocksOf(await newKeeper().read()), ["1-2", "3-4", "4-5", "5-5"]);
  }));

test("a keeper reads each new block once, and returns the same accounts while nothing changes", () =>
  withSiteLedger(async ({ until, newKeeper, reads, dataDirectory }) => {
    const keeper = newKeeper();
    until(1);
    const first = await keeper.read();
    assert.is(await keeper.read(), first);
    for (const [end, heights] of [
      [3, [4, 5]],
      [4, [6]],
      [5, [6, 7]],
    ]) {
      until(end);
      reads.length = 0;
      await keeper.read();
      assert.equal(reads, heights);
    }
    const extended = await keeper.read();
    assert.is(extended.summaries[0], first.summaries[0]);
    assert.equal(blocksOf(extended), ["1-2", "3-6", "7-7"]);
    const fresh = await newKeeper({ dataDirectory: join(dataDirectory, "other") }).read();
    assert.equal(contentOf(extended), contentOf(fresh));
  }));

test("a keeper takes the days that another process has saved", () =>
  withSiteLedger(async ({ until, newKeeper, reads }) => {
    const keeper = newKeeper();
    until(1);
    await keeper.read();
    until(9);
    await newKeeper().read();
    reads.length = 0;
    assert.is(spans((await keeper.read()).summaries), "-2..0 0..8 8..9");
    assert.equal(reads, [10, 11]);
    until(13);
    assert.is(spans((await keeper.read()).summaries), "-2..0 0..12 12..13");
  }));

test("the days that a recovery has undone are dropped, and the earlier ones are not read again", () =>
  withSiteLedger(async ({ until, newKeeper, reads, stored }) => {
    const keeper = newKeeper();
    until(11);
    await keeper.read();
    for (const [head, reader, expected, heights] of [
      [12, keeper, "-2..0 0..8 8..10", [10, 11, 12]],
      [8, keeper, "-2..0 0..4 4..6", [6, 7, 8]],
      [7, newKeeper(), "-2..0 0..4 4..5", [6, 7]],
    ]) {
      stored.head = head;
      reads.length = 0;
      assert.equal([spans((await reader.read()).summaries), reads], [expected, heights]);
    }
  }));

test("the unfinished day is read again if its last block was replaced", () =>
  withSiteLedger(async ({ until, newKeeper, reads, stored }) => {
    const keeper = newKeeper();
    until(2);
    await keeper.read();
    until(3);
    stored.replaced = 4;
    reads.length = 0;
    await keeper.read();
    assert.equal(reads, [2, 3, 4, 5]);
  }));

test("a move that is reported late divides its day and its month, also for the next process", () =>
  withSiteLedger(async (ledger) => {
    const keeper = ledger.newKeeper();
    ledger.until(13);
    await keeper.read();
    for (const [move, end, expected] of [
      [moveIn("0001", 8), 14, "-2..0 0..8 8..12 12..14"],
      [moveIn("0002", 2), 15, "-2..0 0..2 2..8 8..12 12..15"],
    ]) {
      ledger.sign(move);
      ledger.until(end);
      assert.is(spans((await keeper.read()).summaries), expected);
    }
    const accounts = await ledger.newKeeper().read();
    assert.equal(blocksOf(accounts), ["1-2", "3-4", "5-6", "7-10", "11-14", "15-17"]);
    assert.equal(await savedDays(ledger), [-2, 0, 2, 4, 8]);
  }));

test("a split saves both parts of a finished day, and only the earlier part of the unfinished day", () =>
  withSiteLedger(async (ledger) => {
    ledger.until(10);
    const keeper = ledger.newKeeper();
    const accounts = await keeper.read();
    assert.is(
      await keeper.splitAt(
        accounts,
        [0, 4, 8, 10, 99].map((at) => BEGIN + at),
      ),
      accounts,
    );
    const split = await keeper.splitAt(
      accounts,
      [-1, 5, 9].map((at) => BEGIN + at),
    );
    assert.is(spans(split.summaries), "-2..-1 -1..0 0..4 4..5 5..8 8..9 9..10");
    assert.equal([split.summaries[0].opening, split.summaries[1].opening], [accounts.opening, null]);
    assert.equal(await savedDays(ledger), [-2, -1, 0, 4, 5, 8]);
    assert.is(spans((await keeper.read()).summaries), "-2..0 0..9 9..10");
  }));

test("summaries outlive their blocks, but a day without all its blocks cannot be split", () =>
  withSiteLedger(async ({ until, newKeeper, stored }) => {
    until(10);
    await newKeeper().read();
    stored.base = 7;
    const keeper = newKeeper();
    const accounts = await keeper.read();
    assert.equal([accounts.since, spans(accounts.summaries)], [0, "-2..0 0..8 8..10"]);
    const { detail } = await failsWith(() => keeper.splitAt(accounts, [BEGIN + 1]), "BOOKS_GONE");
    assert.match(detail.why, "2025-03-29 06:00 is within a day whose blocks have been deleted");
    assert.is(spans((await keeper.splitAt(accounts, [BEGIN + 5])).summaries), "-2..0 0..4 4..5 5..8 8..10");
    stored.base = 10;
    assert.is((await newKeeper().read()).since, 0);
  }));

test("a block below the oldest stored one is gone, whereas any other missing block is unreadable", () =>
  withSiteLedger(async ({ until, newKeeper, stored }) => {
    until(3);
    stored.base = 4;
    const { place, states } = newKeeper();
    const keeper = Object.assign(new Bookkeeper({ block: async () => null, head: async () => null }, place), {
      states,
    });
    await failsWith(() => keeper.read(), "BOOKS_UNREADABLE");
    for (const [at, code] of [
      [3, "BOOKS_GONE"],
      [4, "BOOKS_UNREADABLE"],
    ]) {
      await failsWith(() => keeper.block(at), code);
      await failsWith(() => keeper.blocks(at, 5).next(), code);
    }
  }));

test("without summaries the accounts begin with the oldest state, until older blocks are fetched", () =>
  withSiteLedger(async ({ until, newKeeper, stored, sign }) => {
    sign(moveIn("0001", 0));
    until(9);
    stored.base = 7;
    const keeper = newKeeper();
    const accounts = await keeper.read();
    const { balances, tenancies, points } = accounts.opening;
    assert.equal([accounts.since - BEGIN, blocksOf(accounts)], [5, ["8-10", "11-11"]]);
    assert.equal(balances.map(([account]) => account).sort(), ["0001", "house"]);
    assert.equal([tenancies.length, points.map(({ meters }) => meters.length)], [1, [1, 1]]);
    assert.is(await keeper.splitAt(accounts, [BEGIN + 5]), accounts);
    const { detail } = await failsWith(() => keeper.splitAt(accounts, [BEGIN + 4]), "BOOKS_GONE");
    assert.match(detail.why, "2025-03-30 is before the accounts begin on 2025-03-30 06:00");
    stored.base = 6;
    assert.is((await keeper.read()).since - BEGIN, 4);
  }));

test("a summary without prices is made again while its blocks exist", () =>
  withSiteLedger(async ({ until, newKeeper, stored, dataDirectory }) => {
    until(13);
    for (const day of daysOf(await newKeeper().read()).slice(0, -1))
      await saveDailySummary(dataDirectory, { ...day, hasPrices: undefined });
    const priced = async () => (await newKeeper().read()).summaries.filter(({ hasPrices }) => hasPrices);
    stored.base = 7;
    assert.is(spans(await priced()), "8..12 12..13");
    stored.base = 0;
    assert.is(spans(await priced()), "-2..0 0..12 12..13");
  }));

test("summaries that do not add up to the ledger's balances are refused", () =>
  withSiteLedger(async ({ until, newKeeper, dataDirectory }) => {
    until(5);
    const [, day] = daysOf(await newKeeper().read());
    await saveDailySummary(dataDirectory, { ...day, posted: { ...day.posted, "0007": 2_000_000n } });
    const { detail } = await failsWith(() => newKeeper().read(), "BOOKS_DIFFER");
    assert.match(detail.why, /account 0007 adds up to 2\b.*ledger balance is 0/);
  }));

test("a ledger has accounts from the block that lists the first metering points", () =>
  withSiteLedger(async ({ newKeeper, stored }) => {
    assert.is((await newKeeper().read()).points.size, 2);
    stored.head = 0;
    await failsWith(() => newKeeper().read(), "BOOKS_NO_SITE");
  }));

test("summaries that cannot be saved are reported, and are still used", () =>
  withSiteLedger(async ({ until, newKeeper, dataDirectory }) => {
    until(1);
    await mkdir(join(dataDirectory, "accounts"));
    await writeFile(join(dataDirectory, SUMMARIES_DIRECTORY), "");
    const errors = [];
    const accounts = await newKeeper({ onWriteError: (error) => errors.push(error) }).read();
    assert.equal([spans(accounts.summaries), errors.length], ["-2..0 0..1", 2]);
  }));

test.run();
