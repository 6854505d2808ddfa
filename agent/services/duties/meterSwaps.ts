/**
 * Reports a meter swap to the ledger. The swap is assigned to the current interval, whose reading is marked
 * accordingly, or to the gap before the reset that it explains. A swap that the ledger would reject is refused before
 * it is signed.
 */

import type { SwapRequest } from "../../api/governance.ts";
import { NEW_MEMBER } from "../../core/ledger/state/memberState.ts";
import type { SignedTransaction, TransactionContent } from "../../core/ledger/state/transaction.ts";
import { applyMeterSwap, type SwapEffectRefusal } from "../../core/ledger/transactions/applyMeterSwap.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { onLedger, refusalWithPlainNames } from "../../core/membership/aliases.ts";
import { type Coverage, gapAround } from "../../core/metering/coverage.ts";
import type { Registers } from "../../core/metering/energy.ts";
import { intervalAt } from "../../core/metering/interval.ts";
import { type CounterHistory, placeSwap, type ReportedSwap } from "../../core/metering/lateSwap.ts";
import { wh } from "../../core/units.ts";
import { accept, reject, type Verdict } from "../../core/verdict.ts";
import type { Clock } from "../../ports/clock.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import type { MeteringService } from "../metering/metering.ts";

const FAR_ABOVE = "the old meter's closing reading is far above its last known reading";
/** A display may show only whole kWh. */
const DISPLAY_STEP_WH = 1_000n;

/**
 * Why a swap is refused. `SWAP_NOT_NOW` means that the clock is untrusted or behind the ledger, or that a
 * register reset is not yet in a block.
 */
export type SwapStatementRefusal = SwapEffectRefusal | "SWAP_NOT_NOW";

/** The part of the metering service that a swap needs. */
export type SwappedMetering = Pick<
  MeteringService,
  "beginSwap" | "announce" | "forgetSwap" | "forgetLoss" | "correctLoss" | "counterHistory" | "isResetWaiting"
>;

/** The dependencies of {@link swapMeter}. */
export type MeterSwapModules = {
  readonly self: MemberId;
  readonly ledger: Pick<LedgerService, "state" | "next">;
  readonly clock: Clock;
  readonly metering: SwappedMetering;
  readonly submit: (content: TransactionContent) => Promise<SignedTransaction>;
};

/**
 * Submits a meter swap. Returns the durably stored transaction, or the reason why it would have no effect.
 *
 * @throws ServiceError `TRANSACTIONS_WAITING`, `TRANSACTION_NOT_DURABLE`; DirectoryError
 */
export async function swapMeter(
  { self, ledger, clock, metering, submit }: MeterSwapModules,
  request: SwapRequest,
): Promise<Verdict<SignedTransaction, SwapStatementRefusal>> {
  const { genesis } = ledger.next;
  // A swap in a closed interval may be overtaken by the catch-up reading that settles that interval.
  const isClosed =
    intervalAt(clock.nowMs(), genesis.intervalMs) < ledger.state.nextInterval && ledger.state.height > 0;
  if (clock.trust() === "unsynchronised" || isClosed) return reject("SWAP_NOT_NOW");
  // That reset may be this swap. Only its gap in the ledger can show that, and so prevent the old meter from
  // being counted twice.
  if (metering.isResetWaiting()) return reject("SWAP_NOT_NOW", "a register reset is not yet in a block");
  const serials = {
    oldSerial: onLedger(genesis, request.oldSerial),
    newSerial: onLedger(genesis, request.newSerial),
  };
  const member = ledger.next.roster.byId.get(self);
  const meter =
    member?.meters.findIndex(({ role, serial }) => role === request.role && serial === serials.oldSerial) ??
    -1;
  if (!member || meter < 0) return reject("SWAP_NOT_METER", `${request.role} ${request.oldSerial}`);
  const reported = {
    meter,
    oldEnd: registersOf(request.oldEndWh),
    newStart: registersOf(request.newStartWh),
  };
  const { coverage } = ledger.state.members.get(self) ?? NEW_MEMBER;
  const history = metering.counterHistory();
  const placed = placeSwap(reported, coverage, ledger.state.nextInterval, history, member);
  const { swap, doneIn } = placed ?? { swap: reported, doneIn: null };
  if (doneIn === null && isBelowOpenGap(swap, coverage, history))
    return reject("SWAP_BELOW_LAST", request.oldSerial);

  if (doneIn !== null) metering.announce(meter, request.newSerial);
  const interval = doneIn ?? metering.beginSwap(meter, request.newSerial, swap.newStart);
  const stated = { swap: { ...swap, interval }, ...serials };
  const verdict = applyMeterSwap(ledger.next, ledger.state, self, stated);
  if (verdict.kind !== "accept" || placed === null) {
    metering.forgetSwap(stated.swap);
    return verdict.kind === "accept"
      ? reject("SWAP_RANGE", FAR_ABOVE)
      : refusalWithPlainNames(genesis, verdict);
  }
  const signed = await submit({ kind: "meter-swap", ...stated }).catch((error: unknown) => {
    metering.forgetSwap(stated.swap);
    throw error;
  });
  const gap = doneIn === null ? undefined : gapAround(coverage, doneIn, doneIn);
  if (gap !== undefined) await metering.forgetLoss(meter, gap, request.newSerial);
  if (placed.lostWh !== undefined) await metering.correctLoss(meter, placed.lostWh, request.newSerial);
  return accept(signed);
}

/** The ledger does not check a closing reading while the old meter is silent, and one that is too low loses the gap. */
function isBelowOpenGap(
  { meter, oldEnd }: ReportedSwap,
  { edge, gaps }: Coverage,
  { counters }: CounterHistory,
): boolean {
  const gap = edge === null ? gaps.at(-1) : undefined;
  if (gap === undefined || gap.swaps.some((one) => one.meter === meter)) return false;
  const isBelow = (last: Registers) => oldEnd.some((end, at) => (last[at] ?? 0n) - end >= DISPLAY_STEP_WH);
  // After a reset, the counter is lower than the ledger's register.
  const settled = gap.before?.registers[meter] ?? [];
  return isBelow(settled) && isBelow(counters[meter]?.registers ?? settled);
}

function registersOf(values: readonly number[]): Registers {
  return values.map((value) => wh(BigInt(value)));
}
