/**
 * Reports when a site's main meter differs from the sum of its other meters, long before a bill waits for that.
 *
 * @source docs/reference/meter-faults.md, "Faults"
 */
import { greatest } from "../../core/integers.ts";
import type { Block } from "../../core/ledger/blocks/block.ts";
import { MAIN_METERING_POINT } from "../../core/membership/meteringPoints.ts";
import { isLargeDifference } from "../../core/site/largeDifference.ts";
import { DAY_MS, kwhText } from "../../core/units.ts";
import { type FoundFault, fault } from "./fault.ts";

/** An interval in which the main meter and all other meters were read. */
export type ComparedInterval = {
  readonly interval: number;
  readonly differenceWh: bigint;
  readonly consumedWh: bigint;
};

/** Adds a block's intervals, and keeps those of the last day. */
export function withComparedIntervals(
  known: readonly ComparedInterval[],
  { header, body }: Block,
  intervalMs: number,
): readonly ComparedInterval[] {
  const added = body.intervals.flatMap(({ interval, main, readings }) => {
    if (main === undefined || main.rule === "silence") return [];
    let consumedWh = 0n;
    for (const { member, content } of readings.map(({ reading }) => reading))
      if (member !== MAIN_METERING_POINT && content.kind === "measured")
        consumedWh += greatest(-content.position, 0n);
    return { interval, differenceWh: main.gap, consumedWh };
  });
  return [...known, ...added].filter(({ interval }) => (header.to - interval) * intervalMs < DAY_MS);
}

export function meteringDifferenceFaults(intervals: readonly ComparedInterval[]): readonly FoundFault[] {
  const differenceWh = intervals.reduce((sum, one) => sum + one.differenceWh, 0n);
  const consumedWh = intervals.reduce((sum, one) => sum + one.consumedWh, 0n);
  if (!isLargeDifference(differenceWh, consumedWh)) return [];

  const size = `${kwhText(Math.abs(Number(differenceWh)))} kWh ${differenceWh > 0n ? "more" : "less"}`;
  const energy = `Within the last day, it has counted ${size}, beside a metered consumption of ${kwhText(Number(consumedWh))} kWh.`;
  return [fault("METER_SITE_DIFFERENCE", "warning", { energy })];
}
