/** Makes the same spare key for the same name. */
import { createHash } from "node:crypto";
import { toHex } from "../../../agent/core/bytes.ts";
import { spareSecretsOf, spareWordsOf } from "../../../agent/core/membership/spareWords.ts";
import { publicKeyOf } from "../../../agent/core/signature.ts";

export function spareKeyOf(name: string): { readonly words: string; readonly publicKey: string } {
  const words = spareWordsOf(createHash("sha256").update(name).digest());
  return { words: words.join(" "), publicKey: toHex(publicKeyOf(spareSecretsOf(words).ledger)) };
}
