/**
 * Keeps the street's balance of the recent intervals, and computes the forecast from it. Whole days come from
 * the daily totals, so only the blocks of the current day are read.
 *
 * @source docs/reference/forecast.md
 */
import type { ForecastView } from "../../api/household/forecast.ts";
import { forecastDayAhead, measureForecastError, NEEDED_DAYS } from "../../core/forecast/dayAhead.ts";
import { meanPowers } from "../../core/forecast/meanPower.ts";
import { streetBalanceWh } from "../../core/ledger/reports/streetBalance.ts";
import type { GenesisBody } from "../../core/membership/genesis.ts";
import { HOUR_MS } from "../../core/units.ts";
import type { AccountTotals } from "../../history/totals/accountTotals.ts";
import { accountFiles } from "../../history/totals/openTotals.ts";
import type { TotalsFiles } from "../../history/totals/totalsFiles.ts";
import type { OwnLedger } from "./ownLedger.ts";

const HOURS_PER_DAY = 24;
const NEEDED_HOURS = NEEDED_DAYS * HOURS_PER_DAY;
/** Enough for intervals of one minute. A street with even shorter intervals gets a forecast from fewer days. */
const MAX_INTERVALS = NEEDED_HOURS * 60;
/** A browser that stays open adds one block at a time, for which listing the totals would cost more. */
const LEAST_INTERVALS_FOR_TOTALS = 8;

type Timing = Pick<GenesisBody, "intervalMs" | "timeLapse" | "firstInterval">;

/** The balances in Wh of consecutive intervals, of which the first is `from`. */
export type Balances = { from: number; wh: (number | null)[] };

/**
 * Moves `balances` forward to the end of the ledger, and drops those that a forecast no longer needs. Returns
 * false if the time ran out before that.
 *
 * @param untilMs the `performance.now()` time at which to stop
 */
export async function advanceBalances(
  ledger: OwnLedger,
  files: TotalsFiles,
  balances: Balances,
  untilMs: number,
): Promise<boolean> {
  const { intervalMs, timeLapse, firstInterval } = ledger.context.genesis;
  const needed = Math.ceil(((NEEDED_HOURS + 1) * HOUR_MS) / (intervalMs * timeLapse));
  const from = Math.max(firstInterval, ledger.end - Math.min(needed, MAX_INTERVALS));
  balances.wh =
    from < balances.from ? [] : balances.wh.slice(from - balances.from, ledger.end - balances.from);
  balances.from = from;
  const next = () => from + balances.wh.length;
  const hasMuchToRead = ledger.end - next() >= LEAST_INTERVALS_FOR_TOTALS;
  const days = hasMuchToRead ? await accountFiles(files, ledger.heldChain(), ledger.context) : [];
  while (next() < ledger.end && performance.now() < untilMs) {
    const start = next();
    const day = days.find((file) => file.from <= start && start < file.to);
    const stored = day && files.read<AccountTotals>(day)?.balancesWh.slice(start - day.from);
    for (const wh of stored ?? (await balancesOfBlock(ledger, start))) balances.wh.push(wh);
  }
  return next() >= ledger.end;
}

/**
 * Computes the forecast for the 24 hours that begin with the current one.
 *
 * @param nowMs the gateway's clock; the end of the balances is used instead if the clock is behind the ledger
 */
export function forecastOf(
  { from, wh }: Readonly<Balances>,
  { intervalMs, timeLapse, firstInterval }: Timing,
  nowMs: number,
): Pick<ForecastView, "last" | "hours" | "error"> {
  const end = from + wh.length;
  // A time-lapse begins on a full hour of its simulated day.
  const originMs = timeLapse === 1 ? 0 : firstInterval * intervalMs;
  const simulatedMs = (ms: number) => (ms - originMs) * timeLapse;
  const current = Math.floor(simulatedMs(Math.max(nowMs, end * intervalMs)) / HOUR_MS);
  const startOfHour = (ahead: number) => originMs + Math.round(((current + ahead) * HOUR_MS) / timeLapse);
  const intervals = { startMs: simulatedMs(from * intervalMs), lengthMs: intervalMs * timeLapse };
  const hours = { startMs: (current - NEEDED_HOURS) * HOUR_MS, lengthMs: HOUR_MS };
  const past = meanPowers(wh, intervals, hours, NEEDED_HOURS);
  const lastWh = wh.at(-1) ?? null;
  const error = measureForecastError(past, HOURS_PER_DAY);
  return {
    last:
      lastWh === null
        ? null
        : { interval: end - 1, spareW: Math.round((lastWh * HOUR_MS) / intervals.lengthMs) },
    hours: forecastDayAhead(past, HOURS_PER_DAY).map((spareW, ahead) => ({
      fromMs: startOfHour(ahead),
      toMs: startOfHour(ahead + 1),
      spareW,
    })),
    error: error && {
      hours: error.steps,
      meanW: error.meanAbsolute,
      sameAsYesterdayW: error.meanAbsoluteOfYesterday,
    },
  };
}

/**
 * Returns the balances from an interval to the end of the next block that the gateway has. Those of pruned
 * blocks are unknown, because a statement archive has only the household's own position.
 */
async function balancesOfBlock(ledger: OwnLedger, from: number): Promise<readonly (number | null)[]> {
  const { filtered, whole } = await ledger.entryFrom(from);
  const known = new Map<number, number | null>(
    whole?.body.intervals.map((settled) => [settled.interval, streetBalanceWh(settled)]),
  );
  return Array.from({ length: filtered.block.header.to + 1 - from }, (_, at) => known.get(from + at) ?? null);
}
