/** Authentication for the dashboard: who may view a household's data and who may change settings. */
import { randomBytes, scrypt, timingSafeEqual } from "node:crypto";
import { Turns } from "../../base/turns.ts";
import {
  deviceKeyHash,
  deviceOfHash,
  keyHash,
  lightKeyHash,
  type OwnerChoices,
  type OwnerFiles,
  type Right,
} from "../../config/stored/ownerFiles.ts";
import { passphraseWeakness } from "../../config/stored/passphraseWeakness.ts";
import { HouseholdError } from "../householdError.ts";
import { Lockout, type SignInVerdict } from "../lockout.ts";
import { isSession, newSession } from "../session.ts";

/** Each device must sign in again after 30 days. */
export const OWNER_SESSION_SECONDS = 30 * 86_400;
/** Passwords are easier to guess than codes, so the lockout is longer. It allows 480 guesses a day. */
const LOCKED_MS = 900_000;
/** Uses 32 MiB and three passes, which takes about a second on a small board. */
const SCRYPT = { N: 2 ** 15, r: 8, p: 3, maxmem: 2 ** 26 } as const;
const SALT_BYTES = 16;
const HASH_BYTES = 32;

/** An authorised client. `name` is set for an API key. */
export type Visitor = {
  readonly as: "owner" | "key" | "anybody";
  readonly right: Right;
  readonly name?: string;
  /** Set if the key is valid only for the surplus signal of this device. */
  readonly device?: string;
};

/** Checks owner codes, passwords, sessions and API keys, and counts failed attempts. */
export class Owner {
  readonly #files: OwnerFiles;
  readonly #sessionKey: Uint8Array;
  /** Serialises requests, so that concurrent guesses are all counted and no change overwrites another. */
  readonly #turns = new Turns();
  readonly #codeLockout = new Lockout(() => performance.now());
  #passwordLockout = passwordLockout();

  constructor(files: OwnerFiles, sessionKey: Uint8Array) {
    this.#files = files;
    this.#sessionKey = sessionKey;
  }

  /**
   * True shortly after an incorrect password. The web server must keep running then, or it would lose the
   * count.
   */
  get hasRecentFailure(): boolean {
    return this.#passwordLockout.hasRecentFailure;
  }

  /**
   * Identifies a client by its session or API key. Returns null if it has no access. An invalid API key is
   * rejected even if viewing without a password is allowed.
   */
  async visitor(session: string | undefined, key: string | undefined): Promise<Visitor | null> {
    const { password, keys, isOpen } = await this.#files.choices();
    if (key !== undefined) {
      const found = keys.find(({ hash }) => hash === keyHash(key));
      return found === undefined ? null : { as: "key", right: found.right, name: found.name };
    }
    if (
      password !== null &&
      isSession(session ?? "", this.#keyOf(password), Date.now(), OWNER_SESSION_SECONDS)
    )
      return { as: "owner", right: "change" };
    return isOpen ? { as: "anybody", right: "look" } : null;
  }

  /**
   * Returns the light node that has this key, or null. A light node may read only headers, the membership
   * history and the pointers to records.
   */
  async lightNode(key: string): Promise<Visitor | null> {
    const found = (await this.#files.choices()).keys.find(({ hash }) => hash === lightKeyHash(key));
    return found === undefined ? null : { as: "key", right: "look", name: found.name };
  }

  /** Returns the controller that holds this device key, or null. */
  async controller(key: string): Promise<Visitor | null> {
    for (const { name, hash } of (await this.#files.choices()).keys) {
      const device = deviceOfHash(hash);
      if (device !== null && hash === deviceKeyHash(key, device))
        return { as: "key", right: "look", name, device };
    }
    return null;
  }

  async newSession(): Promise<string> {
    return newSession(this.#keyOf((await this.#files.choices()).password), Date.now());
  }

  /**
   * Sets the password if the one-time owner code is correct.
   *
   * @throws HouseholdError `PAGE_PASSWORD_WEAK`, `PAGE_CODE_SPENT`
   */
  claim(typed: string, password: string, isOpen: boolean, remote: string | null): Promise<SignInVerdict> {
    return this.#turns.take(async () => {
      if (passphraseWeakness(password, "") !== null) throw new HouseholdError("PAGE_PASSWORD_WEAK");
      const code = await this.#files.code();
      if (code === null) throw new HouseholdError("PAGE_CODE_SPENT");
      const verdict = this.#codeLockout.checkCode(typed, code, remote);
      if (verdict.kind !== "open") return verdict;
      const salt = randomBytes(SALT_BYTES).toString("hex");
      const hash = (await stretched(password, salt)).toString("hex");
      await this.#files.choose({ password: { salt, hash }, isOpen });
      await this.#files.spendCode();
      this.#passwordLockout = passwordLockout();
      return verdict;
    });
  }

  signIn(typed: string, remote: string | null): Promise<SignInVerdict> {
    return this.#turns.take(async () => {
      const isRight = async () => {
        const { password } = await this.#files.choices();
        return (
          password !== null &&
          timingSafeEqual(await stretched(typed, password.salt), Buffer.from(password.hash, "hex"))
        );
      };
      const lockout = this.#passwordLockout;
      return lockout.activeLockout(remote) ?? lockout.recordAttempt(await isRight(), remote);
    });
  }

  /** Runs a function that writes the owner's files, after all earlier requests have finished. */
  change<Result>(act: () => Promise<Result>): Promise<Result> {
    return this.#turns.take(act);
  }

  /**
   * Derives the key for owner sessions. It includes the password's salt, so a new password ends every
   * session, and an installer's session is never valid as the owner's.
   */
  #keyOf(password: OwnerChoices["password"]): Uint8Array {
    return Buffer.concat([this.#sessionKey, Buffer.from(`owner ${password?.salt}`)]);
  }
}

function passwordLockout(): Lockout {
  return new Lockout(() => performance.now(), LOCKED_MS);
}

/**
 * Hashes a password with scrypt. It is normalised first, because keyboards encode accented letters
 * differently.
 */
function stretched(password: string, salt: string): Promise<Buffer> {
  return new Promise((resolve, reject) =>
    scrypt(password.normalize("NFKC"), salt, HASH_BYTES, SCRYPT, (error, hash) =>
      error === null ? resolve(hash) : reject(error),
    ),
  );
}
