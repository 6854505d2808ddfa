/**
 * Who took part at each height, for whoever has the genesis and the trail but no blocks: a proof's reader, a light node.
 *
 * @source docs/proofs.md, "Check one"
 */

import type { Hash } from "../../hash.ts";
import { baseHeight, baseOf, epochAt } from "../../membership/epoch.ts";
import { NO_DELTA } from "../../membership/rosterDelta.ts";
import type { Height } from "../../units.ts";
import { accept, ignore, reject, type Verdict } from "../../verdict.ts";
import { type BlockHeader, blockHash } from "../blocks/block.ts";
import { type BlockRefusal, judgeCertificateOf } from "../blocks/judgeBlock.ts";
import { readTrailEntry } from "../chain/trailEntry.ts";
import { contextUpTo, type KnownVoters, type TrailRefusal, votersAlong } from "../chain/votersAlong.ts";
import { contextAt, type LedgerContext, newestEpoch } from "../state/context.ts";

/** Where each entry of the trail has led, by height; of any epochs. */
export type KnownRosters = readonly KnownVoters[];

/** What decided a block: so many of its voters, or the recovery that goes on from it. */
export type Decision =
  | { readonly kind: "votes"; readonly signers: number; readonly voters: number }
  | { readonly kind: "recovery" };

/** Codes a header is refused with. */
export type HeaderRefusal = BlockRefusal | "GENESIS_OUTDATED" | "RECOVERED_OTHERWISE";

/** @param context of the chain @param rosters known @param entry the trail's next, untrusted @returns where it leads */
export function rosterAlong(
  context: LedgerContext,
  rosters: KnownRosters,
  entry: Uint8Array,
): Verdict<KnownVoters, TrailRefusal | HeaderRefusal> {
  const read = readTrailEntry(entry);
  if (read.kind !== "accept") return read;
  const placed = judgeEpoch(context, read.value.header);
  if (placed.kind !== "accept") return placed;
  const at = read.value.header.height;
  if (at <= (rosters.at(-1)?.height ?? 0)) return reject("TRAIL_ORDER", `height ${at}`);
  return votersAlong(contextUpTo(context, at), knownBefore(context, rosters, at), entry);
}

/** @param context of the chain @param rosters known @param at a height @returns the facts with the members and voters of that block */
export function contextAmong(context: LedgerContext, rosters: KnownRosters, at: Height): LedgerContext {
  return contextAt(context, knownBefore(context, rosters, at), at);
}

/** @param context of the chain @param at a height @returns the block that a recovery goes on from there; null for none */
export function epochEndAt({ epochs }: LedgerContext, at: Height): Hash | null {
  const bases = epochs.flatMap(({ recovery }) => (recovery === null ? [] : [baseOf(recovery)]));
  return bases.findLast((base) => base.height === at)?.hash ?? null;
}

/** @param context of the chain @param header untrusted @returns it, when it names the epoch that its height has */
export function judgeEpoch(context: LedgerContext, header: BlockHeader): Verdict<BlockHeader, HeaderRefusal> {
  // [IGNORE] whoever asks has not heard of a recovery
  if (header.epoch > newestEpoch(context).number) return ignore("GENESIS_OUTDATED", `epoch ${header.epoch}`);
  if (header.chainId !== context.epochs[header.epoch]?.chainId) return reject("BLOCK_WRONG_CHAIN");
  const isKept = header.epoch === epochAt(context.epochs, header.height).number;
  return isKept ? accept(header) : reject("RECOVERED_OTHERWISE", `height ${header.height}`);
}

/**
 * @param context of the chain
 * @param rosters known up to the block
 * @param header untrusted
 * @param certificate of it; as {@link certificateOf} gives it
 * @returns what decided it, or why nothing did
 */
export function judgeDecision(
  context: LedgerContext,
  rosters: KnownRosters,
  header: BlockHeader,
  certificate: Uint8Array,
): Verdict<Decision, HeaderRefusal> {
  const placed = judgeEpoch(context, header);
  if (placed.kind !== "accept") return placed;
  const [head, end] = [blockHash(header), epochEndAt(context, header.height)];
  if (end !== null && end !== head) return reject("RECOVERED_OTHERWISE", `height ${header.height}`);
  if (end !== null && certificate.length === 0) return accept({ kind: "recovery" });
  const { voters } = contextAmong(context, rosters, header.height);
  const certified = judgeCertificateOf(voters, { height: header.height, head }, certificate);
  if (certified.kind !== "accept") return certified;
  return accept({ kind: "votes", signers: certified.value.signers.length, voters: voters.voters.length });
}

/** @param context of the chain @param at a height @param stored with its block @returns that, or none where a recovery names the block: it may never have had COMMITs */
export function certificateOf(context: LedgerContext, at: Height, stored: Uint8Array): Uint8Array {
  return epochEndAt(context, at) === null ? stored : new Uint8Array();
}

function knownBefore(context: LedgerContext, rosters: KnownRosters, at: Height): KnownVoters {
  const epoch = epochAt(context.epochs, at);
  const [base, last] = [baseHeight(epoch), rosters.findLast((known) => known.height < at)];
  if (last !== undefined && last.height > base) return last;
  return { height: base, roster: epoch.recovery?.roster ?? NO_DELTA, pendingChange: null, rosterChanges: 0 };
}
