/**
 * Shows and changes the accounts' mail server.
 *
 * @source docs/reference/mail.md, "The server"
 */

import { isEmailAddress } from "../../../config/stored/bankDetailsFile.ts";
import {
  type MailServer,
  mailServer,
  readMailPassword,
  readMailServer,
  writeMailServer,
} from "../../../config/stored/mailFiles.ts";
import { msg } from "../../../input/message.ts";
import type { Accounting } from "../accounting.ts";
import { EntryError } from "../entryError.ts";
import { MailError } from "./mailError.ts";

export type TypedMailServer = Readonly<Record<keyof MailServer, string>>;
export type MailServerView = MailServer & { readonly needsPassword: boolean };

/** @source RFC 6409, section 3.1 */
export const SUBMISSION_PORT = 587;

const FAULTS: Readonly<Record<keyof MailServer, string>> = {
  host: "the server must be a host name or an IP address",
  port: "the port must be a number from 1 to 65535",
  security: "the encryption must be auto, starttls, tls or none",
  user: "the user name must be one line of at most 254 characters",
  from: "the sender's e-mail address is not valid",
};

/** @throws FileError `CLI_FILE_UNREADABLE` */
export async function mailServerView(dataDirectory: string): Promise<MailServerView | null> {
  const server = await readMailServer(dataDirectory);
  if (server === null) return null;
  return {
    ...server,
    needsPassword: server.user !== "" && (await readMailPassword(dataDirectory, server)) === null,
  };
}

/**
 * Returns the server with its password, which is null if it needs no login.
 *
 * @throws MailError `MAIL_NO_SERVER`, `MAIL_PASSWORD_NEEDED`; FileError
 */
export async function mailLogin(
  dataDirectory: string,
): Promise<{ readonly server: MailServer; readonly password: string | null }> {
  const server = await readMailServer(dataDirectory);
  if (server === null) throw new MailError("MAIL_NO_SERVER");
  return { server, password: await passwordFor(dataDirectory, server, "") };
}

/**
 * Stores a server, or removes it if `typed` is null.
 *
 * @param password empty keeps the stored one, but only for the same host, port, encryption and user
 * @throws EntryError `ENTRY_INVALID`; MailError `MAIL_PASSWORD_NEEDED`
 */
export async function changeMailServer(
  { dataDirectory, guard }: Accounting,
  typed: TypedMailServer | null,
  password: string,
): Promise<MailServer | null> {
  const server = typed && parsed(typed);
  if (server?.user === "" && password !== "")
    throw new EntryError("ENTRY_INVALID", { field: "user", why: msg`a password needs a user name` });
  const kept = server && (await passwordFor(dataDirectory, server, password));
  await guard(() => writeMailServer(dataDirectory, server, kept));
  return server;
}

/** @throws EntryError `ENTRY_INVALID` unless the recipient of a test message is empty or an e-mail address */
export function checkTestRecipient(recipient: string): void {
  if (recipient !== "" && !isEmailAddress(recipient))
    throw new EntryError("ENTRY_INVALID", {
      field: "to",
      why: msg`the recipient's e-mail address is not valid`,
    });
}

async function passwordFor(dataDirectory: string, server: MailServer, typed: string): Promise<string | null> {
  if (server.user === "") return null;
  const password = typed || (await readMailPassword(dataDirectory, server));
  if (password === null) throw new MailError("MAIL_PASSWORD_NEEDED");
  return password;
}

function parsed({ host, port, security, user, from }: TypedMailServer): MailServer {
  const read = mailServer.safeParse({
    host: host.trim().toLowerCase(),
    port: /^\s*\d+\s*$/.test(port) ? Number(port) : null,
    security,
    user: user.trim(),
    from: from.trim(),
  });
  if (read.success) return read.data;
  const field = read.error.issues[0]?.path[0] as keyof MailServer;
  throw new EntryError("ENTRY_INVALID", { field, why: FAULTS[field] });
}
