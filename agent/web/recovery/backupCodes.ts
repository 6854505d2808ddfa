/** Gives a browser the backup code. A new code is stored only once the browser reports that it shows it. */

import { randomBytes } from "node:crypto";
import type { Audit } from "../../app/access/audit.ts";
import { noteBackupCodeKept, useBackupCode, validBackupCode } from "../../app/access/ownBackupCode.ts";
import { drawBackupCode, storedBackupCode } from "../../app/backup/backupCodeFile.ts";
import { fromHex, toHex } from "../../core/bytes.ts";
import { firstGroupOf } from "../../core/membership/backupCode.ts";
import { encryptPassphrase, PASSPHRASE_SECRET_BYTES } from "../../core/membership/sealedPassphrase.ts";
import { AccountsError } from "../accounts/accountsError.ts";
import type { PageParts } from "../pageParts.ts";

/** Holds the code that was drawn last. */
export class BackupCodes {
  readonly #parts: PageParts;
  #drawn: string | null = null;

  constructor(parts: PageParts) {
    this.#parts = parts;
  }

  /** Returns the code for a sheet. It is a new one if `isNew` is set, or if the stored one is not the household's. */
  async forSheet(isNew: boolean): Promise<string> {
    if (isNew) return this.#draw();
    const { household, recovery } = this.#parts.modules;
    const valid = await validBackupCode(household.files);
    if (valid !== null) return valid;

    // A new code would also end a newer copy that a neighbour holds, which only the household may decide.
    const copies = await recovery
      .agent()
      .ownCopy()
      .catch(() => null);
    return copies?.state === "newer" ? this.forFile() : this.#draw();
  }

  forFile(): string {
    return storedBackupCode(this.#parts.modules.dataDirectory) ?? this.#draw();
  }

  /**
   * Stores the code that a browser shows.
   *
   * @param isKept the household has confirmed that it has the code
   * @throws AccountsError `PAGE_JOB_GONE` if the code has been replaced meanwhile
   */
  shown(codeStart: string, isKept: boolean, audit: Audit): Promise<void> {
    const { files } = this.#parts.modules.household;
    return this.#parts.owner.change(async () => {
      const known = [storedBackupCode(files.dataDirectory), this.#drawn];
      const code = known.findLast((one) => one !== null && firstGroupOf(one) === codeStart);
      if (!code) throw new AccountsError("PAGE_JOB_GONE");

      await useBackupCode({ files, audit }, code);
      if (code === this.#drawn) this.#drawn = null;
      if (isKept) await noteBackupCodeKept(files, code);
    });
  }

  #draw(): string {
    this.#drawn = drawBackupCode();
    return this.#drawn;
  }
}

/** Encrypts a code for the browser that has this key. */
export function sealFor(phoneKey: string, code: string): string {
  return toHex(encryptPassphrase(code, fromHex(phoneKey), randomBytes(PASSPHRASE_SECRET_BYTES)));
}
