/** Reads from a running gateway what a new policy must fit: the street's policies and its protocol version. */

import type { TariffStreet } from "../../config/policy/tariffRequest.ts";
import { SINCE } from "../../core/membership/contracts.ts";
import type { Signing, SigningGateway } from "../admin/signingStreet.ts";
import { AppError } from "../failures/appError.ts";
import { expectedStreet, isUpgradeSigned, tariffStreetOf } from "./tariffStreet.ts";

/** Returns the street for planning. Policies that are waiting for a block count as deployed. */
export async function tariffStreetAt(
  { context }: Signing,
  { agent, streetInfo }: SigningGateway,
): Promise<TariffStreet> {
  const street = tariffStreetOf(await agent.tariff(), Date.parse((await agent.status()).now));
  return expectedStreet(street, context.genesis, streetInfo);
}

/**
 * Refuses a street whose protocol version has no tariffs, and says which step comes next.
 *
 * @throws AppError `TARIFF_NEEDS_UPGRADE`
 */
export function refuseOldProtocol({ streetInfo: { rules }, waiting }: SigningGateway): void {
  if (rules.inForce.edition >= SINCE.tariffs) return;
  const why = `the street uses protocol version ${rules.inForce.edition}`;
  const isScheduled = isUpgradeSigned(rules.coming, waiting);
  const outdated = [...(rules.known < SINCE.tariffs ? ["this gateway"] : []), ...rules.outdated];
  const update = outdated.length === 0 ? "" : `update edso on ${outdated.join(", ")} and restart it; then `;
  const upgrade = isScheduled ? "" : "run `edso admin upgrade` with the same gateway and key options; then ";
  throw new AppError("TARIFF_NEEDS_UPGRADE", {
    why: isScheduled ? `${why}; the upgrade is signed, but not in force yet` : why,
    fix: `${update}${upgrade}repeat this command once \`edso status\` shows protocol version ${SINCE.tariffs}`,
  });
}
