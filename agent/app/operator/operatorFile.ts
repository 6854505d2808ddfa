/**
 * What a grid operator's file says about the metering points of a registered community, whatever its layout.
 * Energy is in thousandths of a Wh, because operators allocate at that precision. NaN is a missing value, which is
 * never zero.
 */

/** A point measures either what it takes from the grid or what it feeds in. One number can appear with both. */
export type PointDirection = "consumption" | "generation";

/** The operator bills `measured` and `estimated` values. It will replace a `provisional` value. */
export const QUALITIES = ["measured", "estimated", "provisional"] as const;

/** A total may be rounded to 10 Wh, so it agrees with shorter intervals whose sum is this close. */
export const TOTAL_TOLERANCE_MILLI_WH = 5_000;

export type PointSeries = {
  /** The metering point's number, in capitals and without spaces. */
  readonly point: string;
  readonly direction: PointDirection;
  /** The holder's name, where the file has one. */
  readonly holder: string | null;
  /** Interval `i` lasts from `edgesMs[i]` to `edgesMs[i + 1]`. The series of one file may share this array. */
  readonly edgesMs: Float64Array;
  /** The import or export that the operator's meter measured. Null if the layout has none. */
  readonly metered: Float64Array | null;
  /** The part of `metered` that takes part in the sharing, after the participation factor. Null if all of it does. */
  readonly eligible: Float64Array | null;
  /** The energy that the point bought from the community, or sold to it. */
  readonly shared: Float64Array;
  /** For each interval, the index in {@link QUALITIES} of its worst value. */
  readonly quality: Uint8Array;
  /** The quality of `metered` alone, if the layout states it separately. */
  readonly meteredQuality?: Uint8Array;
  /** For each interval, when the operator stated its shared energy, if the file consists of several messages. */
  readonly createdMs?: Float64Array;
};

export type OperatorFile = {
  readonly layout: "eda" | "edc" | "sdat" | "plain";
  /** When the operator made the file, where it says so. */
  readonly createdMs: number | null;
  /** A cancellation withdraws the values of its points and intervals. */
  readonly isCancellation: boolean;
  /** Each point and direction appears once. A point that the file lists without data has only missing values. */
  readonly series: readonly PointSeries[];
  /** Full sentences about everything in the file that was not read or had to be assumed. */
  readonly warnings: readonly string[];
};
