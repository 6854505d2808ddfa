/**
 * Builds the JSON view of a statement. It has names instead of keys, energy in whole Wh, and money in whole
 * millionths of a ledger unit.
 */

import type { PeriodView, StatementLineView, StatementView } from "../../api/printed/statement.ts";
import type { Difference } from "../../core/ledger/reports/difference.ts";
import { formatLineRef } from "../../core/ledger/reports/lineRef.ts";
import { savedBy } from "../../core/ledger/reports/savings.ts";
import type { Period } from "../../core/ledger/reports/statement.ts";
import { changeOf, type StatementLine } from "../../core/ledger/reports/statementLine.ts";
import {
  balanceChange,
  energyOf,
  ledgerChangeOf,
  type RunningSums,
} from "../../core/ledger/reports/statementSums.ts";
import type { StreetHistory } from "../../core/ledger/reports/streetHistory.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { intervalStartMs } from "../../core/metering/interval.ts";
import type { ReadStatement } from "./readStatement.ts";

/** A statement whose lines come in batches, so that they are never all in memory. */
export type StreamedStatement = Omit<StatementView, "lines"> & {
  /** Returns the batches, starting from the first line on each call. No batch is empty. */
  readonly batches: () => Iterable<readonly StatementLineView[]>;
};

/** The household whose statement it is, and the currency of its amounts. */
export type Addressee = Pick<StatementView, "member" | "currency" | "isProvisional">;

/** A period with its sums and its opening balance, in millionths of a ledger unit. */
export type SummedPeriod = { readonly period: Period; readonly opening: bigint; readonly sums: RunningSums };

export function periodView({ period, opening, sums }: SummedPeriod, intervalMs: number): PeriodView {
  const instant = (interval: typeof period.from) =>
    new Date(intervalStartMs(interval, intervalMs)).toISOString();
  const energies = Object.entries(energyOf(sums)).map(([name, amount]) => [name, Number(amount)]);
  return {
    from: instant(period.from),
    to: instant(period.to),
    fromInterval: period.from,
    toInterval: period.to,
    openingMicroCoins: String(opening),
    closingMicroCoins: String(opening + balanceChange(sums) - sums.differences),
    ...(sums.differences !== 0n && { differencesMicroCoins: String(sums.differences) }),
    energyWh: Object.fromEntries(energies) as StatementView["energyWh"],
    missingIntervals: sums.missingIntervals,
    ...(sums.offLedger.size > 0 && {
      offLedger: Object.fromEntries([...sums.offLedger].map(([name, amount]) => [name, String(amount)])),
    }),
  };
}

export function statementView(
  read: ReadStatement,
  household: Addressee,
  intervalMs: number,
): StreamedStatement {
  return {
    schema: "edso.statement/1",
    ...household,
    ...periodView(read, intervalMs),
    neighbours: read.neighbours,
    batches: () => lineViews(read, intervalMs),
  };
}

/** Formats a statement as one line of JSON, in pieces. */
export function* statementJson({ batches, ...head }: StreamedStatement): Generator<string, void> {
  yield JSON.stringify({ ...head, lines: [] } satisfies StatementView).slice(0, -"]}".length);
  let separator = "";
  for (const lines of batches()) {
    yield separator + JSON.stringify(lines).slice(1, -1);
    separator = ",";
  }
  yield "]}\n";
}

export function statementLineView(
  line: StatementLine | Difference,
  book: StreetHistory,
  intervalMs: number,
): Omit<StatementLineView, "balanceMicroCoins"> {
  const { counterparty } = line;
  const household = book.households.get(counterparty as MemberId);
  return {
    reference: formatLineRef(line.ref),
    interval: line.interval,
    start: new Date(intervalStartMs(line.interval, intervalMs)).toISOString(),
    bookedInterval: line.booked,
    kind: line.kind,
    counterparty: household?.name ?? counterparty,
    area: household?.area ?? null,
    fuels: line.fuels.map(([fuel, wh]) => ({ fuel, wh: Number(wh) })),
    receivedWh: Number(line.received),
    givenWh: Number(line.given),
    priceMicroCoinsPerKwh: line.price === null ? null : String(line.price),
    amountMicroCoins: String(line.amount),
    feeMicroCoins: String(line.fee),
    carbonMicroCoins: String(line.carbon),
    changeMicroCoins: String(changeOf(line)),
    ...(line.alone !== undefined && { savedMicroCoins: String(savedBy(line)) }),
    ...(line.direct !== undefined && { directMicroCoins: String(line.direct) }),
    ...(line.isRestOfCondition && { isRestOfCondition: true }),
    ...(line.payment && { payment: line.payment }),
    ...("cause" in line && { cause: line.cause }),
  };
}

function* lineViews({ spools, opening, book }: ReadStatement, intervalMs: number) {
  let balance = opening;
  for (const spool of spools)
    for (const lines of spool.batches())
      yield lines.map((line): StatementLineView => {
        balance += ledgerChangeOf(line);
        return { ...statementLineView(line, book, intervalMs), balanceMicroCoins: String(balance) };
      });
}
