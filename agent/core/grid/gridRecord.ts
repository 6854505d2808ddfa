/**
 * What a block records about the supplier's tariff, feed-in requests, devices and source restrictions in one
 * interval. Each fact is one Merkle leaf.
 *
 * @source docs/reference/protocol/dispatch.md, "Encoding"
 */
import {
  type Cbor,
  coins,
  encode,
  energy,
  integer,
  list,
  MAX_PRICE,
  nullable,
  oneOf,
  price,
  shape,
  signedPrice,
  tuple,
} from "../codec.ts";
import type { Tariff } from "../market/settle.ts";
import { type MemberId, memberDecoder, memberIdBytes } from "../membership/address.ts";
import { type IntervalIndex, pricePerKwh, type Wh } from "../units.ts";
import { DELIVERY_RESULTS, type Delivery } from "./delivery.ts";
import { cborDispatch, dispatchDecoder } from "./deviceOffer.ts";
import type { FeedInResponse, Reward } from "./feedInResponse.ts";
import { MAX_GRID_ENTRIES, type Plan } from "./gridState.ts";

/**
 * The deficit of a member with a source restriction: the part that neighbours covered with matching energy,
 * and the rest.
 */
export type RestrictionOutcome = { readonly member: MemberId; readonly met: Wh; readonly rest: Wh };

/** The grid record of an interval k. Its plan is for interval k + 2. Lists are sorted by member or device. */
export type GridRecord = Plan & {
  /** Null if the policy's prices applied. */
  readonly tariff: Tariff | null;
  readonly answer: FeedInResponse | null;
  readonly deliveries: readonly Delivery[];
  readonly rewards: readonly Reward[];
  readonly conditions: readonly RestrictionOutcome[];
};

/** The tariff, response and promise together take no more bytes than two list entries. */
const STREET_ENTRIES = 2;

/** Returns the record, or undefined if it is empty. An empty record is omitted from the block. */
export function unlessEmpty(record: GridRecord): GridRecord | undefined {
  const isEmpty =
    (record.tariff ?? record.answer ?? record.promised) === null && gridEntries(record) === STREET_ENTRIES;
  return isEmpty ? undefined : record;
}

/** Returns the number of entries that a record counts as when the size of a block is estimated. */
export function gridEntries(record: GridRecord | undefined): number {
  if (record === undefined) return 0;
  const { dispatches, deliveries, rewards, conditions } = record;
  return STREET_ENTRIES + dispatches.length + deliveries.length + rewards.length + conditions.length;
}

/**
 * Returns the part of a record that concerns the household with these keys, or undefined if there is none.
 */
export function gridPartOf(
  record: GridRecord | undefined,
  keys: ReadonlySet<MemberId>,
): GridRecord | undefined {
  const isOwn = ({ member }: { readonly member: MemberId }) => keys.has(member);
  return (
    record &&
    unlessEmpty({
      tariff: record.tariff,
      answer: null,
      promised: null,
      dispatches: record.dispatches.filter(isOwn),
      deliveries: record.deliveries.filter(isOwn),
      rewards: record.rewards.filter(isOwn),
      conditions: record.conditions.filter(isOwn),
    })
  );
}

/** Returns the record's leaves for the Merkle tree of household data. */
export function gridLeaves(at: IntervalIndex, record: GridRecord | undefined): readonly Uint8Array[] {
  if (record === undefined) return [];
  return [
    ...(record.tariff === null ? [] : [encode(["tariff", at, cborTariff(record.tariff)])]),
    ...record.dispatches.map((entry) => encode(["dispatch", at, cborDispatch(entry)])),
    ...record.deliveries.map((entry) => encode(["delivery", at, cborDelivery(entry)])),
    ...record.rewards.map((entry) => encode(["reward", at, cborReward(entry)])),
    ...record.conditions.map((entry) => encode(["condition", at, cborRestrictionOutcome(entry)])),
  ];
}

/** Returns the record's leaves for the Merkle tree of street totals, which may be shown to outsiders. */
export function feedInLeaves(
  at: IntervalIndex,
  record: Pick<GridRecord, "answer" | "promised"> | undefined,
): readonly Uint8Array[] {
  const { answer = null, promised = null } = record ?? {};
  return [
    ...(answer === null ? [] : [encode(["answer", at, cborAnswer(answer)])]),
    ...(promised === null ? [] : [encode(["promise", at, promised])]),
  ];
}

/** Converts a record to its CBOR value in a settled interval. */
export function cborGridRecord(record: GridRecord): Cbor {
  return [
    record.tariff && cborTariff(record.tariff),
    record.answer && cborAnswer(record.answer),
    record.promised,
    record.dispatches.map(cborDispatch),
    record.deliveries.map(cborDelivery),
    record.rewards.map(cborReward),
    record.conditions.map(cborRestrictionOutcome),
  ];
}

/** Decoder of {@link cborGridRecord}. */
export function gridRecordDecoder(value: unknown): GridRecord {
  const [tariff, answer, promised, dispatches, deliveries, rewards, conditions] = tuple(
    nullable(tuple(signedPrice, signedPrice)),
    nullable(answerDecoder),
    nullable(energy),
    list(dispatchDecoder, MAX_GRID_ENTRIES),
    list(tuple(dispatchDecoder, energy, oneOf(DELIVERY_RESULTS)), MAX_GRID_ENTRIES),
    list(tuple(memberDecoder, energy, integer(1n, 2n * MAX_PRICE), coins), MAX_GRID_ENTRIES),
    list(tuple(memberDecoder, energy, energy), MAX_GRID_ENTRIES),
  )(value);
  const record = unlessEmpty({
    tariff: tariff && { supplierSells: tariff[0], supplierBuys: tariff[1] },
    answer,
    promised,
    dispatches,
    deliveries: deliveries.map(([dispatch, delivered, result]) => ({ ...dispatch, delivered, result })),
    rewards: rewards.map(([member, wh, rate, amount]) => ({ member, wh, rate: pricePerKwh(rate), amount })),
    conditions: conditions.map(([member, met, rest]) => ({ member, met, rest })),
  });
  // An empty record has no leaf, so accepting it would give two different bodies the same root.
  if (record === undefined) throw shape("a non-empty grid record", value);
  return record;
}

function cborTariff({ supplierSells, supplierBuys }: Tariff): Cbor {
  return [supplierSells, supplierBuys];
}

/** Converts the response to a feed-in request to its CBOR value. */
export function cborAnswer(answer: FeedInResponse): Cbor {
  return [answer.asked, answer.promised, answer.given, answer.price, answer.paid];
}

function cborDelivery(delivery: Delivery): Cbor {
  return [cborDispatch(delivery), delivery.delivered, delivery.result];
}

function cborReward({ member, wh, rate, amount }: Reward): Cbor {
  return [memberIdBytes(member), wh, rate, amount];
}

function cborRestrictionOutcome({ member, met, rest }: RestrictionOutcome): Cbor {
  return [memberIdBytes(member), met, rest];
}

/** Decoder of {@link cborAnswer}. */
export function answerDecoder(value: unknown): FeedInResponse {
  const [asked, promised, given, offered, paid] = tuple(
    energy,
    nullable(energy),
    energy,
    price,
    coins,
  )(value);
  return { asked, promised, given, price: offered, paid };
}
