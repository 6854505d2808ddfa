/**
 * A chain whose homes can be offline or switched off, for tests of the final settlement. Its twin is a second one
 * with the same flows and nobody absent, whose ledger gives the right amounts without the final settlement.
 */

import { readBlock } from "../../../agent/core/ledger/blocks/block.ts";
import { isSnapshotHeight } from "../../../agent/core/ledger/chain/snapshotPlan.ts";
import { differencePostings, type FinalBlock } from "../../../agent/core/ledger/reports/difference.ts";
import { byMemberAndTime, MAX_LATE_PER_BLOCK } from "../../../agent/core/ledger/settlement/lateSection.ts";
import { contextOfNext, ledgerContext } from "../../../agent/core/ledger/state/context.ts";
import { encodeState } from "../../../agent/core/ledger/state/state.ts";
import type { SignedTransaction } from "../../../agent/core/ledger/state/transaction.ts";
import { contractsOf, NEWEST_PROTOCOL_VERSION } from "../../../agent/core/membership/contracts.ts";
import type { MeterRole } from "../../../agent/core/membership/enrolment.ts";
import type { GenesisBody } from "../../../agent/core/membership/genesis.ts";
import type { Policy } from "../../../agent/core/membership/policy.ts";
import type { RosterMember } from "../../../agent/core/membership/roster.ts";
import { energyOf, meterPeriodsOf, NOT_READ } from "../../../agent/core/metering/energy.ts";
import type { Reading, SignedReading } from "../../../agent/core/metering/reading.ts";
import { intervalIndex, wh } from "../../../agent/core/units.ts";
import { FinalBlocks, type FinalSource } from "../../../agent/history/finalBlocks.ts";
import { ChainBuilder, measured, testEnrolment, testGenesis } from "./chainBuilder.ts";
import { appendValidated } from "./governedChain.ts";
import { signPolicy } from "./testPolicy.ts";

/** What a home generates and consumes in one interval, in Wh. */
export type Flow = readonly [generated: number, consumed: number];

/** An `offline` gateway measures and sends later, one that is `off` measures nothing, and `unread` lacks its generator. */
export type Absence = "offline" | "off" | "unread";

type Home = {
  counted: Flow;
  grid: Flow;
  shown: readonly bigint[][];
  offSince: number | null;
  waiting: SignedReading[];
  sequence: number;
  wasUnread: boolean;
};

export class LateChain {
  readonly chain: ChainBuilder;
  /** The most late readings that the next block takes from each home. */
  perBlock = MAX_LATE_PER_BLOCK;
  readonly #homes = new Map<string, Home>();

  constructor(
    homes: Readonly<Record<string, readonly MeterRole[]>>,
    policies: readonly Policy[],
    genesis: Partial<GenesisBody> = {},
  ) {
    const members = Object.entries(homes).map(([name, roles]) => testEnrolment(name, roles));
    const body = {
      mode: "grid-tied",
      contracts: contractsOf(NEWEST_PROTOCOL_VERSION),
      policies: policies.map((one) => signPolicy(one)),
      ...genesis,
    } as const;
    this.chain = new ChainBuilder(ledgerContext(testGenesis(members, body), () => true));
  }

  get hasWaiting(): boolean {
    return [...this.#homes.values()].some(({ waiting, offSince }) => waiting.length > 0 || offSince !== null);
  }

  idOf(name: string) {
    return contextOfNext(this.chain.context, this.chain.state).roster.members.find(
      (one) => one.name === name,
    )!.id;
  }

  /** Appends a block with one interval for each entry of `flows`. */
  pass(
    flows: readonly Readonly<Record<string, Flow>>[],
    absent: Readonly<Record<string, Absence>> = {},
    transactions: readonly SignedTransaction[] = [],
  ): void {
    const { chain } = this;
    const { members } = contextOfNext(chain.context, chain.state).roster;
    const first = chain.state.nextInterval;

    const late = members.flatMap((member) => {
      const absence = absent[member.name];
      const home = this.#homeOf(member);
      if (absence !== "off" && home.offSince !== null) this.#catchUp(member, first - 1);
      if (absence === "off" || absence === "offline") return [];
      const sent = home.waiting.splice(
        0,
        Math.min(this.perBlock, Math.floor(MAX_LATE_PER_BLOCK / members.length)),
      );
      return sent.map((signed) => ({ ...signed, reading: { ...signed.reading, member: member.id } }));
    });
    const intervals = flows.map((flow, place) =>
      members.flatMap((member) =>
        this.#meter(member, first + place, flow[member.name] ?? [0, 0], absent[member.name]),
      ),
    );

    const refusals = appendValidated(
      chain,
      chain.assembleOf(intervals, 0, transactions, late.sort(byMemberAndTime)),
    );
    if (refusals.some((refusal) => refusal !== null)) throw new Error(`refused: ${refusals}`);
  }

  /** Returns the chain as a gateway holds it whose ledger starts after block `base`. */
  source(base = 0): FinalSource {
    const { entries, blocks } = this.chain;
    return {
      base: async () => base,
      block: async (at) => (at >= base && entries[at - 1]) || null,
      stateAfter: async (at) =>
        at === base || (at > base && isSnapshotHeight(at)) ? encodeState(blocks[at - 1]!.state) : null,
      unreadable: (at) => new Error(`block ${at} is not held`),
    };
  }

  /** Returns every block above `base` with its differences. */
  async finalBlocks(base = 0, source = this.source(base)): Promise<FinalBlock[]> {
    const finalBlocks = new FinalBlocks(this.chain.context);
    const all = [];
    for (const entry of this.chain.entries.slice(base)) {
      const read = readBlock(entry.block);
      if (read.kind === "accept") all.push(await finalBlocks.complete(read.value, source));
    }
    return all;
  }

  /** Returns the balances after the final settlement, without those that are 0. */
  async finalBalances(): Promise<Record<string, bigint>> {
    const balances = new Map<string, bigint>(this.chain.state.money.accounts);
    for (const { final } of await this.finalBlocks())
      for (const { account, amount } of (final?.differences ?? []).flatMap(differencePostings))
        balances.set(account, (balances.get(account) ?? 0n) + amount);
    return Object.fromEntries([...balances].filter(([, amount]) => amount !== 0n));
  }

  /** Returns the ledger's own balances. */
  ledgerBalances(): Record<string, bigint> {
    return Object.fromEntries(this.chain.state.money.accounts);
  }

  #homeOf(member: RosterMember): Home {
    const home = this.#homes.get(member.name) ?? {
      counted: [0, 0],
      grid: [0, 0],
      shown: [],
      offSince: null,
      waiting: [],
      sequence: 0,
      wasUnread: false,
    };
    if (home.shown.length === 0) home.shown = registersOf(member, home);
    this.#homes.set(member.name, home);
    return home;
  }

  #meter(
    member: RosterMember,
    interval: number,
    [generated, consumed]: Flow,
    absence?: Absence,
  ): SignedReading[] {
    const home = this.#homeOf(member);
    home.counted = [home.counted[0] + generated, home.counted[1] + consumed];
    home.grid = [
      home.grid[0] + Math.max(0, generated - consumed),
      home.grid[1] + Math.max(0, consumed - generated),
    ];
    if (absence === "off") {
      home.offSince ??= interval;
      return [];
    }

    const meters = this.#advance(member, absence === "unread");
    const energy = energyOf(meterPeriodsOf(member, { meters }), wh(0n), true);
    const signed = this.#signed(
      member,
      interval,
      measured([Number(energy.generated), Number(energy.consumed)], { meters }),
    );

    // A gateway sends in the order of time, but a reading of the present need not wait for older ones.
    if (absence !== "offline") return [signed];
    home.waiting.push(signed);
    return [];
  }

  #catchUp(member: RosterMember, last: number): void {
    const home = this.#homeOf(member);
    const meters = this.#advance(member, false).map((meter) => ({ ...meter, resolutionMilliWh: NOT_READ }));
    home.waiting.push(
      this.#signed(member, last, { kind: "spanning", from: intervalIndex(home.offSince!), meters }),
    );
    home.offSince = null;
  }

  #advance(member: RosterMember, isUnread: boolean) {
    const home = this.#homeOf(member);
    const now = registersOf(member, home);
    const meters = member.meters.map(({ role }, meter) => ({
      meter,
      start: home.shown[meter]!.map((value) => wh(value)),
      end: (role === "generation" && isUnread ? home.shown : now)[meter]!.map((value) => wh(value)),
      resolutionMilliWh: role === "generation" && (isUnread || home.wasUnread) ? NOT_READ : 1,
    }));
    home.shown = meters.map(({ end }) => end);
    home.wasUnread = isUnread;
    return meters;
  }

  #signed(member: RosterMember, interval: number, content: Reading["content"]): SignedReading {
    const sequence = ++this.#homeOf(member).sequence;
    const reading = {
      member: member.id,
      interval: intervalIndex(interval),
      content,
      sequence,
      boot: 1,
      time: "synchronised",
    } as const;
    return { reading, signature: new Uint8Array(64) };
  }
}

function registersOf({ meters }: RosterMember, { counted, grid }: Home): bigint[][] {
  const shown = { generation: [counted[0]], consumption: [counted[1]], grid: [grid[1], grid[0]] };
  return meters.map(({ role }) => shown[role].map((value) => BigInt(10_000 + value)));
}
