/** Reads from each block what it booked for whom. It copies figures and applies no rule. */
import type { Block } from "../../../../agent/core/ledger/blocks/block.ts";
import type { Correction } from "../../../../agent/core/ledger/settlement/correction.ts";
import {
  intervalPostings,
  type SettledInterval,
} from "../../../../agent/core/ledger/settlement/settledInterval.ts";
import type { MemberId } from "../../../../agent/core/membership/address.ts";
import type { Booking, TimelyBooking } from "../oracle/observations.ts";

export class Bookkeeper {
  readonly tradePrices = new Map<number, number>();
  readonly #first: number;
  readonly #bookings = new Map<MemberId, Booking[]>();
  readonly #asked = new Map<MemberId, Map<number, number>>();

  constructor(firstInterval: number) {
    this.#first = firstInterval;
  }

  bookingsOf(keys: readonly MemberId[]): Booking[] {
    return keys.flatMap((key) => this.#bookings.get(key) ?? []);
  }

  /** Returns what the household's generator was asked for, by interval. */
  askedOf(keys: readonly MemberId[]): Map<number, number> {
    return new Map(keys.flatMap((key) => [...(this.#asked.get(key) ?? [])]));
  }

  read({ body }: Block): void {
    for (const { signed, correction } of body.late) {
      const { interval, content } = signed.reading;
      if (content.kind !== "missing")
        this.#addLate(content.kind === "spanning" ? content.from : interval, interval, correction);
    }
    for (const settled of body.intervals) this.#readInterval(settled);
    for (const { signed, closed } of body.transactions) {
      const { content } = signed.transaction;
      if (content.kind === "closing" && closed)
        this.#addLate(closed.catchUp.from, content.to, closed.correction);
    }
  }

  #addLate(from: number, to: number, { member, generated, consumed, amount }: Correction): void {
    const span = { from: from - this.#first, to: to - this.#first };
    this.#add(member, { kind: "late", ...span, netWh: Number(generated - consumed), money: Number(amount) });
  }

  #readInterval(settled: SettledInterval): void {
    const at = settled.interval - this.#first;
    const price = settled.settlement?.price ?? null;
    if (price !== null) this.tradePrices.set(at, Number(price));
    const postings = intervalPostings(settled);
    for (const { member, position } of settled.outcome.positions) {
      const money = total(postings, ({ account, amount }) => (account === member ? amount : 0n));
      this.#add(member, timelyBooking(settled, at, member, Number(position), money));
    }
    for (const { member, action, wh } of settled.grid?.dispatches ?? [])
      if (action === "run")
        this.#asked.set(member, (this.#asked.get(member) ?? new Map()).set(at + 2, Number(wh)));
  }

  #add(member: MemberId, booking: Booking): void {
    const bookings = this.#bookings.get(member) ?? [];
    this.#bookings.set(member, bookings);
    bookings.push(booking);
  }
}

function timelyBooking(
  { outcome, adjustments = [], grid }: SettledInterval,
  at: number,
  member: MemberId,
  positionWh: number,
  money: number,
): TimelyBooking {
  const own = <Entry extends { readonly member: MemberId }>(entries: readonly Entry[]) =>
    entries.filter((entry) => entry.member === member);
  const residuals = own(outcome.residuals);
  const arrears = own(adjustments);
  const rewards = own(grid?.rewards ?? []);
  const arrearsWh = total(arrears, ({ generated, consumed }) => generated - consumed);
  const arrearsMoney = total(arrears, ({ amount }) => amount);
  const reward = total(rewards, ({ amount }) => amount);
  return {
    kind: "timely",
    from: at,
    to: at,
    netWh: positionWh + arrearsWh,
    soldWh: total(outcome.trades, ({ from, wh }) => (from === member ? wh : 0n)),
    boughtWh: total(outcome.trades, ({ to, wh }) => (to === member ? wh : 0n)),
    fedInWh: total(residuals, ({ kind, wh }) => (kind === "fed-in" ? wh : 0n)),
    suppliedWh: total(residuals, ({ kind, wh }) => (kind === "fed-in" ? 0n : wh)),
    money: money - arrearsMoney - reward,
    arrearsWh,
    arrearsMoney,
    rewardedWh: total(rewards, ({ wh }) => wh),
    reward,
  };
}

function total<Entry>(entries: readonly Entry[], amountOf: (entry: Entry) => bigint): number {
  return entries.reduce((sum, entry) => sum + Number(amountOf(entry)), 0);
}
