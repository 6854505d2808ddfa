/** The words and numbers of a bill, in its language; the site's page speaks the same. */
import type { Bill } from "../../api/printed/bills.ts";

const EN = {
  locale: "en-GB",
  coins: "coins",
  title: "Electricity bill",
  houseTitle: "The house's own account",
  draft: "Draft, not a bill",
  number: "Bill number",
  replaces: "Replaces bill",
  date: "Date",
  account: "Account",
  period: "Period",
  due: "To pay",
  credit: "Your credit",
  payWith: (account: string) => `Please give ${account} as the reference when you pay.`,
  creditStays: "Nothing to pay. It counts towards your next bill unless it is paid out to you.",
  cost: "Cost of this period",
  owedBefore: "Owed from before",
  creditBefore: "Credit from before",
  paid: "Your payments",
  used: "What you used",
  meter: "Meter",
  start: "First reading",
  end: "Last reading",
  fedIn: "given out",
  swapped: "new meter",
  gap: "Your share of the house's losses",
  gapWhy:
    "The main meter counts a little differently from all other meters together, mostly for losses in the wiring. That is shared out.",
  unpriced: "Not charged",
  billed: "Electricity billed",
  costs: "What it cost",
  quantity: "Quantity",
  price: "Average price",
  amount: "Amount",
  days: "days",
  day: "day",
  rounding: "Rounding",
  tax: (percent: string, net: string, tax: string) => `${net} net + ${tax} tax at ${percent}`,
  included: "All prices include tax:",
  months: "Month by month",
  check: "Check it yourself",
  checkHow:
    "Your meter bears the number above, and shows at least the last reading. With a code from the sender, the house's web page shows you every quarter-hour.",
  keep: "Keep this bill: the check codes below would show any later change to the house's records.",
  marks: { chain: "Records", block: "Entry", bill: "This bill" },
  kinds: {
    energy: "Electricity",
    local: "From the house's own plant",
    supplier: "From the grid",
    late: "Used during a reading outage",
    sold: "Sold within the house",
    "fed-in": "Sold to the grid",
    tariff: "Adjustment to the fixed price",
    standing: "Standing charge",
    difference: "Share of the supplier's final invoice",
    other: "Other entries",
    payment: "Payment",
    bounced: "Payment returned by the bank",
    refund: "Paid out",
    transfer: "Transfer",
  },
  why: {
    local: "Made on site, such as solar power from the roof.",
    late: "Remote reading was interrupted, and the meter counted on. No estimate, no penalty.",
    difference: "What the grid supplier billed the house beyond, or below, the prices above.",
  } as Partial<Record<string, string>>,
};

const DE: typeof EN = {
  locale: "de-DE",
  coins: "Coins",
  title: "Stromrechnung",
  houseTitle: "Eigenes Konto des Hauses",
  draft: "Entwurf, keine Rechnung",
  number: "Rechnungsnummer",
  replaces: "Ersetzt Rechnung",
  date: "Datum",
  account: "Konto",
  period: "Zeitraum",
  due: "Zu zahlen",
  credit: "Ihr Guthaben",
  payWith: (account) => `Bitte geben Sie ${account} als Verwendungszweck an.`,
  creditStays: "Nichts zu zahlen. Es wird mit der nächsten Rechnung verrechnet oder ausgezahlt.",
  cost: "Kosten dieses Zeitraums",
  owedBefore: "Offen von früher",
  creditBefore: "Guthaben von früher",
  paid: "Ihre Zahlungen",
  used: "Ihr Verbrauch",
  meter: "Zähler",
  start: "Anfangsstand",
  end: "Endstand",
  fedIn: "abgegeben",
  swapped: "neuer Zähler",
  gap: "Ihr Anteil an den Verlusten des Hauses",
  gapWhy:
    "Der Hauptzähler zählt etwas anders als alle übrigen Zähler zusammen, vor allem wegen Leitungsverlusten. Das wird aufgeteilt.",
  unpriced: "Nicht berechnet",
  billed: "Berechneter Strom",
  costs: "Ihre Kosten",
  quantity: "Menge",
  price: "Mittlerer Preis",
  amount: "Betrag",
  days: "Tage",
  day: "Tag",
  rounding: "Rundung",
  tax: (percent, net, tax) => `${net} netto + ${tax} Steuer zu ${percent}`,
  included: "Alle Preise enthalten die Steuer:",
  months: "Monat für Monat",
  check: "Prüfen Sie selbst",
  checkHow:
    "Ihr Zähler trägt die genannte Nummer und zeigt mindestens den Endstand. Mit einem Code vom Absender zeigt Ihnen die Webseite des Hauses jede Viertelstunde.",
  keep: "Heben Sie die Rechnung auf: Diese Prüfwerte zeigen, ob die Aufzeichnungen des Hauses je geändert werden.",
  marks: { chain: "Aufzeichnungen", block: "Eintrag", bill: "Diese Rechnung" },
  kinds: {
    energy: "Strom",
    local: "Aus der Anlage des Hauses",
    supplier: "Aus dem Netz",
    late: "Verbrauch bei gestörter Ablesung",
    sold: "Im Haus verkauft",
    "fed-in": "Ins Netz verkauft",
    tariff: "Ausgleich zum Festpreis",
    standing: "Grundpreis",
    difference: "Anteil an der Endabrechnung des Versorgers",
    other: "Andere Buchungen",
    payment: "Zahlung",
    bounced: "Zahlung von der Bank zurückgebucht",
    refund: "Auszahlung",
    transfer: "Umbuchung",
  },
  why: {
    local: "Vor Ort erzeugt, etwa Solarstrom vom Dach.",
    late: "Die Fernablesung war unterbrochen, der Zähler zählte weiter. Keine Schätzung, kein Aufschlag.",
    difference: "Was der Versorger dem Haus mehr oder weniger berechnet hat als zu obigen Preisen.",
  },
};

export type BillWords = ReturnType<typeof billWords>;

export function billWords({ language, currency, digits, timeZone }: Bill["style"]) {
  const words = language === "de" ? DE : EN;
  const figure = (value: number, places: number, more: Intl.NumberFormatOptions = {}) =>
    (value || 0)
      .toLocaleString(words.locale, { minimumFractionDigits: places, maximumFractionDigits: places, ...more })
      .replace("-", "−");
  const sum = (whole: number, places: number) =>
    currency === null
      ? `${figure(whole, places)}\u00a0${words.coins}`
      : figure(whole, places, { style: "currency", currency });
  const dates = new Intl.DateTimeFormat(words.locale, { timeZone, dateStyle: "medium" });
  const times = new Intl.DateTimeFormat(words.locale, { timeZone, timeStyle: "short" });
  /** An end at midnight is named by the day that it ends. */
  const instant = (atMs: number, isEnd = false) =>
    times.format(atMs) === "00:00"
      ? dates.format(isEnd ? atMs - 1 : atMs)
      : `${dates.format(atMs)}, ${times.format(atMs)}`;
  return {
    ...words,
    figure,
    instant,
    dateOf: dates.format,
    timeOf: times.format,
    span: ({ fromMs, toMs }: { readonly fromMs: number; readonly toMs: number }) =>
      `${instant(fromMs)} – ${instant(toMs, true)}`,
    calendar: (date: string, parts: Intl.DateTimeFormatOptions) =>
      new Date(date).toLocaleDateString(words.locale, { timeZone: "UTC", ...parts }),
    money: (cents: number) => sum(cents / 10 ** digits, digits),
    fine: (microCoins: number) => sum(microCoins / 1e6, digits + 2),
    kwh: (wh: number, places = 3) => `${figure(wh / 1_000, places)}\u00a0kWh`,
  };
}
