/**
 * The services that the composition root provides to commands: the agent, keys, the stored ledger, meters and
 * the local API.
 */

import type { AdminSecrets } from "../../app/admin/sealedAdminKey.ts";
import type { ScryptCost } from "../../app/backup/scryptCost.ts";
import type { GatewayAccess, MeterAccess, MeterCatalog } from "../../app/dependencies.ts";
import type { GeneratedAdminKeys } from "../../app/founding/foundingOptions.ts";
import type { AskRegion } from "../../app/region/planLink.ts";
import type { AgentSettings } from "../../app/settings/agentSettings.ts";
import type { Config } from "../../config/settings/schema.ts";
import type { SignedReport } from "../../core/ledger/chain/recoveryReport.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import type { Verify } from "../../core/signature.ts";
import type { UnixMs } from "../../core/units.ts";
import type { NetworkSearch } from "../../ports/announcements.ts";
import type { DeviceLogin, HttpIdentity, ScanOptions, ScanReport } from "../../ports/commissioning.ts";
import type { Founding } from "../../ports/founding.ts";
import type { Invitations } from "../../ports/invitations.ts";
import type { LedgerStore } from "../../ports/ledgerStore.ts";
import type { ReaderTools } from "../../ports/records.ts";
import type { Relay, RelayedStreet } from "../../ports/relay.ts";
import type { Rewind } from "../../ports/rewind.ts";
import type { OpenedPort } from "../../ports/router.ts";
import type { Identity } from "../../ports/signer.ts";
import type { PlannedLine } from "../../ports/simulatedLine.ts";
import type { SupportTunnel, TunnelNodes } from "../../ports/supportTunnel.ts";
import type { Abstention } from "../../ports/voteJournal.ts";
import type { Terminal } from "./terminal/terminal.ts";

export type RunningAgent = {
  /** Resolves when the agent has stopped. Rejects with the failure that stopped it, if any. */
  readonly done: Promise<void>;
  stop(): Promise<void>;
};

/** A running bus with simulated meters. */
export type SimulatedLine = {
  /** Path of the tty that a gateway opens. */
  readonly path: string;
  stop(): Promise<void>;
};

/** Describes the playable street. */
export type PlayPlan = {
  readonly gateways: number;
  readonly seed: string;
  readonly generationPercent: number;
  /** Null means a new temporary directory. */
  readonly dataDir: string | null;
  readonly isVerbose: boolean;
};

/** Describes a simulated building. Its events are reported through a callback. */
export type DemoSitePlan = {
  readonly dataDirectory: string;
  readonly flats: number;
  readonly days: number;
  readonly intervalMs: number;
  readonly timeZone: string;
  readonly report: (line: string) => void;
};

/** A simulated building whose ledger covers the days from `from` up to, but not including, `to`. */
export type DemoSite = {
  readonly from: string;
  readonly to: string;
  startLines(): Promise<readonly SimulatedLine[]>;
};

/** Settings for serving the gateway's web UI. */
export type PageRun = {
  readonly port: number;
  /** The address to listen on, or null for all addresses. */
  readonly address: string | null;
  readonly dataDirectory: string;
  /** Ports to search for meters, in addition to the serial adapters that are found automatically. */
  readonly lines: readonly string[];
  /** The configuration file, or null to use the one that names the data directory. */
  readonly configFile: string | null;
};

export type RunningPage = RunningAgent & {
  /** The port and the setup code. Null if systemd or the agent started the web UI, because nobody watches it then. */
  readonly welcome: { readonly port: number; readonly code: string } | null;
};

/** Settings for a web UI that starts when a browser first connects. */
export type PageOffer = {
  readonly configFile: string;
  readonly port: number;
  /** Whether only this computer may connect. */
  readonly isLoopback: boolean;
  /** The log level, or null if the web UI must not log because the command needs stdout. */
  readonly logLevel: Config["log"]["level"] | null;
};

/** A web UI that waits for a browser. `url` is null if no port was free. */
export type OfferedPage = { readonly url: string | null; stop(): Promise<void> };

/**
 * A signed recovery report. `abstention` is the reason that the report does not count, or null if it counts.
 */
export type RenouncedEpoch = {
  readonly signed: SignedReport;
  readonly abstention: Abstention | null;
  /** Describes the GridAdmin's transactions that are waiting for a block. */
  readonly waiting?: readonly string[];
  /** The member directory, enclosed for the GridAdmin. */
  readonly enclosure?: Uint8Array | null;
};

/** Settings for running a relay. */
export type RelayPlan = {
  readonly dataDirectory: string;
  readonly listen: readonly string[];
  readonly streets: readonly RelayedStreet[];
  /** PeerIds that the relay refuses, even if they have a valid admission. */
  readonly revoked: readonly string[];
  /** The daily traffic limit for all members of one street together. */
  readonly bytesADay: number;
};
/** The service that creates a street from this gateway. It runs while a command needs it. */
export type OpenFounding = { readonly founding: Founding; stop(): Promise<void> };

/** A gateway's invitations. `joinForPage` joins with the invitation that was entered in the web UI. */
export type OpenInvitations = Invitations & { joinForPage(): Promise<void> };

/** The dependencies of a command that verifies signatures. */
export type CliDependencies = BaseDependencies & { readonly verify: Verify };

/**
 * The dependencies of a command that also needs the meter definitions, as every check of a whole
 * configuration does.
 */
export type MeterDependencies = CliDependencies & MeterAccess;

/** What every command gets. Each function loads its code on the first call, so an unused one costs nothing. */
export interface BaseDependencies extends GatewayAccess {
  readonly version: string;
  readonly terminal: Terminal;
  readonly scryptCost: ScryptCost;
  loadVerify(): Promise<Verify>;
  loadMeterCatalog(): Promise<MeterCatalog>;
  /**
   * Starts the agent.
   *
   * @throws the abort reason of `stopping` if it is aborted before the agent runs
   */
  startAgent(settings: AgentSettings, stopping: AbortSignal): Promise<RunningAgent>;
  /** Asks the local router to forward a port. Returns the mapping, or null if the router opened nothing. */
  openPort(port: number): Promise<OpenedPort | null>;
  /** Marks the gateway's clock as correct until the next boot. */
  rememberClockSet(dataDirectory: string): Promise<void>;
  /**
   * Plans the rollback of a ledger that is ahead of `nowMs`.
   *
   * @throws StoreError `STORE_LOCKED` while the agent runs
   */
  openRewind(dataDirectory: string, context: LedgerContext, nowMs: UnixMs): Promise<Rewind>;
  startRelay(plan: RelayPlan): Promise<Relay>;
  openTunnel(nodes: TunnelNodes): Promise<SupportTunnel>;
  openInvitations(dataDirectory: string): Promise<OpenInvitations>;
  /**
   * Starts the web UI, which stops when it is idle.
   *
   * @throws PageError
   */
  startPage(run: PageRun): Promise<RunningPage>;
  readonly askRegion: AskRegion;
  /** Runs the outbound job that standard input names. */
  runOutboundJob(place: Pick<PageRun, "dataDirectory" | "configFile">): Promise<void>;
  /**
   * Serves a community's accounts to this computer. The URL contains the access code.
   *
   * @throws PageError
   */
  serveCommunity(
    dataDirectory: string,
    port: number,
  ): Promise<{ readonly url: string; stop(): Promise<void> }>;
  offerPage(offer: PageOffer): Promise<OfferedPage>;
  /** Returns the web page that verifies proofs, as one self-contained file. */
  verifierPage(): Promise<string>;
  /**
   * Makes the gateway stop voting in this epoch, and returns its recovery report.
   *
   * @throws StoreError `STORE_LOCKED` while the agent runs, and the errors of starting the agent; AppError
   *   `RECOVERY_SECOND` or `RECOVERY_ELSEWHERE` unless it is forced
   */
  renounceEpoch(config: Config, isForced: boolean): Promise<RenouncedEpoch>;
  /** Generates a gateway's keys in `directory`, which is usually `<dataDirectory>/keys`. */
  createKeys(directory: string): Promise<unknown>;
  /**
   * Creates the vote journal for a key that was just generated or restored. The agent treats a key without a
   * journal as having lost it.
   *
   * @param key defaults to "new". A restored key does not vote until the street allows it.
   */
  createVoteJournal(dataDirectory: string, key?: "new" | "restored"): Promise<void>;
  /** Loads the keys that `createKeys` wrote to `directory`. */
  loadIdentity(directory: string): Promise<Identity>;
  /**
   * Opens the ledger for writing, and creates it if there is none.
   *
   * @throws StoreError as {@link openLedger} does
   */
  openStore(dataDirectory: string): Promise<LedgerStore>;
  scanLine(options: ScanOptions): Promise<ScanReport>;
  networkSearch(): Promise<NetworkSearch>;
  /** Asks the device at an HTTP address, or at a host, which meters it has. */
  identifyDevice(address: string, login: DeviceLogin | undefined): Promise<HttpIdentity>;
  /** Returns the JSON Schema of every --json output, by schema name. */
  outputJsonSchemas(): Promise<ReadonlyMap<string, object>>;
  readerTools(): Promise<ReaderTools>;
  createDemoSite(plan: DemoSitePlan): Promise<DemoSite>;
  /** Runs the playable street in this process until `stopping` aborts. */
  playDemo(plan: PlayPlan, stopping: AbortSignal): Promise<void>;
  startSimulatedLine(plan: PlannedLine): Promise<SimulatedLine>;
  openFounding(dataDirectory: string, isReadOnly?: boolean): Promise<OpenFounding>;
  /**
   * Decrypts the GridAdmin's key file into a new directory of the form that `--admin-keys` takes.
   *
   * @throws AppError `ADMIN_KEY_…`, SignerError
   */
  unsealAdminKeys(sealed: Uint8Array, passphrase: string, directory: string): Promise<void>;
  /**
   * Decrypts the GridAdmin's key file in memory only.
   *
   * @throws AppError `ADMIN_KEY_…`
   */
  openAdminKey(sealed: Uint8Array, passphrase: string): Promise<Identity>;
  /** Generates an admin key. `spare` is the key from which it takes over, if any. */
  generateAdmin(spare?: AdminSecrets): Promise<GeneratedAdminKeys>;
  identityOf(secrets: AdminSecrets): Promise<Identity>;
  /** Encrypts the keys in `directory` with a passphrase, and returns them as one file. */
  sealAdminKeys(directory: string, passphrase: string): Promise<Uint8Array>;
}

/** Adds the signature verifier. It is synchronous, so its code must be loaded before the command runs. */
export async function withVerify(base: BaseDependencies): Promise<CliDependencies> {
  return { ...base, verify: await base.loadVerify() };
}

/** Adds the meter definitions, which are also read synchronously. */
export async function withMeters(base: BaseDependencies): Promise<MeterDependencies> {
  const note = (line: string) => base.terminal.error(`${line}\n`);
  return { ...(await withVerify(base)), ...(await base.loadMeterCatalog()), note };
}
