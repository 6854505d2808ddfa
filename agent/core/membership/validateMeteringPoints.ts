/**
 * Validates changes to a gateway's list of metering points.
 *
 * @source docs/reference/protocol/sites.md, "Metering points"
 */

import { encode } from "../codec.ts";
import { type Refusal, reject } from "../verdict.ts";
import { MAX_MEMBERS } from "./genesis.ts";
import {
  cborMeteringPointsChange,
  type ListedMeteringPoint,
  MAIN_NAME,
  MAX_METERING_POINTS,
  MAX_METERING_POINTS_BYTES,
  type MeteringPointsChange,
  meteringPointsNamedBy,
} from "./meteringPoints.ts";
import { isRoleSet } from "./meterRoles.ts";
import { gatewaysOf, meteringPointsOf, type Roster, type RosterMember } from "./roster.ts";
import { MAX_REMOVED, type RosterDelta } from "./rosterDelta.ts";

/** The codes for a list that has no effect. */
export type MeteringPointsRefusal =
  "POINT_METERS" | "POINTS_TOO_MANY" | "ROSTER_DUPLICATE" | "ROSTER_FULL" | "ROSTER_UNKNOWN_MEMBER";

/** Returns why a change of metering points cannot be applied to the roster, or null if it can. */
export function meteringPointsFault(
  roster: Roster,
  delta: RosterDelta,
  change: MeteringPointsChange,
): Refusal<MeteringPointsRefusal> | null {
  const { gateway, listed, retired } = change;
  if (!gatewaysOf(roster).some(({ id }) => id === gateway)) return reject("ROSTER_UNKNOWN_MEMBER", gateway);
  const unknown = retired.find((id) => roster.byId.get(id)?.point === undefined);
  if (unknown !== undefined) return reject("ROSTER_UNKNOWN_MEMBER", unknown);
  const unfit = listed.find((point) => !hasItsMeters(point));
  if (unfit !== undefined) return reject("POINT_METERS", unfit.name);

  const named = meteringPointsNamedBy(change);
  const others = roster.members.filter(({ id }) => !named.includes(id));
  const claims = [...[...others, ...listed].flatMap(placeClaims), ...named];
  const twice = claims.find((claim, index) => claims.indexOf(claim) !== index);
  if (twice !== undefined) return reject("ROSTER_DUPLICATE", twice);
  const carried = meteringPointsOf({ members: others }, gateway).length + listed.length;
  if (
    carried > MAX_METERING_POINTS ||
    encode(cborMeteringPointsChange(change)).length > MAX_METERING_POINTS_BYTES
  )
    return reject("POINTS_TOO_MANY", `${carried}`);
  const isFull =
    others.length + listed.length > MAX_MEMBERS || delta.removed.length + retired.length > MAX_REMOVED;
  return isFull ? reject("ROSTER_FULL") : null;
}

/**
 * Returns the unique identifiers of a metering point or household that do not involve a key. They are a
 * subset of `claimsOf`.
 */
export function placeClaims({
  name,
  alias,
  meters,
}: Pick<RosterMember, "name" | "alias" | "meters">): readonly string[] {
  return [`name ${alias ?? name}`, ...meters.map(({ serial }) => `meter ${serial}`)];
}

function hasItsMeters({ name, kind, meters }: ListedMeteringPoint): boolean {
  if ((name === MAIN_NAME) !== (kind === "main")) return false;
  if (kind === "main")
    return meters.length <= 1 && meters.every(({ role, fuel }) => role === "grid" && fuel === null);
  const isTwoWayPlant = kind === "plant" && meters.length === 1 && meters[0]?.role === "grid";
  const areFuelled = meters.every(({ role, fuel }) => (fuel !== null) === (role === "generation"));
  return isRoleSet(meters.map(({ role }) => role)) && (areFuelled || isTwoWayPlant);
}
