/** The policies of simulated streets. Half of the seeds have one in the genesis, and receive more during the run. */
import type { TransactionContent } from "../../../agent/core/ledger/state/transaction.ts";
import type { MemberId } from "../../../agent/core/membership/address.ts";
import { AFTER_ENDS, type Policy, type PriceStep } from "../../../agent/core/membership/policy.ts";
import { intervalIndex, microCoins, pricePerKwh, wh } from "../../../agent/core/units.ts";
import { type Draw, drawFor } from "./draw.ts";
import type { SimStreet } from "./street.ts";

/** A feed-in limit is zero, or one to three times this amount. */
const FEED_IN_STEP_WH = 700n;
/** The share of seeds whose street has a policy. */
const WITH_POLICY_SHARE = 0.5;
/** The duration of the genesis policy in intervals. Some runs last longer. */
const INTERVALS = { least: 4, most: 40 } as const;
/** These prices leave a fraction of a µcoin on nearly every trade. */
const PRICES = { least: 1_001, most: 399_999 } as const;
/** A simulated household reaches these limits within a few intervals, except for one that it never reaches. */
const CREDIT_LIMITS = [0n, 150_000n, 600_000n, 10_000_000_000n] as const;
/** The share of policies that price trades by auction. */
const AUCTION_SHARE = 0.5;
/** The shares of short policies and of policies with negative prices, and how far those prices are lowered. */
const THIRD_TERMS = { shortShare: 0.4, belowZeroShare: 0.4, loweredBy: 250_000n } as const;
const DEPLOYMENTS = ["next", "past", "one-key", "overlap", "issue", "issue-to-nobody", "own-issue"] as const;

/** Returns the genesis policy, which starts at interval `from`, or null on half of the seeds. */
export function simPolicy(
  seed: number,
  members: readonly MemberId[],
  from: number,
  edition: number,
): Policy | null {
  const draw = drawFor(seed, "policy");
  if (!draw.chance(WITH_POLICY_SHARE)) return null;
  const policy = drawnPolicy(draw, members, 1, from, from + draw.integer(INTERVALS.least, INTERVALS.most));
  return edition < 3 ? policy : withThirdTerms(policy, draw);
}

/** Returns the policy with a random, possibly empty selection of the features of protocol version 3. */
export function withThirdTerms(policy: Policy, draw: Draw): Policy {
  const by = draw.chance(THIRD_TERMS.belowZeroShare) ? THIRD_TERMS.loweredBy : 0n;
  const lowered = (price: bigint) => pricePerKwh(price - by);
  const soon = intervalIndex(Math.min(policy.to, policy.from + draw.integer(1, 3)));
  const to = draw.chance(THIRD_TERMS.shortShare) ? soon : policy.to;
  const prices = policy.prices.map(({ from, trade, supplierSells, supplierBuys }) => ({
    from,
    trade: lowered(trade),
    supplierSells: lowered(supplierSells),
    supplierBuys: lowered(supplierBuys),
  }));
  return {
    ...policy,
    to,
    prices: prices.filter(({ from }) => from < to),
    floor: lowered(policy.floor),
    cap: lowered(policy.cap),
    ...draw.one([{}, { afterEnd: draw.one(AFTER_ENDS) }]),
    ...draw.one([{}, { nettingHours: draw.integer(0, 1) }]),
  };
}

/**
 * Draws a GridAdmin transaction during the run: a subsequent policy, or one that the ledger must refuse.
 * @param standing the policies and the next interval according to the submitting gateway
 */
export function drawnDeployment(
  street: SimStreet,
  draw: Draw,
  {
    policies,
    nextInterval,
  }: { readonly policies: readonly { readonly policy: Policy }[]; readonly nextInterval: number },
): { readonly content: TransactionContent; readonly isOwn: boolean } {
  const ids = street.members.map(({ id }) => id);
  const version = 1 + Math.max(0, ...policies.map(({ policy }) => policy.version));
  const free = Math.max(nextInterval + 3, ...policies.map(({ policy }) => policy.to));
  const deploy = (from: number, to: number, as: "regulator" | "grid-admin" = "regulator") =>
    ({ kind: "policy", signed: street.signPolicy(drawnPolicy(draw, ids, version, from, to), as) }) as const;
  const amount = microCoins(BigInt(draw.integer(1, 3_000_000)));
  const kind = draw.one(DEPLOYMENTS);
  switch (kind) {
    case "next":
      return { content: deploy(free, free + draw.integer(1, 10)), isOwn: false };
    case "past":
      return { content: deploy(nextInterval - 9, nextInterval - 4), isOwn: false };
    case "one-key":
      return { content: deploy(free, free + draw.integer(1, 10), "grid-admin"), isOwn: false };
    case "overlap":
      return { content: deploy(free - 1, free + 1), isOwn: false };
    case "issue":
      return { content: { kind: "issue", to: draw.one(ids), amount }, isOwn: false };
    case "issue-to-nobody":
      return { content: { kind: "issue", to: draw.one(ids), amount: microCoins(0n) }, isOwn: false };
    case "own-issue":
      return { content: { kind: "issue", to: draw.one(ids), amount }, isOwn: true };
    default:
      return kind satisfies never;
  }
}

/** Draws a policy with the given version and intervals. It may have special terms for one member. */
export function drawnPolicy(
  draw: Draw,
  members: readonly MemberId[],
  version: number,
  from: number,
  to: number,
): Policy {
  const price = () => pricePerKwh(BigInt(draw.integer(PRICES.least, PRICES.most)));
  const prices: PriceStep[] = [];
  for (let at = from; at < to; at += draw.integer(1, 4))
    prices.push({ from: intervalIndex(at), trade: price(), supplierSells: price(), supplierBuys: price() });
  return {
    microgridId: "sim-street",
    version,
    from: intervalIndex(from),
    to: intervalIndex(to),
    pricing: draw.chance(AUCTION_SHARE) ? "auction" : "schedule",
    prices,
    floor: pricePerKwh(BigInt(PRICES.least)),
    cap: pricePerKwh(BigInt(PRICES.most)),
    // This value is not random, so that it does not change the other draws.
    feedInLimit: version % 2 === 0 ? null : wh(BigInt(from % 4) * FEED_IN_STEP_WH),
    creditLimit: microCoins(draw.one(CREDIT_LIMITS)),
    creditLimits: draw
      .some(members, draw.integer(0, 1))
      .map((member) => [member, microCoins(draw.one(CREDIT_LIMITS))] as const),
    fee: pricePerKwh(BigInt(draw.integer(0, 9_999))),
    supplierFuel: draw.one(["grid-mix", "hydro"]),
    mixTarget: [["solar", 500]],
    carbon: {
      grams: [
        ["diesel", draw.integer(0, 900)],
        ["grid-mix", draw.integer(0, 500)],
      ],
      rate: pricePerKwh(BigInt(draw.integer(0, 99_999))),
    },
    connectionRatings: draw
      .some(members, draw.integer(0, 1))
      .map((member) => [member, draw.integer(4_000, 20_000)] as const),
  };
}
