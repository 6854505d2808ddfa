/**
 * What a block says of supplier, call, devices and conditions in one interval, one leaf a fact.
 *
 * @source docs/dispatch.md, "Layout"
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
} from "../../codec.ts";
import { type MemberId, memberDecoder, memberIdBytes } from "../../membership/address.ts";
import { type IntervalIndex, pricePerKwh, type Wh } from "../../units.ts";
import type { Tariff } from "../settle.ts";
import type { CallAnswer, Reward } from "./answer.ts";
import { DELIVERY_RESULTS, type Delivery } from "./delivery.ts";
import { cborDispatch, dispatchDecoder } from "./deviceOffer.ts";
import { MAX_GRID_ENTRIES, type Plan } from "./gridState.ts";

/** A deficit under a condition: what neighbours had of such energy, and the rest. */
export type KeptCondition = { readonly member: MemberId; readonly met: Wh; readonly rest: Wh };

/** The plan in it is for the interval two later. Lists are by member or device. */
export type GridRecord = Plan & {
  /** Null where the policy's prices held. */
  readonly tariff: Tariff | null;
  readonly answer: CallAnswer | null;
  readonly deliveries: readonly Delivery[];
  readonly rewards: readonly Reward[];
  readonly conditions: readonly KeptCondition[];
};

/** Tariff, answer and promise take no more bytes than two entries of a list. */
const STREET_ENTRIES = 2;

/** @param record any @returns it; undefined when it says nothing, and has no place in a block */
export function unlessEmpty(record: GridRecord): GridRecord | undefined {
  const isEmpty =
    (record.tariff ?? record.answer ?? record.promised) === null && gridEntries(record) === STREET_ENTRIES;
  return isEmpty ? undefined : record;
}

/** @param record of an interval, if it has one @returns how many entries it counts as */
export function gridEntries(record: GridRecord | undefined): number {
  if (record === undefined) return 0;
  const { dispatches, deliveries, rewards, conditions } = record;
  return STREET_ENTRIES + dispatches.length + deliveries.length + rewards.length + conditions.length;
}

/** @param record of an interval @param keys of a household @returns its part; undefined when it has none */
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

/** @param at an interval @param record of it, if any @returns the leaves that stand with the households' facts */
export function gridLeaves(at: IntervalIndex, record: GridRecord | undefined): readonly Uint8Array[] {
  if (record === undefined) return [];
  return [
    ...(record.tariff === null ? [] : [encode(["tariff", at, cborTariff(record.tariff)])]),
    ...record.dispatches.map((entry) => encode(["dispatch", at, cborDispatch(entry)])),
    ...record.deliveries.map((entry) => encode(["delivery", at, cborDelivery(entry)])),
    ...record.rewards.map((entry) => encode(["reward", at, cborReward(entry)])),
    ...record.conditions.map((entry) => encode(["condition", at, cborKept(entry)])),
  ];
}

/** @param at an interval @param record of it, if any @returns the leaves that stand with the street's totals: outsiders may be shown them */
export function callLeaves(at: IntervalIndex, record: GridRecord | undefined): readonly Uint8Array[] {
  const { answer = null, promised = null } = record ?? {};
  return [
    ...(answer === null ? [] : [encode(["answer", at, cborAnswer(answer)])]),
    ...(promised === null ? [] : [encode(["promise", at, promised])]),
  ];
}

/** @param record any @returns its place in a settled interval */
export function cborGridRecord(record: GridRecord): Cbor {
  return [
    record.tariff && cborTariff(record.tariff),
    record.answer && cborAnswer(record.answer),
    record.promised,
    record.dispatches.map(cborDispatch),
    record.deliveries.map(cborDelivery),
    record.rewards.map(cborReward),
    record.conditions.map(cborKept),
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
  // It would have no leaf, so two bodies would have one root.
  if (record === undefined) throw shape("a record that says something", value);
  return record;
}

function cborTariff({ supplierSells, supplierBuys }: Tariff): Cbor {
  return [supplierSells, supplierBuys];
}

function cborAnswer(answer: CallAnswer): Cbor {
  return [answer.asked, answer.promised, answer.given, answer.price, answer.paid];
}

function cborDelivery(delivery: Delivery): Cbor {
  return [cborDispatch(delivery), delivery.delivered, delivery.result];
}

function cborReward({ member, wh, rate, amount }: Reward): Cbor {
  return [memberIdBytes(member), wh, rate, amount];
}

function cborKept({ member, met, rest }: KeptCondition): Cbor {
  return [memberIdBytes(member), met, rest];
}

function answerDecoder(value: unknown): CallAnswer {
  const [asked, promised, given, offered, paid] = tuple(
    energy,
    nullable(energy),
    energy,
    price,
    coins,
  )(value);
  return { asked, promised, given, price: offered, paid };
}
