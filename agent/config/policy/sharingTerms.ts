/** Turns a request's answer about sharing into the terms of a tariff, with the credit limits that go with them. */

import { SINCE } from "../../core/membership/contracts.ts";
import { NO_CREDIT_LIMIT, type Policy } from "../../core/membership/policy.ts";
import { choiceOf, impliedPayer, isCommunity } from "../../core/membership/sharing.ts";
import type { PolicyTariff, SupplierPayer } from "../../core/membership/tariff.ts";
import { microCoins, pricePerKwh } from "../../core/units.ts";
import { defaultCreditLimit } from "./tariffLimits.ts";
import { TariffRefused, type TariffRequest, type TariffStreet, typedCharge } from "./tariffRequest.ts";

/** A community's payments do not reach the ledger, so any limit would exclude every buyer in the end. */
export const NO_CREDIT_LIMITS = { creditLimit: NO_CREDIT_LIMIT, creditLimits: [] } as const;

/**
 * Returns who pays the supplier, and the community's terms. What the request leaves out is kept from `before`.
 *
 * @throws TariffRefused
 */
export function sharingTerms(
  request: TariffRequest,
  street: TariffStreet,
  before: Policy | undefined,
  currency: string,
): Pick<PolicyTariff, "supplierPaidBy" | "community"> {
  const supplierPaidBy = payerOf(request, street, before);
  const sharing = request.sharing ?? (supplierPaidBy === "homes" ? choiceOf(before?.tariff) : "joint");
  const charge = typedCharge(request, "networkCharge", currency);
  if (!isCommunity(sharing)) {
    if (charge === undefined) return { supplierPaidBy };
    const says =
      "only a registered or unregistered community has one; a charge that the street collects is a fee";
    throw new TariffRefused("networkCharge", "conflicts", says);
  }
  if (!hasCommunities(street)) {
    const says = `"${sharing}" needs protocol version ${SINCE.communities}, but the street uses version ${street.protocolVersion}`;
    throw new TariffRefused("sharing", "needs-upgrade", says);
  }
  const networkCharge = pricePerKwh(charge ?? before?.tariff?.community?.networkCharge ?? 0n);
  return { supplierPaidBy, community: { isRegistered: sharing === "registered", networkCharge } };
}

/** Returns true if a street's protocol version can record whether it is registered. */
export function hasCommunities({ protocolVersion }: Pick<TariffStreet, "protocolVersion">): boolean {
  return protocolVersion === undefined || protocolVersion >= SINCE.communities;
}

/**
 * Returns the credit limits under a tariff. A street that stops being a community stays without a limit until it
 * names one, because its balances still include trades that were paid outside the ledger.
 *
 * @throws TariffRefused
 */
export function creditLimitsOf(
  request: TariffRequest,
  tariff: PolicyTariff,
  before: Policy | undefined,
): Pick<Policy, "creditLimit" | "creditLimits"> {
  const typed = typedCharge(request, "creditLimit", tariff.currency);
  if (tariff.community === undefined) {
    const creditLimit = microCoins(typed ?? before?.creditLimit ?? defaultCreditLimit(tariff));
    return { creditLimit, creditLimits: before?.creditLimits ?? [] };
  }
  if (typed === undefined) return NO_CREDIT_LIMITS;
  const says =
    "a registered or unregistered community has no credit limit, because its payments do not reach the ledger";
  throw new TariffRefused("creditLimit", "conflicts", says);
}

/** A street that had prices keeps its choice. Without a tariff, its balances included the supplier's energy. */
function payerOf(
  { supplierPaidBy, sharing }: TariffRequest,
  street: TariffStreet,
  before: Policy | undefined,
): SupplierPayer {
  if (sharing !== undefined && street.mode === "islanded")
    throw new TariffRefused("sharing", "conflicts", "an islanded street has no supplier");
  const payer = sharing === undefined ? supplierPaidBy : impliedPayer(sharing);
  if (supplierPaidBy !== undefined && supplierPaidBy !== payer)
    throw new TariffRefused(
      "sharing",
      "conflicts",
      `with "${sharing}", the supplier is paid by the ${payer}`,
    );
  if (street.isSite && payer === "homes")
    throw new TariffRefused(
      sharing === undefined ? "supplierPaidBy" : "sharing",
      "site-pays-jointly",
      "the flats of a site share one connection, so the site pays the supplier",
    );
  if (street.isSite) return "street";
  return payer ?? (before === undefined ? "homes" : (before.tariff?.supplierPaidBy ?? "street"));
}
