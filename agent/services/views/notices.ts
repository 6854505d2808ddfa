/**
 * Builds the notices for problems that need attention although the gateway is running, such as its clock,
 * admission, key, neighbours' addresses and prices.
 */

import type { DispatchableView } from "../../api/dispatchables.ts";
import type { NoticeView } from "../../api/status.ts";
import { WHY_UPGRADE } from "../../codes/advice.ts";
import { CODES, type Code, codeText } from "../../codes/codes.ts";
import { equalBytes } from "../../core/bytes.ts";
import { isBarred } from "../../core/grid/delivery.ts";
import { gridOf } from "../../core/grid/gridState.ts";
import { policyWarning } from "../../core/ledger/reports/policyWarning.ts";
import { protocolVersionInForce } from "../../core/ledger/state/protocolVersion.ts";
import { SINCE } from "../../core/membership/contracts.ts";
import { aliasOf } from "../../core/membership/directory.ts";
import type { EnrolmentBody } from "../../core/membership/enrolment.ts";
import type { RosterMember } from "../../core/membership/roster.ts";
import { intervalStartMs } from "../../core/metering/interval.ts";
import { HOUR_MS } from "../../core/units.ts";
import type { Clock } from "../../ports/clock.ts";
import type { NamedAddress } from "../../ports/transport.ts";
import type { DispatchService } from "../grid/dispatch.ts";
import { sentence } from "../health/fault.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import { APART_MS } from "../network/neighbourClocks.ts";
import type { DatedPrices } from "../prices/datedPrices.ts";
import type { RecordsOnDemand } from "../records/onDemand.ts";
import type { Controllers } from "../surplus/startControllers.ts";
import type { ClockJump, GuardedClock } from "../time/guardedClock.ts";
import { type AdmissionFacts, admissionNotices, withoutEffectsOfWaiting } from "./admissionNotices.ts";
import { type ChangeFacts, changeNotices } from "./changesApi.ts";
import { type OwnVoteFacts, ownVoteOf } from "./councilOwnVote.ts";
import { type DisconnectionFacts, switchFaults } from "./disconnectionsView.ts";
import { type MeteringPointFacts, meteringPointNotices } from "./meteringPointViews.ts";
import { type MeterFacts, meterNotices } from "./meterNotices.ts";
import { type NeighbourFacts, neighbourViews } from "./neighbourViews.ts";
import type { StreetFacts } from "./streetStatus.ts";

/** A connection to another program. It returns the code of a lasting failure, or null. */
export type Integration = { fault(): Code | null };

/** The inputs of the notices. */
export type NoticeFacts = MeteringPointFacts &
  ChangeFacts &
  DisconnectionFacts &
  AdmissionFacts &
  StreetFacts &
  MeterFacts &
  OwnVoteFacts &
  NeighbourFacts & {
    readonly clock: Clock & Partial<Pick<GuardedClock, "jump">>;
    readonly records?: Pick<RecordsOnDemand, "notices">;
    readonly prices?: Pick<DatedPrices, "notices">;
    readonly controllers?: Pick<Controllers, "notices">;
    readonly integrations?: ReadonlySet<Integration>;
    readonly dispatch?: Pick<DispatchService, "views"> | null;
    readonly neighbours?: readonly NamedAddress[];
  };

/** Returns the current notices, most important first. The list is empty if there are no problems. */
export function notices(facts: NoticeFacts): readonly NoticeView[] {
  return withoutEffectsOfWaiting(facts, [
    ...keyNotices(facts),
    ...admissionNotices(facts),
    ...enrolmentNotices(facts),
    ...changeNotices(facts),
    ...voteNotices(facts),
    ...clockNotices(facts),
    ...(isBarred(gridOf(facts.ledger.state).misses, facts.enrolled.id) ? [notice("OFFER_NOT_KEPT")] : []),
    ...dispatchNotices(facts.dispatch?.views() ?? []),
    ...(facts.controllers?.notices() ?? []).map(({ code, says }) => notice(code, says)),
    ...addressNotices(facts),
    ...meterNotices(facts),
    ...meteringPointNotices(facts),
    ...policyNotices(facts),
    ...(facts.prices?.notices() ?? []).map(({ code, says }) => notice(code, says)),
    ...switchFaults(facts).map(([code, points]) =>
      notice(code, `${points.join(", ")}: ${CODES[code].what}.`),
    ),
    ...(facts.records?.notices() ?? []).map(({ code, says }) => notice(code, says)),
    ...[...(facts.integrations ?? [])]
      .flatMap((one) => one.fault() ?? [])
      .map((code) => notice(code, sentence(CODES[code].what))),
    ...upgradeNotices(facts.ledger),
  ]);
}

function notice(code: Code, says: string = CODES[code].what, subject?: string): NoticeView {
  return { code, says, next: CODES[code].next, ...(subject !== undefined && { subject }) };
}

/**
 * Compares this gateway's entry on the ledger with its enrolment. An enrolment with aliases no longer carries
 * the gateway's signature, so the gateway has to check it.
 */
export function enrolmentNotices({
  enrolled,
  ledger: { next },
}: {
  readonly enrolled: RosterMember;
  readonly ledger: Pick<LedgerService, "next">;
}): readonly NoticeView[] {
  const stated = next.roster.byId.get(enrolled.id);
  const { directory } = next.genesis;
  if (stated === undefined || directory?.isOpen !== true) return [];
  const kindsOf = ({ meters }: EnrolmentBody) => meters.map(({ role, fuel }) => `${role} ${fuel}`).join();
  const isSame = {
    name: stated.alias === aliasOf(directory.key, enrolled.name),
    area: stated.area === aliasOf(directory.key, enrolled.area),
    rating: stated.connectionRatingW === enrolled.connectionRatingW,
    meters: kindsOf(stated) === kindsOf(enrolled),
    "records key": equalBytes(stated.recordsKey, enrolled.recordsKey),
  };
  const other = Object.entries(isSame).flatMap(([field, same]) => (same ? [] : field));
  return other.length === 0
    ? []
    : [
        notice(
          "ENROLMENT_DIFFERS",
          `The ledger's entry for this home differs from its enrolment in: ${other.join(", ")}.`,
        ),
      ];
}

function clockNotices({ clock, clocks, ledger }: NoticeFacts): readonly NoticeView[] {
  const jump = clock.jump?.() ?? null;
  if (jump !== null) return [notice("CLOCK_JUMPED", jumpText(jump, clock.nowMs()))];
  if (clock.trust() === "unsynchronised") return [notice("CLOCK_NOT_SET")];
  const closedMs = intervalStartMs(ledger.state.nextInterval, ledger.next.genesis.intervalMs);
  if (ledger.state.height > 0 && clock.nowMs() + APART_MS < closedMs) return [notice("CLOCK_BEFORE_LEDGER")];
  const aheadMs = clocks.ownAheadMs() ?? 0;
  if (Math.abs(aheadMs) < APART_MS) return [];
  const apart = `${Math.round(Math.abs(aheadMs) / 1000)} s ${aheadMs > 0 ? "ahead of" : "behind"}`;
  const says = `The clock is ${apart} the neighbours' clocks, so this home's energy may be settled late.`;
  return [notice("CLOCK_APART", says)];
}

function jumpText({ kind, knownMs }: ClockJump, nowMs: number): string {
  const hours = Math.round((nowMs - knownMs) / HOUR_MS);
  const duration = hours < 48 ? `${hours} hours` : `${Math.round(hours / 24)} days`;
  const what = kind === "step" ? `has jumped ${duration} ahead` : `is ${duration} ahead of the ledger`;
  return `The clock ${what}. This gateway will not use it to sign readings or close intervals until the time is confirmed.`;
}

/** Returns the notices about cloned keys. For this gateway's own key, one neighbour's report is enough. */
function keyNotices({ transport, ledger }: NoticeFacts): readonly NoticeView[] {
  const clones = transport.clones?.() ?? [];
  const own = clones.filter(({ isOwn }) => isOwn).slice(0, 1);
  return [...own, ...clones.filter(({ isOwn }) => !isOwn)].map(({ peerId, isOwn, hosts }) => {
    const name = ledger.next.roster.members.find((member) => member.peerId === peerId)?.name ?? peerId;
    const at = hosts.length === 0 ? "" : `, at ${hosts.join(" and ")}`;
    return isOwn
      ? notice(
          "KEY_CLONED",
          `Another gateway is using this gateway's key: ${name} sees two gateways with it${at}.`,
        )
      : notice("NEIGHBOUR_KEY_CLONED", `Two gateways are using the key of ${name}${at}.`, name);
  });
}

function voteNotices(facts: NoticeFacts): readonly NoticeView[] {
  const { ownVote } = ownVoteOf(facts);
  if (ownVote?.isStopped) return [notice("KEY_STOPPED")];
  if (ownVote === undefined || ownVote.due.length === 0) return [];
  return [notice("VOTE_DUE", `This household has not yet voted on proposal ${ownVote.due.join(", ")}.`)];
}

/** Returns a notice for each battery or generator that cannot do what its owner allows. */
export function dispatchNotices(devices: readonly DispatchableView[]): readonly NoticeView[] {
  return devices.flatMap(({ kind, unitId, reason }) => {
    if (reason === null) return [];
    const { what, next } = codeText(reason) ?? CODES.DEVICE_NOT_READY;
    return {
      ...notice(
        "DEVICE_NOT_READY",
        `The ${kind} at unit ${unitId} is not ready: ${what} (${reason}).`,
        `${kind}, unit ${unitId}`,
      ),
      next,
    };
  });
}

function addressNotices(facts: NoticeFacts): readonly NoticeView[] {
  const { members } = facts.ledger.next.roster;
  const offline = neighbourViews(facts).filter(
    (one) => one.state === "away" && one.unusableAddresses.length > 0,
  );
  const unknown = (facts.neighbours ?? []).filter(
    ({ name }) => !members.some((one) => one.name === name || one.name === one.alias),
  );
  return [
    ...offline.map(({ name, unusableAddresses: all }) =>
      notice(
        "NEIGHBOUR_ADDRESS",
        `${name} is offline, and these addresses in its enrolment are not usable: ${all.join(", ")}.`,
        name,
      ),
    ),
    ...unknown.map(({ name }) =>
      notice("NEIGHBOUR_UNKNOWN", `The configuration has an address for ${name}, who is not a member.`, name),
    ),
  ];
}

/**
 * Returns a notice while the street neither uses nor has scheduled the protocol version that settles by
 * physical flows.
 */
export function upgradeNotices({
  next,
  state,
}: Pick<LedgerService, "next" | "state">): readonly NoticeView[] {
  const { edition } = protocolVersionInForce(next.genesis, state);
  if ((state.rules?.coming?.edition ?? edition) >= SINCE.physicalFlows) return [];
  const says = `The street uses protocol version ${edition}. ${WHY_UPGRADE}`;
  return [notice("RULES_OUTDATED", says)];
}

function policyNotices({ ledger: { next, state } }: NoticeFacts): readonly NoticeView[] {
  const warning = policyWarning(state.policies, state.nextInterval, {
    ...next.genesis,
    ...protocolVersionInForce(next.genesis, state),
  });
  return warning === null ? [] : [notice(warning.code, warning.says)];
}
