/**
 * Calculates what new terms would change in an area's open months, and finds the streets that they do not suit.
 *
 * @source docs/reference/region/exchange.md, "Terms"
 */
import { isDeepStrictEqual } from "node:util";
import { monthAt, quarterHoursOfDay } from "../../config/policy/months.ts";
import {
  addTallies,
  figuresOf,
  NO_TALLY,
  partiesOf,
  sumOfFigures,
  type Tally,
  tallyOf,
} from "../../core/exchange/figures.ts";
import { isSuspended, type MonthTerms } from "../../core/exchange/prices.ts";
import { QUARTER_HOUR_MS } from "../../core/region/quarterHours.ts";
import { laterDate } from "../../input/calendar.ts";
import { minorDigits } from "../../input/writtenAmount.ts";
import { type Region, streetIdText } from "../region.ts";
import { dayFlows } from "./dayFlows.ts";
import type { ExchangeTerms, Figures, MonthEffect, MonthOutcome } from "./exchangeApi.ts";
import { type Member, timeOf } from "./exchangeArea.ts";
import { matchFlows } from "./matchDay.ts";
import { gridTiedStreets, membersOf } from "./members.ts";
import { lacksSignedPrices, policiesOf } from "./signedPrices.ts";
import { daysOfMonth } from "./statementLines.ts";
import { type AreaTerms, monthTermsIn } from "./terms.ts";

const NAMED_STREETS = 5;

/** Matches every open month that has begun under the former and the new terms. Corrections do not change. */
export async function termsEffect(
  region: Region,
  area: string,
  before: AreaTerms,
  after: AreaTerms,
): Promise<readonly MonthEffect[]> {
  const { database } = region;
  const [closed] = await database.query<{ month: string | null }>(
    "select max(month) as month from exchange_statement where area = $1",
    [area],
  );
  const running = monthAt(timeOf(region), region.now());
  const first = closed?.month ? laterDate(closed.month, 1) : (after.terms[0]?.fromMonth ?? running);
  const effects: MonthEffect[] = [];
  for (let month = first; month <= running; month = laterDate(month, 1)) {
    // The job follows the streets only once an area has terms.
    const followed = await membersOf(database, area, month);
    const members = followed.length > 0 ? followed : await gridTiedStreets(database, area);
    const both = [monthTermsIn(before, month), monthTermsIn(after, month)] as const;
    const [former = [], next = former] = await monthFigures(
      region,
      { area, month, members },
      isDeepStrictEqual(...both) ? [both[0]] : both,
    );
    const streets = members.map(({ street_id, name }, place) => ({
      streetId: streetIdText(street_id),
      name,
      beforeMicroCoins: former[place]?.amountMicroCoins ?? "0",
      afterMicroCoins: next[place]?.amountMicroCoins ?? "0",
    }));
    streets.sort((one, other) => one.name.localeCompare(other.name));
    effects.push({ month, before: outcomeOf(former), after: outcomeOf(next), streets });
  }
  return effects;
}

/** Says for which streets the supplier's prices in some terms have no effect, or are lacking. */
export async function termsWarnings(
  { database, settings }: Region,
  area: string,
  terms: ExchangeTerms,
): Promise<readonly string[]> {
  if (isSuspended(terms)) return ["The three prices are equal, so no payments are due under these terms."];
  const streets = await database.query<{
    street_id: number;
    name: string;
    version: number | null;
    protocol_version: number | null;
  }>(
    `select street_id, name, policy_versions[1] as version, protocol_version from street
     where area = $1 and mode = 'grid-tied' order by name`,
    [area],
  );
  const policies = await policiesOf(
    database,
    new Map(streets.map(({ street_id, version }) => [street_id, new Set([version ?? 0])])),
  );
  const lacking = new Set(
    streets.filter(({ street_id, version, protocol_version }) =>
      lacksSignedPrices(policies.get(street_id)?.get(version ?? 0), protocol_version ?? 0, settings.currency),
    ),
  );
  const isGiven = terms.supplierSellsMicroCoinsPerKwh !== null;
  const concerned = streets.filter((street) => lacking.has(street) !== isGiven).map(({ name }) => name);
  if (concerned.length === 0) return [];
  const more = concerned.length - NAMED_STREETS;
  const names = concerned.slice(0, NAMED_STREETS).join(", ") + (more > 0 ? ` and ${more} more` : "");
  return [
    isGiven
      ? `The supplier's prices in the terms do not apply to streets with signed prices: ${names}.`
      : `Streets take no part while their signed prices are unknown, unless the terms have the supplier's prices: ${names}.`,
  ];
}

/** Returns the figures of each member under each of the terms. */
async function monthFigures(
  region: Region,
  {
    area,
    month,
    members,
  }: { readonly area: string; readonly month: string; readonly members: readonly Member[] },
  variants: readonly MonthTerms[],
): Promise<readonly (readonly Figures[])[]> {
  const sums: (readonly Tally[])[] = variants.map(() => []);
  for (const day of daysOfMonth(region, area, month).days) {
    const range = quarterHoursOfDay(timeOf(region), day);
    if (range.first * QUARTER_HOUR_MS > region.now()) break;
    const flows = await dayFlows(region, region.database, { area, day }, range, members);
    for (const [variant, terms] of variants.entries()) {
      const { streets } = await matchFlows(range, flows, terms, (own, place) =>
        addTallies(sums[variant]?.[place] ?? NO_TALLY, tallyOf(own, range.first, terms)),
      );
      sums[variant] = streets;
    }
  }
  const digits = minorDigits(region.settings.currency);
  return sums.map((tallies) => tallies.map((tally) => figuresOf(tally, digits)));
}

function outcomeOf(figures: readonly Figures[]): MonthOutcome {
  const sum = sumOfFigures(figures);
  return { exchangedWh: sum.givenWh, ...partiesOf(sum) };
}
