/** The German texts for sending bills and reminders by e-mail. */

import type { enMail } from "./enMail.ts";

const messages = (count: number) => `${count} ${count === 1 ? "E-Mail" : "E-Mails"}`;

export const deMail: typeof enMail = {
  bills: {
    title: "Per E-Mail senden",
    text: (first, last) => `Jeder Empfänger erhält seine Rechnung für ${first} bis ${last} als PDF.`,
    none: "Für diesen Zeitraum ist keine Rechnung ausgestellt.",
  },
  reminders: {
    title: "Erinnerungen senden",
    text: "Importieren Sie zuerst den neuesten Kontoauszug, damit niemand erinnert wird, der schon gezahlt hat. Eine weitere Erinnerung erhält ein Konto nach 14 Tagen.",
    none: "Niemand muss einen überfälligen Betrag überweisen.",
  },
  state: "Stand",
  unsent: "Nicht gesendet",
  states: {
    sent: (day) => `Gesendet am ${day}`,
    refused: (day) => `Am ${day} vom Mailserver abgelehnt`,
    unknown: (day) => `Vielleicht am ${day} gesendet`,
  },
  askFirst: "Der Mailserver hat sie nicht bestätigt. Fragen Sie den Empfänger, bevor Sie sie erneut senden.",
  reply: "Technische Details",
  again: "Erneut senden",
  noAddress: "Keine E-Mail-Adresse",
  unaddressed: (count) =>
    `${count === 1 ? "Ein Empfänger hat" : `${count} Empfänger haben`} keine E-Mail-Adresse. Wählen Sie ein Konto, um eine einzutragen.`,
  noServer: "Bevor Sie E-Mails senden können, braucht edso einen Mailserver und dessen Passwort.",
  sample: (account) => `Text für ${account}`,
  send: (count) => `${messages(count)} senden`,
  sent: (count) => `Der Mailserver hat ${messages(count)} angenommen.`,
  server: {
    title: "Mailserver",
    text: "edso sendet Rechnungen und Erinnerungen über Ihr Postfach. Ihr E-Mail-Anbieter nennt diese Angaben unter „SMTP“ und verlangt vielleicht ein App-Passwort. Outlook.com und viele Postfächer von Microsoft 365 funktionieren nicht, weil sie OAuth verlangen.",
    labels: {
      from: "Absenderadresse",
      host: "Server",
      port: "Port",
      security: "Verschlüsselung",
      user: "Benutzername",
      mailPassword: "Passwort des Postfachs",
    },
    securities: { auto: "Automatisch", starttls: "STARTTLS", tls: "TLS", none: "Keine" },
    hostHint: "Zum Beispiel smtp.example.org",
    removeHint: "Lassen Sie das Feld leer, um den Server und sein Passwort zu löschen.",
    passwordHint:
      "Lassen Sie das Feld leer, um es zu behalten. Geben Sie es erneut ein, wenn Sie Server, Port, Verschlüsselung oder Benutzernamen ändern.",
    ownerHint: "Ihr Passwort für dieses Gateway bestätigt die Änderung.",
    unencrypted: "Ohne Verschlüsselung kann unterwegs jeder die Rechnungen und das Passwort lesen.",
    testTo: "Empfänger des Tests",
    testHint:
      "Eine Adresse bei einem anderen Anbieter zeigt, dass Rechnungen zugestellt werden können. Bleibt das Feld leer, erhält der Absender den Test.",
    test: "Test-E-Mail senden",
    tested: (address) => `Der Mailserver hat eine Test-E-Mail an ${address} angenommen.`,
  },
};
