/**
 * Creates the demo's street on disk. Each gateway gets a directory with keys, genesis and configuration, a
 * free loopback port, and a socket path that is short enough for the kernel. The street has its own GridAdmin
 * and Regulator.
 */

import { randomBytes } from "node:crypto";
import { mkdir, mkdtemp, readdir, rm, writeFile } from "node:fs/promises";
import { createServer, type Server } from "node:net";
import { availableParallelism, tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { signPolicy } from "../../app/prices/signPolicy.ts";
import type { CliDependencies } from "../../cli/shared/dependencies.ts";
import type { Terminal } from "../../cli/shared/terminal/terminal.ts";
import { CODES } from "../../codes/codes.ts";
import { MAX_SOCKET_PATH_BYTES } from "../../config/settings/load.ts";
import type { ConfigInput } from "../../config/settings/schema.ts";
import { newGenesis } from "../../config/stored/newGenesis.ts";
import { fromHex } from "../../core/bytes.ts";
import { CONTRACTS, contractsOf } from "../../core/membership/contracts.ts";
import { DIRECTORY_KEY_BYTES } from "../../core/membership/directory.ts";
import { type Enrolment, type EnrolmentBody, enrolmentSignBytes } from "../../core/membership/enrolment.ts";
import { encodeGenesis, type GenesisBody, type GridMode } from "../../core/membership/genesis.ts";
import type { Policy, SignedPolicy } from "../../core/membership/policy.ts";
import { intervalAt, intervalStartMs, laterInterval } from "../../core/metering/interval.ts";
import { type IntervalIndex, type UnixMs, unixMs } from "../../core/units.ts";
import type { Identity } from "../../ports/signer.ts";
import type { FollowedGateway } from "./follow.ts";
import { DemoError } from "./gateways.ts";
import { demoPolicy, showcasePolicy } from "./policy.ts";
import {
  CONNECTION_RATING_W,
  DEMO_MICROGRID_ID,
  drawHash,
  type HouseholdPlan,
  METERED_SECONDS_PER_INTERVAL,
  planStreet,
  type StreetPlanOptions,
  timeLapseOf,
} from "./street.ts";

/** Baud rate of the simulated buses. */
export const LINE_BAUD = 9600;

/** The folder of the street's data that has the GridAdmin's keys. */
export const ADMIN_DIRECTORY = "grid-admin";

const GENESIS_FILE = "genesis.cbor";
/** The default name of a gateway's socket. */
const SOCKET_FILE = "agent.sock";
/** Pause before the other meter on a bus is polled. It is enough for the simulated meters. */
const UNIT_CHANGE_GAP_MS = 60;
/** Length of a DSO's term in intervals: one simulated day. */
const TERM_INTERVALS = (24 * 3600) / METERED_SECONDS_PER_INTERVAL;
/**
 * Bounds for the estimated time until every gateway reads its meters. `base` and `perGateway` give the
 * minimum, and `most` is the maximum.
 */
const START_UP_MS = { base: 3_000, perGateway: 800, most: 90_000 } as const;

/** The CLI dependencies that the demo uses. */
export type DemoDependencies = Pick<
  CliDependencies,
  "env" | "createKeys" | "createVoteJournal" | "loadIdentity" | "startSimulatedLine"
> & {
  /** Omitted if the demo needs no web UI. */
  readonly offerPage?: CliDependencies["offerPage"];
  readonly terminal: Pick<Terminal, "hasColour" | "columns" | "out" | "error">;
  agentClient(socketPath: string): FollowedGateway;
};

/** The options that define the demo's street. */
export type StreetOptions = {
  readonly gateways: number;
  readonly intervalSeconds: number;
  readonly seed: string;
  readonly mode: GridMode;
  readonly plan: StreetPlanOptions;
  /** Set if the street has prices in euros, and the dashboards of a seller and a buyer are served. */
  readonly isShowcase?: true;
  /** Replaces the demo's prices. The street begins with this policy, and its GridAdmin is also its Regulator. */
  readonly policy?: Policy;
  /** Null means a new temporary directory. */
  readonly dataDir: string | null;
  /** The protocol version. The default is the newest. */
  readonly protocolVersion?: number | undefined;
  /** Returns the network addresses in a household's enrolment. The default is its loopback port. */
  readonly addressesOf?: (place: GatewayPlace) => readonly string[];
};

/** One gateway's household, directory, socket and port. */
export type GatewayPlace = {
  readonly household: HouseholdPlan;
  readonly directory: string;
  readonly socketPath: string;
  readonly port: number;
};

/** The street that was created on disk. */
export type Street = {
  readonly dataDir: string;
  readonly places: readonly GatewayPlace[];
  /** The signed enrolments, in the order of the places. */
  readonly members: readonly Enrolment[];
  readonly firstInterval: IntervalIndex;
  readonly firstIntervalAtMs: UnixMs;
  /** Removes the sockets and keeps the data. */
  readonly removeSockets: () => Promise<void>;
};

/**
 * Creates the gateways' directories, keys and genesis.
 *
 * @param startTakesMs expected time until every gateway reads its meters; by default it is estimated from
 *   this process's own start-up time
 * @throws DemoError `DEMO_DATA_NOT_EMPTY`, `DEMO_DATA_UNWRITABLE`, and any error from generating keys
 */
export async function layOutStreet(
  options: StreetOptions,
  dependencies: DemoDependencies,
  startTakesMs: number = startUpMs(options.gateways, performance.now(), availableParallelism()),
): Promise<Street> {
  const plan = planStreet(options.gateways, options.seed, options.plan);
  const dataDir = await prepareDataDirectory(options.dataDir);
  const sockets = await prepareSockets(dataDir, plan);
  const ports = await freePorts(plan.length);
  const places = plan.map((household, index): GatewayPlace => {
    const directory = join(dataDir, household.name);
    const port = ports[index] ?? 0;
    return { household, directory, socketPath: sockets.pathOf(household.name), port };
  });
  const gridAdmin = await makeIdentity(join(dataDir, ADMIN_DIRECTORY), dependencies);
  const regulator = options.policy ? gridAdmin : await makeIdentity(join(dataDir, "regulator"), dependencies);
  const { addressesOf = ({ port }) => [multiaddressOf(port)] } = options;
  const members = await Promise.all(places.map((place) => enrol(place, addressesOf(place), dependencies)));
  const intervalMs = options.intervalSeconds * 1000;
  // The gateways must be running before the boundary sample at the start of the first interval is due.
  const firstInterval =
    options.policy?.from ?? laterInterval(intervalAt(unixMs(Date.now() + startTakesMs), intervalMs), 1);
  const genesis = await signGenesis(options, members, firstInterval, { gridAdmin, regulator });
  await Promise.all(places.map(({ directory }) => writeFile(join(directory, GENESIS_FILE), genesis)));
  const firstIntervalAtMs = intervalStartMs(firstInterval, intervalMs);
  return { dataDir, places, members, firstInterval, firstIntervalAtMs, removeSockets: sockets.remove };
}

/**
 * Estimates the time in ms until all gateways read their meters. Each gateway runs this same program, so it
 * is assumed to take as long to start as this process did (`ownStartMs`), with one gateway starting per core.
 */
export function startUpMs(gateways: number, ownStartMs: number, cores: number): number {
  const least = START_UP_MS.base + gateways * START_UP_MS.perGateway;
  const measured = START_UP_MS.base + (ownStartMs * gateways) / cores;
  return Math.ceil(Math.min(Math.max(least, measured), START_UP_MS.most));
}

/**
 * Builds a gateway's configuration. Paths are relative where possible, so that a stopped street can be moved.
 */
export function gatewayConfig(place: GatewayPlace, linePath: string): ConfigInput {
  const { household } = place;
  return {
    name: household.name,
    dataDirectory: ".",
    genesisFile: GENESIS_FILE,
    listen: [multiaddressOf(place.port)],
    ...(hasOwnSocket(place) ? {} : { api: { socket: place.socketPath } }),
    clock: { trust: "assume" },
    // A demo interval lasts only a few seconds, so its boundary samples are already as detailed as a load
    // profile.
    profile: { everySeconds: 0 },
    lines: [
      {
        port: linePath,
        baudRate: LINE_BAUD,
        parity: "none",
        stopBits: 1,
        unitChangeGapMs: UNIT_CHANGE_GAP_MS,
        meters: household.meters.map(({ role, definition, unitId, serial }) => ({
          role,
          definition,
          unitId,
          serial,
        })),
        actuators: household.meters.flatMap(({ role, unitId, limiter }) =>
          limiter === null || role === "grid"
            ? []
            : [{ definition: "sunspec-model-123", unitId, limits: role, ratedW: limiter.ratedW }],
        ),
        ...(household.heater && {
          boostRelays: [{ device: "water-heater", board: "waveshare", ...household.heater }],
        }),
      },
    ],
  };
}

function hasOwnSocket({ directory, socketPath }: GatewayPlace): boolean {
  return socketPath === join(directory, SOCKET_FILE);
}

/**
 * Creates the data directory, or a temporary one if `wanted` is null, and returns its path.
 *
 * @throws DemoError `DEMO_DATA_NOT_EMPTY`, `DEMO_DATA_UNWRITABLE`
 */
export async function prepareDataDirectory(wanted: string | null): Promise<string> {
  try {
    if (wanted === null) return await mkdtemp(join(tmpdir(), "edso-demo-"));
    const dataDir = resolve(wanted);
    await mkdir(dataDir, { recursive: true });
    if ((await readdir(dataDir)).length === 0) return dataDir;
  } catch (cause) {
    const fix = CODES.DEMO_DATA_UNWRITABLE.next;
    throw new DemoError("DEMO_DATA_UNWRITABLE", { path: wanted ?? tmpdir(), fix }, cause);
  }
  const fix = CODES.DEMO_DATA_NOT_EMPTY.next;
  throw new DemoError("DEMO_DATA_NOT_EMPTY", { path: wanted, fix });
}

async function prepareSockets(
  dataDir: string,
  plan: readonly HouseholdPlan[],
): Promise<{ pathOf: (name: string) => string; remove: () => Promise<void> }> {
  const inData = (name: string) => join(dataDir, name, SOCKET_FILE);
  const longestBytes = Math.max(...plan.map(({ name }) => Buffer.byteLength(inData(name))));
  if (longestBytes <= MAX_SOCKET_PATH_BYTES) {
    const remove = async () => {
      await Promise.all(plan.map(({ name }) => rm(inData(name), { force: true })));
    };
    return { pathOf: inData, remove };
  }
  const parent = Buffer.byteLength(tmpdir()) < MAX_SOCKET_PATH_BYTES / 2 ? tmpdir() : "/tmp";
  const socketDir = await mkdtemp(join(parent, "edso-"));
  return {
    pathOf: (name) => join(socketDir, `${name}.sock`),
    remove: () => rm(socketDir, { recursive: true, force: true }),
  };
}

/**
 * Finds free loopback ports. All are bound at the same time, so that they differ, and then released together.
 */
async function freePorts(count: number): Promise<readonly number[]> {
  const servers = await Promise.all(Array.from({ length: count }, listenOnFreePort));
  const ports = servers.map((server) => {
    const address = server.address();
    return typeof address === "object" && address !== null ? address.port : 0;
  });
  await Promise.all(servers.map((server) => new Promise((closed) => server.close(closed))));
  return ports;
}

function listenOnFreePort(): Promise<Server> {
  return new Promise((listening, failed) => {
    const server = createServer();
    server.once("error", failed);
    server.listen({ host: "127.0.0.1", port: 0 }, () => listening(server));
  });
}

async function makeIdentity(directory: string, dependencies: DemoDependencies): Promise<Identity> {
  const keys = join(directory, "keys");
  await mkdir(directory, { recursive: true, mode: 0o700 });
  await dependencies.createKeys(keys);
  return dependencies.loadIdentity(keys);
}

async function enrol(
  place: GatewayPlace,
  addresses: readonly string[],
  dependencies: DemoDependencies,
): Promise<Enrolment> {
  const identity = await makeIdentity(place.directory, dependencies);
  await dependencies.createVoteJournal(place.directory);
  const body: EnrolmentBody = {
    microgridId: DEMO_MICROGRID_ID,
    name: place.household.name,
    publicKey: identity.publicKey,
    peerId: identity.peerId,
    recordsKey: identity.recordsKey,
    addresses,
    meters: place.household.meters.map(({ serial, role, fuel }) => ({ serial, role, fuel })),
    connectionRatingW: CONNECTION_RATING_W,
    area: place.household.area,
  };
  return { body, signature: await identity.sign(enrolmentSignBytes(body)) };
}

async function signGenesis(
  options: StreetOptions,
  members: readonly Enrolment[],
  firstInterval: IntervalIndex,
  { gridAdmin, regulator }: Readonly<Record<"gridAdmin" | "regulator", Identity>>,
): Promise<Uint8Array> {
  const policy = options.isShowcase
    ? showcasePolicy(firstInterval, options.protocolVersion)
    : demoPolicy(firstInterval);
  const signed: SignedPolicy = await signPolicy(regulator, options.policy ?? policy);
  const body: GenesisBody = {
    microgridId: DEMO_MICROGRID_ID,
    gridAdminKey: gridAdmin.publicKey,
    regulatorKey: regulator.publicKey,
    seed: fromHex(drawHash(options.seed, "genesis")),
    intervalMs: options.intervalSeconds * 1000,
    timeLapse: timeLapseOf(options.intervalSeconds),
    firstInterval,
    mode: options.mode,
    termMax: TERM_INTERVALS,
    members,
    contracts: options.protocolVersion === undefined ? CONTRACTS : contractsOf(options.protocolVersion),
    policies: [signed],
  };
  return encodeGenesis(await newGenesis(body, gridAdmin, randomBytes(DIRECTORY_KEY_BYTES)));
}

function multiaddressOf(port: number): string {
  return `/ip4/127.0.0.1/tcp/${port}`;
}
