/**
 * Provides adapters, drivers and services to the commands. Every command loads this file, so it imports each
 * of them only when a command calls it.
 */
import manifest from "../../package.json" with { type: "json" };
import { SCRYPT_COST } from "../app/backup/scryptCost.ts";
import { run } from "../cli/program.ts";
import { type BaseDependencies, withMeters } from "../cli/shared/dependencies.ts";
import { processTerminal } from "../cli/shared/terminal/terminal.ts";
import { GATEWAY_ACCESS } from "./gatewayAccess.ts";

/** Lease for a port that a command opens. It lasts until the agent requests the port itself. */
const TRIAL_SECONDS = 3_600;

const disk = () => import("./disk.ts");
const gateway = () => import("./runGateway.ts");
const gridAdminKeys = () => import("./gridAdminKeys.ts");
const identity = () => import("./identity.ts");
const outboundJobs = () => import("./outboundJobs.ts");
const keyFiles = () => import("../adapters/signer/keyFiles.ts");

const dependencies: BaseDependencies = {
  ...GATEWAY_ACCESS,
  version: manifest.version,
  scryptCost: SCRYPT_COST,
  terminal: processTerminal(process.env),
  loadVerify: async () => (await import("../adapters/signer/batchVerify.ts")).batchVerify(),
  loadMeterCatalog: async () => (await import("./meterCatalog.ts")).METER_CATALOG,
  startAgent: async (settings, stopping) => (await gateway()).superviseAgent(settings, stopping),
  renounceEpoch: async (...given) => (await gateway()).renounceEpoch(...given),
  startRelay: async (plan) => (await import("./runRelay.ts")).runRelay(plan),
  openTunnel: async (nodes) => {
    const { openLogger } = await import("../adapters/log/pinoLogger.ts");
    const logger = openLogger({ level: "info" });
    return (await import("../adapters/transport/dhtTunnel.ts")).dhtTunnel(nodes, logger);
  },
  startPage: async (run) => (await import("./page.ts")).startPage(run, await withMeters(dependencies)),
  runOutboundJob: async (place) => {
    const { serveOutbound } = await import("../adapters/outbound/serveOutbound.ts");
    await serveOutbound(process.stdin, process.stdout, (await outboundJobs()).outboundHere(place));
  },
  serveCommunity: async (dataDirectory, port) => {
    const logger = (await import("../adapters/log/pinoLogger.ts")).openLogger({ level: "warn" });
    const outbound = (await outboundJobs()).outboundHere({ dataDirectory, configFile: null });
    const { serveCommunity } = await import("../web/community/communityServer.ts");
    return serveCommunity(dataDirectory, port, { logger, outbound, nowMs: dependencies.nowMs });
  },
  offerPage: async (offer) => (await import("./offerPage.ts")).offerPage(offer),
  verifierPage: async () => (await import("../web/verifierPage.ts")).verifierPage(),
  openFounding: async (dataDirectory, isReadOnly) =>
    (await import("./founding.ts")).openFounding(dataDirectory, isReadOnly),
  openInvitations: async (dataDirectory) => (await import("./invitations.ts")).openInvitations(dataDirectory),
  openPort: async (port) =>
    (await import("../adapters/router/homeRouter.ts")).homeRouter().open(port, TRIAL_SECONDS),
  rememberClockSet: async (dataDirectory) =>
    (await import("../adapters/clock/settableClock.ts")).confirmTime(dataDirectory),
  openRewind: async (...given) => (await import("../rewind/openRewind.ts")).openRewind(...given),
  createVoteJournal: async (dataDirectory, key) => {
    const { createVoteJournal } = await import("../adapters/journal/voteJournalAtStart.ts");
    return createVoteJournal((await disk()).voteJournalIn(dataDirectory), key);
  },
  createKeys: async (directory) =>
    (await identity()).identityOf(await (await keyFiles()).createKeys(directory)),
  loadIdentity: async (directory) =>
    (await identity()).identityOf(await (await keyFiles()).loadKeys(directory)),
  openStore: async (dataDirectory) => (await disk()).storeIn(dataDirectory),
  scanLine: async (options) => (await import("../../drivers/commissioning/scan.ts")).scanLine(options),
  networkSearch: async () => (await import("./networkSearch.ts")).networkSearch(),
  identifyDevice: async (address, login) =>
    (await import("../../drivers/http/identify.ts")).identifyHttpDevice(address, login && { login }),
  askRegion: async (address) => (await import("../adapters/region/askIdentity.ts")).askIdentity(address),
  outputJsonSchemas: async () => (await import("../api/printed/outputs.ts")).outputJsonSchemas(),
  createDemoSite: async (plan) =>
    (await import("../demo/site/demoSite.ts")).makeDemoSite(
      plan,
      await withMeters(dependencies),
      dependencies.nowMs,
    ),
  playDemo: async (...given) =>
    (await import("./playDemo.ts")).playDemo(...given, await withMeters(dependencies)),
  startSimulatedLine: async (plan) => {
    const { startPlannedLine } = await import("../../drivers/simulator/plannedLine.ts");
    const { systemClock } = await import("../adapters/clock/systemClock.ts");
    return startPlannedLine(plan, systemClock({ trust: "assume" }).nowMs);
  },
  readerTools: async () => (await import("./records.ts")).READER_TOOLS,
  sealAdminKeys: async (...given) => (await gridAdminKeys()).sealAdminKeys(...given),
  unsealAdminKeys: async (...given) => (await gridAdminKeys()).unsealAdminKeys(...given),
  generateAdmin: async (spare) => (await gridAdminKeys()).generateAdmin(spare),
  identityOf: async (secrets) => (await identity()).identityOf(secrets),
  openAdminKey: async (...given) => (await gridAdminKeys()).openAdmin(...given),
};

/** Runs the command in `argv`, which has the form of `process.argv`, and returns the exit code. */
export function runCommand(argv: readonly string[]): Promise<number> {
  return run(argv, dependencies);
}
