/**
 * The setup wizard's German texts for invitations. In error messages, % is replaced with the error's detail.
 */

export const deInvitations = {
  automatic: {
    use: "Automatische Verbindungen nutzen (empfohlen)",
    strangers:
      "Automatische Verbindungen nutzen ein öffentliches Netz, das andere betreiben und in dem Fremde erfahren können, dass die IP-Adressen der Haushalte zusammengehören, aber keine Namen oder Messwerte.",
  },
  invite: {
    title: "Haushalt einladen",
    name: "Name des neuen Haushalts",
    nameHint: "Verwenden Sie Buchstaben (a bis z) oder Ziffern. Den Anzeigenamen wählt der Haushalt frei.",
    address: "Öffentliche Adresse dieses Haushalts (optional)",
    addressHint:
      "Lassen Sie das Feld leer, um automatische Verbindungen zu nutzen. Geben Sie bei einer Portfreigabe den DynDNS-Namen des Routers an, falls vorhanden. IP-Adressen ändern sich oft über Nacht.",
    missing: "Geben Sie den Namen des Haushalts ein.",
    make: "Einladung erstellen",
    made: (name: string) => `Einladung für ${name}`,
    madeText: (until: string) =>
      `Die Einladung ist einmal verwendbar und gilt bis ${until}. Lassen Sie dieses Gateway eingeschaltet.`,
    picture: "QR-Code der Einladung",
    care: "Die Einladung wird nur einmal angezeigt. Halten Sie sie geheim, nehmen Sie sie mit und lassen Sie keine Kopie in diesem Haushalt zurück.",
    done: "Einladung schließen",
    nameSeen: (name: string) => `Er erhält dauerhaft den Kurznamen ${name}.`,
    until: (time: string) => `Eingeladen, gültig bis ${time}`,
    another: "Weiteren Haushalt einladen",
    signAgain: "Aufnahme erneut signieren",
  },
  invited: {
    title: "Mit Einladung beitreten",
    way: "Das ist der übliche Weg. Die Einladung erhalten Sie vom gründenden Haushalt.",
    code: "Einladungscode",
    codeHint:
      "Geben Sie den Code ein, oder scannen Sie den QR-Code mit der Kamera und fügen Sie das Ergebnis ein.",
    file: "Oder Einladungsdatei auswählen",
    moved: "Hat der einladende Haushalt eine neue Adresse?",
    address: "Neue öffentliche Adresse",
    join: "Gemeinschaft beitreten",
    rename: (name: string) => `Als ${name} beitreten`,
  },
  refusals: {
    INVITATION_MISTYPED:
      "Im Einladungscode ist ein Zeichen falsch oder fehlt. Prüfen Sie ihn Gruppe für Gruppe oder verwenden Sie die Einladungsdatei.",
    INVITATION_NEWER:
      "Diese Einladung wurde mit einer neueren Version von edso erstellt. Aktualisieren Sie zuerst dieses Gateway.",
    INVITATION_EXPIRED:
      "Diese Einladung ist abgelaufen. Fordern Sie bei der Verwaltung eine neue an und geben Sie sie hier ein. Die Zähler bleiben eingerichtet.",
    INVITATION_USED:
      "Diese Einladung wurde bereits von einem anderen Gateway verwendet. Informieren Sie die Person, die Sie eingeladen hat, und fordern Sie eine neue an.",
    INVITATION_REPLACED:
      "Diese Einladung wurde ersetzt oder zurückgezogen. Verwenden Sie die neuere Einladung für diesen Haushalt, oder bitten Sie um eine.",
    INVITATION_UNKNOWN:
      "Diese Einladung ist unbekannt. Sie wurde verändert oder ist seit Langem abgelaufen. Fordern Sie eine neue an.",
    INVITATION_OTHER_HOME:
      "Diese Einladung gilt für %. Wenn das dieser Haushalt ist, treten Sie unter diesem Namen bei. Verwenden Sie andernfalls die passende Einladung.",
    INVITATION_REFUSED:
      "Dieser Haushalt konnte nicht aufgenommen werden (%). Prüfen Sie Namen und Zähler und versuchen Sie es erneut.",
    INVITATION_UNREACHABLE:
      "Das einladende Gateway antwortet nicht. Prüfen Sie, ob es eingeschaltet ist und beide Haushalte online sind, und versuchen Sie es erneut. Bei einer Portfreigabe muss sein Router TCP-Port 4001 weiterleiten. Wenn sich seine öffentliche Adresse geändert hat, geben Sie oben die neue ein.",
    INVITATION_NOT_FOUND:
      "Das einladende Gateway wurde nicht gefunden. Prüfen Sie, ob beide Haushalte online sind, und versuchen Sie es erneut. Schlägt auch das fehl, erlauben die beiden Router womöglich keine direkte Verbindung. Bitten Sie dann um eine Einladung von einem anderen Haushalt oder von einem mit Relay-Server.",
    INVITATION_AUTOMATIC:
      "Diese Einladung funktioniert nur mit automatischen Verbindungen. Wählen Sie diese oben aus, oder bitten Sie um eine Einladung mit öffentlicher Adresse.",
    INVITATION_ANSWER:
      "Das einladende Gateway hat eine ungültige Antwort gesendet. Aktualisieren Sie beide Gateways.",
    INVITATION_NO_WAY:
      "Dieses Gateway ist aus dem Internet nicht erreichbar. Schalten Sie unter „Einstellungen“ automatische Verbindungen ein. Dort können Sie auch eine Portfreigabe erlauben oder einen Relay-Server eintragen. Ein Haushalt am selben Router braucht keine Einladung: Wählen Sie in der Einrichtung „Haushalt in diesem Netzwerk hinzufügen“.",
    INVITATION_ADDRESS:
      "Die Adresse ist ungültig. Geben Sie einen Hostnamen wie haus.example.org oder eine IPv4-Adresse ein.",
    INVITATION_NAME:
      "Der Name des Haushalts ist ungültig. Verwenden Sie Buchstaben (a bis z), Ziffern und Bindestriche.",
    INVITATION_NAME_TAKEN: "Der Name % ist in der Gemeinschaft bereits vergeben. Wählen Sie einen anderen.",
    INVITATION_TOO_MANY:
      "Dieses Gateway hat zu viele Einladungen erstellt. Laden Sie von einem anderen Haushalt aus ein.",
    INVITATION_TERMS:
      "Lesen Sie die Bedingungen für detaillierte Verbrauchsdaten und stimmen Sie zu, um beizutreten.",
    INVITATION_NOT_TRIED:
      "Das Gateway hat die Einladung nicht verarbeitet. Starten Sie es neu und versuchen Sie es erneut.",
    ADMIN_KEY_NEWER:
      "Dieser Admin-Schlüssel wurde mit einer neueren Version von edso erstellt. Aktualisieren Sie zuerst dieses Gateway.",
  },
};
