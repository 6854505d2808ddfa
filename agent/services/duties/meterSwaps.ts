/**
 * States that a meter was swapped: the running interval is the swap's, its reading says so, and what the ledger would
 * refuse is refused before it is signed.
 */

import type { SwapRequest } from "../../api/governance.ts";
import type {
  SignedTransaction,
  SwapStatement,
  TransactionContent,
} from "../../core/ledger/state/transaction.ts";
import { applyMeterSwap, type SwapEffectRefusal } from "../../core/ledger/transactions/applyMeterSwap.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { onLedger, refusalInWords } from "../../core/membership/aliases.ts";
import type { Registers } from "../../core/metering/energy.ts";
import type { IntervalIndex } from "../../core/units.ts";
import { wh } from "../../core/units.ts";
import { accept, reject, type Verdict } from "../../core/verdict.ts";
import type { Clock } from "../../ports/clock.ts";
import type { LedgerService } from "../ledger/ledger.ts";

/** Why a swap is not stated; `SWAP_NOT_NOW` while the clock is not trusted. */
export type SwapStatementRefusal = SwapEffectRefusal | "SWAP_NOT_NOW";

/** The metering, as far as a swap is its matter. */
export type SwappedMetering = {
  /** @param place of the enrolment @param newSerial expected there @param newStart what that shows first @returns the interval that from now on is stated as the swap's */
  readonly beginSwap: (place: number, newSerial: string, newStart: Registers) => IntervalIndex;
  /** @param interval that is stated as usual after all */
  readonly forgetSwap: (interval: IntervalIndex) => void;
};

/** What a swap is stated with. */
export type MeterSwapModules = {
  readonly self: MemberId;
  readonly ledger: Pick<LedgerService, "state" | "next">;
  readonly clock: Clock;
  readonly metering: SwappedMetering;
  readonly submit: (content: TransactionContent) => Promise<SignedTransaction>;
};

/**
 * @param modules of this gateway
 * @param request serial numbers and registers
 * @returns the transaction, durable; or why it would have no effect
 * @throws ServiceError `TRANSACTIONS_WAITING`, `TRANSACTION_NOT_DURABLE`; DirectoryError
 */
export async function swapMeter(
  { self, ledger, clock, metering, submit }: MeterSwapModules,
  request: SwapRequest,
): Promise<Verdict<SignedTransaction, SwapStatementRefusal>> {
  if (clock.trust() === "unsynchronised") return reject("SWAP_NOT_NOW");
  const { genesis } = ledger.next;
  const serials = {
    oldSerial: onLedger(genesis, request.oldSerial),
    newSerial: onLedger(genesis, request.newSerial),
  };
  const meter =
    ledger.next.roster.byId
      .get(self)
      ?.meters.findIndex(({ role, serial }) => role === request.role && serial === serials.oldSerial) ?? -1;
  if (meter < 0) return reject("SWAP_NOT_METER", `${request.role} ${request.oldSerial}`);
  const interval = metering.beginSwap(meter, request.newSerial, registersOf(request.newStartWh));
  const stated = statementOf({ ...request, ...serials }, interval, meter);
  const judged = applyMeterSwap(ledger.next, ledger.state, self, stated);
  if (judged.kind !== "accept") {
    metering.forgetSwap(interval);
    return refusalInWords(genesis, judged);
  }
  return submit({ kind: "meter-swap", ...stated }).then(accept, (error: unknown) => {
    metering.forgetSwap(interval);
    throw error;
  });
}

function statementOf(request: SwapRequest, interval: IntervalIndex, meter: number): SwapStatement {
  const { oldSerial, newSerial, oldEndWh, newStartWh } = request;
  const swap = { interval, meter, oldEnd: registersOf(oldEndWh), newStart: registersOf(newStartWh) };
  return { swap, oldSerial, newSerial };
}

function registersOf(values: readonly number[]): Registers {
  return values.map((value) => wh(BigInt(value)));
}
