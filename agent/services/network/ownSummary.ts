/** Builds the summary that tells another gateway what this one already has. */

import { votesHeld } from "../../core/consensus/missingVotes.ts";
import type { SyncSummary } from "../../core/wire/syncRequest.ts";
import { transactionsHeld } from "../../core/wire/transactionsHeld.ts";
import type { ConsensusService } from "../consensus/consensus.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import type { Releases } from "../ledger/releases.ts";
import type { ReadingPool } from "../pools/readingPool.ts";
import type { TransactionPool } from "../pools/transactionPool.ts";

/** The services that the summary describes. */
export type SummarySources = {
  readonly ledger: LedgerService;
  readonly releases: Releases;
  readonly consensus: ConsensusService;
  readonly readingPool: ReadingPool;
  readonly transactionPool: TransactionPool;
};

/** Returns this gateway's current sync summary. */
export function ownSummary({
  ledger,
  releases,
  consensus,
  readingPool,
  transactionPool,
}: SummarySources): SyncSummary {
  const { instance } = consensus;
  const { height: head, nextInterval } = ledger.state;
  return {
    head,
    round: instance.round,
    nextInterval,
    votes: votesHeld(instance),
    bodies: [...instance.bodies.keys()],
    wanted: [...instance.bodiesWanted],
    readings: readingPool.held(),
    transactions: transactionsHeld(transactionPool.held(), ledger.state.sequences),
    late: readingPool.heldLate(),
    knows: releases.own,
  };
}
