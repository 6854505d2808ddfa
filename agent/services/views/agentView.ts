/** Implements the local API. Each response is built from the running services at the time of the request. */

import type { AgentView } from "../../api/agentView.ts";
import type { StatusView } from "../../api/status.ts";
import type { SurplusApi } from "../../api/surplus.ts";
import type { TreasurerApi } from "../../api/treasurer.ts";
import type { VoterId } from "../../core/consensus/candidates.ts";
import { decodeCommitCertificate } from "../../core/consensus/certificateCodec.ts";
import { readBlock } from "../../core/ledger/blocks/block.ts";
import { isLedgerCurrent } from "../../core/ledger/state/currentLedger.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { registerOf } from "../../core/records/register.ts";
import type { Height } from "../../core/units.ts";
import { blockRun } from "../../history/storedBlocks.ts";
import type { ArchiveStore } from "../../ports/archiveStore.ts";
import type { FrameStore } from "../../ports/frameStore.ts";
import type { LastUpdate, UpdateReport } from "../../ports/updateReport.ts";
import { ServiceError } from "../base/serviceError.ts";
import type { CurtailmentService } from "../curtailment/curtailment.ts";
import type { Duties } from "../duties/duties.ts";
import type { DispatchService } from "../grid/dispatch.ts";
import type { HealthMonitor } from "../health/healthMonitor.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import { ledgerHistory } from "../ledger/ledgerHistory.ts";
import { isLedgerDamage } from "../ledger/ledgerOpening.ts";
import type { CounterSeries } from "../metering/counterSeries.ts";
import type { Profile } from "../metering/profile.ts";
import type { DatedPrices } from "../prices/datedPrices.ts";
import type { RecordsOnDemand } from "../records/onDemand.ts";
import type { Copies } from "../records/startCopies.ts";
import type { Uploads } from "../region/onDemand.ts";
import type { Controllers } from "../surplus/startControllers.ts";
import { admissionOf, isOutside } from "./admissionNotices.ts";
import { bidApi } from "./bidApi.ts";
import { changesApi } from "./changesApi.ts";
import { councilApi } from "./councilApi.ts";
import { ownVoteOf } from "./councilOwnVote.ts";
import { disconnectionsView } from "./disconnectionsView.ts";
import type { FaultFacts } from "./faults.ts";
import { type GovernanceApiModules, governanceApi } from "./governanceApi.ts";
import { namesOf } from "./governanceView.ts";
import { gridApi } from "./gridApi.ts";
import { homeReports } from "./homeViews.ts";
import { intervalViews } from "./intervalView.ts";
import { meterViews, shownMeters } from "./meterViews.ts";
import { moneyApi } from "./moneyView.ts";
import { neighbourViews } from "./neighbourViews.ts";
import { notices } from "./notices.ts";
import { statusDigest } from "./statusDigest.ts";
import { type StatusFacts, statusView } from "./statusView.ts";
import { protocolVersionView } from "./streetInfoView.ts";
import { streetRoutes, streetStatus } from "./streetStatus.ts";
import type { StreetUploads } from "./streetUploads.ts";

/** The parts of the running services that the API uses. */
export type AgentViewModules = Pick<StatusFacts, "version" | "outbox" | "refusals"> &
  FaultFacts &
  Omit<GovernanceApiModules, "submit"> & {
    readonly isClockAssumed?: boolean;
    readonly lastUpdate?: UpdateReport["last"];
    /** The last update as of the latest status. Reading it takes a file, so the periodic check does not. */
    readonly update: { last: LastUpdate | null };
    readonly profile: Profile | null;
    readonly counterSeries: CounterSeries;
    readonly frames: FrameStore;
    readonly statements?: ArchiveStore;
    readonly duties: Duties;
    readonly records: RecordsOnDemand;
    readonly treasurer: TreasurerApi;
    readonly copies: Copies;
    readonly prices: DatedPrices;
    readonly uploads: Uploads;
    readonly streetUploads: StreetUploads;
    readonly surplus: SurplusApi;
    readonly controllers: Controllers;
    readonly curtailment: CurtailmentService;
    readonly dispatch: Pick<DispatchService, "views"> | null;
    readonly health: HealthMonitor;
    readonly onFault: (error: unknown) => void;
  };

/** Creates the API implementation of a running agent. */
export function agentView(modules: AgentViewModules): AgentView {
  const { context, ledger, frames, profile, duties } = modules;
  const submit: Duties["submit"] = (content, signer) => duties.submitChange(content, signer);
  const block = (height: Height) => reportingDamage(modules, () => modules.store.block(height));
  return {
    grid: gridApi({ ...modules, submit }),
    governance: governanceApi({ ...modules, submit }),
    changes: changesApi({ ...modules, standstill: () => standstillOf(modules) }),
    bids: bidApi({ ...modules, submit }),
    votes: councilApi({ ...modules, submit }),
    money: moneyApi(() => ({ context, state: ledger.state })),
    treasurer: modules.treasurer,
    copies: modules.copies,
    continueAlone: () => modules.agreement.search.continueAlone(),
    ...(modules.recovery && { recovery: modules.recovery }),
    prices: modules.prices,
    surplus: modules.surplus,
    records: () => modules.records.opened(),
    uploadFiles: modules.uploads.files,
    uploadConsent: modules.streetUploads.consent,
    status: () => statusOf(modules),
    statusDigest: () => statusDigest(modules),
    meterStatus: () => meterStatus(modules),
    history: ledgerHistory(modules.store, modules.statements),
    block,
    blocks: (range) => reportingDamage(modules, () => blockRun(modules.store, range)),
    intervals: async (height) => {
      const stored = await block(height);
      if (stored === null) return null;
      const read = readBlock(stored.block);
      // Of the ledger's first block, only the header may be left.
      if (read.kind !== "accept" && height === modules.store.base) return null;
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

async function statusOf(modules: AgentViewModules): Promise<StatusView> {
  const { context, enrolled, ledger, votingRight, agreement, curtailment, update, lastUpdate } = modules;
  if (lastUpdate) update.last = await lastUpdate();
  const uploads = await modules.streetUploads.view();
  const health = modules.health.check();
  const { peers: _peers, ...street } = streetStatus(modules);
  const admission = admissionOf(modules);
  const counterMismatches = modules.counterChecks.mismatches();
  return {
    ...statusView({
      ...modules,
      self: enrolled,
      rules: protocolVersionView(modules),
      state: ledger.state,
      hindrances: votingRight.blockers(),
      progress: agreement.progress(),
      votesCast: agreement.votesCast(),
      curtailment: { orders: curtailment.orders(), actuators: curtailment.devices() },
    }),
    health,
    ...street,
    ...(admission && { admission }),
    ...(isOutside(modules) && { reach: [] }),
    ...metersOf(modules, isLedgerCurrent(ledger.state, street.sync)),
    ...(counterMismatches.length > 0 && { counterMismatches }),
    ...disconnectionsView(modules),
    room: modules.keeper.room,
    ...(modules.dispatch && { dispatchables: modules.dispatch.views() }),
    ...ownVoteOf(modules),
    surplus: modules.surplus.advice(),
    ...modules.controllers.views(),
    ...(modules.uploads.sender && { region: modules.uploads.sender.view() }),
    ...(uploads && { uploads }),
    notices: notices(modules),
    ...otherHomesOf(modules),
    displayNames: modules.displayNames.all(),
    streetName: modules.displayNames.street(),
    keepsRecords: registerOf(context.genesis, ledger.state) !== null,
    ...(modules.isClockAssumed && { isClockAssumed: true }),
    clockAheadMs: modules.clocks.ownAheadMs(),
    ...(lastUpdate && { update: update.last }),
  };
}

function otherHomesOf(modules: AgentViewModules) {
  return {
    neighbours: neighbourViews(modules),
    confirmedBy: confirmations(modules.ledger, modules.agreement.supporters()),
    routes: streetRoutes(modules),
    homes: homeReports(modules),
  };
}

function meterStatus(modules: AgentViewModules): Pick<StatusView, "now" | "meters"> {
  const { meters } = metersOf(modules, isLedgerCurrent(modules.ledger.state, modules.catchUp.progress()));
  return { now: new Date(modules.clock.nowMs()).toISOString(), meters };
}

function metersOf(modules: AgentViewModules, isCurrent: boolean): Pick<StatusView, "meters" | "points"> {
  return meterViews(shownMeters(modules), modules.counterSeries, modules.clock.nowMs(), isCurrent);
}

function standstillOf(facts: FaultFacts): "EPOCH_RENOUNCED" | "LEDGER_STANDS" | "PEERS_TOO_FEW" | null {
  if (facts.votingRight.blockers().some(({ code }) => code === "EPOCH_RENOUNCED")) return "EPOCH_RENOUNCED";
  const { settlement, voters } = streetStatus(facts);
  if (settlement.state === "no-quorum") return "LEDGER_STANDS";
  return voters.connected < voters.quorum ? "PEERS_TOO_FEW" : null;
}

/**
 * Names the gateways that have confirmed the newest block, in roster order.
 *
 * A certificate holds only the first quorum of votes, so it would leave out a
 * slower gateway that has confirmed the block too. After a restart or a synchronisation, it is all that is known.
 *
 * @param supporters the voters whose vote for the block has reached this gateway
 */
function confirmations(
  ledger: Pick<LedgerService, "state" | "headCertificate" | "contextAt">,
  supporters: readonly VoterId[],
): readonly string[] {
  const { state, headCertificate } = ledger;
  if (headCertificate === null) return [];

  const context = ledger.contextAt(state.height);
  const { voters } = context.voters;
  const certificate = decodeCommitCertificate(headCertificate, state.height, voters);
  const signers = certificate.kind === "accept" ? certificate.value.signers.map(({ voter }) => voter) : [];

  const confirmed = new Set([...signers, ...supporters]);
  const nameOf = namesOf(context);
  return voters.filter(({ id }) => confirmed.has(id)).map(({ id }) => nameOf(id as MemberId));
}
