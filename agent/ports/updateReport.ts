/** Reports how this gateway's last update ended, and whether it may still be rolled back. */

/** The result of the last update, for display. */
export type LastUpdate = {
  /**
   * `returned` means that the previous version was restored. `failed` means that it could not be restored
   * automatically.
   */
  readonly state: "updated" | "refused" | "returned" | "failed";
  readonly from: string | null;
  readonly to: string | null;
  /** The time in RFC 3339, UTC. */
  readonly at: string;
  /** The error code if the update was refused or failed, and null otherwise. */
  readonly code: string | null;
  readonly what: string;
  readonly why: string | null;
  readonly next: string | null;
};

/** Why the operating system's unattended update has failed. */
export type SystemUpdateFailure = Pick<LastUpdate, "what" | "why" | "next">;

/** An update of the operating system that failed its trial. */
export type UndoneSystemUpdate = Pick<LastUpdate, "at" | "what" | "why" | "next">;

/** The information that the updater leaves for the agent. */
export interface UpdateReport {
  /** Returns the last update, or null if there was none. */
  last(): Promise<LastUpdate | null>;
  /** Returns null unless the operating system's last update has failed. */
  systemFailure(): Promise<SystemUpdateFailure | null>;
  /** Returns the update of the operating system that was undone, until a later one has passed its trial. */
  systemUndone(): Promise<UndoneSystemUpdate | null>;
  /**
   * Returns false while this version is on trial. Check it before storing anything in a new format for the
   * first time. During the trial the previous version may be restored, and it must be able to read everything
   * that it finds.
   */
  isProved(): Promise<boolean>;
}
