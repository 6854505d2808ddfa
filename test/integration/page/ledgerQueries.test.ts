/** Tests the dashboard's accounts against a stored ledger that is pruned, and whose household changed its key. */
import { execFileSync } from "node:child_process";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { mock } from "node:test";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { openStore } from "../../../agent/adapters/store/levelStore.ts";
import { statementFiles } from "../../../agent/adapters/store/statementFiles.ts";
import type { LineView, PeriodSums, ProofView } from "../../../agent/api/household/accounts.ts";
import { HOUSEHOLD_ENDPOINTS } from "../../../agent/api/household/endpoints.ts";
import { LedgerQueries } from "../../../agent/app/statements/ledgerQueries.ts";
import type { LedgerApi } from "../../../agent/app/statements/ownLedger.ts";
import { readGenesisFile } from "../../../agent/config/stored/genesisFile.ts";
import { headerBytes } from "../../../agent/core/ledger/blocks/header.ts";
import { parseLineRef } from "../../../agent/core/ledger/reports/lineRef.ts";
import { TotalsFiles } from "../../../agent/history/totals/totalsFiles.ts";
import { updateTotals } from "../../../agent/history/totals/updateTotals.ts";
import { checkLine } from "../../../agent/ui/home/check.ts";
import { mergeSums } from "../../../agent/ui/home/sums.ts";
import { codeOf } from "../../../agent/web/pageError.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { readerOf } from "../../support/commands/cliStreet.ts";
import { verify } from "../../support/ledger/chainBuilder.ts";
import { randomLedger, TotalsGateway } from "../../support/streets/totalsStreet.ts";

const PACKED = join(import.meta.dirname, "../../released/formats/prunedLedger.tar.gz");
/** 512 blocks of one hour, and 15 of 96. */
const INTERVALS = 1_952;
/** Columns of the statement that the ledger gave before it was pruned. */
const REFERENCE = 0;
const BOOKED = 3;
const KIND = 4;
const RECEIVED = 8;
const CHANGE = 14;

type World = {
  open(agent?: Partial<LedgerApi>, bills?: readonly object[]): LedgerQueries;
  readonly stored: Omit<LedgerApi, "frames">;
  addUp(): Promise<void>;
  readonly first: number;
  readonly rows: readonly string[][];
};

const test = suite("the dashboard's accounts");

test("each day's sums match the statement, and the daily totals give the same without reading a statement archive", () =>
  withBooks(async ({ open, addUp, first, rows }) => {
    const edges = Array.from({ length: 85 }, (_, day) => first - 30 + day * 24);
    const queries = open();
    const days = await sumsOf(queries, edges);
    const sum = (some: readonly string[][], column: number) =>
      some.reduce((all, row) => all + Number(row[column]), 0);
    for (const [at, day] of days.entries()) {
      const own = rows.filter(
        (row) => edges[at]! <= Number(row[BOOKED]) && Number(row[BOOKED]) < edges[at + 1]!,
      );
      assert.is(changeOf(day), sum(own, CHANGE));
      assert.is(
        day.energyWh.fromSupplier ?? 0,
        sum(
          own.filter((row) => row[KIND] === "supplier-bought"),
          RECEIVED,
        ),
      );
    }
    assert.equal(
      [days[0]?.intervals, mergeSums(days).intervals, changeOf(mergeSums(days))],
      [0, INTERVALS, 6_294_946],
    );
    const blind = () => open({ volume: async () => null });
    assert.is(await sumsOf(blind(), edges).catch(codeOf), "PAGE_BOOKS_UNREADABLE");
    await addUp();
    assert.is(JSON.stringify(await sumsOf(blind(), edges)), JSON.stringify(days));
  }));

test("the balance is the newest bill's plus the lines since, also when their blocks are pruned", () =>
  withBooks(async ({ open, addUp, first, rows }) => {
    const billOf = (number: number, hours: number, dueMicroCoins: string, corrects: number | null = null) => {
      return { number, corrects, figures: { toMs: (first + hours) * 3_600_000, dueMicroCoins } };
    };
    const bills = [billOf(1, 100, "1000000"), billOf(2, 200, "5000000"), billOf(3, 200, "25000000", 2)];
    const since = rows.filter((row) => Number(row[BOOKED]) >= first + 200);
    const expected = since.reduce((sum, row) => sum + Number(row[CHANGE]), -25_000_000);
    const balanceOf = async (queries: LedgerQueries) => {
      for (;;) {
        const { balance, isComplete } = await queries.balance();
        if (isComplete) return Number(balance);
      }
    };
    assert.is(await balanceOf(open({}, bills)), expected);
    await addUp();
    assert.is(await balanceOf(open({}, bills.toReversed())), expected);
  }));

test("the lines are those of the statement, and each passes the browser's check", () =>
  withBooks(async ({ open, rows }) => {
    const queries = open();
    const lines = [] as LineView[];
    for (let to: number | null = 1e9; to !== null;) {
      const found = await queries.lines({ from: 0, to });
      lines.unshift(...found.lines.toReversed());
      to = found.before;
    }
    assert.equal(
      lines.map(({ reference, change }) => [reference, change]),
      rows.map((row) => [row[REFERENCE], row[CHANGE]]),
    );
    for (const { reference } of lines)
      assert.equal(failed((await queries.proof(parseLineRef(reference)!))!), [], reference);
    for (const other of ["512-491408-r0", "999-491408-r3", "0-0-t0"])
      assert.is(await queries.proof(parseLineRef(other)!), null);
  }));

test("a download gets the same lines in larger pages", () =>
  withBooks(async ({ open, rows }) => {
    const { asked } = HOUSEHOLD_ENDPOINTS.lines;
    assert.ok(asked.in === "url");
    const read = (limit: string) => asked.schema.safeParse({ from: "0", to: "1000000000", limit });
    assert.equal([read("0").success, read("1001").success], [false, false]);

    // A slow computer would otherwise end the page at the end of its time slice.
    const now = mock.method(performance, "now", () => 0);
    const { lines, before } = await open()
      .lines(read("1000").data!)
      .finally(() => now.mock.restore());
    assert.is(before, null);
    assert.equal(
      lines.map(({ reference }) => reference).reverse(),
      rows.map((row) => row[REFERENCE]),
    );
  }));

test("the check finds a changed line, counter, frame, path and vote", () =>
  withBooks(async ({ open }) => {
    const proof = (await open().proof(parseLineRef("512-491408-r3")!))!;
    const { line, meters, excerpt } = proof;
    const votes = proof.votes!;
    assert.equal(checkLine(proof), {
      sum: true,
      meter: true,
      frames: null,
      signature: true,
      entry: true,
      votes: true,
    });
    assert.is(checkLine(proof, true).signature, false);
    const changes: readonly [Partial<ProofView>, string[]][] = [
      [{ line: { ...line, change: "-30721" } }, ["entry"]],
      [{ meters: meters.map((meter) => ({ ...meter, endWh: [1] })) }, ["meter"]],
      [{ frames: ["00"] }, ["frames"]],
      [{ excerpt: `${excerpt.slice(0, -2)}00` }, ["entry"]],
      // 28 800 micro-coins in CBOR, and one more.
      [{ excerpt: excerpt.replace("197080", "197081") }, ["sum", "entry"]],
      [{ votes: { ...votes, voters: votes.voters.toReversed() } }, ["votes"]],
    ];
    for (const [change, found] of changes) assert.equal(failed({ ...proof, ...change }), found);
  }));

test("an archive whose name gives other intervals than its content is refused", () =>
  withBooks(async ({ open, stored, first }) => {
    const volumes = async () => (await stored.volumes()).map((range) => ({ ...range, to: range.to + 1 }));
    assert.is(await sumsOf(open({ volumes }), [first, first + 24]).catch(codeOf), "PAGE_BOOKS_UNREADABLE");
  }));

test("a first block of which a rewind left only the header is read from its archive", () =>
  withBooks(async ({ open, stored, first }) => {
    const block: LedgerApi["block"] = async (at) => {
      const found = (await stored.block(at))!;
      return at === 512
        ? { ...found, block: found.block.subarray(0, 1 + headerBytes(found.block)!.length) }
        : found;
    };
    const edges = [first + 500, first + 600];
    assert.equal(await sumsOf(open({ block }), edges), await sumsOf(open(), edges));
    assert.equal(failed((await open({ block }).proof(parseLineRef("512-491408-r3")!))!), []);
  }));

test("the sums of blocks that a rewind has replaced are forgotten", () =>
  withTemporaryDirectory(async (data) => {
    const plan = { seed: 1, intervalMs: 900_000, blocks: 12, longestBlock: 2 };
    const gateway = new TotalsGateway(await randomLedger(plan), data);
    const edges = [0, 50].map((offset) => gateway.ledger.context.genesis.firstInterval + offset);
    const queries = gateway.queries(() => ({}));
    await sumsOf(queries, edges);
    Object.assign(gateway.ledger.disk, (await randomLedger({ ...plan, blocks: 14, forkAt: 2 })).disk);
    assert.is(JSON.stringify(await sumsOf(queries, edges)), await gateway.sums(edges));
  }));

test("a query that a block overtakes is answered at the new head, and one that never catches up is told to wait", () =>
  withTemporaryDirectory(async (data) => {
    const plan = { seed: 1, intervalMs: 900_000, blocks: 12, longestBlock: 1 };
    const gateway = new TotalsGateway(await randomLedger(plan), data);
    const { head, nextInterval, context } = gateway.source();
    const edges = [context.genesis.firstInterval, nextInterval];
    const behindBy = (blocks: number[]) =>
      gateway.queries(() => {
        const behind = blocks.shift() ?? 0;
        return { height: head.height - behind, lastInterval: nextInterval - 1 - behind };
      });

    assert.is(JSON.stringify(await sumsOf(behindBy([1]), edges)), await gateway.sums(edges));
    assert.equal(await behindBy([1]).balance(), await behindBy([]).balance());
    assert.is(await sumsOf(behindBy([4, 3, 2, 1]), edges).catch(codeOf), "API_BUSY");
  }));

test.run();

function failed(proof: ProofView): readonly string[] {
  return Object.entries(checkLine(proof)).flatMap(([name, fits]) => (fits === false ? name : []));
}

async function sumsOf(queries: LedgerQueries, edges: readonly number[]): Promise<readonly PeriodSums[]> {
  const { periods, isComplete } = await queries.sums(edges);
  return isComplete ? periods : sumsOf(queries, edges);
}

function withBooks(act: (world: World) => Promise<void>): Promise<void> {
  return withTemporaryDirectory(async (data) => {
    execFileSync("tar", ["-xzf", PACKED, "--no-same-owner", "-C", data]);
    const { history, block, frames, close } = readerOf(
      await openStore(join(data, "ledger")),
      statementFiles(join(data, "statements")),
    );
    const context = await readGenesisFile(join(data, "genesis.cbor"), verify);
    const first = context.genesis.firstInterval;
    const standing = async () => ({
      context,
      head: { name: "dep5", height: 527, blockHash: "", base: 512, lastInterval: first + INTERVALS - 1 },
    });
    const totals = new TotalsFiles(data);
    const addUp = async () => {
      const source = { ...(await standing()), block, history, files: totals, self: "dep5" };
      await updateTotals({ ...source, nextInterval: first + INTERVALS, pace: async () => {} });
    };
    const open = (agent = {}, bills = []) =>
      new LedgerQueries({
        agent: { ...history, block, frames, ...agent },
        totals,
        standing,
        bills: async () => bills,
      });
    const [, ...rows] = (await readFile(join(data, "expected.csv"), "latin1")).trim().split(/\r?\n/);
    await act({
      open,
      stored: { ...history, block },
      addUp,
      first,
      rows: rows.map((row) => row.split(",")),
    }).finally(close);
  });
}

function changeOf({ coins }: ReturnType<typeof mergeSums>): number {
  return Object.values(coins).reduce((sum, micro) => sum + Number(micro), 0);
}
