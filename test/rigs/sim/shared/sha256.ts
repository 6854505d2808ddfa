/** Replaces `@noble/hashes/sha2.js` in the core with SHA-256 from OpenSSL. */
import { digestBytes } from "./quickDigest.ts";

/** Hashes bytes at once, or with `create` piece by piece. */
export const sha256 = Object.assign((bytes: Uint8Array) => digestBytes("sha256", [bytes]), { create });

function create() {
  const parts: Uint8Array[] = [];
  const hasher = {
    update: (part: Uint8Array) => {
      parts.push(part);
      return hasher;
    },
    digest: () => digestBytes("sha256", parts),
  };
  return hasher;
}
