/** Fetching a snapshot across changes of the voters, from honest and from malicious gateways. */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import { genesisState } from "../../../../../agent/core/ledger/state/context.ts";
import { encodeState, type LedgerState } from "../../../../../agent/core/ledger/state/state.ts";
import { contractsOf } from "../../../../../agent/core/membership/contracts.ts";
import { height } from "../../../../../agent/core/units.ts";
import {
  encodeRosterHistoryPage,
  type RosterHistoryPage,
  readRosterHistoryPage,
} from "../../../../../agent/core/wire/rosterHistoryAnswer.ts";
import {
  type RosterHistoryRequest,
  readSnapshotRequest,
} from "../../../../../agent/core/wire/snapshotRequest.ts";
import { answerRosterHistory } from "../../../../../agent/services/network/rosterHistoryAnswerer.ts";
import { answerSnapshot } from "../../../../../agent/services/network/snapshotAnswerer.ts";
import { fetchSnapshot } from "../../../../../agent/services/network/snapshotFetch.ts";
import { memoryStore } from "../../../../support/fakes/memoryStore.ts";
import {
  ChainBuilder,
  memberNamed,
  testContext,
  testEnrolment,
} from "../../../../support/ledger/chainBuilder.ts";
import { diskOf, type PlannedChange, settleWith } from "../../../../support/ledger/changedChain.ts";
import { askerOf, servesAll } from "../../../../support/streets/askerOf.ts";

const context = testContext(5, { contracts: contractsOf(5) });
const { chainId } = context.roster;
const id = (name: string) => memberNamed(context, name).id;
const MAX_ANSWER_BYTES = 262_144;
/** Holds about ten entries. A street that has run for years has more than fit one answer. */
const SHORT_ANSWER_BYTES = 8_192;

/** Members join and leave, so that each change gives a new set of voters. */
const PLANS: readonly PlannedChange[] = Array.from({ length: 30 }, (_, index) => {
  const name = `dep${6 + (index >> 1)}`;
  const enrolment = testEnrolment(name);
  const member = memberNamed(testContext(21), name).id;
  const at = 2 + 2 * index;
  return index % 2 === 0
    ? { at, change: { kind: "admit", enrolment, isVoter: true } }
    : { at, change: { kind: "revoke", member } };
});
const chain = new ChainBuilder(context);
const { changes } = settleWith(chain, 64, [
  ...PLANS,
  { at: 62, change: { kind: "rekey", member: id("dep5"), enrolment: testEnrolment("dep30") } },
]);
const stateAt = (at: number): LedgerState =>
  at === 0 ? genesisState(context) : (chain.blocks[at - 1]?.state ?? chain.state);

/** A gateway whose newest snapshot is of that height, and whose chain goes on. */
function gatewayWith(at: number) {
  const { height: kept, blockHash } = chain.entries[at - 1]!;
  const snapshot = { height: kept, blockHash, state: encodeState(stateAt(at)) };
  return memoryStore({
    blocks: [...chain.entries],
    state: encodeState(chain.state),
    snapshots: [snapshot],
    changes,
  });
}

type Lie = (page: RosterHistoryPage, request: RosterHistoryRequest) => RosterHistoryPage | null;

async function fetch(at: number, from = 0, lie: Lie = (page) => page, pageBytes = MAX_ANSWER_BYTES) {
  const store = gatewayWith(at);
  const pages: RosterHistoryPage[] = [];
  const ask = async (bytes: Uint8Array) => {
    const read = readSnapshotRequest(bytes, context.roster);
    if (read.kind !== "accept") throw new Error(read.code);
    const request = read.value;
    if (request.kind === "piece")
      return answerSnapshot({ context, store, maxAnswerBytes: MAX_ANSWER_BYTES }, request, servesAll);
    const answer = await answerRosterHistory({ context, store, maxAnswerBytes: pageBytes }, request);
    if (answer === null) return null;
    assert.ok(answer.length <= pageBytes, `${answer.length}`);
    const page = readRosterHistoryPage(answer, chainId, pageBytes);
    if (page.kind !== "accept") throw new Error(page.code);
    pages.push(page.value);
    const told = lie(page.value, request);
    return told === null ? null : encodeRosterHistoryPage(told, chainId);
  };
  const clock = {
    monotonicMs: () => 0,
    after: (_delayMs: number, run: () => void) => {
      queueMicrotask(run);
      return () => {};
    },
  };
  const modules = { context, state: stateAt(from), clock, maxAnswerBytes: MAX_ANSWER_BYTES, ask };
  return { fetched: await fetchSnapshot(modules, height(from)), pages };
}
const codeOf = ({ fetched }: Awaited<ReturnType<typeof fetch>>) =>
  fetched.kind === "accept" ? "accept" : `${fetched.kind} ${fetched.code}`;

const test = suite("a snapshot across changes of the voters");

test("is proven at the height of a change, and one and two above it, with the changes that led there", async () => {
  for (const at of [1, 2, 3, 4, 5, 6, 7, 32, 62, 63, 64]) {
    const { fetched } = await fetch(at);
    if (fetched.kind !== "accept") return assert.unreachable(`${at}: ${fetched.code}`);
    assert.equal(encodeState(fetched.value.state), encodeState(stateAt(at)), `height ${at}`);
    assert.equal(
      fetched.value.changes,
      changes.filter((change) => change.height <= at),
      `height ${at}`,
    );
  }
});

test("sends only the changes that the requester does not know yet", async () => {
  for (const from of [1, 2, 3, 4, 31, 62, 63]) {
    const { fetched, pages } = await fetch(64, from);
    if (fetched.kind !== "accept") return assert.unreachable(`${from}: ${fetched.code}`);
    const above = changes.filter((change) => change.height > from);
    assert.equal(fetched.value.changes, above, `from height ${from}`);
    assert.equal(
      pages.flatMap(({ entries }) => entries),
      above.map(({ entry }) => entry),
    );
  }
});

test("is fetched page by page when its history does not fit one answer", async () => {
  const { fetched, pages } = await fetch(64, 0, (page) => page, SHORT_ANSWER_BYTES);
  if (fetched.kind !== "accept") return assert.unreachable(fetched.code);
  assert.equal(fetched.value.changes, changes);
  assert.ok(pages.length >= 3, `${pages.length} pages`);
  assert.equal([pages.at(0)?.hasMore, pages.at(-1)?.hasMore], [true, false]);
});

const entriesWith = (change: (entries: readonly Uint8Array[]) => readonly Uint8Array[]): Lie => {
  return (page) => ({ ...page, entries: change(page.entries) });
};
const REFUSALS: readonly (readonly [what: string, code: string, at: number, lie: Lie])[] = [
  ["without any, where the voters are the same again", "reject TRAIL_INCOMPLETE", 6, entriesWith(() => [])],
  ["that ends too early", "reject BAD_SIGNATURE", 8, entriesWith((entries) => entries.slice(0, 2))],
  ["without its first entry", "reject TRAIL_GAP", 64, entriesWith((entries) => entries.slice(1))],
  ["without one between", "reject TRAIL_GAP", 64, entriesWith((entries) => entries.toSpliced(9, 1))],
  [
    "without the newest, which is not active yet",
    "reject TRAIL_INCOMPLETE",
    63,
    entriesWith((entries) => entries.slice(0, -1)),
  ],
  [
    "with two entries swapped",
    "reject TRAIL_GAP",
    64,
    entriesWith((entries) => [entries[1]!, entries[0]!, ...entries.slice(2)]),
  ],
  ["with an entry twice", "reject TRAIL_ORDER", 64, entriesWith((entries) => [entries[0]!, ...entries])],
  [
    "with an entry beyond the snapshot",
    "reject TRAIL_ORDER",
    6,
    entriesWith((entries) => [...entries, changes.find((change) => change.height > 6)!.entry]),
  ],
  ["with a malformed entry", "reject NOT_CBOR", 64, entriesWith(() => [new Uint8Array()])],
  ["that is said to go on and does not", "reject TRAIL_STALLED", 64, () => ({ entries: [], hasMore: true })],
  ["that is not given", "ignore SNAPSHOT_UNANSWERED", 64, () => null],
];
for (const [what, code, at, lie] of REFUSALS) {
  test(`a history ${what}: ${code}`, async () => {
    assert.is(codeOf(await fetch(at, 0, lie)), code);
  });
}

test("nothing is requested after an invalid entry", async () => {
  const lie = entriesWith((entries) => entries.slice(1));
  const { pages } = await fetch(64, 0, lie, SHORT_ANSWER_BYTES);
  assert.is(pages.length, 1);
});

test("no entry is sent when none fits an answer", async () => {
  const store = gatewayWith(64);
  const request = { kind: "trail", above: height(0), until: height(64) } as const;
  assert.is(await answerRosterHistory({ context, store, maxAnswerBytes: 400 }, request), null);
});

test("a history that would not fit in memory is refused", async () => {
  const asker = askerOf(context, gatewayWith(64));
  const fetched = await fetchSnapshot(
    { ...asker, state: stateAt(0), maxRosterHistoryBytes: SHORT_ANSWER_BYTES },
    height(0),
  );
  assert.is(codeOf({ fetched, pages: [] }), "reject TRAIL_TOO_LONG");
});

test("leads across the 2,048th change of an epoch", async () => {
  const long = new ChainBuilder(context);
  const state = { ...long.state, rosterChanges: 2_046 };
  long.state = state;
  const disk = diskOf(long, settleWith(long, 9, PLANS));
  const snapshots = [{ height: long.state.height, blockHash: long.state.head, state: disk.state }];
  const fetched = await fetchSnapshot(
    { ...askerOf(context, memoryStore({ ...disk, snapshots })), state },
    height(0),
  );
  assert.is(fetched.kind === "accept" ? fetched.value.state.rosterChanges : fetched.code, 2_050);
});

test.run();
