/** The texts of the fields for the admin key. */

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
};
