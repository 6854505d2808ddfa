/** The settings and dependencies of the metering service. */

import type { GenesisBody } from "../../core/membership/genesis.ts";
import type { SignedReading, TimeStatus } from "../../core/metering/reading.ts";
import type { IntervalIndex } from "../../core/units.ts";
import type { Clock } from "../../ports/clock.ts";
import type { FrameStore } from "../../ports/frameStore.ts";
import type { Logger } from "../../ports/logger.ts";
import type { OwnBaseline } from "./baselines.ts";
import type { CounterSeries } from "./counterSeries.ts";
import type { MeteredMeter } from "./meterReader.ts";
import type { MeterRecords } from "./meterRecords.ts";
import type { CounterFacts, StatedCounters } from "./ownCounters.ts";
import type { OwnReadings } from "./ownReadings.ts";
import type { IsSignable, SignableIntervals } from "./signableIntervals.ts";
import type { OwnStoredSamples } from "./storedSamples.ts";

/** The settings of the metering service. */
export type MeteringOptions = {
  readonly connectionRatingW: number;
  readonly genesis: GenesisBody;
  readonly counters: CounterFacts;
  /** Returns a test for the intervals that may currently be signed, or could if the ledger had stopped before `from`. */
  readonly signableIntervals: (from?: IntervalIndex) => SignableIntervals;
  /** Returns the current serial number at an index of the enrolment, or null if there is none. */
  readonly enrolledSerial: (meterIndex: number) => string | null;
};

/** The dependencies of the metering service. */
export type MeteringModules = {
  readonly meters: readonly MeteredMeter[];
  readonly clock: Clock;
  readonly readings: OwnReadings;
  readonly frames: FrameStore;
  /** Is told when a meter counts from a new baseline. Absent if no registers are published. */
  readonly counterSeries?: Pick<CounterSeries, "noteReset">;
  /** Keeps the observations of the meters, and the energy that they did not count. */
  readonly meterRecords?: MeterRecords;
  /** Absent if nothing is persisted. */
  readonly baseline?: OwnBaseline | undefined;
  /** The undated samples of the gateway's own home. Absent if nothing is persisted. */
  readonly storedSamples?: OwnStoredSamples | undefined;
  /** Receives each reading once it is stored durably. */
  readonly onReading: (signed: SignedReading) => void;
  readonly logger: Logger;
  readonly onFault: (error: unknown) => void;
};

/** What the service has read at an interval boundary. */
export type Boundary = StatedCounters & {
  readonly boundary: IntervalIndex;
  readonly time: TimeStatus;
  readonly monotonicMs: number;
  /**
   * The test as of this boundary. If a block closes the interval while it is being measured, it is still
   * signed, as a late reading.
   */
  readonly isSignable: IsSignable;
  /** True if its samples were taken before the clock was trusted, and were dated afterwards. */
  readonly isDatedLater?: true;
};
