/** A fake agent that reports the values that a test gives it. */

import type { AgentView, BidApi, GovernanceApi, MoneyApi } from "../../../agent/api/agentView.ts";
import type { BidRequest, BidsView } from "../../../agent/api/bids.ts";
import type { BlockRange } from "../../../agent/api/blocks.ts";
import type { DsoView, EvidenceView, SwapRequest, TransactionView } from "../../../agent/api/governance.ts";
import type { FaultView, HealthView } from "../../../agent/api/health.ts";
import type { LedgerHistory } from "../../../agent/api/history.ts";
import type { IntervalView } from "../../../agent/api/interval.ts";
import type { AccountsView, PoliciesView } from "../../../agent/api/money.ts";
import type { StatusView } from "../../../agent/api/status.ts";
import type { StreetInfoView } from "../../../agent/api/streetInfo.ts";
import type { SurplusApi, SurplusView } from "../../../agent/api/surplus.ts";
import type { TariffView } from "../../../agent/api/tariff.ts";
import type { VotesApi } from "../../../agent/api/votes.ts";
import type { Code } from "../../../agent/codes/codes.ts";
import { type Hash, ZERO_HASH } from "../../../agent/core/hash.ts";
import type { SignedTransaction } from "../../../agent/core/ledger/state/transaction.ts";
import { type Height, height } from "../../../agent/core/units.ts";
import { accept, type Refusal, reject } from "../../../agent/core/verdict.ts";
import type { FrameSet } from "../../../agent/ports/frameStore.ts";
import type { StoredBlock } from "../../../agent/ports/ledgerStore.ts";
import type { ProfileQuery, ProfileSample } from "../../../agent/ports/profileStore.ts";
import { fault } from "../../../agent/services/health/fault.ts";

/** Returns a hash that shows the height. */
export function hashAt(at: number): Hash {
  return String(at).padStart(64, "0") as Hash;
}

/** Returns a status with every field, for a ledger of that height. */
export function statusAt(at: number): StatusView {
  return {
    schema: "edso.status/1",
    version: "0.1.0",
    name: "dep1",
    address: "meter1aaa.street.grid1bbb",
    microgrid: { id: "street", chainId: hashAt(0), mode: "islanded" },
    epoch: { number: 0, chainId: hashAt(0), recovery: null },
    now: "2026-01-01T00:00:00.000Z",
    health: { verdict: "ok", faults: [] },
    clock: "synchronised",
    notices: [],
    neighbours: [],
    routes: { spansNetworks: false, dependsOn: [] },
    confirmedBy: [],
    homes: [],
    surplus: SURPLUS_OFF,
    reach: [],
    rules: {
      inForce: { edition: 6, fromHeight: 0 },
      coming: null,
      known: 6,
      needsUpdate: false,
      outdated: [],
    },
    participation: "voter",
    observesBecause: null,
    observesCode: null,
    hindrances: [],
    bft: false,
    voters: { total: 3, quorum: 2, connected: 2 },
    ledger: { height: at, head: hashAt(at), lastInterval: at === 0 ? null : 100 + at, base: 0 },
    agreement: { height: at + 1, round: 0, since: "2026-01-01T00:00:00.000Z" },
    settlement: { state: "settling", since: null, unsettledIntervals: 0 },
    sync: { behindBy: 0, source: null, since: "2026-01-01T00:00:00.000Z" },
    office: {
      dso: "meter1aaa",
      dsoName: "dep1",
      term: 2,
      sinceHeight: 3,
      mandate: { kind: "recall", height: 3, round: 1, signedBy: ["dep2", "dep3"] },
    },
    meters: [
      {
        role: "generation",
        definition: "sdm120",
        unitId: 1,
        state: "measured",
        reason: null,
        activePowerW: -1200,
        answeredBy: null,
        sampleAgeSeconds: 2,
      },
      {
        role: "consumption",
        definition: "sdm630",
        unitId: 2,
        state: "missing",
        reason: "timeout",
        activePowerW: null,
        answeredBy: null,
        sampleAgeSeconds: null,
      },
    ],
    curtailment: { orders: [], actuators: [] },
    outboxReadings: 1,
    gossip: [{ channel: "readings", verdict: "accept", messages: 7 }],
    refusals: [{ code: "BAD_SIGNATURE", count: 3 }],
  };
}

/** Returns the health of a gateway with these faults, worst first. Each is given as its severity, code and subject. */
export function healthWith(
  ...faults: readonly (readonly [FaultView["severity"], Code, string?])[]
): HealthView {
  const worst = faults[0]?.[0] ?? "info";
  return {
    verdict: worst === "info" ? "ok" : worst,
    faults: faults.map(([severity, code, subject = null]) => ({
      ...fault(code, severity, { subject }),
      since: "2025-12-31T23:31:00.000Z",
    })),
  };
}

/** Returns the only interval of the block at that height. It has one trade. */
export function intervalAtHeight(at: number): IntervalView {
  const energies = { generatedWh: 500, consumedWh: 200, positionWh: 300, curtailedWh: 0, missing: false };
  return {
    schema: "edso.interval/2",
    height: at,
    interval: 100 + at,
    dso: "meter1aaa",
    term: 1,
    members: [{ name: "dep1", address: "meter1aaa", ...energies, soldWh: at * 10, boughtWh: 0, order: null }],
    trades: [{ from: "dep1", to: "dep2", wh: at * 10 }],
    signal: { excessWh: 300, deficitWh: at * 10, unmetWh: 0, unsoldWh: 300 - at * 10 },
    stop: "no-deficit",
    settlement: null,
  };
}

/** A street that is about to change its protocol version. */
export const STREET_INFO: StreetInfoView = {
  schema: "edso.charter/1",
  chainId: ZERO_HASH,
  height: 8,
  rules: {
    inForce: { edition: 1, fromHeight: 1 },
    coming: { edition: 2, fromHeight: 20 },
    known: 2,
    needsUpdate: false,
    outdated: [],
  },
  gridAdmin: { key: "02".repeat(33), successor: null },
  regulator: { key: "03".repeat(33), successor: null },
  gridAdminLine: [],
  nextAdminSequence: 2,
  members: [],
};

/** A DSO in the second term, which began with a recall. */
export const DSO: DsoView = {
  schema: "edso.dso/1",
  office: {
    name: "dep2",
    term: 2,
    blocksInTerm: 3,
    termMax: 96,
    sinceHeight: 5,
    mandate: { kind: "recall", height: 5, round: 1, signedBy: ["dep1", "dep2", "dep3"] },
  },
  candidates: [
    { name: "dep2", ballots: 0, absent: 0, place: "incumbent" },
    { name: "dep1", ballots: 2, absent: 0, place: "candidate" },
    { name: "dep3", ballots: 0, absent: 40, place: "candidate" },
    { name: "dep4", ballots: 0, absent: 0, place: "named-by-evidence" },
  ],
  ownBallot: "dep1",
  withoutVote: [{ name: "dep5", because: "suspended" }],
  pending: { change: "admit dep6", activeAt: 10 },
  nextAdminSequence: 3,
};
/** A policy in force. */
export const POLICIES: PoliciesView = {
  schema: "edso.policies/1",
  regulator: `02${"ab".repeat(32)}`,
  intervalMs: 900_000,
  nextInterval: 1_007,
  inForce: 2,
  policies: [
    {
      version: 2,
      hash: "11".repeat(32),
      from: 1_000,
      to: 2_000,
      pricing: "schedule",
      prices: [
        { from: 1_000, trade: "200000", supplierSells: "300000", supplierBuys: "80000" },
        { from: 1_500, trade: "250000", supplierSells: "350000", supplierBuys: "80000" },
      ],
      floor: "50000",
      cap: "400000",
      feedInLimitWh: null,
      creditLimit: "10000000",
      creditLimits: [{ member: "dep1", limit: "0" }],
      fee: "3000",
      supplierFuel: "grid-mix",
      mixTarget: [{ fuel: "solar", permille: 600 }],
      carbon: { grams: [{ fuel: "grid-mix", gramsPerKwh: 400 }], rate: "50000" },
      connectionRatings: [{ member: "dep1", ratingW: 4_000 }],
    },
  ],
};
/** The prices of a street without a currency. */
export const TARIFF: TariffView = {
  schema: "edso.tariff/1",
  street: "our-street",
  mode: "grid-tied",
  isSite: false,
  intervalMs: POLICIES.intervalMs,
  nextInterval: POLICIES.nextInterval,
  protocolVersion: 5,
  currency: null,
  timeZone: null,
  supplierPaidBy: null,
  steps: [],
  policies: [],
};

/** The surplus signal of a household that has not turned it on. */
export const SURPLUS_OFF: SurplusView = {
  schema: "edso.surplus/1",
  consent: { claims: false, sharesPower: false },
  fixed: [],
  streetSpareW: null,
  ownSpareW: null,
  grantW: 0,
  importW: 0,
  reason: "off",
  devices: [],
  neighbours: { heard: 0, claiming: 0 },
};

/** Two members and their balances. */
export const ACCOUNTS: AccountsView = {
  schema: "edso.accounts/1",
  height: 7,
  issued: "5000000",
  accounts: [
    { account: "meter1aaa", name: "dep1", balance: "5200001", mayBuy: true },
    { account: "meter1bbb", name: "dep2", balance: "-200002", mayBuy: false },
    { account: "fees", name: "fees", balance: "1", mayBuy: null },
  ],
};
/** One piece of evidence of each kind. */
export const EVIDENCE: readonly EvidenceView[] = [
  {
    schema: "edso.evidence/1",
    offender: "dep4",
    kind: "votes",
    place: 7,
    provenAt: 8,
    reportedBy: "dep1",
    digests: [hashAt(1), hashAt(2)],
  },
  {
    schema: "edso.evidence/1",
    offender: "dep5",
    kind: "readings",
    place: 1_007,
    provenAt: 8,
    reportedBy: "dep2",
    digests: [hashAt(3), hashAt(4)],
  },
];

/** An auction in which two members bid, one of them this gateway. */
export const BIDS: BidsView = {
  schema: "edso.bids/1",
  own: "dep1",
  nextInterval: 1_007,
  pricing: { kind: "auction", floor: "50000", cap: "400000" },
  bids: [
    {
      member: "dep1",
      side: "sell",
      limit: "150000",
      capWh: 2_000,
      from: 1_000,
      to: null,
      area: null,
      fuel: null,
    },
    {
      member: "dep2",
      side: "buy",
      limit: "212500",
      capWh: 500,
      from: 1_000,
      to: 1_100,
      area: "feeder-1",
      fuel: "solar",
    },
  ],
};

function transactionAt(sequence: number, signer: string, kind: string): TransactionView {
  return { schema: "edso.transaction/1", id: hashAt(sequence), signer, sequence, kind };
}

/** An agent whose ledger a test extends. */
export class FakeAgentView implements AgentView {
  /** If set, every query fails with this error. */
  failure: Error | null = null;
  /** If set, every transaction of another signer gets this refusal. */
  refusal: Refusal | null = null;
  /** Null if the gateway keeps no load profile. */
  points: readonly ProfileSample[] | null = null;
  readonly framesKept: FrameSet[] = [];
  readonly ballots: (string | null)[] = [];
  readonly swaps: SwapRequest[] = [];
  readonly taken: SignedTransaction[] = [];
  readonly governance: GovernanceApi = {
    dso: async () => DSO,
    charter: async () => STREET_INFO,
    evidence: async () => EVIDENCE,
    castBallot: async (candidate) => {
      if (this.failure !== null) throw this.failure;
      // There is one voter beside this gateway.
      if (candidate !== null && candidate !== "dep2") return null;
      this.ballots.push(candidate);
      return transactionAt(this.ballots.length, "dep1", "ballot");
    },
    swapMeter: async (request) => {
      if (this.failure !== null) throw this.failure;
      if (this.refusal !== null) return this.refusal;
      this.swaps.push(request);
      return accept(transactionAt(this.swaps.length, "dep1", "meter-swap"));
    },
    take: async (signed) => {
      if (this.refusal !== null) return this.refusal;
      this.taken.push(signed);
      const { signer, sequence, content } = signed.transaction;
      return accept(transactionAt(sequence, signer, content.kind));
    },
  };
  readonly changes: AgentView["changes"] = {
    list: () => ({ schema: "edso.changes/1", changes: [] }),
    settledList: async () => this.changes.list(),
    submit: async () => this.refusal ?? accept(this.changes.list()),
    withdraw: async () => this.changes.list(),
    markSeen: async () => this.refusal ?? accept(this.changes.list()),
  };
  readonly placed: BidRequest[] = [];
  readonly votes: VotesApi = {
    votes: async () => reject("SHARE_NONE"),
    propose: async () => reject("SHARE_NONE"),
    vote: async () => reject("SHARE_NONE"),
  };
  readonly grid: AgentView["grid"] = {
    grid: () => ({
      schema: "edso.grid/1",
      nextInterval: 1,
      intervalMs: 900_000,
      supplierKey: null,
      nextNumbers: { regulator: 1, supplier: 1 },
      supply: [],
      calls: [],
      plans: [],
      offers: [],
      barred: [],
      conditions: [],
      mix: [],
    }),
    placeOffer: async () => reject("GRID_NOT_ENTITLED"),
    placeCondition: async () => reject("GRID_NOT_ENTITLED"),
  };
  readonly bids: BidApi = {
    bids: () => BIDS,
    placeBid: async (request) => {
      if (this.failure !== null) throw this.failure;
      if (this.refusal !== null) return this.refusal;
      this.placed.push(request);
      return accept(transactionAt(this.placed.length, "dep1", "bid"));
    },
  };
  readonly prices: AgentView["prices"] = { queuePrices: async () => reject("PRICES_NOT_PUBLISHER") };
  surplus: SurplusApi = {
    advice: () => SURPLUS_OFF,
    consent: async () => reject("SURPLUS_CONSENT_FIXED"),
    claim: () => reject("SURPLUS_CLAIMS_OFF"),
    withdraw: () => SURPLUS_OFF,
    onAdvice: () => () => {},
  };
  readonly money: MoneyApi = {
    policies: async () => POLICIES,
    tariff: async () => TARIFF,
    accounts: async () => ACCOUNTS,
  };
  readonly #listeners = new Set<(at: Height) => void>();
  #head: number;

  constructor(head: number) {
    this.#head = head;
  }

  get listeners(): number {
    return this.#listeners.size;
  }

  commit(): void {
    this.#head += 1;
    for (const listener of this.#listeners) listener(height(this.#head));
  }

  async status(): Promise<StatusView> {
    if (this.failure !== null) throw this.failure;
    return statusAt(this.#head);
  }

  async intervals(at: Height): Promise<readonly IntervalView[] | null> {
    return this.#has(at) ? [intervalAtHeight(at)] : null;
  }

  readonly history: LedgerHistory = {
    stateAfter: async (at) => (this.#has(at) ? Uint8Array.of(2, at) : null),
    changeAbove: async (at) => (at < 2 ? { height: height(2), entry: Uint8Array.of(3) } : null),
    volumes: async () => [{ first: 1, last: 2, from: 101, to: 103 }],
    volume: async (first) => (first === 1 ? Uint8Array.of(4) : null),
  };

  async block(at: Height): Promise<StoredBlock | null> {
    if (!this.#has(at)) return null;
    return {
      height: at,
      blockHash: hashAt(at),
      block: Uint8Array.of(0, 255, at),
      certificate: Uint8Array.of(1),
    };
  }

  async blocks({ from, to }: BlockRange): Promise<readonly StoredBlock[]> {
    const stored = from <= to ? await this.block(from) : null;
    return stored === null ? [] : [stored, ...(await this.blocks({ from: height(from + 1), to }))];
  }

  readonly uploadConsent: AgentView["uploadConsent"] = async () => reject("SENDER_CONSENT");

  async uploadFiles(): ReturnType<AgentView["uploadFiles"]> {
    return reject("SENDER_LEDGER");
  }

  readonly continueAlone: AgentView["continueAlone"] = async () => reject("RESTORE_NOT_ALONE");

  readonly treasurer: AgentView["treasurer"] = {
    view: async () => ({
      schema: "edso.treasurer/1",
      self: "",
      ledger: "current",
      treasurer: null,
      isHandoverWaiting: false,
    }),
    record: async () => this.treasurer.view(),
    holders: async () => ({ schema: "edso.accounts-holders/1", names: [] }),
    copyBlock: async () => null,
  };

  copies: AgentView["copies"] = {
    own: () => ({ schema: "edso.own-copy/1", state: "no-code", copy: null, holders: [] }),
    copyNow: async () => this.copies.own(),
    homes: async () => ({ schema: "edso.copied-homes/1", homes: [] }),
    find: async () => null,
    block: async () => null,
  };

  async records(): ReturnType<AgentView["records"]> {
    return reject("RECORDS_NOT_PERMITTED");
  }

  async profile({ fromMs, toMs, limit }: ProfileQuery): Promise<readonly ProfileSample[] | null> {
    return this.points?.filter(({ atMs }) => atMs >= fromMs && atMs < toMs).slice(0, limit) ?? null;
  }

  async frames(framesHash: Hash): Promise<FrameSet | null> {
    return this.framesKept.find((set) => set.framesHash === framesHash) ?? null;
  }

  onCommit(listener: (at: Height) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  async statusDigest(): ReturnType<AgentView["statusDigest"]> {
    return { samples: JSON.stringify(this.sampled), rest: JSON.stringify(await this.status()) };
  }

  /** The meters after a sample that only the stream of the status reports. */
  sampled: StatusView["meters"] = [];

  meterStatus(): ReturnType<AgentView["meterStatus"]> {
    return { now: statusAt(this.#head).now, meters: this.sampled };
  }

  onHealthChange(): () => void {
    return () => {};
  }

  #has(at: Height): boolean {
    return at >= 1 && at <= this.#head;
  }
}
