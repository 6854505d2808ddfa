/** Decides whether the cause for which an update was refused has ended. The updater does not run again to say so. */
import { stat, statfs } from "node:fs/promises";
import { join } from "node:path";
import type { LastUpdate } from "../../ports/updateReport.ts";
import { OWN_KEYS, PACKAGED_KEYS, updateKeyFiles } from "./updateKeyFiles.ts";

const KEY_FOLDERS = [PACKAGED_KEYS, OWN_KEYS];
/** The daily update repeats a refusal within 28 hours, so nothing is trying an older one any more. */
const REPEATED_WITHIN_MS = 36 * 3_600_000;
/** @source deploy/update/receive.ts */
const NEEDED_MEGABYTES = /the update needs (\d+) MB/;
const BYTES_PER_MEGABYTE = 1e6;

/** Returns true if the refusal no longer says anything about the gateway. */
export async function hasEnded({ code, at, why }: LastUpdate, root: string, nowMs: number): Promise<boolean> {
  const atMs = Date.parse(at);
  if (nowMs - atMs > REPEATED_WITHIN_MS) return true;
  switch (code) {
    case "UPDATE_NO_KEYS":
      return updateKeyFiles(root).length > 0;
    case "UPDATE_KEY_FILE":
      return hasChanged([...KEY_FOLDERS.map((folder) => join(root, folder)), ...updateKeyFiles(root)], atMs);
    case "UPDATE_UNSIGNED":
      return hasChanged([join(root, "etc/edso/update.conf"), ...updateKeyFiles(root)], atMs);
    case "UPDATE_DPKG_LOCKED":
    case "UPDATE_NOT_KEPT":
      return hasChanged([join(root, "var/lib/dpkg/status")], atMs);
    case "UPDATE_NO_SPACE": {
      const disk = await statfs(join(root, "var/lib/edso-update")).catch(() => null);
      const neededBytes = Number(NEEDED_MEGABYTES.exec(why ?? "")?.[1]) * BYTES_PER_MEGABYTE;
      return disk !== null && disk.bavail * disk.bsize >= neededBytes;
    }
    default:
      // The other refusals are about what the address served.
      return code !== "UPDATE_FAILED" && hasChanged([join(root, "etc/edso/update.conf")], atMs);
  }
}

async function hasChanged(paths: readonly string[], sinceMs: number): Promise<boolean> {
  const files = await Promise.all(paths.map((path) => stat(path).catch(() => null)));
  return files.some((file) => file !== null && Math.floor(file.ctimeMs) > sinceMs);
}
