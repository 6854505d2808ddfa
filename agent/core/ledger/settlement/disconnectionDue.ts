/**
 * Decides whether a metering point may be disconnected. The ledger checks this before it issues an order, and
 * the gateway checks it again before it switches.
 *
 * @source docs/reference/protocol/site-accounts.md, "Conditions for a disconnection"
 */

import { criticalOf } from "../../council/council.ts";
import { balanceOf } from "../../market/accounts.ts";
import { creditLimitOf, policyAt } from "../../market/policy.ts";
import type { MemberId } from "../../membership/address.ts";
import { type DisconnectionTerms, disconnectionWindowAt } from "../../membership/disconnectionTerms.ts";
import type { GenesisBody } from "../../membership/genesis.ts";
import {
  type CreditWatch,
  type DisconnectionOrder,
  NO_DISCONNECTIONS,
} from "../../site/disconnectionRecord.ts";
import { holderAt } from "../../site/tenancy.ts";
import { HOUR_MS, type IntervalIndex, type Wh, wh } from "../../units.ts";
import { policyInForce } from "../state/policyInForce.ts";
import type { LedgerState } from "../state/state.ts";

/**
 * Returns the disconnection terms for an interval. A policy that runs on after its end has none, because it
 * cannot list the public holidays after its end.
 */
export function disconnectionTermsAt(
  { policies }: LedgerState,
  at: IntervalIndex,
): DisconnectionTerms | undefined {
  return policyAt(policies, at)?.cutOff;
}

/**
 * Returns how much a metering point's account may still spend, in micro-coins. The result is negative once
 * the account is below its credit limit.
 */
export function creditLeft(
  genesis: GenesisBody,
  state: LedgerState,
  { point, account }: CreditWatch,
): bigint {
  const policy = policyInForce(genesis, state, state.nextInterval);
  return balanceOf(state.money, account) + (policy === null ? 0n : creditLimitOf(policy, point));
}

/** Returns true if the manager has protected a metering point, or if it is critical. */
export function isProtectedFromDisconnection(state: LedgerState, point: MemberId): boolean {
  return (
    (state.cuts ?? NO_DISCONNECTIONS).protectedPoints.includes(point) || criticalOf(state).includes(point)
  );
}

/**
 * Returns the first height at which a warned metering point may be ordered to disconnect. The notice period
 * is counted in blocks, each of which takes at least one interval. Time in which the gateway is off does not
 * count, because the tenant can then neither see the warning nor pay.
 */
export function warningEndsAt(
  { intervalMs, timeLapse }: GenesisBody,
  terms: DisconnectionTerms,
  watch: CreditWatch,
): number {
  return watch.since + Math.ceil((terms.noticeHours * HOUR_MS) / (intervalMs * timeLapse));
}

/** Returns true if every condition for disconnecting a metering point in an interval is met. */
export function isDisconnectionDue(
  genesis: GenesisBody,
  state: LedgerState,
  { point, interval }: Omit<DisconnectionOrder, "max">,
): boolean {
  const terms = disconnectionTermsAt(state, interval);
  const watch = state.cuts?.watched.find((one) => one.point === point);
  if (terms === undefined || watch?.stage !== "warned" || isProtectedFromDisconnection(state, point))
    return false;
  return (
    holderAt(state.accounts?.tenancies ?? [], point, interval) === watch.account &&
    creditLeft(genesis, state, watch) < 0n &&
    state.height >= warningEndsAt(genesis, terms, watch) &&
    (terms.by === "rule" || watch.isSigned) &&
    disconnectionWindowAt(terms, interval, genesis.intervalMs) !== "none"
  );
}

/** Converts the minimum power that a disconnected flat keeps into energy per interval, rounded up. */
export function floorWh({ intervalMs, timeLapse }: GenesisBody, { floorW }: DisconnectionTerms): Wh {
  const hourMs = BigInt(HOUR_MS);
  return wh((BigInt(floorW) * BigInt(intervalMs * timeLapse) + hourMs - 1n) / hourMs);
}
