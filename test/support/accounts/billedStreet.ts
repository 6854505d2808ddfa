/**
 * A street of six homes with a history in euros, for the treasurer's work. The history is computed with the
 * ledger's rules. Real agents then continue it in this process on a fake clock, and dep1 serves the real API on
 * the socket of a data directory, so that commands and the web UI work on it unchanged.
 */

import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { ApiServer } from "../../../agent/adapters/http/server.ts";
import { PACKING } from "../../../agent/adapters/records/packing.ts";
import type { TariffRequest } from "../../../agent/config/policy/tariffRequest.ts";
import type { TransactionContent } from "../../../agent/core/ledger/state/transaction.ts";
import type { MemberId } from "../../../agent/core/membership/address.ts";
import { NEWEST_PROTOCOL_VERSION, SINCE } from "../../../agent/core/membership/contracts.ts";
import {
  type Enrolment,
  enrolledMember,
  enrolmentSignBytes,
} from "../../../agent/core/membership/enrolment.ts";
import { encodeGenesis } from "../../../agent/core/membership/genesis.ts";
import { laterInterval } from "../../../agent/core/metering/interval.ts";
import {
  type Measured,
  type Reading,
  readingSignBytes,
  type SignedReading,
} from "../../../agent/core/metering/reading.ts";
import { intervalIndex } from "../../../agent/core/units.ts";
import { LocalTime } from "../../../agent/input/localTime.ts";
import type { ReaderTools } from "../../../agent/ports/records.ts";
import type { LedgerService } from "../../../agent/services/ledger/ledger.ts";
import { agentClient } from "../commands/agentClient.ts";
import { type CliOverrides, edso, writeConfig } from "../commands/cliWorld.ts";
import { eventLog } from "../fakes/eventLog.ts";
import { emptyStoreDisk, memoryStore, type StoreDisk } from "../fakes/memoryStore.ts";
import { MemoryTreasuries } from "../fakes/memoryTreasuries.ts";
import { measuredFrom } from "../ledger/chainBuilder.ts";
import { publicKeyOf, signMessage } from "../ledger/fixtureSignatures.ts";
import { commitPaper, PaperHouseholds, paperLedger } from "../ledger/paperLedger.ts";
import { signPolicy, testPolicy } from "../ledger/testPolicy.ts";
import { euroPolicy } from "../ledger/testTariff.ts";
import { enrolmentOf, MemoryStreet, type StreetOptions, secretKeyOf } from "../streets/memoryStreet.ts";

export type BilledPlan = {
  /** The local times in Vienna at which the history begins and ends, such as `2026-03-01` or `2026-04-02 10:00`. */
  readonly from: string;
  readonly until: string;
  /** The local time at which the household of dep6 moves out. Its successor keeps the name and the meters. */
  readonly move?: string;
  /** What the home of dep6 consumes in the two hours in which it has no member. */
  readonly vacantWh?: number;
  /** The local time at which dep4 gets the key and the name of dep8. */
  readonly rekey?: string;
  /** The local time of a reading of dep2 that arrives one block late. */
  readonly late?: string;
  readonly outages?: readonly Outage[];
  /** The local times between which a home's generation meter is unread. Their last hour states all its energy. */
  readonly unread?: readonly Omit<Outage, "isOff">[];
  /** The GridAdmin's other transactions, by local time. */
  readonly transactions?: Readonly<Record<string, TransactionContent>>;
  readonly tariff?: TariffRequest;
  /** Exact amounts in the history, by the home's name and the hour, as in {@link BilledStreet.flows}. */
  readonly planted?: Readonly<Record<string, readonly [generatedWh: number, consumedWh: number]>>;
  /** The power of the solar panels, which every second household has. */
  readonly solarPeakW?: number;
  /** A version below 5 has no currency, so the street then counts in ledger units. */
  readonly protocolVersion?: number;
  /** A gateway that supports no newer version, so that no payment upgrades the street. */
  readonly outdated?: string;
  /** The number of hours that a block of the history settles. The default is 24. */
  readonly hoursPerBlock?: number;
  readonly moreModules?: StreetOptions["moreModules"];
};

/** The local times between which a gateway has no network, or no power. Its energy arrives with the block after them. */
type Outage = { readonly name: string; readonly from: string; readonly to: string; readonly isOff?: boolean };

export const HOUR_MS = 3_600_000;
/** While a block is awaited, the clock alternately runs for a step and jumps. */
const STEP_MS = 500;
const LEAP_MS = 30_000;
/** A block that has not come after this many steps will not come. */
const MAX_STEPS = 40;
export const VIENNA = new LocalTime("Europe/Vienna");
/** Energy between neighbours costs less around noon. */
const TARIFF: TariffRequest = {
  supplierPaidBy: "street",
  fee: "0.005",
  periods: [
    { from: "10:00", trade: "0.16" },
    { from: "14:00", trade: "0.21" },
  ],
};
/** The gateways by the name of their key. dep7 has the key of dep6's successor, and dep8 the new key of dep4. */
const GATEWAYS = Array.from({ length: 8 }, (_, index) => `dep${index + 1}`);
const METERS_OF: Readonly<Record<string, string>> = { dep7: "dep6", dep8: "dep4" };
const KEY_OF_MEMBER = new Map(GATEWAYS.map((name) => [memberIdOfKey(name), name]));

/** Returns the member id of a gateway's key. */
export function memberIdOfKey(name: string): MemberId {
  return enrolledMember(enrolmentOf(name).body);
}

/** Returns the interval that starts at a local time. */
export function hourAt(localTime: string): number {
  return VIENNA.instantOf(localTime) / HOUR_MS;
}

/** Provides the one tool that a handover needs. */
export const readerTools = async () => ({ packing: PACKING }) as ReaderTools;

/** Owns the agents and their API servers. */
export class BilledStreet {
  readonly street: MemoryStreet;
  readonly treasuries: MemoryTreasuries = new MemoryTreasuries(() => this.street);
  /** What each home truly generated and consumed in the history, by its name and the hour, such as `dep1 492000`. */
  readonly flows = new Map<string, readonly [generatedWh: number, consumedWh: number]>();
  readonly #households = new PaperHouseholds();
  readonly #servers = new Map<string, ApiServer>();
  /** The generation register at the start of each time in which it is unread. */
  readonly #lastRead = new Map<Outage, bigint>();
  readonly #plan: BilledPlan;

  constructor(plan: BilledPlan) {
    this.#plan = plan;
    if (plan.solarPeakW !== undefined) this.#households.solarPeakW = plan.solarPeakW;
    for (const [key, flow] of Object.entries(plan.planted ?? {})) this.#households.planted.set(key, flow);
    const earliest = intervalIndex(hourAt(plan.from));
    const { protocolVersion: rules = NEWEST_PROTOCOL_VERSION } = plan;
    const policy =
      rules < SINCE.tariffs
        ? testPolicy(earliest, { to: laterInterval(earliest, 9_000) })
        : euroPolicy(
            { ...TARIFF, ...plan.tariff },
            { microgridId: "test-street", intervalMs: HOUR_MS, earliest },
          );
    this.street = new MemoryStreet({
      gateways: GATEWAYS.length,
      newcomers: Object.keys(METERS_OF),
      intervalMs: HOUR_MS,
      mode: "grid-tied",
      rules,
      release: (name) => (name === plan.outdated ? { newestProtocolVersion: rules } : {}),
      moreModules: (name) => ({ treasury: this.treasuries.of(name), ...plan.moreModules?.(name) }),
      amendGenesis: () => ({
        firstInterval: earliest,
        regulatorKey: publicKeyOf(secretKeyOf("grid-admin")),
        policies: [signPolicy(policy, "grid-admin")],
      }),
    });
    for (const [successor, name] of Object.entries(METERS_OF)) this.#households.handOver(name, successor);
  }

  /** Computes the history, and starts the voters' agents after it. */
  async start(): Promise<void> {
    const { street } = this;
    const disk = emptyStoreDisk();
    const ledger = await paperLedger(street.context, memoryStore(disk));
    await this.#settleHistory(ledger);
    await street.clock.advance(ledger.state.nextInterval * HOUR_MS - street.clock.nowMs());
    for (const { name } of ledger.next.roster.members.filter(({ isVoter }) => isVoter)) {
      const { storeDisk, generation, consumption } = street.gateway(name);
      Object.assign(storeDisk, copyOf(disk));
      generation.set(this.#households.of(name)[0]);
      consumption.set(this.#households.of(name)[1]);
      // A first start beside an existing ledger would count as amnesia, and nobody would vote.
      await street.restart(name);
    }
    await this.nextBlock();
  }

  /**
   * Makes a directory the data directory of a running gateway, and returns a function that runs commands on it. The
   * commands use the street's clock.
   */
  async serve(dataDirectory: string, name = "dep1") {
    await writeConfig(dataDirectory, configOf(name));
    await writeFile(join(dataDirectory, "genesis.cbor"), encodeGenesis(this.street.genesis));
    this.treasuries.directories.set(name, dataDirectory);
    const served = {
      view: this.street.gateway(name).agent,
      lender: { lend: async () => null },
      logger: eventLog(),
    };
    const server = new ApiServer({ socketPath: join(dataDirectory, "agent.sock") }, served);
    await this.#servers.get(dataDirectory)?.stop();
    this.#servers.set(dataDirectory, server);
    await server.start();
    const nowMs = () => this.street.clock.nowMs();
    return (args: readonly string[], overrides: CliOverrides = {}) =>
      edso([...args, "--data", dataDirectory], { agentClient, readerTools, nowMs, ...overrides });
  }

  /**
   * Moves the clock until the street has one more block. The clock jumps, because running the agents' timers for a
   * whole hour takes minutes. The meters count nothing meanwhile.
   */
  async nextBlock(): Promise<void> {
    const { clock } = this.street;
    const { storeDisk, faults } = this.street.gateway("dep1");
    const before = storeDisk.blocks.length;
    clock.leapTo((Math.floor(clock.nowMs() / HOUR_MS) + 1) * HOUR_MS - STEP_MS);
    for (let steps = 0; storeDisk.blocks.length === before; steps += 1) {
      if (steps === MAX_STEPS) throw new Error(`no block followed block ${before}`, { cause: faults });
      if (steps > 1) clock.leapTo(clock.nowMs() + LEAP_MS);
      await clock.advance(STEP_MS);
    }
    await clock.advance(STEP_MS);
  }

  async stop(): Promise<void> {
    for (const server of this.#servers.values()) await server.stop();
    await this.street.stop();
  }

  /** A block ends at each planned event. After a change of the roster, blocks settle one hour until it is active. */
  async #settleHistory(ledger: LedgerService): Promise<void> {
    const { until, hoursPerBlock = 24, move, vacantWh = 0 } = this.#plan;
    const events = eventsOf(this.#plan);
    const outages = outagesOf(this.#plan);
    const outageOf = ({ reading: { member, interval } }: SignedReading) =>
      outages.find((one) => one.member === member && one.first <= interval && interval <= one.last);
    const held: SignedReading[] = [];
    for (let first = hourAt(this.#plan.from); first < hourAt(until); first = ledger.state.nextInterval) {
      const isChanging = (ledger.state.pendingChange?.activeAt ?? 0) > ledger.state.height;
      const ends = [...events.keys(), ...outages.map((one) => one.last), hourAt(until) - 1];
      const last = Math.min(
        first + (isChanging ? 0 : hoursPerBlock - 1),
        ...ends.filter((at) => at >= first),
      );
      const readings = Array.from({ length: last - first + 1 }, (_, ahead) => this.#readings(ledger, ahead));
      const late = outages
        .filter((outage) => outage.last === first - 1)
        .flatMap((outage) => {
          const missed = held.filter((signed) => outageOf(signed) === outage);
          return outage.isOff ? [catchUpFor(missed, ledger)] : missed;
        });
      const content = events.get(last);
      await commitPaper(ledger, {
        intervals: readings.map((ofHour) => ofHour.filter((signed) => !outageOf(signed))),
        late,
        wish: content && { content },
      });
      held.push(...readings.flat().filter(outageOf));

      if (move !== undefined && last === hourAt(move)) {
        this.#households.planted.set(`dep6 ${last}`, [0, vacantWh]);
        this.#households.live("dep6", last);
      }
    }
  }

  #readings({ next, state }: LedgerService, ahead: number): readonly SignedReading[] {
    const interval = laterInterval(state.nextInterval, ahead);
    return next.roster.members.map(({ id: member }) => {
      const key = KEY_OF_MEMBER.get(member) ?? "";
      const meters = METERS_OF[key] ?? key;
      const before = this.#households.of(meters);
      const flow = this.#households.live(meters, interval);
      this.flows.set(`${meters} ${interval}`, flow);
      const reading: Reading = {
        member,
        interval,
        sequence: interval - this.street.genesis.body.firstInterval + 1,
        boot: 1,
        time: "synchronised",
        content: this.#measured(meters, interval, before, flow),
        knows: this.#plan.outdated ? this.#plan.protocolVersion : NEWEST_PROTOCOL_VERSION,
      };
      return signedIn(next, reading);
    });
  }

  #measured(
    home: string,
    hour: number,
    before: readonly [bigint, bigint],
    flow: readonly [number, number],
  ): Measured {
    const unread = this.#plan.unread?.find(
      ({ name, from, to }) => name === home && hourAt(from) <= hour && hour < hourAt(to),
    );
    if (unread === undefined) return measuredFrom(before, flow);

    const lastRead = this.#lastRead.get(unread) ?? before[0];
    this.#lastRead.set(unread, lastRead);
    const arrears = hour + 1 === hourAt(unread.to) ? Number(before[0] - lastRead) + flow[0] : 0;
    const content = measuredFrom([lastRead, before[1]], [arrears, flow[1]]);
    return { ...content, meters: content.meters.with(0, { ...content.meters[0]!, resolutionMilliWh: 0 }) };
  }
}

/** Runs `use` with a started street. */
export async function withBilledStreet(
  plan: BilledPlan,
  use: (street: BilledStreet) => Promise<void>,
): Promise<void> {
  const street = new BilledStreet(plan);
  await street.start();
  await use(street).finally(() => street.stop());
}

/** Returns the GridAdmin's transactions by the last interval of their blocks. */
function eventsOf({ move, rekey, transactions = {} }: BilledPlan): ReadonlyMap<number, TransactionContent> {
  const events = new Map(Object.entries(transactions).map(([time, content]) => [hourAt(time), content]));
  if (move !== undefined) {
    events.set(hourAt(move) - 2, {
      kind: "roster",
      change: { kind: "revoke", member: memberIdOfKey("dep6") },
    });
    events.set(hourAt(move), {
      kind: "roster",
      change: { kind: "admit", enrolment: successor(), isVoter: false },
    });
  }
  if (rekey !== undefined) {
    const change = { kind: "rekey", member: memberIdOfKey("dep4"), enrolment: enrolmentOf("dep8") } as const;
    events.set(hourAt(rekey), { kind: "roster", change });
  }
  return events;
}

function outagesOf({ late, outages = [] }: BilledPlan) {
  return [
    ...outages.map(({ name, from, to, isOff }) => ({
      name,
      first: hourAt(from),
      last: hourAt(to) - 1,
      isOff,
    })),
    ...(late === undefined ? [] : [{ name: "dep2", first: hourAt(late), last: hourAt(late), isOff: false }]),
  ].map(({ name, ...outage }) => ({ ...outage, member: memberIdOfKey(name) }));
}

/** Returns one reading with the total of several that follow each other. */
function catchUpFor(missed: readonly SignedReading[], { next }: LedgerService): SignedReading {
  const first = missed[0]!.reading;
  const last = missed.at(-1)!.reading;
  const meters = (last.content as Measured).meters.map((meter, at) => ({
    ...meter,
    start: (first.content as Measured).meters[at]!.start,
  }));
  return signedIn(next, { ...last, content: { kind: "spanning", from: first.interval, meters } });
}

function signedIn({ roster }: LedgerService["next"], reading: Reading): SignedReading {
  const message = readingSignBytes(reading, roster.chainId, roster.epoch);
  return { reading, signature: signMessage(secretKeyOf(KEY_OF_MEMBER.get(reading.member) ?? ""), message) };
}

function successor(): Enrolment {
  const { name, meters } = enrolmentOf("dep6").body;
  const body = { ...enrolmentOf("dep7").body, name, meters };
  return { body, signature: signMessage(secretKeyOf("dep7"), enrolmentSignBytes(body)) };
}

function copyOf(disk: StoreDisk): StoreDisk {
  const blocks = [...disk.blocks];
  const snapshots = [...(disk.snapshots ?? [])];
  const changes = [...(disk.changes ?? [])];
  return { ...disk, blocks, snapshots, changes, isSound: true };
}

function configOf(name: string): string {
  return `name: ${name}
dataDirectory: .
lines:
  - port: /dev/ttyUSB0
    meters:
      - { role: generation, definition: eastron-sdm120, unitId: 1, serial: "${name}-1" }
      - { role: consumption, definition: eastron-sdm120, unitId: 2, serial: "${name}-2" }
`;
}
