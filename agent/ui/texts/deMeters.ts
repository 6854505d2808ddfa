/** The German texts for the wizard's meter screen. */
import type { enMeters } from "./enMeters.ts";

export const deMeters: typeof enMeters = {
  title: "Zähler einrichten",
  noPort: "Kein Zähleradapter gefunden",
  noPortText:
    "Schließen Sie den Adapter des Zählers an das Gateway an. Er wird automatisch erkannt. Ein Netzwerkzähler erscheint hier, wenn er sich selbst meldet. Andernfalls geben Sie unten seine Adresse ein. Ein RS-485-HAT müssen Sie zuerst mit „sudo edso board enable“ aktivieren.",
  search: "Zähler suchen",
  searching: "Zähler werden gesucht",
  asked: (asked, all) => `${asked} von ${all} Adressen geprüft`,
  left: (seconds) =>
    seconds < 100 ? `noch etwa ${Math.max(1, seconds)} s` : `noch etwa ${Math.ceil(seconds / 60)} min`,
  stop: "Suche beenden",
  found: (count) => (count === 1 ? "1 Zähler gefunden" : `${count} Zähler gefunden`),
  none: "Keine Zähler gefunden",
  noneText:
    "Prüfen Sie, ob das Display des Zählers an ist und ob die Adern A und B am Zähler oder am Adapter vertauscht sind. Suchen Sie dann erneut, bei Bedarf mit der vollständigen Suche.",
  again: "Erneut suchen",
  full: "Vollständig suchen",
  fullText:
    "Die vollständige Suche prüft alle Baudraten und Adressen. Sie dauert etwa 17 Minuten pro Adapter.",
  missing: "Fehlt ein Zähler?",
  network: "Netzwerkadresse des Zählers",
  networkHint:
    "Zum Beispiel 192.168.1.20. Geben Sie bei einem Seriell-Netzwerk-Wandler auch den Port an: 192.168.1.20:8899",
  networkSearch: "Adresse abfragen",
  networkFull: "Alle Geräteadressen prüfen",
  networkClosed: (address) =>
    `Das Gateway erreicht ${address} nicht. Prüfen Sie die Adresse und ob Modbus TCP am Gerät aktiviert ist.`,
  networkSilent: (address) => `${address} nimmt die Verbindung an, aber dort antwortet kein Zähler.`,
  devices: {
    title: (count) => `Geräte im Netzwerk (${count})`,
    lead: "Wählen Sie nur ein Gerät, das diesen Haushalt misst. In einem gemeinsamen Netzwerk erscheinen auch die Geräte Ihrer Nachbarn.",
    use: "Dieses Gerät auslesen",
    again: "Erneut versuchen",
    logIn: "Am Gerät anmelden",
    password: "Gerätepasswort",
    token: "Zugangstoken",
    invalid: "Dieser Text ist zu lang für ein Passwort oder ein Token, oder er enthält unsichtbare Zeichen.",
    states: {
      "needs-password": "Geben Sie das Passwort ein, das die eigene Webseite dieses Geräts schützt.",
      "needs-token":
        "Geben Sie ein Zugangstoken für dieses Gerät ein. Der Eigentümer erstellt es unter entrez.enphaseenergy.com.",
      "wrong-password": "Das Gerät hat dieses Passwort abgelehnt.",
      "wrong-token":
        "Das Gerät hat dieses Token abgelehnt. Es ist vielleicht abgelaufen oder gehört zu einem anderen Gerät.",
      "api-disabled":
        "Die lokale API des Geräts ist ausgeschaltet. Öffnen Sie in der App HomeWizard Energy die Einstellungen, dann die Zähler, und wählen Sie diesen Zähler. Schalten Sie die lokale API ein und versuchen Sie es erneut.",
      "no-counter":
        "Dieses Gerät hat keinen Energiezähler, den edso verwenden kann. Ein Tasmota-Skript muss seine Zähler Total_in und Total_out nennen.",
      unknown: "Unter dieser Adresse antwortet ein Gerät, aber kein unterstützter Zähler.",
      unreachable:
        "Das Gerät antwortet nicht. Prüfen Sie, ob es eingeschaltet und mit diesem Netzwerk verbunden ist.",
    },
  },
  parts: {
    "http-shelly-gen1-3em": "Summe der drei Phasen",
    "http-enphase-production": "Erzeugung",
    "http-enphase-grid": "Netzanschluss",
    "http-enphase-consumption": "Verbrauch",
  },
  channel: (channel) => `Kanal ${channel}`,
  key: {
    needed:
      "Dieser Zähler verschlüsselt seine Daten. Geben Sie den Schlüssel ein, den der Haushalt vom Netzbetreiber erhalten hat.",
    encryption: "Kundenschlüssel",
    encryptionHint: "32 Zeichen (0 bis 9, A bis F). Er heißt auch GUEK oder GPK.",
    authentication: "Authentifizierungsschlüssel",
    authenticationHint: "Nur nötig, wenn Sie einen zweiten Schlüssel erhalten haben. Er heißt auch GAK.",
    show: "Schlüssel anzeigen",
    check: "Schlüssel prüfen",
    checking: "Das Gateway wartet auf das nächste Telegramm des Zählers …",
    accepted: "Der Schlüssel ist korrekt.",
    faults: {
      wrong:
        "Dieser Schlüssel entschlüsselt die Zählerdaten nicht. Vergleichen Sie ihn mit dem Schreiben des Netzbetreibers.",
      "authentication-missing":
        "Der Kundenschlüssel ist korrekt, aber dieser Zähler benötigt auch den Authentifizierungsschlüssel.",
      "authentication-unused":
        "Dieser Zähler verwendet keinen Authentifizierungsschlüssel. Lassen Sie das Feld leer.",
      "authentication-wrong":
        "Der Kundenschlüssel ist korrekt, der Authentifizierungsschlüssel jedoch nicht.",
    },
  },
  address: (unit) => `Adresse ${unit}`,
  unread: () =>
    "edso empfängt Daten, kann sie aber nicht auswerten. Prüfen Sie, ob es der Stromzähler ist, ob die Verkabelung stimmt und ob ein anderes Gerät ihn abfragt. Die genaue Ursache nennt „edso meter scan“.",
  unknownKind: "Nicht unterstütztes Gerät",
  media: {
    electricity: "Nicht lesbarer Stromzähler",
    heat: "Wärmezähler (nicht verwendet)",
    cooling: "Kältezähler (nicht verwendet)",
    water: "Wasserzähler (nicht verwendet)",
    gas: "Gaszähler (nicht verwendet)",
  },
  firmware:
    "Die Einheit der Zählerstände hängt bei diesem Wechselrichter von der Firmware ab. Lesen Sie die Version an seinem Display ab, und wählen Sie das Modell.",
  tariffs:
    "Prüfen Sie am Typenschild, ob T2 ein zweiter Tarif ist oder die Einspeisung zählt, und wählen Sie das Modell.",
  kind: "Zählermodell",
  noPower: (kwh) => `Der Zählerstand beträgt ${kwh} kWh. Der Zähler übermittelt keine Leistung.`,
  serial: "Seriennummer",
  serialHint: "Dieser Zähler übermittelt keine Seriennummer. Geben Sie die Nummer vom Typenschild ein.",
  serialOf: (serial) => `Seriennummer ${serial}`,
  role: "Was misst dieser Zähler?",
  roles: {
    none: "Zähler nicht verwenden",
    consumption: "Hausverbrauch",
    generation: "Erzeugung (z. B. PV)",
    grid: "Netzbezug und Einspeisung",
  },
  fuel: "Energiequelle",
  feedIn: "Wo speist die Anlage ein?",
  feedIns: { behind: "Hinter diesem Zähler", separate: "Eigener Netzanschluss" },
  fuels: {
    solar: "Photovoltaik",
    wind: "Windkraft",
    hydro: "Wasserkraft",
    biogas: "Biogas",
    diesel: "Diesel",
    battery: "Batteriespeicher",
    "grid-mix": "Netzstrom",
  },
  reading: "Der Zähler wird ausgelesen …",
  silent: "Der Zähler antwortet nicht mehr.",
  uses: "Verbrauch",
  gives: "Erzeugung",
  takes: "Netzbezug",
  feeds: "Einspeisung",
  kettle:
    "Schalten Sie einen Wasserkocher ein, um die Zählrichtung zu prüfen. Der Wert muss steigen, bei Einspeisung sinken. Wiederholen Sie das bei drei Phasen auf jeder Phase.",
  rose: (power) => `Zählrichtung korrekt: Die Last stieg um ${power}.`,
  generates: "Zählrichtung korrekt: Der Zähler misst Erzeugung.",
  dark: "Zurzeit wird kein Strom erzeugt. Prüfen Sie die Zählrichtung, sobald die Anlage läuft.",
  roleQuestions: {
    consumption: {
      text: "Dieser Zähler misst eine Einspeisung, die es beim Hausverbrauch nicht gibt. Wenn er den Netzanschluss oder eine Erzeugungsanlage misst, wählen Sie das oben aus.",
      confirm: "Er misst nur den Hausverbrauch",
    },
    generation: {
      text: "Dieser Zähler misst einen Bezug. Wenn er den Netzanschluss oder den Hausverbrauch misst, wählen Sie das oben aus. Wenn ein Speicher lädt, warten Sie, bis er aufhört.",
      confirm: "Er misst nur eine Anlage, die gerade erzeugt",
    },
  },
  reversed: "Der Zähler misst in die falsche Richtung (Stromwandler oder Anschlüsse vertauscht).",
  turn: "Zählrichtung umkehren",
  turnBack: "Umkehrung aufheben",
  fell: "Falsch herum? Richtung umkehren",
  counters: {
    unusable:
      "Ein Zähler liefert nicht den Zählerstand, der für seine Aufgabe nötig ist. Prüfen Sie seine Einstellungen und Ihre Auswahl, oder verwenden Sie einen anderen Zähler.",
    scale:
      "Ein Zählerstand steigt viel schneller oder langsamer, als es der Leistung entspricht. Prüfen Sie das Modell und seine Firmware-Version.",
    agrees: "Der Zählerstand passt zur Leistung.",
    "no-power":
      "Ohne Leistungswert lässt sich der Zählerstand nicht prüfen. Vergleichen Sie ihn mit der Anzeige des Zählers.",
    later:
      "Der Zählerstand konnte noch nicht mit der Leistung verglichen werden. Das Gateway prüft ihn nach der Einrichtung weiter.",
  },
  contradicts:
    "Leistung und Zählerstand widersprechen sich. Stellen Sie den Zähler so ein, dass er Bezug und Einspeisung getrennt erfasst.",
  findings: {
    "other-master":
      "Ein anderes Gerät, etwa ein Wechselrichter, fragt diesen Bus ab. Ein Bus darf nur einen Master haben. Lesen Sie den Zähler über dieses Gerät aus, oder bauen Sie einen zweiten Zähler ein.",
    setting: "Wegen einer Einstellung zählt dieser Zähler für seine Aufgabe falsch.",
    "impossible-value":
      "Der Zähler meldet Werte, die nicht stimmen können. Prüfen Sie das Modell, und schalten Sie den Zähler aus und wieder ein.",
    "unsettled-export":
      "Dieser Zähler zeigt eine Einspeisung, die nicht vergütet würde. Ein Haushalt mit Erzeugung braucht einen Netzzähler, der die Einspeisung zählt.",
    "unsettled-import":
      "Dieser Zähler zeigt einen Bezug, der nicht berechnet würde. Ein Verbraucher oder Speicher dahinter braucht einen Netzzähler.",
  },
  phases: {
    "phase-dead": (phase: string) =>
      `Auf Phase ${phase} fließt Strom, aber die Spannung fehlt. Prüfen Sie ihren Spannungsanschluss und ihre Sicherung.`,
    "phase-reversed": (phase: string) =>
      `Phase ${phase} bezieht Leistung, während eine andere Phase erzeugt. Prüfen Sie die Richtung ihres Stromwandlers oder ihrer Verdrahtung.`,
    "phase-exports": (phase: string) =>
      `Phase ${phase} speist ein. Das ist richtig, wenn dort ein Erzeuger oder Speicher angeschlossen ist. Andernfalls ist ihr Stromwandler oder ihre Verdrahtung verdreht.`,
  },
  modelNotes: "Hinweise zu diesem Modell (auf Englisch)",
  set: {
    installation:
      "Ein Zähler würde so, wie er eingebaut ist, falsch zählen. Folgen Sie dem Hinweis bei diesem Zähler.",
    empty: "Wählen Sie aus, was jeder Zähler misst.",
    wrong:
      "Diese Zähler lassen sich nicht kombinieren. Verwenden Sie entweder Verbrauchszähler oder Netzzähler. Erzeugungszähler können hinzukommen, insgesamt sind höchstens vier Zähler möglich.",
    battery:
      "Ein Batteriespeicher erfordert einen Zweirichtungszähler am Netzanschluss. Installieren Sie einen und wählen Sie ihn hier aus.",
    importOnly:
      "Eine Erzeugungsanlage erfordert einen Zweirichtungszähler am Netzanschluss. Wählen Sie einen solchen Zähler aus oder installieren Sie einen.",
    key: "Geben Sie den Schlüssel des Zählers ein und warten Sie, bis er bestätigt ist.",
    unread:
      "Ein Zähler wurde noch nicht ausgelesen. Warten Sie auf seinen ersten Messwert oder wählen Sie aus, was er misst.",
    serial: "Geben Sie die fehlende Seriennummer ein.",
    name: "Geben Sie einen Namen für diesen Haushalt ein.",
    rating: "Wählen Sie die Hauptsicherung.",
    shortName: "Geben Sie einen Kurznamen mit Buchstaben (a bis z) oder Ziffern ein.",
    reversed:
      "Die Leistung eines Zählers passt nicht zu dem, was er misst. Folgen Sie dem Hinweis bei diesem Zähler.",
    twoWay:
      "Mehrere Zähler zählen in beide Richtungen, und einer könnte zu einem Speicher gehören. Wählen Sie aus, was jeder misst.",
  },
  name: "Name des Haushalts",
  nameHint: "Ihre Nachbarn sehen diesen Namen. Sie können ihn später ändern.",
  nameLetters: "Der Name muss Buchstaben (a bis z) oder Ziffern enthalten.",
  nameSeen: (name) => `Ihre Nachbarn sehen ihn als \u2068${name}\u2069.`,
  openPort: "Portfreigabe im Router für dieses Gateway erlauben",
  openPortHint:
    "Fragen Sie vorher den Haushalt. Die Freigabe ist nur nötig, wenn die Haushalte eigene Router haben und keine automatischen Verbindungen nutzen. Zugelassen werden nur Gateways der Gemeinschaft und eingeladene Gateways.",
  rating: "Hauptsicherung",
  chooseRating: "Auswählen …",
  ratingHint:
    "Strom, den der Haushalt über dieser Anschlussleistung einspeist, wird erst nach einer Entscheidung der Kasse vergütet. Wählen Sie im Zweifel die größere Sicherung.",
  done: "Speichern und weiter",
  shortName: "Kurzname",
  shortNameHint:
    "Verwenden Sie Buchstaben (a bis z), Ziffern und Bindestriche. Er kennzeichnet den Haushalt dauerhaft und muss zur Einladung passen.",
};
