/** The German texts of the billing details, and of the day of a street's move. */
import { deBillingLabels } from "../../../input/deBillingLabels.ts";
import type { enSettings } from "./enSettings.ts";

export const deSettings: typeof enSettings = {
  payee: {
    text: (name, iban) => `Zahlungen gehen an ${name}, ${iban}.`,
    changed: (name, iban) => `Das hat sich geändert. Zuletzt gingen sie an ${name}, ${iban}.`,
  },
  unconfirmed: {
    text: "Die Verwaltung hat diesem Gateway die Kasse noch nicht übertragen. Bis dahin fordert kein Gateway einen Haushalt zur Zahlung auf.",
    link: "Mit dem Admin-Schlüssel bestätigen",
  },
  otherTreasurer: {
    text: (name) =>
      `Die Konten der Gemeinschaft werden auf dem Gateway von ${name} geführt. Ihre eigenen Rechnungen finden Sie unter „Konto“.`,
    none: "Noch führt niemand die Kasse der Gemeinschaft. Die Konten öffnen sich auf dem Gateway, das sie übernimmt.",
    ownBills: "Ihre Rechnungen",
    takeOver: "Die Konten mit dem Admin-Schlüssel übernehmen",
  },
  settings: {
    bills: "Rechnungsangaben",
    dateBack:
      "Die neuen Werte gelten für alle noch nicht ausgestellten Rechnungen. Sollen sie auch für ausgestellte gelten, tragen Sie ihren ersten Tag ein und speichern Sie erneut.",
    billsText: "Änderungen gelten für die Rechnungen, die Sie von nun an ausstellen.",
    bank: "Lastschriften und Kontoinhaber",
    nameOnly: "Ihr Name",
    texts: "Fälligkeit und Texte",
    rates: "Steuer und Mitgliedsbeitrag",
    changes: "Änderungen mit Datum",
    from: (day) => `Ab ${day}`,
    currencyText:
      "Wenn die Währung wechselt, tragen Sie hier die frühere ein, damit offene Salden umgerechnet werden.",
    otherLabels: {
      price: "Festpreis pro kWh",
      basis: "Grundlage der Rechnungen",
      intervals: "der Preis jedes Intervalls",
      registers: "die Zählerstände",
      local: "Strom aus der Gemeinschaft oder dem Gebäude",
      supplier: "Netzbezug",
      late: "nachträglich abgerechnete Energie",
      standing: "Grundpreise",
      difference: "Anteile an der Rechnung des Stromanbieters",
      sold: "Verkäufe von Unternehmen",
      "fed-in": "Netzeinspeisung",
      "flat-rate": "Verkäufe pauschalierter Landwirte",
      "member-fee": "Mitgliedsbeiträge",
    },
    labels: deBillingLabels.fields,
    hints: {
      issuer: "In der ersten Zeile Ihr Name, dann Ihre Anschrift",
      notes: "Optional. Er folgt auf den Zahlbetrag.",
      footer: "Optional, zum Beispiel Ihre Sprechzeiten",
      taxPercent: "Der heute gültige Satz",
      soldTaxPercent: "Nur wenn sie vom Satz oben abweicht",
      flatRateTaxPercent: "In Österreich 13",
      firstDay: "Vor ihm rechnet edso nichts ab.",
      firstBill: "Zum Beispiel R-0142. Spätere Rechnungen behalten das Präfix.",
      yearlyNumbers:
        "Zum Beispiel YYYY-001; YYYY steht für das Jahr der Ausstellung. Bleibt das Feld leer, wird weitergezählt.",
      memberFee: "Pro Monat, einschließlich Steuer",
      changeFrom:
        "Optional. Ohne ihn gilt die Änderung für alle noch nicht ausgestellten Rechnungen. Ein Tag allein datiert Ihre letzte Änderung zurück.",
      taxNumber: "Nötig auf Rechnungen mit Umsatzsteuer",
      taxExemption: "Zum Beispiel die Befreiung für Kleinunternehmer",
      country: "Ein Code wie DE",
      exchangeRate: "Einheiten der früheren Währung für eine der neuen",
      currency: "Ein Code wie EUR",
      iban: "Rechnungen in Euro erhalten dann einen QR-Code zum Bezahlen.",
      bic: "Optional",
      accountHolder: "Nur wenn er vom Aussteller abweicht",
      creditorId: "Nur für Lastschriften",
    },
  },
  streetMove: {
    open: "Tag des Umzugs",
    title: (account) => `Tag des Einzugs von ${account}`,
    text: "Geben Sie den Tag an, wenn die Mitgliedschaft früher oder später gewechselt hat als die Haushalte. Die Rechnungen berechnen dann jedem Haushalt seine eigenen Tage.",
    former: "Vorheriger Haushalt",
    day: "Erster Tag des neuen Haushalts",
  },
};
