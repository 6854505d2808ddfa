/** In a home without a grid meter, follows the generation that no reading can have shown yet. */
import type { PhysicalHome } from "../homes/physicalHome.ts";
import type { SimulatedMeter } from "../homes/simulatedMeter.ts";

export class UnreadOutput {
  readonly #home: PhysicalHome;
  readonly #meters: readonly SimulatedMeter[];
  /** Each generation meter's true output at the last boundary, and at the end of its last complete reading. */
  readonly #lastWh = new Map<SimulatedMeter, number>();
  #statedWh = new Map<SimulatedMeter, number>();
  /** `#statedWh` as of each boundary. */
  readonly #history: ReadonlyMap<SimulatedMeter, number>[] = [];
  #wereLoadsRead = true;

  constructor(home: PhysicalHome, meters: readonly SimulatedMeter[]) {
    this.#home = home;
    this.#meters = meters;
  }

  /**
   * Call this at every boundary. `lateWh` is what the silent meters have generated since their last complete reading.
   * `lostWh` is this interval's output of the meters that have never been in a complete reading.
   */
  atBoundary(): { readonly lateWh: number; readonly lostWh: number } {
    const answers = new Map(this.#meters.map((meter) => [meter, meter.takeAnswer()]));
    const generation = this.#meters.filter(({ installed }) => installed.role === "generation");
    const areLoadsRead = this.#meters.every(
      (meter) => generation.includes(meter) || answers.get(meter) !== null,
    );
    let lateWh = 0;
    let lostWh = 0;
    for (const meter of generation) {
      const { outWh } = this.#home.counters[meter.installed.place];
      const statedWh = this.#statedWh.get(meter);
      const answerWh = answers.get(meter) ?? null;
      if (statedWh === undefined) lostWh += outWh - (this.#lastWh.get(meter) ?? outWh);
      else lateWh += outWh - (answerWh ?? statedWh);
      if (answerWh !== null && areLoadsRead && this.#wereLoadsRead) this.#statedWh.set(meter, answerWh);
      this.#lastWh.set(meter, outWh);
    }
    this.#wereLoadsRead = areLoadsRead;
    this.#history.push(new Map(this.#statedWh));
    return { lateWh, lostWh };
  }

  /** Forgets the readings after a boundary, counted from the first, because they were lost with their gateway. */
  forgetAfter(boundary: number): void {
    this.#statedWh = new Map(this.#history[boundary] ?? this.#statedWh);
  }
}
