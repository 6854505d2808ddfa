/**
 * The keys of the support tunnel. The installer and each gateway have an X25519 key, and only the two together yield
 * the secret under which that gateway can be found. What one card holds therefore says nothing about another gateway.
 *
 * @source docs/reference/access.md, "SSH from the internet"
 */
import { createPrivateKey, createPublicKey, diffieHellman, generateKeyPairSync } from "node:crypto";

/** The installer's private key, in the installer's folder. */
export const INSTALLER_KEY = "support-key.pem";
/** The installer's public key on a gateway, below `/`. */
export const PACKAGED_SUPPORT_KEY = "usr/lib/edso/support-key.pub";
/** Matches a public key. That of a gateway is its support ID. */
export const SUPPORT_ID = /^[0-9a-f]{64}$/;

/** Returns a new private key in the PEM format. */
export function newSupportKey(): string {
  return `${generateKeyPairSync("x25519").privateKey.export({ type: "pkcs8", format: "pem" })}`;
}

/** Returns the public key of a private key, or null if the text is not a support key. */
export function supportIdOf(pem: string): string | null {
  try {
    const { crv, x = "" } = createPrivateKey(pem).export({ format: "jwk" });
    return crv === "X25519" ? Buffer.from(x, "base64url").toString("hex") : null;
  } catch {
    return null;
  }
}

/** Returns the secret that one side's private key shares with the other side's public key, or null if either is invalid. */
export function tunnelSecretOf(ownPem: string, otherId: string): Uint8Array | null {
  if (!SUPPORT_ID.test(otherId)) return null;

  try {
    const x = Buffer.from(otherId, "hex").toString("base64url");
    const publicKey = createPublicKey({ format: "jwk", key: { kty: "OKP", crv: "X25519", x } });
    return diffieHellman({ privateKey: createPrivateKey(ownPem), publicKey });
  } catch {
    return null;
  }
}
