/**
 * Checks grid instructions, offers and source restrictions independently of the production code: which must take
 * effect, and which invariants hold between blocks. The second market checks the amounts within an interval.
 */
import { isDeepStrictEqual } from "node:util";
import type { DeviceOffer } from "../../../../agent/core/grid/deviceOffer.ts";
import type { GridRequest } from "../../../../agent/core/grid/gridRequest.ts";
import type { Plan } from "../../../../agent/core/grid/gridState.ts";
import type { Restriction } from "../../../../agent/core/grid/restriction.ts";
import type { SettledInterval } from "../../../../agent/core/ledger/settlement/settledInterval.ts";
import type { SettledTransaction } from "../../../../agent/core/ledger/settlement/settledTransaction.ts";
import type { LedgerContext } from "../../../../agent/core/ledger/state/context.ts";
import { GRID_ADMIN } from "../../../../agent/core/ledger/state/transaction.ts";
import type { MemberId } from "../../../../agent/core/membership/address.ts";
import type { PriceStep } from "../../../../agent/core/membership/policy.ts";
import type { Counts } from "../counts.ts";
import { excessFuels, fuelOf, tradeFuels } from "../expectedFuels.ts";
import { up } from "../integers.ts";
import type { ExpectedRoster } from "../rosterBook.ts";
import { InstructionBook } from "./instructionBook.ts";

/** The checker's dependencies. */
export type GridBookModules = {
  readonly context: LedgerContext;
  readonly regulatorKey: () => Uint8Array;
  readonly present: () => ExpectedRoster;
  readonly edition: () => number;
  readonly ratingOf: (member: MemberId, interval: number, enrolledW: number) => number;
  readonly counts: Counts;
  readonly say: (fault: string) => void;
};

/** Checks the grid services of one run. A simulated home has one fuel, and therefore one offer. */
export class GridBook {
  /** True once a grid services transaction has taken effect. */
  isUsed = false;
  readonly #modules: GridBookModules;
  readonly #words: InstructionBook;
  readonly #conditions = new Map<string, Restriction>();
  readonly #offers = new Map<string, DeviceOffer>();
  readonly #misses = new Map<string, readonly number[]>();
  readonly #plans = new Map<number, Plan & { readonly height: number }>();

  constructor(modules: GridBookModules) {
    this.#modules = modules;
    this.#words = new InstructionBook(modules.context, modules.regulatorKey);
  }

  succeed(from: MemberId, to: MemberId): void {
    const condition = this.#conditions.get(from);
    if (condition !== undefined) this.#conditions.set(to, condition);
    this.#misses.set(to, this.#misses.get(from) ?? []);
  }

  /** Returns a policy's prices, replaced by the supplier's own prices where those are better. */
  withTariff(step: PriceStep, interval: number): PriceStep {
    const { sells = null, buys = null } = this.#words.supply.get(interval) ?? {};
    return {
      ...step,
      ...(sells !== null && sells < step.supplierSells && { supplierSells: sells }),
      ...(buys !== null && buys > step.supplierBuys && { supplierBuys: buys }),
    };
  }

  enterTransaction({ signed, refusal }: SettledTransaction, nextInterval: number): void {
    const { signer, content } = signed.transaction;
    if (content.kind !== "grid") return;
    const isDue = this.#takes(signer, content.request, nextInterval);
    this.isUsed ||= isDue;
    this.#modules.counts[isDue ? (`${content.request.kind}s taken` as const) : "requests refused"] += 1;
    this.#expect(isDue === (refusal === null), `${content.request.kind} ${refusal ?? "taken"}`);
  }

  enterInterval(settled: SettledInterval, height: number): void {
    const made = this.#plans.get(settled.interval);
    const plan = made?.height === height ? undefined : made;
    this.#checkConditions(settled);
    this.#enterDeliveries(settled, plan);
    this.#checkAnswer(settled, plan);
    for (const { member, wh } of settled.grid?.dispatches ?? []) {
      const { wh: most = 0n, least = 0n } = this.#offers.get(member) ?? {};
      this.#expect(
        least <= wh && wh <= most && !this.#isBarred(member),
        "a dispatch beyond what may be asked",
      );
    }
    if (settled.grid !== undefined) this.#plans.set(settled.interval + 2, { ...settled.grid, height });
  }

  #takes(signer: string, request: GridRequest, nextInterval: number): boolean {
    const { present, ratingOf } = this.#modules;
    const members = [...present().members.values()];
    // Every simulated interval meters a quarter of an hour.
    const carried = (some: typeof members) =>
      some.reduce(
        (sum, one) => sum + up(BigInt(ratingOf(one.id, nextInterval, one.connectionRatingW)), 4n),
        0n,
      );
    if (request.kind === "word")
      return signer === GRID_ADMIN && this.#words.takes(request.signed, nextInterval, carried(members));
    const own = members.find(({ id }) => id === signer);
    if (own === undefined) return false;
    if (request.kind === "condition") return this.#takesCondition(signer, request.condition);
    const { offer } = request;
    if (offer.wh === 0n) return this.#offers.delete(signer);
    const isInRange = (offer.least ?? 0n) <= offer.wh && offer.wh <= carried([own]);
    const isDue = fuelOf(own) === offer.fuel && isInRange && !this.#isBarred(signer);
    if (isDue) this.#offers.set(signer, offer);
    return isDue;
  }

  #takesCondition(signer: string, { fuels, area }: Restriction): boolean {
    if (fuels.length === 0 && area === null) return this.#conditions.delete(signer);
    const isDue = [...this.#modules.present().members.values()].some(
      (one) => (area ?? one.area) === one.area,
    );
    if (isDue) this.#conditions.set(signer, { fuels, area });
    return isDue;
  }

  #checkConditions(settled: SettledInterval): void {
    // From protocol version 5 on, a buyer in an islanded street covers the rest with other energy.
    if (this.#modules.context.genesis.mode === "islanded" && this.#modules.edition() >= 5) return;
    const made = tradeFuels(settled, (member) => this.#modules.present().members.get(member)!);
    for (const [index, { from, to, wh }] of settled.outcome.trades.entries()) {
      if (!this.#conditions.has(to)) continue;
      const { fuels, area } = this.#conditions.get(to)!;
      const seller = this.#modules.present().members.get(from)!;
      // Without a settlement a block does not say which fuels a trade took, so the seller must have had enough.
      const taken = settled.settlement === null ? excessFuels(settled, from, seller) : made[index]!;
      const meeting = taken.filter(([one]) => fuels.some((fuel) => fuel === one));
      const isOfFuel = fuels.length === 0 || meeting.reduce((all, [, part]) => all + part, 0n) >= wh;
      this.#expect(isOfFuel && (area ?? seller.area) === seller.area, "a condition is not kept");
      this.#modules.counts["trades under a condition"] += 1;
    }
  }

  #enterDeliveries({ grid, outcome, interval }: SettledInterval, plan: Plan | undefined): void {
    const due = plan?.dispatches.filter(({ member }) => this.#modules.present().members.has(member)) ?? [];
    const deliveries = grid?.deliveries ?? [];
    this.#expect(
      isDeepStrictEqual(
        deliveries.map(({ delivered, result, ...dispatch }) => dispatch),
        due,
      ),
      "deliveries of another plan",
    );
    for (const { member, delivered, result } of deliveries) {
      const generated = outcome.positions.find((one) => one.member === member)?.generated ?? 0n;
      this.#expect(delivered <= generated, "more delivered than generated");
      if (result === "unknown") continue;
      this.#misses.set(member, result === "short" ? [interval, ...(this.#misses.get(member) ?? [])] : []);
      this.#modules.counts[`dispatches ${result}`] += 1;
    }
    for (const [member, [last = 0]] of this.#misses) if (interval >= last + 96) this.#misses.delete(member);
  }

  #checkAnswer({ interval, grid, totals }: SettledInterval, plan: Plan | undefined): void {
    const call = this.#words.calls.get(interval);
    const { answer = null, rewards = [] } = grid ?? {};
    this.#expect((answer?.asked ?? 0n) === (call?.wh ?? 0n), "an answer to another call");
    if (answer === null) return;
    const net = Number(totals!.fedIn - totals!.baseLoad);
    this.#expect(
      Number(answer.given) === Math.max(0, Math.min(net, Number(answer.asked))),
      "given is not what left the street",
    );
    this.#expect(
      answer.promised === (plan?.promised ?? null) && answer.price === call?.price,
      "another promise or price",
    );
    this.#expect(rewards.reduce((sum, { wh }) => sum + wh, 0n) <= answer.asked, "more rewarded than asked");
    this.#modules.counts["calls paid"] += Number(rewards.length > 0);
  }

  #isBarred(member: string): boolean {
    return (this.#misses.get(member)?.length ?? 0) >= 3;
  }

  #expect(holds: boolean, otherwise: string): void {
    if (!holds) this.#modules.say(`GRID: ${otherwise}`);
  }
}
