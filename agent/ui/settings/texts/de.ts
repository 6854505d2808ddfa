/** The German texts of the settings. */
import type { en } from "./en.ts";

export const de: typeof en = {
  title: "Verbindungen",
  groups: {
    connections: "Server",
    neighbours: "Verbindungen zu Nachbarn",
    surplus: "Überschuss der Gemeinschaft nutzen",
    more: "Hilfe",
  },
  links: {
    notifications: { title: "Benachrichtigungen", text: "Bei einer Störung eine Nachricht erhalten" },
    "home-assistant": { title: "Home Assistant", text: "Energie und Kosten dort anzeigen" },
    automatic: { title: "Automatische Verbindungen", text: "Nachbarn mit eigenem Router erreichen" },
    address: { title: "Adresse eines Nachbarn", text: "Nach einem Wechsel eintragen" },
    relay: {
      title: "Relay-Server",
      text: "Relay oder Portfreigabe als Ersatz für automatische Verbindungen",
    },
    evcc: { title: "Auto laden mit evcc", text: "Mit dem Solarstrom der Nachbarn laden" },
    heater: { title: "Boiler oder Wärmepumpe", text: "Mit einer Relaiskarte schalten" },
    devices: { title: "Weitere Geräte", text: "Mit Home Assistant oder einem anderen Programm schalten" },
    report: { title: "Diagnosebericht", text: "Eine Datei für die Fehlersuche herunterladen" },
  },
  inUse: (what) => `Eingerichtet: ${what}`,
  lacksSecret: "Außer Betrieb: Passwort oder Token neu eingeben",
  test: "Testen",
  save: "Speichern",
  saved: "Die Einstellungen sind gespeichert.",
  turnOff: "Ausschalten",
  turnedOff: "Die Funktion ist ausgeschaltet.",
  more: "Weitere Einstellungen",
  details: "Technische Details",
  restarts:
    "Beim Speichern startet die Software des Gateways neu. Gemessene Energie geht nicht verloren, das laufende Intervall wird aber nachträglich abgerechnet.",
  download: (file) => `${file} herunterladen`,
  once: "Diese Angaben enthalten einen Schlüssel und werden nur jetzt angezeigt.",
  ownerOnly: "Diesen Schritt erledigt der Haushalt, angemeldet mit seinem Passwort.",
  usualDevice: "boiler",
  deviceName: "Name des Geräts",
  gatewayUrl: {
    label: "Adresse dieses Gateways",
    hint: "evcc und manche anderen Programme finden keine .local-Namen. Verwenden Sie die IP-Adresse, und reservieren Sie sie in Ihrem Router.",
  },
  invalid: {
    title: "Die Konfigurationsdatei ist nicht verwendbar",
    text: "Bitten Sie Ihren Installateur, auf dem Gateway „sudo edso config check“ auszuführen. Bis dahin lassen sich Verbindungen hier nicht ändern.",
  },
  unregistered: {
    title: "Noch läuft kein Gerät mit Überschuss",
    text: "Ihre Gemeinschaft ist nicht beim Netzbetreiber registriert, daher kostet der Strom der Nachbarn den Netzpreis. Geräte erhalten ihn, sobald sie registriert ist.",
  },
  readOnly: {
    title: "Verbindungen lassen sich hier nicht ändern",
    text: (file) =>
      `Diese Seite darf ${file} nicht ändern. Wenden Sie sich an Ihren Installateur. Er kann „sudo edso config set“ verwenden.`,
  },
  overridden: {
    title: "Ihr Installateur hat diese Einstellungen festgelegt",
    text: (variables) =>
      `${variables} auf dem Gateway hat Vorrang vor dieser Seite. Bitten Sie Ihren Installateur um die Änderung.`,
  },
  waiting: {
    title: "Die letzte Änderung ist noch nicht wirksam",
    text: "Die Software des Gateways übernimmt sie beim Start und nimmt sie zurück, falls sie damit nicht starten kann.",
  },
  undone: {
    title: "Die letzte Änderung wurde zurückgenommen",
    text: "Das Gateway konnte damit nicht starten und läuft mit den bisherigen Einstellungen. Zeigen Sie Ihrem Installateur die technischen Details.",
    causes: {
      TRANSPORT_LISTEN:
        "Das Gateway konnte damit seinen Netzwerkport nicht öffnen und läuft mit den bisherigen Einstellungen. Wählen Sie einen Port, den kein anderes Programm belegt.",
      METER_NOT_CONFIGURED:
        "Darin fehlte ein Zähler des Haushalts. Das Gateway läuft mit den bisherigen Einstellungen. Ändern Sie Zähler unter „Zähler“.",
      SETTINGS_START_INTERRUPTED:
        "Drei Starts damit wurden unterbrochen. Das Gateway läuft mit den bisherigen Einstellungen. Prüfen Sie sein Netzteil und versuchen Sie es erneut.",
    },
  },
  password: {
    label: "Passwort",
    none: "",
    stored: "Ein Passwort ist gespeichert. Lassen Sie das Feld leer, um es zu behalten.",
    missing: "Das Passwort fehlt, etwa nach einer Wiederherstellung. Geben Sie es erneut ein.",
    remove: "Kein Passwort verwenden",
  },
  token: {
    label: "Zugriffstoken",
    none: "Lassen Sie das Feld leer, wenn der Server kein Token verlangt.",
    stored: "Ein Token ist gespeichert. Lassen Sie das Feld leer, um es zu behalten.",
    missing: "Das Token fehlt, etwa nach einer Wiederherstellung. Geben Sie es erneut ein.",
    remove: "Kein Token verwenden",
  },
  notifications: {
    lead: "Das Gateway meldet, wenn eine Störung anhält oder endet, das Guthaben knapp wird, eine Abstimmung ansteht oder eine Änderung abgelehnt wird. Die Nachrichten sind auf Englisch.",
    format: "Dienst",
    formats: { ntfy: "Die App ntfy auf dem Telefon", webhook: "Ein Webhook, etwa eines Chats" },
    address: "Adresse",
    hints: {
      ntfy: "Abonnieren Sie dieses Thema vor dem Speichern in der App ntfy. Wer es kennt, kann mitlesen. Es wird deshalb nicht wieder angezeigt.",
      webhook: "Wer diese Adresse kennt, kann sie benutzen. Sie wird deshalb nicht wieder angezeigt.",
    },
    stored: (server) =>
      `Eine Adresse bei ${server} ist gespeichert. Lassen Sie das Feld leer, um sie zu behalten.`,
    suggest: "Thema auf dem öffentlichen Server ntfy.sh vorschlagen",
    afterMinutes: "Mindestdauer einer Störung in Minuten",
    tested: "Der Server hat eine Testnachricht angenommen. Prüfen Sie, ob sie angekommen ist.",
  },
  homeAssistant: {
    lead: "Das Gateway sendet Energie, Kosten und Preise Ihres Haushalts an den MQTT-Broker von Home Assistant. Home Assistant kann es nicht steuern.",
    url: "Adresse des Brokers",
    urlHint:
      "Zum Beispiel mqtt://homeassistant.local. Nur mqtts:// verschlüsselt das Passwort und Ihre Daten.",
    username: "Benutzername",
    certificate: "Zertifizierungsstelle des Brokers",
    certificates: {
      none: "Wählen Sie bei mqtts:// ihre PEM-Datei, wenn der Broker kein öffentlich anerkanntes Zertifikat hat.",
      stored: "Ein Zertifikat ist gespeichert.",
      missing: "Das Zertifikat fehlt, etwa nach einer Wiederherstellung. Wählen Sie es erneut.",
    },
    noCertificate: "Gespeichertes Zertifikat entfernen",
    discoveryPrefix: "Präfix für die automatische Erkennung",
    tested: "Der Broker hat das Gateway und seine Nachrichten angenommen.",
  },
  autoConnect: {
    lead: "Mit automatischen Verbindungen finden sich Gateways hinter verschiedenen Routern, auch nach einem Wechsel der Adresse. Niemand muss einen Router einrichten. Jeder Haushalt schaltet sie selbst ein.",
    strangers:
      "Automatische Verbindungen nutzen ein öffentliches Netz, das andere betreiben. Fremde können dort erfahren, dass die IP-Adressen der Haushalte zusammengehören, aber keine Namen oder Messwerte.",
    isOn: "Automatische Verbindungen verwenden",
    untested:
      "Sie wurden bisher nur im Labor getestet. Hat Ihre Gemeinschaft eine Portfreigabe oder einen Relay-Server, behalten Sie diese bei.",
    state: "Eingeschaltet",
  },
  neighbourAddress: {
    lead: "Wenn das Gateway eines Nachbarn läuft, Ihres es aber nicht findet, tragen Sie seine Adresse ein. Der Nachbar findet sie unter „Status“ oder im Router.",
    name: "Nachbar",
    address: "Adresse",
    hint: "Zum Beispiel 203.0.113.20:4001 oder ein DynDNS-Name. Leeren Sie das Feld, um die Adresse zu entfernen.",
    none: "Ihr Gateway nennt zurzeit keine Nachbarn.",
  },
  relay: {
    lead: "Wenn kein Haushalt der Gemeinschaft aus dem Internet erreichbar ist, leitet ein Relay-Server die verschlüsselten Nachrichten weiter. Jeder Haushalt trägt dieselbe Adresse ein.",
    address: (number) => `Adresse von Relay ${number}`,
    hint: "Sie erhalten sie vom Betreiber des Relays. Leeren Sie ein Feld, um sein Relay zu entfernen.",
    openPort: "Dieses Gateway darf im Router einen Port öffnen",
    openPortHint: "Nachbarn erreichen es dann ohne Relay.",
    tested:
      "Das Relay antwortet und hat den richtigen Schlüssel. Ob es dieses Gateway annimmt, sehen Sie nach dem Speichern unter „Status“.",
  },
  consent: {
    title: "Ihre Geräte dürfen noch keinen Bedarf anmelden",
    text: "Wenn Sie es erlauben, kann jeder Haushalt der Gemeinschaft erfahren, wann eines Ihrer Geräte Strom möchte, wie viel und ob es läuft. Daraus lässt sich erkennen, wann Ihr Auto zu Hause ist. Unter „Meine Daten“ können Sie das ausschalten.",
    allow: "Bedarfsmeldungen erlauben",
    fixed: "Ihr Installateur hat Bedarfsmeldungen in der Konfiguration des Gateways ausgeschaltet.",
  },
  evcc: {
    lead: "Das Gateway fragt evcc, ob ein Auto wartet, und teilt ihm mit, wie viel vom Überschuss der Gemeinschaft es nutzen darf.",
    url: "Adresse von evcc",
    urlHint: "Zum Beispiel http://evcc.local:7070",
    tested: "evcc antwortet.",
    settings: "evcc einrichten",
    newKey:
      "evcc braucht einen Schlüssel für dieses Gateway. Wenn Sie die Angaben erneut erstellen, wird der bisherige ungültig.",
    create: "Angaben für evcc erstellen",
    devices: {
      meter:
        "Fügen Sie in der Konfiguration von evcc einen intelligenten Verbraucher hinzu. Wählen Sie „Benutzerdefiniertes Gerät“ und fügen Sie dies ein:",
      grid: "Legen Sie hiermit einen benutzerdefinierten Tarif für den Netzbezug an:",
      feedin: "Legen Sie hiermit einen benutzerdefinierten Tarif für die Einspeisung an:",
      planner:
        "Legen Sie für Ladepläne einen benutzerdefinierten Planer-Tarif an. Lassen Sie ihn weg, wenn Sie in evcc eine Preisgrenze verwenden.",
    },
    restart: "Starten Sie evcc danach neu und wählen Sie seinen Solarmodus.",
    orFile:
      "Wenn Sie evcc mit evcc.yaml konfigurieren, übernehmen Sie stattdessen diese Datei dorthin. Behalten Sie dabei Ihre anderen Zähler und Tarife.",
  },
  heater: {
    lead: "Eine Elektrofachkraft schließt das Gerät an eine Modbus-Relaiskarte an. Das Gateway fügt nur Laufzeit hinzu. Behalten Sie deshalb die Zeitschaltung des Geräts.",
    ratedW: "Leistung des Geräts in W",
    ratedHint: "Geben Sie die elektrische Leistung an, nicht die Heizleistung einer Wärmepumpe.",
    port: "Anschluss der Karte",
    board: "Typ der Karte",
    boards: { waveshare: "Waveshare Modbus RTU Relay", "no-timer": "Andere (bleibt bei Ausfall an)" },
    unitId: "Modbus-Adresse der Karte",
    unitHint: "Sie muss sich von denen der Zähler am selben Anschluss unterscheiden.",
    tested: "Die Karte antwortet. Der Test hat das Relais nicht geschaltet.",
    coil: "Relais auf der Karte, ab 0 gezählt",
    minRunSeconds: "Kürzeste Laufzeit in Sekunden",
    minRestSeconds: "Kürzeste Pause in Sekunden",
    states: {
      on: {
        title: "Das Relais ist eingeschaltet",
        text: "Das Gerät kann mit dem Überschuss der Gemeinschaft laufen.",
      },
      off: {
        title: "Das Relais ist ausgeschaltet",
        text: "Es pausiert nach jedem Start und wartet dann auf genug Überschuss.",
      },
      failed: {
        title: "Die Karte antwortet nicht wie erwartet",
        text: "Prüfen Sie ihre Stromversorgung, ihre Verbindung und ihre Modbus-Adresse.",
      },
    },
  },
  devices: {
    lead: "Ein Programm kann einen Heizstab, eine Poolpumpe oder ein ähnliches Gerät einschalten, wenn die Gemeinschaft Strom übrig hat.",
    homeAssistant: "Automationen für Home Assistant",
    connectFirst: "Zuerst Home Assistant verbinden",
    notOnSite:
      "In einem Gebäude mit einem Gateway verwendet das Programm jeder Wohnung stattdessen einen Geräteschlüssel.",
    replaces: "Ein früherer Schlüssel für ein Gerät dieses Namens wird ungültig.",
    switchEntity: { label: "Entitäts-ID des Schalters", hint: "Zum Beispiel switch.boiler" },
    powerEntity: {
      label: "Entitäts-ID seines Leistungssensors",
      hint: "Zum Beispiel sensor.boiler_leistung",
    },
    create: "Automationen erstellen",
    install: (file) =>
      `Speichern Sie die Datei als packages/${file} im Konfigurationsordner von Home Assistant und starten Sie Home Assistant neu. Sie enthält einen Schlüssel und wird nur jetzt angeboten.`,
    keys: "Geräteschlüssel",
    keysText:
      "Mit einem Geräteschlüssel kann ein Programm den Bedarf eines Geräts anmelden und die Preise lesen.",
    keyDevice: "Gerät, das einen neuen Schlüssel erhält",
    createKey: "Geräteschlüssel erstellen",
    remove: "Entfernen",
  },
  report: {
    lead: "Der Bericht beschreibt den Zustand des Gateways für jemanden, der Ihnen hilft. Er enthält weder Schlüssel, Namen und Adressen noch Energiemengen und Beträge. Das Gateway sendet ihn nirgendwohin.",
    create: "Bericht erstellen",
    read: "Bericht lesen",
    preview: () => "Der Bericht ist auf Englisch. Öffnen Sie die Datei in einem Texteditor.",
    noLog:
      "Der Bericht enthält keine Protokollzeilen, weil diese Seite das Systemprotokoll nicht lesen darf. „sudo edso report“ nimmt sie auf.",
  },
  refusals: {
    CONNECTION_ANSWER:
      "Unter dieser Adresse antwortet etwas, aber nicht wie erwartet. Prüfen Sie die ganze Adresse samt Anfang und Port.",
    CONNECTION_BOARD:
      "Die Karte antwortet nicht wie erwartet. Prüfen Sie ihre Stromversorgung, ihre Verbindung und ihre Modbus-Adresse.",
    CONNECTION_EVCC_INCOMPLETE:
      "evcc hat keinen Ladepunkt oder keinen Netzzähler. Legen Sie ihn in evcc an, und starten Sie evcc neu.",
    CONNECTION_EVCC_ONE_WAY:
      "evcc antwortet, fragt den Überschuss aber nicht bei diesem Gateway ab. Erstellen Sie unten die Einstellungen für evcc, tragen Sie sie dort ein, starten Sie evcc neu und testen Sie nach einer Minute noch einmal.",
    CONNECTION_OTHER_STREET:
      "Dieses Relay bedient Ihre Gemeinschaft nicht. Bitten Sie seinen Betreiber, sie aufzunehmen.",
    CONNECTION_TOPIC:
      "Der Broker nimmt die Anmeldung an, verwirft aber die Nachrichten des Gateways. Erlauben Sie diesem Benutzer in der Zugriffsliste, edso/# und homeassistant/# oder Ihr eigenes Discovery-Präfix zu lesen und zu schreiben.",
    CONNECTION_UNCONFIRMED:
      "Der Broker nimmt die Anmeldung an, aber der Test konnte nicht bestätigen, dass er die Nachrichten des Gateways weitergibt. Speichern Sie, und suchen Sie das Gateway in Home Assistant. Wenn es dort fehlt, prüfen Sie die Zugriffsliste des Brokers.",
    CONNECTION_LOGIN:
      "Der Server hat die Anmeldung abgelehnt. Prüfen Sie den Benutzernamen und das Passwort oder Token.",
    CONNECTION_REFUSED:
      "Der Rechner mit dieser Adresse lehnt die Verbindung ab. Prüfen Sie den Port und ob der Server läuft.",
    CONNECTION_TIMEOUT:
      "Es kam nicht rechtzeitig eine Antwort. Prüfen Sie die Adresse und ob der Server eingeschaltet ist.",
    CONNECTION_TLS:
      "Die verschlüsselte Verbindung ist gescheitert. Prüfen Sie, ob der Server auf diesem Port TLS verwendet und sein Zertifikat für diese Adresse gilt.",
    CONNECTION_UNKNOWN_HOST:
      "Der Name des Servers ist unbekannt. Prüfen Sie die Schreibweise oder verwenden Sie seine IP-Adresse.",
    SETTINGS_BUSY: "Gerade wird eine andere Änderung gespeichert. Versuchen Sie es gleich noch einmal.",
    SETTINGS_OUTDATED:
      "Die Einstellungen wurden auf einem anderen Gerät geändert. Das Formular zeigt jetzt diesen Stand. Wiederholen Sie Ihre Änderung.",
    SETTINGS_SECRET_NEEDED:
      "Geben Sie dies erneut ein. Ein gespeichertes Passwort oder Token geht nie an einen anderen Server und ist in keiner Sicherung enthalten.",
    SETTINGS_UNDONE:
      "Das Gateway konnte mit dieser Änderung nicht starten und hat sie zurückgenommen. Der Grund steht oben auf dieser Seite.",
    SETTINGS_UNEDITABLE:
      "Diese Seite kann diesen Teil der Konfigurationsdatei nicht ändern. Wenden Sie sich an Ihren Installateur.",
    SETTINGS_UNWRITABLE:
      "Das Gateway konnte die Einstellungen nicht speichern. Prüfen Sie unter „Status“ seinen Speicher.",
    PAGE_BUSY: "Ein anderer Test läuft noch. Versuchen Sie es gleich noch einmal.",
    PAGE_JOB_ENDED: "Der Test endete ohne Ergebnis. Versuchen Sie es erneut.",
    API_UNREACHABLE: "Die Software des Gateways läuft gerade nicht. Versuchen Sie es in einer Minute erneut.",
    OWNER_TOO_MANY_KEYS: "Das Gateway kann keine weiteren Schlüssel speichern. Entfernen Sie zuerst einen.",
  },
  invalidFields: {
    address: "Geben Sie die ganze Adresse ein, etwa https://ntfy.sh/mein-thema.",
    afterMinutes: "Geben Sie eine ganze Zahl von 1 bis 1440 Minuten ein.",
    token: "Ein Token enthält weder Leerzeichen noch Umlaute. Kopieren Sie es erneut.",
    url: "Geben Sie nur den Namen oder die IP-Adresse des Servers und bei Bedarf seinen Port ein, ohne Benutzername und Passwort.",
    username: "Geben Sie den Benutzernamen ein, der zum Passwort gehört.",
    password: "Ein Passwort darf keinen Zeilenumbruch enthalten. Geben Sie es erneut ein.",
    certificate: "Wählen Sie ein Zertifikat im PEM-Format und beginnen Sie die Adresse mit mqtts://.",
    discoveryPrefix: "Verwenden Sie für das Präfix nur Buchstaben, Ziffern, Bindestriche und Schrägstriche.",
    neighbourAddress:
      "Geben Sie eine IP-Adresse oder einen Namen ein, etwa 203.0.113.20:4001 oder anna.example.org.",
    relays:
      "Fügen Sie die ganze Adresse des Relays ein. Sie beginnt mit /ip4/ oder /dns4/ und endet mit einem langen Schlüssel.",
    port: "Die Karte kann diesen Anschluss nicht nutzen. Wählen Sie einen mit Modbus-Zählern oder stecken Sie einen weiteren Adapter an.",
    device:
      "Verwenden Sie bis zu 32 Kleinbuchstaben, Ziffern und Bindestriche und einen Namen, den kein anderes Gerät hat.",
    ratedW: "Geben Sie eine ganze Zahl von 100 bis 44000 Watt ein.",
    unitId: "Geben Sie eine Zahl von 1 bis 247 ein, die kein Zähler an diesem Anschluss hat.",
    coil: "Die Nummer des Relais muss zwischen 0 und 255 liegen.",
    minRunSeconds: "Die kürzeste Laufzeit muss zwischen 60 und 3600 Sekunden liegen.",
    minRestSeconds: "Die kürzeste Pause muss zwischen 60 und 3600 Sekunden liegen.",
    switchEntity: "Geben Sie eine Entitäts-ID ein, die mit „switch.“ beginnt.",
    powerEntity: "Geben Sie eine Entitäts-ID ein, die mit „sensor.“ beginnt.",
    gatewayUrl: "Geben Sie eine Adresse wie http://192.168.1.20 ein.",
  },
};
