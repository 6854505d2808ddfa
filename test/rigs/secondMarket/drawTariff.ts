/** Draws intervals and late readings under tariffs, with replaced policies, dated prices and a mix by time. */

import type { PublishedSeries } from "../../../agent/core/market/priceSeries.ts";
import type { MemberId } from "../../../agent/core/membership/address.ts";
import { SINCE } from "../../../agent/core/membership/contracts.ts";
import type { Policy } from "../../../agent/core/membership/policy.ts";
import { type DailyMix, type PolicyTariff, SUPPLIER_PAYERS } from "../../../agent/core/membership/tariff.ts";
import { intervalIndex, pricePerKwh } from "../../../agent/core/units.ts";
import { sampleOf } from "../../support/base/sampleOf.ts";
import { testMember } from "../../support/market/marketCases.ts";
import { type Draw, drawFor } from "../sim/draw.ts";
import { localMinuteOfWeek } from "../sim/tariffs/expectedTariff.ts";
import { drawGridIntervals } from "./drawGrid.ts";
import { type DrawnInterval, drawnInterval } from "./drawInterval.ts";
import { type DrawnLate, drawnLate } from "./drawLate.ts";

const PUBLISHERS: readonly MemberId[] = [testMember(1), testMember(1), testMember(2)];
const WEEK_MS = 7 * 86_400_000;

/** Draws about `count` intervals, of which half use grid services. */
export function drawTariffIntervals(count: number, seed: number): readonly DrawnInterval[] {
  const plain = sampleOf(drawnInterval(SINCE.tariffs), { numRuns: Math.ceil(count / 2), seed });
  return [...plain, ...drawGridIntervals(Math.ceil(count / 2), seed)].map((drawn, index) =>
    withTallies(withTariffs(drawn, drawFor(seed, `tariff ${index}`))),
  );
}

/** Draws `count` late readings, of which every second one has the prices of protocol version 6. */
export function drawTariffLate(count: number, seed: number): readonly DrawnLate[] {
  return sampleOf(drawnLate(SINCE.tariffs), { numRuns: count, seed }).map((drawn, index) => ({
    ...withTariffs(drawn, drawFor(seed, `late tariff ${index}`)),
    edition: index % 2 === 0 ? SINCE.tariffs : SINCE.ratedLatePrice,
  }));
}

function withTariffs<Drawn extends DrawnInterval | DrawnLate>(drawn: Drawn, draw: Draw): Drawn {
  const policies = drawn.policies.map((policy) => {
    const to = intervalIndex(policy.to + draw.one([0, 0, 3, 100]));
    const tariff = tariffOf(policy, drawn.intervalMs, draw);
    return draw.chance(0.2)
      ? { ...policy, to, tariff: { ...tariff, week: [], dated: null } }
      : { ...policy, to, tariff, prices: [] };
  });
  const prices = [0n, ...drawn.policies.flatMap(({ floor, cap }) => [floor, cap, (floor + cap) / 2n])];
  const series = Array.from(
    { length: draw.integer(0, 4) },
    (): PublishedSeries => ({
      publisher: draw.one(PUBLISHERS),
      from: intervalIndex(Math.max(0, drawn.interval - draw.integer(0, 4))),
      step: draw.integer(1, 3),
      prices: Array.from({ length: draw.integer(1, 4) }, () => pricePerKwh(draw.one(prices))),
    }),
  );
  return { ...drawn, edition: SINCE.tariffs, policies, ...(series.length > 0 && { series }) };
}

/** Each price step becomes a weekly entry at its local time, so that the entries change near the interval. */
function tariffOf({ from, prices, fee, mixTarget }: Policy, intervalMs: number, draw: Draw): PolicyTariff {
  const minutes = draw.one([0, 60, -570]);
  const minuteOf = (at: number) =>
    localMinuteOfWeek(Number((BigInt(at) * BigInt(intervalMs)) % BigInt(WEEK_MS)), minutes);
  const byMinute = new Map(prices.map(({ from: at, ...step }, k) => [k === 0 ? 0 : minuteOf(at), step]));
  const formula = () =>
    draw.chance(0.3)
      ? null
      : { permille: draw.one([333, 1_000, 1_200]), markup: draw.one([fee, pricePerKwh(-1n)]) };
  const targets: readonly DailyMix["target"][] = [mixTarget, [["solar", 900]], [["diesel", 500]]];
  return {
    currency: "EUR",
    supplierPaidBy: draw.one(SUPPLIER_PAYERS),
    timeZone: "UTC",
    offsets: [
      { from, minutes },
      { from: intervalIndex(from + draw.integer(1, 6)), minutes: minutes + draw.one([-60, 60]) },
    ],
    week: [...byMinute]
      .map(([minute, step]) => ({ minute, ...step }))
      .sort((one, other) => one.minute - other.minute),
    mix: [0, 360, 720, 1_080]
      .slice(0, draw.one([0, 1, 4, 4]))
      .map((minute) => ({ minute, target: draw.one(targets) })),
    dated: {
      publisher: draw.one(PUBLISHERS),
      zone: null,
      trade: formula(),
      supplierSells: formula(),
      supplierBuys: formula(),
    },
  };
}

/** Gives each later entry of a mix by time its own tally, by leaving out some fuels of the drawn one. */
function withTallies(drawn: DrawnInterval): DrawnInterval {
  const tally = drawn.grid?.mix;
  const entries = drawn.policies[0]?.tariff?.mix.slice(1) ?? [];
  if (drawn.grid === undefined || !tally || entries.length === 0) return drawn;
  const later = entries.map((_, index) => tally.fuels.slice(index + 1));
  return { ...drawn, grid: { ...drawn.grid, mix: { ...tally, later } } };
}
