/**
 * Judges a home by what this gateway knows of it. A fault is absent only if there is evidence of health, so that
 * a lack of knowledge neither raises an alarm nor ends one.
 *
 * @source docs/reference/health.md, "Faults of other homes"
 */
import type { HomeReport } from "../../api/homeReport.ts";
import { HOME_FAULTS, type HomeFault } from "../../core/homeFaults.ts";
import type { LastReading } from "../../core/ledger/reports/lastReading.ts";
import type { RosterMember } from "../../core/membership/roster.ts";
import { notVotingText } from "../../core/notVotingText.ts";
import { reportedCause } from "../../core/reportedCause.ts";
import { spanText } from "../../core/spanText.ts";
import { unixMs } from "../../core/units.ts";
import type { GatewayState } from "../../core/wire/gatewayReports.ts";
import { APART_MS, type NeighbourClock } from "../network/neighbourClocks.ts";
import type { Seen } from "./blockWatch.ts";
import { type FoundFault, fault } from "./fault.ts";
import { isNightLong } from "./inverterSleep.ts";

export type Finding = "present" | "absent" | "unknown";

/** What applies to all homes. */
export type StreetTerms = {
  readonly nowMs: number;
  readonly intervalMs: number;
  /** The oldest interval that is not closed. */
  readonly nextInterval: number;
  readonly timeZone: string | null;
  /** False while this gateway's ledger lacks recent intervals. */
  readonly isCurrent: boolean;
  /** True if neighbours have blocks that this gateway lacks. Otherwise a ledger that is not current has stopped. */
  readonly isBehind: boolean;
  /** True if a home's reading counts although its generator is not read. */
  readonly mayOmitGenerator: boolean;
  /** The number of certificates in a row that may lack the vote of a healthy voter. */
  readonly usualAbsences: number;
  /** How far this gateway's clock is ahead of its neighbours' median, or null if no clock was compared lately. */
  readonly ownAheadMs: number | null;
  /** False if that median is the clock of a single neighbour, which is as likely to be wrong as this one. */
  readonly isMedianAgreed: boolean;
};

/** What is known about one home. Its link and its clock are those of the gateway that reads its meters. */
export type HomeEvidence = {
  readonly member: Pick<RosterMember, "name" | "meters" | "isVoter" | "point">;
  readonly gateway: string;
  readonly isOffline: boolean;
  readonly isSuspended: boolean;
  readonly isOutdated: boolean;
  readonly clock: NeighbourClock | null;
  readonly protocolVersion: number | null;
  /** What its gateway says of itself, or null if that is unknown. */
  readonly reported: GatewayState | null;
  readonly last: LastReading;
  readonly seen: Readonly<Seen>;
};

export type JudgedHome = {
  readonly report: HomeReport;
  readonly findings: Readonly<Record<HomeFault, Finding>>;
  /** The first interval of each fault whose beginning the ledger shows. */
  readonly began: { readonly [Code in HomeFault]?: number };
};

/** A shorter gap in the readings is not a fault. */
const MISSED_INTERVALS = 5;
/** Some meters send their counters only this often. */
const COUNTER_PERIOD_MS = 3_600_000;
/** A gateway that has just come back, or whose update is on trial, recovers within this many intervals. */
const LASTING_INTERVALS = 3;
const ASLEEP_REASONS: readonly unknown[] = ["meter-timeout", "port-gone"];

/** Returns the report on a home, and a finding for each fault. An effect is unknown while its cause is present. */
export function judgeHome(home: HomeEvidence, street: StreetTerms): JudgedHome {
  const { member, seen, last } = home;
  const isGateway = member.point === undefined;

  // A gateway with a wrong clock or an outdated release stops signing. Its silence is then not reported as a second
  // fault, and neither is anything that a stale ledger shows.
  const clock = clockFinding(home.clock, street);
  const isStopped = clock === "present" || home.isOutdated;
  const byLedger = (finding: Finding, isExplained = false): Finding =>
    !street.isCurrent || (finding === "present" && (home.isOffline || isExplained)) ? "unknown" : finding;
  const vote = voteFinding(home, street);
  const isVoteExplained = home.isOffline || clock === "present" || (home.isOutdated && street.isCurrent);
  const findings = {
    NEIGHBOUR_CLOCK_WRONG: isGateway ? clock : "absent",
    NEIGHBOUR_OUTDATED: byLedger(isGateway ? protocolFinding(home) : "absent"),
    NEIGHBOUR_NO_READINGS: byLedger(readingsFinding(home, street), isStopped && seen.missing === "silent"),
    NEIGHBOUR_GENERATOR_UNREAD: byLedger(generatorFinding(home, street)),
    NEIGHBOUR_NOT_VOTING: vote === "present" && isVoteExplained ? "unknown" : vote,
  } as const;

  const report = {
    name: member.name,
    gateway: home.gateway,
    lastReadingAt: last.endsAt === null ? null : new Date(last.endsAt * street.intervalMs).toISOString(),
    missing: member.meters.length === 0 ? null : (seen.missing ?? null),
    isGeneratorUnread: seen.missing === undefined && typeof seen.generatorUnreadFrom === "number",
    clockAheadMs: isGateway && typeof home.clock === "number" ? home.clock + ownErrorMs(street) : null,
    isClockUnset: isGateway && home.clock === "unset",
    protocolVersion: isGateway ? home.protocolVersion : null,
    ...reportedFields(home),
    vote: voteOf(home, street),
    faults: HOME_FAULTS.filter((code) => findings[code] === "present"),
  };

  // The ledger knows when these two faults began, even if this gateway started later.
  const began = {
    NEIGHBOUR_NO_READINGS: street.nextInterval - last.missed,
    NEIGHBOUR_GENERATOR_UNREAD: seen.generatorUnreadFrom ?? street.nextInterval,
  };
  return { report, findings, began };
}

/**
 * Returns the faults of another home. Their severity is `info`, because this gateway works and its household cannot act.
 * During a standstill, a voter that does not vote is a warning at once.
 *
 * @param shown the home's name as people know it
 */
export function neighbourFaults(
  { report, began }: JudgedHome,
  shown: string,
  street: StreetTerms,
  isStandstill = false,
): readonly FoundFault[] {
  const { clockAheadMs: aheadMs, missing } = report;
  const clock =
    aheadMs === null ? "is not set" : `is ${spanText(aheadMs)} ${aheadMs > 0 ? "ahead" : "behind"}`;
  const says = {
    NEIGHBOUR_CLOCK_WRONG: `The clock of ${shown} ${clock}.`,
    NEIGHBOUR_OUTDATED: `${shown} supports only protocol version ${report.protocolVersion}, which is too old for the street.`,
    NEIGHBOUR_NO_READINGS:
      missing === null || missing === "silent"
        ? `The readings of ${shown} do not arrive, although its gateway is online.`
        : `The readings of ${shown} are missing: ${missing}.`,
    NEIGHBOUR_GENERATOR_UNREAD: `${shown} cannot read its generation meter, even by day.`,
  };
  return report.faults.map((code) => {
    if (code === "NEIGHBOUR_NOT_VOTING") return notVotingFault(report, shown, street, isStandstill);
    const first = began[code];
    return fault(code, "info", {
      subject: report.name,
      says: says[code],
      afterMs: LASTING_INTERVALS * street.intervalMs,
      lastedMs: first === undefined ? 0 : street.nowMs - first * street.intervalMs,
    });
  });
}

/** Returns how far this gateway's clock is ahead if it is the one that differs, and otherwise 0. */
export function ownErrorMs({ ownAheadMs, isMedianAgreed }: StreetTerms): number {
  return isMedianAgreed && ownAheadMs !== null && Math.abs(ownAheadMs) >= APART_MS ? ownAheadMs : 0;
}

function notVotingFault(
  { name, blocker }: HomeReport,
  shown: string,
  { usualAbsences, intervalMs }: StreetTerms,
  isStandstill: boolean,
): FoundFault {
  // A gateway that rejoins needs no help, and one that has come back may have to wait for its turn in a certificate.
  const mayEndSoon = blocker === undefined || reportedCause(blocker) === "rejoining";
  return fault("NEIGHBOUR_NOT_VOTING", isStandstill ? "warning" : "info", {
    subject: name,
    ...notVotingText(shown, blocker),
    ...(blocker && { blocker }),
    afterMs: mayEndSoon && !isStandstill ? (LASTING_INTERVALS + usualAbsences) * intervalMs : 0,
  });
}

/** The blocker of a gateway that is offline may have ended since. */
function reportedFields({ reported, isOffline }: HomeEvidence): Pick<HomeReport, "release" | "blocker"> {
  if (reported === null) return {};
  return { release: reported.release, ...(reported.blocker && !isOffline && { blocker: reported.blocker }) };
}

/** An offset is judged only while this gateway's clock agrees with the neighbours' median. */
function clockFinding(clock: NeighbourClock | null, { ownAheadMs }: StreetTerms): Finding {
  if (clock === "unset") return "present";
  if (clock === null || ownAheadMs === null || Math.abs(ownAheadMs) >= APART_MS) return "unknown";
  if (Math.abs(clock + ownAheadMs) < APART_MS) return "absent";
  return Math.abs(clock) >= APART_MS ? "present" : "unknown";
}

function protocolFinding({ protocolVersion, isOutdated }: HomeEvidence): Finding {
  if (protocolVersion === null) return "unknown";
  return isOutdated ? "present" : "absent";
}

function readingsFinding({ member: { meters }, last, seen }: HomeEvidence, street: StreetTerms): Finding {
  if (meters.length === 0) return "absent";
  const limit = seen.missing === "register-absent" ? intervalsWithoutCounters(street) : MISSED_INTERVALS;
  if (last.missed < limit) return last.endsAt === null ? "unknown" : "absent";
  const generators = meters.filter(({ role }) => role === "generation").length;
  const dependsOnInverter = street.mayOmitGenerator ? generators === meters.length : generators > 0;
  const maySleep = dependsOnInverter && (seen.missing === undefined || ASLEEP_REASONS.includes(seen.missing));
  return maySleep && isNight(last.missed, street) ? "unknown" : "present";
}

function generatorFinding({ member, seen }: HomeEvidence, street: StreetTerms): Finding {
  const from = seen.generatorUnreadFrom;
  if (from === null || member.meters.every(({ role }) => role !== "generation")) return "absent";
  if (from === undefined || seen.missing !== undefined) return "unknown";
  const unread = street.nextInterval - from;
  return unread < intervalsWithoutCounters(street) || isNight(unread, street) ? "unknown" : "present";
}

/** Returns the length of the shortest gap that hourly counters do not explain. */
function intervalsWithoutCounters({ intervalMs }: StreetTerms): number {
  return Math.max(MISSED_INTERVALS, Math.ceil(COUNTER_PERIOD_MS / intervalMs) + 1);
}

/** The ledger's time is used, because this gateway's clock may be wrong. */
function isNight(intervals: number, { intervalMs, nextInterval, timeZone }: StreetTerms): boolean {
  return isNightLong(intervals * intervalMs, unixMs(nextInterval * intervalMs), timeZone);
}

function voteFinding(home: HomeEvidence, street: StreetTerms): Finding {
  const { member, isSuspended, isOffline, reported, seen } = home;
  if (!member.isVoter) return isSuspended || !street.isCurrent ? "unknown" : "absent";
  if (reported?.blocker) return "present";

  const isLeftOut = (seen.absences ?? 0) > street.usualAbsences;
  if (street.isCurrent) return isLeftOut ? "present" : seen.votedAt === undefined ? "unknown" : "absent";

  // A standstill has no new certificates, and the last ones also lack a gateway that was only offline.
  return street.isBehind || isOffline || reported === null ? "unknown" : "absent";
}

function voteOf(home: HomeEvidence, street: StreetTerms): HomeReport["vote"] {
  if (!home.member.isVoter) return home.isSuspended ? "suspended" : "none";
  if (home.isOffline || voteFinding(home, street) === "present") return "absent";
  return !street.isCurrent || home.seen.absences === undefined ? null : "voting";
}
