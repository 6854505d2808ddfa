/** Read-only diagnostics of the machine that a gateway runs on. */
import type { DiskStatus } from "./diskSpace.ts";

/** One entry of the system journal. */
export type JournalEntry = {
  readonly cursor: string;
  readonly atMs: number;
  /**
   * From 0 (emergency) to 7 (debug).
   *
   * @source syslog(3)
   */
  readonly priority: number;
  readonly message: string;
  /** The unit that wrote the entry, or that systemd wrote it about. */
  readonly unit?: string;
  /** Set if systemd reports that a process has ended. With `exited`, the status is an exit status, and otherwise a signal. */
  readonly exitCode?: string;
  readonly exitStatus?: string;
  /** Set if systemd reports why a unit has failed, such as `watchdog` or `oom-kill`. */
  readonly result?: string;
};

/** Selects journal entries of edso's units. */
export type JournalQuery = {
  /** The directory of another system's journal, or null for this system's. */
  readonly directory: string | null;
  /** The time bounds in the syntax of systemd.time(7), or null for no bound. */
  readonly since: string | null;
  readonly until: string | null;
  /** The least severe priority to include. */
  readonly priority: number;
};

/**
 * Whether the board's supply voltage is too low now, and how often it has dipped since boot. `dips` is null
 * if the kernel log cannot be read.
 */
export type Supply = { readonly isLow: boolean; readonly dips: number | null };

/** A TCP port that some program listens on. */
export type ListeningPort = { readonly port: number; readonly isLoopback: boolean };

/** The result of connecting to a TCP port. */
export type DialOutcome = "answers" | "refuses" | "silent" | "unknown-name";

/** A watchdog that is enabled. `resetAgoMs` is null if it has never been reset. */
export type Watchdog = { readonly timeoutMs: number; readonly resetAgoMs: number | null };

/** How systemd supervises the board and edso's service. A watchdog that is not enabled is null. */
export type Supervision = {
  /** The main process of edso.service, or null if the service is not running. */
  readonly serviceProcessId: number | null;
  readonly hardware: Watchdog | null;
  readonly service: Watchdog | null;
  /** The memory limit of edso.service, or null if it has none. Without its memory controller, the kernel ignores it. */
  readonly memoryLimit: { readonly bytes: number; readonly isEnforced: boolean } | null;
};

/** Whether the web UI's service responds. It is `off` if its owner has not enabled it. */
export type WebUiState = "answers" | "silent" | "off";

/** An update that may still be rolled back. Its version is null if the updater has not recorded one. */
export type UpdateTrial = { readonly version: string | null };

/** The names of a gateway on its network, in lower case and without `.local`. */
export type OwnNames = {
  readonly host: string;
  /** The name on the label of a prepared card, or null if none is recorded. */
  readonly label: string | null;
  /** The name that Avahi should announce, which is the host name unless Avahi's configuration has another. */
  readonly wanted: string;
  /** The name that Avahi announces, or null if Avahi does not respond. */
  readonly used: string | null;
  /** The address of another device that answers to the wanted name, or null if none is known. */
  readonly holder: string | null;
};

/** The available diagnostics. */
export interface Machine {
  /**
   * Returns the matching entries, newest first.
   *
   * @throws MachineError
   */
  journal(query: JournalQuery): AsyncIterable<JournalEntry>;
  /**
   * Yields new entries as they arrive.
   *
   * @param cursor the cursor of the last entry seen, or null if there is none
   * @throws MachineError
   */
  followJournal(query: JournalQuery, cursor: string | null, signal: AbortSignal): AsyncIterable<JournalEntry>;
  /** Returns the state of the power supply, or null if the board has no such sensor. */
  power(): Promise<Supply | null>;
  /** Returns the board's name from its device tree, or null if it has none, as on a PC. */
  model(): Promise<string | null>;
  /** Returns null if systemd is not running. */
  supervision(): Promise<Supervision | null>;
  /** Requests `/healthz` from the web UI's service. Returns null if this machine has no such service. */
  webUi(): Promise<WebUiState | null>;
  /** Returns null unless an update is on trial. */
  updateTrial(): Promise<UpdateTrial | null>;
  names(): Promise<OwnNames>;
  disk(directory: string): Promise<DiskStatus>;
  listening(): Promise<readonly ListeningPort[]>;
  /** Opens a TCP connection and closes it without sending anything. */
  dial(host: string, port: number): Promise<DialOutcome>;
}
