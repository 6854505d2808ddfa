/**
 * Tracks the readings that honest gateways signed, and how blocks settle them. Each reading must be settled once and
 * unchanged, each interval must be settled once, and registers must be continuous.
 */
import type { Hash } from "../../../agent/core/hash.ts";
import type { LateEntry } from "../../../agent/core/ledger/settlement/lateSection.ts";
import type { SettledInterval } from "../../../agent/core/ledger/settlement/settledInterval.ts";
import type { MemberState } from "../../../agent/core/ledger/state/memberState.ts";
import type { MemberId } from "../../../agent/core/membership/address.ts";
import type { MeterRole } from "../../../agent/core/membership/enrolment.ts";
import { type Reading, readingId, type SignedReading } from "../../../agent/core/metering/reading.ts";
import type { CorrectionBook } from "./correctionBook.ts";
import { CoverageBook, type Entered } from "./coverageBook.ts";
import type { EpochBooks } from "./epochBooks.ts";
import { areFiguresRight } from "./expectedReading.ts";
import type { ExpectedRoster } from "./rosterBook.ts";

/** What a gateway may have reported and then forgotten when it lost its disk. */
export type Forgotten = "nothing" | "sequence" | "everything";

/** The checker's dependencies. */
export type ReadingBookModules = {
  readonly liars: ReadonlySet<string>;
  readonly books: EpochBooks;
  /** Returns the roster of the block that is being checked. */
  readonly present: () => ExpectedRoster;
  /** Returns the first interval that no earlier block has settled. */
  readonly nextInterval: () => number;
  readonly edition: () => number;
  readonly corrections: CorrectionBook;
  readonly say: (fault: string) => void;
};

/** Checks the readings of one run. */
export class ReadingBook {
  readonly #modules: ReadingBookModules;
  /** The readings that honest gateways signed, by id. */
  readonly #issued = new Map<Hash, Reading>();
  readonly #stated = new Map<string, Hash>();
  readonly #settled = new Set<Hash>();
  readonly #books = new Map<MemberId, CoverageBook>();

  constructor(modules: ReadingBookModules) {
    this.#modules = modules;
  }

  get settledReadings(): number {
    return this.#settled.size;
  }

  /** Checks that an honest gateway signs at most one reading for each interval and each sequence number. */
  sawReading({ reading }: SignedReading, forgotten: Forgotten): void {
    const id = readingId(reading);
    const { member, interval, sequence, content } = reading;
    const isSpan = content.kind === "spanning";
    for (const place of [
      ...(isSpan || forgotten === "everything" ? [] : [`${member}/interval ${interval}`]),
      ...(forgotten === "nothing" ? [`${member}/sequence ${sequence}`] : []),
      ...(forgotten === "nothing" && isSpan ? [`${member}/span to ${interval}`] : []),
    ]) {
      const before = this.#stated.get(place);
      if (before !== undefined && before !== id) this.#modules.say(`two readings of ${place}`);
      this.#stated.set(place, id);
    }
    this.#issued.set(id, reading);
  }

  /** Lists the closed but unsettled intervals that a member measured, or that lie between measured ones. */
  unsettled(isOfInterest: (member: MemberId) => boolean): readonly string[] {
    const nextInterval = this.#modules.nextInterval();
    const isAsked = (member: MemberId) => this.#modules.present().members.has(member) && isOfInterest(member);
    const missed = [...this.#issued.values()].filter((reading) => {
      const { member, interval, content } = reading;
      if (!isAsked(member) || content.kind !== "measured" || interval >= nextInterval) return false;
      const book = this.#bookOf(member);
      return !book.isSettled(interval) && book.isOwed(reading);
    });
    const gaps = [...this.#books]
      .filter(([member]) => isAsked(member))
      .flatMap(([member, book]) => book.openGaps(nextInterval).map((gap) => ({ member, ...gap })));
    return [
      ...missed.map(({ member, interval }) => `${member} measured ${interval}, which is not settled`),
      ...gaps.map(({ member, from, to }) => `${member} leaves ${from} to ${to} open`),
    ];
  }

  /** Transfers a household's records to the key that it uses from the next block on. */
  succeed(from: MemberId, to: MemberId): void {
    const own = this.#books.get(from);
    this.#books.delete(from);
    if (own !== undefined) this.#books.set(to, own);
  }

  /** Checks an interval, and returns it with each reading's counted energy in place of its reported energy. */
  enterInterval(settled: SettledInterval): SettledInterval {
    const { say, present, corrections } = this.#modules;
    const { interval } = settled;
    // A new member's first gap begins here, whether or not it sends a reading.
    for (const { id } of present().members.values()) this.#bookOf(id);
    const readings = settled.readings.map(({ reading, signature }) => {
      if (reading.interval !== interval)
        say(`reading of ${reading.member} for ${reading.interval} settled in ${interval}`);
      if (!areFiguresRight(reading, this.#rolesOf(reading.member)))
        say(`reading of ${reading.member} for ${interval} with figures that its registers do not give`);
      const entered = this.#settle(reading);
      return {
        reading: entered === null ? reading : corrections.enterTimely(reading, entered, settled),
        signature,
      };
    });
    return { ...settled, readings };
  }

  /** Checks that a late reading is for a closed interval, and that its correction follows from its registers. */
  enterLate({ signed: { reading }, correction }: LateEntry): void {
    const { say, nextInterval, corrections } = this.#modules;
    if (reading.interval >= nextInterval())
      say(`late reading of ${reading.member} to ${reading.interval} of an open interval`);
    const entered = this.#settle(reading);
    if (entered !== null) corrections.enterLate(reading, entered, correction);
  }

  /**
   * Lists the differences between a member's totals of timely and late energy and those that follow from its registers.
   */
  differences(member: MemberId, { totals }: Pick<MemberState, "totals">): readonly string[] {
    const all = this.#bookOf(member).total;
    return (["generated", "consumed"] as const).flatMap((key) => {
      const settled = totals[key] + totals.corrected[key] + totals.quarantined[key];
      return settled === all[key]
        ? []
        : [`state of ${member}: ${key} ${settled} in all, where the registers give ${all[key]}`];
    });
  }

  /**
   * Checks that the reading and its intervals are settled only once, and that its registers are continuous.
   * @returns its position among the member's readings, or null if it has none
   */
  #settle(reading: Reading): Entered | null {
    const { member, interval } = reading;
    const id = readingId(reading);
    const say = (what: string) => this.#modules.say(`reading of ${member} for ${interval} ${what}`);
    if (this.#settled.has(id)) say("doubled");
    this.#settled.add(id);
    if (!this.#modules.liars.has(member) && this.#issued.get(id)?.member !== member) say("altered");
    const entered = this.#bookOf(member).enter(reading);
    if (typeof entered === "string") say(entered);
    if (typeof entered === "string" || entered === null) return null;
    if (this.#modules.edition() >= 3 && !this.#modules.liars.has(member)) {
      const other = this.#bookOf(member).countedAlsoIn(interval);
      if (other !== undefined) say(`has energy that was settled for ${other}`);
    }
    return entered;
  }

  #bookOf(member: MemberId): CoverageBook {
    const book =
      this.#books.get(member) ?? new CoverageBook(this.#rolesOf(member), this.#modules.nextInterval());
    this.#books.set(member, book);
    return book;
  }

  #rolesOf(member: MemberId): readonly MeterRole[] {
    return this.#modules.books.newest.roster.enrolled(member)?.meters.map((meter) => meter.role) ?? [];
  }
}
