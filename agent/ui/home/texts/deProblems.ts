/** The German cause and action of each problem on the Health screen. */

import type { ProblemTexts } from "./../health/problems.ts";

const ROUTER = "Prüfen Sie das Netzwerkkabel des Gateways und Ihren Router.";
const CARD = "Speichern Sie jetzt eine Sicherung, und lassen Sie die Karte von Ihrem Installateur prüfen.";
const COUNTS =
  "In der Regel zählt der Zähler weiter, und der fehlende Zeitraum wird nachträglich abgerechnet.";
const MISCOUNTS =
  "Lassen Sie den Zähler von Ihrem Installateur prüfen, und informieren Sie die Kassenführung. Sie kann die Rechnung berichtigen.";
const SWAP =
  "Wenn der Zähler getauscht wurde, melden Sie den neuen an. Wenden Sie sich sonst an Ihren Installateur.";
const ADMIN = "Wenden Sie sich an die Verwaltung Ihrer Gemeinschaft.";
const INSTALLER = "Wenden Sie sich an Ihren Installateur.";
const REPORT = "Senden Sie Ihrem Installateur den Diagnosebericht aus den Einstellungen.";
const ASK = "Fragen Sie die betroffenen Haushalte, ob ihre Gateways eingeschaltet und verbunden sind.";
const ASK_LATER =
  "Wenn ein Haushalt offline bleibt, fragen Sie dort nach, ob das Gateway eingeschaltet und verbunden ist.";
const WAIT =
  "Lassen Sie das Gateway eingeschaltet. Wenden Sie sich nur an Ihren Installateur, wenn das mehrere Stunden anhält.";
const RESUME =
  "Wenden Sie sich jetzt an die Verwaltung. Es müssen wieder genügend Gateways verbunden sein, oder die Gemeinschaft muss wiederhergestellt werden.";
const RELAY =
  "Fragen Sie die Verwaltung nach einem Relay-Server, und tragen Sie ihn in den Einstellungen ein.";
const AUTOMATIC =
  "Schalten Sie in den Einstellungen die automatischen Verbindungen ein, und bitten Sie Ihre Nachbarn, das auch zu tun.";
const PRICES = "Bitten Sie die Verwaltung Ihrer Gemeinschaft, Preise festzulegen.";
const INTERNET = "Prüfen Sie Ihre Internetverbindung.";
const DEVICE = "Prüfen Sie, ob das Gerät eingeschaltet ist und keinen Fehler anzeigt.";
const NOTHING = "Sie müssen nichts tun.";

// biome-ignore format: one problem per line
export const deProblems: ProblemTexts = {
  agent: { title: "Ihr Gateway liest die Zähler nicht aus", means: "Die Gateway-Software antwortet nicht, daher sind die angezeigten Werte veraltet. Ihre Zähler zählen weiter, und der fehlende Zeitraum wird nachträglich abgerechnet.", action: "Wenn das fünf Minuten anhält, trennen Sie das Gateway kurz vom Strom." },
  network: { title: "Ihr Gateway hat keine Netzwerkverbindung", means: "Es erreicht Ihre Nachbarn nicht. Ihre Energie wird abgerechnet, sobald die Verbindung wieder steht.", action: ROUTER },
  diskFull: { title: "Die SD-Karte ist voll", means: "Ihr Gateway bestätigt die Abrechnungen der Gemeinschaft nicht mehr.", action: CARD },
  diskFailing: { title: "Die SD-Karte ist voll oder defekt", means: "Ihr Gateway kann keine neuen Daten speichern.", action: CARD },
  clock: { title: "Die Uhrzeit ist nicht synchronisiert", means: "Ohne die richtige Uhrzeit kann Ihr Gateway keine Messwerte signieren. Ihre Energie in dieser Zeit wird nachträglich abgerechnet.", action: "Übernehmen Sie die Uhrzeit dieses Geräts in das Gateway." },
  clockWrong: { title: "Die Uhr weicht von der Zeit Ihrer Gemeinschaft ab", means: "Ihre Energie wird möglicherweise erst nachträglich abgerechnet.", action: "Vergleichen Sie die Uhr des Gateways mit der Uhrzeit dieses Geräts." },
  adapter: { title: "Die Verbindung zu einem Zähler ist unterbrochen", means: COUNTS, action: "Prüfen Sie, ob der Zähler Strom hat und per Kabel oder Netzwerk mit dem Gateway verbunden ist." },
  meterBus: { title: "Ein anderes Gerät fragt Ihren Zähler ab", means: "Messwerte können verloren gehen oder verwechselt werden. Ihre Energie wird möglicherweise falsch abgerechnet.", action: "Bitten Sie Ihren Installateur um einen eigenen Zähleranschluss für das Gateway." },
  meterInstalled: { title: "Ein Zähler scheint falsch eingebaut zu sein", means: "Ihre Energie wird so abgerechnet, wie der Zähler sie zählt, also möglicherweise falsch.", action: "Bitten Sie Ihren Installateur, Verdrahtung und Einstellungen des Zählers zu prüfen." },
  meterSilent: { title: "Ein Zähler liefert keine Messwerte", means: COUNTS, action: "Prüfen Sie, ob der Zähler an ist und per Kabel oder Netzwerk verbunden ist. Entfernen Sie keine Plomben. Ein Wechselrichter kann unter Schnee auch nur aus sein." },
  meterOther: { title: "Ein anderer Zähler ist angeschlossen", means: "Seine Nummer ist nicht die registrierte, daher werden seine Messwerte nicht verwendet.", action: SWAP },
  meterJumped: { title: "Ein Zählerstand ist gesprungen", means: "Die Energie rund um den Sprung wird nicht abgerechnet.", action: SWAP },
  meterStands: { title: "Ein Zähler zählt nicht mehr", means: "Es fließt Strom, aber sein Zählerstand steigt nicht. Die Energie wird nur abgerechnet, wenn der Zähler sie nachträgt.", action: MISCOUNTS },
  meterLoss: { title: "Ein Zähler hat Energie nicht erfasst", means: "Sein Zählerstand stand still, fiel, sprang oder stieg zu wenig. Ein Teil Ihrer Energie wurde daher nicht abgerechnet. Dieser Hinweis endet nach sieben Tagen.", action: "Bitten Sie um eine Berichtigung Ihrer Rechnung. Wenn sich das wiederholt, lassen Sie den Zähler prüfen." },
  meterExcess: { title: "Ein Zähler hat zu viel gezählt", means: "Sein Zählerstand stieg stärker, als seine Leistung erklärt, und diese Energie wurde abgerechnet. Dieser Hinweis endet nach sieben Tagen.", action: "Bitten Sie um eine Prüfung Ihrer Rechnung. Wenn sich das wiederholt, lassen Sie den Zähler prüfen." },
  meterUnchanged: { title: "Ein Zähler zeigt seit einem Tag keine Änderung", means: "Das ist richtig, wenn keine Energie geflossen ist. Andernfalls wird diese Energie nicht abgerechnet.", action: "Wenn Energie geflossen ist, prüfen Sie das Kabel des Lesegeräts oder fragen Sie Ihren Installateur." },
  meterScale: { title: "Ein Zähler zählt zu viel oder zu wenig", means: "Sein Zählerstand passt nicht zu seiner Leistung, vermutlich wegen einer falschen Einheit nach einem Update. Ihre Energie wird möglicherweise falsch abgerechnet.", action: MISCOUNTS },
  meterDirection: { title: "Ein Zähler zählt in die falsche Richtung", means: "Ihr Bezug wird möglicherweise als Einspeisung abgerechnet oder umgekehrt.", action: MISCOUNTS },
  meterExchanged: { title: "Die Zählerstände eines Zählers sind vertauscht", means: "Ihr Bezug wird als Einspeisung abgerechnet und Ihre Einspeisung als Bezug.", action: MISCOUNTS },
  meterExport: { title: "Ihre Einspeisung wird nicht gemessen", means: "Ihre Einspeisung kann erst vergütet werden, wenn der Zähler sie meldet.", action: "Bitten Sie Ihren Messstellenbetreiber, den erweiterten Datensatz freizuschalten oder einen Zweirichtungszähler einzubauen." },
  meterArrangement: { title: "Ihre Zähler passen nicht zu Ihrer Anlage", means: "Die Energie Ihres Speichers oder Ihrer Erzeugung kann nicht richtig abgerechnet werden.", action: "Bitten Sie Ihren Installateur um einen Zweirichtungszähler am Netzanschluss." },
  meterFlow: { title: "Ein Teil Ihrer Energie wird nicht abgerechnet", means: "Ein Zähler zeigt Energie in einer Richtung, für die er nicht registriert ist, etwa von neuen Solarmodulen.", action: "Fügen Sie neue Module unter Zähler hinzu. Andernfalls bitten Sie Ihren Installateur, den Zähler zu prüfen." },
  meterWarning: { title: "Ein Zähler meldet ein Problem", means: "Ihre Energie wird möglicherweise falsch abgerechnet.", action: "Bitten Sie Ihren Installateur, die Verdrahtung des Zählers zu prüfen." },
  meterToken: { title: "Der Zugang zu einem Zähler läuft bald ab", means: "Sobald sein Token abgelaufen ist, wird Ihre Energie nachträglich abgerechnet und nicht gehandelt.", action: "Holen Sie beim Hersteller des Zählers ein neues Token. Um es einzugeben, ersetzen Sie den Zähler durch sich selbst." },
  keyCloned: { title: "Ein anderes Gerät verwendet den Schlüssel Ihres Gateways", means: "Das geschieht, wenn eine Kopie der SD-Karte oder eine wiederhergestellte Sicherung neben dem Original läuft.", action: "Schalten Sie das andere Gerät aus, und bitten Sie die Verwaltung Ihrer Gemeinschaft um neue Schlüssel." },
  keyStopped: { title: "Der Schlüssel Ihres Gateways wurde als gestohlen gemeldet", means: "Seine Messwerte und Stimmen werden nicht berücksichtigt.", action: "Bitten Sie Ihre Nachbarn, für die Aufhebung der Sperre oder für einen neuen Schlüssel zu stimmen." },
  notAdmitted: { title: "Ihr Haushalt ist kein Mitglied", means: "Ihre Energie wird nicht abgerechnet, weil Ihr Haushalt noch nicht aufgenommen wurde oder Sie ausgezogen sind.", action: "Falls Sie nicht ausgezogen sind, bitten Sie die Verwaltung Ihrer Gemeinschaft, Ihren Haushalt aufzunehmen." },
  movedOut: { title: "Ihr Haushalt hat die Gemeinschaft verlassen", means: "Dieses Gateway handelt nicht mehr. Es behält Ihre eigenen Abrechnungen und löscht die Messwerte Ihrer Nachbarn nach Ablauf der Frist.", action: "Speichern Sie, was Sie behalten möchten, und setzen Sie das Gateway zurück, bevor Sie es weitergeben." },
  admission: { title: "Der Beitritt ist nicht abgeschlossen", means: "Ihre Energie wird erst abgerechnet, wenn die Gemeinschaft Ihren Haushalt aufgenommen hat.", action: ADMIN },
  needsUpdate: { title: "Die Software muss aktualisiert werden", means: "Ihre Gemeinschaft stellt auf Regeln um, die diese Version nicht kennt. Ihre Zähler werden weiter ausgelesen.", action: "Installieren Sie das Update." },
  declaredLost: { title: "Ihr Haushalt wurde für verloren erklärt", means: "Ihre Gemeinschaft wurde ohne Ihr Gateway wiederhergestellt, daher wird Ihre Energie nicht mehr abgerechnet.", action: "Bitten Sie die Verwaltung um eine Einladung, setzen Sie Ihr Gateway zurück und treten Sie neu bei." },
  recoveryWaiting: { title: "Die Wiederherstellung der Gemeinschaft braucht Ihre Bestätigung", means: "Die Verwaltung möchte die Abrechnung mit den verbliebenen Haushalten neu starten.", action: "Lesen Sie, was mit den fehlenden Haushalten geschieht, und bestätigen Sie, wenn Sie einverstanden sind." },
  recovery: { title: "Ihr Gateway wartet auf die Wiederherstellung der Gemeinschaft", means: "Bis dahin bestätigt es keine Abrechnungen. Die Gemeinschaft rechnet nur ab, wenn genügend andere Gateways das tun.", action: ADMIN },
  quorumLost: { title: "Die Abrechnung läuft nicht von selbst wieder an", means: "Nach einer Wiederherstellung müssen andere Haushalte Ihr Gateway bestätigen, und die ihm bekannten können das nicht. Ihre Zähler werden weiter gelesen.", action: "Bitten Sie die Verwaltung, die Gemeinschaft wiederherzustellen." },
  notVoting: { title: "Ihr Gateway bestätigt keine Abrechnungen mehr", means: "Die Software hat einen eigenen Fehler festgestellt. Ihre Zähler werden weiter ausgelesen.", action: REPORT },
  tooFew: { title: "Zu wenige Nachbarn sind online", means: "Ihre Messwerte werden gespeichert und abgerechnet, sobald wieder genügend Gateways online sind.", action: `${ASK} Kommen sie nicht zurück, kann die Verwaltung die Gemeinschaft wiederherstellen.` },
  cutOff: { title: "Ihr Gateway erreicht keinen Nachbarn", means: "Ihre Messwerte werden gespeichert und abgerechnet, sobald die Verbindung wieder steht.", action: "Prüfen Sie Ihre Internetverbindung. Wenn sie funktioniert, fragen Sie Ihre Nachbarn, ob deren Gateways eingeschaltet sind. Falls ja, hat sich vielleicht die Adresse eines Nachbarn geändert. Dessen Seite „Status“ oder Router zeigt die neue, und Sie können sie in den Einstellungen eintragen. Kommen die Gateways nicht zurück, kann die Verwaltung die Gemeinschaft wiederherstellen." },
  standstill: { title: "Die Abrechnung ist unterbrochen", means: "Zu wenige Gateways bestätigen neue Buchungen. Die Messwerte werden gespeichert, und alle Kontostände bleiben unverändert.", action: "Wenn das mehrere Stunden anhält, wenden Sie sich an die Verwaltung Ihrer Gemeinschaft." },
  awaitsHomes: { title: "Die Abrechnung wird gleich fortgesetzt", means: "Es sind wieder genügend Gateways online. Ihre Gemeinschaft wartet bis zu zehn Minuten auf die Messwerte der übrigen Haushalte, damit auch deren Energie gehandelt wird.", action: "Wenn ein Haushalt noch offline ist, bitten Sie ihn, sein Gateway jetzt einzuschalten." },
  searching: { title: "Ihr Gateway sucht seine Nachbarn", means: "Seine Sicherung kennt kein anderes Gateway. Es rechnet erst wieder ab, wenn es die Nachbarn gefunden hat.", action: "Wenn kein anderes Gateway beigetreten ist, bestätigen Sie das unter „Sicherung“." },
  awaiting: { title: "Ihr Gateway wartet auf seine Nachbarn", means: "Es wurde aus einer Sicherung wiederhergestellt und rechnet erst wieder ab, wenn ein Nachbar ihm die späteren Abrechnungen gesendet hat.", action: "Bitten Sie Ihre Nachbarn, ihre Gateways einzuschalten. Hilft das nicht, fragen Sie Ihren Installateur." },
  rejoining: { title: "Ihr Gateway bestätigt noch keine Abrechnungen", means: "Das ist nach einer Wiederherstellung oder einem Update üblich und endet normalerweise von selbst. Ihre Zähler werden weiter ausgelesen.", action: WAIT },
  catchingUp: { title: "Ihr Gateway holt Abrechnungen nach", means: "Es lädt die verpassten Abrechnungen, daher können die angezeigten Werte unvollständig sein.", action: WAIT },
  offline: { title: "Nicht alle Nachbarn sind online", means: "Ihre Energie wird weiter abgerechnet. Die Beträge sind vorläufig, bis die fehlenden Messwerte eintreffen.", action: ASK_LATER },
  noReserve: { title: "Ein weiterer Ausfall würde die Abrechnung stoppen", means: "Ihre Energie wird weiter abgerechnet, aber es sind nur noch gerade genug Gateways online. Die Beträge sind vorläufig, bis die fehlenden Messwerte eintreffen.", action: `Lassen Sie Ihr eigenes Gateway eingeschaltet. ${ASK_LATER}` },
  longAbsent: { title: "Ein Haushalt fehlt seit mindestens drei Wochen", means: "Er ist weiterhin Mitglied, und seine Energie wird erst abgerechnet, wenn er zurückkehrt.", action: "Wenn der Haushalt endgültig ausgezogen ist, bitten Sie die Verwaltung, den Auszug einzutragen. Das geht nur, solange genügend Gateways online sind." },
  outboxFilling: { title: "Der Platz für wartende Messwerte wird knapp", means: "Drei Viertel davon sind belegt. Sobald er voll ist, kann weitere Energie nicht mehr mit Ihren Nachbarn gehandelt werden und wird nachträglich zu den Preisen des Stromanbieters abgerechnet.", action: RESUME },
  outboxFull: { title: "Ihr Gateway hat keinen Platz mehr für wartende Messwerte", means: "Die bisherigen Messwerte sind gespeichert, und Ihre Zähler zählen weiter. Die Energie ab jetzt kann nicht mehr mit Ihren Nachbarn gehandelt werden und wird nachträglich zu den Preisen des Stromanbieters abgerechnet.", action: RESUME },
  neighbourAddress: { title: "Die Netzwerkadresse eines Nachbarn ist nicht verwendbar", means: "Ihr Gateway kann sich darüber nicht mit diesem Haushalt verbinden.", action: INSTALLER },
  neighbourCloned: { title: "Zwei Gateways verwenden den Schlüssel eines Nachbarn", means: "Vermutlich läuft dort eine Kopie des Gateways neben dem Original.", action: "Bitten Sie diesen Haushalt, eines davon auszuschalten." },
  relay: { title: "Der Relay-Server funktioniert nicht", means: "Ihr Gateway erreicht Nachbarn hinter anderen Routern möglicherweise nicht.", action: "Testen Sie den Relay-Server in den Einstellungen." },
  readingsLate: { title: "Ihre Messwerte erreichen die Gemeinschaft zu spät", means: "Ihre Energie wird nachträglich gehandelt. Bis dahin sind Ihre Beträge und die Ihrer Nachbarn vorläufig.", action: RELAY },
  newAddress: { title: "Ihr Anschluss hat eine neue Internetadresse", means: "Ihre Nachbarn verwenden noch die alte und erreichen Ihr Gateway deshalb nicht. Ihre Messwerte werden gespeichert.", action: "Bitten Sie Ihre Nachbarn, die neue Adresse in den Einstellungen unter „Adresse eines Nachbarn“ einzutragen. Schalten stattdessen alle Haushalte die automatischen Verbindungen ein, finden sich die Gateways nach jedem Wechsel von selbst." },
  portClosed: { title: "Ihr Router öffnet den Port nicht mehr", means: "Ihre Nachbarn haben Ihr Gateway darüber erreicht. Ihre Messwerte werden gespeichert.", action: "Erlauben Sie dem Gateway im Router selbstständige Portfreigaben, oder schalten Sie in jedem Haushalt die automatischen Verbindungen ein." },
  relayNeeded: { title: "Ihre Gemeinschaft braucht einen Relay-Server", means: "Das Gateway eines Nachbarn läuft, aber Ihre Router lassen keine automatische Verbindung dorthin zu. Ihre Messwerte werden gespeichert.", action: RELAY },
  dhtAway: { title: "Die automatischen Verbindungen funktionieren nicht", means: "Ihr Gateway erreicht das öffentliche Netz nicht, über das es seine Nachbarn findet. Bestehende Verbindungen bleiben erhalten.", action: "Prüfen Sie Ihre Internetverbindung. Hält das einen Tag an, fragen Sie die Verwaltung nach einem Relay-Server." },
  noRoute: { title: "Ihr Gateway erreicht keine Nachbarn über das Internet", means: "Haushalte hinter verschiedenen Routern brauchen automatische Verbindungen, eine Portfreigabe oder einen Relay-Server.", action: AUTOMATIC },
  oneRoute: { title: "Ihre Gemeinschaft hängt von einer einzigen Verbindung ab", means: "Wenn dieses Gateway oder dieser Relay-Server ausfällt oder eine neue Adresse erhält, pausiert die Abrechnung.", action: AUTOMATIC },
  port: { title: "Ihr Gateway ist aus dem Internet nicht erreichbar", means: "Die Portfreigabe in Ihrem Router ist nicht nutzbar. Das ist nur wichtig, wenn auch kein anderer Haushalt erreichbar ist.", action: "Wenn Nachbarn offline bleiben, schalten Sie in jedem Haushalt die automatischen Verbindungen ein." },
  enrolment: { title: "Ihre Gemeinschaft führt andere Angaben zu Ihrem Haushalt", means: "Der Name, der Anschluss oder die Zähler weichen von dem ab, was Ihr Gateway angemeldet hat.", action: ADMIN },
  changeRefused: { title: "Eine signierte Änderung wurde abgelehnt", means: "Sie ist nicht wirksam geworden.", action: "Signieren Sie die Änderung erneut, oder verwerfen Sie sie." },
  changeStuck: { title: "Eine signierte Änderung wartet noch", means: "Sie ist noch nicht wirksam.", action: "Sehen Sie in der Liste der Änderungen nach, worauf sie wartet." },
  changeDoubled: { title: "Eine Zahlung wurde möglicherweise doppelt gebucht", means: "Ein anderes Gateway hat gleichzeitig denselben Betrag auf dasselbe Konto gebucht.", action: "Prüfen Sie die Zahlung in der Liste der Änderungen." },
  changesLost: { title: "Wartende Änderungen sind möglicherweise verloren", means: "Die gespeicherte Liste der Änderungen war beschädigt.", action: "Prüfen Sie, ob Ihre letzten Änderungen wirksam sind, und wiederholen Sie die fehlenden." },
  treasurer: { title: "Die Kasse der Gemeinschaft ist nicht bestätigt", means: "Rechnungen kommen an, aber Ihr Gateway fordert Sie nicht zur Zahlung auf.", action: "Bitten Sie die Verwaltung, die Kasse zu bestätigen oder die Konten zurückzuholen." },
  formerTreasurer: { title: "Dieses Gateway hat noch die Konten der Gemeinschaft", means: "Ein anderer Haushalt führt jetzt die Kasse, aber die Namen und Bankdaten Ihrer Nachbarn sind hier noch gespeichert.", action: "Löschen Sie die Konten von diesem Gateway." },
  billingBlocks: { title: "Ältere Messwerte für die Rechnungen haben keine zweite Kopie", means: "Die Gateways der Kassenführung und der Stellvertretung sollen sie beide speichern, aber eines hat noch nicht alle geholt.", action: "Lassen Sie beide Gateways eingeschaltet. Dauert das länger als einen Tag, fragen Sie Ihren Installateur." },
  noPrices: { title: "Es sind keine Preise festgelegt", means: "Die Energie wird erfasst, aber weder berechnet noch vergütet.", action: PRICES },
  pricesEnding: { title: "Die Preise Ihrer Gemeinschaft laufen bald aus", means: "Sie enden innerhalb von zwei Wochen. Danach wird Energie weder berechnet noch vergütet.", action: PRICES },
  priceService: { title: "Die Börsenpreise können nicht abgerufen werden", means: "Der Preisdienst liefert keine brauchbare Antwort. Ihr Gateway versucht es weiter.", action: INTERNET },
  marketPrices: { title: "Börsenpreise wurden nicht veröffentlicht", means: "Wo Börsenpreise fehlen, gelten die Wochenpreise Ihrer Gemeinschaft.", action: ADMIN },
  diskFilling: { title: "Der Speicher auf der SD-Karte wird knapp", means: "Ihr Gateway funktioniert noch, braucht aber bald mehr Platz.", action: "Bitten Sie Ihren Installateur, Platz zu schaffen oder eine größere Karte einzusetzen." },
  switches: { title: "Eine Sperrung wird nicht wie angeordnet ausgeführt", means: "Eine Wohnung kann versehentlich ohne Strom sein oder weiterhin Strom haben.", action: "Lassen Sie den Schalter sofort von Ihrem Elektriker prüfen." },
  points: { title: "Einige Messstellen werden nicht ausgelesen", means: "Ihre Einrichtung ist nicht abgeschlossen.", action: "Wenn das länger als eine Stunde anhält, wenden Sie sich an Ihren Installateur." },
  device: { title: "Ein Speicher oder Generator ist nicht bereit", means: "Ihr Gateway kann ihn zurzeit nicht steuern.", action: DEVICE },
  offers: { title: "Die Angebote Ihres Speichers oder Generators sind ausgesetzt", means: "Er hat dreimal in Folge zu wenig geliefert. Die Sperre endet von selbst.", action: DEVICE },
  boostRelay: { title: "Der Schalter für Warmwasser oder Wärmepumpe reagiert nicht", means: "Das Gerät kann keinen Überschuss nutzen.", action: "Prüfen Sie die Stromversorgung und das Kabel seiner Relaisplatine." },
  evccNotFetching: { title: "evcc fragt den Überschuss nicht bei Ihrem Gateway ab", means: "Ihr Auto lädt nicht mit dem Überschuss Ihrer Nachbarn.", action: "Erstellen Sie die Einstellungen für evcc mit der IP-Adresse des Gateways neu, tragen Sie sie in evcc ein und starten Sie es neu." },
  broker: { title: "Home Assistant erhält keine Daten von Ihrem Gateway", means: "Seine Sensoren sind nicht verfügbar. Ihre Energie wird weiter gemessen und abgerechnet.", action: "Testen Sie die Verbindung zu Home Assistant in den Einstellungen." },
  newSensors: { title: "Home Assistant hat neue Energiesensoren", means: "Die bisherigen ließen sich nicht fortsetzen, etwa nach einer Wiederherstellung oder dem Zurücksetzen eines Zählers. Dieser Hinweis endet nach einer Woche.", action: "Fügen Sie die neuen Sensoren dem Energie-Dashboard von Home Assistant hinzu, und lassen Sie die alten dort, damit ihr Verlauf erhalten bleibt." },
  evcc: { title: "Ihr Gateway erhält keine brauchbare Antwort von evcc", means: "Ihr Auto lädt nicht mit dem Überschuss Ihrer Nachbarn.", action: "Testen Sie die Verbindung zu evcc in den Einstellungen." },
  records: { title: "Ihre detaillierten Verbrauchsdaten können nicht gespeichert oder kopiert werden", means: "Ihre Messwerte werden weiter abgerechnet.", action: INSTALLER },
  update: { title: "Das letzte Update wurde nicht installiert", means: "Der Versuch wurde abgelehnt oder ist fehlgeschlagen.", action: "Öffnen Sie „Updates“, um den Grund zu sehen und es erneut zu versuchen." },
  systemUpdate: { title: "Die Updates des Betriebssystems schlagen fehl", means: "Das Gateway kann sie seit mindestens zwei Tagen nicht abschließen. Ihm fehlen daher möglicherweise Sicherheitsupdates. Es versucht es weiter.", action: "Prüfen Sie Ihre Internetverbindung. Wenn sie funktioniert, wenden Sie sich an Ihren Installateur." },
  systemUpdateUndone: { title: "Ein Update des Betriebssystems wurde rückgängig gemacht", means: "Das Gateway hat damit nicht funktioniert und seine bisherige Software wiederhergestellt. Es versucht es später von selbst erneut.", action: "Informieren Sie Ihren Installateur. Die Angaben finden Sie unter „Updates“." },
  regionAway: { title: "Der Dienst der Region ist nicht erreichbar", means: "Ihre Messwerte werden weiter abgerechnet. Ihr Gateway sendet die Summen der Gemeinschaft später.", action: INTERNET },
  region: { title: "Die Region erhält keine Daten von diesem Gateway", means: "Ihre Messwerte werden weiter abgerechnet.", action: ADMIN },
  regionSetting: { title: "Die eigene Einstellung dieses Gateways für eine Region wird nicht verwendet", means: "Die Gemeinschaft hat sich selbst mit einer Region verbunden oder Meldungen verboten. Das gilt für alle Gateways.", action: "Sie müssen nichts tun. Ihr Installateur kann die Einstellung entfernen." },
  vote: { title: "Ihre Stimme zu einem Antrag steht noch aus", means: "Ihr Haushalt hat noch nicht abgestimmt.", action: "Lesen Sie den Antrag, und stimmen Sie ab." },
  recordsAsked: { title: "Jemand hat Zugriff auf Ihre detaillierten Verbrauchsdaten angefragt", means: "Der Zugriff ist nur mit Ihrer Zustimmung möglich.", action: "Bestätigen Sie die Anfrage, oder lehnen Sie sie ab." },
  inquiry: { title: "Es gibt Neues zum Zugriff der Regulierungsstelle auf Ihre detaillierten Verbrauchsdaten", means: "Die Bedingungen Ihrer Gemeinschaft geben ihr jetzt oder demnächst ein Auskunftsrecht.", action: "Die Einzelheiten finden Sie unter „Daten“." },
  oldProtocol: { title: "Ihre Gemeinschaft verwendet veraltete Regeln", means: "Sie rechnen einen Teil der Energie falsch ab. Die Verwaltung kann sie umstellen, sobald alle Gateways aktuell sind.", action: "Installieren Sie verfügbare Updates, und informieren Sie die Verwaltung." },
  wholeKwh: { title: "Ein Zähler meldet nur ganze kWh", means: "Seine Energie wird in Schritten von 1 kWh abgerechnet.", action: "Geben Sie am Zähler die PIN Ihres Messstellenbetreibers ein, und schalten Sie die Einstellung INF ein." },
  hourly: { title: "Ein Zähler meldet sich für den Handel zu selten", means: "Ihre Energie wird nachträglich abgerechnet. Gehandelt wird sie nur, wenn sich der Zähler mindestens einmal pro Stunde meldet.", action: "Wenn Sie sofort handeln möchten, bitten Sie Ihren Installateur um einen anderen Zähler." },
  asleep: { title: "Ihr Wechselrichter ist im Ruhezustand", means: "Das ist nachts üblich.", action: NOTHING },
  peersTime: { title: "Das Gateway verwendet die Uhrzeit der Nachbarn", means: "Kein Zeitserver hat seine Uhr gestellt. Ihre Messwerte sind nicht betroffen.", action: NOTHING },
  connecting: { title: "Ihr Gateway verbindet sich mit den Nachbarn", means: "Eines der Gateways wurde gerade gestartet oder beendet.", action: NOTHING },
  other: { title: "Ihr Gateway hat eine Meldung", means: "Diese Seite hat dafür keine Beschreibung.", action: REPORT },
};
