/** The German texts for prices, in the setup wizard and in the form that changes them. */
import type { enPrices } from "./enPrices.ts";

export const dePrices: typeof enPrices = {
  prices: {
    title: "Preise festlegen",
    lead: "Die Preise des Stromanbieters finden Sie auf der Stromrechnung. Sie können alles später ändern.",
    leadIslanded:
      "Legen Sie fest, was die Haushalte einander für Strom zahlen. Sie können das später ändern.",
    later: "Preise später festlegen",
    select: "Bitte wählen …",
    perKwh: (currency) => `${currency} pro kWh`,
    labels: {
      currency: "Währung",
      timeZone: "Zeitzone",
      supplierSells: "Arbeitspreis des Stromanbieters",
      supplierBuys: "Einspeisevergütung",
      trade: "Preis unter Nachbarn",
      sharing: "Stromvertrag",
      networkCharge: "Netzentgelt auf geteilten Strom",
      fee: "Gebühr auf geteilten Strom",
      creditLimit: "Kreditlimit je Haushalt",
      standingCharge: "Grundpreis pro Tag",
      bounds: "Mindest- und Höchstpreis",
      from: "Gültig ab",
      cancelScheduled: "Änderungen verwerfen, die für die Zeit nach dem Beginn geplant sind",
    },
    hints: {
      supplierSells: "So viel zahlt ein Haushalt für Strom aus dem Netz, einschließlich Steuern.",
      supplierBuys:
        "So viel erhält ein Haushalt für eingespeisten Strom. Geben Sie 0 ein, wenn er nichts erhält.",
      trade: (halfway) =>
        halfway === null
          ? "In der Mitte zwischen den beiden Preisen des Stromanbieters gewinnen Käufer und Verkäufer gleich viel."
          : `Bei ${halfway}, der Mitte zwischen den beiden Preisen des Stromanbieters, gewinnen Käufer und Verkäufer gleich viel.`,
      islanded:
        "Diesen Preis zahlt der Haushalt, der den Strom verbraucht, an den Haushalt, der ihn erzeugt hat.",
      timeOfUse:
        "Dieser Preis wechselt zu oft, um seine Zeiten hier aufzulisten. Lassen Sie das Feld leer, um sie beizubehalten, oder geben Sie einen neuen Preis für den ganzen Tag ein.",
      follows:
        "Dieser Preis liegt immer in der Mitte zwischen den Preisen des Stromanbieters. Er folgt ihnen, solange Sie ihn nicht ändern.",
      otherTimes:
        "Dieser Preis gilt außerhalb der folgenden Zeiten. Überschneiden sich diese, gilt die letzte.",
      dated: "Dieser Preis folgt dem Börsenpreis. Der Wert hier gilt nur, wenn kein Börsenpreis vorliegt.",
      fee: "Käufer zahlen diesen Betrag zusätzlich zum Preis unter Nachbarn an die Gemeinschaft.",
      networkCharge:
        "Fragen Sie Ihren Netzbetreiber, welche Entgelte und Steuern Käufer auf geteilten Strom zahlen. Sie mindern die Ersparnis.",
      creditLimit:
        "Ein Haushalt, der so viel schuldet, kann erst nach einer Zahlung wieder bei Nachbarn kaufen.",
      from: "Lassen Sie das Feld leer, wenn die Preise so bald wie möglich gelten sollen.",
    },
    windows: {
      add: "Zeit mit anderem Preis hinzufügen",
      title: (price, number) => `${price}, Zeit ${number}`,
      from: "Von",
      to: "Bis",
      price: (unit) => `Preis zu dieser Zeit (${unit})`,
      wholeDay: "Das ist der ganze Tag.",
      overnight: (from, to) => `Das gilt an jedem gewählten Tag vor ${to} Uhr und ab ${from} Uhr.`,
      remove: "Diese Zeit entfernen",
    },
    sharing: {
      question:
        "Haben die Haushalte einen gemeinsamen Stromvertrag, oder sind sie als Gemeinschaft registriert?",
      missing: "Wählen Sie eine Antwort. Sie bestimmt, welche Rechnungen die Haushalte erhalten.",
      answers: {
        joint: {
          title: "Ein gemeinsamer Anschluss",
          text: "Die Haushalte haben einen gemeinsamen Stromvertrag. Die Gemeinschaft bezahlt den Stromanbieter und berechnet jedem Haushalt seinen gesamten Strom.",
        },
        registered: {
          title: "Eine registrierte Gemeinschaft",
          text: "Jeder Haushalt hat seinen eigenen Vertrag, und der Netzbetreiber hat die Haushalte als Energiegemeinschaft registriert. Die Rechnungen verwenden seine Werte.",
        },
        unregistered: {
          title: "Noch nicht registriert",
          text: "Keines von beiden trifft zu. Jeder Haushalt bezahlt alles bei seinem Stromanbieter und schuldet den Nachbarn nichts. edso zeigt, was Sie sparen würden, meldet Sie aber nicht an.",
        },
        homes: {
          title: "Jeder Haushalt zahlt selbst",
          text: "Jeder Haushalt behält seinen Vertrag. Die Gemeinschaft hat nicht angegeben, ob sie registriert ist.",
        },
      },
      needsUpgrade: "Um anzugeben, ob Sie registriert sind, braucht die Gemeinschaft Protokollversion 6.",
    },
    faults: {
      missing: "Geben Sie diesen Preis ein.",
      "currency missing": "Wählen Sie eine Währung.",
      "currency unknown": "Das Gateway kennt diese Währung nicht. Wählen Sie eine andere.",
      "timeZone missing": "Wählen Sie eine Zeitzone.",
      "timeZone unknown": "Das Gateway kennt diese Zeitzone nicht. Wählen Sie eine Stadt in der Nähe.",
      "cancelScheduled missing":
        "Eine andere Änderung ist geplant. Wählen Sie ein späteres Datum, oder verwerfen Sie diese Änderung oben.",
      "from unknown": "Wählen Sie ein Datum.",
      "not-a-number": "Geben Sie eine Zahl ein, zum Beispiel 0,32.",
      "creditLimit not-a-number": "Geben Sie eine Zahl ein, zum Beispiel 500.",
      ambiguous:
        "Das ist mehrdeutig. Lassen Sie bei Tausendern das Trennzeichen weg. Hängen Sie bei Nachkommastellen eine 0 an.",
      "other-currency": "Die Einheit passt nicht zur gewählten Währung. Geben Sie nur die Zahl ein.",
      "too-precise": "Geben Sie höchstens sechs Nachkommastellen ein.",
      "too-high":
        "Das liegt weit über üblichen Preisen. Geben Sie für 32 Cent 0,32 ein. Wenn der Preis stimmt, hängen Sie /kWh an.",
      "no-days": "Wählen Sie mindestens einen Tag für diesen Preis.",
      "no-hours":
        "Geben Sie für diesen Preis zwei verschiedene Uhrzeiten ein. Für den ganzen Tag geben Sie zweimal 00:00 ein.",
      "periods too-many": "Preise können höchstens 168-mal pro Woche wechseln. Entfernen Sie einige Zeiten.",
      negative: "Dieser Betrag darf nicht negativ sein.",
      past: "Preise lassen sich nicht rückwirkend ändern. Wählen Sie ein späteres Datum oder lassen Sie das Feld leer.",
    },
    check: "Bitte vor dem Signieren prüfen",
    warnings: {
      unanswered:
        "Ihr Stromanbieter berechnet den gesamten Strom, der durch Ihren Zähler fließt, solange Ihr Netzbetreiber Ihre Gemeinschaft nicht registriert hat und Ihnen den geteilten Strom nicht zuordnet. edso meldet Sie nicht an. Ohne diese Zuordnung bezahlen Sie den Strom Ihrer Nachbarn doppelt.",
      unregistered:
        "Bis Ihr Netzbetreiber die Gemeinschaft registriert, berechnet jeder Stromanbieter den gesamten Strom, der durch den Zähler fließt. Die Übersicht zeigt die mögliche Ersparnis, und die Kasse stellt keine Rechnungen aus.",
      registered:
        "Abgerechnet werden die Werte des Netzbetreibers, und zwar mit „edso community“. Die Beträge in der Übersicht sind Schätzungen.",
      "ends-community":
        "Die Rechnungen der Gemeinschaft lassen den Handel vor dieser Änderung aus. Legen Sie ein Kreditlimit erst fest, wenn die erste dieser Rechnungen bezahlt ist, denn bis dahin würde dieser Handel mitzählen.",
      "replaces-sharing":
        "Diese Preise heben eine geplante Änderung des Stromvertrags oder der Registrierung auf. Signieren Sie diese Änderung danach erneut.",
      "buyers-lose":
        "Strom von Nachbarn kostet einschließlich aller Entgelte mehr als Strom vom Stromanbieter.",
      "sellers-lose": "Der Verkauf an Nachbarn bringt weniger als die Einspeisevergütung.",
      "low-credit":
        "Ein Haushalt kann das Kreditlimit innerhalb eines Monats erreichen und dann nicht mehr bei Nachbarn kaufen.",
      "other-currency":
        "Rechnungen behalten die Währung ihres Zeitraums. Wenn Sie bisher eine andere Währung hatten, tragen Sie sie vor der nächsten Rechnung mit dem Umrechnungskurs unter „Rechnungen“ und „Angaben“ ein. Damit rechnet edso die offenen Beträge um. Kontostände ohne Währung behalten ihren Zahlenwert.",
      "other-payer":
        "Mit den neuen Preisen ändert sich, wer den Stromanbieter bezahlt. Bestehende Kontostände bleiben unverändert.",
      "replaces-scheduled": "Diese Preise ersetzen auch die Preise, die für später geplant waren.",
      "scheduled-precedes":
        "Die zuvor signierten Preise beginnen zu bald, um noch ersetzt zu werden. Sie gelten, bis diese Preise beginnen.",
      "scheduled-follows":
        "Für später bleiben andere Preise geplant. Ab ihrem Beginn ersetzen sie diese Preise.",
      "dated-applies":
        "Ein geänderter Preis folgt der Börse. Sein neuer Wert gilt nur, wenn ein Börsenpreis fehlt.",
      "auction-applies":
        "Eine Auktion bestimmt den Preis zwischen Nachbarn, daher gilt der angegebene nicht.",
      "not-fetched": "Für diese Gebotszone können keine Börsenpreise in dieser Währung abgerufen werden.",
      "ends-time-of-use": "Ein Preis, der von der Tageszeit abhing, ist künftig den ganzen Tag gleich.",
      "disconnection-terms":
        "Die Regeln für Stromsperren behalten ihr Enddatum. Verlängern Sie sie mit einer Policy-Datei.",
      bylaw:
        "Die Haushalte haben über Preis, Gebühr oder Kreditlimit abgestimmt. Ihr Beschluss gilt weiterhin.",
    },
    was: (value) => `Bisher: ${value}`,
    between: (floor, cap) => `${floor} bis ${cap}`,
    units: (amount) => `${amount} Einheiten`,
    noLimit: "Keines",
    noCurrency: "Keine",
    auction: "Per Auktion",
    dated: "Börsenpreis, ersatzweise",
    days: ["Mo", "Di", "Mi", "Do", "Fr", "Sa", "So"],
    none: "Diese Gemeinschaft hat keine Preise",
    noneText: "Strom wird gemessen und geteilt, und er wird abgerechnet, sobald Sie Preise festlegen.",
    noneNew: "Die Gemeinschaft startet ohne Preise",
    set: "Preise festlegen",
  },
  summary: {
    title: "Angaben prüfen und gründen",
    lead: "Der neue Admin-Schlüssel signiert diese Angaben.",
    name: "Gemeinschaft",
    mode: "Öffentliches Netz",
    homes: "Haushalte",
    who: "Entscheidungen",
  },
  change: {
    title: "Preise ändern",
    voted: "Ein Beschluss der Haushalte ersetzt einen der Preise, die Gebühr oder das Kreditlimit unten",
    toVotes: "Beschlüsse ansehen",
    refused: "Eine signierte Änderung wurde abgelehnt",
    list: "Liste der Änderungen",
    unavailable: "Die Preise können nicht geladen werden",
    password: "Passwort",
    wrongPassword: (tries) =>
      `Das Passwort ist falsch. Noch ${tries === 1 ? "1 Versuch" : `${tries} Versuche`} bis zu einer Sperre.`,
    impossible: "Die Preise lassen sich hier nicht ändern",
    obstacles: {
      "needs-upgrade":
        "Dieses Formular benötigt Protokollversion 5, die Gemeinschaft verwendet eine ältere. Aktualisieren Sie edso auf allen Gateways. Dann öffnet sich dieses Formular, und die neuen Preise enthalten den Wechsel. Sendet ein Gateway keine Messwerte, signieren Sie den Wechsel unter Haushalte.",
      "upgrade-waiting":
        "Der Wechsel auf Protokollversion 5 ist signiert, gilt aber noch nicht. Er wird wirksam, sobald genügend Gateways aktualisiert sind. Dann öffnet sich dieses Formular automatisch.",
      "separate-regulator":
        "In dieser Gemeinschaft signiert ein eigener Regulator-Schlüssel die Preise, dieses Formular nimmt aber nur den Admin-Schlüssel an. Verwenden Sie den Befehl „edso tariff set“ mit beiden Schlüsseln.",
    },
    current: "Aktuelle Preise",
    scheduled: (start) => `Ab ${start}`,
    unconfirmed: "Diese Preise sind signiert und warten auf Bestätigung.",
    fresh: "Neue Preise",
    noCurrency:
      "Diese Gemeinschaft hat noch keine Währung. Wählen Sie eine und prüfen Sie, ob die Preise in dieser Währung stimmen.",
    more: "Startdatum und weitere Einstellungen",
    review: "Neue Preise prüfen",
    reviewTitle: "Prüfen Sie die neuen Preise",
    starts: (start) => `Die neuen Preise gelten ab ${start}.`,
    kept: "Die übrigen Konditionen bleiben unverändert. Für Strom aus der Zeit davor gelten die bisherigen Preise.",
    signTitle: "Mit dem Admin-Schlüssel signieren",
    keyText: "Verwenden Sie die aktuelle Schlüsseldatei. Das Gateway behält sie nicht.",
    siteKey:
      "Bei einem Gebäude liegt der Admin-Schlüssel auf dem Gateway. Der Befehl „edso admin seal“ erstellt daraus eine Schlüsseldatei.",
    sign: "Signieren und senden",
    signed: "Die neuen Preise sind signiert",
    waiting: "Die Gemeinschaft bestätigt sie vor ihrem Beginn. Sie können diese Seite schließen.",
    confirmed: "Die Gemeinschaft hat sie bestätigt.",
    failed: "Diese Preise werden nicht gelten",
    failedText:
      "Sie wurden nicht rechtzeitig bestätigt oder durch andere Preise ersetzt. Die Liste der Änderungen zeigt, was geschehen ist.",
    again: "Aktuelle Preise anzeigen",
  },
  refusals: {
    PAGE_REVIEW_OUTDATED:
      "Es wurde nichts signiert, weil die Zusammenfassung veraltet war. Prüfen Sie sie und signieren Sie erneut.",
    SIGNING_OVERTAKEN:
      "Es wurde nichts signiert, weil gleichzeitig eine andere Änderung eintraf. Signieren Sie erneut.",
    CHANGE_NOT_REFUSED: "Diese Änderung wird nicht mehr als abgelehnt geführt.",
    CHANGE_NOT_REPEATABLE:
      "Es wurde nichts signiert, weil eine andere Änderung diese offenbar wiederholt oder ihr Zeitraum abgelaufen ist. Geben Sie sie erneut ein, falls sie noch fehlt.",
    PAGE_PRICES_INVALID: "Diese Preise sind nicht verwendbar. Prüfen Sie Ihre Eingaben.",
    PAGE_PRICES_OUTDATED:
      "Es wurde nichts signiert, weil sich der Beginn oder die Preise der Gemeinschaft geändert haben. Prüfen Sie die aktualisierte Übersicht und signieren Sie erneut.",
  },
};
