/**
 * Runs the gateways of the playable street. Their clock skips to the end of an interval after a button, while a change
 * waits, and at a steady pace while a visitor watches.
 */

import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { SimulatedLine } from "../../../drivers/simulator/simulatedLine.ts";
import { agentClient } from "../../adapters/http/client.ts";
import type { LocalApi } from "../../api/endpoints.ts";
import { monotonicMs } from "../../base/timers.ts";
import { Turns } from "../../base/turns.ts";
import type { RunningAgent } from "../../cli/shared/dependencies.ts";
import { pause } from "../../cli/shared/terminal/terminal.ts";
import { CONFIG_FILE_NAME } from "../../config/settings/configPath.ts";
import { renderConfig } from "../../config/settings/template.ts";
import { isAgentError } from "../../core/errors.ts";
import type { Logger } from "../../ports/logger.ts";
import type { DemoAction, DemoView } from "../../web/demo/demoRoutes.ts";
import type { GatewayPlace } from "../street/setup.ts";
import { INTERVAL_MS } from "./calendar.ts";
import type { PlayableStreet } from "./history.ts";
import { homeConfig, startHomeLine, unpluggedMeter } from "./homeMeters.ts";
import { IntervalEnd } from "./intervalEnd.ts";
import { Narrator } from "./narrator.ts";
import { Network } from "./network.ts";
import { Pace } from "./pace.ts";
import { SkippingClock } from "./skippingClock.ts";

const POLL_MS = { skipping: 250, otherwise: 1_000 } as const;
/** The clock skips at most this many intervals for the same changes, and to new prices that start within them. */
const SKIPS_FOR_CHANGES = 4;
/**
 * The intervals that each button ends. After a gap, a gateway needs two boundaries for its next reading, and one more
 * block settles the gap. An outage of the internet lasts long enough for its trades to be worth some cents.
 */
const SKIPS: Readonly<Record<DemoAction, number>> = {
  "next-interval": 1,
  cheat: 1,
  "unplug-meter": 1,
  "plug-meter": 3,
  "stop-dso": 1,
  "start-gateway": 3,
  "cut-internet": 3,
  "restore-internet": 1,
};

type StartAgent = (configFile: string, name: string) => Promise<RunningAgent>;

/** Owns the clock, the agents and the simulated buses. */
export class LiveStreet {
  readonly clock: SkippingClock;
  readonly narrator: Narrator;
  readonly network = new Network();
  readonly #pace = new Pace();
  readonly #intervalEnd: IntervalEnd;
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
  /** The changes that waited at the last check, and the number of skips for them. */
  #awaited = { changes: "", skips: 0 };

  constructor(street: PlayableStreet, startAgent: StartAgent, stopping: AbortSignal) {
    // The gateways start within the history's last interval, so that they measure all of the next one.
    this.clock = new SkippingClock((street.calendar.live - 0.5) * INTERVAL_MS);
    this.narrator = new Narrator(street);
    this.#street = street;
    this.#startAgent = startAgent;
    this.#ending = AbortSignal.any([stopping, this.#failed.signal]);
    this.#intervalEnd = new IntervalEnd({
      clock: this.clock,
      network: this.network,
      running: () => new Map([...this.#agents.keys()].map((one) => [one.household.name, clientOf(one)])),
      stopping: this.#ending,
    });
  }

  /** Returns a logger for a gateway, from which the demo also learns what that gateway has done. */
  listenTo(gateway: string, logger: Logger): Logger {
    const noting =
      (level: "info" | "warn"): Logger["info"] =>
      (event, fields = {}) => {
        this.#intervalEnd.note({ gateway, event, fields });
        this.narrator.note({ gateway, event, fields });
        logger[level](event, fields);
      };
    return { ...logger, info: noting("info"), warn: noting("warn") };
  }

  async start(): Promise<void> {
    const { places, own, calendar } = this.#street;
    for (const place of places) {
      const line = await startHomeLine(place.household, calendar, this.clock.nowMs);
      this.#lines.set(place, line);
      const config = homeConfig(place, line.path, place === own);
      await writeFile(join(place.directory, CONFIG_FILE_NAME), renderConfig(config));
      await this.#startGateway(place);
    }
  }

  /** Ends the history's last interval, at whose end the gateways begin to meter. */
  async endHistory(): Promise<void> {
    while (!this.#ending.aborted && !(await this.#intervalEnd.isReady().catch(unanswered)))
      await pause(POLL_MS.skipping, this.#ending);
    await this.#intervalEnd.end(null);
  }

  /** Skips intervals whenever that is due, until the demo is stopped. Throws the failure of an agent. */
  async run(): Promise<void> {
    while (!this.#ending.aborted) {
      await this.#turns.take(() => this.#skipIfDue()).catch(unanswered);
      await pause(this.#isSkipping ? POLL_MS.skipping : POLL_MS.otherwise, this.#ending);
    }
    this.#failed.signal.throwIfAborted();
  }

  async stop(): Promise<void> {
    await this.#turns.ended();
    // An agent may need its timers to stop.
    this.clock.runUntil(Number.POSITIVE_INFINITY);
    await Promise.allSettled([...this.#agents.values()].map((agent) => agent.stop()));
    await Promise.all([...this.#lines.values()].map((line) => line.stop()));
  }

  view(): DemoView {
    const leftMs = this.#pace.leftMs(monotonicMs());
    const stopped = this.#stopped()?.household.name ?? null;
    return {
      dso: this.#dso,
      stopped,
      withoutInternet: stopped === null ? this.network.offline : null,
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

  /** A button that the panel no longer offers, as from a second tab, has no effect. */
  act(action: DemoAction): Promise<void> {
    return this.#turns.take(async () => {
      if (!this.#isOffered(action)) return;

      const { ledger, office } = await clientOf(this.#asked()).status();

      // The story must end even if its cause fails, because the panel disables its buttons until then.
      this.narrator.begin(action, ledger.height);
      this.#skipsLeft = Math.max(this.#skipsLeft, SKIPS[action]);
      this.#isSkipping = true;

      await this.#cause(action, office?.dsoName);
      if (action === "stop-dso" || action === "cheat") await this.#castBallots();
    });
  }

  #isOffered(action: DemoAction): boolean {
    const { stopped, withoutInternet, isUnplugged } = this.view();
    // A street of four would lose its quorum with a second gateway offline.
    if (action === "stop-dso" || action === "cut-internet") return this.network.offline === null;
    if (action === "start-gateway") return stopped !== null;
    if (action === "restore-internet") return withoutInternet !== null;
    return action !== (isUnplugged ? "unplug-meter" : "plug-meter");
  }

  async #cause(action: DemoAction, dso: string | undefined): Promise<void> {
    const { places } = this.#street;
    switch (action) {
      case "next-interval":
        return;
      case "cheat":
        return this.narrator.cheat.arm();
      case "unplug-meter":
      case "plug-meter":
        return this.#setUnplugged(action === "unplug-meter");
      case "stop-dso":
        return this.#stopGateway(places.find(({ household }) => household.name === dso));
      case "start-gateway":
        await this.#startGateway(this.#stopped());
        return this.network.setOffline(null);
      case "cut-internet": {
        // The visitor's home is the first, and "Stop the DSO" already shows a street without its DSO.
        const neighbour = places.findLast(({ household }) => household.name !== dso);
        return this.network.setOffline(neighbour?.household.name ?? null);
      }
      case "restore-internet":
        return this.network.setOffline(null);
      default:
        return action satisfies never;
    }
  }

  #setUnplugged(isUnplugged: boolean): void {
    const { own } = this.#street;
    this.#lines.get(own)?.setFault(unpluggedMeter(own.household), { kind: isUnplugged ? "silent" : "none" });
    this.#isUnplugged = isUnplugged;
  }

  async #startGateway(place: GatewayPlace | undefined): Promise<void> {
    if (place === undefined) return;
    const agent = await this.#startAgent(join(place.directory, CONFIG_FILE_NAME), place.household.name);
    agent.done.catch((error: unknown) => this.#failed.abort(error));
    this.#agents.set(place, agent);
  }

  async #stopGateway(place: GatewayPlace | undefined): Promise<void> {
    if (place === undefined) return;
    const agent = this.#agents.get(place);
    this.#agents.delete(place);
    this.network.setOffline(place.household.name);
    await agent?.stop();
  }

  /**
   * A new term begins without ballots, so the next election could choose the visitor's gateway, and "Stop the DSO"
   * would then stop the dashboard. The neighbours therefore vote for each other again, in the first block of each term.
   */
  async #castBallots(): Promise<void> {
    const neighbours = this.#online().filter((place) => place !== this.#street.own);
    for (const [index, place] of neighbours.entries()) {
      const candidate = neighbours.at(index - 1)?.household.name ?? null;
      // A gateway that has just started may refuse. The others' ballots are enough.
      await clientOf(place).castBallot({ candidate }).catch(unanswered);
    }
  }

  async #skipIfDue(): Promise<void> {
    const agent = clientOf(this.#asked());
    const { settlement, office } = await agent.status();
    this.#dso = office?.dsoName ?? "";

    // The last skip is settled, so the visitor now gets time to look at its result.
    if (this.#isSkipping && this.#skipsLeft === 0 && settlement.unsettledIntervals === 0) {
      const isAfterButton = this.narrator.action !== null;
      await this.narrator.finish(this.#asked());
      this.#pace.restart(monotonicMs(), isAfterButton);
      this.#isSkipping = false;
    }

    if (this.#skipsLeft === 0 && (await this.#isSkipDue(agent))) {
      this.#skipsLeft = 1;
      this.#isSkipping = true;
    }

    if (this.#skipsLeft > 0 && (await this.#intervalEnd.isReady())) await this.#skip(agent);
  }

  async #isSkipDue(agent: LocalApi): Promise<boolean> {
    if (this.clock.isStanding) return true;
    if (this.#isSkipping) return false;
    if (this.#pace.leftMs(monotonicMs()) === 0) return true;

    const { changes } = await agent.changes();
    const { policies, nextInterval } = await agent.policies();
    const awaited = [
      ...changes.filter(({ state }) => state === "waiting").map(({ id }) => id),
      ...policies
        .map(({ from }) => from)
        .filter((at) => at > nextInterval && at <= nextInterval + SKIPS_FOR_CHANGES),
    ].join();

    // A change may wait for something that no skip brings, and the clock must then not run away.
    const skips = awaited === this.#awaited.changes ? this.#awaited.skips + 1 : 1;
    this.#awaited = { changes: awaited, skips };
    return awaited !== "" && skips <= SKIPS_FOR_CHANGES;
  }

  async #skip(agent: LocalApi): Promise<void> {
    const { ledger } = await agent.status();
    const { candidates } = await agent.dso();
    // A term also ends by itself, after a simulated day.
    if (candidates.some(({ place }) => place === "term-over")) await this.#castBallots();

    const due = { height: ledger.height + 1, candidates: candidates.map(({ name }) => name) };
    this.narrator.expect(due);
    await this.#intervalEnd.end(due);
    this.#skipsLeft -= 1;
  }

  #stopped(): GatewayPlace | undefined {
    return this.#street.places.find((place) => !this.#agents.has(place));
  }

  #online(): readonly GatewayPlace[] {
    return this.#street.places.filter(({ household }) => household.name !== this.network.offline);
  }

  /** Returns the gateway that the demo asks. It is the visitor's, or a neighbour's while that one is stopped. */
  #asked(): GatewayPlace {
    return this.#online()[0] ?? this.#street.own;
  }
}

function clientOf({ socketPath }: GatewayPlace): LocalApi {
  return agentClient(socketPath);
}

/** An agent does not answer while it restarts with new settings. */
function unanswered(error: unknown): false {
  if (!isAgentError(error)) throw error;
  return false;
}
