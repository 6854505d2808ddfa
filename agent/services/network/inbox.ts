/**
 * Validates every gossip message. Each refusal has a code and is counted. An exception here is a bug, and is
 * never turned into an ignored message.
 */

import { type Message, type Proposal, senderOf } from "../../core/consensus/message.ts";
import { type VerifyRefusal, verifyMessage } from "../../core/consensus/verifyMessage.ts";
import { blockHash } from "../../core/ledger/blocks/block.ts";
import { readKnownBlock, versionSupportedByAll } from "../../core/ledger/blocks/blockProtocolVersion.ts";
import { isBound } from "../../core/ledger/blocks/bodyTree.ts";
import type { BlockRefusal } from "../../core/ledger/blocks/validateBlock.ts";
import { validateForSettlement } from "../../core/ledger/settlement/validateForSettlement.ts";
import { beginBlock, type LedgerContext, newestEpoch } from "../../core/ledger/state/context.ts";
import { isInForce } from "../../core/ledger/state/protocolVersion.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import { GRID_ADMIN, type SignedTransaction } from "../../core/ledger/state/transaction.ts";
import {
  type TransactionRefusal,
  validateTransaction,
} from "../../core/ledger/transactions/validateTransaction.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { baseHeight } from "../../core/membership/epoch.ts";
import { intervalAt, intervalEndMs, intervalStartMs } from "../../core/metering/interval.ts";
import type { SignedReading } from "../../core/metering/reading.ts";
import { type ReadingRefusal, validateReading } from "../../core/metering/validate.ts";
import { type Height, type UnixMs, unixMs } from "../../core/units.ts";
import { accept, ignore, type Refusal, reject, type Verdict } from "../../core/verdict.ts";
import { readWire, type WireRefusal } from "../../core/wire/envelope.ts";
import { readNewer } from "../../core/wire/newerTopic.ts";
import type { Clock } from "../../ports/clock.ts";
import type { Channel, Received } from "../../ports/transport.ts";
import type { Refusals } from "../base/refusals.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import type { Releases } from "../ledger/releases.ts";
import type { LostReadings } from "../metering/lostReadings.ts";
import type { PoolRefusal } from "../pools/pooled.ts";
import type { ReadingPool } from "../pools/readingPool.ts";
import type { TransactionPool, TransactionPoolRefusal } from "../pools/transactionPool.ts";
import { gossipProtocolVersion } from "./gossipProtocolVersion.ts";
import type { HeardMembers } from "./heardMembers.ts";

/** The codes with which a received message is refused. */
export type InboxRefusal =
  | WireRefusal
  | ReadingRefusal
  | PoolRefusal
  | TransactionRefusal
  | TransactionPoolRefusal
  | VerifyRefusal
  | BlockRefusal
  | "EPOCH_NOT_REACHED"
  | "WRONG_TOPIC"
  | "READING_EARLY"
  | "VOTE_STALE"
  | "VOTE_TOO_FAR"
  | "PROPOSAL_BODY_OTHER";

/** The dependencies of the inbox. */
export type InboxModules = {
  readonly context: LedgerContext;
  readonly ledger: LedgerService;
  readonly releases: Pick<Releases, "own">;
  readonly readingPool: ReadingPool;
  readonly transactionPool: TransactionPool;
  readonly clock: Clock;
  /**
   * Determines which intervals have ended, even while the local clock is not trusted. Defaults to `clock`.
   */
  readonly streetClock?: Pick<Clock, "nowMs">;
  readonly refusals: Refusals;
  readonly self: MemberId;
  /** Receives this gateway's own readings when other gateways send them. */
  readonly heard: Pick<LostReadings, "hear">;
  /** Returns true for a vote that carries this gateway's key but that this gateway did not sign. */
  readonly isForeign: (message: Message) => boolean;
  /** Called when someone else has signed a vote with this gateway's key. */
  readonly onForeign: (message: Message) => void;
  /** Receives verified messages for the current or the next height, and COMMITs for the head. */
  readonly onVote: (message: Message) => void;
  /** Returns the current consensus height. */
  readonly heightInProgress: () => Height;
  /** Records the members whose signed messages have arrived, by any route. */
  readonly presence?: Pick<HeardMembers, "note">;
  /** Called for a vote that claims to be beyond the next height. Such a vote has not been verified. */
  readonly onFarVote: () => void;
};

/** How far another gateway's clock may be ahead of the local clock. */
const CLOCK_SKEW_MS = 2_000;
const NOTED_AS = {
  readings: "reading",
  transactions: "transaction",
  votes: "vote",
  newer: "vote",
} as const satisfies Record<Channel, string>;

/** Returns the validator that the transport calls for each gossip message. */
export function inbox(modules: InboxModules): (received: Received) => Verdict<unknown, InboxRefusal> {
  return (received) => {
    const verdict = validateReceived(modules, received, versionSupportedByAll(modules.context));
    if (verdict.kind !== "accept" && !isDuplicate(verdict.code)) {
      modules.refusals.note(verdict.code, NOTED_AS[received.channel], verdict.detail);
    }
    return verdict;
  };
}

/**
 * Validates one message.
 *
 * @param readersKnow the oldest protocol version among the gateways that would receive the message if it were
 *   forwarded unchanged
 */
function validateReceived(
  modules: InboxModules,
  received: Received,
  readersKnow: number,
): Verdict<unknown, InboxRefusal> {
  const { context, ledger, releases } = modules;

  if (received.channel === "newer") {
    const wrapped = readNewer(received.bytes, releases.own);
    if (wrapped.kind !== "accept") return wrapped;
    return validateReceived(modules, { ...received, ...wrapped.value }, wrapped.value.needs);
  }

  // [IGNORE] the message belongs to an epoch that this gateway's chain has not reached; the blocks are
  // fetched first
  if (ledger.state.height < baseHeight(newestEpoch(context))) {
    modules.onFarVote();
    return ignore("EPOCH_NOT_REACHED");
  }

  // The decoder asks for the voters only when it decodes a vote. Its question therefore shows that an
  // unreadable message was a vote, and for which height.
  const asked: Height[] = [];
  const electorsAt = (height: Height) => {
    asked.push(height);
    return ledger.contextAt(height).voters.voters;
  };
  const read = readWire(received.channel, received.bytes, context.roster.chainId, electorsAt);
  const [votedAt] = asked;
  if (read.kind !== "accept") return votedAt === undefined ? read : unreadableVote(modules, read, votedAt);

  // [IGNORE] if forwarded, it would reach older releases, which would blame this gateway
  const reachesOlder = received.isFetched !== true && readersKnow < releases.own;
  if (reachesOlder && gossipProtocolVersion(context, read.value) > readersKnow) return ignore("WRONG_TOPIC");

  switch (read.value.kind) {
    case "reading":
      return validateReceivedReading(modules, read.value.signed);
    case "transaction":
      return takeTransaction(modules, read.value.signed);
    case "vote":
      return validateReceivedVote(modules, read.value.message, received.isFetched);
    default:
      return read.value satisfies never;
  }
}

/**
 * Handles a vote that cannot be decoded. If the voters of its height are not known here, a valid vote may
 * refer to a voter that is not in the local list.
 */
function unreadableVote(
  modules: InboxModules,
  refusal: Refusal<InboxRefusal>,
  height: Height,
): Refusal<InboxRefusal> {
  if (isFarVote(modules, height)) return farVote(modules, height);
  // [IGNORE] only the voters of the head and of the heights above it are known
  return height < modules.heightInProgress() - 1 ? ignore("UNKNOWN_HEIGHT", refusal.code) : refusal;
}

function validateReceivedReading(
  { context, ledger, readingPool, clock, streetClock = clock, self, heard, presence }: InboxModules,
  signed: SignedReading,
): Verdict<SignedReading, InboxRefusal> {
  const { next } = ledger;
  const verdict = validateForSettlement(next, stateFor(ledger, signed.reading.member), signed);

  // A gateway that has lost its disk must learn which intervals it had signed, even from readings that the
  // ledger refuses. Signing them again would be evidence against it.
  if (signed.reading.member === self)
    heard.hear(
      signed,
      () => validateReading(signed, next.roster, next.genesis, next.voters.verify).kind === "accept",
    );

  const { interval } = signed.reading;
  // [IGNORE] the author may have other meters in an interval that is not the next on this ledger
  if (
    verdict.kind === "reject" &&
    verdict.code === "READING_METERS" &&
    interval !== ledger.state.nextInterval
  )
    return ignore(verdict.code, signed.reading.member);
  if (verdict.kind !== "accept") return verdict;

  // [IGNORE] an interval that has not ended cannot have been measured
  if (interval >= intervalAt(unixMs(streetClock.nowMs() + CLOCK_SKEW_MS), context.genesis.intervalMs))
    return ignore("READING_EARLY");

  presence?.note(signed.reading.member, intervalEndMs(interval, context.genesis.intervalMs));
  return readingPool.add(signed);
}

/**
 * Returns the state against which a member's reading is checked. A new member enters the state only when its first
 * block begins. Before protocol version 6, the DSO may run a release that ignores the reading for that block, and
 * voters that held the reading would recall it.
 */
function stateFor({ next, state }: LedgerService, member: MemberId): LedgerState {
  const isNew = next.roster.byId.has(member) && !state.members.has(member);
  return isNew && isInForce("jointAdmissions", next.genesis, state) ? beginBlock(next, state).state : state;
}

function takeTransaction(
  { context, ledger, transactionPool }: Pick<InboxModules, "context" | "ledger" | "transactionPool">,
  signed: SignedTransaction,
): Verdict<SignedTransaction, TransactionRefusal | TransactionPoolRefusal> {
  const verdict = validateTransaction(context, ledger.state, signed);
  if (verdict.kind === "accept") return transactionPool.add(signed);
  // [IGNORE] a successor may have been named and have taken over in blocks that this gateway does not have
  // yet
  const mayBeSuccessor = verdict.code === "BAD_SIGNATURE" && signed.transaction.signer === GRID_ADMIN;
  return mayBeSuccessor ? ignore("TRANSACTION_OTHER_KEY", GRID_ADMIN) : verdict;
}

function validateReceivedVote(
  modules: InboxModules,
  message: Message,
  isFetched = false,
): Verdict<Message, InboxRefusal> {
  const height = modules.heightInProgress();
  const { head } = modules.ledger.state;
  const isLateCommit =
    message.kind === "commit" && message.height === height - 1 && message.blockHash === head;
  // [IGNORE] the height is already decided; COMMITs for the head are still accepted, because the next block
  // may embed them
  if (message.height < height && !isLateCommit) return ignore("VOTE_STALE");

  // A vote for a distant height is not verified, because its voters are unknown. The exception is a vote with
  // this gateway's key that it never cast, which would show a cloned card.
  const isFar = isFarVote(modules, message.height);
  const isForeign = senderOf(message) === modules.self && modules.isForeign(message);
  if (isFar && !isForeign) return farVote(modules, message.height);

  const verified = verifyMessage(message, modules.ledger.contextAt(message.height).voters);
  // [IGNORE] the voters of such a height are unknown, so another voter's vote can look like a forgery of this
  // gateway's
  if (verified.kind !== "accept") return isFar ? farVote(modules, message.height) : verified;
  if (isForeign) modules.onForeign(message);
  if (isFar) return farVote(modules, message.height);

  if (message.kind === "proposal") {
    const bound = validateProposalBody(message, modules.releases.own);
    if (bound.kind !== "accept") return bound;
  }

  // A vote that is fetched from a neighbour may be from a gateway that has stopped since.
  if (!isFetched)
    modules.presence?.note(senderOf(message), isLateCommit ? settledUntilMs(modules) : modules.clock.nowMs());
  modules.onVote(message);
  return accept(message);
}

/** Gossip can repeat a COMMIT for the head after its voter has stopped, so it shows no more than a reading in that block. */
function settledUntilMs({ ledger }: InboxModules): UnixMs {
  return intervalStartMs(ledger.state.nextInterval, ledger.next.genesis.intervalMs);
}

/** Returns true for a height beyond the next one, whose voters are not known yet. */
function isFarVote({ heightInProgress }: InboxModules, height: Height): boolean {
  return height > heightInProgress() + 1;
}

/** [IGNORE] This gateway is behind. It fetches what it lacks through sync, not gossip. */
function farVote({ onFarVote }: InboxModules, height: Height): Refusal<"VOTE_TOO_FAR"> {
  onFarVote();
  return ignore("VOTE_TOO_FAR", `height ${height}`);
}

/** [REJECT] The signature covers only the block hash, so the body must match that hash. */
function validateProposalBody(proposal: Proposal, knows: number): Verdict<Proposal, InboxRefusal> {
  if (proposal.body === null) return accept(proposal);
  const read = readKnownBlock(proposal.body, knows);
  if (read.kind !== "accept") return read;
  const isProposed = blockHash(read.value.header) === proposal.blockHash && isBound(read.value);
  return isProposed ? accept(proposal) : reject("PROPOSAL_BODY_OTHER", proposal.proposer);
}

/** Returns true for the duplicates that any gossip mesh delivers. They do not indicate a fault. */
function isDuplicate(code: InboxRefusal): boolean {
  return code === "READING_DUPLICATE" || code === "TRANSACTION_DUPLICATE" || code === "VOTE_STALE";
}
