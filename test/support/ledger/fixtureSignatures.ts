/**
 * Signs the tests' fixtures quickly. The results are the same bytes as those of core/signature.ts, whose
 * point multiplication in JavaScript would take a quarter of the tests' CPU time.
 */
import { createECDH } from "node:crypto";
import { nodeVerifier } from "../../../agent/adapters/signer/nodeVerifier.ts";
import { signingWith } from "../../../agent/core/signature.ts";
import { rememberedVerify } from "./rememberedVerify.ts";

const curve = createECDH("prime256v1");

/** Signs deterministically, as a gateway does. */
export const signMessage = signingWith((scalar) => pointOf(scalar, "uncompressed"));

/** Verifies as a gateway does. The gateways of a street in one process check each signature only once between them. */
export const verifyOnce = rememberedVerify(nodeVerifier().verify);

/** Returns the compressed public key of a secret key. */
export function publicKeyOf(secretKey: Uint8Array): Uint8Array {
  return pointOf(secretKey, "compressed");
}

function pointOf(scalar: Uint8Array, format: "compressed" | "uncompressed"): Uint8Array {
  curve.setPrivateKey(scalar);
  return Uint8Array.from(curve.getPublicKey(null, format));
}
