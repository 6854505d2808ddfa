/** What the composition layer provides to operations that work on a gateway from outside its agent. */

import type { BlockRange } from "../api/blocks.ts";
import type { LocalApi } from "../api/endpoints.ts";
import type { LedgerHistory } from "../api/history.ts";
import type { Environment } from "../config/settings/environment.ts";
import type { Config, LineConfig, MeterConfig } from "../config/settings/schema.ts";
import type { Hash } from "../core/hash.ts";
import type { Height } from "../core/units.ts";
import type {
  DefinitionSummary,
  DeviceLogin,
  LineTestOptions,
  LineTestReport,
  MeterDefinitionInfo,
  MeterKey,
  WireFrame,
} from "../ports/commissioning.ts";
import type { FrameSet } from "../ports/frameStore.ts";
import type { StoredBlock, StoredHead } from "../ports/ledgerStore.ts";
import type { Machine } from "../ports/machine.ts";
import type { DeviceCounters, Meter, MeterReadOut } from "../ports/meter.ts";
import type { Release } from "../ports/outbox.ts";

/** Read-only access to the ledger and the outbox of one data directory. Opening it changes neither. */
export interface LedgerReader {
  /** Height of the oldest stored block, or 0 if the chain is stored from the genesis on. */
  readonly base: Height;
  head(): Promise<StoredHead | null>;
  block(height: Height): Promise<StoredBlock | null>;
  /** Reads the first blocks of a range in one pass, which is cheaper than reading them one by one. */
  readonly blockRun?: (range: BlockRange) => Promise<readonly StoredBlock[]>;
  readonly history: LedgerHistory;
  /**
   * Returns the raw frames that one of this gateway's readings was decoded from, or null if they are no
   * longer kept.
   */
  frames(framesHash: Hash): Promise<FrameSet | null>;
  /** Returns the outbox's newest release, or null if there is none. */
  lastRelease(): Promise<Release | null>;
  /** Counts the readings that this gateway has not seen in a block. */
  unsentReadings(): Promise<number>;
  close(): Promise<void>;
}

/** The settings needed to open one bus. */
export type LineTarget = Omit<
  LineConfig,
  "meters" | "actuators" | "switches" | "batteries" | "generators" | "boostRelays"
>;

/** The settings needed to read one meter on one bus. */
export type MeterTarget = LineTarget & Pick<MeterConfig, "definition" | "unitId" | "invert" | "timeoutMs">;

/** Options for a bus that a command uses. */
export type OpenLineOptions = {
  /** Called for each frame that is sent or received. */
  readonly onFrame?: (frame: WireFrame) => void;
  /** The keys for encrypted telegrams or the login of a device, in place of the bus's key file. */
  readonly key?: MeterKey | DeviceLogin | undefined;
};

/** Every value that a meter reports, and how long one sample takes at an interval boundary. */
export type PacedReadOut = MeterReadOut & Partial<Pick<Meter, "sampleDurationMs">>;

/** A bus that a command has opened. */
export interface OpenLine {
  /**
   * Reads every quantity of one meter.
   *
   * @throws DriverError
   */
  readOut(target: MeterTarget): Promise<PacedReadOut>;
  counters(target: MeterTarget): DeviceCounters;
  close(): Promise<void>;
}

/** A bus on which the running agent has paused polling, so that a command can use it. */
export type BorrowedLine = { giveBack(): Promise<void> };

/** The meter definitions: those that ship with edso, and an installer's own files. */
export interface MeterCatalog {
  meterDefinitions(): readonly MeterDefinitionInfo[];
  /**
   * Reads a meter definition from a YAML file.
   *
   * @throws ConfigError `DEFINITION_…`
   */
  readDefinition(path: string, use?: "validate"): DefinitionSummary;
  definitionJsonSchema(): object;
}

/** Access to the computer, the agent, the stored ledger and the buses of a gateway. */
export interface GatewayAccess {
  readonly env: Environment;
  readonly machine: Machine;
  /** Returns the current time in Unix milliseconds. */
  readonly nowMs: () => number;
  /** Checks the keys and the genesis, and throws the same errors that starting the agent would. */
  verifyKeys(config: Config): Promise<void>;
  agentClient(socketPath: string, options?: { readonly timeoutMs: number }): LocalApi;
  /**
   * Opens the ledger for reading.
   *
   * @throws StoreError `STORE_LOCKED` while the agent runs, `STORE_DAMAGED`
   */
  openLedger(dataDirectory: string): Promise<LedgerReader>;
  /**
   * Opens a bus. If `line` includes a meter, its definition selects the protocol. Otherwise the protocol is
   * Modbus.
   *
   * @throws DriverError `DRIVER_PORT_OPEN`
   */
  openLine(line: LineTarget & Partial<MeterTarget>, options: OpenLineOptions): Promise<OpenLine>;
  testLine(options: LineTestOptions): Promise<LineTestReport>;
  /**
   * Asks the agent to pause polling on a port. Returns null if no agent is running or the agent does not use
   * that port.
   *
   * @throws ApiError `API_LINE_LENT`
   */
  borrowLine(socketPath: string, port: string): Promise<BorrowedLine | null>;
}

/** What an operation on meters needs. `note` tells the user what the operation is doing. */
export type MeterAccess = GatewayAccess & MeterCatalog & { readonly note: (line: string) => void };
