/**
 * Assembles one gateway. Its services are built and started in dependency order, each complete before the
 * next one uses it, and are stopped in reverse order.
 */

import type { AgentView } from "../api/agentView.ts";
import { evidenceOfReadings } from "../core/ledger/state/evidence.ts";
import type { SignedReading } from "../core/metering/reading.ts";
import type { AgentModules } from "./agentModules.ts";
import { type Closers, closeAll } from "./base/closers.ts";
import { ChangeQueue } from "./changes/changeQueue.ts";
import type { CoreServices } from "./coreServices.ts";
import { restoreLimits } from "./curtailment/curtailment.ts";
import { Duties } from "./duties/duties.ts";
import { LedgerKeeper } from "./duties/ledgerKeeper.ts";
import { releaseAll } from "./grid/releaseAll.ts";
import type { LedgerService } from "./ledger/ledger.ts";
import type { NotifierModules } from "./notifications/notifier.ts";
import { forgetEarly } from "./pools/forgetEarly.ts";
import { readingPool as createReadingPool } from "./pools/readingPool.ts";
import { type SharedServices, startSharedServices } from "./sharedServices.ts";
import { startAgreement } from "./startAgreement.ts";
import { startDeviceControl, startOptionalFeatures } from "./startFeatures.ts";
import { startLinePolls, startMetering, withWatchedMeters } from "./startMetering.ts";
import { startStatus } from "./startStatus.ts";
import type { Integration } from "./views/notices.ts";
import { VotingRight } from "./voting/votingRight.ts";

/** A running agent. */
export type StartedAgent = Pick<NotifierModules, "mayLast"> & {
  /** The implementation of the local API. */
  readonly view: AgentView;
  readonly ledger: Pick<LedgerService, "next" | "state" | "onCommit">;
  readonly keeper: Pick<LedgerKeeper, "onPruned">;
  readonly changes: ChangeQueue;
  /** The integrations that start after the agent add themselves here, so that Health shows their failures. */
  readonly integrations: Set<Integration>;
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
    const core = await startCore(withWatchedMeters(modules), closers);
    const control = await startDeviceControl(core, closers);
    const keeper = await finishStart(core, closers);
    const features = await startOptionalFeatures({ ...core, keeper }, closers);
    const integrations = new Set<Integration>();
    const status = await startStatus({ ...core, ...control, ...features, keeper, integrations }, closers);
    const { ledger, changes, onFault } = core;
    return { ...status, ledger, keeper, changes, integrations, onFault, stop: () => closeAll(closers) };
  } catch (error) {
    await closeAll(closers);
    await restoreLimits(modules);
    await releaseAll(modules);
    throw error;
  }
}

/** Starts the path from meter to block. It begins at the end, so that each step finds the next one running. */
async function startCore(modules: AgentModules, closers: Closers): Promise<CoreServices> {
  // The ledger stores each block for which a quorum has voted.
  const shared = await withChangeQueue(await startSharedServices(modules, closers), closers);
  const { clock, context, ledger, publisher, refusals } = shared;
  modules.progress?.note("services");

  // Gossip brings the neighbours' readings into the pool. The DSO builds a block from the pool, and the other
  // gateways recompute that block and vote on it.
  const votingRight = await startVotingRight(shared, closers);
  const duties = new Duties({ ...shared, votingRight, publish: publisher.transaction });
  const readingPool = createReadingPool(
    () => clock.monotonicMs(),
    (first, second) => duties.report(evidenceOfReadings(first, second)),
  );
  const agreement = await startAgreement(shared, { votingRight, duties, readingPool }, closers);

  // At the end of each interval, metering reads the meters and signs a reading, which the gateway then gossips.
  const gossip = (signed: SignedReading) => {
    forgetEarly({ context, ledger, readingPool, clock });
    const pooled = readingPool.add(signed);
    if (pooled.kind !== "accept") refusals.note(pooled.code, "reading");
    publisher.reading(signed);
  };
  const { metering, points } = startMetering(shared, { readingPool, onReading: gossip }, closers);
  startLinePolls({ ...modules, onFault: shared.onFault }, closers);

  // The duties include the gateway's ballot in the election of the DSO.
  closers.push(async () => duties.stop());
  await duties.start();
  return { ...shared, votingRight, duties, agreement, metering, points };
}

/** Starts the queue before consensus, so that the first block after a start can take what was waiting. */
async function withChangeQueue(
  shared: SharedServices,
  closers: Closers,
): Promise<SharedServices & Pick<CoreServices, "changes">> {
  const changes = new ChangeQueue({ ...shared, publish: shared.publisher.transaction });
  closers.push(() => changes.stop());
  await changes.start();
  return { ...shared, changes };
}

async function startVotingRight(shared: SharedServices, closers: Closers): Promise<VotingRight> {
  const votingRight = new VotingRight({ ...shared, spare: shared.profile });
  closers.push(async () => votingRight.stop());
  await votingRight.start();
  return votingRight;
}

/** Starts the pruning and the audit of the ledger, and records that the start has succeeded. */
async function finishStart(core: CoreServices, closers: Closers): Promise<LedgerKeeper> {
  const { audit, ledger, store } = core;
  const keeper = new LedgerKeeper(core);
  closers.push(async () => keeper.stop());
  keeper.onPruned(() => void core.changes.forgetPruned());
  await keeper.start();
  core.progress?.note("interfaces");
  await store.noteStarted(core.onFault);
  logStart(core);
  closers.push(async () => audit.stop());
  audit.start(ledger.unaudited);
  return keeper;
}

function logStart({ ledger, store, logger, self, enrolled, votingRight }: CoreServices): void {
  const hasSeat = ledger.next.voters.voters.some(({ id }) => id === self);
  logger.info("agent.started", {
    name: enrolled.name,
    participation: votingRight.isVoter && hasSeat ? "voter" : "observer",
    height: ledger.state.height,
    blocksRead: store.blocksRead,
  });
}
