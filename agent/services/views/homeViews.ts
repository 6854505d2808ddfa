/** Collects what this gateway knows about each home, for `edso peers`, the list of homes and the faults. */
import type { HomeReport } from "../../api/homeReport.ts";
import { quorum } from "../../core/consensus/quorum.ts";
import type { HomeFault } from "../../core/homeFaults.ts";
import { lastReadingOf } from "../../core/ledger/reports/lastReading.ts";
import { isInForce } from "../../core/ledger/state/protocolVersion.ts";
import { newestTariff } from "../../core/market/policy.ts";
import { intervalAt } from "../../core/metering/interval.ts";
import type { Clock } from "../../ports/clock.ts";
import type { BlockWatch } from "../health/blockWatch.ts";
import {
  type Finding,
  type JudgedHome,
  judgeHome,
  ownErrorMs,
  type StreetTerms,
} from "../health/homeFindings.ts";
import type { GatewayReports } from "../network/gatewayReports.ts";
import { type NeighbourFacts, shownClock } from "./neighbourViews.ts";
import { protocolVersionView, type StreetInfoFacts } from "./streetInfoView.ts";

/** The inputs of the views of the homes. */
export type HomeFacts = NeighbourFacts &
  StreetInfoFacts & {
    readonly clock: Pick<Clock, "nowMs" | "trust">;
    readonly blockWatch: Pick<BlockWatch, "of">;
    readonly gatewayReports: Pick<GatewayReports, "of">;
    readonly isBehind: () => boolean;
  };

/** An interval waits for its block during the grace period, and a recall can delay the block by another one. */
const MAX_UNSETTLED = 2;

/** Judges the given members, or else every member in roster order. */
export function judgeHomes(
  facts: HomeFacts,
  members = facts.ledger.next.roster.members,
): { street: StreetTerms; homes: readonly JudgedHome[] } {
  const { state, next } = facts.ledger;
  const street = termsOf(facts);
  const peers = new Map(facts.peerPresence.peers().map((peer) => [peer.member.id, peer]));
  const stated = facts.releases.stated();
  const { outdated } = protocolVersionView(facts);
  const homes = members.map((member) => {
    const gateway = next.roster.byId.get(member.point?.gateway ?? member.id) ?? member;
    const peer = peers.get(gateway.id);
    const evidence = {
      member,
      gateway: gateway.name,
      isOffline: peer !== undefined && peer.offlineMs !== null,
      isSuspended: state.roster.suspended.includes(member.id),
      isOutdated: outdated.includes(gateway.name),
      clock: peer === undefined ? null : shownClock(facts, peer),
      protocolVersion: stated.get(member.id) ?? null,
      reported: member.point === undefined ? facts.gatewayReports.of(member) : null,
      last: lastReadingOf(state, member.id),
      seen: facts.blockWatch.of(member.id),
    };
    return judgeHome(evidence, street);
  });
  return { street, homes };
}

/** Returns the reports on all gateways, and on the metering points that lack a reading. A site can have hundreds. */
export function homeReports(facts: HomeFacts): readonly HomeReport[] {
  const { street, homes } = judgeHomes(facts);
  return homes.flatMap(({ report }) => {
    if (report.name === facts.enrolled.name) return ownReport(facts, report, ownErrorMs(street));
    const isWell = report.missing === null && report.faults.length === 0;
    return report.name !== report.gateway && isWell ? [] : report;
  });
}

/** Returns the finding of one fault of one home. A home that has left the street has no faults. */
export function findingOf(facts: HomeFacts, code: HomeFault, name: string | null): Finding {
  const named = facts.ledger.next.roster.members.filter((member) => member.name === name);
  const { street, homes } = judgeHomes(facts, named);
  return homes[0]?.findings[code] ?? (street.isCurrent ? "absent" : "unknown");
}

/** A gateway knows its own state before any block shows it. */
function ownReport({ clock, releases }: HomeFacts, report: HomeReport, errorMs: number): HomeReport {
  return {
    ...report,
    isClockUnset: clock.trust() === "unsynchronised",
    protocolVersion: releases.newest,
    ...(errorMs !== 0 && { clockAheadMs: errorMs, faults: ["NEIGHBOUR_CLOCK_WRONG", ...report.faults] }),
  };
}

function termsOf({ ledger: { state, next }, clock, clocks, isBehind }: HomeFacts): StreetTerms {
  const { intervalMs } = next.genesis;
  const voters = next.voters.voters.length;
  return {
    nowMs: clock.nowMs(),
    intervalMs,
    nextInterval: state.nextInterval,
    timeZone: newestTariff(state.policies.map(({ policy }) => policy))?.timeZone ?? null,
    isCurrent: intervalAt(clock.nowMs(), intervalMs) - state.nextInterval <= MAX_UNSETTLED,
    isBehind: isBehind(),
    mayOmitGenerator: isInForce("countedEnergy", next.genesis, state),
    // A certificate has the votes of a quorum, and the voters take turns. One more allows for a restart.
    usualAbsences: voters - quorum(voters) + 1,
    ownAheadMs: clocks.ownAheadMs(),
    isMedianAgreed: clocks.isMedianAgreed(),
  };
}
