/** What a kind of run adds to a street: its tables, and its own checks. */
import type { Incident } from "./incidents.ts";
import type { Operation } from "./operations.ts";

export type Scenario = {
  readonly operations: readonly Operation[];
  readonly incidents: readonly Incident[];
  /** Operations that must succeed at the first gateway. Each is followed by a few blocks. */
  readonly setup?: readonly Operation["run"][];
  /** The probability that a step is an operation and not an incident. */
  readonly operationShare?: number;
  /** Set if users give up changes on purpose, so that the lists of changes are not compared with the blocks. */
  readonly discardsChanges?: boolean;
  /** Tells the model what the users see now. It is called after every incident. */
  readonly observe?: () => Promise<void>;
  /** Like `observe`, for reports that take long to read. It is called whenever the lists of changes are read. */
  readonly readReports?: () => Promise<void>;
  /** Makes the last checks, after the street was repaired and has settled. */
  readonly finish?: () => Promise<void>;
};

/** Passes on an event that can be counted, with its details. */
export type Tell = (name: string, detail?: string) => void;
