/**
 * Stores who has signed in, and who has changed the means of access. The web UI and the commands append to it.
 *
 * @source docs/reference/access.md, "The audit log"
 */

import { constants } from "node:fs";
import { lchown, mkdir, open, rename, stat } from "node:fs/promises";
import { join } from "node:path";
import { type AuditEntry, auditEntry } from "../../config/stored/auditEntry.ts";
import { OWNER_DIRECTORY } from "../../config/stored/ownerFiles.ts";
import { syncDirectory } from "../../files/durableFile.ts";
import { readSmallFile } from "../../files/smallFile.ts";

const { O_APPEND, O_CREAT, O_NOFOLLOW, O_WRONLY } = constants;
/** A full file replaces the previous one, so each series keeps at least its last 1,000 entries. */
const FULL_BYTES = 262_144;
const FILES = {
  usual: "audit.log",
  failed: "audit-failed.log",
  tenant: "audit-tenant.log",
  setup: "audit-setup.log",
} as const;

/** The sign-ins of strangers, tenants and installers each have a series, so that they displace no other entries. */
export function seriesOf({ action, role }: AuditEntry): keyof typeof FILES {
  if (action === "sign-in-failed") return "failed";
  const isSignInOrOut = action === "signed-in" || action === "signed-out";
  return isSignInOrOut && (role === "tenant" || role === "setup") ? role : "usual";
}

/** Appends an entry durably. */
export async function appendAudit(dataDirectory: string, entry: AuditEntry): Promise<void> {
  const directory = join(dataDirectory, OWNER_DIRECTORY);
  const path = join(directory, FILES[seriesOf(entry)]);
  await mkdir(directory, { recursive: true, mode: 0o700 });
  const size = (await stat(path).catch(() => null))?.size ?? 0;
  if (size >= FULL_BYTES) await rename(path, `${path}.1`);
  const file = await open(path, O_WRONLY | O_APPEND | O_CREAT | O_NOFOLLOW, 0o600);
  // The line break comes first, so that a line that a power cut has torn cannot damage this one.
  await file
    .appendFile(`\n${JSON.stringify(entry)}`)
    .then(() => file.sync())
    .finally(() => file.close());
  if (size > 0 && size < FULL_BYTES) return;
  // A command may run as root, but the web UI must be able to append.
  const { uid, gid } = await stat(dataDirectory);
  for (const created of process.geteuid?.() === 0 ? [directory, path] : []) await lchown(created, uid, gid);
  await syncDirectory(directory);
}

/** Returns the entries in the order in which each series has recorded them. */
export function readAudit(dataDirectory: string): readonly AuditEntry[] {
  return Object.values(FILES)
    .flatMap((name) => [`${name}.1`, name])
    .map((name) => readSmallFile(join(dataDirectory, OWNER_DIRECTORY, name), 2 * FULL_BYTES) ?? undefined)
    .flatMap((bytes) => new TextDecoder().decode(bytes).split("\n"))
    .flatMap((line) => {
      try {
        return auditEntry.parse(JSON.parse(line));
      } catch {
        return [];
      }
    });
}
