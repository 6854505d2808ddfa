/** The errors of sending e-mail. */
import { AgentError } from "../../../core/errors.ts";

export class MailError extends AgentError<
  | "MAIL_INTERRUPTED"
  | "MAIL_LOGIN"
  | "MAIL_NO_SERVER"
  | "MAIL_PASSWORD_NEEDED"
  | "MAIL_REFUSED"
  | "MAIL_TLS"
  | "MAIL_UNREACHABLE"
> {}
