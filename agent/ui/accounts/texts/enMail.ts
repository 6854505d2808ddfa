/** The English texts for sending bills and reminders by e-mail. */

const messages = (count: number) => `${count} ${count === 1 ? "e-mail" : "e-mails"}`;

export const enMail = {
  bills: {
    title: "Send by e-mail",
    text: (first: string, last: string) => `Each recipient gets its bill for ${first} to ${last} as a PDF.`,
    none: "No bill is issued for this period.",
  },
  reminders: {
    title: "Send reminders",
    text: "Import the latest bank statement first, so that nobody is reminded who has paid. An account gets a further reminder after 14 days.",
    none: "Nobody has to transfer an overdue amount.",
  },
  state: "State",
  unsent: "Not sent",
  states: {
    sent: (day: string) => `Sent on ${day}`,
    refused: (day: string) => `Refused by the mail server on ${day}`,
    unknown: (day: string) => `Perhaps sent on ${day}`,
  },
  askFirst: "The mail server did not confirm it. Ask the recipient before you send it again.",
  reply: "Technical details",
  again: "Send again",
  noAddress: "No e-mail address",
  unaddressed: (count: number) =>
    `${count === 1 ? "One recipient has" : `${count} recipients have`} no e-mail address. Select an account to enter one.`,
  noServer: "Before you can send e-mail, edso needs a mail server and its password.",
  sample: (account: string) => `Text for ${account}`,
  send: (count: number) => `Send ${messages(count)}`,
  sent: (count: number) => `The mail server has accepted ${messages(count)}.`,
  server: {
    title: "Mail server",
    text: "edso sends bills and reminders through your mailbox. Your e-mail provider lists these details under “SMTP”, and may require an app password. Outlook.com and many Microsoft 365 mailboxes do not work, because they need OAuth.",
    labels: {
      from: "Sender’s address",
      host: "Server",
      port: "Port",
      security: "Encryption",
      user: "User name",
      mailPassword: "Password of the mailbox",
    },
    securities: { auto: "Automatic", starttls: "STARTTLS", tls: "TLS", none: "None" },
    hostHint: "Such as smtp.example.org",
    removeHint: "Leave it empty to delete the server and its password.",
    passwordHint:
      "Leave it empty to keep it. Enter it again if you change the server, port, encryption or user name.",
    ownerHint: "The owner’s password confirms the change.",
    unencrypted: "Without encryption, anybody on the way can read the bills and the password.",
    testTo: "Recipient of the test",
    testHint:
      "An address at another provider shows that bills can be delivered. If it is empty, the sender gets the test.",
    test: "Send a test e-mail",
    tested: (address: string) => `The mail server has accepted a test e-mail to ${address}.`,
  },
};
