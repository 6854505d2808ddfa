/**
 * One interval in a block: the signed readings, and what follows from them, one leaf a fact. Everything but the readings
 * is recomputed by whoever judges the block.
 */

import {
  type Cbor,
  encode,
  grownTuple,
  interval,
  list,
  nullable,
  oneOf,
  shape,
  withAdded,
} from "../../codec.ts";
import type { Posting } from "../../market/accounts.ts";
import type { IntervalOutcome, MissingMember } from "../../market/balance.ts";
import type { ComplianceEntry } from "../../market/compliance.ts";
import { rewardPostings } from "../../market/grid/answer.ts";
import {
  cborGridRecord,
  type GridRecord,
  gridEntries,
  gridLeaves,
  gridRecordDecoder,
} from "../../market/grid/gridRecord.ts";
import { type MemberPosition, positionOf } from "../../market/position.ts";
import { postingsOf, type Settlement } from "../../market/settle.ts";
import { cborReading, type SignedReading, signedReading } from "../../metering/reading.ts";
import type { IntervalIndex } from "../../units.ts";
import {
  type Charge,
  cborCharge,
  chargePostings,
  chargesDecoder,
  MAX_CHARGE_BYTES,
} from "../accounts/charge.ts";
import { CUT_EVENT, CUT_EVENTS, type CutEvent, MAX_CUT_EVENT_BYTES } from "../accounts/cutRecord.ts";
import { cborCompliance, cborOrder, complianceDecoder, orderDecoder } from "../state/orderCodec.ts";
import {
  type Correction,
  cborCorrection,
  correctionDecoder,
  correctionPostings,
  MAX_CORRECTION_BYTES,
  tradedEnergy,
} from "./correction.ts";
import { cborMainGap, type MainGap, mainGapDecoder, mainLeaves, withGapShare } from "./mainGap.ts";
import {
  cborMissing,
  cborResidual,
  cborSignal,
  cborTrade,
  missingDecoder,
  residualDecoder,
  STOPS,
  signalDecoder,
  tradeDecoder,
} from "./outcomeCodec.ts";
import { cborSettlement, settlementDecoder, settlementLeaves } from "./settlementCodec.ts";
import { cborStreetTotals, type StreetTotals, streetTotalsDecoder } from "./streetTotals.ts";

/** One interval: the signed readings, and what the market made of them. */
export type SettledInterval = {
  readonly interval: IntervalIndex;
  /** By member id. */
  readonly readings: readonly SignedReading[];
  readonly outcome: IntervalOutcome;
  /** Of every order that bound the interval, by member id. */
  readonly compliance: readonly ComplianceEntry[];
  /** Null without a policy in force: then no coin moves. */
  readonly settlement: Settlement | null;
  /** Absent where nothing is to be said of supplier, call, devices or conditions. */
  readonly grid?: GridRecord;
  /** Absent in edition 1. */
  readonly totals?: StreetTotals;
  /** Of readings that are not traded as stated, or are beyond their rating, by member id; absent without any. */
  readonly adjustments?: readonly Correction[];
  /** Absent unless a main meter was read; its shares are in the positions. */
  readonly main?: MainGap;
  /** By point; absent where none passes anything on. */
  readonly charges?: readonly Charge[];
  /** Only in a block's last interval; absent where nothing is to be said of warnings and cuts. */
  readonly cuts?: readonly CutEvent[];
};

/** No reading and no entry of an interval takes more bytes than these, the money of it included. */
const MOST_BYTES = { reading: 512, entry: 96, money: 192, interval: 128, totals: 320 } as const;

/** @param settled one interval @returns a bound of the bytes it takes in a block, so that a DSO knows when to stop */
export function intervalBytesAtMost(settled: SettledInterval): number {
  const { readings, outcome, compliance, settlement } = settled;
  const { missing, trades, orders, residuals } = outcome;
  const ineligible = settlement?.ineligible ?? [];
  const lists = [missing, trades, orders, residuals, compliance, ineligible];
  const entries = lists.reduce((sum, entry) => sum + entry.length, 0);
  const paid = settlement === null ? 0 : trades.length + residuals.length;
  return (
    MOST_BYTES.interval +
    (settled.totals === undefined ? 0 : MOST_BYTES.totals) +
    readings.length * MOST_BYTES.reading +
    gridEntries(settled.grid) * MOST_BYTES.entry +
    entries * MOST_BYTES.entry +
    (settled.main === undefined ? 0 : settled.main.shares.length + 1) * MOST_BYTES.entry +
    (settled.adjustments?.length ?? 0) * MAX_CORRECTION_BYTES +
    (settled.charges?.length ?? 0) * MAX_CHARGE_BYTES +
    (settled.cuts?.length ?? 0) * MAX_CUT_EVENT_BYTES +
    paid * MOST_BYTES.money
  );
}

/** @param settled one interval @returns what it does to the accounts */
export function intervalPostings({
  charges = [],
  outcome,
  settlement,
  adjustments = [],
  grid,
}: SettledInterval): readonly Posting[] {
  return [
    ...(settlement === null ? [] : postingsOf(outcome, settlement)),
    ...adjustments.flatMap(correctionPostings),
    ...rewardPostings(grid?.rewards ?? []),
    ...charges.flatMap(chargePostings),
  ];
}

/** @param settled one interval @returns its facts, but for the totals, as leaves under the root of the body */
export function intervalLeaves({
  interval: at,
  charges = [],
  cuts = [],
  readings,
  outcome,
  compliance,
  settlement,
  main,
  adjustments = [],
  grid,
}: SettledInterval): readonly Uint8Array[] {
  const { signal, stop } = outcome;
  const leaf = (kind: string, fact: Cbor) => encode([kind, at, fact]);
  return [
    leaf("signal", [cborSignal(signal), stop]),
    ...readings.map((reading) => leaf("reading", cborReading(reading))),
    ...outcome.missing.map((missing) => leaf("missing", cborMissing(missing))),
    ...outcome.trades.map((trade) => leaf("trade", cborTrade(trade))),
    ...outcome.orders.map((order) => leaf("order", cborOrder(order))),
    ...outcome.residuals.map((residual) => leaf("residual", cborResidual(residual))),
    ...compliance.map((entry) => leaf("compliance", cborCompliance(entry))),
    ...adjustments.map((entry) => leaf("adjustment", cborCorrection(entry))),
    ...mainLeaves(at, main),
    ...charges.map((charge) => leaf("charge", cborCharge(charge))),
    ...cuts.map((event) => leaf("cut", CUT_EVENT.write(event))),
    ...gridLeaves(at, grid),
    ...settlementLeaves(at, settlement),
  ];
}

/** @param settled one interval @returns its place in a block */
export function cborInterval({
  interval: at,
  charges,
  cuts,
  readings,
  outcome,
  compliance,
  settlement,
  totals,
  adjustments,
  main,
  grid,
}: SettledInterval): Cbor {
  const fields = [
    at,
    readings.map(cborReading),
    outcome.missing.map(cborMissing),
    outcome.trades.map(cborTrade),
    cborSignal(outcome.signal),
    outcome.stop,
    outcome.orders.map(cborOrder),
    outcome.residuals.map(cborResidual),
    compliance.map(cborCompliance),
    cborSettlement(settlement),
  ];
  return withAdded(
    fields,
    totals === undefined ? null : cborStreetTotals(totals),
    adjustments?.map(cborCorrection) ?? null,
    main === undefined ? null : cborMainGap(main),
    charges?.map(cborCharge) ?? null,
    grid === undefined ? null : cborGridRecord(grid),
    cuts === undefined ? null : CUT_EVENTS.write(cuts),
  );
}

/** Decoder of {@link cborInterval}. */
export function intervalDecoder(value: unknown): SettledInterval {
  const [at, readings, missing, trades, signal, stop, orders, residuals, ...rest] = grownTuple(
    10,
    interval,
    list(signedReading, 1_000),
    list(missingDecoder, 1_000),
    list(tradeDecoder, 2_000),
    signalDecoder,
    oneOf(STOPS),
    list(orderDecoder, 1_000),
    list(residualDecoder, 1_000),
    list(complianceDecoder, 1_000),
    settlementDecoder,
    nullable(streetTotalsDecoder),
    nullable(list(correctionDecoder, 1_000)),
    nullable(mainGapDecoder),
    nullable(chargesDecoder),
    nullable(gridRecordDecoder),
    nullable(CUT_EVENTS.read),
  )(value);
  const [compliance, settlement, totals, adjustments, main, charges, grid, cuts] = rest;
  const positions = positionsOf(readings, missing, adjustments ?? [], main ?? undefined);
  return {
    interval: at,
    readings,
    outcome: { interval: at, positions, missing, trades, signal, stop, orders, residuals },
    compliance,
    settlement,
    ...(grid === null ? {} : { grid }),
    ...(totals === null ? {} : { totals }),
    ...(adjustments === null ? {} : { adjustments }),
    ...(main === null ? {} : { main }),
    ...(charges === null ? {} : { charges }),
    ...(cuts === null ? {} : { cuts }),
  };
}

function positionsOf(
  readings: readonly SignedReading[],
  missing: readonly MissingMember[],
  adjustments: readonly Correction[],
  main: MainGap | undefined,
): readonly MemberPosition[] {
  const absent = new Set(missing.map((entry) => entry.member));
  const adjusted = new Map(adjustments.map((entry) => [entry.member, entry]));
  return readings.flatMap(({ reading: { member, content } }) => {
    if (content.kind !== "measured" || absent.has(member)) return [];
    const traded = withGapShare(main, { member, ...tradedEnergy(content, adjusted.get(member)) });
    if (traded.generated < 0n || traded.consumed < 0n) throw shape("adjustment within its reading", null);
    return [positionOf(traded)];
  });
}
