/**
 * Lists, blocks and removes the ways to log in to the operating system.
 *
 * @source passwd(5), shadow(5), and sshd(8), "AUTHORIZED_KEYS FILE FORMAT"
 */

import { execFileSync, spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { join } from "node:path";
import { DAY_MS } from "../../agent/core/units.ts";
import type { Login } from "../../agent/ports/remoteAccess.ts";
import { asUser, type Owner } from "../bootPartition/asUser.ts";
import { textIfAny, writeWhole } from "../bootPartition/smallFiles.ts";
import { controlUnit, exists, removePath } from "./system.ts";

/** sshd may be configured to read a file for each account from this folder. */
const SSH_KEYS = "etc/ssh/authorized_keys.d";
type Account = Owner & {
  readonly name: string;
  readonly home: string;
  readonly hasPassword: boolean;
  readonly isBlocked: boolean;
};

/** Both days of expiry are long past. They differ, so that opening support brings no removed account back. */
const REMOVED_DAY = "1";
const BLOCKED_DAY = "2";
/** @source sshd_config(5). Debian's sshd_config includes this folder. */
const SSH_BLOCK = "etc/ssh/sshd_config.d/edso-support.conf";
const SSH_BLOCK_TEXT = "# edso removes this file while the household has opened support.\nDenyUsers *\n";

/** sshd reads these files in a home directory by default. */
const HOME_KEY_FILES = [".ssh/authorized_keys", ".ssh/authorized_keys2"];
/** @source raspberrypi/rpi-imager, src/customization_generator.h (commit 72ad1179) */
const CONNECT_SETTINGS = ".config/com.raspberrypi.connect";
/**
 * usermod keeps the former /etc/shadow, and cloud-init keeps Imager's settings. Both have the hashes of passwords.
 *
 * @source shadow(5), "FILES"; cloud-init's documentation, "Directory layout"
 */
const COPIES_OF_HASHES = [
  "etc/shadow-",
  ...["user-data.txt", "user-data.txt.i", "cloud-config.txt", "obj.pkl"].map(
    (name) => `var/lib/cloud/instance/${name}`,
  ),
];
const NO_SHELL = /\/(nologin|false|sync)$/;
/** A key may follow options. Its data begins with the length of its type, which is AAAA in base64. */
const KEY = /(?:^|\s)(?:ssh|ecdsa|sk)-\S+\s+(AAAA[A-Za-z0-9+/]+=*)\s*(.*)$/;
/** This holds several hundred keys. */
const MAX_KEY_FILE_BYTES = 262_144;
const MAX_COMMENT_CHARACTERS = 100;

/** Lists the accounts that have a password, an SSH key or Raspberry Pi Connect. `root` stands for `/`. */
export async function listLogins(root: string, nowMs: number): Promise<readonly Login[]> {
  const logins: Login[] = [];
  for (const account of usableAccounts(root, nowMs)) {
    const login = await loginOf(root, account);
    if (login.hasPassword || login.keys.length > 0 || login.hasConnect) logins.push(login);
  }
  return logins;
}

/** Ends every login that {@link listLogins} finds, with its open sessions. The accounts keep their other files. */
export async function removeLogins(root: string, nowMs: number): Promise<void> {
  for (const account of usableAccounts(root, nowMs)) {
    // A repeated call skips an expired account, so the expiry comes last.
    for (const name of [...HOME_KEY_FILES, CONNECT_SETTINGS])
      await asUser(account, async () => removePath(join(root, account.home, name))).catch(
        (error: unknown) => {
          // A file that was made with sudo stays, but opens nothing once its account has expired.
          if (account.uid === 0) throw error;
        },
      );
    await removePath(join(root, SSH_KEYS, account.name));

    // An expired account is refused whatever else vouches for it. Root must not expire, because cron runs as root.
    const expiry = account.uid === 0 ? [] : ["--expiredate", REMOVED_DAY];
    usermod(root, account, "--password", "!", ...expiry);
    endSessions(root, account);
  }

  for (const path of COPIES_OF_HASHES) await removePath(join(root, path));
}

/** Refuses every login and ends the open sessions, but keeps the passwords and keys. */
export async function blockLogins(root: string, nowMs: number): Promise<void> {
  // Root cannot expire, so sshd must refuse it.
  await writeWhole(join(root, SSH_BLOCK), SSH_BLOCK_TEXT, 0o644);
  controlUnit(root, "try-reload-or-restart", "ssh.service");

  for (const account of usableAccounts(root, nowMs)) {
    if (account.uid !== 0) usermod(root, account, "--expiredate", BLOCKED_DAY);
    endSessions(root, account);
  }
}

/** Undoes {@link blockLogins}. */
export async function unblockLogins(root: string, nowMs: number): Promise<void> {
  for (const account of usableAccounts(root, nowMs).filter(({ isBlocked }) => isBlocked)) {
    usermod(root, account, "--expiredate", "");

    // Raspberry Pi Connect is a service of its user, which must run before anybody has logged in.
    const { hasConnect } = await loginOf(root, account);
    if (hasConnect && root === "/")
      execFileSync("loginctl", ["enable-linger", account.name], { stdio: "pipe" });
  }

  if (!exists(join(root, SSH_BLOCK))) return;
  await removePath(join(root, SSH_BLOCK));
  controlUnit(root, "try-reload-or-restart", "ssh.service");
}

function usermod(root: string, { name }: Account, ...options: readonly string[]): void {
  execFileSync("usermod", [...(root === "/" ? [] : ["--prefix", root]), ...options, name], { stdio: "pipe" });
}

function endSessions(root: string, { name }: Account): void {
  // loginctl fails for an account without a session, so its status says nothing.
  if (root === "/")
    for (const verb of ["disable-linger", "terminate-user"]) spawnSync("loginctl", [verb, name]);
}

/** Returns the accounts that have a shell and have not expired, and the blocked ones. */
function usableAccounts(root: string, nowMs: number): readonly Account[] {
  const shadows = rowsOf(join(root, "etc/shadow"));
  return rowsOf(join(root, "etc/passwd")).flatMap(
    ([name = "", ownHash, uid, gid, , home = "", shell = ""]) => {
      const [, hash = ownHash ?? "", , , , , , expiresOnDay] = shadows.find(([one]) => one === name) ?? [];
      const hasExpired = Number(expiresOnDay) > 0 && Number(expiresOnDay) * DAY_MS <= nowMs;
      const isBlocked = expiresOnDay === BLOCKED_DAY;
      if (NO_SHELL.test(shell) || (hasExpired && !isBlocked)) return [];

      // An empty hash needs no password at all, so it counts as one.
      return {
        name,
        uid: Number(uid),
        gid: Number(gid),
        home,
        hasPassword: !/^([!*]|x$)/.test(hash),
        isBlocked,
      };
    },
  );
}

async function loginOf(root: string, account: Account): Promise<Login> {
  const { name, home, hasPassword } = account;
  const managed = keysIn(join(root, SSH_KEYS, name));

  // The account can put links into its home directory, which root must not follow.
  return asUser(account, async () => ({
    account: name,
    hasPassword,
    keys: [...HOME_KEY_FILES.flatMap((file) => keysIn(join(root, home, file))), ...managed],
    hasConnect: exists(join(root, home, CONNECT_SETTINGS)),
  }));
}

function keysIn(path: string): Login["keys"] {
  let text: string;
  try {
    text = textIfAny(path, MAX_KEY_FILE_BYTES) ?? "";
  } catch {
    // sshd may still accept keys from this file.
    return [{ fingerprint: null, comment: path }];
  }

  return text.split("\n").flatMap((line) => {
    const [, data, comment = ""] = KEY.exec(line.trim()) ?? [];
    if (data === undefined || line.trim().startsWith("#")) return [];

    const hash = createHash("sha256").update(Buffer.from(data, "base64")).digest("base64");
    return {
      fingerprint: `SHA256:${hash.replace(/=+$/, "")}`,
      comment: comment.slice(0, MAX_COMMENT_CHARACTERS),
    };
  });
}

function rowsOf(path: string): readonly (readonly string[])[] {
  const lines = (textIfAny(path) ?? "").split("\n");
  return lines.filter((line) => line.includes(":")).map((line) => line.split(":"));
}
