/** The German texts for invalid fields and for error codes. */
import type { enRefusals } from "./enRefusals.ts";

export const deRefusals: typeof enRefusals = {
  fileFault: (column, message) => (column === "" ? `Die Datei ${message}` : `${column}: ${message}`),
  obstacles: {
    currency: "SEPA-Dateien brauchen Rechnungen in Euro.",
    iban: "Tragen Sie unter „Angaben“ Ihre IBAN ein.",
    country: "Die IBAN unter „Angaben“ stammt nicht aus einem SEPA-Land.",
    holder:
      "Der Name des Ausstellers passt nicht in eine SEPA-Datei. Tragen Sie ihn unter „Angaben“ als „Kontoinhaber“ ein, nur mit lateinischen Buchstaben und Ziffern.",
    creditorId:
      "Lastschriften brauchen Ihre „Gläubiger-Identifikationsnummer“. Tragen Sie sie unter „Angaben“ ein.",
    debitArea: "edso erstellt Lastschriften nur für eine IBAN aus dem Europäischen Wirtschaftsraum.",
    bic: "Ihre Bank liegt außerhalb des Europäischen Wirtschaftsraums. Tragen Sie unter „Angaben“ ihre BIC ein.",
  },
  mailObstacles: {
    temporary: "Der Mailserver hat nur vorübergehend abgelehnt. Warten Sie und senden Sie später erneut.",
    oauth:
      "Dieses Postfach nimmt kein Passwort an und verlangt OAuth, das edso nicht unterstützt. Tragen Sie ein Postfach eines anderen Anbieters ein.",
  },
  faults: {
    lastBill: "Geben Sie die Nummer so ein, wie sie auf der Rechnung steht, oder 0, falls es keine gibt.",
    name: "Der Name muss eine Zeile mit höchstens 160 Zeichen sein.",
    address: "Die Anschrift muss eine Zeile mit höchstens 160 Zeichen sein.",
    email: "Diese E-Mail-Adresse ist ungültig.",
    host: "Geben Sie den Namen des Servers ein, etwa smtp.example.org.",
    port: "Der Port ist eine Zahl, meist 587 oder 465.",
    user: "Geben Sie den Benutzernamen des Postfachs in einer Zeile ein.",
    from: "Die Absenderadresse ist ungültig.",
    holder: "Der Kontoinhaber muss eine Zeile mit höchstens 160 Zeichen sein.",
    accountHolder: "Der Kontoinhaber braucht eine IBAN und hat höchstens 70 Zeichen.",
    iban: "Prüfen Sie die IBAN.",
    bic: "Eine BIC hat 8 oder 11 Zeichen und braucht eine IBAN.",
    creditorId: "Prüfen Sie die Gläubiger-Identifikationsnummer. Sie braucht außerdem eine IBAN.",
    mandateId: "Ein Mandat braucht eine Referenz aus höchstens 35 lateinischen Buchstaben und Ziffern.",
    mandateDate: "Ein Mandat braucht den Tag, an dem es unterschrieben wurde.",
    issuer: "Der Aussteller hat höchstens 300 Zeichen.",
    notes: "Der Hinweis hat höchstens 800 Zeichen.",
    footer: "Der Schlusstext hat höchstens 800 Zeichen.",
    currency: "Die Währung ist ein Code aus drei Buchstaben, zum Beispiel EUR.",
    taxPercent: "Die Steuer ist ein Prozentsatz von 0 bis 100.",
    taxNumber: "Eine Steuernummer hat höchstens 30 Buchstaben und Ziffern.",
    taxFrom: "Ein Steuerstatus braucht den Tag, ab dem er gilt.",
    taxExemption: "Der Grund hat höchstens 200 Zeichen.",
    buyerPrice: "Geben Sie einen Preis je kWh wie 0,14 ein.",
    sellerPrice: "Geben Sie einen Preis je kWh wie 0,11 ein.",
    tariff: "Ein Tarif braucht einen Namen von höchstens 60 Zeichen und einen Preis.",
    tariffBuyerPrice: "Geben Sie einen Preis je kWh wie 0,14 ein.",
    tariffSellerPrice: "Geben Sie einen Preis je kWh wie 0,11 ein.",
    soldTaxPercent: "Die Steuer ist ein Prozentsatz von 0 bis 100.",
    flatRateTaxPercent: "Die Steuer ist ein Prozentsatz von 0 bis 100.",
    firstBill: "Geben Sie eine Nummer über 0 ein, mit oder ohne Präfix, zum Beispiel R-0142.",
    yearlyNumbers:
      "Geben Sie ein Präfix mit YYYY ein, das auf / . oder - endet, und eine Nummer, zum Beispiel YYYY-001.",
    memberFee: "Geben Sie einen Betrag wie 2,50 ein.",
    changeFrom: "Ändern Sie auch einen Preis, den Steuersatz oder den Beitrag, oder lassen Sie den Tag leer.",
    street: "Eine Anschrift braucht eine Straße mit höchstens 70 Zeichen.",
    postcode: "Eine Anschrift braucht eine Postleitzahl mit höchstens 16 Zeichen.",
    town: "Eine Anschrift braucht einen Ort mit höchstens 35 Zeichen.",
    country: "Das Land ist ein Code aus zwei Großbuchstaben, zum Beispiel DE.",
    formerCurrency: "Die Währung ist ein Code aus drei Großbuchstaben, zum Beispiel CZK.",
    exchangeRate: "Geben Sie einen Kurs über null ein, zum Beispiel 1,95583.",
    currencyFrom: "Ein Währungswechsel braucht seinen ersten Tag.",
    dueDays: "Geben Sie eine ganze Zahl von 0 bis 365 ein.",
    text: "Geben Sie eine Zeile mit höchstens 160 Zeichen ein.",
    bill: "Geben Sie die Nummer einer Rechnung dieses Kontos ein. Angegebene Tage müssen in ihrem Zeitraum liegen.",
    firstDay: "Geben Sie beide Tage ein oder keinen.",
    lastDay:
      "Geben Sie einen Tag zwischen dem ersten und heute ein. Ändert sich in diesen Tagen der Steuersatz, erfassen Sie je Satz eine Berichtigung.",
    flat: "Wählen Sie eine Wohnung.",
    account: "Prüfen Sie das Konto.",
    day: "Prüfen Sie den Tag.",
    former: "Prüfen Sie den vorherigen Haushalt.",
    date: "Prüfen Sie das Datum.",
    register: "Geben Sie den Zählerstand in kWh ein.",
    amount:
      "Geben Sie einen Betrag über null ein, zum Beispiel 31,20 oder 1200. Ein Betrag wie 1.200 ist mehrdeutig.",
  },
  sizeLimit: (size) => `Die Grenze liegt bei ${size}.`,
  refused: (code) => `edso hat die Anfrage abgelehnt (${code}).`,
  refusals: {
    LOST: "edso antwortet nicht. Prüfen Sie das Ergebnis Ihrer letzten Änderung, bevor Sie sie wiederholen.",
    API_UNREACHABLE: "Die Gateway-Software läuft nicht. Die Zähler zählen weiter.",
    PAGE_BAD_REQUEST: "Einige Eingaben fehlen oder sind ungültig.",
    PAGE_NO_BILLS: "Diese Rechnungen sind noch nicht ausgestellt oder noch nicht endgültig.",
    BILL_FILE_LOST:
      "Die Datei einer ausgestellten Rechnung fehlt. Stellen Sie sie aus einer Sicherung wieder her, oder stellen Sie eine Korrektur aus.",
    BILL_LAST_UNKNOWN:
      "Nach der Wiederherstellung oder Übernahme können die neuesten Rechnungen fehlen. Geben Sie die Nummer der zuletzt ausgestellten Rechnung ein, damit keine Nummer doppelt vergeben wird. Gibt es noch keine, geben Sie 0 ein.",
    SEPA_NOT_SET_UP: "Die Rechnungsangaben reichen für eine SEPA-Datei nicht aus.",
    PAGE_CHANGE_UNDER_WAY: "Eine frühere Änderung wird noch übermittelt. Versuchen Sie es danach erneut.",
    PAGE_DOOR_CLOSED: "Es gab zu viele Fehlversuche. Versuchen Sie es in 15 Minuten erneut.",
    PAGE_JOB_GONE:
      "Die Weboberfläche wurde neu gestartet. Prüfen Sie das Ergebnis Ihrer letzten Änderung, bevor Sie sie wiederholen.",
    PAGE_PASSWORD_WRONG: "Das Passwort ist falsch.",
    PAGE_REVIEW_OUTDATED:
      "Die Konten haben sich geändert, daher wurde Ihre Änderung nicht ausgeführt. Prüfen Sie die neue Vorschau.",
    secretMissing: "Füllen Sie die Felder über der Schaltfläche aus, um diese Änderung zu bestätigen.",
    PAGE_TOO_LONG: "Die Datei ist zu groß. Exportieren Sie einen kürzeren Zeitraum.",
    ADMIN_KEY_PASSPHRASE: "Die Passphrase ist falsch.",
    ADMIN_KEY_FOREIGN: "Das ist keine Admin-Schlüsseldatei.",
    ADMIN_KEY_DAMAGED: "Die Schlüsseldatei ist beschädigt. Verwenden Sie eine andere Kopie.",
    FOUNDING_KEY_OTHER: "Dieser Schlüssel gehört nicht zu dieser Gemeinschaft oder diesem Gebäude.",
    FOUNDING_KEY_FORMER: "Dieser Schlüssel wurde durch einen neueren ersetzt.",
    COMMUNITY_BILLED_TWICE:
      "Dieser Zeitraum ist schon abgerechnet, nach den eigenen Zählern der Haushalte oder nach den Werten des Netzbetreibers. Wählen Sie einen anderen Zeitraum.",
    HISTORY_NOT_UNDONE: "Das lässt sich nicht rückgängig machen.",
    COMMUNITY_BUSY: "Die Konten wurden inzwischen geändert. Wiederholen Sie Ihre Änderung.",
    COMMUNITY_HANDED_OVER:
      "Diese Konten wurden übergeben. Hier können Sie sie nur noch lesen. Ändern Sie sie an ihrem neuen Ort.",
    COMMUNITY_INCOMPLETE:
      "Die Werte des Netzbetreibers und die Mitgliederliste passen nicht zusammen. Importieren Sie die fehlenden Werte, oder korrigieren Sie die Liste.",
    COMMUNITY_NO_PRICE: "Für diesen Zeitraum fehlt ein Preis. Geben Sie ihn unter „Angaben“ ein.",
    COMMUNITY_PERIOD:
      "Dieser Zeitraum ist noch nicht zu Ende. Wählen Sie Tage, deren Werte Sie importiert haben.",
    OPERATOR_FILE_FORMAT: "Das ist keine Datei eines Netzbetreibers in einem Aufbau, den edso kennt.",
    OPERATOR_FILE_INVALID: "Die Datei des Netzbetreibers kann so nicht gelesen werden.",
    OPERATOR_FILE_TOO_LARGE: "Die Datei ist zu groß. Exportieren Sie einen kürzeren Zeitraum.",
    CLI_FILE_UNREADABLE:
      "Eine Datei der Konten ist nicht lesbar. Wenn sie fehlt oder beschädigt ist, stellen Sie sie aus einer Sicherung wieder her.",
    CLI_FILE_UNWRITABLE:
      "Eine Datei der Konten lässt sich nicht schreiben. Möglicherweise ist der Speicher voll oder der Import zu groß.",
    TABLE_INVALID: "Die Datei kann so nicht gelesen werden.",
    BOOKS_YEAR: "Dieses Jahr lässt sich nicht abschließen.",
    BANK_ASSIGNMENT: "So lässt sich der Umsatz nicht zuordnen.",
    BANK_FILE_FORMAT:
      "Diese Art von Datei kann nicht gelesen werden. Exportieren Sie CAMT.053, MT940, CSV oder xlsx.",
    BANK_FILE_INVALID: "Die Bankdatei ist beschädigt oder unvollständig.",
    BANK_OTHER_ACCOUNT: "Dieser Kontoauszug gehört zu einem anderen Bankkonto.",
    BANK_OTHER_CURRENCY: "Dieser Kontoauszug lautet auf eine andere Währung.",
    BILL_REGISTERED:
      "Ihre Gemeinschaft war in diesem Zeitraum registriert. Abgerechnet werden daher die Werte des Netzbetreibers, und zwar mit „edso community“.",
    BILL_UNREGISTERED:
      "Ihre Gemeinschaft war in diesem Zeitraum nicht registriert. Die Stromanbieter haben die geteilte Energie abgerechnet, Käufer würden sie also doppelt bezahlen.",
    BILL_NOT_SETTLED: "Das Kontobuch hat diesen Zeitraum noch nicht abgeschlossen.",
    DOUBT_UNKNOWN:
      "Es wurde nichts gespeichert, weil sich dieser Fall geändert hat oder schon entschieden war. Die Liste ist jetzt aktuell.",
    BILL_OVERLAPS:
      "Eine ausgestellte Rechnung reicht über diesen Zeitraum hinaus. Wählen Sie einen Zeitraum, der sie enthält.",
    BOOKS_BUSY:
      "Eine andere Änderung wurde zuerst signiert. Versuchen Sie es nach dem nächsten Intervall erneut.",
    BOOKS_GONE: "Das Gateway hat die Daten für diese Zeit nicht mehr.",
    BOOKS_BEHIND:
      "Diesem Gateway fehlen die neuesten Daten der Gemeinschaft. Versuchen Sie es erneut, wenn es aufgeholt hat.",
    MAIL_INTERRUPTED:
      "Die Verbindung zum Mailserver ist abgebrochen. Prüfen Sie unten den Stand jeder E-Mail und senden Sie die übrigen.",
    MAIL_LOGIN:
      "Der Mailserver hat die Anmeldung abgelehnt. Geben Sie Benutzernamen und Passwort erneut ein.",
    MAIL_NO_SERVER: "Es ist kein Mailserver eingetragen. Tragen Sie ihn unter „Angaben“ ein.",
    MAIL_PASSWORD_NEEDED:
      "Für diesen Mailserver ist kein Passwort gespeichert. Geben Sie das Passwort des Postfachs ein.",
    MAIL_REFUSED:
      "Der Mailserver hat eine E-Mail abgelehnt. Prüfen Sie die Adressen von Absender und Empfänger.",
    MAIL_TLS:
      "Der Mailserver bietet keine gültige Verschlüsselung an. Prüfen Sie Namen, Port und Art der Verschlüsselung.",
    MAIL_UNREACHABLE: "Der Mailserver antwortet nicht. Prüfen Sie seinen Namen und seinen Port.",
    PAGE_JOB_ENDED:
      "Das Senden wurde unerwartet beendet. Prüfen Sie den Stand jeder E-Mail und senden Sie die übrigen.",
    TREASURER_OTHER:
      "Ein anderes Gateway führt die Konten dieser Gemeinschaft. Nehmen Sie die Änderung dort vor.",
    ACCOUNT_NOT_CLOSED: "Diese Angaben werden noch gebraucht und lassen sich noch nicht löschen.",
    TREASURER_COPY_UNSAFE:
      "Noch hat kein Nachbar eine Kopie der übernommenen Konten. Versuchen Sie es in einer Viertelstunde erneut.",
    TREASURER_NOT_FORMER: "Dieses Gateway hat keine Konten, die ein anderer Haushalt übernommen hat.",
    TREASURER_UNPROVEN: "Bestätigen Sie zuerst, dass die Kassenführung alles hat.",
    TREASURER_UNNAMED: "Noch führt niemand die Kasse. Übernehmen Sie die Konten mit dem Admin-Schlüssel.",
    TREASURER_OUTDATED:
      "Die Konten auf diesem Gateway sind veraltet. Holen Sie die aktuellen von den Nachbarn.",
    TREASURER_UNRECONCILED:
      "Eine neue SEPA-Datei könnte eine verlorene wiederholen. Importieren Sie die Kontoauszüge und bestätigen Sie das unter „Sicherung“ und „Konten der Gemeinschaft übernehmen“.",
    TREASURER_WAITING:
      "Die Konten werden gerade übergeben. Versuchen Sie es nach dem nächsten Intervall erneut.",
    MOVE_REGISTER: "Dieser Zählerstand passt nicht zu den Messwerten des Zählers.",
  },
};
