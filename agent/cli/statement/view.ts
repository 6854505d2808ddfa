/** A statement as scripts see it: names instead of keys, Wh and micro-coins as integers in their units. */
import type {
  NeighbourView,
  PeriodView,
  StatementLineView,
  StatementView,
} from "../../api/printed/statement.ts";
import { formatLineRef } from "../../core/ledger/reports/lineRef.ts";
import type { BalancedLine, Statement } from "../../core/ledger/reports/statement.ts";
import { changeOf, type StatementLine } from "../../core/ledger/reports/statementLine.ts";
import type { StreetBook } from "../../core/ledger/reports/streetBook.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { intervalStartMs } from "../../core/metering/interval.ts";

export function periodView(statement: Statement, intervalMs: number): PeriodView {
  const { period, opening, closing, energy, missingIntervals } = statement;
  const instant = (interval: typeof period.from) =>
    new Date(intervalStartMs(interval, intervalMs)).toISOString();
  const energies = Object.entries(energy).map(([name, amount]) => [name, Number(amount)]);
  return {
    from: instant(period.from),
    to: instant(period.to),
    fromInterval: period.from,
    toInterval: period.to,
    openingMicroCoins: String(opening),
    closingMicroCoins: String(closing),
    energyWh: Object.fromEntries(energies) as StatementView["energyWh"],
    missingIntervals,
  };
}

export function statementView(
  statement: Statement,
  member: string,
  book: StreetBook,
  intervalMs: number,
): StatementView {
  const { lines } = statement;
  return {
    schema: "edso.statement/1",
    member,
    ...periodView(statement, intervalMs),
    neighbours: neighboursOf(lines, book),
    lines: lines.map(({ line, balance }) => ({
      ...statementLineView(line, book, intervalMs),
      balanceMicroCoins: String(balance),
    })),
  };
}

export function statementLineView(
  line: StatementLine,
  book: StreetBook,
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
    ...(line.isRestOfCondition && { isRestOfCondition: true }),
    ...(line.payment && { payment: line.payment }),
  };
}

function neighboursOf(lines: readonly BalancedLine[], { households }: StreetBook): readonly NeighbourView[] {
  const byName = new Map<string, NeighbourView>();
  for (const { line } of lines) {
    const household = households.get(line.counterparty as MemberId);
    if (household === undefined) continue;
    const { name, area } = household;
    const before = byName.get(name);
    const fuels = line.kind === "bought" ? line.fuels.map(([fuel]) => fuel) : [];
    byName.set(name, {
      name,
      area,
      fuels: [...new Set([...(before?.fuels ?? []), ...fuels])].sort(),
      receivedWh: (before?.receivedWh ?? 0) + Number(line.received),
      givenWh: (before?.givenWh ?? 0) + Number(line.given),
      changeMicroCoins: String(BigInt(before?.changeMicroCoins ?? 0) + changeOf(line)),
    });
  }
  return [...byName.values()].sort((one, other) => (one.name < other.name ? -1 : 1));
}
