/** Receives the backup code encrypted, because a proxy reaches the gateway over plain HTTP. Loaded on demand. */

import { fromHex, toHex } from "../../core/bytes.ts";
import {
  decryptPassphrase,
  PASSPHRASE_SECRET_BYTES,
  passphraseKeyOf,
} from "../../core/membership/sealedPassphrase.ts";

const secret = crypto.getRandomValues(new Uint8Array(PASSPHRASE_SECRET_BYTES));

/** The public key for which the gateway encrypts the code. */
export const phoneKey = toHex(passphraseKeyOf(secret));

export function openCode(sealedCode: string | null): string | null {
  return sealedCode && decryptPassphrase(fromHex(sealedCode), secret);
}
