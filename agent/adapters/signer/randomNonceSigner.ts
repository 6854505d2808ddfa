/**
 * A fast signer that uses only OpenSSL, for generating simulated histories with millions of readings. Its
 * nonces are random, so no agent uses it.
 */

import { createECDH, createPrivateKey, sign } from "node:crypto";
import { withLowS } from "../../core/signature.ts";
import type { Signer } from "../../ports/signer.ts";

/** Returns a signer for a 32-byte P-256 secret key. */
export function randomNonceSigner(secretKey: Uint8Array): Signer {
  const pair = createECDH("prime256v1");
  pair.setPrivateKey(secretKey);

  // Node imports a raw secret key only as a JWK, which also needs the coordinates of the public key.
  const text = (part: Uint8Array) => Buffer.from(part).toString("base64url");
  const point = pair.getPublicKey();
  const key = createPrivateKey({
    format: "jwk",
    key: {
      kty: "EC",
      crv: "P-256",
      d: text(secretKey),
      x: text(point.subarray(1, 33)),
      y: text(point.subarray(33)),
    },
  });

  const publicKey = Uint8Array.from(pair.getPublicKey(null, "compressed"));
  return {
    publicKey,
    sign: async (message) => withLowS(sign("sha256", message, { key, dsaEncoding: "ieee-p1363" })),
  };
}
