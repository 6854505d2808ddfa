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
/** The least time between two writes, which wear the SD card. An open dashboard changes only its own time. */
const WRITE_AFTER_MS = { newClient: 600_000, newTime: 86_400_000 } as const;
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
  readonly #nowMs: () => number;
  readonly #last = new LruCache<string, AccessEntry>(MAX_ENTRIES);
  #writtenAtMs = performance.now();
  #unwritten: keyof typeof WRITE_AFTER_MS | null = null;

  private constructor(files: OwnerFiles, nowMs: () => number) {
    this.#files = files;
    this.#nowMs = nowMs;
  }

  static async open(files: OwnerFiles, nowMs: () => number): Promise<AccessLog> {
    const accessLog = new AccessLog(files, nowMs);
    for (const kept of (await files.read(ACCESS_LOG_FILE, z.array(accessEntry)))?.reverse() ?? [])
      accessLog.#last.set(keyOf(kept), kept);
    return accessLog;
  }

  note({ as, name }: Visitor, address: string): void {
    const entry = { as, name: name ?? null, address, atMs: this.#nowMs() };
    this.#unwritten =
      this.#last.get(keyOf(entry)) === undefined ? "newClient" : (this.#unwritten ?? "newTime");
    this.#last.set(keyOf(entry), entry);
    if (performance.now() - this.#writtenAtMs > WRITE_AFTER_MS[this.#unwritten]) void this.write();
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
    if (this.#unwritten === null) return;
    [this.#writtenAtMs, this.#unwritten] = [performance.now(), null];
    await this.#files.write(ACCESS_LOG_FILE, this.all()).catch(() => {});
  }
}

function keyOf({ as, address, name }: AccessEntry): string {
  return `${as} ${address} ${name}`;
}
