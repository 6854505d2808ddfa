/**
 * The table of the parts of the ledger state. A field of the state does not compile until its row states its place in
 * the encoding, the protocol version that it needs, its encoding, and its leaves under the state root.
 *
 * @source docs/reference/protocol/formats.md, "Blocks"
 */

import { cborHash, count, encode, interval, list, nullable } from "../../codec.ts";
import type { CouncilFacts, NamedCriticalFacts } from "../../council/council.ts";
import { cborCouncil, councilDecoder } from "../../council/councilCodec.ts";
import { cborGridState, type GridFacts, gridStateDecoder } from "../../grid/gridState.ts";
import type { Hash } from "../../hash.ts";
import { cborMoney, type Money, moneyDecoder, moneyLeaves } from "../../market/accounts.ts";
import {
  cborStandingBid,
  MAX_STANDING_BIDS,
  type StandingBid,
  standingBidDecoder,
} from "../../market/bid.ts";
import type { StandingOrder } from "../../market/curtail.ts";
import { cborOpenPayments, type OpenPayment, openPaymentsDecoder } from "../../market/payment.ts";
import {
  cborPublishedSeries,
  MAX_SERIES,
  publishedSeriesDecoder,
  type SeriesFacts,
} from "../../market/priceSeries.ts";
import type { MemberId } from "../../membership/address.ts";
import { FIRST_RELEASE, SINCE, UPGRADES_SINCE } from "../../membership/contracts.ts";
import {
  cborSignedPolicy,
  MAX_POLICIES,
  policyHash,
  type SignedPolicy,
  signedPolicy,
} from "../../membership/policy.ts";
import { MAX_KEYS } from "../../membership/rosterDelta.ts";
import { DIGEST, type Form, listOf, MEMBER, orAbsent, orNull, plain } from "../../records/form.ts";
import { INQUIRIES, type InquiryFacts } from "../../records/inquiry.ts";
import { REGISTER, type RecordsFacts } from "../../records/register.ts";
import { type AccountsRecord, accountsRecordDecoder, cborAccountsRecord } from "../../site/accountsRecord.ts";
import { DISCONNECTION_RECORD, type DisconnectionRecord } from "../../site/disconnectionRecord.ts";
import { type Height, height, type IntervalIndex } from "../../units.ts";
import { GOVERNANCE, type Governance, governanceLeaves } from "./governance.ts";
import { cborMainState, type MainState, mainStateDecoder } from "./mainState.ts";
import { cborMembers, type MemberState, memberStateDecoder } from "./memberState.ts";
import { cborOffice, type OfficeRecord, officeDecoder } from "./officeRecord.ts";
import { cborStandingOrder, standingOrderDecoder } from "./orderCodec.ts";
import type { PlacedPart } from "./partTable.ts";
import {
  cborProtocolVersionRecord,
  type ProtocolVersionFacts,
  protocolVersionRecordDecoder,
} from "./protocolVersion.ts";
import { REGION_FORM, type RegionFacts } from "./regionState.ts";
import { cborSuccessions, type KeyFacts, successionsDecoder } from "./successions.ts";
import { TREASURER, type Treasurer } from "./treasurer.ts";

/** Everything the next block is computed from. */
export type LedgerState = Governance &
  GridFacts &
  ProtocolVersionFacts &
  CouncilFacts &
  NamedCriticalFacts &
  RecordsFacts &
  InquiryFacts &
  SeriesFacts &
  RegionFacts &
  KeyFacts & {
    readonly height: Height;
    /** The hash of the block at `height`, or the zero hash at the genesis. */
    readonly head: Hash;
    /** The interval that the next block begins with. */
    readonly nextInterval: IntervalIndex;
    /** Null before block 1. */
    readonly office: OfficeRecord | null;
    readonly members: ReadonlyMap<MemberId, MemberState>;
    /** Curtailment orders for intervals that are not yet settled. */
    readonly orders: readonly StandingOrder[];
    readonly money: Money;
    /**
     * Current and future policies, past ones that corrections may need, and always the newest. Sorted in the
     * order of deployment.
     */
    readonly policies: readonly SignedPolicy[];
    /** Bids that have not expired, sorted by member and then by side. A member has at most one per side. */
    readonly bids: readonly StandingBid[];
    /** Payments that can still be reversed, oldest first. */
    readonly payments: readonly OpenPayment[];
    /** Null if there is no main meter. */
    readonly main: MainState | null;
    /** Absent until a site's first `accounts` transaction. */
    readonly accounts?: AccountsRecord;
    /**
     * Absent until a metering point is protected, or its credit is tracked under a policy with disconnection
     * terms.
     */
    readonly cuts?: DisconnectionRecord;
    /** Absent until a gateway has claimed the street's accounts. */
    readonly treasurer?: Treasurer;
    /** A secret of the members, without which no guess can be tested against the state root. Absent before version 6. */
    readonly salt?: Hash;
  };

/** The state as it is encoded: the fields of {@link Governance} share one place, and have a table of their own. */
export type StateParts = Omit<LedgerState, keyof Governance> & { readonly governance: Governance };

/** One row of {@link STATE_PARTS}. */
export type StatePart<Value> = PlacedPart<Value> & {
  /** The protocol version that a release must know to read a state in which this part is not written as null. */
  readonly protocolVersion: number;
  /** Returns the part's leaves under the state root, one for each fact. The leaves follow the order of the places. */
  readonly leaves: (value: Value, state: LedgerState) => readonly Uint8Array[];
};

/** Every part of the state. */
export const STATE_PARTS: { readonly [Name in keyof Required<StateParts>]: StatePart<StateParts[Name]> } = {
  height: {
    place: 0,
    protocolVersion: FIRST_RELEASE,
    ...plain((value) => height(count()(value))),
    leaves: (at, { nextInterval }) => [encode(["state", at, nextInterval])],
  },
  // The head is the hash of the header that carries the root, so the root cannot cover it.
  head: { place: 1, protocolVersion: FIRST_RELEASE, ...DIGEST, leaves: () => [] },
  // The leaf of the height covers the next interval too.
  nextInterval: { place: 2, protocolVersion: FIRST_RELEASE, ...plain(interval), leaves: () => [] },
  office: {
    place: 3,
    protocolVersion: FIRST_RELEASE,
    write: cborOffice,
    read: nullable(officeDecoder),
    leaves: (office) => [encode(["office", cborOffice(office)])],
  },
  members: {
    place: 4,
    protocolVersion: FIRST_RELEASE,
    write: (members) => cborMembers({ members }),
    read: (value) => new Map(list(memberStateDecoder, MAX_KEYS)(value)),
    leaves: (members) => cborMembers({ members }).map((entry) => encode(["member", entry])),
  },
  orders: {
    place: 5,
    protocolVersion: FIRST_RELEASE,
    ...leafForEach("order", { write: cborStandingOrder, read: standingOrderDecoder }, 1_000),
  },
  money: {
    place: 6,
    protocolVersion: FIRST_RELEASE,
    write: cborMoney,
    read: moneyDecoder,
    leaves: moneyLeaves,
  },
  policies: {
    place: 7,
    protocolVersion: FIRST_RELEASE,
    ...listOf({ write: cborSignedPolicy, read: signedPolicy }, MAX_POLICIES),
    leaves: (policies) =>
      policies.map(({ policy, signature }) =>
        encode(["policy", policy.version, cborHash(policyHash(policy)), signature]),
      ),
  },
  bids: {
    place: 8,
    protocolVersion: FIRST_RELEASE,
    ...leafForEach("bid", { write: cborStandingBid, read: standingBidDecoder }, MAX_STANDING_BIDS),
  },
  governance: { place: 9, protocolVersion: FIRST_RELEASE, ...GOVERNANCE, leaves: governanceLeaves },
  rules: {
    place: 10,
    protocolVersion: UPGRADES_SINCE,
    ...leafUnlessNull(
      "rules",
      orNull({ write: cborProtocolVersionRecord, read: protocolVersionRecordDecoder }),
    ),
  },
  successions: {
    place: 11,
    protocolVersion: SINCE.successors,
    ...leafUnlessNull("successions", orNull({ write: cborSuccessions, read: successionsDecoder })),
  },
  payments: {
    place: 12,
    protocolVersion: SINCE.payments,
    ...leafUnlessNull("payments", { write: cborOpenPayments, read: openPaymentsDecoder }),
  },
  records: { place: 13, protocolVersion: SINCE.records, ...leafUnlessNull("records", orNull(REGISTER)) },
  main: {
    place: 14,
    protocolVersion: SINCE.points,
    ...leafUnlessNull("main", orNull({ write: cborMainState, read: mainStateDecoder })),
  },
  council: {
    place: 15,
    protocolVersion: SINCE.council,
    ...leafUnlessNull("council", orNull({ write: cborCouncil, read: councilDecoder })),
  },
  accounts: {
    place: 16,
    protocolVersion: SINCE.accounts,
    ...leafUnlessNull("accounts", orAbsent({ write: cborAccountsRecord, read: accountsRecordDecoder })),
  },
  grid: {
    place: 17,
    protocolVersion: SINCE.grid,
    ...leafUnlessNull("grid", orNull({ write: cborGridState, read: gridStateDecoder })),
  },
  cuts: {
    place: 18,
    protocolVersion: SINCE.accounts,
    ...leafUnlessNull("cuts", orAbsent(DISCONNECTION_RECORD)),
  },
  series: {
    place: 19,
    protocolVersion: SINCE.tariffs,
    ...leafUnlessNull(
      "series",
      orAbsent(listOf({ write: cborPublishedSeries, read: publishedSeriesDecoder }, MAX_SERIES)),
    ),
  },
  namedCritical: {
    place: 20,
    protocolVersion: SINCE.namedCritical,
    ...leafUnlessNull("critical", orAbsent(listOf(MEMBER, MAX_KEYS))),
  },
  inquiries: {
    place: 21,
    protocolVersion: SINCE.inquiries,
    ...leafUnlessNull("inquiries", orAbsent(INQUIRIES)),
  },
  treasurer: {
    place: 22,
    protocolVersion: SINCE.treasurer,
    ...leafUnlessNull("treasurer", orAbsent(TREASURER)),
  },
  salt: { place: 23, protocolVersion: SINCE.publicTotals, ...leafUnlessNull("salt", orAbsent(DIGEST)) },
  region: {
    place: 24,
    protocolVersion: SINCE.regionLink,
    ...leafUnlessNull("region", orAbsent(REGION_FORM)),
  },
};

type Encoding<Value> = Form<Value> & { readonly leaves: (value: Value) => readonly Uint8Array[] };

/** Encodes a list that has one leaf for each entry. */
function leafForEach<Entry>(name: string, form: Form<Entry>, max: number): Encoding<readonly Entry[]> {
  return {
    ...listOf(form, max),
    leaves: (entries) => entries.map((entry) => encode([name, form.write(entry)])),
  };
}

/** Encodes a part that has one leaf while it is in use. An unused part does not affect the root. */
function leafUnlessNull<Value>(name: string, form: Form<Value>): Encoding<Value> {
  const leaves = (value: Value): readonly Uint8Array[] => {
    const written = form.write(value);
    return written === null ? [] : [encode([name, written])];
  };
  return { ...form, leaves };
}
