/** A gateway's own keys, and the verification of everybody's signatures. */

import type { DirectoryReader } from "../core/membership/sealedDirectory.ts";
import type { Verify } from "../core/signature.ts";

/** Holds the private key; it never leaves the adapter. */
export interface Signer {
  /** Compressed P-256 key, 33 bytes. */
  readonly publicKey: Uint8Array;
  /**
   * @param message domain-separated bytes of core/signature, not yet hashed
   * @returns r‖s with low s, 64 bytes
   * @throws SignerError
   */
  sign(message: Uint8Array): Promise<Uint8Array>;
}

/** What of a gateway's three keys is public. */
export type PublicIdentity = Pick<Signer, "publicKey"> & {
  readonly peerId: string;
  /** X25519 public key, 32 bytes. */
  readonly recordsKey: Uint8Array;
};

/** A gateway's keys, able to sign. */
export type Identity = PublicIdentity & Pick<Signer, "sign"> & DirectoryReader;

/** Verifies signatures; same verdict as core's, faster. */
export interface Verifier {
  readonly verify: Verify;
}

/** The same for whoever can wait. */
export type BatchVerify = Verify & {
  /**
   * Runs `judge` as if every signature held, while other threads verify them; where one does not, runs it again.
   *
   * @param judge pure: it keeps no verdict but in what it returns
   * @returns what it returns by the true verdicts
   */
  readonly together: <Result>(judge: () => Result) => Promise<Result>;
};
