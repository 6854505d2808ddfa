/** Implements the local API. Each response is built from the running services at the time of the request. */

import type { AgentView } from "../../api/agentView.ts";
import type { StatusView } from "../../api/status.ts";
import { readBlock } from "../../core/ledger/blocks/block.ts";
import type { RosterMember } from "../../core/membership/roster.ts";
import { registerOf } from "../../core/records/register.ts";
import type { Height } from "../../core/units.ts";
import type { ArchiveStore } from "../../ports/archiveStore.ts";
import type { FrameStore } from "../../ports/frameStore.ts";
import { blockRun } from "../../storedBlocks.ts";
import { ServiceError } from "../base/serviceError.ts";
import type { CurtailmentService } from "../curtailment/curtailment.ts";
import type { Duties } from "../duties/duties.ts";
import type { LedgerKeeper } from "../duties/ledgerKeeper.ts";
import type { CatchUpReport } from "../exchange/catchUpReport.ts";
import type { DisplayNameExchange } from "../exchange/displayNameExchange.ts";
import type { Publisher } from "../exchange/publisher.ts";
import type { DispatchService } from "../grid/dispatch.ts";
import type { HealthMonitor } from "../health/healthMonitor.ts";
import { ledgerHistory } from "../ledger/ledgerHistory.ts";
import { isLedgerDamage } from "../ledger/ledgerOpening.ts";
import type { MeteringService } from "../metering/metering.ts";
import type { MeteringPoints } from "../metering/meteringPoints.ts";
import type { Profile } from "../metering/profile.ts";
import type { DatedPrices } from "../prices/datedPrices.ts";
import type { RecordsOnDemand } from "../records/onDemand.ts";
import type { VotingRight } from "../voting/votingRight.ts";
import { bidApi } from "./bidApi.ts";
import { councilApi } from "./councilApi.ts";
import { ownVoteOf } from "./councilOwnVote.ts";
import { disconnectionsView } from "./disconnectionsView.ts";
import { type GovernanceApiModules, governanceApi } from "./governanceApi.ts";
import { gridApi } from "./gridApi.ts";
import { intervalViews } from "./intervalView.ts";
import { meteringPointViews } from "./meteringPointViews.ts";
import { moneyApi } from "./moneyView.ts";
import { neighbourViews } from "./neighbourViews.ts";
import { type NoticeFacts, notices } from "./notices.ts";
import { type StatusFacts, statusView } from "./statusView.ts";
import { protocolVersionView } from "./streetInfoView.ts";

/** The parts of the running services that the API uses. */
export type AgentViewModules = Pick<
  StatusFacts,
  "version" | "meters" | "outbox" | "transport" | "presence" | "addressBook" | "refusals"
> &
  NoticeFacts &
  Omit<GovernanceApiModules, "submit" | "publish"> & {
    readonly enrolled: RosterMember;
    readonly votingRight: VotingRight;
    readonly agreement: {
      readonly progress: () => StatusFacts["progress"];
      readonly votesCast: () => number;
      readonly reachability: () => StatusFacts["reachability"];
    };
    readonly catchUp: CatchUpReport;
    readonly metering: MeteringService;
    readonly points: MeteringPoints;
    readonly profile: Profile | null;
    readonly frames: FrameStore;
    readonly statements?: ArchiveStore;
    readonly keeper: Pick<LedgerKeeper, "room">;
    readonly duties: Duties;
    readonly records: RecordsOnDemand;
    readonly prices: DatedPrices;
    readonly curtailment: CurtailmentService;
    readonly dispatch: Pick<DispatchService, "views"> | null;
    readonly health: HealthMonitor;
    readonly displayNames: Pick<DisplayNameExchange, "all">;
    readonly publisher: Publisher;
    readonly onFault: (error: unknown) => void;
  };

/** Creates the API implementation of a running agent. */
export function agentView(modules: AgentViewModules): AgentView {
  const { context, ledger, frames, profile, duties, publisher } = modules;
  const submit: Duties["submit"] = (content, signer) => duties.submit(content, signer);
  const block = (height: Height) => reportingDamage(modules, () => modules.store.block(height));
  return {
    grid: gridApi({ ...modules, submit }),
    governance: governanceApi({ ...modules, submit, publish: publisher.transaction }),
    bids: bidApi({ ...modules, submit }),
    votes: councilApi({ ...modules, submit }),
    money: moneyApi(() => ({ context, state: ledger.state })),
    prices: modules.prices,
    records: () => modules.records.opened(),
    status: async () => ({
      ...statusOf(modules),
      ...meteringPointViews(modules.points, modules.clock.nowMs()),
      ...disconnectionsView(modules),
      room: modules.keeper.room,
      ...(modules.dispatch && { dispatchables: modules.dispatch.views() }),
      ...ownVoteOf(modules),
      health: modules.health.current(),
      notices: notices(modules),
      neighbours: neighbourViews(modules),
      displayNames: modules.displayNames.all(),
      keepsRecords: registerOf(context.genesis, ledger.state) !== null,
      clockAheadMs: modules.clocks.ownAheadMs(),
    }),
    history: ledgerHistory(modules.store, modules.statements),
    block,
    blocks: (range) => reportingDamage(modules, () => blockRun(modules.store, range)),
    intervals: async (height) => {
      const stored = await block(height);
      if (stored === null) return null;
      const read = readBlock(stored.block);
      if (read.kind !== "accept") throw new ServiceError("LEDGER_DAMAGED", { height, reason: read.code });
      return intervalViews(read.value, ledger.next.roster);
    },
    frames: (framesHash) => frames.find(framesHash),
    profile: async (query) => profile?.find(query) ?? null,
    onHealthChange: (listener) => modules.health.onChange(listener),
    onCommit: (listener) => ledger.onCommit((committed) => listener(committed.block.header.height)),
  };
}

async function reportingDamage<Read>(
  { onFault }: AgentViewModules,
  read: () => Promise<Read>,
): Promise<Read> {
  try {
    return await read();
  } catch (error) {
    // The caller gets the error, and the gateway also stops using the damaged ledger.
    if (isLedgerDamage(error)) onFault(error);
    throw error;
  }
}

function statusOf(modules: AgentViewModules): StatusView {
  const { enrolled, ledger, votingRight, agreement, catchUp, metering, profile, curtailment } = modules;
  const lastSamples = metering.lastSamples();
  return statusView({
    ...modules,
    self: enrolled,
    rules: protocolVersionView(modules),
    state: ledger.state,
    hindrances: votingRight.blockers(),
    sync: catchUp.progress(),
    progress: agreement.progress(),
    reachability: agreement.reachability(),
    votesCast: agreement.votesCast(),
    lastSamples: profile?.newest(lastSamples) ?? lastSamples,
    curtailment: { orders: curtailment.orders(), actuators: curtailment.devices() },
  });
}
