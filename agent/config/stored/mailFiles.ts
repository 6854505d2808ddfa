/**
 * Stores the accounts' mail server, its password, and a record of each message. The password lies outside the
 * accounts, so that neither a backup nor the neighbours' copy has it.
 *
 * @source docs/reference/mail.md
 */

import { existsSync } from "node:fs";
import { join } from "node:path";
import * as z from "zod";
import {
  createDurably,
  makeDirectoryDurably,
  removeDurably,
  replaceDurably,
} from "../../files/durableFile.ts";
import { FileError } from "../../files/fileError.ts";
import {
  type AccountsChange,
  namesIn,
  readAccountsJson,
  stageJson,
  writeAccountsJson,
} from "./accountsJsonFile.ts";
import { isEmailAddress } from "./bankDetailsFile.ts";
import { ACCOUNTS_DIRECTORY } from "./tenantsFile.ts";

const SERVER_FILE = `${ACCOUNTS_DIRECTORY}/mail-server.json`;
const PASSWORD_FILE = "mail-password.json";
export const MAIL_RECORDS_DIRECTORY = `${ACCOUNTS_DIRECTORY}/mail`;
const RECORD_NAME = /^((?:bill|reminder)-\d+)\.(\d+)\.json$/;

/** `auto` requires TLS except on loopback. */
export const MAIL_SECURITIES = ["auto", "starttls", "tls", "none"] as const;

const address = z.string().refine(isEmailAddress);

export const mailServer = z.object({
  host: z.union([z.hostname(), z.ipv6()]),
  port: z.int().min(1).max(65_535),
  security: z.enum(MAIL_SECURITIES),
  /** Empty if the server needs no login. */
  user: z.string().regex(/^\P{C}{0,254}$/u),
  from: address,
});
export type MailServer = z.infer<typeof mailServer>;

const passwordFile = z.object({ server: z.string(), password: z.string() });

/** One attempt to send a message. It stays `unknown` if the sender never learns the server's answer. */
const mailRecord = z.object({
  state: z.enum(["unknown", "sent", "refused"]),
  to: z.string(),
  atMs: z.int(),
  reply: z.string(),
});
export type MailRecord = z.infer<typeof mailRecord>;

/** A message that is ready to be sent. `key` names what it is about, and `attempt` counts from 1 for each key. */
export const outgoingMail = z.object({
  key: z.string().regex(/^(bill|reminder)-\d{1,9}$/),
  attempt: z.int().min(1),
  sender: z.string(),
  to: z.object({ name: z.string(), address }),
  subject: z.string(),
  text: z.string(),
  pdf: z.object({ name: z.string().regex(/^[\w-]+\.pdf$/), base64: z.base64() }).nullable(),
});
export type OutgoingMail = z.infer<typeof outgoingMail>;

export type MailAttempt = Pick<OutgoingMail, "key" | "attempt">;

/** What the web UI asks of the process that may reach the mail server. */
export const mailJobRequest = z
  .object({ isCommunity: z.boolean() })
  .and(
    z.union([
      z.object({ mails: z.array(outgoingMail) }),
      z.object({ testIn: z.enum(["en", "de"]), to: z.string().optional() }),
    ]),
  );
export type MailJobRequest = z.infer<typeof mailJobRequest>;

/** @throws FileError `CLI_FILE_UNREADABLE` */
export async function readMailServer(dataDirectory: string): Promise<MailServer | null> {
  const path = join(dataDirectory, SERVER_FILE);
  return existsSync(path) ? readAccountsJson(path, mailServer, "and enter the mail server again") : null;
}

/** Returns the password only if it was typed for exactly this server and login. */
export async function readMailPassword(dataDirectory: string, server: MailServer): Promise<string | null> {
  const stored = await readAccountsJson(join(dataDirectory, PASSWORD_FILE), passwordFile, "").catch(
    () => null,
  );
  return stored?.server === loginOf(server) ? stored.password : null;
}

/** Stores the server and its password. Null removes either. */
export async function writeMailServer(
  dataDirectory: string,
  server: MailServer | null,
  password: string | null,
): Promise<void> {
  const serverPath = join(dataDirectory, SERVER_FILE);
  const passwordPath = join(dataDirectory, PASSWORD_FILE);
  if (server === null || password === null) await removeDurably(passwordPath);
  else await writeAccountsJson(passwordPath, passwordFile, { server: loginOf(server), password });
  if (server !== null) await writeAccountsJson(serverPath, mailServer, server);
  else if (existsSync(serverPath)) await removeDurably(serverPath);
}

/**
 * Returns a function that reads the last attempt for a key. A damaged record counts as `unknown`.
 *
 * @throws FileError `CLI_FILE_UNREADABLE`
 */
export async function lastMailAttempts(
  dataDirectory: string,
  nowMs: number,
): Promise<(key: string) => Promise<(MailRecord & MailAttempt) | null>> {
  const names = await namesIn(join(dataDirectory, MAIL_RECORDS_DIRECTORY));
  const attempts = new Map<string, number>();
  for (const [, key = "", attempt] of names.map((name) => RECORD_NAME.exec(name) ?? []))
    attempts.set(key, Math.max(attempts.get(key) ?? 0, Number(attempt)));
  return async (key) => {
    const attempt = attempts.get(key);
    if (attempt === undefined) return null;
    return { ...(await readRecord(recordPath(dataDirectory, { key, attempt }), nowMs)), key, attempt };
  };
}

/** Removes the address, and the server's reply that may quote it, from all attempts for some keys. @throws FileError */
export async function eraseMailAddresses(change: AccountsChange, keys: readonly string[]): Promise<void> {
  for (const name of await namesIn(join(change.dataDirectory, MAIL_RECORDS_DIRECTORY))) {
    if (!keys.includes(RECORD_NAME.exec(name)?.[1] ?? "")) continue;
    const path = `${MAIL_RECORDS_DIRECTORY}/${name}`;
    const record = await readRecord(join(change.dataDirectory, path), 0);
    stageJson(change, path, mailRecord, { ...record, to: "", reply: "" }, "");
  }
}

/**
 * Records an attempt before its message is handed over.
 *
 * @returns false if another process has made this attempt
 * @throws FileError `CLI_FILE_UNWRITABLE`
 */
export async function beginMailAttempt(
  dataDirectory: string,
  mail: MailAttempt,
  record: MailRecord,
): Promise<boolean> {
  const path = recordPath(dataDirectory, mail);
  return makeDirectoryDurably(join(dataDirectory, MAIL_RECORDS_DIRECTORY))
    .then(() => createDurably(path, JSON.stringify(record)))
    .catch(unwritable(path));
}

/** @throws FileError `CLI_FILE_UNWRITABLE` */
export function endMailAttempt(dataDirectory: string, mail: MailAttempt, record: MailRecord): Promise<void> {
  const path = recordPath(dataDirectory, mail);
  return replaceDurably(path, JSON.stringify(record)).catch(unwritable(path));
}

/** @param atMs the time that a damaged record gets */
function readRecord(path: string, atMs: number): Promise<MailRecord> {
  return readAccountsJson(path, mailRecord, "").catch(() => ({ state: "unknown", to: "", atMs, reply: "" }));
}

function recordPath(dataDirectory: string, { key, attempt }: MailAttempt): string {
  return join(dataDirectory, MAIL_RECORDS_DIRECTORY, `${key}.${attempt}.json`);
}

function loginOf({ host, port, security, user }: MailServer): string {
  return JSON.stringify([host, port, security, user]);
}

function unwritable(path: string): (cause: NodeJS.ErrnoException) => never {
  return (cause) => {
    throw new FileError("CLI_FILE_UNWRITABLE", { path, errno: cause.code ?? "" }, cause);
  };
}
