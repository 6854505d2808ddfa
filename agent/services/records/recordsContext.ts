/**
 * The dependencies that the records components share, and queries for the current state of records on the
 * ledger.
 */

import { toHex } from "../../core/bytes.ts";
import { isStopped } from "../../core/council/council.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import type { SignedTransaction } from "../../core/ledger/state/transaction.ts";
import { inquirerKeyOf } from "../../core/ledger/transactions/applyInquiry.ts";
import { applyRecords } from "../../core/ledger/transactions/applyRecords.ts";
import { gridAdminIdOf, type MemberId } from "../../core/membership/address.ts";
import type { RosterMember } from "../../core/membership/roster.ts";
import type { RecordsAct } from "../../core/records/act.ts";
import { type RecordEntry, validateRecordBlock } from "../../core/records/entry.ts";
import { keptInquiries } from "../../core/records/inquiry.ts";
import type { Street } from "../../core/records/keyEnvelope.ts";
import { RecordsError } from "../../core/records/recordsError.ts";
import {
  type Register,
  type RegisterEntry,
  registerEntryOf,
  registerOf,
  settledSeconds,
} from "../../core/records/register.ts";
import type { AccessFacts } from "../../core/records/request.ts";
import { keptFrom, overlaps, type TimeRange } from "../../core/records/timeRange.ts";
import type { Clock } from "../../ports/clock.ts";
import type { DiskSpace } from "../../ports/diskSpace.ts";
import type { LedgerStore } from "../../ports/ledgerStore.ts";
import type { Logger } from "../../ports/logger.ts";
import type { RecordsIo } from "../../ports/records.ts";
import type { Signer } from "../../ports/signer.ts";
import type { Transport } from "../../ports/transport.ts";
import type { Refusals } from "../base/refusals.ts";
import type { Duties } from "../duties/duties.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import type { Profile } from "../metering/profile.ts";
import type { HeardMembers } from "../network/heardMembers.ts";
import type { TransactionPool } from "../pools/transactionPool.ts";

/** A ledger that is older than both this and two intervals may have missed a revocation. */
const STALE_SECONDS = 3_600;

/** The parts of the running gateway that the records service needs. */
export type RecordsContext = {
  readonly self: MemberId;
  readonly enrolled: RosterMember;
  readonly ledger: Pick<LedgerService, "state" | "next" | "onHeight">;
  readonly store: Pick<LedgerStore, "base" | "block">;
  readonly transactionPool: Pick<TransactionPool, "held">;
  readonly duties: Pick<Duties, "submit" | "submitChange" | "waiting">;
  readonly transport: Pick<Transport, "peers">;
  readonly presence: HeardMembers;
  readonly profile: Pick<Profile, "find"> | null;
  readonly disk: DiskSpace;
  readonly signer: Signer;
  readonly clock: Clock;
  readonly drawNonce: () => Uint8Array;
  readonly refusals: Refusals;
  readonly logger: Logger;
};

/** The dependencies of the records components. */
export type RecordsModules = RecordsContext &
  RecordsIo & { readonly street: Street; readonly isStopping: () => boolean };

/** Returns the clock's time in whole Unix seconds. */
export function nowSeconds({ clock }: RecordsContext): number {
  return Math.floor(clock.nowMs() / 1_000);
}

/** Returns the time up to which the ledger is settled, in Unix seconds. */
export function ledgerSeconds({ ledger }: RecordsContext): number {
  return settledSeconds(ledger.next.genesis, ledger.state);
}

/**
 * Returns the Unix second up to which records have expired. Both the ledger and the clock must have passed
 * it, because either may be ahead.
 */
export function expiredUntil(context: RecordsContext): number {
  return keptFrom(Math.min(ledgerSeconds(context), nowSeconds(context)));
}

/** Returns true if the clock is trusted and the ledger is recent enough to decide on access. */
export function isCurrent(context: RecordsContext): boolean {
  const staleSeconds = Math.max(STALE_SECONDS, (2 * context.ledger.next.genesis.intervalMs) / 1_000);
  return (
    context.clock.trust() !== "unsynchronised" &&
    Math.abs(nowSeconds(context) - ledgerSeconds(context)) <= staleSeconds
  );
}

/**
 * Returns the records register in `state`, which defaults to the head.
 *
 * @throws RecordsError `RECORDS_NOT_PERMITTED` if the street has no terms for records
 */
export function settledRegister({ ledger }: RecordsContext, state: LedgerState = ledger.state): Register {
  const register = registerOf(ledger.next.genesis, state);
  if (register === null) throw new RecordsError("RECORDS_NOT_PERMITTED");
  return register;
}

/** Returns this household's entry in the records register. */
export function ownPage(context: RecordsContext): RegisterEntry {
  return registerEntryOf(settledRegister(context), context.self);
}

/** Returns the state as it will be once the records transactions among `waiting` are settled. */
export function stateAfterActs(
  { ledger }: RecordsContext,
  waiting: readonly SignedTransaction[],
): LedgerState {
  return waiting.reduce((state, { transaction: { signer, content } }) => {
    const after = content.kind === "records" ? applyRecords(ledger.next, state, signer, content.act) : null;
    return after?.kind === "accept" ? after.value : state;
  }, ledger.state);
}

/** Returns true for a records transaction of one of the given kinds. */
export function isActOf(
  { transaction: { content } }: SignedTransaction,
  ...kinds: readonly RecordsAct["kind"][]
): boolean {
  return content.kind === "records" && kinds.includes(content.act.kind);
}

/**
 * Collects the facts on which access is decided. A revocation or an erasure counts as soon as it is received,
 * but a grant only once it is settled.
 */
export function accessFacts(context: RecordsContext): AccessFacts {
  const { state, next } = context.ledger;
  const { genesis, roster, voters } = next;
  const withdrawals = context.transactionPool.held().filter((signed) => isActOf(signed, "revoke", "erase"));
  const regulatorKey = inquirerKeyOf(genesis, state);
  return {
    microgridId: genesis.microgridId,
    gridAdminId: gridAdminIdOf(genesis.gridAdminKey),
    register: settledRegister(context, stateAfterActs(context, withdrawals)),
    // A household that has left the street can still read its records locally.
    isMember: (member) => member === context.self || roster.byId.has(member),
    isBarred: (member) => isStopped(state, member) || state.roster.removed.includes(member),
    regulatorKey: regulatorKey && toHex(regulatorKey),
    inquiries: keptInquiries(state, ledgerSeconds(context)),
    nowSeconds: nowSeconds(context),
    verify: voters.verify,
  };
}

/** Returns true if any part of a period has been erased. */
export function isErased({ erased }: RegisterEntry, span: TimeRange): boolean {
  return erased.some((one) => overlaps(one, span));
}

/**
 * Returns `block` if it matches the entry. Otherwise counts a refusal and returns null.
 *
 * @param from the source of the block, for the log
 */
export function verifiedBlock(
  { refusals }: RecordsContext,
  entry: RecordEntry,
  block: Uint8Array,
  from: string,
): Uint8Array | null {
  const verdict = validateRecordBlock(entry, block);
  if (verdict.kind === "accept") return block;
  refusals.note(verdict.code, "records", from);
  return null;
}
