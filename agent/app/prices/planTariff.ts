/**
 * Turns a request for prices into the policy that the Regulator signs. Setup, `edso tariff set` and the web UI
 * all use it, so they have the same defaults and refuse the same input.
 */

import { byFuel } from "../../config/policy/compileTariff.ts";
import { creditLimitsOf, sharingTerms } from "../../config/policy/sharingTerms.ts";
import { priceBounds } from "../../config/policy/tariffLimits.ts";
import {
  givesPrice,
  type TariffRefusal,
  TariffRefused,
  type TariffRequest,
  type TariffStreet,
  typedCharge,
} from "../../config/policy/tariffRequest.ts";
import { TARIFF_PERIOD_MS, tariffOffsets } from "../../config/policy/utcOffsets.ts";
import { currentWeek, requestedWeek } from "../../config/policy/weeklyPrices.ts";
import { POLICY_LEAD_INTERVALS } from "../../core/ledger/transactions/applyPolicy.ts";
import { shortCoins } from "../../core/market/coins.ts";
import { newestTariff, sortedByStart } from "../../core/market/policy.ts";
import { BILLING_KEEP_DAYS, KEEP_DAYS } from "../../core/membership/keepDays.ts";
import type { Policy } from "../../core/membership/policy.ts";
import type { PolicyTariff } from "../../core/membership/tariff.ts";
import { type IntervalIndex, intervalIndex, microCoins, pricePerKwh } from "../../core/units.ts";
import { intervalFrom } from "../../input/calendar.ts";
import { canonicalTimeZone, isNamedTimeZone, LocalTime, timeZoneFix } from "../../input/localTime.ts";
import { timeIn } from "../../input/typedTime.ts";
import { isCurrency, isUsualPrice } from "../../input/writtenAmount.ts";
import type { NewStreet } from "../../ports/founding.ts";
import { MAX_POLICY_BYTES, signedBytes } from "./signPolicy.ts";
import {
  cancelledBy,
  policyBefore,
  type TariffChange,
  type TariffWarning,
  tariffWarnings,
} from "./tariffWarnings.ts";

/** An unsigned policy, and what its signer should know about it. */
export type TariffPlan = Pick<TariffChange, "policy" | "before" | "weekBefore"> & {
  readonly kind: "planned";
  readonly warnings: readonly TariffWarning[];
};

/** The time that an administrator has for confirming and signing, at most. */
const SIGNING_MS = 300_000;
const SIGNING_INTERVALS = 6;

/** The terms of a street's first policy that a request does not have to set. */
const FIRST_TERMS = {
  pricing: "schedule",
  feedInLimit: null,
  supplierFuel: "grid-mix",
  mixTarget: [],
  carbon: { grams: [], rate: pricePerKwh(0n) },
  connectionRatings: [],
} as const;

/** Plans the policy for a request. Every term that the request does not mention is kept. */
export function planTariff(request: TariffRequest, street: TariffStreet): TariffPlan | TariffRefusal {
  try {
    const change = changeFor(request, street);
    refuseUnusualKept(change);
    refuseCancelling(change);
    refuseTooLarge(change.policy);
    const { policy, before, weekBefore } = change;
    return { kind: "planned", policy, before, weekBefore, warnings: tariffWarnings(change) };
  } catch (error) {
    if (error instanceof TariffRefused) return error.refusal;
    throw error;
  }
}

/** Describes a street that is being created. Its prices start with its first interval. */
export function newTariffStreet(
  { microgridId, intervalMs, mode, firstInterval }: NewStreet,
  isSite = false,
): TariffStreet {
  return { microgridId, intervalMs, mode, isSite, isNew: true, earliest: firstInterval, deployed: [] };
}

/**
 * Returns the `keepDays` of a policy that starts at `from` and whose signer has named none. A street keeps what it has,
 * and a genesis names the shortest retention, so that gateways of release 0.5.0 follow it too.
 */
export function keepDaysFor(street: TariffStreet, from: number): number | undefined {
  const { deployed, isSite, isNew } = street;
  if (deployed.length > 0) return policyBefore(street, from)?.keepDays;
  if (isSite) return BILLING_KEEP_DAYS;
  return isNew ? KEEP_DAYS.least : undefined;
}

/** Returns the first interval in which prices that are signed in the next few minutes can start. */
export function earliestStart(nextInterval: number, nowMs: number, intervalMs: number): IntervalIndex {
  const signedAtMs = nowMs + Math.min(SIGNING_MS, SIGNING_INTERVALS * intervalMs);
  const settling = Math.max(nextInterval, Math.floor(signedAtMs / intervalMs));
  return intervalIndex(settling + 1 + POLICY_LEAD_INTERVALS);
}

function changeFor(request: TariffRequest, street: TariffStreet): TariffChange {
  const newest = newestTariff(street.deployed);
  const currency = currencyOf(request.currency ?? newest?.currency);
  const time = timeOf(request.timeZone ?? newest?.timeZone);
  const from = startOf(request, street, time);

  // A policy with disconnection terms may last only as long as they do, so the new one takes over their end.
  const before = policyBefore(street, from);
  const termsEnd = before?.cutOff === undefined ? 0 : disconnectionTermsEnd(before, street);
  const keepsCutOff = termsEnd > from;
  const usualEnd = from + Math.ceil(TARIFF_PERIOD_MS / street.intervalMs);
  const to = intervalIndex(keepsCutOff ? termsEnd : usualEnd);

  // Whatever the request leaves out is carried over from the policy that the new one follows.
  const offsets = tariffOffsets(time, { from, to }, street.intervalMs);
  const weekBefore = before === undefined ? [] : currentWeek(before, from, time, street.intervalMs);
  const tariff: PolicyTariff = {
    currency,
    ...sharingTerms(request, street, before, currency),
    timeZone: time.zone,
    offsets,
    week: requestedWeek(request, weekBefore, { currency, mode: street.mode }),
    mix: request.mix ?? before?.tariff?.mix ?? [],
    dated: request.dated === undefined ? (before?.tariff?.dated ?? null) : request.dated,
  };

  const { cutOff, ...terms } = termsOf(request, tariff, before);
  if (!street.isSite && request.standingCharge !== undefined && (terms.standingCharge ?? 0n) > 0n)
    throw new TariffRefused("standingCharge", "unknown", "only the flats of a site pay a standing charge");

  const version = 1 + Math.max(0, ...street.deployed.map((policy) => policy.version));
  const identity = { microgridId: street.microgridId, version, from, to };
  const keepDays = keepDaysFor(street, from);
  const policy = {
    ...terms,
    ...(keepDays !== undefined && { keepDays }),
    ...(keepsCutOff && cutOff && { cutOff }),
    ...identity,
    prices: [],
    tariff,
  };

  return { request, street, policy, before, weekBefore };
}

/**
 * Returns the interval until which a policy's disconnection terms may apply. They list holidays only for their
 * own period, so they must not be extended. A long policy file compiles to several policies with equal terms.
 */
function disconnectionTermsEnd({ cutOff }: Policy, { deployed }: TariffStreet): number {
  const inOrder = sortedByStart(deployed.map((policy) => ({ policy })));
  const same = inOrder.filter((policy) => JSON.stringify(policy.cutOff) === JSON.stringify(cutOff));
  return Math.max(...same.map(({ to }) => to));
}

/** Refuses to give a currency to kept prices that were evidently meant in another unit, such as cents. */
function refuseUnusualKept({ request, policy, before }: TariffChange): void {
  const { currency, week, community } = policy.tariff;
  if (before === undefined || before.tariff?.currency === currency) return;
  const kept = [
    ...(["supplierSells", "supplierBuys", "trade"] as const)
      .filter((name) => !givesPrice(request, name))
      .flatMap((name) => week.map((entry) => [name, entry[name]] as const)),
    ...(request.fee === undefined ? [["fee", policy.fee] as const] : []),
    ...(request.networkCharge === undefined && community
      ? [["networkCharge", community.networkCharge] as const]
      : []),
  ];
  const [name, price = 0n] = kept.find(([, one]) => !isUsualPrice(one, currency)) ?? [];
  if (name === undefined) return;
  const says = `the current price would become ${shortCoins(price)} ${currency} per kWh; give it in ${currency}`;
  throw new TariffRefused(name, "too-high", says);
}

/** Keeping a scheduled policy is no safe default either, because it would bring back the terms that this one changes. */
function refuseCancelling({ request, policy, street }: TariffChange): void {
  const scheduled = cancelledBy(policy, street);
  if (scheduled.length === 0 || request.cancelScheduled === true) return;
  const says = `policy ${scheduled.join(", ")} is scheduled for later, and prices that start earlier replace it only with --cancel-scheduled`;
  throw new TariffRefused("cancelScheduled", "missing", says);
}

function refuseTooLarge(policy: Policy): void {
  if (signedBytes(policy) <= MAX_POLICY_BYTES) return;
  const says =
    "with the individual credit limits and ratings that it keeps, the policy is too large for a transaction";
  throw new TariffRefused("periods", "too-large", says);
}

function termsOf(
  request: TariffRequest,
  tariff: PolicyTariff,
  before: Policy | undefined,
): Omit<Policy, "microgridId" | "version" | "from" | "to" | "prices"> {
  const { currency } = tariff;
  // The new prices apply until they are replaced, whatever the old policy said about its end.
  const { afterEnd: _, ...kept } = { afterEnd: undefined, ...FIRST_TERMS, ...before };
  const standingCharge = typedCharge(request, "standingCharge", currency);
  const grams = byFuel(Object.fromEntries([...kept.carbon.grams, ...(request.carbonGrams ?? [])]));
  return {
    ...kept,
    supplierFuel: request.supplierFuel ?? kept.supplierFuel,
    mixTarget: request.mixTarget ?? kept.mixTarget,
    carbon: { ...kept.carbon, grams },
    ...priceBounds(request, tariff, before),
    fee: pricePerKwh(typedCharge(request, "fee", currency) ?? before?.fee ?? 0n),
    ...creditLimitsOf(request, tariff, before),
    ...(standingCharge !== undefined && { standingCharge: microCoins(standingCharge) }),
  };
}

function currencyOf(typed: string | undefined): string {
  if (typed === undefined) throw new TariffRefused("currency", "missing", "the street has no currency yet");
  const code = typed.trim().toUpperCase();
  if (isCurrency(code)) return code;
  throw new TariffRefused("currency", "unknown", `"${typed}" is not an ISO 4217 currency code such as EUR`);
}

function timeOf(zone: string | undefined): LocalTime {
  if (zone === undefined) throw new TariffRefused("timeZone", "missing", "the street has no time zone yet");
  if (isNamedTimeZone(zone.trim())) return new LocalTime(canonicalTimeZone(zone.trim()));
  throw new TariffRefused("timeZone", "unknown", `"${zone}" is not a time zone; ${timeZoneFix(zone)}`);
}

function startOf(
  { from }: TariffRequest,
  { earliest, intervalMs }: TariffStreet,
  time: LocalTime,
): IntervalIndex {
  if (from === undefined || from.trim() === "now") return earliest;
  const typed = timeIn(["day", "local", "offset"], from, { time });
  if (typed === null)
    throw new TariffRefused(
      "from",
      "unknown",
      `"${from}" is not a date such as 2027-01-01 or 2027-01-01 06:00`,
    );
  const start = intervalFrom(typed.atMs, intervalMs);
  if (start >= earliest) return start;
  const soonest = time.textOf(earliest * intervalMs).replace(/:00$/, "");
  throw new TariffRefused("from", "past", `prices never change backwards; the earliest start is ${soonest}`);
}
