/** Random ledgers for the daily totals, and the readers of the totals on them. */

import type { PeriodSums } from "../../../agent/api/household/accounts.ts";
import type { LedgerSource } from "../../../agent/app/ledger/source.ts";
import { LedgerQueries } from "../../../agent/app/statements/ledgerQueries.ts";
import type { LedgerHead } from "../../../agent/app/statements/ownLedger.ts";
import { readDues } from "../../../agent/app/statements/readDues.ts";
import { readStatement } from "../../../agent/app/statements/readStatement.ts";
import { summaryView } from "../../../agent/app/statements/summaryView.ts";
import { withReadingProgress } from "../../../agent/cli/ledger/readingProgress.ts";
import type { Display } from "../../../agent/cli/shared/terminal/progress.ts";
import { duesByHousehold } from "../../../agent/core/ledger/reports/dues.ts";
import type { Period } from "../../../agent/core/ledger/reports/statement.ts";
import type { LedgerContext } from "../../../agent/core/ledger/state/context.ts";
import { laterInterval } from "../../../agent/core/metering/interval.ts";
import type { SignedReading } from "../../../agent/core/metering/reading.ts";
import { type Height, intervalIndex, microCoins } from "../../../agent/core/units.ts";
import type { TotalsSource } from "../../../agent/history/totals/openTotals.ts";
import { TotalsFiles } from "../../../agent/history/totals/totalsFiles.ts";
import { type UpdateReport, updateTotals } from "../../../agent/history/totals/updateTotals.ts";
import { type CalendarUnit, periodsBy } from "../../../agent/input/calendar.ts";
import { LocalTime } from "../../../agent/input/localTime.ts";
import type { LedgerService } from "../../../agent/services/ledger/ledger.ts";
import { ledgerHistory } from "../../../agent/services/ledger/ledgerHistory.ts";
import { seededRandom } from "../../../drivers/simulator/seededRandom.ts";
import { emptyStoreDisk, memoryStore, type StoreDisk } from "../fakes/memoryStore.ts";
import { memberNamed } from "../ledger/chainBuilder.ts";
import {
  commitPaper,
  PaperHouseholds,
  paperLedger,
  paperReadings,
  type Wish,
} from "../ledger/paperLedger.ts";
import { signPolicy, testPolicy } from "../ledger/testPolicy.ts";
import { euroPolicy } from "../ledger/testTariff.ts";
import { headStateOf } from "./agedStreet.ts";
import { enrolmentOf, MemoryStreet } from "./memoryStreet.ts";

export type TotalsLedger = { readonly context: LedgerContext; readonly disk: StoreDisk };

export type StreetPlan = {
  readonly seed: number;
  readonly intervalMs: number;
  /** The least number of blocks. The ledger continues until its first day is closed. */
  readonly blocks: number;
  /** The most intervals that one block settles. */
  readonly longestBlock: number;
  /** From this height on the blocks follow another seed, as after a rewind. */
  readonly forkAt?: number;
  /** True if prices are in euros and each home pays its own supplier. */
  readonly hasCurrency?: boolean;
};

/** The height at which dep1 takes the key and the name of dep3. */
export const REKEY_AT = 20;
const MIDNIGHT_MS = Date.UTC(2026, 2, 29);

/** Returns a street of two that begins shortly before a UTC midnight, with outages, late readings and payments. */
export async function randomLedger(
  plan: StreetPlan,
): Promise<TotalsLedger & { readonly street: MemoryStreet }> {
  const midnight = Math.ceil(MIDNIGHT_MS / plan.intervalMs);
  const firstInterval = intervalIndex(midnight - 6 * plan.longestBlock);
  const plain = testPolicy(firstInterval, { to: laterInterval(firstInterval, 9_000) });
  const where = { microgridId: plain.microgridId, intervalMs: plan.intervalMs, earliest: firstInterval };
  const policies = [signPolicy(plan.hasCurrency ? euroPolicy({ supplierPaidBy: "homes" }, where) : plain)];
  const street = new MemoryStreet({
    gateways: 3,
    newcomers: ["dep3"],
    intervalMs: plan.intervalMs,
    mode: "grid-tied",
    amendGenesis: () => ({ firstInterval, policies }),
  });
  const { context } = street;
  const disk = emptyStoreDisk();
  const ledger = await paperLedger(context, memoryStore(disk));
  const households = new PaperHouseholds();
  households.handOver("dep1", "dep3");
  let random = seededRandom(plan.seed);
  let late: readonly SignedReading[] = [];
  for (let at = 1; at <= plan.blocks || ledger.state.nextInterval <= midnight; at += 1) {
    if (at === plan.forkAt) random = seededRandom(plan.seed + 1);
    const readings = paperReadings(ledger, households);
    const isLate = random() < 0.15 && Math.abs(at - REKEY_AT) > 2;
    const silent = random() < 0.5 ? 0 : Math.floor(random() * plan.longestBlock);
    const intervals = [
      isLate || late.length > 0 ? [] : readings,
      ...Array.from({ length: silent }, () => []),
    ];
    await commitPaper(ledger, { intervals, late, wish: wishAt(at, ledger, random()) });
    late = isLate && late.length === 0 ? readings : [];
  }
  return { street, context, disk };
}

/** One gateway's ledger and totals, as the writer and the readers see them. It counts the blocks that they read. */
export class TotalsGateway {
  readonly files: TotalsFiles;
  ledger: TotalsLedger;
  blocksRead = 0;
  readonly #name: string;

  constructor(ledger: TotalsLedger, dataDirectory: string, name = "dep1") {
    this.ledger = ledger;
    this.files = new TotalsFiles(dataDirectory);
    this.#name = name;
  }

  /** Returns the same ledger without any totals. */
  withoutTotals(): TotalsGateway {
    return new TotalsGateway(this.ledger, `${this.files.directory}/absent`, this.#name);
  }

  source(): TotalsSource & { readonly nextInterval: number } {
    const { context, disk } = this.ledger;
    const store = memoryStore(disk);
    const { height, nextInterval } = headStateOf(disk);
    const block = (at: Height) => {
      this.blocksRead += 1;
      return store.block(at);
    };
    const history = ledgerHistory(store, disk.statements);
    const head = { height, base: store.base };
    return { context, head, nextInterval, block, history, files: this.files, self: this.#name };
  }

  update(pace = async () => {}): Promise<UpdateReport> {
    return updateTotals({ ...this.source(), pace });
  }

  /** Returns the web UI's reader of the ledger. `earlier` can move the head that it sees back. */
  queries(earlier: () => Partial<LedgerHead>): LedgerQueries {
    const { context, block, history } = this.source();
    return new LedgerQueries({
      agent: { ...history, block, frames: async () => null },
      totals: this.files,
      bills: async () => [],
      standing: async () => {
        const { head, nextInterval } = this.source();
        const seen = { ...head, name: this.#name, lastInterval: nextInterval - 1, ...earlier() };
        const newest = await memoryStore(this.ledger.disk).block(seen.height as Height);
        return { context, head: { ...seen, blockHash: newest?.blockHash ?? "" } };
      },
    });
  }

  /** Returns the answer for the History screen as JSON, so that the order of the fields counts too. */
  async sums(edges: readonly number[]): Promise<string> {
    const books = this.queries(() => ({}));
    let answer: { readonly periods: readonly PeriodSums[]; readonly isComplete: boolean };
    do answer = await books.sums(edges);
    while (!answer.isComplete);
    return JSON.stringify(answer.periods);
  }

  /** Returns the data of `edso statement --summary` as JSON, so that the order of the fields counts too. */
  async summary(from: number, to: number, zone = "UTC", by: CalendarUnit = "day"): Promise<string> {
    const { context, head, block, history } = this.source();
    const source = { kind: "store", head: async () => head, block, history } as LedgerSource;
    const calendar = { by, time: new LocalTime(zone), intervalMs: context.genesis.intervalMs };
    const partsOf = (period: Period) => periodsBy(by, calendar.time, period, calendar.intervalMs);
    const request = { member: this.#name, period: { from, to } as Period, partsOf, totals: this.files };
    const read = await readStatement({ source, context }, request);
    return JSON.stringify([summaryView(read, { member: this.#name }, calendar), read.isPartial]);
  }

  /** Returns all the data that `edso dues` prints, in its order. */
  async dues(from: number, to: number, terminal: Display = {}): Promise<unknown> {
    const { context, head, block } = this.source();
    const history = ledgerHistory(memoryStore(this.ledger.disk));
    const source = { kind: "store", head: async () => head, block, history } as LedgerSource;
    const { dues, book, isWhole } = await withReadingProgress(terminal, "blocks", (progress) =>
      readDues({ source, context, files: this.files }, { from, to } as Period, progress),
    );
    return [[...duesByHousehold(dues, book)], dues.payments, [...book.households.keys()], isWhole];
  }
}

function wishAt(at: number, { next }: LedgerService, chance: number): Wish | undefined {
  const account = memberNamed(next, "dep2").id;
  // One amount is above 2^53, where a JSON number would be rounded.
  const amount = microCoins(at === 3 ? 2n ** 53n + 1n : BigInt(at));
  if (at === REKEY_AT) {
    const member = memberNamed(next, "dep1").id;
    return { content: { kind: "roster", change: { kind: "rekey", member, enrolment: enrolmentOf("dep3") } } };
  }
  if (at === 3 || chance < 0.05) return { content: { kind: "issue", to: account, amount } };
  if (chance < 0.15)
    return { content: { kind: "payment", account, amount, reason: "paid", booksBack: null } };
  return undefined;
}
