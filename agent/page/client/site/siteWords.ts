/** What the site's page says beyond a bill's words. */
import type { Bill } from "../../../api/printed/bills.ts";
import { type BillWords, billWords } from "../../../billing/bills/billWords.ts";
import type { Answer } from "../gateway.ts";
import { language } from "../locale.ts";

type ByCode = Partial<Record<string, string>>;

const EN = {
  tenantDoor: "Your electricity account",
  managerDoor: "All accounts of the house",
  account: "Account number",
  code: "Code from your manager",
  ownerCode: "Owner code",
  password: "Password",
  newPassword: "Choose a password",
  signIn: "Sign in",
  signOut: "Sign out",
  asManager: "I manage this house",
  asTenant: "I live here",
  all: "All accounts",
  back: "Back to the month",
  house: "The house",
  reading: (percent: number) => `The gateway is summing its records: ${percent} %`,
  asOf: (when: string) => `as of ${when}`,
  since: "since",
  until: "until",
  owed: "Used and not yet paid",
  solar: "From the house's plant",
  nothing: "Nothing was used in this time.",
  deeper: "Choose a bar to go down to days and quarter-hours.",
  bills: "Your bills",
  bill: "Bill",
  replaced: "replaced",
  taken: "Taken from the grid",
  gap: "Losses",
  owedByAll: "Tenants owe now",
  creditOfAll: (sum: string) => `and have ${sum} of credit`,
  columns: ["Account", "Used", "Cost", "Owes now", "Billed up to"],
  credit: "credit",
  low: "The credit is running out.",
  warned: (when: string) => `The power may be cut off from ${when} on.`,
  cut: "The power is cut off or limited.",
  lacking: (sum: string) => `A payment of more than ${sum} ends this.`,
  vacant: "Vacant:",
  silent: "Meters not read in the last interval:",
  equal: "All accounts together equal the main meter.",
  unequal: (energy: string) =>
    `The main meter and the accounts differ by ${energy} in this period, as they do while it is not read.`,
  quarters: ["Time", "Meter, Wh", "Losses", "Plant", "Grid", "Cost", "Proof"],
  check: "Check",
  proven: "Proven in this browser",
  refused: "Refused: this is not what was signed",
  checks: {
    signed: "The gateway signed this reading, and it stands in the house's records",
    row: "The figures of this row follow from it",
    price: "The cost is energy times price",
    gap: "Your share of the losses follows the house's rule",
    solar: "Your share of the plant's energy is in proportion to what you used",
  },
  registers: "Meter reading",
  compare: "Your bills have the same check code under “Records”:",
  tamper: "Try it with 1 Wh changed",
  lost: "The gateway does not answer. Try again in a minute.",
  other: (code: string) => `That did not work. Tell your manager: ${code}`,
  refusals: {
    PAGE_CODE_WRONG: "That is not the right code.",
    PAGE_PASSWORD_WRONG: "That is not the password.",
    PAGE_PASSWORD_WEAK: "That password is too easy to guess. Take several words.",
    PAGE_DOOR_CLOSED: "Too many wrong tries. Wait a while.",
    ACCOUNT_NOT_YOURS: "This is not part of your account.",
    BOOKS_GONE: "The quarter-hours of this day are not kept any more.",
    BOOKS_NO_SITE: "This gateway has no flats.",
    API_UNREACHABLE: "The gateway is not running. The meters count on.",
  } as ByCode,
};

const DE: typeof EN = {
  tenantDoor: "Ihr Stromkonto",
  managerDoor: "Alle Konten des Hauses",
  account: "Kontonummer",
  code: "Code von Ihrer Verwaltung",
  ownerCode: "Eigentümer-Code",
  password: "Passwort",
  newPassword: "Wählen Sie ein Passwort",
  signIn: "Anmelden",
  signOut: "Abmelden",
  asManager: "Ich verwalte dieses Haus",
  asTenant: "Ich wohne hier",
  all: "Alle Konten",
  back: "Zurück zum Monat",
  house: "Das Haus",
  reading: (percent) => `Das Gateway summiert seine Aufzeichnungen: ${percent} %`,
  asOf: (when) => `Stand ${when}`,
  since: "seit",
  until: "bis",
  owed: "Verbraucht und noch nicht bezahlt",
  solar: "Aus der Anlage des Hauses",
  nothing: "In dieser Zeit wurde nichts verbraucht.",
  deeper: "Ein Balken führt zu Tagen und Viertelstunden.",
  bills: "Ihre Rechnungen",
  bill: "Rechnung",
  replaced: "ersetzt",
  taken: "Aus dem Netz bezogen",
  gap: "Verluste",
  owedByAll: "Jetzt offen",
  creditOfAll: (sum) => `daneben ${sum} Guthaben`,
  columns: ["Konto", "Verbrauch", "Kosten", "Jetzt offen", "Abgerechnet bis"],
  credit: "Guthaben",
  low: "Das Guthaben geht zur Neige.",
  warned: (when) => `Der Strom kann ab ${when} abgeschaltet werden.`,
  cut: "Der Strom ist abgeschaltet oder begrenzt.",
  lacking: (sum) => `Eine Zahlung von mehr als ${sum} beendet das.`,
  vacant: "Leer:",
  silent: "Im letzten Intervall nicht gelesene Zähler:",
  equal: "Alle Konten zusammen ergeben den Hauptzähler.",
  unequal: (energy) =>
    `Hauptzähler und Konten weichen in diesem Zeitraum um ${energy} ab, wie immer, solange er nicht gelesen wird.`,
  quarters: ["Zeit", "Zähler, Wh", "Verluste", "Anlage", "Netz", "Kosten", "Beweis"],
  check: "Prüfen",
  proven: "In diesem Browser bewiesen",
  refused: "Abgelehnt: So wurde es nicht signiert",
  checks: {
    signed: "Das Gateway hat diese Ablesung signiert, und sie steht in den Aufzeichnungen des Hauses",
    row: "Die Zahlen dieser Zeile folgen daraus",
    price: "Die Kosten sind Energie mal Preis",
    gap: "Ihr Anteil an den Verlusten folgt der Regel des Hauses",
    solar: "Ihr Anteil am Strom der Anlage entspricht Ihrem Verbrauch",
  },
  registers: "Zählerstand",
  compare: "Ihre Rechnungen tragen unter „Aufzeichnungen“ denselben Prüfwert:",
  tamper: "Mit 1 Wh Unterschied versuchen",
  lost: "Das Gateway antwortet nicht. Versuchen Sie es in einer Minute wieder.",
  other: (code) => `Das ging nicht. Nennen Sie Ihrer Verwaltung: ${code}`,
  refusals: {
    PAGE_CODE_WRONG: "Das ist nicht der richtige Code.",
    PAGE_PASSWORD_WRONG: "Das ist nicht das Passwort.",
    PAGE_PASSWORD_WEAK: "Dieses Passwort ist zu leicht zu erraten. Nehmen Sie mehrere Wörter.",
    PAGE_DOOR_CLOSED: "Zu viele falsche Versuche. Warten Sie eine Weile.",
    ACCOUNT_NOT_YOURS: "Das gehört nicht zu Ihrem Konto.",
    BOOKS_GONE: "Die Viertelstunden dieses Tages sind nicht mehr gespeichert.",
    BOOKS_NO_SITE: "Dieses Gateway hat keine Wohnungen.",
    API_UNREACHABLE: "Das Gateway läuft nicht. Die Zähler zählen weiter.",
  },
};

export const says = language === "de" ? DE : EN;

/** @returns a bill's words, in the reader's language */
export function readerWords(style: Bill["style"]): BillWords {
  return billWords({ ...style, language });
}

export function troubleText(answer: Exclude<Answer<unknown>, { kind: "done" }>): string {
  return answer.kind === "lost"
    ? says.lost
    : (says.refusals[answer.refusal.code] ?? says.other(answer.refusal.code));
}
