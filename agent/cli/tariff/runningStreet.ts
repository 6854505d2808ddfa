/** Reads from a running gateway what a new policy must fit: the street's policies and its protocol version. */
import type { TariffStreet } from "../../config/policy/tariffRequest.ts";
import { tariffStreetOf } from "../../config/policy/tariffStreet.ts";
import { SINCE } from "../../core/membership/contracts.ts";
import { CliError } from "../failures/cliError.ts";
import type { Signing, SigningGateway } from "../options/authority.ts";

/** Returns the street for planning. Policies that are waiting for a block count as deployed. */
export async function tariffStreetAt(
  { context }: Signing,
  { agent, waiting }: SigningGateway,
): Promise<TariffStreet> {
  const street = tariffStreetOf(await agent.tariff(), Date.parse((await agent.status()).now));
  const deployed = [...street.deployed];
  for (const { content } of waiting) {
    const next = 1 + Math.max(0, ...deployed.map(({ version }) => version));
    if (content.kind === "policy" && content.signed.policy.version === next)
      deployed.push(content.signed.policy);
  }
  // A new site has no metering points yet, but its first gateway has no meters of its own.
  const isNewSite = context.genesis.members.every(({ body }) => body.meters.length === 0);
  return { ...street, isSite: street.isSite || isNewSite, deployed };
}

/**
 * Refuses a street whose protocol version has no tariffs, and says which step comes next.
 *
 * @throws CliError `TARIFF_NEEDS_UPGRADE`
 */
export function refuseOldProtocol({ streetInfo: { rules }, waiting }: SigningGateway): void {
  if (rules.inForce.edition >= SINCE.tariffs) return;
  const why = `the street uses protocol version ${rules.inForce.edition}`;
  const isScheduled =
    (rules.coming?.edition ?? 0) >= SINCE.tariffs ||
    waiting.some(({ content }) => content.kind === "rules" && content.edition >= SINCE.tariffs);
  const outdated = [...(rules.known < SINCE.tariffs ? ["this gateway"] : []), ...rules.outdated];
  const update = outdated.length === 0 ? "" : `update edso on ${outdated.join(", ")} and restart it; then `;
  const upgrade = isScheduled ? "" : "run `edso admin upgrade` with the same gateway and key options; then ";
  throw new CliError("TARIFF_NEEDS_UPGRADE", {
    why: isScheduled ? `${why}; the upgrade is signed, but not in force yet` : why,
    fix: `${update}${upgrade}repeat this command once \`edso status\` shows protocol version ${SINCE.tariffs}`,
  });
}
