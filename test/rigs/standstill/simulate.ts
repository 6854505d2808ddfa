/** Runs a planned street with or without its standstill, and returns what its ledger holds in the end. */
import { candidates } from "../../../agent/core/consensus/candidates.ts";
import { graceMs } from "../../../agent/core/consensus/timing.ts";
import { readHeader } from "../../../agent/core/ledger/blocks/header.ts";
import { seatingOf } from "../../../agent/core/ledger/state/context.ts";
import type { Totals } from "../../../agent/core/ledger/state/memberState.ts";
import { readWire } from "../../../agent/core/wire/envelope.ts";
import { QUARTER_MS } from "../../support/base/quarterMs.ts";
import type { Hop } from "../../support/fakes/memoryTransport.ts";
import { type TradingOptions, TradingStreet } from "../../support/streets/tradingStreet.ts";
import { bidsOf, flowsOf, policyOf } from "./market.ts";
import { conductOf, misbehavingTransport } from "./misbehaviour.ts";
import { homeNames, type Plan, type Standstill, type StreetPlan } from "./plan.ts";

/** A street that has not caught up after this time is stalled. */
const STALLED_MS = 6 * 3_600_000;
/** The intervals without power at the end of a run, in which late energy is still settled. */
const INTERVALS_AFTER = 3;
const RESTART_MS = 30_000;
/** The meters are read within this time of an interval boundary. */
const SPARE_MS = 5_000;
/** How long every timer runs on time around an event. It is more than the longest round. */
const UNSKIPPED_MS = 70_000;

/** The money and the energy in a ledger. Homes are listed by name. */
export type Books = {
  readonly balances: ReadonlyMap<string, bigint>;
  readonly totals: ReadonlyMap<string, Totals>;
};

/** A DSO that lost its round after the standstill. */
export type Recall = {
  readonly home: string;
  /** The block's number, counted from the first one that was proposed after the standstill. */
  readonly block: number;
};

/** A gateway that restarts has no reading for that interval, with or without a standstill. */
export type PowerCut = { readonly home: string; readonly interval: number };

/** What a run with a standstill shows. */
export type Outcome = {
  readonly books: Books;
  /** The time from the return of a quorum until every honest gateway had caught up, or null if the street stalled. */
  readonly delayMs: number | null;
  readonly recalls: readonly Recall[];
  /** The DSO that failed during the catch-up, if any. */
  readonly failedDso: string | null;
  /** In the order of time. */
  readonly powerCuts: readonly PowerCut[];
  /** Agents that ended with an error, and chains that differ. */
  readonly faults: readonly string[];
  /** What the gateways logged, in order. */
  readonly log: readonly string[];
};

/** Runs the street with all its links up. Its gateways restart in the given intervals. */
export async function runWithoutStandstill(
  plan: StreetPlan,
  powerCuts: readonly PowerCut[] = [],
): Promise<Books> {
  const trading = new TradingStreet(optionsOf(plan));
  await trading.start();

  for (const { home, interval } of powerCuts) {
    await trading.skipTo((interval + 0.25) * QUARTER_MS);
    await restart(trading, home);
  }

  await trading.skipTo((plan.intervals + INTERVALS_AFTER + 0.5) * QUARTER_MS);
  await trading.street.stop();
  return booksOf(trading);
}

/** Runs the street through its standstill and its catch-up. */
export function runWithStandstill(plan: Plan): Promise<Outcome> {
  return new StandstillRun(plan).run();
}

class StandstillRun {
  readonly #plan: StreetPlan;
  readonly #standstill: Standstill;
  readonly #trading: TradingStreet;
  readonly #honest: readonly string[];
  readonly #returned = new Set<string>();
  /** Homes that have returned, but whose links are down again for a short time. */
  readonly #away = new Set<string>();
  readonly #powerCuts: PowerCut[] = [];
  #hasBegun = false;
  #failedDso: string | null = null;

  constructor({ street, standstill }: Plan) {
    const { misbehaving } = standstill;
    this.#plan = street;
    this.#standstill = standstill;
    this.#honest = homeNames(street.homes).filter((name) => name !== misbehaving?.home);
    this.#trading = new TradingStreet({
      ...optionsOf(street),
      wrapTransport: (name, transport, memoryStreet) =>
        name === misbehaving?.home
          ? misbehavingTransport(transport, memoryStreet, misbehaving.kind, () => this.#hasBegun)
          : transport,
    });
  }

  async run(): Promise<Outcome> {
    const trading = this.#trading;
    const { fromMs, untilMs, returns } = this.#standstill;
    await trading.start();
    await trading.skipTo(fromMs);

    await this.#standStill();

    for (const { home, atMs } of returns) this.#at(atMs, () => this.#return(home));
    await trading.runTo(untilMs);
    const lastHeight = trading.height;
    await trading.runTo(untilMs + STALLED_MS, () => trading.haveCaughtUp(this.#honest));
    const delayMs = trading.haveCaughtUp(this.#honest) ? trading.nowMs - untilMs : null;
    const caughtUpHeight = trading.height;
    trading.onPublish = () => {};

    // No time is skipped until the last home has returned.
    await trading.runTo(Math.max(trading.nowMs, returns.at(-1)!.atMs) + UNSKIPPED_MS);
    const endMs = Math.max(trading.nowMs, this.#plan.intervals * QUARTER_MS) + INTERVALS_AFTER * QUARTER_MS;
    if (delayMs !== null) await trading.skipTo(endMs, [...this.#honest]);
    await trading.street.stop();

    // A block that was being voted on when the standstill began may still be decided in its round.
    const witness = this.#honest[0]!;
    const votingMs = (fromMs % QUARTER_MS) - graceMs(QUARTER_MS);
    const isFirstOld =
      votingMs >= 0 && votingMs < SPARE_MS && recallsAbove(trading, witness, lastHeight)[0]?.block !== 1;
    const oldHeight = lastHeight + Number(isFirstOld);

    // In any street, a member can cause a recall by giving its transaction to the voters and not to the DSO. With a
    // misbehaving member, only the blocks of the catch-up therefore count.
    const recalls = recallsAbove(trading, witness, oldHeight).filter(
      ({ block }) => this.#standstill.misbehaving === null || oldHeight + block <= caughtUpHeight,
    );
    const faults = trading.faults();
    return {
      books: booksOf(trading),
      delayMs,
      recalls,
      failedDso: this.#failedDso,
      powerCuts: this.#powerCuts,
      faults,
      log: trading.log,
    };
  }

  /** Runs until the first home returns. No time is skipped while the first rounds fail, or just before the end. */
  async #standStill(): Promise<void> {
    const trading = this.#trading;
    const { fromMs, returns, restarts } = this.#standstill;
    this.#hasBegun = true;
    this.#connect();

    const endMs = returns[0]!.atMs;
    const cutOffMs = Math.ceil((fromMs - UNSKIPPED_MS) / QUARTER_MS) * QUARTER_MS + graceMs(QUARTER_MS);
    const failingMs = [cutOffMs, cutOffMs + QUARTER_MS].filter((atMs) => atMs + UNSKIPPED_MS < endMs);
    const passTo = async (toMs: number) => {
      for (const atMs of failingMs) {
        await trading.skipTo(Math.min(toMs, atMs), []);
        await trading.runTo(Math.min(toMs, atMs + UNSKIPPED_MS));
      }
      await trading.skipTo(Math.min(toMs, endMs - UNSKIPPED_MS), []);
      await trading.runTo(toMs);
    };
    for (const { home, atMs } of restarts.toSorted((one, other) => one.atMs - other.atMs)) {
      if (atMs + 2 * RESTART_MS > endMs) break;
      await passTo(atMs);
      this.#notePowerCut(home);
      await restart(trading, home);
    }
    await passTo(endMs);
  }

  #return(home: string): void {
    const { misbehaving, dsoOutage } = this.#standstill;
    this.#returned.add(home);
    this.#connect();

    const reconnectsMs = home === misbehaving?.home ? conductOf(misbehaving.kind).reconnectsMs : undefined;
    if (reconnectsMs !== undefined) this.#toggleLinks(home, reconnectsMs);
    if (dsoOutage !== null && this.#returned.size === this.#plan.homes) this.#awaitProposal(dsoOutage);
  }

  #toggleLinks(home: string, everyMs: number): void {
    this.#at(this.#trading.nowMs + everyMs, () => {
      if (!this.#away.delete(home)) this.#away.add(home);
      this.#connect();
      this.#toggleLinks(home, everyMs);
    });
  }

  /** Lets the DSO fail when it sends its proposal, which therefore reaches nobody. */
  #awaitProposal({ kind, afterBlocks, forMs }: NonNullable<Standstill["dsoOutage"]>): void {
    const trading = this.#trading;
    const fromHeight = trading.height + afterBlocks;
    trading.onPublish = (hop) => {
      if (this.#failedDso !== null || trading.height < fromHeight || !this.#isProposal(hop)) return;

      const home = hop.from;
      this.#failedDso = home;
      this.#away.add(home);
      this.#connect();

      // A power cut across a boundary would cost two intervals, and the run without a standstill repeats only one.
      const isOff = kind === "restart" && isWithinInterval(trading.nowMs, forMs);
      if (isOff) {
        this.#notePowerCut(home);
        trading.street.cutPower(home);
      }

      // The others may finish the catch-up without it. If it then missed a grace period, it would be late in any street.
      const latestMs = Math.ceil(trading.nowMs / QUARTER_MS) * QUARTER_MS + SPARE_MS;
      this.#at(Math.min(trading.nowMs + forMs, latestMs), () => {
        if (isOff) void trading.street.restart(home);
        this.#away.delete(home);
        this.#connect();
      });
    };
  }

  #isProposal({ channel, bytes }: Hop): boolean {
    if (channel !== "votes") return false;
    const { roster, voters } = this.#trading.street.context;
    const read = readWire(channel, bytes, roster.chainId, () => voters.voters);
    return read.kind === "accept" && read.value.kind === "vote" && read.value.message.kind === "proposal";
  }

  /** Links the homes that have returned with each other, and the other homes within their groups. */
  #connect(): void {
    const { hub } = this.#trading.street;
    const back = [...this.#returned].filter((home) => !this.#away.has(home));
    const apart = this.#standstill.groups.map((group) => group.filter((home) => !this.#returned.has(home)));
    hub.heal();
    hub.partition(back, ...apart);

    const { onlyReachable } = this.#standstill;
    const behindRouters = onlyReachable === null ? [] : back.filter((home) => home !== onlyReachable);
    for (const from of behindRouters) for (const to of behindRouters) hub.cutOneWay(from, to);
  }

  #notePowerCut(home: string): void {
    this.#powerCuts.push({ home, interval: Math.floor(this.#trading.nowMs / QUARTER_MS) });
  }

  #at(atMs: number, act: () => void): void {
    this.#trading.street.clock.after(Math.max(0, atMs - this.#trading.nowMs), act);
  }
}

function optionsOf(plan: StreetPlan): TradingOptions {
  const flows = flowsOf(plan);
  return {
    gateways: plan.homes,
    mode: "grid-tied",
    intervalMs: QUARTER_MS,
    termMax: plan.termMax,
    policiesFrom: (first) => [policyOf(plan, first)],
    flowOf: (name, interval) => flows.get(name)![interval],
    bidsFrom: (first) => bidsOf(plan, first),
  };
}

async function restart(trading: TradingStreet, home: string): Promise<void> {
  trading.street.cutPower(home);
  await trading.runTo(trading.nowMs + RESTART_MS);
  await trading.street.restart(home);
}

/** Returns true if a period lies inside one interval, with some seconds to spare for reading the meters. */
function isWithinInterval(fromMs: number, forMs: number): boolean {
  return (
    Math.floor((fromMs - SPARE_MS) / QUARTER_MS) === Math.floor((fromMs + forMs + SPARE_MS) / QUARTER_MS)
  );
}

function booksOf(trading: TradingStreet): Books {
  const { money, members } = trading.stateAt(trading.height);
  return {
    balances: new Map([...money.accounts].map(([id, balance]) => [nameOf(trading, id), balance])),
    totals: new Map([...members].map(([id, { totals }]) => [nameOf(trading, id), totals])),
  };
}

/** A block with the mandate `recall` shows that every candidate before its DSO lost a round. */
function recallsAbove(trading: TradingStreet, witness: string, lastHeight: number): readonly Recall[] {
  const { street } = trading;
  return street
    .gateway(witness)
    .storeDisk.blocks.slice(lastHeight)
    .flatMap(({ block, height }) => {
      const read = readHeader(block);
      if (read.kind !== "accept" || read.value.header.mandate !== "recall") return [];

      const order = candidates(seatingOf(street.context, trading.stateAt(height - 1)));
      const place = order.indexOf(read.value.header.dso);
      const recalled = place > 0 ? order.slice(0, place) : order;
      return recalled.map((id) => ({ home: nameOf(trading, id), block: height - lastHeight }));
    });
}

function nameOf({ street }: TradingStreet, account: string): string {
  return street.context.roster.members.find(({ id }) => id === account)?.name ?? account;
}
