/** Computes a site's accounts from the true flows and docs/reference/protocol/sites.md, without the product's rules. */

import type { Block } from "../../../agent/core/ledger/blocks/block.ts";
import type { LateEntry } from "../../../agent/core/ledger/settlement/lateSection.ts";
import type { SettledInterval } from "../../../agent/core/ledger/settlement/settledInterval.ts";
import type { LedgerState } from "../../../agent/core/ledger/state/state.ts";
import type { AccountId } from "../../../agent/core/market/accounts.ts";
import {
  MAIN_METERING_POINT,
  type MeteringPointKind,
} from "../../../agent/core/membership/meteringPoints.ts";
import type { MeterDifferenceRule } from "../../../agent/core/membership/policy.ts";

/**
 * The prices in micro-coins per Wh, and the standing charge per interval. They are whole numbers, so nothing is
 * rounded.
 */
export const TARIFF = { solar: 200, supplier: 300, fedIn: 80, standing: 1_000 } as const;

/** At this rating, 100 Wh pass in 18 s. */
export const RATING_W = 20_000;
const MOST_CARRIED_WH = 100;

/** What a meter counted in one interval, and whether it could be read at both ends. */
export type Flow = { readonly inWh: number; readonly outWh: number; readonly isReadable: boolean };

/** The true flows of the building, by metering point and interval. */
export type Truth = ReadonlyMap<
  string,
  { readonly kind: MeteringPointKind; readonly flows: Map<number, Flow> }
>;

/** Intervals in which a point was silent, with what the house traded in them. */
type Run = { from: number; to: number } & Record<"bought" | "sold", { wh: number; amount: number }>;

const sum = (amounts: readonly number[]) => amounts.reduce((all, one) => all + one, 0);

export class SiteAccounts {
  readonly faults: string[] = [];
  readonly #truth: Truth;
  readonly #rule: MeterDifferenceRule;
  readonly #moves: { point: string; account: string; from: number }[] = [];
  readonly #balances = new Map<string, number>();
  readonly #settled = new Map<string, number[]>();
  readonly #runs = new Map<string, Run[]>();
  #cash = 0;
  #carryWh = 0;
  #supplier = { wh: 0, amount: 0 };

  constructor(truth: Truth, rule: MeterDifferenceRule) {
    this.#truth = truth;
    this.#rule = rule;
  }

  enter({ header, body }: Block): void {
    for (const entry of body.late) this.#late(entry);
    for (const settled of body.intervals) this.#interval(settled);
    if (header.rules >= 5) for (const settled of body.intervals) this.#recordRuns(settled);
    for (const { signed, refusal } of body.transactions) {
      const { content } = signed.transaction;
      this.#same(`a transaction of the kind ${content.kind}`, refusal, null);
      for (const step of content.kind === "accounts" ? content.steps : []) {
        if (step.kind === "tenancy") this.#moves.push(step);
        if (step.kind !== "book") continue;
        const paid = Number(step.from === "cash" ? step.amount : -step.amount);
        this.#cash += paid;
        this.#add(step.from === "cash" ? step.to : step.from, paid);
      }
    }
  }

  /** Checks the final accounts. `state` follows the last block, and no meter may have been silent for some time. */
  close({ money, nextInterval }: LedgerState, isIsland: boolean): void {
    const held = (account: string) => Number(money.accounts.get(account as AccountId) ?? 0n);
    for (const [account, balance] of this.#balances)
      if (account !== "house") this.#same(`account ${account}`, held(account), balance);
    this.#same(
      "tenants, house and supplier against cash",
      sum([...new Set([...this.#balances.keys(), "house", "supplier"])].map(held)),
      this.#cash,
    );
    this.#same("the supplier's account", held("supplier"), this.#supplier.amount);
    for (const point of this.#truth.keys()) {
      const settled = this.#settled.get(point) ?? [];
      const due = nextInterval - Math.min(...settled);
      this.#same(
        `intervals of ${point}, each once`,
        `${settled.length} ${new Set(settled).size}`,
        `${due} ${due}`,
      );
    }
    const mainWh = sum(
      (this.#settled.get(MAIN_METERING_POINT) ?? []).map((at) => this.#netWh(MAIN_METERING_POINT, at)),
    );
    if (!isIsland)
      this.#same("the supplier's energy against the main meter", this.#supplier.wh + this.#carryWh, mainWh);
  }

  #interval(settled: SettledInterval): void {
    const { interval: at, outcome } = settled;
    const read = outcome.positions.filter(({ member }) => this.#truth.has(member));
    for (const { member } of outcome.missing)
      this.#same(`${at}: ${member} is missing, and was readable`, this.#flow(member, at).isReadable, false);
    for (const { member } of [...read, ...outcome.missing])
      if (this.#truth.get(member)?.kind === "flat") this.#add(this.#holder(member, at), -TARIFF.standing);
    for (const { member } of read) this.#cover(member, [at]);
    this.#gap(at, new Map(read.map(({ member, position }) => [member, -Number(position)])));
    for (const { to, wh } of outcome.trades) this.#add(this.#holder(to, at), -Number(wh) * TARIFF.solar);
    for (const { member, kind, wh } of outcome.residuals) {
      const amount = kind === "bought" ? this.#supply(Number(wh), 0) : this.#supply(0, Number(wh));
      this.#add(this.#holder(member, at), -amount);
    }
  }

  /** Checks the shares of the metering difference. `drawn` has what each point that was read takes from the market. */
  #gap(at: number, drawn: ReadonlyMap<string, number>): void {
    const behind = [...drawn.keys()].filter((point) => point !== MAIN_METERING_POINT);
    const isWhole = drawn.size === this.#truth.size;
    let gapWh = drawn.has(MAIN_METERING_POINT)
      ? this.#netWh(MAIN_METERING_POINT, at) - sum(behind.map((point) => this.#netWh(point, at)))
      : 0;
    if (isWhole) {
      const withCarry = gapWh + this.#carryWh;
      this.#carryWh = Math.max(-MOST_CARRIED_WH, Math.min(0, withCarry));
      gapWh = withCarry - this.#carryWh;
    }
    const rule = isWhole ? (gapWh < 0 ? "consumption" : this.#rule) : "house";
    const weights = behind.map((point) => {
      const kind = this.#truth.get(point)?.kind;
      return {
        consumption: kind === "plant" ? 0 : this.#flow(point, at).inWh,
        equal: Number(kind === "flat"),
        house: 0,
      }[rule];
    });
    const all = sum(weights);
    const sharedWh = rule === "equal" ? gapWh : Math.max(-all, Math.min(all, gapWh));
    const shares = behind.map((point) => (drawn.get(point) ?? 0) - this.#netWh(point, at));
    for (const [place, share] of shares.entries()) {
      const quota = all === 0 ? 0 : (sharedWh * weights[place]!) / all;
      if (Math.abs(share - quota) >= 1) this.#same(`${at}: share of ${behind[place]}`, share, quota);
    }
    this.#same(`${at}: all shares`, sum(shares), sharedWh);
    this.#same(`${at}: the house's share`, drawn.get(MAIN_METERING_POINT) ?? 0, gapWh - sharedWh);
  }

  #late({ signed: { reading }, correction }: LateEntry): void {
    const { member, interval: to, content } = reading;
    const from = content.kind === "spanning" ? content.from : to;
    const intervals = Array.from({ length: to - from + 1 }, (_, step) => from + step);
    this.#cover(member, intervals);
    if (member === MAIN_METERING_POINT)
      return void this.#supply(Number(correction.consumed), Number(correction.generated));
    const isOverMove = this.#moves.some(
      (move) => move.point === member && from < move.from && move.from <= to,
    );
    const netWh = sum(intervals.map((at) => this.#netWh(member, at)));
    this.#same(`late energy of ${member}`, Number(correction.consumed - correction.generated), netWh);
    const met = correction.basis?.met ?? 0n;
    const worth = (energy: bigint, way: "bought" | "sold") =>
      (Number(energy - met) * this.#latePrice(member, intervals, way)) / 1_000;
    const amount =
      Math.floor(worth(correction.generated, "sold")) - Math.ceil(worth(correction.consumed, "bought"));
    this.#same(`late amount of ${member}`, Number(correction.amount), amount);
    this.#add(isOverMove ? "house" : this.#holder(member, from), amount);
  }

  /** Returns micro-coins per kWh: the mean over the intervals of the house's price in each recorded run. */
  #latePrice(point: string, intervals: readonly number[], way: "bought" | "sold"): number {
    const runs = this.#runs.get(point) ?? [];
    const prices = intervals.map((at) => {
      const run = runs.find(({ from, to }) => from <= at && at <= to);
      const known = run && [run[way], run.bought, run.sold].find(({ wh }) => wh > 0);
      return known ? Math.floor((known.amount * 1_000) / known.wh) : TARIFF.solar * 1_000;
    });
    return Math.floor(sum(prices) / prices.length);
  }

  /** Adds what the house traded to the run of each silent point, unless one of them may have supplied another. */
  #recordRuns({ interval: at, outcome, settlement }: SettledInterval): void {
    const silent = outcome.missing.map(({ member }) => member).filter((member) => this.#truth.has(member));
    const maySupply = silent.some((point) => this.#truth.get(point)?.kind === "plant");
    if (settlement === null || silent.includes(MAIN_METERING_POINT) || (silent.length > 1 && maySupply))
      return;
    const house = outcome.positions.find(({ member }) => member === MAIN_METERING_POINT);
    if (house === undefined) return;
    const traded = outcome.trades.filter(
      ({ from, to }) => from === MAIN_METERING_POINT || to === MAIN_METERING_POINT,
    );
    const rest = outcome.residuals.filter(({ member }) => member === MAIN_METERING_POINT);
    const way = house.position < 0n ? "bought" : "sold";
    const amount =
      sum(traded.map(({ wh }) => Number(wh) * TARIFF.solar)) +
      sum(rest.map(({ wh }) => Number(wh) * (way === "bought" ? TARIFF.supplier : TARIFF.fedIn)));
    for (const point of silent) {
      const runs = this.#runs.get(point) ?? [];
      if (runs.at(-1)?.to !== at - 1)
        runs.push({ from: at, to: at, bought: { wh: 0, amount: 0 }, sold: { wh: 0, amount: 0 } });
      const run = runs.at(-1)!;
      run.to = at;
      run[way].wh += Math.abs(Number(house.position));
      run[way].amount += amount;
      this.#runs.set(point, runs);
    }
  }

  #supply(boughtWh: number, fedInWh: number): number {
    const amount = boughtWh * TARIFF.supplier - fedInWh * TARIFF.fedIn;
    this.#supplier = { wh: this.#supplier.wh + boughtWh - fedInWh, amount: this.#supplier.amount + amount };
    return amount;
  }

  #flow(point: string, at: number): Flow {
    return this.#truth.get(point)?.flows.get(at) ?? { inWh: 0, outWh: 0, isReadable: false };
  }

  #netWh(point: string, at: number): number {
    return this.#flow(point, at).inWh - this.#flow(point, at).outWh;
  }

  #holder(point: string, at: number): string {
    return this.#moves.findLast((move) => move.point === point && move.from <= at)?.account ?? "house";
  }

  #cover(point: string, intervals: readonly number[]): void {
    this.#settled.set(point, [...(this.#settled.get(point) ?? []), ...intervals]);
  }

  #add(account: string, amount: number): void {
    this.#balances.set(account, (this.#balances.get(account) ?? 0) + amount);
  }

  #same(what: string, found: unknown, due: unknown): void {
    if (found !== due) this.faults.push(`${what}: ${found}, not ${due}`);
  }
}
