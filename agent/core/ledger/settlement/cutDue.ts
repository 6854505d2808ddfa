/**
 * Whether a point may be cut. The ledger asks before it orders, and the gateway again before it switches.
 *
 * @source docs/cuts.md, "When a point is cut"
 */

import { criticalOf } from "../../council/council.ts";
import { balanceOf } from "../../market/accounts.ts";
import { creditLimitOf, policyAt } from "../../market/policy.ts";
import type { MemberId } from "../../membership/address.ts";
import { type CutTerms, cutHourOf } from "../../membership/cutTerms.ts";
import type { GenesisBody } from "../../membership/genesis.ts";
import { type IntervalIndex, type Wh, wh } from "../../units.ts";
import { type CutOrder, NO_CUTS, type Watch } from "../accounts/cutRecord.ts";
import { holderAt } from "../accounts/tenancy.ts";
import { policyInForce } from "../state/policyInForce.ts";
import type { LedgerState } from "../state/state.ts";

const HOUR_MS = 3_600_000;

/** @param state any @param at an interval @returns the terms in it; a policy that runs on has none, since it lists no later holiday */
export function cutTermsAt({ policies }: LedgerState, at: IntervalIndex): CutTerms | undefined {
  return policyAt(policies, at)?.cutOff;
}

/** @param genesis of the site @param state any @param watch of a point @returns what its account may still spend, micro-coins of any sign */
export function creditLeft(genesis: GenesisBody, state: LedgerState, { point, account }: Watch): bigint {
  const policy = policyInForce(genesis, state, state.nextInterval);
  return balanceOf(state.money, account) + (policy === null ? 0n : creditLimitOf(policy, point));
}

/** @param state any @param point any @returns true when the manager protects it, or the households have called it critical */
export function isNeverCut(state: LedgerState, point: MemberId): boolean {
  return (state.cuts ?? NO_CUTS).protectedPoints.includes(point) || criticalOf(state).includes(point);
}

/**
 * A warning runs in blocks, each an interval at least: while the gateway is off nobody can read it, or pay.
 *
 * @param genesis of the site
 * @param terms in force
 * @param watch that is warned
 * @returns the first block that may order a cut
 */
export function warningEndsAt({ intervalMs, timeLapse }: GenesisBody, terms: CutTerms, watch: Watch): number {
  return watch.since + Math.ceil((terms.noticeHours * HOUR_MS) / (intervalMs * timeLapse));
}

/** @param genesis of the site @param state any @param order a point and an interval @returns true when nothing speaks against it */
export function isCutDue(
  genesis: GenesisBody,
  state: LedgerState,
  { point, interval }: Omit<CutOrder, "max">,
): boolean {
  const [terms, watch] = [
    cutTermsAt(state, interval),
    state.cuts?.watched.find((one) => one.point === point),
  ];
  if (terms === undefined || watch?.stage !== "warned" || isNeverCut(state, point)) return false;
  return (
    holderAt(state.accounts?.tenancies ?? [], point, interval) === watch.account &&
    creditLeft(genesis, state, watch) < 0n &&
    state.height >= warningEndsAt(genesis, terms, watch) &&
    (terms.by === "rule" || watch.isSigned) &&
    cutHourOf(terms, interval, genesis.intervalMs) !== "none"
  );
}

/** @param genesis of the site @param terms in force @returns the floor as energy of one interval, rounded up */
export function floorWh({ intervalMs, timeLapse }: GenesisBody, { floorW }: CutTerms): Wh {
  const hourMs = BigInt(HOUR_MS);
  return wh((BigInt(floorW) * BigInt(intervalMs * timeLapse) + hourMs - 1n) / hourMs);
}
