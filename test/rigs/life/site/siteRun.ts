/** Runs the real agent in a simulated building through the incidents of a plan, and records what it does. */

import { memoryStatements } from "../../../support/fakes/memoryStatements.ts";
import { MemoryRelay } from "../../site/disconnectionChecks.ts";
import { MemorySite } from "../../site/memorySite.ts";
import { FOLLOWED_STEP_MS, KEEP_DAYS } from "./bounds.ts";
import { Building } from "./building.ts";
import type { Incident } from "./incidents.ts";
import { InstalledMeter } from "./installedMeter.ts";
import { LedgerReader } from "./ledgerReader.ts";
import { genesisOf, Manager } from "./manager.ts";
import { type Plan, SETUP_MS } from "./plan.ts";
import type { Records, Sighting } from "./records.ts";
import { DAY_MS, HOUR_MS, MINUTE_MS, QUARTER_MS } from "./time.ts";
import { silencesOf, Truth } from "./truth.ts";

type Action = { readonly atMs: number; readonly act: () => unknown };

/** Around each boundary every timer runs on time. In between, the agent only waits, and the clock skips ahead. */
const BOUNDARY = { beforeMs: 10_000, afterMs: 35_000 } as const;

/** After a start or a clock step, every timer runs on time for this long. */
const WATCH_MS = 2 * MINUTE_MS;

/**
 * A ledger that runs far ahead is costly to simulate. The run goes on for one attempt at pruning, and ends sooner if
 * the ledger leads by twice the retention time.
 */
const RUNAWAY = { forMs: 65_000, mostLeadMs: 2 * KEEP_DAYS * DAY_MS } as const;

const SLICE_MS = 5_000;

export async function runPlan(plan: Plan): Promise<{ readonly truth: Truth; readonly records: Records }> {
  const run = new SiteRun(plan);
  const records = await run.run();
  return { truth: new Truth(plan, run.building), records };
}

class SiteRun {
  readonly building: Building;
  readonly #plan: Plan;
  readonly #site: MemorySite;
  readonly #meters: ReadonlyMap<string, InstalledMeter>;
  readonly #relays: readonly MemoryRelay[];
  readonly #manager: Manager;
  readonly #reader: LedgerReader;
  readonly #sightings: Sighting[] = [];
  readonly #firstMs: number;
  #endMs: number;
  #watchUntilMs = 0;

  constructor(plan: Plan) {
    this.#plan = plan;
    this.#firstMs = plan.startMs - SETUP_MS - QUARTER_MS / 2;
    this.#endMs = plan.endMs + QUARTER_MS / 2;
    const names = plan.connections.map(({ name }) => name);
    this.#relays = plan.connections
      .filter(({ kind }) => kind === "flat")
      .map(({ name }) => new MemoryRelay(name));
    this.building = new Building(plan, plan.startMs - DAY_MS, (flat) => this.#cut().includes(flat));
    const meters = plan.connections.map(
      (one) => new InstalledMeter(one, this.building, silencesOf(plan, one.name), () => this.#nowMs),
    );
    this.#meters = new Map(meters.map((meter) => [meter.name, meter]));
    this.#site = new MemorySite(meters, genesisOf(plan));
    this.#site.switches = this.#relays;
    const { store } = this.#site.gateways.gateway.disks;
    store.statements = memoryStatements();
    this.#manager = new Manager(this.#site);
    this.#reader = new LedgerReader(store, names);
  }

  async run(): Promise<Records> {
    const site = this.#site;
    await site.start("gateway");
    for (const { atMs, act } of this.#actions().toSorted((one, other) => one.atMs - other.atMs)) {
      await this.#passUntil(atMs);
      if (this.#nowMs >= this.#endMs) break;
      await act();
    }
    await this.#passUntil(this.#endMs);
    if (site.agent === null) await site.start("gateway");
    const books = this.#reader.books(site.agent!.ledger.state);
    site.cutPower("gateway");
    const failures = [...site.faults.map(String), ...this.#manager.refusals, ...this.#reader.refusals];
    return { books, sightings: this.#sightings, failures, lost: this.#manager.lost, endMs: this.#endMs };
  }

  /** The true time. The monotonic clock of the simulation is never wrong. */
  get #nowMs(): number {
    return this.#firstMs + this.#site.clock.monotonicMs();
  }

  #cut(): readonly string[] {
    return this.#relays.filter(({ isOff }) => isOff).map(({ point }) => point);
  }

  #actions(): readonly Action[] {
    const { startMs, moves, payments, incidents } = this.#plan;
    const manager = this.#manager;
    return [
      { atMs: startMs - SETUP_MS, act: () => manager.listPoints() },
      ...moves.map((move) => ({
        atMs: Math.max(startMs - HOUR_MS, move.atMs - 7 * DAY_MS),
        act: () => manager.tellMove(move, null),
      })),
      ...moves
        .filter(({ isRegisterRead }) => isRegisterRead)
        .map((move) => ({
          atMs: move.atMs,
          act: () => manager.tellMove(move, this.#meters.get(move.flat)!.importWh),
        })),
      ...payments.map((payment) => ({ atMs: payment.atMs, act: () => manager.book(payment) })),
      ...incidents.flatMap((incident) => this.#actionsOf(incident)),
    ];
  }

  #actionsOf(incident: Incident): readonly Action[] {
    const first = incident.fromMs;
    const last = incident.toMs;
    switch (incident.kind) {
      case "power-cut":
        return [
          { atMs: first, act: () => this.#cutPower(incident.cause === "shutdown") },
          // A clock that is wrong at the start is set at `last`, before the agent starts.
          { atMs: last + 1, act: () => this.#start() },
        ];
      case "wrong-clock":
        return [
          { atMs: first, act: () => this.#setClock(incident.offsetMs, incident.isTrusted) },
          { atMs: last, act: () => this.#setClock(0, true) },
        ];
      case "swap": {
        const startWh = last % 2 === 0 ? 0 : 9_000_000;
        return [{ atMs: last, act: () => this.#manager.swap(this.#meters.get(incident.meter)!, startWh) }];
      }
      case "retire-main":
        return [{ atMs: first, act: () => this.#manager.retireMain() }];
      case "silence":
      case "move":
        return [];
      default:
        return incident satisfies never;
    }
  }

  /** The relays are fed from the gateway's supply, so they drop out with it. */
  async #cutPower(isShutdown: boolean): Promise<void> {
    if (isShutdown) await this.#site.agent?.stop();
    this.#site.cutPower("gateway");
    for (const relay of this.#relays) relay.isOff = false;
  }

  async #start(): Promise<void> {
    await this.#site.start("gateway");
    await this.#manager.handInWaiting();
    this.#watchUntilMs = this.#nowMs + WATCH_MS;
  }

  #setClock(offsetMs: number, isTrusted: boolean): void {
    const { clock } = this.#site;
    clock.stepWall(this.#nowMs + offsetMs - clock.nowMs());
    clock.setTrust(isTrusted ? "synchronised" : "unsynchronised");
    this.#watchUntilMs = this.#nowMs + WATCH_MS;
  }

  async #passUntil(untilMs: number): Promise<void> {
    const { clock } = this.#site;
    for (let nowMs = this.#nowMs; nowMs < Math.min(untilMs, this.#endMs); nowMs = this.#nowMs) {
      const isClockRight = clock.nowMs() === nowMs;
      const leftMs = Math.min(untilMs, this.#endMs) - nowMs;
      const { forMs, isSkipped, isMiddle } = stretchAt(nowMs);
      if (!isClockRight || nowMs < this.#watchUntilMs) await clock.advance(Math.min(leftMs, SLICE_MS));
      else if (isSkipped) clock.leapTo(nowMs + Math.min(leftMs, forMs));
      else await clock.advance(Math.min(leftMs, forMs));
      if (isMiddle && isClockRight) await this.#manager.sign();
      this.#look(isMiddle);
    }
  }

  #look(isMiddle: boolean): void {
    const atMs = this.#nowMs;
    const reader = this.#reader;
    this.building.totalAt("main", atMs);
    reader.readNewBlocks(atMs);
    const { closedUntilMs, prunedUntilMs } = reader;
    const last = this.#sightings.at(-1);
    if (isMiddle || last?.closedUntilMs !== closedUntilMs || last.prunedUntilMs !== prunedUntilMs)
      this.#sightings.push({ atMs, closedUntilMs, prunedUntilMs, cut: isMiddle ? this.#cut() : [] });
    if (closedUntilMs > atMs + FOLLOWED_STEP_MS) this.#endMs = Math.min(this.#endMs, atMs + RUNAWAY.forMs);
    if (closedUntilMs > atMs + RUNAWAY.mostLeadMs) this.#endMs = atMs;
  }
}

/** Returns how the time from `nowMs` on is passed. In the middle of an interval, overdue timers run. */
function stretchAt(nowMs: number): { forMs: number; isSkipped: boolean; isMiddle: boolean } {
  const middleMs = QUARTER_MS / 2;
  const ends = [BOUNDARY.afterMs, middleMs, middleMs + SLICE_MS, QUARTER_MS - BOUNDARY.beforeMs, QUARTER_MS];
  const at = ends.findIndex((endMs) => nowMs % QUARTER_MS < endMs);
  return { forMs: ends[at]! - (nowMs % QUARTER_MS), isSkipped: at % 2 === 1, isMiddle: at === 2 };
}
