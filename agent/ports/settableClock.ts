/** The system clock, as the web UI checks and sets it. */

/** The result of asking for the clock to be set. It stays unchanged if a time server has set it. */
export type ClockStep = "set" | "synchronised" | "unavailable";

export interface SettableClock {
  nowMs(): number;
  /** Returns whether a time source or a person has set the clock since boot. It does not wait for one. */
  isSet(): Promise<boolean>;
  /** Asks a privileged service to set the system clock. */
  step(toMs: number): Promise<ClockStep>;
  /** Records that a person has confirmed the time, as `edso clock confirm` does. File system errors are passed on. */
  confirm(): Promise<void>;
}
