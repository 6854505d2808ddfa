/** Received readings at the edges of time, and votes far ahead: nothing that a member can sign makes a gateway stop. */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import { signBytesOf } from "../../../../../agent/core/consensus/message.ts";
import { hashOf, ZERO_HASH } from "../../../../../agent/core/hash.ts";
import { blockHash, encodeBlock } from "../../../../../agent/core/ledger/blocks/block.ts";
import type { LedgerContext } from "../../../../../agent/core/ledger/state/context.ts";
import { contractsOf, NEWEST_PROTOCOL_VERSION } from "../../../../../agent/core/membership/contracts.ts";
import { height, type IntervalIndex, intervalIndex, round } from "../../../../../agent/core/units.ts";
import {
  encodeReadingMessage,
  encodeTransactionMessage,
  encodeVoteMessage,
} from "../../../../../agent/core/wire/envelope.ts";
import { encodeNewer } from "../../../../../agent/core/wire/newerTopic.ts";
import type { Received, Transport } from "../../../../../agent/ports/transport.ts";
import { refusalCounter } from "../../../../../agent/services/base/refusals.ts";
import { LedgerService } from "../../../../../agent/services/ledger/ledger.ts";
import { heardMembers } from "../../../../../agent/services/network/heardMembers.ts";
import { inbox } from "../../../../../agent/services/network/inbox.ts";
import { publisher } from "../../../../../agent/services/network/publisher.ts";
import { readingPool } from "../../../../../agent/services/pools/readingPool.ts";
import { transactionPool } from "../../../../../agent/services/pools/transactionPool.ts";
import { eventLog } from "../../../../support/fakes/eventLog.ts";
import { FakeClock } from "../../../../support/fakes/fakeClock.ts";
import { memoryOutbox } from "../../../../support/fakes/memoryOutbox.ts";
import { memoryStore } from "../../../../support/fakes/memoryStore.ts";
import { nothingHeard } from "../../../../support/fakes/nothingHeard.ts";
import {
  ChainBuilder,
  memberNamed,
  testContext,
  testReading,
} from "../../../../support/ledger/chainBuilder.ts";
import { signMessage } from "../../../../support/ledger/fixtureSignatures.ts";
import { byAdmin, outcomeOf, rulesFrom } from "../../../../support/ledger/governedChain.ts";
import { secretKeyOf } from "../../../../support/streets/memoryStreet.ts";

const INTERVAL_MS = 900_000;
const SKEW_MS = 2_000;

/** Returns the inbox of dep1, which treats every vote under its own key as foreign. */
function judgeOf(
  context: LedgerContext,
  clock: FakeClock,
  onForeign = () => {},
  inProgress = 1,
  presence = undefined,
) {
  const logger = eventLog();
  const ledger = new LedgerService({
    context,
    store: memoryStore(),
    outbox: memoryOutbox(),
    logger,
    self: memberNamed(context, "dep1").id,
  });
  return inbox({
    releases: { own: NEWEST_PROTOCOL_VERSION },
    context,
    ledger,
    readingPool: readingPool(() => 0),
    transactionPool: transactionPool(context, () => 0),
    clock,
    refusals: refusalCounter(clock, logger),
    self: memberNamed(context, "dep1").id,
    heard: nothingHeard(),
    presence,
    isForeign: () => true,
    onForeign,
    onVote: () => {},
    heightInProgress: () => height(inProgress),
    onFarVote: () => {},
  });
}

/** Returns a gateway whose clock is that long after the end of interval k. */
function world(afterEndMs: number) {
  const k = intervalIndex(1_900_000);
  const context = testContext(2, { firstInterval: k });
  const judge = judgeOf(context, new FakeClock((k + 1) * INTERVAL_MS + afterEndMs));
  const judgeInterval = (interval: IntervalIndex) => {
    const signed = testReading(context, "dep2", { kind: "missing", reason: "port-gone" }, { interval });
    const bytes = encodeReadingMessage(signed, context.roster.chainId);
    const verdict = judge({ channel: "readings", bytes, peerId: "peer" });
    return verdict.kind === "accept" ? "accept" : `${verdict.kind} ${verdict.code}`;
  };
  return { k, judgeInterval };
}

const edges = suite("inbox, readings in time");

edges("takes a reading from the end of its interval on, less what a clock may be behind", () => {
  for (const [afterEndMs, expected] of [
    [0, "accept"],
    [-SKEW_MS, "accept"],
    [-SKEW_MS - 1, "ignore READING_EARLY"],
  ] as const) {
    const { k, judgeInterval } = world(afterEndMs);
    assert.is(judgeInterval(k), expected, `${afterEndMs} ms`);
  }
});

edges("ignores any interval to come, up to the greatest that can be written", () => {
  const { k, judgeInterval } = world(0);
  for (const interval of [k + 1, k + 2, 2 ** 40, 10_007_999_171, 2 ** 53 - 2, 2 ** 53 - 1])
    assert.is(judgeInterval(intervalIndex(interval)), "ignore READING_EARLY", `${interval}`);
});

edges("rejects what lies before the first interval", () => {
  const { k, judgeInterval } = world(0);
  assert.is(judgeInterval(intervalIndex(k - 1)), "reject READING_BEFORE_FIRST");
});

edges.run();

/** The voters at the height of a vote. The gateway knows only the earlier voters. */
type Electors = LedgerContext["voters"]["voters"];

/**
 * Returns the verdict on a vote at a height, and whether the gateway, which has no block yet, considers its key cloned.
 * @param voterKeysOf returns the voters of that height, given those that the gateway knows
 */
function voteAt(
  at: number,
  signer: "dep1" | "dep2",
  voterKeysOf: (known: Electors) => Electors,
  inProgress = 1,
): readonly [string, number] {
  const context = testContext(2);
  const { chainId, epoch, voters } = context.voters;
  const voter = memberNamed(context, signer).id;
  const blockHash = hashOf(new Uint8Array());
  const unsigned = { kind: "prepare", height: height(at), round: round(0), blockHash, voter } as const;
  const signature = signMessage(secretKeyOf(signer), signBytesOf(unsigned, chainId, epoch));
  const bytes = encodeVoteMessage({ ...unsigned, signature }, chainId, voterKeysOf(voters));
  let clones = 0;
  const onForeign = () => {
    clones += 1;
  };
  const judge = judgeOf(context, new FakeClock(), onForeign, inProgress);
  const verdict = judge({ channel: "votes", bytes, peerId: "peer" });
  return [verdict.kind === "accept" ? "accept" : `${verdict.kind} ${verdict.code}`, clones];
}

/** Returns the known voters, preceded by two that were admitted since. */
function withNewcomers(known: Electors): Electors {
  const isNew = ({ id }: Electors[number]) => !known.some((one) => one.id === id);
  return [...testContext(4).voters.voters.filter(isNew), ...known];
}

const online = suite("inbox, who is online");

online("a repeated COMMIT for the head does not show that its voter is still online", () => {
  const context = testContext(2, { firstInterval: intervalIndex(1_900_000) });
  const { chainId, epoch, voters } = context.voters;
  const voter = memberNamed(context, "dep2").id;
  const unsigned = {
    kind: "commit",
    height: height(1),
    round: round(0),
    blockHash: ZERO_HASH,
    held: [],
    voter,
  } as const;
  const signature = signMessage(secretKeyOf("dep2"), signBytesOf(unsigned, chainId, epoch));
  const bytes = encodeVoteMessage({ ...unsigned, signature }, chainId, voters);

  const seen = [1, 2].map((inProgress) => {
    const clock = new FakeClock(1_900_002 * INTERVAL_MS);
    const presence = heardMembers(clock, INTERVAL_MS);
    const { kind } = judgeOf(
      context,
      clock,
      () => {},
      inProgress,
      presence,
    )({ channel: "votes", bytes, peerId: "peer" });
    return `${kind} ${presence.isHeard(voter)}`;
  });
  assert.equal(seen, ["accept true", "accept false"]);
});

online.run();

const far = suite("inbox, votes far ahead");

far(
  "blames nobody for a vote under a voter list that is not known yet, even at this gateway's position",
  () => {
    assert.equal(
      voteAt(99, "dep2", (known) => known.toReversed()),
      ["ignore VOTE_TOO_FAR", 0],
    );
  },
);

far("detects that another gateway uses its key", () => {
  assert.equal(
    voteAt(99, "dep1", (known) => known),
    ["ignore VOTE_TOO_FAR", 1],
  );
});

far("blames nobody for a vote of more voters than it knows yet, or than there are by now", () => {
  assert.equal(voteAt(7, "dep2", withNewcomers, 5), ["ignore VOTE_TOO_FAR", 0]);
  assert.equal(voteAt(3, "dep2", withNewcomers, 5), ["ignore UNKNOWN_HEIGHT", 0]);
});

far("rejects an unused position at a height whose voters it knows", () => {
  for (const at of [4, 5, 6]) assert.equal(voteAt(at, "dep2", withNewcomers, 5), ["reject BAD_SHAPE", 0]);
});

far.run();

const older = suite("inbox, beside older releases");
const FIRST = testContext(4, { contracts: contractsOf(1) });
const judged = (received: Omit<Received, "peerId">) =>
  outcomeOf(judgeOf(FIRST, new FakeClock(0))({ ...received, peerId: "peer" }));

older(
  "forwards a change of protocol version only on a topic that the first release does not subscribe to",
  () => {
    const bytes = encodeTransactionMessage(byAdmin(FIRST, 1, rulesFrom(2, 1)), FIRST.roster.chainId);
    const plain = { channel: "transactions", bytes } as const;
    assert.is(judged(plain), "ignore WRONG_TOPIC");
    assert.is(judged({ channel: "newer", bytes: encodeNewer(1, plain) }), "accept");
    assert.is(judged({ ...plain, isFetched: true }), "accept");
  },
);

older(
  "does not pass on a proposal with totals to those who cannot read them, whatever its header says",
  () => {
    const { chainId, epoch, voters } = FIRST.voters;
    const { header: made, body } = new ChainBuilder(testContext(4, { contracts: contractsOf(2) })).assemble([
      {},
    ]).block;
    for (const rules of [1, 2]) {
      const header = { ...made, rules };
      const unsigned = {
        kind: "proposal",
        height: height(1),
        round: round(0),
        blockHash: blockHash(header),
        proposer: memberNamed(FIRST, "dep2").id,
        body: encodeBlock({ header, body }),
        justification: null,
      } as const;
      const signature = signMessage(secretKeyOf("dep2"), signBytesOf(unsigned, chainId, epoch));
      const plain = {
        channel: "votes",
        bytes: encodeVoteMessage({ ...unsigned, signature }, chainId, voters),
      } as const;
      assert.is(judged(plain), "ignore WRONG_TOPIC");
      assert.is(judged({ channel: "newer", bytes: encodeNewer(1, plain) }), "ignore WRONG_TOPIC");
      assert.is(judged({ channel: "newer", bytes: encodeNewer(2, plain) }), "accept");
    }
  },
);

older(
  "blames nobody for the signature of an unknown successor, and does not forward it to the first release",
  () => {
    const seen: string[] = [];
    const publish: Transport["publish"] = (channel, bytes) => {
      seen.push(`${channel}: ${judged({ channel, bytes })}`);
      return new Promise(() => {});
    };
    const transport = { publish } as Transport;
    const own = publisher({ context: FIRST, contextAt: () => FIRST, transport, logger: eventLog() });
    for (const key of ["grid-admin", "heir"]) own.transaction(byAdmin(FIRST, 1, { kind: "present" }, key));
    assert.equal(seen, ["transactions: accept", "newer: ignore TRANSACTION_OTHER_KEY"]);
  },
);

older.run();
