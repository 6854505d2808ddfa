/** Everything that happens in one simulated street, as plain data. */
import type { ArrangementName } from "./arrangements.ts";

/** What a member does for the whole run in the hope of gaining. */
export type Tactic =
  | "buys-only-wind"
  | "low-bid"
  | "small-bid"
  | "high-ask"
  | "unkept-charge"
  | "unkept-discharge"
  | "silent-when-dear";

/** What can happen to one home. `street/incidents.ts` describes each kind. */
export const INCIDENT_KINDS = [
  "power-cut",
  "restart",
  "network-outage",
  "silent-meter",
  "lossy-meter",
  "announced-swap",
  "late-swap",
  "coarse-meter",
  "zero-meter",
  "unset-clock",
  "drifted-clock",
  "clock-ahead",
  "clock-behind",
  "new-key",
  "new-key-and-inverter",
  "leaves",
] as const;
export type IncidentKind = (typeof INCIDENT_KINDS)[number];

/** A period, in the hours of `calendar.ts`. */
export type Period = { readonly atHour: number; readonly hours: number };

export type Incident = Period & {
  readonly kind: IncidentKind;
  /** The place in the enrolment of the meter that is affected, where one is. */
  readonly meter?: number;
  /** The gateway also restarts this long after the incident begins. */
  readonly restartAfterHours?: number;
};

export type HomePlan = {
  readonly arrangement: ArrangementName;
  readonly tactic?: Tactic;
  /** In order of time, without overlap. */
  readonly incidents?: readonly Incident[];
  /** Scales the household's load; 1 if absent. */
  readonly loadScale?: number;
};

/** A feed-in request for `wh` in each interval. Its hours are whole. */
export type Call = Period & { readonly wh: number };

export type StreetPlan = {
  /** Determines weather and loads. */
  readonly seed: number;
  /** The whole hour of the first day at which the first interval begins. */
  readonly startHour: number;
  readonly days: number;
  readonly mode: "grid-tied" | "islanded";
  readonly pricing: "schedule" | "auction";
  readonly feedInLimitWh: number | null;
  readonly homes: readonly HomePlan[];
  readonly calls: readonly Call[];
  /** The street begins under protocol version 4 and upgrades at this hour. Only the time after that is checked. */
  readonly upgradeAtHour?: number;
  /** Periods in which the street agrees on no block. */
  readonly halts: readonly Period[];
};
