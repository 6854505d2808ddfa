/**
 * The directory of a street: the names, serial numbers and areas that its ledger has only aliases of. An alias is a
 * hash under the street's directory key, so a word proves itself, and nobody without the key can try guesses.
 *
 * @source docs/names.md, "Aliases"
 */

import { hmac } from "@noble/hashes/hmac.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { equalBytes, toHex } from "../bytes.ts";
import { encode } from "../codec.ts";
import { AgentError } from "../errors.ts";

/** A word is to go to the ledger, and the key is not at hand. */
export class DirectoryError extends AgentError<"DIRECTORY_CLOSED"> {}

/** Finds aliases in a text; each is a valid name and a valid serial number. */
export const ALIASES = /\bh-[0-9a-f]{24}\b/g;

/** Of the key, and of a mark. */
export const DIRECTORY_KEY_BYTES = 32;

/** The largest street has 1,200 at a time. */
export const MAX_WORDS = 8_192;

const ALIAS_BYTES = 12;

/** @param key of a directory @param purpose keeps its uses apart @param value any @returns their HMAC-SHA-256 */
export function keyedHash(key: Uint8Array, purpose: string, value: string | Uint8Array): Uint8Array {
  return hmac(sha256, key, encode(["edso directory/1", purpose, value]));
}

/** @param key of a directory @param word any @returns what stands for it on the ledger */
export function aliasOf(key: Uint8Array, word: string): string {
  return `h-${toHex(keyedHash(key, "alias", word).subarray(0, ALIAS_BYTES))}`;
}

/** @param key of a directory @param publicKey of a member @returns what its enrolment has in place of a signature */
export function markOf(key: Uint8Array, publicKey: Uint8Array): Uint8Array {
  return keyedHash(key, "mark", publicKey);
}

/** What one reader knows of it: nothing, until it has the key. No rule of the ledger looks into it. */
export class Directory {
  readonly #founder: { readonly publicKey: Uint8Array; readonly mark: Uint8Array };
  readonly #words = new Map<string, string>();
  readonly #listeners = new Set<() => void>();
  #key: Uint8Array | null = null;

  /** @param publicKey of a member of the genesis @param mark of its enrolment: it tells the right key */
  constructor(publicKey: Uint8Array, mark: Uint8Array) {
    this.#founder = { publicKey, mark };
  }

  get isOpen(): boolean {
    return this.#key !== null;
  }

  /** @throws DirectoryError unless it is open */
  get key(): Uint8Array {
    if (this.#key === null) throw new DirectoryError("DIRECTORY_CLOSED");
    return this.#key;
  }

  get words(): readonly string[] {
    return [...this.#words.values()].sort();
  }

  /** @param key untrusted: any but the street's changes nothing */
  tryKey(key: Uint8Array): void {
    const { publicKey, mark } = this.#founder;
    if (key.length === DIRECTORY_KEY_BYTES && equalBytes(markOf(key, publicKey), mark)) this.#key = key;
  }

  wordOf(alias: string): string | undefined {
    return this.#words.get(alias);
  }

  /** @param words to know from now on @throws DirectoryError unless it is open */
  learn(words: readonly string[]): void {
    const before = this.#words.size;
    for (const word of words)
      if (this.#words.size < MAX_WORDS) this.#words.set(aliasOf(this.key, word), word);
    if (this.#words.size > before) for (const listener of this.#listeners) listener();
  }

  /** @param inUse aliases that are kept in any case; of the others the oldest go once it is more than half full */
  makeRoom(inUse: ReadonlySet<string>): void {
    for (const alias of this.#words.keys())
      if (this.#words.size > MAX_WORDS / 2 && !inUse.has(alias)) this.#words.delete(alias);
  }

  /** @param listener called when words have come @returns stops the calls */
  onChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }
}
