/**
 * The bidding zones whose day-ahead prices Energy-Charts offers under CC BY 4.0. Its other zones are for private
 * use only, and a ledger would republish them.
 *
 * @source https://api.energy-charts.info/, description of `/price`
 */

/** The country of each zone, by the name that Energy-Charts uses. The former zone DE-AT-LU has no new prices. */
export const OPEN_ZONES: ReadonlyMap<string, string> = new Map([
  ["AT", "Austria"],
  ["BE", "Belgium"],
  ["CH", "Switzerland"],
  ["CZ", "Czech Republic"],
  ["DE-LU", "Germany and Luxembourg"],
  ["DK1", "Denmark 1"],
  ["DK2", "Denmark 2"],
  ["FR", "France"],
  ["HU", "Hungary"],
  ["IT-North", "Italy North"],
  ["NL", "Netherlands"],
  ["NO2", "Norway 2"],
  ["PL", "Poland"],
  ["SE4", "Sweden 4"],
  ["SI", "Slovenia"],
]);

/** Energy-Charts quotes every zone in this currency, and the ledger converts none. */
export const ZONE_CURRENCY = "EUR";

/** The attribution that the licence requires wherever prices from a zone are shown. */
export const ZONE_CREDIT =
  "Bundesnetzagentur | SMARD.de, Energy-Charts.info, CC BY 4.0 (creativecommons.org/licenses/by/4.0)";

/** Returns why the prices of a zone cannot be fetched for a street, or null if they can. */
export function zoneFault(zone: string, currency: string): string | null {
  if (!OPEN_ZONES.has(zone)) return `"${zone}" is not a bidding zone whose prices may be republished`;
  return currency === ZONE_CURRENCY
    ? null
    : `Energy-Charts quotes prices in ${ZONE_CURRENCY}, but the street's currency is ${currency}`;
}
