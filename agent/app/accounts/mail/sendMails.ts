/**
 * Hands messages to the accounts' mail server. Each attempt is on disk before and after that, so no message is sent
 * twice unasked.
 *
 * @source docs/reference/mail.md, "Records"
 */

import {
  beginMailAttempt,
  endMailAttempt,
  type MailRecord,
  type OutgoingMail,
} from "../../../config/stored/mailFiles.ts";
import { MailError, mailRefusal, obstacleOf } from "./mailError.ts";
import { checkTestRecipient, mailLogin } from "./mailServer.ts";
import { MAIL_TEXTS } from "./mailTexts.ts";
import { openSmtp, type SmtpSession } from "./smtpSession.ts";

/** `taken` means that another process has made this attempt. */
export type MailOutcome = Pick<MailRecord, "to" | "reply"> & {
  readonly state: MailRecord["state"] | "taken";
};

/**
 * Sends the messages in their order, and returns their outcomes. A refusal does not stop the others.
 *
 * @throws MailError `MAIL_INTERRUPTED` after the first message whose fate is unknown, and as {@link openSmtp} and
 *   {@link mailLogin}; FileError
 */
export async function sendMails(
  dataDirectory: string,
  mails: readonly OutgoingMail[],
  nowMs: () => number,
  onSent: (count: number) => void,
): Promise<readonly MailOutcome[]> {
  const { server, password } = await mailLogin(dataDirectory);
  const outcomes = [] as MailOutcome[];
  let session: SmtpSession | undefined;
  try {
    for (const mail of mails) {
      // Connecting comes first, so that a server that is down leaves no message in doubt.
      if (!session?.isOpen()) session = await openSmtp(server, password);
      outcomes.push(await sendOnce(dataDirectory, session, mail, nowMs()));
      onSent(outcomes.length);
    }
  } finally {
    session?.close();
  }
  return outcomes;
}

/**
 * Sends a message, and records nothing. A server may deliver to its own mailboxes and refuse all others, so only a
 * recipient at another provider proves that bills can be sent.
 *
 * @param recipient if empty, the sender's own address
 * @throws EntryError `ENTRY_INVALID`; MailError
 */
export async function sendTestMail(
  dataDirectory: string,
  language: keyof typeof MAIL_TEXTS,
  recipient = "",
): Promise<string> {
  checkTestRecipient(recipient);
  const { server, password } = await mailLogin(dataDirectory);
  const address = recipient || server.from;
  const session = await openSmtp(server, password);
  const mail = {
    ...MAIL_TEXTS[language].test,
    sender: "",
    to: { name: "", address },
    pdf: null,
  };
  const { state, reply } = await session.send(mail).finally(session.close);
  if (state === "sent") return address;
  throw mailRefusal(state === "refused" ? "MAIL_REFUSED" : "MAIL_UNREACHABLE", reply, obstacleOf(reply));
}

async function sendOnce(
  dataDirectory: string,
  session: SmtpSession,
  mail: OutgoingMail,
  atMs: number,
): Promise<MailOutcome> {
  const begun: MailRecord = { state: "unknown", to: mail.to.address, atMs, reply: "" };
  if (!(await beginMailAttempt(dataDirectory, mail, begun))) return { ...begun, state: "taken" };
  const ended = { ...begun, ...(await session.send(mail)) };
  await endMailAttempt(dataDirectory, mail, ended);
  if (ended.state !== "unknown") return ended;
  throw new MailError("MAIL_INTERRUPTED", { why: `${ended.to}: ${ended.reply}` });
}
