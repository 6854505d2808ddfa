/** The bank of the street or site. It executes SEPA files, returns some of their orders, and keeps the account. */
import type { Draw } from "../draw.ts";
import { addDays, DAY_MS } from "./calendar.ts";
import type { Report } from "./findings.ts";
import { type Amount, MICRO_PER_CENT, type Party, totalIn } from "./oracle.ts";
import { type Plan, termsOn } from "./plan.ts";

/** Money that moved between the account and one party. It is positive if it came in. */
export type Payment = {
  readonly kind: "transfer" | "debit" | "payout" | "returned-debit" | "returned-payout";
  readonly date: string;
  readonly party: Party;
  readonly cents: number;
  /** What the bank takes from the account in the same entry. */
  readonly feeCents: number;
  readonly text: string;
  readonly endToEndId: string;
};

/** One entry of a statement. It has no payment if it is a fee, and several if it is a collective booking. */
export type Entry = {
  readonly date: string;
  readonly cents: number;
  readonly payments: readonly Payment[];
  /** The id of the orders that a collective booking stands for. */
  readonly batchId?: string;
};

export const OWN_IBAN = "DE89370400440532013000";
const RETURN_FEE_CENTS = 300;
const MONTHLY_FEE_CENTS = 490;

/** Returns a party's IBAN. @source ISO 13616 */
export function ibanOf({ account }: Party): string {
  const number = `37040044${account.padStart(10, "0")}`;
  return `DE${`${98n - (BigInt(`${number}131400`) % 97n)}`.padStart(2, "0")}${number}`;
}

export class Bank {
  /** Entries with a later date than today have not happened yet. */
  readonly #entries: Entry[] = [];
  readonly #ids = new Set<string>();
  readonly #draw: Draw;
  readonly #plan: Plan;
  readonly #parties: readonly Party[];
  readonly #report: Report;

  constructor(draw: Draw, plan: Plan, parties: readonly Party[], report: Report) {
    this.#draw = draw;
    this.#plan = plan;
    this.#parties = parties;
    this.#report = report;
  }

  get payments(): readonly Payment[] {
    return this.#entries.flatMap(({ payments }) => payments);
  }

  /** Returns the entries from one day up to, but not including, another. */
  entries(from: string, to: string): readonly Entry[] {
    const within = this.#entries.filter(({ date }) => from <= date && date < to);
    return within.sort((one, other) => one.date.localeCompare(other.date));
  }

  /** Returns the balance at the start of a day. The bank converts it when the currency changes. */
  balanceCents(date: string): number {
    const amounts = this.entries("", date).map((entry) => this.amountOf(entry));
    return totalIn(termsOn(this.#plan, date).currency, amounts) / MICRO_PER_CENT;
  }

  amountOf({ date, cents }: Pick<Entry, "date" | "cents">): Amount {
    return { currency: termsOn(this.#plan, date).currency, micro: cents * MICRO_PER_CENT };
  }

  transfer(date: string, party: Party, cents: number, text: string): void {
    this.#book({ kind: "transfer", date, party, cents, feeCents: 0, text, endToEndId: "NOTPROVIDED" });
  }

  chargeFee(date: string): void {
    this.#entries.push({ date, cents: -MONTHLY_FEE_CENTS, payments: [] });
  }

  /** Reads a pain.008 or pain.001 file, and returns the orders that the bank will execute. */
  upload(xml: string, today: string): readonly Payment[] {
    if (!this.#isNew(textOf(xml, "MsgId"))) return [];
    const kind = xml.includes("pain.008") ? "debit" : "payout";
    return elementsOf(xml, "PmtInf").flatMap((group) => {
      const asked = kind === "debit" ? textOf(group, "ReqdColltnDt") : textOf(group, "Dt");
      const date = asked > today ? asked : today;
      if (termsOn(this.#plan, date).currency !== "EUR")
        this.#report("sepa", "a file is for an account in crowns");
      const elements = elementsOf(group, kind === "debit" ? "DrctDbtTxInf" : "CdtTrfTxInf");
      const orders = elements.flatMap((element) => this.#order(element, kind, date) ?? []);
      const cents = orders.reduce((sum, order) => sum + order.cents, 0);
      if (orders.length === elements.length && Math.abs(cents) !== centsOf(textOf(group, "CtrlSum")))
        this.#report("sepa", `the control sum of ${textOf(group, "PmtInfId")} is wrong`);
      if (this.#draw.chance(0.25) && orders.length > 1 && this.#plan.has("collective-bookings"))
        this.#entries.push({ date, cents, payments: orders, batchId: textOf(group, "PmtInfId") });
      else for (const order of orders) this.#book(order);
      for (const order of orders) this.#mayReturn(order);
      return orders;
    });
  }

  #order(xml: string, kind: "debit" | "payout", date: string): Payment | null {
    const endToEndId = textOf(xml, "EndToEndId");
    const cents = centsOf(textOf(xml, "InstdAmt"));
    const party = this.#parties.find((one) => ibanOf(one) === textOf(xml, "IBAN"));
    if (!this.#isNew(endToEndId)) return null;
    if (party === undefined || !(cents > 0) || (kind === "debit" && !party.hasMandate)) {
      this.#report("sepa", `order ${endToEndId} has an unknown IBAN, no mandate or no amount`);
      return null;
    }
    const text = textOf(xml, "Ustrd");
    return { kind, date, party, cents: kind === "debit" ? cents : -cents, feeCents: 0, text, endToEndId };
  }

  /** A debtor may take a debit back for eight weeks. Former households do so more often. */
  #mayReturn(order: Payment): void {
    const draw = this.#draw;
    const { to } = order.party;
    const isLeaving = to !== null && Date.parse(order.date) > Date.parse(to) - 30 * DAY_MS;
    if (
      !draw.chance(isLeaving ? 0.4 : 0.1) ||
      order.date >= this.#plan.calmFrom ||
      !this.#plan.has("returns")
    )
      return;
    const isDebit = order.kind === "debit";
    this.#book({
      ...order,
      kind: isDebit ? "returned-debit" : "returned-payout",
      date: addDays(order.date, draw.chance(0.5) ? draw.whole(1, 5) : draw.whole(6, 56)),
      cents: -order.cents,
      feeCents: isDebit && draw.chance(0.6) ? RETURN_FEE_CENTS : 0,
    });
  }

  #book(payment: Payment): void {
    this.#entries.push({ date: payment.date, cents: payment.cents - payment.feeCents, payments: [payment] });
  }

  #isNew(id: string): boolean {
    const isNew = !this.#ids.has(id);
    if (!isNew) this.#report("repeated-id", `the bank already has ${id}`);
    this.#ids.add(id);
    return isNew;
  }
}

function elementsOf(xml: string, name: string): readonly string[] {
  return [...xml.matchAll(new RegExp(`<${name}(?: [^>]*)?>(.*?)</${name}>`, "gs"))].map(
    ([, inner = ""]) => inner,
  );
}

function textOf(xml: string, name: string): string {
  return elementsOf(xml, name)[0] ?? "";
}

function centsOf(text: string): number {
  return /^\d+\.\d\d$/.test(text) ? Number(text.replace(".", "")) : Number.NaN;
}
