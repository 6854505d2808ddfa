/** Later releases must read these recorded files: a ledger of format 2 and statement archives of format 1. */
import { execFileSync } from "node:child_process";
import { mkdir, readdir, readFile, rmdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { openStore } from "../../../agent/adapters/store/levelStore.ts";
import { statementFiles } from "../../../agent/adapters/store/statementFiles.ts";
import { exportedChain } from "../../../agent/cli/ledger/exportedChain.ts";
import { readGenesisFile } from "../../../agent/config/stored/genesisFile.ts";
import { encode } from "../../../agent/core/codec.ts";
import { openArchive } from "../../../agent/core/ledger/reports/archive.ts";
import { openChain } from "../../../agent/services/ledger/ledgerOpening.ts";
import { convertArchive, pruneNewest, pruneOldest } from "../../../agent/services/ledger/pruning.ts";
import { failsWith } from "../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { readerOf } from "../../support/commands/cliStreet.ts";
import { edso } from "../../support/commands/cliWorld.ts";
import { verify } from "../../support/ledger/chainBuilder.ts";

const PACKED = join(import.meta.dirname, "../../released/formats/prunedLedger.tar.gz");

const test = suite("a stored pruned ledger");

/** Checks that the ledger verifies, gives the statement that its whole chain gave, and proves a trade. */
async function assertWhole(data: string, proofFile: string) {
  const openLedger = async () =>
    readerOf(await openStore(join(data, "ledger")), statementFiles(join(data, "statements")));
  const asked = (...args: string[]) => edso([...args, "--data", data], { verify, openLedger });
  const { base, height, statementBlocks } = (await asked("ledger", "verify", "--json")).json();
  assert.equal([base, height, statementBlocks], [512, 527, 512]);

  const stored = (await readFile(join(data, "expected.csv"), "latin1")).split("\r\n");
  const columns = stored[0]!.split(",").length;
  const rows = (await asked("statement", "--csv")).out.split("\r\n");
  assert.equal(
    rows.map((row) => row.split(",", columns).join(",")),
    stored,
    "later columns follow these",
  );

  const [trade = ""] = /\d+-\d+-[tr]\d+/.exec(stored.join()) ?? [];
  const proven = (await asked("proof", "trade", trade, "--out", join(data, proofFile), "--json")).json();
  assert.equal([proven.isProven, proven.height], [true, 256]);
}

const withUnpacked = (use) =>
  withTemporaryDirectory(async (data) => {
    execFileSync("tar", ["-xzf", PACKED, "--no-same-owner", "-C", data]);
    await use(data, await readGenesisFile(join(data, "genesis.cbor"), verify));
  });

test("opens, verifies, and gives the statement that its whole chain gave", () =>
  withUnpacked(async (data, context) => {
    await assertWhole(data, "proof");
    let reached = 0;
    for await (const { state } of exportedChain(context, join(data, "export.cbor"), "LEDGER_DAMAGED"))
      reached = state.height;
    assert.is(reached, 527);
  }));

test("loses its neighbours' balances and totals in the conversion, and nothing of its own wherever that stops", () =>
  withUnpacked(async (data, context) => {
    const folder = join(data, "statements");
    const statements = statementFiles(folder);
    const names = (await readdir(folder)).sort();
    const [older, newer] = await statements.ranges();
    const { keys, closing } = openArchive(context, await statements.archive(1)).value;
    const isNeighbour = ([id]) => closing.members.has(id) && !keys.has(id);
    const secrets = [
      ...[...closing.money.accounts].filter(isNeighbour).map(([, amount]) => amount),
      ...[...closing.members]
        .filter(isNeighbour)
        .map(([, { totals }]) => [totals.generated, totals.consumed, totals.sold, totals.bought]),
    ];
    const found = async () => {
      const files = await Promise.all(names.map((name) => readFile(join(folder, name))));
      const bytes = Buffer.concat(files.map((file) => gunzipSync(file)));
      return secrets.filter((secret) => bytes.includes(encode(secret))).length;
    };
    assert.equal([secrets.length, await found()], [6, 6]);

    // The first file cannot be written, and a power cut then leaves half of it.
    const unfinished = join(folder, `${names[0]}.new`);
    await mkdir(unfinished);
    await failsWith(() => convertArchive({ context, statements }, older), "STATEMENTS_WRITE");
    await rmdir(unfinished);
    await writeFile(unfinished, "half");
    assert.is(await convertArchive({ context, statements }, newer), null);
    await assertWhole(data, "proof-between");

    assert.is(await convertArchive({ context, statements }, older), null);
    await assertWhole(data, "proof-after");
    assert.equal([(await readdir(folder)).sort(), await found()], [names, 0]);
    assert.equal(await readFile(join(data, "proof-after")), await readFile(join(data, "proof-between")));
  }));

// Together, these stages have the states of every protocol version.
for (const stage of ["a8c1630", "182f4be", "d3eecdd", "11be436", "version5", "0.5.0"])
  test(`a home of the street ${stage} keeps its statement when only its own part of the last state is left`, () =>
    withTemporaryDirectory(async (directory) => {
      const packed = join(import.meta.dirname, "../../released", stage, "street.tar.gz");
      execFileSync("tar", ["-xzf", packed, "--no-same-owner", "-C", directory, "street/dep3"]);
      const data = join(directory, "street/dep3");
      const statements = statementFiles(join(data, "statements"));
      const openLedger = async () => readerOf(await openStore(join(data, "ledger")), statements);
      const asked = async (...args: string[]) =>
        (await edso([...args, "--json", "--data", data], { verify, openLedger })).json();
      // A neighbour's open gap no longer makes the statement provisional, because it is older than any correction.
      const { isProvisional: _, ...before } = await asked("statement");

      const context = await readGenesisFile(join(data, "genesis.cbor"), verify);
      const store = await openStore(join(data, "ledger"));
      const { state: head } = await openChain({ context, store });
      const enrolled = context.roster.members.find(({ name }) => name === "dep3");
      const modules = { context, store, statements, enrolled };
      while ((await pruneOldest(modules, head, Number.MAX_SAFE_INTEGER)) !== null);
      await pruneNewest(modules, head, Number.MAX_SAFE_INTEGER);
      const { state } = await openChain(modules);
      await store.close();

      assert.equal([[...state.members.keys()], before.lines.length > 0], [[enrolled.id], true]);
      assert.equal(await asked("statement"), before);
      assert.is((await asked("ledger", "verify")).statementBlocks, head.height);
    }));

test.run();
