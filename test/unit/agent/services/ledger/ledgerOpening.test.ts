/** How much of a stored chain is trusted at a start, how much is recomputed, and what the background audit finds. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { isSnapshotHeight } from "../../../../../agent/core/ledger/chain/snapshotPlan.ts";
import { encodeState } from "../../../../../agent/core/ledger/state/state.ts";
import { type Height, height } from "../../../../../agent/core/units.ts";
import type { StoredBlock, StoredSnapshot } from "../../../../../agent/ports/ledgerStore.ts";
import {
  LedgerAudit,
  PASS_REST_MS,
  PASS_STEP_MS,
  passStepMs,
} from "../../../../../agent/services/ledger/ledgerAudit.ts";
import { checkChain } from "../../../../../agent/services/ledger/ledgerCheck.ts";
import { openChain } from "../../../../../agent/services/ledger/ledgerOpening.ts";
import { failsWith } from "../../../../support/base/failure.ts";
import { eventLog } from "../../../../support/fakes/eventLog.ts";
import { FakeClock } from "../../../../support/fakes/fakeClock.ts";
import { memoryStore, type StoreDisk } from "../../../../support/fakes/memoryStore.ts";
import { ChainBuilder, testContext } from "../../../../support/ledger/chainBuilder.ts";

/** The most that a power cut can leave above the mark of the second snapshot. */
const BLOCKS = 767;
const MARK = height(512);
const context = testContext(1);
const chain = new ChainBuilder(context);
let snapshots: readonly StoredSnapshot[] = [];
while (chain.entries.length < BLOCKS) {
  const { height: at, blockHash } = chain.settle([{}]);
  if (!isSnapshotHeight(at)) continue;
  snapshots = [{ height: at, blockHash, state: encodeState(chain.state) }, ...snapshots];
}

type Made = StoreDisk & { blocks: StoredBlock[]; snapshots: readonly StoredSnapshot[] };
const disk = (changes: Partial<StoreDisk> = {}): Made => ({
  blocks: [...chain.entries],
  state: encodeState(chain.state),
  snapshots,
  ...changes,
});
const open = (on: StoreDisk) => openChain({ context, store: memoryStore(on) });

const test = suite("opening a ledger");

const STOPS: readonly (readonly [stop: string, left: Partial<StoreDisk>, from: number | undefined])[] = [
  ["a clean stop", { isSound: true }, undefined],
  ["a power cut", { verified: MARK }, MARK],
  ["a power cut that followed a clean stop", { verified: height(600) }, MARK],
  ["a power cut under an older release", { verified: height(300) }, 256],
  ["an older release that never stopped", {}, 0],
  ["an older release that dropped the marked block", { verified: height(3), base: height(256) }, 256],
];
for (const [stop, left, from] of STOPS)
  test(`after ${stop} a start reads under 260 blocks, and leaves the audit those above ${from ?? "the head"}`, async () => {
    const store = memoryStore(disk(left));
    const opened = await openChain({ context, store });
    assert.ok(store.blocksRead < 260, `${store.blocksRead}`);
    assert.is(opened.unaudited?.from, from);
    assert.equal(encodeState(opened.state), encodeState(chain.state));
    assert.equal(opened.headCertificate, chain.headCertificate);
  });

const alter = (on: Made, at: number, change: (block: StoredBlock) => StoredBlock) => {
  const block = on.blocks[at - 1];
  if (block !== undefined) on.blocks[at - 1] = change(block);
  return on;
};
const flipped = (bytes: Uint8Array, at: number) => bytes.with(at, (bytes.at(at) ?? 0) ^ 1);
const alteredSnapshot = (at: number) =>
  snapshots.map((one) => (one.height === at ? { ...one, state: flipped(one.state, -1) } : one));

const DAMAGES: readonly (readonly [what: string, on: () => StoreDisk, at: number, reason: string])[] = [
  [
    "a broken link among the newest, even after a clean stop",
    () => alter(disk({ isSound: true }), 540, (block) => ({ ...block, block: flipped(block.block, 60) })),
    540,
    "BLOCK_WRONG_HASH",
  ],
  [
    "a block of another height, even after a clean stop",
    () => alter(disk({ isSound: true }), 540, () => chain.entries[540]!),
    540,
    "BLOCK_WRONG_HEIGHT",
  ],
  [
    "another state after a clean stop",
    () => disk({ isSound: true, state: flipped(encodeState(chain.state), -1) }),
    BLOCKS,
    "STATE_DIFFERS",
  ],
  [
    "an altered certificate of the head after a clean stop",
    () =>
      alter(disk({ isSound: true }), BLOCKS, (block) => ({
        ...block,
        certificate: flipped(block.certificate, -1),
      })),
    BLOCKS,
    "BAD_SIGNATURE",
  ],
  [
    "no state for the block that it begins with",
    () => disk({ base: height(700) as Height, snapshots: [] }),
    700,
    "SNAPSHOT_MISSING",
  ],
];
for (const [what, on, at, reason] of DAMAGES) {
  test(`${what} is damage of height ${at}: ${reason}`, async () => {
    const { detail } = await failsWith(() => open(on()), "LEDGER_DAMAGED");
    assert.equal([detail.height, detail.reason], [at, reason]);
  });
}

const audit = suite("the audit of a ledger");

/** Longer than the pauses of one snapshot's blocks. */
const WORK_MS = 500;

async function audited(on: StoreDisk) {
  const clock = new FakeClock();
  const logger = eventLog();
  const store = memoryStore(on);
  const { unaudited } = await openChain({ context, store });
  const damages: unknown[] = [];
  const onDamage = (error: unknown) => damages.push(error);
  const walk = new LedgerAudit({ context, store, clock, logger, onDamage });
  walk.start(unaudited);
  assert.is(walk.isDone, unaudited === null);
  const told = () => logger.events.map(({ event, fields }) => [event, fields]);
  return { walk, clock, store, told, damages };
}

const badCertificate = (block: StoredBlock) => ({ ...block, certificate: flipped(block.certificate, -1) });

async function assertDamage(found: () => Promise<unknown>, at: number, reason: string): Promise<void> {
  const { detail } = await failsWith(found, "LEDGER_DAMAGED");
  assert.equal([detail.height, detail.reason], [at, reason]);
}

audit("recomputes at most 255 blocks after a power cut, and then marks the head", async () => {
  const on = disk({ verified: MARK });
  const { walk, clock, told } = await audited(on);
  await clock.advance(WORK_MS);
  assert.equal(told(), [["ledger.audited", { blocks: 255, height: BLOCKS }]]);
  assert.equal([walk.isDone, memoryStore(on).verified], [true, BLOCKS]);
});

audit(
  "the audit of a ledger without a mark continues after a power cut at the last snapshot that it reached",
  async () => {
    const on = disk();
    const cut = await audited(on);
    while (cut.store.verified < MARK) await cut.clock.advance(25);
    cut.walk.stop();
    await cut.clock.advance(PASS_STEP_MS);
    assert.equal([cut.walk.isDone, cut.clock.pendingCount()], [false, 0]);
    assert.is((await open(on)).unaudited?.from, MARK);
  },
);

audit("takes more steps in a street with short intervals", () => {
  const minutes = [3_600, 900, 300, 60].map((seconds) => passStepMs(seconds * 1_000) / 60_000);
  assert.equal(minutes, [120, 120, 40, 10]);
});

audit("passes over a verified chain one snapshot at a time, across a restart, and then rests", async () => {
  const on = disk({ isSound: true });
  const first = await audited(on);
  const readAtStart = first.store.blocksRead;
  await first.clock.advance(PASS_STEP_MS - 1);
  assert.is(first.store.blocksRead, readAtStart);
  await first.clock.advance(WORK_MS);
  first.walk.stop();
  await first.store.markVerified();
  const { clock, store, told } = await audited(on);
  assert.is(store.audited, 256);
  await clock.advance(2 * (PASS_STEP_MS + WORK_MS));
  assert.equal(told(), [["ledger.audit-pass", { blocks: BLOCKS - 256, height: BLOCKS }]]);
  await clock.advance(PASS_REST_MS - 2 * WORK_MS);
  assert.is(store.audited, 0);
  await clock.advance(3 * WORK_MS);
  assert.is(store.audited, 256);
});

const LATER: readonly (readonly [what: string, on: () => StoreDisk, at: number, reason: string])[] = [
  [
    "a certificate above the mark",
    () => alter(disk({ verified: MARK, audited: MARK }), 520, badCertificate),
    520,
    "BAD_SIGNATURE",
  ],
  [
    "the snapshot at the mark",
    () => disk({ verified: MARK, audited: MARK, snapshots: alteredSnapshot(MARK) }),
    MARK,
    "STATE_DIFFERS",
  ],
  ["an old certificate", () => alter(disk({ isSound: true }), 10, badCertificate), 10, "BAD_SIGNATURE"],
  [
    "an old block",
    () => alter(disk({ isSound: true }), 10, () => chain.entries[10]!),
    10,
    "BLOCK_WRONG_HEIGHT",
  ],
  ["an old snapshot", () => disk({ isSound: true, snapshots: alteredSnapshot(256) }), 256, "STATE_DIFFERS"],
];
for (const [what, made, at, reason] of LATER)
  audit(`finds damage to ${what}, and so does the check of that ledger once it is moved aside`, async () => {
    const on = made();
    const { clock, damages } = await audited(on);
    await clock.advance(on.isSound ? PASS_STEP_MS + WORK_MS : WORK_MS);
    await assertDamage(() => Promise.reject(damages[0]), at, reason);
    await assertDamage(() => checkChain({ context, store: memoryStore(on) }), at, reason);
  });

audit("continues at the new base when its blocks are dropped", async () => {
  const on = disk();
  const { walk, clock, store, damages } = await audited(on);
  await clock.advance(50);
  await store.dropBelow(MARK, snapshots[0]!.state);
  await clock.advance(2 * WORK_MS);
  assert.equal([walk.isDone, damages], [true, []]);
});

test.run();
audit.run();
