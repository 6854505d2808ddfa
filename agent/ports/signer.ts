/** Signing with a gateway's own keys, and verification of any signature. */

import type { DirectoryReader } from "../core/membership/sealedDirectory.ts";
import type { Verify } from "../core/signature.ts";

/** Signs with a private key that never leaves the adapter. */
export interface Signer {
  /** The compressed P-256 public key, 33 bytes. */
  readonly publicKey: Uint8Array;
  /**
   * Signs a message, and returns the 64 bytes r‖s with a low s.
   *
   * @param message the domain-separated bytes from core/signature, not yet hashed
   * @throws SignerError
   */
  sign(message: Uint8Array): Promise<Uint8Array>;
}

/** The public parts of a gateway's three keys. */
export type PublicIdentity = Pick<Signer, "publicKey"> & {
  readonly peerId: string;
  /** The X25519 public key, 32 bytes. */
  readonly recordsKey: Uint8Array;
};

/** A gateway's public identity, with the ability to sign and to read the directory. */
export type Identity = PublicIdentity &
  Pick<Signer, "sign"> &
  DirectoryReader & {
    /** For an admin key that has replaced a spare key, this reads what was encrypted for that one. Otherwise it opens nothing. */
    readonly formerKey?: DirectoryReader;
  };

/** Verifies signatures. It gives the same verdicts as the core's verifier, but is faster. */
export interface Verifier {
  readonly verify: Verify;
}

/** A verifier that can also verify in parallel, for asynchronous callers. */
export type BatchVerify = Verify & {
  /**
   * Runs `validate` on the assumption that every signature is valid, while other threads verify them. If one is
   * invalid, it runs `validate` again.
   *
   * @param validate must be pure, so that a wrongly assumed verdict affects nothing but its return value
   * @returns the result of `validate` for the actual verdicts
   */
  readonly together: <Result>(validate: () => Result) => Promise<Result>;
};
