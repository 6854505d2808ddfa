/** The German texts about the recovery from a lost quorum. */

import type { enRecovery, enRecoveryRefusals } from "./enRecovery.ts";

const STOPPED =
  "Wenn die fehlenden Gateways nie zurückkommen, kann die Verwaltung die Abrechnung mit den verbliebenen Haushalten neu starten. Jeder verbliebene Haushalt bestätigt das dann auf dieser Seite seines eigenen Gateways.";

// biome-ignore format: one text per line
export const deRecovery: typeof enRecovery = {
  title: "Gemeinschaft wiederherstellen",
  unavailable: "Das Gateway antwortet nicht. Während einer Wiederherstellung startet es bis zu zweimal neu.",
  notNeeded: "Ihre Gemeinschaft braucht keine Wiederherstellung. Diese Seite hilft, wenn die Abrechnung stillsteht, weil Gateways dauerhaft verloren sind.",
  recovered: "Ihre Gemeinschaft wurde wiederhergestellt.",
  afterwards: "Die gespeicherten Messwerte werden abgerechnet, sobald genügend Gateways online sind. Die Verwaltung erfasst den Auszug weiterer Haushalte, die gegangen sind, und signiert noch wartende Änderungen erneut.",
  health: "Status öffnen",
  stages: {
    none: () => `Die Abrechnung steht still. ${STOPPED}`,
    withdrawn: () => `Die Verwaltung hat die Anfrage zur Wiederherstellung zurückgezogen. ${STOPPED}`,
    lapsed: () => `Die Abrechnung steht still. ${STOPPED}`,
    paused: () => "Die Wiederherstellung ruht, weil offenbar genügend Gateways für die Abrechnung online sind oder weil ein Gateway online ist, das für verloren erklärt würde. Läuft die Abrechnung wieder an, endet die Anfrage. Andernfalls ersetzt die Verwaltung sie.",
    insufficient: () => "Diese Anfrage kann nicht gelingen, weil ihr eigenes Gateway nicht teilnehmen kann oder zu wenige andere es können. Im Moment ist nichts zu bestätigen. Die Verwaltung ersetzt die Anfrage unten, und die neue berücksichtigt die Antworten der Gateways.",
    confirming: () => "Die Verwaltung hat eine Wiederherstellung angefragt. Sie geht weiter, sobald genügend Haushalte bestätigt haben und deren Gateways online sind.",
    renouncing: () => "Genügend Haushalte haben bestätigt. Ihre Gateways starten innerhalb einer Minute neu, und jedes meldet die letzte Abrechnung, die es kennt.",
    signable: (coordinator) => `Die Gateways haben ihren Stand gemeldet. Die Verwaltung schließt die Wiederherstellung jetzt am Gateway von ${coordinator} ab.`,
    offered: () => "Die Verwaltung hat die Gemeinschaft wiederhergestellt, und Ihr Gateway ist noch nicht beigetreten.",
    entering: () => "Die Wiederherstellung ist signiert. Ihr Gateway startet neu und macht mit den verbliebenen Haushalten weiter.",
    lost: () => "Die Verwaltung hat die Gemeinschaft wiederhergestellt und Ihren Haushalt für verloren erklärt. Um wieder teilzunehmen, bitten Sie die Verwaltung um eine Einladung, setzen Sie dieses Gateway zurück und treten Sie neu bei.",
  },
  leftOut: "Ein Gateway, das seinen Stand schon gemeldet hat, bestätigt bis zum Abschluss einer Wiederherstellung keine Abrechnungen mehr. Seine Zähler werden weiter gelesen. Die Verwaltung kann eine Wiederherstellung anfragen, bei der kein Haushalt als verloren gilt.",
  lost: (names) => `Soll für verloren erklärt werden: ${names}`,
  wasLost: (names) => `Für verloren erklärt: ${names}`,
  lostText: "Ein solcher Haushalt verlässt die Gemeinschaft, und sein Gateway wird nie wieder angenommen. Tritt der Haushalt unter demselben Namen wieder bei, enthält seine erste Rechnung die Energie seit der letzten Abrechnung. Andernfalls wartet seine letzte Rechnung, bis die Kasse seine Zähler abgelesen und den Betrag eingegeben hat.",
  nobodyLost: "Kein Haushalt wird für verloren erklärt",
  keeps: "Alle bisherigen Abrechnungen und Kontostände bleiben erhalten. Die gespeicherten Messwerte werden danach samt ihrem Handel abgerechnet.",
  kept: (names) => `Vorerst weiter Mitglied: ${names}. Die Wiederherstellung erklärt so wenige Haushalte wie möglich für verloren. Sobald die Gemeinschaft wieder abrechnet, tragen Sie unter „Verwaltung“ die Zählerstände ein und erfassen den Auszug.`,
  choose: "Um zu wählen, welcher Haushalt für verloren erklärt wird, gehen Sie zurück und kreuzen Sie nur diesen an.",
  late: (names) => `Nicht bestätigt oder offline: ${names}`,
  lateText: "Die Gemeinschaft wartet nur zehn Minuten auf diese Haushalte. Tritt einer später bei, wird seine Energie aus der Zeit des Stillstands nachträglich abgerechnet. Bis dahin sind die Beträge aller Haushalte vorläufig. Kann ein Haushalt noch bestätigen, gehen Sie zurück und warten Sie auf ihn.",
  refused: (names) => `Meldung nicht verwendet: ${names}. Sie passt nicht zu den Abrechnungen dieses Gateways, und die übrigen Meldungen genügen.`,
  homes: {
    online: "Online",
    offline: "Offline",
    lost: "Wird für verloren erklärt",
    unanswered: "Hat nicht geantwortet. Bleibt das so, braucht das Gateway ein Update.",
    unable: "Kann nicht teilnehmen",
    ready: "Hat noch nicht bestätigt",
    confirmed: "Hat bestätigt",
    reported: "Hat bestätigt, und das Gateway hat die letzte Abrechnung gemeldet, die es kennt",
    renounced: "Bestätigt bis zu einer Wiederherstellung keine Abrechnungen",
    unsound: "Hat einen Teil seiner Daten verloren, daher zählt seine Meldung nicht",
    noVote: "Hat keine Stimme und bestätigt nur, um rechtzeitig beizutreten",
  },
  unable: "Ihr Gateway kann nicht teilnehmen",
  unableText: "Beheben Sie die anderen Probleme unter „Status“. Gibt es keine, informieren Sie die Verwaltung: Ihr Gateway hat seinen Stand vielleicht für eine Anfrage an einem anderen Gateway gemeldet, oder es braucht einen Installateur.",
  confirmTitle: "Ihre Bestätigung",
  confirmText: "Bestätigen Sie nur, wenn Sie mit den obigen Angaben einverstanden sind. Sobald genügend Haushalte bestätigt haben, startet Ihr Gateway neu und bestätigt bis zum Abschluss der Wiederherstellung keine Abrechnungen mehr. Sie können das nicht zurücknehmen.",
  confirm: "Wiederherstellung bestätigen",
  joinText: "Ihr Gateway startet neu und macht mit den anderen Haushalten weiter. Bis dahin wird Ihre Energie nicht abgerechnet. Rechnen die anderen schon wieder ab, wird Ihre bisherige Energie nachträglich abgerechnet. Sie können das nicht zurücknehmen.",
  join: "Der Gemeinschaft wieder beitreten",
  forAdmin: "Für die Verwaltung",
  requestText: "Versuchen Sie zuerst, die fehlenden Gateways wieder in Betrieb zu nehmen oder ihre Sicherungen einzuspielen. Kreuzen Sie nur Haushalte an, deren Gateways nie wieder laufen werden. Sie brauchen den Admin-Schlüssel oder den Ersatzschlüssel.",
  isGone: (name) => `${name} kommt nicht zurück`,
  silentText: "Bestätigt ein Haushalt nicht, können Sie ohne ihn planen. Er bleibt Mitglied, aber möglicherweise müssen mehr der fehlenden Haushalte für verloren erklärt werden.",
  isSilent: (name) => `Ohne ${name} planen`,
  review: "Anfrage prüfen",
  replace: "Anfrage ersetzen",
  steps: { request: "Wiederherstellung anfragen", withdraw: "Anfrage zurückziehen", complete: "Wiederherstellung abschließen" },
  reviews: {
    request: "Jeder verbliebene Haushalt, auch Ihrer, wird um Bestätigung gebeten. Kein Gateway ändert etwas, bevor genügend Haushalte bestätigt haben. Danach schließen Sie die Wiederherstellung an diesem Gateway ab.",
    withdraw: "Die Bestätigungen der Haushalte gelten nicht mehr, und die Gemeinschaft bleibt, wie sie ist.",
    complete: "Die Meldungen beweisen, dass keine Abrechnung verloren geht. Die Gateways starten neu und machen gemeinsam weiter. Das lässt sich nicht rückgängig machen.",
  },
};

// biome-ignore format: one text per line
export const deRecoveryRefusals: typeof enRecoveryRefusals = {
  RECOVERY_TOO_FEW: "Zu wenige Gateways können teilnehmen, um zu beweisen, dass keine Abrechnung verloren geht. Kreuzen Sie jeden Haushalt an, der nicht zurückkommt, und lassen Sie die anderen Gateways einschalten und aktualisieren. Bleiben zu wenige übrig, fragen Sie einen Installateur.",
  RECOVERY_NOT_NEEDED: "Die Gemeinschaft rechnet ab und braucht daher keine Wiederherstellung.",
  RECOVERY_OUTDATED: "Der Stand der Wiederherstellung hat sich inzwischen geändert. Gehen Sie zurück, und sehen Sie ihn sich an.",
  RECOVERY_ELSEWHERE: "Die Gateways haben ihren Stand bereits an ein anderes Gateway gemeldet. Machen Sie an dem Gateway weiter, an dem die Wiederherstellung angefragt wurde.",
  RECOVERY_SECOND: "Eine Wiederherstellung wurde bereits mit einem Befehl signiert, und eine zweite könnte die Gemeinschaft spalten. Bitten Sie einen Installateur, die erste abzuschließen.",
  RECOVERY_NOT_ADMIN: "Das ist weder der Admin-Schlüssel noch der Ersatzschlüssel der Gemeinschaft.",
  RECOVERY_REFUSED: "Diese Wiederherstellung ist im Browser nicht möglich, etwa weil ein verlorenes Gateway die Zähler anderer Haushalte ausliest. Fragen Sie einen Installateur.",
  RECOVERY_RESTARTING: "Das Gateway startet neu. Versuchen Sie es in einer Minute erneut.",
  RECOVERY_UNABLE: "Dieses Gateway kann nicht teilnehmen. Beheben Sie die Probleme unter „Status“, oder fragen Sie einen Installateur. Die Verwaltung kann die Wiederherstellung an einem anderen Gateway mit Stimme anfragen.",
};
