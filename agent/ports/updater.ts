/** Asks the system's updater for an update. The updater runs as root and checks the signature itself. */

import type { LastUpdate, UndoneSystemUpdate } from "./updateReport.ts";

/** `current` means that the version was already installed. */
export type UpdateOutcome = Omit<LastUpdate, "state"> & { readonly state: LastUpdate["state"] | "current" };

/** What root has set up for updates. */
export type UpdateSetup = {
  /** The file names of the trusted keys. */
  readonly keys: readonly string[];
  /** The host of the configured URL, whose other parts may be secret. */
  readonly host: string | null;
  readonly isAutomatic: boolean;
};

export type UpdateConnection = {
  /** Resolves when the updater has taken the bytes, or has ended. */
  write(bytes: Uint8Array): Promise<void>;
  /** Ends the request. A file that is incomplete is refused. */
  end(): void;
  readonly outcome: Promise<UpdateOutcome>;
};

export interface Updater {
  /** Returns null if this gateway's web UI has no updater. */
  setup(): Promise<UpdateSetup | null>;
  /** Returns the step of the running update, if there is one. */
  step(): Promise<"preparing" | "on-trial" | null>;
  last(): Promise<LastUpdate | null>;
  /** Returns the update of the operating system that was undone, if it is still reported. */
  systemUndone(): Promise<UndoneSystemUpdate | null>;
  /** @param source a URL, `configured`, or `file` if the bytes follow */
  open(source: string): UpdateConnection;
}
