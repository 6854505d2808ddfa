/** Simulates, interval by interval, a street whose members obey curtailment orders of either kind. */
import { type BalanceInput, balance, type IntervalOutcome } from "../../../agent/core/market/balance.ts";
import type { CurtailmentOrder } from "../../../agent/core/market/curtail.ts";
import { intervalIndex, wh } from "../../../agent/core/units.ts";
import { limitOf } from "./curtailmentProperties.ts";
import { measured, testMember } from "./marketCases.ts";

/** What the obedient members would do without orders; obedient member i is member i + 1. */
type Wishes = {
  readonly intervals: number;
  /** The deficit or surplus in Wh that each obedient member wants in interval k, or null while its meter is silent. */
  readonly desired: (k: number) => readonly (bigint | null)[];
  /** Orders that already apply to intervals 0 and 1. */
  readonly orders?: readonly CurtailmentOrder[];
};

/** An islanded street: member 0 is the producer, the others consume. */
export type Weather = Wishes & {
  /** The producer's surplus in interval k, in Wh. */
  readonly supply: (k: number) => bigint;
};

/** A grid-tied street: member 0 is the consumer, the others generate. */
export type Sunshine = Wishes & {
  /** The consumer's deficit in interval k, in Wh. */
  readonly demand: (k: number) => bigint;
  /** The street's feed-in limit for interval k in Wh, or null for no limit. */
  readonly feedInLimit: (k: number) => bigint | null;
};

/** One interval of the street, and the orders that were given on its outcome. */
export type StreetInterval = {
  readonly input: BalanceInput;
  readonly outcome: IntervalOutcome;
  readonly given: readonly CurtailmentOrder[];
};

/** Returns the orders that follow an outcome. By default they are the outcome's own orders. */
export type OrderRule = (outcome: IntervalOutcome) => readonly CurtailmentOrder[];

/**
 * Runs the street, and returns every interval from 0 on. Each measured consumer or producer does what it wants, as far
 * as its order allows.
 */
export function runStreet(
  street: Weather | Sunshine,
  rule: OrderRule = (outcome) => outcome.orders,
): readonly StreetInterval[] {
  const run: StreetInterval[] = [];
  let orders: readonly CurtailmentOrder[] = street.orders ?? [];
  for (let k = 0; k < street.intervals; k += 1) {
    const standing = orders.filter((order) => order.interval === k);
    const input = inputOf(street, k, standing);
    const outcome = balance(input);
    const given = rule(outcome);
    orders = [...orders.filter((order) => order.interval > k), ...given];
    run.push({ input, outcome, given });
  }
  return run;
}

/** Describes orders without their interval, so that equal orders have equal texts. */
export function ordersText(orders: readonly CurtailmentOrder[]): string {
  return orders.map((order) => `${order.member} ${order.kind} ${limitOf(order)}/${order.wanted}`).join(", ");
}

function inputOf(street: Weather | Sunshine, k: number, standing: readonly CurtailmentOrder[]): BalanceInput {
  const obedient = street.desired(k).map((desired, index) => {
    const member = testMember(index + 1);
    const order = standing.find((one) => one.member === member);
    if (desired === null) return { member, amount: null };
    return { member, amount: order !== undefined && limitOf(order) < desired ? limitOf(order) : desired };
  });
  const isIslanded = "supply" in street;
  const limit = isIslanded ? null : street.feedInLimit(k);
  return {
    interval: intervalIndex(k),
    mode: isIslanded ? "islanded" : "grid-tied",
    positions: [
      isIslanded
        ? measured(testMember(0), street.supply(k), 0n)
        : measured(testMember(0), 0n, street.demand(k)),
      ...obedient.flatMap(({ member, amount }) => {
        if (amount === null) return [];
        return [isIslanded ? measured(member, 0n, amount) : measured(member, amount, 0n)];
      }),
    ],
    missing: obedient
      .filter(({ amount }) => amount === null)
      .map(({ member }) => ({ member, reason: "silent" })),
    tieOrder: [testMember(0), ...obedient.map(({ member }) => member)],
    standingOrders: standing,
    feedInLimit: limit === null ? null : wh(limit),
    ineligible: new Set(),
  };
}

/** Returns each obedient member's limit in the orders of one interval, or −1 if it has none. */
export function limitsOf(orders: readonly CurtailmentOrder[], obedient: number): readonly bigint[] {
  const limits = new Map(orders.map((order) => [order.member, limitOf(order)]));
  return Array.from({ length: obedient }, (_, index) => limits.get(testMember(index + 1)) ?? -1n);
}

/** Returns true if every interval gives the same orders as the interval two before it. */
export function isAtRest(run: readonly StreetInterval[]): boolean {
  return run.every(({ given }, index) => {
    const before = run[index - 2];
    return before === undefined || ordersText(before.given) === ordersText(given);
  });
}
