/**
 * Homes with any meters, each with the product's metering, and one ledger that the product's rules compute. Nothing is
 * voted on or signed, so a week takes seconds. Every block and state is read back from its bytes.
 */
import * as assert from "uvu/assert";
import { mandateFor } from "../../../agent/core/consensus/mandate.ts";
import { assembleBlock } from "../../../agent/core/ledger/blocks/assemble.ts";
import { type Block, encodeBlock, readBlock } from "../../../agent/core/ledger/blocks/block.ts";
import { byMemberAndTime } from "../../../agent/core/ledger/settlement/lateSection.ts";
import {
  canNeverBeSettled,
  validateForSettlement,
} from "../../../agent/core/ledger/settlement/validateForSettlement.ts";
import {
  beginBlock,
  contextOfNext,
  genesisState,
  type LedgerContext,
  ledgerContext,
  seatingOf,
} from "../../../agent/core/ledger/state/context.ts";
import { encodeState, type LedgerState, readState } from "../../../agent/core/ledger/state/state.ts";
import type { SignedTransaction, TransactionContent } from "../../../agent/core/ledger/state/transaction.ts";
import { lastSequence } from "../../../agent/core/ledger/transactions/validateTransaction.ts";
import { balanceOf } from "../../../agent/core/market/accounts.ts";
import { NEWEST_PROTOCOL_VERSION } from "../../../agent/core/membership/contracts.ts";
import type { GenesisBody } from "../../../agent/core/membership/genesis.ts";
import { FUELS, type Fuel, type MeterRole } from "../../../agent/core/membership/meterRoles.ts";
import type { RosterMember } from "../../../agent/core/membership/roster.ts";
import { catchUpAcrossReset, gapsBeforeResets } from "../../../agent/core/metering/lateSwap.ts";
import { pendingCatchUps, withoutBaselineJumps } from "../../../agent/core/metering/pendingCatchUps.ts";
import { round, unixMs, watts, wh } from "../../../agent/core/units.ts";
import type { Clock } from "../../../agent/ports/clock.ts";
import type { Meter } from "../../../agent/ports/meter.ts";
import type { StoredSamples } from "../../../agent/ports/undatedSampleStore.ts";
import { swapMeter } from "../../../agent/services/duties/meterSwaps.ts";
import type { BaselineOf } from "../../../agent/services/metering/baselines.ts";
import { CounterSeries } from "../../../agent/services/metering/counterSeries.ts";
import { createMetering } from "../../../agent/services/metering/createMetering.ts";
import type { MeteringService } from "../../../agent/services/metering/metering.ts";
import type { MeteredMeter } from "../../../agent/services/metering/meterReader.ts";
import type { MeterRecords } from "../../../agent/services/metering/meterRecords.ts";
import { catchUpTerms, termsAt } from "../../../agent/services/metering/ownCounters.ts";
import { type OwnReadings, ownReadings } from "../../../agent/services/metering/ownReadings.ts";
import { chooseLate } from "../../../agent/services/pools/chooseLate.ts";
import { settleableReadings } from "../../../agent/services/pools/pendingReadings.ts";
import { meterNotices } from "../../../agent/services/views/meterNotices.ts";
import { meterViews } from "../../../agent/services/views/meterViews.ts";
import { DriverError } from "../../../drivers/driverError.ts";
import { counterMeter } from "../fakes/counterMeter.ts";
import { eventLog } from "../fakes/eventLog.ts";
import { FakeClock } from "../fakes/fakeClock.ts";
import { memoryFrames } from "../fakes/memoryFrames.ts";
import { emptyOutboxDisk, memoryOutbox, type OutboxDisk } from "../fakes/memoryOutbox.ts";
import { nothingHeard } from "../fakes/nothingHeard.ts";
import { FIRST_INTERVAL, testEnrolment, testGenesis } from "../ledger/chainBuilder.ts";
import { signPolicy, testPolicy } from "../ledger/testPolicy.ts";

const NO_SIGNATURE = new Uint8Array(64);

/** A meter that the test controls. */
export type HandMeter = {
  readonly role: MeterRole;
  /** The import and the export register. */
  registers: [number, number];
  /** Returns the value that the meter reports for a register. */
  shows: (registerWh: number) => number;
  powerW: number | null;
  hasExport: boolean;
  resolutionMilliWh: number;
  isUtility: boolean;
  isAlwaysOn?: boolean;
  definition?: string;
  /** Only the setting. The test exchanges the registers itself. */
  invert?: boolean;
  generationBehind?: boolean;
  isSilent: boolean;
  delayMs: number;
  /** A driver that is read in place of these values. */
  driver?: Meter;
};

/** The Wh of one interval for each meter in turn. A grid meter has import and export. */
export type Flows = readonly (number | readonly [number, number])[];

/** A meter's role, or the fuel of a generation meter that is not solar. */
export type Enrolled = MeterRole | Fuel;

type Home = {
  readonly member: RosterMember;
  readonly meters: readonly HandMeter[];
  readonly disk: OutboxDisk;
  readonly log: ReturnType<typeof eventLog>;
  run: {
    readonly metering: MeteringService;
    readonly readings: OwnReadings;
    readonly meters: readonly MeteredMeter[];
    readonly counterSeries: CounterSeries;
  } | null;
  /** The file of the counter series. */
  seriesFile?: Uint8Array;
  /** The undated samples that the agent has stored. */
  storedSamples?: readonly Omit<StoredSamples, "key">[];
  /** The stored registers that the next start of the gateway uses. */
  baselineOf?: BaselineOf;
  /** The records that the next start of the gateway uses. */
  meterRecords?: MeterRecords;
  /** If true, the home keeps metering, but its readings reach nobody. */
  isCutOff: boolean;
};

/** By default the street is grid-tied, has the test policy, and begins at `FIRST_INTERVAL`. */
export class MeteredStreet {
  readonly clock = new FakeClock();
  readonly context: LedgerContext;
  readonly blocks: Block[] = [];
  state: LedgerState;
  /** How far the wall clocks of the running gateways are ahead of the true time. */
  clockErrorMs = 0;
  readonly #homes = new Map<string, Home>();
  readonly #aheadMs: number;
  #transactions: SignedTransaction[] = [];

  constructor(homes: Readonly<Record<string, readonly Enrolled[]>>, changes: Partial<GenesisBody> = {}) {
    const members = Object.entries(homes).map(([name, roles]) => enrolmentOf(name, roles));
    const policies = [signPolicy(testPolicy(FIRST_INTERVAL))];
    this.context = ledgerContext(
      testGenesis(members, { mode: "grid-tied", policies, ...changes }),
      () => true,
    );
    this.state = genesisState(this.context);
    this.#aheadMs = this.state.nextInterval * this.context.genesis.intervalMs - 30_000 - this.clock.nowMs();
    for (const member of this.context.roster.members) {
      const meters = member.meters.map(({ role }): HandMeter => {
        return {
          role,
          registers: [1_000_000, 1_000_000],
          shows: Number,
          powerW: null,
          hasExport: true,
          resolutionMilliWh: 1_000,
          isUtility: false,
          isSilent: false,
          delayMs: 0,
        };
      });
      this.#homes.set(member.name, {
        member,
        meters,
        disk: emptyOutboxDisk(),
        log: eventLog(),
        run: null,
        isCutOff: false,
      });
    }
  }

  get next(): LedgerContext {
    return contextOfNext(this.context, this.state);
  }

  /** Lets every gateway read the first boundary. From then on the clock stops at the end of each grace period. */
  async start(): Promise<this> {
    for (const name of this.#homes.keys()) this.switchOn(name);
    await this.clock.advance(60_000);
    return this;
  }

  home(name: string): Home {
    return this.#homes.get(name)!;
  }

  meter(name: string, place = 0): HandMeter {
    return this.home(name).meters[place]!;
  }

  switchOff(name: string): void {
    this.home(name).run?.metering.stop();
    this.home(name).run = null;
  }

  /** Restarts a home's agent within one boot. */
  async restartAgent(name: string): Promise<void> {
    const { metering } = this.home(name).run!;
    this.switchOff(name);
    await metering.storeUndatedSamples();
    this.switchOn(name, this.home(name).storedSamples);
  }

  switchOn(name: string, stored: NonNullable<Home["storedSamples"]> = []): void {
    const home = this.home(name);
    home.storedSamples = stored;
    const trueClock = this.gatewayClock();
    const clock = { ...trueClock, nowMs: () => unixMs(trueClock.nowMs() + this.clockErrorMs) };
    const parts = { context: this.context, outbox: memoryOutbox(home.disk), heard: nothingHeard() };
    const signer = { publicKey: home.member.publicKey, sign: async () => NO_SIGNATURE };
    const readings = ownReadings({
      ...parts,
      self: home.member.id,
      signer,
      releases: { own: NEWEST_PROTOCOL_VERSION },
    });
    const meters = home.meters.map((hand, unitId) => ({
      role: hand.role,
      definition: hand.definition ?? "hand",
      isAlwaysOn: hand.isAlwaysOn ?? false,
      invert: hand.invert ?? false,
      generationBehind: hand.generationBehind,
      unitId,
      meter: hand.driver ?? meterOf(hand, clock),
    }));
    const keep = async (bytes: Uint8Array) => void Object.assign(home, { seriesFile: bytes });
    const counterSeries = new CounterSeries({ load: async () => home.seriesFile ?? null, keep }, home.log);
    void counterSeries.start(clock);
    const around = {
      counterSeries,
      ...(home.meterRecords && { meterRecords: home.meterRecords }),
      storedSamples: {
        take: () => stored.map((batch) => ({ ...batch, key: "", shiftMs: 0 })),
        add: async (batch) => void Object.assign(home, { storedSamples: [...home.storedSamples!, batch] }),
        clear: async () => void Object.assign(home, { storedSamples: [] }),
      },
      baselineOf: home.baselineOf,
      frames: memoryFrames(),
      logger: home.log,
      onReading: () => {},
      onFault: (error: unknown) => assert.unreachable(String(error)),
    };
    home.run = {
      metering: createMetering({ ...parts, ...around, ledger: this, meters, clock, readings }, home.member),
      readings,
      meters,
      counterSeries,
    };
    home.run.metering.start();
  }

  /** Installs a new meter and reports the change, as an installer does. */
  async swap(name: string, place: number, newSerial?: string): Promise<void> {
    const hand = this.meter(name, place);
    const oldEnd = hand.registers;
    hand.registers = [12, 12];
    assert.is(await this.tellSwap(name, place, oldEnd, hand.registers, newSerial), "accept");
  }

  /** Only reports a meter change, with the import and export of both meters. Returns `accept` or the refusal's code. */
  async tellSwap(
    name: string,
    place: number,
    oldEnd: readonly number[],
    newStart: readonly number[],
    newSerial = `new-${name}`,
  ): Promise<string> {
    const { member, run } = this.home(name);
    const { role } = this.meter(name, place);
    const settledOn = (both: readonly number[]) =>
      ({ generation: both.slice(1), consumption: both.slice(0, 1), grid: [...both] })[role];
    const submit = async (content: TransactionContent) => this.submit(name, content);
    const modules = {
      self: member.id,
      ledger: this,
      clock: this.gatewayClock(),
      metering: run!.metering,
      submit,
    };
    const serials = { oldSerial: this.next.roster.byId.get(member.id)!.meters[place]!.serial, newSerial };
    const told = await swapMeter(modules, {
      role,
      ...serials,
      oldEndWh: settledOn(oldEnd),
      newStartWh: settledOn(newStart),
    });
    return told.kind === "accept" ? told.kind : told.code;
  }

  /** Adds a home's transaction to the next block. */
  submit(name: string, content: TransactionContent): SignedTransaction {
    const signer = this.home(name).member.id;
    const earlier = this.waiting().filter(({ transaction }) => transaction.signer === signer);
    const sequence = lastSequence(this.state, signer) + earlier.length + 1;
    this.#transactions.push({ transaction: { signer, sequence, content }, signature: NO_SIGNATURE });
    return this.#transactions.at(-1)!;
  }

  /** Returns the transactions for the next block. */
  waiting(): readonly SignedTransaction[] {
    return this.#transactions;
  }

  /** Returns the codes of the meter notices in a running home's status. */
  notices(name: string): readonly string[] {
    const { member: enrolled, meters: hands, run } = this.home(name);
    const meters = hands.map((hand, unitId) => ({ ...hand, definition: "hand", unitId }));
    return meterNotices({ enrolled, ledger: this, meters, metering: run!.metering }).map(({ code }) => code);
  }

  /** Samples a meter now, and returns what the status shows for it. */
  async shown(name: string, place = 0, isLedgerCurrent = true) {
    const { metering, meters, counterSeries } = this.home(name).run!;
    const meter = meters[place]!;
    const nowMs = this.gatewayClock().nowMs();
    const live = { kind: "measured", sample: await meter.meter.sample() } as const;
    return meterViews(
      [{ meter, live, hasWorked: true, metering, place, fuel: null }],
      counterSeries,
      nowMs,
      isLedgerCurrent,
    ).meters[0]!;
  }

  /** Lets intervals pass, each with its block. */
  async pass(intervals: number, flows: Readonly<Record<string, Flows>> = {}): Promise<void> {
    for (let count = 0; count < intervals; count += 1) {
      for (const [name, each] of Object.entries(flows))
        for (const [place, flow] of each.entries()) {
          const hand = this.meter(name, place);
          const [taken, given] =
            typeof flow !== "number" ? flow : hand.role === "generation" ? [0, flow] : [flow, 0];
          hand.registers = [hand.registers[0] + taken, hand.registers[1] + given];
        }
      await this.clock.advance(this.context.genesis.intervalMs);
      this.#settle();
      for (const home of this.#homes.values()) await this.#span(home);
    }
  }

  /** Returns a home's balance in micro-coins, and the Wh that the ledger has counted on time or late. */
  standing(name: string) {
    const { id } = this.home(name).member;
    const { totals } = this.state.members.get(id)!;
    return {
      coins: Number(balanceOf(this.state.money, id)),
      generated: Number(totals.generated + totals.corrected.generated),
      consumed: Number(totals.consumed + totals.corrected.consumed),
    };
  }

  /** Returns for each interval `generated/consumed` as it was traded, or the reason why the home was missing. */
  traded(name: string): readonly string[] {
    const isOwn = ({ member }: { member: string }) => member === this.home(name).member.id;
    return this.blocks
      .flatMap(({ body }) => body.intervals)
      .map(({ outcome }) => {
        const position = outcome.positions.find(isOwn);
        return position ? `${position.generated}/${position.consumed}` : outcome.missing.find(isOwn)!.reason;
      });
  }

  gatewayClock(): Clock {
    return {
      nowMs: () => unixMs(this.clock.nowMs() + this.#aheadMs),
      monotonicMs: () => this.clock.monotonicMs(),
      trust: () => this.clock.trust(),
      after: (delayMs, callback) => this.clock.after(delayMs, callback),
    };
  }

  #settle(): void {
    const { context, state } = beginBlock(this.context, this.state);
    const heard = [...this.#homes.values()].flatMap(({ run, isCutOff }) =>
      isCutOff ? [] : (run?.readings.pending() ?? []),
    );
    const { late, after } = chooseLate(context, state, heard.sort(byMemberAndTime));
    const timely = heard.filter(
      (signed) =>
        signed.reading.interval === state.nextInterval &&
        validateForSettlement(context, after, signed).kind === "accept",
    );
    const claim = mandateFor(seatingOf(this.context, this.state), round(0), null);
    const facts = {
      parentCertificate: null,
      claim,
      late,
      intervals: [timely],
      transactions: this.#transactions.splice(0),
    };
    const assembled = assembleBlock(this.context, this.state, facts);
    const block = readBlock(encodeBlock(assembled.block));
    const kept = readState(encodeState(assembled.state));
    if (block.kind !== "accept" || kept.kind !== "accept")
      throw new Error("a block or its state does not read back");
    assert.equal(block.value.body, assembled.block.body);
    this.blocks.push(block.value);
    this.state = kept.value;
  }

  async #span({ run, member, disk, isCutOff }: Home): Promise<void> {
    if (run === null || isCutOff || run.metering.hasUndatedSamples) return;
    for (const signed of run.readings.pending())
      if (canNeverBeSettled(this.context, this.state, signed)) disk.pending.delete(signed.reading.sequence);
    const waiting = settleableReadings(
      this.context,
      this.state,
      { isVoided: () => false },
      run.readings.pending(),
    );
    const terms = catchUpTerms(this.context.genesis, this.state, member);
    const { coverage } = this.state.members.get(member.id)!;
    const limits = termsAt(this.state.nextInterval, this.context.genesis, this.state, member);
    const acrossResets = gapsBeforeResets(coverage, this.state.nextInterval).flatMap((gap) =>
      catchUpAcrossReset(gap, run.metering.counterHistory().resets, member, limits),
    );
    for (const span of [
      ...pendingCatchUps(member, coverage, waiting, terms, run.metering.countedBoundaries()).map((one) =>
        withoutBaselineJumps(one, member, run.metering.counterHistory().baselines),
      ),
      ...acrossResets,
    ])
      await run.readings.sign({ ...span, time: "synchronised" });
  }
}

function enrolmentOf(name: string, enrolled: readonly Enrolled[]) {
  const fuelOf = (one: Enrolled | undefined) => FUELS.find((fuel) => fuel === one);
  const roles = enrolled.map((one) => (fuelOf(one) ? "generation" : (one as MeterRole)));
  const { meters } = testEnrolment(name, roles).body;
  return testEnrolment(name, roles, {
    meters: meters.map((meter, place) => ({ ...meter, fuel: fuelOf(enrolled[place]) ?? meter.fuel })),
  });
}

function meterOf(hand: HandMeter, clock: Clock): Meter {
  return {
    ...counterMeter(new FakeClock(), "generation"),
    sample: async () => {
      const [taken, given] = hand.registers.map((register) => wh(BigInt(hand.shows(register))));
      const { isSilent, delayMs, powerW } = hand;
      if (delayMs > 0) await new Promise<void>((resolve) => clock.after(delayMs, resolve));
      if (isSilent) throw new DriverError("DRIVER_TIMEOUT", { unitId: 1 });
      const activePower = powerW === null ? null : watts(powerW);
      return {
        takenAtMs: clock.nowMs(),
        activeEnergyImport: taken!,
        activeEnergyExport: hand.hasExport ? given! : null,
        activePower,
        resolutionMilliWh: hand.resolutionMilliWh,
        frames: [],
      };
    },
  };
}
