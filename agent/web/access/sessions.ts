/**
 * The sessions of a web UI. They are stored, so that devices stay signed in after a restart, and so that a session
 * that has ended is worthless even if somebody has copied its cookie.
 *
 * @source docs/reference/access.md, "Sessions"
 */

import { createHmac, randomBytes } from "node:crypto";
import { statSync } from "node:fs";
import { join } from "node:path";
import * as z from "zod";
import { Turns } from "../../base/turns.ts";
import { SESSION_ROLES, type SessionRole } from "../../config/stored/auditEntry.ts";
import { OWNER_DIRECTORY, type OwnerFiles, SESSIONS_FILE } from "../../config/stored/ownerFiles.ts";
import { DAY_MS } from "../../core/units.ts";
import { isFailedDisk } from "../pageStore.ts";

/** A setup session lasts one working day. */
export const SESSION_MS = { owner: 30 * DAY_MS, tenant: 30 * DAY_MS, setup: DAY_MS / 2 } as const;
/** A further session of the owner, of the installer or of one tenant ends the oldest. */
export const MAX_SESSIONS_EACH = 32;
const TOKEN_BYTES = 32;

const session = z.object({
  /** A hash of the token, which cannot be used in its place. */
  id: z.string(),
  role: z.enum(SESSION_ROLES),
  /** A tenant's account. */
  account: z.string().optional(),
  /** A hash of the credential, so that a new password or tenant code ends the session, whoever stores it. */
  mark: z.string(),
  sinceMs: z.int(),
  address: z.string(),
  device: z.string(),
  /** The sessions of releases up to 0.5.0 lack it. That ends them, because their cookies crossed the network in clear. */
  isPrivate: z.literal(true),
});
export type Session = Readonly<z.infer<typeof session>>;

export class Sessions {
  readonly #key: Uint8Array;
  readonly #files: OwnerFiles | null;
  readonly #nowMs: () => number;
  readonly #turns = new Turns();
  #all: readonly Session[] = [];
  #readVersion = "";

  /** @param files null keeps the sessions only in memory */
  constructor(key: Uint8Array, files: OwnerFiles | null, nowMs: () => number) {
    this.#key = key;
    this.#files = files;
    this.#nowMs = nowMs;
  }

  /** Returns the token of a new session. If the disk has failed, the session lasts until the server stops. */
  async start(
    holder: Omit<Session, "id" | "mark" | "sinceMs" | "isPrivate">,
    credential: string,
    replaced: Session | null = null,
  ): Promise<string> {
    const token = randomBytes(TOKEN_BYTES).toString("base64url");
    const added = {
      ...holder,
      id: this.#hashOf(token),
      mark: this.#hashOf(credential),
      sinceMs: this.#nowMs(),
      isPrivate: true,
    } as const;
    const withAdded = (before: readonly Session[]) => {
      const all = before.filter(({ id }) => id !== replaced?.id);
      const own = all.filter(({ role, account }) => role === holder.role && account === holder.account);
      return [...all.filter((one) => own.length < MAX_SESSIONS_EACH || one !== own[0]), added];
    };
    await this.#change(withAdded, async () => {});
    return token;
  }

  async find(token: string | undefined, role: SessionRole): Promise<Session | null> {
    if (token === undefined) return null;
    const id = this.#hashOf(token);
    return (await this.all()).find((one) => one.id === id && one.role === role) ?? null;
  }

  isFor({ mark }: Session, credential: string): boolean {
    return mark === this.#hashOf(credential);
  }

  /** Lists the sessions that have not expired, oldest first. */
  all(): Promise<readonly Session[]> {
    return this.#turns.take(() => this.#current());
  }

  /**
   * Ends sessions for good. A full disk can still delete the file, and the others then last until the server stops.
   *
   * @throws OwnerError `OWNER_UNWRITABLE` if that fails too, in which case the sessions return at the next start
   */
  end(isEnded: (one: Session) => boolean): Promise<void> {
    return this.#change(
      (all) => all.filter((one) => !isEnded(one)),
      async () => this.#files?.remove(SESSIONS_FILE),
    );
  }

  #change(
    changed: (all: readonly Session[]) => readonly Session[],
    onFailedDisk: () => Promise<void>,
  ): Promise<void> {
    return this.#turns.take(async () => {
      this.#all = changed(await this.#current());
      await this.#files
        ?.write(SESSIONS_FILE, this.#all)
        .catch((error: Error) => (isFailedDisk(error.cause) ? onFailedDisk() : Promise.reject(error)));
      this.#readVersion = this.#version();
    });
  }

  /** `edso owner reset` empties the file, so it is read again whenever it has changed. */
  async #current(): Promise<readonly Session[]> {
    const version = this.#version();
    if (version !== this.#readVersion)
      this.#all = (await this.#files?.read(SESSIONS_FILE, z.array(session))) ?? [];
    this.#readVersion = version;
    // If the clock was set back, a valid session can appear to start in the future.
    return this.#all.filter(({ role, sinceMs }) => Math.abs(this.#nowMs() - sinceMs) < SESSION_MS[role]);
  }

  #version(): string {
    const path = join(this.#files?.dataDirectory ?? "", OWNER_DIRECTORY, SESSIONS_FILE);
    try {
      const found = this.#files && statSync(path, { throwIfNoEntry: false });
      return found ? `${found.ino} ${found.ctimeMs} ${found.size}` : "";
    } catch {
      // The web UI must be able to report a failed disk.
      return this.#readVersion;
    }
  }

  #hashOf(text: string): string {
    return createHmac("sha256", this.#key).update(text).digest("hex").slice(0, 32);
  }
}
