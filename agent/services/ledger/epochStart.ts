/**
 * Whether genesis file and gateway belong together, judged before the ledger is opened: a wrong file is no damage, and
 * nothing is set aside for it. When the file begins a later epoch, the block that its recovery adopts is committed before
 * anything is agreed on above it.
 *
 * @source docs/sync.md, "A ledger that is not trusted"; docs/decisions.md, "A recovered street goes on in a new epoch"
 */
import { decodeCommitCertificate } from "../../core/consensus/certificateCodec.ts";
import type { CommitCertificate } from "../../core/consensus/message.ts";
import { type BlockHeader, blockHash, readBlock } from "../../core/ledger/blocks/block.ts";
import { bytesNeed } from "../../core/ledger/blocks/blockNeeds.ts";
import { readHeader } from "../../core/ledger/blocks/header.ts";
import { type ChainEntry, type VerifiedBlock, verifyNext } from "../../core/ledger/chain/chain.ts";
import { contextAt, type LedgerContext, newestEpoch } from "../../core/ledger/state/context.ts";
import { type LedgerState, readState } from "../../core/ledger/state/state.ts";
import { isByEntitled } from "../../core/ledger/state/successions.ts";
import { NEWEST_RULES } from "../../core/membership/contracts.ts";
import { baseOf, type Epoch, epochAt } from "../../core/membership/epoch.ts";
import type { LedgerStore, StoredBlock } from "../../ports/ledgerStore.ts";
import type { EnteredEpoch } from "../../ports/voteJournal.ts";
import { ServiceError } from "../base/serviceError.ts";
import type { LedgerService } from "./ledger.ts";

/** The block that a recovery adopts, judged. */
export type AdoptedNext = {
  readonly entry: ChainEntry;
  readonly verified: VerifiedBlock;
  readonly certificate: CommitCertificate;
};

/** The chain that this gateway is of: by its journal, and by its ledger. */
export type OwnChain = { readonly store: LedgerStore; readonly entered: EnteredEpoch | null };

/** What to do when the ledger alone is of another chain. */
const OTHER_LEDGER =
  "put back the genesis that the ledger was made with; if this one is right, move the ledger directory away and start again";

/**
 * Opens the ledger and takes it to where the newest epoch goes on, unless blocks before that have to be fetched.
 *
 * @param ledger of this gateway
 * @param own its stored blocks, and the epoch it entered last
 * @param context of the chain
 * @param knows the newest edition that may be stored; an adopted block beyond it is fetched later
 * @throws ServiceError as {@link refuseOtherGenesis}, `GENESIS_REFUSED` when the adopted block does not follow, and as
 *   `LedgerService.start`; StoreError
 */
export async function openInEpoch(
  ledger: LedgerService,
  own: OwnChain,
  context: LedgerContext,
  knows: number = NEWEST_RULES,
): Promise<void> {
  await refuseOtherGenesis(own, context);
  await ledger.start();
  if (context.adopted !== null && bytesNeed(context.adopted.block) <= knows)
    await commitAdopted(ledger, context);
}

/**
 * Refuses a genesis file that is not this gateway's; nothing is changed.
 *
 * @param own chain of this gateway
 * @param context of the file
 * @throws ServiceError `EPOCH_LEFT` or `EPOCH_OTHER_GENESIS` when journal or ledger are of another epoch than the file
 *   knows, `LEDGER_GIVEN_UP` when the ledger holds other blocks than an epoch goes on from, `GENESIS_REFUSED` for a
 *   recovery by a former key; StoreError
 */
export async function refuseOtherGenesis(
  { store, entered }: OwnChain,
  context: LedgerContext,
): Promise<void> {
  refuseEntry(entered, newestEpoch(context));
  await refuseOtherChain(store, context);
  await refuseGivenUp(store, context);
  await refuseFormerKey(store, context);
}

/**
 * @param entered last by this gateway; null before the first start
 * @param epoch newest of the genesis file
 * @throws ServiceError `EPOCH_LEFT` for an earlier epoch than that one, `EPOCH_OTHER_GENESIS` for another of its number
 */
export function refuseEntry(entered: EnteredEpoch | null, { number, chainId }: Epoch): void {
  if (entered !== null && entered.number > number)
    throw new ServiceError("EPOCH_LEFT", { epoch: number, entered: entered.number });
  if (entered?.number === number && entered.chainId !== chainId)
    throw new ServiceError("EPOCH_OTHER_GENESIS", { epoch: number, chainId, entered: entered.chainId });
}

/**
 * @param context of the chain
 * @param state after the head
 * @returns the block that the newest epoch adopts, when it is the next one; null also below its parent: there it is
 *   fetched with the other blocks
 * @throws ServiceError `GENESIS_REFUSED` when it does not follow
 */
export function adoptedAbove(context: LedgerContext, state: LedgerState): AdoptedNext | null {
  const { adopted } = context;
  const { recovery } = newestEpoch(context);
  if (adopted === null || recovery === null || state.height !== recovery.head.height) return null;
  const { height, hash } = baseOf(recovery);
  const read = readBlock(adopted.block);
  const isNamed = read.kind === "accept" && blockHash(read.value.header) === hash;
  const entry = { height, blockHash: hash, ...adopted };
  const verified = isNamed ? verifyNext(context, state, entry) : null;
  const { voters } = contextAt(context, state, height).voters;
  const certificate = decodeCommitCertificate(adopted.certificate, height, voters);
  if (verified?.kind === "accept" && certificate.kind === "accept")
    return { entry, verified: verified.value, certificate: certificate.value };
  const reason = verified === null || verified.kind === "accept" ? "RECOVERED_OTHERWISE" : verified.code;
  const detail = "the adopted block does not follow";
  throw new ServiceError("GENESIS_REFUSED", { reason, height, detail });
}

/** The head says whose chain it is, and whether that goes on from where the epochs do. */
async function refuseOtherChain(store: LedgerStore, context: LedgerContext): Promise<void> {
  const head = await store.head();
  const read = head === null ? null : headerOf(await store.block(head.height));
  if (head === null || read === null) return;
  if (read.chainId === epochAt(context.epochs, head.height).chainId) return;
  const newest = newestEpoch(context).number;
  if (read.epoch > newest) throw new ServiceError("EPOCH_LEFT", { epoch: newest, entered: read.epoch });
  const chainId = context.epochs.find(({ number }) => number === read.epoch)?.chainId ?? null;
  const isBetween = read.epoch > 0 && read.epoch < newest;
  if (isBetween || read.chainId === chainId) throw givenUp(context);
  const detail = { epoch: read.epoch, chainId, ledger: read.chainId, fix: OTHER_LEDGER };
  throw new ServiceError("EPOCH_OTHER_GENESIS", detail);
}

async function refuseGivenUp(store: LedgerStore, context: LedgerContext): Promise<void> {
  for (const { recovery } of context.epochs) {
    const base = recovery === null ? null : baseOf(recovery);
    // What lies below the first block of a fetched state is no part of the chain.
    if (base === null || base.height === 0 || store.base > base.height) continue;
    const last = await store.block(base.height);
    if (last !== null && last.blockHash !== base.hash) throw givenUp(context);
  }
}

/** Who is below the recovery's head finds out on the way there; who stands on it recomputes nothing. */
async function refuseFormerKey(store: LedgerStore, context: LedgerContext): Promise<void> {
  const { recovery } = newestEpoch(context);
  const head = recovery === null ? null : await store.head();
  if (recovery === null || head === null) return;
  const hasSameKeys =
    head.blockHash === recovery.head.hash ||
    (head.blockHash === recovery.prepared?.hash && !changesKeys(await store.block(head.height)));
  const state = hasSameKeys ? readState(head.state) : null;
  if (state?.kind !== "accept" || isByEntitled(context.genesis, state.value, recovery)) return;
  throw new ServiceError("GENESIS_REFUSED", {
    why: "its recovery is signed with a key that is no longer the GridAdmin's",
    fix: "put back the genesis from before, and tell the GridAdmin",
  });
}

function changesKeys(stored: StoredBlock | null): boolean {
  const read = stored === null ? null : readBlock(stored.block);
  const settled = read?.kind === "accept" ? read.value.body.transactions : [];
  return settled.some(({ signed }) => signed.transaction.content.kind === "succession");
}

function givenUp(context: LedgerContext): ServiceError {
  const { number: epoch, recovery } = newestEpoch(context);
  const base = recovery === null ? null : baseOf(recovery);
  return new ServiceError("LEDGER_GIVEN_UP", { epoch, base: base?.height ?? 0, hash: base?.hash ?? null });
}

async function commitAdopted(ledger: LedgerService, context: LedgerContext): Promise<void> {
  const next = adoptedAbove(context, ledger.state);
  if (next !== null) await ledger.commit(next.verified.judged, next.certificate);
}

function headerOf(stored: StoredBlock | null): BlockHeader | null {
  const read = stored === null ? null : readHeader(stored.block);
  return read?.kind === "accept" ? read.value.header : null;
}
