/** Keeps the street's policies and market prices independently of the production code. */

import type { SettledInterval } from "../../../../agent/core/ledger/settlement/settledInterval.ts";
import type { SettledTransaction } from "../../../../agent/core/ledger/settlement/settledTransaction.ts";
import { GRID_ADMIN, type TransactionSigner } from "../../../../agent/core/ledger/state/transaction.ts";
import type { PriceSeries, PublishedSeries } from "../../../../agent/core/market/priceSeries.ts";
import {
  type Policy,
  type PriceStep,
  policySignBytes,
  type SignedPolicy,
} from "../../../../agent/core/membership/policy.ts";
import type { Verify } from "../../../../agent/core/signature.ts";
import type { Counts } from "../counts.ts";
import { doOverlap, marketPrice, withReplaced } from "../tariffs/expectedTariff.ts";
import type { CouncilBook } from "../votes/councilBook.ts";
import { type PriceFacts, termsAt } from "./expectedPrices.ts";

const FOUR_DAYS_MS = 4 * 86_400_000;

/** The street's genesis, and the Regulator's key and protocol version of the block that is being checked. */
export type PriceBookModules = {
  readonly regulatorKey: () => Uint8Array;
  readonly verify: Verify;
  readonly edition: () => number;
  readonly mode: string;
  readonly intervalMs: number;
  readonly policies: readonly SignedPolicy[];
  readonly council: Pick<CouncilBook, "bylaws">;
  readonly counts: Counts;
};

/** Checks the policies and market prices of one run. */
export class PriceBook {
  readonly #modules: PriceBookModules;
  readonly #series: PublishedSeries[] = [];
  /** Oldest first. */
  #policies: readonly Policy[];

  constructor(modules: PriceBookModules) {
    this.#modules = modules;
    this.#policies = modules.policies.map(({ policy }) => policy);
  }

  get facts(): PriceFacts {
    const { edition, mode, council, intervalMs } = this.#modules;
    return {
      policies: this.#policies,
      series: this.#series,
      bylaws: council.bylaws,
      intervalMs,
      edition: edition(),
      isIslanded: mode === "islanded",
    };
  }

  /** Returns who pays the supplier in an interval, or undefined without a tariff or a supplier. */
  payerAt(interval: number): string | undefined {
    const { facts } = this;
    return facts.isIslanded ? undefined : termsAt(facts, interval)?.policy.tariff?.supplierPaidBy;
  }

  /** Checks what an interval with a policy records about the supplier, and returns the errors. */
  enterInterval({ interval, settlement, outcome }: SettledInterval, step: PriceStep): readonly string[] {
    const { counts } = this.#modules;
    const { policy } = termsAt(this.facts, interval)!;
    const payer = this.payerAt(interval);
    counts["intervals with weekly prices"] += Number(policy.prices.length === 0);
    counts["intervals with dated prices"] += Number(
      marketPrice(policy, this.#series, interval) !== undefined,
    );
    counts["residuals that homes pay"] += payer === "homes" ? outcome.residuals.length : 0;
    const { supplierSells, supplierBuys, paidBy } = settlement?.supplier ?? {};
    const stated = paidBy && [supplierSells, supplierBuys, paidBy].join();
    const right = payer && [step.supplierSells, step.supplierBuys, payer].join();
    return stated === right ? [] : [`supplier: ${stated}, not ${right}`];
  }

  /** Checks the result of a transaction and returns the errors. `nextInterval` follows the block's last interval. */
  enter({ signed, refusal }: SettledTransaction, nextInterval: number): readonly string[] {
    const { signer, content } = signed.transaction;
    if (content.kind !== "policy" && content.kind !== "prices") return [];
    const isDue =
      content.kind === "policy"
        ? signer === GRID_ADMIN && this.#deploys(content.signed, nextInterval)
        : this.#publishes(signer, content.series, nextInterval);
    return isDue === (refusal === null) ? [] : [`${content.kind} ${refusal ?? "taken"}`];
  }

  #deploys({ policy, signature }: SignedPolicy, nextInterval: number): boolean {
    const { verify, regulatorKey, edition, counts } = this.#modules;
    const newest = this.#policies.at(-1);
    const replaces = this.#policies.some((old) => doOverlap(old, policy));
    const isDue =
      verify(regulatorKey(), policySignBytes(policy), signature) &&
      policy.version === (newest?.version ?? 0) + 1 &&
      (policy.keepDays === undefined || policy.keepDays >= 60) &&
      (policy.tariff !== undefined || newest?.tariff === undefined) &&
      policy.from >= nextInterval + 2 &&
      (!replaces || edition() >= 5);
    if (isDue) this.#policies = withReplaced(this.#policies, policy);
    counts["policies that replace others"] += Number(isDue && replaces);
    return isDue;
  }

  #publishes(signer: TransactionSigner, series: PriceSeries, nextInterval: number): boolean {
    const { intervalMs, counts } = this.#modules;
    const publisher = termsAt(this.facts, series.from)?.policy.tariff?.dated?.publisher;
    const aheadMs = (series.from + series.step * series.prices.length - nextInterval) * intervalMs;
    const isDue = publisher === signer && series.from >= nextInterval + 2 && aheadMs <= FOUR_DAYS_MS;
    if (isDue) this.#series.push({ ...series, publisher });
    counts[isDue ? "series taken" : "series refused"] += 1;
    return isDue;
  }
}
