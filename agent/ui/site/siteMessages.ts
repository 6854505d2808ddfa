/** The texts of the site's web UI in English and German, in addition to those it shares with the bills. */
import type { Bill } from "../../api/printed/bills.ts";
import { type BillMessages, billMessages } from "../../app/accounts/bills/billMessages.ts";
import type { Answer } from "../gateway.ts";
import { language } from "../shared/locale.ts";
import { translated } from "../shared/translated.ts";

type ByCode = Partial<Record<string, string>>;

const EN = {
  tenantDoor: "Your electricity account",
  account: "Account number",
  code: "Tenant code (from your manager)",
  signIn: "Sign in",
  incomplete: "Fill in every field.",
  signOut: "Sign out",
  asManager: "Switch to manager sign-in",
  all: "All accounts",
  manage: "Moves, bills and payments",
  totals: "See the building’s totals",
  back: "Back to month",
  house: "House account",
  reading: (percent: number) => `Calculating totals: ${percent} %`,
  asOf: (when: string) => `As of ${when}`,
  noFlat:
    "Your move-in is not on record yet. If your manager has just entered it, it appears after the next meter reading.",
  since: "since",
  until: "until",
  owed: "Outstanding balance",
  solar: "From on-site generation",
  nothing: "There was no consumption in this period.",
  deeper: "Select a bar to see daily and 15-minute values.",
  bills: "Your bills",
  bill: "Bill",
  replaced: "replaced",
  taken: "Grid import",
  gap: "Metering difference",
  owedByAll: "Owed by tenants",
  creditOfAll: (sum: string) => `Tenant credit: ${sum}`,
  columns: ["Account", "Consumed", "Cost", "Owed", "Billed up to"],
  credit: "in credit",
  low: "Credit is running low.",
  warned: (when: string) => `The supply may be disconnected from ${when}.`,
  cut: "The supply is disconnected or limited.",
  lacking: (sum: string) => `Pay more than ${sum} to resolve this.`,
  vacant: "Vacant:",
  silent: "Meters with no reading in the last interval:",
  equal: "The total of all accounts matches the main meter.",
  ownSupplier: (energy: string) =>
    `The ${energy} of flats with their own supplier are deducted from the main meter.`,
  unequal: (energy: string) =>
    `The main meter and the accounts differ by ${energy} in this period. This is expected while the main meter cannot be read.`,
  quarters: ["Time", "Meter (Wh)", "Meter diff.", "On-site", "Grid", "Cost", "Proof"],
  check: "Verify",
  proven: "Verified in this browser",
  partly: (passed: number, all: number) => `${passed} of ${all} checks passed`,
  skipped: "Not checked:",
  refused: "Verification failed: this does not match the signed data",
  checks: {
    signed: "The gateway signed this reading, and it is recorded in the ledger",
    row: "The figures in this row match the signed data",
    price: "The cost equals energy times price",
    gap: "Your share of the metering difference follows the site’s rule",
    solar: "Your share of on-site generation is proportional to your consumption",
  },
  registers: "Meter reading",
  compare: "Your bills show the same value under “Ledger ID”:",
  tamper: "Test with a 1 Wh error",
  lost: "The gateway is not responding. Try again in a minute.",
  other: (code: string) => `The request failed. Give your manager this error code: ${code}`,
  refusals: {
    PAGE_CODE_WRONG: "The code is incorrect.",
    PAGE_DOOR_CLOSED: "Too many failed attempts. Try again later.",
    ACCOUNT_NOT_YOURS: "This data does not belong to your account.",
    BOOKS_GONE: "The 15-minute values for this day are no longer stored.",
    BOOKS_NO_SITE: "This gateway is not set up for tenant billing.",
    API_UNREACHABLE: "The gateway software is not running. The meters keep counting.",
  } as ByCode,
};

const DE: typeof EN = {
  tenantDoor: "Ihr Stromkonto",
  account: "Kontonummer",
  code: "Mietercode (von Ihrer Verwaltung)",
  signIn: "Anmelden",
  incomplete: "Füllen Sie alle Felder aus.",
  signOut: "Abmelden",
  asManager: "Zur Anmeldung für die Verwaltung",
  all: "Alle Konten",
  manage: "Umzüge, Rechnungen und Zahlungen",
  totals: "Summen des Gebäudes ansehen",
  back: "Zurück zum Monat",
  house: "Hauskonto",
  reading: (percent) => `Summen werden berechnet: ${percent} %`,
  asOf: (when) => `Stand: ${when}`,
  noFlat:
    "Ihr Einzug ist noch nicht verbucht. Hat Ihre Verwaltung ihn gerade eingetragen, erscheint er nach der nächsten Zählerablesung.",
  since: "seit",
  until: "bis",
  owed: "Offener Betrag",
  solar: "Vor Ort erzeugt",
  nothing: "In diesem Zeitraum gab es keinen Verbrauch.",
  deeper: "Wählen Sie einen Balken aus, um Tages- und Viertelstundenwerte zu sehen.",
  bills: "Ihre Rechnungen",
  bill: "Rechnung",
  replaced: "ersetzt",
  taken: "Netzbezug",
  gap: "Messdifferenz",
  owedByAll: "Offene Forderungen",
  creditOfAll: (sum) => `Guthaben der Mieter: ${sum}`,
  columns: ["Konto", "Verbrauch", "Kosten", "Offen", "Abgerechnet bis"],
  credit: "Guthaben",
  low: "Das Guthaben ist bald aufgebraucht.",
  warned: (when) => `Die Stromversorgung kann ab ${when} gesperrt werden.`,
  cut: "Die Stromversorgung ist gesperrt oder begrenzt.",
  lacking: (sum) => `Zahlen Sie mehr als ${sum} ein, um die Sperre abzuwenden oder aufzuheben.`,
  vacant: "Leerstand:",
  silent: "Zähler ohne Messwert im letzten Intervall:",
  equal: "Die Summe aller Konten stimmt mit dem Hauptzähler überein.",
  ownSupplier: (energy) =>
    `Die ${energy} der Wohnungen mit eigenem Stromlieferanten sind vom Hauptzähler abgezogen.`,
  unequal: (energy) =>
    `Hauptzähler und Konten weichen in diesem Zeitraum um ${energy} voneinander ab. Das ist normal, solange der Hauptzähler nicht ausgelesen werden kann.`,
  quarters: ["Zeit", "Zähler (Wh)", "Differenz", "Vor Ort", "Netz", "Kosten", "Beleg"],
  check: "Prüfen",
  proven: "In diesem Browser erfolgreich geprüft",
  partly: (passed, all) => `${passed} von ${all} Prüfungen bestanden`,
  skipped: "Nicht geprüft:",
  refused: "Prüfung fehlgeschlagen: Die Werte weichen von den signierten Daten ab",
  checks: {
    signed: "Das Gateway hat diesen Messwert signiert, und er ist im Kontobuch gespeichert",
    row: "Die Werte dieser Zeile stimmen mit den signierten Daten überein",
    price: "Die Kosten entsprechen Energiemenge mal Preis",
    gap: "Ihr Anteil an der Messdifferenz entspricht dem Verteilerschlüssel",
    solar: "Ihr Anteil am vor Ort erzeugten Strom entspricht Ihrem Anteil am Verbrauch",
  },
  registers: "Zählerstand",
  compare: "Auf Ihren Rechnungen steht unter „Ledger-ID“ derselbe Wert:",
  tamper: "Mit 1 Wh Abweichung testen",
  lost: "Das Gateway antwortet nicht. Versuchen Sie es in einer Minute erneut.",
  other: (code) => `Die Anfrage ist fehlgeschlagen. Nennen Sie Ihrer Verwaltung diesen Fehlercode: ${code}`,
  refusals: {
    PAGE_CODE_WRONG: "Der Code ist falsch.",
    PAGE_DOOR_CLOSED: "Zu viele Fehlversuche. Versuchen Sie es später erneut.",
    ACCOUNT_NOT_YOURS: "Diese Daten gehören nicht zu Ihrem Konto.",
    BOOKS_GONE: "Die Viertelstundenwerte dieses Tages sind nicht mehr gespeichert.",
    BOOKS_NO_SITE: "Dieses Gateway ist nicht für die Mieterabrechnung eingerichtet.",
    API_UNREACHABLE: "Die Gateway-Software läuft nicht. Die Zähler zählen weiter.",
  },
};

export const siteMessages = translated({ en: EN, de: DE });

/** Returns the bill texts and formatters in the user's language instead of the bill's. */
export function localBillMessages(style: Bill["style"]): BillMessages {
  return billMessages({ ...style, language });
}

/** Returns the error message for a failed request. */
export function errorText(answer: Exclude<Answer<unknown>, { kind: "done" }>): string {
  return answer.kind === "lost"
    ? siteMessages.lost
    : (siteMessages.refusals[answer.refusal.code] ?? siteMessages.other(answer.refusal.code));
}
