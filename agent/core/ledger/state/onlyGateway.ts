/** Recognises the state of a street or site that has a single gateway, or a single voter with witnesses. */

import type { MemberId } from "../../membership/address.ts";
import { gatewaysOf } from "../../membership/roster.ts";
import { entitledToVote } from "../../membership/rosterDelta.ts";
import { height } from "../../units.ts";
import { contextAt, contextOfNext, type LedgerContext } from "./context.ts";
import type { LedgerState } from "./state.ts";

/** No chain gets this high, so every known change of the roster is active by then. */
export const FAR_HEIGHT = height(2 ** 32 - 1);

/** Returns the only gateway, or null if the roster has another one now or after its pending changes. */
export function onlyGatewayOf(context: LedgerContext, state: LedgerState): MemberId | null {
  const rosters = [contextOfNext(context, state).roster, contextAt(context, state, FAR_HEIGHT).roster];
  const [first, ...others] = rosters.flatMap(gatewaysOf);
  return first !== undefined && others.every(({ peerId }) => peerId === first.peerId) ? first.id : null;
}

/**
 * Returns the peer ids of the gateways beside `voter`, if all of them are witnesses: they have no meters and no vote,
 * now and after the pending changes. Otherwise it returns none.
 */
export function witnessesOf(context: LedgerContext, state: LedgerState, voter: MemberId): readonly string[] {
  const rosters = [contextOfNext(context, state).roster, contextAt(context, state, FAR_HEIGHT).roster];
  const others = rosters.flatMap(gatewaysOf).filter(({ id }) => id !== voter);
  const isOnlyVoter =
    rosters.every(({ byId }) => byId.get(voter)?.isVoter) && entitledToVote(state.roster).length === 0;
  const areWitnesses = others.every(({ isVoter, meters }) => !isVoter && meters.length === 0);
  return isOnlyVoter && areWitnesses ? [...new Set(others.map(({ peerId }) => peerId))] : [];
}
