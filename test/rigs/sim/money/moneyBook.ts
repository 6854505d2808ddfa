/**
 * Keeps the street's accounts independently of the production code. It prices every trade, residual and late reading
 * from the policies, and checks that no money is created or lost.
 */

import type { SettledInterval } from "../../../../agent/core/ledger/settlement/settledInterval.ts";
import type { SettledTransaction } from "../../../../agent/core/ledger/settlement/settledTransaction.ts";
import type { LedgerState } from "../../../../agent/core/ledger/state/state.ts";
import { GRID_ADMIN } from "../../../../agent/core/ledger/state/transaction.ts";
import type { IntervalOutcome } from "../../../../agent/core/market/balance.ts";
import type { Trade } from "../../../../agent/core/market/pairing.ts";
import type { Settlement } from "../../../../agent/core/market/settle.ts";
import type { MemberId } from "../../../../agent/core/membership/address.ts";
import type { EnrolmentBody } from "../../../../agent/core/membership/enrolment.ts";
import type { Policy, PriceStep } from "../../../../agent/core/membership/policy.ts";
import type { Wh } from "../../../../agent/core/units.ts";
import { type Fuels, tradeFuels } from "../expectedFuels.ts";
import type { GridBook } from "../grid/gridBook.ts";
import { down, up } from "../integers.ts";
import type { ExpectedRoster } from "../rosterBook.ts";
import type { CouncilBook } from "../votes/councilBook.ts";
import { gramsOf, type LateEnergy, lateAmount, ratedLate, termsAt } from "./expectedPrices.ts";
import { PaymentBook } from "./paymentBook.ts";
import { PriceBook, type PriceBookModules } from "./priceBook.ts";

/** The street's signing keys, and the members of the block that is being checked. */
export type MoneyBookModules = PriceBookModules & {
  readonly present: () => ExpectedRoster;
  readonly council: Pick<CouncilBook, "critical">;
  readonly grid: Pick<GridBook, "withTariff">;
  readonly enrolledOf: (member: MemberId) => Pick<EnrolmentBody, "meters">;
};

/** Checks the money of one run. */
export class MoneyBook {
  readonly #modules: MoneyBookModules;
  readonly #prices: PriceBook;
  readonly #accounts = new Map<string, bigint>();
  readonly #payments = new PaymentBook();
  /** The balances at the start of the block. */
  #found: ReadonlyMap<string, bigint> = new Map();
  #issued = 0n;

  constructor(modules: MoneyBookModules) {
    this.#modules = modules;
    this.#prices = new PriceBook(modules);
  }

  /** Transfers a household's balance and debts to the key that it uses from the next block on. */
  succeed(from: MemberId, to: MemberId): void {
    this.#move(from, to, this.#accounts.get(from) ?? 0n);
    this.#payments.succeed(from, to);
  }

  /** Begins a block. The current balances decide which members may buy in all of its intervals. */
  beginBlock(): void {
    this.#found = new Map(this.#accounts);
    this.#payments.sawMembers(this.#modules.present().members.keys());
  }

  /** Returns the policy that applies to an interval, which may be an expired policy that continues. */
  policyAt(interval: number): Policy | undefined {
    return termsAt(this.#prices.facts, interval)?.policy;
  }

  /** Returns the Regulator's own policy for an interval, or else its next one. */
  boundsAt(interval: number): Policy | undefined {
    const coming = this.#prices.facts.policies
      .filter(({ from }) => from > interval)
      .sort((one, other) => one.from - other.from);
    return termsAt({ ...this.#prices.facts, bylaws: [] }, interval)?.policy ?? coming[0];
  }

  /**
   * Returns true unless the households have set priorities or chosen an allocation rule. The market's own rigs check
   * those.
   */
  isProRata(interval: number): boolean {
    return this.#modules.council.critical.size === 0 && this.policyAt(interval)?.split === undefined;
  }

  /** Returns the street's feed-in limit for an interval, or null if it has none. */
  feedInLimit(interval: number): Wh | null {
    return this.policyAt(interval)?.feedInLimit ?? null;
  }

  /** Returns a connection's rating from the interval's policy, or else from the enrolment. */
  ratingOf(member: MemberId, interval: number, enrolledW: number): number {
    const named = this.policyAt(interval)?.connectionRatings.filter(([id]) => id === member) ?? [];
    return named[0]?.[1] ?? enrolledW;
  }

  /** Returns true if each home settles an interval's energy with its own supplier. */
  isDirect(interval: number): boolean {
    return this.#prices.payerAt(interval) === "homes";
  }

  /** Returns the members with a deficit that are not allowed to buy. */
  ineligible(interval: number, lacking: readonly MemberId[]): readonly MemberId[] {
    const policy = this.policyAt(interval);
    if (policy === undefined) return [];
    const single = new Map<string, bigint>(policy.creditLimits);
    return lacking.filter(
      (member) =>
        !this.#modules.council.critical.has(member) &&
        (this.#found.get(member) ?? 0n) + (single.get(member) ?? policy.creditLimit) <= 0n,
    );
  }

  /** Checks the money of an interval and returns the errors. */
  enterInterval(settled: SettledInterval): readonly string[] {
    const { interval, outcome, settlement } = settled;
    const policy = this.policyAt(interval);
    if (policy === undefined || settlement === null)
      return (policy === undefined) === (settlement === null)
        ? []
        : [`settled by ${settlement?.policyVersion}`];
    const step = this.#modules.grid.withTariff(termsAt(this.#prices.facts, interval)!.step, interval);
    this.#payRewards(settled, step);
    // `BidBook` checks the auction price. This code only checks that it is paid.
    const traded = policy.pricing === "auction" ? settlement.price : step.trade;
    this.#modules.counts["intervals after a policy's end"] += Number(interval >= policy.to);
    this.#modules.counts["trades below zero"] += (traded ?? 0n) < 0n ? outcome.trades.length : 0;
    return [
      ...this.#prices.enterInterval(settled, step),
      ...this.#payEntries(settled, settlement, { policy, step, traded }),
    ];
  }

  #payEntries(
    settled: SettledInterval,
    settlement: Settlement,
    {
      policy,
      step,
      traded,
    }: { readonly policy: Policy; readonly step: PriceStep; readonly traded: bigint | null },
  ): readonly string[] {
    const { outcome } = settled;
    const made = tradeFuels(settled, this.#modules.enrolledOf);
    const faults: string[] = [];
    const check = (what: string, claimed: readonly unknown[], right: readonly unknown[]) => {
      if (claimed.join() !== right.join()) faults.push(`${what}: ${claimed.join()}, not ${right.join()}`);
    };
    check("price", [settlement.policyVersion, settlement.price], [policy.version, traded]);
    check(
      "entries",
      [settlement.trades.length, settlement.residuals.length],
      [outcome.trades.length, outcome.residuals.length],
    );
    const going = traded ?? down(policy.floor + policy.cap, 2n);
    const feeOf = (buyer: MemberId) => {
      const raised = settlement.ineligible.includes(buyer) ? step.supplierSells - going : 0n;
      return raised > policy.fee ? raised : policy.fee;
    };
    for (const [index, trade] of outcome.trades.entries()) {
      const { price, paid, received, fee, carbon, fuels } = settlement.trades[index]!;
      const right = this.#payTrade({ ...trade, fuels: made[index]! }, policy, going, feeOf(trade.to));
      check(`trade ${index}`, [price, paid, received, fee, carbon, ...fuels.flat()], [traded, ...right]);
    }
    for (const [index, residual] of outcome.residuals.entries()) {
      const { amount, carbon } = settlement.residuals[index]!;
      const isAsTrade = residual.kind === "imbalance" && this.#modules.edition() >= 5;
      const prices = isAsTrade ? { ...step, supplierSells: going + feeOf(residual.member) } : step;
      const right = this.isDirect(settled.interval) ? [0n, 0n] : this.#payResidual(residual, policy, prices);
      check(`residual ${index}`, [amount, carbon], right);
    }
    return faults;
  }

  /**
   * Energy for a feed-in request is exported first. From protocol version 5 on, the rest has earned the neighbours'
   * price.
   */
  #payRewards({ outcome, grid, settlement }: SettledInterval, step: PriceStep): void {
    const rewarded = new Map<MemberId, bigint>();
    for (const { member, wh } of grid?.rewards ?? []) rewarded.set(member, (rewarded.get(member) ?? 0n) + wh);
    for (const [member, wh] of rewarded) {
      const rate = grid!.answer!.price - step.supplierBuys;
      const fedIn = rate > 0n ? (outcome.residuals.find((one) => one.member === member)?.wh ?? 0n) : 0n;
      const isTwoRates = this.#modules.edition() >= 5 && settlement!.price !== step.supplierBuys;
      const sold = isTwoRates && wh > fedIn ? wh - fedIn : 0n;
      const soldRate = grid!.answer!.price - (settlement!.price ?? 0n);
      this.#move("supplier", member, down((wh - sold) * rate, 1_000n) + down(sold * soldRate, 1_000n));
    }
  }

  /**
   * Prices and posts late energy.
   * @returns the change in the member's balance, and the netted energy
   */
  payLate(member: MemberId, against: string, energy: LateEnergy, rated: bigint) {
    const { facts } = this.#prices;
    const due =
      facts.edition < 6
        ? { amount: lateAmount(facts, energy), met: energy.met }
        : ratedLate(facts, energy, rated);
    const amount = this.isDirect(energy.to) ? 0n : due.amount;
    this.#move(against, member, amount);
    return { amount, met: due.met };
  }

  /**
   * Checks the result of a transaction about money or prices, and returns the errors. `nextInterval` follows the block's last
   * interval.
   */
  enterTransaction(settled: SettledTransaction, nextInterval: number): readonly string[] {
    const { signed, refusal } = settled;
    const { signer, sequence, content } = signed.transaction;
    const isAdmin = signer === GRID_ADMIN;
    if (content.kind === "issue") {
      const isDue = isAdmin && this.#modules.present().members.has(content.to) && content.amount > 0n;
      if (isDue) this.#issue(content.to, content.amount);
      return isDue === (refusal === null) ? [] : [`issue ${refusal ?? "taken"}`];
    }
    if (content.kind === "payment") {
      const isDue = isAdmin && this.#payments.takes(sequence, content);
      if (isDue) this.#issue(content.account, content.amount);
      const booked = content.booksBack === null ? "payments" : "payments booked back";
      this.#modules.counts[isDue ? booked : "payments refused"] += 1;
      return isDue === (refusal === null) ? [] : [`payment ${refusal ?? "taken"}`];
    }
    return this.#prices.enter(settled, nextInterval);
  }

  /** Lists the differences between the money in the state and the expected accounts. */
  differences({ money }: LedgerState): readonly string[] {
    const faults: string[] = [];
    const total = [...money.accounts.values()].reduce<bigint>((sum, amount) => sum + amount, 0n);
    if (total !== money.issued) faults.push(`${total} µcoin in all accounts, ${money.issued} issued`);
    if (money.issued !== this.#issued) faults.push(`${money.issued} µcoin issued, not ${this.#issued}`);
    for (const account of new Set<string>([...money.accounts.keys(), ...this.#accounts.keys()])) {
      const claimed = money.accounts.get(account as MemberId) ?? 0n;
      const right = this.#accounts.get(account) ?? 0n;
      if (claimed !== right) faults.push(`${account} holds ${claimed} µcoin, not ${right}`);
    }
    return faults;
  }

  /** Posts a trade, and returns the amounts paid and received, the fee, the carbon amount, and the Wh of each fuel. */
  #payTrade(
    { from, to, wh, fuels }: Trade & { readonly fuels: Fuels },
    policy: Policy,
    price: bigint,
    feePerKwh: bigint,
  ): readonly unknown[] {
    const grams = fuels.reduce((total, [fuel, part]) => total + part * gramsOf(policy, fuel), 0n);
    const paid = up(wh * price, 1_000n);
    const received = down(wh * price, 1_000n);
    const fee = up(wh * feePerKwh, 1_000n);
    const carbon = up(grams * policy.carbon.rate, 1_000_000n);
    this.#move(to, "fees", fee);
    this.#move(to, "carbon", carbon);
    this.#move(to, from, received);
    this.#move(to, "rounding", paid - received);
    return [paid, received, fee, carbon, ...fuels.flat()];
  }

  /** Posts a residual, and returns its amount and its carbon amount. */
  #payResidual(
    { member, kind, wh }: IntervalOutcome["residuals"][number],
    policy: Policy,
    step: Readonly<Record<"supplierSells" | "supplierBuys", bigint>>,
  ): readonly bigint[] {
    const isFedIn = kind === "fed-in";
    const amount = isFedIn ? down(wh * step.supplierBuys, 1_000n) : up(wh * step.supplierSells, 1_000n);
    const grams = kind === "bought" ? gramsOf(policy, policy.supplierFuel) : 0n;
    const carbon = up(wh * grams * policy.carbon.rate, 1_000_000n);
    this.#move(member, kind === "imbalance" ? "imbalance" : "supplier", isFedIn ? -amount : amount);
    this.#move(member, "carbon", carbon);
    return [amount, carbon];
  }

  #issue(to: string, amount: bigint): void {
    this.#issued += amount;
    this.#accounts.set(to, (this.#accounts.get(to) ?? 0n) + amount);
  }

  #move(from: string, to: string, amount: bigint): void {
    this.#accounts.set(from, (this.#accounts.get(from) ?? 0n) - amount);
    this.#accounts.set(to, (this.#accounts.get(to) ?? 0n) + amount);
  }
}
