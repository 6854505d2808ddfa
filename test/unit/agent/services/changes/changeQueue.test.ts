/** How a running gateway stores, sends and reports its changes. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { genesisState } from "../../../../../agent/core/ledger/state/context.ts";
import { aliasOf } from "../../../../../agent/core/membership/directory.ts";
import { sealDirectory } from "../../../../../agent/core/membership/sealedDirectory.ts";
import { accept, reject } from "../../../../../agent/core/verdict.ts";
import { ChangeQueue } from "../../../../../agent/services/changes/changeQueue.ts";
import { transactionPool } from "../../../../../agent/services/pools/transactionPool.ts";
import {
  APPLIED,
  afterRecovery,
  payment,
  QueueStreet,
  queued,
  REFUSED,
  sequencesOf,
} from "../../../../support/accounts/queuedChanges.ts";
import { failsWith } from "../../../../support/base/failure.ts";
import { eventLog } from "../../../../support/fakes/eventLog.ts";
import { FakeClock } from "../../../../support/fakes/fakeClock.ts";
import { byAdmin } from "../../../../support/ledger/governedChain.ts";
import { aliasedGenesis, DIRECTORY_KEY, readBy } from "../../../../support/streets/aliasedStreet.ts";

/** Starts a queue whose file holds `stored`. */
async function started(ledger, stored = []) {
  const disk = { stored, writes: 0, isFull: false };
  const keep = async (changes) => {
    if (disk.isFull) throw new Error("the disk is full");
    Object.assign(disk, { stored: changes, writes: disk.writes + 1 });
  };
  const clock = new FakeClock();
  const logger = eventLog();
  const pool = transactionPool(ledger.next, () => 0);
  const published = [];
  const queue = new ChangeQueue({
    ledger,
    enrolled: ledger.next.roster.members[0],
    store: ledger,
    clock,
    logger,
    transactionPool: pool,
    changeStore: { load: async () => stored, keep },
    releases: { isReadable: () => true },
    publish: ({ transaction }) => published.push(transaction.sequence),
  });
  await queue.start();
  const submit = (batch, options) =>
    queue.submit(
      batch.map((signed) => ({ signed, enclosure: null })),
      options,
    );
  const logged = () =>
    logger.events.map(({ level, event, fields }) => `${level} ${event} ${fields.sequence ?? ""}`.trim());
  return { queue, disk, clock, pool, published, submit, logged };
}

const withoutBlocks = (head) => ({ ...head, onHeight: () => () => {}, block: async () => null });
const statesOf = (changes) =>
  changes
    .map(({ outcome, isSent }) => (outcome ? (outcome.code ?? "applied") : isSent ? "sent" : "held"))
    .join(" ");
const paid = (street, ...sequences) => sequences.map((sequence) => street.paid(sequence));

test("a batch is stored at once, and is sent as the blocks have room for it", async () => {
  const street = new QueueStreet(5);
  const { queue, disk, published, submit, logged } = await started(street);
  const { value: added } = await submit(paid(street, 1, 2, 3, 4, 5));
  assert.equal(
    [statesOf(disk.stored), disk.writes, published],
    ["sent sent sent sent held", 1, [1, 2, 3, 4]],
  );
  assert.is(new Set(added.map(({ id }) => id)).size, 5);
  assert.ok(added.every(({ id, batch }) => /^[0-9a-f]{8}$/.test(id) && batch === added[0].id));
  assert.equal([sequencesOf(queue.waitingOfGridAdmin()), queue.forecast().freeBlock], [[1, 2, 3, 4, 5], 2]);
  street.commit(...paid(street, 1, 2, 3, 4));
  await queue.settled();
  assert.equal([statesOf(disk.stored), published], ["applied applied applied applied sent", [1, 2, 3, 4, 5]]);
  assert.equal(logged(), [
    ...[1, 2, 3, 4, 5].map((sequence) => `info change.accepted ${sequence}`),
    ...[1, 2, 3, 4].map((sequence) => `info change.applied ${sequence}`),
  ]);
});

test("a finished payment leaves the file with its block, and a waiting one stays", async () => {
  const street = new QueueStreet(5);
  const { queue, disk, submit } = await started(street);
  await submit(paid(street, 1, 2));
  street.commit(street.paid(1));
  await queue.forgetPruned();
  assert.is(statesOf(disk.stored), "applied sent");

  street.base = 1;
  await queue.forgetPruned();
  assert.is(statesOf(disk.stored), "sent");
});

test("a start records what happened meanwhile, and offers the rest to the pool without publishing it", async () => {
  const street = new QueueStreet();
  const stored = paid(street, 1, 2).map((signed) => queued(signed, { isSent: true }));
  const { disk, pool, published, logged } = await started(street.commit(street.paid(1, 99)), stored);
  assert.equal(
    [statesOf(disk.stored), sequencesOf(pool.held()), published],
    ["CHANGE_DISPLACED sent", [2], []],
  );
  assert.equal(logged(), ["warn change.refused 1"]);
  const again = await started(street, disk.stored);
  assert.equal([again.disk.writes, again.logged()], [0, []]);
});

test("a change is not published if the pool has it already, and not pooled if it is invalid for now", async () => {
  const street = new QueueStreet();
  const { queue, pool, published } = await started(street);
  pool.add(street.byHome(1));
  for (const sequence of [1, 2, 9]) await queue.follow(street.byHome(sequence));
  assert.equal([sequencesOf(pool.held()), published], [[1, 2], [2]]);
  assert.equal(
    queue.accepted().map(({ origin }) => origin),
    ["own", "own", "own"],
  );
});

test("nothing of a batch is stored if a part is invalid or would have no effect", async () => {
  const street = new QueueStreet();
  const { disk, submit } = await started(street);
  assert.is((await submit([street.paid(1), street.paid(2, 2, "stranger")])).code, "BAD_SIGNATURE");
  const inVain = [street.paid(1), street.paid(2, 0)];
  assert.equal([(await submit(inVain)).code, disk.writes], ["PAYMENT_RANGE", 0]);
  await submit(inVain, { inVain: "taken" });
  assert.is(statesOf(disk.stored), "sent sent");
});

test("the queue holds at most 1,200 open changes", async () => {
  const street = new QueueStreet();
  const open = Array(1_199).fill(queued(street.paid(1, 99), REFUSED, { isSignedAgain: true }));
  const { submit } = await started(street, [queued(street.byHome(1), APPLIED), ...open]);
  assert.is((await submit([street.paid(1)])).kind, "accept");
  assert.is((await submit([street.paid(2)])).code, "CHANGES_TOO_MANY");
});

test("a full disk refuses a new change, but does not hide an outcome, which the next block stores", async () => {
  const street = new QueueStreet();
  const { queue, disk, published, submit, logged } = await started(street);
  await submit([street.paid(1)]);
  disk.isFull = true;
  await failsWith(() => submit([street.paid(2)]), "TRANSACTION_NOT_DURABLE");
  street.commit(street.paid(1));
  await queue.settled();
  assert.equal([statesOf(queue.accepted()), statesOf(disk.stored), published], ["applied", "sent", [1]]);
  disk.isFull = false;
  street.commit();
  await queue.settled();
  assert.is(statesOf(disk.stored), "applied");
  assert.ok(logged().includes("error changes.not-updated"));
});

test("a neighbour's transactions are stored together, and are dropped without a report once a block has them", async () => {
  const street = new QueueStreet();
  const { queue, disk, clock, pool, logged } = await started(street);
  pool.add(street.byHome(1));
  assert.is(clock.pendingCount(), 0);
  for (const batch of [paid(street, 1, 2), paid(street, 3)]) {
    for (const signed of batch) pool.add(signed);
    assert.is(clock.pendingCount(), 1);
    await clock.advance(2_000);
  }
  assert.equal([statesOf(disk.stored), disk.writes, queue.accepted()], ["sent sent sent", 2, []]);
  street.commit(...paid(street, 1, 2, 3));
  await queue.settled();
  assert.equal([disk.stored, logged()], [[], []]);
});

test("stopping finishes the current block, and then ignores blocks and neighbours", async () => {
  const street = new QueueStreet();
  const { queue, disk, clock, pool, submit } = await started(street);
  await submit(paid(street, 1, 2));
  pool.add(street.paid(3));
  street.commit(street.paid(1));
  await queue.stop();
  assert.is(statesOf(disk.stored), "applied sent");
  street.commit(street.paid(2));
  await clock.advance(2_000);
  pool.add(street.paid(4));
  assert.equal([statesOf(disk.stored), clock.pendingCount()], ["applied sent", 0]);
  const idle = await started(street);
  await idle.queue.stop();
  idle.pool.add(street.paid(3));
  assert.is(idle.clock.pendingCount(), 0);
});

test("the next transaction is numbered after the ledger and the waiting ones, and is stored only once", async () => {
  const street = new QueueStreet();
  const { queue, disk, pool } = await started(street.commit(street.paid(1)));
  pool.add(street.paid(2));
  const made = await queue.submitNext((sequence) => accept({ signed: street.paid(sequence, 0) }));
  assert.equal(made, accept({ signed: street.paid(3, 0) }));
  assert.equal(
    disk.stored.map(({ origin }) => origin),
    ["heard", "submitted"],
  );
  assert.equal(await queue.submitNext((_, waiting) => accept({ signed: waiting[1] })), made);
  assert.is((await queue.submitNext(() => reject("ROSTER_FULL"))).code, "ROSTER_FULL");
  assert.is((await queue.submitNext(() => accept({ signed: street.paid(1) }))).code, "TRANSACTION_REPLAYED");
  assert.is(disk.writes, 1);
});

test("a refused change is signed again only once, and not while a neighbour's transaction repeats it", async () => {
  const street = new QueueStreet();
  const refused = [7, 8, 9].map((amount) => queued(street.paid(1, amount), REFUSED, { id: `r${amount}` }));
  const { queue, pool, submit } = await started(street, [queued(street.paid(1, 7), { id: "w" }), ...refused]);
  const again = (sequence, id) => submit([street.paid(sequence, 50)], { replaces: [id] });
  pool.add(street.paid(2, 8));
  assert.is((await again(3, "r7")).kind, "accept");
  assert.equal(
    queue.accepted().map(({ isSignedAgain }) => isSignedAgain),
    [false, true, false, false, false],
  );
  for (const [id, detail] of [
    ["r7", /r7 is repeated/],
    ["r8", /r8 is repeated/],
    ["w", /^change w$/],
    ["x", /^change x$/],
  ]) {
    const verdict = await again(4, id);
    assert.is(verdict.code, "CHANGE_NOT_REPEATABLE");
    assert.match(verdict.detail, detail);
  }
});

test("only a reported change can be dismissed", async () => {
  const street = new QueueStreet();
  const stored = [REFUSED, REFUSED, APPLIED].map((part, at) =>
    queued(street.paid(at + 1), part, { id: "abc"[at] }),
  );
  const { queue, disk } = await started(street, stored);
  for (const id of ["c", "d"])
    assert.equal(await queue.markSeen(["a", id]), reject("CHANGE_NOT_REFUSED", `change ${id}`));
  assert.equal(await queue.markSeen(["b"]), accept([{ ...stored[1], isSeen: true }]));
  assert.equal(
    disk.stored.map(({ isSeen }) => isSeen),
    [false, true, false],
  );
});

test("only the changes that are held back are withdrawn", async () => {
  const street = new QueueStreet(5);
  const { queue, disk, submit, logged } = await started(street);
  await submit(paid(street, 1, 2, 3, 4, 5));
  assert.is(statesOf(await queue.withdraw()), "CHANGE_WITHDRAWN");
  assert.is(statesOf(disk.stored), "sent sent sent sent CHANGE_WITHDRAWN");
  assert.equal([logged().at(-1), disk.stored[4].isSeen], ["info change.withdrawn 5", false]);
});

test("a transaction from a file is adopted once, with the epoch of its signature", async () => {
  const street = new QueueStreet();
  const head = afterRecovery(street, 0);
  const { queue, disk } = await started(withoutBlocks(head));
  const found = [street.paid(1), byAdmin(head.next, 1, payment(1)), street.paid(2, 2, "stranger")];
  assert.equal(await queue.adopt([found[0]]), []);
  assert.equal(await queue.adopt(found), [found[2]]);
  await queue.adopt([found[1], byAdmin(head.next, 2, payment(2))]);
  assert.is(statesOf(disk.stored), "CHANGE_EPOCH_ENDED sent sent");
});

test("an adopted transaction is compared with the blocks since its number, and dropped if its block is missing", async () => {
  const street = new QueueStreet();
  street.commit(street.paid(1)).commit(street.paid(2), street.paid(3, 50)).oldest = 2;
  const { queue, disk, logged } = await started(street);
  await queue.adopt([street.paid(1), street.paid(2, 50)]);
  assert.equal([statesOf(disk.stored), disk.stored[0].isSignedAgain], ["CHANGE_DISPLACED", true]);
  assert.equal(logged(), ["warn change.refused 2"]);
});

test("the gateway learns the names that come with a submitted or an open change", async () => {
  const next = readBy(await aliasedGenesis(), "dep1");
  const enclosed = (name) => ({ enclosure: sealDirectory(DIRECTORY_KEY, [name]) });
  const signed = (sequence) => byAdmin(next, sequence, payment(sequence));
  const stored = [queued(signed(1), enclosed("open")), queued(signed(9), APPLIED, enclosed("done"))];
  const { queue } = await started(withoutBlocks({ next, state: genesisState(next) }), stored);
  await queue.submit([{ signed: signed(2), ...enclosed("new") }]);
  assert.equal(
    ["open", "done", "new"].map((name) => next.genesis.directory.plainNameOf(aliasOf(DIRECTORY_KEY, name))),
    ["open", undefined, "new"],
  );
});

test.run();
