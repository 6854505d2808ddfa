/** Error codes for sending bills and reminders by e-mail. */

/** The advice that replaces a code's own if the server's reply shows one of these causes. */
export const MAIL_OBSTACLE_ADVICE = {
  temporary: "wait, and run the same command again later, because the server has refused only temporarily",
  oauth:
    "enter a mailbox of another provider with `edso mail server`, because this one accepts no password and needs OAuth, which edso does not support",
} as const;

// biome-ignore format: a row a code
export const BILL_DELIVERY = {
  MAIL_INTERRUPTED: { exit: 75, what: "the connection to the mail server broke, so it is unknown whether a message was sent", next: "run the same command again for the other messages; ask that recipient, and add --again ACCOUNT if nothing has arrived" },
  MAIL_LOGIN: { exit: 77, what: "the mail server has refused the login", next: "check the user name, and enter the password again with `edso mail server --password`; many providers require an app password" },
  MAIL_NO_SERVER: { exit: 78, what: "the accounts have no mail server", next: "enter one with `edso mail server`" },
  MAIL_PASSWORD_NEEDED: { exit: 78, what: "no password is stored for this mail server and login", next: "enter it with `edso mail server --password`" },
  MAIL_REFUSED: { exit: 69, what: "the mail server has refused a message", next: "correct the address that its reply names, and run the same command again" },
  MAIL_TLS: { exit: 69, what: "the mail server offers no encryption, or its certificate is not valid", next: "check the server's name, port and kind of encryption with `edso mail server`" },
  MAIL_UNREACHABLE: { exit: 69, what: "the mail server does not respond", next: "check its name and port with `edso mail server`, and run the same command again" },
};
