/**
 * Converts the intervals of test/vectors/marketIntervals.ts to the input of both markets, and to their expected output.
 */
import { type Cbor, encode } from "../../../agent/core/codec.ts";
import { hashOf } from "../../../agent/core/hash.ts";
import type { OrderKind } from "../../../agent/core/market/curtail.ts";
import { memberIdBytes } from "../../../agent/core/membership/address.ts";
import type { MeterRole } from "../../../agent/core/membership/enrolment.ts";
import type { GridMode } from "../../../agent/core/membership/genesis.ts";
import { energyOf } from "../../../agent/core/metering/energy.ts";
import { cborReading, MISSING_REASONS, type Reading } from "../../../agent/core/metering/reading.ts";
import { intervalIndex, wh } from "../../../agent/core/units.ts";
import type { HandInterval, HandMember, Letter } from "../../vectors/marketIntervals.ts";
import { type DrawnInterval, metersOf } from "./drawInterval.ts";
import { cborExampleAccounts, cborExampleSettlement, exampleTerms, idOf } from "./exampleTerms.ts";
import { readingsOf } from "./settleFirst.ts";

/** The connection and timing of every worked example. */
export const USUAL = { ratingW: 11_000, intervalMs: 900_000, timeLapse: 1 } as const;
const SEED_BYTES = 32;
/** The value of every register at the start of the interval. */
const FIRST_REGISTER = 1_000n;

/** Converts a worked example to the input of a settlement. */
export function exampleInterval(hand: HandInterval): DrawnInterval {
  const interval = intervalIndex(hand.interval);
  return {
    interval,
    mode: hand.mode,
    seed: new Uint8Array(SEED_BYTES),
    intervalMs: USUAL.intervalMs,
    timeLapse: hand.timeLapse ?? USUAL.timeLapse,
    members: hand.members.map((member) => ({
      id: idOf(member.member),
      area: "street",
      meters: metersOf(
        typeof member.did === "string" ? ["consumption"] : (Object.keys(member.did) as MeterRole[]),
        member.fuel ?? "solar",
      ),
      ratingW: member.ratingW ?? USUAL.ratingW,
      content: exampleContent(member),
    })),
    orders: hand.standing.map(([member, max, wanted, acknowledged = false]) => ({
      member: idOf(member),
      kind: kindIn(hand.mode),
      max: wh(max),
      wanted: wh(wanted),
      acknowledged,
      isOfSameBlock: false,
    })),
    ...exampleTerms(hand),
  };
}

/** Returns the bytes that both markets must produce for a worked example. */
export function encodedExample(hand: HandInterval): Uint8Array {
  const { missing, trades, signal, stop, orders, residuals, compliance, settlement, accounts } =
    hand.expected;
  const kind = kindIn(hand.mode);
  const about = ([member, ...rest]: readonly [Letter, ...Cbor[]]): Cbor => [
    memberIdBytes(idOf(member)),
    ...rest,
  ];
  const interval = [
    hand.interval,
    readingsOf(exampleInterval(hand)).map(cborReading),
    missing.map(about),
    trades.map(([from, to, energy]) => [memberIdBytes(idOf(from)), memberIdBytes(idOf(to)), energy]),
    signal,
    stop,
    orders.map(([member, ...rest]) => about([member, kind, ...rest])),
    residuals.map(about),
    (compliance ?? []).map(([member, ...rest]) => about([member, kind, ...rest])),
    cborExampleSettlement(settlement),
  ];
  return encode([interval, cborExampleAccounts(accounts ?? [])]);
}

function kindIn(mode: GridMode): OrderKind {
  return mode === "islanded" ? "consumption" : "generation";
}

/** Returns the content of a member's reading, or null if the member is silent. */
export function exampleContent({ did }: HandMember): Reading["content"] | null {
  if (typeof did === "string") {
    const reason = MISSING_REASONS.find((known) => known === did);
    return reason === undefined ? null : { kind: "missing", reason };
  }
  const spans = Object.entries(did).map(([role, advances]) => ({
    role: role as MeterRole,
    start: advances.map(() => wh(FIRST_REGISTER)),
    end: advances.map((advance) => wh(FIRST_REGISTER + advance)),
  }));
  const { generated, consumed } = energyOf(spans, wh(0n));
  return {
    kind: "measured",
    startOffsetMs: 0,
    endOffsetMs: 0,
    meters: spans.map(({ start, end }, meter) => ({ meter, start, end, resolutionMilliWh: 1_000 })),
    carryIn: wh(0n),
    generated,
    consumed,
    position: wh(generated - consumed),
    framesHash: hashOf(new Uint8Array()),
  };
}
