/** The German texts for the handover sheet, which every household loads. */
import type { enGateway } from "./enGateway.ts";

export const deGateway: typeof enGateway = {
  roles: { consumption: "Verbrauch", generation: "Erzeugung", grid: "Netzzähler" },
  sheet: {
    title: "Übergabeblatt",
    street: (street, name) => `Dieser Haushalt ist ${name} in der Gemeinschaft ${street}.`,
    dashboard: "Ihre Übersicht",
    picture: "QR-Code mit der Adresse der Übersicht",
    atHome: "Scannen Sie im Heimnetz den QR-Code oder geben Sie die Adresse ein.",
    anywhere: "Scannen Sie den QR-Code oder geben Sie die Adresse ein.",
    otherwise: (addresses) => `Falls sie sich nicht öffnet, versuchen Sie ${addresses}`,
    ownerCode: "Besitzercode: für Sie",
    ownerCodeText:
      "Damit legen Sie einmalig auf Ihrem eigenen Gerät Ihr Passwort fest. Danach erhalten Sie ein neues Blatt.",
    recoveryCode: "Wiederherstellungscode: nur für Sie",
    recoveryCodeText: "Damit legen Sie unter „Passwort vergessen?“ ein neues Passwort fest. Er gilt einmal.",
    incomplete:
      "Er fehlt auf dieser Kopie. Behalten Sie deshalb Ihr früheres Blatt. Ein vollständiges erstellen Sie unter „Einstellungen“ und „Zugang“.",
    setupCode: "Einrichtungscode: für den Installateur",
    setupCodeText:
      "Er öffnet die Einstellungen, Messwerte aber nur mit Ihrer Erlaubnis. Lesen Sie ihn dem Installateur vor, ohne das Blatt zu zeigen.",
    fingerprint: (digits) => `Das Zertifikat für HTTPS hat diesen SHA-256-Fingerabdruck: ${digits}`,
    keep: "Bewahren Sie dieses Blatt vertraulich auf. Ihre Nachbarn brauchen keinen der Codes.",
    meters: "Zähler",
    serial: (serial) => `Seriennummer ${serial}`,
    handedOver: "Übergebene Dateien",
    backupCode: "Sicherungscode",
    backupCodeText: "Nur dieser Code öffnet die Sicherungen Ihres Gateways. Ihre Nachbarn brauchen ihn nie.",
    backupCodeFirst: "Er gilt, bis Sie den neuen Code bestätigen, den Sie mit Ihrem Passwort erhalten.",
    backupCodeOwn:
      "Bewahren Sie dieses Blatt getrennt vom Übergabeblatt auf, und zeigen Sie es nicht Ihrem Installateur. Ein früherer Code öffnet nur die Dateien, die heruntergeladen wurden, solange er galt.",
    backupCodeUnstored:
      "Das Gateway hat nicht bestätigt, dass es diesen Code verwendet. Öffnen Sie „Sicherung“, und rufen Sie den Code erneut ab.",
    failed: "Wenn Ihr Gateway oder seine SD-Karte ausfällt",
    failedSteps: (name) => [
      `Bitten Sie einen Nachbarn, auf seinem Gateway „Einstellungen“ und „Sicherung“ zu öffnen und die Sicherung von ${name} für Sie herunterzuladen. Ohne Nachbarn verwenden Sie Ihre neueste heruntergeladene Sicherung oder den USB-Stick Ihres Gebäudes.`,
      "Starten Sie ein Gateway mit einer neuen SD-Karte, und wählen Sie in der Einrichtung „Sicherung wiederherstellen“.",
      "Wählen Sie die Datei, und geben Sie diesen Code selbst ein. Schalten Sie das alte Gateway nie wieder ein.",
    ],
    keyFiles: { admin: "Der Admin-Schlüssel.", spare: "Der Ersatzschlüssel." },
    keysApart: "Die Passphrasen der Schlüsseldateien gehören nicht auf dieses Blatt.",
    fault: "Bei einer Störung",
    faultSteps: [
      "Öffnen Sie die Übersicht und wählen Sie „Status“. Dort steht, was gestört ist und was zu tun ist.",
      "Wenn sich die Übersicht nicht öffnet, prüfen Sie Strom und Netzwerk des Gateways. Ziehen Sie für zehn Sekunden den Stecker und warten Sie danach fünf Minuten.",
      "Wenn nach einem Stromausfall die Uhr nicht gestellt ist, folgen Sie dem Hinweis oben in der Übersicht und übernehmen Sie die Zeit Ihres Telefons.",
      "Wenn die Störung bleibt, wenden Sie sich an Ihren Installateur. Die Zähler zählen währenddessen weiter. Öffnen Sie den Zählerschrank nie selbst.",
    ],
    installer: "Ihr Installateur",
    installerAccess:
      "Ihr Installateur hat womöglich Fernzugriff. Unter „Meine Daten“ sehen und entfernen Sie ihn.",
  },
};
