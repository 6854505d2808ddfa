/**
 * Words of a directory as an encrypted record, with the key wrapped to readers who have none yet. Nonce and sender's key
 * follow from the directory's key: the same words for the same readers are the same bytes.
 *
 * @source docs/names.md, "The directory"; SEC 1 v2, section 5.1 (ECIES); RFC 5869 (HKDF)
 */

import { p256 } from "@noble/curves/nist.js";
import { hkdf } from "@noble/hashes/hkdf.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { equalBytes } from "../bytes.ts";
import { bytes, decode, encode, list, nullable, tuple } from "../codec.ts";
import { seal, unseal } from "../sealing.ts";
import { isPublicKey, PUBLIC_KEY_BYTES, publicKeyOf } from "../signature.ts";
import { aliasesIn, type WithDirectory } from "./aliases.ts";
import { DIRECTORY_KEY_BYTES, type Directory, keyedHash, MAX_WORDS } from "./directory.ts";
import { MAX_ENCLOSURE_BYTES } from "./enclosure.ts";
import { meterSerial } from "./enrolment.ts";

/** Whoever a key can be wrapped to: the holder of a P-256 key. */
export type DirectoryReader = {
  /** @param publicKey a point of the curve @returns what only the two share (ECDH) */
  agree(publicKey: Uint8Array): Uint8Array;
};

const PURPOSE = encode("edso directory/1");
/** Members, the GridAdmin, and whom a copy of the genesis was handed on to. */
const MAX_READERS = 512;

const recordDecoder = tuple(
  nullable(bytes(PUBLIC_KEY_BYTES)),
  list(bytes(DIRECTORY_KEY_BYTES), MAX_READERS),
  bytes(0, MAX_ENCLOSURE_BYTES),
);

/** @param secretKey P-256 @returns its holder */
export function readerOf(secretKey: Uint8Array): DirectoryReader {
  return { agree: (publicKey) => p256.getSharedSecret(secretKey, publicKey) };
}

/** @param key of the directory @param words any of it @param readers P-256 keys that are given the key @returns the record */
export function sealDirectory(
  key: Uint8Array,
  words: readonly string[],
  readers: readonly Uint8Array[] = [],
): Uint8Array {
  const plain = encode(words);
  const box = seal(plain, contentKey(key), PURPOSE, keyedHash(key, "nonce", plain));
  return withReaders(encode([null, [], box]), key, readers);
}

/** @param sealed a record @param key of its directory @param readers to be given the key, too @returns the record for them */
export function withReaders(sealed: Uint8Array, key: Uint8Array, readers: readonly Uint8Array[]): Uint8Array {
  const read = decode(sealed, recordDecoder, MAX_ENCLOSURE_BYTES);
  if (read.kind !== "accept" || readers.length === 0) return sealed;
  const [, before, box] = read.value;
  // With this first byte, any others make a private key.
  const secret = keyedHash(key, "sender", "").with(0, 1);
  const sender = publicKeyOf(secret);
  const added = readers
    .filter(isPublicKey)
    .map((reader) => padded(key, readerOf(secret).agree(reader), sender))
    .filter((wrap) => !before.some((other) => equalBytes(other, wrap)));
  return encode([sender, [...before, ...added].slice(0, MAX_READERS), box]);
}

/**
 * @param directory is open afterwards where the record has the key for this reader
 * @param sealed untrusted
 * @param reader absent where no private key is at hand
 * @returns the words of the record, not learnt yet; none when it is another street's, for others, or changed
 */
export function wordsIn(
  directory: Directory,
  sealed: Uint8Array,
  reader?: DirectoryReader,
): readonly string[] {
  const read = decode(sealed, recordDecoder, MAX_ENCLOSURE_BYTES);
  if (read.kind !== "accept") return [];
  const [sender, wraps, box] = read.value;
  if (!directory.isOpen && reader !== undefined && sender !== null && isPublicKey(sender)) {
    const shared = reader.agree(sender);
    for (const wrap of wraps) directory.tryKey(padded(wrap, shared, sender));
  }
  const plain = directory.isOpen ? unseal(box, contentKey(directory.key), PURPOSE) : null;
  const words = plain && decode(plain, list(meterSerial, MAX_WORDS), MAX_ENCLOSURE_BYTES);
  return words?.kind === "accept" ? words.value : [];
}

/** As {@link wordsIn}, and learns every word; nothing happens without a directory or a record. */
export function learnSealed(
  { directory }: WithDirectory,
  sealed: Uint8Array | null | undefined,
  reader?: DirectoryReader,
): void {
  if (sealed) directory?.learn(wordsIn(directory, sealed, reader));
}

/** @param street any @param stated for its ledger @returns the record of the words that it has aliases of; null for none */
export function sealWordsOf({ directory }: WithDirectory, stated: unknown): Uint8Array | null {
  const words = aliasesIn(stated).flatMap((alias) => directory?.wordOf(alias) ?? []);
  return directory === undefined || words.length === 0 ? null : sealDirectory(directory.key, words);
}

function contentKey(key: Uint8Array): Uint8Array {
  return keyedHash(key, "content", "");
}

function padded(key: Uint8Array, shared: Uint8Array, sender: Uint8Array): Uint8Array {
  const pad = hkdf(sha256, shared, sender, PURPOSE, DIRECTORY_KEY_BYTES);
  return pad.map((byte, at) => byte ^ (key[at] ?? 0));
}
