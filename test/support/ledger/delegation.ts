/** Builds a street's delegation to a region, and the policies of that delegate. */

import { consentSignBytes } from "../../../agent/core/ledger/state/regionState.ts";
import { DELEGATE, type TransactionContent } from "../../../agent/core/ledger/state/transaction.ts";
import { chainIdOf, type GenesisBody } from "../../../agent/core/membership/genesis.ts";
import { type Policy, policySignBytes } from "../../../agent/core/membership/policy.ts";
import { secretKeyOf } from "../streets/memoryStreet.ts";
import { signMessage } from "./fixtureSignatures.ts";
import { keyOf } from "./governedChain.ts";

/** The name of the key of the region's Regulator. Its GridAdmin's key has the name of the signer. */
export const REGIONAL = "regional-regulator";
const CONNECTED = { kind: "connected", url: "https://region.example.org", caPem: null } as const;

export const REVOKING: TransactionContent = { kind: "region", link: { ...CONNECTED, delegates: null } };

/** Returns a delegation to the named keys. `by` names the key that consents. */
export function delegating(
  genesis: GenesisBody,
  { admin = DELEGATE as string, regulator = REGIONAL, by = "regulator" } = {},
): TransactionContent & { readonly kind: "region" } {
  const delegates = { gridAdminKey: keyOf(admin), regulatorKey: keyOf(regulator) };
  const consent = signMessage(secretKeyOf(by), consentSignBytes(chainIdOf(genesis), delegates.regulatorKey));
  return { kind: "region", link: { ...CONNECTED, delegates }, consent };
}

export function delegatedPolicy(
  genesis: GenesisBody,
  policy: Policy,
  key = REGIONAL,
): TransactionContent & { readonly kind: "policy" } {
  const signature = signMessage(secretKeyOf(key), policySignBytes(policy, chainIdOf(genesis)));
  return { kind: "policy", signed: { policy, signature } };
}
