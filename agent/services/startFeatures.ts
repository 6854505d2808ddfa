/** Starts the features that a street or a household may use. Metering and agreement need none of them. */

import type { Closers } from "./base/closers.ts";
import type { CoreServices } from "./coreServices.ts";
import { CurtailmentService } from "./curtailment/curtailment.ts";
import type { LedgerKeeper } from "./duties/ledgerKeeper.ts";
import { startDispatch } from "./grid/startDispatch.ts";
import { UploadNotices } from "./network/uploadNotices.ts";
import { startDatedPrices } from "./prices/datedPrices.ts";
import { RecordsOnDemand } from "./records/onDemand.ts";
import { startCopies } from "./records/startCopies.ts";
import { TreasuryService } from "./records/treasury.ts";
import { keepWaitingHandover } from "./records/waitingHandover.ts";
import { RequestedRecovery } from "./recovery/requestedRecovery.ts";
import { startUploads } from "./region/onDemand.ts";
import { restrictOwnSuppliers } from "./site/ownSuppliers.ts";
import { startDisconnections } from "./site/startDisconnections.ts";
import { startSurplus } from "./surplus/onDemand.ts";
import { startControllers } from "./surplus/startControllers.ts";
import type { AgentViewModules } from "./views/agentView.ts";
import { shownMeters } from "./views/meterViews.ts";
import { streetStatus } from "./views/streetStatus.ts";
import { startUploadNotices } from "./views/streetUploads.ts";

type Started = CoreServices & { readonly keeper: LedgerKeeper };
type DeviceControl = Pick<AgentViewModules, "curtailment" | "dispatch" | "cuts">;
type RegionUploads = Pick<AgentViewModules, "uploads" | "streetUploads">;
type OptionalFeatures = RegionUploads &
  Pick<
    AgentViewModules,
    "records" | "prices" | "surplus" | "controllers" | "treasurer" | "copies" | "recovery"
  >;

/** Starts curtailment, the dispatch of batteries and generators, and a site's disconnections and restrictions. */
export async function startDeviceControl(core: CoreServices, closers: Closers): Promise<DeviceControl> {
  const modules = { ...core, own: core.duties, lastSamples: () => core.metering.lastSamples() };
  const curtailment = new CurtailmentService(modules);
  closers.push(() => curtailment.stop());
  curtailment.start();
  const dispatch = await startDispatch(modules, closers);
  const cuts = await startDisconnections(modules, closers);
  const stopRestricting = restrictOwnSuppliers(modules);
  closers.push(async () => stopRestricting());
  return { curtailment, dispatch, cuts };
}

/** Starts the records, market prices, the surplus signal, the uploads to a region, the accounts, the copies and recoveries. */
export async function startOptionalFeatures(core: Started, closers: Closers): Promise<OptionalFeatures> {
  const records = new RecordsOnDemand(core);
  closers.push(() => records.stop());
  records.start();
  const prices = await startDatedPrices({ ...core, own: core.duties }, closers);
  const surplus = await startSurplus(core, closers);
  const controllers = await startControllers({ ...core, surplus, sampled: () => shownMeters(core) }, closers);
  const regionUploads = await startRegionUploads(core, closers);
  if (core.treasury) closers.push(keepWaitingHandover(core, core.treasury.handover));
  const treasurer = new TreasuryService(core);
  closers.push(() => treasurer.stop());
  treasurer.start();
  const copies = await startCopies(core, closers);
  const recovery = await startRecovery(core, closers);
  return { records, prices, surplus, controllers, treasurer, copies, recovery, ...regionUploads };
}

async function startRecovery(core: Started, closers: Closers): Promise<RequestedRecovery | null> {
  const { recoveryHost } = core;
  const channel = core.transport.recoveryChannel;
  if (recoveryHost === undefined || channel === undefined) return null;

  // The status says `no-quorum` only minutes after a start, so a waiting interval with too few voters counts too.
  const standsStill = () => {
    const { settlement, voters } = streetStatus(core);
    const lacksVoters = settlement.unsettledIntervals > 0 && voters.connected < voters.quorum;
    return settlement.state === "no-quorum" || lacksVoters;
  };
  const recovery = new RequestedRecovery({ ...core, recoveryHost, channel, standsStill });
  closers.push(() => recovery.stop());
  await recovery.start();
  return recovery;
}

async function startRegionUploads(core: Started, closers: Closers): Promise<RegionUploads> {
  const modules = { ...core, uploadNotices: new UploadNotices(core) };
  const uploads = await startUploads(
    // A region's transaction is taken even if it will have no effect, because the next one needs its number used.
    { ...modules, submit: (signed) => core.changes.submit([{ signed }], { inVain: "taken" }) },
    closers,
  );
  return { uploads, streetUploads: await startUploadNotices({ ...modules, uploads }, closers) };
}
