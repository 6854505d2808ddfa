/** Signs a policy, and gives the size that it then has. */

import { encode } from "../../core/codec.ts";
import { MAX_TRANSACTION_BYTES } from "../../core/ledger/state/transaction.ts";
import {
  cborSignedPolicy,
  type Policy,
  policySignBytes,
  type SignedPolicy,
} from "../../core/membership/policy.ts";
import { SIGNATURE_BYTES } from "../../core/signature.ts";
import type { Signer } from "../../ports/signer.ts";

/** The bytes that a transaction adds to a signed policy: signer, sequence number, kind and signature. */
const TRANSACTION_OVERHEAD_BYTES = 128;

/** The largest signed policy that fits into a transaction. */
export const MAX_POLICY_BYTES = MAX_TRANSACTION_BYTES - TRANSACTION_OVERHEAD_BYTES;

/** Returns the encoded size of a policy once it is signed. */
export function signedBytes(policy: Policy): number {
  return encode(cborSignedPolicy({ policy, signature: new Uint8Array(SIGNATURE_BYTES) })).length;
}

/** Signs a policy with the Regulator's key. */
export async function signPolicy(regulator: Pick<Signer, "sign">, policy: Policy): Promise<SignedPolicy> {
  return { policy, signature: await regulator.sign(policySignBytes(policy)) };
}
