/**
 * Decides what is wrong with a gateway. The status, the log and everything that reads them show this list, and
 * none of them decides for itself.
 *
 * @source docs/reference/health.md
 */

import type { FaultView } from "../../api/health.ts";
import type { NoticeView, StatusView } from "../../api/status.ts";
import { isHomeFault } from "../../core/homeFaults.ts";
import { lastReadingOf } from "../../core/ledger/reports/lastReading.ts";
import { newestTariff } from "../../core/market/policy.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { shownName } from "../../core/membership/displayName.ts";
import type { Outbox } from "../../ports/outbox.ts";
import type { LedgerKeeper } from "../duties/ledgerKeeper.ts";
import { absenceFaults } from "../health/absenceFaults.ts";
import type { AdminKeyWatch } from "../health/adminKeyWatch.ts";
import type { BlockWatch } from "../health/blockWatch.ts";
import { copyFaults } from "../health/copyFaults.ts";
import { counterFaults, droppedGapFaults, misplacedFault, unchangedNote } from "../health/counterFaults.ts";
import { type FoundFault, fault, partOf, sentence } from "../health/fault.ts";
import { neighbourFaults } from "../health/homeFindings.ts";
import type { InstallationWatch } from "../health/installationWatch.ts";
import { concernsSilentInverter, meterFaults } from "../health/meterFaults.ts";
import { meteringDifferenceFaults } from "../health/meteringDifference.ts";
import { outboxFaults } from "../health/outboxFaults.ts";
import { peerFaults, standstillAdvice } from "../health/peerFaults.ts";
import { secondCopyFaults } from "../health/secondCopyFaults.ts";
import { systemUpdateFaults, undoneUpdateFaults } from "../health/systemUpdateFaults.ts";
import type { CounterChecks } from "../metering/counterChecks.ts";
import type { MeterRecords } from "../metering/meterRecords.ts";
import type { DisplayNameSharing } from "../network/displayNameSharing.ts";
import type { Copies } from "../records/startCopies.ts";
import type { RequestedRecovery } from "../recovery/requestedRecovery.ts";
import type { Uploads } from "../region/onDemand.ts";
import type { Blocker } from "../voting/votingBlockers.ts";
import { admissionOf, withoutEffectsOfWaiting } from "./admissionNotices.ts";
import type { UpdateResults } from "./followLastUpdate.ts";
import { findingOf, type HomeFacts, judgeHomes } from "./homeViews.ts";
import { type ShownMeterFacts, shownMeters } from "./meterViews.ts";
import { type NoticeFacts, notices } from "./notices.ts";
import { protocolVersionView } from "./streetInfoView.ts";
import { hasTakenPart, type StreetFacts, type StreetStatus, streetStatus } from "./streetStatus.ts";

/** The running services from which faults are read. */
export type FaultFacts = NoticeFacts &
  StreetFacts &
  ShownMeterFacts &
  HomeFacts & {
    /** When the agent started, on the monotonic clock. */
    readonly startedAtMs: number;
    readonly outbox: Pick<Outbox, "pending">;
    readonly keeper: Pick<LedgerKeeper, "room" | "lacking">;
    readonly counterChecks: Pick<CounterChecks, "mismatches" | "misplaced">;
    readonly blockWatch: Pick<BlockWatch, "compared">;
    readonly adminKey: Pick<AdminKeyWatch, "faults">;
    readonly installation: Pick<InstallationWatch, "faults">;
    readonly meterRecords: Pick<MeterRecords, "unchanged" | "dropped">;
    readonly displayNames: Pick<DisplayNameSharing, "all"> & { street(): string | null };
    readonly hasNetwork?: () => boolean;
    readonly treasurer: { readonly unconfirmed: MemberId | null; readonly asksToDeleteAccounts: boolean };
    readonly copies: Pick<Copies, "own" | "secondCopy">;
    readonly update: UpdateResults;
    readonly recovery?: RequestedRecovery | null;
    readonly uploads: Pick<Uploads, "sender" | "note">;
  };

/** Notices are warnings, except for those that stop metering or voting, and those that only inform. */
const NOTICE_SEVERITIES: readonly (readonly [RegExp, FaultView["severity"]])[] = [
  [/^(CLOCK_(JUMPED|NOT_SET|BEFORE_LEDGER)|KEY_CLONED|METER_(DOUBTED|EXPORT_GONE))$/, "error"],
  [
    /^(VOTE_DUE|MQTT_NEW_SENSORS|REPORTS_.*|RULES_OUTDATED|METER_(WHOLE_KWH|HOURLY_COUNTERS)|RECORDS_(ASKED_FOR|READ_BY_REGULATOR|INQUIRY_(COMING|MADE)))$/,
    "info",
  ],
];
/** Every gateway learns of a block a moment before it has it. */
const BEHIND_MS = 20_000;
/** After a standstill, fetching the readings of the homes that are online takes about this long. */
const FETCH_MS = 10_000;
/** A restored gateway knows only the founders until it has reached a neighbour. */
const FIRST_CONTACT_MS = 60_000;
/** A gateway's three requests for the treasurer's confirmation take less than this. */
const CONFIRMATION_MS = 120_000;
/** A new SD card fetches four months of blocks in this time, and the claims of the two gateways catch up with it. */
const REFILL_MS = 3_600_000;
/** These limits leave weeks to get another SD card. The first is four times the limit at which voting stops. */
const LOW_SPACE_BYTES = 256 * 1_048_576;
const FEW_YEARS = 0.25;

/** Returns the current faults, with causes before their effects. */
export function findFaults(facts: FaultFacts): readonly FoundFault[] {
  const { clock, ledger } = facts;
  const street = streetStatus(facts);
  const timeZone = newestTariff(ledger.state.policies.map(({ policy }) => policy))?.timeZone;
  const times = { nowMs: clock.nowMs(), runningMs: clock.monotonicMs() - facts.startedAtMs, timeZone };
  const blockers = facts.votingRight.blockers();
  const otherHomes = otherHomesFaults(facts, street);
  return withoutEffectsOfWaiting<FoundFault>(facts, [
    ...blockers.map(blockerFault),
    ...(blockers.some(({ code }) => code === "AMNESIA") ? rejoinFaults(facts, street) : []),
    ...(blockers.some(({ code }) => code === "DISK_SPACE_LOW") ? [] : diskFaults(facts)),
    ...(facts.recovery?.isDeclaredLost ? [fault("RECOVERY_DECLARED_LOST", "error")] : []),
    ...(facts.recovery?.awaitsHousehold ? [fault("RECOVERY_WAITING", "error")] : []),
    ...facts.installation.faults(),
    ...meterFaults(shownMeters(facts), times),
    ...counterFaults(facts.counterChecks.mismatches(), times.nowMs),
    ...facts.counterChecks.misplaced().map(misplacedFault),
    ...facts.meterRecords.unchanged().map((one) => unchangedNote(one, times.nowMs)),
    ...droppedGapFaults(facts.meterRecords.dropped, ledger.next.genesis.intervalMs, times.nowMs),
    ...meteringDifferenceFaults(facts.blockWatch.compared()),
    ...streetFaults(facts, street),
    ...notices(facts).map((one) => ({
      ...noticeFault(one),
      ...(one.code === "NOT_ADMITTED" && acceptedNote(facts)),
    })),
    ...(clock.trust() === "peers" ? [fault("CLOCK_FROM_PEERS", "info")] : []),
    ...ledgerFaults(facts, street, otherHomes),
    ...outboxFaults(facts.outbox.pending(), readingEveryMs(facts)),
    ...facts.adminKey.faults(),
    ...accountsFaults(facts),
    ...copyFaults(facts.copies.own()),
    ...softwareFaults(facts),
    ...systemUpdateFaults(facts.update.system),
    ...undoneUpdateFaults(facts.update.undone),
    ...regionFaults(facts),
    ...otherHomes,
  ]);
}

function blockerFault({ code, because, next }: Blocker): FoundFault {
  const says = sentence(`this gateway is not voting: ${because()}`);
  return { code, severity: "error", part: partOf(code), subject: null, says, next };
}

function accountsFaults(facts: FaultFacts): readonly FoundFault[] {
  return [
    ...treasurerFaults(facts),
    ...(facts.treasurer.asksToDeleteAccounts ? [fault("TREASURER_FORMER", "warning")] : []),
    ...billingBlockFaults(facts),
    ...secondCopyFaults(facts.copies.secondCopy?.()),
  ];
}

/** Returns true if a fault that is not found is not known to have ended either. */
export function mayLast(facts: FaultFacts, lost: Pick<FaultView, "code" | "subject">): boolean {
  if (isHomeFault(lost.code)) return findingOf(facts, lost.code, lost.subject) !== "absent";
  return concernsSilentInverter(shownMeters(facts), lost);
}

function streetFaults(facts: FaultFacts, street: StreetStatus): readonly FoundFault[] {
  const { state, next } = facts.ledger;
  const shown = (name: string) => shownName(name, facts.displayNames.all());
  return [
    ...peerFaults({
      ...street,
      shown,
      hasTakenPart: (peer) => hasTakenPart(state, peer),
      hasNetwork: facts.hasNetwork?.() ?? true,
    }),
    ...absenceFaults({
      ...street,
      shown,
      unreadMs: ({ member }) => lastReadingOf(state, member.id).missed * next.genesis.intervalMs,
    }),
  ];
}

/** In each interval, a gateway signs a reading for its own meters and one for each of its metering points. */
function readingEveryMs({ ledger: { next }, enrolled }: FaultFacts): number {
  const metered = next.roster.members.filter(
    ({ id, point, meters }) => (point?.gateway ?? id) === enrolled.id && meters.length > 0,
  );
  return next.genesis.intervalMs / Math.max(1, metered.length);
}

function otherHomesFaults(facts: FaultFacts, { settlement, sync }: StreetStatus): readonly FoundFault[] {
  const isStandstill = settlement.since !== null && settlement.waitsFor === undefined && sync.behindBy === 0;
  const shown = (name: string) => shownName(name, facts.displayNames.all());
  const { street, homes } = judgeHomes(facts);
  return homes
    .filter(({ report }) => report.faults.length > 0 && report.gateway !== facts.enrolled.name)
    .flatMap((home) => neighbourFaults(home, shown(home.report.name), street, isStandstill));
}

function noticeFault({ code, says, next, subject }: NoticeView): FoundFault {
  const severity = NOTICE_SEVERITIES.find(([codes]) => codes.test(code))?.[1] ?? "warning";
  return { code, severity, part: partOf(code), subject: subject ?? null, says, next };
}

/** A home that has been accepted only has to wait, so its notice is a note. */
function acceptedNote(facts: FaultFacts): Partial<FoundFault> {
  const { state, at } = admissionOf(facts) ?? {};
  return state === undefined ? {} : { severity: "info", ...(state === "accepted" && at && { activeAt: at }) };
}

/** Only the other voters can restore a vote. The second of two does so when it next votes, unless it abstains too. */
function rejoinFaults(
  { context, ledger, enrolled, agreement }: FaultFacts,
  { voters, sync }: Pick<StatusView, "voters" | "sync">,
): readonly FoundFault[] {
  if (agreement.search.seemsAlone) return [fault("NEIGHBOURS_UNKNOWN", "error")];
  if (sync.behindBy > 0) return [];
  // The voters of an outdated ledger say nothing about the street's quorum.
  if (agreement.search.lacksKnownBlocks)
    return [fault("NEIGHBOURS_AWAITED", "error", { afterMs: FIRST_CONTACT_MS })];
  if (agreement.search.hasOnlyWitnesses) return [fault("NEIGHBOURS_WITNESS_AWAITED", "error")];
  const hasSeat = ledger.next.roster.byId.get(enrolled.id)?.isVoter === true;
  if (!hasSeat || voters.total > 2 || voters.connected < voters.total) return [];
  const untilVoteMs = voters.total === 2 ? context.genesis.intervalMs : 0;
  return [fault("QUORUM_LOST", "error", { afterMs: untilVoteMs + FIRST_CONTACT_MS })];
}

function diskFaults({ keeper: { room } }: FaultFacts): readonly FoundFault[] {
  if (room === null) return [];
  if (room.freeBytes < LOW_SPACE_BYTES) return [fault("DISK_FILLING", "warning")];
  const says = "The disk will be full in less than three months.";
  return (room.yearsLeft ?? FEW_YEARS) < FEW_YEARS ? [fault("DISK_FILLING", "warning", { says })] : [];
}

function ledgerFaults(
  { clock, displayNames, votingRight }: FaultFacts,
  { settlement, sync, peers }: StreetStatus,
  otherHomes: readonly FoundFault[],
): readonly FoundFault[] {
  if (sync.behindBy > 0) return [fault("LEDGER_CATCHES_UP", "warning", { afterMs: BEHIND_MS })];
  if (settlement.waitsFor !== undefined)
    return [fault("LEDGER_AWAITS_HOMES", "warning", { afterMs: FETCH_MS })];
  if (settlement.since === null) return [];

  const shown = (name: string) => shownName(name, displayNames.all());
  const next = standstillAdvice({ peers, otherHomes, shown, isBlocked: votingRight.blockers().length > 0 });
  return [fault("LEDGER_STANDS", "error", { next, lastedMs: clock.nowMs() - Date.parse(settlement.since) })];
}

function treasurerFaults({ treasurer, ledger, displayNames }: FaultFacts): readonly FoundFault[] {
  if (treasurer.unconfirmed === null) return [];
  const subject = ledger.next.roster.byId.get(treasurer.unconfirmed)?.name ?? null;
  const says =
    subject &&
    `This gateway has no confirmation of the treasurer ${shownName(subject, displayNames.all())}, so it asks for no payment.`;
  return [
    fault("TREASURER_UNCONFIRMED", "warning", { subject, afterMs: CONFIRMATION_MS, ...(says && { says }) }),
  ];
}

function billingBlockFaults({
  keeper: { lacking },
  ledger,
  enrolled,
  displayNames,
}: FaultFacts): readonly FoundFault[] {
  const subject = lacking && ledger.next.roster.byId.get(lacking)?.name;
  if (!subject) return [];

  const role = lacking === ledger.state.treasurer?.gateway ? "treasurer's" : "deputy";
  const who =
    lacking === enrolled.id ? "This gateway" : `The gateway of ${shownName(subject, displayNames.all())}`;
  const says = `${who} is the ${role}, but lacks older blocks that bills need. Until it has fetched them, one failed SD card can lose them.`;
  return [fault("BILLING_BLOCKS_MISSING", "warning", { subject, says, afterMs: REFILL_MS })];
}

function regionFaults({ uploads }: FaultFacts): readonly FoundFault[] {
  const found = uploads.sender?.fault();
  const note = uploads.note();
  const failure =
    found && fault(found.code, found.severity, { says: found.says, ...(found.next && { next: found.next }) });
  return [failure, note && fault(note.code, "info", { says: note.says })].flatMap((one) => one ?? []);
}

function softwareFaults(facts: FaultFacts): readonly FoundFault[] {
  const { last } = facts.update;
  const says = "The street uses, or is about to use, a protocol version that this release does not support.";
  const outdated = protocolVersionView(facts).needsUpdate
    ? [fault("RULES_UNKNOWN", "warning", { says })]
    : [];
  if (last?.code == null) return outdated;
  const failed: FoundFault = {
    code: last.code,
    severity: "warning",
    part: "software",
    subject: null,
    says: sentence(`${last.what}: ${last.why}`),
    next: last.next ?? "run `edso update` again",
    lastedMs: facts.clock.nowMs() - (Date.parse(last.at) || facts.clock.nowMs()),
  };
  return [...outdated, failed];
}
