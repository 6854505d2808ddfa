/** How a gateway stores the results of the final settlement, and what is left of them after pruning. */
import { readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { openArchive, validateArchive } from "../../../agent/core/ledger/reports/archive.ts";
import { encodeState } from "../../../agent/core/ledger/state/state.ts";
import { FinalBlocks } from "../../../agent/history/finalBlocks.ts";
import { differenceFiles } from "../../../agent/history/totals/differenceFiles.ts";
import { TotalsFiles } from "../../../agent/history/totals/totalsFiles.ts";
import { updateTotals } from "../../../agent/history/totals/updateTotals.ts";
import { ledgerHistory } from "../../../agent/services/ledger/ledgerHistory.ts";
import { pruneOldest } from "../../../agent/services/ledger/pruning.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { memoryStore } from "../../support/fakes/memoryStore.ts";
import { FIRST_INTERVAL } from "../../support/ledger/chainBuilder.ts";
import { LateChain } from "../../support/ledger/lateChain.ts";
import { testPolicy } from "../../support/ledger/testPolicy.ts";
import { withArchives } from "../../support/streets/agedStreet.ts";

const test = suite("stored differences");
const SALE = { ann: [1_000, 0], ben: [0, 1_000] };

// Ann's readings of the blocks 2 and 256 arrive in the blocks 3 and 258. Pruning removes the blocks up to 256.
const street = new LateChain({ ann: ["generation", "consumption"], ben: ["consumption"] }, [
  testPolicy(FIRST_INTERVAL),
]);
for (let at = 1; at <= 258; at++)
  street.pass([at === 257 ? {} : SALE], [2, 256, 257].includes(at) ? { ann: "offline" } : {});
const { context, entries, blocks, state: head } = street.chain;
const expected = await street.finalBlocks();
const enrolled = { name: "ben", id: street.idOf("ben") };

function gatewayIn(directory) {
  const snapshot = { height: 256, blockHash: entries[255].blockHash, state: encodeState(blocks[255].state) };
  const disk = withArchives({
    blocks: [...entries],
    state: encodeState(head),
    changes: [],
    snapshots: [snapshot],
  });
  const differences = differenceFiles(directory);
  const store = memoryStore(disk);
  const history = ledgerHistory(store, disk.statements);
  const shared = { context, differences, block: (at) => store.block(at) };

  return {
    disk,
    update: (base = store.base, more = {}) =>
      updateTotals({
        ...shared,
        history,
        head: { height: 258, base },
        nextInterval: head.nextInterval,
        files: new TotalsFiles(directory),
        self: "ben",
        pace: async () => {},
        ...more,
      }),
    prune: () =>
      pruneOldest(
        { ...shared, enrolled, store, statements: disk.statements },
        head,
        head.nextInterval + 100_000,
      ),
    read: async (at, base = store.base) =>
      (await new FinalBlocks(context).complete(blocks[at - 1].block, { ...street.source(base), differences }))
        .final,
    storedHeights: () =>
      readdirSync(join(directory, "differences"))
        .map((name) => Number.parseInt(name, 10))
        .sort((one, other) => one - other),
  };
}

test("a result outlives the blocks that it was computed from, and only the own part outlives its block", () =>
  withTemporaryDirectory(async (directory) => {
    const gateway = gatewayIn(directory);
    await gateway.update();
    assert.equal(gateway.storedHeights(), [3, 258]);

    assert.is(await gateway.prune(), 256);
    await gateway.update();
    assert.equal(gateway.storedHeights(), [258]);
    assert.equal(await gateway.read(258), expected[257].final);

    const archive = openArchive(context, await gateway.disk.statements.archive(1)).value;
    const { differences, positions } = archive.inclusionProofs[2].block.final;
    assert.equal(
      differences,
      expected[2].final.differences.filter(({ member }) => member === enrolled.id),
    );
    assert.equal([differences.length, positions], [2, []]);
    assert.is(validateArchive(archive).kind, "accept");
  }));

test("an unchecked result is computed again when older blocks have arrived", () =>
  withTemporaryDirectory(async (directory) => {
    const gateway = gatewayIn(directory);
    await gateway.update(256);
    assert.is((await gateway.read(258, 256)).unchecked.length, 1);
    assert.equal(await gateway.read(258, 0), expected[257].final);

    await gateway.update(0);
    assert.equal(gateway.storedHeights(), [3, 258]);
    assert.equal(await gateway.read(258, 256), expected[257].final);
  }));

test("a damaged result is computed again", () =>
  withTemporaryDirectory(async (directory) => {
    const gateway = gatewayIn(directory);
    await gateway.update();
    for (const name of readdirSync(join(directory, "differences")))
      writeFileSync(join(directory, "differences", name), "damaged");
    assert.equal(await gateway.read(3), expected[2].final);
  }));

for (const [loss, lose, isAudit] of [
  ["deleted", (path) => rmSync(path), false],
  ["damaged", (path) => writeFileSync(path, "damaged"), true],
] as const)
  test(`a ${loss} result is stored again before its blocks are pruned`, () =>
    withTemporaryDirectory(async (directory) => {
      const gateway = gatewayIn(directory);
      // The last day is over, so that its totals are written and its blocks are not read again.
      const more = { nextInterval: head.nextInterval + 100_000, isAudit };
      await gateway.update(0, more);
      for (const name of readdirSync(join(directory, "differences")))
        lose(join(directory, "differences", name));

      await gateway.update(0, more);
      await gateway.prune();
      assert.equal(await gateway.read(258), expected[257].final);
    }));

test.run();
