/** Assembles a gateway's agent from adapters, drivers and services. */

import { randomBytes } from "node:crypto";
import { dirname, join } from "node:path";
import { lenderOf } from "../../drivers/commissioning/lineLender.ts";
import manifest from "../../package.json" with { type: "json" };
import { openClock } from "../adapters/clock/openClock.ts";
import { systemClock } from "../adapters/clock/systemClock.ts";
import { claimGateway } from "../adapters/http/gatewayClaim.ts";
import { ApiServer, type ApiServerModules } from "../adapters/http/server.ts";
import { openLogger } from "../adapters/log/pinoLogger.ts";
import { idleBetweenChanges } from "../adapters/machine/outsideChanges.ts";
import { batchVerify } from "../adapters/signer/batchVerify.ts";
import { openSigner } from "../adapters/signer/fileSigner.ts";
import { loadKeys } from "../adapters/signer/keyFiles.ts";
import { quarantineLedger } from "../adapters/store/quarantine.ts";
import { systemd } from "../adapters/systemd/systemd.ts";
import { updateReport } from "../adapters/systemd/updateReport.ts";
import { createTransport } from "../adapters/transport/libp2pTransport.ts";
import { GatewayVisitorAccess } from "../adapters/transport/visits/gatewayVisitorAccess.ts";
import { adoptWaiting } from "../app/admin/adoptWaiting.ts";
import { invitationFolder, readInviter } from "../app/founding/invitations/invitationFiles.ts";
import { forgetRecovery, refuseSecondReport } from "../app/recovery/knownRecovery.ts";
import { RecoveryHosts } from "../app/recovery/recoveryHosts.ts";
import type { AgentSettings } from "../app/settings/agentSettings.ts";
import type { RenouncedEpoch, RunningAgent } from "../cli/shared/dependencies.ts";
import type { Config } from "../config/settings/schema.ts";
import { hasKnownRevisions } from "../config/stored/accountsFiles.ts";
import { readOwnStreet } from "../config/stored/directoryFiles.ts";
import { displayNameFiles } from "../config/stored/displayNameFiles.ts";
import { hasPersonalData, keepsCommunity } from "../config/stored/formerAccountsFiles.ts";
import { leastKeptDaysIn } from "../config/stored/leastKeptDays.ts";
import { surplusConsentFile } from "../config/stored/surplusConsentFile.ts";
import { waitingHandoverFile } from "../config/stored/waitingHandoverFile.ts";
import { NONCE_BYTES } from "../core/ledger/state/transaction.ts";
import { memberIdOf } from "../core/membership/address.ts";
import { listenerSecretOf, streetSecretOf } from "../core/membership/meetingSecrets.ts";
import { gatewaysOf } from "../core/membership/roster.ts";
import { writeStartNote } from "../files/startNote.ts";
import type { Clock } from "../ports/clock.ts";
import type { OpenCopies } from "../ports/copies.ts";
import type { Logger } from "../ports/logger.ts";
import type { StartProgress } from "../ports/startProgress.ts";
import type { Transport } from "../ports/transport.ts";
import type { AgentModules } from "../services/agentModules.ts";
import { type Closers, closeAll, openAll } from "../services/base/closers.ts";
import { Heartbeat } from "../services/heartbeat.ts";
import { peerTime } from "../services/metering/peerTime.ts";
import { meetingPolicy } from "../services/network/meetingPolicy.ts";
import { outboxesInEpoch } from "../services/pools/outboxInEpoch.ts";
import { startAgent } from "../services/startAgent.ts";
import { reportStart, type StartReportModules } from "../services/startReport.ts";
import { type RunStart, superviseRuns } from "../services/supervisor.ts";
import { renounce } from "../services/voting/renounce.ts";
import type { CopiesModules } from "./copies.ts";
import { ledgerDirectory, openDisk, refuseNewerDisk } from "./disk.ts";
import { startInvitationService, storedAdmissions, withAdmission } from "./invitationService.ts";
import { actuatorsOf, type OpenedLine, openLines, switchesOf } from "./lines.ts";
import { openMetrics, startMonitoring } from "./monitoring.ts";
import { ownMeters } from "./ownMeters.ts";
import { directoryForGridAdmin, ownStreet } from "./ownStreet.ts";
import { priceModulesOf } from "./prices.ts";
import { autoConnectorOf, publicPeerModulesOf, routesOf } from "./reachability.ts";
import type { Running } from "./records.ts";
import { regionAccessOf } from "./region.ts";
import { releaseDevices } from "./releaseDevices.ts";
import { followSettings, runsWithSettings } from "./settingsChanges.ts";
import { pointMetersOf, startSummaries } from "./site.ts";
import { controllersOf } from "./surplusControllers.ts";
import { startTotals } from "./totals.ts";

/** The clock, the log and the network of a gateway that the demo runs in its own process. */
export type Simulation = {
  readonly clock: Clock;
  readonly logger: Logger;
  transportOf(real: Transport, gateway: Pick<AgentModules, "context" | "signer">): Transport;
};

type ReportedStart = RunStart & {
  readonly progress: StartProgress;
  readonly settings: AgentSettings;
  readonly simulation: Simulation | undefined;
  readonly recoveries: RecoveryHosts;
};

const VERSION = manifest.version;
const RANDOMNESS = { random: Math.random, drawNonce: () => Uint8Array.from(randomBytes(NONCE_BYTES)) };
const verifier = { verify: batchVerify() };

/**
 * Runs a gateway until it is stopped or fails. After ledger damage, a disk failure or a change of its settings, it
 * starts a new run.
 *
 * @param stopping aborts a start that is in progress, which then throws the signal's reason
 * @returns the running agent, whose `done` rejects with the failure that ended it
 */
export async function superviseAgent(
  settings: AgentSettings,
  stopping: AbortSignal,
  simulation?: Simulation,
): Promise<RunningAgent> {
  const { config } = settings;
  const logger = simulation?.logger ?? openLogger({ level: config.log.level });
  const clock = systemClock({ trust: "assume" });
  const claim = await claimGateway(config.dataDirectory, config.api.socket);
  try {
    if (claim.isAlone) await releaseDevices(config, clock, logger);
    const keepNote = async (line: string | null) =>
      claim.isAlone ? writeStartNote(config.api.socket, line) : undefined;
    const agent = await superviseOwnRuns(settings, { clock, logger, stopping, keepNote }, simulation);
    void agent.done.then(claim.end, claim.end);

    // The gateways of a simulation share one process, and their clocks are not this one.
    if (simulation !== undefined) return agent;
    const invitations = invitationFolder(config.dataDirectory);
    const endIdle = idleBetweenChanges([config.dataDirectory, dirname(invitations), invitations], {
      clock,
      logger,
    });
    void agent.done.then(endIdle, endIdle);
    return agent;
  } catch (error) {
    claim.end();
    throw error;
  }
}

async function superviseOwnRuns(
  settings: AgentSettings,
  modules: Pick<StartReportModules, "stopping" | "keepNote"> & {
    readonly clock: Clock;
    readonly logger: Logger;
  },
  simulation?: Simulation,
): Promise<RunningAgent> {
  const { clock, logger, stopping } = modules;
  const { dataDirectory, log } = settings.config;
  await refuseNewerDisk(dataDirectory);
  const manager = systemd(process.env, process.pid);
  const heartbeat = new Heartbeat(manager, clock);
  const recoveries = new RecoveryHosts(renounceEpoch);
  const open = (config: Config, start: RunStart) => {
    const own = config.log.level === log.level ? logger : openLogger({ level: config.log.level });
    return reportStart({ ...modules, manager }, (progress) =>
      openAll(async (closers) => {
        await recoveries.renounceIfAsked(config, own);
        const run = { ...start, progress, settings, simulation, recoveries };
        closers.push(heartbeat.follow(await composeAgent(config, own, closers, run)));
      }),
    );
  };
  const runs = await superviseRuns({
    begin: runsWithSettings(settings, open, { clock, logger, stopping }),
    setAside: () => quarantineLedger(ledgerDirectory(dataDirectory), clock.nowMs()),
    logger,
  });
  return heartbeat.accompany(runs);
}

async function composeAgent(config: Config, logger: Logger, closers: Closers, start: ReportedStart) {
  const clock = peerTime(await clockOf(config, start, closers), logger);
  const keys = await loadKeys(join(config.dataDirectory, "keys"));
  const signer = openSigner(keys.ledger);
  const street = await ownStreet(config, keys, verifier.verify);
  const { context, ownDirectory } = street;
  const signing = { signer, verify: verifier.verify, roster: context.roster };
  const disk = await outboxesInEpoch(await openDisk(config, closers, { context, logger, ...start }), signing);
  const metrics = await openMetrics();
  const lines = await openLines(config.lines, clock, logger, closers, metrics.noteRequest);
  const { self, meters } = await ownMeters(config.dataDirectory, street, { ...disk, lines, logger });
  const shared = await withAdmission(config, { context, self, clock, logger, ...start });
  const network = networkOf(config, keys.transport, shared);
  const agent = await startAgent({
    switches: switchesOf(lines),
    meters,
    pointMeters: pointMetersOf(lines, logger),
    ...(await devicesOf(config, lines, logger)),
    signer,
    ownDirectory,
    ...choicesOf(config),
    ...disk,
    transport: start.simulation?.transportOf(network.transport, { context, signer }) ?? network.transport,
    unknownCallers: network.visitorAccess,
    ...publicPeerModulesOf(config),
    ...priceModulesOf(config, context.genesis.intervalMs, closers),
    ...(await contactsOf(config)),
    ...reportsOf(config),
    ...encryptedStoresOf(config, keys.records, { ...shared, ...network, ...signing }, start.settings.file),
    recoveryHost: start.recoveries.hostFor(config, { ...start, context, clock }),
    ...RANDOMNESS,
    ...shared,
  });
  network.follow(agent.ledger);
  closers.push(agent.stop, startTotals(config.dataDirectory, agent, { ...shared, ...disk }));
  await adoptWaiting(config.dataDirectory, agent, await storedAdmissions(config), logger);
  const joining = await startInvitationService(config, agent, { ...shared, ...network }, closers);
  const expose = await startMonitoring(config, { agent, metrics, ...shared }, closers);
  await followSettings(config, { agent, metrics, ...shared, ...start }, closers);
  await serveApi(config, lines, { view: agent.view, expose, joining, clock, logger }, closers);
  closers.push(startSummaries(start.settings.file, agent, shared));
  return agent.view;
}

function clockOf({ clock, dataDirectory }: Config, { simulation }: ReportedStart, closers: Closers) {
  return simulation?.clock ?? openClock(clock.trust, dataDirectory, closers);
}

/** Returns the storage and the channels for records and for the encrypted copies. Each is loaded on demand. */
function encryptedStoresOf(
  config: Config,
  recordsSecret: Uint8Array,
  running: Running & Pick<CopiesModules, "signer" | "verify">,
  configFile: string,
) {
  return {
    openCopies: copiesOf({ ...running, config, configFile }),
    openRecords: async () => (await import("./records.ts")).openRecordsIo(config, recordsSecret, running),
    treasury: {
      handover: waitingHandoverFile(config.dataDirectory),
      hasPersonalData: () => hasPersonalData(config.dataDirectory),
      hasWritten: () => hasKnownRevisions(config.dataDirectory),
      open: async () => (await import("./treasury.ts")).openTreasuryIo(config.dataDirectory, running),
    },
  };
}

function copiesOf(modules: Omit<CopiesModules, "ledger" | "position" | "version">): OpenCopies {
  return async (ledger, position) =>
    (await import("./copies.ts")).openCopiesIo({ ...modules, ledger, position, version: VERSION });
}

/** Returns the devices that the agent controls. */
async function devicesOf(config: Config, lines: readonly OpenedLine[], logger: Logger) {
  return {
    ...(await actuatorsOf(lines, config.dataDirectory, logger)),
    ...(await controllersOf(config, lines)),
  };
}

/** Returns the member that invited this gateway, and the access to the region. */
async function contactsOf(config: Config) {
  const inviter = await readInviter(config.dataDirectory);
  return { inviter, region: await regionAccessOf(config, verifier.verify) };
}

/** Returns the stores of what the household chooses while the agent runs. */
function choicesOf({ dataDirectory, surplus }: Config) {
  return {
    displayNameStore: displayNameFiles(dataDirectory),
    surplusConsent: { ...surplusConsentFile(dataDirectory), fixed: surplus ?? {} },
  };
}

/** Returns what the agent is told about its installation. */
function reportsOf({ clock, dataDirectory }: Config) {
  const { isProved, last, systemFailure, systemUndone } = updateReport();
  return {
    version: VERSION,
    isUpdateProved: isProved,
    lastUpdate: last,
    systemUpdateFailure: systemFailure,
    undoneSystemUpdate: systemUndone,
    isClockAssumed: clock.trust === "assume",
    keepsCommunity: () => keepsCommunity(dataDirectory),
    leastKeptDays: () => leastKeptDaysIn(dataDirectory),
  };
}

async function serveApi(
  config: Config,
  lines: readonly OpenedLine[],
  { clock, ...served }: Omit<ApiServerModules, "lender"> & { readonly clock: Clock },
  closers: Closers,
) {
  const probeHardware = async () =>
    (await import("./hardwareProbe.ts")).probeHardware(config, lines, { clock, logger: served.logger });
  const modules = { ...served, lender: lenderOf(lines), probeHardware };
  const api = new ApiServer({ socketPath: config.api.socket }, modules);
  await api.start();
  closers.push(() => api.stop());
}

function networkOf(
  config: Config,
  secretKey: Uint8Array,
  shared: Pick<AgentModules, "context" | "self" | "clock" | "logger" | "onFault">,
) {
  const { context, self, clock, logger, onFault } = shared;
  const connector = config.autoConnect ? autoConnectorOf(config, clock, logger) : undefined;
  const { follow, ...secrets } = meetingPolicy();
  const searchSecret = (peerId: string): Uint8Array | null => {
    const shared = transport.peers().length === 0 ? streetSecretOf(context.genesis) : null;
    return shared && listenerSecretOf(shared, peerId);
  };
  const visitorAccess = new GatewayVisitorAccess(config.relays, { clock, logger }, connector, searchSecret);
  const transport = createTransport({
    secretKey,
    visitorAccess,
    ...routesOf(config, clock, logger),
    autoConnect: connector && { connector, ...secrets },
    roster: gatewaysOf(context.roster).filter(({ id }) => id !== self.id),
    topicPrefix: `edso/1/${context.roster.chainId}`,
    logger,
    clock,
    onFault,
  });
  return { transport, visitorAccess, follow };
}

/**
 * Renounces the current epoch. It opens the same files as a start does, so that all counts of starts stay
 * consistent, but it does not join the network.
 */
export async function renounceEpoch(config: Config, isForced = false): Promise<RenouncedEpoch> {
  await refuseNewerDisk(config.dataDirectory);
  const closers: Closers = [];
  const signer = openSigner((await loadKeys(join(config.dataDirectory, "keys"))).ledger);
  const context = await readOwnStreet(config, verifier.verify);
  const gateway = { dataDirectory: config.dataDirectory, context };
  if (!isForced) refuseSecondReport(gateway, memberIdOf(signer.publicKey));

  // Logs go to stderr, because stdout is for the command's output.
  const logger = openLogger({ level: "warn", write: (line) => void process.stderr.write(line) });
  const start = { context, logger, setAside: 0 };
  const renounced = async () => {
    const disk = await openDisk(config, closers, start);
    if (isForced) await forgetRecovery(gateway);
    const { state, ...report } = await renounce({ ...start, signer, ...disk });
    const { describeWaiting } = await import("../app/admin/readQueue.ts");
    return {
      ...report,
      waiting: await describeWaiting(config.dataDirectory, context, state),
      enclosure: await directoryForGridAdmin(context, disk.store),
    };
  };
  return renounced().finally(() => closeAll(closers));
}
