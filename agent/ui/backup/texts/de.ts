/** The German texts for backups, restores, the spare admin key and taking over the accounts. */
import type { en } from "./en.ts";

export const de: typeof en = {
  backup: {
    title: "Sicherung",
    lead: "Mit einer Sicherung und ihrem Code ersetzt eine neue SD-Karte ein Gateway in wenigen Minuten.",
    held: (date, homes) =>
      `Ihr Gateway sichert sich selbst. Seine verschlüsselte Sicherung vom ${date} liegt bei ${homes}.`,
    waiting:
      "Noch kein Nachbar hat die aktuelle Sicherung. Das Gateway sendet sie, sobald es einen erreicht.",
    password: "Ihr Passwort",
    passwordMissing: "Geben Sie Ihr Passwort ein.",
    own: "Eine eigene Datei",
    make: "Sicherung erstellen",
    code: "Sicherungscode",
    codeText: "Die Datei lässt sich nur mit diesem Code öffnen. Bewahren Sie beide getrennt auf.",
    full: "Diese Sicherung enthält auch das Kontobuch und die Konten. Das Herunterladen kann deshalb einige Minuten dauern.",
    download: "Sicherung herunterladen",
    restore:
      "Eine Sicherung stellen Sie in der Einrichtung eines neuen Gateways wieder her. Ein Gateway, das zu einer Gemeinschaft gehört, nimmt keine an.",
    keys: "Admin-Schlüssel und Ersatzschlüssel",
    accounts: "Konten der Gemeinschaft übernehmen",
  },
  code: {
    title: "Ihr Sicherungscode",
    begins: (start) => `Ihr Code beginnt mit ${start}.`,
    replace: "Code ersetzen, weil er verloren ist oder jemand anderes ihn gesehen hat",
    show: "Code anzeigen",
  },
  neighbour: {
    title: "Das Gateway eines Nachbarn ist ausgefallen",
    text: "Sie können die verschlüsselte Sicherung dieses Haushalts herunterladen. Geben Sie die Datei nur diesem Haushalt, der sie mit seinem eigenen Code öffnet. Ihr Gateway protokolliert den Download.",
    needsPassword:
      "Melden Sie sich mit dem Passwort des Haushalts an, um die Sicherung eines Nachbarn herunterzuladen.",
    none: "Kein erreichbares Gateway hat die Sicherung eines Nachbarn. Schalten Sie die anderen Gateways ein.",
    fetch: "Sicherung suchen",
    found: (name) => `Die Sicherung von ${name}`,
    madeAt: (date, start) => `Sie ist vom ${date}. Ihr Sicherungscode beginnt mit ${start}.`,
    outdated: (homes) => `Eine ältere Sicherung bei ${homes} wurde nicht verwendet.`,
    invalid: (homes) => `Eine beschädigte oder veränderte Sicherung bei ${homes} wurde nicht verwendet.`,
    download: "Sicherung des Nachbarn herunterladen",
  },
  alone: {
    title: "Das Gateway sucht seine Nachbarn",
    text: "Es kennt noch keinen anderen Haushalt. Wenn es weitere gibt, schalten Sie deren Gateways ein und warten Sie. Ändert sich eine halbe Stunde lang nichts, geben Sie diesem Gateway die Netzwerkadresse des alten oder fragen Sie Ihren Installateur.",
    isAlone: "Dieser Gemeinschaft ist nie ein anderer Haushalt beigetreten",
    warning:
      "Wenn doch einer beigetreten ist, wird die Gemeinschaft dauerhaft geteilt. Abrechnungen, Zahlungen und Rechnungen, die in der Sicherung fehlen, bleiben verloren. Enthält sie keine Abrechnungen, beginnt die Gemeinschaft bei null. Eine neuere Sicherung passt danach nicht mehr. Prüfen Sie deshalb, ob Sie die neueste wiederhergestellt haben.",
    submit: "Allein fortsetzen",
  },
  aloneOnSite: {
    title: "Das Gateway wartet auf Ihre Bestätigung",
    text: "Es rechnet noch nicht ab, weil ein anderes Gateway neuere Abrechnungen haben kann. Wenn das Gebäude einen Nachfolger hat oder erst nach dieser Sicherung ein zweites Gateway bekommen hat, fahren Sie nicht fort und fragen Sie Ihren Installateur.",
    isAlone: "Dies ist das einzige Gateway, das die Zähler des Gebäudes ausliest",
    warning:
      "Wenn es ein weiteres gibt, werden die Abrechnungen des Gebäudes dauerhaft geteilt. Zahlungen und Umzüge, die in der Sicherung fehlen, müssen Sie erneut eingeben. Enthält sie keine Abrechnungen, beginnt das Gebäude bei null. Eine neuere Sicherung passt danach nicht mehr. Prüfen Sie deshalb, ob Sie die neueste wiederhergestellt haben.",
    lastBill: "Nummer der letzten Rechnung, die Sie ausgestellt haben",
    lastBillHint:
      "Die nächste Rechnung erhält eine höhere Nummer, auch wenn diese in der Sicherung fehlt. Geben Sie 0 ein, wenn Sie noch keine ausgestellt haben.",
    missingBill: "Geben Sie die Nummer Ihrer letzten Rechnung ein, oder 0, falls es keine gibt.",
    wrongBill:
      "Das ist keine Rechnungsnummer des Gebäudes. Geben Sie sie so ein, wie sie auf der Rechnung steht.",
    submit: "Allein fortsetzen",
  },
  start: {
    question: "Was möchten Sie tun?",
    new: "Neues Gateway einrichten",
    restore: "Sicherung wiederherstellen",
    replace: "Gateway ohne Sicherungscode ersetzen",
    replaceTitle: "Sie brauchen eine Ersatz-Einladung",
    replaceText:
      "Bitten Sie die Verwaltung der Gemeinschaft, im Verwaltungsbereich eine für Ihren Haushalt auszustellen. Richten Sie unten die Zähler mit dem bisherigen Namen des Haushalts ein und geben Sie danach die Einladung ein. Der Haushalt behält sein Konto. Ältere Abrechnungen bleiben aber in der alten Sicherung, die die Nachbarn 60 Tage aufbewahren. Schalten Sie das alte Gateway nie wieder ein.",
    instead: "Stattdessen eine Sicherung wiederherstellen",
  },
  restore: {
    title: "Sicherung wiederherstellen",
    lead: "Ein Nachbar kann Ihre Sicherung auf seinem Gateway herunterladen, unter „Einstellungen“ und „Sicherung“.",
    file: "Sicherungsdatei",
    stick: "Oder der Ordner auf dem USB-Stick eines Gebäudes",
    noStickCopy:
      "Wählen Sie auf dem Stick den Ordner, dessen Name mit „edso“ beginnt und den Namen des Gebäudes enthält.",
    code: "Sicherungscode oder Passphrase",
    codeHint:
      "Der Sicherungscode hat 20 Zeichen und steht auf dem Blatt, das Sie mit dem Übergabeblatt erhalten haben.",
    missing: "Wählen Sie die Sicherungsdatei aus und geben Sie ihren Code ein.",
    open: "Sicherung öffnen",
    uploading: "Die Sicherung wird hochgeladen",
    opening: "Die Sicherung wird geprüft",
    restoring: "Das Gateway wird wiederhergestellt. Lassen Sie es eingeschaltet.",
    review: "Ist das die richtige Sicherung?",
    home: "Haushalt",
    street: "Gemeinschaft",
    noStreet: "Noch keine",
    madeAt: "Erstellt",
    undated: (version) => `Mit edso ${version}, Datum unbekannt`,
    kind: "Inhalt",
    small: "Schlüssel, Einstellungen und Konten",
    full: "Schlüssel, Einstellungen, Konten und Kontobuch",
    meters: "Zähler",
    port: (serials) => `Adapter für die Zähler ${serials}`,
    portText:
      "Ein Adapter des alten Gateways ist hier nicht angeschlossen. Wählen Sie den Adapter, mit dem seine Zähler jetzt verbunden sind.",
    noPorts:
      "Ein Adapter des alten Gateways ist hier nicht angeschlossen. Stecken Sie ihn ein, oder stecken Sie seinen Ersatz ein und öffnen Sie die Sicherung erneut.",
    samePort: "Ich stecke den alten Adapter ein",
    serviceFiles:
      "Keine Sicherung enthält die Passwörter für andere Dienste. Geben Sie sie danach unter „Einstellungen“ erneut ein.",
    isOff: "Das alte Gateway ist ausgeschaltet und wird nie wieder gestartet",
    isOffMissing:
      "Zwei Gateways dürfen nie mit denselben Schlüsseln laufen. Bestätigen Sie, dass das alte ausgeschaltet ist.",
    start: "Dieses Gateway wiederherstellen",
    other: "Andere Datei wählen",
    done: "Das Gateway ist wiederhergestellt",
    doneText:
      "Es holt die fehlenden Daten von den Nachbarn. Der Haushalt legt sein Passwort neu fest. Drucken Sie deshalb ein neues Übergabeblatt.",
  },
  keys: {
    title: "Admin-Schlüssel und Ersatzschlüssel",
    lead: "Ein Ersatzschlüssel kann an die Stelle eines verlorenen Admin-Schlüssels treten. Ohne ihn lässt sich ein verlorener Admin-Schlüssel nicht ersetzen.",
    admin: "Admin-Schlüssel",
    spare: "Ersatzschlüssel",
    states: {
      none: "Keiner",
      naming: "Ein neuer Ersatzschlüssel wartet auf die Bestätigung der Gemeinschaft.",
      named: "Bereit",
      "taking-over":
        "Der Admin-Schlüssel wird ersetzt. Das dauert vier Intervalle. Lassen Sie dieses Gateway eingeschaltet und behalten Sie die benutzten Wörter, bis der Ersatzschlüssel bereit ist.",
      unsupported: "Die Gemeinschaft braucht zuerst eine neuere Protokollversion.",
    },
    pending: "Ein Schritt fehlt noch",
    pendingText:
      "Der neue Admin-Schlüssel kann noch keine Preise ändern. Erstellen Sie einen neuen Ersatzschlüssel, um den Wechsel abzuschließen.",
    create: "Ersatzschlüssel erstellen",
    replace: "Neuen Ersatzschlüssel erstellen",
    replaceText: "Der bisherige Ersatzschlüssel wird ungültig, sobald der neue bestätigt ist.",
    passphrase: "Passphrase des Ersatzschlüssels",
    sign: "Bestätigen Sie den Ersatzschlüssel mit dem Admin-Schlüssel.",
    name: "Ersatzschlüssel bestätigen",
    lost: "Der Admin-Schlüssel ist verloren oder gestohlen",
    lostText:
      "Mit dem Ersatzschlüssel erhalten Sie einen neuen Admin-Schlüssel und einen neuen Ersatzschlüssel. Die bisherigen Schlüssel und offene Einladungen werden ungültig, und jeder Haushalt wird informiert. Nutzen Sie möglichst das Gateway der Kassenführung, damit Sie diese nicht erneut bestätigen müssen.",
    isFile: "Mein Ersatzschlüssel ist eine Datei",
    file: "Datei mit dem Ersatzschlüssel",
    first: "Passphrase für den neuen Admin-Schlüssel",
    second: "Neue Passphrase bestätigen",
    weak: "Diese Passphrase ist zu leicht zu erraten. Verwenden Sie mindestens vier zusammenhanglose Wörter.",
    differ: "Die beiden Passphrasen stimmen nicht überein.",
    createAdmin: "Neuen Admin-Schlüssel erstellen",
    saveTitle: "Neuen Admin-Schlüssel speichern",
    download: "Neuen Admin-Schlüssel herunterladen",
    saved: "Gespeicherte Datei zur Kontrolle auswählen",
    savedMissing: "Laden Sie den neuen Admin-Schlüssel herunter und wählen Sie die gespeicherte Datei aus.",
    next: "Weiter",
    cancel: "Abbrechen",
    takeOver: "Admin-Schlüssel ersetzen",
  },
  accounts: {
    title: "Konten der Gemeinschaft",
    lead: "Ein Gateway führt die Rechnungen und Bankverbindungen der Gemeinschaft, und seine Nachbarn haben eine verschlüsselte Kopie. Mit dem Admin-Schlüssel kann dieses Gateway die Kopie holen und die Konten übernehmen.",
    none: "Noch führt kein Gateway die Konten, oder dieses Gateway startet gerade.",
    gone: "einem Gateway, das die Gemeinschaft verlassen hat",
    current: "Dieses Gateway führt die Konten, und sie sind aktuell.",
    outdated: "Dieses Gateway führt die Konten, hat aber nicht den neuesten Stand.",
    other: (name) => `Die Konten liegen auf ${name}. Stellen Sie sicher, dass dort niemand daran arbeitet.`,
    waiting: "Die Übergabe wird mit der Bestätigung der Gemeinschaft wirksam.",
    behind: "Dieses Gateway holt noch Daten von den Nachbarn.",
    open: "Konten öffnen",
    which: "Falls das nicht gelingt",
    choices: {
      current: [
        "Die aktuellen Konten holen",
        "Es geht nichts verloren, solange das bisherige Gateway läuft.",
      ],
      newest: ["Den neuesten erhaltenen Stand verwenden", "Nur wenn kein Nachbar die aktuelle Kopie hat."],
      own: [
        "Die Konten dieses Gateways behalten",
        "Nur wenn ein Nachbar die Konten versehentlich übernommen hat.",
      ],
    },
    review: "Übergabe prüfen",
    has: (isCopy, bills, files) =>
      `${isCopy ? "Die Kopie der Nachbarn ersetzt die Konten dieses Gateways." : "Dieses Gateway behält seine Konten."} Rechnungen: ${bills}. SEPA-Dateien: ${files}.`,
    lostBills: (from, to) =>
      `Die Rechnungen ${from} bis ${to} sind verloren. Ihre Nummern bleiben frei, und Sie rechnen ihre Zeiträume erneut ab.`,
    lostFiles: (from, to) =>
      `Die SEPA-Dateien ${from} bis ${to} sind verloren. Neue können Sie erstellen, nachdem Sie die Kontoauszüge importiert haben.`,
    unconfirmed:
      "Dieses Gateway führt die Konten. Die Haushalte werden erst zur Zahlung aufgefordert, wenn die Verwaltung das bestätigt hat.",
    confirm: "Kasse bestätigen",
    destinations: { payee: "Zahlungsempfänger", iban: "IBAN", mailServer: "Mailserver" },
    notSet: "Noch nicht eingetragen",
    changed: (former) => `Das weicht von den bisherigen Angaben dieses Gateways ab (${former}).`,
    discards: (bills, files) =>
      `Die Rechnungen (${bills}) und SEPA-Dateien (${files}) der bisherigen Kasse werden verworfen. Ihre Aufträge können sich deshalb wiederholen.`,
    fromUnconfirmed: (adjustments, ibans) =>
      `Die bisherige Kasse war nicht bestätigt. Die Haushalte sollen an ihre IBAN zahlen, und ihre Korrekturen (${adjustments ?? "nicht lesbar"}) und die IBANs der Mitglieder (${ibans ?? "nicht lesbar"}) bestimmen die Auszahlungen. Wenn sie die Konten nicht führen sollte, wählen Sie „Die Konten dieses Gateways behalten“ unter „Falls das nicht gelingt“.`,
    isTrusted: "Die bisherige Kasse hat diese Konten im Auftrag der Gemeinschaft geführt",
    isTrustedMissing:
      "Bestätigen Sie, dass dies die Konten der Gemeinschaft sind, oder behalten Sie die dieses Gateways.",
    keepsSettings:
      "Die Rechnungsangaben der bisherigen Kasse fehlen, sind ungültig oder nennen eine andere IBAN und werden nicht übernommen. Vorhandene Angaben bewahrt das Gateway in accounts/former-bill.yaml auf.",
    isChecked: (ibans) => `Ich habe geprüft, dass die Haushalte an ${ibans} zahlen sollen`,
    unreadBills: (count) =>
      `Die neuesten Rechnungen von ${count} Haushalten sind nicht lesbar, daher ist ihre IBAN unbekannt. Prüfen Sie diese, bevor Sie die Dateien zurücklegen.`,
    billedIbans: (ibans) => `Ausgestellte Rechnungen nennen eine andere IBAN: ${ibans}.`,
    mayLackChanges:
      "Die letzten Änderungen der bisherigen Kasse können fehlen: Rechnungen, SEPA-Dateien, Bankverbindungen und Korrekturen.",
    unprotected: (homes) =>
      `Stellen Sie sicher, dass die Gateways von ${homes} aktuell sind. Sie sind offline, oder ihre Version prüft nicht, ob die Kasse bestätigt ist.`,
    takeOver: "Konten übernehmen",
    unreconciled: "SEPA-Dateien sind verloren gegangen",
    unreconciledText:
      "Warten Sie, bis die Bank sie ausgeführt oder gelöscht hat, und importieren Sie die Kontoauszüge. Sonst könnte ein Haushalt doppelt belastet werden.",
    reconciled: "Ich habe die Kontoauszüge importiert",
  },
  complete: {
    admin: "Verwaltung",
    settings: "Einstellungen",
    code: "Diesen Sicherungscode braucht der Haushalt, wenn das Gateway ausfällt. Er wird mit dem Übergabeblatt gedruckt.",
  },
  refusals: {
    BACKUP_FOREIGN:
      "Das ist keine Sicherung eines Gateways. Wählen Sie eine Datei mit der Endung .backup oder .backup.txt.",
    BACKUP_DAMAGED:
      "Diese Datei ist beschädigt, unvollständig oder keine Sicherung eines Gateways. Verwenden Sie eine andere Kopie der Sicherung.",
    BACKUP_NEWER:
      "Diese Sicherung stammt von einer neueren edso-Version. Aktualisieren Sie zuerst dieses Gateway.",
    BACKUP_PASSPHRASE_WRONG:
      "Dieser Code öffnet die Sicherung nicht. Prüfen Sie ihn und versuchen Sie es erneut.",
    BACKUP_NO_COPY:
      "Kein erreichbares Gateway hat eine vollständige Sicherung dieses Haushalts. Schalten Sie die anderen Gateways ein.",
    RESTORE_NOT_EMPTY:
      "Dieses Gateway ist bereits eingerichtet, deshalb wurde nichts wiederhergestellt. Verwenden Sie eine neue SD-Karte.",
    RESTORE_NOT_ALONE: "Das Gateway sucht keine Nachbarn mehr. Laden Sie die Seite neu.",
    RESTORE_NO_SPACE: "Die SD-Karte ist für diese Sicherung zu klein. Verwenden Sie eine größere.",
    CLI_FILE_UNWRITABLE:
      "Das Gateway kann nicht auf seine SD-Karte schreiben. Verwenden Sie eine andere Karte.",
    CONFIG_INVALID:
      "Diese edso-Version kann die Einstellungen nicht verwenden. Aktualisieren Sie zuerst dieses Gateway.",
    PAGE_UPLOAD_GONE:
      "Das Gateway wurde neu gestartet oder hat eine andere Datei erhalten. Öffnen Sie die Sicherung erneut.",
    PAGE_BUSY: "Ein anderes Gerät arbeitet gerade daran. Versuchen Sie es in einer Minute erneut.",
    PAGE_NO_SESSION: "Ihre Anmeldung erlaubt das nicht. Melden Sie sich erneut an.",
    PAGE_REVIEW_OUTDATED: "Die Konten haben sich inzwischen geändert. Prüfen Sie die Übergabe erneut.",
    SPARE_KEY_OTHER:
      "Das ist nicht der Ersatzschlüssel der Gemeinschaft. Verwenden Sie den zuletzt erstellten.",
    SPARE_KEY_WAITING:
      "Eine andere Änderung der Schlüssel wartet. Versuchen Sie es nach dem nächsten Intervall erneut.",
    BOOKS_BEHIND: "Diesem Gateway fehlen die neuesten Daten. Versuchen Sie es in einigen Minuten erneut.",
    BOOKS_BUSY: "Gleichzeitig kam eine andere Änderung an. Versuchen Sie es erneut.",
    TREASURER_UNRECORDED:
      "Die letzten Änderungen der Kasse fehlen noch in der Kopie. Versuchen Sie es nach dem nächsten Intervall erneut.",
    TREASURER_PAYEE_UNKNOWN:
      "Es wurde nichts übernommen. Prüfen Sie die Übergabe erneut und bestätigen Sie die IBAN, oder wählen Sie „Die Konten dieses Gateways behalten“ unter „Falls das nicht gelingt“.",
    TREASURER_WAITING: "Eine Übergabe wartet. Versuchen Sie es nach dem nächsten Intervall erneut.",
    TREASURER_NO_COPY:
      "Kein erreichbares Gateway hat die aktuelle Kopie. Schalten Sie die Gateways der Nachbarn ein.",
    TREASURER_WOULD_LOSE:
      "Dieses Gateway hat mehr Rechnungen oder SEPA-Dateien als die Kopie. Behalten Sie die Konten dieses Gateways.",
  },
};
