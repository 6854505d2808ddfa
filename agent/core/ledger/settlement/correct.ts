/**
 * Computes the correction for a reading, and applies it to the accounts and totals.
 *
 * @source docs/reference/protocol/late-energy.md
 */

import { applyPostings, isWithinBounds, type Money } from "../../market/accounts.ts";
import { connectionBound, connectionBounds, policyAt } from "../../market/policy.ts";
import type { PoliciesOver } from "../../market/priceRuns.ts";
import { policiesUnder } from "../../market/runOn.ts";
import {
  type LateEnergy,
  type LateMoney,
  NO_LATE_MONEY,
  settleLateBeforeVersion3,
  settleNettedLate,
  withReversalPrices,
} from "../../market/settleLate.ts";
import { type RatedLateMoney, settleRatedLate } from "../../market/settleRatedLate.ts";
import { settleAtBestPrice, settleAtHousePrice } from "../../market/settleWithHouse.ts";
import type { GenesisBody } from "../../membership/genesis.ts";
import { MAIN_METERING_POINT } from "../../membership/meteringPoints.ts";
import { NETTING_HOURS } from "../../membership/policy.ts";
import { type RosterMember, rosterOf } from "../../membership/roster.ts";
import { type CountedEnergy, type CountingFacts, countEnergy } from "../../metering/countEnergy.ts";
import type { Piece } from "../../metering/coverage.ts";
import { isPlausible, pieceEnergy } from "../../metering/piece.ts";
import { HOUR_MS, microCoins, wh } from "../../units.ts";
import { type MainState, takeAdvanced } from "../state/mainState.ts";
import { energySum, NEW_MEMBER, type Totals } from "../state/memberState.ts";
import { policyInForce, supplierPayerUnder } from "../state/policyInForce.ts";
import { isInForce } from "../state/protocolVersion.ts";
import type { LedgerState } from "../state/state.ts";
import { type Correction, correctionPostings } from "./correction.ts";
import { maySupply } from "./recordHouseCover.ts";

/** A reading that may be settled, with its member and the intervals that it covers. */
export type Covering = Pick<CountingFacts, "reading" | "member" | "piece">;

/**
 * Returns how much of a reading's energy counts under protocol version 3 and later. `state` is the state
 * before the reading.
 */
export function countedIn(genesis: GenesisBody, state: LedgerState, covering: Covering): CountedEnergy {
  const { reading, member } = covering;
  const policy = policyInForce(genesis, state, reading.interval);
  const nettedMs = (policy?.nettingHours ?? NETTING_HOURS.usual) * HOUR_MS;
  return countEnergy({
    ...covering,
    coverage: (state.members.get(member.id) ?? NEW_MEMBER).coverage,
    bounds: connectionBounds(genesis, policy, member),
    nettedIntervals: Math.floor(nettedMs / genesis.intervalMs),
  });
}

/**
 * Computes the correction for a late reading, and the intervals that it covers.
 *
 * While a site's main meter is silent, its sub-meters settle with the supplier directly. That energy is
 * subtracted from the main meter's late reading, so that it is not charged twice, and the result includes the
 * main meter's updated state.
 */
export function lateCorrection(
  genesis: GenesisBody,
  state: LedgerState,
  covering: Covering,
): { readonly correction: Correction; readonly piece: Piece; readonly main?: MainState } {
  if (!isInForce("countedEnergy", genesis, state))
    return { correction: wholeCorrection(genesis, state, covering), piece: covering.piece };

  const count = countedIn(genesis, state, covering);
  const { member, reading } = covering;
  const { piece } = count;
  if (member.id !== MAIN_METERING_POINT || state.main === null)
    return { correction: correctionOf(genesis, state, member, count), piece };

  const { taken, left } = takeAdvanced(state.main.advances, piece);
  const rest = {
    generated: wh(count.generated - taken.generated),
    consumed: wh(count.consumed - taken.consumed),
  };

  // A register reset reports no energy, so what the sub-meters settled remains final.
  const due = reading.content.kind === "missing" ? count : { ...count, ...rest, met: wh(0n) };
  return {
    correction: correctionOf(genesis, state, member, due),
    piece,
    main: { ...state.main, advances: left },
  };
}

/**
 * Returns the adjustment for a timely reading that has arrears, excluded energy or energy over the rating,
 * and null for any other. The ledger pays arrears as late energy and does not trade them, so that
 * unplugging a generator's meter cannot move energy into a more expensive hour.
 */
export function adjustmentOf(
  genesis: GenesisBody,
  state: LedgerState,
  member: RosterMember,
  count: CountedEnergy,
): Correction | null {
  const { arrears, apart, overRating } = count;
  if ([arrears, apart.generated, apart.consumed, overRating].every((amount) => amount === 0n)) return null;
  return correctionOf(genesis, state, member, { ...count, generated: wh(0n), consumed: wh(0n), met: wh(0n) });
}

/**
 * Posts a correction. If the amount or a balance would overflow 64 bits, no money moves and the returned
 * correction is unpriced.
 */
export function postCorrection(
  money: Money,
  correction: Correction,
): { readonly money: Money; readonly correction: Correction } {
  const after = isWithinBounds(correction.amount)
    ? applyPostings(money, correctionPostings(correction))
    : null;
  return after === null
    ? { money, correction: { ...correction, ...NO_LATE_MONEY } }
    : { money: after, correction };
}

/** Adds a correction's energy to a member's totals. */
export function correctedTotals(totals: Totals, correction: Correction): Totals {
  const { against, basis } = correction;
  if (against === "quarantined") return { ...totals, quarantined: energySum(totals.quarantined, correction) };
  const quarantined = basis === undefined ? totals.quarantined : energySum(totals.quarantined, basis.apart);
  return { ...totals, corrected: energySum(totals.corrected, correction), quarantined };
}

/** Returns a function that lists the policies of a state in a range, with their bylaws and dated prices. */
export function policiesIn(
  { intervalMs }: GenesisBody,
  { council, policies, series }: Pick<LedgerState, "council" | "policies" | "series">,
): PoliciesOver {
  return (from, to) => policiesUnder(council?.bylaws ?? [], policies, from, to, intervalMs, series);
}

function correctionOf(
  genesis: GenesisBody,
  state: LedgerState,
  member: RosterMember,
  count: CountedEnergy,
): Correction {
  const { consumed, since, met, apart, overRating, piece } = count;
  const generated = wh(count.generated + count.arrears);
  const late = {
    generated: generated - met,
    consumed: consumed - met,
    since,
    from: piece.from,
    to: piece.to,
  };

  // The money goes to whoever covered the energy at the time: the house behind a main meter, or else the
  // supplier or the island's account.
  const isBehindMain = member.id !== MAIN_METERING_POINT && wasBehindMain(genesis, state, piece);
  const policy = policyInForce(genesis, state, piece.to);
  const { netted = 0n, ...money }: LateMoney & Partial<RatedLateMoney> =
    isBehindMain && member.point !== undefined
      ? settleWithHouse(genesis, state, member, late)
      : isInForce("ratedLatePrice", genesis, state)
        ? settleRatedLate(
            policiesIn(genesis, state),
            genesis.mode,
            late,
            connectionBound(genesis, policy, member),
          )
        : settleAtLatePrices(genesis, state, member, late);

  // A home that pays its own supplier has already paid for this energy, so the ledger only records it.
  const isDirect = !isBehindMain && supplierPayerUnder(genesis, state, policy) === "homes";
  return {
    member: member.id,
    against: isBehindMain ? "house" : accountOf(genesis),
    generated,
    consumed,
    ...money,
    basis: { since, met: wh(met + netted), apart, overRating },
    ...(isDirect && { amount: microCoins(0n), isDirect }),
  };
}

/**
 * Returns true if late energy is settled with the house, which paid for it behind the main meter. A
 * correction has only one counterparty, so from protocol version 5 on it is the house if at least half of the
 * intervals had a main meter.
 */
function wasBehindMain(genesis: GenesisBody, state: LedgerState, { from, to }: Piece): boolean {
  if (state.main === null) return false;
  const { since, until = to } = state.main;
  if (!isInForce("gapsFollowMeters", genesis, state)) return to >= since;
  return 2 * (Math.min(to, until) - Math.max(from, since) + 1) >= to - from + 1;
}

function settleAtLatePrices(
  genesis: GenesisBody,
  state: LedgerState,
  { id }: RosterMember,
  late: LateEnergy,
): LateMoney {
  const bylaws = state.council?.bylaws ?? [];
  const money = settleNettedLate(state.policies, genesis, late, bylaws, state.series);
  if (id !== MAIN_METERING_POINT || !isInForce("siteLatePrice", genesis, state)) return money;
  return withReversalPrices(money, policiesIn(genesis, state)(late.from, late.to), late);
}

function settleWithHouse(
  genesis: GenesisBody,
  state: LedgerState,
  { id }: RosterMember,
  late: LateEnergy,
): LateMoney {
  const policiesOver = policiesIn(genesis, state);
  if (!isInForce("siteLatePrice", genesis, state)) return settleAtBestPrice(policiesOver, late);
  const trades = state.main?.covers?.filter(({ point }) => point === id) ?? [];
  const hasOwnSupply =
    genesis.mode === "islanded" ||
    rosterOf(genesis, state.roster).members.some((one) => one.id !== MAIN_METERING_POINT && maySupply(one));
  return settleAtHousePrice(policiesOver, { trades, hasOwnSupply }, late);
}

/** Computes a correction before protocol version 3, when a reading counts either in full or not at all. */
function wholeCorrection(
  genesis: GenesisBody,
  { policies }: LedgerState,
  { reading, member, piece }: Covering,
): Correction {
  const energy = { member: member.id, ...pieceEnergy(reading, member, piece) };
  const boundWh = connectionBound(genesis, policyAt(policies, reading.interval), member);
  return isPlausible(reading, member, piece, boundWh)
    ? {
        ...energy,
        against: accountOf(genesis),
        ...settleLateBeforeVersion3(policies, piece.from, piece.to, energy),
      }
    : { ...energy, against: "quarantined", ...NO_LATE_MONEY };
}

function accountOf({ mode }: GenesisBody): Correction["against"] {
  return mode === "islanded" ? "imbalance" : "supplier";
}
