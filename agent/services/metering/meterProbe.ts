/** Reads each meter several times on the agent's own buses, and reports how reliably it responds. */
import type { MeterProbe } from "../../api/selftest.ts";
import { isAgentError } from "../../core/errors.ts";
import type { Clock } from "../../ports/clock.ts";
import type { Meter } from "../../ports/meter.ts";
import type { MeteredMeter } from "./meterReader.ts";

/** A meter to test, with the name under which it is shown. */
export type ProbedMeter = Pick<MeteredMeter, "definition" | "unitId" | "isUtility" | "meter"> & {
  readonly name: string;
  readonly serial: string;
};

/** Enough reads to show a bus that loses every few responses. */
const READS = 10;
/** A utility meter sends a telegram only every few seconds, or takes that long to answer. */
const UTILITY_READS = 2;
/** No read starts after this time, however many meters a site has. */
const LIMIT_MS = 90_000;

type Tally = {
  readonly probed: ProbedMeter;
  readonly badBefore: number;
  timesMs: number[];
  code: string | null;
};

/** Reads the meters in turn, so that each is read once before any is read again. A failure ends a meter's test. */
export async function probeMeters(
  meters: readonly ProbedMeter[],
  clock: Pick<Clock, "monotonicMs">,
): Promise<readonly MeterProbe[]> {
  const endMs = clock.monotonicMs() + LIMIT_MS;
  const tallies = meters.map(
    (probed): Tally => ({ probed, badBefore: badResponses(probed.meter), timesMs: [], code: null }),
  );

  for (let round = 0; round < READS; round++)
    for (const tally of tallies) {
      const startMs = clock.monotonicMs();
      if (startMs >= endMs || tally.code !== null || (tally.probed.isUtility && round >= UTILITY_READS))
        continue;
      tally.code = await failureOf(tally.probed.meter);
      if (tally.code === null) tally.timesMs.push(Math.ceil(clock.monotonicMs() - startMs));
    }

  return tallies.map(({ probed: { serial, name, definition, unitId, meter }, badBefore, timesMs, code }) => ({
    serial,
    name,
    definition,
    unitId,
    reads: timesMs.length,
    badResponses: badResponses(meter) - badBefore,
    slowestMs: timesMs.length === 0 ? null : Math.max(...timesMs),
    code,
  }));
}

/**
 * Reads at the low priority of the load profile, which gives way to the samples at an interval boundary. A
 * read that fails is repeated normally, because that priority skips a meter that failed earlier and waits less.
 */
async function failureOf(meter: Meter): Promise<string | null> {
  const attempt = (purpose: "profile" | "settlement") =>
    meter.sample(purpose).then(
      () => null,
      (error: unknown) => (isAgentError(error) ? error.code : Promise.reject(error)),
    );
  return (await attempt("profile")) === null ? null : attempt("settlement");
}

function badResponses(meter: Meter): number {
  const { timeout, crc, wrongUnit } = meter.counters();
  return timeout + crc + wrongUnit;
}
