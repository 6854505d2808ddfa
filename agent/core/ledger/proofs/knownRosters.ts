/**
 * Determines the roster at each height from the genesis and the membership history alone. Proof verification
 * and light nodes use this, because they have no blocks.
 *
 * @source docs/reference/protocol/proofs.md, "Verification"
 */

import type { Hash } from "../../hash.ts";
import { baseHeight, baseOf, epochAt } from "../../membership/epoch.ts";
import { NO_DELTA } from "../../membership/rosterDelta.ts";
import type { Height } from "../../units.ts";
import { accept, ignore, reject, type Verdict } from "../../verdict.ts";
import { type BlockHeader, blockHash } from "../blocks/block.ts";
import { type BlockRefusal, validateCertificateOf } from "../blocks/validateBlock.ts";
import {
  contextUpTo,
  type KnownVoters,
  type RosterHistoryRefusal,
  votersAfterEntry,
} from "../chain/knownVoters.ts";
import { readRosterHistoryEntry } from "../chain/rosterHistoryEntry.ts";
import { contextAt, type LedgerContext, newestEpoch } from "../state/context.ts";

/**
 * The voters after each entry of the membership history, sorted by height. The list may cover several epochs.
 */
export type KnownRosters = readonly KnownVoters[];

/** What made a block final: the votes of a quorum, or a recovery that continues from it. */
export type Decision =
  | { readonly kind: "votes"; readonly signers: number; readonly voters: number }
  | { readonly kind: "recovery" };

/** The error codes with which a header can be refused. */
export type HeaderRefusal = BlockRefusal | "GENESIS_OUTDATED" | "RECOVERED_OTHERWISE";

/** Validates the next untrusted entry of the membership history, and returns the voters after it. */
export function rosterAfterEntry(
  context: LedgerContext,
  rosters: KnownRosters,
  entry: Uint8Array,
): Verdict<KnownVoters, RosterHistoryRefusal | HeaderRefusal> {
  const read = readRosterHistoryEntry(entry);
  if (read.kind !== "accept") return read;
  const placed = validateEpoch(context, read.value.header);
  if (placed.kind !== "accept") return placed;
  const at = read.value.header.height;
  if (at <= (rosters.at(-1)?.height ?? 0)) return reject("TRAIL_ORDER", `height ${at}`);
  return votersAfterEntry(contextUpTo(context, at), knownBefore(context, rosters, at), entry);
}

/** Returns the context with the members and voters of the block at height `at`. */
export function contextFromRosters(context: LedgerContext, rosters: KnownRosters, at: Height): LedgerContext {
  return contextAt(context, knownBefore(context, rosters, at), at);
}

/** Returns the hash of the block at this height from which a recovery continues, or null if there is none. */
export function epochEndAt({ epochs }: Pick<LedgerContext, "epochs">, at: Height): Hash | null {
  const bases = epochs.flatMap(({ recovery }) => (recovery === null ? [] : [baseOf(recovery)]));
  return bases.findLast((base) => base.height === at)?.hash ?? null;
}

/** Checks that an untrusted header names the epoch to which its height belongs. */
export function validateEpoch(
  context: Pick<LedgerContext, "epochs" | "epoch">,
  header: BlockHeader,
): Verdict<BlockHeader, HeaderRefusal> {
  // [IGNORE] Our genesis file is older than a recovery.
  if (header.epoch > newestEpoch(context).number) return ignore("GENESIS_OUTDATED", `epoch ${header.epoch}`);
  if (header.chainId !== context.epochs[header.epoch]?.chainId) return reject("BLOCK_WRONG_CHAIN");
  const isKept = header.epoch === epochAt(context.epochs, header.height).number;
  return isKept ? accept(header) : reject("RECOVERED_OTHERWISE", `height ${header.height}`);
}

/**
 * Verifies that the block of an untrusted header is final, and returns what decided it.
 *
 * @param rosters the rosters known up to that block
 * @param certificate the block's certificate, as {@link certificateOf} returns it
 */
export function validateDecision(
  context: LedgerContext,
  rosters: KnownRosters,
  header: BlockHeader,
  certificate: Uint8Array,
): Verdict<Decision, HeaderRefusal> {
  const placed = validateEpoch(context, header);
  if (placed.kind !== "accept") return placed;
  const head = blockHash(header);
  const end = epochEndAt(context, header.height);
  if (end !== null && end !== head) return reject("RECOVERED_OTHERWISE", `height ${header.height}`);
  if (end !== null && certificate.length === 0) return accept({ kind: "recovery" });
  const { voters } = contextFromRosters(context, rosters, header.height);
  const certified = validateCertificateOf(voters, { height: header.height, head }, certificate);
  if (certified.kind !== "accept") return certified;
  return accept({ kind: "votes", signers: certified.value.signers.length, voters: voters.voters.length });
}

/**
 * Returns the certificate to publish for a block. It is empty if a recovery names the block, because such a
 * block may never have had COMMITs.
 */
export function certificateOf(context: LedgerContext, at: Height, stored: Uint8Array): Uint8Array {
  return epochEndAt(context, at) === null ? stored : new Uint8Array();
}

function knownBefore(context: LedgerContext, rosters: KnownRosters, at: Height): KnownVoters {
  const epoch = epochAt(context.epochs, at);
  const base = baseHeight(epoch);
  const last = rosters.findLast((known) => known.height < at);
  if (last !== undefined && last.height > base) return last;
  return { height: base, roster: epoch.recovery?.roster ?? NO_DELTA, pendingChange: null, rosterChanges: 0 };
}
