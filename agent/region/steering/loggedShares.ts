/**
 * Logs the answers that name a street's estimate or share. A share is proportional to the estimate, which is what the
 * street has fed in at that time of day.
 */
import { type Login, parseStreetId, type Region } from "../region.ts";
import { logDeploymentAccess } from "../reports/accessLog.ts";
import type { DeploymentDetail, DeploymentTerms } from "./api.ts";
import type { Answer } from "./signingApi.ts";

/** Logs the candidates that have an estimate or a share, and returns the page. */
export async function loggedCandidates(
  region: Region,
  login: Login,
  terms: DeploymentTerms,
  page: Answer<"candidates">,
): Promise<Answer<"candidates">> {
  const shown = page.streets.filter(({ kind }) => kind !== "left-out");
  if ("from" in terms) await logDeploymentAccess(region, login, "estimate", terms, idsOf(shown));
  return page;
}

/** Logs the streets of a deployment that have a share, and returns the page. */
export async function loggedDetail(
  region: Region,
  login: Login,
  page: DeploymentDetail,
): Promise<DeploymentDetail> {
  const { terms } = page.deployment;
  const shown = page.streets.filter(({ shareWh }) => shareWh !== null);
  if ("from" in terms) await logDeploymentAccess(region, login, "shares", terms, idsOf(shown));
  return page;
}

/** Logs the streets for which a share waits for the GridAdmin's signature, and returns the page. */
export async function loggedUndeployed(
  region: Region,
  login: Login,
  page: Answer<"undeployed">,
): Promise<Answer<"undeployed">> {
  const shown = page.streets.filter(({ entries }) =>
    entries.some(({ kind }) => kind === "deficit" || kind === "feed-in"),
  );
  await logDeploymentAccess(region, login, "shares", null, idsOf(shown));
  return page;
}

/** Returns the keys of the streets that an answer names. */
export function idsOf(streets: readonly { readonly street: string }[]): readonly number[] {
  return streets.flatMap(({ street }) => parseStreetId(street) ?? []);
}
