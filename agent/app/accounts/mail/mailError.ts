/** The errors of sending e-mail. */
import { MAIL_OBSTACLE_ADVICE } from "../../../codes/billDelivery.ts";
import { AgentError } from "../../../core/errors.ts";

/** The first reply code in an error's message. A reply may go on to quote another server's code. */
const REPLY_CODE = /(?:: |=)([2-5]\d\d)\b/;
/**
 * Microsoft's replies when a mailbox accepts no password. Their status 5.7.139 also stands for a wrong password.
 *
 * @source https://github.com/rpremraj/mailR/issues/107, https://github.com/simonrob/email-oauth2-proxy/issues/193,
 *   https://github.com/oqtane/oqtane.framework/issues/5372
 */
const NO_PASSWORDS = /(basic |SmtpClient)authentication is (disabled|not supported)|security defaults/i;

/** A cause of a refusal that neither another password nor another address removes. */
export type MailObstacle = keyof typeof MAIL_OBSTACLE_ADVICE;

export class MailError extends AgentError<
  | "MAIL_INTERRUPTED"
  | "MAIL_LOGIN"
  | "MAIL_NO_SERVER"
  | "MAIL_PASSWORD_NEEDED"
  | "MAIL_REFUSED"
  | "MAIL_TLS"
  | "MAIL_UNREACHABLE"
> {}

/**
 * Finds the obstacle in the message of a failed SMTP command.
 *
 * @source RFC 5321, section 4.2.1 (4yz replies are temporary)
 */
export function obstacleOf(reply: string): MailObstacle | null {
  if (REPLY_CODE.exec(reply)?.[1]?.startsWith("4")) return "temporary";
  return NO_PASSWORDS.test(reply) ? "oauth" : null;
}

/** Creates the error for a refusal. The advice for an obstacle replaces that of the code. */
export function mailRefusal(code: MailError["code"], why: string, obstacle: MailObstacle | null): MailError {
  return new MailError(code, { why, ...(obstacle && { obstacle, fix: MAIL_OBSTACLE_ADVICE[obstacle] }) });
}
