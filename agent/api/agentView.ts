/**
 * The interfaces that a running agent implements for the local API. The request and response bodies are
 * declared in the other files of agent/api.
 */

import type { Hash } from "../core/hash.ts";
import type { SignedTransaction } from "../core/ledger/state/transaction.ts";
import type { Height } from "../core/units.ts";
import type { Verdict } from "../core/verdict.ts";
import type { FrameSet } from "../ports/frameStore.ts";
import type { StoredBlock } from "../ports/ledgerStore.ts";
import type { ProfileQuery, ProfileSample } from "../ports/profileStore.ts";
import type { BidRequest, BidsView } from "./bids.ts";
import type { BlockRange } from "./blocks.ts";
import type { ChangesApi } from "./changes.ts";
import type { CopiesApi } from "./copies.ts";
import type { DsoView, EvidenceView, SwapRequest, TransactionView } from "./governance.ts";
import type { GridView, OfferRequest, RestrictionRequest } from "./grid.ts";
import type { HealthChange } from "./health.ts";
import type { LedgerHistory } from "./history.ts";
import type { IntervalView } from "./interval.ts";
import type { AccountsView, PoliciesView } from "./money.ts";
import type { PricesApi } from "./priceQueue.ts";
import type { RecordsApi } from "./records.ts";
import type { RecoveryApi } from "./recovery.ts";
import type { UploadFilesApi } from "./region.ts";
import type { StatusView } from "./status.ts";
import type { StreetInfoView } from "./streetInfo.ts";
import type { SurplusApi } from "./surplus.ts";
import type { TariffView } from "./tariff.ts";
import type { TreasurerApi } from "./treasurer.ts";
import type { UploadConsentApi } from "./uploadNotices.ts";
import type { VotesApi } from "./votes.ts";

/** Two texts that change with what a dashboard shows: one with each sample of the meters, and one with the rest. */
export type StatusDigest = { readonly samples: string; readonly rest: string };

/** Everything that the local API needs from the agent. */
export interface AgentView {
  status(): Promise<StatusView>;
  /** Tells cheaply whether a dashboard needs a new status, unless only a fault has changed. */
  statusDigest(): Promise<StatusDigest>;
  /** Returns the part of the status that a new sample changes. */
  meterStatus(): Pick<StatusView, "now" | "meters">;
  /** Returns the intervals that the block settled, in order, or null if there is no such block. */
  intervals(height: Height): Promise<readonly IntervalView[] | null>;
  block(height: Height): Promise<StoredBlock | null>;
  /** Returns as many blocks from the start of the range as fit in one response. */
  blocks(range: BlockRange): Promise<readonly StoredBlock[]>;
  /**
   * Returns the raw frames that one of this gateway's readings was decoded from, or null if they are no
   * longer stored.
   */
  frames(framesHash: Hash): Promise<FrameSet | null>;
  /**
   * Returns samples of this household's load profile, oldest first, or null if the gateway does not record
   * one.
   */
  profile(query: ProfileQuery): Promise<readonly ProfileSample[] | null>;
  readonly history: LedgerHistory;
  readonly grid: GridApi;
  readonly governance: GovernanceApi;
  readonly changes: ChangesApi;
  readonly bids: BidApi;
  readonly votes: VotesApi;
  readonly money: MoneyApi;
  readonly treasurer: TreasurerApi;
  readonly copies: CopiesApi;
  /** Lets a restored gateway that has found no neighbour vote again. */
  continueAlone(): Promise<Verdict<null>>;
  /** Absent if the agent cannot take part in a requested recovery. */
  readonly recovery?: RecoveryApi;
  readonly prices: PricesApi;
  readonly surplus: SurplusApi;
  readonly uploadConsent: UploadConsentApi;
  /** Returns the records API, or a refusal if the street does not keep records. */
  records(): Promise<Verdict<RecordsApi>>;
  /** Returns the operations for upload files, or a refusal if this agent cannot build uploads. */
  uploadFiles(): Promise<Verdict<UploadFilesApi>>;
  /** Calls `listener` with the height of each committed block. Returns a function that unsubscribes it. */
  onCommit(listener: (height: Height) => void): () => void;
  /**
   * Calls `listener` when a fault begins or ends, and at once for each current fault. Returns a function that
   * unsubscribes it.
   */
  onHealthChange(listener: (change: HealthChange) => void): () => void;
}

/** The agent's operations for membership, voters and the election of the DSO. */
export interface GovernanceApi {
  dso(): Promise<DsoView>;
  charter(): Promise<StreetInfoView>;
  evidence(): Promise<readonly EvidenceView[]>;
  /**
   * Casts this gateway's DSO ballot for the current term.
   *
   * @param candidate name or address of a voter, or null to withdraw the ballot
   * @returns the transaction once it is stored durably, or null if there is no such voter
   * @throws ServiceError `TRANSACTIONS_WAITING`, `TRANSACTION_NOT_DURABLE`
   */
  castBallot(candidate: string | null): Promise<TransactionView | null>;
  /**
   * Registers that one of this gateway's meters was replaced during the current interval.
   *
   * @returns the transaction once it is stored durably, or the error code for why it would have no effect
   * @throws ServiceError `TRANSACTIONS_WAITING`, `TRANSACTION_NOT_DURABLE`
   */
  swapMeter(request: SwapRequest): Promise<Verdict<TransactionView>>;
  /**
   * Submits a transaction that the GridAdmin or another member has signed.
   *
   * @param inVain how to treat a transaction that will have no effect; pass `taken` if later transactions
   *   need its sequence number to be used up
   * @param enclosure the attachment of the transaction's file, which holds the plaintext names for its
   *   aliases
   * @returns the transaction once it is stored durably, or the reason for refusing it
   */
  take(
    signed: SignedTransaction,
    inVain?: "refused" | "taken",
    enclosure?: Uint8Array | null,
  ): Promise<Verdict<TransactionView>>;
}

/**
 * The agent's operations for grid services. The `place…` methods return and throw like {@link
 * BidApi.placeBid}.
 */
export interface GridApi {
  grid(): GridView;
  placeOffer(request: OfferRequest): Promise<Verdict<TransactionView>>;
  placeCondition(request: RestrictionRequest): Promise<Verdict<TransactionView>>;
}

/** The agent's operations for bids. */
export interface BidApi {
  bids(): BidsView;
  /**
   * Places, replaces or withdraws this gateway's bid.
   *
   * @param request must already be within the limits for a bid
   * @returns the transaction once it is stored durably, or the reason why it would have no effect
   * @throws ServiceError `TRANSACTIONS_WAITING`, `TRANSACTION_NOT_DURABLE`
   */
  placeBid(request: BidRequest): Promise<Verdict<TransactionView>>;
}

/** The agent's queries for policies and account balances. */
export interface MoneyApi {
  policies(): Promise<PoliciesView>;
  tariff(): Promise<TariffView>;
  accounts(): Promise<AccountsView>;
}
