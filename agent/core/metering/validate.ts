/**
 * Validates a reading from any source before it is forwarded or settled. A comment names the rule behind each
 * refusal. [REJECT] blames the sender, and [IGNORE] does not.
 */
import type { GenesisBody } from "../membership/genesis.ts";
import type { Roster, RosterMember } from "../membership/roster.ts";
import type { Verify } from "../signature.ts";
import type { IntervalIndex } from "../units.ts";
import { accept, ignore, type Refusal, reject, type Verdict } from "../verdict.ts";
import { type Coverage, follows, type Gap, gapAround, joins, type Piece } from "./coverage.ts";
import {
  canCarry,
  hasFallen,
  meterPeriodsOf,
  plausibleWh,
  recomputedEnergy,
  registerCount,
  statesUnmeteredExport,
} from "./energy.ts";
import { withoutLooseGenerators } from "./generatorBase.ts";
import { boundaryToleranceMs } from "./interval.ts";
import { pieceOf } from "./piece.ts";
import {
  type CatchUpContent,
  type Measured,
  type MeterRegisters,
  type Reading,
  readingId,
  readingSignBytes,
  type SignedReading,
} from "./reading.ts";

/** The codes with which a reading is refused. */
export type ReadingRefusal =
  | "NOT_IN_ROSTER"
  | "BAD_SIGNATURE"
  | "READING_BEFORE_FIRST"
  | "READING_UNPLACED"
  | "READING_METERS"
  | "READING_OFF_BOUNDARY"
  | "READING_INCONSISTENT"
  | "READING_SETTLED"
  | "READING_CLOSED_INTERVAL"
  | "READING_OPEN_INTERVAL"
  | "READING_REGISTERS"
  | "KEY_STOPPED"
  | "READING_RANGE";

/** What the ledger knows about a member when its reading is validated. */
export type Standing = {
  /** The oldest interval that no block has closed. */
  readonly nextInterval: IntervalIndex;
  readonly coverage: Coverage;
  /** True from protocol version 5 on. */
  readonly followsGrid?: boolean;
};

/** Performs the stateless validation of a reading: its author, signature, meters and arithmetic. */
export function validateReading(
  signed: SignedReading,
  roster: Roster,
  genesis: GenesisBody,
  verify: Verify,
): Verdict<SignedReading, ReadingRefusal> {
  const { reading, signature } = signed;
  const member = roster.byId.get(reading.member);

  // [IGNORE] Only members sign readings, but the peer that forwarded this one may have a roster in which the
  // author is a member.
  if (member === undefined) return ignore("NOT_IN_ROSTER", reading.member);

  // [REJECT] The signature must cover the chain, the epoch and every field.
  if (!verify(member.publicKey, readingSignBytes(reading, roster.chainId, roster.epoch), signature)) {
    return reject("BAD_SIGNATURE", reading.member);
  }

  // [IGNORE] The boot count and sequence number order the reading among its author's, but its interval is not
  // yet known.
  if (reading.time === "relative") return ignore("READING_UNPLACED", reading.member);

  // [REJECT] No reading can precede the ledger's first interval.
  if (reading.interval < genesis.firstInterval) return reject("READING_BEFORE_FIRST");

  const fault = contentFault(reading, member, genesis);
  return fault ?? accept(signed);
}

/**
 * Validates a reading against the member's state on the ledger. A reading of an open interval is settled by
 * the block that closes the interval, and one of a closed interval as a correction. Either is settled only
 * once.
 *
 * @param signed must have been accepted by {@link validateReading}
 */
export function validateContinuity(
  signed: SignedReading,
  member: RosterMember,
  standing: Standing,
): Verdict<SignedReading, ReadingRefusal> {
  const { interval, content } = signed.reading;

  // [IGNORE] The member's meters may have changed since the reading was accepted.
  if (content.kind !== "missing" && !carriesEnrolledMeters(content, member))
    return ignore("READING_METERS", member.id);

  const isNewForm =
    content.kind === "measured" && statesUnmeteredExport(meterPeriodsOf(member, content), content);
  // [IGNORE] The author may have reached protocol version 5 before this ledger did.
  if (isNewForm && !standing.followsGrid) return ignore("READING_INCONSISTENT", member.id);

  if (interval < standing.nextInterval) return validateLate(signed, member, standing);
  // [IGNORE] A catch-up reading covers only closed intervals, but its author may simply be ahead of this
  // ledger.
  if (content.kind === "spanning") return ignore("READING_OPEN_INTERVAL", `interval ${interval}`);

  const piece = pieceToJoin(signed.reading, member, null, standing);
  if (piece === null || interval > standing.nextInterval) return accept(signed);
  // [IGNORE] The interval after a settled one must start with the registers that ended the settled one.
  return follows(standing.coverage, interval, piece)
    ? accept(signed)
    : ignore("READING_REGISTERS", placeOf(signed));
}

function validateLate(
  signed: SignedReading,
  member: RosterMember,
  standing: Standing,
): Verdict<SignedReading, ReadingRefusal> {
  const { content, interval } = signed.reading;
  const from = content.kind === "spanning" ? content.from : interval;
  const gap = gapAround(standing.coverage, from, interval);
  // [IGNORE] The interval is settled or abandoned, and an honest copy looks the same as a replay.
  if (gap === undefined) return ignore("READING_SETTLED", placeOf(signed));
  const piece = pieceToJoin(signed.reading, member, gap, standing);
  // [IGNORE] The reading states no energy, and its interval was closed without it.
  if (piece === null) return ignore("READING_CLOSED_INTERVAL", placeOf(signed));
  const isAnchored = content.kind !== "spanning" || (from === gap.from && gap.before !== null);
  // [IGNORE] Late energy must match the settled registers that it touches, and a catch-up reading must start
  // at settled registers.
  return isAnchored && joins(gap, piece) ? accept(signed) : ignore("READING_REGISTERS", placeOf(signed));
}

function pieceToJoin(
  reading: Reading,
  member: RosterMember,
  gap: Gap | null,
  { followsGrid }: Standing,
): Piece | null {
  const piece = pieceOf(reading, member, gap);
  return piece !== null && followsGrid ? withoutLooseGenerators(piece, reading, member) : piece;
}

/**
 * Returns true for two different readings by one member for the same interval. Catch-up readings never count
 * as contradictions. The ledger determines their ends, and a gateway that lost its outbox may sign the same
 * one again with another sequence number. Whichever fits the gap is settled.
 */
export function contradicts(left: SignedReading, right: SignedReading): boolean {
  return (
    left.reading !== right.reading &&
    left.reading.member === right.reading.member &&
    left.reading.interval === right.reading.interval &&
    !isCatchUp(left) &&
    !isCatchUp(right) &&
    readingId(left.reading) !== readingId(right.reading)
  );
}

/** Returns true for a catch-up reading. */
export function isCatchUp({ reading: { content } }: SignedReading): boolean {
  return content.kind === "spanning";
}

/** Returns the number of registers that a member's readings must contain for each enrolled meter. */
export function expectedRegisters(member: RosterMember): readonly number[] {
  return member.meters.map((meter) => registerCount(meter.role));
}

function contentFault(
  { content, interval }: Reading,
  member: RosterMember,
  genesis: GenesisBody,
): Refusal<ReadingRefusal> | undefined {
  switch (content.kind) {
    case "missing":
      return undefined;
    case "measured":
      return measuredFault(content, member, genesis);
    case "spanning":
      return catchUpFault(content, interval, member, genesis);
    default:
      return content satisfies never;
  }
}

function catchUpFault(
  catchUp: CatchUpContent,
  to: IntervalIndex,
  member: RosterMember,
  genesis: GenesisBody,
): Refusal<ReadingRefusal> | undefined {
  // [REJECT] The reading must contain exactly the enrolled meters, like a measured reading.
  if (!carriesEnrolledMeters(catchUp, member)) return reject("READING_METERS", member.id);
  // [REJECT] No reading can precede the ledger's first interval.
  if (catchUp.from < genesis.firstInterval) return reject("READING_BEFORE_FIRST");
  // [REJECT] The first interval must not be after the last, and no register may fall, which would mean a
  // reset.
  const isInconsistent = catchUp.from > to || meterPeriodsOf(member, catchUp).some(hasFallen);
  return isInconsistent ? reject("READING_INCONSISTENT", member.id) : undefined;
}

function measuredFault(
  measured: Measured,
  member: RosterMember,
  genesis: GenesisBody,
): Refusal<ReadingRefusal> | undefined {
  // [REJECT] The reading must contain exactly the enrolled meters, in order, with the registers of their
  // roles.
  if (!carriesEnrolledMeters(measured, member)) return reject("READING_METERS", member.id);

  // [REJECT] Boundary samples must be taken within the tolerance of the boundary.
  const toleranceMs = boundaryToleranceMs(genesis.intervalMs);
  if (Math.abs(measured.startOffsetMs) > toleranceMs || Math.abs(measured.endOffsetMs) > toleranceMs) {
    return reject("READING_OFF_BOUNDARY", member.id);
  }

  // [REJECT] E_G, E_C and the position must follow from the registers, and only skew between meters may be
  // carried.
  const periods = meterPeriodsOf(member, measured);
  const boundWh = plausibleWh(member.connectionRatingW, genesis.intervalMs, genesis.timeLapse);
  const leastCarry = canCarry(periods) ? -boundWh : 0n;
  if (periods.some(hasFallen) || measured.carryIn > 0n || measured.carryIn < leastCarry)
    return reject("READING_INCONSISTENT", member.id);

  const computed = recomputedEnergy(periods, measured);
  const agrees =
    computed.generated === measured.generated &&
    computed.consumed === measured.consumed &&
    measured.position === measured.generated - measured.consumed;
  return agrees ? undefined : reject("READING_INCONSISTENT", member.id);
}

function carriesEnrolledMeters(
  { meters }: { readonly meters: readonly MeterRegisters[] },
  member: RosterMember,
): boolean {
  const expected = expectedRegisters(member);
  return (
    meters.length === expected.length &&
    meters.every(
      (meter, index) =>
        meter.meter === index &&
        meter.start.length === expected[index] &&
        meter.end.length === expected[index],
    )
  );
}

function placeOf({ reading: { member, interval } }: SignedReading): string {
  return `${member}, interval ${interval}`;
}
