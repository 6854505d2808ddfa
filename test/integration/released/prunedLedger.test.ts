/** Later releases must read these recorded files: a ledger of format 2 and statement archives of format 1. */
import { execFileSync } from "node:child_process";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { openStore } from "../../../agent/adapters/store/levelStore.ts";
import { statementFiles } from "../../../agent/adapters/store/statementFiles.ts";
import { exportedChain } from "../../../agent/cli/ledger/exportedChain.ts";
import { readGenesisFile } from "../../../agent/config/stored/genesisFile.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { readerOf } from "../../support/commands/cliStreet.ts";
import { edso } from "../../support/commands/cliWorld.ts";
import { verify } from "../../support/ledger/chainBuilder.ts";

const PACKED = join(import.meta.dirname, "../../released/formats/prunedLedger.tar.gz");

const test = suite("a stored pruned ledger");

test("opens, verifies, and gives the statement that its whole chain gave", () =>
  withTemporaryDirectory(async (data) => {
    execFileSync("tar", ["-xzf", PACKED, "--no-same-owner", "-C", data]);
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
    const proven = (await asked("proof", "trade", trade, "--out", join(data, "proof"), "--json")).json();
    assert.equal([proven.isProven, proven.height], [true, 256]);
    const context = await readGenesisFile(join(data, "genesis.cbor"), verify);
    let reached = 0;
    for await (const { state } of exportedChain(context, join(data, "export.cbor"), "LEDGER_DAMAGED"))
      reached = state.height;
    assert.is(reached, height);
  }));

test.run();
