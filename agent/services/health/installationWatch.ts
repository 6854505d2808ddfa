/**
 * Observes each meter of a running gateway once in every interval, and reports the verdict on its installation as
 * faults. It never changes what is settled.
 *
 * @source docs/reference/installation-checks.md, "On a running gateway"
 */
import { isAgentError } from "../../core/errors.ts";
import { findingText } from "../../core/installation/findingText.ts";
import { type Observation, observationOf } from "../../core/installation/observation.ts";
import type { Installation } from "../../core/installation/rules.ts";
import { type Evidence, findingsOf, NO_EVIDENCE, withObservation } from "../../core/installation/verdict.ts";
import type { Fuel } from "../../core/membership/meterRoles.ts";
import { DAY_MS } from "../../core/units.ts";
import type { Cancel, Clock } from "../../ports/clock.ts";
import type { MeterSample } from "../../ports/meter.ts";
import type { MeteredMeter } from "../metering/meterReader.ts";
import { type FoundFault, fault } from "./fault.ts";
import { meterText, type ShownMeter, subjectOf } from "./meterFaults.ts";

type Observed = ShownMeter & { readonly fuel: Fuel | null };

/** The dependencies of {@link InstallationWatch}. */
export type InstallationModules = {
  readonly meters: () => readonly Observed[];
  readonly genesis: { readonly intervalMs: number; readonly timeLapse: number };
  readonly clock: Pick<Clock, "nowMs" | "after">;
  readonly onFault: (error: unknown) => void;
};

/** The read-outs begin at this share of an interval and take at most the next share, so no boundary is delayed. */
const START_SHARE = 1 / 4;
const BUS_SHARE = 1 / 2;
/** A read-out of all quantities takes about as long as this many samples. */
const SAMPLES_PER_READ_OUT = 4;
/** All meters of a home are read in every interval, and those of a site's bus take turns. */
const METERS_PER_BUS = 4;
/** No solar plant exports for this long without a pause. */
const LONGEST_SOLAR_EXPORT_MS = DAY_MS;

/** Keeps the evidence about each meter's installation for as long as the agent runs. */
export class InstallationWatch {
  readonly #modules: InstallationModules;
  /** The evidence by {@link keyOf}, with the number of the round that last added to it. */
  readonly #known = new Map<string, { readonly evidence: Evidence; readonly round: number }>();
  #round = 0;
  #cancel: Cancel = () => {};
  #isStopped = false;

  constructor(modules: InstallationModules) {
    this.#modules = modules;
  }

  start(): void {
    const { clock, genesis, onFault } = this.#modules;
    const { intervalMs } = genesis;
    if (this.#isStopped) return;
    const waitMs = intervalMs - ((clock.nowMs() - Math.floor(START_SHARE * intervalMs)) % intervalMs);
    const untilMs = clock.nowMs() + waitMs + BUS_SHARE * intervalMs;
    this.#cancel = clock.after(
      waitMs,
      () => void this.#observeAll(untilMs).then(() => this.start(), onFault),
    );
  }

  stop(): void {
    this.#isStopped = true;
    this.#cancel();
  }

  /** Returns one fault for each confirmed finding. */
  faults(): readonly FoundFault[] {
    const { meters, genesis } = this.#modules;
    const perDay = LONGEST_SOLAR_EXPORT_MS / (genesis.intervalMs * genesis.timeLapse);
    return meters().flatMap((one) =>
      findingsOf(this.#known.get(keyOf(one.meter))?.evidence ?? NO_EVIDENCE, perDay).map((finding) => {
        const { code, why, fix } = findingText(finding);
        const subject = `${subjectOf(one.meter)}${"phase" in finding ? `, ${finding.phase}` : ""}`;
        const severity = finding.weight === "fatal" ? "error" : "warning";
        return fault(code, severity, { subject, says: `At ${meterText(one)}, ${why}.`, next: fix });
      }),
    );
  }

  async #observeAll(untilMs: number): Promise<void> {
    const all = this.#modules.meters();
    const roundOf = ({ meter }: Observed) => this.#known.get(keyOf(meter))?.round ?? 0;
    this.#round += 1;

    // A silent meter has a fault of its own, and its timeouts would occupy the bus.
    const due = all
      .filter(({ live, meter }) => live.kind !== "never-read" && meter.responses?.().failure === null)
      .sort((one, other) => roundOf(one) - roundOf(other));
    const ports = [...new Set(due.map(({ meter }) => meter.port))];
    const buses = ports.map((port) =>
      due.filter(({ meter }) => meter.port === port).slice(0, METERS_PER_BUS),
    );
    await Promise.all(buses.map((onBus) => this.#observeBus(onBus, all, untilMs)));
  }

  async #observeBus(onBus: readonly Observed[], all: readonly Observed[], untilMs: number): Promise<void> {
    for (const { meter } of onBus) {
      if (this.#isStopped) return;
      const endMs = this.#modules.clock.nowMs() + SAMPLES_PER_READ_OUT * meter.meter.sampleDurationMs;
      // The phases of the utility's meter are not judged, so its last sample has all that is needed.
      const read = endMs <= untilMs && !meter.isUtility ? await readOut(meter) : null;
      const seen = read ?? sampled(meter.responses?.().newest?.sample);
      if (seen === null) continue;
      const before = this.#known.get(keyOf(meter))?.evidence ?? NO_EVIDENCE;
      const evidence = withObservation(before, seen, installationOf(meter, all));
      this.#known.set(keyOf(meter), { evidence, round: this.#round });
    }
  }
}

/** An inverter and its meter share an address, and so do the channels of some devices. */
function keyOf({ port, unitId, definition, role }: MeteredMeter): string {
  return `${port} ${unitId} ${definition} ${role}`;
}

/** Each metering point of a site is settled like a home, and the main meter measures the plants of all of them. */
function installationOf(meter: MeteredMeter, all: readonly Observed[]): Installation {
  const home = all.filter((one) => meter.role === "grid" || one.meter.point === meter.point);
  return { ...meter, home: home.map(({ meter: { role }, fuel }) => ({ role, fuel })) };
}

async function readOut({ meter }: MeteredMeter): Promise<Observation | null> {
  try {
    return observationOf(await meter.readOut());
  } catch (error) {
    if (!isAgentError(error)) throw error;
    return null;
  }
}

function sampled(sample: MeterSample | undefined): Observation | null {
  if (sample === undefined) return null;
  const values = (["activePower", "activeEnergyImport", "activeEnergyExport"] as const).map((quantity) => ({
    quantity,
    value: sample[quantity] === null ? null : Number(sample[quantity]),
  }));
  return observationOf({ ...sample, values });
}
