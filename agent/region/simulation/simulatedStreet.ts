/**
 * A street without gateways, for the demo, the benchmark and tests. Its headers, totals, certificates and uploads are
 * real, and the ledger's own rules apply the transactions that it receives. Only the households are missing: their
 * part of a block is a hash with nothing behind it.
 */
import { encode } from "../../core/codec.ts";
import { encodeCommitCertificate } from "../../core/consensus/certificateCodec.ts";
import { NO_ITEMS } from "../../core/consensus/item.ts";
import { signBytesOf } from "../../core/consensus/message.ts";
import { quorum } from "../../core/consensus/quorum.ts";
import { type Hash, hashBytes, hashOf } from "../../core/hash.ts";
import { type BlockHeader, blockHash } from "../../core/ledger/blocks/block.ts";
import type { SettledTransaction } from "../../core/ledger/settlement/settledTransaction.ts";
import { genesisState, type LedgerContext, ledgerContext } from "../../core/ledger/state/context.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import {
  DELEGATE,
  GRID_ADMIN,
  placeOf,
  type SignedTransaction,
  type TransactionSigner,
  transactionId,
} from "../../core/ledger/state/transaction.ts";
import { applyTransactions } from "../../core/ledger/transactions/applyTransactions.ts";
import { lastSequence, validateTransaction } from "../../core/ledger/transactions/validateTransaction.ts";
import { ORDER_LEAD_INTERVALS } from "../../core/market/curtail.ts";
import { type MemberId, memberIdOf } from "../../core/membership/address.ts";
import { NEWEST_PROTOCOL_VERSION } from "../../core/membership/contracts.ts";
import { encodeGenesis } from "../../core/membership/genesis.ts";
import { type BlockTotals, rootOfTotals } from "../../core/region/blockTotals.ts";
import { isDeployable, streetStatusOf, type TransactionOutcome } from "../../core/region/streetStatus.ts";
import {
  encodeUpload,
  encodeUploadBody,
  MAX_UPLOAD_BLOCKS,
  type Upload,
  uploadSignBytes,
} from "../../core/region/upload.ts";
import type { UploadAnswer, Wanted } from "../../core/region/uploadAnswer.ts";
import type { Verify } from "../../core/signature.ts";
import { height, intervalIndex, round, term } from "../../core/units.ts";
import type { Signer } from "../../ports/signer.ts";
import { type FeedInPlan, settleSimulated } from "./simulatedInterval.ts";
import { type FoundedStreet, foundStreet, type StreetPlan } from "./streetGenesis.ts";

/** A block of a simulated street. It has one interval. */
export type SimulatedBlock = BlockTotals & {
  readonly hash: Hash;
  readonly transactions: readonly SettledTransaction[];
};

/** Sends an upload to a region, and returns the answer. */
export type PostUpload = (upload: Uint8Array) => Promise<UploadAnswer>;

export class SimulatedStreet {
  readonly plan: StreetPlan;
  readonly context: LedgerContext;
  readonly #founded: FoundedStreet;
  readonly #gateways: ReadonlyMap<MemberId, Signer>;
  readonly #feedInPlans = new Map<number, FeedInPlan>();
  readonly #waiting = new Map<string, SignedTransaction>();
  #refused: readonly TransactionOutcome[] = [];
  #blocks: SimulatedBlock[] = [];
  #state: LedgerState;
  #wanted: Wanted | null = null;

  /** Founds a street with new keys. */
  static async found(plan: StreetPlan, verify: Verify): Promise<SimulatedStreet> {
    return new SimulatedStreet(plan, await foundStreet(plan), verify);
  }

  private constructor(plan: StreetPlan, founded: FoundedStreet, verify: Verify) {
    this.plan = plan;
    this.#founded = founded;
    this.#gateways = new Map(founded.gateways.map((signer) => [memberIdOf(signer.publicKey), signer]));
    this.context = ledgerContext(founded.genesis, verify);
    this.#state = genesisState(this.context);
  }

  get chainId(): Hash {
    return this.context.voters.chainId;
  }

  /** The gateway that signs the uploads. */
  get sender(): Signer {
    return this.#dso().signer;
  }

  /** The content of the street's `genesis.cbor`. */
  get genesisFile(): Uint8Array {
    return encodeGenesis(this.#founded.genesis);
  }

  /** The state after the newest block. It has policies and grid instructions, but no balances. */
  get state(): LedgerState {
    return this.#state;
  }

  /** The blocks that the street still keeps, oldest first. */
  get blocks(): readonly SimulatedBlock[] {
    return this.#blocks;
  }

  /** Returns a copy whose further blocks differ from this street's, as those of a forked street do. */
  fork(): SimulatedStreet {
    const plan = { ...this.plan, streetSeed: this.plan.streetSeed + 1 };
    const copy = new SimulatedStreet(plan, this.#founded, this.context.voters.verify);
    [copy.#blocks, copy.#state, copy.#wanted] = [[...this.#blocks], this.#state, this.#wanted];
    return copy;
  }

  /** Adds a block for each interval that has ended at this time. */
  settleUntil(nowMs: number): void {
    while ((this.#state.nextInterval + 1) * this.plan.intervalMs <= nowMs) this.#settle();
  }

  /** Deletes all blocks but the newest `count`, as a gateway does after its retention period. */
  keepNewest(count: number): void {
    this.#blocks = this.#blocks.slice(-count);
  }

  /** Uploads until the region has every block or makes no progress, and returns its last answer. */
  async sync(post: PostUpload): Promise<UploadAnswer> {
    for (;;) {
      const from = this.#wanted?.next ?? 1;
      const answer = await post(await this.sign(await this.uploadFrom(from)));
      this.receive(answer);
      const next = answer.wanted?.next ?? from;
      if (next === from || next > this.#state.height) return answer;
    }
  }

  /** Builds an upload of at most `count` blocks, from a height or from the oldest block that is kept. */
  async uploadFrom(from: number, count: number = MAX_UPLOAD_BLOCKS): Promise<Upload> {
    const oldest = this.#blocks[0]?.header.height ?? 1;
    const start = Math.max(0, from - oldest);
    const blocks = this.#blocks.slice(start, start + count);
    const last = blocks.at(-1);
    const status = streetStatusOf({
      state: this.#state,
      oldest,
      blocks: blocks.map(({ header, transactions }) => ({ height: header.height, transactions })),
      heldPolicies: this.#wanted?.policies ?? [],
      refused: this.#refused,
    });
    const certificate = last === undefined ? new Uint8Array() : await this.#certify(last);
    return { chainId: this.chainId, genesis: null, rosterHistory: [], blocks, certificate, status };
  }

  /** Signs and encodes an upload. By default the sender is the street's first gateway. */
  async sign(upload: Upload, sender: Signer = this.sender): Promise<Uint8Array> {
    const body = encodeUploadBody(upload);
    return encodeUpload(sender.publicKey, body, await sender.sign(uploadSignBytes(upload.chainId, body)));
  }

  /** Notes what the region wants, and keeps its valid transactions for the next block. */
  receive({ wanted, transactions }: UploadAnswer): void {
    this.#wanted = wanted ?? this.#wanted;
    this.#refused = transactions.flatMap((signed) => {
      const refusal = isDeployable(signed.transaction) ? this.submit(signed) : null;
      return refusal === null
        ? []
        : [{ transaction: transactionId(signed.transaction), height: null, refusal }];
    });
  }

  /** Keeps a transaction of the GridAdmin or its delegate for a block. Returns an error code if it can never be included. */
  submit(signed: SignedTransaction): string | null {
    const verdict = validateTransaction(this.context, this.#state, signed);
    if (verdict.kind === "accept") this.#waiting.set(placeOf(signed), signed);
    return verdict.kind === "reject" ? verdict.code : null;
  }

  #settle(): void {
    const { context, plan } = this;
    const before = this.#state;
    const at = before.nextInterval;
    const { ahead, ...interval } = settleSimulated(
      plan,
      context.genesis,
      before,
      this.#feedInPlans.get(at) ?? null,
    );
    this.#feedInPlans.delete(at);
    if (ahead !== null) this.#feedInPlans.set(at + ORDER_LEAD_INTERVALS, ahead);
    const begun = {
      ...withoutEndedPeriods(before),
      height: height(before.height + 1),
      nextInterval: intervalIndex(at + 1),
    };
    const { state, settled } = applyTransactions(context, begun, [
      ...this.#takeWaiting(GRID_ADMIN),
      ...this.#takeWaiting(DELEGATE),
    ]);
    const filler = hashOf(encode([before.head, plan.streetSeed]));
    const other = hashBytes(filler);
    const proof = { intervals: [interval], parentLeaf: other, mandateLeaf: other, householdsRoot: other };
    const header: BlockHeader = {
      rules: NEWEST_PROTOCOL_VERSION,
      chainId: this.chainId,
      epoch: 0,
      height: state.height,
      parentHash: before.head,
      from: at,
      to: at,
      dso: this.#dso().id,
      term: term(1),
      mandate: before.height === 0 ? "genesis" : "continued",
      bodyRoot: rootOfTotals(at, proof),
      stateRoot: filler,
    };
    const hash = blockHash(header);
    this.#blocks.push({ header, proof, hash, transactions: settled });
    this.#state = { ...state, head: hash };
  }

  #takeWaiting(signer: TransactionSigner): readonly SignedTransaction[] {
    const taken: SignedTransaction[] = [];
    for (let sequence = lastSequence(this.#state, signer) + 1; ; sequence++) {
      const signed = this.#waiting.get(`${signer} ${sequence}`);
      if (signed === undefined) return taken;
      this.#waiting.delete(placeOf(signed));
      taken.push(signed);
    }
  }

  async #certify({ header, hash }: SimulatedBlock): Promise<Uint8Array> {
    const { voters } = this.context.voters;
    const decided = { height: header.height, round: round(0), blockHash: hash };
    const signing = voters.slice(0, quorum(voters.length)).map(async ({ id }) => {
      const vote = { kind: "commit", ...decided, held: NO_ITEMS, voter: id } as const;
      const signature = await this.#signerOf(id as MemberId).sign(signBytesOf(vote, this.chainId, 0));
      return { voter: id, held: NO_ITEMS, signature };
    });
    return encodeCommitCertificate({ ...decided, signers: await Promise.all(signing) }, voters);
  }

  #dso(): { readonly id: MemberId; readonly signer: Signer } {
    const [id] = this.#gateways.keys();
    if (id === undefined) throw new RangeError("a street needs a gateway");
    return { id, signer: this.#signerOf(id) };
  }

  #signerOf(id: MemberId): Signer {
    const signer = this.#gateways.get(id);
    if (signer === undefined) throw new RangeError(`${id} is not a gateway of the street`);
    return signer;
  }
}

function withoutEndedPeriods(state: LedgerState): LedgerState {
  const { grid, nextInterval } = state;
  const isRunning = ({ to }: { readonly to: number }) => to > nextInterval + 1;
  return grid === null
    ? state
    : {
        ...state,
        grid: { ...grid, calls: grid.calls.filter(isRunning), supply: grid.supply.filter(isRunning) },
      };
}
