/** Stands in for `@noble/hashes/sha2.js` in the core: the same SHA-256 from OpenSSL. */
import { createHash, hash } from "node:crypto";
import { shared } from "./sharedWork.ts";

const whole = shared((bytes: Uint8Array): Uint8Array => {
  const digest = hash("sha256", bytes, "buffer");
  return new Uint8Array(digest.buffer, digest.byteOffset, digest.length);
});

/** Of bytes at once, or with `create` piece by piece. */
export const sha256 = Object.assign(whole, { create: () => createHash("sha256") });
