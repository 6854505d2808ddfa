/**
 * Checks the properties of a balanced interval from its input and outcome alone. Nothing here calls the code under
 * test, so the street simulator can check any gateway with it.
 * @source docs/reference/protocol/market.md
 */
import type { BalanceInput, IntervalOutcome, StopReason } from "../../../agent/core/market/balance.ts";
import type { MemberId } from "../../../agent/core/membership/address.ts";
import { orderViolations } from "./curtailmentProperties.ts";
import { isLargestRemainder, type Part, ranks, sum } from "./largestRemainder.ts";

/** The name of a property that does not hold. */
export type MarketViolation =
  | "members-changed"
  | "not-conserved"
  | "sold-above-excess"
  | "bought-above-deficit"
  | "not-pro-rata"
  | "trade-not-positive"
  | "trades-out-of-walk"
  | "too-many-trades"
  | "signal-wrong"
  | "unmet-and-unsold"
  | "stop-wrong"
  | "residual-wrong"
  | "order-wrong"
  | "orders-not-unmet"
  | "permutation-matters"
  | "cut-moves-too-much";

/** One member's amounts in the input, and what the trades leave of them. */
type Side = {
  readonly member: MemberId;
  readonly excess: bigint;
  /** This is 0 for an ineligible member, whose deficit is in `unserved`. */
  readonly deficit: bigint;
  readonly unserved: bigint;
  readonly sold: bigint;
  readonly bought: bigint;
};

/**
 * The properties that do not apply to an auction, in which bids prevent trades and preferences reorder the matching.
 */
const OF_THE_SPLIT: ReadonlySet<MarketViolation> = new Set([
  "not-pro-rata",
  "trades-out-of-walk",
  "too-many-trades",
]);

/** Returns true for an island from protocol version 5 on, where every deficit takes part and is charged. */
export function chargesAll({ mode, physicalFlows }: BalanceInput): boolean {
  return mode === "islanded" && physicalFlows === true;
}

/** Returns the properties that an outcome violates. The list is empty for a correct outcome. */
export function outcomeViolations(
  input: BalanceInput,
  outcome: IntervalOutcome,
  pricing: "schedule" | "auction" = "schedule",
): readonly MarketViolation[] {
  const sides = sidesOf(input, outcome);
  const apart = sides
    .filter((side) => input.mode === "islanded" && side.unserved > 0n)
    .map(({ member }) => ({ member, reason: "ineligible" }));
  // Orders ignore a deficit that took no part in the market, and treat its member as missing.
  const asOrdered = { ...input, missing: [...input.missing, ...apart] };
  const needs = sides.filter(({ member }) => apart.every((other) => other.member !== member));
  return [...energyViolations(input, outcome, pricing), ...orderViolations(asOrdered, outcome, needs)];
}

/** Like {@link outcomeViolations}, but does not check the orders. */
export function energyViolations(
  input: BalanceInput,
  outcome: IntervalOutcome,
  pricing: "schedule" | "auction",
): readonly MarketViolation[] {
  const isAuction = pricing === "auction";
  const sides = sidesOf(input, outcome);
  const { excess, deficit, unmet, unsold } = outcome.signal;
  const traded = sum(outcome.trades.map((trade) => trade.wh));
  const holds: Partial<Record<MarketViolation, boolean>> = {
    "members-changed": hasItsMembers(input, outcome),
    "not-conserved": traded === excess - unsold && traded === deficit - unmet,
    "sold-above-excess": sides.every((side) => side.sold <= side.excess),
    "bought-above-deficit": sides.every((side) => side.bought <= side.deficit),
    "not-pro-rata": isProRata(input, sides),
    "trade-not-positive": outcome.trades.every((trade) => trade.wh > 0n && trade.from !== trade.to),
    "trades-out-of-walk": isOneWalk(input, outcome),
    "too-many-trades": outcome.trades.length <= mostTrades(sides),
    "signal-wrong":
      excess === sum(sides.map((side) => side.excess)) && deficit === sum(sides.map((side) => side.deficit)),
    "unmet-and-unsold":
      unmet >= 0n && unsold >= 0n && ((isAuction && !chargesAll(input)) || unmet === 0n || unsold === 0n),
    "stop-wrong": outcome.stop === stopFor(unmet, unsold),
    "residual-wrong": areResidualsExact(input, outcome, sides, isAuction),
  };
  const broken = Object.entries(holds).filter(([, isHeld]) => !isHeld);
  const names = broken.map(([name]) => name as MarketViolation);
  return names.filter((name) => !isAuction || !OF_THE_SPLIT.has(name));
}

/**
 * Compares the outcomes of one street with its lists in two different orders, and returns a violation if they differ.
 */
export function permutationViolations(
  outcome: IntervalOutcome,
  permuted: IntervalOutcome,
): readonly MarketViolation[] {
  return textOf(outcome) === textOf(permuted) ? [] : ["permutation-matters"];
}

/**
 * Checks the effect of splitting one member into k parts. The other members' amounts change by at most k Wh in total.
 * The signal, the stop reason and the other side do not change.
 * @param whole The outcome with the member.
 * @param parted The outcome with its parts in its place.
 */
export function cutViolations(
  whole: IntervalOutcome,
  parted: IntervalOutcome,
  member: MemberId,
  partCount: number,
): readonly MarketViolation[] {
  const before = netOf(whole);
  const after = netOf(parted);
  const others = whole.positions.filter((one) => one.member !== member).map((one) => one.member);
  const moves = others.map((other) => {
    const move = (after.get(other) ?? 0n) - (before.get(other) ?? 0n);
    return move < 0n ? -move : move;
  });
  const isSameStreet = textOf([whole.signal, whole.stop]) === textOf([parted.signal, parted.stop]);
  return isSameStreet && sum(moves) <= BigInt(partCount) ? [] : ["cut-moves-too-much"];
}

function sidesOf(input: BalanceInput, outcome: IntervalOutcome): readonly Side[] {
  const isLeftOut = (member: MemberId) => input.ineligible.has(member) && !chargesAll(input);
  return input.positions.map(({ member, generated, consumed }) => ({
    member,
    excess: generated > consumed ? generated - consumed : 0n,
    deficit: consumed > generated && !isLeftOut(member) ? consumed - generated : 0n,
    unserved: consumed > generated && isLeftOut(member) ? consumed - generated : 0n,
    sold: sum(outcome.trades.filter((trade) => trade.from === member).map((trade) => trade.wh)),
    bought: sum(outcome.trades.filter((trade) => trade.to === member).map((trade) => trade.wh)),
  }));
}

/** Checks that the outcome has exactly the input's members, ascending by id, and that only measured members trade. */
function hasItsMembers(input: BalanceInput, outcome: IntervalOutcome): boolean {
  const sorted = <T extends { readonly member: MemberId }>(list: readonly T[]) =>
    [...list].sort((left, right) => (left.member < right.member ? -1 : 1));
  const measured = new Set(input.positions.map((one) => one.member));
  return (
    textOf(sorted(input.positions)) === textOf(outcome.positions) &&
    textOf(sorted(input.missing)) === textOf(outcome.missing) &&
    outcome.interval === input.interval &&
    outcome.trades.every((trade) => measured.has(trade.from) && measured.has(trade.to))
  );
}

/** Checks that each side splits the other side's total pro rata, up to its own amounts. */
function isProRata(input: BalanceInput, sides: readonly Side[]): boolean {
  const rank = ranks(input);
  const part = (member: MemberId, amount: bigint, share: bigint): Part => ({
    amount,
    share,
    rank: rank.get(member) ?? 0,
  });
  return (
    isLargestRemainder(
      sum(sides.map((side) => side.deficit)),
      sides.map((side) => part(side.member, side.excess, side.sold)),
    ) &&
    isLargestRemainder(
      sum(sides.map((side) => side.excess)),
      sides.map((side) => part(side.member, side.deficit, side.bought)),
    )
  );
}

/** Checks that sellers and buyers both appear in rotated tie order, and that the matching never returns to one. */
function isOneWalk(input: BalanceInput, outcome: IntervalOutcome): boolean {
  const rank = ranks(input);
  return outcome.trades.every((trade, index) => {
    const next = outcome.trades[index + 1];
    if (next === undefined) return true;
    const seller = (rank.get(next.from) ?? 0) - (rank.get(trade.from) ?? 0);
    const buyer = (rank.get(next.to) ?? 0) - (rank.get(trade.to) ?? 0);
    return seller >= 0 && buyer >= 0 && seller + buyer > 0;
  });
}

function mostTrades(sides: readonly Side[]): number {
  const sellers = sides.filter((side) => side.excess > 0n).length;
  const buyers = sides.filter((side) => side.deficit > 0n).length;
  return sellers === 0 || buyers === 0 ? 0 : sellers + buyers - 1;
}

function stopFor(unmet: bigint, unsold: bigint): StopReason {
  if (unmet === 0n && unsold === 0n) return "balanced";
  if (unmet > 0n && unsold > 0n) return "limits";
  return unsold > 0n ? "no-deficit" : "no-excess";
}

/**
 * Checks the residuals. In a grid-tied street, trades and residual add up to each position, and without bids all
 * residuals except those of ineligible members are of one kind. In an islanded street, the residual is what a member
 * did not buy. Before version 5, only ineligible members have one there.
 */
function areResidualsExact(
  input: BalanceInput,
  outcome: IntervalOutcome,
  sides: readonly Side[],
  isAuction: boolean,
): boolean {
  const { residuals } = outcome;
  const isSorted = residuals.every((one, index) => index === 0 || residuals[index - 1]!.member < one.member);
  const arePositive = residuals.every((residual) => residual.wh > 0n);
  const sumOf = (member: MemberId, kind: (typeof residuals)[number]["kind"]) =>
    sum(residuals.filter((one) => one.member === member && one.kind === kind).map((one) => one.wh));
  if (input.mode === "islanded")
    return (
      sides.every(
        (side) =>
          sumOf(side.member, "imbalance") ===
          (chargesAll(input) ? side.deficit - side.bought : side.unserved),
      ) &&
      residuals.every(({ kind }) => kind === "imbalance") &&
      isSorted &&
      arePositive
    );
  const isExact = sides.every(
    (side) =>
      side.sold + sumOf(side.member, "fed-in") === side.excess &&
      side.bought + sumOf(side.member, "bought") === side.deficit + side.unserved,
  );
  const unserved = new Set(sides.filter((side) => side.unserved > 0n).map(({ member }) => member));
  const kinds = new Set(residuals.filter(({ member }) => !unserved.has(member)).map(({ kind }) => kind));
  const areOfOneKind = isAuction || kinds.size <= 1;
  return isExact && isSorted && areOfOneKind && !kinds.has("imbalance") && arePositive;
}

function netOf(outcome: IntervalOutcome): ReadonlyMap<MemberId, bigint> {
  const net = new Map<MemberId, bigint>();
  for (const { from, to, wh } of outcome.trades) {
    net.set(from, (net.get(from) ?? 0n) - wh);
    net.set(to, (net.get(to) ?? 0n) + wh);
  }
  return net;
}

function textOf(value: unknown): string {
  return JSON.stringify(value, (_, inner) => (typeof inner === "bigint" ? `${inner}n` : inner));
}
