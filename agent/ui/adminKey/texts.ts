/** The texts of the fields for the admin key, and of the upgrade that it may sign. */

export const en = {
  file: "Admin key file",
  "key-file": {
    label: "Passphrase",
    missing: "Select the key file and enter its passphrase.",
    held: "This tab has the admin key.",
  },
  password: { label: "Your password", missing: "Enter your password.", held: "This tab has your password." },
  unreadable: "This is not a readable key file. Select the file again.",
  kept: (minutes: number) =>
    `This tab keeps your entry until you sign out or leave it unused for ${minutes} minutes.`,
  forget: "Forget it now",
  upgrade: (from: number, to: number) =>
    `Your signature moves the street from protocol version ${from} to ${to}`,
  upgradeText:
    "What is already settled does not change. The upgrade cannot be undone, and the gateways cannot return to a release without that version.",
};

export const de: typeof en = {
  file: "Datei mit dem Admin-Schlüssel",
  "key-file": {
    label: "Passphrase",
    missing: "Wählen Sie die Schlüsseldatei aus und geben Sie ihre Passphrase ein.",
    held: "Dieser Tab hat den Admin-Schlüssel.",
  },
  password: {
    label: "Ihr Passwort",
    missing: "Geben Sie Ihr Passwort ein.",
    held: "Dieser Tab hat Ihr Passwort.",
  },
  unreadable: "Das ist keine lesbare Schlüsseldatei. Wählen Sie die Datei erneut aus.",
  kept: (minutes) =>
    `Dieser Tab behält Ihre Eingabe, bis Sie sich abmelden oder ihn ${minutes} Minuten nicht benutzen.`,
  forget: "Jetzt vergessen",
  upgrade: (from, to) => `Ihre Signatur stellt die Gemeinschaft von Protokollversion ${from} auf ${to} um`,
  upgradeText:
    "Was schon abgerechnet ist, ändert sich nicht. Der Wechsel lässt sich nicht rückgängig machen, und die Gateways können nicht zu einer Softwareversion zurückkehren, die sie nicht unterstützt.",
};
