/**
 * Requests day-ahead prices from Energy-Charts.
 *
 * @source https://api.energy-charts.info/, description of `/price`
 */
import type { PriceAnswer, PriceQuery, PriceSource } from "../../ports/prices.ts";
import { checkedPrices, fieldsOf, invalidAnswer } from "./checkedPrices.ts";
import { type PriceServiceOptions, requestBody } from "./priceRequest.ts";

/** Returns a source that contacts only the given URL. */
export function energyCharts(options: PriceServiceOptions): PriceSource {
  return {
    dayAhead: async (query) => {
      const search = new URLSearchParams({ bzn: query.zone, start: query.first, end: query.last });
      const body = await requestBody(options, `price?${search}`);
      return typeof body === "string" ? readEnergyCharts(body, query) : body;
    },
  };
}

/** Returns the prices in a response body, or why they must not be published. */
export function readEnergyCharts(body: string, query: PriceQuery): PriceAnswer {
  const { license_info: licence, unit, unix_seconds: times, price: values, deprecated } = fieldsOf(body);
  if (!Array.isArray(times) || !Array.isArray(values) || times.length !== values.length)
    return invalidAnswer("something other than a list of times and prices");
  if (typeof licence !== "string" || !/^CC BY 4\.0\b/.test(licence) || /private|prohibited/i.test(licence))
    return {
      kind: "failed",
      code: "PRICES_NOT_LICENSED",
      why: `does not offer the prices of ${query.zone} under CC BY 4.0`,
    };
  if (typeof unit !== "string" || unit.replaceAll(" ", "") !== "EUR/MWh")
    return invalidAnswer("prices in a unit other than EUR/MWh");

  const answer = checkedPrices(times, values, query);
  return answer.kind === "prices" && deprecated === true ? { ...answer, isDeprecated: true } : answer;
}
