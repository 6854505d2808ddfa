/**
 * Withdraws this gateway's readings of intervals that have not ended, which it signed before its clock stepped back.
 *
 * They would otherwise be traded when their intervals come, and push the energy of the time in between into a gap that
 * is too short for it. A withdrawn reading stays in the outbox, so that its interval is not signed a second time, but
 * it is never sent. A catch-up reading settles its energy.
 *
 * @source docs/reference/clock.md, "A clock that was wrong"
 */
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import { NEW_MEMBER } from "../../core/ledger/state/memberState.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import { intervalAt, intervalEndMs } from "../../core/metering/interval.ts";
import type { SignedReading } from "../../core/metering/reading.ts";
import { recalledCounters } from "../../core/metering/statedBoundary.ts";
import type { Cancel, Clock } from "../../ports/clock.ts";
import type { Logger } from "../../ports/logger.ts";
import type { Outbox } from "../../ports/outbox.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import type { ReadingPool } from "../pools/readingPool.ts";
import type { MeterRecords } from "./meterRecords.ts";
import { isWithdrawn } from "./misdated.ts";
import { pendingIn } from "./ownReadings.ts";

/** The dependencies of {@link followClock}. */
export type FutureReadingsModules = {
  readonly context: LedgerContext;
  readonly ledger: Pick<LedgerService, "state" | "onHeight">;
  readonly outbox: Pick<Outbox, "pending">;
  readonly readingPool: Pick<ReadingPool, "withdraw">;
  readonly meterRecords: Pick<MeterRecords, "withdrawals" | "keepWithdrawals">;
  readonly clock: Clock;
  readonly logger: Logger;
};

/** Checks for future readings at once, after each block, and in the middle of each interval. */
export function followClock(modules: FutureReadingsModules): Cancel {
  const { context, ledger, clock } = modules;
  const { intervalMs } = context.genesis;

  let cancelTimer: Cancel = () => {};
  const check = () => {
    withdrawFuture(modules);
    cancelTimer = clock.after(intervalMs - ((clock.nowMs() + intervalMs / 2) % intervalMs), check);
  };
  check();

  const stopListening = ledger.onHeight(() => withdrawFuture(modules));
  return () => {
    cancelTimer();
    stopListening();
  };
}

function withdrawFuture(modules: FutureReadingsModules): void {
  const { context, ledger, outbox, readingPool, meterRecords, clock, logger } = modules;
  const { intervalMs } = context.genesis;
  const { nextInterval } = ledger.state;
  const nowMs = clock.nowMs();

  // A clock that is before the ledger is wrong now, and says nothing against the readings.
  if (clock.trust() === "unsynchronised" || intervalAt(nowMs, intervalMs) < nextInterval) return;

  // A reading is signed slightly before its interval ends.
  const pending = pendingIn(outbox);
  const before = meterRecords.withdrawals;
  const ahead = pending.filter(
    ({ reading }) =>
      reading.content.kind === "measured" &&
      intervalEndMs(reading.interval, intervalMs) - nowMs > intervalMs / 4 &&
      !isWithdrawn(reading, before),
  );

  // The first reading after a reset stays, because the catch-up reading needs registers to start from.
  const future = ahead.slice(1 + ahead.findLastIndex((one) => startsCount(one, pending, ledger.state)));

  // A withdrawal has served its purpose once its readings have left the outbox.
  const kept = before.filter((one) => pending.some(({ reading }) => isWithdrawn(reading, [one])));
  if (future.length === 0) {
    if (kept.length < before.length) void meterRecords.keepWithdrawals(kept);
    return;
  }

  const from = Math.min(...future.map(({ reading }) => reading.interval));
  const sequence = Math.max(...future.map(({ reading }) => reading.sequence));
  void meterRecords.keepWithdrawals([...kept, { from, sequence }]);
  logger.warn("reading.withdrawn", { from, readings: future.length });

  // This gateway's vote may have obliged the next block to include the reading of its first interval.
  readingPool.withdraw(
    future.map(({ reading }) => reading).filter(({ interval }) => interval > nextInterval),
  );
}

/** Returns true if neither the ledger nor an earlier reading has the registers that a reading continues. */
function startsCount(
  { reading: { member, sequence } }: SignedReading,
  pending: readonly SignedReading[],
  { members, nextInterval }: LedgerState,
): boolean {
  const earlier = pending
    .map(({ reading }) => reading)
    .filter((reading) => reading.member === member && reading.sequence < sequence);
  return recalledCounters((members.get(member) ?? NEW_MEMBER).coverage, nextInterval, earlier).length === 0;
}
