/** The German texts about the gateway's Wi-Fi. */
import type { en } from "./en.ts";

export const de: typeof en = {
  title: "WLAN",
  link: "Ein anderes Netz wählen oder ein neues Passwort eingeben",
  joined: (name) => `Das Gateway ist mit ${name} verbunden.`,
  byCable: "Das Gateway ist per Kabel verbunden.",
  offline: "Das Gateway hat kein Netz. Wählen Sie unten Ihr WLAN.",
  noControl:
    "edso steuert das WLAN dieses Computers nicht. Verwenden Sie dessen eigene Netzwerkeinstellungen.",
  network: "Netz",
  choose: "Wählen Sie ein Netz",
  other: "Anderes Netz",
  option: (name, signal) => `${name} (Signal ${signal})`,
  search: "Erneut suchen",
  searching: "Netze werden gesucht …",
  name: "Name des Netzes",
  password: "WLAN-Passwort",
  passwordHint: "Es steht oft auf dem Router. Lassen Sie das Feld nur bei einem offenen Netz leer.",
  show: "Passwort anzeigen",
  open: "Dieses Netz hat kein Passwort.",
  lead: "Das Gateway misst weiter. Funktioniert das neue Netz nicht, kehrt es zum bisherigen zurück. Meiden Sie ein Gastnetz, denn darin erreicht Ihr Handy das Gateway oft nicht.",
  connect: "Verbinden",
  trying: (name) => `Verbindung mit ${name} wird hergestellt`,
  thenOpen: (name) =>
    `Das dauert bis zu zwei Minuten, und diese Seite kann ihre Verbindung verlieren. Verbinden Sie dieses Gerät mit ${name} und öffnen Sie`,
  ifFailed:
    "Ist das Gateway dort nicht erreichbar, wechseln Sie in das bisherige Netz zurück. Diese Seite nennt dann die Ursache.",
  done: (name) => `Das Gateway hat sich mit ${name} verbunden und das Netz gespeichert.`,
  failed: (name) => `Das Gateway konnte sich nicht mit ${name} verbinden`,
  causes: {
    "no-adapter": "Es wurde kein WLAN-Adapter gefunden. Verwenden Sie ein Netzwerkkabel.",
    "radio-off": "Das WLAN des Gateways ist ausgeschaltet. Die Suche nach Netzen schaltet es ein.",
    "not-found":
      "Das Netz wurde nicht gefunden. Prüfen Sie den Namen und ob der Router eingeschaltet und nah genug ist. Manche Gateways brauchen ein Netz mit 2,4 GHz.",
    unsupported: "Das Netz bietet weder WPA2 noch WPA3 mit Passwort an. Ändern Sie das im Router.",
    refused:
      "Das Netz hat das Gateway abgewiesen. Prüfen Sie das Passwort und ob der Router neue Geräte zulässt.",
    "no-address":
      "Das Netz hat dem Gateway keine Adresse gegeben. Prüfen Sie, ob der DHCP-Server des Routers läuft.",
    interrupted: "Der Versuch wurde unterbrochen. Versuchen Sie es noch einmal.",
  },
  hotspotTitle: "Wenn Sie einen neuen Router bekommen",
  hotspotKeep:
    "Notieren Sie diese Angaben, falls sie nicht auf dem Etikett des Gateways oder Ihrem Übergabeblatt stehen.",
  refusals: {
    WIFI_BUSY:
      "Das Gateway probiert gerade ein Netz aus oder installiert Updates. Versuchen Sie es in einigen Minuten noch einmal.",
    WIFI_NAME_INVALID: "Geben Sie den Namen des Netzes ein. Er hat höchstens 32 Zeichen.",
    WIFI_PASSWORD_INVALID: "Ein WLAN-Passwort hat 8 bis 63 Zeichen.",
    WIFI_UNAVAILABLE:
      "Das Gateway kann sein WLAN gerade nicht ändern. Starten Sie es neu und versuchen Sie es noch einmal.",
  },
};
