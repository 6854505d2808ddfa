/**
 * gossipsub turns neighbours away from a full mesh, since they can go elsewhere. Homes behind routers cannot: each that
 * has called from outside, or through a relay, adds a place.
 */
import type { PeerLink } from "../../ports/transport.ts";

/** @param bounds that gossipsub reads at each heartbeat @returns what follows the links of a moment */
export function meshRoom(bounds: { Dhi: number }): (links: readonly (PeerLink | null)[]) => void {
  const usual = bounds.Dhi;
  return (links) => {
    bounds.Dhi = usual + links.filter((link) => link?.direction === "inbound" && !link.isNear).length;
  };
}
