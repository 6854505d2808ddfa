/** The dependencies of an agent. */

import type { LedgerContext } from "../core/ledger/state/context.ts";
import type { RosterMember } from "../core/membership/roster.ts";
import type { MeteringPointSwitch } from "../ports/actuator.ts";
import type { AddressStore } from "../ports/addressStore.ts";
import type { ArchiveStore } from "../ports/archiveStore.ts";
import type { ChangeStore } from "../ports/changeStore.ts";
import type { Clock } from "../ports/clock.ts";
import type { ClockNotes } from "../ports/clockNotes.ts";
import type { OpenCopies } from "../ports/copies.ts";
import type { CounterSeriesStore } from "../ports/counterSeriesStore.ts";
import type { DifferenceStore } from "../ports/differenceStore.ts";
import type { DiskSpace } from "../ports/diskSpace.ts";
import type { Dispatchable } from "../ports/dispatchable.ts";
import type { DisplayNameStore } from "../ports/displayNameStore.ts";
import type { FrameStore } from "../ports/frameStore.ts";
import type { LedgerStore } from "../ports/ledgerStore.ts";
import type { Logger } from "../ports/logger.ts";
import type { MismatchReportStore } from "../ports/mismatchReportStore.ts";
import type { NeighboursNote } from "../ports/neighboursNote.ts";
import type { Outbox } from "../ports/outbox.ts";
import type { PriceQueueStore, PriceSource } from "../ports/prices.ts";
import type { Random } from "../ports/random.ts";
import type { RecoveryHost } from "../ports/recovery.ts";
import type { RegionAccess } from "../ports/region.ts";
import type { Router } from "../ports/router.ts";
import type { Signer } from "../ports/signer.ts";
import type { StartProgress } from "../ports/startProgress.ts";
import type { SurplusConsentStore } from "../ports/surplusConsent.ts";
import type { NamedAddress, RosterEntry, Transport, UnknownCallers } from "../ports/transport.ts";
import type { Treasury } from "../ports/treasury.ts";
import type { UndatedSampleStore } from "../ports/undatedSampleStore.ts";
import type { UpdateReport } from "../ports/updateReport.ts";
import type { UploadNoticeStore } from "../ports/uploadNoticeStore.ts";
import type { VoteJournal } from "../ports/voteJournal.ts";
import type { LimitedDevice } from "./curtailment/curtailment.ts";
import type { MeteringPointMeter } from "./metering/meteringPoints.ts";
import type { MeteredMeter } from "./metering/meterReader.ts";
import type { ProfilePlan } from "./metering/profile.ts";
import type { OwnDirectory } from "./network/directoryKeeper.ts";
import type { OpenRecords } from "./records/onDemand.ts";
import type { ConfiguredControllers } from "./surplus/startControllers.ts";
import type { AdmissionFacts } from "./views/admissionNotices.ts";

/** The dependencies of an agent. The composition root builds them, and closes them after `stop`. */
export type AgentModules = OpenRecords &
  ConfiguredControllers & {
    readonly version: string;
    readonly context: LedgerContext;
    /** This gateway as described in its enrolment. The ledger determines whether it has been admitted. */
    readonly self: RosterMember;
    readonly meters: readonly MeteredMeter[];
    /** The meters of the metering points that this gateway signs for. */
    readonly pointMeters?: readonly MeteringPointMeter[];
    /** The devices that can curtail this household. Empty for a household that only measures. */
    readonly actuators: readonly LimitedDevice[];
    /** The switches that disconnect the metering points of a site, if there are any. */
    readonly switches?: readonly MeteringPointSwitch[];
    /** Batteries and generators, if there are any. */
    readonly dispatchables?: readonly Dispatchable[];
    readonly clock: Clock;
    /** Keeps the state of the clock check across restarts. Absent if nothing is persisted. */
    readonly clockNotes?: ClockNotes;
    /** True if the clock is trusted without any evidence that it has been set. */
    readonly isClockAssumed?: boolean;
    readonly signer: Signer;
    /** The journal is opened before the outbox, so that its start count is never lower than the outbox's. */
    readonly voteJournal: VoteJournal;
    readonly outbox: Outbox;
    /** The raw meter frames behind this gateway's readings, kept for people to inspect. */
    readonly frames: FrameStore;
    /** Stores the swaps and resets of the published registers. Absent if nothing is persisted. */
    readonly counterSeriesStore?: CounterSeriesStore;
    /** Stores the first registers until a reading states them. Absent if nothing is persisted. */
    readonly baselineStore?: CounterSeriesStore;
    /** Keeps the samples that wait for a trusted clock over a restart. Absent if nothing is persisted. */
    readonly undatedSampleStore?: UndatedSampleStore;
    /** Stores the comparison of each meter's counters with its power. If absent, they are not compared. */
    readonly counterCheckStore?: CounterSeriesStore;
    /** Stores the energy that the meters did not count. Absent if nothing is persisted. */
    readonly meterRecordStore?: CounterSeriesStore;
    /** How the load profile is recorded between interval boundaries. Absent if it is switched off. */
    readonly profile?: ProfilePlan;
    /** The outbox for this gateway's transactions. It has its own sequence numbers. */
    readonly transactionOutbox: Outbox;
    /** Stores the queue of signed changes. Absent if nothing is persisted. */
    readonly changeStore?: ChangeStore;
    /** The street's accounts and their copy. If absent, this gateway signs no revision and holds no copy. */
    readonly treasury?: Treasury;
    /** The copies of the backups. If absent, this gateway makes none and holds none. */
    readonly openCopies?: OpenCopies;
    readonly store: LedgerStore;
    /** Archives this household's part of the blocks before they are pruned. If absent, nothing is pruned. */
    readonly statements?: ArchiveStore;
    /** The stored results of the final settlement, from which the household's part goes into its archives. */
    readonly differences?: DifferenceStore;
    /** The number of damaged ledgers that have been moved aside in this data directory. */
    readonly ledgersMovedAside: number;
    readonly disk: DiskSpace;
    /** The number of runs in this process that ended because a write failed. */
    readonly failedRuns: number;
    readonly transport: Transport;
    /** Stores the neighbours' network addresses. Absent if nothing is persisted. */
    readonly addressStore?: AddressStore;
    /** Stores the market prices that this gateway is to publish. Absent if nothing is persisted. */
    readonly priceQueue?: PriceQueueStore;
    /** The service for day-ahead prices. If absent, none are fetched. */
    readonly priceSource?: PriceSource;
    /** It is asked for the prices that the first source lacks. */
    readonly secondPriceSource?: PriceSource;
    /** True if this gateway publishes the mean of each hour's market prices. */
    readonly hourlyPrices?: boolean;
    /** The ways to a regional service. If absent, no upload is built. */
    readonly region?: RegionAccess;
    /** The directory of plaintext names. If absent, no names are fetched. */
    readonly ownDirectory?: OwnDirectory;
    /** Stores the homes' display names. If absent, none are shared. */
    readonly displayNameStore?: DisplayNameStore;
    /** Stores the street's reports of meters that counted wrongly. If absent, none are shared. */
    readonly mismatchReportStore?: MismatchReportStore;
    /** Stores the street's notices of uploads and the household's consents. Absent if nothing is persisted. */
    readonly uploadNoticeStore?: UploadNoticeStore;
    /** Stores the household's consent to the surplus signal. If absent, the signal stays off. */
    readonly surplusConsent?: SurplusConsentStore;
    /** The members' network addresses from the configuration. */
    readonly neighbours?: readonly NamedAddress[];
    /** The member that invited this gateway, and the address at which it answered. */
    readonly inviter?: RosterEntry | null;
    /** If absent, a restored gateway finds only the neighbours that its ledger knows. */
    readonly unknownCallers?: UnknownCallers;
    /** Stores that the street has other gateways. Absent if nothing is persisted. */
    readonly neighboursNote?: NeighboursNote;
    /** If absent, this gateway takes no part in a requested recovery. */
    readonly recoveryHost?: RecoveryHost;
    /** Follows this gateway's admission. Absent for a founder. */
    readonly admission?: AdmissionFacts["admission"];
    /** The router on which to open a port. Absent unless the owner has agreed to that. */
    readonly router?: Router;
    /**
     * Resolves to false while this release is on trial and may be rolled back. Absent if updates are never
     * rolled back.
     */
    readonly isUpdateProved?: () => Promise<boolean>;
    /** Returns the fewest days of blocks to keep. If absent, the policy alone decides. */
    readonly leastKeptDays?: () => number;
    /** Returns true while the gateway keeps a registered community's accounts. */
    readonly keepsCommunity?: () => boolean;
    /**
     * The newest protocol version that the agent claims to support. Defaults to the newest that this release
     * implements.
     */
    readonly newestProtocolVersion?: number;
    /** Returns the result of the last update. Absent if there is no updater. */
    readonly lastUpdate?: UpdateReport["last"];
    /** Returns why the operating system's last update failed. Absent if there is no updater. */
    readonly systemUpdateFailure?: UpdateReport["systemFailure"];
    /** Returns the update of the operating system that was undone. Absent if there is no updater. */
    readonly undoneSystemUpdate?: UpdateReport["systemUndone"];
    /** Returns false while the computer has no network address. Absent if the gateway needs none. */
    readonly hasNetwork?: () => boolean;
    readonly random: Random;
    /** How many blocks the agent must be behind to fetch a snapshot instead. Defaults to the built-in limit. */
    readonly blocksBeforeSnapshot?: number;
    /**
     * The maximum number of intervals that one block adds to the age of older blocks. Defaults to the built-in
     * limit.
     */
    readonly agePerBlock?: number;
    /** Returns 32 unpredictable bytes. */
    readonly drawNonce: () => Uint8Array;
    readonly logger: Logger;
    /** Receives the progress of the start-up, if anything monitors it. */
    readonly progress?: StartProgress;
    /** Called once when the agent must exit. The agent has already stopped voting. */
    readonly onFault: (error: unknown) => void;
    /**
     * Called once when all storage must be reopened and verified, because a write failed and the disk now looks
     * healthy, or when the ledger has put other meters in force.
     */
    readonly onRenew: () => void;
  };
