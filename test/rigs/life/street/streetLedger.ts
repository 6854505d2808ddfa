/** The street's chain. The product's proposer builds each block, and consensus is taken for granted. */

import { encodeCommitCertificate } from "../../../../agent/core/consensus/certificateCodec.ts";
import { NO_ITEMS } from "../../../../agent/core/consensus/item.ts";
import { mandateFor } from "../../../../agent/core/consensus/mandate.ts";
import { type AssembledBlock, assembleBlock } from "../../../../agent/core/ledger/blocks/assemble.ts";
import { type Block, encodeBlock } from "../../../../agent/core/ledger/blocks/block.ts";
import { validateBlock } from "../../../../agent/core/ledger/blocks/validateBlock.ts";
import { validateForSettlement } from "../../../../agent/core/ledger/settlement/validateForSettlement.ts";
import {
  beginBlock,
  contextOfNext,
  genesisState,
  type LedgerContext,
  seatingOf,
} from "../../../../agent/core/ledger/state/context.ts";
import type { LedgerState } from "../../../../agent/core/ledger/state/state.ts";
import {
  GRID_ADMIN,
  type SignedTransaction,
  type TransactionContent,
} from "../../../../agent/core/ledger/state/transaction.ts";
import { lastSequence } from "../../../../agent/core/ledger/transactions/validateTransaction.ts";
import { round, type UnixMs } from "../../../../agent/core/units.ts";
import {
  buildProposal,
  cutOffMs,
  type ProposalInput,
} from "../../../../agent/services/consensus/buildProposal.ts";
import type { CommittedBlock } from "../../../../agent/services/ledger/ledger.ts";
import { poolPending } from "../../../../agent/services/pools/pendingReadings.ts";
import { readingPool } from "../../../../agent/services/pools/readingPool.ts";
import { transactionPool } from "../../../../agent/services/pools/transactionPool.ts";
import { INTERVAL_MS } from "../plan/calendar.ts";
import type { GatewayRun } from "./gatewayRun.ts";
import { SIGNATURE } from "./streetGenesis.ts";

/** Validation computes a block a second time, so it is limited to a sample and to blocks with a GridAdmin transaction. */
const VALIDATE_EVERY = 13;

/** A transaction that the GridAdmin wants in a block. Its content is composed when its turn comes. */
type AdminRequest = {
  readonly compose: () => TransactionContent;
  readonly done: (refusal: string | null) => void;
};

export class StreetLedger {
  readonly context: LedgerContext;
  state: LedgerState;
  #headCertificate: Uint8Array | null = null;
  readonly #requests: AdminRequest[] = [];

  constructor(context: LedgerContext) {
    this.context = context;
    this.state = genesisState(context);
  }

  /** Submits a transaction of the GridAdmin, and waits for its block. It throws if the transaction has no effect. */
  async administer(compose: () => TransactionContent): Promise<void> {
    const refusal = await new Promise<string | null>((done) => this.#requests.push({ compose, done }));
    if (refusal !== null) throw new Error(`a transaction of the GridAdmin is refused: ${refusal}`);
  }

  /** Builds and appends a block from what the connected gateways hold. */
  append(connected: readonly GatewayRun[], nowMs: UnixMs): CommittedBlock {
    const { context, state } = this;
    // The ledger takes one change of the roster at a time.
    const request = state.pendingChange === null ? this.#requests.shift() : undefined;
    const transactions = transactionPool(context, () => 0);
    for (const signed of connected.flatMap(({ own }) => own.waiting())) transactions.add(signed);
    if (request !== undefined) transactions.add(this.#signed(request.compose()));
    const assembled = propose({
      context,
      state,
      headCertificate: this.#headCertificate,
      readingPool: this.#gossip(connected),
      transactionPool: transactions,
      round: round(0),
      justification: null,
      nowMs,
    });
    const { block } = assembled;
    if (request !== undefined || block.header.height % VALIDATE_EVERY === 0) this.#validate(block);
    const certificate = this.#certify(assembled.state);
    this.state = assembled.state;
    const settled = block.body.transactions.find(({ signed }) => signed.transaction.signer === GRID_ADMIN);
    request?.done(settled === undefined ? "NOT_IN_BLOCK" : settled.refusal);
    // No service of this test reads a block's bytes or counts its signatures.
    return {
      ...assembled,
      certificate,
      blockHash: assembled.state.head,
      encoded: new Uint8Array(),
      signatures: 0,
    };
  }

  #validate(block: Block): void {
    const judged = validateBlock(this.context, this.state, encodeBlock(block), null);
    if (judged.kind !== "accept")
      throw new Error(`the proposed block is refused: ${judged.code} ${judged.detail}`);
  }

  #certify({ height, head: blockHash }: LedgerState): CommittedBlock["certificate"] {
    const { voters } = contextOfNext(this.context, this.state).voters;
    const signers = voters.map(({ id }) => ({ voter: id, held: NO_ITEMS, signature: SIGNATURE }));
    const certificate = { height, round: round(0), blockHash, signers };
    this.#headCertificate = encodeCommitCertificate(certificate, voters);
    return certificate;
  }

  #gossip(connected: readonly GatewayRun[]) {
    const pool = readingPool(() => 0);
    const readings = connected.flatMap(({ readingPool: own }) => [
      ...own.late(),
      ...own.held().flatMap(({ interval }) => own.all(interval)),
    ]);
    poolPending(this.context, this.state, pool, readings);
    return pool;
  }

  #signed(content: TransactionContent): SignedTransaction {
    const sequence = lastSequence(this.state, GRID_ADMIN) + 1;
    return { transaction: { signer: GRID_ADMIN, sequence, content }, signature: SIGNATURE };
  }
}

/** The product's proposer settles each interval twice to size its block. One interval without late readings needs no sizing. */
function propose(input: ProposalInput): AssembledBlock {
  const { context, state, readingPool: pool } = input;
  if (pool.late().length > 0 || input.nowMs >= cutOffMs(context, state) + INTERVAL_MS)
    return buildProposal(input);
  const begun = beginBlock(context, state);
  const readings = pool
    .of(state.nextInterval)
    .filter((signed) => validateForSettlement(begun.context, begun.state, signed).kind === "accept");
  return assembleBlock(context, state, {
    parentCertificate: input.headCertificate,
    claim: mandateFor(seatingOf(context, state), input.round, null),
    late: [],
    intervals: [readings],
    transactions: input.transactionPool.next(state),
  });
}
