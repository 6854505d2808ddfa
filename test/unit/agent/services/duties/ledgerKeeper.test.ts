import { suite } from "uvu";
import * as assert from "uvu/assert";
import { genesisState } from "../../../../../agent/core/ledger/state/context.ts";
import { DAY_MS } from "../../../../../agent/core/units.ts";
import { KEEPER_CHECK_MS, LedgerKeeper } from "../../../../../agent/services/duties/ledgerKeeper.ts";
import { FakeClock } from "../../../../support/fakes/fakeClock.ts";
import { MemoryStreet } from "../../../../support/streets/memoryStreet.ts";

const test = suite("the ledger's keeper");

test("measures the free space at every check, and the ledger's files only after a block", async () => {
  const { context } = new MemoryStreet({ gateways: 1 });
  const clock = new FakeClock();
  const ledger = { state: genesisState(context), next: context };
  const counts = { space: 0, files: 0 };
  const keeper = new LedgerKeeper({
    context,
    clock,
    ledger,
    enrolled: context.roster.members[0],
    store: {
      base: 0,
      snapshotHeights: () => [],
      changeAbove: async () => null,
      sizeBytes: async () => ++counts.files,
    },
    transport: {},
    disk: { status: async () => ({ freeBytes: ++counts.space }) },
  } as never);
  await keeper.start();
  await clock.advance(3 * KEEPER_CHECK_MS);
  assert.equal([keeper.room?.freeBytes, keeper.room?.ledgerBytes], [4, 1]);
  ledger.state = { ...ledger.state, head: "next" as never };
  await clock.advance(KEEPER_CHECK_MS);
  assert.equal([keeper.room?.freeBytes, keeper.room?.ledgerBytes], [5, 2]);
  keeper.stop();
});

test("erases damaged copies after the retention, but not by an untrusted clock or beside an empty ledger", async () => {
  const { context } = new MemoryStreet({ gateways: 3 });
  const erasedAges = async (trust, height) => {
    const clock = new FakeClock();
    clock.setTrust(trust);
    const ages = [];
    const keeper = new LedgerKeeper({
      context,
      clock,
      ledger: { state: { ...genesisState(context), height }, next: context },
      enrolled: context.roster.members.find(({ name }) => name === context.genesis.members[2].body.name),
      store: {
        base: 0,
        snapshotHeights: () => [],
        changeAbove: async () => null,
        blockAbove: async () => null,
        sizeBytes: async () => 0,
      },
      statements: { ranges: async () => [] },
      voteJournal: { forgetBlocksBelow: async () => {} },
      disk: { eraseDamagedBefore: async (beforeMs) => ages.push((clock.nowMs() - beforeMs) / DAY_MS) },
      transport: {},
      isBehind: () => true,
      onFault: (error) => ages.push(error),
    } as never);
    await keeper.start();
    await clock.advance(KEEPER_CHECK_MS);
    keeper.stop();
    return ages;
  };

  assert.equal(await erasedAges("synchronised", 5), [400]);
  assert.equal(await erasedAges("unsynchronised", 5), []);
  assert.equal(await erasedAges("synchronised", 0), []);
});

test.run();
