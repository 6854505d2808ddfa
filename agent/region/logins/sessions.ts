/** The sessions of browsers. They are stored, so that they survive a restart and can be ended. */
import type { Login, Region } from "../region.ts";
import { hashOfSecret, newSecret } from "./secrets.ts";

/** A session lasts one working day. */
export const SESSION_MS = 12 * 3_600_000;
/** The most sessions of one login. A further one ends the oldest. */
export const MAX_SESSIONS = 20;

/** Starts a session for the login that has this token, and returns the session's secret. */
export async function startSession({ database, now }: Region, token: string): Promise<string> {
  const secret = newSecret();
  const tokenHash = hashOfSecret(token);
  await database.query(
    `delete from login_session where expires_at <= $1 or session_hash in (
       select session_hash from login_session where token_hash = $2 order by expires_at desc offset $3)`,
    [new Date(now()), tokenHash, MAX_SESSIONS - 1],
  );
  await database.query(
    "insert into login_session (session_hash, token_hash, expires_at) values ($1, $2, $3)",
    [hashOfSecret(secret), tokenHash, new Date(now() + SESSION_MS)],
  );
  return secret;
}

/** Returns the login of a session, or null if there is no such session or it has ended. */
export async function loginOfSession({ database, now }: Region, secret: string): Promise<Login | null> {
  const [login] = await database.query<Login>(
    `select name, role, areas from login_session join login using (token_hash)
     where session_hash = $1 and expires_at > $2`,
    [hashOfSecret(secret), new Date(now())],
  );
  return login ?? null;
}

export async function endSession({ database }: Region, secret: string): Promise<void> {
  await database.query("delete from login_session where session_hash = $1", [hashOfSecret(secret)]);
}
