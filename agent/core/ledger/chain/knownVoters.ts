/**
 * Determines the voters of a height without having the blocks below it. Every roster change is in a block
 * certified by the previous voters, and the membership history has one entry per such block. It therefore leads
 * from known voters to those of any later height. Each entry is validated against the voters before it, and
 * nothing else is trusted.
 *
 * @source docs/reference/protocol/sync.md, "Snapshots"; docs/contributing/decisions.md, "Lost gossip is fetched by request"
 */

import { equalBytes } from "../../bytes.ts";
import { type DecodeRefusal, encode } from "../../codec.ts";
import { MAX_VOTERS } from "../../consensus/quorum.ts";
import { baseHeight, epochAt } from "../../membership/epoch.ts";
import { cborRosterDelta } from "../../membership/rosterDelta.ts";
import { type Height, height } from "../../units.ts";
import { accept, reject, type Verdict } from "../../verdict.ts";
import { type BlockRefusal, validateCertificateOf } from "../blocks/validateBlock.ts";
import { type LedgerContext, newestEpoch, type VoterFacts, votersAt } from "../state/context.ts";
import { changeLeaf } from "../state/governance.ts";
import { rootAlong } from "../state/merkle.ts";
import { mustWait, pendingAt, rosterAfter, scheduledChanges, withScheduled } from "../state/pendingChange.ts";
import type { LedgerState } from "../state/state.ts";
import { ACTIVE_AFTER } from "../transactions/applyRosterChange.ts";
import { type RosterHistoryEntry, readRosterHistoryEntry } from "./rosterHistoryEntry.ts";

/**
 * The voters known so far: the roster at a height, any pending change, and the number of changes in the
 * epoch.
 */
export type KnownVoters = VoterFacts & Pick<LedgerState, "rosterChanges">;

/** The error codes with which an entry can be refused. */
export type RosterHistoryRefusal =
  DecodeRefusal | BlockRefusal | "TRAIL_ORDER" | "TRAIL_GAP" | "TRAIL_UNPROVEN" | "TRAIL_NO_VOTERS";

/** The error codes for a history that does not match the state at its end. */
export type RosterHistoryEndRefusal = "TRAIL_INCOMPLETE" | "TRAIL_OTHER";

/**
 * Returns the known voters of the newest epoch. If the state is from before that epoch, these are the epoch's
 * initial voters.
 *
 * @param state a state that this gateway has verified itself
 */
export function knownVoters(context: LedgerContext, state: LedgerState): KnownVoters {
  const epoch = newestEpoch(context);
  const base = baseHeight(epoch);
  if (epoch.recovery !== null && state.height <= base)
    return { height: base, roster: epoch.recovery.roster, pendingChange: null, rosterChanges: 0 };
  const { height: at, roster, pendingChange, rosterChanges } = state;
  return { height: at, roster, pendingChange, rosterChanges };
}

/**
 * Validates the next untrusted entry of the membership history against the known voters, and returns the
 * voters after it.
 */
export function votersAfterEntry(
  context: LedgerContext,
  known: KnownVoters,
  encoded: Uint8Array,
): Verdict<KnownVoters, RosterHistoryRefusal> {
  const read = readRosterHistoryEntry(encoded);
  if (read.kind !== "accept") return read;
  const entry = read.value;
  const place = validatePosition(context, known, entry);
  if (place.kind !== "accept") return place;
  const { header, blockHash, changes, number, certificate, path } = entry;
  let pendingChange = pendingAt(known.pendingChange, header.height);
  for (const change of changes) {
    // [REJECT] The change had to wait for another one.
    if (mustWait(pendingChange, change, header.height, header.rules))
      return reject("TRAIL_ORDER", `height ${header.height}`);
    pendingChange = withScheduled(pendingChange, change, header.height, header.rules);
  }
  // [REJECT] An earlier entry was left out.
  if (number !== known.rosterChanges + 1) return reject("TRAIL_GAP", `change ${number}`);
  const leaf = changeLeaf({ rosterChanges: number, pendingChange });
  // [REJECT] The change is not the one in the state after that block.
  if (rootAlong(leaf, path) !== header.stateRoot) return reject("TRAIL_UNPROVEN", `height ${header.height}`);
  const voters = votersAt(context, known, header.height);
  const certified = validateCertificateOf(voters, { height: header.height, head: blockHash }, certificate);
  if (certified.kind !== "accept") return certified;
  const roster = rosterAt(known, header.height);
  const after = { height: header.height, roster, pendingChange, rosterChanges: number };
  const next = votersAt(context, after, height(header.height + ACTIVE_AFTER)).voters.length;
  // [REJECT] No later block could be certified.
  if (next === 0 || next > MAX_VOTERS) return reject("TRAIL_NO_VOTERS");
  return accept(after);
}

/**
 * Returns the context without the epochs that begin above height `at`. A membership history stays within one
 * epoch, so that of an earlier epoch is followed as it was before the recovery.
 */
export function contextUpTo(context: LedgerContext, at: Height): LedgerContext {
  const { number } = epochAt(context.epochs, at);
  return { ...context, epochs: context.epochs.filter((epoch) => epoch.number <= number) };
}

/** Like {@link votersAfterEntry}, but also checks that the entry is stored under its own height. */
export function votersAfterStoredEntry(
  context: LedgerContext,
  known: KnownVoters,
  stored: { readonly height: Height; readonly entry: Uint8Array },
): Verdict<KnownVoters, RosterHistoryRefusal> {
  const along = votersAfterEntry(context, known, stored.entry);
  if (along.kind !== "accept" || along.value.height === stored.height) return along;
  return reject("TRAIL_ORDER", `height ${along.value.height}`);
}

/** Checks that a verified state has the voters to which the membership history has led. */
export function validateRosterHistoryEnd(
  known: KnownVoters,
  state: LedgerState,
): Verdict<LedgerState, RosterHistoryEndRefusal> {
  // [REJECT] A change was left out, even if no certificate depended on it.
  if (state.rosterChanges !== known.rosterChanges)
    return reject("TRAIL_INCOMPLETE", `${known.rosterChanges} of ${state.rosterChanges} changes`);
  const end = {
    roster: rosterAt(known, state.height),
    pendingChange: pendingAt(known.pendingChange, state.height),
    rosterChanges: known.rosterChanges,
  };
  return equalBytes(votersOf(end), votersOf(state)) ? accept(state) : reject("TRAIL_OTHER");
}

function validatePosition(
  context: LedgerContext,
  known: KnownVoters,
  { header }: RosterHistoryEntry,
): Verdict<Height, RosterHistoryRefusal> {
  const epoch = newestEpoch(context);
  // [REJECT] The entry is from another street or another epoch.
  if (header.chainId !== epoch.chainId || header.epoch !== epoch.number) return reject("BLOCK_WRONG_CHAIN");
  // [REJECT] The entry is repeated or out of order.
  if (header.height <= known.height || !Number.isSafeInteger(header.height + ACTIVE_AFTER))
    return reject("TRAIL_ORDER", `height ${header.height}`);
  return accept(header.height);
}

/** Returns the roster in the state at a height, with the pending changes applied that are active by then. */
function rosterAt(known: KnownVoters, at: Height) {
  const { roster, pendingChange } = known;
  return rosterAfter(
    roster,
    scheduledChanges(pendingChange).filter(({ activeAt }) => activeAt <= at),
  );
}

/**
 * Encodes the roster for comparison, without meter swaps. A swap is not a roster change, so the membership
 * history does not record it.
 */
function votersOf({ roster, pendingChange, rosterChanges }: Omit<KnownVoters, "height">): Uint8Array {
  return encode([cborRosterDelta({ ...roster, meters: [] }), changeLeaf({ rosterChanges, pendingChange })]);
}
