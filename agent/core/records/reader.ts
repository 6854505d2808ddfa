/** Whoever may be granted records: a key that signs requests, and one that content keys are wrapped to. */
import { bech32m } from "@scure/base";
import { fromHex, toHex } from "../bytes.ts";
import { PUBLIC_KEY_BYTES } from "../signature.ts";
import { fieldsOf, hexOf } from "./form.ts";

const PREFIX = "reader";
const RECORDS_KEY_BYTES = 32;
/** Prefix, both keys and checksum. */
const TEXT_LENGTH = 117;
/** 88 bits behind the byte of the sign: nobody makes a second key that begins alike. */
const SHORT_DIGITS = 24;

/** Both public keys in hexadecimal: P-256, compressed, and X25519. */
export type Reader = { readonly key: string; readonly wrapTo: string };

/** Form of {@link Reader.key}. */
export const SIGNING_KEY = hexOf(PUBLIC_KEY_BYTES);

/** Form of {@link Reader.wrapTo}. */
export const WRAPPING_KEY = hexOf(RECORDS_KEY_BYTES);

/** Form of a reader. */
export const READER = fieldsOf<Reader>({ key: SIGNING_KEY, wrapTo: WRAPPING_KEY });

/** @param keys of an enrolment, or of a directory of keys */
export function readerOf(keys: { readonly publicKey: Uint8Array; readonly recordsKey: Uint8Array }): Reader {
  return { key: toHex(keys.publicKey), wrapTo: toHex(keys.recordsKey) };
}

/** @returns `reader1…`, as it is handed to an owner */
export function formatReader({ key, wrapTo }: Reader): string {
  return bech32m.encode(PREFIX, bech32m.toWords(fromHex(key + wrapTo)), TEXT_LENGTH);
}

/** @param text any @returns null unless {@link formatReader} wrote it */
export function parseReader(text: string): Reader | null {
  const decoded = bech32m.decodeUnsafe(text, TEXT_LENGTH);
  const keys = decoded?.prefix === PREFIX ? bech32m.fromWordsUnsafe(decoded.words) : undefined;
  if (keys?.length !== PUBLIC_KEY_BYTES + RECORDS_KEY_BYTES) return null;
  return readerOf({
    publicKey: keys.subarray(0, PUBLIC_KEY_BYTES),
    recordsKey: keys.subarray(PUBLIC_KEY_BYTES),
  });
}

/** @param key of a reader @returns what people compare */
export function fingerprint(key: string): string {
  return key.slice(0, SHORT_DIGITS);
}
