/** What the manager of the site signs: the policies, the list of points, moves, payments and meter swaps. */

import { GRID_ADMIN, type TransactionContent } from "../../../../agent/core/ledger/state/transaction.ts";
import { lastSequence } from "../../../../agent/core/ledger/transactions/validateTransaction.ts";
import { accountNumbered } from "../../../../agent/core/market/siteAccount.ts";
import type { GenesisBody } from "../../../../agent/core/membership/genesis.ts";
import {
  type ListedMeteringPoint,
  MAIN_METERING_POINT,
  meteringPointIdOf,
} from "../../../../agent/core/membership/meteringPoints.ts";
import type { AccountStep } from "../../../../agent/core/site/accountSteps.ts";
import { intervalIndex, microCoins, pricePerKwh } from "../../../../agent/core/units.ts";
import { energyWh, testPolicy } from "../../../support/ledger/testPolicy.ts";
import { STRICT_TERMS } from "../../site/disconnectionChecks.ts";
import { type MemorySite, roleOf, signedByRegulator } from "../../site/memorySite.ts";
import { KEEP_DAYS, RATING_W } from "./bounds.ts";
import type { InstalledMeter } from "./installedMeter.ts";
import { type Move, type Payment, type Plan, SETUP_MS } from "./plan.ts";
import { DAY_MS, QUARTER_MS, timeText } from "./time.ts";

type Signed = {
  readonly content: TransactionContent;
  readonly sequence: number;
  readonly height: number;
  readonly atMs: number;
};

const intervalOf = (atMs: number) => intervalIndex(Math.floor(atMs / QUARTER_MS));
const perKwh = (perWh: number) => pricePerKwh(BigInt(1_000 * perWh));

/** Returns the genesis settings, with one policy for each standing charge. */
export function genesisOf(plan: Plan): Partial<GenesisBody> {
  const policies = plan.standingCharges.map(({ fromMs, amount }, at) => {
    const toMs = plan.standingCharges[at + 1]?.fromMs ?? plan.endMs + DAY_MS;
    const prices = plan.prices.filter((step) => fromMs <= step.fromMs && step.fromMs < toMs);
    return testPolicy(intervalOf(fromMs), {
      version: at + 1,
      to: intervalOf(toMs),
      prices: prices.map((step) => ({
        from: intervalOf(step.fromMs),
        trade: perKwh(step.trade),
        supplierSells: perKwh(step.supplierSells),
        supplierBuys: perKwh(step.supplierBuys),
      })),
      floor: perKwh(-100),
      cap: perKwh(1_000),
      fee: perKwh(0),
      carbon: { grams: [], rate: perKwh(0) },
      creditLimit: microCoins(0n),
      cutOff: STRICT_TERMS,
      gap: plan.lossesPaidBy,
      keepDays: KEEP_DAYS,
      standingCharge: microCoins(BigInt((amount * DAY_MS) / QUARTER_MS)),
    });
  });
  return {
    mode: "grid-tied",
    firstInterval: intervalOf(plan.startMs - SETUP_MS),
    policies: policies.map(signedByRegulator),
  };
}

/** Signs one transaction at a time, and keeps the others until the ledger has taken it. */
export class Manager {
  readonly refusals: string[] = [];
  /** The transactions that the gateway accepted, but that neither of the next two blocks took. */
  readonly lost: string[] = [];
  readonly #site: MemorySite;
  readonly #queue: TransactionContent[] = [];
  #steps: AccountStep[] = [];
  #last: Signed | null = null;

  constructor(site: MemorySite) {
    this.#site = site;
  }

  listPoints(): void {
    const listed = this.#site.places.map(
      (place): ListedMeteringPoint => ({
        name: place.name,
        kind: place.kind,
        meters: [
          { serial: place.serial, role: roleOf(place), fuel: place.kind === "plant" ? "solar" : null },
        ],
        ratingW: roleOf(place) === "grid" ? RATING_W.main : RATING_W.flat,
      }),
    );
    this.#changePoints(listed, []);
  }

  retireMain(): void {
    this.#changePoints([], [MAIN_METERING_POINT]);
  }

  tellMove({ flat, tenant, atMs }: Move, registerWh: number | null): void {
    this.#steps.push({
      kind: "tenancy",
      point: meteringPointIdOf(flat),
      account: accountNumbered(tenant),
      from: intervalOf(atMs),
      register: registerWh === null ? null : energyWh(registerWh),
    });
  }

  book({ tenant, atMs, amount }: Payment): void {
    this.#steps.push({
      kind: "book",
      reason: "payment",
      from: "cash",
      to: accountNumbered(tenant),
      amount: microCoins(BigInt(amount)),
      at: intervalOf(atMs),
    });
  }

  async swap(meter: InstalledMeter, startWh: number): Promise<void> {
    const role = roleOf(meter);
    const shown = () => (role === "grid" ? [meter.importWh, meter.exportWh] : [meter.importWh]);
    const old = { oldSerial: meter.serial, oldEndWh: shown() };
    meter.replace(startWh);
    const swap = { role, ...old, newSerial: meter.serial, newStartWh: shown() } as const;
    const stated = await this.#site.agent!.view.governance.swapMeter(swap);
    if (stated.kind !== "accept") this.refusals.push(`swap of ${meter.name}: ${stated.code}`);
  }

  /** The commands keep a signed transaction in a file, and every start of the gateway hands it in again. */
  async handInWaiting(): Promise<void> {
    const last = this.#last;
    if (last !== null && lastSequence(this.#site.agent!.ledger.state, GRID_ADMIN) < last.sequence)
      await this.#site.submit(last.content);
  }

  /** Signs the next transaction if the gateway runs and the ledger has the previous one, or has lost it. */
  async sign(): Promise<void> {
    const state = this.#site.agent?.ledger.state;
    if (state === undefined) return;
    const last = this.#last;
    const sequence = lastSequence(state, GRID_ADMIN);
    if (last !== null && sequence < last.sequence) {
      if (state.height <= last.height + 1) return;
      this.lost.push(`${last.content.kind} transaction, accepted at ${timeText(last.atMs)}`);
      this.#queue.unshift(last.content);
    }
    this.#last = null;
    if (this.#steps.length > 0) this.#queue.push({ kind: "accounts", byCashier: false, steps: this.#steps });
    this.#steps = [];
    const content = this.#queue.shift();
    if (content === undefined) return;
    const outcome = await this.#site.submit(content);
    if (outcome !== "accept") this.refusals.push(`${content.kind}: ${outcome}`);
    else
      this.#last = { content, sequence: sequence + 1, height: state.height, atMs: this.#site.clock.nowMs() };
  }

  #changePoints(
    listed: readonly ListedMeteringPoint[],
    retired: readonly (typeof MAIN_METERING_POINT)[],
  ): void {
    const gateway = this.#site.gateways.gateway.id;
    this.#queue.push({ kind: "roster", change: { kind: "points", gateway, listed, retired } });
  }
}
