/** The texts and number formats of a bill in English and German. The site's web UI uses them too. */
import type { Bill } from "../../../api/printed/bills.ts";
import { printedNumber } from "../../../input/billNumbers.ts";
import { TAX_MESSAGES } from "./taxMessages.ts";

const EN = {
  ...TAX_MESSAGES.en,
  locale: "en-GB",
  coins: "units",
  title: "Electricity bill",
  houseTitle: "House account statement",
  draft: "Draft, not a bill",
  number: "Bill number",
  replaces: "Replaces bill",
  date: "Date",
  account: "Account",
  period: "Period",
  due: "Amount due",
  credit: "Your credit",
  payWith: (account: string) => `Please use ${account} as your payment reference.`,
  creditStays:
    "You have nothing to pay. Your credit is carried forward to your next bill unless it is refunded.",
  creditTo: (ibanEnd: string) =>
    `You have nothing to pay. Your credit is paid to your bank account ending in ${ibanEnd}, or carried forward to your next bill.`,
  nothingDue: "You have nothing to pay.",
  carriedForward: "Please make no payment for this bill. Its balance is included in your latest bill.",
  payBy: (amount: string, date: string) =>
    `Please pay ${amount} by ${date}, and quote the payment reference.`,
  willCollect: (amount: string, date: string, ibanEnd: string) =>
    `You do not need to do anything. We will collect ${amount} by SEPA direct debit from your bank account ending in ${ibanEnd}, on or shortly after ${date}.`,
  dueDate: "Due date",
  payee: "Payee",
  reference: "Payment reference",
  creditorId: "Creditor identifier",
  mandate: "Mandate reference",
  scan: "Scan the code with your banking app to pay.",
  creditTitle: "Credit note",
  creditNumber: "Credit note number",
  earned: "Credit for this period",
  earnings: "Your credits and charges",
  paidOut: "Paid out or returned",
  paidSince: (date: string) => `Paid since ${date}`,
  bookedSince: (date: string) => `Paid out or returned since ${date}`,
  carried: "Carried forward to your next bill",
  paymentsIn: "Payments in this period",
  paymentsAfter: "Payments since the end of the period",
  changes: "What this correction changes",
  bill: "Bill",
  thisBill: "This bill",
  recipient: "Recipient",
  address: "Address",
  taxRates: "Tax rates",
  sameCharges: "The charges are unchanged. The replaced bill no longer applies.",
  chargesDiffer: (amount: string) => `The charges change by ${amount}. The replaced bill no longer applies.`,
  lastYear: (now: string, before: string) =>
    `You used ${now}, and ${before} in the same period a year earlier.`,
  saved: (amount: string) =>
    `Sharing with your neighbours saved you ${amount}, compared with the supplier’s prices.`,
  page: (page: number, pages: number) => `Page ${page} of ${pages}`,
  cost: "Charges for this period",
  owedBefore: "Previous balance",
  creditBefore: "Previous credit",
  paid: "Your payments",
  reversal: "Reversal",
  changedOpening: "Change of the opening balance",
  used: "Your consumption",
  meter: "Meter",
  start: "Opening reading",
  end: "Closing reading",
  fedIn: "export",
  swapped: "new meter",
  gap: "Your share of the metering difference",
  gapWhy:
    "The main meter’s total differs slightly from the sum of all other meters, mainly because of wiring losses. The difference is shared.",
  unpriced: "Not charged",
  billed: "Electricity billed",
  costs: "Your charges",
  quantity: "Quantity",
  price: "Average price",
  unitPrice: "Price",
  average: "average",
  amount: "Amount",
  days: "days",
  day: "day",
  rounding: "Rounding",
  balanceRounding: "Rounding of the balance",
  tax: (percent: string, net: string, tax: string) => `${net} net + ${tax} tax at ${percent}`,
  included: "All prices include tax:",
  months: "Monthly consumption",
  check: "How to check this bill",
  checkHow:
    "Your meter should show the serial number above and at least the closing reading. To see your 15-minute values in a browser, ask the issuer for a tenant code.",
  keep: "Keep this bill. The values below make any later change to the billing records detectable.",
  marks: { chain: "Ledger ID", block: "Block", bill: "Bill checksum" },
  kinds: {
    energy: "Electricity",
    local: "On-site generation",
    supplier: "Grid import",
    late: "Consumption during a reading outage",
    sold: "Sold on site",
    "fed-in": "Grid export",
    tariff: "Adjustment to the fixed price",
    standing: "Standing charge",
    difference: "Share of the supplier’s final invoice",
    other: "Other items",
    fee: "Network fee",
    carbon: "Carbon charge",
    imbalance: "Imbalance",
    reward: "Reward for reducing export",
    "member-fee": "Membership fee",
    adjustment: "Adjustment",
    credit: "Credit from the administrator",
    payment: "Payment",
    bounced: "Payment returned by the bank",
    refund: "Refund",
    transfer: "Transfer",
  },
  why: {
    local: "For example, from the building’s solar panels.",
    late: "Remote reading was interrupted, but the meter kept counting. This is not an estimate, and there is no surcharge.",
    difference: "The difference between the supplier’s invoice and the prices above.",
  } as Partial<Record<string, string>>,
};

const DE: typeof EN = {
  ...TAX_MESSAGES.de,
  locale: "de-DE",
  coins: "Einheiten",
  title: "Stromrechnung",
  houseTitle: "Abrechnung des Hauskontos",
  draft: "Entwurf, keine Rechnung",
  number: "Rechnungsnummer",
  replaces: "Ersetzt Rechnung",
  date: "Datum",
  account: "Konto",
  period: "Zeitraum",
  due: "Zu zahlender Betrag",
  credit: "Ihr Guthaben",
  payWith: (account) => `Bitte geben Sie ${account} als Verwendungszweck an.`,
  creditStays:
    "Sie müssen nichts zahlen. Ihr Guthaben wird mit der nächsten Rechnung verrechnet oder ausgezahlt.",
  creditTo: (ibanEnd) =>
    `Sie müssen nichts zahlen. Ihr Guthaben wird auf Ihr Bankkonto mit der Endung ${ibanEnd} ausgezahlt oder mit der nächsten Rechnung verrechnet.`,
  nothingDue: "Sie müssen nichts zahlen.",
  carriedForward:
    "Bitte leisten Sie für diese Rechnung keine Zahlung. Ihr Saldo ist in Ihrer neuesten Rechnung enthalten.",
  payBy: (amount, date) =>
    `Bitte zahlen Sie ${amount} bis zum ${date} und geben Sie den Verwendungszweck an.`,
  willCollect: (amount, date, ibanEnd) =>
    `Sie müssen nichts tun. Wir ziehen ${amount} am ${date} oder kurz danach per SEPA-Lastschrift von Ihrem Bankkonto mit der Endung ${ibanEnd} ein.`,
  dueDate: "Fällig am",
  payee: "Empfänger",
  reference: "Verwendungszweck",
  creditorId: "Gläubiger-ID",
  mandate: "Mandatsreferenz",
  scan: "Scannen Sie den Code zum Bezahlen mit Ihrer Banking-App.",
  creditTitle: "Gutschrift",
  creditNumber: "Gutschriftsnummer",
  earned: "Gutschrift im Zeitraum",
  earnings: "Ihre Erlöse und Kosten",
  paidOut: "Ausgezahlt oder zurückgebucht",
  paidSince: (date) => `Gezahlt seit ${date}`,
  bookedSince: (date) => `Ausgezahlt oder zurückgebucht seit ${date}`,
  carried: "Übertrag auf die nächste Rechnung",
  paymentsIn: "Zahlungen im Zeitraum",
  paymentsAfter: "Zahlungen seit dem Ende des Zeitraums",
  changes: "Was diese Korrektur ändert",
  bill: "Rechnung",
  thisBill: "Diese Rechnung",
  recipient: "Empfänger",
  address: "Anschrift",
  taxRates: "Steuersätze",
  sameCharges: "Die Kosten sind unverändert. Die ersetzte Rechnung gilt nicht mehr.",
  chargesDiffer: (amount) => `Die Kosten ändern sich um ${amount}. Die ersetzte Rechnung gilt nicht mehr.`,
  lastYear: (now, before) => `Sie haben ${now} verbraucht, im gleichen Zeitraum des Vorjahres ${before}.`,
  saved: (amount) =>
    `Durch die Gemeinschaft haben Sie ${amount} gegenüber den Preisen des Versorgers gespart.`,
  page: (page, pages) => `Seite ${page} von ${pages}`,
  cost: "Kosten im Zeitraum",
  owedBefore: "Offener Betrag aus Vorperioden",
  creditBefore: "Guthaben aus Vorperioden",
  paid: "Ihre Zahlungen",
  reversal: "Storno",
  changedOpening: "Änderung des Anfangssaldos",
  used: "Ihr Verbrauch",
  meter: "Zähler",
  start: "Zählerstand alt",
  end: "Zählerstand neu",
  fedIn: "Einspeisung",
  swapped: "neuer Zähler",
  gap: "Ihr Anteil an der Messdifferenz",
  gapWhy:
    "Der Hauptzähler weicht vor allem wegen Leitungsverlusten leicht von der Summe der übrigen Zähler ab. Die Differenz wird umgelegt.",
  unpriced: "Nicht berechnet",
  billed: "Abgerechnete Menge",
  costs: "Ihre Kosten",
  quantity: "Menge",
  price: "Durchschnittspreis",
  unitPrice: "Preis",
  average: "Durchschnitt",
  amount: "Betrag",
  days: "Tage",
  day: "Tag",
  rounding: "Rundung",
  balanceRounding: "Rundung des Saldos",
  tax: (percent, net, tax) => `${net} netto + ${tax} USt. (${percent})`,
  included: "Alle Preise inklusive Umsatzsteuer:",
  months: "Verbrauch pro Monat",
  check: "So prüfen Sie diese Rechnung",
  checkHow:
    "Ihr Zähler muss die oben genannte Nummer tragen und mindestens den neuen Zählerstand anzeigen. Mit einem Mietercode vom Rechnungssteller sehen Sie Ihre Viertelstundenwerte im Browser.",
  keep: "Bewahren Sie diese Rechnung auf. Mit den folgenden Prüfwerten lässt sich jede spätere Änderung der Abrechnungsdaten erkennen.",
  marks: { chain: "Ledger-ID", block: "Block", bill: "Prüfsumme der Rechnung" },
  kinds: {
    energy: "Strom",
    local: "Vor Ort erzeugter Strom",
    supplier: "Netzbezug",
    late: "Verbrauch bei gestörter Fernauslesung",
    sold: "Vor Ort verkauft",
    "fed-in": "Netzeinspeisung",
    tariff: "Ausgleich zum Festpreis",
    standing: "Grundpreis",
    difference: "Anteil an der Endabrechnung des Versorgers",
    other: "Sonstige Posten",
    fee: "Netzentgelt",
    carbon: "CO₂-Abgabe",
    imbalance: "Ausgleichsenergie",
    reward: "Vergütung für Abregelung",
    "member-fee": "Mitgliedsbeitrag",
    adjustment: "Berichtigung",
    credit: "Gutschrift der Verwaltung",
    payment: "Zahlung",
    bounced: "Rückbuchung durch die Bank",
    refund: "Erstattung",
    transfer: "Umbuchung",
  },
  why: {
    local: "Zum Beispiel aus der PV-Anlage des Gebäudes.",
    late: "Die Fernauslesung war unterbrochen, der Zähler hat aber weitergezählt. Der Wert ist nicht geschätzt und enthält keinen Aufschlag.",
    difference: "Differenz zwischen der Rechnung des Versorgers und den oben genannten Preisen.",
  },
};

/** Creating a formatter takes far longer than using it, and a run of bills needs only about ten. */
const FORMATS = new Map<string, unknown>();

export type BillMessages = ReturnType<typeof billMessages>;

/** Returns the texts and formatters for a bill's language, currency and time zone. */
export function billMessages({ language, currency, digits, timeZone, ...numbering }: Bill["style"]) {
  const messages = language === "de" ? DE : EN;
  const figure = (value: number, places: number, more: Intl.NumberFormatOptions = {}) =>
    formatOf(Intl.NumberFormat, messages.locale, {
      minimumFractionDigits: places,
      maximumFractionDigits: places,
      ...more,
    })
      .format(value || 0)
      .replace("-", "−");
  const calendar = (date: string, parts: Intl.DateTimeFormatOptions) =>
    formatOf(Intl.DateTimeFormat, messages.locale, { timeZone: "UTC", ...parts }).format(new Date(date));
  const sum = (whole: number, places: number, maximumFractionDigits = places) =>
    currency === null
      ? `${figure(whole, places, { maximumFractionDigits })}\u00a0${messages.coins}`
      : figure(whole, places, { style: "currency", currency, maximumFractionDigits });
  const dates = formatOf(Intl.DateTimeFormat, messages.locale, { timeZone, dateStyle: "medium" });
  const times = formatOf(Intl.DateTimeFormat, messages.locale, { timeZone, timeStyle: "short" });
  /** Formats a point in time. A period that ends at midnight is shown with the date of its last day. */
  const instant = (atMs: number, isEnd = false) =>
    times.format(atMs) === "00:00"
      ? dates.format(isEnd ? atMs - 1 : atMs)
      : `${dates.format(atMs)}, ${times.format(atMs)}`;
  return {
    ...messages,
    figure,
    instant,
    numbered: (number: number | string) => printedNumber(numbering, number),
    dateOf: dates.format,
    timeOf: times.format,
    span: ({ fromMs, toMs }: { readonly fromMs: number; readonly toMs: number }) =>
      `${instant(fromMs)} – ${instant(toMs, true)}`,
    calendar,
    dateRange: (days: readonly string[]) =>
      [...new Set(days)].map((date) => calendar(date, { dateStyle: "medium" })).join(" – "),
    percent: (rate: number) => `${figure(rate, 2, { minimumFractionDigits: 0 })}\u00a0%`,
    exact: (microCoins: number) => sum(microCoins / 1e6, digits + 2, 6),
    money: (cents: number) => sum(cents / 10 ** digits, digits),
    fine: (microCoins: number) => sum(microCoins / 1e6, digits + 2),
    kwh: (wh: number, places = 3) => `${figure(wh / 1_000, places)}\u00a0kWh`,
  };
}

function formatOf<Options, Format>(
  Create: new (locale: string, options: Options) => Format,
  locale: string,
  options: NoInfer<Options>,
): Format {
  const key = `${locale} ${JSON.stringify(options)}`;
  if (!FORMATS.has(key)) FORMATS.set(key, new Create(locale, options));
  return FORMATS.get(key) as Format;
}
