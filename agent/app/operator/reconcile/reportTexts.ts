/** The texts of a reconciliation, in English and German. */
import type { ReadingFinding, ReconciliationView } from "../../../api/printed/reconciliation.ts";

type PlainCause = Exclude<ReadingFinding["cause"]["kind"], "swapped" | "shifted">;

const EN = {
  title: "Check of the grid operator's figures",
  differs: (days: number, all: number) =>
    `The figures differ on ${days} of ${all} ${all === 1 ? "day" : "days"}.`,
  allClear: (days: string) => `The check found no difference on these days: ${days}.`,
  noDayChecked: "No day could be checked in full.",
  request: "Please check the days below, and send corrected values where they are needed.",
  energy: "Energy that differs",
  amount: "Money at stake",
  comparedMembers: "Members with signed readings",
  of: "of",
  chart: "Differences by day",
  allocation: "Allocation",
  readings: "Readings",
  rule: {
    proportional: "The proportional rule was recomputed from the readings in the operator's own data.",
    fixed: "The fixed shares were recomputed from the readings in the operator's own data.",
    "no-shares": "The fixed shares are not known, so purchases were only compared with sales.",
    "no-readings": "The operator's data has no readings, so purchases were only compared with sales.",
  } satisfies Record<ReconciliationView["rule"], string>,
  unchecked: (days: string) => `These days lack values and were not checked in full: ${days}.`,
  allocationNote: "Each row adds up the intervals of its day that differ. Energy is in kWh.",
  allocationHeadings: ["Day", "Intervals", "Bought", "Sold", "By the rule", "Difference", "At stake"],
  pointsTitle: "Metering points with the largest differences",
  pointHeadings: ["Day", "Metering point", "Allocated", "By the rule"],
  directions: { consumption: "bought", generation: "sold" },
  readingsNote:
    "The operator's readings were compared hour by hour with those that the members' own gateways signed. A difference of up to 3 % is accepted. Energy is in kWh, as import / export.",
  readingHeadings: ["Days", "Operator", "Gateway", "Difference", "At stake"],
  coverage: (compared: string, hours: string) => `${compared} of ${hours} hours were compared.`,
  net: "The home has no grid meter of its own, so its net energy was compared.",
  agrees: "The readings agree.",
  likelyCause: "Likely cause",
  swapped: (member: string) =>
    `The meter is swapped with that of ${member}, whose official readings match this gateway.`,
  shifted: (hours: number) =>
    `The operator's times are ${Math.abs(hours)} h ${hours > 0 ? "later" : "earlier"} than the gateway's.`,
  causes: {
    estimated: "The operator marks these values as estimated or provisional.",
    redistributed: "The day's total agrees but its hours do not, so the operator may have estimated them.",
    reversed: "Import and export are reversed at one of the two meters.",
    phases: "The net energy agrees, so the two meters may combine their phases differently.",
    unknown: "No cause was recognised. Either meter may be at fault.",
  } satisfies Record<PlainCause, string>,
  caveat:
    "The money at stake is an estimate at the community's price. A gateway's meter may lack approval for billing. This check changes no bill.",
};

const DE: typeof EN = {
  title: "Prüfung der Daten des Netzbetreibers",
  differs: (days, all) => `Die Daten weichen an ${days} von ${all} ${all === 1 ? "Tag" : "Tagen"} ab.`,
  allClear: (days) => `Die Prüfung ergab an diesen Tagen keine Abweichung: ${days}.`,
  noDayChecked: "Kein Tag konnte vollständig geprüft werden.",
  request: "Bitte prüfen Sie die unten genannten Tage und senden Sie, wo nötig, korrigierte Werte.",
  energy: "Abweichende Energie",
  amount: "Betroffener Betrag",
  comparedMembers: "Mitglieder mit signierten Messwerten",
  of: "von",
  chart: "Abweichungen nach Tag",
  allocation: "Zuteilung",
  readings: "Messwerte",
  rule: {
    proportional: "Die dynamische Aufteilung wurde aus den Messwerten des Netzbetreibers nachgerechnet.",
    fixed: "Die festen Anteile wurden aus den Messwerten des Netzbetreibers nachgerechnet.",
    "no-shares": "Die festen Anteile sind nicht bekannt. Daher wurden nur Käufe und Verkäufe verglichen.",
    "no-readings": "Die Daten enthalten keine Messwerte. Daher wurden nur Käufe und Verkäufe verglichen.",
  },
  unchecked: (days) => `Diese Tage wurden wegen fehlender Werte nicht vollständig geprüft: ${days}.`,
  allocationNote:
    "Jede Zeile summiert die abweichenden Intervalle ihres Tages. Die Energie ist in kWh angegeben.",
  allocationHeadings: ["Tag", "Intervalle", "Gekauft", "Verkauft", "Laut Regel", "Abweichung", "Betrag"],
  pointsTitle: "Zählpunkte mit den größten Abweichungen",
  pointHeadings: ["Tag", "Zählpunkt", "Zugeteilt", "Laut Regel"],
  directions: { consumption: "gekauft", generation: "verkauft" },
  readingsNote:
    "Die Messwerte des Netzbetreibers wurden stundenweise mit den signierten Werten der Gateways der Mitglieder verglichen. Eine Abweichung bis 3 % wird akzeptiert. Die Energie ist in kWh angegeben, als Bezug / Einspeisung.",
  readingHeadings: ["Tage", "Netzbetreiber", "Gateway", "Abweichung", "Betrag"],
  coverage: (compared, hours) => `${compared} von ${hours} Stunden wurden verglichen.`,
  net: "Der Haushalt hat keinen eigenen Netzzähler. Daher wurde sein Saldo verglichen.",
  agrees: "Die Messwerte stimmen überein.",
  likelyCause: "Wahrscheinliche Ursache",
  swapped: (member) =>
    `Der Zähler ist mit dem von ${member} vertauscht, dessen offizielle Werte zu diesem Gateway passen.`,
  shifted: (hours) =>
    `Die Zeiten des Netzbetreibers liegen ${Math.abs(hours)} h ${hours > 0 ? "nach" : "vor"} denen des Gateways.`,
  causes: {
    estimated: "Der Netzbetreiber kennzeichnet diese Werte als Ersatzwerte oder als vorläufig.",
    redistributed: "Die Tagessumme stimmt, die Stunden aber nicht. Es könnten Ersatzwerte sein.",
    reversed: "Bezug und Einspeisung sind an einem der beiden Zähler vertauscht.",
    phases: "Der Saldo stimmt. Die beiden Zähler könnten die Phasen unterschiedlich saldieren.",
    unknown: "Es wurde keine Ursache erkannt. Der Fehler kann bei jedem der beiden Zähler liegen.",
  },
  caveat:
    "Der betroffene Betrag ist eine Schätzung zum Preis der Gemeinschaft. Der Zähler eines Gateways ist möglicherweise nicht geeicht. Diese Prüfung ändert keine Rechnung.",
};

export const REPORT_TEXTS = { en: EN, de: DE } as const;
export type ReportLanguage = keyof typeof REPORT_TEXTS;

/** Returns the sentence that names the likely cause of a finding. */
export function causeText(cause: ReadingFinding["cause"], language: ReportLanguage): string {
  const texts = REPORT_TEXTS[language];
  if (cause.kind === "swapped") return texts.swapped(cause.member);
  return cause.kind === "shifted" ? texts.shifted(cause.hours) : texts.causes[cause.kind];
}
