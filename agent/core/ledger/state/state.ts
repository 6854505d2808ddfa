/** The state after a block: office, orders in force, and per member what was last settled and in total. */

import {
  type Cbor,
  cborHash,
  count,
  type DecodeRefusal,
  decode,
  encode,
  grownTuple,
  hash,
  interval,
  list,
  nullable,
  oneOf,
  tuple,
  withAdded,
} from "../../codec.ts";
import type { CouncilFacts } from "../../council/council.ts";
import { cborCouncil, councilDecoder } from "../../council/councilCodec.ts";
import { type Hash, ZERO_HASH } from "../../hash.ts";
import { cborMoney, type Money, moneyDecoder, moneyLeaves, NO_MONEY } from "../../market/accounts.ts";
import {
  cborStandingBid,
  MAX_STANDING_BIDS,
  type StandingBid,
  standingBidDecoder,
} from "../../market/bid.ts";
import type { StandingOrder } from "../../market/curtail.ts";
import { cborGridState, type GridFacts, gridStateDecoder } from "../../market/grid/gridState.ts";
import { cborOpenPayments, type OpenPayment, openPaymentsDecoder } from "../../market/payment.ts";
import { type MemberId, memberDecoder, memberIdBytes } from "../../membership/address.ts";
import {
  cborSignedPolicy,
  MAX_POLICIES,
  policyHash,
  type SignedPolicy,
  signedPolicy,
} from "../../membership/policy.ts";
import { MAX_KEYS } from "../../membership/rosterDelta.ts";
import { REGISTER, type RecordsFacts } from "../../records/register.ts";
import { type Height, height, type IntervalIndex, type Round, round, type Term, term } from "../../units.ts";
import type { Verdict } from "../../verdict.ts";
import {
  type AccountsRecord,
  accountsRecordDecoder,
  cborAccountsRecord,
} from "../accounts/accountsRecord.ts";
import { CUT_RECORD, type CutRecord } from "../accounts/cutRecord.ts";
import {
  cborGovernance,
  type Governance,
  governanceDecoder,
  governanceLeaves,
  NO_GOVERNANCE,
} from "./governance.ts";
import { cborMainState, type MainState, mainStateDecoder } from "./mainState.ts";
import { cborMembers, type MemberState, memberStateDecoder, NEW_MEMBER } from "./memberState.ts";
import { merkleRoot } from "./merkle.ts";
import { cborStandingOrder, standingOrderDecoder } from "./orderCodec.ts";
import { cborRulesRecord, type RulesFacts, rulesRecordDecoder } from "./rules.ts";
import { cborSuccessions, type KeyFacts, successionsDecoder } from "./successions.ts";

/** How a term began, and whose signatures prove it. */
export type OfficeMandate = {
  readonly kind: "genesis" | "term-end" | "recall";
  /** The first block of the term. */
  readonly height: Height;
  /** The round that the recall mandated; null unless `recall`. */
  readonly round: Round | null;
  /** Voters that signed the recall; empty unless `recall`. */
  readonly signedBy: readonly MemberId[];
};

/** The DSO in office after a block. */
export type OfficeRecord = {
  readonly dso: MemberId;
  readonly term: Term;
  readonly blocksInTerm: number;
  readonly mandate: OfficeMandate;
};

/** Everything the next block is computed from. */
export type LedgerState = Governance &
  GridFacts &
  RulesFacts &
  CouncilFacts &
  RecordsFacts &
  KeyFacts & {
    readonly height: Height;
    /** Hash of the block at `height`; the zero hash at the genesis. */
    readonly head: Hash;
    /** The interval that the next block begins with. */
    readonly nextInterval: IntervalIndex;
    /** Null before block 1. */
    readonly office: OfficeRecord | null;
    readonly members: ReadonlyMap<MemberId, MemberState>;
    /** Curtailment orders that bind intervals not settled yet. */
    readonly orders: readonly StandingOrder[];
    readonly money: Money;
    /** In force, to come, or over but for corrections, and the newest; in the order in which they were deployed. */
    readonly policies: readonly SignedPolicy[];
    /** By member, then side: one of each at most, none that is over. */
    readonly bids: readonly StandingBid[];
    /** That may still be booked back, oldest first. */
    readonly payments: readonly OpenPayment[];
    /** Null without a main meter. */
    readonly main: MainState | null;
    /** Absent until a site's first move or booking. */
    readonly accounts?: AccountsRecord;
    /** Absent until a point is protected, or watched under a policy that cuts off. */
    readonly cuts?: CutRecord;
  };

/** Longest state that is fetched, in bytes: 200 members, each with all its gaps open, need less than half of it. */
export const MAX_STATE_BYTES = 4_194_304;

/** Longest that is read: by edition 1, every member that ever left keeps its gaps, 5 KiB of them at most. */
export const MAX_KEPT_STATE_BYTES = MAX_STATE_BYTES + MAX_KEYS * 5_120;
const MANDATE_KINDS = ["genesis", "term-end", "recall"] as const;

/** @param members of the roster @param firstInterval of the genesis @param policies of the genesis @returns the state before block 1 */
export function emptyState(
  members: readonly MemberId[],
  firstInterval: IntervalIndex,
  policies: readonly SignedPolicy[] = [],
): LedgerState {
  return {
    height: height(0),
    head: ZERO_HASH,
    nextInterval: firstInterval,
    office: null,
    members: new Map(members.map((id) => [id, NEW_MEMBER])),
    orders: [],
    money: NO_MONEY,
    policies,
    bids: [],
    grid: null,
    payments: [],
    main: null,
    council: null,
    rules: null,
    successions: null,
    records: null,
    ...NO_GOVERNANCE,
  };
}

/** @param state after a block @returns the root that the block's header carries; the head itself is no part of it */
export function stateRoot(state: LedgerState): Hash {
  return merkleRoot(stateLeaves(state));
}

/** @param state after a block @returns its leaves under the root, one a fact */
export function stateLeaves(state: LedgerState): readonly Uint8Array[] {
  return [
    encode(["state", state.height, state.nextInterval]),
    encode(["office", cborOffice(state.office)]),
    ...cborMembers(state).map((entry) => encode(["member", entry])),
    ...state.orders.map((order) => encode(["order", cborStandingOrder(order)])),
    ...moneyLeaves(state.money),
    ...state.policies.map(({ policy, signature }) =>
      encode(["policy", policy.version, cborHash(policyHash(policy)), signature]),
    ),
    ...state.bids.map((standing) => encode(["bid", cborStandingBid(standing)])),
    ...governanceLeaves(state),
    ...(state.rules === null ? [] : [encode(["rules", cborRulesRecord(state.rules)])]),
    ...(state.successions === null ? [] : [encode(["successions", cborSuccessions(state.successions)])]),
    ...(state.payments.length === 0 ? [] : [encode(["payments", cborOpenPayments(state.payments)])]),
    ...(state.records === null ? [] : [encode(["records", REGISTER.write(state.records)])]),
    ...(state.main === null ? [] : [encode(["main", cborMainState(state.main)])]),
    ...(state.council === null ? [] : [encode(["council", cborCouncil(state.council)])]),
    ...(state.accounts ? [encode(["accounts", cborAccountsRecord(state.accounts)])] : []),
    ...(state.grid === null ? [] : [encode(["grid", cborGridState(state.grid)])]),
    ...(state.cuts ? [encode(["cuts", CUT_RECORD.write(state.cuts)])] : []),
  ];
}

/** @param state after a block @returns its canonical bytes, as stored */
export function encodeState(state: LedgerState): Uint8Array {
  const { rules, successions } = state;
  const fields = [
    state.height,
    cborHash(state.head),
    state.nextInterval,
    cborOffice(state.office),
    cborMembers(state),
    state.orders.map(cborStandingOrder),
    cborMoney(state.money),
    state.policies.map(cborSignedPolicy),
    state.bids.map(cborStandingBid),
    cborGovernance(state),
  ];
  return encode(
    withAdded(
      fields,
      rules && cborRulesRecord(rules),
      successions && cborSuccessions(successions),
      cborOpenPayments(state.payments),
      state.records && REGISTER.write(state.records),
      state.main && cborMainState(state.main),
      state.council && cborCouncil(state.council),
      state.accounts ? cborAccountsRecord(state.accounts) : null,
      state.grid && cborGridState(state.grid),
      state.cuts ? CUT_RECORD.write(state.cuts) : null,
    ),
  );
}

/** @param encoded bytes from the store @returns the state, or why they are not one */
export function readState(encoded: Uint8Array): Verdict<LedgerState, DecodeRefusal> {
  return decode(encoded, stateDecoder, MAX_KEPT_STATE_BYTES);
}

function cborOffice(office: OfficeRecord | null): Cbor {
  if (office === null) return null;
  const { kind, height: since, round: mandated, signedBy } = office.mandate;
  return [
    memberIdBytes(office.dso),
    office.term,
    office.blocksInTerm,
    [kind, since, mandated, signedBy.map(memberIdBytes)],
  ];
}

const fieldsDecoder = grownTuple(
  10,
  count(),
  hash,
  interval,
  nullable(officeDecoder),
  list(memberStateDecoder, MAX_KEYS),
  list(standingOrderDecoder, 1_000),
  moneyDecoder,
  list(signedPolicy, MAX_POLICIES),
  list(standingBidDecoder, MAX_STANDING_BIDS),
  governanceDecoder,
  nullable(rulesRecordDecoder),
  nullable(successionsDecoder),
  openPaymentsDecoder,
  nullable(REGISTER.read),
  nullable(mainStateDecoder),
  nullable(councilDecoder),
  nullable(accountsRecordDecoder),
  nullable(gridStateDecoder),
  nullable(CUT_RECORD.read),
);

function stateDecoder(value: unknown): LedgerState {
  const [at, head, nextInterval, office, members, orders, money, policies, bids, ...rest] =
    fieldsDecoder(value);
  const [governance, rules, successions, payments, records, main, council, accounts, grid, cuts] = rest;
  return {
    height: height(at),
    head,
    nextInterval,
    office,
    members: new Map(members),
    orders,
    money,
    policies,
    bids,
    grid,
    council,
    payments,
    main,
    rules,
    successions,
    records,
    ...(accounts && { accounts }),
    ...(cuts && { cuts }),
    ...governance,
  };
}

function officeDecoder(value: unknown): OfficeRecord {
  const [dso, termCount, blocksInTerm, mandate] = tuple(
    memberDecoder,
    count(),
    count(),
    mandateDecoder,
  )(value);
  return { dso, term: term(termCount), blocksInTerm, mandate };
}

function mandateDecoder(value: unknown): OfficeMandate {
  const [kind, since, mandated, signedBy] = tuple(
    oneOf(MANDATE_KINDS),
    count(),
    nullable(count()),
    list(memberDecoder, 1_000),
  )(value);
  return { kind, height: height(since), round: mandated === null ? null : round(mandated), signedBy };
}
