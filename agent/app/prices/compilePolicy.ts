/**
 * Compiles a policy file to ledger policies. It converts local times to intervals and amounts to millionths
 * of a ledger unit, and splits the result into as many policies as it takes for each to fit into a
 * transaction.
 */

import { byFuel, compileTariff, priceOf } from "../../config/policy/compileTariff.ts";
import { compileFaults, policyPeriod } from "../../config/policy/policyRules.ts";
import type { PolicyFile, TariffEntry } from "../../config/policy/policySchema.ts";
import { NO_CREDIT_LIMITS } from "../../config/policy/sharingTerms.ts";
import { microCoinsOf } from "../../core/market/coins.ts";
import { TARIFF_CYCLES_MS } from "../../core/market/runOn.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { MAX_POLICIES, MAX_PRICE_STEPS, type Policy, type PriceStep } from "../../core/membership/policy.ts";
import { isCommunity } from "../../core/membership/sharing.ts";
import { intervalIndex, microCoins, wh } from "../../core/units.ts";
import { LocalTime, minutesOf } from "../../input/localTime.ts";
import { usageError } from "../failures/appError.ts";
import { compileDisconnectionTerms } from "./compileDisconnectionTerms.ts";
import { MAX_POLICY_BYTES, signedBytes } from "./signPolicy.ts";

/**
 * Returns the policies of a valid policy file in order. The first has the file's version, and further ones
 * follow if the price steps do not fit into one. A file with a currency gives one policy with weekly prices.
 *
 * @throws AppError `CLI_USAGE` if the policy ends before it starts, covers too long a period, or names an
 *   invalid member
 */
export function compilePolicy(file: PolicyFile): readonly Policy[] {
  const [fault] = compileFaults(file);
  if (fault !== undefined) throw usageError(`${fault.path.join(".")} ${fault.message}`, fault.fix);
  const time = new LocalTime(file.timeZone);
  const { from, to } = policyPeriod(file);
  if (file.currency !== undefined)
    return [{ ...policyOf(file, 0, [], to), from, tariff: compileTariff(file, file.currency, { from, to }) }];
  const steps = stepsOf(file, time, from, to);
  const terms = policyOf(file, 0, [], Number.MAX_SAFE_INTEGER);
  // The last policy stays in effect after its end, so it must contain the whole last week, or at least the
  // last day.
  const lastCycle =
    TARIFF_CYCLES_MS.map((cycleMs) =>
      steps.findLastIndex((step) => (to - step.from) * file.intervalSeconds * 1_000 >= cycleMs),
    ).find((first) => first >= 0 && stepsThatFit(terms, steps.slice(first)) === steps.length - first) ?? 0;
  const policies: Policy[] = [];
  for (let first = 0; first < steps.length;) {
    const fitting = stepsThatFit(terms, steps.slice(first, first + MAX_PRICE_STEPS));
    const splitsCycle = first < lastCycle && lastCycle < first + fitting && first + fitting < steps.length;
    const length = splitsCycle ? lastCycle - first : fitting;
    const next = steps[first + length]?.from ?? to;
    policies.push(policyOf(file, policies.length, steps.slice(first, first + length), next));
    first += length;
  }
  return policies;
}

/**
 * Returns how many members the policies of one file name, and how many they could name for the ledger to
 * accept them all at once.
 */
export function membersThatFit(compiled: readonly Policy[]): {
  readonly named: number;
  readonly fitting: number;
} {
  const [first] = compiled;
  if (first === undefined) return { named: 0, fitting: 0 };
  const named = new Set([...first.creditLimits, ...first.connectionRatings].map(([member]) => member)).size;
  const steps = compiled.flatMap(({ prices }) => prices);
  const prices = steps.slice(0, Math.ceil(steps.length / MAX_POLICIES) + 1);
  const bare = signedBytes({ ...first, prices, creditLimits: [], connectionRatings: [] });
  const each = (signedBytes({ ...first, prices }) - bare) / named;
  return { named, fitting: named === 0 ? 0 : Math.max(0, Math.floor((MAX_POLICY_BYTES - bare) / each)) };
}

/**
 * Lists the price changes. An interval has the price of the local time at which it starts, even on a night
 * when the clocks change.
 */
function stepsOf(file: PolicyFile, time: LocalTime, from: number, to: number): readonly PriceStep[] {
  const intervalMs = file.intervalSeconds * 1_000;
  const steps: PriceStep[] = [];
  let before: TariffEntry | undefined;
  for (let interval = from; interval < to; interval += 1) {
    const { minuteOfDay, isWeekend } = time.at(interval * intervalMs);
    const entries = isWeekend ? (file.weekendTariff ?? file.tariff) : file.tariff;
    const entry = entries.findLast((one) => minutesOf(one.from) <= minuteOfDay);
    if (entry === undefined || (before !== undefined && isSamePrice(entry, before))) continue;
    before = entry;
    steps.push({
      from: intervalIndex(interval),
      trade: priceOf(entry.trade),
      supplierSells: priceOf(entry.supplierSells),
      supplierBuys: priceOf(entry.supplierBuys),
    });
  }
  return steps;
}

function isSamePrice(one: TariffEntry, other: TariffEntry): boolean {
  return (
    one.trade === other.trade &&
    one.supplierSells === other.supplierSells &&
    one.supplierBuys === other.supplierBuys
  );
}

function stepsThatFit(terms: Policy, steps: readonly PriceStep[]): number {
  let fits = 1;
  let tooMany = Math.min(steps.length, MAX_PRICE_STEPS) + 1;
  while (tooMany - fits > 1) {
    const middle = Math.floor((fits + tooMany) / 2);
    if (
      signedBytes({ ...terms, from: steps[0]?.from ?? terms.from, prices: steps.slice(0, middle) }) <=
      MAX_POLICY_BYTES
    )
      fits = middle;
    else tooMany = middle;
  }
  return fits;
}

function policyOf(file: PolicyFile, part: number, prices: readonly PriceStep[], to: number): Policy {
  return {
    microgridId: file.microgrid,
    version: file.version + part,
    from: prices[0]?.from ?? intervalIndex(0),
    to: intervalIndex(to),
    pricing: file.pricing,
    prices,
    floor: priceOf(file.floor),
    cap: priceOf(file.cap),
    feedInLimit: file.feedInLimitWh === undefined ? null : wh(BigInt(file.feedInLimitWh)),
    creditLimit: microCoins(microCoinsOf(file.creditLimit)),
    creditLimits: byMember(file.creditLimits, (limit) => microCoins(microCoinsOf(limit))),
    ...(isCommunity(file.sharing) && NO_CREDIT_LIMITS),
    fee: priceOf(file.fee),
    supplierFuel: file.supplierFuel,
    mixTarget: byFuel(file.mixTarget),
    ...(file.reachMix === true && { reachMix: true }),
    carbon: { grams: byFuel(file.carbonGrams), rate: priceOf(file.carbonRate) },
    connectionRatings: byMember(file.connectionRatingsW, (ratingW) => ratingW),
    ...(file.standingCharge && { standingCharge: microCoins(microCoinsOf(file.standingCharge)) }),
    ...(file.cutOff && { cutOff: compileDisconnectionTerms(file.cutOff, file) }),
    ...(file.keepDays === undefined ? {} : { keepDays: file.keepDays }),
    ...(file.afterEnd === undefined ? {} : { afterEnd: file.afterEnd }),
    ...(file.gap && { gap: file.gap }),
    ...(file.nettingHours === undefined ? {} : { nettingHours: file.nettingHours }),
  };
}

function byMember<Given, Value>(
  entries: Readonly<Record<string, Given>>,
  toValue: (given: Given) => Value,
): readonly (readonly [MemberId, Value])[] {
  return Object.entries(entries)
    .map(([member, given]) => [member.split(".")[0] as MemberId, toValue(given)] as const)
    .sort(([one], [other]) => (one < other ? -1 : 1));
}
