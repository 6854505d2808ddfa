/** The campaign's market properties. Each case is one random street. */
import * as fc from "fast-check";
import { applyPostings, type Money } from "../../../agent/core/market/accounts.ts";
import { clear } from "../../../agent/core/market/auction.ts";
import { type BalanceInput, balance } from "../../../agent/core/market/balance.ts";
import { pair } from "../../../agent/core/market/pairing.ts";
import { claimFuels, excessByFuel } from "../../../agent/core/market/provenance.ts";
import { postingsOf, settle } from "../../../agent/core/market/settle.ts";
import { type TradedInterval, tradeInterval } from "../../../agent/core/market/tradeInterval.ts";
import type { MemberId } from "../../../agent/core/membership/address.ts";
import type { Policy } from "../../../agent/core/membership/policy.ts";
import { microCoins, pricePerKwh, wh } from "../../../agent/core/units.ts";
import { testPolicy } from "../../support/ledger/testPolicy.ts";
import { auctionCase } from "../../support/market/auctionCases.ts";
import {
  auctionPermutationViolations,
  clearingViolations,
  pairViolations,
} from "../../support/market/auctionProperties.ts";
import { type BidCase, bidCase } from "../../support/market/bidCases.ts";
import { cutInput, marketCase } from "../../support/market/marketCases.ts";
import { cutViolations, outcomeViolations } from "../../support/market/marketProperties.ts";
import { claimViolations } from "../../support/market/provenanceProperties.ts";
import { type CampaignProperty, property } from "./campaignProperty.ts";
import { moneyViolations } from "./moneyProperties.ts";

/** Prices range from zero to values that leave a fraction on every trade. */
const MOST_PRICE = 399_999n;

/** A street with bids, and the policy and accounts with which it is settled. */
type SettledCase = BidCase & {
  readonly policy: Policy;
  readonly money: Money;
  readonly ineligible: ReadonlySet<MemberId>;
};

/**
 * The energy sold equals the energy bought, no member exceeds its position, and residuals and orders are exact. Without
 * an auction, energy is shared pro rata.
 */
export function energyConserved(): CampaignProperty {
  return property(settledCase(), (street) => {
    const { outcome } = traded(street, street.input);
    return outcomeViolations(inputOf(street), outcome, street.policy.pricing);
  });
}

/** Whatever one account loses, another gains, to the micro-coin. */
export function coinsConserved(): CampaignProperty {
  return property(settledCase(), (street) => {
    const { policy, money, ineligible } = street;
    const { outcome, price, fuels } = traded(street, street.input);
    const settlement = settle({ outcome, policy, price, fuels, ineligible: [...ineligible] });
    // The amounts exceed 64 bits, so no money moves.
    if (settlement === null) return [];
    const after = applyPostings(money, postingsOf(outcome, settlement));
    return after === null ? [] : moneyViolations(policy, outcome, settlement, money, after);
  });
}

/** The outcome, price and fuels do not depend on the order of members, bids and curtailment orders. */
export function permutationFree(): CampaignProperty {
  return property(settledCase(), (street) => {
    const { terms } = street;
    const turnedRound = { ...street, terms: { ...terms, bids: [...terms.bids].reverse() } };
    const one = traded(street, street.input);
    const other = traded(turnedRound, street.permuted);
    return textOf(one) === textOf(other) ? [] : ["permutation-matters"];
  });
}

/** Splitting a member into k members changes the results of the others by at most k Wh in total. */
export function cutBounded(): CampaignProperty {
  return property(
    marketCase().filter(({ cut }) => cut !== null),
    ({ input, cut }) => {
      if (cut === null) return [];
      const whole = balance(input);
      const parted = balance(cutInput(input, cut));
      return cutViolations(whole, parted, cut.member, cut.parts.length);
    },
  );
}

/** No member pays above its limit or sells below it, no willing pair is left, and no other price allows more trade. */
export function auctionRational(): CampaignProperty {
  return property(auctionCase(), ({ input, permuted, preferences }) => {
    const cleared = clear(input);
    const again = clear(permuted);
    const trades = pair(cleared.sold, cleared.bought, preferences);
    const same = pair(again.sold, again.bought, preferences);
    return [
      ...clearingViolations(input, cleared),
      ...pairViolations(cleared, preferences, trades),
      ...auctionPermutationViolations([cleared, trades], [again, same]),
    ];
  });
}

/** Trades and feed-in never claim more of a fuel than was generated. */
export function claimsOnce(): CampaignProperty {
  return property(settledCase(), (street) => {
    const { outcome } = traded(street, street.input);
    const excesses = new Map(
      street.input.positions.map(({ member, position }) => {
        const excess = wh(position > 0n ? position : 0n);
        return [member, excessByFuel(excess, street.generated.get(member)!)] as const;
      }),
    );
    return claimViolations(outcome, street.generated, excesses, claimFuels(outcome, excesses));
  });
}

function traded(
  street: Pick<SettledCase, "policy" | "terms" | "areas" | "generated" | "ineligible">,
  input: BalanceInput,
): TradedInterval {
  const { policy, terms, areas, generated } = street;
  const sources = new Map(
    [...generated].map(([member, amounts]) => [member, { area: areas.get(member)!, generated: amounts }]),
  );
  return tradeInterval({ input: inputOf({ ...street, input }), policy, bids: terms.bids, sources });
}

function inputOf({ input, ineligible }: Pick<SettledCase, "input" | "ineligible">): BalanceInput {
  return { ...input, ineligible };
}

function settledCase(): fc.Arbitrary<SettledCase> {
  const price = fc.bigInt({ min: 0n, max: MOST_PRICE }).map(pricePerKwh);
  const draw = fc.record({
    isAuction: fc.boolean(),
    supplierSells: price,
    supplierBuys: price,
    trade: fc.bigInt({ min: 20n, max: 60n }).map(pricePerKwh),
    fee: price,
    rate: price,
    diesel: fc.nat(1_000),
    balances: fc.array(fc.bigInt({ min: -(2n ** 50n), max: 2n ** 50n }), { maxLength: 9 }),
    barred: fc.array(fc.boolean(), { maxLength: 9 }),
  });
  return fc.tuple(bidCase(), draw).map(([street, drawn]): SettledCase => {
    const members = [...street.input.tieOrder].sort();
    const { interval, bounds } = street.terms;
    const { trade, supplierSells, supplierBuys } = drawn;
    const policy = testPolicy(interval, {
      pricing: drawn.isAuction ? "auction" : "schedule",
      prices: [{ from: interval, trade, supplierSells, supplierBuys }],
      ...bounds,
      fee: drawn.fee,
      carbon: {
        grams: [
          ["diesel", drawn.diesel],
          ["grid-mix", 400],
        ],
        rate: drawn.rate,
      },
    });
    const balances = members.map((member, at) => [member, microCoins(drawn.balances[at] ?? 0n)] as const);
    const issued = microCoins(balances.reduce((sum, [, amount]) => sum + amount, 0n));
    return {
      ...street,
      policy,
      money: { issued, accounts: new Map(balances) },
      ineligible: new Set(members.filter((_, at) => drawn.barred[at] === true)),
    };
  });
}

function textOf(value: unknown): string {
  return JSON.stringify(value, (_, inner) => (typeof inner === "bigint" ? `${inner}n` : inner));
}
