/**
 * gossipsub turns neighbours away from a full mesh, since they can go elsewhere. Homes behind routers cannot: each that
 * has called from outside, or through a relay, adds a place.
 */
import type { PeerLink } from "../../../ports/transport.ts";
import { limitsOf, type MeshDegrees } from "../limits.ts";

/** @param links with each other member of the street, null for none @returns the degrees for that moment */
export function meshRoom(links: readonly (PeerLink | null)[]): MeshDegrees {
  const { mesh } = limitsOf(links.length + 1);
  const callers = links.filter((link) => link?.direction === "inbound" && !link.isNear);
  return { ...mesh, Dhi: mesh.Dhi + callers.length };
}
