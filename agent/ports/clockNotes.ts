/** The information about its clock that a gateway keeps across restarts and reboots. */

/** Two wall clock times, in ms since 1970. A note that is missing or unreadable is null. */
export interface ClockNotes {
  /** Returns the clock's time when a person last confirmed it, or {@link noteTrusted} stored it. */
  confirmedAtMs(): Promise<number | null>;
  /** Returns the clock's time after a jump that is still unconfirmed. */
  steppedToMs(): Promise<number | null>;
  /** Durably stores a trusted time as confirmed. File system errors are passed on. */
  noteTrusted(atMs: number): Promise<void>;
  /** Durably stores the time after a jump, or removes it if it is null. File system errors are passed on. */
  noteStep(toMs: number | null): Promise<void>;
}
