/**
 * Applies a manager's decision to disconnect, reconnect or protect a metering point, and a gateway's
 * acknowledgement of its disconnection orders.
 *
 * @source docs/reference/protocol/site-accounts.md, "Disconnection orders"
 */

import {
  type DisconnectionAct,
  type DisconnectionOrder,
  type DisconnectionRecord,
  NO_DISCONNECTIONS,
} from "../../../site/disconnectionRecord.ts";
import { accept, reject, type Verdict } from "../../../verdict.ts";
import { isProtectedFromDisconnection } from "../../settlement/disconnectionDue.ts";
import type { LedgerContext } from "../../state/context.ts";
import type { LedgerState } from "../../state/state.ts";
import { GRID_ADMIN, type TransactionSigner } from "../../state/transaction.ts";

/** The reasons for which a `cut` transaction has no effect. */
export type DisconnectionRefusal =
  "TRANSACTION_NOT_GRID_ADMIN" | "ACKNOWLEDGE_NO_ORDER" | "CUT_NO_POINT" | "CUT_NOT_WARNED" | "CUT_PROTECTED";

/** Applies a `cut` transaction. `context` must have the roster of the block. */
export function applyDisconnectionAct(
  { roster }: LedgerContext,
  state: LedgerState,
  signer: TransactionSigner,
  act: DisconnectionAct,
): Verdict<LedgerState, DisconnectionRefusal> {
  const cuts = state.cuts ?? NO_DISCONNECTIONS;
  const changed = (part: Partial<DisconnectionRecord>) => accept({ ...state, cuts: { ...cuts, ...part } });

  // An acknowledgement comes from the gateway that has the switch. Every other act is the manager's.
  if (act.kind === "acknowledge") {
    const isMeant = ({ point, interval }: DisconnectionOrder) =>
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

  // Even the manager cannot disconnect a protected metering point, or a tenant who has not been warned.
  if (isProtectedFromDisconnection(state, point)) return reject("CUT_PROTECTED");
  const warned = cuts.watched.find((watch) => watch.point === point && watch.stage === "warned");
  if (warned === undefined) return reject("CUT_NOT_WARNED");

  // A withdrawn decision starts the notice period again.
  const after = { ...warned, isSigned: isWanted, since: isWanted ? warned.since : state.height };
  return changed({ watched: cuts.watched.map((watch) => (watch === warned ? after : watch)) });
}
