/**
 * Records which clients have accessed the household's data and when they last did. Only the owner can see
 * this.
 */
import * as z from "zod";
import { LruCache } from "../../base/lruCache.ts";
import type { OwnerFiles } from "../../config/stored/ownerFiles.ts";
import type { Visitor } from "./owner.ts";

/** Enough for the devices and applications of a large family. */
const MAX_ENTRIES = 30;
/** Writes are infrequent to reduce SD card wear. A power cut loses at most this much of the log. */
const WRITE_EVERY_MS = 3_600_000;
const ACCESS_LOG_FILE = "visits.json";

const accessEntry = z.object({
  as: z.enum(["owner", "key", "anybody"]),
  name: z.string().nullable(),
  address: z.string(),
  atMs: z.int(),
});
export type AccessEntry = Readonly<z.infer<typeof accessEntry>>;

/** Keeps the most recent access of each client. */
export class AccessLog {
  readonly #files: OwnerFiles;
  readonly #last = new LruCache<string, AccessEntry>(MAX_ENTRIES);
  #writtenAtMs = performance.now();
  #isChanged = false;

  private constructor(files: OwnerFiles) {
    this.#files = files;
  }

  static async open(files: OwnerFiles): Promise<AccessLog> {
    const accessLog = new AccessLog(files);
    for (const kept of (await files.read(ACCESS_LOG_FILE, z.array(accessEntry)))?.reverse() ?? [])
      accessLog.#add(kept);
    return accessLog;
  }

  note({ as, name }: Visitor, address: string): void {
    this.#add({ as, name: name ?? null, address, atMs: Date.now() });
    this.#isChanged = true;
    if (performance.now() - this.#writtenAtMs > WRITE_EVERY_MS) void this.write();
  }

  /** Returns the entries, newest first. */
  all(): readonly AccessEntry[] {
    return this.#last
      .entries()
      .map(([, one]) => one)
      .reverse();
  }

  /** Saves the log if it has changed. Errors are ignored, so that a full disk does not block access. */
  async write(): Promise<void> {
    if (!this.#isChanged) return;
    [this.#writtenAtMs, this.#isChanged] = [performance.now(), false];
    await this.#files.write(ACCESS_LOG_FILE, this.all()).catch(() => {});
  }

  #add(one: AccessEntry): void {
    this.#last.set(`${one.as} ${one.address} ${one.name}`, one);
  }
}
