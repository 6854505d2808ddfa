/** Keeps the bills that the parties have received, and compares them and the SEPA orders with the oracle and the bank. */
import type { Bill } from "../../../../agent/api/printed/bills.ts";
import type { Bank, Payment } from "./bank.ts";
import { INTERVAL_MS } from "./calendar.ts";
import type { Report } from "./findings.ts";
import { type Amount, type Charge, MICRO_PER_CENT, type Oracle, type Party, totalIn } from "./oracle.ts";
import { decimal } from "./statements.ts";

type Line = Bill["figures"]["lines"][number];

type Start = { readonly parties: readonly Party[]; readonly firstNumber: number };

export class Audit {
  /** The payments that the treasurer has imported. */
  readonly imported = new Set<Payment>();
  /** The transfers that the treasurer has typed before importing them. */
  readonly typed = new Set<Payment>();
  /** The imported payments that are recorded for another party, until the treasurer moves them. */
  readonly misassigned = new Map<Payment, Party>();
  /** The typed payments that never happened, until the treasurer reverses them. */
  readonly invented = new Set<Pick<Payment, "party" | "date" | "cents">>();
  readonly #bills = new Map<number, Bill>();
  readonly #oracle: Oracle;
  readonly #bank: Bank;
  readonly #report: Report;
  readonly #start: Start;

  constructor(oracle: Oracle, bank: Bank, report: Report, start: Start) {
    this.#start = start;
    this.#oracle = oracle;
    this.#bank = bank;
    this.#report = report;
  }

  /** Returns an account's bills that no correction has replaced, in the order of their periods. */
  billsOf(account: string): readonly Bill[] {
    const own = [...this.#bills.values()].filter((bill) => bill.account === account);
    const replaced = new Set(own.map(({ corrects }) => corrects));
    return own
      .filter(({ number }) => !replaced.has(number))
      .sort((one, other) => one.figures.fromMs - other.figures.fromMs);
  }

  has({ number }: Bill): boolean {
    return this.#bills.has(number ?? 0);
  }

  /** Takes a bill that `edso bill` has printed. */
  receive(bill: Bill, isNew: boolean): void {
    const number = bill.number ?? 0;
    const known = this.#bills.get(number);
    if (!isNew) {
      if (JSON.stringify(known) !== JSON.stringify(bill))
        this.#report("bill-changed", `bill ${number} is not as it was issued`);
      return;
    }
    const next = this.#start.firstNumber + this.#bills.size;
    if (number !== next) this.#report("bill-number", `bill ${number} follows bill ${next - 1}`);
    if (bill.account !== "house") {
      this.#checkBalances(bill);
      this.#checkTaxes(bill);
    }
    this.#bills.set(number, bill);
  }

  /** Checks that an account's bills charge what it owes for the time before `end`, in each direction and at each rate. */
  checkCharges({ account }: Party, end: number): void {
    const differences = new Map<string, number>();
    const add = ({ currency, isSale, taxPercent, micro }: Omit<Charge, "account" | "interval">) => {
      const key = `${isSale ? "sales" : "purchases"} in ${currency} at ${taxPercent} %`;
      differences.set(key, (differences.get(key) ?? 0) + micro);
    };
    for (const charge of this.#chargesOf(account, end)) add({ ...charge, micro: -charge.micro });
    for (const { figures, style } of this.billsOf(account))
      for (const line of figures.lines)
        add({
          ...line,
          currency: style.currency ?? "",
          isSale: isSale(line),
          micro: Number(line.microCoins),
        });
    const wrong = [...differences].filter(([, micro]) => Math.abs(micro) >= 1);
    const texts = wrong.map(([key, micro]) => `${key} by ${micro / 1e6}`);
    if (wrong.length > 0)
      this.#report("charges", `the bills of ${account} exceed the true ${texts.join(", ")}`);
  }

  /**
   * Checks the orders that the bank has just accepted. No order may exceed what the bills leave open after the imported
   * payments and the orders in progress, and the `complete` parties must have orders for all of it.
   */
  checkOrders(orders: readonly Payment[], complete: readonly Party[]): void {
    for (const party of new Set([...orders.map((order) => order.party), ...complete])) {
      const ordered = orders.reduce((sum, order) => (order.party === party ? sum + order.cents : sum), 0);
      const left = this.openCents(party, "EUR", ({ kind }) => kind === "debit" || kind === "payout");
      const text = `the orders for ${party.account} collect ${decimal(ordered)}, but its bills leave ${decimal(left + ordered)} open`;
      const isDue = complete.includes(party) && (left < 0 || (left > 0 && party.hasMandate));
      const isShort = isDue && !this.#waitsForBill(party, left);
      if (left * ordered < 0 || isShort) this.#report("order-amount", text);
    }
  }

  /** Checks that the bank has moved exactly what a party owes for the time before `end`. */
  checkSettled(party: Party, end: number): void {
    const paid = this.#bank.payments.filter((payment) => payment.party === party);
    const left = totalIn("EUR", [
      party.opening,
      ...this.#chargesOf(party.account, end),
      ...this.#negated(paid),
    ]);
    if (Math.abs(left) > MICRO_PER_CENT / 2)
      this.#report("settlement", `${party.account} still owes ${left / 1e6}`);
  }

  /** Returns what a party's bills leave open after the imported payments, and after any others that `counts` selects. */
  openCents(party: Party, currency: string, counts = (_: Payment) => false): number {
    const paid = this.#bank.payments.filter(
      (one) => (this.misassigned.get(one) ?? one.party) === party && (this.imported.has(one) || counts(one)),
    );
    const invented = [...this.invented].filter((one) => one.party === party);
    const billed = this.billsOf(party.account).map((bill) =>
      amountOf(bill, bill.figures.totalCents + (bill.figures.balanceRoundingCents ?? 0)),
    );
    const opening = billed.length > 0 ? [party.opening] : [];
    return (
      totalIn(currency, [...opening, ...billed, ...this.#negated([...paid, ...invented])]) / MICRO_PER_CENT
    );
  }

  /** An advance or a payout that no closing balance includes yet leads to an order only with the next bill. */
  #waitsForBill(party: Party, openCents: number): boolean {
    const [listed, ordered] = openCents < 0 ? ["payment", "debit"] : ["refund", "payout"];
    const since = this.billsOf(party.account).at(-1)?.paymentsSince ?? [];
    return (
      since.some(({ kind }) => kind === listed) ||
      this.#bank.payments.some(
        (one) => one.party === party && one.kind === ordered && !this.imported.has(one),
      )
    );
  }

  #chargesOf(account: string, end: number): readonly Charge[] {
    return this.#oracle.charges.filter((charge) => charge.account === account && charge.interval < end);
  }

  #negated(payments: readonly Pick<Payment, "date" | "cents">[]): readonly Amount[] {
    return payments.map(({ date, cents }) => this.#bank.amountOf({ date, cents: -cents }));
  }

  /** A correction may instead open as the bill that it replaces did. */
  #checkBalances(bill: Bill): void {
    const { number, account, figures, style } = bill;
    const previous = this.billsOf(account).findLast((one) => one.figures.fromMs < figures.fromMs);
    const carried = previous
      ? [amountOf(previous, previous.figures.dueCents)]
      : this.#start.parties.flatMap((party) => (party.account === account ? party.opening : []));
    const closing = totalIn(style.currency ?? "", carried) / MICRO_PER_CENT;
    const replaced = this.#bills.get(bill.corrects ?? 0);
    if (figures.openingCents !== closing && figures.openingCents !== replaced?.figures.openingCents)
      this.#report(
        "opening-balance",
        `bill ${number} of ${account} opens with ${decimal(figures.openingCents)}, but bill ${previous?.number} closed with ${decimal(closing)}`,
      );
    if (previous !== undefined && previous.figures.toMs > figures.fromMs)
      this.#report(
        "opening-balance",
        `bill ${number} overlaps bill ${previous.number} by ${(previous.figures.toMs - figures.fromMs) / INTERVAL_MS} intervals`,
      );
    const changes = figures.totalCents + (figures.balanceRoundingCents ?? 0) + centsIn(figures.payments);
    if (
      figures.openingCents + changes !== figures.dueCents ||
      centsIn(figures.lines) + figures.roundingCents !== figures.totalCents
    )
      this.#report("opening-balance", `the figures of bill ${number} do not add up`);
    // Each line and the two balances are rounded by at most half a cent, and a run's rounding adds one cent.
    if (Math.abs(figures.roundingCents) > figures.lines.length / 2 + 2)
      this.#report("charges", `bill ${number} has a rounding of ${decimal(figures.roundingCents)}`);
  }

  /** Each direction and rate needs its own tax figure. The net amount is rounded first, which can move it by a cent. */
  #checkTaxes({ number, figures: { lines, taxes } }: Bill): void {
    const exact = new Map<string, number>();
    for (const line of lines) {
      const key = `${isSale(line)} ${line.taxPercent}`;
      const cents = (Number(line.microCoins) / MICRO_PER_CENT) * (line.taxPercent / (100 + line.taxPercent));
      exact.set(key, (exact.get(key) ?? 0) + cents);
    }
    const stated = new Map(taxes.map((tax) => [`${"isSale" in tax} ${tax.percent}`, tax.taxCents]));
    for (const key of new Set([...exact.keys(), ...stated.keys()]))
      if (Math.abs((exact.get(key) ?? 0) - (stated.get(key) ?? 0)) >= 1)
        this.#report(
          "vat",
          `bill ${number} states ${JSON.stringify(taxes)} instead of ${JSON.stringify([...exact])}`,
        );
  }
}

function isSale(line: Line): boolean {
  return line.isSale === true || line.kind === "sold" || line.kind === "fed-in";
}

function amountOf({ style }: Bill, cents: number): Amount {
  return { currency: style.currency ?? "", micro: cents * MICRO_PER_CENT };
}

function centsIn(parts: readonly { readonly cents: number }[]): number {
  return parts.reduce((sum, { cents }) => sum + cents, 0);
}
