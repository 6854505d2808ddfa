/**
 * A correction is the ledger entry for energy that is not traded in its own interval. This file has its type,
 * postings and encoding.
 *
 * @source docs/reference/protocol/late-energy.md
 */
import {
  type Cbor,
  count,
  type Decoder,
  energy,
  extensibleTuple,
  integer,
  interval,
  MAX_PRICE,
  nullable,
  oneOf,
  signedCoins,
  signedEnergy,
  stateEnergy,
  tuple,
  withOptionalFields,
} from "../../codec.ts";
import { least } from "../../integers.ts";
import type { NamedAccount, Posting } from "../../market/accounts.ts";
import { costOf, worthOf } from "../../market/settle.ts";
import type { LatePrices } from "../../market/settleLate.ts";
import { type MemberId, memberDecoder, memberIdBytes } from "../../membership/address.ts";
import { amountsProtocolVersion, SINCE } from "../../membership/contracts.ts";
import { MAIN_METERING_POINT } from "../../membership/meteringPoints.ts";
import type { CountedEnergy } from "../../metering/countEnergy.ts";
import type { PieceEnergy } from "../../metering/piece.ts";
import { type MicroCoins, microCoins, type PricePerKwh, pricePerKwh, type Wh, wh } from "../../units.ts";

/**
 * The possible counterparties of late energy: the supplier in a grid-tied street, the imbalance account in an
 * islanded one, and the house behind a site's main meter.
 */
const ACCOUNTS = ["supplier", "imbalance", "house"] as const;

/**
 * The highest possible late price. It is the highest cap and the highest fee, plus the carbon premium on the
 * heaviest fuel allowed (100 kg/kWh) at the highest rate.
 */
const MAX_LATE_PRICE = 102n * MAX_PRICE;

/** The maximum size of an encoded correction. */
export const MAX_CORRECTION_BYTES = 144;

/** The figures that explain a correction's amount. */
export type CorrectionBasis = Pick<CountedEnergy, "since" | "met" | "apart" | "overRating">;

/** The entry for a late reading, or for the part of a timely reading that is not traded. */
export type Correction = {
  readonly member: MemberId;
  /**
   * The counterparty. Before protocol version 3, energy beyond the connection's rating is `quarantined`: it
   * is recorded but not settled.
   */
  readonly against: (typeof ACCOUNTS)[number] | "quarantined";
  /**
   * For a main meter, `generated` and `consumed` exclude what was settled in the meantime, and may be
   * negative.
   */
  readonly generated: Wh;
  /** May be slightly negative if the neighbouring readings deducted too much. */
  readonly consumed: Wh;
  /**
   * The newest policy in force during its intervals. Null if there was none, in which case no money moves.
   */
  readonly policyVersion: number | null;
  /**
   * The prices in micro-coins per kWh. They are the least favourable that the member could have had on time,
   * so that reporting late never pays. A site's metering points settle at the house's price instead.
   */
  readonly prices: LatePrices;
  /** The change to the member's balance. The counterparty's balance changes by the opposite amount. */
  readonly amount: MicroCoins;
  /** Absent before protocol version 3. */
  readonly basis?: CorrectionBasis;
  /** Set if the member settles this energy with its own supplier. `amount` is then 0. */
  readonly isDirect?: true;
};

/** Returns the postings of a correction, which add up to zero. */
export function correctionPostings({ member, against, amount }: Correction): readonly Posting[] {
  if (against === "quarantined" || amount === 0n) return [];
  return [
    { account: member, amount },
    { account: counterpartyOf(against), amount: microCoins(-amount) },
  ];
}

/** Returns the account of a correction's counterparty. */
export function counterpartyOf(against: (typeof ACCOUNTS)[number]): MemberId | NamedAccount {
  return against === "house" ? MAIN_METERING_POINT : against;
}

/** Returns those of `keys` whose accounts a correction changes. */
export function sidesFor(
  { member, against, generated, consumed }: Correction,
  keys: ReadonlySet<MemberId>,
): readonly MemberId[] {
  const isHouses = against === "house" && (generated !== 0n || consumed !== 0n);
  return (isHouses ? [member, MAIN_METERING_POINT] : [member]).filter((side) => keys.has(side));
}

/** Returns the protocol version that a release must know to read the correction. */
export function correctionProtocolVersion({ against, basis, prices, isDirect }: Correction): number {
  if (isDirect) return SINCE.tariffs;
  if (against === "house") return SINCE.points;
  return basis === undefined
    ? amountsProtocolVersion([prices.consumed, prices.generated])
    : SINCE.countedEnergy;
}

/** Returns the energy of a timely reading that is left to trade after its adjustment, if it has one. */
export function tradedEnergy(
  { generated, consumed }: PieceEnergy,
  adjustment: Correction | undefined,
): PieceEnergy {
  const apart = adjustment?.basis?.apart;
  return {
    generated: wh(generated - (adjustment?.generated ?? 0n) - (apart?.generated ?? 0n)),
    consumed: wh(consumed - (apart?.consumed ?? 0n)),
  };
}

/**
 * Returns the part of late energy that the member delivered. The rest of the entry is a purchase. Energy that the
 * ledger has netted, because it was used at home, belongs to neither.
 */
export function deliveredPart({ generated, consumed, prices, amount, basis }: Correction): {
  readonly soldWh: Wh;
  readonly soldAmount: MicroCoins;
} {
  const isNetted = amount !== worthOf(generated, prices.generated) - costOf(consumed, prices.consumed);
  const met = basis?.met ?? (isNetted ? least(generated, consumed) : 0n);
  const soldWh = wh(generated - met);
  return {
    soldWh,
    soldAmount: soldWh !== 0n && consumed === met ? amount : worthOf(soldWh, prices.generated),
  };
}

/** Encodes a correction for a block. */
export function cborCorrection(correction: Correction): Cbor {
  const { member, against, generated, consumed, policyVersion, prices, amount, basis } = correction;
  return withOptionalFields(
    [
      memberIdBytes(member),
      against,
      generated,
      consumed,
      policyVersion,
      [prices.consumed, prices.generated],
      amount,
    ],
    basis === undefined
      ? null
      : [basis.since, basis.met, basis.apart.generated, basis.apart.consumed, basis.overRating],
    correction.isDirect ?? null,
  );
}

/** Decoder of {@link cborCorrection}. */
export function correctionDecoder(value: unknown): Correction {
  const [member, against, generated, consumed, policyVersion, late, amount, basis, isDirect] =
    extensibleTuple(
      7,
      memberDecoder,
      oneOf([...ACCOUNTS, "quarantined"]),
      signedEnergy,
      signedEnergy,
      nullable(count()),
      tuple(latePrice, latePrice),
      signedCoins,
      nullable(basisDecoder),
      nullable(oneOf([true])),
    )(value);
  const prices = { consumed: late[0], generated: late[1] };
  return {
    member,
    against,
    generated,
    consumed,
    policyVersion,
    prices,
    amount,
    ...(basis && { basis }),
    ...(isDirect && { isDirect }),
  };
}

const latePrice: Decoder<PricePerKwh> = (value) => pricePerKwh(integer(-MAX_PRICE, MAX_LATE_PRICE)(value));

function basisDecoder(value: unknown): CorrectionBasis {
  const [since, met, generated, consumed, overRating] = tuple(
    interval,
    stateEnergy,
    stateEnergy,
    stateEnergy,
    energy,
  )(value);
  return { since, met, apart: { generated, consumed }, overRating };
}
