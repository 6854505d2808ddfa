/** Checks the properties of the curtailment orders of one balanced interval from its input and outcome alone. */
import type { BalanceInput, IntervalOutcome } from "../../../agent/core/market/balance.ts";
import type { CurtailmentOrder } from "../../../agent/core/market/curtail.ts";
import type { MemberId } from "../../../agent/core/membership/address.ts";
import { isLargestRemainder, ranks, sharesStepByStep, sum } from "./largestRemainder.ts";

/** One measured member: its surplus and what it sold, or its deficit and what it bought. */
export type MemberSide = {
  readonly member: MemberId;
  readonly excess: bigint;
  readonly deficit: bigint;
  readonly sold: bigint;
  readonly bought: bigint;
};

/** One measured member: what it drew or fed in, and how much of that the street could serve or take. */
type Need = { readonly member: MemberId; readonly amount: bigint; readonly allowed: bigint };

type Limit = { readonly max: bigint; readonly wanted: bigint };
type Limits = ReadonlyMap<MemberId, Limit>;

/** The two sides of a rule that is the same for both kinds of order. */
type Rule = {
  readonly kind: CurtailmentOrder["kind"];
  readonly needs: readonly Need[];
  /** The energy that the street could have served or taken in addition. */
  readonly spare: bigint;
};

/** Returns the properties that the orders of an outcome violate. `sides` has every measured member. */
export function orderViolations(
  input: BalanceInput,
  outcome: IntervalOutcome,
  sides: readonly MemberSide[],
): readonly ("order-wrong" | "orders-not-unmet")[] {
  const { orders } = outcome;
  const rule = ruleOf(input, outcome, sides);
  if (rule === null) return orders.length === 0 ? [] : ["order-wrong"];
  const standing = limitsOf(input.standingOrders.filter(({ kind }) => kind === rule.kind));
  const issued = limitsOf(orders);
  const isWellFormed = orders.every(
    (order, index) =>
      order.kind === rule.kind &&
      order.interval === input.interval + 2 &&
      limitOf(order) >= 0n &&
      limitOf(order) < order.wanted &&
      (index === 0 || orders[index - 1]!.member < order.member),
  );
  const isRight =
    isWellFormed &&
    rule.needs.every((need) => isRightFor(need, standing.get(need.member), issued.get(need.member))) &&
    areMissingCarried(input, standing, issued) &&
    areRaisesShared(input, rule, standing, issued);
  return [
    ...(isRight ? [] : ["order-wrong" as const]),
    ...(isSumOfUnmet(rule.needs, standing, issued) ? [] : ["orders-not-unmet" as const]),
  ];
}

/** Returns the limit of an order in Wh. */
export function limitOf(order: CurtailmentOrder): bigint {
  return order.kind === "consumption" ? order.maxDeficit : order.maxExcess;
}

/** Returns the rule, or null if no order is ever given because unsold energy may be fed in without a limit. */
function ruleOf(input: BalanceInput, outcome: IntervalOutcome, sides: readonly MemberSide[]): Rule | null {
  const { unsold, unmet } = outcome.signal;
  if (input.mode === "islanded") {
    const needs = sides.map(({ member, deficit, bought }) => ({ member, amount: deficit, allowed: bought }));
    return { kind: "consumption", needs, spare: unsold };
  }
  if (input.feedInLimit === null) return null;
  // From version 5 on, what the street draws as a whole offsets what it feeds in.
  const net = sum(input.positions.map(({ position }) => position));
  const [feedInLimit, alsoSpare] = input.physicalFlows
    ? [input.feedInLimit + unsold - net, 0n]
    : [input.feedInLimit, unmet];
  const rank = ranks(input);
  const open = sides.map(({ member, excess, sold }) => ({
    amount: excess - sold,
    rank: rank.get(member) ?? 0,
  }));
  const fedIn = sharesStepByStep(feedInLimit, open);
  const needs = sides.map(({ member, excess, sold }, at) => ({
    member,
    amount: excess,
    allowed: sold + fedIn[at]!,
  }));
  return { kind: "generation", needs, spare: unsold > feedInLimit ? 0n : feedInLimit - unsold + alsoSpare };
}

function limitsOf(orders: readonly CurtailmentOrder[]): Limits {
  return new Map(orders.map((order) => [order.member, { max: limitOf(order), wanted: order.wanted }]));
}

/** Checks that a member's order follows its own need. The size of a raise is checked for the whole street. */
function isRightFor(need: Need, standing: Limit | undefined, issued: Limit | undefined): boolean {
  if (need.allowed < need.amount) {
    const wanted = standing !== undefined && standing.wanted > need.amount ? standing.wanted : need.amount;
    return issued?.max === need.allowed && issued.wanted === wanted;
  }
  if (issued === undefined) return true;
  return standing?.wanted === issued.wanted && standing.max <= issued.max;
}

function areMissingCarried(input: BalanceInput, standing: Limits, issued: Limits): boolean {
  return input.missing.every(({ member }) => {
    const before = standing.get(member);
    const after = issued.get(member);
    return before?.max === after?.max && before?.wanted === after?.wanted;
  });
}

/**
 * Checks that spare energy is shared in proportion to what the standing orders of measured members withhold. Without
 * spare energy, the order of a member that lacks nothing stays the same.
 */
function areRaisesShared(input: BalanceInput, rule: Rule, standing: Limits, issued: Limits): boolean {
  const served = new Set(rule.needs.filter((need) => need.allowed >= need.amount).map((need) => need.member));
  const rank = ranks(input);
  const raised = [...standing]
    .filter(([member]) => served.has(member))
    .map(([member, { max, wanted }]) => ({
      amount: wanted - max,
      share: (issued.get(member)?.max ?? wanted) - max,
      rank: rank.get(member) ?? 0,
    }));
  return isLargestRemainder(rule.spare, raised);
}

/** Checks that the orders of members that had none remove exactly the amount that could not be served or taken. */
function isSumOfUnmet(needs: readonly Need[], standing: Limits, issued: Limits): boolean {
  const fresh = needs.filter((need) => !standing.has(need.member));
  const orders = [...issued].filter(([member]) => !standing.has(member));
  return (
    sum(fresh.map((need) => need.amount - need.allowed)) ===
    sum(orders.map(([, { max, wanted }]) => wanted - max))
  );
}
