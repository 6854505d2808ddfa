/**
 * Creates and hashes the secrets of logins and sessions. Each has 256 random bits and nobody chooses one, so a fast
 * hash protects it as well as a password hash would.
 */
import { createHash, randomBytes } from "node:crypto";

const SECRET_BYTES = 32;

/** Returns a new secret. Its prefix lets people and secret scanners recognise it. */
export function newSecret(): string {
  return `edso_${randomBytes(SECRET_BYTES).toString("hex")}`;
}

/** Returns the form in which the database stores a secret. */
export function hashOfSecret(secret: string): Uint8Array {
  return createHash("sha256").update(secret).digest();
}
