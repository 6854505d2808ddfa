/**
 * Requests day-ahead prices from SMARD, the market data platform of Germany's Bundesnetzagentur. It has one file for each
 * zone and week, and an index of the times at which those files begin.
 *
 * @source https://github.com/bundesAPI/smard-api, openapi.yaml
 */
import type { PriceAnswer, PriceQuery, PriceSource } from "../../ports/prices.ts";
import { checkedPrices, fieldsOf, invalidAnswer, secondsOf } from "./checkedPrices.ts";
import { type PriceServiceOptions, requestBody } from "./priceRequest.ts";

/**
 * SMARD's number for the price of each zone.
 *
 * @source The description of the API has Poland for both 257 and 258. That 258 is Sweden 4 is from
 *   https://github.com/joaopasbento/eupowerdata-feed, fetch_open_prices.py, which checked SMARD's own configuration.
 */
// biome-ignore format: a table
export const SMARD_FILTERS: ReadonlyMap<string, number> = new Map(Object.entries({
  AT: 4170, BE: 4996, CH: 259, CZ: 261, "DE-LU": 4169, DK1: 252, DK2: 253, FR: 254,
  HU: 262, "IT-North": 255, NL: 256, NO2: 4997, PL: 257, SE4: 258, SI: 260,
}));
/** The two days of a query lie in at most two weeks. */
const MAX_WEEKS = 2;

/** Returns a source that contacts only the given URL. */
export function smard(options: PriceServiceOptions): PriceSource {
  return { dayAhead: (query) => dayAhead(options, query) };
}

async function dayAhead(options: PriceServiceOptions, query: PriceQuery): Promise<PriceAnswer> {
  const filter = SMARD_FILTERS.get(query.zone);
  if (filter === undefined) return { kind: "prices", prices: [] };
  const { fromS, toS } = secondsOf(query);

  // The region is DE for the prices of every zone.
  const folder = `chart_data/${filter}/DE`;
  const index = await requestBody(options, `${folder}/index_quarterhour.json`);
  if (typeof index !== "string") return index;
  const { timestamps } = fieldsOf(index);
  if (!Array.isArray(timestamps) || !timestamps.every(Number.isSafeInteger))
    return invalidAnswer("something other than a list of weeks");
  const begun = (timestamps as number[])
    .filter((ms) => ms < toS * 1_000)
    .toSorted((one, other) => one - other);
  const weeks = begun.filter((_, at) => (begun[at + 1] ?? Number.POSITIVE_INFINITY) > fromS * 1_000);

  const points: (readonly [number, unknown])[] = [];
  for (const week of weeks.slice(-MAX_WEEKS)) {
    const body = await requestBody(options, `${folder}/${filter}_DE_quarterhour_${week}.json`);
    if (typeof body !== "string" && body.kind === "failed") return body;
    const series = typeof body === "string" ? fieldsOf(body).series : [];
    if (!Array.isArray(series) || !series.every(isPoint))
      return invalidAnswer("something other than a list of times and prices");
    points.push(...series.filter(([ms]) => ms >= fromS * 1_000 && ms < toS * 1_000));
  }

  // A file has the whole week, with null for each price that is not known yet.
  return checkedPrices(
    points.map(([ms]) => ms / 1_000),
    points.map(([, value]) => value),
    query,
  );
}

function isPoint(point: unknown): point is readonly [number, unknown] {
  return Array.isArray(point) && point.length === 2 && typeof point[0] === "number";
}
