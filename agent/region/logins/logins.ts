/**
 * Adds, lists, renews and removes logins. Only the operator of the server does this. No role can, because a GridAdmin
 * could otherwise give itself a Regulator's login.
 */
import type { Login, Region } from "../region.ts";
import { RegionError } from "../regionError.ts";
import { hashOfSecret, newSecret } from "./secrets.ts";

type Stored = Pick<Region, "database" | "now" | "log">;

/** A login with the times at which it was added and got its current token, in ISO 8601. */
export type ListedLogin = Login & { readonly addedAt: string; readonly issuedAt: string };

/** A login with its new token, which cannot be read again. */
export type IssuedLogin = Login & { readonly token: string };

/**
 * Stores a new login, and returns it with its token.
 *
 * @throws RegionError `REGION_LOGIN_EXISTS`
 */
export async function addLogin({ database, now, log }: Stored, login: Login): Promise<IssuedLogin> {
  const { name, role, areas } = login;
  const token = newSecret();
  const added = await database.query(
    `insert into login (name, role, areas, token_hash, added_at, issued_at) values ($1, $2, $3, $4, $5, $5)
     on conflict (name) do nothing returning name`,
    [name, role, areas, hashOfSecret(token), new Date(now())],
  );
  if (added.length === 0) throw new RegionError("REGION_LOGIN_EXISTS", { name });
  log.info("region.login.added", { name, role, areas: areas?.join(",") ?? null });
  return { name, role, areas, token };
}

export async function listLogins({ database }: Stored): Promise<readonly ListedLogin[]> {
  const rows = await database.query<Login & { added_at: Date; issued_at: Date }>(
    "select name, role, areas, added_at, issued_at from login order by name",
  );
  return rows.map(({ added_at, issued_at, ...login }) => ({
    ...login,
    addedAt: added_at.toISOString(),
    issuedAt: issued_at.toISOString(),
  }));
}

/**
 * Replaces a login's token, which also ends its sessions.
 *
 * @throws RegionError `REGION_LOGIN_UNKNOWN`
 */
export async function renewLogin({ database, now, log }: Stored, name: string): Promise<IssuedLogin> {
  const token = newSecret();
  const [login] = await database.query<Login>(
    "update login set token_hash = $2, issued_at = $3 where name = $1 returning name, role, areas",
    [name, hashOfSecret(token), new Date(now())],
  );
  if (login === undefined) throw new RegionError("REGION_LOGIN_UNKNOWN", { name });
  log.info("region.login.renewed", { name });
  return { ...login, token };
}

/**
 * Removes a login, which also ends its sessions.
 *
 * @throws RegionError `REGION_LOGIN_UNKNOWN`
 */
export async function removeLogin({ database, log }: Stored, name: string): Promise<Login> {
  const [login] = await database.query<Login>(
    "delete from login where name = $1 returning name, role, areas",
    [name],
  );
  if (login === undefined) throw new RegionError("REGION_LOGIN_UNKNOWN", { name });
  log.info("region.login.removed", { name });
  return login;
}

/** Returns the login that has this token, or null. */
export async function loginOfToken({ database }: Stored, token: string): Promise<Login | null> {
  const [login] = await database.query<Login>("select name, role, areas from login where token_hash = $1", [
    hashOfSecret(token),
  ]);
  return login ?? null;
}
