/**
 * Observes every request to a meter, so that the status shows a silent meter within seconds and not only at
 * the next interval boundary. The result is for display, never for settlement.
 *
 * @source docs/reference/health.md, "Meters"
 */
import { noteChange, noteChangeIn } from "../../base/ticks.ts";
import { unreachedUnitHint } from "../../codes/connectionAdvice.ts";
import { isAgentError } from "../../core/errors.ts";
import type { Clock } from "../../ports/clock.ts";
import type { Meter, MeterSample } from "../../ports/meter.ts";
import {
  type LastSample,
  type MeteredMeter,
  type MeterResponses,
  reasonOfCode,
  type TimedSample,
} from "./meterReader.ts";

/** A meter whose requests are observed. */
export type WatchedMeter = MeteredMeter & { readonly responses: () => MeterResponses };

type Seen = Pick<MeterResponses, "sample" | "respondedAtMs" | "failure" | "hint">;

/** The number of requests in a row that must fail. The driver sends as many for an ordinary sample. */
export const FAILED_REQUESTS = 3;
/** Two periods of the default load profile, and the time that the second sample may take. */
const SILENT_MS = 24_000;
/** A meter that sends telegrams is given its timeout, less this time between two samples. */
const SAMPLE_PERIOD_MS = 10_000;
/** More than any connection to a low-voltage grid carries. */
const IMPLAUSIBLE_W = 4_000_000;
/** With these errors, no request has reached the meter. */
const NOT_ASKED: readonly string[] = [
  "DRIVER_RESTING",
  "DRIVER_PORT_LENT",
  "DRIVER_QUEUE_FULL",
  "DRIVER_CLOSED",
];

/**
 * Wraps a meter so that its samples are observed, and no service receives an implausible power.
 *
 * @param isPrivate true for a tenant's meter, whose values are shown only as of interval boundaries
 */
export function watchMeter<Metered extends MeteredMeter>(
  metered: Metered,
  clock: Pick<Clock, "nowMs" | "monotonicMs">,
  isPrivate = false,
): Metered & WatchedMeter {
  const { meter, telegramTimeoutMs } = metered;
  let seen: Seen = { sample: null, respondedAtMs: null, failure: null };
  const patienceMs = Math.max(SILENT_MS, telegramTimeoutMs ?? 0);
  let failures = 0;
  let workedAtMs = clock.monotonicMs();
  let askedAtMs = Number.NEGATIVE_INFINITY;
  let newest: TimedSample | undefined;
  let waiting: { readonly sinceMs: number; readonly telegrams: number } | null = null;

  const sample: Meter["sample"] = async (purpose, onceWithinMs) => {
    askedAtMs = clock.monotonicMs();
    if (telegramTimeoutMs !== undefined) waiting ??= { sinceMs: askedAtMs, telegrams: meter.counters().ok };
    const before = responses();
    // A wait for a telegram makes the meter silent before it fails.
    const cancelNote = waiting && !before.isSilent ? noteChangeIn(patienceMs - SAMPLE_PERIOD_MS) : null;
    try {
      const taken = withPlausiblePower(await meter.sample(purpose, onceWithinMs));
      const isBetween = purpose === "profile" || purpose === "power";
      const isKept = isPrivate && isBetween && seen.sample !== null && seen.failure === null;
      newest = { sample: taken, atMs: clock.monotonicMs() };
      seen = { sample: isKept ? seen.sample : taken, respondedAtMs: clock.nowMs(), failure: null };
      [failures, workedAtMs] = [0, clock.monotonicMs()];
      return taken;
    } catch (error) {
      if (!isAgentError(error) || NOT_ASKED.includes(error.code)) throw error;
      const hint = error.detail.hint ?? unreachedUnitHint(error.detail);
      const { sample, respondedAtMs } = seen;
      seen = { sample, respondedAtMs, failure: error.code, ...(typeof hint === "string" && { hint }) };
      failures += onceWithinMs === undefined ? FAILED_REQUESTS : 1;
      throw error;
    } finally {
      waiting = null;
      cancelNote?.();
      if (isNews(seen.failure, before)) noteChange();
    }
  };

  const responses = (): MeterResponses => {
    const nowMs = clock.monotonicMs();
    // A meter that sends other lists while its counters are awaited is not silent.
    const waitedMs =
      waiting !== null && waiting.telegrams === meter.counters().ok ? nowMs - waiting.sinceMs : 0;
    const hasFailed = failures >= FAILED_REQUESTS || waitedMs >= patienceMs - SAMPLE_PERIOD_MS;
    const isSilent = hasFailed && nowMs - workedAtMs >= patienceMs;
    return { ...seen, ...(newest && { newest }), isSilent, askedAtMs };
  };

  return { ...metered, meter: withSample(meter, sample), responses };
}

/** Returns what to show for a meter, given the result of its last boundary and the requests since then. */
export function liveSample({ responses }: MeteredMeter, last: LastSample | undefined): LastSample {
  const atBoundary = last ?? { kind: "never-read" };
  if (responses === undefined) return atBoundary;
  const { sample, respondedAtMs, failure, isSilent } = responses();

  const answeredBy = atBoundary.kind === "missing" ? atBoundary.answeredBy : null;
  if (isSilent)
    return {
      kind: "missing",
      reason: reasonOfCode(failure ?? "DRIVER_TIMEOUT"),
      lastTakenAtMs: respondedAtMs,
      answeredBy,
    };

  if (atBoundary.kind !== "missing") return sample === null ? atBoundary : { kind: "measured", sample };
  // The values of a different meter, implausible values and incomplete ones are not shown as measured.
  if (answeredBy !== null || atBoundary.doubted !== undefined || atBoundary.reason === "register-absent")
    return atBoundary;
  if (sample !== null && failure === null) return { kind: "measured", sample };
  return { ...atBoundary, lastTakenAtMs: respondedAtMs };
}

/** An inverter fails in the same way all night, which is no news once it counts as silent. */
function isNews(failure: string | null, before: MeterResponses): boolean {
  return failure !== before.failure || (failure !== null && !before.isSilent);
}

function withPlausiblePower(sample: MeterSample): MeterSample {
  return Math.abs(sample.activePower ?? 0) < IMPLAUSIBLE_W ? sample : { ...sample, activePower: null };
}

function withSample(meter: Meter, sample: Meter["sample"]): Meter {
  return {
    get sampleDurationMs() {
      return meter.sampleDurationMs;
    },
    sample,
    readOut: () => meter.readOut(),
    meterSerial: () => meter.meterSerial(),
    counters: () => meter.counters(),
  };
}
