/**
 * The parts of mode "censor". The network is reliable, and Byzantine members try to keep other members' items out of
 * blocks or to have honest DSOs recalled. A checker knows what every block must contain.
 */
import { type ItemList, itemListOf } from "../../../agent/core/consensus/item.ts";
import type { Block } from "../../../agent/core/ledger/blocks/block.ts";
import type {
  SignedTransaction,
  Transaction,
  TransactionContent,
} from "../../../agent/core/ledger/state/transaction.ts";
import {
  MAX_WAITING_PER_SIGNER,
  transactionSignBytes,
} from "../../../agent/core/ledger/state/transaction.ts";
import { maxOf, type StandingOrder } from "../../../agent/core/market/curtail.ts";
import { intervalEndMs } from "../../../agent/core/metering/interval.ts";
import type { SignedReading } from "../../../agent/core/metering/reading.ts";
import type { Draw } from "./draw.ts";
import type { Gateway } from "./gateway.ts";
import type { Lie } from "./lies.ts";
import type { Scenario } from "./scenario.ts";

/** The behaviours that censor items, or that cause recalls through the content and timing of messages. */
export const CENSOR_LIES = [
  "omit-readings",
  "omit-transactions",
  "last-moment",
  "two-transactions",
  "flood",
  "false-names",
  "silent",
] as const satisfies readonly Lie[];

/** The longest one-way delay at which every honest reading reaches all gateways by the middle of the grace period. */
const TIMELY_DELAY_MS = 100;
/** After this time, a transaction has reached all gateways by any route. */
const WELL_BEFORE_MS = 500;

/** Returns a network that delays all messages equally and loses none. */
export function steadyNetwork(draw: Draw): Scenario["network"] {
  const delayMs = draw.one([20, TIMELY_DELAY_MS, 300]);
  return { delayMs, slowShare: 0, dropShare: 0, duplicateShare: draw.one([0, 0.1]), isSteady: true };
}

/** Returns a list that names every possible item in a street of this size. */
export function everyItem(members: number): ItemList {
  const places = Array.from({ length: members + 1 }, (_, place) => place);
  const positions = Array.from({ length: MAX_WAITING_PER_SIGNER }, (_, index) => index + 1);
  return itemListOf([
    ...places.slice(0, members).map((signer) => ({ kind: "reading", position: 1, signer }) as const),
    ...places.flatMap((signer) =>
      positions.map((position) => ({ kind: "transaction", position, signer }) as const),
    ),
  ]);
}

/** Transactions that do not affect the choice of DSO: a presence notice and a withdrawn ballot. */
export const IDLE_CONTENTS = [
  { kind: "present" },
  { kind: "ballot", candidate: null },
] as const satisfies readonly TransactionContent[];

/** Draws a member's transaction. It is either idle, or acknowledges an active order to this member or another. */
export function wantedContent(draw: Draw, orders: readonly StandingOrder[]): TransactionContent {
  if (orders.length === 0 || draw.chance(0.5)) return draw.one(IDLE_CONTENTS);
  const order = draw.one(orders);
  return { kind: "acknowledge", interval: order.interval, order: order.kind, max: maxOf(order) };
}

/** Signs a transaction of the gateway's member with the given sequence number. */
export function simTransaction(
  { context, options: { member } }: Gateway,
  sequence: number,
  content: TransactionContent,
): SignedTransaction {
  const { chainId, epoch } = context.roster;
  const transaction: Transaction = { signer: member.id, sequence, content };
  return { transaction, signature: member.sign(transactionSignBytes(transaction, chainId, epoch)) };
}

/** Checks that blocks contain the items that honest members sent in time. */
export class CensorWatch {
  readonly faults: string[] = [];
  readonly #scenario: Scenario;
  readonly #startMs: number;
  readonly #readings = new Map<number, Map<string, string>>();
  readonly #waiting = new Map<string, { readonly name: string; readonly atMs: number }>();

  constructor(scenario: Scenario, startMs: number) {
    this.#scenario = scenario;
    this.#startMs = startMs;
  }

  /** Records a reading that an honest member has published. */
  published(name: string, { reading }: SignedReading): void {
    const ofInterval = this.#readings.get(reading.interval) ?? new Map<string, string>();
    this.#readings.set(reading.interval, ofInterval.set(reading.member, name));
  }

  /** Records a transaction that an honest member has published. */
  submitted(name: string, { transaction: { signer, sequence } }: SignedTransaction, atMs: number): void {
    this.#waiting.set(`${signer}/${sequence}`, { name, atMs });
  }

  /** Checks a block that an honest gateway has decided. */
  sawBlock({ header, body }: Block): void {
    const isTimely = this.#scenario.network.delayMs <= TIMELY_DELAY_MS;
    for (const { interval, readings } of isTimely ? body.intervals : []) {
      const present = new Set<string>(readings.map(({ reading }) => reading.member));
      for (const [member, name] of this.#readings.get(interval) ?? [])
        if (!present.has(member)) this.faults.push(`CENSORED: ${name}'s reading of interval ${interval}`);
    }
    for (const { signed } of body.transactions)
      this.#waiting.delete(`${signed.transaction.signer}/${signed.transaction.sequence}`);
    const endedMs = intervalEndMs(header.to, this.#scenario.intervalMs) - this.#startMs;
    for (const [item, { name, atMs }] of isTimely ? this.#waiting : [])
      if (atMs < endedMs - WELL_BEFORE_MS)
        this.faults.push(`CENSORED: ${name}'s transaction ${item} at height ${header.height}`);
  }
}
