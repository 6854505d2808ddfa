/**
 * Runs the gateways of the playable street. Their clock skips to the end of an interval after a button, while a change
 * waits, and at a steady pace while a visitor watches.
 */

import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { SimulatedLine } from "../../../drivers/simulator/simulatedLine.ts";
import { agentClient } from "../../adapters/http/client.ts";
import { monotonicMs } from "../../base/timers.ts";
import { Turns } from "../../base/turns.ts";
import type { RunningAgent } from "../../cli/shared/dependencies.ts";
import { pause } from "../../cli/shared/terminal/terminal.ts";
import { CONFIG_FILE_NAME } from "../../config/settings/configPath.ts";
import { renderConfig } from "../../config/settings/template.ts";
import { graceMs } from "../../core/consensus/timing.ts";
import { isAgentError } from "../../core/errors.ts";
import { intervalAt, intervalEndMs } from "../../core/metering/interval.ts";
import { unixMs } from "../../core/units.ts";
import type { DemoAction, DemoView } from "../../web/demo/demoRoutes.ts";
import { type GatewayPlace, gatewayConfig } from "../street/setup.ts";
import { INTERVAL_MS } from "./calendar.ts";
import type { PlayableStreet } from "./history.ts";
import { startHomeLine } from "./homeMeters.ts";
import { Narrator } from "./narrator.ts";
import { Pace } from "./pace.ts";
import { type SkippingClock, skippingClock } from "./skippingClock.ts";

const POLL_MS = 1_000;
/** The real time in which the gateways read their meters and exchange their readings. Later ones are settled late. */
const READING_MS = 2_500;
/** The clock skips to new prices that start within this many intervals. */
const PRICES_WITHIN = 4;
/** A gateway needs two boundaries for its next reading, and one more block settles the gap before it. */
const SKIPS_AFTER_GAP = 3;
/** A busy computer may read a meter too late, which prolongs the gap. The clock then skips at most this much further. */
const MAX_SKIPS_FOR_GAP = 12;

type StartAgent = (configFile: string, name: string) => Promise<RunningAgent>;

/** Owns the clock, the agents and the simulated buses. */
export class LiveStreet {
  readonly clock: SkippingClock;
  readonly narrator: Narrator;
  readonly #pace = new Pace();
  readonly #street: PlayableStreet;
  readonly #startAgent: StartAgent;
  readonly #failed = new AbortController();
  readonly #ending: AbortSignal;
  readonly #agents = new Map<GatewayPlace, RunningAgent>();
  readonly #lines = new Map<GatewayPlace, SimulatedLine>();
  /** No gateway starts or stops during a skip. */
  readonly #turns = new Turns();
  #dso = "";
  #isUnplugged = false;
  #isSkipping = false;
  #skipsLeft = 0;
  #skipsForGap = 0;

  constructor(street: PlayableStreet, startAgent: StartAgent, stopping: AbortSignal) {
    // The gateways start within the history's last interval, so that they measure all of the next one.
    this.clock = skippingClock((street.calendar.live - 0.5) * INTERVAL_MS);
    this.narrator = new Narrator(street);
    this.#street = street;
    this.#startAgent = startAgent;
    this.#ending = AbortSignal.any([stopping, this.#failed.signal]);
  }

  async start(): Promise<void> {
    const { places, calendar } = this.#street;
    for (const place of places) {
      const line = await startHomeLine(place.household, calendar, this.clock.nowMs);
      this.#lines.set(place, line);
      // The default load profile keeps the dashboard's power current.
      const { profile: _, ...config } = gatewayConfig(place, line.path);
      await writeFile(join(place.directory, CONFIG_FILE_NAME), renderConfig(config));
      await this.#startGateway(place);
    }
  }

  /** Skips intervals whenever that is due, until the demo is stopped. Throws the failure of an agent. */
  async run(): Promise<void> {
    while (!this.#ending.aborted) {
      // An agent does not answer while it restarts with new settings.
      await this.#turns
        .take(() => this.#skipIfDue())
        .catch((error) => isAgentError(error) || Promise.reject(error));
      await pause(POLL_MS, this.#ending);
    }
    this.#failed.signal.throwIfAborted();
  }

  async stop(): Promise<void> {
    await this.#turns.ended();
    await Promise.allSettled([...this.#agents.values()].map((agent) => agent.stop()));
    await Promise.all([...this.#lines.values()].map((line) => line.stop()));
  }

  view(): DemoView {
    const leftMs = this.#pace.leftMs(monotonicMs());
    return {
      dso: this.#dso,
      stopped: this.#stopped()?.household.name ?? null,
      isUnplugged: this.#isUnplugged,
      isSkipping: this.#isSkipping,
      isPaused: this.#pace.isPaused,
      nextInSeconds: leftMs === null ? null : Math.ceil(leftMs / 1_000),
      action: this.narrator.action,
      story: this.narrator.story,
    };
  }

  watch(): void {
    this.#pace.watch(monotonicMs());
  }

  pause(isPaused: boolean): void {
    this.#pace.isPaused = isPaused;
    this.#pace.restart(monotonicMs());
  }

  act(action: DemoAction): Promise<void> {
    return this.#turns.take(async () => {
      await this.narrator.begin(action, this.#client());

      const stopped = this.#stopped();
      if (action === "unplug-meter" || action === "plug-meter") this.#setUnplugged(action === "unplug-meter");
      // The street would lose its quorum with a second stopped gateway.
      if (action === "stop-dso" && stopped === undefined) await this.#stopDso();
      if (action === "start-gateway" && stopped !== undefined) await this.#startGateway(stopped);
      if (action === "cheat") this.narrator.cheat.arm();

      const endsGap = action === "plug-meter" || action === "start-gateway";
      this.#skipsLeft = Math.max(this.#skipsLeft, endsGap ? SKIPS_AFTER_GAP : 1);
      this.#skipsForGap = endsGap ? MAX_SKIPS_FOR_GAP : 0;
      this.#isSkipping = true;

      if (action === "stop-dso" || action === "cheat") await this.#castBallots();
    });
  }

  #setUnplugged(isUnplugged: boolean): void {
    const { own } = this.#street;
    for (const { role, unitId } of own.household.meters)
      if (role === "consumption")
        this.#lines.get(own)?.setFault(unitId, { kind: isUnplugged ? "silent" : "none" });
    this.#isUnplugged = isUnplugged;
  }

  async #startGateway(place: GatewayPlace): Promise<void> {
    const agent = await this.#startAgent(join(place.directory, CONFIG_FILE_NAME), place.household.name);
    agent.done.catch((error: unknown) => this.#failed.abort(error));
    this.#agents.set(place, agent);
  }

  async #stopDso(): Promise<void> {
    const dso = (await this.#client().status()).office?.dsoName;
    for (const [place, agent] of this.#agents) {
      if (place.household.name !== dso) continue;
      this.#agents.delete(place);
      await agent.stop();
    }
  }

  /**
   * A new term begins without ballots, so the next election could choose the visitor's gateway, and "Stop the DSO"
   * would then stop the dashboard. The neighbours therefore vote for each other again, in the first block of each term.
   */
  async #castBallots(): Promise<void> {
    const neighbours = [...this.#agents.keys()].filter((place) => place !== this.#street.own);
    for (const [index, { socketPath }] of neighbours.entries()) {
      const candidate = neighbours.at(index - 1)?.household.name ?? null;
      // A gateway that has just started may refuse. The others' ballots are enough.
      await agentClient(socketPath)
        .castBallot({ candidate })
        .catch((error) => isAgentError(error) || Promise.reject(error));
    }
  }

  async #skipIfDue(): Promise<void> {
    const agent = this.#client();
    const { settlement, voters, office } = await agent.status();
    this.#dso = office?.dsoName ?? "";
    if (settlement.unsettledIntervals > 0 || voters.connected < this.#agents.size) return;

    if (this.#skipsLeft === 0 && this.#skipsForGap > 0) {
      const hasGap = (await agent.charter()).members.some(({ openGaps = [] }) => openGaps.length > 0);
      this.#skipsForGap = hasGap ? this.#skipsForGap - 1 : 0;
      this.#skipsLeft = hasGap ? 1 : 0;
    }

    // The last skip is settled, so the visitor now gets time to look at its result.
    if (this.#isSkipping && this.#skipsLeft === 0) {
      this.#pace.restart(monotonicMs(), this.narrator.action !== null);
      await this.narrator.finish(agent);
    }

    const { changes } = await agent.changes();
    const { policies, nextInterval } = await agent.policies();
    this.#isSkipping =
      this.#skipsLeft > 0 ||
      this.#pace.leftMs(monotonicMs()) === 0 ||
      changes.some(({ state }) => state === "waiting") ||
      policies.some(({ from }) => from > nextInterval && from <= nextInterval + PRICES_WITHIN);
    this.#skipsLeft = Math.max(0, this.#skipsLeft - 1);
    if (!this.#isSkipping) return;

    // A term also ends by itself, after a simulated day.
    if ((await agent.dso()).candidates.some(({ place }) => place === "term-over")) await this.#castBallots();
    await this.endInterval();
  }

  /** Skips to the next boundary, and then past the grace period for readings. */
  async endInterval(): Promise<void> {
    // If an interval has just ended by itself, it is not settled yet and no further one is needed.
    const running = intervalAt(unixMs(this.clock.nowMs() - graceMs(INTERVAL_MS)), INTERVAL_MS);
    const endMs = intervalEndMs(running, INTERVAL_MS);
    this.clock.skipTo(endMs);
    await pause(READING_MS, this.#ending);
    this.clock.skipTo(endMs + graceMs(INTERVAL_MS));
  }

  #stopped(): GatewayPlace | undefined {
    return this.#street.places.find((place) => !this.#agents.has(place));
  }

  /** Returns a client of the visitor's gateway, or of a neighbour's while that one is stopped. */
  #client() {
    const { places, own } = this.#street;
    return agentClient((places.find((place) => this.#agents.has(place)) ?? own).socketPath);
  }
}
