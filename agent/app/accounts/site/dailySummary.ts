/**
 * A daily summary holds the totals and events of a site for one day or part of a day. It is derived from the
 * blocks alone and is organised by metering point, so a move that is reported later does not change it.
 */

import { namesNothing } from "../../../core/grid/restriction.ts";
import type { Hash } from "../../../core/hash.ts";
import { addTo } from "../../../core/integers.ts";
import type { Block } from "../../../core/ledger/blocks/block.ts";
import type { Period } from "../../../core/ledger/reports/statement.ts";
import type { Correction } from "../../../core/ledger/settlement/correction.ts";
import { intervalPostings } from "../../../core/ledger/settlement/settledInterval.ts";
import { closingsIn } from "../../../core/ledger/settlement/settledTransaction.ts";
import {
  isMemberSigner,
  type SwapStatement,
  type Transaction,
} from "../../../core/ledger/state/transaction.ts";
import { ACTIVE_AFTER } from "../../../core/ledger/transactions/applyRosterChange.ts";
import { type AccountId, isNamedAccount } from "../../../core/market/accounts.ts";
import { isSiteAccount } from "../../../core/market/siteAccount.ts";
import type { MemberId } from "../../../core/membership/address.ts";
import { type ListedMeteringPoint, MAIN_METERING_POINT } from "../../../core/membership/meteringPoints.ts";
import { laterInterval } from "../../../core/metering/interval.ts";
import type { AccountStep } from "../../../core/site/accountSteps.ts";
import { type LatePeriod, latePeriodOf, type Tenancy } from "../../../core/site/tenancy.ts";
import type { IntervalIndex } from "../../../core/units.ts";
import { type LimitedEnergy, limitedEnergyIn } from "../lateEntries.ts";
import { addSum, addToTallies, type Sum, soldPartOf, sumOf, type Tallies } from "./tally.ts";

/** The metering points that are listed from interval `at` on. */
export type Listing = {
  readonly kind: "listing";
  readonly at: number;
  readonly points: readonly ListedMeteringPoint[];
};

/**
 * An accounts step in a block, with the first interval after that block and the transaction's sequence
 * number.
 */
export type CommittedStep = Exclude<AccountStep, { kind: "cashier" }> & {
  readonly takenAt: IntervalIndex;
  readonly sequence: number;
};

/** Late energy of a metering point, with its position in the block. */
export type LateEvent = LatePeriod &
  Pick<Correction, "against"> & {
    readonly kind: "late";
    readonly point: MemberId;
    readonly place: number;
    /** The part that the point delivered. Missing in the summaries of earlier releases. */
    readonly sold?: Sum;
    /** Set if a generator was already unread before the gap. Missing in the summaries of earlier releases. */
    readonly since?: IntervalIndex;
  };

/** From interval `at` on, a metering point has its own supplier, or no longer has one. */
export type SupplierChange = {
  readonly kind: "supplier-change";
  readonly point: MemberId;
  readonly at: IntervalIndex;
  readonly hasOwnSupplier: boolean;
};

/** A one-off event: a listing of metering points, a change of supplier, an accounts step, late or limited energy, or a meter swap. */
export type SiteEvent = { readonly height: number } & (
  | Listing
  | SupplierChange
  | CommittedStep
  | LateEvent
  | ({ readonly kind: "limited" } & LimitedEnergy)
  | ({ readonly kind: "meter-swap"; readonly point: MemberId } & SwapStatement)
);

/** The balances, tenancies and metering points before the first summary. */
export type Opening = {
  readonly balances: readonly (readonly [AccountId, bigint])[];
  readonly tenancies: readonly Tenancy[];
  readonly points: readonly ListedMeteringPoint[];
  /** The members with a source restriction. Missing in the summaries of earlier releases. */
  readonly restricted?: readonly MemberId[];
};

/** The part of a summary that is always held in memory uncompressed. */
export type DailySummaryHead = Period & {
  /**
   * The heights of the first and last block, and the hash of the last. Adjacent summaries may share a block.
   */
  readonly first: number;
  readonly last: number;
  readonly blockHash: Hash;
  readonly opening: Opening | null;
  readonly events: readonly SiteEvent[];
  /** The net amount that the settled intervals posted to each site account and each named account. */
  readonly posted: Readonly<Partial<Record<AccountId, bigint>>>;
  /**
   * The balance change that each point passes on to its holder, without late energy, and the standing charge
   * in it.
   */
  readonly charged: Readonly<Record<MemberId, readonly [all: bigint, standing: bigint]>>;
  /**
   * The metering difference carried forward at the end, in Wh. Null if the main meter was never read in the
   * period.
   */
  readonly carry: bigint | null;
  /** Missing in the summaries of earlier releases, whose tallies are not divided by price. */
  readonly hasPrices?: true;
  /** Missing in merged summaries, and in those of earlier releases, which have no `limited` events. */
  readonly hasLimits?: true;
};

export type DailySummary = DailySummaryHead & {
  tallies(): Tallies;
  /** Only a merged summary has this. It decodes the daily summaries that were added up. */
  days?(): readonly DailySummary[];
};

/** Accumulates one daily summary from its blocks. */
export class DailySummaryBuilder {
  readonly #period: Period;
  readonly #events: SiteEvent[] = [];
  readonly #tallies: Tallies = {};
  readonly #posted = new Map<AccountId, bigint>();
  readonly #passed = new Map<MemberId, bigint>();
  #carry: bigint | null = null;

  constructor(period: Period) {
    this.#period = period;
  }

  add(block: Block): void {
    const { header, body } = block;
    const { height } = header;
    const late = (isIn(this.#period, header.from) ? body.late : []).map(({ signed, correction }, place) => ({
      place,
      reading: signed.reading,
      correction,
    }));
    const transactions = isIn(this.#period, header.to) ? body.transactions : [];
    for (const { place, reading, correction } of [...late, ...closingsIn(transactions)]) {
      const { member: point, against, amount, basis } = correction;
      const period = latePeriodOf(reading, correction);
      this.#events.push({
        kind: "late",
        height,
        place,
        point,
        against,
        ...period,
        ...(basis && basis.since < period.from && { since: basis.since }),
        sold: soldPartOf(correction),
      });
      addTo(this.#passed, point, -amount);
      if (against === "house") addTo(this.#passed, MAIN_METERING_POINT, amount);
    }
    for (const settled of body.intervals.filter(({ interval }) => isIn(this.#period, interval))) {
      addToTallies(this.#tallies, settled);
      for (const { account, amount } of intervalPostings(settled)) addTo(this.#posted, account, amount);
      for (const { point, amount, standing } of settled.charges ?? [])
        addTo(this.#passed, point, amount - standing);
      this.#carry = settled.main?.carry ?? this.#carry;
    }
    for (const limited of limitedEnergyIn(block).filter(({ booked }) => isIn(this.#period, booked)))
      this.#events.push({ kind: "limited", height, ...limited });
    for (const { signed, refusal } of transactions)
      if (refusal === null)
        this.#events.push(...eventsIn(signed.transaction, height, laterInterval(header.to, 1)));
  }

  /**
   * Completes the summary. Any amount that a point passed on and that no other kind accounts for is listed as
   * `other`, so that the items add up to what the ledger charged. More blocks may be added afterwards.
   */
  finish(place: Pick<DailySummaryHead, "to" | "first" | "last" | "blockHash" | "opening">): DailySummary {
    const tallies = structuredClone(this.#tallies);
    const charged = [...this.#passed].map(([point, all]) => {
      const { sums = {} } = tallies[point] ?? {};
      addSum(tallies, point, "other", { wh: 0n, amount: all - sumOf(Object.values(sums)).amount });
      return [point, [all, sums.standing?.amount ?? 0n]];
    });
    return {
      ...this.#period,
      ...place,
      events: [...this.#events],
      posted: Object.fromEntries([...this.#posted].filter(([id]) => isSiteAccount(id) || isNamedAccount(id))),
      charged: Object.fromEntries(charged),
      carry: this.#carry,
      hasPrices: true,
      hasLimits: true,
      tallies: () => tallies,
    };
  }
}

/** Returns true if the interval lies in the half-open range `[from, to)`. */
export function isIn({ from, to }: Readonly<Record<"from" | "to", number>>, interval: number): boolean {
  return from <= interval && interval < to;
}

/**
 * Extracts a site's events from a transaction.
 *
 * @param takenAt the first interval after the transaction's block
 */
export function eventsIn(
  { signer, sequence, content }: Transaction,
  height: number,
  takenAt: IntervalIndex,
): readonly SiteEvent[] {
  if (content.kind === "accounts")
    return content.steps.flatMap((step) =>
      step.kind === "cashier" ? [] : [{ ...step, height, takenAt, sequence }],
    );
  if (content.kind === "meter-swap" && isMemberSigner(signer)) return [{ ...content, height, point: signer }];
  if (content.kind === "grid" && content.request.kind === "condition" && isMemberSigner(signer)) {
    const hasOwnSupplier = !namesNothing(content.request.condition);
    return [{ kind: "supplier-change", height, point: signer, at: takenAt, hasOwnSupplier }];
  }
  if (content.kind !== "roster" || content.change.kind !== "points") return [];
  return [{ kind: "listing", height, at: takenAt + ACTIVE_AFTER - 1, points: content.change.listed }];
}
