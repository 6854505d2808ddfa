/**
 * Encodes a block's differences for storage. They are never signed, hashed or sent to another gateway.
 *
 * @source docs/reference/protocol/final-settlement.md, "Storage"
 */

import {
  type Cbor,
  count,
  type Decoder,
  integer,
  interval,
  list,
  nullable,
  oneOf,
  stateEnergy,
  tuple,
} from "../../codec.ts";
import { accountDecoder, cborAccount } from "../../market/accounts.ts";
import { PROVENANCES } from "../../market/provenance.ts";
import { type MemberId, memberDecoder, memberIdBytes } from "../../membership/address.ts";
import { type Height, type MicroCoins, microCoins, pricePerKwh } from "../../units.ts";
import { type BlockDifferences, DIFFERENCE_CAUSES, type Difference } from "./difference.ts";
import { SECTIONS } from "./lineRef.ts";

/** A block of late readings that changes every amount of 200 homes has about 14 MB. */
export const MAX_DIFFERENCES_BYTES = 33_554_432;
/** No entry is shorter than 16 bytes. */
const MAX_ENTRIES = MAX_DIFFERENCES_BYTES / 16;
const KINDS = ["bought", "sold", "supplier-bought", "supplier-fed-in", "imbalance", "correction"] as const;

/** The difference of two amounts of 64 bits needs one more bit. */
const anyInteger = integer(-(2n ** 64n), 2n ** 64n - 1n);
const amount: Decoder<MicroCoins> = (value) => microCoins(anyInteger(value));

/** Converts a block's differences to their CBOR value. Accounts are listed once, and named by their place. */
export function cborDifferences({ differences, positions, unchecked }: BlockDifferences): Cbor {
  const places = new Map<Difference["counterparty"] & string, number>();
  const placeOf = (account: Difference["counterparty"] & string) => {
    if (!places.has(account)) places.set(account, places.size);
    return places.get(account) ?? 0;
  };

  const lines = differences.map((line) => [
    [placeOf(line.member), line.counterparty === null ? null : placeOf(line.counterparty)],
    [line.cause, line.kind, line.interval, line.booked, line.ref.place],
    [line.received, line.given, line.fuels, line.price, line.amount, line.fee, line.carbon],
    [line.direct ?? null, line.alone ?? null, line.networkCharge ?? null, line.isUnregistered ?? null],
    [line.soldWh ?? null, line.soldAmount ?? null],
  ]);
  const placed = positions.map((one) => [
    placeOf(one.member),
    one.interval,
    one.booked,
    one.generated,
    one.consumed,
  ]);
  const spans = unchecked.map(({ member, from, to }) => [memberIdBytes(member), from, to]);

  return [[...places.keys()].map(cborAccount), lines, placed, spans];
}

/** Returns the decoder of {@link cborDifferences} for the block at a height. */
export function differencesDecoder(height: Height): Decoder<BlockDifferences> {
  return (value) => {
    const unread = list((entry: unknown) => entry, MAX_ENTRIES);
    const span = tuple(memberDecoder, interval, interval);
    const [accounts, lines, placed, spans] = tuple(
      list(accountDecoder, MAX_ENTRIES),
      unread,
      unread,
      list(span, MAX_ENTRIES),
    )(value);
    const place = count(accounts.length - 1);
    const account: Decoder<MemberId> = (one) => accounts[place(one)] as MemberId;
    const position = tuple(account, interval, interval, stateEnergy, stateEnergy);

    return {
      differences: lines.map(differenceDecoder(height, account)),
      positions: placed.map(position).map(([member, at, booked, generated, consumed]) => ({
        member,
        interval: at,
        booked,
        generated,
        consumed,
      })),
      unchecked: spans.map(([member, from, to]) => ({ member, from, to })),
    };
  };
}

function differenceDecoder(height: Height, account: Decoder<MemberId>): Decoder<Difference> {
  const fuelList = list(tuple(oneOf(PROVENANCES), stateEnergy), PROVENANCES.length);
  const optional = nullable(amount);
  const parts = tuple(
    tuple(account, nullable(account)),
    tuple(oneOf(DIFFERENCE_CAUSES), oneOf(KINDS), interval, interval, count()),
    tuple(stateEnergy, stateEnergy, fuelList, nullable(anyInteger), amount, amount, amount),
    tuple(optional, optional, optional, nullable(oneOf([true]))),
    tuple(nullable(stateEnergy), optional),
  );

  return (value) => {
    const [
      [member, counterparty],
      [cause, kind, at, booked, place],
      figures,
      offLedger,
      [soldWh, soldAmount],
    ] = parts(value);
    const [received, given, fuels, price, money, fee, carbon] = figures;
    const [direct, alone, networkCharge, isUnregistered] = offLedger;
    return {
      ref: { height, section: SECTIONS.difference, interval: at, place },
      member,
      counterparty,
      cause,
      kind,
      interval: at,
      booked,
      received,
      given,
      fuels,
      price: price === null ? null : pricePerKwh(price),
      amount: money,
      fee,
      carbon,
      ...(direct !== null && { direct }),
      ...(alone !== null && { alone }),
      ...(networkCharge !== null && { networkCharge }),
      ...(isUnregistered && { isUnregistered }),
      ...(soldWh !== null && soldAmount !== null && { soldWh, soldAmount }),
    };
  };
}
