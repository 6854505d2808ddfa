/**
 * The 24 words of a spare admin key, and the secret keys that they stand for.
 *
 * @source docs/reference/protocol/versions.md, "The words of a spare key"; BIP-39; RFC 5869 (HKDF); FIPS 186-5, A.2.1
 */

import { p256 } from "@noble/curves/nist.js";
import { bytesToNumberBE, numberToBytesBE } from "@noble/curves/utils.js";
import { hkdf } from "@noble/hashes/hkdf.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { entropyToMnemonic, mnemonicToEntropy, validateMnemonic } from "@scure/bip39";
import { wordlist } from "@scure/bip39/wordlists/english.js";

export const SPARE_WORD_COUNT = 24;
export const SPARE_ENTROPY_BYTES = 32;

const SECRET_BYTES = 32;
/** The 16 extra bytes make the bias of the reduction negligible. */
const UNREDUCED_BYTES = 48;

/** Why typed words are no key. It never contains a word, so it may be logged. `position` counts from 1. */
export type WordsMistake =
  | { readonly kind: "count"; readonly count: number }
  | { readonly kind: "unknown-word"; readonly position: number }
  | { readonly kind: "checksum" };

export type ReadWords = { readonly kind: "words"; readonly words: readonly string[] } | WordsMistake;

/** Returns the words for {@link SPARE_ENTROPY_BYTES} random bytes. */
export function spareWordsOf(entropy: Uint8Array): readonly string[] {
  return entropyToMnemonic(entropy, wordlist).split(" ");
}

/** Reads words in any case and with any separators. If each has its number, they may come in any order. */
export function readSpareWords(typed: string): ReadWords {
  const words = inNumberedOrder(typed.normalize("NFKC").toLowerCase());

  // A word that was split or joined also changes the count, and its position is the more useful answer.
  const unknown = words.findIndex((word) => !wordlist.includes(word));
  if (unknown >= 0) return { kind: "unknown-word", position: unknown + 1 };
  if (words.length !== SPARE_WORD_COUNT) return { kind: "count", count: words.length };
  return validateMnemonic(words.join(" "), wordlist) ? { kind: "words", words } : { kind: "checksum" };
}

/** Derives the three secret keys of a key directory from valid words. */
export function spareSecretsOf(
  words: readonly string[],
): Readonly<Record<"ledger" | "transport" | "records", Uint8Array>> {
  const entropy = mnemonicToEntropy(words.join(" "), wordlist);
  const derive = (name: string, length: number) =>
    hkdf(sha256, entropy, undefined, new TextEncoder().encode(`edso spare key/1 ${name}`), length);

  const scalar = (bytesToNumberBE(derive("ledger", UNREDUCED_BYTES)) % (p256.Point.Fn.ORDER - 1n)) + 1n;
  return {
    ledger: numberToBytesBE(scalar, SECRET_BYTES),
    transport: derive("transport", SECRET_BYTES),
    records: derive("records", SECRET_BYTES),
  };
}

/** The words are printed in columns, which some people copy row by row. */
function inNumberedOrder(text: string): readonly string[] {
  const found = [...text.matchAll(/(?:(\d{1,2})[^\p{L}\d]{0,8})?(\p{L}+)/gu)].map(
    ([, number, word = ""]) => ({
      number: Number(number),
      word,
    }),
  );
  const sorted = [...found].sort((one, other) => one.number - other.number);
  return (sorted.every(({ number }, at) => number === at + 1) ? sorted : found).map(({ word }) => word);
}
