/**
 * Assembles one gateway. Its services are built and started in dependency order, each complete before the
 * next one uses it, and are stopped in reverse order.
 */

import type { AgentView } from "../api/agentView.ts";
import { evidenceOfReadings } from "../core/ledger/state/evidence.ts";
import type { AgentModules } from "./agentModules.ts";
import { type Closers, closeAll } from "./base/closers.ts";
import { ChangeQueue } from "./changes/changeQueue.ts";
import { CurtailmentService, restoreLimits } from "./curtailment/curtailment.ts";
import { Duties } from "./duties/duties.ts";
import { LedgerKeeper } from "./duties/ledgerKeeper.ts";
import { releaseAll } from "./grid/releaseAll.ts";
import { startDispatch } from "./grid/startDispatch.ts";
import { HealthMonitor } from "./health/healthMonitor.ts";
import type { LedgerService } from "./ledger/ledger.ts";
import { startMismatchReports } from "./network/startMismatchReports.ts";
import { UploadNotices } from "./network/uploadNotices.ts";
import { readingPool } from "./pools/readingPool.ts";
import { startDatedPrices } from "./prices/datedPrices.ts";
import { RecordsOnDemand } from "./records/onDemand.ts";
import { TreasuryService } from "./records/treasury.ts";
import { startUploads } from "./region/onDemand.ts";
import { type SharedServices, startSharedServices } from "./sharedServices.ts";
import { startDisconnections } from "./site/startDisconnections.ts";
import { startAgreement } from "./startAgreement.ts";
import { startCounterChecks, startLinePolls, startMetering, withWatchedMeters } from "./startMetering.ts";
import { startSurplus } from "./surplus/onDemand.ts";
import { startControllers } from "./surplus/startControllers.ts";
import { type AgentViewModules, agentView } from "./views/agentView.ts";
import { findFaults } from "./views/faults.ts";
import { shownMeters } from "./views/meterViews.ts";
import { startUploadNotices } from "./views/streetUploads.ts";
import { VotingRight } from "./voting/votingRight.ts";

/** A running agent. */
export type StartedAgent = {
  /** The implementation of the local API. */
  readonly view: AgentView;
  readonly ledger: Pick<LedgerService, "next" | "state">;
  readonly changes: ChangeQueue;
  /** Reports a failure that makes further voting unsafe, such as ledger damage. */
  readonly onFault: (error: unknown) => void;
  /** Stops metering, voting and gossip, and marks the ledger as verified if all of it has been. */
  readonly stop: () => Promise<void>;
};

/**
 * Opens the ledger, joins the gossip network, and starts metering and consensus. Resolves once the agent is
 * running.
 *
 * @throws the error that prevented the start, after stopping whatever had started
 */
export async function startAgent(modules: AgentModules): Promise<StartedAgent> {
  const closers: Closers = [];
  try {
    const started = await startServices(withWatchedMeters(modules), closers);
    return { ...started, stop: () => closeAll(closers) };
  } catch (error) {
    await closeAll(closers);
    await restoreLimits(modules);
    await releaseAll(modules);
    throw error;
  }
}

async function startServices(modules: AgentModules, closers: Closers): Promise<Omit<StartedAgent, "stop">> {
  const shared = await withChanges(await startSharedServices(modules, closers), closers);
  const { ledger, audit, clock, publisher } = shared;
  modules.progress?.note("services");
  const votingRight = new VotingRight({ ...shared, spare: shared.profile });
  closers.push(async () => votingRight.stop());
  await votingRight.start();
  const duties = new Duties({ ...shared, votingRight, publish: publisher.transaction });
  const pool = readingPool(
    () => clock.monotonicMs(),
    (first, second) => duties.report(evidenceOfReadings(first, second)),
  );
  const agreement = await startAgreement({ ...shared, votingRight, duties, readingPool: pool }, closers);
  const metered = startMetering({ ...shared, readingPool: pool }, closers);
  startLinePolls({ ...modules, onFault: shared.onFault }, closers);
  closers.push(async () => duties.stop());
  await duties.start();
  const lastSamples = () => metered.metering.lastSamples();
  const curtailment = new CurtailmentService({ ...shared, own: duties, lastSamples });
  closers.push(() => curtailment.stop());
  curtailment.start();
  const dispatch = await startDispatch({ ...shared, own: duties, lastSamples }, closers);
  const disconnections = await startDisconnections({ ...shared, own: duties }, closers);
  const keeper = new LedgerKeeper(shared);
  closers.push(async () => keeper.stop());
  await keeper.start();
  modules.progress?.note("interfaces");
  await modules.store.noteStarted(shared.onFault);
  logStart(shared, votingRight);
  closers.push(async () => audit.stop());
  audit.start(ledger.unaudited);
  const records = new RecordsOnDemand({ ...shared, duties });
  closers.push(() => records.stop());
  records.start();
  const prices = await startDatedPrices({ ...shared, own: duties }, closers);
  const surplus = await startSurplus(shared, closers);
  const reporting = { ...shared, ...metered, records, dispatch, prices, surplus, cuts: disconnections };
  const view = await startReporting(
    { ...reporting, votingRight, duties, agreement, curtailment, keeper },
    closers,
  );
  return { view, ledger, changes: shared.changes, onFault: shared.onFault };
}

/** Starts the queue before consensus, so that the first block after a start can take what was waiting. */
async function withChanges(
  shared: SharedServices,
  closers: Closers,
): Promise<SharedServices & { readonly changes: ChangeQueue }> {
  const changes = new ChangeQueue({ ...shared, publish: shared.publisher.transaction });
  closers.push(() => changes.stop());
  await changes.start();
  return { ...shared, changes };
}

/**
 * Starts the controllers of the surplus signal, the uploads, the check of the counters, the treasurer's service and
 * the health check, and returns the implementation of the local API.
 */
async function startReporting(
  services: SharedServices &
    ReturnType<typeof startMetering> &
    Omit<
      AgentViewModules,
      | "counterChecks"
      | "health"
      | "update"
      | "startedAtMs"
      | "controllers"
      | "uploads"
      | "streetUploads"
      | "treasurer"
    >,
  closers: Closers,
): Promise<AgentView> {
  const update = { last: (await services.lastUpdate?.()) ?? null };
  const controllers = await startControllers({ ...services, sampled: () => shownMeters(services) }, closers);
  const withNotices = { ...services, uploadNotices: new UploadNotices(services) };
  const uploads = await startUploads(
    // A region's transaction is taken even if it will have no effect, because the next one needs its number used.
    { ...withNotices, submit: (signed) => services.changes.submit([{ signed }], { inVain: "taken" }) },
    closers,
  );
  const streetUploads = await startUploadNotices({ ...withNotices, uploads }, closers);
  const counterChecks = await startCounterChecks(services, closers);
  startMismatchReports({ ...services, mismatches: () => counterChecks.mismatches() }, closers);
  const treasurer = new TreasuryService(services);
  closers.push(() => treasurer.stop());
  treasurer.start();
  const facts = {
    ...services,
    controllers,
    uploads,
    streetUploads,
    update,
    counterChecks,
    startedAtMs: services.clock.monotonicMs(),
  };
  const health = new HealthMonitor({ ...services, find: () => findFaults(facts) });
  closers.push(async () => health.stop());
  services.peerPresence.onChange(() => health.check());
  health.start();
  return agentView({ ...facts, health, treasurer });
}

function logStart({ ledger, store, logger, self, enrolled }: SharedServices, votingRight: VotingRight): void {
  const hasSeat = ledger.next.voters.voters.some(({ id }) => id === self);
  logger.info("agent.started", {
    name: enrolled.name,
    participation: votingRight.isVoter && hasSeat ? "voter" : "observer",
    height: ledger.state.height,
    blocksRead: store.blocksRead,
  });
}
