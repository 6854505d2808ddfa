/** The true energy of one household: its cumulative registers as a function of true time. */
import type { MeterRole } from "../../../agent/core/membership/enrolment.ts";
import type { BoundaryMeter, BoundarySample } from "../../../agent/core/metering/intervalContent.ts";
import type { UnixMs } from "../../../agent/core/units.ts";
import { wh } from "../../../agent/core/units.ts";
import type { Draw } from "./draw.ts";

/** Registers start at this value, so that a register that has fallen differs from a new one. */
const FIRST_REGISTER = 10_000_000;
/**
 * The largest usual energy of a bucket in Wh. It is below the connection capacity, which a bucket only rarely exceeds.
 */
const USUAL_MAX_WH = 2_000;
const IMPLAUSIBLE_WH = 5_000;
const IMPLAUSIBLE_SHARE = 0.01;
/**
 * The probabilities in a troubled home of an overloaded bucket, a sample of 0, and an inverter going to sleep or
 * waking.
 */
const TROUBLE_SHARES = { overload: 0.2, dip: 0.04, turn: 0.3 } as const;

/** Cumulative generation, consumption, import and export of a household. */
type Totals = readonly [generated: number, consumed: number, imported: number, exported: number];

/** The behaviour of a household and its meters. */
export type HouseholdOptions = {
  readonly startMs: number;
  readonly bucketMs: number;
  /** The share of samples that a meter does not answer. */
  readonly silentShare: number;
  /** The share of buckets with any consumption. */
  readonly consumesShare: number;
  /** The delay in buckets between reading two meters on one bus. It can make the computed consumption negative. */
  readonly skewShare: number;
  /** If true, inverters sleep, counters dip, and the connection is overloaded. */
  readonly isTroubled?: boolean;
  readonly onDip?: () => void;
};

/** A household that nearly always consumes, and whose meters are read at almost the same time. */
export const USUAL_MANNERS = { consumesShare: 0.9, skewShare: 0.01 };

/** Meters that keep counting while the gateway is down. */
export class Household {
  readonly #roles: readonly MeterRole[];
  readonly #draw: Draw;
  readonly #startMs: number;
  readonly #bucketMs: number;
  readonly #silentShare: number;
  readonly #consumesShare: number;
  readonly #skewShare: number;
  readonly #isTroubled: boolean;
  readonly #onDip: HouseholdOptions["onDip"];
  /** Indexed by meter. A sleeping meter keeps counting, like one whose cable is unplugged. */
  readonly #isAsleep: boolean[] = [];
  readonly #totals: Totals[] = [[0, 0, 0, 0]];

  constructor(roles: readonly MeterRole[], draw: Draw, options: HouseholdOptions) {
    this.#roles = roles;
    this.#draw = draw;
    this.#startMs = options.startMs;
    this.#bucketMs = options.bucketMs;
    this.#silentShare = options.silentShare;
    this.#consumesShare = options.consumesShare;
    this.#skewShare = options.skewShare;
    this.#isTroubled = options.isTroubled ?? false;
    this.#onDip = options.onDip;
  }

  /** Reads the meters at true time `trueMs`, when the gateway's clock shows `clockMs`. */
  sample(trueMs: number, clockMs: UnixMs): BoundarySample {
    return this.#roles.map((role, index): BoundaryMeter => {
      const atMs = trueMs + index * this.#bucketMs * this.#skewShare;
      if (role === "generation" && this.#has("turn")) this.#isAsleep[index] = !this.#isAsleep[index];
      if (this.#draw.chance(this.#silentShare) || this.#isAsleep[index])
        return { kind: "failed", role, reason: "meter-timeout" };
      const isDip = this.#has("dip");
      if (isDip) this.#onDip?.();
      const registers = this.#registers(role, atMs).map((value) => wh(BigInt(isDip ? 0 : value)));
      const made = { activePowerW: null, resolutionMilliWh: 63, frames: [] };
      return { kind: "sampled", role, takenAtMs: clockMs, registers, ...made };
    });
  }

  #has(trouble: keyof typeof TROUBLE_SHARES): boolean {
    return this.#isTroubled && this.#draw.chance(TROUBLE_SHARES[trouble]);
  }

  #registers(role: MeterRole, trueMs: number): readonly number[] {
    const [generated, consumed, imported, exported] = this.#at(trueMs);
    switch (role) {
      case "generation":
        return [
          FIRST_REGISTER + Math.floor(generated / this.#roles.filter((other) => other === role).length),
        ];
      case "consumption":
        return [FIRST_REGISTER + consumed];
      case "grid":
        return [FIRST_REGISTER + imported, FIRST_REGISTER + exported];
      default:
        return role satisfies never;
    }
  }

  #at(trueMs: number): Totals {
    const place = Math.max(0, (trueMs - this.#startMs) / this.#bucketMs);
    const bucket = Math.floor(place);
    while (this.#totals.length < bucket + 2) this.#totals.push(this.#next());
    const before = this.#totals[bucket]!;
    const after = this.#totals[bucket + 1]!;
    const share = place - bucket;
    return before.map(
      (value, index) => value + Math.floor((after[index]! - value) * share),
    ) as unknown as Totals;
  }

  #next(): Totals {
    const { integer, chance } = this.#draw;
    const [generated, consumed, imported, exported] = this.#totals.at(-1)!;
    const maxWh = chance(IMPLAUSIBLE_SHARE) || this.#has("overload") ? IMPLAUSIBLE_WH : USUAL_MAX_WH;
    const generates = chance(0.6) ? integer(0, maxWh) : 0;
    const drawsAtMost = this.#has("overload") ? IMPLAUSIBLE_WH : USUAL_MAX_WH;
    const consumes = chance(this.#consumesShare) ? integer(0, drawsAtMost) : 0;
    return [
      generated + generates,
      consumed + consumes,
      imported + Math.max(0, consumes - generates),
      exported + Math.max(0, generates - consumes),
    ];
  }
}
