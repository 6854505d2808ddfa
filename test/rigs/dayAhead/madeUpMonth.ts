/** Makes up the market prices and the energy of four homes. The same arguments always give the same month. */

import { laterDate } from "../../../agent/input/calendar.ts";
import { LocalTime } from "../../../agent/input/localTime.ts";
import { seededRandom } from "../../../drivers/simulator/seededRandom.ts";

export type Month = {
  /** The street's first interval, which is two hours before the first market price. */
  readonly first: number;
  /** The Wh that each home generates and consumes, for each interval. */
  readonly flows: readonly Readonly<Record<string, readonly [generated: number, consumed: number]>>[];
  /** The prices in the layout of a German SMARD export, with local times and decimal commas. */
  readonly csv: string;
  readonly missingDay: string;
};

export const TIME_ZONE = "Europe/Vienna";
export const QUARTER_MS = 900_000;
/** The most Wh that each home generates and consumes in an interval. The mill also generates at night. */
export const HOMES = { roof: [1_500, 250], barn: [900, 400], mill: [350, 150], flat: [0, 600] } as const;

const LEAD_INTERVALS = 8;
const HEADER = "Datum von;Datum bis;Österreich [€/MWh] Originalauflösungen";
const GERMAN = new Intl.DateTimeFormat("de", {
  timeZone: TIME_ZONE,
  dateStyle: "medium",
  timeStyle: "short",
});

export function madeUpMonth(from: string, days: number): Month {
  const time = new LocalTime(TIME_ZONE);
  const random = seededRandom(1);
  const [start = 0, end = 0] = [from, laterDate(from, days)].map((day) => time.instantOf(day) / QUARTER_MS);
  const missingDay = laterDate(from, Math.floor(days / 2));
  const written = (at: number) => GERMAN.format(at * QUARTER_MS).replace(",", "");
  const rows = [HEADER];
  const flows = Array.from({ length: end - start + LEAD_INTERVALS }, (_, index) => {
    const at = start - LEAD_INTERVALS + index;
    const hour = time.at(at * QUARTER_MS).minuteOfDay / 60;
    const sun = Math.max(0, 1 - ((hour - 13) / 5) ** 2);
    // Sunny hours push the price below zero and the floor, and the evening peak pushes it above the cap.
    const price = 95 - 190 * sun * random() + 260 * Math.exp(-((hour - 19) ** 2)) + 40 * random();
    const isMissing = time.textOf(at * QUARTER_MS).startsWith(missingDay);
    if (at >= start)
      rows.push(`${written(at)};${written(at + 1)};${isMissing ? "-" : price.toFixed(2).replace(".", ",")}`);
    const energies = Object.entries(HOMES).map(([name, [generated, consumed]]) => [
      name,
      [generated * (name === "mill" ? 1 : sun), consumed].map((most) =>
        Math.round(most * (0.2 + 0.8 * random())),
      ),
    ]);
    return Object.fromEntries(energies);
  });
  return { first: start - LEAD_INTERVALS, flows, csv: `\ufeff${rows.join("\r\n")}\r\n`, missingDay };
}
