/**
 * Generates the demo's history. It acts for all gateways without a clock, meter bus or network, and signs,
 * settles and stores blocks as fast as it can, using the ledger's real rules.
 */

import type { StateSource } from "../../app/ledger/source.ts";
import { encodeCommitCertificate } from "../../core/consensus/certificateCodec.ts";
import { NO_ITEMS } from "../../core/consensus/item.ts";
import { mandateFor } from "../../core/consensus/mandate.ts";
import { signBytesOf } from "../../core/consensus/message.ts";
import { type AssembledBlock, assembleBlock } from "../../core/ledger/blocks/assemble.ts";
import { type Block, encodeBlock } from "../../core/ledger/blocks/block.ts";
import { blockProtocolVersion } from "../../core/ledger/blocks/blockProtocolVersion.ts";
import { rosterHistoryEntry } from "../../core/ledger/chain/rosterHistoryEntry.ts";
import {
  contextOfNext,
  genesisState,
  type LedgerContext,
  seatingOf,
} from "../../core/ledger/state/context.ts";
import { encodeState, type LedgerState } from "../../core/ledger/state/state.ts";
import {
  GRID_ADMIN,
  type SignedTransaction,
  type TransactionContent,
  type TransactionSigner,
  transactionOrder,
  transactionSignBytes,
} from "../../core/ledger/state/transaction.ts";
import { lastSequence } from "../../core/ledger/transactions/validateTransaction.ts";
import { memberIdOf } from "../../core/membership/address.ts";
import { NEWEST_PROTOCOL_VERSION } from "../../core/membership/contracts.ts";
import { laterInterval } from "../../core/metering/interval.ts";
import { type Reading, readingSignBytes, type SignedReading } from "../../core/metering/reading.ts";
import { type AccountStep, MAX_STEPS } from "../../core/site/accountSteps.ts";
import { round } from "../../core/units.ts";
import type { LedgerStore } from "../../ports/ledgerStore.ts";
import type { Signer } from "../../ports/signer.ts";
import { ledgerHistory } from "../../services/ledger/ledgerHistory.ts";
import type { HistoryMeter, UnsignedReading } from "./historyMeter.ts";

/** Supplies the readings of one member. */
export type ReadingSource = Pick<HistoryMeter, "id" | "read" | "takeCatchUp">;

export type HistoryModules<Meter = HistoryMeter> = {
  readonly context: LedgerContext;
  readonly store: LedgerStore;
  readonly gateway: Signer;
  /** The other gateways of a street. */
  readonly neighbours?: readonly Signer[];
  readonly admin: Signer;
  readonly meters: readonly Meter[];
};

/** Builds blocks from simulated meters and queued transactions. */
export class HistoryGateway<Meter extends ReadingSource = HistoryMeter> {
  state: LedgerState;
  readonly modules: HistoryModules<Meter>;
  readonly waiting: SignedTransaction[] = [];
  /** Account steps that the GridAdmin signs for the next block. */
  readonly steps: AccountStep[] = [];
  readonly #neighbours: ReadonlyMap<string, Signer>;
  #certificate: Uint8Array | null = null;
  #readings = 0;

  constructor(modules: HistoryModules<Meter>) {
    this.#neighbours = new Map(modules.neighbours?.map((key) => [memberIdOf(key.publicKey), key]));
    this.modules = modules;
    this.state = genesisState(modules.context);
  }

  get ledger(): StateSource {
    const { store } = this.modules;
    return {
      head: async () => ({ height: this.state.height, base: store.base }),
      block: (at) => store.block(at),
      history: ledgerHistory(store),
    };
  }

  async submit(content: TransactionContent, signer: TransactionSigner = GRID_ADMIN): Promise<void> {
    const { context, admin } = this.modules;
    const earlier = this.waiting.filter(({ transaction }) => transaction.signer === signer).length;
    const transaction = { signer, sequence: lastSequence(this.state, signer) + earlier + 1, content };
    const message = transactionSignBytes(transaction, context.roster.chainId, context.roster.epoch);
    this.waiting.push({
      transaction,
      signature: await (signer === GRID_ADMIN ? admin : this.#keyOf(signer)).sign(message),
    });
  }

  /** Builds, stores and returns the next block, which settles `count` intervals. */
  async settle(count: number): Promise<Block> {
    const { state, modules } = this;
    while (this.steps.length > 0)
      await this.submit({ kind: "accounts", byCashier: false, steps: this.steps.splice(0, MAX_STEPS) });
    const next = contextOfNext(modules.context, state);
    const meters = next.roster.members.flatMap(({ id }) => modules.meters.filter((meter) => meter.id === id));
    const signed = (stated: readonly UnsignedReading[]) =>
      Promise.all(stated.map((one) => this.#signed(one)));
    const late = await signed(meters.flatMap((meter) => meter.takeCatchUp()));
    const intervals: SignedReading[][] = [];
    while (intervals.length < count)
      intervals.push(
        await signed(meters.map((meter) => meter.read(laterInterval(state.nextInterval, intervals.length)))),
      );
    const assembled = assembleBlock(next, state, {
      parentCertificate: this.#certificate,
      claim: mandateFor(seatingOf(next, state), round(0), null),
      late,
      intervals,
      transactions: this.waiting.splice(0).sort(transactionOrder),
    });
    await this.#commit(next, assembled);
    return assembled.block;
  }

  #keyOf(member: string): Signer {
    return this.#neighbours.get(member) ?? this.modules.gateway;
  }

  async #signed(stated: UnsignedReading): Promise<SignedReading> {
    const { chainId, epoch } = this.modules.context.roster;
    const reading: Reading = {
      ...stated,
      sequence: ++this.#readings,
      boot: 0,
      knows: NEWEST_PROTOCOL_VERSION,
      time: "synchronised",
    };
    return {
      reading,
      signature: await this.#keyOf(stated.member).sign(readingSignBytes(reading, chainId, epoch)),
    };
  }

  async #commit({ voters }: LedgerContext, { block, state }: AssembledBlock): Promise<void> {
    const { store } = this.modules;
    const place = { height: state.height, blockHash: state.head };
    const vote = { ...place, kind: "commit", round: round(0), held: NO_ITEMS } as const;
    const signers = await Promise.all(
      voters.voters.map(async ({ id: voter }) => {
        const message = signBytesOf({ ...vote, voter }, voters.chainId, voters.epoch);
        return { ...vote, voter, signature: await this.#keyOf(voter).sign(message) };
      }),
    );
    const certificate = encodeCommitCertificate({ ...vote, signers }, voters.voters);
    const encoded = encodeBlock(block);
    await store.requireProtocolVersion(blockProtocolVersion(block));
    await store.commit(
      { ...place, block: encoded, certificate },
      encodeState(state),
      rosterHistoryEntry(encoded, certificate, state),
    );
    [this.state, this.#certificate] = [state, certificate];
  }
}
