/**
 * Decrypts the secrets that browsers send, which the Wi-Fi screen and a proxy carry over plain HTTP. Each is accepted once.
 *
 * @source docs/reference/access.md, "Secrets in requests"
 */

import { randomBytes } from "node:crypto";
import type { Context } from "hono";
import { passphraseFor } from "../../api/boundPassphrase.ts";
import { toHex } from "../../core/bytes.ts";
import { hashOf } from "../../core/hash.ts";
import { requestSubject } from "../../core/membership/requestSubject.ts";
import {
  decryptPassphrase,
  PASSPHRASE_SECRET_BYTES,
  passphraseKeyOf,
} from "../../core/membership/sealedPassphrase.ts";
import { PageError } from "../pageError.ts";

/** Anybody can encrypt a text, so the list of used secrets needs a limit. At the limit, a new key voids them all. */
const MAX_USED_SECRETS = 4_096;

export class Secrets {
  readonly #maxUsed: number;
  #key = newKey();

  constructor(maxUsed = MAX_USED_SECRETS) {
    this.#maxUsed = maxUsed;
  }

  /** The public key for which browsers encrypt, in hexadecimal. It is new at every start. */
  get publicKey(): string {
    return this.#key.publicKey;
  }

  /**
   * Decrypts a secret. The caller checks what it is bound to.
   *
   * @param sealed in base64
   * @throws PageError `PAGE_STARTED_ANEW`, `PAGE_SECRET_USED`
   */
  open(sealed: string): string {
    const bytes = Buffer.from(sealed, "base64");
    const { secret, used } = this.#key;
    const text = decryptPassphrase(bytes, secret);
    const hash = hashOf(bytes);
    if (text === null) throw new PageError("PAGE_STARTED_ANEW");
    if (used.has(hash)) throw new PageError("PAGE_SECRET_USED");
    if (used.add(hash).size === this.#maxUsed) this.#key = newKey();
    return text;
  }

  /**
   * Decrypts a field of a validated request.
   *
   * @throws PageError `PAGE_BAD_REQUEST` if the secret is not bound to this request, and the codes of {@link open}
   */
  async field(context: Context, name: string): Promise<string> {
    const body = await context.req.json<Record<string, string>>();
    const text = passphraseFor(requestSubject(context.req.path, name, body), this.open(body[name] ?? ""));
    if (text === null) throw new PageError("PAGE_BAD_REQUEST");
    return text;
  }
}

function newKey() {
  const secret = randomBytes(PASSPHRASE_SECRET_BYTES);
  return { secret, publicKey: toHex(passphraseKeyOf(secret)), used: new Set<string>() };
}
