/**
 * Sets up what all services of a gateway share: the open ledger, the peers' claimed heads, the publisher and
 * fault handling.
 */
import type { MemberId } from "../core/membership/address.ts";
import { chainIdOf } from "../core/membership/genesis.ts";
import type { RosterMember } from "../core/membership/roster.ts";
import type { AgentModules } from "./agentModules.ts";
import type { Closers } from "./base/closers.ts";
import { withIntervalTimes } from "./base/intervalTimes.ts";
import { withMemberNames } from "./base/memberNames.ts";
import { type Refusals, refusalCounter } from "./base/refusals.ts";
import { type Signal, signal } from "./base/signal.ts";
import { openInEpoch } from "./ledger/epochStart.ts";
import { LedgerService } from "./ledger/ledger.ts";
import { LedgerAudit } from "./ledger/ledgerAudit.ts";
import { Releases } from "./ledger/releases.ts";
import { type BaselineOf, openBaselines } from "./metering/baselines.ts";
import { CounterSeries } from "./metering/counterSeries.ts";
import { type EnrolledSinceModules, enrolledSince } from "./metering/enrolledSince.ts";
import { type LostReadings, lostReadingsOf } from "./metering/lostReadings.ts";
import { MeterRecords, type MeterRecordsModules } from "./metering/meterRecords.ts";
import { type Profile, profileOf } from "./metering/profile.ts";
import {
  type OwnStoredSamples,
  openStoredSamples,
  type StoredSamplesModules,
} from "./metering/storedSamples.ts";
import { AddressBook } from "./network/addressBook.ts";
import { type CatchUpReport, catchUpReport } from "./network/catchUpReport.ts";
import { DirectoryKeeper, type DirectoryModules } from "./network/directoryKeeper.ts";
import { DisplayNameSharing } from "./network/displayNameSharing.ts";
import { type HeardMembers, heardMembers } from "./network/heardMembers.ts";
import { type NeighbourClocks, neighbourClocks } from "./network/neighbourClocks.ts";
import { PeerPresence } from "./network/peerPresence.ts";
import { type Publisher, publisher } from "./network/publisher.ts";
import { StreetNameSharing } from "./network/streetNameSharing.ts";
import { type SyncPeers, syncPeers } from "./network/syncPeers.ts";
import { type TransactionPool, transactionPool } from "./pools/transactionPool.ts";
import { chainEndMs } from "./time/chainEnd.ts";
import { GuardedClock } from "./time/guardedClock.ts";
import { neighboursNowMs } from "./time/neighboursTime.ts";
import { heightBeforeVoting } from "./voting/amnesia.ts";

/** The agent's dependencies, together with the components that all of its services share. */
export type SharedServices = Omit<AgentModules, "self" | "profile" | "clock"> & {
  readonly clock: GuardedClock;
  readonly self: MemberId;
  /** This gateway as described in its enrolment. The ledger determines whether it has been admitted. */
  readonly enrolled: RosterMember;
  readonly ledger: LedgerService;
  readonly releases: Releases;
  /** The ledger audit. It is not started yet, and nothing waits for it. */
  readonly audit: LedgerAudit;
  readonly heard: LostReadings;
  /** The members that have recently sent a message. */
  readonly presence: HeardMembers;
  /** The other gateways, and whether each is online. */
  readonly peerPresence: PeerPresence;
  readonly clocks: NeighbourClocks;
  readonly addressBook: AddressBook;
  readonly displayNames: Pick<DisplayNameSharing, "all"> & { street(): string | null };
  /** The heads that other gateways claim to have. */
  readonly peers: SyncPeers;
  readonly catchUp: CatchUpReport;
  /** Returns how many blocks ahead the peers claim to be. */
  readonly behindBy: () => number;
  readonly isBehind: () => boolean;
  /** The load profile recorder, not started yet. Null if it is switched off. */
  readonly profile: Profile | null;
  readonly counterSeries: CounterSeries;
  readonly meterRecords: MeterRecords;
  readonly baselineOf?: BaselineOf | undefined;
  readonly storedSamples?: OwnStoredSamples | undefined;
  readonly publisher: Publisher;
  readonly transactionPool: TransactionPool;
  readonly refusals: Refusals;
  /** Failures that make further voting unsafe. Services report them through `onFault`. */
  readonly faults: Signal<unknown>;
  /** Reports that the agent must exit. */
  readonly endAgent: (error: unknown) => void;
};

/**
 * Opens the ledger and creates the shared components.
 *
 * @param closers receives the shutdown steps; the last to run stops the transport and marks the ledger as
 *   verified
 * @throws ServiceError and StoreError as {@link openInEpoch} does
 */
export async function startSharedServices(modules: AgentModules, closers: Closers): Promise<SharedServices> {
  const { context, clock, random, store, voteJournal, self: enrolled } = modules;
  const timedLogger = withIntervalTimes(modules.logger, context.genesis.intervalMs);
  const logger = withMemberNames(timedLogger, (member) => ledger.next.roster.byId.get(member)?.name);
  const faults = signal<unknown>();
  const common = { ...modules, logger, self: enrolled.id, onFault: faults.send };
  const ledger: LedgerService = new LedgerService(common);
  const audit = new LedgerAudit({ ...common, onDamage: faults.send });
  closers.push(() => shutDown(modules, ledger, audit));
  const heard = lostReadingsOf(common, ledger);
  const releases = new Releases({ ...common, ledger });
  closers.push(async () => releases.stop());
  await releases.watchTrial();
  await openInEpoch(ledger, { store, entered: voteJournal.epoch() }, context, releases.own);
  const peers = syncPeers(clock, random);
  await releases.start();
  startDirectoryKeeper({ ...common, ledger }, modules, closers);
  const catchUp = catchUpReport({ clock, ledger, logger }, peers);
  const behindBy = () => catchUp.progress().behindBy;
  const timed = { ...common, ...(await guardClock({ ...common, ledger }, closers)) };
  const refusals = refusalCounter(clock, logger);
  return {
    ...timed,
    enrolled,
    ledger,
    audit,
    heard,
    ...presenceOf({ ...common, ledger }),
    addressBook: await openAddressBook(modules, ledger),
    releases,
    peers,
    catchUp,
    behindBy,
    isBehind: () => behindBy() > 0,
    ...(await meterRecordsOf({ ...timed, ledger }, closers)),
    publisher: publisher({ ...modules, contextAt: (at) => ledger.contextAt(at) }),
    transactionPool: poolOf(modules, releases),
    refusals,
    displayNames: startDisplayNames({ ...common, ledger, refusals }, closers),
    faults,
    endAgent: modules.onFault,
  };
}

async function meterRecordsOf(
  modules: Parameters<typeof profileOf>[0] &
    Pick<AgentModules, "counterSeriesStore" | "baselineStore" | "undatedSampleStore"> &
    StoredSamplesModules &
    EnrolledSinceModules &
    MeterRecordsModules,
  closers: Closers,
): Promise<
  Pick<SharedServices, "profile" | "counterSeries" | "meterRecords" | "baselineOf" | "storedSamples">
> {
  const counterSeries = new CounterSeries(modules.counterSeriesStore, modules.logger);
  closers.push(() => counterSeries.stop());
  await counterSeries.start(modules.clock);
  const meterRecords = new MeterRecords({ ...modules, enrolledSince: (one) => enrolledSince(modules, one) });
  closers.push(() => meterRecords.stop());
  await meterRecords.start();
  const baselineOf = modules.baselineStore && (await openBaselines(modules.baselineStore, modules.logger));
  const storedSamples =
    modules.undatedSampleStore && (await openStoredSamples(modules.undatedSampleStore, modules));
  return { profile: profileOf(modules), counterSeries, meterRecords, baselineOf, storedSamples };
}

function presenceOf(
  modules: Pick<AgentModules, "clock" | "transport"> & Pick<SharedServices, "self" | "ledger">,
): Pick<SharedServices, "presence" | "peerPresence"> {
  const presence = heardMembers(modules.clock, modules.ledger.next.genesis.intervalMs);
  return { presence, peerPresence: new PeerPresence({ ...modules, presence }) };
}

function poolOf({ context, clock }: AgentModules, releases: Releases): TransactionPool {
  return transactionPool(
    context,
    () => clock.monotonicMs(),
    (signed) => releases.isReadable(signed),
  );
}

async function guardClock(
  modules: Pick<AgentModules, "clock" | "clockNotes" | "logger" | "voteJournal" | "outbox"> &
    Pick<SharedServices, "self" | "ledger">,
  closers: Closers,
): Promise<Pick<SharedServices, "clock" | "clocks">> {
  const { ledger } = modules;
  const clocks = neighbourClocks(modules.clock);
  const reachedHeight = heightBeforeVoting(modules.voteJournal, modules.outbox);
  const clock = new GuardedClock({
    ...modules,
    ledgerEndMs: () => chainEndMs(ledger.state, reachedHeight, ledger.next.genesis.intervalMs),
    neighboursNowMs: () => neighboursNowMs({ ...modules, clocks }),
  });
  closers.push(() => clock.stop());
  await clock.start();
  return { clock, clocks };
}

function startDirectoryKeeper(
  modules: DirectoryModules,
  { context, ownDirectory }: AgentModules,
  closers: Closers,
): void {
  const { directory } = context.genesis;
  if (directory === undefined || ownDirectory === undefined) return;
  const keeper = new DirectoryKeeper(modules, directory, ownDirectory);
  closers.push(() => keeper.stop());
  keeper.start();
}

function startDisplayNames(
  modules: Omit<AgentModules, "self"> & Pick<SharedServices, "self" | "ledger" | "refusals">,
  closers: Closers,
): SharedServices["displayNames"] {
  const { context, ledger } = modules;
  const homes = new DisplayNameSharing({
    ...modules,
    chainId: chainIdOf(context.genesis),
    members: () => ledger.next.roster.members,
    verify: context.voters.verify,
  });
  const street = new StreetNameSharing({
    ...modules,
    microgridId: context.genesis.microgridId,
    streetNameStore: modules.displayNameStore?.street,
  });
  for (const service of [homes, street]) {
    closers.push(() => service.stop());
    service.start();
  }
  return { all: () => homes.all(), street: () => street.name };
}

async function openAddressBook(modules: AgentModules, ledger: LedgerService): Promise<AddressBook> {
  const { context, clock, logger } = modules;
  const addressBook = new AddressBook({
    clock,
    roster: () => ledger.next.roster,
    verify: context.voters.verify,
    addressStore: modules.addressStore,
    onNotKept: (error) => logger.warn("doors.not-kept", { reason: String(error) }),
  });
  await addressBook.open();
  return addressBook;
}

async function shutDown(
  { transport, store, logger }: AgentModules,
  ledger: LedgerService,
  audit: LedgerAudit,
): Promise<void> {
  await transport.stop();
  if (audit.isDone)
    await store.markVerified().catch((error: unknown) => logger.error("ledger.not-noted-sound", error));
  logger.info("agent.stopped", { height: ledger.state.height });
}
