/** Starts the services that observe a running gateway. */

import type { AgentView } from "../api/agentView.ts";
import { isHomeFault } from "../core/homeFaults.ts";
import { reportedCause } from "../core/reportedCause.ts";
import type { Closers } from "./base/closers.ts";
import type { CoreServices } from "./coreServices.ts";
import { AdminKeyWatch } from "./health/adminKeyWatch.ts";
import { BlockWatch } from "./health/blockWatch.ts";
import { HealthMonitor } from "./health/healthMonitor.ts";
import { InstallationWatch } from "./health/installationWatch.ts";
import { GatewayReports } from "./network/gatewayReports.ts";
import { startMismatchReports } from "./network/startMismatchReports.ts";
import type { NotifierModules } from "./notifications/notifier.ts";
import { startCounterChecks } from "./startMetering.ts";
import { type AgentViewModules, agentView } from "./views/agentView.ts";
import { findFaults, mayLast } from "./views/faults.ts";
import { followLastUpdate } from "./views/followLastUpdate.ts";
import { shownMeters } from "./views/meterViews.ts";

type Observed = CoreServices &
  Omit<
    AgentViewModules,
    | "counterChecks"
    | "installation"
    | "health"
    | "update"
    | "startedAtMs"
    | "blockWatch"
    | "adminKey"
    | "gatewayReports"
  >;

/** Starts the check of the meters' counters and the health check, and returns the local API and the test for ended faults. */
export async function startStatus(
  services: Observed,
  closers: Closers,
): Promise<Pick<NotifierModules, "mayLast"> & { readonly view: AgentView }> {
  const update = await followLastUpdate(services, closers);
  const counterChecks = await startCounterChecks(services, closers);
  const blockWatch = new BlockWatch(services);
  closers.push(async () => blockWatch.stop());
  await blockWatch.start();
  const installation = new InstallationWatch({
    ...services,
    genesis: services.context.genesis,
    meters: () => shownMeters(services),
  });
  closers.push(async () => installation.stop());
  installation.start();
  // Of two periods with the same start, the later one is reported, and only the counters' checks have a factor.
  const mismatches = () => [
    ...installation.mismatches(),
    ...counterChecks.misplaced(),
    ...counterChecks.mismatches(),
  ];
  startMismatchReports({ ...services, mismatches }, closers);
  const adminKey = new AdminKeyWatch(services);
  closers.push(() => adminKey.stop());
  adminKey.start();
  const gatewayReports = startGatewayReports(services, blockWatch, closers);
  const watches = { update, counterChecks, installation, blockWatch, adminKey, gatewayReports };
  const facts = { ...services, ...watches, startedAtMs: services.clock.monotonicMs() };
  const health = new HealthMonitor({
    ...services,
    find: () => findFaults(facts),
    keeps: (fault) => isHomeFault(fault.code) && mayLast(facts, fault),
  });
  closers.push(async () => health.stop());
  services.peerPresence.onChange(() => health.check());
  health.start();
  return { view: agentView({ ...facts, health }), mayLast: (fault) => mayLast(facts, fault) };
}

function startGatewayReports(services: Observed, blockWatch: BlockWatch, closers: Closers): GatewayReports {
  // A gateway that rejoins needs no help, so any other blocker is reported first.
  const blocker = () => {
    const codes = services.votingRight.blockers().map(({ code }) => code);
    return codes.find((code) => reportedCause(code) !== "rejoining") ?? codes[0] ?? null;
  };
  const reports = new GatewayReports({
    ...services,
    own: () => ({ release: services.version, blocker: blocker() }),
    votedAt: (member) => blockWatch.of(member).votedAt ?? 0,
  });
  closers.push(() => reports.stop());
  reports.start();
  return reports;
}
