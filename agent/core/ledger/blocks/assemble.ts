/**
 * Computes a block. The DSO runs this code to build its proposal, and every other gateway runs it again to
 * validate the proposal. The same parent state and inputs produce the same bytes on every gateway.
 */

import { cborHash, encode } from "../../codec.ts";
import { officeAfter } from "../../consensus/candidates.ts";
import { encodeRoundChangeCertificate } from "../../consensus/certificateCodec.ts";
import { type MandateClaim, mandateRound } from "../../consensus/mandate.ts";
import { type Hash, hashOf, ZERO_HASH } from "../../hash.ts";
import type { MemberId } from "../../membership/address.ts";
import type { SignedReading } from "../../metering/reading.ts";
import { chargeAccounts } from "../settlement/chargeAccounts.ts";
import { chargeRemainder } from "../settlement/chargeRemainder.ts";
import { type LateEntry, settleLate } from "../settlement/lateSection.ts";
import { orderDisconnections } from "../settlement/orderDisconnections.ts";
import type { SettledInterval } from "../settlement/settledInterval.ts";
import { settleInterval } from "../settlement/settleInterval.ts";
import { beginBlock, type LedgerContext } from "../state/context.ts";
import { withEncodableTotals } from "../state/memberState.ts";
import type { OfficeMandate, OfficeRecord } from "../state/officeRecord.ts";
import { isInForce, protocolVersionInForce } from "../state/protocolVersion.ts";
import { type LedgerState, stateRoot } from "../state/state.ts";
import type { SignedTransaction } from "../state/transaction.ts";
import { absencesAfter } from "../transactions/absences.ts";
import { withDueProtocolVersion } from "../transactions/applyProtocolVersion.ts";
import { withRecordsOfRoster } from "../transactions/applyRecords.ts";
import { applyTransactions } from "../transactions/applyTransactions.ts";
import { decideProposals } from "../transactions/council/decideProposals.ts";
import { type Block, type BlockBody, type BlockHeader, blockHash } from "./block.ts";
import { bodyRoot } from "./bodyTree.ts";

/** The inputs of a block. Each must already be validated. */
export type BlockFacts = {
  /** The encoded commit certificate of the head, or null if the head is the genesis. */
  readonly parentCertificate: Uint8Array | null;
  /** The DSO, its term and its mandate. */
  readonly claim: MandateClaim;
  /** Late readings, sorted by member and then by time. */
  readonly late: readonly SignedReading[];
  /**
   * The readings of each interval, starting with the state's next interval. Each list is sorted by member.
   */
  readonly intervals: readonly (readonly SignedReading[])[];
  /** Sorted by signer, then sequence number. */
  readonly transactions: readonly SignedTransaction[];
};

/** A computed block, and the state after it. */
export type AssembledBlock = { readonly block: Block; readonly state: LedgerState };

/**
 * Computes the next block and the state after it.
 *
 * @param anyContext the context of the chain, at any height
 * @param state the state after the head
 * @param facts validated inputs with at least one interval
 */
export function assembleBlock(
  anyContext: LedgerContext,
  state: LedgerState,
  facts: BlockFacts,
): AssembledBlock {
  // The order of these steps is part of the protocol: another order gives other bytes, which the voters
  // refuse. A roster change that is due comes first, because every later step works on this block's members.
  const { context, state: begun } = beginBlock(anyContext, state);

  // Absences use the parent's state, because the parent's voters signed the certificate.
  let after: LedgerState = { ...begun, absences: absencesAfter(context, state, facts.parentCertificate) };
  after = withRecordsOfRoster(context, state, after);

  // Late readings come before the intervals, so that the first interval can charge their energy to a site's
  // accounts.
  const late: LateEntry[] = [];
  for (const signed of facts.late) {
    const step = settleLate(context, after, signed);
    late.push(step.entry);
    after = step.state;
  }

  // Every interval checks credit limits against the balances at the start of the block (settlement.md,
  // "Eligibility").
  const intervals: SettledInterval[] = [];
  for (const readings of facts.intervals) {
    const traded = settleInterval(context, after, readings, begun.money);
    const step = chargeAccounts(context, traded, intervals.length === 0 ? late : []);
    intervals.push(step.settled);
    after = step.state;
  }

  // Transactions follow the intervals, so that no member can bid on readings that it has already seen. The
  // office changes first, because a new term clears the DSO ballots and must keep those of this block.
  const applied = applyTransactions(context, withOffice(after, facts.claim), facts.transactions);

  // A transaction can close a gap in a meter's readings, so the remaining charges follow the transactions.
  const passed = chargeRemainder(context, { state: applied.state, intervals }, applied.settled);

  // This block's votes and payments must already count, so that a tenant who has just paid is not
  // disconnected.
  const { state: decided, decisions } = decideProposals(context, passed.state);
  const disconnected = orderDisconnections(context, decided, passed.intervals);

  // Only the final state shows whether a new protocol version may begin with the next block.
  after = withDueProtocolVersion(
    context,
    withEncodableTotals(disconnected.state),
    facts.intervals.at(-1) ?? [],
  );

  // The salt keeps outsiders from testing guesses against the state root, so it is set before the header is built.
  if (isInForce("publicTotals", context.genesis, state)) after = { ...after, salt: saltAfter(state, facts) };

  const body: BlockBody = {
    parentCertificate: facts.parentCertificate,
    mandateProof: mandateProof(context, facts.claim),
    late,
    intervals: disconnected.intervals,
    transactions: applied.settled,
    ...(decisions.length === 0 ? {} : { decisions }),
  };

  // The header commits to the body and the state. The state's root therefore cannot include the block's own
  // hash, which becomes the head afterwards.
  const header = headerOf(context, { state, after }, facts, body);
  return { block: { header, body }, state: { ...after, head: blockHash(header) } };
}

/** Only members see the signatures of readings, so an outsider cannot compute the salt. */
function saltAfter({ salt = ZERO_HASH }: LedgerState, { late, intervals }: BlockFacts): Hash {
  const signatures = [...late, ...intervals.flat()].map(({ signature }) => signature);
  return hashOf(encode(["salt", cborHash(salt), signatures]));
}

function headerOf(
  context: LedgerContext,
  { state, after }: Readonly<Record<"state" | "after", LedgerState>>,
  facts: BlockFacts,
  body: BlockBody,
): BlockHeader {
  return {
    rules: protocolVersionInForce(context.genesis, state).edition,
    chainId: context.roster.chainId,
    epoch: context.roster.epoch,
    height: after.height,
    parentHash: state.head,
    from: state.nextInterval,
    to: body.intervals.at(-1)?.interval ?? state.nextInterval,
    dso: facts.claim.dso as MemberId,
    term: facts.claim.term,
    mandate: facts.claim.mandate.kind,
    bodyRoot: bodyRoot(body, protocolVersionInForce(context.genesis, state).edition),
    stateRoot: stateRoot(after),
  };
}

function mandateProof(context: LedgerContext, { mandate }: MandateClaim): Uint8Array | null {
  return mandate.kind === "recall"
    ? encodeRoundChangeCertificate(mandate.certificate, context.voters.voters)
    : null;
}

/** Records who holds the DSO office. A new term starts without DSO ballots. */
function withOffice(state: LedgerState, claim: MandateClaim): LedgerState {
  const office = officeOf(state, claim);
  return { ...state, office, ballots: office.term === state.office?.term ? state.ballots : new Map() };
}

function officeOf(state: LedgerState, claim: MandateClaim): OfficeRecord {
  const { dso, term, blocksInTerm } = officeAfter(state.office, claim);
  const { mandate } = claim;
  if (mandate.kind === "continued" && state.office !== null) return { ...state.office, blocksInTerm };
  const began: OfficeMandate = {
    kind: mandate.kind === "continued" ? "term-end" : mandate.kind,
    height: state.height,
    round: mandate.kind === "recall" ? mandateRound(mandate) : null,
    signedBy:
      mandate.kind === "recall" ? mandate.certificate.signers.map((signer) => signer.voter as MemberId) : [],
  };
  return { dso: dso as MemberId, term, blocksInTerm, mandate: began };
}
