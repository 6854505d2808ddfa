/** The German texts of the Payments screens. */

import type { enPayments } from "./enPayments.ts";

const payments = (count: number) => (count === 1 ? "1 Zahlung" : `${count} Zahlungen`);

export const dePayments: typeof enPayments = {
  payments: {
    ways: { import: "Bankdatei", single: "Einzelzahlung", sepa: "SEPA-Dateien" },
    singleText: "Buchen Sie hier Bargeld und andere Zahlungen, die in keiner Bankdatei stehen werden.",
    account: "Konto",
    direction: "Richtung",
    directions: { in: "Erhalten", out: "Ausgezahlt" },
    amount: "Betrag",
    date: "Datum",
    dateHint: "Verwenden Sie bei einer Überweisung das Datum im Kontoauszug.",
    review: "Zahlung prüfen",
    received: (amount, account, day) => `Sie haben am ${day} ${amount} von ${account} erhalten.`,
    paidOut: (amount, account, day) => `Sie haben am ${day} ${amount} an ${account} ausgezahlt.`,
    repeated:
      "Dieses Konto hat an diesem Tag bereits eine solche Zahlung. Buchen Sie nur, wenn es eine weitere gab.",
    book: (count) => `${payments(count)} buchen`,
    booked: (count) => `Sie haben ${payments(count)} gebucht.`,
  },
  bank: {
    text: "Wählen Sie einen Kontoauszug aus Ihrem Online-Banking: CAMT.053, MT940, CSV oder xlsx. Gebucht wird erst nach Ihrer Bestätigung, und nichts wird doppelt gebucht.",
    file: "Kontoauszug",
    format: (name) => `Die Datei wurde als ${name} gelesen.`,
    balanceChecked: "Ihre Umsätze ergeben ihren Schlusssaldo.",
    moneyIn: "Eingänge",
    moneyOut: "Auszahlungen und Rückgaben",
    unanswered: "Offene Fragen",
    groups: {
      questions: (count) => `Ihre Entscheidung (${count})`,
      book: (count) => `Erkannt (${count})`,
      recorded: (count) => `Bereits gebucht (${count})`,
      skipped: (count) => `Ausgelassen (${count})`,
    },
    columns: { payer: "Zahler und Verwendungszweck", date: "Datum", amount: "Betrag", account: "Konto" },
    rows: (first, last, count) => `Zeilen ${first} bis ${last} von ${count}`,
    previous: "Vorige Zeilen",
    next: "Nächste Zeilen",
    answer: (payer) => `Konto für ${payer}`,
    skip: "Nicht buchen",
    others: "Andere Konten",
    change: "Ändern",
    notBooked: (count) =>
      `${count === 1 ? "Eine Zeile ohne Antwort wird" : `${count} Zeilen ohne Antwort werden`} nicht gebucht. Sie können die Datei später erneut importieren.`,
    nothing: "Es gibt nichts zu buchen.",
    kinds: {
      bounced: (amount) => `Eine Zahlung von ${amount} wird zurückgebucht.`,
      refund: (amount) => `Das ist eine Auszahlung von ${amount}.`,
    },
    fee: (amount) => `Die Bankgebühr von ${amount} wird nicht gebucht.`,
    reasons: {
      "account-column": "Die Datei nennt das Konto.",
      reference: "Die Zahlungsreferenz passt.",
      "account-number": "Die Kontonummer passt.",
      answer: "Das haben Sie entschieden.",
      "number-only": "Nur eine Zahl im Text passt.",
      "other-purpose": "Der Text deutet auf einen anderen Zweck hin.",
      "name-only": "Nur der Name passt.",
      "name-differs": "Der Zahler hat einen anderen Namen.",
      "several-accounts": "Mehrere Konten passen.",
      "unknown-reference": "Die Zahlungsreferenz gehört zu keinem Konto.",
      "money-out": "Das ist ein Zahlungsausgang.",
      "collective-booking":
        "Die Bank hat eine SEPA-Datei als eine Summe gebucht, die nicht zu den gespeicherten Aufträgen passt.",
      "money-returned": "Geld geht ein, aber der Text spricht von einer Rückgabe.",
      "return-with-fee": "Das kann eine Rückgabe mit Gebühr sein.",
      "possible-duplicate": "Eine ähnliche Zahlung ist bereits gebucht.",
      "unknown-status": "Es ist unklar, ob der Status der Bank endgültig ist.",
      "no-account": "Kein Konto passt.",
      "not-final": "Die Bank hat die Zahlung nicht ausgeführt.",
      zero: "Der Betrag ist null.",
      unreadable: "Die Zeile ist nicht lesbar.",
      "other-currency": "Sie lautet auf eine andere Währung.",
      "outside-period": "Das Datum liegt außerhalb der Kontoführung.",
    },
    whichColumns: (fields) =>
      `edso kennt die Überschriften dieser Bank nicht. Wählen Sie die Spalten für: ${fields}.`,
    isDirection: (column) =>
      `Kein Betrag ist negativ. Gibt die Spalte „${column}“ an, welche Zeilen Ausgänge sind? Stellen Sie sie auf „Richtung (Soll oder Haben)“ oder auf „ignoriert“.`,
    changeColumns: "Spalten ändern",
    mappingKept: "Wenn Sie buchen, merkt sich edso Ihre Auswahl für spätere Dateien mit denselben Spalten.",
    column: "Spalte",
    example: "Erster Wert",
    meaning: "Gelesen als",
    debitValues: "Werte, die einen Ausgang bedeuten",
    finalValues: "Werte, die eine ausgeführte Zahlung bedeuten",
    commas: "Trennen Sie die Werte mit Kommas.",
    fields: {
      date: "Datum",
      amount: "Betrag",
      credit: "Eingang",
      debit: "Ausgang",
      direction: "Richtung (Soll oder Haben)",
      currency: "Währung",
      status: "Status",
      payer: "Zahler",
      payee: "Empfänger",
      reference: "Verwendungszweck",
      details: "Buchungstext der Bank",
      account: "Kontonummer in edso",
      "own-account": "Ihr Bankkonto",
      "original-amount": "Betrag vor Gebühr",
    },
  },
  audit: {
    review: "Konten prüfen",
    journal: "Journal für die Buchhaltung",
    found: (count) =>
      count === 0
        ? "Die Prüfung hat keinen falschen Betrag gefunden."
        : "Diese Beträge sind falsch. Führen Sie die Befehle in dieser Reihenfolge auf dem Gerät aus, das die Konten führt, und prüfen Sie dann erneut.",
  },
  items: {
    details: "Name und Bankverbindung",
    of: (account) => `Rechnungen und Zahlungen von ${account}`,
    none: "Dieses Konto hat noch keine Rechnungen oder Zahlungen.",
    notBilled: "Noch auf keiner Rechnung",
    columns: { item: "Posten", date: "Datum", amount: "Betrag", open: "Offen" },
    kinds: {
      bill: "Rechnung",
      "credit-note": "Gutschrift",
      "brought-forward": "Saldovortrag",
      payment: "Zahlung",
      bounced: "Rückbuchung",
      refund: "Auszahlung",
      "returned-payout": "Zurückgekommene Auszahlung",
      transfer: "Umbuchung",
      credit: "Guthabenbuchung",
    },
    order: (id) => `SEPA-Auftrag ${id}`,
    against: (items) => `Verrechnet mit: ${items}`,
    waiting: {
      debit: (amount, day) => `Eine Lastschrift über ${amount} zum ${day} ist noch nicht importiert.`,
      payout: (amount, day) => `Eine Auszahlung über ${amount} zum ${day} ist noch nicht importiert.`,
    },
    pending: (amount) => `Die nächste Rechnung enthält eine Berichtigung über ${amount}:`,
    adjust: {
      title: "Nächste Rechnung berichtigen",
      way: "Art",
      ways: { credit: "Erstattung", charge: "Nachforderung" },
      amount: "Betrag inklusive Umsatzsteuer",
      supply: "Sie betrifft",
      supplies: { purchase: "Den Bezug des Empfängers", sale: "Den Verkauf des Empfängers" },
      bill: "Berichtigte Rechnung",
      billHint: "Optional. Dann gilt der Steuersatz aus dem Zeitraum dieser Rechnung.",
      firstDay: "Erster berichtigter Tag",
      lastDay: "Letzter berichtigter Tag",
      daysHint: "Optional. Die Rechnung nennt diese Tage, und es gilt deren Steuersatz.",
      text: "Text auf der Rechnung",
      review: "Berichtigung prüfen",
      summary: (amount, percent) =>
        `Die nächste Rechnung ändert sich um ${amount}, inklusive ${percent.toLocaleString("de")} % Umsatzsteuer.`,
      password:
        "Eine Berichtigung ändert, was eingezogen oder ausgezahlt wird, und braucht daher Ihr Passwort.",
      done: "Die nächste Rechnung enthält die Berichtigung.",
    },
    other: (amount) =>
      `Die Rechnungen enthalten außerdem ${amount} für Beiträge, Berichtigungen und andere Zeiträume.`,
    otherPeriods: (count) =>
      `${count === 1 ? "1 Rechnung liegt" : `${count} Rechnungen liegen`} außerhalb dieses Zeitraums, damit jede Rechnung mit dem vorigen Saldo beginnt. Wählen Sie jenen Zeitraum, um die Dateien herunterzuladen.`,
    excess: (account, amount) =>
      `${account} zahlt für nachträglich gemeldete Energie ${amount} mehr als zum Durchschnittspreis.`,
    creditExcess: "Auf der nächsten Rechnung erstatten",
  },
  counters: {
    meters: { generation: "Erzeugungszähler", consumption: "Verbrauchszähler", grid: "Netzzähler" },
    ongoing: (meter, name, first) =>
      `Der ${meter} von ${name} zählt seit dem ${first} wahrscheinlich falsch. Diese Rechnungen können daher falsch sein.`,
    ended: (meter, name, first, last) =>
      `Der ${meter} von ${name} hat vom ${first} bis zum ${last} wahrscheinlich falsch gezählt. Diese Rechnungen können daher falsch sein.`,
    scale: (factor) =>
      `Vermutlich stimmt die Skalierung nicht: Er zählte etwa das ${factor.toLocaleString("de", { maximumFractionDigits: 6 })}-Fache der Energie, die sich aus seiner Leistung ergibt.`,
    uncounted:
      "Er hat einen Teil der Energie nicht erfasst. Fragen Sie zuerst den Installateur, ob der Zähler sie nachgetragen hat. Dann ist nichts zu berichtigen.",
    direction: "Vermutlich haben seine Zählwerke oder seine Leistung die falsche Richtung.",
    exchanged: "Vermutlich sind seine Zählwerke für Bezug und Einspeisung vertauscht.",
    repair: "Lassen Sie den Zähler oder seine Einstellungen korrigieren.",
    advice:
      "Sie können die Rechnungen trotzdem ausstellen. Da sie den signierten Messwerten folgen, erfassen Sie die Differenz als Berichtigung.",
    adjusted: (accounts) => `Für ${accounts} ist in dieser Zeit bereits eine Berichtigung erfasst.`,
    adjust: (account) => `Berichtigung für ${account} erfassen`,
  },
  sepa: {
    retry: "Auch zurückgegebene Aufträge wiederholen",
    text: "Mit einer SEPA-Datei zieht Ihre Bank die offenen Rechnungen ein oder zahlt die Guthaben aus. Gebucht wird das Geld, wenn Sie den Kontoauszug dazu importieren.",
    prepare: { debit: "Lastschriften vorbereiten", payout: "Auszahlungen vorbereiten" },
    orders: { debit: "Lastschriften", payout: "Auszahlungen" },
    nothing: "Kein Konto kommt infrage.",
    newIban: (day) => `Diese IBAN ist seit ${day} neu. Lassen Sie sie vom Inhaber bestätigen.`,
    owesAfter: (amount) => `Danach schuldet das Konto ${amount} für die Zeit seit seiner Rechnung.`,
    leftOut: "Ausgelassen",
    create: "SEPA-Datei erstellen",
    created:
      "Die Datei ist fertig. Laden Sie sie unten herunter, und reichen Sie sie einmal bei Ihrer Bank ein.",
    files: "Ihre SEPA-Dateien",
    columns: {
      file: "Datei",
      date: "Ausführung",
      count: "Zahlungen",
      amount: "Betrag",
      actions: "Aktionen",
      account: "Konto",
      reason: "Grund",
    },
    download: "Herunterladen",
    cancel: "Zurückziehen",
    cancelText:
      "Ziehen Sie eine Datei nur zurück, wenn Ihre Bank sie nicht ausgeführt hat und nicht ausführen wird.",
    reallyCancel: "Diese Datei zurückziehen",
    cancelled: "Zurückgezogen",
    wasCancelled:
      "Die Datei ist zurückgezogen. Ihre Rechnungen können in eine neue Datei aufgenommen werden.",
    reasons: {
      "no-iban": "Die IBAN fehlt.",
      "no-mandate": "Es gibt kein Mandat.",
      waiting: "Eine frühere Datei enthält diesen Betrag, und die Zahlung ist noch nicht importiert.",
      returned: "Die Bank hat einen früheren Versuch zurückgegeben.",
    },
  },
};
