/** One run: the gateways, network, disks and clocks of a scenario, and the checkers that verify it. */
import type { InstanceOutput, InstanceState } from "../../../agent/core/consensus/instanceState.ts";
import { intervalStartMs } from "../../../agent/core/metering/interval.ts";
import { Adversary } from "./adversary.ts";
import { Checkers } from "./checkers.ts";
import { type Counts, noCounts } from "./counts.ts";
import { type Draw, drawFor } from "./draw.ts";
import { Gateway } from "./gateway.ts";
import type { GatewayWorld } from "./gatewayWorld.ts";
import { Households } from "./households.ts";
import { SimNetwork } from "./network.ts";
import { Power } from "./power.ts";
import type { Scenario } from "./scenario.ts";
import { SimSchedule } from "./schedule.ts";
import { SimRecovery } from "./simRecovery.ts";
import { SimSync } from "./simSync.ts";
import { SimWishes } from "./simWishes.ts";
import { FIRST_INTERVAL, type SimMember, type SimStreet, simStreet } from "./street.ts";
import { Timeline } from "./timeline.ts";
import { Traffic } from "./traffic.ts";

export const SYNCS_PER_INTERVAL = 4;
const NOBODY_REKEYED = { rekeyed: null, retiresAtMs: null };

/** The complete state of one run. */
export class World {
  readonly scenario: Scenario;
  readonly street: SimStreet;
  readonly gateways: readonly Gateway[];
  readonly timeline = new Timeline();
  readonly checkers: Checkers;
  readonly counts: Counts = noCounts();
  readonly #sync: SimSync;
  readonly #schedule = new SimSchedule();
  readonly #network: SimNetwork;
  readonly #traffic: Traffic;
  /** Set only in mode "recovery". */
  readonly recovery: SimRecovery | null;
  readonly #memberOf: readonly number[];
  /** All key holders: the members in the genesis, and those that wait for admission. */
  readonly #keyHolders: readonly SimMember[];
  readonly #households: Households;
  readonly #power: Power;
  readonly #startMs: number;
  readonly #draw: Draw;

  constructor(scenario: Scenario) {
    const { seed, gridMode: mode, liars, roster } = scenario;
    this.scenario = scenario;
    this.street = simStreet({ ...scenario, ...roster, mode });
    this.#keyHolders = [...this.street.members, ...this.street.outsiders];
    this.#draw = drawFor(seed, "world");
    this.#startMs = intervalStartMs(FIRST_INTERVAL, scenario.intervalMs) - scenario.intervalMs / 10;
    this.checkers = new Checkers({
      scenario,
      street: this.street,
      counts: this.counts,
      startMs: this.#startMs,
      nowMs: () => this.nowMs,
      gateways: () => this.gateways,
      memberOf: (gateway) => this.#member(gateway),
    });
    const adversaries = new Map(
      liars.map(({ member, lies }) => [
        member,
        new Adversary(this.street, lies, drawFor(seed, `liar ${member}`)),
      ]),
    );
    this.#households = new Households(scenario, this.#startMs, this.counts);
    this.#power = this.#newPower();
    this.#network = new SimNetwork(scenario, drawFor(seed, "network"));
    this.recovery = this.#newRecovery();
    this.#traffic = this.#newTraffic(adversaries);
    const twins = liars.filter((liar) => liar.hasTwin).map(({ member }) => member);
    this.#memberOf = [...this.#keyHolders.map((_, index) => index), ...twins];
    this.gateways = this.#memberOf.map((member, place) => this.#newGateway(member, place));
    this.#sync = this.#newSync(adversaries);
  }

  get nowMs(): number {
    return this.#schedule.nowMs;
  }

  /** Schedules the start of the run, without running any event. */
  begin(): void {
    for (const gateway of this.gateways) this.after(this.#draw.within(0, 50), () => gateway.boot());
    for (const crash of this.scenario.crashes)
      for (const member of crash.members) this.after(crash.atMs, () => this.#power.cut(member, crash));
    for (const { atMs, member, offsetMs } of this.scenario.clockSteps)
      this.after(atMs, () => this.setClock(member, offsetMs));
    this.#sync.start();
    this.#newWishes().start();
    this.recovery?.start();
    const { rekeyed, retiresAtMs } = this.scenario.roster ?? NOBODY_REKEYED;
    if (rekeyed !== null && retiresAtMs !== null)
      this.after(retiresAtMs, () => this.#power.retire(this.gateways[rekeyed]!));
  }

  /**
   * Runs until a violation occurs, `isDone` returns true, or the time reaches `untilMs`.
   * @returns true if the condition was met
   */
  runUntil(untilMs: number, isDone: () => boolean = () => false): boolean {
    while (!this.checkers.hasFault && this.nowMs < untilMs) {
      if (isDone()) return true;
      if (!this.#schedule.step()) break;
    }
    return isDone();
  }

  after(delayMs: number, run: () => void): void {
    this.#schedule.after(delayMs, run);
  }

  setClock(member: number, offsetMs: number): void {
    for (const gateway of this.gateways) {
      if (this.#member(gateway) !== member) continue;
      gateway.clockOffsetMs = offsetMs;
      gateway.mostClockOffsetMs = Math.max(gateway.mostClockOffsetMs, Math.abs(offsetMs));
      this.word(gateway, `clock is ${offsetMs} ms off`);
    }
  }

  /** Ends the faults. All links work, and every gateway that is not permanently lost runs with a correct clock. */
  heal(): void {
    this.#network.heal();
    this.#power.heal();
    for (const gateway of this.gateways) {
      if (gateway.clockOffsetMs !== 0) this.setClock(gateway.options.place, 0);
      if (this.isGone(gateway)) this.#power.switchOff(gateway);
      else if (!gateway.isUp) gateway.boot();
    }
    this.checkers.healed();
  }

  /** Returns true if the gateway does not return when the faults end. */
  isGone(gateway: Gateway): boolean {
    return this.#power.isGone(gateway) || this.#member(gateway) === this.scenario.straggle?.gone;
  }

  /** Returns true if the gateway is a member once all changes so far have taken effect. */
  isMember({ options: { member } }: Gateway): boolean {
    return this.checkers.roster.newest.members.has(member.id);
  }

  word(gateway: Gateway, word: string): void {
    this.timeline.note(this.nowMs, gateway.options.name, { kind: "word", word });
  }

  #newGateway(member: number, place: number): Gateway {
    const { hasFsync = true, fsyncMs, hasReturns: asksBack } = this.scenario;
    const simMember = this.#keyHolders[member]!;
    const isTwin = place >= this.#keyHolders.length;
    const household = this.#households[isTwin ? "another" : "of"](simMember, member);
    const world: GatewayWorld = {
      street: this.street,
      fsyncMs,
      trueMs: () => this.#startMs + this.nowMs,
      after: (delayMs, run) => this.after(delayMs, run),
      publish: (from, said, wire) => {
        this.#traffic.publish(from, said, wire);
        this.recovery?.sawSaid(from, said);
      },
      onBoot: (at) => this.checkers.sawBoot(at),
      onDurable: (at, said) => this.checkers.sawSaid(at, said),
      onHeard: (at, message) => this.#traffic.heard(at, message),
      onDecision: (at, certificate, entry) => {
        this.word(
          at,
          `decides ${certificate.height}/${certificate.round} ${certificate.blockHash.slice(0, 8)}`,
        );
        this.checkers.sawDecision(at, certificate, entry);
        this.recovery?.sawDecision(at);
      },
      onAdopted: (at, entry) => {
        this.word(at, `adopts ${entry.height} ${entry.blockHash.slice(0, 8)}`);
        this.checkers.sawAdopted(at, entry);
      },
      onOutput: (at, output, before) => this.#output(at, output, before),
      onApplied: (at, input, outputs, instance) => this.checkers.sawApplied(at, input, outputs, instance),
      onTimer: (at, timeoutMs) => this.checkers.sawTimer(at, timeoutMs),
      isBehind: (at) => this.#isBehind(at),
      onMissing: (at) => this.#sync.pull(at),
      isLinked: (at, id) => this.#sync.isLinked(at, id),
      onBacklog: (at, backlog) => this.#sync.noteBacklog(at, backlog),
      onContradiction: (at, signed) => this.checkers.sawContradiction(at, signed),
      onRejoin: (at, height) => this.checkers.sawRejoin(at, height),
      onFault: (fault) => this.checkers.fault(fault),
    };
    const name = simMember.name + (isTwin ? "'" : "");
    const isSound = !this.scenario.liars.some((liar) => liar.member === member);
    return new Gateway({ name, place, member: simMember, isSound, household, hasFsync, asksBack }, world);
  }

  #newTraffic(adversaries: ReadonlyMap<number, Adversary>): Traffic {
    const { scenario, timeline, checkers, counts } = this;
    return new Traffic({
      scenario,
      gateways: () => this.gateways,
      memberOf: (gateway) => this.#member(gateway),
      twinOf: (gateway) => this.#twinOf(gateway),
      adversaries,
      network: this.#network,
      isSevered: () => this.recovery?.isSevered === true,
      draw: this.#draw,
      timeline,
      checkers,
      counts,
      nowMs: () => this.nowMs,
      after: (delayMs, run) => this.after(delayMs, run),
    });
  }

  #newPower(): Power {
    return new Power({
      gateways: () => this.gateways,
      memberOf: (gateway) => this.#member(gateway),
      draw: this.#draw,
      counts: this.counts,
      after: (delayMs, run) => this.after(delayMs, run),
      word: (gateway, what) => this.word(gateway, what),
    });
  }

  #newRecovery(): SimRecovery | null {
    const { scenario, street, checkers } = this;
    const { seed, intervalMs, recovery: plan } = scenario;
    if (plan === null) return null;
    return new SimRecovery({
      plan,
      street,
      intervalMs,
      gateways: () => this.gateways,
      draw: drawFor(seed, "recovery"),
      nowMs: () => this.nowMs,
      after: (delayMs, run) => this.after(delayMs, run),
      word: (gateway, what) => this.word(gateway, what),
      lose: (gateway) => this.#power.lose(gateway),
      watch: checkers.epochs,
      onEpoch: (context) => checkers.sawEpoch(context),
    });
  }

  #newSync(adversaries: ReadonlyMap<number, Adversary>): SimSync {
    return new SimSync({
      gateways: this.gateways,
      everyMs: this.scenario.intervalMs / SYNCS_PER_INTERVAL,
      delayMs: (from, to) => this.#traffic.delayMs(from, to),
      isCut: (from, to) => this.#traffic.isCut(from, to),
      after: (delayMs, run) => this.after(delayMs, run),
      uncertified: (from) => adversaries.get(this.#member(from))?.uncertified(from),
      carry: (from, to, said, wire) => this.#traffic.carry(from, to, said, wire),
    });
  }

  #newWishes(): SimWishes {
    const { scenario, street, gateways } = this;
    return new SimWishes({
      scenario,
      street,
      gateways,
      memberOf: (gateway) => this.#member(gateway),
      draw: this.#draw,
      after: (delayMs, run) => this.after(delayMs, run),
      word: (gateway, what) => this.word(gateway, what),
    });
  }

  #isBehind(at: Gateway): boolean {
    const { height } = at.life.ledger.state;
    return this.gateways.some(
      (other) => other.isUp && other.life.ledger.state.height > height && !this.#traffic.isCut(other, at),
    );
  }

  #member(gateway: Gateway): number {
    return this.#memberOf[gateway.options.place]!;
  }

  #twinOf({ options: { place } }: Gateway): "original" | "twin" | null {
    const member = this.#memberOf[place];
    if (this.#memberOf.filter((other) => other === member).length === 1) return null;
    return place < this.#keyHolders.length ? "original" : "twin";
  }

  #output(at: Gateway, output: InstanceOutput, before: InstanceState): void {
    this.checkers.sawOutput(at, output, before);
    const { counts } = this;
    counts.highestRound = Math.max(
      counts.highestRound,
      at.isUp && at.options.isSound ? at.life.consensus.instance.round : 0,
    );
    if (output.kind === "need-body") this.#sync.fetchBody(at, output.blockHash);
    if (output.kind === "equivocation") counts.equivocations += 1;
    if (output.kind !== "recall") return;
    counts.recalls += 1;
    this.word(
      at,
      `leaves ${output.fromRound} for ${output.toRound}: ${output.reason} ${output.detail ?? ""}`,
    );
  }
}
