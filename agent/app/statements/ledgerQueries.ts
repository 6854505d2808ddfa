/**
 * Answers the dashboard's queries about the past. Queries run one at a time in short time slices, so the
 * agent sees a single reader however many clients there are. Sums come from the agent's daily totals, or from
 * blocks where there are no totals.
 */

import type {
  BalanceView,
  LinesView,
  PeriodSums,
  ProofView,
  StreetView,
  SumsView,
} from "../../api/household/accounts.ts";
import type { IntervalRange, LinesQuery } from "../../api/household/endpoints.ts";
import type { ForecastView } from "../../api/household/forecast.ts";
import type { Bill } from "../../api/printed/bills.ts";
import { LruCache } from "../../base/lruCache.ts";
import { totalOf } from "../../base/totalOf.ts";
import { Turns } from "../../base/turns.ts";
import { AgentError, isAgentError } from "../../core/errors.ts";
import type { LineRef } from "../../core/ledger/reports/lineRef.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import { HouseholdSums } from "../../history/totals/householdTotals.ts";
import type { TotalsFiles } from "../../history/totals/totalsFiles.ts";
import { isOffLedger } from "../accounts/books/reservedTexts.ts";
import type { LedgerPayment } from "../accounts/street/currentBalance.ts";
import { AppError } from "../failures/appError.ts";
import type { OwnPast } from "./ownBalance.ts";
import { type LedgerApi, type LedgerHead, OwnLedger } from "./ownLedger.ts";
import { ownLines, ownProof } from "./ownLines.ts";
import { OwnTotals } from "./ownTotals.ts";
import { advanceBalances, type Balances, forecastOf } from "./streetForecast.ts";
import {
  addStreetTrades,
  advance,
  advancePayments,
  advanceSums,
  type StreetTrades,
  streetTradesView,
  type Tally,
} from "./tallies.ts";

/** The time slice of one query, after which the next query runs. */
const TURN_MS = 500;
/** Allows two queued queries for each client that can hold an event stream. */
const MAX_WAITING = 400;
/** Only an agent that fetches missed blocks overtakes a query this often. */
const MAX_TRIES = 3;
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
   * Returns the ledger's context and head. The head may be a moment old unless `isFresh` is set.
   *
   * @throws AgentError if the agent or the genesis is unavailable
   */
  standing(isFresh: boolean): Promise<{ readonly context: LedgerContext; readonly head: LedgerHead }>;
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
  #payments = new LruCache<string, Tally<LedgerPayment[]>>(MAX_SUMS);
  #streetTrades = new LruCache<string, Tally<StreetTrades>>(MAX_STREET_TRADES);
  #balances: Balances = { from: 0, wh: [] };

  constructor(modules: LedgerQueriesModules) {
    this.#modules = modules;
  }

  sums(boundaries: readonly number[]): Promise<SumsView> {
    return this.#inTurn(async (ledger, atMs) => {
      const past = this.#pastOf(ledger, atMs);
      const periods: PeriodSums[] = [];
      for (const [at, to] of boundaries.slice(1).entries()) {
        const period = { from: boundaries[at] ?? to, to };
        const sums = await past.sums(period);

        // The totals count a posting as a payment.
        const payments = sums.coins.has("payment") ? await past.payments(period) : [];
        const postings = payments.filter(({ reason }) => isOffLedger({ text: reason }));
        const posted = totalOf(postings, ({ amount }) => amount);
        periods.push({
          ...sums.view(),
          ...(posted !== 0n && { posted: `${posted}` }),
          ...((await ledger.isProvisional(period)) && { isProvisional: true }),
        });
      }
      return { schema: "edso.household-sums/1", periods, isComplete: past.isComplete() };
    });
  }

  balance(): Promise<BalanceView> {
    return this.#inTurn(async (ledger, atMs) => {
      // Only Money needs the billing code.
      const { ownBalance } = await import("./ownBalance.ts");
      const past = this.#pastOf(ledger, atMs);
      const view = await ownBalance(ledger, await this.#modules.bills(ledger.keys), past);
      return { schema: "edso.household-balance/1", ...view, isComplete: past.isComplete() };
    });
  }

  /** Returns the payments since the newest bill that one time slice finds. Later calls continue the search. */
  paymentsSinceBill(): Promise<readonly LedgerPayment[]> {
    return this.#inTurn(async (ledger, atMs) => {
      const { paymentsSinceBill } = await import("./ownBalance.ts");
      return paymentsSinceBill(ledger, await this.#modules.bills(ledger.keys), this.#pastOf(ledger, atMs));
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

  lines(query: LinesQuery): Promise<LinesView> {
    return this.#inTurn((ledger, atMs) => ownLines(ledger, query, atMs));
  }

  proof(ref: LineRef): Promise<ProofView | null> {
    return this.#inTurn((ledger) => ownProof(ledger, this.#modules.agent, ref));
  }

  /** Returns a reader that continues the cached tallies until `atMs`, and notes whether all of them got to their end. */
  #pastOf(ledger: OwnLedger, atMs: number): OwnPast & { isComplete(): boolean } {
    // Each reader of the totals moves only forwards in time.
    const totals = new OwnTotals(this.#modules.totals, ledger);
    const paymentTotals = new OwnTotals(this.#modules.totals, ledger);
    let isComplete = true;
    return {
      sums: async ({ from, to }) => {
        const tally = this.#sums.get(`${from}-${to}`) ?? { upTo: from, value: new HouseholdSums() };
        this.#sums.set(`${from}-${to}`, tally);
        if (!(await advanceSums(ledger, totals, tally, { to, atMs }))) isComplete = false;
        return tally.value;
      },
      payments: async ({ from, to }) => {
        const tally = this.#payments.get(`${from}-${to}`) ?? { upTo: from, value: [] };
        this.#payments.set(`${from}-${to}`, tally);
        if (!(await advancePayments(ledger, paymentTotals, tally, { to, atMs }))) isComplete = false;
        return tally.value;
      },
      isComplete: () => isComplete,
    };
  }

  async #inTurn<Answer>(read: (ledger: OwnLedger, untilMs: number) => Promise<Answer>): Promise<Answer> {
    if (this.#waiting >= MAX_WAITING) throw new AppError("PAGE_BUSY");
    this.#waiting += 1;
    try {
      return await this.#turns.take(() => this.#atHead(read));
    } finally {
      this.#waiting -= 1;
    }
  }

  /** The agent keeps only the state of its newest block, so a query that a block overtakes begins again. */
  async #atHead<Answer>(read: (ledger: OwnLedger, untilMs: number) => Promise<Answer>): Promise<Answer> {
    let ledger = await this.#followed(false);
    for (let tries = 0; tries < MAX_TRIES; tries += 1) {
      const { height, base } = ledger.head;
      try {
        return await read(ledger, performance.now() + TURN_MS);
      } catch (error) {
        if (!isAgentError(error) || error.code !== "PAGE_BOOKS_UNREADABLE") throw error;
        ledger = await this.#followed(true);
        if (ledger.head.height === height && ledger.head.base === base) throw error;
      }
    }
    throw new AgentError("API_BUSY");
  }

  /**
   * Returns the ledger reader, updated to the current head. The caches are cleared after a recovery or a rewind,
   * and when the ledger was downloaded again or now reaches further back.
   */
  async #followed(isFresh: boolean): Promise<OwnLedger> {
    const { standing, agent } = this.#modules;
    const { context, head } = await standing(isFresh);
    const of = `${context.voters.chainId} ${head.name}`;
    if (this.#ledger === null || of !== this.#of || !(await this.#ledger.canFollow(head))) {
      this.#ledger = new OwnLedger(context, agent, this.#modules.bills);
      this.#of = of;
      this.#streetTrades = new LruCache(MAX_STREET_TRADES);
      this.#sums = new LruCache(MAX_SUMS);
      this.#payments = new LruCache(MAX_SUMS);
      this.#balances = { from: 0, wh: [] };
    }
    await this.#ledger.follow(head);
    return this.#ledger;
  }
}
