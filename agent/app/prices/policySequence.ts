/** Checks how the policies of a file follow those of a running street, before anything is signed. */

import { payerOfFile } from "../../config/policy/compileTariff.ts";
import type { PolicyFile } from "../../config/policy/policySchema.ts";
import { hasCommunities } from "../../config/policy/sharingTerms.ts";
import type { TariffRequest, TariffStreet } from "../../config/policy/tariffRequest.ts";
import { newestTariff, sortedByStart } from "../../core/market/policy.ts";
import { SINCE } from "../../core/membership/contracts.ts";
import { defaultKeepDays, KEEP_DAYS } from "../../core/membership/keepDays.ts";
import type { Policy } from "../../core/membership/policy.ts";
import { choiceOf, isCommunity } from "../../core/membership/sharing.ts";
import type { Signing } from "../admin/signingStreet.ts";
import { AppError } from "../failures/appError.ts";
import { keepDaysFor } from "./planTariff.ts";
import { readStreetPrices, refuseOldProtocol } from "./streetPrices.ts";
import { cancelledBy, followerWarnings, moneyWarnings } from "./tariffWarnings.ts";

/**
 * Refuses a policy file that cannot follow the street's policies, and names the line to change.
 *
 * @throws AppError `POLICY_REFUSED`, `TARIFF_NEEDS_UPGRADE`
 */
export async function refuseOutOfSequence(path: string, file: PolicyFile, signing: Signing): Promise<void> {
  const { gateway } = signing;
  if (gateway === null) return;
  if (file.currency !== undefined) await refuseOldProtocol(gateway);

  const street = await replaceable(signing, file.currency !== undefined);
  if (street === null) return;
  const { deployed, mode, isSite } = street;
  const current = newestTariff(deployed);
  const next = 1 + Math.max(0, ...deployed.map(({ version }) => version));
  const refused = (why: string, fix: string) =>
    new AppError("POLICY_REFUSED", { path, why: `${path} ${why}`, fix });

  if (file.version !== next)
    throw refused(`has version ${file.version} (POLICY_VERSION)`, `set version: ${next}`);
  if (current !== null && file.currency === undefined)
    throw refused(
      `has no currency, but the street uses ${current.currency} (POLICY_NO_CURRENCY)`,
      `add currency: ${current.currency} and supplierPaidBy: ${current.supplierPaidBy}`,
    );

  // A file with a currency that names no payer means separate contracts. For a street that pays jointly, the
  // missing line would change every bill without a word.
  const paysJointly =
    mode === "grid-tied" && !isSite && deployed.length > 0 && current?.supplierPaidBy !== "homes";
  if (paysJointly && file.currency !== undefined && payerOfFile(file) === undefined)
    throw refused(
      "has no supplierPaidBy, so the street would stop charging the homes for the supplier's energy",
      "add supplierPaidBy: street to keep paying jointly, or supplierPaidBy: homes if each home now has its own contract",
    );

  const fault = sharingFault(file, street);
  if (fault !== null) throw refused(...fault);
}

/** Returns the `keepDays` for a file that names none, so that a change of prices does not change the retention. */
export async function inheritedKeepDays(
  [first]: readonly Policy[],
  signing: Signing,
): Promise<number | undefined> {
  const street = await replaceable(signing, first?.tariff !== undefined);
  return street === null ? undefined : keepDaysFor(street, first?.from ?? 0);
}

/**
 * Refuses a policy that was signed without the street at hand, if its lack of `keepDays` would take the street back to
 * the shortest retention.
 *
 * @throws AppError `POLICY_REFUSED`
 */
export async function refuseUnnamedRetention(path: string, policy: Policy, signing: Signing): Promise<void> {
  if (policy.keepDays !== undefined || defaultKeepDays(signing.context.genesis) > KEEP_DAYS.least) return;

  const keptBefore = (await inheritedKeepDays([policy], signing)) ?? KEEP_DAYS.least;
  if (keptBefore > KEEP_DAYS.least)
    throw new AppError("POLICY_REFUSED", {
      path,
      why: `${path} has no keepDays, so blocks would be kept for ${KEEP_DAYS.least} days instead of ${keptBefore}`,
      fix: `add keepDays: ${keptBefore} to the policy file, and have it signed again`,
    });
}

/**
 * Returns what the signer should know about the street's policies that these replace.
 *
 * @throws AppError `POLICY_REFUSED` if they would cancel a scheduled one, and the signer has not asked for that
 */
export async function replacementLines(
  compiled: readonly Policy[],
  signing: Signing,
  { cancelScheduled }: Pick<TariffRequest, "cancelScheduled">,
): Promise<readonly string[]> {
  const street = await replaceable(
    signing,
    compiled.some(({ tariff }) => tariff),
  );
  const first = compiled[0];
  const last = compiled.at(-1);
  if (street === null || first === undefined || last === undefined) return [];

  const scheduled = cancelledBy({ from: first.from, to: last.to }, street);
  if (scheduled.length > 0 && cancelScheduled !== true)
    throw new AppError("POLICY_REFUSED", {
      why: `policy ${scheduled.join(", ")} is scheduled for later, and this one would replace it`,
      fix: "add --cancel-scheduled, or let this policy end at its start",
    });

  const overlapped = sortedByStart(street.deployed.map((policy) => ({ policy }))).filter(
    ({ from, to }) => from < last.to && first.from < to,
  );
  const endsDated = overlapped.some(({ tariff }) => tariff?.dated) && !first.tariff?.dated;
  const byDefault = defaultKeepDays(signing.context.genesis);
  const keepDays = first.keepDays ?? byDefault;
  const keptBefore = keepDaysFor(street, first.from) ?? byDefault;
  return [
    ...overlapped.map(({ version }) => `This replaces policy ${version}, which does not resume afterwards.`),
    ...[...moneyWarnings(first, street), ...followerWarnings(last, street)].map(({ says }) => says),
    ...(keepDays < keptBefore
      ? [`Complete blocks will be kept for ${keepDays} days instead of ${keptBefore}; see keepDays.`]
      : []),
    ...(endsDated ? ["The new policy has no terms for dated prices, so they end."] : []),
  ];
}

function sharingFault(file: PolicyFile, street: TariffStreet): readonly [why: string, fix: string] | null {
  const { mode, isSite, deployed } = street;
  const current = choiceOf(newestTariff(deployed) ?? undefined);
  if (isCommunity(current) && file.sharing === undefined && file.supplierPaidBy !== "street")
    return ["has no sharing, so the street's answer would be lost", `add sharing: ${current}`];
  if (!isCommunity(file.sharing)) return null;
  const has = `has sharing: ${file.sharing}`;
  if (mode === "islanded" || isSite)
    return [
      `${has}, but ${isSite ? "a site has one connection" : "an islanded street has no supplier"}`,
      "remove sharing",
    ];
  if (hasCommunities(street)) return null;
  return [`${has}, which needs protocol version ${SINCE.communities}`, "run `edso admin upgrade` first"];
}

/**
 * Returns the street if a gateway is at hand and a newer policy can replace older ones there.
 *
 * @param isTariff true if the policy can only be deployed under a version in which it replaces others
 */
async function replaceable(signing: Signing, isTariff: boolean): Promise<TariffStreet | null> {
  const { gateway } = signing;
  if (gateway === null) return null;
  if (!isTariff && gateway.streetInfo.rules.inForce.edition < SINCE.policiesReplace) return null;
  return (await readStreetPrices(gateway.agent, signing.context, gateway.streetInfo)).street;
}
