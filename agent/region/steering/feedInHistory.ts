/** Sums what streets fed in at the time of day of a period, on each of the last days. */
import { DAY_MS, MINUTE_MS } from "../../core/units.ts";
import { LocalTime } from "../../input/localTime.ts";
import type { Region } from "../region.ts";
import type { EnergyTerms } from "./api.ts";
import { type History, NO_HISTORY } from "./division.ts";

/** Two weeks even out the weather and the days of the week, and still follow the season. */
const HISTORY_DAYS = 14;

/** Returns the history of each street that has one. Withheld intervals do not count. */
export async function feedInHistories(
  { database, settings, now }: Region,
  streetIds: readonly number[],
  terms: EnergyTerms,
): Promise<ReadonlyMap<number, History>> {
  const fromMs = Date.parse(terms.from);
  const time = new LocalTime(settings.timeZone);
  const lengthMs = Math.min(DAY_MS, Date.parse(terms.to) - fromMs);
  const nearest = Math.max(1, Math.ceil((fromMs - now()) / DAY_MS));
  const histories = new Map<number, History>();
  for (let days = nearest; days < nearest + HISTORY_DAYS; days++) {
    const earlierMs = fromMs - days * DAY_MS;
    const startMs = earlierMs + (time.offsetMinutesAt(fromMs) - time.offsetMinutesAt(earlierMs)) * MINUTE_MS;
    // One household's feed-in that another draws from the supplier never leaves the street.
    const rows = await database.query<History & { street_id: number }>(
      `select street_id, count(*) filter (where asked is null) as "usualIntervals",
         coalesce(sum(greatest(0, fed_in - base_load)) filter (where asked is null), 0) as "usualWh",
         count(asked) as "askedIntervals", coalesce(sum(asked), 0) as "askedWh",
         coalesce(sum(delivered), 0) as "deliveredWh"
       from street_interval
       where street_id = any($1::bigint[]) and at >= $2 and at < $3 and fed_in is not null group by street_id`,
      [streetIds, new Date(startMs), new Date(startMs + lengthMs)],
    );
    for (const row of rows)
      histories.set(row.street_id, added(histories.get(row.street_id) ?? NO_HISTORY, row));
  }
  return histories;
}

/** Citus may return a sum as `numeric`, which arrives as text. */
function added(sum: History, day: History): History {
  const of = (name: keyof History) => sum[name] + Number(day[name]);
  return {
    usualIntervals: of("usualIntervals"),
    usualWh: of("usualWh"),
    askedIntervals: of("askedIntervals"),
    askedWh: of("askedWh"),
    deliveredWh: of("deliveredWh"),
  };
}
