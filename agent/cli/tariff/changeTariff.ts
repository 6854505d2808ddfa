/** Changes the tariff of a running street: plans the policy, shows it, asks, signs and submits it. */

import type { Command } from "commander";
import type { Signing } from "../../app/admin/signingStreet.ts";
import { planPriceChange } from "../../app/prices/priceChange.ts";
import { readStreetPrices, refuseOldProtocol } from "../../app/prices/streetPrices.ts";
import type { TariffRequest, TariffStreet } from "../../config/policy/tariffRequest.ts";
import type { MemberId } from "../../core/membership/address.ts";
import {
  type ForwardingFlags,
  forwarderOf,
  REGULATOR_KEYS_HELP,
  withForwarding,
} from "../admin/forwarding.ts";
import { regulatorOf, signDecision } from "../admin/signing.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { signingOf } from "../shared/options/authority.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";
import { type CancelFlag, plannedTariff, withStartOptions } from "../shared/prices/priceOptions.ts";
import { planLines } from "../shared/prices/tariffLines.ts";

/** Options that {@link withTariffSigning} adds. */
export type TariffSigningFlags = ForwardingFlags & CancelFlag & { readonly from?: string };

/** Adds the options for the start, and for signing a tariff through a gateway. */
export function withTariffSigning(command: Command): Command {
  return withGateway(withForwarding(withStartOptions(command), REGULATOR_KEYS_HELP)).option(
    "--json",
    "print the result as JSON",
  );
}

/**
 * Applies a request to the street's tariff. It checks the request before it asks for a passphrase.
 *
 * @param requestFor returns the request, given the street with its deployed and waiting policies
 * @param outcome what happens after the transaction is submitted, as a clause in lower case
 * @throws AppError `TARIFF_NEEDS_UPGRADE`, `TARIFF_REFUSED`, and the errors of {@link signDecision}
 */
export async function changeTariff(
  flags: TariffSigningFlags,
  dependencies: CliDependencies,
  requestFor: (street: TariffStreet, signing: Signing) => TariffRequest,
  outcome = "`edso tariff show` lists the current and the scheduled prices",
): Promise<void> {
  const signing = await signingOf(flags, dependencies);
  const { gateway, charter } = signing;
  if (gateway === null) throw new RangeError("a tariff command has no options for offline signing");
  await refuseOldProtocol(gateway);
  const { agent, streetInfo } = gateway;
  const { from, cancelScheduled } = flags;
  const planNow = async () =>
    planPriceChange(agent, await readStreetPrices(agent, signing.context, streetInfo), (street) =>
      plannedTariff({ from, cancelScheduled, ...requestFor(street, signing) }, street, dependencies),
    );
  await planNow();
  const admin = await forwarderOf(signing, flags, "Regulator", dependencies);
  const regulator = await regulatorOf(admin, flags.keys);
  // Entering the passphrase takes time, so the earliest start may have moved.
  const { preview, street, sign } = await planNow();
  const nameOf = (id: MemberId) => charter.members.find(({ address }) => address === id)?.name ?? id;
  await signDecision(admin, {
    content: () => sign(regulator),
    isPrices: true,
    what: `policy ${preview.policy.version}`,
    shown: planLines(preview, { ...street, nameOf }),
    outcome,
  });
}
