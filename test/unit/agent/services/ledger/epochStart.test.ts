/** A start with the genesis of a later epoch refuses an abandoned chain and commits the adopted block. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { AssembledBlock } from "../../../../../agent/core/ledger/blocks/assemble.ts";
import { planRecovery } from "../../../../../agent/core/ledger/chain/recover.ts";
import { validateReport } from "../../../../../agent/core/ledger/chain/validateReport.ts";
import {
  chainContext,
  type LedgerContext,
  ledgerContext,
} from "../../../../../agent/core/ledger/state/context.ts";
import { encodeState } from "../../../../../agent/core/ledger/state/state.ts";
import { NEWEST_PROTOCOL_VERSION } from "../../../../../agent/core/membership/contracts.ts";
import { recoveryHash } from "../../../../../agent/core/membership/epoch.ts";
import type { AdoptedBlock } from "../../../../../agent/core/membership/genesisFile.ts";
import { height } from "../../../../../agent/core/units.ts";
import { openInEpoch } from "../../../../../agent/services/ledger/epochStart.ts";
import { LedgerService } from "../../../../../agent/services/ledger/ledger.ts";
import { failsWith } from "../../../../support/base/failure.ts";
import { eventLog } from "../../../../support/fakes/eventLog.ts";
import { memoryOutbox } from "../../../../support/fakes/memoryOutbox.ts";
import { memoryStore } from "../../../../support/fakes/memoryStore.ts";
import {
  ChainBuilder,
  memberNamed,
  testContext,
  testEnrolment,
  testGenesis,
  verify,
} from "../../../../support/ledger/chainBuilder.ts";
import { byAdmin, nextWith, successionOf } from "../../../../support/ledger/governedChain.ts";
import {
  preparedOf,
  reportBy,
  reportedChain,
  signRecovery,
} from "../../../../support/ledger/recoveryCases.ts";

const test = suite("openInEpoch");
const context = testContext(2);
const genesis = testGenesis(["dep1", "dep2"].map((name) => testEnrolment(name)));

/** A chain of some empty blocks. */
function chainOf(blocks: number): ChainBuilder {
  const chain = new ChainBuilder(context);
  for (let count = 0; count < blocks; count += 1) chain.settle([{}]);
  return chain;
}

/**
 * Returns the chain after a recovery at height 2, with the block that was prepared above it or with a different one.
 */
function recovered(
  isPrepared: boolean,
  change: (adopted: AdoptedBlock) => AdoptedBlock = (same) => same,
): LedgerContext {
  const chain = chainOf(2);
  const prepared = isPrepared ? preparedOf(context, chain.assemble([{}])) : null;
  const judged = validateReport(reportedChain(chain), reportBy(chain, "dep1", { prepared }));
  if (judged.kind !== "accept") throw new Error(judged.code);
  const plan = planRecovery(reportedChain(chain), [judged.value], []);
  if (plan.kind !== "accept") throw new Error(plan.code);
  const { recovery, adopted } = plan.value;
  const carried = adopted === null ? null : change(adopted);
  return chainContext({ genesis, recoveries: [signRecovery(recovery)], adopted: carried }, verify);
}

/** Opens a gateway that has the given number of blocks of the first epoch, and returns its height and head. */
async function opened(next: LedgerContext, blocks: number | ChainBuilder, knows = NEWEST_PROTOCOL_VERSION) {
  const chain = typeof blocks === "number" ? chainOf(blocks) : blocks;
  const store = memoryStore();
  for (const [index, entry] of chain.entries.entries()) {
    const state = chain.blocks[index]?.state;
    if (state !== undefined) await store.commit(entry, encodeState(state));
  }
  const self = memberNamed(context, "dep1").id;
  const ledger = new LedgerService({
    context: next,
    store,
    outbox: memoryOutbox(),
    logger: eventLog(),
    self,
  });
  await openInEpoch(ledger, { store, entered: null }, next, knows);
  const { height: reached, head } = ledger.state;
  return { height: Number(reached), head, certificate: ledger.headCertificate };
}

test("a chain that ends at the base of the new epoch is opened, and the next block has no parent certificate", async () => {
  const { height, certificate } = await opened(recovered(false), 2);
  assert.is(height, 2);
  assert.is(certificate, null);
});

test("the adopted block is committed at once", async () => {
  const next = recovered(true);
  const { height, head } = await opened(next, 2);
  assert.is(height, 3);
  assert.is(head, next.epoch.recovery?.prepared?.hash);
});

test("a release that may not store the adopted block starts and waits below it", async () => {
  assert.is((await opened(recovered(true), 2, 1)).height, 2);
});

test("a recovery signed by a replaced key is reported as a wrong file, not as damage", async () => {
  const chain = chainOf(0);
  nextWith(chain, [byAdmin(context, 1, successionOf(context, 1, "grid-admin", "grid-admin", "heir"))]);
  const byFirstKey = (next: AssembledBlock) => {
    const judged = validateReport(
      reportedChain(chain),
      reportBy(chain, "dep1", { prepared: preparedOf(context, next) }),
    );
    const plan = planRecovery(reportedChain(chain), judged.kind === "accept" ? [judged.value] : [], []);
    assert.ok(plan.kind === "accept");
    return chainContext(
      { genesis, recoveries: [signRecovery(plan.value.recovery)], adopted: plan.value.adopted },
      verify,
    );
  };
  const takingOver = chain.assembleOf([[]], 0, [
    byAdmin(context, 2, successionOf(context, 2, "grid-admin", "heir", "heir"), "heir"),
  ]);
  const inTime = byFirstKey(takingOver);
  chain.append(takingOver);
  assert.is((await opened(inTime, chain)).height, 2);
  const next = chain.assemble([{}]);
  const tooLate = byFirstKey(next);
  await failsWith(() => opened(tooLate, chain), "GENESIS_REFUSED");
  chain.append(next);
  await failsWith(() => opened(tooLate, chain), "GENESIS_REFUSED");
});

test("a gateway that had decided it goes on, and one that is behind waits for the others' blocks", async () => {
  assert.is((await opened(recovered(true), 3)).height, 3);
  assert.is((await opened(recovered(true), 1)).height, 1);
});

test("blocks above the base of the new epoch are reported as abandoned", async () => {
  await failsWith(() => opened(recovered(false), 3), "LEDGER_GIVEN_UP");
});

test("blocks above an earlier recovery that this gateway missed are abandoned too, and are not damage", async () => {
  const first = recovered(false).epoch.recovery;
  if (first === null) throw new Error("a recovery");
  const head = { ...first.head, height: height(9) };
  const second = { ...first, epoch: 2, previous: recoveryHash(first), head };
  const recoveries = [first, second].map((recovery) => signRecovery(recovery));
  await failsWith(
    () => opened(chainContext({ genesis, recoveries, adopted: null }, verify), 4),
    "LEDGER_GIVEN_UP",
  );
});

test("blocks of another chain are not damage", async () => {
  const other = testGenesis(
    ["dep1", "dep2"].map((name) => testEnrolment(name)),
    { mode: "grid-tied" },
  );
  await failsWith(() => opened(ledgerContext(other, verify), 2), "EPOCH_OTHER_GENESIS");
});

test("a block that is not the one that the recovery names is refused", async () => {
  const other = chainOf(2).entries[1]?.block ?? new Uint8Array();
  await failsWith(
    () =>
      opened(
        recovered(true, (adopted) => ({ ...adopted, block: other })),
        2,
      ),
    "GENESIS_REFUSED",
  );
  const unproven = recovered(true, (adopted) => ({ ...adopted, certificate: Uint8Array.of(0) }));
  await failsWith(() => opened(unproven, 2), "GENESIS_REFUSED");
});

test.run();
