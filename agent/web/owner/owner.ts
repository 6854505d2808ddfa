/** Authentication for the dashboard: who may view a household's data and who may change settings. */

import { randomBytes, scrypt, timingSafeEqual } from "node:crypto";
import type { Audit } from "../../app/access/audit.ts";
import { type InstallerAccess, setFirstLoginTimes } from "../../app/access/installerAccess.ts";
import { noteBackupCodeExposed } from "../../app/access/ownBackupCode.ts";
import { viewingEntry } from "../../app/access/ownerAccess.ts";
import { Turns } from "../../base/turns.ts";
import {
  deviceKeyHash,
  deviceOfHash,
  homeKeyHash,
  type KeyScope,
  keyHash,
  lightKeyHash,
  type OwnerChoices,
  type OwnerFiles,
  type Right,
  scopeOfHash,
} from "../../config/stored/ownerFiles.ts";
import { passphraseWeakness } from "../../config/stored/passphraseWeakness.ts";
import { readRecoveryCode } from "../../core/membership/shortCode.ts";
import type { RemoteAccess, RemoteAccessAnswer } from "../../ports/remoteAccess.ts";
import type { Session, Sessions } from "../access/sessions.ts";
import type { Client } from "../clients.ts";
import { HouseholdError } from "../householdError.ts";
import { Lockout, type Refused } from "../lockout.ts";

/** Passwords are easier to guess than codes, so the lockout is longer. It allows 480 guesses a day. */
const LOCKED_MS = 900_000;
/** Uses 32 MiB and three passes, which takes about a second on a small board. */
const SCRYPT = { N: 2 ** 15, r: 8, p: 3, maxmem: 2 ** 26 } as const;
const SALT_BYTES = 16;
const HASH_BYTES = 32;

/** An authorised client. `name` and `scope` are set for an API key. */
export type Visitor = {
  readonly as: "owner" | "key" | "anybody";
  readonly right: Right;
  readonly name?: string;
  readonly scope?: KeyScope;
  /** Set if the key is valid only for the surplus signal of this device. */
  readonly device?: string;
};

/** `credential` identifies the password that was right, and a session lasts only as long as that one. */
export type OwnerVerdict = Refused | { readonly kind: "open"; readonly credential: string };

/** `code` is the owner code or the recovery code. `recoveryCode` is the next one. */
export type Claim = Readonly<{
  code: string;
  password: string;
  isOpen: boolean;
  recoveryCode: string | null;
  loginTimes?: "always" | "closed" | undefined;
}>;

/** Checks owner codes, passwords, sessions and API keys, and counts failed attempts. */
export class Owner {
  readonly #files: OwnerFiles;
  readonly #sessions: Sessions;
  readonly #remote: RemoteAccess;
  readonly #auditOf: (address: string) => Audit;
  /** Serialises requests, so that concurrent guesses are all counted and no change overwrites another. */
  readonly #turns = new Turns();
  readonly #codeLockout = new Lockout(() => performance.now());
  #passwordLockout = passwordLockout();
  /** Root is asked only once, because anybody can make the web UI ask. */
  #remoteAnswer: Promise<RemoteAccessAnswer> | undefined;
  /** Holds the household's choice until a restart if the disk takes no writes. */
  #hasChosenLoginTimes = false;
  /** True if root has shown that there is nothing to choose. */
  #needsNoQuestion = false;
  #hasTriedToClose = false;

  constructor(
    files: OwnerFiles,
    sessions: Sessions,
    remote: RemoteAccess,
    auditOf: (address: string) => Audit,
  ) {
    this.#files = files;
    this.#sessions = sessions;
    this.#remote = remote;
    this.#auditOf = auditOf;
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
  async visitor(session: Session | null, key: string | undefined): Promise<Visitor | null> {
    const { password, keys, isOpen } = await this.#files.choices();
    if (key !== undefined) {
      const found = keys.find(({ hash }) => hash === keyHash(key) || hash === homeKeyHash(key));
      if (found === undefined) return null;
      return { as: "key", right: found.right, name: found.name, scope: scopeOfHash(found.hash) };
    }
    if (password !== null && session !== null && this.#sessions.isFor(session, password.salt))
      return { as: "owner", right: "change" };
    return isOpen ? { as: "anybody", right: "look" } : null;
  }

  /**
   * Returns the light node that has this key, or null. A light node may read only headers, the membership
   * history and the pointers to records.
   */
  async lightNode(key: string): Promise<Visitor | null> {
    const found = (await this.#files.choices()).keys.find(({ hash }) => hash === lightKeyHash(key));
    return found === undefined ? null : { as: "key", right: "look", name: found.name, scope: "light" };
  }

  /** Returns the controller that holds this device key, or null. */
  async controller(key: string): Promise<Visitor | null> {
    for (const { name, hash } of (await this.#files.choices()).keys) {
      const device = deviceOfHash(hash);
      if (device !== null && hash === deviceKeyHash(key, device))
        return { as: "key", right: "look", name, scope: "device", device };
    }
    return null;
  }

  /** True until the household has chosen, on a computer whose logins it can limit. A first password always asks. */
  async asksLoginTimes(): Promise<boolean> {
    const { password, hasChosenLoginTimes } = await this.#files.choices();
    if (password !== null && (hasChosenLoginTimes || this.#hasChosenLoginTimes)) return false;

    // A failure of root's service must not make the choice for the household.
    this.#remoteAnswer ??= this.#remote("list");
    const answer = await this.#remoteAnswer;
    if (answer.kind !== "done") return answer.kind === "failed";

    // A household whose logins are removed or limited has already decided.
    const { canRemoveLogins, logins, loginTimes } = answer.access;
    if (password === null) return canRemoveLogins;
    this.#needsNoQuestion = !canRemoveLogins || logins.length === 0 || loginTimes.kind !== "always";
    return !this.#needsNoQuestion;
  }

  /** Applies the answer to the question about the logins. Call it inside {@link change}. */
  async answerLoginTimes(
    access: Pick<InstallerAccess, "remote" | "audit">,
    kind: "always" | "closed",
  ): Promise<void> {
    // After root has refused to close the logins, allowing them is the only way to the dashboard.
    const isForced = kind === "always" && this.#hasTriedToClose;
    this.#hasTriedToClose ||= kind === "closed";

    await this.noteLoginTimesChosen((await setFirstLoginTimes(access, kind)) && !isForced);
  }

  /**
   * Ends the question about the logins. Call it inside {@link change}.
   *
   * @param isConfirmed false if root has failed, so that the household had no real choice and is asked at a later visit
   */
  async noteLoginTimesChosen(isConfirmed = true): Promise<void> {
    this.#hasChosenLoginTimes = true;

    // The question precedes every screen, so a full disk must not keep the household from its dashboard.
    await this.#files.choose({ hasChosenLoginTimes: isConfirmed }).catch(() => {});
  }

  /**
   * Sets the password if the one-time owner code or the recovery code is correct. Either is then used up.
   *
   * @throws HouseholdError `PAGE_PASSWORD_WEAK`, `PAGE_CODE_SPENT`, `PAGE_BAD_REQUEST`
   * @throws OwnerError `OWNER_LOGINS_UNCHANGED`
   */
  claim(claim: Claim, { address, remote }: Client): Promise<OwnerVerdict> {
    const { code, password, isOpen, recoveryCode, loginTimes } = claim;
    return this.#turns.take(async () => {
      const before = await this.#files.choices();
      const ownerCode = await this.#files.code();
      const recoveryHash = recoveryCode === null ? null : recoveryHashOf(recoveryCode);
      assertStrong(password);
      const typed = readRecoveryCode(code);
      if (typed === null ? ownerCode === null : before.recoveryHash === null)
        throw new HouseholdError("PAGE_CODE_SPENT");
      const lockout = this.#codeLockout;
      const locked = lockout.activeLockout(remote);
      if (locked !== null) return locked;
      const verdict =
        typed === null && ownerCode !== null
          ? lockout.checkCode(code, ownerCode, remote)
          : lockout.recordAttempt(recoveryHashOf(code) === before.recoveryHash, remote);
      if (verdict.kind !== "open") return this.#failed(verdict, address);

      // The logins go first, because whoever has root could read the new codes.
      if (await this.asksLoginTimes()) {
        if (loginTimes === undefined) throw new HouseholdError("PAGE_BAD_REQUEST");
        await this.answerLoginTimes({ remote: this.#remote, audit: this.#auditOf(address) }, loginTimes);
      }

      const credential = await this.#setPassword(password, { isOpen, recoveryHash });
      const audit = this.#auditOf(address);
      await audit({ action: typed === null ? "password-set" : "password-recovered" });
      if (isOpen !== before.isOpen) await audit(viewingEntry(isOpen));
      return { kind: "open", credential };
    });
  }

  checkPassword(typed: string, client: Client): Promise<OwnerVerdict> {
    return this.#turns.take(async () => {
      const verdict = await this.#checked(typed, client);

      // This spares later visits the wait for root. Only the owner may cause a write.
      if (verdict.kind === "open" && this.#needsNoQuestion && !this.#hasChosenLoginTimes)
        await this.noteLoginTimesChosen();
      return verdict;
    });
  }

  /** @throws HouseholdError `PAGE_PASSWORD_WEAK` */
  changePassword(
    current: string,
    password: string,
    recoveryCode: string,
    client: Client,
  ): Promise<OwnerVerdict> {
    return this.#turns.take(async () => {
      assertStrong(password);
      const recoveryHash = recoveryHashOf(recoveryCode);
      const verdict = await this.#checked(current, client);
      if (verdict.kind !== "open") return verdict;
      // Whoever knew the old password may have set the recovery code, so it changes too.
      const credential = await this.#setPassword(password, { recoveryHash });
      await this.#auditOf(client.address)({ action: "password-changed" });
      return { kind: "open", credential };
    });
  }

  /** @throws HouseholdError `PAGE_BAD_REQUEST` */
  setRecoveryCode(password: string, recoveryCode: string, client: Client): Promise<OwnerVerdict> {
    return this.#turns.take(async () => {
      const recoveryHash = recoveryHashOf(recoveryCode);
      const verdict = await this.#checked(password, client);
      if (verdict.kind !== "open") return verdict;
      await this.#files.choose({ recoveryHash });
      await this.#auditOf(client.address)({ action: "recovery-code-set" });
      return verdict;
    });
  }

  /**
   * Runs a function that writes the owner's files, after all earlier requests have finished. A setup session must start
   * in such a function, because a new password ends only the sessions that exist.
   */
  change<Result>(act: () => Promise<Result>): Promise<Result> {
    return this.#turns.take(act);
  }

  async #checked(typed: string, { address, remote }: Client): Promise<OwnerVerdict> {
    const locked = this.#passwordLockout.activeLockout(remote);
    if (locked !== null) return locked;
    const { password } = await this.#files.choices();
    const isRight =
      password !== null &&
      timingSafeEqual(await stretched(typed, password.salt), Buffer.from(password.hash, "hex"));
    const verdict = this.#passwordLockout.recordAttempt(isRight, remote);
    return verdict.kind === "open"
      ? { kind: "open", credential: password?.salt ?? "" }
      : this.#failed(verdict, address);
  }

  async #failed(verdict: Refused, address: string): Promise<Refused> {
    await this.#auditOf(address)({ action: "sign-in-failed", role: "owner" });
    return verdict;
  }

  /** Returns the new credential. The installer or the old password knows the setup code, so that code ends too. */
  async #setPassword(password: string, others: Partial<OwnerChoices>): Promise<string> {
    const salt = randomBytes(SALT_BYTES).toString("hex");
    const hash = (await stretched(password, salt)).toString("hex");

    // The setup code and its sessions end first, so that no power cut leaves them valid beside the new password.
    await this.#files.renewSetupCode();
    await this.#sessions.end(({ role }) => role === "setup");

    // Until the first password, a setup session could read the backup code.
    if ((await this.#files.choices()).password === null) await noteBackupCodeExposed(this.#files);

    await this.#files.choosePassword({ ...others, password: { salt, hash }, setupReadsFromMs: null });
    await this.#sessions.end(({ role }) => role === "owner");
    this.#passwordLockout = passwordLockout();
    return salt;
  }
}

function assertStrong(password: string): void {
  if (passphraseWeakness(password, "") !== null) throw new HouseholdError("PAGE_PASSWORD_WEAK");
}

/** The code has 80 random bits, so a fast hash protects it. */
function recoveryHashOf(typed: string): string {
  const code = readRecoveryCode(typed);
  if (code === null) throw new HouseholdError("PAGE_BAD_REQUEST");
  return keyHash(code);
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
