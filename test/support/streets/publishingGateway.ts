/** A gateway that runs only the service for dated prices, on a ledger that applies only transactions. */
import type { TariffRequest } from "../../../agent/config/policy/tariffRequest.ts";
import { genesisState, type LedgerContext } from "../../../agent/core/ledger/state/context.ts";
import type { LedgerState } from "../../../agent/core/ledger/state/state.ts";
import type { SignedTransaction, TransactionContent } from "../../../agent/core/ledger/state/transaction.ts";
import { applyTransactions } from "../../../agent/core/ledger/transactions/applyTransactions.ts";
import { lastSequence } from "../../../agent/core/ledger/transactions/validateTransaction.ts";
import { marketPriceAt } from "../../../agent/core/market/priceSeries.ts";
import type { MemberId } from "../../../agent/core/membership/address.ts";
import type { DatedTerms } from "../../../agent/core/membership/tariff.ts";
import { intervalIndex, pricePerKwh } from "../../../agent/core/units.ts";
import type { PriceQueueStore, PriceSource } from "../../../agent/ports/prices.ts";
import { type Closers, closeAll } from "../../../agent/services/base/closers.ts";
import { type DatedPrices, startDatedPrices } from "../../../agent/services/prices/datedPrices.ts";
import { QUARTER_MS } from "../base/quarterMs.ts";
import { eventLog } from "../fakes/eventLog.ts";
import { FakeClock } from "../fakes/fakeClock.ts";
import { testContext } from "../ledger/chainBuilder.ts";
import { signPolicy } from "../ledger/testPolicy.ts";
import { euroPolicy, NEW_STREET } from "../ledger/testTariff.ts";

/** The street's first interval, 2027-01-01 00:00 UTC. */
export const FIRST: number = NEW_STREET.earliest;

/** A queue file in memory. */
export function memoryQueue(): PriceQueueStore & {
  bytes: Uint8Array | null;
  writes: number;
  isBroken: boolean;
} {
  return {
    bytes: null,
    writes: 0,
    isBroken: false,
    async load() {
      return this.bytes;
    },
    async keep(bytes) {
      if (this.isBroken) throw new Error("ENOSPC");
      [this.bytes, this.writes] = [bytes, this.writes + 1];
    },
  };
}

/** Stands in for the ledger's announcements of new blocks. */
export function commitFeed() {
  const listeners = new Set<() => void>();
  return {
    onCommit: (listener: () => void) => {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
    send: () => {
      for (const listener of listeners) listener();
    },
  };
}

export class PublishingGateway {
  readonly clock = new FakeClock(FIRST * QUARTER_MS + 30_000);
  readonly log = eventLog();
  readonly file = memoryQueue();
  readonly next: LedgerContext = testContext(2, { mode: "grid-tied", firstInterval: intervalIndex(FIRST) });
  readonly self: MemberId = this.next.roster.members[0]!.id;
  readonly other: MemberId = this.next.roster.members[1]!.id;
  /** The outcome of each transaction that a block included. */
  readonly outcomes: string[] = [];
  readonly waiting: SignedTransaction[] = [];
  state: LedgerState = genesisState(this.next);
  isBehind = false;
  prices!: DatedPrices;
  readonly #commits = commitFeed();
  readonly #closers: Closers = [];
  readonly onCommit = this.#commits.onCommit;

  /** Replaces the policies with one that applies from the start. By default it names this gateway and no zone. */
  withTerms(terms: Partial<DatedTerms> | null = {}, request: TariffRequest = {}): this {
    const market = { permille: 1_000, markup: pricePerKwh(0n) };
    const usual = {
      publisher: this.self,
      zone: null,
      trade: market,
      supplierSells: null,
      supplierBuys: null,
    };
    const policy = euroPolicy({ dated: terms && { ...usual, ...terms }, ...request });
    this.state = { ...this.state, policies: [signPolicy(policy)] };
    return this;
  }

  /** Starts the service, or restarts it. */
  async start(priceSource?: PriceSource, secondPriceSource?: PriceSource): Promise<this> {
    await this.stop();
    const own = {
      submit: async (content: TransactionContent) => this.submit(content),
      waiting: () => this.waiting,
    };
    const parts = {
      self: this.self,
      ledger: this,
      clock: this.clock,
      logger: this.log,
      priceQueue: this.file,
    };
    const modules = {
      ...parts,
      own,
      priceSource,
      secondPriceSource,
      random: () => 0.5,
      isBehind: () => this.isBehind,
    };
    this.prices = await startDatedPrices(modules, this.#closers);
    await this.clock.advance(0);
    return this;
  }

  stop(): Promise<void> {
    return closeAll(this.#closers.splice(0));
  }

  submit(content: TransactionContent): void {
    const sequence = lastSequence(this.state, this.self) + this.waiting.length + 1;
    this.waiting.push({
      transaction: { signer: this.self, sequence, content },
      signature: new Uint8Array(64),
    });
  }

  /** Lets intervals pass, each with a block. With `late`, the blocks lack the waiting transactions. */
  async pass(intervals: number, transactions: "included" | "late" = "included"): Promise<void> {
    for (let count = 0; count < intervals; count += 1) {
      await this.clock.advance(QUARTER_MS);
      const settled = { ...this.state, nextInterval: intervalIndex(this.state.nextInterval + 1) };
      const applied = applyTransactions(
        this.next,
        settled,
        transactions === "late" ? [] : this.waiting.splice(0),
      );
      this.state = applied.state;
      this.outcomes.push(...applied.settled.map(({ refusal }) => refusal ?? "applied"));
      this.#commits.send();
      await this.clock.advance(0);
    }
  }

  /** Queues `count` prices of one interval each, from an offset after the first interval. Returns the outcome. */
  async queue(
    offset: number,
    count: number,
    priceOf: (offset: number) => number = (at) => at,
  ): Promise<string> {
    const series = Array.from({ length: Math.ceil(count / 100) }, (_, index) => {
      const from = offset + index * 100;
      const length = Math.min(100, offset + count - from);
      return {
        from: FIRST + from,
        step: 1,
        prices: Array.from({ length }, (_, at) => `${priceOf(from + at)}`),
      };
    });
    const verdict = await this.prices.queuePrices({ series });
    return verdict.kind === "accept"
      ? `${verdict.value.from - FIRST}..${verdict.value.to - FIRST}`
      : verdict.code;
  }

  /** Returns the ledger's market prices at offsets after the first interval. */
  published(...offsets: readonly number[]): readonly (number | null)[] {
    return offsets.map((offset) => {
      const price = marketPriceAt(this.state.series ?? [], this.self, FIRST + offset);
      return price === null ? null : Number(price);
    });
  }

  notices(): readonly string[] {
    return this.prices.notices().map(({ code }) => code);
  }
}
