import { encodeCommitCertificate } from "../../../../agent/core/consensus/certificateCodec.ts";
import { NO_ITEMS } from "../../../../agent/core/consensus/item.ts";
import { mandateFor } from "../../../../agent/core/consensus/mandate.ts";
import { AgentError } from "../../../../agent/core/errors.ts";
import { assembleBlock } from "../../../../agent/core/ledger/blocks/assemble.ts";
import { encodeBlock } from "../../../../agent/core/ledger/blocks/block.ts";
import { rosterHistoryEntry } from "../../../../agent/core/ledger/chain/rosterHistoryEntry.ts";
import {
  contextOfNext,
  genesisState,
  type LedgerContext,
  ledgerContext,
  seatingOf,
} from "../../../../agent/core/ledger/state/context.ts";
import { encodeState, type LedgerState } from "../../../../agent/core/ledger/state/state.ts";
import {
  GRID_ADMIN,
  type SignedTransaction,
  type TransactionContent,
  type TransactionSigner,
  transactionOrder,
} from "../../../../agent/core/ledger/state/transaction.ts";
import { withinOneBlock } from "../../../../agent/core/ledger/transactions/batchLimit.ts";
import {
  lastSequence,
  maxWaitingOf,
} from "../../../../agent/core/ledger/transactions/validateTransaction.ts";
import { NEWEST_PROTOCOL_VERSION } from "../../../../agent/core/membership/contracts.ts";
import type { Genesis } from "../../../../agent/core/membership/genesis.ts";
import type { RosterMember } from "../../../../agent/core/membership/roster.ts";
import type { Reading, SignedReading } from "../../../../agent/core/metering/reading.ts";
import { round } from "../../../../agent/core/units.ts";
import { pruneOldest } from "../../../../agent/services/ledger/pruning.ts";
import { memoryStatements } from "../../../support/fakes/memoryStatements.ts";
import { memoryStore } from "../../../support/fakes/memoryStore.ts";
import { signMessage } from "../../../support/ledger/fixtureSignatures.ts";
import { secretKeyOf } from "../../../support/streets/memoryStreet.ts";
import { INTERVAL_MS } from "./calendar.ts";

export type StatedReading = Pick<Reading, "member" | "interval" | "content">;

/** The source of a block's readings. */
export type Meters = {
  read(members: readonly RosterMember[], interval: number): readonly StatedReading[];
  /** Returns the late readings for the block of the intervals from `first` to before `end`. */
  takeLate(first: number, end: number): readonly StatedReading[];
};

/** Every reading, vote and founding transaction carries this signature. */
const SIGNATURE = signMessage(secretKeyOf("anybody"), new Uint8Array());
export const verify = () => true;

export class Ledger {
  state: LedgerState;
  readonly context: LedgerContext;
  readonly store = memoryStore();
  /** The GridAdmin's transactions that a block has refused. */
  readonly refusals: string[] = [];
  readonly statements = memoryStatements();
  readonly #meters: Meters;
  waiting: SignedTransaction[] = [];
  #certificate: Uint8Array | null = null;
  #readings = 0;

  constructor(genesis: Genesis, meters: Meters) {
    this.context = ledgerContext(genesis, verify);
    this.state = genesisState(this.context);
    this.#meters = meters;
  }

  /** Queues a transaction that no command of the treasurer makes, such as the admission at the end of an invitation. */
  submit(content: TransactionContent, signer: TransactionSigner = GRID_ADMIN): SignedTransaction {
    const transaction = { signer, sequence: this.#freeSequence(signer), content };
    return this.take({ transaction, signature: SIGNATURE });
  }

  /** Settles the intervals before `end`. While the roster changes, each block has one interval, as in a real street. */
  async settleUntil(end: number): Promise<void> {
    while (this.state.nextInterval < end) {
      const isChanging =
        this.waiting.some(({ transaction }) => transaction.content.kind === "roster") ||
        (this.state.pendingChange?.activeAt ?? 0) > this.state.height + 1;
      await this.#settle(isChanging ? 1 : end - this.state.nextInterval);
    }
  }

  /** Runs the agent's pruning step. Returns true if it has deleted blocks. */
  async prune(): Promise<boolean> {
    const { context, store, state } = this;
    const enrolled = context.roster.members[0] as RosterMember;
    const modules = { context, store, statements: this.statements, enrolled, agePerBlock: 3 };
    return (await pruneOldest(modules, state)) !== null;
  }

  #freeSequence(signer: TransactionSigner): number {
    const earlier = this.waiting.filter(({ transaction }) => transaction.signer === signer);
    return lastSequence(this.state, signer) + earlier.length + 1;
  }

  take(signed: SignedTransaction): SignedTransaction {
    if (signed.transaction.sequence !== this.#freeSequence(signed.transaction.signer))
      throw new AgentError("API_REFUSED", { apiCode: "TRANSACTION_CONTRADICTED" });
    this.waiting.push(signed);
    return signed;
  }

  async #settle(count: number): Promise<void> {
    const { state, context } = this;
    const next = contextOfNext(context, state);
    const fits = ({ transaction: { signer, sequence } }: SignedTransaction) =>
      sequence <= lastSequence(state, signer) + maxWaitingOf(next, state, signer);
    const transactions = withinOneBlock(this.waiting.filter(fits).sort(transactionOrder));
    this.waiting = this.waiting.filter((signed) => !transactions.includes(signed));
    const intervals = Array.from({ length: count }, (_, ahead) =>
      this.#signed(this.#meters.read(next.roster.members, state.nextInterval + ahead)),
    );
    const late = this.#signed(this.#meters.takeLate(state.nextInterval, state.nextInterval + count));
    const claim = mandateFor(seatingOf(next, state), round(0), null);
    const facts = { parentCertificate: this.#certificate, claim, late, intervals, transactions };
    const { block, state: after } = assembleBlock(next, state, facts);
    for (const { refusal, signed } of block.body.transactions)
      if (refusal !== null && signed.transaction.signer === GRID_ADMIN)
        this.refusals.push(`${signed.transaction.content.kind}: ${refusal}`);
    const { voters } = next.voters;
    const place = { height: after.height, blockHash: after.head };
    const signers = voters.map(({ id }) => ({ voter: id, held: NO_ITEMS, signature: SIGNATURE }));
    const certificate = encodeCommitCertificate({ ...place, round: round(0), signers }, voters);
    const encoded = encodeBlock(block);
    const entry = rosterHistoryEntry(encoded, certificate, after);
    await this.store.commit({ ...place, block: encoded, certificate }, encodeState(after), entry);
    [this.state, this.#certificate] = [after, certificate];
  }

  #signed(stated: readonly StatedReading[]): readonly SignedReading[] {
    const common = { boot: 1, time: "synchronised", knows: NEWEST_PROTOCOL_VERSION } as const;
    return stated.map((one) => ({
      reading: { ...one, ...common, sequence: ++this.#readings },
      signature: SIGNATURE,
    }));
  }

  /** The time at which the first unsettled interval starts. */
  get nowMs(): number {
    return this.state.nextInterval * INTERVAL_MS;
  }
}
