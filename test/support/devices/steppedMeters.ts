/** Simulated meters on a terminal device, whose counters move only when a test adds energy. */
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { parseDocument, visit } from "yaml";
import { boundaryToleranceMs } from "../../../agent/core/metering/interval.ts";
import { unixMs } from "../../../agent/core/units.ts";
import { knownMeter } from "../../../drivers/registry.ts";
import { constantCurve } from "../../../drivers/simulator/curve.ts";
import { type RewirableLine, startSimulatedLine } from "../../../drivers/simulator/simulatedLine.ts";
import { QUARTER_MS } from "../base/quarterMs.ts";
import { SETTINGS } from "./simulatedLine.ts";

/**
 * Energy in Wh. The Eastron meters send kWh as 32-bit floats, which are exact only for multiples of 125 Wh.
 */
export type Energy = { readonly importWh?: number; readonly exportWh?: number };

/** A meter and its first counters. By default it is an SDM120 whose counters are zero. */
export type SteppedMeter = Energy & {
  readonly unitId: number;
  readonly serial: number;
  readonly definition?: string;
};

type Counters = { importWh: bigint; exportWh: bigint };

/** Owns one bus. */
export class SteppedMeters {
  readonly line: RewirableLine;
  readonly #counters = new Map<number, Counters>();

  private constructor(line: RewirableLine) {
    this.line = line;
  }

  static async start(meters: readonly SteppedMeter[]): Promise<SteppedMeters> {
    const time = { nowMs: () => unixMs(0), startedAtMs: unixMs(0), startMinute: 0, timeLapse: 1 };
    const wire = { settings: SETTINGS, thinkTimeMs: 0, hasWireTime: false };
    const bus = new SteppedMeters(await startSimulatedLine({ ...time, ...wire, meters: [] }));
    for (const meter of meters) bus.#connect(meter);
    return bus;
  }

  /** Adds energy to a meter's counters. */
  add(unitId: number, { importWh = 0, exportWh = 0 }: Energy): void {
    const counters = this.#counters.get(unitId)!;
    counters.importWh += BigInt(importWh);
    counters.exportWh += BigInt(exportWh);
  }

  /** The meter has no load, so its counters are always the energies in the object `initial`. */
  #connect({
    unitId,
    serial,
    definition = "eastron-sdm120",
    importWh = 0,
    exportWh = 0,
  }: SteppedMeter): void {
    const known = knownMeter(definition);
    if (known.kind === "sunspec") throw new RangeError(`${definition} has no fixed registers`);
    const counters = { importWh: BigInt(importWh), exportWh: BigInt(exportWh) };
    const curve = constantCurve(0);
    this.line.connect({ definition: known, unitId, serial, curve, initial: counters });
    this.#counters.set(unitId, counters);
  }
}

/**
 * Lets a gateway wait for each of its meters as long as a sample at a boundary stays valid. On a busy machine, a
 * simulated meter can miss the half second that a real one gets.
 */
export async function waitLongerForMeters(directory: string): Promise<void> {
  const file = join(directory, "edso.yaml");
  const config = parseDocument(await readFile(file, "utf8"));
  visit(config, {
    Map: (_, map) => {
      if (map.has("role") && map.has("unitId")) map.set("timeoutMs", boundaryToleranceMs(QUARTER_MS));
    },
  });
  await writeFile(file, config.toString());
}
