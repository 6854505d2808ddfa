/** Assembles a gateway's web UI from its data directory, the commands' bus tools and the street founding. */

import { randomBytes } from "node:crypto";
import { hostname } from "node:os";
import { join } from "node:path";
import { settableClock } from "../adapters/clock/settableClock.ts";
import { agentClient } from "../adapters/http/client.ts";
import { openLogger } from "../adapters/log/pinoLogger.ts";
import { lanAddresses } from "../adapters/mdns/mdnsSocket.ts";
import { passedDescriptor } from "../adapters/systemd/notifyProtocol.ts";
import { hasRefusedChange } from "../api/changes.ts";
import { hasLeft } from "../app/doctor/hasLeft.ts";
import { isOnLoopback } from "../app/meters/networkDevices.ts";
import type { MeterDependencies, PageRun, RunningPage } from "../cli/shared/dependencies.ts";
import { hasWatchedParent } from "../cli/shared/terminal/parentWatch.ts";
import { loadClockTrust, loadListen, loadPage, loadReach } from "../config/settings/partialLoad.ts";
import type { LineConfig } from "../config/settings/schema.ts";
import { setAutomatic } from "../config/settings/setAutomatic.ts";
import { setOpenPort } from "../config/settings/setOpenPort.ts";
import { ownClaimCode } from "../config/stored/claimCodeFile.ts";
import type { GatewayTools } from "../config/stored/newGateway.ts";
import { SHORT_CODE_BYTES, showShortCode } from "../core/membership/shortCode.ts";
import type { NetworkSearch } from "../ports/announcements.ts";
import type { Logger } from "../ports/logger.ts";
import type { MeterReadOut } from "../ports/meter.ts";
import type { ListenTarget } from "../web/listen.ts";
import type { ScannerTools } from "../web/meterScanner.ts";
import { codeOf } from "../web/pageError.ts";
import type { PageModules } from "../web/pageModules.ts";
import { PageServer } from "../web/pageServer.ts";
import type { AgentState } from "../web/pageState.ts";
import { isFailedDisk } from "../web/pageStore.ts";
import type { ScannedMeter } from "../web/pollMeters.ts";
import { serialPorts } from "../web/serialPorts.ts";
import { configIn, memberNames, socketOf, startFounding } from "./founding.ts";
import { openAccountsScreens, openHousehold, openPrices, openSite } from "./household.ts";
import { announce } from "./offerPage.ts";
import { withResets } from "./pageResets.ts";
import { ownerPages } from "./pages/ownerPages.ts";

/** The `FileDescriptorName=` in systemd/edso-page.socket. */
const SOCKET_NAME = "page";
/**
 * Once the gateway is in a street, the web UI exits after being idle for this long. The next connection to
 * its socket starts it again.
 */
const IDLE_MS = 120_000;
const UNIT_CHANGE_GAP_MS = 200;

type LineTools = Pick<
  MeterDependencies,
  "scanLine" | "openLine" | "borrowLine" | "meterDefinitions" | "identifyDevice"
>;

/**
 * Starts the web UI.
 *
 * @throws PageError `PAGE_PORT_…`, `PAGE_MEMORY_UNWRITABLE`
 */
export function startPage(run: PageRun, dependencies: LineTools & GatewayTools): Promise<RunningPage> {
  return withResets(run, () => startServer(run, dependencies));
}

/** Starts one run of the web UI. The demo passes its own clock, log and routes. */
export async function startServer(
  run: PageRun,
  dependencies: LineTools & GatewayTools,
  demo?: Pick<PageModules, "clock" | "logger" | "demoRoutes">,
): Promise<RunningPage> {
  const { dataDirectory, port } = run;
  const logger = demo?.logger ?? openLogger({ level: "info" });
  const place = placeOf(run);
  const { founding, handle, outstanding, stop } = startFounding({ dataDirectory, port });
  const { proxy, trust, ...reach } = settingsOf(run, logger);
  const clock = settableClock({ dataDirectory, trust });
  const draw = () => Uint8Array.from(randomBytes(SHORT_CODE_BYTES));
  const own = { dataDirectory, configFile: run.configFile, isService: place.kind === "passed" };
  const modules = {
    ...ownerPages(own),
    ...openScreens(run),
    hostname: hostname(),
    proxy,
    ...reach,
    clock,
    addresses: lanAddresses,
    bench: benchTools(run, dependencies),
    gateway: dependencies,
    definitions: { definitions: dependencies.meterDefinitions().map(({ id }) => id) },
    founding,
    invitations: invitationsOnDemand(dataDirectory, own.isService),
    street: handle,
    outstanding,
    claimCode: () => ownClaimCode(dataDirectory, draw),
    agentState: () => agentState(socketOf(dataDirectory)),
    logger,
  };
  // If another process holds the port, that process restarts the web UI on demand and announces it.
  const options = { place, idleMs: place.kind === "own" ? null : IDLE_MS };
  const page = await PageServer.start(options, { ...modules, ...demo }).catch(async (error: unknown) => {
    await stop();
    throw error;
  });
  const code = await shownSetupCode(modules);
  logger.info("page.listening", { port: page.port });
  const withdraw = place.kind === "own" ? announce(page.port, place.address, logger) : null;
  const end = async () => {
    await Promise.all([page.stop(), withdraw?.()]);
    await Promise.all([stop(), clock.close()]);
  };
  return {
    done: page.idle.then(end),
    stop: end,
    welcome: place.kind === "own" && code !== null ? { port: page.port, code } : null,
  };
}

/**
 * Creates the setup code at the start, so that `edso street code` and status.txt can show it. Returns null if a
 * failed disk cannot store it, because the web UI must still run to report that fault.
 */
async function shownSetupCode({ claimCode }: Pick<PageModules, "claimCode">): Promise<string | null> {
  try {
    return showShortCode(await claimCode());
  } catch (error) {
    if (isFailedDisk(error)) return null;
    throw error;
  }
}

/** Returns the settings that the web UI uses. It also runs with a broken configuration, in order to report it. */
function settingsOf({ configFile, dataDirectory }: PageRun, logger: Logger) {
  const pathOf = () => configFile ?? configIn(dataDirectory);
  const read = <Value>(load: (path: string, env: NodeJS.ProcessEnv) => Value): Value | null => {
    try {
      const path = pathOf();
      return path === null ? null : load(path, process.env);
    } catch (error) {
      logger.warn("page.settings.refused", { code: codeOf(error) });
      return null;
    }
  };
  const { origin, proxy = null } = read(loadPage) ?? {};
  return {
    proxy: origin === undefined ? null : { origin, address: proxy },
    trust: () => read(loadClockTrust) ?? "ntp",
    openPort: {
      get: () => read(loadReach)?.openPort === true,
      set: (isAllowed: boolean) => setOpenPort(pathOf() ?? join(dataDirectory, "edso.yaml"), isAllowed),
    },
    setAutomatic: (isOn: boolean) => setAutomatic(pathOf() ?? join(dataDirectory, "edso.yaml"), isOn),
  };
}

function invitationsOnDemand(dataDirectory: string, isService: boolean): PageModules["invitations"] {
  const load = async () => (await import("./invitations.ts")).pageInvitations(dataDirectory, isService);
  return {
    invite: async (...given) => (await load()).invite(...given),
    join: async (...given) => (await load()).join(...given),
  };
}

function placeOf({ port, address }: PageRun): ListenTarget {
  if (hasWatchedParent(process.env)) return { kind: "handed" };
  const fileDescriptor = passedDescriptor(process.env, process.pid, SOCKET_NAME);
  return fileDescriptor === null ? { kind: "own", port, address } : { kind: "passed", fileDescriptor };
}

/** Returns the tools for testing meters. A bus that the agent has open is borrowed from it. */
function benchTools(run: PageRun, tools: LineTools): ScannerTools {
  const borrowed = async <Result>(port: string, act: () => Promise<Result>): Promise<Result> => {
    const loan = await tools.borrowLine(socketOf(run.dataDirectory), port);
    return act().finally(() => loan?.giveBack());
  };
  return {
    ports: async () => [...run.lines, ...(await serialPorts())],
    scan: (options) => borrowed(options.port, () => tools.scanLine(options)),
    read: (meters) => borrowed(meters[0]?.port ?? "", () => readAll(meters, tools)),
    definitions: tools.meterDefinitions(),
    network: { search: () => searchOf(run), identify: tools.identifyDevice },
  };
}

async function searchOf({ address, configFile, dataDirectory }: PageRun): Promise<NetworkSearch> {
  const path = configFile ?? configIn(dataDirectory);
  const isQuiet = isOnLoopback(address, path === null ? [] : loadListen(path, process.env));
  return (await import("./networkSearch.ts")).networkSearch(isQuiet ? () => [] : lanAddresses);
}

async function readAll(
  meters: readonly ScannedMeter[],
  { openLine }: LineTools,
): Promise<readonly (MeterReadOut | Error)[]> {
  const [first] = meters;
  if (first === undefined) return [];
  const settings = first.settings as Pick<LineConfig, "baudRate" | "parity" | "stopBits">;
  const target = {
    ...settings,
    port: first.port,
    rs485: "adapter",
    unitChangeGapMs: UNIT_CHANGE_GAP_MS,
  } as const;
  const line = await openLine({ ...target, definition: first.definition }, { key: first.key });
  const readOuts: (MeterReadOut | Error)[] = [];
  try {
    for (const { definition, unitId } of meters)
      readOuts.push(
        await line.readOut({ ...target, definition, unitId, invert: false }).catch((error: Error) => error),
      );
  } finally {
    await line.close();
  }
  return readOuts;
}

async function agentState(socketPath: string): Promise<AgentState | null> {
  const status = await agentClient(socketPath)
    .status()
    .catch(() => null);
  if (status === null) return null;
  const ownVotes = status.observesCode === "NOT_A_VOTER" ? 0 : 1;
  return {
    homes: await memberNames(socketPath).catch(() => undefined),
    joining: await agentClient(socketPath)
      .joining()
      .then(
        ({ homes }) => homes,
        () => undefined,
      ),
    admission: status.admission,
    hasLeft: hasLeft(status),
    hasRefusedChange: hasRefusedChange(status),
    height: status.ledger.height,
    isClockSet: status.clock !== "unsynchronised",
    hasPrices: await agentClient(socketPath)
      .tariff()
      .then(
        ({ policies }) => policies.length > 0,
        () => undefined,
      ),
    meters: status.meters.map(({ role, serial, activePowerW: powerW, sampleAgeSeconds: ageSeconds }) => ({
      role,
      serial,
      powerW,
      ageSeconds,
    })),
    connected: Math.max(0, status.voters.connected - ownVotes),
    others: Math.max(0, status.voters.total - ownVotes),
  };
}

/** Opens what the screens read from the data directory. */
function openScreens({
  dataDirectory,
  configFile,
}: PageRun): Pick<PageModules, "dataDirectory" | "household" | "site" | "prices" | "accounts"> {
  return {
    dataDirectory,
    household: openHousehold(dataDirectory, configFile),
    site: openSite(dataDirectory, configFile),
    prices: openPrices(dataDirectory, configFile),
    accounts: openAccountsScreens(dataDirectory, configFile),
  };
}
