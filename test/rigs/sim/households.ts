/** The households of a run. Two gateways of one household read the same meters, but a twin has its own. */
import type { Counts } from "./counts.ts";
import { drawFor } from "./draw.ts";
import { Household } from "./household.ts";
import type { Scenario } from "./scenario.ts";
import type { SimMember } from "./street.ts";

/** Creates the households of one run. */
export class Households {
  readonly #scenario: Scenario;
  readonly #startMs: number;
  readonly #counts: Counts;
  readonly #byName = new Map<string, Household>();

  /** `startMs` is the start of the run on the wall clock. */
  constructor(scenario: Scenario, startMs: number, counts: Counts) {
    this.#counts = counts;
    this.#scenario = scenario;
    this.#startMs = startMs;
  }

  /** Returns the household that a member's gateway meters. */
  of(member: SimMember, place: number): Household {
    const { name } = member.enrolment.body;
    const household = this.#byName.get(name) ?? this.another(member, place);
    this.#byName.set(name, household);
    return household;
  }

  /** Returns a separate household for the twin of a member, whose key runs twice. */
  another({ enrolment }: SimMember, place: number): Household {
    const { seed, intervalMs, silentMeterShare, consumesShare, skewShare } = this.#scenario;
    const roles = enrolment.body.meters.map((meter) => meter.role);
    return new Household(roles, drawFor(seed, `household ${place}`), {
      startMs: this.#startMs,
      bucketMs: intervalMs,
      silentShare: silentMeterShare,
      consumesShare,
      skewShare,
      isTroubled: this.#scenario.hasTroubledHomes,
      onDip: () => {
        this.#counts.dips += 1;
      },
    });
  }
}
