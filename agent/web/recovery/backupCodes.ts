/**
 * Gives a browser the backup code. A new code is stored only once the browser reports that it shows it. One that nobody
 * has asked for waits until the household has kept it, because the neighbours' copies need a code that is on paper.
 */

import { randomBytes } from "node:crypto";
import type { Audit } from "../../app/access/audit.ts";
import {
  noteBackupCodeDrawn,
  noteBackupCodeKept,
  useBackupCode,
  validBackupCode,
} from "../../app/access/ownBackupCode.ts";
import { drawBackupCode, storedBackupCode } from "../../app/backup/backupCodeFile.ts";
import { readCopyLineage } from "../../config/stored/copyLineageFile.ts";
import { fromHex, toHex } from "../../core/bytes.ts";
import { firstGroupOf } from "../../core/membership/backupCode.ts";
import { encryptPassphrase, PASSPHRASE_SECRET_BYTES } from "../../core/membership/sealedPassphrase.ts";
import { HOUR_MS } from "../../core/units.ts";
import { AccountsError } from "../accounts/accountsError.ts";
import type { Owner } from "../owner/owner.ts";
import type { PageModules } from "../pageModules.ts";

/** The time that a household has to find a printer or a pen. */
const KEEPING_MS = HOUR_MS;

/** Identifies the password that a request has presented. It is null while the household has none. */
export type Credential = string | null;

type Parts = { readonly modules: PageModules; readonly owner: Owner; readonly work: Set<object> };
type DrawnCode = { readonly code: string; readonly credential: Credential; readonly isUnasked: boolean };

/** Holds the code that was drawn last. */
export class BackupCodes {
  readonly #parts: Parts;
  #drawn: DrawnCode | null = null;
  #waiting: NodeJS.Timeout | undefined;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** Returns the code for a sheet. It is a new one if `isNew` is set, or if the stored one is not the household's. */
  async forSheet(credential: Credential, isNew: boolean): Promise<string> {
    if (isNew) return this.#draw(credential);
    const { household, dataDirectory } = this.#parts.modules;
    const valid = await validBackupCode(household.files);
    if (valid !== null) return valid;

    const stored = storedBackupCode(dataDirectory);
    if (stored !== null && (await this.#mayLackCopiedFiles())) return stored;
    return this.#draw(credential, { isUnasked: stored !== null });
  }

  forFile(credential: Credential): string {
    return storedBackupCode(this.#parts.modules.dataDirectory) ?? this.#draw(credential);
  }

  /**
   * Stores the code that a browser shows.
   *
   * @param isKept the household has confirmed that it has the code
   * @throws AccountsError `PAGE_JOB_GONE` if the code or the password has been replaced meanwhile
   */
  shown(codeStart: string, isKept: boolean, audit: Audit): Promise<void> {
    const { files } = this.#parts.modules.household;
    return this.#parts.owner.change(async () => {
      // An installer may know a code that was drawn before the present password.
      const credential = (await files.choices()).password?.salt ?? null;
      const drawn = this.#drawn?.credential === credential ? this.#drawn : null;

      const known = [storedBackupCode(files.dataDirectory), drawn?.code ?? null];
      const code = known.findLast((one) => one !== null && firstGroupOf(one) === codeStart);
      if (!code) throw new AccountsError("PAGE_JOB_GONE");
      if (code === drawn?.code && drawn.isUnasked && !isKept) return;

      if (code === drawn?.code) await noteBackupCodeDrawn(files, code);
      await useBackupCode({ files, audit }, code);
      if (code === this.#drawn?.code) this.#hold(null);
      if (isKept) await noteBackupCodeKept(files, code);
    });
  }

  /** Forgets a code that has been drawn but not stored. */
  discardDrawn(): void {
    this.#hold(null);
  }

  /**
   * Returns true if a neighbour's copy has files that this gateway lacks, or may have. A new code would end that copy,
   * which only the household may decide.
   */
  async #mayLackCopiedFiles(): Promise<boolean> {
    const { recovery, dataDirectory } = this.#parts.modules;
    const copies = await recovery
      .agent()
      .ownCopy()
      .catch(() => null);
    if (copies?.state === "newer") return true;

    // After a restore from a downloaded file, the agent takes the statement archives before its first delivery.
    const isFromFile = readCopyLineage(dataDirectory).continuesMs > 0;
    return isFromFile && (copies === null || (copies.state !== "alone" && copies.holders.length === 0));
  }

  #draw(credential: Credential, { isUnasked = false } = {}): string {
    const code = drawBackupCode();
    this.#hold({ code, credential, isUnasked });
    return code;
  }

  #hold(drawn: DrawnCode | null): void {
    this.#drawn = drawn;

    // A phone whose screen is off sends nothing, and the idle web UI would exit and forget the code that it shows.
    const { work } = this.#parts;
    clearTimeout(this.#waiting);
    work.delete(this);
    if (!drawn?.isUnasked) return;
    work.add(this);
    this.#waiting = setTimeout(() => work.delete(this), KEEPING_MS).unref();
  }
}

/** Encrypts a code for the browser that has this key. */
export function sealFor(phoneKey: string, code: string): string {
  return toHex(encryptPassphrase(code, fromHex(phoneKey), randomBytes(PASSPHRASE_SECRET_BYTES)));
}
