/**
 * Reports whether intervals are being settled. Without a quorum, the meters are still read but balances are
 * not updated.
 */

import type { SettlementView } from "../../api/status.ts";
import { noteDeadline } from "../../base/ticks.ts";
import { longestRoundMs } from "../../core/consensus/timing.ts";
import { contextOfNext, type LedgerContext } from "../../core/ledger/state/context.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import { intervalAt } from "../../core/metering/interval.ts";
import { type UnixMs, unixMs } from "../../core/units.ts";
import { cutOffMs } from "../consensus/buildProposal.ts";
import { gatewayCount } from "../consensus/gatewayCount.ts";
import type { ReadingsWait } from "../consensus/standstill.ts";

/**
 * How overdue a height may be, in multiples of the longest round: one for a failed DSO, one for its successor
 * and one to spare.
 */
const OVERDUE_ROUNDS = 3;

/** The inputs of the settlement status. */
export type SettlementFacts = {
  readonly context: LedgerContext;
  readonly state: LedgerState;
  /** When the current height began on this gateway, or when it last waited for readings with a quorum present. */
  readonly heightSinceMs: UnixMs;
  /** How many blocks ahead the peers claim to be. */
  readonly behindBy: number;
  /** The readings that the street is waiting for after a standstill. */
  readonly wait?: ReadingsWait | null;
  readonly nowMs: UnixMs;
};

/**
 * Returns the settlement status. It is `no-quorum` if the oldest open interval is overdue by three of the
 * longest rounds and no peer claims to be ahead.
 *
 * @source docs/reference/protocol/recovery.md, "Temporary loss of quorum"
 */
export function settlementView(facts: SettlementFacts): SettlementView {
  const { context, state, heightSinceMs, behindBy, wait, nowMs } = facts;
  const { intervalMs } = context.genesis;
  const ended = intervalAt(nowMs, intervalMs) - state.nextInterval;
  const dueMs = cutOffMs(context, state);
  const limitMs = OVERDUE_ROUNDS * longestRoundMs(intervalMs, gatewayCount(contextOfNext(context, state)));
  const leftMs = Math.max(dueMs, heightSinceMs) + limitMs - nowMs;
  noteDeadline(leftMs);

  const isOverdue = leftMs < 0;
  return {
    state: isOverdue && behindBy === 0 ? "no-quorum" : "settling",
    since: isOverdue && behindBy === 0 ? new Date(unixMs(dueMs)).toISOString() : null,
    unsettledIntervals: Math.max(0, ended),
    ...(wait && behindBy === 0 && { waitsFor: waitView(wait, nowMs) }),
  };
}

function waitView(
  { gateways, leftMs }: ReadingsWait,
  nowMs: UnixMs,
): NonNullable<SettlementView["waitsFor"]> {
  return { homes: gateways.map(({ name }) => name), until: new Date(nowMs + leftMs).toISOString() };
}
