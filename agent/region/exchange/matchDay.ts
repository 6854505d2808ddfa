/** Matches one day of an area again. It calculates outside any transaction, so it holds up neither uploads nor readers. */
import { setImmediate as nextTurn } from "node:timers/promises";
import { quarterHoursOfDay } from "../../config/policy/months.ts";
import { settledQuarterHour } from "../../core/exchange/figures.ts";
import { type Match, matchQuarterHour } from "../../core/exchange/matching.ts";
import type { Region } from "../region.ts";
import { dayFlows } from "./dayFlows.ts";
import { lockArea, oldestCorrectedMonth, timeOf } from "./exchangeArea.ts";
import { membersOf } from "./members.ts";
import { type AreaDay, type MatchedDay, type StreetDay, storeDay, streetDayOf } from "./storedDays.ts";

/** Requests are let in after about this many quarter hours of streets, which take some 20 ms. */
const WORK_PER_TURN = 5_000;

/** A row of `exchange_stale_day`. */
export type StaleDay = AreaDay & { readonly revision: number };

/**
 * Matches a day and clears its mark. The result is discarded if the mark is gone or newer, because another process
 * has then stored the day or seen newer rows.
 */
export async function refreshDay(region: Region, stale: StaleDay): Promise<void> {
  const { area, day, revision } = stale;
  const month = day.slice(0, 7);
  const matched = await matchDay(region, { area, day });
  await region.database.transaction(async (queries) => {
    const openMonth = await lockArea(queries, area);
    const cleared = await queries.query(
      "delete from exchange_stale_day where area = $1 and day = $2 and revision = $3 returning day",
      [area, day, revision],
    );
    if (openMonth === null || cleared.length === 0) return;
    const isClosed = month < openMonth;
    if (month < oldestCorrectedMonth(region)) region.log.warn("region.exchange.too-old", { area, day });
    else await storeDay(queries, matched, isClosed ? openMonth : month);
  });
}

async function matchDay(region: Region, areaDay: AreaDay): Promise<MatchedDay> {
  const { database } = region;
  const range = quarterHoursOfDay(timeOf(region), areaDay.day);
  const members = await membersOf(database, areaDay.area, areaDay.day.slice(0, 7));
  const flows = await dayFlows(database, areaDay, range, members);
  const matches: Match[] = [];
  for (let place = 0; place < range.count; place++) {
    const all = flows.map((own) => own[place] ?? ({ kind: "missing" } as const));
    matches.push(matchQuarterHour(range.first + place, all));
    if (isTurnOver(place, members.length)) await nextTurn();
  }
  const streets: StreetDay[] = [];
  for (const [index, { street_id }] of members.entries()) {
    const own = (flows[index] ?? []).map((flow, place) =>
      settledQuarterHour(flow, matches[place]?.exchanged[index] ?? []),
    );
    streets.push(streetDayOf(street_id, own));
    if (isTurnOver(index, range.count)) await nextTurn();
  }
  return { ...areaDay, matches, streets };
}

function isTurnOver(step: number, workPerStep: number): boolean {
  return (step + 1) % Math.ceil(WORK_PER_TURN / workPerStep) === 0;
}
