/** The subjects and texts of bills and reminders, in the bill's language. */

import type { Bill } from "../../../api/printed/bills.ts";
import type { OpenItem } from "../../../api/printed/books.ts";
import type { BillSettings } from "../../../config/policy/billSettings.ts";
import { inGroupsOfFour } from "../../../input/bankIdentifiers.ts";
import { billMessages } from "../bills/billMessages.ts";
import { suppliedSpan } from "../bills/suppliedSpan.ts";
import { contentOf, type Fact } from "../document/billContent.ts";
import { type BillDocument, openCents } from "../document/billDocument.ts";
import { accountHolderOf } from "../document/paymentTerms.ts";

export type MailText = Readonly<Record<"subject" | "text", string>>;

const EN = {
  greeting: (name: string) => (name === "" ? "Hello," : `Dear ${name},`),
  attached: (period: string) => `Your statement for ${period} is attached as a PDF.`,
  replaces: (number: string) => `It replaces bill ${number}.`,
  paid: "This bill has already been paid. Please do not pay it again.",
  paidOut: "Your credit has already been paid out, or set off against other bills.",
  reminder: "Payment reminder",
  overdue: "We have not yet received your payment for the following:",
  item: (number: string, day: string) => `Bill ${number}, due on ${day}`,
  earlier: "Earlier bills and other amounts",
  pay: (amount: string) => `Please transfer ${amount}, and quote the payment reference.`,
  crossed: "If you have paid in the last few days, please disregard this message.",
  closing: "Kind regards",
  test: {
    subject: "Test message from edso",
    text: "edso can send bills and reminders through this mail server.\n",
  },
};

const DE: typeof EN = {
  greeting: (name) => (name === "" ? "Guten Tag," : `Guten Tag ${name},`),
  attached: (period) => `im Anhang finden Sie Ihre Abrechnung für ${period} als PDF.`,
  replaces: (number) => `Sie ersetzt die Rechnung ${number}.`,
  paid: "Diese Rechnung ist bereits bezahlt. Bitte zahlen Sie sie nicht noch einmal.",
  paidOut: "Ihr Guthaben ist bereits ausgezahlt oder mit anderen Rechnungen verrechnet.",
  reminder: "Zahlungserinnerung",
  overdue: "für Folgendes haben wir noch keine Zahlung erhalten:",
  item: (number, day) => `Rechnung ${number}, fällig am ${day}`,
  earlier: "Frühere Rechnungen und sonstige Beträge",
  pay: (amount) => `Bitte überweisen Sie ${amount} und geben Sie die Zahlungsreferenz an.`,
  crossed:
    "Falls Sie in den letzten Tagen gezahlt haben, betrachten Sie diese Nachricht bitte als gegenstandslos.",
  closing: "Mit freundlichen Grüßen",
  test: {
    subject: "Testnachricht von edso",
    text: "edso kann über diesen Mailserver Rechnungen und Erinnerungen senden.\n",
  },
};

export const MAIL_TEXTS = { en: EN, de: DE } as const;

/** The text says what the bill itself says about its payment, unless it has been paid since. */
export function billMailText(bill: BillDocument, isPaid: boolean): MailText {
  const { w, name, issuer, payment } = contentOf(bill);
  const t = MAIL_TEXTS[bill.style.language];
  const period = w.span(suppliedSpan({ ...bill, stays: bill.places }));
  const text = paragraphs([
    t.greeting(bill.letter.name),
    [t.attached(period), bill.replaces ? t.replaces(w.numbered(bill.replaces.number)) : ""].join(" ").trim(),
    ...(isPaid
      ? [openCents(bill) < 0 ? t.paidOut : t.paid]
      : [payment?.text ?? "", factLines(payment?.facts ?? [])]),
    [t.closing, ...issuer].join("\n"),
  ]);
  return { subject: `${name}, ${period}`, text };
}

/**
 * A reminder names today's bank account and currency, which may have changed since the bill.
 *
 * @param newest the account's newest bill, which gives the language and the reference
 */
export function reminderText(
  {
    name,
    newest,
    items,
    cents,
  }: { name: string; newest: BillDocument; items: readonly OpenItem[]; cents: number },
  settings: BillSettings,
): MailText {
  const style: Bill["style"] = { ...newest.style, currency: settings.currency, digits: settings.digits };
  const w = billMessages(style);
  const t = MAIL_TEXTS[style.language];
  const { iban, bic } = settings;
  const itemFacts = items.map(({ bill, dueDate, openCents: open }): Fact => {
    const day = dueDate && w.calendar(dueDate, { dateStyle: "medium" });
    return [bill !== null && day !== null ? t.item(w.numbered(bill), day) : t.earlier, w.money(open)];
  });
  const text = paragraphs([
    t.greeting(name),
    t.overdue,
    factLines(itemFacts),
    t.pay(w.money(cents)),
    factLines([
      [w.payee, iban ? accountHolderOf(settings) : ""],
      ["IBAN", inGroupsOfFour(iban ?? "")],
      ["BIC", bic ?? ""],
      [w.reference, inGroupsOfFour(newest.reference)],
    ]),
    t.crossed,
    `${t.closing}\n${settings.issuer.trim()}`,
  ]);
  return { subject: `${t.reminder}: ${w.money(cents)}`, text };
}

function factLines(facts: readonly Fact[]): string {
  return facts.flatMap(([label, value]) => (value === "" ? [] : `${label}: ${value}`)).join("\n");
}

function paragraphs(texts: readonly string[]): string {
  return `${texts.filter(Boolean).join("\n\n")}\n`;
}
