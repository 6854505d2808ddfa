/** The server side of the form for changing prices. It shows the prices, previews a change, and signs it. */

import { passphraseFor } from "../../api/boundPassphrase.ts";
import { planTariff } from "../../app/prices/planTariff.ts";
import { planPriceChange } from "../../app/prices/priceChange.ts";
import { readStreetPrices, type StreetPrices } from "../../app/prices/streetPrices.ts";
import { bylawWarnings } from "../../app/prices/tariffWarnings.ts";
import { hasCommunities } from "../../config/policy/sharingTerms.ts";
import { currentWeek } from "../../config/policy/weeklyPrices.ts";
import { newestTariff, sortedByStart } from "../../core/market/policy.ts";
import { type Policy, policyHash } from "../../core/membership/policy.ts";
import { type IntervalIndex, intervalIndex } from "../../core/units.ts";
import { isTimeZone, LocalTime } from "../../input/localTime.ts";
import { PageError } from "../pageError.ts";
import type { SignPricesRequest, TypedTariff } from "../requestSchemas.ts";
import { planPrices, previewOf, summaryOf } from "./planPrices.ts";
import type { PriceModules } from "./priceModules.ts";
import type { ChangePreview, PricesState } from "./priceViews.ts";

/**
 * Returns the current and the scheduled prices.
 *
 * @param browserZone the time zone in which a street that has none is shown
 */
export async function pricesState(modules: PriceModules, browserZone: string): Promise<PricesState> {
  const { street, waiting, now, obstacle, hasRefusedChange } = await readStreet(modules);
  const zone = newestTariff(street.deployed)?.timeZone ?? browserZone;
  const time = new LocalTime(isTimeZone(zone) ? zone : "UTC");
  const { intervalMs } = street;
  const inOrder = sortedByStart(street.deployed.map((policy) => ({ policy })));
  const summary = (policy: Policy, at: IntervalIndex) =>
    summaryOf(policy, currentWeek(policy, at, time, intervalMs), time.zone, intervalMs);
  const summaryAt = (at: IntervalIndex) => {
    const policy = inOrder.findLast(({ from }) => from <= at);
    return policy === undefined ? null : summary(policy, at);
  };
  const scheduled = inOrder
    .filter(({ from }) => from > now)
    .map((policy) => ({
      ...summary(policy, policy.from),
      isWaiting: waiting.some(({ version }) => version === policy.version),
    }));
  return {
    street: street.microgridId,
    mode: street.mode,
    isSite: street.isSite,
    hasCommunities: hasCommunities(street),
    obstacle,
    hasRefusedChange,
    isOverridden: (await bylawWarnings(modules.agent())).length > 0,
    current: summaryAt(now),
    scheduled,
    replaced: summaryAt(street.earliest) ?? scheduled[0] ?? null,
    deployed: street.deployed.filter((policy) => !waiting.includes(policy)).map(policyHash),
    waiting: waiting.map(policyHash),
  };
}

/**
 * Plans a change without signing it.
 *
 * @throws PageError `PAGE_PRICES_INVALID`, `PAGE_NOT_NOW`
 */
export async function previewChange(modules: PriceModules, typed: TypedTariff): Promise<ChangePreview> {
  const read = withoutObstacle(await readStreet(modules));
  const { preview, street } = await planPriceChange(modules.agent(), read, (one) => planPrices(typed, one));
  const { policy, before, weekBefore } = preview;
  const { prices, warnings } = previewOf(preview, street.intervalMs);
  return {
    prices,
    warnings,
    before: before === undefined ? null : summaryOf(before, weekBefore, prices.timeZone, street.intervalMs),
    start: policy.from,
    hash: policyHash(policy),
    ...(read.upgrade && { upgrade: read.upgrade }),
  };
}

/**
 * Signs the policy that a preview has shown, as the Regulator and as the GridAdmin, and submits it.
 *
 * @param secret the decrypted passphrase, which is bound to the policy's hash
 * @throws PageError `PAGE_PRICES_OUTDATED`, `PAGE_NOT_NOW`; the errors of `openAdmin`; ApiError
 */
export async function signChange(
  modules: PriceModules,
  asked: SignPricesRequest,
  secret: string,
): Promise<void> {
  const passphrase = passphraseFor(asked.hash, secret);
  if (passphrase === null) throw new PageError("PAGE_PRICES_OUTDATED");
  const admin = await modules.openAdmin(Buffer.from(asked.sealedKey, "base64"), passphrase);
  // Decrypting takes seconds on a small board, so the street is read afterwards.
  const read = withoutObstacle(await readStreet(modules));
  if (read.upgrade?.toVersion !== asked.upgradeTo) throw new PageError("PAGE_PRICES_OUTDATED");

  const change = await planPriceChange(modules.agent(), read, (street) => {
    const plan = planTariff(asked.tariff, { ...street, earliest: intervalIndex(asked.start) });
    if (asked.start < read.soonest || plan.kind !== "planned" || policyHash(plan.policy) !== asked.hash)
      throw new PageError("PAGE_PRICES_OUTDATED");
    return plan;
  });
  await change.commit(admin);
}

function withoutObstacle(read: StreetPrices): StreetPrices {
  if (read.obstacle !== null) throw new PageError("PAGE_NOT_NOW", { obstacle: read.obstacle });
  return read;
}

async function readStreet({ agent, street }: PriceModules): Promise<StreetPrices> {
  const info = await agent().charter();
  return readStreetPrices(agent(), await street(), info);
}
