/** The German texts of the list of changes. */
import type { enChanges } from "./enChanges.ts";

export const deChanges: typeof enChanges = {
  unavailable: "Die Änderungen können nicht geladen werden",
  lead: "Dieses Gateway hat die folgenden Änderungen gespeichert. Sie bleiben bei einem Neustart oder Stromausfall erhalten.",
  none: "Auf diesem Gateway gibt es keine Änderungen anzuzeigen.",
  forInstallers:
    "Mit dem Einrichtungscode sehen Sie nur Preise und Mitgliedschaften. Melden Sie sich für alles Weitere in der Übersicht an.",
  sections: {
    refused: "Abgelehnt",
    doubled: "Möglicherweise doppelt gebucht",
    waiting: "Ausstehend",
    applied: "Übernommen",
    closed: "Frühere Ablehnungen",
  },
  kinds: {
    policy: "Preise",
    payment: "Zahlungen",
    accounts: "Buchungen",
    roster: "Mitgliedschaft",
    council: "Abstimmungen",
    ballot: "DSO-Wahl",
    bid: "Gebote",
    "meter-swap": "Zählerwechsel",
    rules: "Neue Protokollversion",
    succession: "Schlüssel",
    cut: "Sperrungen",
  },
  other: "Sonstige Änderungen",
  lines: {
    received: "Eingang von",
    paid: "Auszahlung an",
    reversed: "Storno für",
    moved: "Umbuchung",
    admit: "Aufnahme von",
    revoke: "Ende der Mitgliedschaft von",
    guest: "Aufnahme als Gast von",
    gateway: "Neues Gateway für",
    meters: "Weitere Zähler für",
    closing: "Endstände für",
    treasurer: "Die Konten führt",
    "spare-named": "Ersatzschlüssel benannt für den",
    "spare-used": "Ersatzschlüssel ersetzt den",
    tenancy: "Mietverhältnis",
    bill: "Rechnung",
    yes: "Ja zu Antrag",
    no: "Nein zu Antrag",
  },
  formerHome: "(früheres Mitglied)",
  keys: { GridAdmin: "Admin-Schlüssel", Regulator: "Schlüssel der Regulierungsstelle" },
  details: "Technische Details",
  totals: { received: "Summe der Eingänge", paid: "Summe der Auszahlungen" },
  show: (count) => `Alle ${count} Einträge anzeigen`,
  accepted: (time) => `Eingereicht am ${time}`,
  expected: (first, last) =>
    first === last
      ? `Die Bestätigung wird am ${first} erwartet.`
      : `Die Bestätigungen werden vom ${first} bis zum ${last} erwartet.`,
  reasons: {
    PUT_TO_VOTE:
      "Aus der Änderung wurde ein Antrag. Die Übersicht zeigt unter Abstimmungen, ob die Haushalte zugestimmt haben.",
    POLICY_PAST: "Die Preise wurden nicht rechtzeitig vor ihrem Beginn bestätigt.",
    POLICY_VERSION:
      "Diese Preise wurden geplant, bevor eine andere Preisänderung übernommen oder abgelehnt wurde.",
    CHANGE_DISPLACED:
      "Eine andere Änderung kam dieser zuvor. Meist wurde sie auf einem anderen Gateway signiert.",
    CHANGE_OVERTAKEN:
      "Das Gateway hat die Änderung nicht gesendet, weil sie oder eine frühere von einer anderen verdrängt oder wiederholt wurde.",
    CHANGE_DOUBLED:
      "Ein anderes Gateway hat gleichzeitig denselben Betrag auf dieses Konto gebucht, und beide Buchungen gelten. War nur eine gemeint, stornieren Sie die andere, und zwar nur auf einem Gateway. „Verwerfen“ beendet nur die Warnung.",
    CHANGE_KEY_REPLACED: "Der Schlüssel, mit dem die Änderung signiert wurde, gilt nicht mehr.",
    CHANGE_WITHDRAWN: "Die Verwaltung hat die Änderung vor dem Senden zurückgezogen.",
    CHANGE_REWOUND: "Das Gateway wurde auf einen Stand vor dieser Änderung zurückgesetzt.",
    CHANGE_OUTCOME_UNKNOWN:
      "Dieses Gateway hat einen Teil des Kontobuchs übersprungen, die Änderung kann also übernommen worden sein. Suchen Sie sie mit „edso ledger export“ auf einem anderen Gateway und wiederholen Sie sie nur, wenn sie fehlt.",
    EPOCH_RENOUNCED: "Dieses Gateway wartet auf die Wiederherstellung der Gemeinschaft.",
    CHANGE_STUCK:
      "Zuerst ist eine frühere Änderung an der Reihe, die diesem Gateway fehlt. Reichen Sie diese ein oder signieren Sie eine andere einzelne Änderung.",
  },
  next: {
    sign: "Wenn Sie die Änderung noch wünschen, signieren Sie sie erneut.",
    repeat: "Wenn Sie die Änderung noch wünschen, geben Sie sie an derselben Stelle erneut ein.",
    done: "Eine spätere Änderung ist an ihre Stelle getreten.",
    none: "Eine andere Änderung wiederholt oder ersetzt diese offenbar ganz oder teilweise. Geben Sie nur ein, was noch fehlt.",
  },
  review: (count) => (count === 1 ? "Erneut signieren" : "Alle erneut signieren"),
  dismiss: (count) => (count === 1 ? "Verwerfen" : "Alle verwerfen"),
  dismissed: "Die Warnung ist beendet.",
  reviewTitle: "Prüfen Sie, was Sie erneut signieren",
  once: "Vergewissern Sie sich, dass niemand die Änderung inzwischen erneut eingegeben hat.",
  replaces: "Ab ihrem Beginn ersetzen diese Preise alle anderen.",
  signed: "Sie haben erneut signiert, und das Gateway hat die Änderung gespeichert.",
};
