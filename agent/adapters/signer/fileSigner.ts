/** The signer of a gateway whose ledger key lies in a file: the secret stays in this closure. */
import { createECDH, type ECDH } from "node:crypto";
import { isSecretKey, signingWith } from "../../core/signature.ts";
import type { Signer } from "../../ports/signer.ts";
import { SignerError } from "./signerError.ts";

const signMessage = signingWith((scalar) => pairOf(scalar).getPublicKey());

/**
 * Signs with a P-256 secret, deterministically (RFC 6979) and with low s.
 *
 * @param secretKey 32 bytes, in [1, n); copied
 * @returns the signer
 * @throws SignerError `SIGNER_SECRET_RANGE`
 */
export function openSigner(secretKey: Uint8Array): Signer {
  const secret = Uint8Array.from(secretKey);
  if (!isSecretKey(secret)) throw new SignerError("SIGNER_SECRET_RANGE", { lengthBytes: secret.length });
  const publicKey = Uint8Array.from(pairOf(secret).getPublicKey(null, "compressed"));
  return {
    publicKey,
    async sign(message) {
      return signMessage(secret, message);
    },
  };
}

/** OpenSSL's own signatures are random, so it only multiplies. */
function pairOf(scalar: Uint8Array): ECDH {
  const pair = createECDH("prime256v1");
  pair.setPrivateKey(scalar);
  return pair;
}
