/**
 * Answers the dashboard's queries about the past. Queries run one at a time in short time slices, so the
 * agent sees a single reader however many clients there are. Sums come from the agent's daily totals, or from
 * blocks where there are no totals.
 */

import type {
  CommunityTradesView,
  LinesView,
  PeriodSums,
  PostingsView,
  ProofView,
  StreetView,
  SumsView,
} from "../../api/household/accounts.ts";
import type { IntervalRange } from "../../api/household/endpoints.ts";
import type { ForecastView } from "../../api/household/forecast.ts";
import type { Bill } from "../../api/printed/bills.ts";
import { LruCache } from "../../base/lruCache.ts";
import { Turns } from "../../base/turns.ts";
import type { LineRef } from "../../core/ledger/reports/lineRef.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import { HouseholdSums } from "../../history/totals/householdTotals.ts";
import type { TotalsFiles } from "../../history/totals/totalsFiles.ts";
import { AppError } from "../failures/appError.ts";
import type { PostingSearch } from "./communityTimes.ts";
import { type LedgerApi, type LedgerHead, OwnLedger } from "./ownLedger.ts";
import { ownLines, ownProof } from "./ownLines.ts";
import { OwnTotals } from "./ownTotals.ts";
import { advanceBalances, type Balances, forecastOf } from "./streetForecast.ts";
import {
  addPostings,
  addStreetTrades,
  advance,
  advanceSums,
  type StreetTrades,
  streetTradesView,
  type Tally,
} from "./tallies.ts";

/** The time slice of one query, after which the next query runs. */
const TURN_MS = 500;
/** Allows two queued queries for each client that can hold an event stream. */
const MAX_WAITING = 400;
/** Enough for the days of ten years and some hourly sums. This takes about 5 MB. */
const MAX_SUMS = 5_000;
/** Enough for today and the most recent intervals. */
const MAX_STREET_TRADES = 6;

export type LedgerQueriesModules = {
  readonly agent: LedgerApi;
  readonly totals: TotalsFiles;
  /** Reads the bills that the gateway has received under one of its household's keys. */
  bills(keys: ReadonlySet<string>): Promise<readonly Bill[]>;
  /**
   * Returns the ledger's context and head.
   *
   * @throws AgentError if the agent or the genesis is unavailable
   */
  standing(): Promise<{ readonly context: LedgerContext; readonly head: LedgerHead }>;
};

/**
 * Queues history queries and caches their partial sums. Each query may throw `ApiError`, or `AppError`
 * with `PAGE_BUSY` or `PAGE_BOOKS_UNREADABLE`.
 */
export class LedgerQueries {
  readonly #modules: LedgerQueriesModules;
  readonly #turns = new Turns();
  #waiting = 0;
  #ledger: OwnLedger | null = null;
  /** The chain id and household name that the cached sums belong to. */
  #of = "";
  #sums = new LruCache<string, Tally<HouseholdSums>>(MAX_SUMS);
  #posted = new LruCache<string, Tally<bigint>>(MAX_SUMS);
  #streetTrades = new LruCache<string, Tally<StreetTrades>>(MAX_STREET_TRADES);
  #balances: Balances = { from: 0, wh: [] };
  #postings: PostingSearch = { upTo: null, postings: [] };

  constructor(modules: LedgerQueriesModules) {
    this.#modules = modules;
  }

  sums(boundaries: readonly number[]): Promise<SumsView> {
    return this.#inTurn(async (ledger, atMs) => {
      const periods: PeriodSums[] = [];
      const totals = new OwnTotals(this.#modules.totals, ledger);
      let isComplete = true;
      for (const [at, to] of boundaries.slice(1).entries()) {
        const tally = this.#tallyOf(boundaries[at] ?? to, to);
        if (!(await advanceSums(ledger, totals, tally, { to, atMs }))) isComplete = false;
        periods.push(tally.value.view());
      }
      return { schema: "edso.household-sums/1", periods, isComplete };
    });
  }

  communityTrades(boundaries: readonly number[]): Promise<CommunityTradesView> {
    return this.#inTurn(async (ledger, atMs) => {
      // Only Money needs the billing code.
      const { unbilledCommunityTimes } = await import("./communityTimes.ts");
      const household = { keys: ledger.keys, bills: () => this.#modules.bills(ledger.keys) };
      const times = await unbilledCommunityTimes(await ledger.states(), household, this.#postings);
      const totals = new OwnTotals(this.#modules.totals, ledger);
      const view = { pending: [] as string[], takenOut: [] as string[] };
      let isComplete = true;

      for (const kind of ["pending", "takenOut"] as const)
        for (const period of periodsBetween(boundaries)) {
          let amount = 0n;
          for (const { from, to } of partsWithin(times[kind], period)) {
            const tally = this.#tallyOf(from, to);
            if (!(await advanceSums(ledger, totals, tally, { to, atMs }))) isComplete = false;
            amount += tradedIn(tally.value);
          }
          view[kind].push(`${amount}`);
        }

      const { pending: amounts, takenOut } = view;
      return { schema: "edso.household-community-trades/1", amounts, takenOut, isComplete };
    });
  }

  postings(boundaries: readonly number[]): Promise<PostingsView> {
    return this.#inTurn(async (ledger, atMs) => {
      const totals = new OwnTotals(this.#modules.totals, ledger);
      const amounts: string[] = [];
      let isComplete = true;

      for (const { from, to } of periodsBetween(boundaries)) {
        const sums = this.#tallyOf(from, to);
        if (!(await advanceSums(ledger, totals, sums, { to, atMs }))) isComplete = false;

        // The totals count a posting as a payment, so only a period with payments needs its blocks.
        const posted = this.#posted.get(`${from}-${to}`) ?? { upTo: from, value: 0n };
        if (sums.value.coins.has("payment")) {
          if (!(await advance(ledger, posted, { to, atMs }, addPostings))) isComplete = false;
          this.#posted.set(`${from}-${to}`, posted);
        }
        amounts.push(`${posted.value}`);
      }

      return { schema: "edso.household-postings/1", amounts, isComplete };
    });
  }

  street({ from, to }: IntervalRange): Promise<StreetView> {
    return this.#inTurn(async (ledger, atMs) => {
      const tally = this.#streetTrades.get(`${from}-${to}`) ?? {
        upTo: from,
        value: { given: new Map(), heard: new Map() },
      };
      this.#streetTrades.set(`${from}-${to}`, tally);
      const isComplete = await advance(ledger, tally, { to, atMs }, addStreetTrades);
      return {
        schema: "edso.household-street/1",
        ...streetTradesView(tally.value, ledger.head.name),
        isComplete,
      };
    });
  }

  /** Returns the forecast for the 24 hours from `nowMs`, which is a time of the gateway's clock. */
  forecast(nowMs: number): Promise<ForecastView> {
    return this.#inTurn(async (ledger, atMs) => {
      const isComplete = await advanceBalances(ledger, this.#modules.totals, this.#balances, atMs);
      const forecast = forecastOf(this.#balances, ledger.context.genesis, nowMs);
      return { schema: "edso.household-forecast/1", ...forecast, isComplete };
    });
  }

  lines(period: IntervalRange): Promise<LinesView> {
    return this.#inTurn((ledger, atMs) => ownLines(ledger, period, atMs));
  }

  proof(ref: LineRef): Promise<ProofView | null> {
    return this.#inTurn((ledger) => ownProof(ledger, this.#modules.agent, ref));
  }

  #tallyOf(from: number, to: number): Tally<HouseholdSums> {
    const tally = this.#sums.get(`${from}-${to}`) ?? { upTo: from, value: new HouseholdSums() };
    this.#sums.set(`${from}-${to}`, tally);
    return tally;
  }

  async #inTurn<Answer>(read: (ledger: OwnLedger, untilMs: number) => Promise<Answer>): Promise<Answer> {
    if (this.#waiting >= MAX_WAITING) throw new AppError("PAGE_BUSY");
    this.#waiting += 1;
    try {
      return await this.#turns.take(async () => read(await this.#followed(), performance.now() + TURN_MS));
    } finally {
      this.#waiting -= 1;
    }
  }

  /**
   * Returns the ledger reader, updated to the current head. The caches are cleared after a recovery or a rewind,
   * and when the ledger was downloaded again or now reaches further back.
   */
  async #followed(): Promise<OwnLedger> {
    const { standing, agent } = this.#modules;
    const { context, head } = await standing();
    const of = `${context.voters.chainId} ${head.name}`;
    if (this.#ledger === null || of !== this.#of || !(await this.#ledger.canFollow(head))) {
      this.#ledger = new OwnLedger(context, agent);
      this.#of = of;
      this.#streetTrades = new LruCache(MAX_STREET_TRADES);
      this.#sums = new LruCache(MAX_SUMS);
      this.#posted = new LruCache(MAX_SUMS);
      this.#balances = { from: 0, wh: [] };
      this.#postings = { upTo: null, postings: [] };
    }
    await this.#ledger.follow(head);
    return this.#ledger;
  }
}

/** Returns the change of the balance without payments and credits, which count whenever they were made. */
function tradedIn({ coins }: HouseholdSums): bigint {
  const traded = [...coins].filter(([kind]) => kind !== "payment" && kind !== "issued");
  return traded.reduce((sum, [, amount]) => sum + amount, 0n);
}

function periodsBetween(boundaries: readonly number[]): readonly IntervalRange[] {
  return boundaries.slice(1).map((to, at) => ({ from: boundaries[at] ?? to, to }));
}

function partsWithin(times: readonly IntervalRange[], period: IntervalRange): readonly IntervalRange[] {
  return times
    .map(({ from, to }) => ({ from: Math.max(from, period.from), to: Math.min(to, period.to) }))
    .filter(({ from, to }) => from < to);
}
