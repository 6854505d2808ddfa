/**
 * What the manager's word on a point does, and a gateway's on its orders.
 *
 * @source docs/cuts.md, "On the ledger"
 */

import { accept, reject, type Verdict } from "../../verdict.ts";
import { type CutAct, type CutOrder, type CutRecord, NO_CUTS } from "../accounts/cutRecord.ts";
import { isNeverCut } from "../settlement/cutDue.ts";
import type { LedgerContext } from "../state/context.ts";
import type { LedgerState } from "../state/state.ts";
import { GRID_ADMIN, type TransactionSigner } from "../state/transaction.ts";

/** Codes an act has no effect with. */
export type CutRefusal =
  | "TRANSACTION_NOT_GRID_ADMIN"
  | "ACKNOWLEDGE_NO_ORDER"
  | "CUT_NO_POINT"
  | "CUT_NOT_WARNED"
  | "CUT_PROTECTED";

/**
 * @param context with the roster of the block
 * @param state before the transaction
 * @param signer of it
 * @param act that it asks for
 * @returns the state after it, or why it has no effect
 */
export function applyCutAct(
  { roster }: LedgerContext,
  state: LedgerState,
  signer: TransactionSigner,
  act: CutAct,
): Verdict<LedgerState, CutRefusal> {
  const cuts = state.cuts ?? NO_CUTS;
  const changed = (part: Partial<CutRecord>) => accept({ ...state, cuts: { ...cuts, ...part } });
  if (act.kind === "acknowledge") {
    const isMeant = ({ point, interval }: CutOrder) =>
      interval === act.interval &&
      act.points.includes(point) &&
      roster.byId.get(point)?.point?.gateway === signer;
    const orders = cuts.orders.map((order) => (isMeant(order) ? { ...order, acknowledged: true } : order));
    return orders.some(isMeant) ? changed({ orders }) : reject("ACKNOWLEDGE_NO_ORDER");
  }
  const { point, isWanted } = act;
  if (signer !== GRID_ADMIN) return reject("TRANSACTION_NOT_GRID_ADMIN");
  if (roster.byId.get(point)?.point === undefined) return reject("CUT_NO_POINT");
  if (act.kind === "protect") {
    const others = cuts.protectedPoints.filter((one) => one !== point);
    return changed({ protectedPoints: isWanted ? [...others, point].sort() : others });
  }
  if (isNeverCut(state, point)) return reject("CUT_PROTECTED");
  const warned = cuts.watched.find((watch) => watch.point === point && watch.stage === "warned");
  if (warned === undefined) return reject("CUT_NOT_WARNED");
  const after = { ...warned, isSigned: isWanted, since: isWanted ? warned.since : state.height };
  return changed({ watched: cuts.watched.map((watch) => (watch === warned ? after : watch)) });
}
