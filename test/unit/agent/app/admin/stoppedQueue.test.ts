/** The GridAdmin's transactions that wait in a data directory: how commands read and alter them, and how a start adopts them. */
import { readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { adoptWaiting } from "../../../../../agent/app/admin/adoptWaiting.ts";
import {
  describeWaiting,
  isBehindGap,
  queueAfter,
  readQueue,
  refusedTexts,
} from "../../../../../agent/app/admin/readQueue.ts";
import { placeForPoints, rewound, withdrawPoints } from "../../../../../agent/app/admin/stoppedQueue.ts";
import { changeFile, readChanges } from "../../../../../agent/config/stored/changeFile.ts";
import {
  PENDING_DIRECTORY,
  storePendingTransaction,
} from "../../../../../agent/config/stored/pendingTransactions.ts";
import { POINTS_FILE_NAME } from "../../../../../agent/config/stored/siteFiles.ts";
import { toHex } from "../../../../../agent/core/bytes.ts";
import { AgentError } from "../../../../../agent/core/errors.ts";
import { encodeTransaction } from "../../../../../agent/core/ledger/state/transaction.ts";
import {
  APPLIED,
  QueueStreet,
  queued,
  REFUSED,
  removal,
} from "../../../../support/accounts/queuedChanges.ts";
import { failsWith } from "../../../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../../../support/base/temporaryDirectory.ts";
import { eventLog } from "../../../../support/fakes/eventLog.ts";
import { homeId } from "../../../../support/ledger/votingStreet.ts";

/** The ledger has used the GridAdmin's number 1. */
function usedStreet() {
  const street = new QueueStreet();
  return street.commit(street.paid(1));
}

/** Returns a list that adds the named metering point and retires `dep3`. */
function pointsOf(street, sequence, name, key) {
  const listed = [
    { name, kind: "flat", meters: [{ serial: "m-1", role: "consumption", fuel: null }], ratingW: 900 },
  ];
  const change = { kind: "points", gateway: homeId("dep1"), listed, retired: [homeId("dep3")] };
  return street.byAdmin(sequence, { kind: "roster", change }, key);
}

function withStored({ changes, files = [], imported }, use) {
  return withTemporaryDirectory(async (directory) => {
    if (changes) await changeFile(directory).keep(changes);
    for (const one of files)
      await storePendingTransaction(directory, one.transaction.sequence, encodeTransaction(one));
    if (imported) await writeFile(join(directory, POINTS_FILE_NAME), encodeTransaction(imported));
    return use(directory);
  });
}

const failing = (code, detail) => () => Promise.reject(new AgentError(code, detail));

test("a running agent gives the waiting transactions, and the GridAdmin's refusals that still need attention", async () => {
  const signed = new QueueStreet().paid(1);
  const charter = async () => ({ waitingAdminTransactions: [toHex(encodeTransaction(signed))] });
  const open = { signer: "grid-admin", state: "refused", isSeen: false, isSignedAgain: false };
  const others = [{ signer: "home" }, { state: "applied" }, { isSeen: true }, { isSignedAgain: true }];
  const changes = async () => ({ changes: [open, ...others.map((other) => ({ ...open, ...other }))] });
  assert.equal(await readQueue({ charter, changes }, ""), { waiting: [signed.transaction], refused: [open] });
  for (const [code, apiCode] of [["API_REFUSED", "API_BUSY"], ["API_TIMEOUT"]])
    await failsWith(() => readQueue({ charter, changes: failing(code, { apiCode }) }, ""), code);
});

test("a stopped agent's waiting transactions are those of its queue, and those in files that the queue does not know", async () => {
  const street = usedStreet();
  const changes = [queued(street.paid(3)), queued(street.paid(4), REFUSED), queued(street.byHome(1))];
  const files = [street.paid(1), street.byAdmin(2, removal("dep3")), street.paid(3), street.paid(4)];
  await withStored({ changes, files }, async (directory) => {
    await storePendingTransaction(directory, 5, Uint8Array.of(0));
    const { waiting } = await readQueue({ changes: failing("API_UNREACHABLE") }, directory);
    assert.equal(
      waiting,
      files.slice(0, 3).map(({ transaction }) => transaction),
    );
    const texts = await describeWaiting(directory, street.next, street.state);
    assert.is(texts.length, 2);
    assert.match(texts[0], "dep3");
  });
});

test("the next free number follows the waiting transactions up to the first gap", () => {
  const stored = [1, 2, 3, 5].map((sequence) => ({ sequence }));
  assert.equal(queueAfter(usedStreet().state, stored), { waiting: stored.slice(1, 3), nextSequence: 4 });
  assert.equal([{ code: "CHANGE_STUCK" }, { code: null }].map(isBehindGap), [true, false]);
});

test("a notice describes the newest twenty refusals", () => {
  const texts = refusedTexts(Array.from({ length: 30 }, (_, at) => ({ what: at + 1 })));
  assert.equal([texts[0], texts.at(-1)], [11, 30]);
});

test("a new list of metering points takes the number of a waiting one, and names what it would replace", async () => {
  const street = usedStreet();
  const list = (sequence, key) => pointsOf(street, sequence, "flat", key);
  const named = ["flat", "dep3"];
  for (const [stored, sequence, waiting, isAwaited] of [
    [{ files: [street.byAdmin(2, removal("dep2"))] }, 3, [], false],
    [{ imported: list(2), changes: [queued(list(2))] }, 2, named, false],
    [{ imported: list(2), files: [street.paid(3)] }, 2, named, true],
    [{ imported: list(3), files: [street.paid(2)] }, 3, named, false],
    [{ imported: list(2, "former-key") }, 2, named, false],
    [{ imported: list(2, "former-key"), changes: [queued(list(2), REFUSED)] }, 2, [], false],
    [{ files: [street.paid(2, 2, "former-key")] }, 2, [], false],
    [{ imported: list(1) }, 2, [], false],
  ]) {
    const place = await withStored(stored, (directory) =>
      placeForPoints(directory, street.next, street.state),
    );
    assert.equal(place, { sequence, waiting, isAwaited });
  }
});

test("only the waiting list of that number and epoch is withdrawn, and no file is written without one", async () => {
  const street = usedStreet();
  const list = pointsOf(street, 2, "flat");
  const kept = [
    queued(list, REFUSED),
    queued(list, { epoch: 1 }),
    queued(pointsOf(street, 3, "flat")),
    queued(street.paid(2)),
  ];
  await withStored({ changes: [queued(list), ...kept] }, async (directory) => {
    await withdrawPoints(directory, 2, 0);
    assert.equal(await readChanges(directory), kept);
  });
  await withTemporaryDirectory(async (directory) => {
    await withdrawPoints(directory, 2, 0);
    assert.equal(await readdir(directory), []);
  });
});

test("a rewind lets the changes above its target wait again if it repeats them, and refuses the others", () => {
  const street = new QueueStreet();
  const repeated = street.paid(1);
  const other = street.paid(2);
  const after = (height, ...changes) => rewound(changes, { to: { height }, repeated: [repeated] });
  const kept = [queued(other, APPLIED), queued(other, REFUSED)];
  assert.equal([...after(1, kept[0]), ...after(0, kept[1])], kept);
  const above = { outcome: { height: 2, code: null }, isSeen: true };
  const undone = queued(other, { afterHeight: 1, outcome: { height: null, code: "CHANGE_REWOUND" } });
  assert.equal(after(1, queued(repeated, above), queued(other, above), queued(other)), [
    queued(repeated, { afterHeight: 1 }),
    undone,
    undone,
  ]);
});

/** Starts with a queue that finds the `invalid` numbers badly signed, and with a damaged file under number 9. */
function adoption(street, stored, admissions, invalid) {
  return withStored(stored, async (directory) => {
    await storePendingTransaction(directory, 9, Uint8Array.of(0));
    const logger = eventLog();
    const offered = [];
    const adopt = async (found) => {
      if (invalid instanceof Error) throw invalid;
      offered.push(...found.map(({ transaction }) => transaction.sequence));
      return found.filter(({ transaction }) => invalid.includes(transaction.sequence));
    };
    await adoptWaiting(directory, { changes: { adopt }, ledger: street }, admissions, logger);
    const logged = logger.events.map(({ event, fields }) => `${event} ${fields.file ?? ""}`.trim());
    return { offered, logged, files: (await readdir(join(directory, PENDING_DIRECTORY))).sort() };
  });
}

test("a start adopts what waits, reports what is invalid, and deletes a file only once its number is used", async () => {
  const street = usedStreet();
  const stored = { imported: pointsOf(street, 2, "flat"), files: [1, 4, 5].map((one) => street.paid(one)) };
  assert.equal(await adoption(street, stored, [street.paid(1), street.paid(3)], [2, 5]), {
    offered: [2, 3, 1, 4, 5],
    logged: ["points.not-taken", "accounts.not-taken 5.tx", "accounts.not-taken 9.tx"],
    files: ["4.tx", "5.tx", "9.tx"],
  });
  for (const valid of [stored, {}])
    assert.equal((await adoption(street, valid, [], [])).logged, ["accounts.not-taken 9.tx"]);
});

test("a queue that cannot be stored neither prevents the start nor loses a file", async () => {
  const street = usedStreet();
  const { logged, files } = await adoption(
    street,
    { files: [street.paid(1)] },
    [],
    new Error("the disk is full"),
  );
  assert.equal([logged, files], [["changes.not-updated"], ["1.tx", "9.tx"]]);
});

test.run();
