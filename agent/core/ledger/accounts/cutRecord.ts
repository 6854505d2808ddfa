/**
 * Warnings and cuts as the ledger has them: in the state, in a block, and in a transaction.
 *
 * @source docs/cuts.md, "On the ledger"
 */

import { coins, count, energy, interval, oneOf } from "../../codec.ts";
import { COMPLIANCE_RESULTS, type ComplianceResult } from "../../market/compliance.ts";
import { accountNumber, type SiteAccount, siteAccountDecoder } from "../../market/siteAccount.ts";
import type { MemberId } from "../../membership/address.ts";
import { MAX_MEMBERS } from "../../membership/genesis.ts";
import { FLAG, fieldsOf, kindsOf, listOf, MEMBER, plain } from "../../records/form.ts";
import type { IntervalIndex, MicroCoins, Wh } from "../../units.ts";

/** How an account stands: with credit, with little of it, without. */
export const CREDIT_STAGES = ["sound", "low", "warned"] as const;
export type CreditStage = (typeof CREDIT_STAGES)[number];

/** Points of one acknowledgement: what a member's transaction has room for. */
export const MAX_ACKNOWLEDGED = 48;

/** Longest encoded event. */
export const MAX_CUT_EVENT_BYTES = 80;

/** A point has orders for the interval that runs and for the next. */
const MAX_ORDERS = 2 * MAX_MEMBERS;

/** A rented point, for as long as one account holds it. */
export type Watch = {
  readonly point: MemberId;
  readonly account: SiteAccount;
  /** What that account has spent of late, and in how many intervals. */
  readonly spent: MicroCoins;
  readonly intervals: number;
  readonly stage: CreditStage;
  /** The block in which that stage began. */
  readonly since: number;
  /** By the manager, for this warning. */
  readonly isSigned: boolean;
};

/** An order of consumption with the reason credit: the most that a point may draw in one interval. */
export type CutOrder = { readonly point: MemberId; readonly interval: IntervalIndex; readonly max: Wh };

/** An order until its interval is settled. */
export type StandingCut = CutOrder & { readonly acknowledged: boolean };

/** What the state holds. */
export type CutRecord = {
  readonly protectedPoints: readonly MemberId[];
  readonly watched: readonly Watch[];
  readonly orders: readonly StandingCut[];
};

/** What a block says. */
export type CutEvent =
  | ({ readonly kind: "stage" } & Pick<Watch, "point" | "account" | "stage">)
  | ({ readonly kind: "order" } & CutOrder)
  | ({ readonly kind: "outcome"; readonly result: ComplianceResult | "lifted" } & StandingCut);

/** What the manager signs of a point, or its gateway of the orders that it will obey. */
export type CutAct =
  | { readonly kind: "cut"; readonly point: MemberId; readonly isWanted: boolean }
  | { readonly kind: "protect"; readonly point: MemberId; readonly isWanted: boolean }
  | { readonly kind: "acknowledge"; readonly interval: IntervalIndex; readonly points: readonly MemberId[] };

/** Of a site without any. */
export const NO_CUTS: CutRecord = { protectedPoints: [], watched: [], orders: [] };

const STAGE = {
  point: MEMBER,
  account: { write: accountNumber, read: siteAccountDecoder },
  stage: plain(oneOf(CREDIT_STAGES)),
};
const ORDER = { point: MEMBER, interval: plain(interval), max: plain(energy) };

/** Form of the state's part. */
export const CUT_RECORD = fieldsOf<CutRecord>({
  protectedPoints: listOf(MEMBER, MAX_MEMBERS),
  watched: listOf(
    fieldsOf<Watch>({
      ...STAGE,
      since: plain(count()),
      isSigned: FLAG,
      spent: plain(coins),
      intervals: plain(count()),
    }),
    MAX_MEMBERS,
  ),
  orders: listOf(fieldsOf<StandingCut>({ ...ORDER, acknowledged: FLAG }), MAX_ORDERS),
});

/** Form of an event. */
export const CUT_EVENT = kindsOf<CutEvent>({
  stage: STAGE,
  order: ORDER,
  outcome: { ...ORDER, acknowledged: FLAG, result: plain(oneOf([...COMPLIANCE_RESULTS, "lifted"])) },
});

/** Form of a block's events: of each point a stage, an order, and the outcomes of those before. */
export const CUT_EVENTS = listOf(CUT_EVENT, 2 * MAX_MEMBERS + MAX_ORDERS);

/** Form of an act. */
export const CUT_ACT = kindsOf<CutAct>({
  cut: { point: MEMBER, isWanted: FLAG },
  protect: { point: MEMBER, isWanted: FLAG },
  acknowledge: { interval: plain(interval), points: listOf(MEMBER, MAX_ACKNOWLEDGED) },
});

/** @param act any @param nameOf points @returns it in a few words */
export function cutActText(act: CutAct, nameOf: (id: MemberId) => string): string {
  if (act.kind === "acknowledge")
    return `will cut ${act.points.map(nameOf).join(", ")} in interval ${act.interval}`;
  if (act.kind === "protect")
    return `${nameOf(act.point)} is protected from cuts${act.isWanted ? "" : " no more"}`;
  return act.isWanted
    ? `${nameOf(act.point)} may be cut once its warning has run`
    : `${nameOf(act.point)} is switched on, and its warning begins anew`;
}
