/**
 * Dates the samples of boots that ended before the clock was trusted.
 *
 * These boots lie in order between the last trusted time and the present boot, and their running times are known. Only
 * the rest of that time is unexplained, so no boot can be misdated by more than that rest.
 *
 * @source docs/reference/clock.md, "Samples of earlier boots"
 */
import type { LoadedSamples } from "../../ports/undatedSampleStore.ts";

/**
 * The most unexplained time, in intervals. A power cut can hide the last interval of the boot before and of the boot
 * itself, which leaves two for the time without power.
 */
const MAX_UNEXPLAINED_INTERVALS = 4;

/** The batches of one boot, and the time in which they were taken, by the clock to which their `shiftMs` leads. */
export type EarlierBoot = {
  readonly batches: readonly LoadedSamples[];
  readonly fromMs: number;
  readonly runningMs: number;
};

/** Returns the earlier boots among the loaded batches, oldest first. */
export function earlierBoots(loaded: readonly LoadedSamples[]): readonly EarlierBoot[] {
  const earlier = loaded.filter(({ earlierBoot }) => earlierBoot !== undefined);
  return [...Map.groupBy(earlier, ({ earlierBoot }) => earlierBoot).values()].map((batches) => {
    const fromMs = batches.reduce((ms, batch) => Math.min(ms, batch.fromMs + batch.shiftMs), Infinity);
    const toMs = batches.reduce((ms, batch) => Math.max(ms, batch.toMs + batch.shiftMs), fromMs);
    return { batches, fromMs, runningMs: toMs - fromMs };
  });
}

/** Returns the total time in which these boots took samples. */
export function runningMsOf(boots: readonly EarlierBoot[]): number {
  return boots.reduce((sum, { runningMs }) => sum + runningMs, 0);
}

/**
 * Returns the batches of each boot with a `shiftMs` that leads to the wall clock, or no boots if their dates are unknown.
 *
 * @param afterMs a wall clock time before the first boot's samples
 * @param beforeMs a wall clock time after the last boot's samples
 */
export function dateBoots(
  boots: readonly EarlierBoot[],
  { afterMs, beforeMs }: { readonly afterMs: number; readonly beforeMs: number },
  intervalMs: number,
): readonly (readonly LoadedSamples[])[] {
  let unexplainedMs = beforeMs - afterMs - runningMsOf(boots);
  if (unexplainedMs < 0 || unexplainedMs > MAX_UNEXPLAINED_INTERVALS * intervalMs) return [];

  let endMs = afterMs;
  return boots.map((boot, place) => {
    // Nothing shows at which reboot the time passed, so each gets an equal share.
    const shareMs = unexplainedMs / (boots.length - place + 1);
    const wantedMs = shareMs + toFixedTimeMs(boot, endMs + shareMs - boot.fromMs);
    const pauseMs = Math.min(Math.max(wantedMs, 0), unexplainedMs);
    const offsetMs = endMs + pauseMs - boot.fromMs;

    unexplainedMs -= pauseMs;
    endMs += pauseMs + boot.runningMs;
    return boot.batches.map((batch) => ({ ...batch, shiftMs: batch.shiftMs + offsetMs }));
  });
}

/** Returns how far a boot must move so that counters that are sent at fixed times arrive at the nearest such time. */
function toFixedTimeMs({ batches }: EarlierBoot, offsetMs: number): number {
  for (const { series, shiftMs } of batches)
    for (const { numbers, periodMs } of series) {
      const [firstMs] = numbers;
      if (firstMs === undefined || periodMs === undefined) continue;

      const arrivedMs = firstMs + shiftMs + offsetMs;
      return Math.round(arrivedMs / periodMs) * periodMs - arrivedMs;
    }
  return 0;
}
