/** A street of real gateways with quarter hours, whose intervals end and whose meters count only at a step. */
import type { LocalApi } from "../../../agent/api/endpoints.ts";
import type { UnixMs } from "../../../agent/core/units.ts";
import { QUARTER_MS } from "../base/quarterMs.ts";
import { waitLongerForMeters } from "../devices/steppedMeters.ts";
import { CommandStreet } from "./commandStreet.ts";
import { buildProgram } from "./demoProcess.ts";
import {
  agentAt,
  applyChangesDuring,
  nextBlock,
  stepDuring,
  stepUntil,
  untilConnected,
} from "./nextBlock.ts";
import { type SteppedClock, withSteppedDirectory } from "./steppedClock.ts";

/** Nothing that a test waits for takes this many blocks. */
const MAX_BLOCKS = 40;

export class SteppedStreet extends CommandStreet {
  readonly clock: SteppedClock;

  constructor(root: string, clock: SteppedClock) {
    super(root, QUARTER_MS / 1_000);
    this.clock = clock;
  }

  override meterTimeMs(): UnixMs {
    return this.clock.lastBoundaryMs();
  }

  override async found(names: readonly string[]): Promise<void> {
    for (const name of names) await waitLongerForMeters(this.path(name));
    await super.found(names);
  }

  /** Ends the current interval, and returns the height at which all running gateways have settled it. */
  nextBlock(): Promise<number> {
    return nextBlock(this.clock, this.running);
  }

  /** Asks a gateway after each further block, and returns the first answer that has a result. */
  async stepUntil<Found>(
    name: string,
    ask: (agent: LocalApi) => Promise<Found | null | undefined | false>,
  ): Promise<Found> {
    await untilConnected(this.running);
    const found = await stepUntil(
      () => ask(agentAt(this.path(name))),
      () => this.nextBlock(),
      MAX_BLOCKS,
    );
    if (found === null) throw new Error(`${name} has no answer: ${ask}`);
    return found;
  }

  /** Ends one interval after another until `done` has settled. */
  stepDuring<Result>(done: Promise<Result>): Promise<Result> {
    return stepDuring(done, () => this.nextBlock());
  }

  /** Ends an interval whenever a change waits for its block, until `done` has settled. */
  applyChangesDuring<Result>(done: Promise<Result>): Promise<Result> {
    return applyChangesDuring(done, this.clock, this.running);
  }
}

/** Runs a test with a new street. */
export async function withSteppedStreet(use: (street: SteppedStreet) => Promise<void>): Promise<void> {
  await buildProgram();
  await withSteppedDirectory((clock, root) => {
    const street = new SteppedStreet(root, clock);
    return use(street).finally(() => street.close());
  });
}
