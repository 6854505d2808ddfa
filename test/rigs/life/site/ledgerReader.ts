/** Reads each block before it can be pruned, and records its claims as plain numbers. It checks nothing. */

import { type Block, readBlock } from "../../../../agent/core/ledger/blocks/block.ts";
import type { LateEntry } from "../../../../agent/core/ledger/settlement/lateSection.ts";
import {
  intervalPostings,
  type SettledInterval,
} from "../../../../agent/core/ledger/settlement/settledInterval.ts";
import type { LedgerState } from "../../../../agent/core/ledger/state/state.ts";
import { accountNumber, isSiteAccount } from "../../../../agent/core/market/siteAccount.ts";
import { MAIN_METERING_POINT, meteringPointIdOf } from "../../../../agent/core/membership/meteringPoints.ts";
import {
  holderAt,
  latePeriodOf,
  latePeriodShares,
  type Tenancy,
  withTenancy,
} from "../../../../agent/core/site/tenancy.ts";
import type { StoreDisk } from "../../../support/fakes/memoryStore.ts";
import type { Books, Line, SupplierLine } from "./records.ts";
import { QUARTER_MS, type Span } from "./time.ts";

const spanOf = (from: number, to: number): Span => ({ fromMs: from * QUARTER_MS, toMs: to * QUARTER_MS });

export class LedgerReader {
  /** The transactions that a block took without effect. */
  readonly refusals: string[] = [];
  readonly #disk: StoreDisk;
  readonly #names: ReadonlyMap<string, string>;
  readonly #lines: Line[] = [];
  readonly #supplier: SupplierLine[] = [];
  readonly #mainRead: Span[] = [];
  readonly #standing = new Map<number, number>();
  /** The true time of each block that was read. */
  readonly #timesMs: number[] = [];
  #tenancies: readonly Tenancy[] = [];
  #closedUntilMs = 0;

  constructor(disk: StoreDisk, points: readonly string[]) {
    this.#disk = disk;
    this.#names = new Map(points.map((name) => [meteringPointIdOf(name), name]));
  }

  get closedUntilMs(): number {
    return this.#closedUntilMs;
  }

  get prunedUntilMs(): number | null {
    return this.#timesMs[(this.#disk.base ?? 0) - 2] ?? null;
  }

  readNewBlocks(nowMs: number): void {
    for (const stored of this.#disk.blocks.slice(this.#timesMs.length)) {
      const read = readBlock(stored.block);
      if (read.kind !== "accept") throw new Error(`block ${stored.height} is unreadable: ${read.code}`);
      this.#enter(read.value);
      this.#timesMs.push(Math.min(nowMs, this.#closedUntilMs));
    }
  }

  books({ money }: LedgerState): Books {
    const balances = new Map<number, number>();
    const otherBalances = new Map<string, number>();
    for (const [account, balance] of money.accounts)
      if (isSiteAccount(account)) balances.set(accountNumber(account), Number(balance));
      else otherBalances.set(this.#names.get(account) ?? account, Number(balance));
    return {
      lines: this.#lines,
      supplier: this.#supplier,
      mainRead: this.#mainRead,
      standing: this.#standing,
      balances,
      otherBalances,
    };
  }

  #enter({ body }: Block): void {
    for (const entry of body.late) this.#enterLate(entry);
    for (const settled of body.intervals) this.#enterInterval(settled);
    for (const { signed, refusal } of body.transactions) {
      const { content } = signed.transaction;
      if (refusal !== null) this.refusals.push(`${content.kind}: ${refusal}`);
      else if (content.kind === "accounts")
        for (const step of content.steps)
          if (step.kind === "tenancy") this.#tenancies = withTenancy(this.#tenancies, step);
    }
  }

  #enterInterval(settled: SettledInterval): void {
    const { interval, outcome, readings, charges = [] } = settled;
    const span = spanOf(interval, interval + 1);
    const postings = intervalPostings({ ...settled, charges: [] });
    const paidTo = (account: string) =>
      postings.reduce((sum, one) => sum + (one.account === account ? Number(one.amount) : 0), 0);
    for (const { member, position } of outcome.positions) {
      const point = this.#names.get(member);
      const content = readings.find(({ reading }) => reading.member === member)?.reading.content;
      if (member === MAIN_METERING_POINT) this.#mainRead.push(span);
      if (point === undefined || member === MAIN_METERING_POINT || content?.kind !== "measured") continue;
      const wh = Number(content.consumed - content.generated);
      const tenant = accountNumber(holderAt(this.#tenancies, member, interval));
      const lossWh = -Number(position) - wh;
      // V8 reads an object many times faster if it was not built with a spread.
      this.#lines.push({
        fromMs: span.fromMs,
        toMs: span.toMs,
        point,
        tenant,
        lateSpan: null,
        wh,
        lossWh,
        cost: -paidTo(member),
      });
    }
    const wh = outcome.residuals.reduce(
      (sum, one) => sum + Number(one.kind === "bought" ? one.wh : -one.wh),
      0,
    );
    this.#supplier.push({ ...span, wh, cost: paidTo("supplier") });
    for (const { account, standing } of charges) {
      const tenant = accountNumber(account);
      this.#standing.set(tenant, (this.#standing.get(tenant) ?? 0) + Number(standing));
    }
    this.#closedUntilMs = span.toMs;
  }

  #enterLate({ signed: { reading }, correction }: LateEntry): void {
    const late = latePeriodOf(reading, correction);
    const point = this.#names.get(reading.member);
    if (point === undefined) return;
    if (correction.against === "supplier") {
      const wh = Number(late.wh);
      const cost = -Number(late.amount);
      this.#supplier.push({ ...spanOf(late.from, late.to), wh, cost });
    }
    if (reading.member === MAIN_METERING_POINT) return;
    for (const { from, to, account, wh, amount } of latePeriodShares(this.#tenancies, reading.member, late)) {
      const paid = { tenant: accountNumber(account), wh: Number(wh), lossWh: 0, cost: -Number(amount) };
      this.#lines.push({ ...spanOf(from, to), point, lateSpan: spanOf(late.from, late.to), ...paid });
    }
  }
}
