/**
 * Observes each meter of a running gateway once in every interval, and reports the verdict on its installation as
 * faults, and as mismatches for which bills wait. It never changes what is settled.
 *
 * @source docs/reference/installation-checks.md, "On a running gateway"
 */
import { isAgentError } from "../../core/errors.ts";
import { findingText } from "../../core/installation/findingText.ts";
import { type Observation, observationOf } from "../../core/installation/observation.ts";
import type { Finding, Installation } from "../../core/installation/rules.ts";
import { type Evidence, findingsOf, NO_EVIDENCE, withObservation } from "../../core/installation/verdict.ts";
import type { Fuel, MeterRole } from "../../core/membership/meterRoles.ts";
import { type CounterMismatch, unknownAmount } from "../../core/metering/counterMismatch.ts";
import { DAY_MS } from "../../core/units.ts";
import type { Cancel, Clock } from "../../ports/clock.ts";
import type { MeterSample } from "../../ports/meter.ts";
import type { MeteredMeter } from "../metering/meterReader.ts";
import { type FoundFault, fault } from "./fault.ts";
import { meterText, type ShownMeter, subjectOf } from "./meterFaults.ts";

type Observed = ShownMeter & { readonly place: number; readonly fuel: Fuel | null };

type Known = {
  readonly evidence: Evidence;
  /** The number of the round that last added to the evidence. */
  readonly round: number;
  /** Since when the observations have shown or suggested a finding, on the monotonic clock. */
  readonly sinceMs: number;
  /** Since when the meter has warned of a problem of its own in every observation, and whether in more than one. */
  readonly warning?: { readonly sinceMs: number; readonly isLasting: boolean } | undefined;
};

/** The dependencies of {@link InstallationWatch}. */
export type InstallationModules = {
  readonly meters: () => readonly Observed[];
  readonly genesis: { readonly intervalMs: number; readonly timeLapse: number };
  readonly clock: Clock;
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
  /** What is known of each meter, by {@link keyOf}. */
  readonly #known = new Map<string, Known>();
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
    return this.#modules.meters().flatMap((one) =>
      this.#findingsOf(one.meter).map((finding) => {
        const { code, why, fix } = findingText(finding);
        const subject = `${subjectOf(one.meter)}${"phase" in finding ? `, ${finding.phase}` : ""}`;
        const severity = finding.weight === "fatal" ? "error" : "warning";
        return fault(code, severity, { subject, says: `At ${meterText(one)}, ${why}.`, next: fix });
      }),
    );
  }

  /**
   * Returns an open mismatch for each confirmed finding that affects the counted energy, and for each lasting warning.
   * Its start follows the clock as it is now.
   */
  mismatches(): readonly CounterMismatch[] {
    const { meters, clock } = this.#modules;
    const offsetMs = clock.nowMs() - clock.monotonicMs();
    return meters().flatMap(({ meter, place }) => {
      const { sinceMs = 0, warning } = this.#known.get(keyOf(meter)) ?? {};
      const position = { point: meter.point ?? null, meter: place, serial: meter.serial ?? "" };
      const open = (role: MeterRole, fromMs: number) =>
        unknownAmount({ ...position, role }, offsetMs + fromMs);

      const findings = this.#findingsOf(meter).filter(affectsEnergy);
      const found = findings.map((finding) => open(concernedRole(finding, meter), sinceMs));
      return warning?.isLasting ? [...found, open(meter.role, warning.sinceMs)] : found;
    });
  }

  #findingsOf(meter: MeteredMeter): readonly Finding[] {
    const { intervalMs, timeLapse } = this.#modules.genesis;
    const perDay = LONGEST_SOLAR_EXPORT_MS / (intervalMs * timeLapse);
    return findingsOf(this.#known.get(keyOf(meter))?.evidence ?? NO_EVIDENCE, perDay);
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
      const sample = meter.responses?.().newest?.sample;
      const seen = read ?? sampled(sample);
      if (seen === null) continue;

      const before = this.#known.get(keyOf(meter));
      const evidence = withObservation(before?.evidence ?? NO_EVIDENCE, seen, installationOf(meter, all));
      const wasSuspected = before?.evidence.tallies.some((tally) => tally && affectsEnergy(tally.finding));
      const nowMs = this.#modules.clock.monotonicMs();
      const sinceMs = before && wasSuspected ? before.sinceMs : nowMs;
      const warned = { sinceMs: before?.warning?.sinceMs ?? nowMs, isLasting: before?.warning !== undefined };
      const warning = sample?.warning ? warned : undefined;
      this.#known.set(keyOf(meter), { evidence, round: this.#round, sinceMs, warning });
    }
  }
}

/** A master that queries only other devices can disturb a read, but it cannot change a value. */
function affectsEnergy({ kind, weight }: Finding): boolean {
  return kind !== "other-master" || weight === "fatal";
}

/** The role tells the treasurer whether a sale or a purchase is in doubt. */
function concernedRole({ kind }: Finding, { role }: MeteredMeter): MeterRole {
  if (kind === "unsettled-export") return "generation";
  return kind === "unsettled-import" ? "consumption" : role;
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
