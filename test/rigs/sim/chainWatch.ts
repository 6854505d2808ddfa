/**
 * The ledger checker. It verifies the first decided block of each height with the production code, and then checks
 * energy, readings, money and the DSO's mandate against its own independent records.
 */

import { decodeCommitCertificate } from "../../../agent/core/consensus/certificateCodec.ts";
import { type Block, readBlock } from "../../../agent/core/ledger/blocks/block.ts";
import { type ChainEntry, verifyNext } from "../../../agent/core/ledger/chain/chain.ts";
import type { SettledInterval } from "../../../agent/core/ledger/settlement/settledInterval.ts";
import type { SettledTransaction } from "../../../agent/core/ledger/settlement/settledTransaction.ts";
import { genesisState } from "../../../agent/core/ledger/state/context.ts";
import type { LedgerState } from "../../../agent/core/ledger/state/state.ts";
import { GRID_ADMIN } from "../../../agent/core/ledger/state/transaction.ts";
import type { MemberId } from "../../../agent/core/membership/address.ts";
import type { SignedReading } from "../../../agent/core/metering/reading.ts";
import { type Height, height as heightOf } from "../../../agent/core/units.ts";
import { BidBook } from "./bidBook.ts";
import { ComplianceBook } from "./complianceBook.ts";
import { CorrectionBook } from "./correctionBook.ts";
import type { Counts } from "./counts.ts";
import type { EpochBooks } from "./epochBooks.ts";
import { GridBook } from "./grid/gridBook.ts";
import { MoneyBook } from "./money/moneyBook.ts";
import { OfficeWatch } from "./officeWatch.ts";
import { OutcomeBook } from "./outcomeBook.ts";
import { type Forgotten, ReadingBook } from "./readingBook.ts";
import type { ExpectedRoster } from "./rosterBook.ts";
import { wrongTotals } from "./rules/expectedTotals.ts";
import { KeyBook } from "./rules/keyBook.ts";
import { RulesBook } from "./rules/rulesBook.ts";
import { NEWEST, type RulesPlan } from "./rules/rulesPlan.ts";
import { CouncilBook } from "./votes/councilBook.ts";

/** What the checker needs to know about the run. */
export type ChainWatchModules = {
  /** These track the members of each block and the votes, and are notified of every block. */
  readonly books: EpochBooks;
  readonly liars: ReadonlySet<string>;
  readonly counts: Counts;
  readonly rules: RulesPlan | null;
};

/** Checks the chain of one run. */
export class ChainWatch {
  readonly faults: string[] = [];
  readonly rules: RulesBook;
  readonly #keys: KeyBook;
  readonly #council: CouncilBook;
  readonly #modules: ChainWatchModules;
  readonly #readings: ReadingBook;
  readonly #outcomes: OutcomeBook;
  readonly #money: MoneyBook;
  readonly #bids: BidBook;
  readonly #grid: GridBook;
  readonly #orders = new ComplianceBook();
  readonly #offices: OfficeWatch;
  #state: LedgerState;

  constructor(modules: ChainWatchModules) {
    this.#modules = modules;
    const { books } = modules;
    const { context } = books.newest;
    const { genesis } = context;
    this.#state = genesisState(context);
    const present = () => this.#roster;
    const edition = () => this.rules.edition;
    const say = (fault: string) => void this.faults.push(fault);
    this.rules = new RulesBook({ ...modules, say }, modules.rules?.edition ?? NEWEST);
    this.#keys = new KeyBook({ ...modules, say });
    const regulatorKey = () => this.#keys.holder("regulator");
    const ratingOf: MoneyBook["ratingOf"] = (...of) => this.#money.ratingOf(...of);
    const grid = new GridBook({ ...modules, context, present, edition, say, regulatorKey, ratingOf });
    this.#grid = grid;
    const roster = () => books.at(this.#state.height + 1).roster;
    const council = new CouncilBook(
      {
        ...modules,
        roster,
        say,
        edition: () => this.rules.edition,
        boundsAt: (at) => this.#money.boundsAt(at),
      },
      genesis.constitution,
    );
    this.#council = council;
    this.#money = new MoneyBook({
      council,
      ...genesis,
      regulatorKey,
      present,
      edition,
      grid,
      counts: modules.counts,
      enrolledOf: (member) => books.newest.roster.enrolled(member)!,
      verify: context.voters.verify,
    });
    this.#bids = new BidBook(present);
    const money = this.#money;
    const bids = this.#bids;
    const orders = this.#orders;
    const nextInterval = () => this.#state.nextInterval;
    const corrections = new CorrectionBook({ ...modules, genesis, present, edition, money, say });
    this.#readings = new ReadingBook({ ...modules, present, edition, nextInterval, corrections, say });
    this.#outcomes = new OutcomeBook({ genesis, present, edition, money, bids, grid, orders, say });
    this.#offices = new OfficeWatch({ ...modules, genesis, demoted: this.rules.demoted, say });
  }

  get height(): Height {
    return this.#state.height;
  }

  get settledReadings(): number {
    return this.#readings.settledReadings;
  }

  /** The numbers of evaluated orders and of acknowledgements that took effect. */
  get orders(): ComplianceBook["counts"] {
    return this.#orders.counts;
  }

  get terms(): number {
    return this.#offices.terms;
  }

  /** Records an honest gateway's reading. `forgotten` says what the gateway may have lost with its disk. */
  sawReading(signed: SignedReading, forgotten: Forgotten): void {
    this.#readings.sawReading(signed, forgotten);
  }

  /** Lists the closed but unsettled intervals that a member measured, or that lie between measured ones. */
  unsettled(isOfInterest: (member: MemberId) => boolean): readonly string[] {
    return this.#readings.unsettled((member) => isOfInterest(member) && !this.#council.isStopped(member));
  }

  /** Checks a block that an honest gateway is about to store. Heights that were already checked are skipped. */
  sawBlock(entry: ChainEntry): void {
    if (entry.height !== this.#state.height + 1) return;
    const verified = verifyNext(this.#modules.books.newest.context, this.#state, entry);
    if (verified.kind !== "accept") {
      this.faults.push(`invalid block certified at height ${entry.height}: ${verified.code}`);
      return;
    }
    const read = readBlock(entry.block);
    if (read.kind !== "accept") return;
    const { late, intervals, transactions } = read.value.body;
    this.#succeed();
    this.#council.begin(read.value);
    this.#offices.sawBlock(entry, read.value);
    this.rules.begin(read.value);
    this.#money.beginBlock();
    for (const lateEntry of late) this.#readings.enterLate(lateEntry);
    let next: number = this.#state.nextInterval;
    for (const settled of intervals) {
      if (settled.interval !== next)
        this.faults.push(`interval ${settled.interval} settled where ${next} is due`);
      next = settled.interval + 1;
      const authors = settled.readings.map(({ reading }) => reading.member);
      if (authors.some((member, index) => index > 0 && member <= authors[index - 1]!))
        this.faults.push(`readings of ${settled.interval} out of order`);
      const counted = this.#readings.enterInterval(settled);
      this.#outcomes.enter(counted, entry.height);
      this.#checkTotals(counted);
    }
    this.#enterAbsences(read.value);
    this.#enterTransactions(entry.height, transactions, next);
    this.#council.end(read.value, verified.value.state);
    this.rules.end(read.value, this.#state, verified.value.state);
    if (this.#modules.rules !== null || verified.value.state.council !== null)
      this.rules.checkReadBack(read.value, verified.value.state);
    this.#state = verified.value.state;
    this.#compare();
  }

  /** The roster of the block after the last checked one. */
  get #roster(): ExpectedRoster {
    const height = this.#state.height + 1;
    return this.#modules.books.at(height).roster.at(height);
  }

  /** Transfers the records of a household whose key changes with this block. */
  #succeed(): void {
    const { from, succession } = this.#roster;
    if (succession === null || from !== this.#state.height + 1) return;
    for (const book of [this.#readings, this.#outcomes, this.#grid, this.#money])
      book.succeed(succession.from, succession.to);
  }

  #checkTotals(settled: SettledInterval): void {
    const wrong = wrongTotals(settled, {
      edition: this.rules.edition,
      isIslanded: this.#modules.books.newest.context.genesis.mode === "islanded",
      roster: this.#roster,
      policy: this.#money.policyAt(settled.interval),
    });
    if (wrong.length > 0) this.faults.push(`TOTALS of ${settled.interval}: ${wrong.join(", ")}`);
  }

  /** Each block counts as one certificate, regardless of its number of intervals. */
  #enterAbsences({ header, body: { parentCertificate } }: Block): void {
    const { books } = this.#modules;
    const parent = heightOf(Math.max(0, header.height - 1));
    const { voters } = books.at(parent).roster.at(parent);
    const decoded =
      parentCertificate === null ? null : decodeCommitCertificate(parentCertificate, parent, voters);
    const signers =
      decoded?.kind === "accept" ? new Set(decoded.value.signers.map(({ voter }) => voter)) : null;
    books.at(header.height).roster.absences.sawCertificate(voters, signers);
  }

  #enterTransactions(
    height: Height,
    transactions: readonly SettledTransaction[],
    nextInterval: number,
  ): void {
    const batch = transactions.filter(({ signed }) => signed.transaction.signer === GRID_ADMIN);
    if (batch.length > 4 && this.rules.edition < 6)
      this.faults.push(`BATCH at height ${height}: ${batch.length} transactions`);
    for (const settled of transactions) {
      if (!this.#keys.enter(height, settled) || this.#council.takes(settled)) continue;
      this.faults.push(...this.#orders.acknowledge([settled]));
      this.rules.enter(settled, nextInterval);
      this.#grid.enterTransaction(settled, nextInterval);
      this.faults.push(
        ...this.#money.enterTransaction(settled, nextInterval),
        ...this.#bids.enterTransaction(settled, nextInterval),
      );
      for (const what of this.#modules.books.at(height).roster.enter(height, [settled], this.rules.edition))
        this.faults.push(`ROSTER at height ${height}: ${what}`);
    }
  }

  /** Compares the state after the block with the independent records. */
  #compare(): void {
    const { height, members, absences } = this.#state;
    for (const what of this.#modules.books.at(height).roster.absences.differences(absences))
      this.faults.push(`ABSENCES at height ${height}: ${what}`);
    for (const [member, state] of members)
      this.faults.push(
        ...this.#outcomes.differences(member, state),
        ...this.#readings.differences(member, state),
      );
    for (const what of this.#money.differences(this.#state))
      this.faults.push(`MONEY at height ${height}: ${what}`);
    for (const what of this.#bids.differences(this.#state))
      this.faults.push(`BIDS at height ${height}: ${what}`);
  }
}
