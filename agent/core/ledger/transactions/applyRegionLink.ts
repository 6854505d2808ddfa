/**
 * Applies the GridAdmin's decision on uploads, and grants or revokes a delegation.
 *
 * @source docs/reference/protocol/delegation.md, "The link"
 */

import { equalBytes } from "../../bytes.ts";
import { chainIdOf } from "../../membership/genesis.ts";
import { isPublicKey } from "../../signature.ts";
import { accept, reject, type Verdict } from "../../verdict.ts";
import type { LedgerContext } from "../state/context.ts";
import {
  consentSignBytes,
  delegatesIn,
  delegatesOf,
  MAX_CONSENTS,
  type RegionFacts,
  type RegionLink,
} from "../state/regionState.ts";
import type { LedgerState } from "../state/state.ts";
import { holderOf } from "../state/successions.ts";
import type { ContentOf } from "../state/transactionKinds.ts";

/** The reasons for which a `region` transaction has no effect. */
export type RegionLinkRefusal = "REGION_LINK_CONSENT" | "REGION_LINK_KEY";

/** Returns true if a link delegates to a Regulator key that is not delegated at present. */
export function needsConsent(state: RegionFacts, link: RegionLink | null): boolean {
  const wanted = delegatesIn(link);
  const current = delegatesOf(state);
  return wanted !== null && (current === null || !equalBytes(current.regulatorKey, wanted.regulatorKey));
}

/** Replaces the link. One without delegates always takes effect, so nothing can prevent a revocation. */
export function applyRegionLink(
  { genesis, roster, voters }: LedgerContext,
  state: LedgerState,
  { link, consent }: ContentOf<"region">,
): Verdict<LedgerState, RegionLinkRefusal> {
  const delegates = delegatesIn(link);
  const consents = state.region?.consents ?? [];
  const linked = accept({ ...state, region: { link, consents } });
  if (delegates === null) return linked;
  const { gridAdminKey, regulatorKey } = delegates;
  if (![gridAdminKey, regulatorKey].every(isPublicKey))
    return reject("REGION_LINK_KEY", "it is not a public key");
  const holder = roster.members.find(({ publicKey }) =>
    [gridAdminKey, regulatorKey].some((key) => equalBytes(key, publicKey)),
  );
  if (holder !== undefined) return reject("REGION_LINK_KEY", `it is the key of ${holder.name}`);
  if (!needsConsent(state, link)) return linked;
  const message = consentSignBytes(chainIdOf(genesis), regulatorKey);
  if (consent === undefined || !voters.verify(holderOf(genesis, state, "regulator"), message, consent))
    return reject("REGION_LINK_CONSENT");
  if (consents.some((known) => equalBytes(known.regulatorKey, regulatorKey))) return linked;
  if (consents.length >= MAX_CONSENTS)
    return reject("REGION_LINK_KEY", `the street has delegated to ${MAX_CONSENTS} keys already`);
  return accept({
    ...state,
    region: { link, consents: [...consents, { regulatorKey, signature: consent }] },
  });
}
