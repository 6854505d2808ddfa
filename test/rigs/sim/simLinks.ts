/**
 * Decides which gateways are connected. As in production, each accepts the members of the next two heights in its own
 * ledger.
 */
import { height } from "../../../agent/core/units.ts";
import type { Gateway } from "./gateway.ts";

/** The roster is known for this many heights after the head. */
const KNOWN_AHEAD = 2;

/** Returns true while both gateways are running and accept each other. */
export function areLinked(one: Gateway, other: Gateway): boolean {
  return letsIn(one, other) && letsIn(other, one);
}

function letsIn(at: Gateway, { options: { member } }: Gateway): boolean {
  if (!at.isUp) return false;
  const { ledger } = at.life;
  const known = ledger.contextAt(height(ledger.state.height + KNOWN_AHEAD));
  return ledger.next.roster.byId.has(member.id) || known.roster.byId.has(member.id);
}
