/** Which block will take each waiting change, and which changes are sent now. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { forecast } from "../../../../../agent/services/changes/forecast.ts";
import { Schedule } from "../../../../../agent/services/changes/schedule.ts";
import { transactionPool } from "../../../../../agent/services/pools/transactionPool.ts";
import {
  afterRecovery,
  payment,
  QueueStreet,
  queued,
  REFUSED,
  removal,
  sequencesOf,
} from "../../../../support/accounts/queuedChanges.ts";
import { signPolicy, testPolicy } from "../../../../support/ledger/testPolicy.ts";
import { proposing } from "../../../../support/ledger/votingStreet.ts";

const SENT = { isSent: true };
const PRESENT = { kind: "present" };
const payments = (count) => Array(count).fill(payment(1));

function forecastOf({ next, state }, contents, pooled = 0) {
  const waiting = contents.map((content, at) => ({
    transaction: { signer: "grid-admin", sequence: at + 1, content },
    signature: new Uint8Array(64),
  }));
  const { bySequence, freeBlock } = forecast(next, state, waiting, pooled);
  const texts = [...bySequence.values()].map(
    ({ blocks, refusal }) => `${blocks}${refusal ? `:${refusal.code}` : ""}`,
  );
  return { blocks: texts.join(" "), freeBlock };
}

function scheduleOf(ledger, pooled = [], modules = {}) {
  const pool = transactionPool(ledger.next, () => 0);
  for (const signed of pooled) pool.add(signed);
  const releases = { isReadable: ({ transaction }) => transaction.content.kind !== "rules" };
  return new Schedule({ ledger, transactionPool: pool, releases, clock: { nowMs: () => 0 }, ...modules });
}

const dueAmong = (schedule, ...changes) =>
  sequencesOf([...schedule.dueAmong(changes)].map(({ signed }) => signed));

test("a block takes four changes, and from protocol version 6 more if they are the GridAdmin's payments", () => {
  const older = new QueueStreet(5);
  const newer = new QueueStreet(6);
  for (const [street, contents, blocks, freeBlock] of [
    [older, [], "", 1],
    [older, payments(4), "1 1 1 1", 2],
    [older, payments(9), "1 1 1 1 2 2 2 2 3", 3],
    [newer, payments(5), "1 1 1 1 1", 1],
    [newer, Array(5).fill(PRESENT), "1 1 1 1 2", 2],
  ])
    assert.equal(forecastOf(street, contents), { blocks, freeBlock });
  const byCashier = { kind: "accounts", byCashier: true, steps: [] };
  assert.match(forecastOf(newer, [...payments(4), byCashier]).blocks, /^1 1 1 1 2/);
});

test("each change is tried after the earlier ones, and at the time of its block", () => {
  const street = new QueueStreet();
  const reversal = { ...payment(-1), booksBack: 1 };
  assert.is(forecastOf(street, [payment(1), reversal, reversal]).blocks, "1 1 1:PAYMENT_NOT_OPEN");
  // The next block closes interval 1,000, and prices need a lead of two intervals.
  const prices = (from) => ({ kind: "policy", signed: signPolicy(testPolicy(from, { version: 2 })) });
  assert.is(forecastOf(street, [prices(1_002), prices(1_003)]).blocks, "1:POLICY_PAST 1");
});

test("a roster change waits two blocks for the pending one, unless it has been offered already", () => {
  const street = new QueueStreet();
  const contents = [removal("dep3"), removal("dep2"), payment(1)];
  assert.is(forecastOf(street, contents, 1).blocks, "1 3 3");
  assert.is(forecastOf(street, contents, 2).blocks, "1 1:ROSTER_IN_FLIGHT 1");
  const state = { ...street.state, pendingChange: { change: contents[0].change, activeAt: 50 } };
  assert.match(forecastOf({ next: street.next, state }, [contents[1]]).blocks, "ROSTER_IN_FLIGHT");
});

test("a roster change and all later ones wait for the households when too many proposals are open", () => {
  const { next, state } = new QueueStreet(6, [1, 2]);
  const open = Array(300).fill({ proposer: null, motion: removal("dep3") });
  const full = { next, state: { ...state, council: { ...state.council, open } } };
  const contents = [removal("dep2"), payment(1)];
  assert.is(forecastOf({ next, state }, contents).blocks, "1 1");
  assert.is(forecastOf(full, contents).blocks, "Infinity:PROPOSALS_TOO_MANY Infinity");
  assert.is(forecastOf(full, contents, 1).blocks, "1:PROPOSALS_TOO_MANY 1");
  assert.is(forecastOf(full, [proposing(removal("dep2"))]).blocks, "1:PROPOSALS_TOO_MANY");
});

test("the GridAdmin's transactions from the pool and the queue follow the ledger up to the first gap", () => {
  const street = new QueueStreet();
  street.commit(street.paid(1));
  const pooled = [street.paid(1), street.paid(3, 99), street.paid(4), street.byHome(2)];
  const upgrade = street.byAdmin(5, { kind: "rules", edition: 6, from: 9 });
  const changes = [street.paid(3), street.paid(2), upgrade, street.paid(6)].map((one) => queued(one));
  assert.equal(
    scheduleOf(street, pooled).consecutive([...changes, queued(street.paid(5), REFUSED)]),
    [2, 3, 4].map((sequence) => street.paid(sequence)),
  );
});

test("a change is due if the next block has room for it and the pool lacks it", () => {
  const street = new QueueStreet(5);
  const five = [1, 2, 3, 4, 5].map((sequence) => queued(street.paid(sequence)));
  assert.equal(dueAmong(scheduleOf(street), ...five), [1, 2, 3, 4]);
  assert.equal(dueAmong(scheduleOf(street), five[2]), [3]);
  const schedule = scheduleOf(street, [street.paid(1), street.paid(2)]);
  assert.equal(dueAmong(schedule, { ...five[0], ...SENT }, five[1], { ...five[2], ...SENT }), [2, 3]);
});

test("unsent changes are held back from the first number that another transaction may have", () => {
  const street = new QueueStreet();
  const changes = [
    queued(street.paid(1)),
    queued(street.paid(2)),
    queued(street.paid(3), SENT),
    queued(street.paid(4)),
    queued(street.byHome(1)),
  ];
  assert.equal(dueAmong(scheduleOf(street, [street.paid(2, 99)]), ...changes), [1, 3, 1]);
  assert.equal(dueAmong(scheduleOf(street.commit(street.paid(1, 99))), ...changes), [3, 1]);
});

test("changes are held back while both the peers and the clock say that the ledger is behind", () => {
  const street = new QueueStreet();
  const endMs = 1_001 * 900_000;
  for (const [isBehind, nowMs, expected] of [
    [true, endMs + 1, []],
    [true, endMs, [1]],
    [false, endMs + 1, [1]],
  ]) {
    const schedule = scheduleOf(street, [], { isBehind: () => isBehind, clock: { nowMs: () => nowMs } });
    assert.equal(dueAmong(schedule, queued(street.paid(1))), expected);
  }
});

test("nothing is due until the ledger has reached the newest epoch", () => {
  const street = new QueueStreet();
  assert.equal(dueAmong(scheduleOf(afterRecovery(street, 5)), queued(street.byHome(1))), []);
});

test("the forecast is kept until the changes or the ledger differ, and a household's transaction is not counted", () => {
  const street = new QueueStreet();
  const changes = ["dep3", "dep2"].map((name, at) => queued(street.byAdmin(at + 1, removal(name))));
  const schedule = scheduleOf(street, [changes[0].signed, street.byHome(1)]);
  const first = schedule.forecastOf(changes);
  assert.is(first.bySequence.get(2).blocks, 3);
  assert.is(schedule.forecastOf([...changes]), first);
  assert.is(schedule.forecastOf([changes[0]]).bySequence.size, 1);
  street.commit(changes[0].signed);
  assert.is(schedule.forecastOf(changes).bySequence.get(2).blocks, 2);
});

test.run();
