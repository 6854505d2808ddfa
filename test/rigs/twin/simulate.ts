/** Runs a street with the production services through its incidents, while its treasurer issues bills. */
import { inspect } from "node:util";
import type { Bill } from "../../../agent/api/printed/bills.ts";
import { quorum } from "../../../agent/core/consensus/quorum.ts";
import type { Totals } from "../../../agent/core/ledger/state/memberState.ts";
import { readWire, type WireChannel } from "../../../agent/core/wire/envelope.ts";
import type { Transport } from "../../../agent/ports/transport.ts";
import { issueBills } from "../../support/accounts/issueBills.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { memoryClockNotes } from "../../support/fakes/memoryClockNotes.ts";
import { MemoryTreasuries } from "../../support/fakes/memoryTreasuries.ts";
import { wrappedTransport } from "../../support/fakes/wrappedTransport.ts";
import { memberNamed } from "../../support/ledger/chainBuilder.ts";
import { headStateOf } from "../../support/streets/agedStreet.ts";
import { lyingPeer } from "../../support/streets/lyingPeer.ts";
import { type Flow, TradingStreet } from "../../support/streets/tradingStreet.ts";
import { bidsOf, DAY_MS, flowOf, type Incident, MINUTE_MS, policiesOf, type StreetPlan } from "./plan.ts";

/** How long every timer runs on time after an incident begins or ends. */
const UNSKIPPED_MS = 2_000;
/** A street whose outboxes are not empty this many intervals after its last incident is stalled. */
const MOST_INTERVALS_AFTER = 100;
/** A catch-up reading is signed only after a block, so the outboxes must be empty for several intervals. */
const QUIET_INTERVALS = 3;

/** The doubts that an outage of more than 35 days may cause, or a meter that is silent or replaced. */
const GAP_CAUSES = ["unsettled-gap", "long-gap", "missing-counter", "own-use", "neighbour-meter"];

/** What a run leaves behind. The maps are by home. */
export type Outcome = {
  /** The issued bills, in the order of time. */
  readonly bills: ReadonlyMap<string, readonly Bill[]>;
  readonly totals: ReadonlyMap<string, Totals>;
  /** The true energy, without the times that the home's bills list as an unsettled gap. */
  readonly trueFlows: ReadonlyMap<string, Flow>;
  /** Agents that ended with an error, refused commands, and chains that differ. */
  readonly faults: readonly string[];
  readonly log: readonly string[];
};

type Step = { readonly atMs: number; readonly act: () => Promise<void> };

/** Runs a street. It is billed after half of its days, after all of them, and when everything has arrived. */
export function simulate(plan: StreetPlan, incidents: readonly Incident[]): Promise<Outcome> {
  return withTemporaryDirectory((directory) => new StreetRun(plan, incidents, directory).run());
}

class StreetRun {
  readonly #plan: StreetPlan;
  readonly #incidents: readonly Incident[];
  readonly #directory: string;
  readonly #trading: TradingStreet;
  readonly #active = new Set<Incident>();
  readonly #clockAheadMs: Record<string, number> = {};
  readonly #switchedOff = new Set<string>();
  /** The last register of the old meter of each swap that is not reported yet. */
  readonly #unreported = new Map<Incident & { kind: "meter-swap" }, number>();
  readonly #flows: (Flow & { readonly home: string; readonly interval: number })[] = [];
  readonly #bills: Bill[] = [];
  readonly #faults: string[] = [];
  #billedDays = 0;

  constructor(plan: StreetPlan, incidents: readonly Incident[], directory: string) {
    this.#plan = plan;
    this.#incidents = incidents;
    this.#directory = directory;
    const treasuries = new MemoryTreasuries(() => this.#trading.street);
    const files = new Map(plan.homes.map((home) => [home, lastingFiles()]));
    this.#trading = new TradingStreet({
      gateways: plan.homes.length,
      mode: plan.mode,
      intervalMs: plan.intervalMs,
      termMax: plan.termMax,
      skipsWaits: true,
      clockAheadMs: this.#clockAheadMs,
      policiesFrom: (first) => policiesOf(plan, first),
      bidsFrom: (first) => bidsOf(plan, first),
      flowOf: (home, interval) => this.#flow(home, interval),
      moreModules: (home) => ({ ...files.get(home), treasury: treasuries.of(home) }),
      wrapTransport: (home, transport) => this.#holdingBack(home, transport),
    });
    treasuries.directories.set(plan.treasurer, directory);
  }

  async run(): Promise<Outcome> {
    const trading = this.#trading;
    const { street } = trading;
    for (const { name, generation, consumption } of street.gateways) {
      generation.name(`${name}-1`);
      consumption.name(`${name}-2`);
    }
    await trading.start();

    for (const { atMs, act } of this.#steps()) {
      await trading.skipTo(atMs, this.#settling());
      await act();
    }

    await this.#awaitOutboxes();
    const lastDay = this.#dayAt(trading.nowMs) + 1;
    await trading.skipTo(this.#billingTimeOf(lastDay));
    await this.#bill(lastDay);
    await street.stop();
    return this.#outcome();
  }

  #steps(): readonly Step[] {
    const changes = this.#incidents.flatMap((incident) => [
      { atMs: incident.fromMs, act: () => this.#begin(incident) },
      { atMs: incident.toMs, act: () => this.#end(incident) },
    ]);
    const { days } = this.#plan;
    const bills = [Math.ceil(days / 2), days].map((day) => ({
      atMs: this.#billingTimeOf(day),
      act: () => this.#billIfSettled(day),
    }));
    return [...changes, ...bills].sort((one, other) => one.atMs - other.atMs);
  }

  #flow(home: string, interval: number): Flow {
    const wanted = flowOf(this.#plan, home, interval);
    const flow = this.#plan.obeysOrders ? this.#curtailed(wanted, home, interval) : wanted;
    this.#flows.push({ ...flow, home, interval });
    return flow;
  }

  #undoubtedFlow(home: string, bills: readonly Bill[]): Flow {
    const { firstInterval, intervalMs } = this.#trading.street.context.genesis;
    const gaps = bills
      .flatMap(({ doubts = [] }) => doubts)
      .flatMap(({ cause, times = [] }) => (cause === "unsettled-gap" ? times : []));
    const flows = this.#flows.filter((one) => {
      const atMs = (firstInterval + one.interval) * intervalMs;
      return one.home === home && !gaps.some(({ fromMs, toMs }) => fromMs <= atMs && atMs < toMs);
    });

    const total = (name: keyof Flow) => flows.reduce((sum, flow) => sum + flow[name], 0);
    return { generatedWh: total("generatedWh"), consumedWh: total("consumedWh") };
  }

  #curtailed({ generatedWh, consumedWh }: Flow, home: string, interval: number): Flow {
    const { context } = this.#trading.street;
    const { storeDisk } = this.#trading.street.gateway(home);
    const { id } = memberNamed(context, home);
    const orders = storeDisk.blocks.length === 0 ? [] : headStateOf(storeDisk).orders;
    const order = orders.find(
      (one) => one.member === id && one.interval === context.genesis.firstInterval + interval,
    );
    if (order === undefined) return { generatedWh, consumedWh };

    return order.kind === "generation"
      ? { consumedWh, generatedWh: Math.min(generatedWh, consumedWh + Number(order.maxExcess)) }
      : { generatedWh, consumedWh: Math.min(consumedWh, generatedWh + Number(order.maxDeficit)) };
  }

  async #begin(incident: Incident): Promise<void> {
    this.#active.add(incident);
    if (incident.kind === "meter-swap") {
      const meter = this.#trading.street.gateway(incident.home)[incident.role];
      meter.fail(null);
      const { activeEnergyImport, activeEnergyExport } = await meter.sample();
      this.#unreported.set(incident, Number(activeEnergyImport ?? activeEnergyExport));
      meter.set(BigInt(incident.startWh));
      meter.name(`${incident.home}-new`);
    }
    await this.#apply(incident.home);
  }

  async #end(incident: Incident): Promise<void> {
    this.#active.delete(incident);
    await this.#apply(incident.home);
  }

  /** Gives a home the state that follows from all its current incidents. */
  async #apply(home: string): Promise<void> {
    const { street } = this.#trading;
    const own = [...this.#active].filter((incident) => incident.home === home);
    street.hub.heal();
    street.hub.partition(this.#plan.homes.filter((one) => !this.#has(one, "offline")));
    this.#clockAheadMs[home] = own.find((incident) => incident.kind === "wrong-clock")?.aheadMs ?? 0;
    for (const role of ["generation", "consumption"] as const) {
      const isSilent = own.some((incident) => incident.kind === "silent-meter" && incident.role === role);
      street.gateway(home)[role].fail(isSilent ? "DRIVER_TIMEOUT" : null);
    }

    const isOff = this.#has(home, "switched-off");
    if (isOff && !this.#switchedOff.has(home)) {
      this.#switchedOff.add(home);
      street.cutPower(home);
    }
    if (!isOff && this.#switchedOff.delete(home)) await street.restart(home);
    await street.clock.advance(UNSKIPPED_MS);
    await this.#reportSwaps();
  }

  /** After `SWAP_NOT_NOW`, the installer repeats the report, as the manual says. */
  async #reportSwaps(): Promise<void> {
    for (const [swap, oldEndWh] of this.#unreported) {
      const { home } = swap;
      if (this.#switchedOff.has(home) || this.#active.has(swap)) continue;
      const taken = await this.#trading.street.gateway(home).agent.governance.swapMeter({
        role: swap.role,
        oldSerial: `${home}-${swap.role === "generation" ? 1 : 2}`,
        newSerial: `${home}-new`,
        oldEndWh: [oldEndWh],
        newStartWh: [swap.startWh],
      });
      if (taken.kind !== "accept" && taken.code === "SWAP_NOT_NOW") continue;
      this.#unreported.delete(swap);
      if (taken.kind !== "accept") this.#faults.push(`the swap of ${home} was refused with ${taken.code}`);
    }
  }

  /** Leaves the readings that a home holds back out of its messages, and its proposals, which would contain them. */
  #holdingBack(home: string, transport: Transport): Transport {
    const hold = this.#incidents.find((one) => one.kind === "holds-back" && one.home === home);
    if (hold?.kind !== "holds-back") return transport;

    const context = () => this.#trading.street.context;
    const isHeld = (channel: WireChannel, bytes: Uint8Array) => {
      const { roster, voters, genesis } = context();
      const read = readWire(channel, bytes, roster.chainId, () => voters.voters);
      if (!this.#active.has(hold) || read.kind !== "accept" || read.value.kind === "transaction")
        return false;
      if (read.value.kind === "vote") return read.value.message.kind === "proposal";
      const { member, interval } = read.value.signed.reading;
      return (
        roster.byId.get(member)?.name === home && hold.intervals.includes(interval - genesis.firstInterval)
      );
    };
    const quiet = wrappedTransport(transport, {
      publish: async (channel, bytes) => (isHeld(channel, bytes) ? 1 : transport.publish(channel, bytes)),
    });
    return lyingPeer(quiet, context, (answer) => ({
      ...answer,
      readings: answer.readings.filter((bytes) => !isHeld("readings", bytes)),
      votes: answer.votes.filter((bytes) => !isHeld("votes", bytes)),
    }));
  }

  #has(home: string, kind: Incident["kind"]): boolean {
    return [...this.#active].some((incident) => incident.home === home && incident.kind === kind);
  }

  /** Returns the gateways whose blocks are awaited. There are none unless a quorum is online with the right time. */
  #settling(): string[] {
    const { homes } = this.#plan;
    const hindrances = ["offline", "switched-off", "wrong-clock"] as const;
    const present = homes.filter((home) => !hindrances.some((kind) => this.#has(home, kind)));
    return present.length >= quorum(homes.length) ? present : [];
  }

  async #awaitOutboxes(): Promise<void> {
    const trading = this.#trading;
    const { intervalMs } = this.#plan;
    const waiting = () =>
      trading.street.gateways.filter(
        (one) => one.outboxDisk.pending.size + one.transactionDisk.pending.size > 0,
      );

    let quiet = 0;
    for (let passed = 0; quiet < QUIET_INTERVALS && passed < MOST_INTERVALS_AFTER; passed += 1) {
      await trading.skipTo((Math.floor(trading.nowMs / intervalMs) + 1.75) * intervalMs);
      await this.#reportSwaps();
      quiet = waiting().length + this.#unreported.size === 0 ? quiet + 1 : 0;
    }
    for (const { name } of waiting()) this.#faults.push(`the outbox of ${name} never became empty`);
    for (const { home } of this.#unreported.keys())
      this.#faults.push(`the swap of ${home} was never accepted`);
  }

  /** Days count from the midnight before the street's first interval. */
  #dayAt(atMs: number): number {
    return Math.floor((this.#startOfDayMs() + atMs) / DAY_MS);
  }

  /** The treasurer bills ten minutes after the midnight at which the period ends. */
  #billingTimeOf(day: number): number {
    return day * DAY_MS - this.#startOfDayMs() + 10 * MINUTE_MS;
  }

  #startOfDayMs(): number {
    return (this.#trading.street.genesis.body.firstInterval * this.#plan.intervalMs) % DAY_MS;
  }

  async #billIfSettled(day: number): Promise<void> {
    const settling = this.#settling();
    if (settling.includes(this.#plan.treasurer) && this.#trading.haveCaughtUp(settling))
      await this.#bill(day);
  }

  /** Bills every home for the time from the previous bill to that day. */
  async #bill(day: number): Promise<void> {
    const { street } = this.#trading;
    const firstMs = street.genesis.body.firstInterval * this.#plan.intervalMs;
    const dateOf = (days: number) => new Date(firstMs + days * DAY_MS).toISOString().slice(0, 10);
    try {
      const days = { from: dateOf(this.#billedDays), to: dateOf(day) };
      this.#bills.push(
        ...(await issueBills(street, this.#plan.treasurer, this.#directory, days, GAP_CAUSES)),
      );
      this.#billedDays = day;
    } catch (error) {
      this.#faults.push(`the bills until day ${day} were refused: ${inspect(error, { depth: 2 })}`);
    }
  }

  #outcome(): Outcome {
    const trading = this.#trading;
    const { members } = trading.stateAt(trading.height);
    const byHome = <T>(of: (home: string, id: string, place: number) => T) =>
      new Map(
        trading.street.context.roster.members.map(({ name, id }, place) => [name, of(name, id, place)]),
      );
    const accountOf = (home: string) =>
      this.#bills.find(({ figures }) => figures.stays[0]?.point === home)?.account;
    const billsOf = (home: string) => this.#bills.filter(({ account }) => account === accountOf(home));
    return {
      bills: byHome(billsOf),
      totals: byHome((_, id) => members.get(id)!.totals),
      trueFlows: byHome((home) => this.#undoubtedFlow(home, billsOf(home))),
      faults: [...new Set([...this.#faults, ...trading.faults()])],
      log: trading.log,
    };
  }
}

/** Returns the small files of a gateway, which outlast its restarts. */
function lastingFiles() {
  const file = () => {
    let kept: Uint8Array | null = null;
    const keep = async (bytes: Uint8Array) => {
      kept = bytes;
    };
    return { load: async () => kept, keep };
  };
  return {
    baselineStore: file(),
    counterSeriesStore: file(),
    meterRecordStore: file(),
    clockNotes: memoryClockNotes(),
  };
}
