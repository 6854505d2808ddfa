/** Adds up a period block by block. Settled data never changes, so a tally can resume where it stopped. */
import type { StreetView } from "../../api/household/accounts.ts";
import type { IntervalRange } from "../../api/household/endpoints.ts";
import type { Block } from "../../core/ledger/blocks/block.ts";
import { filteredBlockLines } from "../../core/ledger/reports/filteredBlock.ts";
import { HouseholdSums } from "../../history/totals/householdTotals.ts";
import type { LedgerPayment } from "../accounts/street/currentBalance.ts";
import type { Entry, OwnLedger } from "./ownLedger.ts";
import type { OwnTotals } from "./ownTotals.ts";

/** Limits the response, because 200 homes could form 40,000 trading pairs in a day. */
const MAX_PAIRS = 400;
/** One step of the search for payments covers a day of quarter hours, so that it ends within a time slice. */
const SEARCHED_INTERVALS = 96;

/** The sum of a period's intervals before `upTo`. */
export type Tally<Value> = { upTo: number; value: Value };

/** The energy traded, by seller and buyer, and whether each home had a reading. */
export type StreetTrades = {
  readonly given: Map<string, Map<string, number>>;
  readonly heard: Map<string, boolean>;
};

/**
 * Adds further blocks to a tally. Returns true once it includes everything that is settled in the period.
 *
 * @param until the first interval after the period, and the `performance.now()` time at which to stop
 */
export async function advance<Value>(
  ledger: OwnLedger,
  tally: Tally<Value>,
  until: { readonly to: number; readonly atMs: number },
  add: (value: Value, entry: Entry, period: IntervalRange, ledger: OwnLedger) => Value,
): Promise<boolean> {
  const end = Math.min(until.to, ledger.end);
  tally.upTo = Math.max(tally.upTo, ledger.context.genesis.firstInterval);
  while (tally.upTo < end && performance.now() < until.atMs) {
    const entry = await ledger.entryFrom(tally.upTo);
    const to = Math.min(end, entry.filtered.block.header.to + 1);
    tally.value = add(tally.value, entry, { from: tally.upTo, to }, ledger);
    tally.upTo = to;
  }
  return tally.upTo >= end;
}

/**
 * Works like {@link advance}, but uses the daily totals where they exist and reads blocks only for the rest.
 */
export async function advanceSums(
  ledger: OwnLedger,
  totals: OwnTotals,
  tally: Tally<HouseholdSums>,
  until: { readonly to: number; readonly atMs: number },
): Promise<boolean> {
  const end = Math.min(until.to, ledger.end);
  tally.upTo = Math.max(tally.upTo, ledger.context.genesis.firstInterval);
  while (tally.upTo < end && performance.now() < until.atMs) {
    const from = tally.upTo;
    const day = await totals.dayWith(from);
    if (day !== null) tally.upTo = tally.value.addRows(day.totals, day.from, { from, to: end });
    if (tally.upTo > from) continue;
    const { block } = (await ledger.entryFrom(from)).filtered;
    tally.upTo = Math.min(end, block.header.to + 1);
    tally.value.addBlock(block, ledger.keys, { from, to: tally.upTo });
  }
  return tally.upTo >= end;
}

/** Works like {@link advance} for the household's payments, and reads only the blocks that the totals point to. */
export async function advancePayments(
  ledger: OwnLedger,
  totals: OwnTotals,
  tally: Tally<LedgerPayment[]>,
  until: { readonly to: number; readonly atMs: number },
): Promise<boolean> {
  const end = Math.min(until.to, ledger.end);
  tally.upTo = Math.max(tally.upTo, ledger.context.genesis.firstInterval);
  while (tally.upTo < end && performance.now() < until.atMs) {
    const to = Math.min(end, tally.upTo + SEARCHED_INTERVALS);
    tally.value.push(...(await paymentsIn(ledger, totals, { from: tally.upTo, to })));
    tally.upTo = to;
  }
  return tally.upTo >= end;
}

/** Adds a block's trades between homes to `trades`. Pruned blocks add nothing. */
export function addStreetTrades(
  trades: StreetTrades,
  { whole }: Entry,
  period: IntervalRange,
  ledger: OwnLedger,
): StreetTrades {
  const { given, heard } = trades;
  for (const { outcome } of whole === null ? [] : within(whole, period)) {
    for (const { member } of outcome.positions) heard.set(ledger.nameOf(member), true);
    for (const { member } of outcome.missing)
      if (!heard.has(ledger.nameOf(member))) heard.set(ledger.nameOf(member), false);
    for (const trade of outcome.trades) {
      const from = ledger.nameOf(trade.from);
      const to = ledger.nameOf(trade.to);
      const takers = given.get(from) ?? new Map<string, number>();
      given.set(from, takers.set(to, (takers.get(to) ?? 0) + Number(trade.wh)));
    }
  }
  return trades;
}

/**
 * Returns each home's totals and the largest trading pairs. The pairs of this household are always included.
 *
 * @param own the name of this household
 */
export function streetTradesView(
  { given, heard }: StreetTrades,
  own: string,
): Pick<StreetView, "homes" | "neighbours" | "pairs" | "tradedWh"> {
  const pairs = [...given].flatMap(([from, takers]) => [...takers].map(([to, wh]) => ({ from, to, wh })));
  const homes = [...heard].map(([name, isHeard]) => ({
    name,
    gaveWh: [...(given.get(name)?.values() ?? [])].reduce((sum, wh) => sum + wh, 0),
    gotWh: [...given.values()].reduce((sum, takers) => sum + (takers.get(name) ?? 0), 0),
    isSilent: !isHeard,
  }));
  pairs.sort((one, other) => other.wh - one.wh);
  return {
    homes,
    neighbours: homes.filter(({ name }) => name !== own).map(({ name, isSilent }) => ({ name, isSilent })),
    pairs: pairs.filter(({ from, to }, at) => at < MAX_PAIRS || from === own || to === own),
    tradedWh: pairs.reduce((sum, { wh }) => sum + wh, 0),
  };
}

/** Halves a period with a payment until one interval is left, because the totals lack a payment's text. */
async function paymentsIn(
  ledger: OwnLedger,
  totals: OwnTotals,
  { from, to }: IntervalRange,
): Promise<readonly LedgerPayment[]> {
  const sums = { upTo: from, value: new HouseholdSums() };
  await advanceSums(ledger, totals, sums, { to, atMs: Number.POSITIVE_INFINITY });
  if (!sums.value.coins.has("payment")) return [];

  if (to - from > 1) {
    const middle = Math.floor((from + to) / 2);
    const earlier = await paymentsIn(ledger, totals, { from, to: middle });
    return [...earlier, ...(await paymentsIn(ledger, totals, { from: middle, to }))];
  }

  const { filtered } = await ledger.entryFrom(from);
  return filteredBlockLines(filtered, ledger.keys, ledger.streetHistory).flatMap(
    ({ payment, booked, amount }) =>
      payment && booked === from
        ? { sequence: payment.sequence, reason: payment.reason, interval: booked, amount }
        : [],
  );
}

function within({ body }: Block, { from, to }: IntervalRange) {
  return body.intervals.filter(({ interval }) => from <= interval && interval < to);
}
