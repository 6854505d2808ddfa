/**
 * Verifies and stores the upload of an authenticated gateway, while the street's row is locked. Nothing is written
 * before everything is verified.
 *
 * @source docs/reference/region/storage.md, "When things go wrong"
 */

import { validateCertificateOf } from "../../core/ledger/blocks/validateBlock.ts";
import { validateDecision } from "../../core/ledger/proofs/knownRosters.ts";
import type { SignedTransaction } from "../../core/ledger/state/transaction.ts";
import { MAX_UPLOAD_BLOCKS, type Upload } from "../../core/region/upload.ts";
import { mergeRosters, type ProvenBlock, verifyChain, verifyStatus } from "../../core/region/verifyUpload.ts";
import { accept, type Refusal, reject, type Verdict } from "../../core/verdict.ts";
import { prepared } from "../database/database.ts";
import { markPolicyAdded } from "../reports/sums/changes.ts";
import { noteOutcomes, waitingTransactions } from "../steering/streetHooks.ts";
import { verifyContextOf } from "../streets/newestVoters.ts";
import { otherCurrency, storePolicies } from "../streets/storedPolicies.ts";
import { type StoredStreet, saveStreet } from "../streets/storedStreet.ts";
import { rosterUpTo, storeRosters, votersOf } from "../streets/storedVoters.ts";
import type { Membership } from "./authenticateUpload.ts";
import { type Conflict, conflictOf, gapOf, isStored, type StoredRows, storedRowsOf } from "./compareChain.ts";
import { encodeProof, storeFinding } from "./forkEvidence.ts";
import { intervalStartMs } from "./intervalRows.ts";
import { applyRecovery } from "./recovery.ts";
import { isCurrent, withKeys, withStatus } from "./statedStatus.ts";
import { type Ingestion, storeBlocks } from "./storeBlocks.ts";

/** How far the region goes back to find where two branches part. The next upload then includes the conflict again. */
const SEARCH_BLOCKS = MAX_UPLOAD_BLOCKS - 1;
/** Most streets have no open deployment, and this prepared statement finds that out for less than reading the queue. */
const OPEN = prepared("select from deployment_street where street_id = $1 and is_open limit 1");

/** An upload from a gateway of the street, within its transaction. */
export type MemberUpload = Ingestion & Membership & { readonly upload: Upload };

/** The street after an upload that was not invalid. */
export type Applied = {
  readonly street: StoredStreet;
  /** Why the blocks were not stored, or null if they were. */
  readonly refusal: Refusal<"UPLOAD_BLOCKS_MISSING" | "UPLOAD_FORKED"> | null;
  /** The height of the block that the region wants next. */
  readonly next: number;
  readonly transactions: readonly SignedTransaction[];
};

/** Applies an upload, or refuses it as invalid. */
export async function applyUpload(member: MemberUpload, before: StoredStreet): Promise<Verdict<Applied>> {
  const { region, queries, recovery } = member;
  const verified = await verifyContent(member, before);
  if (verified.kind !== "accept") return verified;
  const { blocks } = verified.value;
  const street = recovery ? await applyRecovery(region, queries, before, recovery) : before;
  if (recovery) member.warn("region.street.recovered", { epoch: street.epoch, keptHeight: street.height });
  const rows = recovery ? await storedRowsOf(queries, street, blocks) : verified.value.rows;
  const refused =
    (await refuseGap(member, street, blocks)) ?? (await refuseFork(member, street, rows, blocks));
  if (refused === null) return accept(await store(member, street, rows, blocks));
  if (refused.street !== before) await saveStreet(queries, refused.street);
  return accept(refused);
}

async function verifyContent(
  member: MemberUpload,
  street: StoredStreet,
): Promise<Verdict<{ readonly blocks: readonly ProvenBlock[]; readonly rows: StoredRows }>> {
  const { queries, context, upload, recovery, nowMs } = member;
  const chained = verifyChain(context, upload.blocks);
  if (chained.kind !== "accept") return chained;
  const status = verifyStatus(context, upload.status);
  if (status.kind !== "accept") return status;
  const blocks = chained.value;
  const last = chained.value.at(-1);
  const rows = recovery ? new Map() : await storedRowsOf(queries, street, blocks);
  if (last === undefined) return accept({ blocks, rows });
  // Blocks that come too early are not used, and the region may still lack the roster that certified them.
  if (
    !recovery &&
    (isStored(street, rows, last) || gapOf(street, blocks, upload.status, nowMs) === "ask-again")
  )
    return accept({ blocks, rows });
  const decided = await verifyFinal(member, street, last);
  if (decided.kind !== "accept") return decided;
  return !recovery && repeatsIntervals(street, rows, blocks)
    ? reject("UPLOAD_NOT_CHAINED", `the intervals do not follow those of block ${street.height}`)
    : accept({ blocks, rows });
}

/** Verifies the upload's certificate against the voters at the height of its last block. */
async function verifyFinal(
  { region, queries, upload, recovery, rosterHeight, added, unchanged }: MemberUpload,
  street: StoredStreet,
  { header, hash }: ProvenBlock,
): Promise<Verdict<unknown>> {
  const { height } = header;
  if (unchanged !== null && height >= unchanged.fromHeight)
    return validateCertificateOf(verifyContextOf(unchanged), { height, head: hash }, upload.certificate);
  const { context } = recovery ?? (await votersOf(region, queries, street));
  const stored = await rosterUpTo(queries, street.streetId, Math.min(rosterHeight, height - 1));
  return validateDecision(context, mergeRosters(stored, added), header, upload.certificate);
}

/** Returns true if blocks continue the stored chain in height, but begin before its intervals end. */
function repeatsIntervals(street: StoredStreet, rows: StoredRows, blocks: readonly ProvenBlock[]): boolean {
  const first = blocks[0]?.header;
  if (first === undefined || first.height <= street.height || conflictOf(street, rows, blocks)) return false;
  return intervalStartMs(street, first.from) < (street.settledUntil?.getTime() ?? 0);
}

async function refuseGap(
  { upload, nowMs, warn }: MemberUpload,
  street: StoredStreet,
  blocks: readonly ProvenBlock[],
): Promise<Applied | null> {
  const gap = gapOf(street, blocks, upload.status, nowMs);
  if (gap === null) return null;
  const next = street.height + 1;
  const offered = blocks[0]?.header.height ?? 0;
  const missing = { fromHeight: next, toHeight: offered - 1 };
  if (gap === "accept") {
    warn("region.gap.accepted", missing);
    return null;
  }
  const isNew = gap === "needs-permission" && street.gapUntilHeight !== offered;
  if (isNew) warn("region.gap.found", missing);
  const refusal = reject("UPLOAD_BLOCKS_MISSING", `blocks ${next} to ${offered - 1}`);
  return { street: isNew ? { ...street, gapUntilHeight: offered } : street, refusal, next, transactions: [] };
}

async function refuseFork(
  member: MemberUpload,
  street: StoredStreet,
  rows: StoredRows,
  blocks: readonly ProvenBlock[],
): Promise<Applied | null> {
  const unchanged = { street, next: street.height + 1, transactions: [] };
  if (blocks.some(({ hash }) => hash === street.abandoned))
    return { ...unchanged, refusal: reject("UPLOAD_FORKED", "the GridAdmin has chosen the other branch") };
  const conflict = conflictOf(street, rows, blocks);
  if (conflict === null) return null;
  const refusal = reject("UPLOAD_FORKED", `height ${conflict.height}`);
  if (street.forkedAtHeight !== null && street.forkedAtHeight <= conflict.height)
    return { ...unchanged, refusal };
  await noteFork(member, street, conflict, blocks);
  // If even the parent of the first block differs, the branches may part earlier.
  const mayBeEarlier = conflict.height < (blocks[0]?.header.height ?? 0);
  const next = mayBeEarlier ? Math.max(1, conflict.height - SEARCH_BLOCKS) : unchanged.next;
  return { ...unchanged, street: { ...street, forkedAtHeight: conflict.height }, refusal, next };
}

async function noteFork(
  { queries, upload, sender, nowMs, warn }: MemberUpload,
  { streetId }: StoredStreet,
  conflict: Conflict,
  blocks: readonly ProvenBlock[],
): Promise<void> {
  const headers = blocks.map(({ header }) => header).filter(({ height }) => height >= conflict.height);
  const otherProof = encodeProof(headers, upload.certificate);
  await storeFinding(queries, streetId, { ...conflict, sender, foundAtMs: nowMs, otherProof });
  warn("region.street.forked", { height: conflict.height, sender });
}

async function store(
  member: MemberUpload,
  before: StoredStreet,
  rows: StoredRows,
  blocks: readonly ProvenBlock[],
): Promise<Applied> {
  const { region, queries, upload, context, sender, nowMs } = member;
  const { status } = upload;
  const withRosters = await storeRosters(queries, before, member.added);
  const withPolicies = await storePolicies(region, queries, withRosters, status.policies);
  if (withPolicies !== withRosters) await markPolicyAdded(queries, before.streetId);
  const currency = otherCurrency(region, withPolicies.currency);
  if (currency !== null && currency !== before.currency) member.warn("region.street.currency", { currency });
  const proven = await storeBlocks(member, withPolicies, rows, blocks);
  const statement = { genesis: context.genesis, status, sender, nowMs };
  const isStatusCurrent = isCurrent(proven, statement);
  const stated = isStatusCurrent ? withStatus(proven, statement) : proven;
  // A status from above the head may belong to an epoch whose recovery the region has yet to check against the keys.
  const keyed = status.height === proven.height ? withKeys(stated, statement) : stated;
  const street = { ...keyed, seenAt: new Date(nowMs) };
  const head = street.head === before.head ? undefined : blocks.at(-1);
  await saveStreet(queries, street, head && encodeProof([head.header], upload.certificate));
  const outcomes = status.outcomes.filter(({ height }) =>
    height === null ? isStatusCurrent : height <= street.height,
  );
  await noteOutcomes(queries, street.streetId, outcomes);
  const mayOffer =
    street.forkedAtHeight === null && (await queries.query(OPEN, [street.streetId])).length > 0;
  const transactions = mayOffer ? await waitingTransactions(queries, street.streetId, nowMs) : [];
  return { street, refusal: null, next: street.height + 1, transactions };
}
