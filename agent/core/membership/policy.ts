/**
 * A street's policy for a range of intervals: the Regulator's decisions on prices, fees, credit and carbon.
 * It is signed twice. The Regulator signs the policy itself, and the GridAdmin signs the genesis or
 * transaction that deploys it.
 *
 * @source docs/reference/protocol/settlement.md, "Policy"
 */
import {
  bytes,
  type Cbor,
  coins,
  count,
  type Decoder,
  encode,
  energy,
  extensibleTuple,
  interval,
  list,
  MAX_COINS,
  nullable,
  oneOf,
  price,
  signedPrice,
  text,
  tuple,
  withOptionalFields,
} from "../codec.ts";
import { type Hash, hashOf, ZERO_HASH } from "../hash.ts";
import { least } from "../integers.ts";
import { SIGNATURE_BYTES, signBytes } from "../signature.ts";
import { type IntervalIndex, type MicroCoins, microCoins, type PricePerKwh, type Wh } from "../units.ts";
import { type MemberId, memberDecoder, memberIdBytes } from "./address.ts";
import { FIRST_RELEASE, SINCE } from "./contracts.ts";
import {
  cborDisconnectionTerms,
  type DisconnectionTerms,
  disconnectionTermsDecoder,
} from "./disconnectionTerms.ts";
import { FUELS, type Fuel } from "./enrolment.ts";
import { KEEP_DAYS } from "./keepDays.ts";
import { cborTariff, mixTargetDecoder, type PolicyTariff, tariffDecoder } from "./tariff.ts";

/** How the trade price is set: by the policy's price steps, or by bids between its floor and cap. */
export const PRICINGS = ["schedule", "auction"] as const;
export type Pricing = (typeof PRICINGS)[number];

/** How a shortage of energy is split: in proportion to each member's amount, or equally. */
export const SPLITS = ["pro-rata", "equal"] as const;
export type Split = (typeof SPLITS)[number];

/**
 * What applies between the end of a policy and the next one: its last week or day repeated, its last prices,
 * or no prices.
 */
export const AFTER_ENDS = ["repeat", "last-price", "free"] as const;
export type AfterEnd = (typeof AFTER_ENDS)[number];

/**
 * Who pays a site's metering difference, which is what the main meter counts beyond the sub-meters: everyone
 * by consumption, the flats equally, or the house.
 */
export const METER_DIFFERENCE_RULES = ["consumption", "equal", "house"] as const;
export type MeterDifferenceRule = (typeof METER_DIFFERENCE_RULES)[number];

/** The prices that apply from one interval until the next step. */
export type PriceStep = {
  readonly from: IntervalIndex;
  /** The price between members. */
  readonly trade: PricePerKwh;
  /** What a member pays to the base-load supplier. */
  readonly supplierSells: PricePerKwh;
  /** What the base-load supplier pays to a member. */
  readonly supplierBuys: PricePerKwh;
};

/**
 * The Regulator's decisions for the intervals [from, to). Lists by member are sorted by member id, and lists
 * by fuel are in the order of {@link FUELS}.
 */
export type Policy = {
  readonly microgridId: string;
  /** Starts at 1, and is one more than that of the previously deployed policy. */
  readonly version: number;
  readonly from: IntervalIndex;
  readonly to: IntervalIndex;
  readonly pricing: Pricing;
  /** Set only by a street's bylaws, and therefore never signed. Absent for `pro-rata`. */
  readonly split?: Split;
  /**
   * The price steps in ascending order. The first starts at `from`. A signed policy with a weekly tariff has
   * none, and `policiesOver` lists them for a range of intervals.
   */
  readonly prices: readonly PriceStep[];
  /** The lower and upper bound of every trade price. */
  readonly floor: PricePerKwh;
  readonly cap: PricePerKwh;
  /** The maximum that the whole street may feed in during one interval, or null for no limit. */
  readonly feedInLimit: Wh | null;
  /**
   * How far a balance may fall below 0 before the member can no longer buy from neighbours. Never negative.
   */
  readonly creditLimit: MicroCoins;
  /** Credit limits for individual members. */
  readonly creditLimits: readonly (readonly [MemberId, MicroCoins])[];
  /** What a buyer pays per traded kWh on top of the price. */
  readonly fee: PricePerKwh;
  /** The fuel of the base-load supplier's energy. */
  readonly supplierFuel: Fuel;
  /**
   * The target share of each fuel in the street's energy, in thousandths. The shares sum to at most 1,000.
   */
  readonly mixTarget: readonly (readonly [Fuel, number])[];
  /** Present if the target steers the market. Otherwise it is used only for reporting. */
  readonly reachMix?: true;
  readonly carbon: {
    /** Grams of CO₂ per kWh, fossil fuels only. */
    readonly grams: readonly (readonly [Fuel, number])[];
    /** The price in micro-units per kg of CO₂. */
    readonly rate: PricePerKwh;
  };
  /** Ratings in W that replace the enrolled ratings of individual connections. */
  readonly connectionRatings: readonly (readonly [MemberId, number])[];
  /** How long gateways keep complete blocks, within {@link KEEP_DAYS}. Absent for the default. */
  readonly keepDays?: number;
  /** Absent for `repeat`. */
  readonly afterEnd?: AfterEnd;
  /**
   * The longest gap in the readings for which self-consumption is assumed, within {@link NETTING_HOURS}.
   * Absent for the default.
   */
  readonly nettingHours?: number;
  /** Who pays the metering difference. Absent for `consumption`. */
  readonly gap?: MeterDifferenceRule;
  /** What each flat of a site pays the house per day. Absent if there is no such charge. */
  readonly standingCharge?: MicroCoins;
  /** The disconnection terms. If absent, nobody is warned or disconnected. */
  readonly cutOff?: DisconnectionTerms;
  /** Absent if the street counts in ledger units without a currency. */
  readonly tariff?: PolicyTariff;
};

/** A policy with the Regulator's signature. */
export type SignedPolicy = { readonly policy: Policy; readonly signature: Uint8Array };

/** The maximum number of price steps in a policy. It covers more than a month of 15-minute intervals. */
export const MAX_PRICE_STEPS = 4_096;

/**
 * The default is shorter than a night, so that one day's solar generation is not netted against the previous
 * evening's consumption.
 */
export const NETTING_HOURS = { usual: 6, most: 24 } as const;

/** The credit limit of a street whose payments do not reach the ledger. No home can reach it. */
export const NO_CREDIT_LIMIT: MicroCoins = microCoins(MAX_COINS);

/** The maximum number of policies in a genesis or a state. */
export const MAX_POLICIES = 16;
/** The maximum length of a list by member, which is the size of the largest street. */
const MAX_MEMBERS_NAMED = 200;
/** The maximum carbon intensity in g/kWh. The dirtiest fuels emit about 1,200. */
const MAX_GRAMS = 100_000;
const MAX_RATING_W = 1_000_000_000;

const hashes = new WeakMap<Policy, Hash>();

/** Returns the hash that identifies a policy. The Regulator signs it, and the state root covers it. */
export function policyHash(policy: Policy): Hash {
  const known = hashes.get(policy) ?? hashOf(encode(cborPolicy(policy)));
  hashes.set(policy, known);
  return known;
}

/**
 * Returns the bytes that the Regulator signs. The street's name in the policy binds it to the street, and the
 * GridAdmin's deployment binds it to the chain.
 *
 * @param boundTo the chain id of the genesis if a delegate signs, because two streets of a region can have one name
 */
export function policySignBytes(policy: Policy, boundTo: Hash = ZERO_HASH): Uint8Array {
  return signBytes({ type: "policy", chainId: boundTo, epoch: 0, height: 0, round: 0 }, policyHash(policy));
}

/**
 * Returns the protocol version that a policy needs, or {@link FIRST_RELEASE} if every release can read it.
 */
export function policyProtocolVersion(policy: Policy): number {
  const { keepDays, afterEnd, nettingHours, floor, cap, prices, gap } = policy;
  // The first match is returned, so the features are listed from the newest protocol version to the oldest.
  if (policy.tariff?.community !== undefined) return SINCE.communities;
  if (policy.tariff !== undefined) return SINCE.tariffs;
  if (gap !== undefined) return SINCE.points;
  if (policy.standingCharge !== undefined || policy.cutOff !== undefined) return SINCE.accounts;
  if (policy.reachMix !== undefined) return SINCE.grid;
  const isBelowZero = (step: PriceStep) => least(step.trade, step.supplierSells, step.supplierBuys) < 0n;
  if (floor < 0n || cap < 0n || prices.some(isBelowZero)) return SINCE.pricesBelowZero;
  if (afterEnd !== undefined) return SINCE.policiesRunOn;
  if (nettingHours !== undefined) return SINCE.countedEnergy;
  return keepDays === undefined ? FIRST_RELEASE : SINCE.keepDays;
}

/** Returns true if a policy takes its prices from a weekly tariff instead of signed price steps. */
export function isWeekly(policy: Policy): policy is Policy & { readonly tariff: PolicyTariff } {
  return policy.tariff !== undefined && policy.tariff.week.length > 0;
}

/** Converts a signed policy to its CBOR value. */
export function cborSignedPolicy({ policy, signature }: SignedPolicy): Cbor {
  return [cborPolicy(policy), signature];
}

/** Decoder of a signed policy. */
export const signedPolicy: Decoder<SignedPolicy> = (value) => {
  const [policy, signature] = tuple(policyDecoder, bytes(SIGNATURE_BYTES))(value);
  return { policy, signature };
};

function cborPolicy(policy: Policy): Cbor {
  const { carbon } = policy;
  const fields = [
    policy.microgridId,
    policy.version,
    policy.from,
    policy.to,
    policy.pricing,
    policy.prices.map(({ from, trade, supplierSells, supplierBuys }) => [
      from,
      trade,
      supplierSells,
      supplierBuys,
    ]),
    policy.floor,
    policy.cap,
    policy.feedInLimit,
    policy.creditLimit,
    policy.creditLimits.map(([member, limit]) => [memberIdBytes(member), limit]),
    policy.fee,
    policy.supplierFuel,
    policy.mixTarget.map(([fuel, share]) => [fuel, share]),
    [carbon.grams.map(([fuel, grams]) => [fuel, grams]), carbon.rate],
    policy.connectionRatings.map(([member, ratingW]) => [memberIdBytes(member), ratingW]),
  ];
  return withOptionalFields(
    fields,
    policy.keepDays ?? null,
    policy.afterEnd ?? null,
    policy.nettingHours ?? null,
    policy.gap ?? null,
    policy.standingCharge ?? null,
    policy.reachMix ?? null,
    policy.cutOff ? cborDisconnectionTerms(policy.cutOff) : null,
    policy.tariff ? cborTariff(policy.tariff) : null,
  );
}

const stepDecoder: Decoder<PriceStep> = (value) => {
  const [from, trade, supplierSells, supplierBuys] = tuple(
    interval,
    signedPrice,
    signedPrice,
    signedPrice,
  )(value);
  return { from, trade, supplierSells, supplierBuys };
};

const fieldsDecoder = extensibleTuple(
  16,
  text(63),
  count(),
  interval,
  interval,
  oneOf(PRICINGS),
  list(stepDecoder, MAX_PRICE_STEPS),
  signedPrice,
  signedPrice,
  nullable(energy),
  coins,
  list(tuple(memberDecoder, coins), MAX_MEMBERS_NAMED),
  price,
  oneOf(FUELS),
  mixTargetDecoder,
  tuple(list(tuple(oneOf(FUELS), count(MAX_GRAMS)), FUELS.length), price),
  list(tuple(memberDecoder, count(MAX_RATING_W)), MAX_MEMBERS_NAMED),
  nullable(count(KEEP_DAYS.most)),
  nullable(oneOf(AFTER_ENDS)),
  nullable(count(NETTING_HOURS.most)),
  nullable(oneOf(METER_DIFFERENCE_RULES)),
  nullable(coins),
  nullable(oneOf([true])),
  nullable(disconnectionTermsDecoder),
  nullable(tariffDecoder),
);

/** Decoder of a policy without its signature. */
export const policyDecoder: Decoder<Policy> = (value) => {
  const [microgridId, version, from, to, pricing, prices, floor, cap, feedInLimit, ...rest] =
    fieldsDecoder(value);
  const [creditLimit, creditLimits, fee, supplierFuel, mixTarget, carbon, connectionRatings, ...added] = rest;
  const [keepDays, afterEnd, nettingHours, gap, standingCharge, reachMix, cutOff, tariff] = added;
  return {
    microgridId,
    version,
    from,
    to,
    pricing,
    prices,
    floor,
    cap,
    feedInLimit,
    creditLimit,
    creditLimits,
    fee,
    supplierFuel,
    mixTarget,
    carbon: { grams: carbon[0], rate: carbon[1] },
    connectionRatings,
    ...(reachMix === null ? {} : { reachMix }),
    ...(keepDays === null ? {} : { keepDays }),
    ...(afterEnd === null ? {} : { afterEnd }),
    ...(nettingHours === null ? {} : { nettingHours }),
    ...(gap === null ? {} : { gap }),
    ...(standingCharge === null ? {} : { standingCharge }),
    ...(cutOff === null ? {} : { cutOff }),
    ...(tariff === null ? {} : { tariff }),
  };
};
