import type { Hash } from "../../core/hash.ts";
import { type BlockHeader, readBlock } from "../../core/ledger/blocks/block.ts";
import { certificateOf } from "../../core/ledger/proofs/knownRosters.ts";
import { type LedgerContext, newestEpoch } from "../../core/ledger/state/context.ts";
import { MAX_WAITING_PER_SIGNER } from "../../core/ledger/state/transaction.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { baseHeight } from "../../core/membership/epoch.ts";
import { chainIdOf } from "../../core/membership/genesis.ts";
import { MAX_POLICIES } from "../../core/membership/policy.ts";
import { type BlockTotals, blockTotalsOf } from "../../core/region/blockTotals.ts";
import {
  type BlockTransactions,
  isDeployable,
  MAX_UPLOADED_POLICIES,
  streetStatusOf,
  type TransactionOutcome,
} from "../../core/region/streetStatus.ts";
import {
  encodeUpload,
  encodeUploadBody,
  MAX_UPLOAD_BYTES,
  MAX_UPLOAD_ENTRIES,
  MAX_UPLOAD_INTERVALS,
  uploadSignBytes,
} from "../../core/region/upload.ts";
import { MAX_HELD_POLICIES, type Wanted } from "../../core/region/uploadAnswer.ts";
import { type Height, height } from "../../core/units.ts";
import { FILES } from "../../core/wire/uploadNotices.ts";
import { blockRun, storedBlocks } from "../../history/storedBlocks.ts";
import type { Clock } from "../../ports/clock.ts";
import type { LedgerStore, StoredBlock } from "../../ports/ledgerStore.ts";
import type { RegionAccess } from "../../ports/region.ts";
import type { Signer } from "../../ports/signer.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import { ledgerDamaged } from "../ledger/ledgerOpening.ts";
import { changesBetween } from "../ledger/storedRosterHistory.ts";
import type { UploadNotices } from "../network/uploadNotices.ts";
import { type BlockExposure, blockExposureOf, without } from "./blockExposure.ts";
import { RosterCursor } from "./rosterCursor.ts";

/** A quarter of what the format allows. An upload is encoded in one step, which must stay short and small. */
const BLOCKS_PER_UPLOAD = 250;
/** A longer run is read as a scan, so that the ledger's files do not stay mapped into memory. */
const MAX_CACHED_BLOCKS = 16;
/** The genesis and the membership history get half of an upload. Blocks and the status cannot fill the rest. */
const MAX_MEMBERSHIP_BYTES = MAX_UPLOAD_BYTES / 2;
/**
 * The most deployed transactions in an upload's blocks. Each may be a policy, and the state's policies are added
 * to them. This also keeps the outcomes within their limit.
 */
const MAX_DEPLOYED = MAX_UPLOADED_POLICIES - MAX_POLICIES;

/** The dependencies of {@link UploadBuilder}. */
export type UploadBuilderModules = {
  readonly context: LedgerContext;
  readonly ledger: Pick<LedgerService, "state">;
  readonly store: Pick<LedgerStore, "base" | "blocks" | "changeAbove">;
  readonly signer: Signer;
  readonly clock: Pick<Clock, "after" | "monotonicMs">;
  readonly region: Pick<RegionAccess, "publicGenesis">;
  /** If absent, no household has agreed to totals that expose it. */
  readonly uploadNotices?: Pick<UploadNotices, "agreeing" | "refresh" | "noteFile">;
  /** Ends a build, which then throws the signal's reason. */
  readonly stopped: AbortSignal;
};

/** What an upload is to contain. */
export type UploadOrder = {
  /** What the service holds. If null, the upload has no membership history, no genesis and no blocks. */
  readonly wanted: Wanted | null;
  readonly hasBlocks: boolean;
  /** The policies that the service had at the last contact. They are left out if `wanted` is null. */
  readonly knownPolicies?: readonly number[] | undefined;
  /** The transactions from the service that this gateway has refused. */
  readonly refused: readonly TransactionOutcome[];
};

/** A signed upload. */
export type BuiltUpload = {
  readonly bytes: Uint8Array;
  readonly blocks: { readonly first: number; readonly last: number } | null;
  /** What the service will want once it has stored the upload, or null if it will then hold everything. */
  readonly following: Wanted | null;
  /** The blocks that go without their totals, because these would expose households that have not agreed. */
  readonly exposing: readonly BlockExposure[];
};

type Membership = {
  readonly genesis: Uint8Array | null;
  readonly rosterHistory: readonly Uint8Array[];
  readonly rosterHeight: number;
  readonly isComplete: boolean;
};
type Run = {
  blocks: BlockTotals[];
  deployed: BlockTransactions[];
  exposing: BlockExposure[];
  certificate: Uint8Array;
};

/** Builds one upload at a time. */
export class UploadBuilder {
  readonly chainId: Hash;
  readonly #modules: UploadBuilderModules;
  readonly #rosters: RosterCursor;
  readonly #recipient: string;
  #resumedAtMs = 0;

  /** @param recipient whose consents apply */
  constructor(modules: UploadBuilderModules, recipient = FILES) {
    this.#recipient = recipient;
    this.chainId = chainIdOf(modules.context.genesis);
    this.#modules = modules;
    this.#rosters = new RosterCursor({ ...modules, pause: () => this.#pause() });
  }

  /** The height of the oldest block that can be uploaded. */
  get oldest(): number {
    return Math.max(1, this.#modules.store.base);
  }

  /** Returns true if the service has more blocks than this ledger, so that it may hold another branch. */
  isShorterThan({ next }: Wanted): boolean {
    return next > this.#modules.ledger.state.height + 1;
  }

  /** What a service wants that knows only the first genesis. */
  get everything(): Wanted {
    return { chainId: this.chainId, next: 1, rosterHeight: 0, epoch: 0, policies: [] };
  }

  /**
   * Builds and signs the next upload that the service needs.
   *
   * @throws StoreError, SignerError, FileError; ServiceError `LEDGER_DAMAGED`
   */
  async build({ wanted: held, hasBlocks, knownPolicies = [], refused }: UploadOrder): Promise<BuiltUpload> {
    const { context, ledger, signer, clock } = this.#modules;
    const { state } = ledger;
    const { chainId, oldest } = this;
    this.#resumedAtMs = clock.monotonicMs();
    const wanted = held && afterRecoveries(context, held);
    const membership = await this.#membership(wanted, state.height);
    // A service with a longer chain gets the newest block, so that it notices if the two chains differ.
    const first = Math.max(wanted && this.isShorterThan(wanted) ? state.height : (wanted?.next ?? 0), oldest);
    // The service can verify a block only if it has the whole history below that block.
    const highest = membership.isComplete ? state.height : membership.rosterHeight;
    // The service may refuse a gap for days, so the upload that proposes one has a single block.
    const count = first === wanted?.next ? BLOCKS_PER_UPLOAD : 1;
    const last = hasBlocks && wanted ? Math.min(highest, first + count - 1) : 0;
    const { deployed, exposing, ...run } = await this.#run(first, last);
    const heldPolicies = wanted?.policies ?? knownPolicies;
    const status = streetStatusOf({ state, oldest, blocks: deployed, heldPolicies, refused });
    const body = encodeUploadBody({ chainId, ...membership, ...run, status });
    const bytes = encodeUpload(signer.publicKey, body, await signer.sign(uploadSignBytes(chainId, body)));
    const next = first + run.blocks.length;
    const versions = [...heldPolicies, ...status.policies.map(({ policy }) => policy.version)];
    const following = {
      chainId,
      next,
      rosterHeight: membership.rosterHeight,
      epoch: newestEpoch(context).number,
      policies: versions.toSorted((left, right) => left - right).slice(-MAX_HELD_POLICIES),
    };
    return {
      bytes,
      exposing,
      blocks: next > first ? { first, last: next - 1 } : null,
      following: next > state.height && membership.isComplete ? null : following,
    };
  }

  async #membership(wanted: Wanted | null, head: Height): Promise<Membership> {
    const { context, store, region } = this.#modules;
    if (wanted === null) return { genesis: null, rosterHistory: [], rosterHeight: 0, isComplete: true };
    const genesis = wanted.epoch < newestEpoch(context).number ? await region.publicGenesis() : null;
    const rosterHistory: Uint8Array[] = [];
    let rosterHeight = wanted.rosterHeight;
    let bytes = genesis?.length ?? 0;
    for await (const { height: at, entry } of changesBetween(store, height(rosterHeight), head)) {
      bytes += entry.length;
      const isFull = rosterHistory.length >= (bytes > MAX_MEMBERSHIP_BYTES ? 1 : MAX_UPLOAD_ENTRIES);
      if (isFull) return { genesis, rosterHistory, rosterHeight, isComplete: false };
      rosterHistory.push(entry);
      rosterHeight = at;
    }
    return { genesis, rosterHistory, rosterHeight, isComplete: true };
  }

  /** Reads the blocks from `first`, up to `last` or until one of the limits is reached. */
  async #run(first: number, last: number): Promise<Run> {
    const run: Run = { blocks: [], deployed: [], exposing: [], certificate: new Uint8Array() };
    if (first > last) return run;
    let deployedCount = 0;
    for await (const stored of this.#stored(first, last)) {
      if (run.blocks.length > 0) await this.#pause();
      const read = readBlock(stored.block);
      if (read.kind !== "accept") throw ledgerDamaged(stored.height, read.code);
      const { header, body } = read.value;
      if (header.to - (run.blocks[0]?.header ?? header).from >= MAX_UPLOAD_INTERVALS) break;
      const roster = await this.#rosters.rosterAt(stored.height);
      const agreeing = await this.#agreeing(header);
      const exposure = without(blockExposureOf(read.value, roster), agreeing);
      run.blocks.push(blockTotalsOf(read.value, roster, agreeing));
      if (exposure.exposed.length > 0) run.exposing.push(exposure);
      run.certificate = certificateOf(this.#modules.context, stored.height, stored.certificate);
      const transactions = body.transactions.filter(({ signed }) => isDeployable(signed.transaction));
      if (transactions.length > 0) run.deployed.push({ height: stored.height, transactions });
      deployedCount += transactions.length;
      if (deployedCount + MAX_WAITING_PER_SIGNER > MAX_DEPLOYED) break;
    }
    if (run.blocks.length === 0) throw ledgerDamaged(height(first), "BLOCK_MISSING");
    return run;
  }

  /** Before a consent is used, the neighbours are asked whether it was withdrawn while this gateway was cut off. */
  async #agreeing(header: BlockHeader): Promise<ReadonlySet<MemberId>> {
    const { uploadNotices } = this.#modules;
    if (!uploadNotices?.agreeing(this.#recipient, header).size) return new Set();
    await uploadNotices.refresh();
    return uploadNotices.agreeing(this.#recipient, header);
  }

  #stored(first: number, last: number): AsyncIterable<StoredBlock> {
    const { store } = this.#modules;
    const isScan = last - first >= MAX_CACHED_BLOCKS;
    const source = { blocks: (at: Height, count: number) => store.blocks(at, count, isScan) };
    const reader = { block: async () => null, blocks: blockRun.bind(null, source) };
    return storedBlocks(reader, { from: height(first), to: height(last) });
  }

  async #pause(): Promise<void> {
    const { clock, stopped } = this.#modules;
    stopped.throwIfAborted();
    await new Promise<void>((resolve) => {
      const resume = () => {
        cancel();
        stopped.removeEventListener("abort", resume);
        resolve();
      };
      const cancel = clock.after(clock.monotonicMs() - this.#resumedAtMs, resume);
      stopped.addEventListener("abort", resume);
    });
    stopped.throwIfAborted();
    this.#resumedAtMs = clock.monotonicMs();
  }
}

/** A service that learns of a recovery discards what it holds above the block from which the street continued. */
function afterRecoveries({ epochs }: LedgerContext, wanted: Wanted): Wanted {
  const unknown = epochs[wanted.epoch + 1];
  if (unknown === undefined) return wanted;
  const base = baseHeight(unknown);
  const next = Math.min(wanted.next, base + 1);
  const rosterHeight = Math.min(wanted.rosterHeight, base);
  return { ...wanted, next, rosterHeight, policies: [] };
}
