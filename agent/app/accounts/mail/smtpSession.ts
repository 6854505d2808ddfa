/**
 * One connection to a mail server. It uses nodemailer's connection instead of its transport, because the caller must
 * know whether a failure came before a message was handed over.
 *
 * @source RFC 5321; RFC 8314, section 3.3 (port 465)
 */

import { BlockList, isIP } from "node:net";
import MailComposer from "nodemailer/lib/mail-composer";
import SMTPConnection from "nodemailer/lib/smtp-connection";
import type { MailRecord, MailServer, OutgoingMail } from "../../../config/stored/mailFiles.ts";
import { type MailError, mailRefusal, obstacleOf } from "./mailError.ts";

export type MailContent = Omit<OutgoingMail, "key" | "attempt">;

export type SmtpSession = {
  /** Hands a message over, and returns what is known of its fate. */
  send(mail: MailContent): Promise<Pick<MailRecord, "state" | "reply">>;
  /** Returns false if the connection has ended. */
  isOpen(): boolean;
  close(): void;
};

type SmtpFailure = Error & { readonly code?: string; readonly responseCode?: number };

const IMPLICIT_TLS_PORT = 465;
const CONNECT_MS = 20_000;
/** A server may scan a message before it answers, and giving up early leaves the message's fate unknown. */
const SILENCE_MS = 300_000;
const MAX_REPLY_CHARACTERS = 300;
/** Node reports a failed handshake or certificate check as an ordinary socket error. */
const TLS_FAILURE = /certificate|SSL|TLS/;
/** Matches a reply to EHLO that offers a login with OAuth, and none with a password. */
const ONLY_OAUTH = /^250[ -]AUTH(?!.*\b(PLAIN|LOGIN|CRAM-MD5)\b).*OAUTH/im;

/** Resolves `auto` for a server. */
export function securityOf({ host, port, security }: MailServer): Exclude<MailServer["security"], "auto"> {
  if (security !== "auto") return security;
  if (port === IMPLICIT_TLS_PORT) return "tls";
  const loopback = new BlockList();
  loopback.addSubnet("127.0.0.0", 8);
  loopback.addAddress("::1", "ipv6");
  const isLoopback = isIP(host)
    ? loopback.check(host, isIP(host) === 6 ? "ipv6" : "ipv4")
    : host === "localhost";
  return isLoopback ? "none" : "starttls";
}

/**
 * Connects and logs in.
 *
 * @throws MailError `MAIL_UNREACHABLE`, `MAIL_TLS`, `MAIL_LOGIN`
 */
export async function openSmtp(server: MailServer, password: string | null): Promise<SmtpSession> {
  const { host, port, user, from } = server;
  const security = securityOf(server);
  const connection = new SMTPConnection({
    host,
    port,
    secure: security === "tls",
    requireTLS: security === "starttls",
    ignoreTLS: security === "none",
    socketTimeout: SILENCE_MS,
    connectionTimeout: CONNECT_MS,
    greetingTimeout: CONNECT_MS,
    dnsTimeout: CONNECT_MS,
  });
  const step = stepsOf(connection);
  let offers = "";
  try {
    await step((done) => connection.connect(done));
    offers = connection.lastServerResponse || "";
    if (password !== null) await step((done) => connection.login({ user, pass: password }, done));
  } catch (error) {
    connection.close();
    throw refusalOf(error as SmtpFailure, password, offers);
  }
  const send: SmtpSession["send"] = async (mail) => {
    const message = composed(from, mail);
    const content = await message.build();
    try {
      await step((done) => connection.send(message.getEnvelope(), content, done));
      return { state: "sent", reply: "" };
    } catch (error) {
      const { code, responseCode = 0 } = error as SmtpFailure;
      const isRefused = responseCode >= 400 || code === "EENVELOPE";
      if (isRefused) await step((done) => connection.reset(done)).catch(() => connection.close());
      else connection.close();
      return { state: isRefused ? "refused" : "unknown", reply: replyOf(error as SmtpFailure, password) };
    }
  };
  const close = () => {
    if (!connection.destroyed) connection.quit();
    connection.close();
  };
  return { send, close, isOpen: () => !connection.destroyed };
}

/** A connection reports some failures as events, and then never calls back. */
function stepsOf(
  connection: SMTPConnection,
): (begin: (done: (error?: Error | null) => void) => void) => Promise<void> {
  let fail = (_: Error) => {};
  connection.on("error", (error: Error) => fail(error));
  connection.on("end", () => setImmediate(() => fail(new Error("the server has closed the connection"))));
  return (begin) =>
    new Promise((resolve, reject) => {
      fail = reject;
      begin((error) => (error ? reject(error) : resolve()));
    });
}

function composed(from: string, { sender, to, subject, text, pdf }: MailContent) {
  return new MailComposer({
    from: { name: oneLine(sender), address: from },
    to: { name: oneLine(to.name), address: to.address },
    subject: oneLine(subject),
    text,
    attachments: pdf ? [{ filename: pdf.name, content: Buffer.from(pdf.base64, "base64") }] : [],
    disableFileAccess: true,
    disableUrlAccess: true,
  }).compile();
}

function refusalOf(error: SmtpFailure, password: string | null, offers: string): MailError {
  const isTls = error.code === "ETLS" || (error.code === "ESOCKET" && TLS_FAILURE.test(error.message));
  const code = error.code === "EAUTH" ? "MAIL_LOGIN" : isTls ? "MAIL_TLS" : "MAIL_UNREACHABLE";
  return mailRefusal(
    code,
    replyOf(error, password),
    ONLY_OAUTH.test(offers) ? "oauth" : obstacleOf(error.message),
  );
}

/** The reply is stored and shown, and a server may repeat what it has received. */
function replyOf({ message }: SmtpFailure, password: string | null): string {
  return oneLine(password ? message.replaceAll(password, "…") : message).slice(0, MAX_REPLY_CHARACTERS);
}

function oneLine(text: string): string {
  return text.replace(/[\p{Cc}\p{Zl}\p{Zp}]+/gu, " ").trim();
}
