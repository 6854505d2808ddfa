/**
 * Replaces the sync stream. Each gateway periodically asks every other gateway for what it lacks, over the simulated
 * links. A gateway that is behind receives the next block with its certificate. A gateway at the same height receives
 * the peer's votes and unsettled readings.
 */

import type { Hash } from "../../../agent/core/hash.ts";
import { readKnownBlock } from "../../../agent/core/ledger/blocks/blockProtocolVersion.ts";
import type { ChainEntry } from "../../../agent/core/ledger/chain/chain.ts";
import { isOpenLate } from "../../../agent/core/ledger/settlement/validateForSettlement.ts";
import { transactionId } from "../../../agent/core/ledger/state/transaction.ts";
import type { MemberId } from "../../../agent/core/membership/address.ts";
import type { SignedReading } from "../../../agent/core/metering/reading.ts";
import type { IntervalIndex } from "../../../agent/core/units.ts";
import {
  encodeReadingMessage,
  encodeTransactionMessage,
  encodeVoteMessage,
} from "../../../agent/core/wire/envelope.ts";
import type { Backlog } from "../../../agent/services/consensus/backlog.ts";
import type { Gateway } from "./gateway.ts";
import type { Said } from "./gatewayWorld.ts";

/** The dependencies of the exchange. */
export type SimSyncModules = {
  readonly gateways: readonly Gateway[];
  readonly everyMs: number;
  /** Returns the delay of an answer, or undefined if it is lost. */
  readonly delayMs: (from: Gateway, to: Gateway) => number | undefined;
  readonly isCut: (from: Gateway, to: Gateway) => boolean;
  readonly after: (delayMs: number, run: () => void) => void;
  /** Returns an undecided block, if the gateway has that Byzantine behaviour. */
  readonly uncertified: (from: Gateway) => ChainEntry | undefined;
  readonly carry: (from: Gateway, to: Gateway, said: Said, wire: Uint8Array) => void;
};

/** The delay before a missing body is requested again. */
const FETCH_MS = 50;

/** Runs the exchanges of all gateways. */
export class SimSync {
  readonly #modules: SimSyncModules;
  /** The last interval for which each gateway wants readings after a standstill, until its next exchange. */
  readonly #wantedThrough = new Map<Gateway, IntervalIndex>();

  constructor(modules: SimSyncModules) {
    this.#modules = modules;
  }

  start(): void {
    const { gateways, after, everyMs } = this.#modules;
    for (const to of gateways) for (const from of gateways) this.#pull(to, from);
    this.#wantedThrough.clear();
    after(everyMs, () => this.start());
  }

  /** Requests the body of a block until a reachable gateway has it. */
  fetchBody(at: Gateway, blockHash: Hash): void {
    this.#modules.after(FETCH_MS, () => {
      if (!at.isUp || !at.life.consensus.instance.bodiesWanted.has(blockHash)) return;
      const body = this.#bodyOf(blockHash, at);
      if (body === undefined) this.fetchBody(at, blockHash);
      else at.life.consensus.give({ kind: "body", blockHash, body });
    });
  }

  /** Returns true if a gateway of the member is running, and no link with it is cut. */
  isLinked(at: Gateway, member: MemberId): boolean {
    const { gateways, isCut } = this.#modules;
    return gateways.some(
      (other) => other.options.member.id === member && other.isUp && !isCut(at, other) && !isCut(other, at),
    );
  }

  /** Records what a gateway lacks after a standstill. The regular exchange fetches it. */
  noteBacklog(at: Gateway, { last }: Backlog): void {
    this.#wantedThrough.set(at, last);
  }

  /** Asks all other gateways at once. */
  pull(to: Gateway): void {
    for (const from of this.#modules.gateways) this.#pull(to, from);
  }

  #pull(to: Gateway, from: Gateway): void {
    if (to === from || !to.isUp || !from.isUp) return;
    const delayMs = this.#modules.delayMs(from, to);
    if (delayMs === undefined) return;
    const askedMs = this.#modules.delayMs(to, from);
    if (askedMs !== undefined) to.life.roundTrips.note(from.options.member.name, askedMs + delayMs);
    const missing =
      from.life.ledger.block(to.life.ledger.state.height + 1) ?? this.#modules.uncertified(from);
    if (missing !== undefined)
      this.#modules.after(delayMs, () =>
        to.isUp && reads(to, missing.block) ? to.life.consensus.catchUp(missing) : undefined,
      );
    else if (from.options.isSound) {
      this.#pullVotes(to, from);
      this.#noteDelivered(to, from);
      this.#pullReadings(to, from);
      this.#pullTransactions(to, from);
    }
  }

  /** Sends the stored bytes of the votes again, unchanged. */
  #pullVotes(to: Gateway, from: Gateway): void {
    const { config, keeper } = to.life.consensus.instance;
    const held = keeper.voters.get(from.options.member.id);
    for (const { message } of from.life.consensus.kept) {
      const isHeld = held?.rounds.get(message.round)?.[message.kind] !== undefined;
      if (message.height !== config.height || isHeld) continue;
      const { chainId, voters } = from.life.ledger.contextAt(message.height).voters;
      const wire = encodeVoteMessage(message, chainId, voters);
      this.#modules.carry(from, to, { channel: "votes", message }, wire);
    }
  }

  /** Ends the wait for a gateway at the same height that has no reading of its own left to send. */
  #noteDelivered(to: Gateway, from: Gateway): void {
    const through = this.#wantedThrough.get(to);
    if (through === undefined || from.life.ledger.state.height !== to.life.ledger.state.height) return;

    const { id } = from.options.member;
    const hasMore = from.life.readingPool
      .held()
      .some(
        ({ interval, members }) =>
          interval <= through && members.has(id) && !to.life.readingPool.either(interval, id),
      );
    if (!hasMore) to.life.consensus.standstill.noteDelivered(id, through);
  }

  #pullReadings(to: Gateway, from: Gateway): void {
    const { ledger, readingPool } = to.life;
    const { context } = from;
    const { chainId } = context.roster;
    const carry = (signed: SignedReading) =>
      this.#modules.carry(from, to, { channel: "readings", signed }, encodeReadingMessage(signed, chainId));
    for (const { interval } of from.life.readingPool.held()) {
      if (interval < ledger.state.nextInterval) continue;
      for (const signed of from.life.readingPool.all(interval))
        if (readingPool.either(interval, signed.reading.member) === undefined) carry(signed);
    }
    const author = from.options.member.id;
    const { outbox } = from.life;
    const open = outbox.acknowledged.filter((signed) => isOpenLate(context, ledger.state, signed));
    for (const signed of outbox.offered(from.life.ledger.state, open)) {
      const { interval } = signed.reading;
      const isHeld = readingPool
        .late()
        .some(({ reading }) => reading.member === author && reading.interval === interval);
      if (!isHeld) carry(signed);
    }
  }

  #pullTransactions(to: Gateway, from: Gateway): void {
    const { chainId } = from.context.roster;
    const held = new Set(to.life.transactionPool.held().map(({ transaction }) => transactionId(transaction)));
    for (const signed of from.life.transactionPool.held())
      if (!held.has(transactionId(signed.transaction)))
        this.#modules.carry(
          from,
          to,
          { channel: "transactions", signed },
          encodeTransactionMessage(signed, chainId),
        );
  }

  #bodyOf(blockHash: Hash, at: Gateway): Uint8Array | undefined {
    for (const from of this.#modules.gateways) {
      if (!from.isUp || this.#modules.isCut(from, at)) continue;
      const body = from.life.consensus.instance.bodies.get(blockHash);
      if (body !== undefined && reads(at, body)) return body;
    }
    return undefined;
  }
}

function reads(at: Gateway, block: Uint8Array): boolean {
  return readKnownBlock(block, at.life.releases.own).kind !== "ignore";
}
