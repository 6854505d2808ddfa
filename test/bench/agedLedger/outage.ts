/** Keeps some homes' readings out of the blocks for a month, and then delivers them as fast as blocks can take them. */
import { byMemberAndTime, MAX_LATE_PER_BLOCK } from "../../../agent/core/ledger/settlement/lateSection.ts";
import type { MemberId } from "../../../agent/core/membership/address.ts";
import type { SignedReading } from "../../../agent/core/metering/reading.ts";

/** Thirty days of quarter hours. */
const MONTH_INTERVALS = 2_880;

/** Owns the readings that wait. */
export class Outage {
  readonly #homes: readonly MemberId[];
  readonly #from: number;
  readonly #returnsAt: number;
  /** The oldest reading comes first. */
  readonly #waiting: SignedReading[] = [];
  readonly #newest = new Map<MemberId, SignedReading>();

  /** @param ledger The ledger's first interval, and the interval before which every reading must be in a block. */
  constructor(homes: readonly MemberId[], ledger: { readonly first: number; readonly until: number }) {
    const longest = Math.min(MONTH_INTERVALS, ledger.until - ledger.first);
    this.#homes = homes;
    this.#returnsAt = ledger.until - Math.ceil((homes.length * longest) / MAX_LATE_PER_BLOCK);
    this.#from = Math.max(ledger.first + 1, this.#returnsAt - MONTH_INTERVALS);
  }

  /** Returns the newest reading of a home that has the outage, because the state may not have it. */
  newestOf(member: MemberId): SignedReading | undefined {
    return this.#newest.get(member);
  }

  /** Takes the readings of an interval, and returns those that its block gets. */
  deliver(interval: number, readings: readonly SignedReading[]) {
    const own = readings.filter(({ reading }) => this.#homes.includes(reading.member));
    for (const signed of own) this.#newest.set(signed.reading.member, signed);

    if (interval >= this.#returnsAt)
      return { timely: readings, late: this.#waiting.splice(0, MAX_LATE_PER_BLOCK).sort(byMemberAndTime) };
    if (interval < this.#from) return { timely: readings, late: [] };
    this.#waiting.push(...own);
    return { timely: readings.filter((signed) => !own.includes(signed)), late: [] };
  }
}
