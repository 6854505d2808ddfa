/** Computes what each account should pay from the true energy, the prices and the rates. It reads nothing of edso's. */
import { addDays, DAY_MS, daysInMonthOf, FIRST_DAY, INTERVAL_MS } from "./calendar.ts";
import { CROWNS_PER_EURO, FLAT_RATE_PERCENT, type Plan, startOf, type Terms, termsOn } from "./plan.ts";

/** A home's energy in one interval, in Wh. */
export type Flow = {
  readonly home: number;
  readonly generated: number;
  readonly consumed: number;
  readonly isSilent: boolean;
};

/** An amount in millionths of its currency. It is positive if the account owes it. */
export type Amount = { readonly currency: string; readonly micro: number };

export type Charge = Amount & {
  readonly account: string;
  readonly interval: number;
  /** True if the account is the seller. */
  readonly isSale: boolean;
  readonly taxPercent: number;
};

/** A person or a business, with the days in which it has a home. */
export type Party = {
  readonly account: string;
  readonly name: string;
  readonly home: number;
  readonly from: string;
  /** The first day without the home. */
  readonly to: string | null;
  readonly hasMandate: boolean;
  readonly taxStatus: "private" | "exempt" | "taxable" | "flat-rate" | "reverse-charge";
  /** True if a community's member has the tariff in which buyers pay no fee and sellers pay it instead. */
  readonly isReduced: boolean;
  /** What the party owed when the accounts started. */
  readonly opening: Amount;
};

export const MICRO_PER_CENT = 10_000;

/** Adds amounts up in a currency. The crowns are rounded to the cent, converted, and rounded again, as a bill does. */
export function totalIn(currency: string, amounts: readonly Amount[]): number {
  const sumOf = (wanted: string) =>
    amounts.reduce((sum, one) => (one.currency === wanted ? sum + one.micro : sum), 0);
  if (currency === "CZK") return sumOf("CZK");
  return (
    Math.round(Math.round(sumOf("CZK") / MICRO_PER_CENT) / CROWNS_PER_EURO) * MICRO_PER_CENT + sumOf("EUR")
  );
}

function hasHomeOn({ from, to }: Party, day: string): boolean {
  return from <= day && (to === null || day < to);
}

function rateOf({ taxStatus }: Party, isSale: boolean, usual: number): number {
  if (!isSale || taxStatus === "taxable") return usual;
  return taxStatus === "flat-rate" ? FLAT_RATE_PERCENT : 0;
}

export class Oracle {
  readonly charges: Charge[] = [];
  readonly #plan: Plan;
  readonly #parties: readonly Party[];
  /** What the supplier's prices ask for a site's connection, and each home's net consumption, by interval. */
  readonly #supplied: (Amount & { readonly interval: number })[] = [];
  readonly #metered: { readonly interval: number; readonly account: string; readonly wh: number }[] = [];
  /** The day of each interval. */
  readonly #days = new Map<number, string>();

  constructor(plan: Plan, parties: readonly Party[]) {
    this.#plan = plan;
    this.#parties = parties;
    for (let day = FIRST_DAY; day <= addDays(plan.lastDay, 9); day = addDays(day, 1))
      for (let at = startOf(plan, day); at < startOf(plan, addDays(day, 1)); at += 1) this.#days.set(at, day);
  }

  settle(interval: number, flows: readonly Flow[]): void {
    if (flows.length === 0) return;
    const terms = this.#termsAt(interval);
    const read = flows.filter(({ isSilent }) => !isSilent);
    const seller = read.find(({ generated }) => generated > 0);
    const imported = (all: readonly Flow[]) =>
      all.reduce((sum, flow) => sum + flow.consumed - flow.generated, 0);
    for (const flow of read) {
      const { home, consumed, generated } = flow;
      const fedIn = -imported(read);
      const price = seller ? terms.trade + terms.fee : terms.supplierSells;
      if (flow !== seller) this.#buy(interval, home, consumed, price);
      else
        this.#charge(
          interval,
          home,
          -((generated - consumed - fedIn) * terms.trade + fedIn * terms.supplierBuys) / 1_000,
          true,
        );
      this.#metered.push({
        interval,
        account: this.#holder(home, interval)?.account ?? "house",
        wh: consumed - generated,
      });
    }
    for (const { home } of flows)
      this.#charge(interval, home, (terms.standing * INTERVAL_MS) / DAY_MS, false);
    const price = imported(flows) > 0 ? terms.supplierSells : terms.supplierBuys;
    this.#supplied.push({ interval, currency: terms.currency, micro: (imported(flows) * price) / 1_000 });
  }

  /** Late energy has the supplier's prices, and what a home generated does not offset what it consumed. */
  settleLate(interval: number, { home, generated, consumed }: Flow): void {
    this.#buy(interval, home, consumed, this.#termsAt(interval).supplierSells);
    this.#charge(interval, home, (-generated * this.#termsAt(interval).supplierBuys) / 1_000, true);
    this.#metered.push({
      interval,
      account: this.#holder(home, interval)?.account ?? "house",
      wh: consumed - generated,
    });
  }

  /**
   * Divides a surcharge of the supplier among a site's accounts by their net consumption.
   * @returns the total of the supplier's invoice for the period, in cents
   */
  invoice(from: string, to: string, surchargeCents: number): number {
    const first = startOf(this.#plan, from);
    const end = startOf(this.#plan, to);
    const isIn = ({ interval }: { readonly interval: number }) => first <= interval && interval < end;
    const supplied = totalIn(this.#termsAt(first).currency, this.#supplied.filter(isIn));
    const cents = Math.round(supplied / MICRO_PER_CENT) + surchargeCents;
    const used = new Map<string, number>();
    for (const { account, wh } of this.#metered.filter(isIn))
      used.set(account, (used.get(account) ?? 0) + wh);
    const weightOf = (account: string) => BigInt(Math.max(0, used.get(account) ?? 0));
    const total = [...used.keys()].reduce((sum, account) => sum + weightOf(account), 0n);
    for (const party of this.#plan.isByRegisters || total === 0n ? [] : this.#parties)
      this.#add(
        end - 1,
        party,
        Number((BigInt(cents * MICRO_PER_CENT - supplied) * weightOf(party.account)) / total),
        false,
      );
    return cents;
  }

  /** Charges the member fees of a billing run. They are rounded to the cent for each bill, which ends at each change. */
  chargeFees(from: string, to: string): void {
    const change = this.#plan.terms.find(
      (one) => one.from > from && one.from < to && one.change !== "time-zone",
    );
    for (const party of this.#parties) {
      let micro = 0;
      for (let day = from; day < (change?.from ?? to); day = addDays(day, 1))
        if (hasHomeOn(party, day)) micro += termsOn(this.#plan, day).memberFee / daysInMonthOf(day);
      const cents = Math.round(Math.round(micro) / MICRO_PER_CENT);
      this.#add(startOf(this.#plan, from), party, cents * MICRO_PER_CENT, false);
    }
    if (change !== undefined) this.chargeFees(change.from, to);
  }

  /** Adds a charge, or with negative cents a credit, in today's currency for the bill that begins on a day. */
  adjust(party: Party, day: string, cents: number, today: string, taxDay = today): void {
    const isConverted = termsOn(this.#plan, day).currency !== termsOn(this.#plan, today).currency;
    const micro = cents * MICRO_PER_CENT * (isConverted ? CROWNS_PER_EURO : 1);
    this.#add(startOf(this.#plan, day), party, micro, false, startOf(this.#plan, taxDay));
  }

  /** Adds what a community's grid operator has allocated to a party on a day. Negative energy takes it back. */
  share(party: Party, day: string, wh: number, isSale: boolean): void {
    const { trade, fee, taxPercent } = termsOn(this.#plan, day);
    const price = (isSale ? trade : trade + fee) - (party.isReduced ? fee : 0);
    const added = this.#plan.isNet ? rateOf(party, isSale, taxPercent) : 0;
    const micro = (wh * price * (100 + added)) / 100_000;
    this.#add(startOf(this.#plan, day), party, isSale ? -micro : micro, isSale);
  }

  #buy(interval: number, home: number, wh: number, price: number): void {
    const paid = this.#plan.isByRegisters ? this.#termsAt(interval).fixedPrice : price;
    this.#charge(interval, home, (wh * paid) / 1_000, false);
  }

  #charge(interval: number, home: number, micro: number, isSale: boolean): void {
    const party = this.#holder(home, interval);
    if (party !== undefined) this.#add(interval, party, micro, isSale);
  }

  #add(interval: number, party: Party, micro: number, isSale: boolean, taxAt = interval): void {
    const { currency } = this.#termsAt(interval);
    const { taxPercent } = this.#termsAt(taxAt);
    if (micro !== 0)
      this.charges.push({
        account: party.account,
        interval,
        currency,
        micro,
        isSale,
        taxPercent: rateOf(party, isSale, taxPercent),
      });
  }

  #holder(home: number, interval: number): Party | undefined {
    const day = this.#days.get(interval) ?? "";
    return this.#parties.find((one) => one.home === home && hasHomeOn(one, day));
  }

  #termsAt(interval: number): Terms {
    return termsOn(this.#plan, this.#days.get(interval) ?? "");
  }
}
