/**
 * Runs the market for one interval of a street that uses supplier tariffs, feed-in requests, devices, source
 * restrictions, critical members or a mix target. It trades the interval, checks its dispatches, and plans
 * interval k + 2, the first that devices can still follow.
 *
 * @source docs/reference/protocol/dispatch.md, docs/reference/protocol/allocation.md
 */
import { floorDivided, greatest, least } from "../integers.ts";
import { sumOf } from "../market/allocation.ts";
import { isAllCharged, takesPart } from "../market/balance.ts";
import { ORDER_LEAD_INTERVALS } from "../market/curtail.ts";
import { stepAt } from "../market/policy.ts";
import { excessByFuel } from "../market/provenance.ts";
import type { Tariff } from "../market/settle.ts";
import type { Sharing } from "../market/sharing.ts";
import { rotated } from "../market/tieOrder.ts";
import { type TradedInterval, type TradeInput, tradeInterval } from "../market/tradeInterval.ts";
import type { MemberId } from "../membership/address.ts";
import type { Policy } from "../membership/policy.ts";
import { type Height, type IntervalIndex, intervalIndex, microCoins, pricePerKwh, wh } from "../units.ts";
import { type Delivery, deliveryOf, isBarred, type Metered, missesAfter } from "./delivery.ts";
import { isSameDevice, type StandingOffer } from "./deviceOffer.ts";
import { givenWh, rewardsOf } from "./feedInResponse.ts";
import type { GridRecord, RestrictionOutcome } from "./gridRecord.ts";
import type { GridState, Plan } from "./gridState.ts";
import { mixOrder } from "./mix.ts";
import { gridOrders } from "./orders.ts";
import { type GridPeriod, gridPeriodAt } from "./periods.ts";
import { type PlanInput, planOf } from "./plan.ts";
import { satisfiesRestriction } from "./restriction.ts";
import { type LotRules, needsLots, tradeLots } from "./tradeLots.ts";

/** The input for trading such an interval. */
export type GridInput = TradeInput & {
  /** The grid state before the interval. */
  readonly grid: GridState;
  readonly sharing: Sharing;
  /** The height of the block. */
  readonly height: Height;
  /** The policy in force in the planned interval, or null if there is none. */
  readonly policyAhead: Policy | null;
  /** The meter resolutions, as for `complianceOf`. */
  readonly resolutions: ReadonlyMap<MemberId, number>;
};

/**
 * A traded interval and the grid state after it. The rewards are not paid yet, and the mix tally is not
 * updated yet.
 */
export type GridInterval = TradedInterval & { readonly record: GridRecord; readonly grid: GridState };

/**
 * Trades one interval, checks its dispatches, and plans interval k + 2.
 *
 * @throws MarketError in the same cases as `tradeInterval`
 */
export function gridMarket(facts: GridInput): GridInterval {
  const { input, sharing } = facts;
  const { rules, bids } = rulesOf(facts);
  const traded = needsLots(rules) ? tradeLots({ ...facts, bids }, rules) : tradeInterval(facts);
  const { outcome } = traded;
  const metered = meteredOf(facts);
  const deliveries = (knownPlan(facts)?.dispatches ?? [])
    .filter(({ member }) => input.tieOrder.includes(member))
    .map((dispatch) => deliveryOf(dispatch, metered.get(dispatch.member), input.physicalFlows));
  const grid = advanceGridState(facts, deliveries);
  const ahead = intervalIndex(input.interval + ORDER_LEAD_INTERVALS);
  const planned: PlanInput = {
    input,
    metered,
    deliveries,
    mix: rules.mix,
    offers:
      facts.policyAhead === null ? [] : openOffers(grid, ahead).filter(({ member }) => metered.has(member)),
    call: gridPeriodAt(grid.calls, ahead),
    goingPrice: facts.policyAhead === null ? 0n : goingPrice(facts.policyAhead, ahead, traded),
  };
  const plan = planOf(planned);
  const isIdle = plan.promised === null && plan.dispatches.length === 0;
  return {
    ...traded,
    outcome: {
      ...outcome,
      orders: gridOrders({ ...planned, ...sharing, outcome, plan, misses: grid.misses }),
    },
    record: {
      ...plan,
      ...answerOf(facts, traded, deliveries),
      deliveries,
      conditions: restrictionOutcomesOf(facts, rules, traded),
    },
    grid: isIdle
      ? grid
      : { ...grid, plans: [...grid.plans, { ...plan, interval: ahead, givenAt: facts.height }] },
  };
}

/**
 * Returns the offers that can be dispatched in interval `at`, which must not have a plan yet. Each offer is
 * reduced to the energy that it will have left by then.
 */
export function openOffers(
  { offers, plans, misses }: GridState,
  at: IntervalIndex,
): readonly StandingOffer[] {
  const plannedDispatches = plans.flatMap(({ dispatches }) => dispatches);
  return offers
    .filter(({ member, from, to }) => from <= at && (to === null || at < to) && !isBarred(misses, member))
    .map((offer) => {
      if (offer.total === null) return offer;
      const taken = sumOf(plannedDispatches.filter((dispatch) => isSameDevice(dispatch, offer)));
      return { ...offer, wh: wh(least(offer.wh, offer.total - taken)) };
    })
    .filter((offer) => offer.wh > 0n);
}

/**
 * Returns the supplier's prices for interval `at`, or null if the policy's prices apply. A price that the
 * supplier has stated applies only if it is better for households than the policy's.
 */
export function tariffAt(policy: Policy, { supply }: GridState, at: IntervalIndex): Tariff | null {
  const step = stepAt(policy, at);
  const stated = gridPeriodAt(supply, at);
  const supplierSells = pricePerKwh(least(step.supplierSells, stated?.sells ?? step.supplierSells));
  const supplierBuys = pricePerKwh(greatest(step.supplierBuys, stated?.buys ?? step.supplierBuys));
  return supplierSells === step.supplierSells && supplierBuys === step.supplierBuys
    ? null
    : { supplierSells, supplierBuys };
}

/**
 * Collects the trading rules and bids that count in this interval. Before protocol version 5, the buy bids
 * and restrictions of a critical member on an island do not count, because it would draw the energy that it
 * declined without paying.
 */
function rulesOf({
  input,
  sharing,
  grid,
  policy,
  bids,
}: GridInput): Pick<TradeInput, "bids"> & { readonly rules: LotRules } {
  const mayChoose = (member: MemberId) =>
    input.mode === "grid-tied" || isAllCharged(input) || !sharing.critical.has(member);
  const buying = new Set(
    input.positions
      .filter(({ member, position }) => position < 0n && takesPart(input, member))
      .map(({ member }) => member),
  );
  const counting = grid.conditions.filter(({ member }) => buying.has(member) && mayChoose(member));
  return {
    rules: {
      split: sharing.split,
      critical: new Set([...sharing.critical].filter((member) => buying.has(member))),
      conditions: new Map(counting.map((restriction) => [restriction.member, restriction])),
      mix: mixOrder(policy, grid.mix),
      last: isAllCharged(input) ? input.ineligible : new Set(),
    },
    bids: bids.filter(({ member, bid }) => bid.side === "sell" || mayChoose(member)),
  };
}

function meteredOf({ input, sources, resolutions }: GridInput): ReadonlyMap<MemberId, Metered> {
  return new Map(
    input.positions.map((position) => {
      const { member } = position;
      // The meters also counted energy that was excluded as implausible. Only the traded generation proves a
      // delivery.
      const fuels = excessByFuel(position.generated, sources.get(member)?.generated ?? []);
      return [member, { ...position, fuels, resolutionMilliWh: resolutions.get(member) ?? 0 }];
    }),
  );
}

/**
 * Returns the plan for this interval, unless the same block created it. No device could have known of such a
 * plan in time.
 */
function knownPlan({ grid, input, height }: GridInput): Plan | undefined {
  return grid.plans.find(({ interval, givenAt }) => interval === input.interval && givenAt !== height);
}

function advanceGridState({ grid, input }: GridInput, deliveries: readonly Delivery[]): GridState {
  const roster = new Set(input.tieOrder);
  const isOfMember = ({ member }: { readonly member: MemberId }) => roster.has(member);
  const goesOn = ({ to }: GridPeriod | StandingOffer) => to === null || to > input.interval + 1;
  const countedDown = (offer: StandingOffer) => {
    const used = deliveries.find((delivery) => isSameDevice(delivery, offer))?.delivered ?? 0n;
    return offer.total === null ? offer : { ...offer, total: wh(greatest(0n, offer.total - used)) };
  };
  return {
    ...grid,
    supply: grid.supply.filter(goesOn),
    calls: grid.calls.filter(goesOn),
    offers: grid.offers
      .map(countedDown)
      .filter((offer) => isOfMember(offer) && goesOn(offer) && offer.total !== 0n),
    conditions: grid.conditions.filter(isOfMember),
    plans: grid.plans.filter(({ interval }) => interval > input.interval),
    misses: missesAfter(grid.misses, deliveries, input.interval).filter(isOfMember),
  };
}

function goingPrice(policy: Policy, at: IntervalIndex, { price }: TradedInterval): bigint {
  if (policy.pricing === "schedule") return stepAt(policy, at).trade;
  return price ?? floorDivided(policy.floor + policy.cap, 2n);
}

function answerOf(
  facts: GridInput,
  { outcome, price }: TradedInterval,
  deliveries: readonly Delivery[],
): Pick<GridRecord, "tariff" | "answer" | "rewards"> {
  const { policy, grid, input } = facts;
  const tariff = policy && tariffAt(policy, grid, input.interval);
  const feedInRequest = gridPeriodAt(grid.calls, input.interval);
  if (feedInRequest === null) return { tariff, answer: null, rewards: [] };
  const step = policy && stepAt(policy, input.interval);
  const prices = step && {
    supplierBuys: (tariff ?? step).supplierBuys,
    neighboursPay: input.physicalFlows === true ? (price ?? step.trade) : (tariff ?? step).supplierBuys,
  };
  const order = rotated(input.tieOrder, input.interval);
  const rewards =
    prices === null ? [] : rewardsOf({ ...prices, call: feedInRequest, outcome, deliveries, order });
  const paid = microCoins(rewards.reduce((sum, { amount }) => sum + amount, 0n));
  const promised = knownPlan(facts)?.promised ?? null;
  return {
    tariff,
    rewards,
    answer: {
      asked: feedInRequest.wh,
      promised,
      given: givenWh(feedInRequest, outcome),
      price: feedInRequest.price,
      paid,
    },
  };
}

function restrictionOutcomesOf(
  { sources }: GridInput,
  { conditions }: LotRules,
  { outcome, fuels }: TradedInterval,
): readonly RestrictionOutcome[] {
  return outcome.positions.flatMap(({ member, position }) => {
    const restriction = conditions.get(member);
    if (restriction === undefined) return [];
    const bought = outcome.trades.flatMap(({ from, to }, place) => {
      const area = sources.get(from)?.area ?? "";
      return to === member ? (fuels[place] ?? []).map(([fuel, amount]) => ({ area, fuel, wh: amount })) : [];
    });
    const met = sumOf(bought.filter((part) => satisfiesRestriction(part, restriction)));
    return [{ member, met, rest: wh(-position - met) }];
  });
}
