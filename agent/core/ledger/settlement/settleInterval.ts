/**
 * Validates and settles one interval, from the readings in a block to the market's outcome and the resulting
 * state. Begin here to read this folder.
 *
 * The street cannot wait for a missing reading, and an interval never changes once a block has closed it. Yet
 * the energy of a home that was offline must still be paid for, exactly once, and every gateway must compute the
 * same bytes. All amounts are therefore integers, and energy takes one of three ways:
 *
 * - The energy of a timely reading is traded. `statedEnergy.ts` turns the readings into positions, the market
 *   matches and prices them, and the result is posted to the accounts. A member without a reading is listed as
 *   missing, which leaves a gap.
 * - The part of a timely reading that does not belong in the market, such as arrears, becomes an adjustment
 *   (`correct.ts`).
 * - A late reading covers a gap. A later block settles it as a correction against the supplier, or against the
 *   imbalance account of an island (`lateSection.ts`), so no neighbour's closed trades change.
 *
 * A site adds two steps. The difference to its main meter is allocated before the market runs
 * (`allocateMeterDifference.ts`), and each metering point's amount is passed on to a tenant's account afterwards
 * (`chargeAccounts.ts`). `../blocks/assemble.ts` has the order of all steps in a block.
 *
 * @source docs/reference/protocol/settlement.md
 */
import { applyPostings, balanceOf, type Money } from "../../market/accounts.ts";
import { type BalanceInput, type IntervalOutcome, isAllCharged } from "../../market/balance.ts";
import { openBids } from "../../market/bid.ts";
import type { StandingOrder } from "../../market/curtail.ts";
import { mayBuy, stillDeployed } from "../../market/policy.ts";
import { withoutExpiredSeries } from "../../market/priceSeries.ts";
import { postingsOf, type Settlement, settle } from "../../market/settle.ts";
import type { TradeInput } from "../../market/tradeInterval.ts";
import type { MemberId } from "../../membership/address.ts";
import type { Policy } from "../../membership/policy.ts";
import { closeInterval, NOTHING_CLOSED, oldestOpen } from "../../metering/coverage.ts";
import { laterInterval } from "../../metering/interval.ts";
import type { SignedReading } from "../../metering/reading.ts";
import { isCatchUp, type ReadingRefusal } from "../../metering/validate.ts";
import { type IntervalIndex, type MicroCoins, wh } from "../../units.ts";
import { accept, reject, type Verdict } from "../../verdict.ts";
import type { LedgerContext } from "../state/context.ts";
import { energySum, type MemberState, NEW_MEMBER, type Totals } from "../state/memberState.ts";
import { policyInForce, supplierPayerUnder } from "../state/policyInForce.ts";
import { isInForce } from "../state/protocolVersion.ts";
import type { LedgerState } from "../state/state.ts";
import { withMainState, withMeterDifference } from "./allocateMeterDifference.ts";
import { correctedTotals, postCorrection } from "./correct.ts";
import type { Correction } from "./correction.ts";
import { type MarketInterval, marketOf, sharingIn, withGrid } from "./gridInterval.ts";
import { disclosureOf } from "./publicTotals.ts";
import { recordHouseCover } from "./recordHouseCover.ts";
import type { SettledInterval } from "./settledInterval.ts";
import { complianceIn, ordersAfter, ordersBinding } from "./standingOrders.ts";
import { QUARANTINED, type StatedEnergy, statedEnergy } from "./statedEnergy.ts";
import { streetTotals } from "./streetTotals.ts";
import { validateForSettlement } from "./validateForSettlement.ts";

/** What one interval adds to a member's totals, in Wh ≥ 0. */
type MemberOutcome = {
  readonly generated: bigint;
  readonly consumed: bigint;
  sold: bigint;
  bought: bigint;
  readonly isQuarantined: boolean;
};

const NO_ENERGY: Readonly<MemberOutcome> = {
  generated: 0n,
  consumed: 0n,
  sold: 0n,
  bought: 0n,
  isQuarantined: false,
};

/** A settled interval and the state after it. */
export type SettledStep = { readonly settled: SettledInterval; readonly state: LedgerState };

/** What the market takes from an interval's readings, and the members that have reached their credit limit. */
export type MarketEnergy = Pick<BalanceInput, "positions" | "missing"> & {
  readonly sources: TradeInput["sources"];
  readonly ineligible: readonly MemberId[];
  readonly readings: readonly SignedReading[];
};

/** A traded interval with the orders that bound it. `settlement` is null if no money moves. */
export type PricedInterval = {
  readonly traded: MarketInterval;
  readonly standingOrders: readonly StandingOrder[];
  readonly settlement: Settlement | null;
};

/** The error codes with which an interval's readings can be refused. */
export type IntervalRefusal = ReadingRefusal | "READING_ORDER" | "READING_OTHER_INTERVAL";

/**
 * Validates the readings that a block lists for an interval. Each must be valid and belong to this interval,
 * and they must be sorted by member with at most one per member.
 *
 * @param context with the roster of that block
 * @param state the state before the interval
 */
export function validateInterval(
  context: LedgerContext,
  state: LedgerState,
  interval: IntervalIndex,
  readings: readonly SignedReading[],
): Verdict<readonly SignedReading[], IntervalRefusal> {
  // A strict order refuses a second reading of a member, and leaves one valid encoding for a set of readings.
  let previous = "";
  for (const signed of readings) {
    if (signed.reading.interval !== interval || isCatchUp(signed))
      return reject("READING_OTHER_INTERVAL", signed.reading.member);
    if (signed.reading.member <= previous) return reject("READING_ORDER", signed.reading.member);
    previous = signed.reading.member;
    const validated = validateForSettlement(context, state, signed);
    if (validated.kind !== "accept") return validated;
  }

  return accept(readings);
}

/**
 * Settles one interval. A member without a usable reading is listed as missing and does not hold up the
 * others.
 *
 * @param context with the roster of the block
 * @param state the state before the interval, at the height of the block
 * @param readings readings that {@link validateInterval} has accepted
 * @param found the balances at the start of the block; credit limits are checked against these, so that
 *   eligibility does not depend on what the block itself settles
 */
export function settleInterval(
  context: LedgerContext,
  state: LedgerState,
  readings: readonly SignedReading[],
  found: Money,
): SettledStep {
  const interval = state.nextInterval;
  const policy = policyInForce(context.genesis, state, interval);

  // A site's metering difference changes the positions, so it is allocated before the market sees them.
  const byMember = new Map(readings.map((signed) => [signed.reading.member, signed]));
  const stated = withMeterDifference(context, state, statedEnergy(context, state, byMember));
  const { positions, sources, missing, adjustments, pieces, unseen, main } = stated;

  // A metering point keeps no money, so it has no credit limit.
  const households = positions.filter(({ member }) => !context.roster.byId.get(member)?.point);
  const ineligible = ineligibleOf(households, policy, state, (member) => balanceOf(found, member));
  const priced = tradeAndPrice(context, state, policy, { positions, missing, sources, ineligible, readings });
  const { traded, standingOrders } = priced;
  const { outcome } = traded;

  // No money moves if there is no policy, or if a balance would overflow 64 bits.
  const posted = priced.settlement && applyPostings(state.money, postingsOf(outcome, priced.settlement));
  const settlement = posted && priced.settlement;
  const money = posted ?? state.money;

  // The orders that bound this interval are judged before the state takes the new ones.
  const compliance = complianceIn(state, standingOrders, outcome, readings, unseen);
  const members = membersAfter(context, state, { readings: byMember, pieces }, outcome);
  const settled = { interval, readings, outcome, compliance, settlement, ...(main && { main }) };

  // Energy that was kept out of the market, such as arrears, is posted at the prices of late energy.
  const step = withAdjustments(
    { settled, state: { ...advanceToNextInterval(context, state, outcome), members, money } },
    adjustments,
  );

  // The house's record needs the gaps of this interval, so it follows the members.
  const after = recordHouseCover(context, withMainState(context, step.state, settled), settled, unseen);

  // What may be disclosed depends on the totals and the grid record, so it is decided last.
  const whole = withGrid({ state: after, settled: withTotals(context, state, step.settled) }, traded, policy);
  return { ...whole, settled: withDisclosure(context, state, whole.settled, policy) };
}

/** Runs the market for the state's next interval under its policy, and prices the outcome. */
export function tradeAndPrice(
  context: LedgerContext,
  state: LedgerState,
  policy: Policy | null,
  { positions, missing, sources, ineligible, readings }: MarketEnergy,
): PricedInterval {
  const { genesis, tieOrder } = context;
  const standingOrders = ordersBinding(context, state, state.nextInterval);
  const input: BalanceInput = {
    interval: state.nextInterval,
    positions,
    missing,
    tieOrder,
    mode: genesis.mode,
    standingOrders,
    ineligible: new Set(ineligible),
    feedInLimit: policy?.feedInLimit ?? null,
    physicalFlows: isInForce("physicalFlows", genesis, state),
  };

  // The market decides the energy alone, and the money follows from its outcome.
  const traded = marketOf(context, state, { input, policy, bids: state.bids, sources }, readings);
  const tariff = traded.record?.tariff ?? null;
  const paidBy = supplierPayerUnder(genesis, state, policy);
  const terms = { ineligible, tariff, isAllCharged: isAllCharged(input), paidBy };
  return { traded, standingOrders, settlement: policy && settle({ ...traded, ...terms, policy }) };
}

/**
 * Returns the members that have a deficit and have reached their credit limit. A critical member may buy
 * however much it owes.
 */
export function ineligibleOf(
  positions: BalanceInput["positions"],
  policy: Policy | null,
  state: LedgerState,
  balanceFor: (member: MemberId) => MicroCoins,
): readonly MemberId[] {
  const { critical } = sharingIn(policy, state);
  return positions.flatMap(({ member, position }) =>
    position < 0n && !critical.has(member) && !mayBuy(policy, member, balanceFor(member)) ? [member] : [],
  );
}

function withTotals(
  { genesis, roster }: LedgerContext,
  state: LedgerState,
  settled: SettledInterval,
): SettledInterval {
  if (!isInForce("streetTotals", genesis, state)) return settled;
  return {
    ...settled,
    totals: streetTotals(settled, roster.byId, policyInForce(genesis, state, settled.interval)),
  };
}

function withDisclosure(
  { genesis, roster }: LedgerContext,
  state: LedgerState,
  settled: SettledInterval,
  policy: Policy | null,
): SettledInterval {
  if (settled.totals === undefined || !isInForce("publicTotals", genesis, state)) return settled;
  return { ...settled, disclosure: disclosureOf(settled, settled.totals, roster.byId, policy) };
}

/** Posts the adjustments, which come after the trades of their interval. */
function withAdjustments(step: SettledStep, due: readonly Correction[]): SettledStep {
  if (due.length === 0) return step;
  let { money } = step.state;
  const members = new Map(step.state.members);
  const adjustments = due.map((adjustment) => {
    const after = postCorrection(money, adjustment);
    const before = members.get(adjustment.member) ?? NEW_MEMBER;
    members.set(adjustment.member, { ...before, totals: correctedTotals(before.totals, adjustment) });
    money = after.money;
    return after.correction;
  });
  return { settled: { ...step.settled, adjustments }, state: { ...step.state, money, members } };
}

/** Advances the state to the next interval, dropping expired policies, prices, bids and curtailment orders. */
function advanceToNextInterval(
  { genesis, roster }: LedgerContext,
  state: LedgerState,
  outcome: IntervalOutcome,
): LedgerState {
  const nextInterval = laterInterval(state.nextInterval, 1);
  const oldest = oldestOpen(state.nextInterval, genesis.intervalMs);
  return {
    ...withoutExpiredSeries(state, oldest),
    nextInterval,
    policies: stillDeployed(state.policies, oldest, isInForce("policiesRunOn", genesis, state)),
    bids: openBids(state.bids, nextInterval, (member) => roster.byId.has(member)),
    orders: ordersAfter(state, outcome),
  };
}

function membersAfter(
  context: LedgerContext,
  state: LedgerState,
  {
    readings,
    pieces,
  }: Pick<StatedEnergy, "pieces"> & { readonly readings: ReadonlyMap<MemberId, SignedReading> },
  outcome: IntervalOutcome,
): ReadonlyMap<MemberId, MemberState> {
  const oldest = oldestOpen(state.nextInterval, context.genesis.intervalMs);
  const energies = energiesOf(outcome);
  const doGapsEnd = isInForce("gapsEndWithMember", context.genesis, state);

  const members = new Map<MemberId, MemberState>();
  for (const [id, before] of state.members) {
    const member = context.roster.byId.get(id);
    if (member === undefined) {
      // No more intervals are tracked for a member that has left.
      members.set(id, doGapsEnd ? { ...before, coverage: NOTHING_CLOSED } : before);
      continue;
    }

    const signed = readings.get(id);
    const piece = pieces.get(id) ?? null;
    const coverage = closeInterval(before.coverage, state.nextInterval, piece, oldest);
    const totals = totalsAfter(before.totals, signed, energies.get(id) ?? NO_ENERGY);
    const sequence = Math.max(before.sequence, signed?.reading.sequence ?? 0);
    members.set(id, { coverage, totals, sequence });
  }

  return members;
}

/** Collects the energy of each member that appears in the outcome. */
function energiesOf({ positions, missing, trades }: IntervalOutcome): ReadonlyMap<MemberId, MemberOutcome> {
  const energies = new Map<MemberId, MemberOutcome>();
  for (const { member, generated, consumed } of positions)
    energies.set(member, { generated, consumed, sold: 0n, bought: 0n, isQuarantined: false });
  for (const { member, reason } of missing)
    energies.set(member, { ...NO_ENERGY, isQuarantined: reason === QUARANTINED });
  for (const { from, to, wh: traded } of trades) {
    const seller = energies.get(from);
    const buyer = energies.get(to);
    if (seller !== undefined) seller.sold += traded;
    if (buyer !== undefined) buyer.bought += traded;
  }
  return energies;
}

/**
 * Adds an interval to a member's totals. Quarantined energy is not in the outcome's positions. It is still
 * recorded, because later readings continue from its registers.
 */
function totalsAfter(
  before: Totals,
  signed: SignedReading | undefined,
  energy: Readonly<MemberOutcome>,
): Totals {
  const content = signed?.reading.content;
  const isExcluded = energy.isQuarantined && content?.kind === "measured";
  return {
    generated: wh(before.generated + energy.generated),
    consumed: wh(before.consumed + energy.consumed),
    sold: wh(before.sold + energy.sold),
    bought: wh(before.bought + energy.bought),
    corrected: before.corrected,
    quarantined: isExcluded ? energySum(before.quarantined, content) : before.quarantined,
  };
}
