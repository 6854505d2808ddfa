/** The setup wizard's German texts. They address the user as "Sie" and call a street a "Gemeinschaft". */

import { deAdmission } from "./deAdmission.ts";
import { deGateway } from "./deGateway.ts";
import { deInvitations } from "./deInvitations.ts";
import { deMeters } from "./deMeters.ts";
import { deOwnGateway } from "./deOwnGateway.ts";
import { dePrices } from "./dePrices.ts";
import { deRecordTerms } from "./deRecordTerms.ts";
import type { Texts } from "./en.ts";

const homes = (count: number) => (count === 1 ? "1 Haushalt" : `${count} Haushalte`);
const homesDative = (count: number) => (count === 1 ? "1 Haushalt" : `${count} Haushalten`);

export const de: Texts = {
  title: "Gateway einrichten",
  step: (at) => `Schritt ${at} von 3`,
  steps: ["Zähler", "Nachbarn", "Fertig"],
  next: "Weiter",
  back: "Zurück",
  lost: "Das Gateway antwortet nicht",
  lostText:
    "Prüfen Sie, ob es eingeschaltet ist und dieses Gerät im selben Netzwerk ist. Die Seite verbindet sich automatisch neu.",
  code: {
    title: "Gateway einrichten",
    lead: "Geben Sie zunächst den Einrichtungscode des Gateways ein.",
    label: "Einrichtungscode",
    hint: "Der Code hat acht Zeichen, zum Beispiel K7QM-2X9F. Er steht auf dem Etikett eines neuen Gateways und später auf dem Übergabeblatt. „sudo edso street code“ zeigt ihn an.",
    wrong: (tries) =>
      `Der Einrichtungscode ist falsch. Noch ${tries === 1 ? "1 Versuch" : `${tries} Versuche`} bis zu einer einminütigen Sperre.`,
    closed: (seconds) => `Zu viele Fehlversuche. Versuchen Sie es in ${seconds} Sekunden erneut.`,
  },
  meters: deMeters,
  street: {
    title: "Gemeinschaft gründen oder beitreten",
    lead: (name) => `${name} ist bereit. In einer Energiegemeinschaft teilen mehrere Haushalte ihren Strom.`,
    join: "In diesem Netzwerk beitreten",
    joinText: "Diese Abkürzung braucht keine Einladung, setzt aber einen gemeinsamen Router voraus.",
    begin: "Neue Gemeinschaft gründen",
    beginText: "Wählen Sie dies nur in einem Haushalt. Danach laden Sie die anderen ein.",
    change: "Namen oder Zähler ändern",
    codeTitle: "Code dieses Haushalts",
    codeText:
      "Geben Sie diesen Einrichtungscode auf der Seite des Gateways ein, das die Gemeinschaft gründet.",
    waiting: "Dieser Haushalt wartet auf die Aufnahme. Hier ist nichts weiter zu tun.",
    confirmed: (founder) => `${founder} hat diesen Haushalt hinzugefügt`,
    confirmedText:
      "Die Gemeinschaft startet, sobald alle Haushalte hinzugefügt sind. Hier ist nichts weiter zu tun.",
    notListed:
      "Wenn das andere Gateway diesen Haushalt nicht anzeigt, sind beide nicht im selben Netzwerk. Gehen Sie zurück und treten Sie mit einer Einladung bei.",
    stuck: "Startet die Gemeinschaft nicht?",
    stuckText: (code) =>
      `Ein anderes Gateway in diesem Netzwerk kann den Haushalt mit dem Einrichtungscode ${code} hinzufügen. Sie können auch das Warten beenden und neu wählen.`,
    leave: "Warten beenden",
  },
  records: deRecordTerms,
  terms: {
    who: "Wer entscheidet über Preise und neue Haushalte?",
    shares: {
      "": "Die Verwaltung (Admin)",
      "1/2": "Mehrheit der Haushalte",
      "2/3": "Zwei Drittel der Haushalte",
      "3/4": "Drei Viertel der Haushalte",
    },
    shareText:
      "Abstimmungen lassen sich später nicht mehr abschalten. Jeder Haushalt stimmt über sein Gateway ab, und neue Haushalte werden erst nach einer Abstimmung aufgenommen.",
    heading: "Einstellungen der Gemeinschaft",
    title: "Gibt es einen Anschluss an das öffentliche Netz?",
    warning: "Diese Einstellung lässt sich nach der Gründung nicht mehr ändern.",
    gridTied: "Ja, mit Netzanschluss",
    gridTiedText: "Ein Stromanbieter liefert den Reststrom und nimmt Überschüsse ab.",
    islanded: "Nein, Inselnetz",
    islandedText:
      "Es gibt keinen Stromanbieter für den Reststrom. Bei Knappheit müssen die Haushalte ihren Verbrauch senken. Nachts, ohne Wind und Speicher, steht ihnen nur die eigene Erzeugung zur Verfügung.",
    interval: "Handelsintervall",
    quarterHour: "15 Minuten",
    hour: "Eine Stunde",
    intervalText:
      "Wählen Sie eine Stunde, wenn die Zähler des Netzbetreibers ihre Zählerstände nur stündlich senden, wie in Norwegen. Das lässt sich später nicht mehr ändern.",
    name: "Name der Gemeinschaft",
    nameSeen: (name) => `Die Gemeinschaft erhält dauerhaft den Namen ${name}.`,
    missing: "Beantworten Sie die Frage zum Netzanschluss und geben Sie den Namen der Gemeinschaft ein.",
  },
  neighbours: {
    title: "So treten die anderen bei",
    router: {
      question: "Teilen sich die Haushalte einen Router?",
      own: {
        title: "Nein, sie haben eigene Router",
        text: "Sie laden jeden Haushalt nach der Gründung ein.",
      },
      shared: {
        title: "Ja, sie teilen sich einen Router",
        text: "Die Gateways finden einander in diesem Netzwerk.",
      },
    },
    emptyText:
      "In diesem Netzwerk wartet kein anderes Gateway. Ein Haushalt am selben Router erscheint hier, sobald seine Zähler eingerichtet sind, außer im Gäste-WLAN.",
    code: (name) => `Einrichtungscode von ${name}`,
    confirm: "Hinzufügen",
    confirmed: "Hinzugefügt",
    two: "Bei zwei Haushalten stoppt die Abrechnung, sobald ein Gateway aus ist, und wird nach seiner Rückkehr nachgeholt. Ab drei Haushalten läuft sie weiter.",
    three:
      "Bei drei Haushalten läuft die Abrechnung weiter, wenn ein Gateway aus ist. Sie brauchen mindestens vier Haushalte, um auch dann geschützt zu sein, wenn jemand ein Gateway manipuliert.",
    enough: "Die Abrechnung läuft auch dann weiter, wenn ein Gateway ausfällt oder manipuliert wird.",
    done: (count) => `Weiter mit ${homesDative(count)}`,
    beginAlone: "Weiter und später einladen",
    addLater: "Weiter und später hinzufügen",
    noPort: "Ohne beides müssen Sie TCP-Port 4001 selbst im Router freigeben oder ein Relay verwenden.",
    near: "Haushalte in diesem Netzwerk",
    nearText: "Geben Sie den Einrichtungscode ein, den das Gateway des jeweiligen Haushalts anzeigt.",
    remove: "Hinzugefügte Haushalte entfernen",
  },
  key: {
    title: "Admin-Schlüssel schützen",
    lead: "Mit dem Admin-Schlüssel ändern Sie später die Preise und fügen Haushalte hinzu. Wählen Sie eine Passphrase, um die Schlüsseldatei zu verschlüsseln.",
    first: "Passphrase",
    second: "Passphrase bestätigen",
    show: "Passphrase anzeigen",
    hint: "Vier zufällige Wörter sind leicht zu merken und schwer zu erraten.",
    short: (missing) => `Geben Sie noch mindestens ${missing} Zeichen ein.`,
    guessable:
      "Diese Passphrase ist zu leicht zu erraten. Vermeiden Sie Wiederholungen, Folgen wie 1234 und gängige Wörter.",
    strong: "Diese Passphrase ist sicher genug.",
    differ: "Die Passphrasen stimmen nicht überein.",
    begin: "Gemeinschaft gründen",
    beginning: "Die Gemeinschaft wird angelegt. Das dauert einige Sekunden.",
    saveTitle: "Admin-Schlüssel jetzt sichern",
    saveText:
      "Das Gateway löscht seine Kopie beim Abschluss. Wenn Sie die Schlüsseldatei oder die Passphrase verlieren, kann nur der Ersatzschlüssel den Admin-Schlüssel ersetzen. Bearbeiten Sie die Datei nicht.",
    save: "Datei herunterladen",
    saved: "Gespeicherte Datei zur Kontrolle auswählen",
    savedDone: "Einrichtung abschließen",
    missing: "Wählen Sie zuerst eine sicherere Passphrase.",
  },
  admission: deAdmission,
  settled: {
    title: "Einrichtung abgeschlossen",
    tasks: {
      invite: {
        name: "Haushalt einladen",
        text: "Laden Sie jeden Haushalt ein und lassen Sie dieses Gateway eingeschaltet.",
      },
      sheet: {
        name: "Übergabeblatt",
        text: "Drucken Sie das Blatt. Damit legt der Haushalt auf seinem eigenen Gerät sein Passwort fest.",
      },
      dashboard: { name: "Übersicht öffnen", text: "Der Haushalt hat sein Passwort festgelegt." },
    },
    done: "Erledigt",
    details: "Messwerte und Verbindungen",
    street: (street, count) => `${street}, ${homes(count)}`,
    code: (code: string) => `Neuer Einrichtungscode: ${code}`,
    codeText: "Der bisherige Einrichtungscode ist nicht mehr gültig.",
    hasLeft: "Dieser Haushalt hat die Gemeinschaft verlassen",
    hasNot: "Noch nicht erreicht",
    hasNotText:
      "Noch nicht erreichte Gateways erhalten die Konfiguration der Gemeinschaft automatisch, sobald sie online sind. Lassen Sie dieses Gateway bis dahin eingeschaltet.",
    noBlock: "Das erste Intervall wird gemessen. Danach entsteht der erste Block.",
    blocks: (count) => `Das Kontobuch enthält ${count === 1 ? "1 Block" : `${count} Blöcke`}.`,
    noAgent: "Das Gateway wird gestartet. Das kann bis zu einer Minute dauern.",
    clock:
      "Das Gateway liest die Zähler aus, kann aber weder Messwerte signieren noch Einladungen erstellen.",
    neverRead: "Noch kein Messwert",
    reading: (age) => `Ausgelesen ${age}`,
    neighbours: (connected, all) => `${connected} von ${all} anderen Gateways online`,
    admit: "Haushalt in diesem Netzwerk hinzufügen",
    admitText:
      "Wenn in Ihrer Gemeinschaft die Haushalte entscheiden, stimmen sie anschließend über die Aufnahme ab.",
    admitted: (name) => `${name} wurde hinzugefügt.`,
    unreached: "Kein anderer Haushalt ist erreichbar",
    unreachedText:
      "In den ersten Minuten nach dem Beitritt ist das normal. Prüfen Sie andernfalls, ob die anderen Gateways eingeschaltet und alle Haushalte online sind. Bei getrennten Routern braucht die Gemeinschaft automatische Verbindungen, ein Relay oder einen Haushalt, der Verbindungen auf TCP-Port 4001 annimmt.",
    noAgentText:
      "Wenn es länger dauert, führen Sie auf dem Gateway „sudo edso doctor“ aus, ohne den Dienst „edso start“.",
    admitName: "Haushalt",
    admitMissing: "Geben Sie den Einrichtungscode des Haushalts ein.",
  },
  keep: {
    title: "Wer bewahrt welchen Code auf?",
    holders: [
      {
        who: "Der Haushalt bewahrt sein Passwort, sein Übergabeblatt und seinen Sicherungscode auf.",
        what: "Auf dem Blatt ersetzt der Wiederherstellungscode ein vergessenes Passwort, und der Einrichtungscode öffnet diesen Assistenten. Der Sicherungscode öffnet Sicherungen und hat ein eigenes Blatt.",
      },
      {
        who: "Die Verwaltung bewahrt die Datei mit dem Admin-Schlüssel und deren Passphrase auf.",
        what: "Mit beiden ändert sie Preise und fügt Haushalte hinzu. Der Ersatzschlüssel gehört an einen anderen Ort.",
      },
      {
        who: "Die beiden übrigen Codes muss niemand aufbewahren.",
        what: "Der Besitzercode legt das erste Passwort fest, und ein Einladungscode nimmt einen Haushalt auf. Jeder gilt einmal.",
      },
    ],
  },
  roles: deGateway.roles,
  clock: deOwnGateway.clock,
  own: deOwnGateway.own,
  invite: deInvitations.invite,
  invited: deInvitations.invited,
  automatic: deInvitations.automatic,
  prices: dePrices.prices,
  summary: dePrices.summary,
  change: dePrices.change,
  refusals: {
    ...deOwnGateway.refusals,
    ...deInvitations.refusals,
    ...dePrices.refusals,
    PAGE_NOT_NOW:
      "Die Einrichtung wurde auf einem anderen Gerät geändert. Die Seite zeigt jetzt den aktuellen Stand.",
    PAGE_SECRET_USED:
      "Das Gateway hat diese Anfrage zweimal erhalten. Prüfen Sie das Ergebnis, bevor Sie sie wiederholen.",
    PAGE_STARTED_ANEW: "Das Gateway wurde neu gestartet. Bitte versuchen Sie es erneut.",
    PAGE_METERS_CHANGED: "Die Zähler haben sich seit der letzten Suche geändert. Suchen Sie erneut.",
    PAGE_METER_KEY: "Ein Schlüssel hat 32 Zeichen von 0 bis 9 und A bis F.",
    PAGE_KEY_NOT_SAVED:
      "Das ist nicht der neue Admin-Schlüssel. Laden Sie die Datei erneut herunter und wählen Sie sie aus.",
    PAGE_METER_ADDRESS: "Das ist keine Netzwerkadresse. Geben Sie eine Adresse wie 192.168.1.20 ein.",
    PAGE_METERS_UNLIKE:
      "Zähler am selben Bus müssen dieselbe Baudrate und Parität verwenden. Ändern Sie die Einstellungen an den Zählern und suchen Sie erneut.",
    CLI_FILE_UNWRITABLE:
      "Das Gateway kann eine Datei nicht schreiben. Stehen seine Einstellungen in /etc/edso/edso.yaml, kann ein Browser sie nicht ändern. Lassen Sie Ihren Installateur dort die automatischen Verbindungen, die Portfreigabe oder den Relay-Server eintragen, und versuchen Sie es erneut.",
    PAGE_BAD_REQUEST: "Eine Angabe ist ungültig. Prüfen Sie Ihre Eingaben.",
    FOUNDING_CODE_WRONG: "Der Einrichtungscode passt nicht zu diesem Haushalt.",
    FOUNDING_CODE_MALFORMED: "Ein Einrichtungscode hat acht Zeichen, zum Beispiel K7QM-2X9F.",
    FOUNDING_DOOR_CLOSED: "Zu viele Fehlversuche. Das andere Gateway ist für eine Minute gesperrt.",
    FOUNDING_UNREACHABLE: "Das andere Gateway antwortet nicht. Prüfen Sie, ob es eingeschaltet ist.",
    FOUNDING_NOT_FOUND:
      "Der Haushalt ist im Netzwerk nicht mehr zu finden. Prüfen Sie, ob sein Gateway eingeschaltet ist.",
    FOUNDING_AMBIGUOUS: "Zwei Haushalte haben diesen Namen. Benennen Sie einen davon um.",
    FOUNDING_TERMS_OPEN:
      "Noch nicht alle Haushalte haben der Speicherung detaillierter Verbrauchsdaten zugestimmt. Bitten Sie diese Haushalte, in ihrem Einrichtungsassistenten zuzustimmen, und versuchen Sie es dann erneut: %.",
    PAGE_REGULATOR_INVALID:
      "Das ist kein gültiger Schlüssel einer Regulierungsstelle. Prüfen Sie ihn und versuchen Sie es erneut.",
    FOUNDING_TAKEN:
      "Ein anderer Haushalt der Gemeinschaft verwendet bereits diesen Namen oder diesen Zähler.",
    FOUNDING_LEFT:
      "Ein hinzugefügter Haushalt ist nicht mehr verfügbar. Gehen Sie zurück, entfernen Sie die Haushalte und fügen Sie die übrigen erneut hinzu.",
    FOUNDING_ALONE: "Eine Gemeinschaft benötigt mindestens zwei Haushalte.",
    FOUNDING_OTHER_STREET: "Die Haushalte wurden einer Gemeinschaft mit anderem Namen hinzugefügt.",
    FOUNDING_KEY_FORMER:
      "Dieser Admin-Schlüssel wurde ersetzt. Wählen Sie die Datei mit dem neuen Schlüssel aus.",
    FOUNDING_KEY_OTHER: "Dieser Admin-Schlüssel gehört zu einer anderen Gemeinschaft.",
    ADMIN_KEY_PASSPHRASE: "Die Passphrase passt nicht zu dieser Schlüsseldatei.",
    ADMIN_KEY_FOREIGN: "Diese Datei enthält keinen Admin-Schlüssel.",
    ADMIN_KEY_DAMAGED: "Die Schlüsseldatei ist beschädigt.",
    FOUNDING_NO_HOUSEHOLD: "Die Zähler dieses Haushalts sind noch nicht eingerichtet.",
    FOUNDING_IN_STREET: "Dieser Haushalt gehört bereits zu einer Gemeinschaft.",
    FOUNDING_NO_STREET: "Dieser Haushalt gehört noch zu keiner Gemeinschaft.",
    FOUNDING_STREET_NAME:
      "Der Name der Gemeinschaft ist ungültig. Verwenden Sie Buchstaben (a bis z), Ziffern und Bindestriche.",
    FOUNDING_REFUSED:
      "Das andere Gateway hat die Anfrage abgelehnt. Möglicherweise gehört es bereits zu einer Gemeinschaft.",
    FOUNDING_INTERVAL: "Diese Intervalllänge wird nicht unterstützt.",
    FOUNDING_CLOCK: "Die Uhr des Gateways ist nicht gestellt. Stellen Sie sie und versuchen Sie es erneut.",
    FOUNDING_MALFORMED: "Das antwortende Gerät ist kein edso-Gateway oder verwendet eine andere Version.",
    BACKUP_PASSPHRASE_WEAK: "Diese Passphrase ist zu leicht zu erraten. Wählen Sie eine andere.",
    API_UNREACHABLE: "Das Gateway wird noch gestartet. Versuchen Sie es in einer Minute erneut.",
    API_LINE_LENT:
      "Ein anderer Befehl verwendet gerade den Zählerbus. Versuchen Sie es in einer Minute erneut.",
    PAGE_MEMORY_UNWRITABLE:
      "Das Gateway kann nicht auf die SD-Karte schreiben. Möglicherweise ist sie voll oder defekt.",
    DRIVER_PORT_OPEN: "Das Gateway kann die Schnittstelle zum Zähler nicht öffnen.",
    DRIVER_TIMEOUT: "Der Zähler antwortet nicht.",
  },
  refused: (code) => `Die Anfrage ist fehlgeschlagen (${code}).`,
};
