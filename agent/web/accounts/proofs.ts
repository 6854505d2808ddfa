/** Checks the password or the key that confirms a change on a gateway. */

import type { Context } from "hono";
import { passphraseFor } from "../../api/boundPassphrase.ts";
import type { Audit } from "../../app/access/audit.ts";
import { hasStoredAdminKeys } from "../../config/stored/siteFiles.ts";
import type { Identity } from "../../ports/signer.ts";
import { auditOf } from "../access/visitors.ts";
import { type Client, clientOf } from "../clients.ts";
import { codeOf } from "../pageError.ts";
import type { PageModules } from "../pageModules.ts";
import type { PageParts } from "../pageParts.ts";
import { AccountsError } from "./accountsError.ts";
import type { CommitRequest } from "./accountsRequests.ts";

/** What a request has proved. Anybody can make a key file, so only a signature on the ledger proves its key. */
export type Proof =
  { readonly kind: "none" | "password" } | { readonly kind: "key"; readonly admin: Identity };

type OpenKeyFile = (sealed: Uint8Array, passphrase: string) => Promise<Identity>;
type GivenSecret = {
  readonly secret: string;
  readonly sealedKey: string | undefined;
  readonly isWords?: boolean | undefined;
};
type Signer = "password" | "key-file";

/** The error codes of a stored admin key that is damaged or has been replaced. */
const UNUSABLE_KEY = /^(ADMIN_|FOUNDING_)?KEY_/;

/** Says what confirms a signature on this gateway. The password is enough only if the stored key can sign. */
export async function signerOn({ accounts, dataDirectory }: PageModules): Promise<Signer> {
  if (!hasStoredAdminKeys(dataDirectory)) return "key-file";
  try {
    await accounts.storedAdmin();
    return "password";
  } catch (error) {
    return UNUSABLE_KEY.test(codeOf(error)) ? "key-file" : "password";
  }
}

export class Proofs {
  readonly #parts: PageParts;
  readonly #openKeyFile: OpenKeyFile;

  /** @param openKeyFile by default, it accepts only the GridAdmin's current key */
  constructor(parts: PageParts, openKeyFile?: OpenKeyFile) {
    this.#parts = parts;
    this.#openKeyFile = openKeyFile ?? ((sealed, typed) => parts.modules.prices.openAdmin(sealed, typed));
  }

  /** @throws AccountsError `PAGE_REVIEW_OUTDATED`, `PAGE_PASSWORD_WRONG`, `PAGE_DOOR_CLOSED` */
  async proofOf({ secret, sealedKey, digest, attempt }: CommitRequest, client: Client): Promise<Proof> {
    if (secret === undefined) return { kind: "none" };
    return this.proofFor(`${digest} ${attempt}`, { secret, sealedKey }, client);
  }

  /**
   * Checks a secret that is bound to `subject`. It is a spare key's words, the passphrase of `sealedKey`, or else the
   * owner's password.
   *
   * @throws as {@link proofOf} does
   */
  proofFor(subject: string, { secret, sealedKey, isWords }: GivenSecret, client: Client): Promise<Proof> {
    const { installer, modules } = this.#parts;
    return installer.withSecret(secret, async (bound): Promise<Proof> => {
      const typed = passphraseFor(subject, bound);
      if (typed === null) throw new AccountsError("PAGE_REVIEW_OUTDATED");
      if (isWords === true) {
        const { secretsOfWords } = await import("../../app/admin/spareKey.ts");
        return { kind: "key", admin: await modules.recovery.identityOf(secretsOfWords(typed)) };
      }
      if (sealedKey !== undefined)
        return {
          kind: "key",
          admin: await this.#openKeyFile(Buffer.from(sealedKey, "base64"), typed),
        };
      await this.#assertPassword(typed, client);
      return { kind: "password" };
    });
  }

  /**
   * Decrypts a secret of a request whose field `password` has the owner's password.
   *
   * @throws AccountsError `PAGE_PASSWORD_WRONG`, `PAGE_DOOR_CLOSED`; PageError
   */
  async confirmedSecret(context: Context, name: string): Promise<string> {
    const { secrets } = this.#parts;
    await this.#assertPassword(await secrets.field(context, "password"), clientOf(context));
    return secrets.field(context, name);
  }

  signer(): Promise<Signer> {
    return signerOn(this.#parts.modules);
  }

  auditOf(context: Context): Audit {
    return auditOf(context, this.#parts);
  }

  async #assertPassword(typed: string, client: Client): Promise<void> {
    const verdict = await this.#parts.owner.checkPassword(typed, client);
    if (verdict.kind === "open") return;
    throw verdict.kind === "wrong"
      ? new AccountsError("PAGE_PASSWORD_WRONG", { triesLeft: verdict.triesLeft })
      : new AccountsError("PAGE_DOOR_CLOSED", { seconds: verdict.seconds });
  }

  async adminOf(proof: Proof): Promise<Identity> {
    const { accounts, dataDirectory } = this.#parts.modules;
    if (proof.kind === "key") return proof.admin;
    if (proof.kind === "password" && hasStoredAdminKeys(dataDirectory)) return accounts.storedAdmin();
    throw new AccountsError("PAGE_BAD_REQUEST");
  }
}
