/** The texts of the screens that sign a user in or set the password. */

export const en = {
  password: "Password",
  enter: "Sign in",
  manager: "Manager sign-in",
  tenant: "Sign in as a tenant",
  start: "Set a password",
  forgotten: "Forgot password?",
  look: "View only",
  totals: "See the building’s totals",
  setupCode: "Setup code",
  byCode: "Use the setup code instead",
  accessCode: {
    label: "Access code",
    hint: "Open the link that “edso community serve” has printed, or enter the code at its end.",
  },
  wrongAccessCode: "This code is not valid. Each start of “edso community serve” prints a new one.",
  first: {
    title: "Welcome to your gateway",
    lead: "Enter your owner code and choose a password.",
    code: "Owner code",
    codeHint:
      "The code is on the handover sheet from your installer, and works once. The command “edso owner code” creates a new one.",
  },
  logins: {
    question: "When may your installer log in to the gateway?",
    closed: {
      title: "Only while I have opened support",
      text: "You open support for a day under My data. If you lose both your password and your recovery code, your installer needs the SD card.",
    },
    always: {
      title: "At all times",
      text: "Your installer can make repairs without asking you, and can read all your data, including your backup code.",
    },
    later:
      "You can change this under My data. Your installer’s updates continue either way, until you end them there.",
    missing: "Choose when your installer may log in.",
    title: "Your installer’s access",
    save: "Save my choice",
  },
  recovery: {
    title: "Replace your password",
    lead: "Enter your recovery code and choose a new password. This signs out your other devices and replaces the setup code.",
    code: "Recovery code",
    codeHint:
      "It has 16 characters, and is on the sheet that you got with your password. If you have none, ask your installer for a new owner code, and enter that.",
  },
};

export const de: typeof en = {
  password: "Passwort",
  enter: "Anmelden",
  manager: "Anmeldung für die Verwaltung",
  tenant: "Als Mieter anmelden",
  start: "Passwort festlegen",
  forgotten: "Passwort vergessen?",
  look: "Nur ansehen",
  totals: "Summen des Gebäudes ansehen",
  setupCode: "Einrichtungscode",
  byCode: "Stattdessen den Einrichtungscode verwenden",
  accessCode: {
    label: "Zugangscode",
    hint: "Öffnen Sie den Link, den „edso community serve“ ausgegeben hat, oder geben Sie den Code an seinem Ende ein.",
  },
  wrongAccessCode: "Dieser Code ist ungültig. Jeder Start von „edso community serve“ gibt einen neuen aus.",
  first: {
    title: "Willkommen bei Ihrem Gateway",
    lead: "Geben Sie Ihren Besitzercode ein und legen Sie ein Passwort fest.",
    code: "Besitzercode",
    codeHint:
      "Der Code steht auf dem Übergabeblatt Ihres Installateurs und ist einmal gültig. Der Befehl „edso owner code“ erstellt einen neuen.",
  },
  logins: {
    question: "Wann darf sich Ihr Installateur am Gateway anmelden?",
    closed: {
      title: "Nur wenn ich die Wartung freigegeben habe",
      text: "Unter „Meine Daten“ geben Sie die Wartung für einen Tag frei. Wenn Sie Passwort und Wiederherstellungscode verlieren, braucht Ihr Installateur die SD-Karte.",
    },
    always: {
      title: "Jederzeit",
      text: "Ihr Installateur kann ohne Rückfrage reparieren und alle Ihre Daten lesen, auch Ihren Sicherungscode.",
    },
    later:
      "Sie können das unter „Meine Daten“ ändern. Die Updates Ihres Installateurs erhalten Sie in beiden Fällen, bis Sie sie dort beenden.",
    missing: "Wählen Sie, wann sich Ihr Installateur anmelden darf.",
    title: "Zugang Ihres Installateurs",
    save: "Auswahl speichern",
  },
  recovery: {
    title: "Passwort ersetzen",
    lead: "Geben Sie Ihren Wiederherstellungscode ein und legen Sie ein neues Passwort fest. Dabei werden Ihre anderen Geräte abgemeldet, und der Einrichtungscode wird ersetzt.",
    code: "Wiederherstellungscode",
    codeHint:
      "Er hat 16 Zeichen und steht auf dem Blatt, das Sie mit Ihrem Passwort erhalten haben. Falls Sie keinen haben, bitten Sie Ihren Installateur um einen neuen Besitzercode, und geben Sie diesen ein.",
  },
};
