/**
 * Verifies an upload against a street's genesis and membership history. The caller still has to check that the
 * blocks continue the chain that it has stored.
 *
 * @source docs/reference/protocol/uploads.md, "Verification"
 */
import type { Hash } from "../hash.ts";
import { type BlockHeader, blockHash, MAX_INTERVALS_PER_BLOCK } from "../ledger/blocks/block.ts";
import type { KnownVoters, RosterHistoryRefusal } from "../ledger/chain/knownVoters.ts";
import { readRosterHistoryEntry } from "../ledger/chain/rosterHistoryEntry.ts";
import {
  contextFromRosters,
  epochEndAt,
  type HeaderRefusal,
  type KnownRosters,
  rosterAfterEntry,
  validateDecision,
  validateEpoch,
} from "../ledger/proofs/knownRosters.ts";
import type { LedgerContext } from "../ledger/state/context.ts";
import { consentSignBytes } from "../ledger/state/regionState.ts";
import { type MemberId, memberIdOf } from "../membership/address.ts";
import { epochAt } from "../membership/epoch.ts";
import { policySignBytes, type SignedPolicy } from "../membership/policy.ts";
import { type Authority, keyAfter } from "../membership/successionStatement.ts";
import { height } from "../units.ts";
import { accept, reject, type Verdict } from "../verdict.ts";
import { areTotalsProven, type BlockTotals } from "./blockTotals.ts";
import type { StreetStatus } from "./streetStatus.ts";
import { MAX_UPLOAD_INTERVALS, type Upload } from "./upload.ts";

/** A block whose totals are proven, with its hash. */
export type ProvenBlock = BlockTotals & { readonly hash: Hash };

/** The part of a street's context that does not depend on its members. */
export type ChainFacts = Pick<LedgerContext, "epochs" | "epoch"> & {
  readonly genesis: Pick<
    LedgerContext["genesis"],
    "microgridId" | "firstInterval" | "gridAdminKey" | "regulatorKey"
  >;
  readonly voters: Pick<LedgerContext["voters"], "chainId" | "verify">;
};

/** The current keys of a street's GridAdmin and Regulator. */
export type AuthorityKeys = Readonly<Record<Authority, Uint8Array>>;

/**
 * Follows the entries of the membership history, and returns the voters after each new one. It skips entries that
 * are already known or that a recovery has discarded. Each epoch has a history of its own, so those of an earlier
 * epoch may be new.
 *
 * @param rosters the known voters; the last of each epoch is enough
 */
export function verifyRosterHistory(
  context: LedgerContext,
  rosters: KnownRosters,
  entries: readonly Uint8Array[],
): Verdict<KnownRosters, RosterHistoryRefusal | HeaderRefusal> {
  const added: KnownVoters[] = [];
  for (const entry of entries) {
    const read = readRosterHistoryEntry(entry);
    if (read.kind !== "accept") return read;
    const at = read.value.header.height;
    const isOfEpoch = (known: KnownVoters) =>
      epochAt(context.epochs, known.height) === epochAt(context.epochs, at);
    const newest = rosters.findLast(isOfEpoch);
    if (at <= (newest?.height ?? 0) || epochEndAt(context, at) !== null) continue;
    const after = rosterAfterEntry(context, mergeRosters(newest ? [newest] : [], added.slice(-1)), entry);
    if (after.kind !== "accept") return after;
    added.push(after.value);
  }
  return accept(added);
}

/** Combines known voters with those that {@link verifyRosterHistory} has added. */
export function mergeRosters(known: KnownRosters, added: KnownRosters): KnownRosters {
  return [...known, ...added].sort((one, other) => one.height - other.height);
}

/**
 * Checks that a key belongs to a gateway of the newest known roster, and returns that member.
 *
 * @param rosters the known voters; the last of them is enough
 */
export function verifySender(
  context: LedgerContext,
  rosters: KnownRosters,
  senderKey: Uint8Array,
): Verdict<MemberId, "UPLOAD_UNKNOWN_SENDER"> {
  const sender = memberIdOf(senderKey);
  const { roster } = contextFromRosters(context, rosters, height(Number.MAX_SAFE_INTEGER));
  const member = roster.byId.get(sender);
  return member !== undefined && member.point === undefined
    ? accept(sender)
    : reject("UPLOAD_UNKNOWN_SENDER", sender);
}

/**
 * Verifies that the blocks follow each other, that their totals lead to their headers, and that the last one is
 * final. Its certificate then proves all the earlier ones.
 *
 * @param rosters the known voters, which must include the last entry below the last block
 */
export function verifyBlocks(
  context: LedgerContext,
  rosters: KnownRosters,
  { blocks, certificate }: Pick<Upload, "blocks" | "certificate">,
): Verdict<readonly ProvenBlock[], HeaderRefusal | "UPLOAD_NOT_CHAINED" | "UPLOAD_UNPROVEN"> {
  const chained = verifyChain(context, blocks);
  const last = blocks.at(-1);
  if (chained.kind !== "accept" || last === undefined) return chained;
  const decided = validateDecision(context, rosters, last.header, certificate);
  return decided.kind === "accept" ? chained : decided;
}

/** Like {@link verifyBlocks}, without the certificate. The blocks are proven only if the last one is known to be final. */
export function verifyChain(
  context: ChainFacts,
  blocks: readonly BlockTotals[],
): Verdict<readonly ProvenBlock[], HeaderRefusal | "UPLOAD_NOT_CHAINED" | "UPLOAD_UNPROVEN"> {
  const proven: ProvenBlock[] = [];
  for (const block of blocks) {
    const { header } = block;
    const placed = validateEpoch(context, header);
    if (placed.kind !== "accept") return placed;
    const isTooLong = header.to - (proven[0]?.header ?? header).from >= MAX_UPLOAD_INTERVALS;
    if (isTooLong || !follows(proven.at(-1), header))
      return reject("UPLOAD_NOT_CHAINED", `height ${header.height}`);
    const hash = blockHash(header);
    const end = epochEndAt(context, header.height);
    if (end !== null && end !== hash) return reject("RECOVERED_OTHERWISE", `height ${header.height}`);
    if (!areTotalsProven(block)) return reject("UPLOAD_UNPROVEN", `the totals at height ${header.height}`);
    proven.push({ ...block, hash });
  }
  return accept(proven);
}

/** Verifies the key successions and the policies of a status, and returns the keys to which the successions lead. */
export function verifyStatus(
  { genesis, epochs, voters: { verify, chainId: own } }: ChainFacts,
  { successions, policies, consents = [] }: StreetStatus,
): Verdict<AuthorityKeys, "UPLOAD_UNPROVEN"> {
  const chainId = epochs[0]?.chainId ?? own;
  const keyOf = (authority: Authority, firstKey: Uint8Array) =>
    keyAfter({ chainId, authority, firstKey }, successions[authority], verify);
  const gridAdmin = keyOf("grid-admin", genesis.gridAdminKey);
  const regulator = keyOf("regulator", genesis.regulatorKey);
  if (gridAdmin === null || regulator === null) return reject("UPLOAD_UNPROVEN", "a key succession");
  // A policy that is still in force may carry the signature of a former Regulator.
  const signers = [
    genesis.regulatorKey,
    ...successions.regulator.map(({ successor }) => successor),
  ].toReversed();
  const isByDelegate = ({ policy, signature }: SignedPolicy) => {
    const consent = consents.findLast(({ regulatorKey }) =>
      verify(regulatorKey, policySignBytes(policy, chainId), signature),
    );
    if (consent === undefined) return false;
    return signers.some((key) =>
      verify(key, consentSignBytes(chainId, consent.regulatorKey), consent.signature),
    );
  };
  const isByRegulator = ({ policy, signature }: SignedPolicy) =>
    signers.some((key) => verify(key, policySignBytes(policy), signature));
  const forged = policies.find(
    (signed) =>
      signed.policy.microgridId !== genesis.microgridId || !(isByRegulator(signed) || isByDelegate(signed)),
  );
  if (forged !== undefined) return reject("UPLOAD_UNPROVEN", `policy ${forged.policy.version}`);
  return accept({ "grid-admin": gridAdmin, regulator });
}

function follows(parent: ProvenBlock | undefined, header: BlockHeader): boolean {
  if (header.height === 0 || header.to < header.from || header.to - header.from >= MAX_INTERVALS_PER_BLOCK)
    return false;
  if (parent === undefined) return true;
  return (
    header.parentHash === parent.hash &&
    header.height === parent.header.height + 1 &&
    header.from === parent.header.to + 1
  );
}
